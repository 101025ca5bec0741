"""Find the classes, functions and sentinels that a model can reach, before any snapshot is taken.

A snapshot copies values, but some objects must keep their identity. With a global ``EMPTY = object()``, the
test ``self.slot is EMPTY`` must still be true after the state has been frozen and thawed. A `ModelSurvey`
walks from the processes through their fields, classes and code, and registers such objects as constants.
"""

from argparse import Namespace
from collections import deque
from collections.abc import Collection, Iterable, Iterator
from contextlib import suppress
from enum import Enum, IntEnum
from functools import cached_property, partial, partialmethod
from inspect import isroutine
from types import CodeType, FunctionType, MethodType, ModuleType, SimpleNamespace
from typing import Any

from seatrial.objects.inspection.attribute_order import (
    held_values,
    is_formatter,
    is_reflective,
    may_format,
    may_observe_order,
)
from seatrial.objects.inspection.bytecode import default_values, enclosing_variables
from seatrial.objects.inspection.instructions import CONSTRUCTORS, facts_of
from seatrial.objects.inspection.origin import is_generated, original_code
from seatrial.objects.runtime.sets import original
from seatrial.objects.state import constants
from seatrial.objects.state.layout import is_library, layout_of
from seatrial.objects.state.scope import SCOPE
from seatrial.objects.state.values import Named, get_fields

_ATOMS = frozenset({type(None), bool, int, float, complex, str, bytes})
_WRAPPERS = (staticmethod, classmethod, property, cached_property, partial, partialmethod, MethodType)
_CONTAINERS = (dict, list, tuple, deque, set, frozenset)
_TOOLS = frozenset({"seatrial", "pytest", "_pytest", "hypothesis", "IPython", "ipykernel"})


class Reach(IntEnum):
    """How a model reaches an object, which decides whether snapshots copy it or keep its identity."""

    FIELD = 0
    """Only through the initial state."""
    DECLARED = 1
    """Through a variable that no step or property mentions."""
    MENTIONED = 2
    """Through a variable that a step or property mentions."""


def _is_foreign(module: object) -> bool:
    """Return whether a module belongs to a library or a tool, and so not to the model."""
    name = str(module)
    return is_library(name) or (name.partition(".")[0] in _TOOLS and not name.startswith("seatrial.examples"))


def _is_foreign_class(cls: type) -> bool:
    is_generated = is_library(cls.__module__) and not layout_of(cls).is_library  # as by make_dataclass
    return _is_foreign(cls.__module__) and not is_generated


