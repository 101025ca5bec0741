"""Find the mutable objects outside the state that a model's code can reach, and detect changes to them.

The search follows closures, defaults, containers and instances completely. In modules and classes it follows
only the names that the code mentions, so the cost of a check does not grow with unrelated code.
"""

import gc
import pickle
import sys
from array import array
from collections import OrderedDict, defaultdict, deque
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from contextlib import suppress
from enum import Enum
from functools import cache, cached_property, partial, partialmethod, singledispatchmethod
from io import BytesIO, IOBase, StringIO
from itertools import chain, count, repeat
from operator import call, is_, length_hint
from random import Random, SystemRandom
from types import (
    BuiltinFunctionType,
    CellType,
    CodeType,
    FunctionType,
    GeneratorType,
    MappingProxyType,
    MethodDescriptorType,
    MethodType,
    MethodWrapperType,
    ModuleType,
    WrapperDescriptorType,
)
from typing import Any, get_args

from seatrial.objects.guard.memo_dicts import are_memo_entries, is_memo_of, may_rebind
from seatrial.objects.inspection.bytecode import closure_cells
from seatrial.objects.inspection.instructions import facts_of
from seatrial.objects.inspection.origin import (
    is_internal,
    is_process,
    is_user_class,
    is_user_code,
    is_user_module,
    original_code,
)
from seatrial.objects.runtime.instrument import instrument, instrument_class, watch_checks
from seatrial.objects.runtime.purity import GLOBAL_RANDOM, OUTPUT_PACKAGES
from seatrial.objects.runtime.sets import original
from seatrial.objects.state.layout import layout_of

_MISSING = object()
_ATOMS = frozenset({int, str, float, bool, bytes, type(None), range, object, CodeType})
_CONTAINERS = {dict, list, set, deque}
_CACHE: Any = type(cache(len))
_WRAPPERS = (property, staticmethod, classmethod, cached_property, partialmethod, singledispatchmethod)
_NATIVE_FUNCTIONS = {WrapperDescriptorType, MethodWrapperType, MethodDescriptorType, BuiltinFunctionType}
_REFLECTION = frozenset({"globals", "vars", "getattr", "setattr", "__dict__", "eval", "exec"})
_RAW_ACCESS = frozenset({"__getattribute__", "get_referents", "get_referrers", "get_objects", "f_locals"})
"""Names through which any code may see a field without going through its process."""

_BYPASSES = _RAW_ACCESS | {"__dict__", "__getstate__", "__delattr__"}
"""In the model's code, these count too: it may take them from `object` or from a base class."""

_IGNORED_PACKAGES = {*OUTPUT_PACKAGES, "_pytest", "dataclasses", "inspect", "_abc"}


