"""Prove from its bytecode that a model can call nothing impure, so that it can run without the profile hook.

The proof starts from the processes, and follows everything that their code can get hold of: the variables
that it names, all members of the classes that it meets, and the contents of containers and instances. It
succeeds if that is only the model's own code, plain data, and functions that are known to be pure, and if the
code has no way to find more: no reflection, no import, no special attribute. Every value that a step can
compute is then made of the same things, so the proof covers all later states.

Anything that is not recognized fails the proof, which only makes the model slower.
"""

import builtins
import gc
import sys
from collections.abc import Iterable
from enum import Enum
from itertools import pairwise
from types import (
    BuiltinFunctionType,
    CodeType,
    FrameType,
    FunctionType,
    GeneratorType,
    MethodDescriptorType,
    MethodWrapperType,
    ModuleType,
    TracebackType,
    WrapperDescriptorType,
)
from typing import Any, ForwardRef, Literal, Protocol

from seatrial.objects.inspection.bytecode import default_values, enclosing_variables
from seatrial.objects.inspection.instructions import (
    ATTRIBUTE_LOADS,
    Instruction,
    Op,
    all_instructions,
    facts_of,
)
from seatrial.objects.inspection.origin import (
    is_generated,
    is_process,
    is_special_name,
    is_user_module,
    location,
    original_code,
)
from seatrial.objects.runtime.sets import UnorderedDict
from seatrial.objects.state.layout import HEAP_TYPE, is_library

_ATOMS = frozenset({type(None), bool, int, float, complex, str, bytes, range, object})

_PURE_MODULES = frozenset({
    "_bisect", "_collections", "_functools", "_heapq", "_operator", "abc", "bisect", "builtins",
    "collections", "copy", "dataclasses", "enum", "functools", "heapq", "itertools", "math", "operator",
    "reprlib", "typing",
})  # fmt: skip
"""Modules whose functions and classes only compute with their arguments, except for `_UNPROVABLE`."""

_UNPROVABLE = frozenset({
    # These reach outside the process.
    "breakpoint", "input", "open",
    # These find objects by a name that is computed, or run code that is.
    "__import__", "attrgetter", "compile", "dataclass", "delattr", "eval", "exec", "fields", "get_type_hints",
    "getattr", "globals", "locals", "make_dataclass", "methodcaller", "namedtuple", "setattr",
    "update_wrapper", "vars", "wraps",
    # These lead to the instance dictionary of a process without loading its fields.
    "runtime_checkable", "super",
    # These compare identities without the rewritten operator.
    "is_", "is_not",
    # These keep results between calls.
    "_lru_cache_wrapper", "cache", "lru_cache", "singledispatch", "singledispatchmethod",
})  # fmt: skip

_KEYWORDS = {
    Op.IMPORT: "import",
    Op.DEFINE_CLASS: "class",
    Op.STORE_GLOBAL: "global",
    Op.DELETE_GLOBAL: "global",
}
_UNPROVABLE_OPS = frozenset({*_KEYWORDS, Op.UNKNOWN})

_HARMLESS_SPECIAL_NAMES = frozenset({
    "__class__", "__contains__", "__getitem__", "__init__", "__len__", "__lt__", "__name__", "__post_init__",
})  # fmt: skip
_REFLECTIVE_NAMES = frozenset({
    "ag_code", "ag_frame", "cr_code", "cr_frame", "gi_code", "gi_frame",
    "defaults_", "reader_", "source_", "target_", "writer_",
})  # fmt: skip
_TYPE_TESTS = frozenset({
    "Repr", "asdict", "astuple", "bisect_left", "bisect_right", "dir", "hasattr", "id", "is_dataclass",
    "length_hint",
})  # fmt: skip
"""What the pure modules have, besides `type`, that treats a proxy differently without raising an error."""

_PROXY_ATTRIBUTES = frozenset({"__class__", "_mapping", "mapping"})
_SETS = (set, frozenset, UnorderedDict)
_DESCRIPTORS = (BuiltinFunctionType, MethodDescriptorType, MethodWrapperType, WrapperDescriptorType)