class ModelSurvey:
    """The objects that a model can reach from some roots, found by a breadth-first walk.

    The walk follows fields, classes, functions and the variables that their code mentions.
    """

    def __init__(self, roots: Iterable[object], reach: Reach = Reach.FIELD) -> None:
        self.generators: list[tuple[CodeType, dict[str, Any]]] = []
        """The code of each generator function, with its globals."""
        self._stored: set[str] = set()
        self._names: set[str] = set()
        self._compared: set[str] = set()
        self._strings: set[str] = set()
        self._qualified_reads: set[str] = set()
        self._namespaces: dict[int, dict[str, Any]] = {}
        self._found: dict[int, tuple[Any, Reach, str]] = {}  # by id: the object, its reach and its name
        self._variables: dict[int, list[str]] = {}
        self._defaults: list[tuple[type, str, Any]] = []
        self._process_bases: set[type] = set()
        self._queue: deque[tuple[Any, Reach, str]] = deque((root, reach, "object") for root in roots)
        self._walk()
        for cls, name, value in self._defaults:
            if f"{cls.__name__}.{name}" in self._qualified_reads:
                self._add_variable(value, Reach.MENTIONED, name)
            elif name.isupper():
                self._add_variable(value, Reach.DECLARED, name)
        for namespace in self._namespaces.values():
            for name, value in namespace.items():
                if name.strip("_0123456789") and self._is_in_model(value):  # not a notebook's history
                    self._add_variable(value, Reach.DECLARED, name)
        self._walk()

    def may_assign(self, attribute: str) -> bool:
        """Return whether any code but a constructor may assign an attribute of this name."""
        return attribute in self._stored or "*" in self._stored

    def mentions(self, name: str) -> bool:
        """Return whether any code uses an attribute, or a global or enclosing variable, of this name."""
        return name in self._names

    def values(self) -> list[Any]:
        """Return all objects that were found, other than numbers, strings and None."""
        return [value for value, _, _ in self._found.values()]

    def classes(self) -> list[type]:
        """Return the user's classes that were found."""
        return [value for value in self.values() if isinstance(value, type) and not _is_foreign_class(value)]

    def helper_classes(self) -> list[type]:
        """Return the user's classes, other than processes, that have an instance or may get one in a step."""
        instantiated = set(map(type, self.values()))
        return [
            cls
            for cls in self.classes()
            if not issubclass(cls, Named)
            and (cls in instantiated or (self.mentions(cls.__name__) and cls not in self._process_bases))
        ]

    def functions(self) -> set[FunctionType]:
        """Return the user's functions that were found."""
        found = (value for value in self.values() if isinstance(value, FunctionType))
        return {function for function in found if not _is_foreign(function.__globals__.get("__name__"))}

    def observes_order(self) -> bool:
        """Return whether the code could observe the order in which attributes were created."""
        values = [*self._strings, *self._library_values()]
        if any(map(is_reflective, values)):
            return True
        originals = (original_code(function.__code__) for function in self.functions())
        codes = [code for code in originals if not is_generated(code)]
        if not all(_is_foreign(module) for code in codes for module in facts_of(code).imports):
            return True  # the survey does not follow an import inside a function
        classes = (value if isinstance(value, type) else type(value) for value, _, _ in self._found.values())
        has_namespace = any(issubclass(cls, SimpleNamespace | Namespace) for cls in classes)
        if has_namespace and (any(map(may_format, codes)) or any(map(is_formatter, values))):
            return True
        return any(map(may_observe_order, codes))

    def _library_values(self) -> Iterator[object]:
        """Yield the library functions and objects that were found, and the contents of those objects."""
        for value, _, name in self._found.values():
            if name == "__dict__" or isinstance(
                value, (*_CONTAINERS, Named)
            ):  # each class has that descriptor
                continue
            if isinstance(value, FunctionType):
                if is_library(str(value.__module__)) and not name.startswith("__"):  # not a generated method
                    yield value
            elif layout_of(type(value)).is_library:
                yield from held_values(value)

    def register(self, *, is_new_model: bool = False) -> None:
        """Register the classes, functions and sentinels that were found, so that snapshots do not copy them.

        The other objects that steps or properties mention are recorded as `Scope.external_objects`.
        """
        definitions, instances = [], []
        for value, reach, name in self._found.values():
            if isinstance(value, type) or (isinstance(value, FunctionType) and reach > Reach.FIELD):
                definitions.append((value, *constants.name_of(value)))
            elif self._is_sentinel(value, reach):
                instances.append((value, "", self._variables.get(id(value), [name])[0]))
            elif reach is Reach.MENTIONED:
                SCOPE.get().external_objects[id(value)] = value
        definitions.sort(key=lambda entry: not constants.is_importable(entry[0]))
        constants.register([*definitions, *instances], is_new_model=is_new_model)

    def _is_in_model(self, value: Any) -> bool:
        """Return whether the walk has found a value or, for a dict, list or tuple, a non-callable item."""
        members = value.values() if type(value) is dict else value if type(value) in {list, tuple} else ()
        return id(value) in self._found or any(
            id(member) in self._found and not callable(member) for member in members
        )

    def _is_sentinel(self, value: Any, reach: Reach) -> bool:
        """Return whether an instance must keep its identity in snapshots, instead of being copied."""
        cls: Any = type(value)
        if isinstance(value, (Named, Enum, ModuleType, *_WRAPPERS)) or isroutine(value):
            return False
        if cls is object or id(value) in SCOPE.get().constants:
            return True
        if cls.__eq__ is not object.__eq__:  # a copy would do, but for `is`
            is_compared = not self._compared.isdisjoint(self._variables.get(id(value), ()))
            return is_compared and reach is Reach.MENTIONED and (cls is not tuple or bool(value))
        if reach is not Reach.DECLARED:
            return reach is Reach.MENTIONED
        layout = layout_of(cls)
        return layout.native is object and all(
            not self.may_assign(name) and (type(item) in _ATOMS or layout_of(type(item)).is_hashed_by_value)
            for name, item in layout.attributes(value).items()
        )

    def _add_variable(self, value: object, reach: Reach, name: str) -> None:
        self._variables.setdefault(id(original(value)), []).append(name)
        self._queue.append((value, reach, name))

    def _walk(self) -> None:
        while self._queue:
            value, reach, name = self._queue.popleft()
            value = original(value)
            if issubclass(type(value), str):
                self._strings.add(str.__str__(value))
            known = self._found.get(id(value))
            if type(value) in _ATOMS or (known and (known[1] >= reach or isinstance(value, type))):
                continue
            self._found[id(value)] = value, reach, name
            if isinstance(value, type):
                self._visit_class(value)
            elif isinstance(value, FunctionType):
                self._visit_function(value, reach)
            elif not isinstance(value, ModuleType):
                inner = Reach.FIELD if isinstance(value, Named) else reach
                if not _is_foreign_class(type(value)):
                    self._queue.append((type(value), reach, name))
                self._queue.extend((part, inner, label) for label, part in _parts(value, name))

    def _visit_class(self, cls: type) -> None:
        if _is_foreign_class(cls):
            return
        if issubclass(cls, Named):
            self._process_bases.update(cls.__mro__)
        self._queue.extend((base, Reach.FIELD, "") for base in (*cls.__bases__, type(cls)))
        for name, value in vars(cls).items():
            is_method = hasattr(type(value), "__get__")
            if name.startswith(("__", "_abc_")) and not is_method:
                continue
            if cls not in self._process_bases or (is_method and name not in CONSTRUCTORS):
                self._add_variable(value, Reach.MENTIONED, name)
            else:
                self._queue.append((value, Reach.FIELD, name))
                self._defaults.append((cls, name, value))

    def _visit_function(self, function: FunctionType, reach: Reach) -> None:
        code, namespace = original_code(function.__code__), function.__globals__
        self._queue.append((vars(function).get("__wrapped__"), reach, ""))
        if _is_foreign(namespace.get("__name__")):
            return
        facts = facts_of(code)
        self._namespaces[id(namespace)] = namespace
        self._names |= facts.names.union(code.co_freevars)
        self._stored |= facts.reassigned_attributes
        if code.co_name not in CONSTRUCTORS and facts.names & {"setattr", "delattr", "vars", "__dict__"}:
            self._stored.add("*")  # any attribute
        self._compared |= facts.compared
        self._qualified_reads |= facts.qualified_reads
        self.generators.extend((generator, namespace) for generator in facts.generators)
        is_setup = reach is Reach.FIELD and code.co_name in CONSTRUCTORS
        global_reach = Reach.DECLARED if is_setup else Reach.MENTIONED
        variables = [(name, namespace.get(name), global_reach) for name in sorted(facts.globals)]
        variables += [(name, value, reach) for name, value in enclosing_variables(function).items()]
        modules = set()
        for name, value, level in variables:  # grows by the attributes of modules
            self._add_variable(value, level, name)
            if isinstance(value, ModuleType) and value not in modules:
                modules.add(value)
                used = sorted(facts.names & vars(value).keys())
                variables.extend((attribute, vars(value)[attribute], level) for attribute in used)
        self._queue.extend((value, reach, "default") for value in default_values(function))