class ExternalState:
    """A watch list of the objects outside the state that a model can reach, with their saved contents.

    `add` extends the list, and `undo_changes` finds and reverts changes.

    Args:
        instruments: Whether to instrument the model's functions and classes as they are found. A predicate
            selects the functions. The others get only the hooks for their checks.
    """

    def __init__(self, *, instruments: bool | Callable[[FunctionType], bool] = True) -> None:
        self._instruments = instruments
        self.codes: dict[int, CodeType] = {}
        self.caches: dict[int, Any] = {}
        """The `functools.cache` wrappers, by the id of the wrapped code."""
        self._pending: deque[tuple[Any, str]] = deque()
        self.objects: dict[int, Any] = {}
        self._names: set[str] = set()
        self.may_bypass_attributes = False
        self._namespaces: dict[int, tuple[Any, str]] = {}
        # By the namespace's id and the name: the namespace, the name, its saved value and its label.
        self._bindings: dict[tuple[int, str], tuple[Any, str, Any, str]] = {}
        self._containers: list[tuple[Any, list[Any], str]] = []  # container, saved contents, label
        self._memos: dict[int, int] = {}  # by the id of a dict that memoizes: the size of `codes` then
        self._cache_misses: dict[Any, int] = {}
        self._public: list[tuple[Any, set[str], str]] = []  # namespace, initial names, label prefix
        self._owners: dict[int, type] = {}  # the class of an instance, by the id of its __dict__
        self._probes: list[tuple[Callable[[], Any], Any, str]] = []  # getter, saved result, label
        self._class_probes = 0
        self.is_unchanged: Callable[[], bool] = bool
        """A quick test that no watched object has changed. If it fails, `undo_changes` must decide."""

    def add(self, value: Any, label: str) -> None:
        """Watch every mutable object that can be reached from a value. `label` names the value in errors."""
        self._pending.append((value, label))
        while self._pending:
            value, label = self._pending.popleft()
            if type(value) not in _ATOMS and id(value) not in self.objects:
                self.objects[id(value)] = value
                self._visit(value, label)

    def add_namespace(self, owner: Any, prefix: str) -> None:
        """Watch a class or the globals of a module, but only the names that the model's code mentions.

        `prefix` precedes each name in error messages.
        """
        if id(owner) in self._namespaces:
            return
        self._namespaces[id(owner)] = owner, prefix
        self.is_unchanged = bool
        self._bind(owner, prefix, self._names)
        if isinstance(owner, dict):  # the state may hold instances of classes that the code never names
            self._follow([value for value in owner.values() if isinstance(value, type)], prefix)
        self._public.append((owner, _public_names(owner), prefix))

    def find_functions(self, code: CodeType) -> list[Any]:
        """Return the functions and cache wrappers in the watched namespaces whose code is `code`."""
        values = [value for owner, _ in self._namespaces.values() for value in _entries(owner).values()]
        found = [value for value in values if type(value) is FunctionType and value.__code__ is code]
        return found + [
            value
            for value in values
            if type(value) is _CACHE and getattr(value.__wrapped__, "__code__", None) is code
        ]

    def undo_changes(self, *, restore: bool = True) -> str | None:
        """Return the label of a watched object that has changed, or None if there is none.

        With `restore`, changed containers and variables get their saved contents back, so that a second check
        of the same model starts from the same values.
        """
        changed = self._undo_bindings(restore=restore)
        for container, saved, label in list(self._containers):
            contents = _contents(container)
            if len(contents) == len(saved) and all(map(is_, contents, saved)):
                continue
            if self._is_harmless(container, saved, contents):
                saved[:] = contents
                self.add(tuple(contents), label)
                continue
            if not (restore and self._has_memoized(container, saved, contents)):
                changed.append(label)
            if restore:
                _restore(container, saved)
        changed += [label for probe, saved, label in self._probes if probe() != saved]
        self.is_unchanged = bool if changed else self._compile_test()
        return changed[0] if changed else None

    def _undo_bindings(self, *, restore: bool) -> list[str]:
        """Return the labels of the globals and class attributes that were assigned or deleted.

        With `restore`, they get their saved values back.
        """
        changed = []
        for owner, names, prefix in self._public:
            for name in sorted(_public_names(owner) - names):
                self._bindings[id(owner), name] = owner, name, _MISSING, prefix + name
        for owner, name, saved, label in self._bindings.values():
            if _entries(owner).get(name, _MISSING) is not saved:
                changed.append(label)
                if restore:
                    _rebind(owner, name, saved)
        return changed

    def has_defaultdict(self, label: str) -> bool:
        """Return whether a watched object contains a defaultdict, which a lookup can change."""
        return any(isinstance(value, defaultdict) and name == label for value, _, name in self._containers)

    def _is_harmless(self, container: Any, saved: list[Any], contents: list[Any]) -> bool:
        """Return whether a watched container's change from `saved` to `contents` cannot affect a result.

        That is so if a set was only rearranged, or an instance's ``__dict__`` only gained cached properties.
        """
        if isinstance(container, set):
            return container == set(saved)
        # The contents of a dict alternate between keys and values.
        owner, added = self._owners.get(id(container)), contents[len(saved) :: 2]
        if owner is None or not added or not all(map(is_, contents, saved)):
            return False
        return all(isinstance(getattr(owner, name, None), cached_property) for name in added)

    def _has_memoized(self, container: Any, saved: list[Any], contents: list[Any]) -> bool:
        """Return whether a dict is a hand-written cache that has only gained entries, which is harmless."""
        is_extended = (
            type(container) is dict and len(contents) > len(saved) and all(map(is_, contents, saved))
        )
        if not (is_extended and are_memo_entries(contents[len(saved) :])):
            return False
        if self._memos.get(id(container)) != len(self.codes):  # code that is new may change its inputs
            functions = (value for value in self.objects.values() if type(value) is FunctionType)
            owner = next((function for function in functions if is_memo_of(function, container)), None)
            reach = ExternalState(instruments=False)
            reach.add(owner, "")
            if owner is None or not reach._is_constant(container, self.codes.values()):
                return False
            self._memos[id(container)] = len(self.codes)
        return True

    def _is_constant(self, memo: object, model: Iterable[CodeType]) -> bool:
        """Return whether the one function that this object watches is safe to memoize in the dict `memo`.

        The function must reach nothing that the code in `model` could change, even for a moment. It must not
        call `choose` or send a message either, because a memoized call would not do that again.
        """
        functions = [value for value in self.objects.values() if type(value) is FunctionType]
        names = {*self._names, *(function.__name__ for function in functions)}
        fixed = {id(memo), *(id(vars(function)) for function in functions)}
        mutable = (value for value, _, _ in self._containers if id(value) not in fixed)
        return (
            names.isdisjoint({"choose", "remote", "import_module", "__import__"})
            and not self._probes
            and all(type(value) is CellType for value in mutable)
            and not may_rebind(
                model, {*self._names, *chain(*(code.co_freevars for code in self.codes.values()))}
            )
        )

    def _compile_test(self) -> Callable[[], bool]:
        """Return a quick test of whether the watched objects still have their current contents."""
        containers = [container for container, _, _ in self._containers]
        dicts = [value for value in containers if isinstance(value, dict) and value]
        sized: list[Any] = [value for value in containers if type(value) in _CONTAINERS]
        sized += [_entries(owner) for owner, _ in self._namespaces.values()]
        getters = [_entries(owner).get for owner, *_ in self._bindings.values()]
        names = [name for _, name in self._bindings]
        probes = [probe for probe, _, _ in self._probes]

        containers = [value for value in containers if type(value) not in _CONTAINERS or value]
        sizes, bound = [*map(len, sized)], [*map(call, getters, names)]
        contents, readings = [*gc.get_referents(*containers), *chain(*dicts)], [*map(call, probes)]

        def is_unchanged() -> bool:
            if containers:
                now = [*gc.get_referents(*containers), *chain(*dicts)]
                if len(now) != len(contents) or not all(map(is_, now, contents)):
                    return False
            if probes and [*map(call, probes)] != readings:
                return False
            return [*map(len, sized)] == sizes and all(map(is_, map(call, getters, names), bound))

        return is_unchanged

    @property
    def is_restorable(self) -> bool:
        """Whether every change to a watched object can be seen by `sampler` and undone.

        It is false for an object such as a random generator. An assignment to ``__class__`` is not
        considered.
        """
        return len(self._probes) == self._class_probes

    def sampler(self) -> Callable[[], list[Any]]:
        """Return a function that lists the current contents of all watched containers and namespaces.

        Two such lists differ if an object has changed between them, unless a value was replaced by an equal
        one. Comparing them is several times as fast as `is_unchanged`.
        """
        containers = [container for container, _, _ in self._containers]
        attributes = {id(vars(value)) for value in self.objects.values() if type(value) is FunctionType}
        keyed = [value for value in containers if isinstance(value, dict) and id(value) not in attributes]
        for owner, _ in self._namespaces.values():
            containers += [owner] if isinstance(owner, dict) else gc.get_referents(vars(owner))
        # The separators show if an item has moved to the next container.
        read = partial(gc.get_referents, *chain(*zip(containers, repeat((_MISSING,)))))
        return (lambda: [*read(), *chain(*keyed)]) if keyed else read

    def _follow(self, values: Iterable[Any], label: str) -> None:
        """Queue values for `add` to visit."""
        self._pending.extend(zip(values, repeat(label)))

    def _watch(self, container: Any, label: str) -> None:
        """Save the contents of a container for later comparison, and queue them to be visited."""
        contents = _contents(container)
        self._containers.append((container, contents, label))
        self.is_unchanged = bool
        self._follow(contents, label)

    def _probe(self, probe: Callable[[], Any], label: str) -> None:
        """Watch an object through a function that reads its state. A change to it cannot be undone."""
        self._probes.append((probe, probe(), label))
        self.is_unchanged = bool

    def _bind(self, owner: Any, prefix: str, names: Iterable[str]) -> None:
        """Save the current values of some names in a class or a module, and queue them to be visited."""
        entries = _entries(owner)
        for name in sorted(entries.keys() & names):
            if (id(owner), name) not in self._bindings and not _is_special(name):
                self._bindings[id(owner), name] = owner, name, entries[name], prefix + name
                self.is_unchanged = bool
                self._follow([entries[name]], prefix + name)

    def _visit(self, value: Any, label: str) -> None:  # noqa: C901  # one branch per type
        kind = type(value)
        if kind in _NATIVE_FUNCTIONS or kind is FunctionType:
            self.may_bypass_attributes |= value.__name__ in _BYPASSES
        if kind is FunctionType:
            self._visit_function(value)
        elif issubclass(kind, type):
            self.may_bypass_attributes |= value is super
            if is_user_class(value):
                self._visit_class(value, label)
        elif issubclass(kind, ModuleType):
            if is_user_module(vars(value)):
                self.add_namespace(vars(value), f"{value.__name__}.")
            elif value.__name__ in {"numpy", "numpy.random"} and "random" in self._names:
                self._follow([__import__("numpy.random").random.random], "numpy.random")
        elif kind is _CACHE:
            self._visit_cache(value)
        elif kind in {MethodType, BuiltinFunctionType, MethodWrapperType}:
            self._follow([value.__self__, getattr(value, "__func__", None)], label)
        elif issubclass(kind, _WRAPPERS):
            names = ("fget", "fset", "fdel", "func", "__func__")
            self._follow([getattr(value, name, None) for name in names], label)
        elif kind in {tuple, frozenset, partial, MappingProxyType}:
            self._follow(gc.get_referents(value), label)
        else:
            self._visit_instance(original(value), label)

    def _visit_class(self, cls: type, label: str) -> None:
        if self._instruments:
            instrument_class(cls)
        self.add_namespace(cls, f"{cls.__name__}.")
        self._follow([*cls.__bases__, type(cls)], label)

    def _visit_function(self, function: FunctionType) -> None:
        name = function.__name__
        cells = closure_cells(function)
        if not is_user_code(function.__code__, function.__globals__):
            wrapped = [*gc.get_referents(*cells.values()), getattr(function, "__wrapped__", None)]
            self._follow([value for value in wrapped if type(value) in {FunctionType, _CACHE}], name)
            return
        if self._instruments is True or (self._instruments and self._instruments(function)):
            instrument(function)
        else:
            watch_checks(function)
        self.add_code(function.__code__, function.__globals__)
        self._pending.extend((cell, variable) for variable, cell in cells.items())
        self._follow([function.__defaults__, function.__kwdefaults__], f"default argument of {name}")
        self._follow([vars(function)], f"attribute of {name}")

    def add_code(self, code: CodeType, namespace: dict[str, Any]) -> None:
        """Watch the globals and class attributes that some code names. The next `add` visits their values."""
        self.codes[id(code)] = code
        self.add_namespace(namespace, "")
        names = {*code.co_names, *(value for value in original_code(code).co_consts if type(value) is str)}
        if _REFLECTION.intersection(code.co_names):
            for owner, prefix in self._namespaces.values():
                data = [name for name, value in _entries(owner).items() if not callable(value)]
                if owner is not namespace or {"globals", "eval", "exec"} & names:
                    self._bind(owner, prefix, data)
        added = names - self._names
        self._names |= added
        self.may_bypass_attributes |= (
            not _BYPASSES.isdisjoint(added) or facts_of(original_code(code)).exposes_super
        )
        for owner, prefix in self._namespaces.values():
            self._bind(owner, prefix, added)
        if "random" in added:
            self.objects.pop(id(sys.modules.get("numpy")), None)
            self._follow([namespace.get(name) for name in code.co_names if not _is_special(name)], "")
        package = namespace.get("__package__")
        for name in code.co_names:  # imports inside the function
            self._follow([sys.modules.get(name), sys.modules.get(f"{package}.{name}")], name)
        for constant in code.co_consts:
            if isinstance(constant, CodeType):
                self.add_code(constant, namespace)

    def add_library_code(self, code: CodeType, namespace: dict[str, Any]) -> None:
        """Mark a library's code as seen, and set `may_bypass_attributes` if it uses reflection."""
        self.codes[id(code)] = code
        if is_internal(namespace.get("__name__")):
            return
        values = (namespace[name] for name in code.co_names if name in namespace)
        aliases = [value.__name__ for value in values if type(value) in _NATIVE_FUNCTIONS]
        self.may_bypass_attributes |= not _RAW_ACCESS.isdisjoint([*code.co_names, *aliases])
        self.may_bypass_attributes |= "super" in code.co_names and facts_of(code).exposes_super

    def _visit_cache(self, wrapper: Any) -> None:
        function = wrapper.__wrapped__
        if type(function) is FunctionType and is_user_code(function.__code__, function.__globals__):
            self._visit_function(function)
            self.caches[id(function.__code__)] = wrapper
            self._cache_misses[wrapper] = -1
            self._watch_cached_results()

    def _watch_cached_results(self) -> None:
        """Watch the results that caches have gained, also in calls from other functions."""
        for wrapper, misses in list(self._cache_misses.items()):
            self._cache_misses[wrapper] = wrapper.cache_info().misses
            if self._cache_misses[wrapper] != misses:
                self._follow(_cached_values(wrapper), f"cached result of {wrapper.__name__}")

    def refresh_caches(self) -> None:
        """Start watching the results that `functools.cache` functions have stored since the last call."""
        self._watch_cached_results()
        self.add(None, "")  # visits the queued results

    def _visit_instance(self, value: Any, label: str) -> None:
        kind = type(value)
        if kind in _CONTAINERS or kind is CellType:
            self._watch(value, label)
        elif kind.__module__ == "typing":
            self._follow(get_args(value), label)
        elif value is GLOBAL_RANDOM or str(kind.__module__).partition(".")[0] in _IGNORED_PACKAGES:
            return
        elif is_process(value):
            self._follow([kind], label)
        elif probe := _probe_for(value):
            self._probe(probe, label)
        elif isinstance(value, Enum):
            self.add_namespace(vars(value), f"{label}.")
            self._follow([kind, value.value], label)
        elif is_internal(kind.__module__) or isinstance(value, IOBase):
            return
        elif is_user_class(kind) or not layout_of(kind).is_hashed_by_value:
            self._visit_object(value, label)

    def _visit_object(self, value: Any, label: str) -> None:
        kind = type(value)
        if isinstance(value, Collection) and not is_user_class(kind) and kind.__module__ != "collections":
            # A library's container may update its private indexes when it is read.
            read: Callable[[], list[Any]] = partial(
                list, value.items() if isinstance(value, Mapping) else value
            )
            self._probe(read, label)
            self._follow(read(), label)
            return
        if callable(value) and not is_user_class(kind) and kind.__module__ != "unittest.mock":
            self._follow([getattr(value, "__wrapped__", None)], label)
            return
        if isinstance(value, tuple):
            self._follow(value, label)
        if isinstance(value, OrderedDict):
            self._probe(partial(list, value), label)
        with suppress(TypeError):
            self._owners[id(vars(value))] = kind
            self._follow([vars(value)], label)
        if isinstance(value, Iterator) and not is_user_class(kind):
            self._probe(partial(length_hint, value), label)
        self._follow(
            [kind, getattr(value, "default_factory", None) if isinstance(value, dict) else None], label
        )
        if is_user_class(kind):
            self._probe(partial(type, value), label)
            self._class_probes += 1
        self._watch(value, label)


