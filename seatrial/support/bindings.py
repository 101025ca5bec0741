"""Find the variables and values that a function can read, and call it with other values in their place.

A function's inputs are not only its arguments. It also reads globals, closure cells, default values and
attributes. `reachable` lists those as `Binding` records, `converted` makes copies with other values, and
`rebound` installs the copies for the duration of a call. For example, a lemma that reads a global symbolic
integer can be called with a plain number in its place.

`rebound` always restores the original values. The search is limited in size, so it may miss a variable.
"""

import dis
import gc
import sys
from collections import deque
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import ExitStack, contextmanager, redirect_stdout, suppress
from io import IOBase, StringIO
from itertools import count
from operator import setitem
from types import CodeType, FunctionType, ModuleType
from typing import Any
from warnings import catch_warnings

from attrs import evolve, frozen

LIBRARIES = sys.stdlib_module_names | {"_pytest", "seatrial", "z3"}
"""The packages whose functions are not searched."""

CONTAINERS = (dict, list, tuple, set, frozenset)

MAX_ITEMS = 1000
MAX_DEPTH = 20
"""The size and the nesting beyond which a container is too costly to copy for each call."""

MAX_OBJECTS = 20_000
"""The number of objects to search, nearest first. A logger or a fixture can lead to the whole heap."""


@frozen(eq=False)
class Binding:
    """A variable and a value for it. The variable is ``owner[name]`` in a dict, or else an attribute."""

    owner: Any
    name: str
    value: Any

    @property
    def current_value(self) -> Any:
        return self.owner.get(self.name) if isinstance(self.owner, dict) else getattr(self.owner, self.name)

    @property
    def is_current(self) -> bool:
        """Whether the variable still has this value, or a container with the same items."""
        return _is_same(self.value, self.current_value)


def _is_same(first: Any, second: Any) -> bool:
    if first is second or type(first) is not type(second) or type(first) not in CONTAINERS:
        return first is second
    if type(first) is dict:
        return _is_same([*first.items()], [*second.items()])
    return len(first) == len(second) and all(map(_is_same, first, second))


@contextmanager
def rebound(bindings: Iterable[Binding]) -> Iterator[None]:
    """Assign each binding's value to its variable within the block, and then restore the old values."""
    with ExitStack() as stack:
        for binding in bindings:
            write: Callable[..., None] = setitem if isinstance(binding.owner, dict) else setattr
            stack.callback(write, binding.owner, binding.name, binding.current_value)
            write(binding.owner, binding.name, binding.value)
        yield


@contextmanager
def trial_call() -> Iterator[None]:
    """Discard the output, the warnings and any exception of an extra call of a user's function."""
    with suppress(Exception), redirect_stdout(StringIO()), catch_warnings(action="ignore"):
        yield


def converted(bindings: Sequence[Binding], convert: Callable[[Any], Any]) -> list[Binding]:
    """Return copies of the bindings whose values have passed through `converted_value`.

    Bindings that share a container also share its copy.
    """
    values = converted_value([binding.value for binding in bindings], convert)
    return [evolve(binding, value=value) for binding, value in zip(bindings, values, strict=True)]


def converted_value(root: Any, convert: Callable[[Any], Any]) -> Any:
    """Return a copy of nested built-in containers, in which `convert` has replaced all other values."""
    copies: dict[int, Any] = {}

    def copy(value: Any, depth: int = 0) -> Any:
        if id(value) not in copies:
            copies[id(value)] = value  # in case it contains itself
            if type(value) not in CONTAINERS or (depth and len(value) > MAX_ITEMS) or depth > MAX_DEPTH:
                copies[id(value)] = convert(value)
            elif type(value) is dict:
                copies[id(value)] = {copy(k, depth + 1): copy(v, depth + 1) for k, v in value.items()}
            else:
                copies[id(value)] = type(value)(copy(item, depth + 1) for item in value)
        return copies[id(value)]

    return copy(root)


def reachable(function: Callable[..., Any]) -> tuple[list[Binding], list[Any]]:
    """Return the variables that a function may read, and all the objects that were visited to find them.

    The search follows closures, default values, and the globals and attributes whose names occur in the code.
    It enters the user's helper functions but not those of `LIBRARIES`, and stops after `MAX_OBJECTS` objects.
    """
    bindings: dict[tuple[int, str], Binding] = {}
    objects: dict[int, Any] = {}
    names: set[str] = set()
    pending: deque[Any] = deque([function])
    home = getattr(function, "__module__", None)
    while pending and len(objects) < MAX_OBJECTS:
        value = pending.popleft()
        if id(value) not in objects:
            objects[id(value)] = value
            pending.extend(_parts(value, home))
            if isinstance(value, CodeType):
                names.update(value.co_names)
        if not pending:
            for owner in objects.values():
                for binding in _bindings(owner, names, home):
                    if bindings.setdefault((id(binding.owner), binding.name), binding) is binding:
                        pending.append(binding.value)
    return list(bindings.values()), list(objects.values())


def _parts(value: Any, home: str | None) -> Iterable[Any]:
    if isinstance(value, ModuleType) or _is_library(value, home):
        return ()
    if isinstance(value, CodeType):
        # From Python 3.14, small integers are operands, and no longer among the constants.
        small = (op.arg for op in dis.get_instructions(value) if op.opname == "LOAD_SMALL_INT")
        return (*value.co_consts, *small)
    if isinstance(value, FunctionType):
        return (value.__code__,)
    if type(value) is dict:
        return () if "__spec__" in value else (*value, *value.values())  # not all the globals of a module
    return gc.get_referents(value)


def _bindings(owner: Any, names: set[str], home: str | None) -> Iterator[Binding]:
    namespace = getattr(owner, "__dict__", None) if type(owner).__dictoffset__ else None
    if isinstance(owner, FunctionType):
        for cell in owner.__closure__ or ():  # also of a library's decorator, which holds the user's function
            with suppress(ValueError):  # the variable is not assigned yet
                yield Binding(cell, "cell_contents", cell.cell_contents)
        if _is_library(owner, home):
            return
        yield Binding(owner, "__defaults__", owner.__defaults__)
        yield Binding(owner, "__kwdefaults__", owner.__kwdefaults__)
        namespace = owner.__globals__
    if isinstance(owner, type) and not _is_library(owner, home):
        for name, value in vars(owner).items():
            if name in names and (type(value) in CONTAINERS or is_cached_function(value)):
                yield Binding(owner, name, value)
    if type(namespace) is dict:
        for name in sorted(names.intersection(namespace)):
            yield Binding(namespace, name, namespace[name])


def reads_iterator(bindings: Iterable[Binding]) -> bool:
    """Return whether a binding holds an iterator that a call may exhaust, so that it cannot be repeated."""
    return any(can_be_used_up(binding.value) for binding in bindings)


def can_be_used_up(value: object) -> bool:
    """Return whether a value is an iterator, other than a counter or a file."""
    return isinstance(value, Iterator) and not isinstance(value, count | IOBase)


def is_cached_function(value: Any) -> bool:
    return hasattr(type(value), "cache_clear")


def _is_library(value: Any, home: str | None) -> bool:
    if not isinstance(value, type | FunctionType):
        return False
    return value.__module__ != home and str(value.__module__).partition(".")[0] in LIBRARIES
