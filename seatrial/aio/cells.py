"""Find the mutable objects that the global variables of a program refer to."""

import gc
import re
import sys
from collections import deque
from collections.abc import Callable, Iterator
from contextlib import suppress
from functools import cache, partial
from inspect import unwrap
from itertools import chain, count
from operator import is_
from types import CellType, CodeType, FunctionType, MemberDescriptorType, ModuleType, SimpleNamespace
from typing import Any, NamedTuple

from seatrial.registry.modules import is_installed
from seatrial.testing.time_budget import FuzzTest

MAX_DEPTH = 6
"""The longest chain of references from a module to an object that is watched."""

MAX_ITEMS = 100
"""The items of a larger collection are not searched, although the collection itself is watched."""

_TOOLS = frozenset({"seatrial", "pytest", "_pytest", "hypothesis", "loguru", "structlog", "unittest"})
_COLLECTIONS = (dict, list, set, deque, bytearray)
_ATOMS = frozenset({str, bytes, int, float, bool, type(None)})
_MISSING = object()
_CACHED_FUNCTION = type(cache(len))

Content = list[Any]


class Cell:
    """A mutable collection, with a path that leads to it, such as ``store.Node.peers``."""

    def __init__(self, path: str, owner: Any) -> None:
        self.path = path
        self.owner = owner
        self.initial = self.read()

    def read(self) -> Content:
        """Return a shallow copy of the content."""
        if isinstance(self.owner, dict):
            return [*chain.from_iterable(self.owner.items())]
        return [*self.owner]

    def write(self, content: Content) -> None:
        """Restore a content."""
        self.owner.clear()
        if isinstance(self.owner, dict):
            for key, value in _pairs(content):
                self.owner[key] = value
        elif isinstance(self.owner, set):
            self.owner.update(content)
        else:
            self.owner.extend(content)

    def changes_since(self, content: Content) -> list[str]:
        """Return the paths of the variables that differ from an earlier content."""
        now = self.read()
        return [] if len(now) == len(content) and all(map(is_, now, content)) else [self.path]


class Namespace(Cell):
    """The variables of a module, a class, an instance or a closure."""

    def __init__(self, path: str, owner: Any, is_watched: Callable[[str], bool]) -> None:
        self._is_watched = cache(is_watched)
        super().__init__(path, owner)

    def read(self) -> Content:
        content = []
        for name, value in attributes(self.owner).items():
            if type(value) is not ModuleType and self._is_watched(name):
                content += [name, _stored(value)]
        return content

    def write(self, content: Content) -> None:
        base: Any = type if isinstance(self.owner, type) else object
        wanted = dict(_pairs(content))
        for name in self._changed_names(content):
            if name in wanted:
                base.__setattr__(self.owner, name, _restored(wanted[name]))
            else:
                base.__delattr__(self.owner, name)

    def changes_since(self, content: Content) -> list[str]:
        if isinstance(self.owner, CellType):
            return [self.path] if self._changed_names(content) else []
        return [f"{self.path}.{name}" for name in self._changed_names(content)]

    def _changed_names(self, content: Content) -> list[str]:
        old = dict(_pairs(content))
        new = dict(_pairs(self.read()))
        return [name for name in old | new if _differ(old.get(name, _MISSING), new.get(name, _MISSING))]


class _Position(NamedTuple):
    """The state of an ``itertools.count``, which can only be replaced and not set back."""

    start: int
    step: int


def _stored(value: object) -> object:
    match = type(value) is count and re.fullmatch(r"count\((-?\d+)(?:, (-?\d+))?\)", repr(value))
    return _Position(int(match[1]), int(match[2] or 1)) if match else value


def _restored(value: object) -> object:
    return count(*value) if type(value) is _Position else value


def _differ(old: object, new: object) -> bool:
    return old != new if type(old) is type(new) is _Position else old is not new


def _pairs(content: Content) -> Iterator[tuple[Any, Any]]:
    items = iter(content)
    return zip(items, items, strict=True)


def attributes(owner: Any) -> dict[str, Any]:
    """Return the attributes of an object, without running any code of its class."""
    found: dict[str, Any] = {}
    with suppress(AttributeError):
        found.update(object.__getattribute__(owner, "__dict__"))
    if type(owner) is CellType:
        with suppress(ValueError):
            found["cell_contents"] = owner.cell_contents
    for cls in type(owner).__mro__:
        for name, member in vars(cls).items() if "__slots__" in vars(cls) else ():
            if type(member) is MemberDescriptorType:
                with suppress(AttributeError):
                    found[name] = member.__get__(owner)
    return found


def names_in(code: CodeType) -> set[str]:
    """Return the globals, attributes and modules that a function or a function inside it names."""
    inner = (names_in(constant) for constant in code.co_consts if isinstance(constant, CodeType))
    return set(code.co_names).union(*inner)


def method_codes(cls: type) -> Iterator[CodeType]:
    """Yield the code of the methods that a test defines."""
    for base in cls.__mro__:
        for member in vars(base).values():
            if isinstance(member, FunctionType) and _package(base.__module__) not in _TOOLS:
                yield getattr(unwrap(member), "__code__", member.__code__)