def _cached_values(wrapper: Any) -> list[Any]:
    """Return the values in a `functools.cache`, which only the garbage collector can list."""
    parts = [part for part in gc.get_referents(wrapper) if part is not vars(wrapper)]
    table = next(part for part in reversed(parts) if type(part) is dict)
    if wrapper.cache_info().maxsize is None:
        return list(table.values())
    return [part for part in parts if part is not table]


def _probe_for(value: Any) -> Callable[[], Any] | None:
    """Return a function that reads the state of an opaque object, such as a random generator, or None."""
    if isinstance(value, count | repeat | bytearray | array):
        return partial(repr, value)
    if isinstance(value, Random) and not isinstance(value, SystemRandom):
        return value.getstate
    if isinstance(value, StringIO | BytesIO) and not value.closed:
        return value.tell
    if isinstance(value, GeneratorType):
        return lambda: value.gi_frame and (value.gi_frame.f_lasti, dict(value.gi_frame.f_locals))
    if str(type(value).__module__).partition(".")[0] == "numpy" and not callable(value):
        return partial(pickle.dumps, value)
    return None


def _is_special(name: str) -> bool:
    """Return whether Python or a library manages a name, as with ``__slotnames__`` or ``_member_map_``."""
    return name.startswith("_") and name.endswith("_")