class _UnprovableError(Exception):
    pass


class Proof:
    """A static analysis that tries to prove that all code reachable from some objects is pure.

    Attributes:
        holds: Whether the proof succeeded. The other attributes are incomplete unless it did.
        roots: The objects that it starts from: processes, functions, and the arguments that they will get.
        definitions: The model's functions and classes that it found.
        notices_sharing: Whether the code could tell a shared immutable value from a copy, as with ``is``.
        notices_proxies: Whether it could tell a `Proxy` from its value in any other way.
    """

    def __init__(self, roots: Iterable[object]) -> None:
        self.roots = tuple(roots)
        self.definitions: list[Any] = []
        self.notices_sharing = False
        self.notices_proxies = False
        self._is_observed = False  # whether it can reach a set, a view of a dict, `hash` or `id`
        self._attributes: set[str] = set()
        self._namespaces: list[ModuleType | FunctionType] = []
        self._seen: dict[int, object] = {}
        self._parents: dict[int, object] = {}  # by the id of a value, the one that has led to it
        self._culprit: object = None
        try:
            self._follow(self._named([*self.roots]))
            self.holds = True
        except _UnprovableError:
            self.holds = False

    def needs_instrumentation(self, function: FunctionType) -> bool:
        """Return whether the bytecode of a function must be instrumented, although it is proved pure.

        That is needed if the model can reach a set, a dict view, `hash` or `id`, or if the function uses
        ``is`` or catches an exception.
        """
        return (
            self._is_observed
            or _compares_identity(function)
            or Op.CATCH in facts_of(original_code(function.__code__)).kinds
        )

    def _follow(self, pending: list[Any]) -> None:
        """Visit every object that some values lead to. Raises `_UnprovableError` if one may be impure."""
        while pending:
            while pending:
                value = pending.pop()
                if type(value) not in _ATOMS and id(value) not in self._seen:
                    self._seen[id(value)] = value
                    pending += self._visit(value)
            members = (member for owner in self._namespaces for member in _members(owner, self._attributes))
            pending = [
                value
                for value in self._named([*members])
                if type(value) not in _ATOMS and id(value) not in self._seen
            ]

    def _visit(self, value: Any) -> list[Any]:
        """Return the objects that a value refers to directly, and record their origin for `obstacle`."""
        earlier = self._culprit
        allowed_proxies = not (self.notices_sharing or self.notices_proxies)
        self._culprit = value
        found = [*self._reachable_from(value)]
        if not allowed_proxies or not (self.notices_sharing or self.notices_proxies):
            self._culprit = earlier
        for child in found:
            self._parents.setdefault(id(child), value)
        return found

    def obstacle(self) -> tuple[str, str] | None:
        """Return the source location and the name, such as ``getattr``, that made the purity proof fail.

        If the proof holds, return those that could tell a proxy from its value. The result is None if there
        is no such name, or if its line cannot be found.
        """
        value: Any = self._culprit
        if value is None:
            return None
        if type(value) is FunctionType and is_user_module(value.__globals__):
            ops = all_instructions(value.__code__)
            for previous, op in pairwise(ops):
                if name := (_noticing(op, previous) if self.holds else _unprovable(op, value.__code__)):
                    return location(value.__code__, op.span.lineno), name
        functions = [function for function in self.definitions if type(function) is FunctionType]
        for _ in self._seen:  # the parents may form a cycle
            for function in functions:
                variables = {**vars(builtins), **function.__globals__}
                for op in all_instructions(function.__code__):
                    is_variable = op.kind is Op.GLOBAL and variables.get(op.value, op) is value
                    if is_variable or (
                        op.kind in ATTRIBUTE_LOADS and op.value == getattr(value, "__name__", "")
                    ):
                        return location(function.__code__, op.span.lineno), op.value
            if id(value) not in self._parents:
                break
            value = self._parents[id(value)]
        return None

    def _named(self, values: list[Any]) -> list[Any]:
        """Return a list of values unchanged, and set `notices_proxies` if one of them is the built-in `type`.

        Pass only values that code can refer to by name. Every class leads to `type` too, but code can get it
        that way only through ``__class__``.
        """
        self.notices_proxies |= any(value is type for value in values)
        return values

    def _reachable_from(self, value: Any) -> Iterable[Any]:  # noqa: PLR0911  # one case per kind
        """Return the objects that code can get from a value. Raises `_UnprovableError` if it is unsafe."""
        kind = type(value)
        cls = value if issubclass(kind, type) else kind
        self._is_observed |= issubclass(cls, _SETS) or value is hash or value is id or "dict_" in cls.__name__
        if kind is FunctionType:
            return self._of_function(value)
        if issubclass(kind, type):
            return self._of_class(value)
        if kind is ModuleType:
            if value is not sys.modules["seatrial"]:
                _require("__getattr__" not in vars(value))
                _require(is_user_module(vars(value)) or _is_pure(value.__name__, ""))
            self._namespaces.append(value)
            return ()
        if issubclass(kind, _DESCRIPTORS):
            self._is_observed |= value.__name__ in {"keys", "items"}
            owner = getattr(value, "__self__", None) or getattr(value, "__objclass__", None)
            is_function = type(owner) is ModuleType
            self.notices_proxies |= value.__name__ in _TYPE_TESTS
            _require(_is_pure(owner.__name__, value.__name__) if is_function else _is_method(value.__name__))  # type: ignore[union-attr]
            return () if is_function else [owner]
        if is_process(value):
            return [kind, *self._named([*object.__getattribute__(value, "__dict__").values()])]
        if kind.__module__ == "typing" and (value is Literal or kind is ForwardRef):
            return ()  # these hold only a private cache, or the text of an annotation
        _require(kind not in {CodeType, FrameType, GeneratorType, TracebackType})
        keys = dict.keys(value) if issubclass(kind, dict) else ()
        return [kind, *self._named([*gc.get_referents(value), *keys])]

    def _of_class(self, cls: type) -> Iterable[Any]:
        """Return the metaclass, bases and members of a class, or nothing for a known pure class."""
        if _is_ours(cls.__module__) or _is_pure(cls.__module__, cls.__name__):
            self.notices_proxies |= cls.__name__ in _TYPE_TESTS
            if cls.__flags__ & HEAP_TYPE == 0 or hasattr(sys.modules[cls.__module__], cls.__name__):
                return ()
        else:
            _require(is_user_module(getattr(sys.modules.get(cls.__module__), "__dict__", {"__name__": "_"})))
        _require(Protocol not in cls.__bases__)  # from Python 3.12, `isinstance` reads ``__dict__`` for these
        self.definitions.append(cls)
        members = (
            value
            for name, value in vars(cls).items()
            if not name.startswith(("_abc_impl", "__annotate"))
            and (not is_special_name(name) or callable(value) or _is_descriptor(name, value))
        )
        return [type(cls), *cls.__bases__, *self._named([*members])]

    def _of_function(self, function: FunctionType) -> Iterable[Any]:
        """Check that a function's bytecode is pure, and return its globals, closure values and defaults.

        Raises `_UnprovableError` if it may not be.
        """
        code = original_code(function.__code__)
        namespace = function.__globals__
        module = str(namespace.get("__name__"))
        held = [*default_values(function), *enclosing_variables(function).values()]
        if _is_ours(module) and "__wrapped__" in vars(function):
            return [vars(function)["__wrapped__"]]
        if _is_ours(module) or _is_pure(module, code.co_name):
            self.notices_proxies |= code.co_name in _TYPE_TESTS
            return held[len(function.__defaults__ or ()) :]  # those are the library's own
        _require(is_user_module(namespace))
        facts = facts_of(code)
        _require(facts.kinds.isdisjoint(_UNPROVABLE_OPS) and facts.stored_cells.isdisjoint(code.co_freevars))
        _require(is_generated(code) or all(map(_is_ordinary, facts.attributes)))
        _require("__class__" not in facts.stored_attributes)  # `ProvenRunner` could not undo that
        self.definitions.append(function)
        self._attributes |= facts.attributes
        self._is_observed |= facts.has_set_literal or not facts.attributes.isdisjoint({"keys", "items"})
        is_reinitialized = "__init__" in facts.attributes and "super" not in facts.globals
        self.notices_sharing |= (_compares_identity(function) or is_reinitialized) and not is_generated(code)
        self._namespaces.append(function)
        built_in = object.__getattribute__(function, "__builtins__")
        names = facts.globals if facts.exposes_super or "super" in namespace else facts.globals - {"super"}
        variables = [namespace.get(name, built_in.get(name)) for name in names]
        if is_generated(code):  # a method of a dataclass gets the real instance
            return [*self._named(held), *variables]
        self.notices_proxies |= not facts.attributes.isdisjoint(_PROXY_ATTRIBUTES)
        return self._named([*held, *variables])