def _package(module: object) -> str:
    return str(module).partition(".")[0]


def _is_library(module: ModuleType) -> bool:
    return is_installed(vars(module).get("__file__") or "")


def _modules_used_by(module: ModuleType) -> Iterator[str]:
    for value in [*vars(module).values()]:
        if issubclass(type(value), ModuleType):
            yield value.__name__
        elif type(value) is _CACHED_FUNCTION:
            yield value.__module__
        elif type(value) is FunctionType:
            yield value.__module__
            if value.__globals__ is vars(module):
                yield from sorted(names_in(value.__code__))  # it may import a module itself
        else:
            yield (value if issubclass(type(value), type) else type(value)).__module__


def program_modules(test: type) -> list[ModuleType]:
    """Return the modules that a test uses, and then its own. Libraries of libraries are left out."""
    own = [base.__module__ for base in test.__mro__]
    direct = [name for code in method_codes(test) for name in sorted(names_in(code))]
    queue = deque((name, True) for name in (*own, *direct))
    found: dict[str, ModuleType] = {}
    while queue:
        name, may_be_library = queue.popleft()
        module = sys.modules.get(name) if isinstance(name, str) else None
        package = _package(name)
        if name in found or not isinstance(module, ModuleType):
            continue
        if package in _TOOLS or package in sys.stdlib_module_names:
            continue
        if may_be_library or not _is_library(module):
            found[name] = module
            queue += [(used, name in own or _package(used) == package) for used in _modules_used_by(module)]
    return sorted(found.values(), key=lambda module: module.__name__ in own)


class CellFinder:
    """Searches modules breadth first. `is_exempt` tells by a variable's path that it is shared on purpose."""

    def __init__(self, modules: list[ModuleType], is_exempt: Callable[[str], bool]) -> None:
        self._modules = modules
        self._names = {module.__name__ for module in modules}
        self._libraries = {_package(module.__name__) for module in modules if _is_library(module)}
        self._is_exempt = is_exempt

    def cells(self) -> list[Cell]:
        """Return the cells, with their present content."""
        seen: set[int] = set()
        for module in self._modules:  # under any other name too
            variables = vars(module).items()
            seen |= {id(value) for name, value in variables if self._is_exempt(f"{module.__name__}.{name}")}
        level: list[tuple[str, Any]] = [(module.__name__, module) for module in self._modules]
        seen -= {id(module) for module in self._modules}
        cells = []
        for _ in range(MAX_DEPTH):
            children: list[tuple[str, Any]] = []
            for path, value in level:
                if type(value) not in _ATOMS and id(value) not in seen:
                    seen.add(id(value))
                    cell = self._cell(path, value)
                    if cell is not None:
                        cells.append(cell)
                    children += self._children(path, value, cell)
            level = children
        return cells

    def _cell(self, path: str, value: Any) -> Cell | None:
        cls = type(value)
        if issubclass(cls, _COLLECTIONS):
            return Cell(path, value)
        package = _package(cls.__module__)
        if issubclass(cls, type):
            has_state = value.__module__ in self._names and not issubclass(value, FuzzTest)
        elif issubclass(cls, ModuleType):
            has_state = value.__name__ in self._names
        elif package in sys.stdlib_module_names:
            has_state = issubclass(cls, SimpleNamespace | CellType) or package in {"collections", "queue"}
        else:
            has_state = package not in _TOOLS
        return Namespace(path, value, partial(self._is_watched, path)) if has_state else None

    def _is_watched(self, path: str, name: object) -> bool:
        """A library's private variables are left out, since they are nearly always caches."""
        private = "_" if _package(path) in self._libraries else "__"
        return (
            isinstance(name, str) and not name.startswith(private) and not self._is_exempt(f"{path}.{name}")
        )

    def _children(self, path: str, value: Any, cell: Cell | None) -> Iterator[tuple[str, Any]]:
        if isinstance(cell, Namespace):
            for name, item in _pairs(cell.initial):
                yield path if type(value) is CellType else f"{path}.{name}", item
            if issubclass(type(value), type):
                yield f"{path}.__init__", vars(value).get("__init__")
        elif type(value) is _CACHED_FUNCTION and _package(path) not in self._libraries:
            is_bounded = value.cache_info().maxsize is not None  # then its dictionary must not be changed
            for item in gc.get_referents(value):
                if value.__module__ in self._names and not (is_bounded and type(item) is dict):
                    yield path, item
        elif cell is not None or type(value) is tuple:
            items = value if cell is None else cell.initial
            if len(items) <= MAX_ITEMS:
                yield from ((path, item) for item in items)
        elif (
            type(value) is FunctionType
            and _package(path) not in self._libraries
            and value.__module__ in self._names
        ):
            defaults = [*(value.__defaults__ or ()), *(value.__kwdefaults__ or {}).values()]
            yield from ((path, item) for item in (*defaults, *(value.__closure__ or ())))