def _entries(owner: Any) -> Mapping[str, Any]:
    return owner if isinstance(owner, dict) else vars(owner)


def _public_names(owner: Any) -> set[str]:
    return {
        name
        for name, value in _entries(owner).items()
        if not _is_special(name)
        and type(value) is not ModuleType
        and not isinstance(getattr(_entries(owner).get("__objclass__"), name, None), cached_property)
    }


def _rebind(owner: Any, name: str, value: Any) -> None:
    if value is _MISSING:
        (dict.pop if isinstance(owner, dict) else delattr)(owner, name)
    else:
        (dict.__setitem__ if isinstance(owner, dict) else setattr)(owner, name, value)


def _contents(container: Any) -> list[Any]:
    """Return a flat list of an object's items or slot values. For a dict, keys and values alternate."""
    if isinstance(container, dict):
        pairs = container.items() if isinstance(container, OrderedDict) else dict.items(container)
        return list(chain.from_iterable(pairs))
    if isinstance(container, list | set | deque):
        return list(container)
    if is_user_class(type(container)):
        return [getattr(container, name, _MISSING) for name in layout_of(type(container)).slots]
    return gc.get_referents(container)


def _restore(container: Any, saved: list[Any]) -> None:
    """Put an earlier result of `_contents` back into a container."""
    if isinstance(container, dict):
        container.clear()
        container.update(dict(zip(saved[::2], saved[1::2], strict=True)))
    elif isinstance(container, list | set | deque):
        container.clear()
        (container.update if isinstance(container, set) else container.extend)(saved)
    elif isinstance(container, CellType) and saved:
        container.cell_contents = saved[0]
    elif is_user_class(type(container)):
        for name, value in zip(layout_of(type(container)).slots, saved, strict=True):
            with suppress(AttributeError):
                object.__delattr__(container, name)
            if value is not _MISSING:
                object.__setattr__(container, name, value)