def _require(condition: object) -> None:
    """Raise `_UnprovableError`, which ends the purity proof, unless a condition is true."""
    if not condition:
        raise _UnprovableError


def _unprovable(op: Instruction, code: CodeType) -> str:
    """Return the keyword or attribute, such as ``global``, by which an instruction may be impure, or ""."""
    if op.kind is Op.STORE_CELL and op.value in code.co_freevars:
        return "nonlocal"
    is_attribute = op.kind in {*ATTRIBUTE_LOADS, Op.STORE_ATTRIBUTE}
    return op.value if is_attribute and not _is_ordinary(op.value) else _KEYWORDS.get(op.kind, "")


def _noticing(op: Instruction, previous: Instruction) -> str:
    """Return the keyword or name, such as ``is``, by which an instruction might detect a proxy, or ""."""
    if op.kind is Op.IS and previous.kind is not Op.CONSTANT:
        return "is"
    return op.loaded if op.loaded in {"type", "__init__", *_PROXY_ATTRIBUTES} else ""


def _compares_identity(function: FunctionType) -> bool:
    """Return whether a function applies ``is`` to more than constants, classes and members of enums."""
    facts = facts_of(original_code(function.__code__))
    built_in = object.__getattribute__(function, "__builtins__")
    for name, *attributes in facts.identity_operands:
        cls = function.__globals__.get(name, built_in.get(name))
        if not issubclass(type(cls), type):
            return True
        if attributes and not (issubclass(cls, Enum) and attributes[0] in cls.__members__):
            return True
    return facts.compares_identity