def _parts(value: Any, name: str) -> Iterator[tuple[str, Any]]:
    """Yield the items and attributes of a value, each after a label such as ``name[0]``."""
    layout = layout_of(type(value))
    if isinstance(value, dict):
        for index, (key, item) in enumerate(dict.items(value)):
            yield f"{name}.key{index}", key
            yield f"{name}[{key if type(key) in _ATOMS else index}]", item
    elif isinstance(value, list | tuple | deque | set | frozenset):
        yield from ((f"{name}[{index}]", item) for index, item in enumerate(layout.native.__iter__(value)))
    if isinstance(value, SimpleNamespace) or not _is_foreign_class(type(value)):
        fields = get_fields(value) if isinstance(value, Named) else layout.attributes(value)
        yield from ((str(field), item) for field, item in dict.items(fields))  # they may be `SealedFields`
    elif layout.is_library:
        for attribute in ("__func__", "__wrapped__", "fget", "fset", "func", "args", "default_factory"):
            with suppress(AttributeError):  # bypass __getattr__, which may invent objects without end
                yield name, object.__getattribute__(value, attribute)


def register_model(processes: Collection[object]) -> ModelSurvey:
    """Start a new `Scope`, and register the classes, functions and sentinels that some processes can reach.

    Return the survey that found them. Call this before taking snapshots of the processes.
    """
    SCOPE.set(SCOPE.get().derive())
    survey = ModelSurvey(processes)
    survey.register(is_new_model=True)
    scope = SCOPE.get()
    scope.observes_order = ModelSurvey([*processes, *scope.properties]).observes_order()
    return survey


def register_function(function: object) -> None:
    """Add a property to the current `Scope`, and register the classes, functions and sentinels it uses."""
    ModelSurvey([function], Reach.MENTIONED).register()
    SCOPE.get().properties.append(function)