def _is_ours(module: str) -> bool:
    return module.startswith("seatrial.objects.")


def _is_pure(module: str, name: str) -> bool:
    return module in _PURE_MODULES and is_library(module) and name not in _UNPROVABLE


def _is_descriptor(name: str, value: object) -> bool:
    return hasattr(type(value), "__get__") and name not in {"__dict__", "__weakref__"}


def _is_ordinary(attribute: str) -> bool:
    """Return whether an attribute name is safe to use, unlike reflective ones such as ``__dict__``."""
    if is_special_name(attribute):
        return attribute in _HARMLESS_SPECIAL_NAMES
    return attribute not in _REFLECTIVE_NAMES


def _is_method(name: str) -> bool:
    """Return whether a method of a built-in class with this name is safe, that is, not reflective."""
    return _is_ordinary(name) or name.strip("_") in {
        "new",
        "eq",
        "hash",
        "str",
        "repr",
        "format",
        "gt",
        "le",
        "ge",
    }


def _members(owner: Any, names: set[str]) -> list[Any]:
    """Return the attributes of a module or function that have one of some names."""
    if owner is sys.modules["seatrial"]:  # it imports them on demand
        return [getattr(owner, name) for name in names.intersection(owner.__all__)]
    return [vars(owner)[name] for name in names & vars(owner).keys() if not is_special_name(name)]
