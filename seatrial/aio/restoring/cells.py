"""Find the mutable objects that a program's global variables refer to, and take snapshots of them.

Restoring a deep copy of a module's variables would replace the objects, while other code still refers to the
old ones. Instead, each mutable object gets a `Cell`, which takes a shallow snapshot and can write it back in
place. `CellFinder` follows references from the modules, so nested objects have cells of their own.

For example, ``PEERS = {"a": []}`` in the module ``store`` gives three cells: a `Namespace` for the module, a
cell for the dictionary and a cell for the list. The items of a collection have its path, so the last two both
have the path ``store.PEERS``.

Writing every cell's initial content restores the whole graph with the original objects. For that reason,
contents are compared by the identity of their items, not by equality.
"""

import asyncio
import gc
import json
import re
import sys
from collections import deque
from collections.abc import Callable, Collection, Iterable, Iterator
from contextlib import suppress
from functools import cache, lru_cache, partial, wraps
from importlib.metadata import Distribution
from inspect import unwrap
from itertools import chain, count, islice
from operator import is_
from pathlib import Path
from random import Random
from threading import local
from types import (
    CellType,
    CodeType,
    FunctionType,
    MappingProxyType,
    MemberDescriptorType,
    MethodType,
    ModuleType,
    SimpleNamespace,
)
from typing import Any, NamedTuple

from seatrial.aio.restoring.bound_methods import COLLECTIONS, hidden_collections, is_method_of_collection
from seatrial.registry.modules import is_installed
from seatrial.testing.time_budget import FuzzTest

PRIMITIVES = (
    asyncio.Lock,
    asyncio.Event,
    asyncio.Condition,
    asyncio.Semaphore,
    asyncio.Barrier,
    asyncio.Queue,
)
"""The synchronization primitives of asyncio. An instance can belong to only one event loop."""

_TOOLS = frozenset({"seatrial", "pytest", "_pytest", "hypothesis", "loguru", "structlog", "unittest"})
_WRAPPERS = (tuple, frozenset, MethodType, staticmethod, classmethod, property, partial)
_PLAIN_PACKAGES = frozenset({"argparse", "collections", "configparser", "queue"})
ATOMS = frozenset({str, bytes, int, float, bool, type(None)})
_MISSING = object()
_CACHED_FUNCTION = type(cache(len))

Content = list[Any]
"""A shallow snapshot of an object: its items, or its keys and values in alternation."""

Copies = dict[int, Any]
"""Maps the ids of original objects to their copies."""

_Step = tuple[str, Any, int]
"""An object that the search has reached, as (path, object, depth)."""


class Cell:
    """Reads and writes the content of one mutable collection. Subclasses handle other kinds of objects.

    Attributes:
        path: The dotted name through which the object was found, such as ``store.Node.peers``.
        variable: The name to report. It differs from `path` only for a `BoundedCache`.
        owner: The object itself.
        has_keys: Whether a content consists of alternating keys and values.
        initial: The content to restore. At first, it is the content when the cell was created.
    """

    depth = 0
    """The number of references that the search has followed to reach it."""

    def __init__(self, path: str, owner: Any) -> None:
        self.path = path
        self.variable = path
        self.owner = owner
        # The methods of a subclass may read a clock, or change attributes that have cells of their own.
        self._base: Any = next(filter(partial(issubclass, type(owner)), COLLECTIONS), None)
        self.has_keys = isinstance(self, Namespace) or issubclass(type(owner), dict)
        self.initial = self.read()

    def read(self) -> Content:
        """Return a shallow copy of the content."""
        if self.has_keys:
            return [*chain.from_iterable(self._base.items(self.owner))]
        return [*self._base.__iter__(self.owner)]

    def write(self, content: Content) -> None:
        """Replace the content of the object, in place."""
        self._base.clear(self.owner)
        if isinstance(self.owner, dict):
            for key, value in pairs(content):
                self._base.__setitem__(self.owner, key, value)
        elif isinstance(self.owner, set):
            set.update(self.owner, content)
        else:
            self._base.extend(self.owner, content)

    def changes_since(self, content: Content) -> list[str]:
        """Return the paths of the variables that differ from an earlier content."""
        if not content:
            return [self.path] if self._base.__len__(self.owner) else []
        return [] if is_same(self.read(), content) else [self.path]

    def keep_changes_since(self, _content: Content, /) -> None:
        """Update `initial` with the changes since an earlier content, so that restoring keeps them.

        For a collection, the whole present content becomes the initial one.
        """
        self.initial = self.read()

    def undo(self, before: Content, after: Content) -> None:
        """Revert the change from `before` to `after`, but keep the changes that were made since.

        A sequence that has changed again is reverted only if both changes appended to it.
        """
        now = self.read()
        if is_same(now, after):
            self.write(before)
        elif self.has_keys:
            newer = {*_changed_keys(after, now)}
            wanted = {key: value for key, value in pairs(before) if key not in newer}
            wanted |= {key: value for key, value in pairs(now) if key in newer}
            self.write(content_of(wanted))
        elif isinstance(self.owner, set):
            added = {*after} - {*before}
            self.write([item for item in now if item not in added])
        elif len(before) < len(after) and is_same(now[: len(after)], after):
            self.write(before + now[len(after) :])

    def unrestored(self) -> list[str]:
        """Return the variables that writing the initial content cannot restore, such as iterators."""
        has_iterator = any(map(_is_iterator, self.initial))
        return [self.path] if has_iterator else []


class BoundedCache(Cell):
    """A cell for an ``lru_cache`` with a maximum size. Its content is the number of cache misses.

    The entries of such a cache cannot be set, so it can be restored only if it was empty. Otherwise, `copy`
    provides a replacement.
    """

    def __init__(self, path: str, owner: Any) -> None:
        super().__init__(f"{path}.cache", owner)  # the cached objects have the function's path
        self.variable = path
        self._entries = _cache_entries(owner) if _has_known_cache_layout() else {}
        self.can_copy = not owner.cache_info().currsize or _has_known_cache_layout()

    def copy(self) -> Callable[..., Any]:
        """Return a new cached function that knows the initial entries, and caches new results separately."""
        function = self.owner.__wrapped__
        parameters = self.owner.cache_parameters()
        size: int = parameters["maxsize"]

        @lru_cache(maxsize=None, typed=parameters["typed"])
        @wraps(function)
        def look_up(*_args: Any, **_kwargs: Any) -> Any:
            raise KeyError

        @lru_cache(maxsize=size, typed=parameters["typed"])
        @wraps(function)
        def copy(*args: Any, **kwargs: Any) -> Any:
            with suppress(KeyError):
                return look_up(*args, **kwargs)
            return function(*args, **kwargs)

        def cache_clear() -> None:
            look_up.cache_clear()
            _CACHED_FUNCTION.cache_clear(copy)
            if clear_inner := vars(self.owner).get("cache_clear"):  # the owner is a copy too
                clear_inner()

        _add_cache_entries(look_up, self._entries)
        vars(copy).update(vars(self.owner) | vars(copy), cache_clear=cache_clear)
        return copy

    def read(self) -> Content:
        return [self.owner.cache_info().misses]

    def write(self, content: Content) -> None:
        if content == [0]:
            _CACHED_FUNCTION.cache_clear(self.owner)

    def changes_since(self, content: Content) -> list[str]:
        return [] if self.read() == content else [self.variable]

    def unrestored(self) -> list[str]:
        return self.changes_since(self.initial)


class Variable(Cell):
    """One variable of a module. It is quicker to swap than the whole `Namespace`."""

    def __init__(self, path: str, owner: ModuleType, name: str) -> None:
        self._name = name
        super().__init__(path, owner)

    def read(self) -> Content:
        return [vars(self.owner).get(self._name)]

    def write(self, content: Content) -> None:
        (vars(self.owner)[self._name],) = content


def _cache_entries(function: Any) -> dict[Any, Any]:
    """Return the entries of a bounded ``lru_cache``, by their internal keys.

    The cache has no interface for that, but ``gc.get_referents`` lists the key, the value and the class of
    each link in its list of entries.
    """
    parts = gc.get_referents(function)
    links = {type(link) for index in filter(_is_cache_index, parts) for link in index.values()}
    triples = zip(parts, parts[1:], parts[2:], strict=False)
    entries = ((key, value) for key, value, cls in triples if type(cls) is type and cls in links)
    return dict(islice(entries, function.cache_info().currsize))


def _add_cache_entries(function: Any, entries: dict[Any, Any]) -> None:
    """Insert entries into a new, unbounded ``lru_cache``."""
    for part in gc.get_referents(function):
        if type(part) is dict and not part:
            part.update(entries)


@cache
def _has_known_cache_layout() -> bool:
    """Return whether copying a sample cache works. Python does not document how the entries are stored."""
    source = lru_cache(maxsize=2)(lambda *_key: object())
    target = cache(source.__wrapped__)
    expected = [source(1), source(1, 2)]
    _add_cache_entries(target, _cache_entries(source))
    return expected == [target(1), target(1, 2)]


def with_copies(content: Content, copies: Copies) -> Content:
    """Return the items of a cell's `content`, with its copy in place of each item that `copies` has.

    A static method, class method, property or built-in bound method of a copied object is rebuilt around the
    copy.
    """

    def replace(item: Any) -> object:
        if type(item) in {staticmethod, classmethod} and id(item.__func__) in copies:
            return type(item)(copies[id(item.__func__)])
        if type(item) is property and id(item.fget) in copies:
            return item.getter(copies[id(item.fget)])
        if is_method_of_collection(item) and id(item.__self__) in copies:
            return getattr(copies[id(item.__self__)], item.__name__)
        return copies.get(id(item), item)

    return [*map(replace, content)]


def write_changed(contents: dict[Cell, Content]) -> None:
    """Write each content to its cell, skipping the cells that already have it."""
    for cell, content in contents.items():
        if cell.changes_since(content):
            cell.write(content)


def changed_cells(cells: Iterable[Cell]) -> list[Cell]:
    """Return the cells that differ from their initial contents."""
    return [cell for cell in cells if cell.changes_since(cell.initial)]


def reset_cells(cells: Iterable[Cell]) -> None:
    """Give each cell its initial content, skipping the cells that already have it."""
    write_changed({cell: cell.initial for cell in cells})


class Namespace(Cell):
    """A cell for the variables of a module, a class, an instance or a closure.

    `is_watched` is called with the cell's path, a variable's name and its initial value. It selects the
    variables that belong to the content. A variable whose value is a module is always left out.
    """

    def __init__(self, path: str, owner: Any, is_watched: Callable[[str, str, object], bool]) -> None:
        self._is_watched = is_watched
        self._watched: dict[str, bool] = {}
        self._slots = _slots_of(type(owner))
        self._variables = _attributes(owner, self._slots)
        super().__init__(path, owner)
        # While no variable is rebound, the content stays this one. A count advances without that.
        self._unchanged = None if _Position in map(type, self.initial) else self.initial

    def read(self) -> Content:
        content: Content = []
        watched = self._watched
        for name, value in _attributes(self.owner, self._slots).items():
            if name not in watched:
                watched[name] = self._is_watched(self.path, name, self._variables.get(name))
            if watched[name] and type(value) is not ModuleType:
                content += (name, _stored(value) if type(value) is count else value)
        return content

    def write(self, content: Content) -> None:
        base: Any = type if isinstance(self.owner, type) else object
        wanted = dict(pairs(content))
        for name in self._changed_names(content):
            if name in wanted:
                base.__setattr__(self.owner, name, _restored(wanted[name]))
            else:
                base.__delattr__(self.owner, name)

    def changes_since(self, content: Content) -> list[str]:
        if content is self._unchanged:
            now = _attributes(self.owner, self._slots)
            if [*now] == [*self._variables] and all(map(is_, now.values(), self._variables.values())):
                return []
        if _is_one_variable(self.owner):
            return [self.path] if self._changed_names(content) else []
        return [f"{self.path}.{name}" for name in self._changed_names(content)]

    def keep_changes_since(self, content: Content) -> None:
        names = self._changed_names(content)
        changes = {name: value for name, value in pairs(self.read()) if name in names}
        self.initial = content_of(dict(pairs(self.initial)) | changes)

    def unrestored(self) -> list[str]:
        return [f"{self.path}.{name}" for name, value in pairs(self.initial) if _is_iterator(value)]

    def _changed_names(self, content: Content) -> list[str]:
        return _changed_keys(content, self.read())


def _changed_keys(before: Content, after: Content) -> list[Any]:
    if is_same(before, after):
        return []
    old = dict(pairs(before))
    new = dict(pairs(after))
    return [key for key in old | new if differ(old.get(key, _MISSING), new.get(key, _MISSING))]


class _Position(NamedTuple):
    """The state of an ``itertools.count``, which can only be replaced and not set back."""

    start: int
    step: int


def is_same(first: Content, second: Content) -> bool:
    """Return whether two contents have identical items."""
    return len(first) == len(second) and all(map(is_, first, second))


def _is_iterator(value: object) -> bool:
    return type(value).__module__ in {"builtins", "itertools"} and isinstance(value, Iterator)


def _is_one_variable(owner: object) -> bool:
    """Return whether an object is reported as one variable, without the names of its attributes."""
    return issubclass(type(owner), (CellType, *PRIMITIVES))


def _stored(value: object) -> object:
    match = re.fullmatch(r"count\((-?\d+)(?:, (-?\d+))?\)", repr(value))
    return _Position(int(match[1]), int(match[2] or 1)) if match else value


def _restored(value: object) -> object:
    return count(*value) if type(value) is _Position else value


def differ(old: object, new: object) -> bool:
    """Return whether two items of a content are different objects, or different positions of a count."""
    return old != new if type(old) is type(new) is _Position else old is not new


def pairs(content: Content) -> Iterator[tuple[Any, Any]]:
    """Iterate over a content of alternating keys and values as (key, value) pairs."""
    items = iter(content)
    return zip(items, items, strict=True)


def content_of(entries: dict[Any, Any]) -> Content:
    """Return the keys and values of a dictionary in alternation. This is the inverse of `pairs`."""
    return [*chain.from_iterable(entries.items())]


def attributes(owner: Any) -> dict[str, Any]:
    """Return the attributes of an object, without running any code of its class."""
    return _attributes(owner, _slots_of(type(owner)))


def _slots_of(cls: type) -> tuple[tuple[str, Any], ...]:
    if cls is CellType:
        return (("cell_contents", vars(cls)["cell_contents"]),)
    members = [item for base in cls.__mro__ if "__slots__" in vars(base) for item in vars(base).items()]
    return tuple(item for item in members if type(item[1]) is MemberDescriptorType)


def _attributes(owner: Any, slots: Iterable[tuple[str, Any]]) -> dict[str, Any]:
    try:
        variables = {} if type(owner) is CellType else object.__getattribute__(owner, "__dict__")
    except AttributeError:
        variables = {}
    found = variables.copy() if type(variables) is MappingProxyType else {**variables}
    for name, slot in slots:
        try:
            found[name] = slot.__get__(owner)
        except (AttributeError, ValueError):  # it is empty
            continue
    return found


def names_in(code: CodeType) -> set[str]:
    """Return the globals, attributes and modules that a function or a function inside it names."""
    inner = (names_in(constant) for constant in code.co_consts if isinstance(constant, CodeType))
    return set(code.co_names).union(*inner)


def methods_of(cls: type) -> Iterator[FunctionType]:
    """Yield the methods that a class defines or inherits, without their decorators."""
    for base in cls.__mro__:
        for member in vars(base).values():
            if isinstance(member, FunctionType) and package_of(base.__module__) not in _TOOLS:
                inner = unwrap(member)
                yield inner if isinstance(inner, FunctionType) else member


def package_of(module: object) -> str:
    """Return the first part of a dotted name."""
    return str(module).partition(".")[0]


def is_library(module: ModuleType) -> bool:
    """Return whether a module belongs to an installed package that was not installed from a local project."""
    return _is_library_file(vars(module).get("__file__") or "")


@cache
def _is_library_file(file: str) -> bool:
    if not is_installed(file):
        return False
    site = next(parent for parent in Path(file).parents if is_installed(parent.name))
    return Path(file) not in _locally_installed(site)


@cache
def _locally_installed(site: Path) -> set[Path]:
    """Return the files from commands such as ``pip install .``, which record their origin (PEP 610)."""
    files: set[Path] = set()
    for origin in site.glob("*.dist-info/direct_url.json"):
        distribution = Distribution.at(origin.parent)
        installer = (distribution.read_text("INSTALLER") or "").strip()
        with suppress(OSError, ValueError, KeyError):
            if installer != "conda" and json.loads(origin.read_bytes())["url"].startswith("file:"):
                files.update(site / file for file in distribution.files or ())
    return files


def modules_used_by(module: ModuleType) -> Iterator[str]:
    """Yield candidates for the names of the modules that a module uses. Not every name is a module's."""
    for value in [*vars(module).values()]:
        if issubclass(type(value), ModuleType):
            yield value.__name__
        elif type(value) is _CACHED_FUNCTION:
            yield value.__module__
        elif type(value) is FunctionType:
            yield value.__module__
            if value.__globals__ is vars(module):
                yield from sorted(names_in(value.__code__))  # it may import a module itself
        elif issubclass(type(value), type):
            yield value.__module__
            if value.__module__ == module.__name__ and not is_library(module):
                yield from sorted(name for method in methods_of(value) for name in names_in(method.__code__))
        else:
            yield type(value).__module__


def program_modules(test: type, late: Iterable[str] = (), *, is_direct: bool = False) -> list[ModuleType]:
    """Return the modules that a test class uses, with the test's own modules last.

    The standard library, testing and logging tools, and libraries that only other libraries import are left
    out.

    Args:
        test: The test class.
        late: The names of further modules, which were imported during a run.
        is_direct: Whether to also leave out the libraries that only the user's other modules import.
    """
    own = [base.__module__ for base in test.__mro__]
    direct = [name for method in methods_of(test) for name in sorted(names_in(method.__code__))]
    queue = deque((name, True) for name in (*own, *direct))
    queue += [(name, False) for name in late]
    found: dict[str, ModuleType] = {}
    while queue:
        name, may_be_library = queue.popleft()
        module = sys.modules.get(name) if isinstance(name, str) else None
        if name in found or not isinstance(module, ModuleType):
            continue
        package = package_of(name)
        if package in _TOOLS or package in sys.stdlib_module_names:
            continue
        if may_be_library or not is_library(module):
            found[name] = module
            is_followed = name in own or not (is_direct or is_library(module))
            used = [item for item in modules_used_by(module) if isinstance(item, str) and item in sys.modules]
            queue += [(item, is_followed or package_of(item) == package) for item in dict.fromkeys(used)]
    return sorted(found.values(), key=lambda module: module.__name__ in own)


class CellFinder:
    """Searches modules breadth first, and creates cells for the mutable objects that it reaches.

    Args:
        modules: The modules at which the search starts.
        is_exempt: Given a variable's path, returns whether to leave it out. The value of an exempt variable
            of a module is also left out under any other name.
        is_skipped: Given a variable's path, value and holder, returns whether to leave out only this name.
    """

    def __init__(
        self,
        modules: list[ModuleType],
        is_exempt: Callable[[str], bool],
        is_skipped: Callable[[str, object, object], bool] = lambda _path, _value, _holder: False,
    ) -> None:
        self._modules = modules
        self._names = {module.__name__ for module in modules}
        self._is_exempt = is_exempt
        self._is_skipped = is_skipped
        self._exempt_values: list[object] = []

    def exempt_objects(self, modules: Iterable[ModuleType]) -> dict[int, object]:
        """Return the values of the exempt variables of some modules, by their ids."""
        return {
            id(value): value
            for module in modules
            for name, value in vars(module).items()
            if self._is_exempt(f"{module.__name__}.{name}") and type(value) is not ModuleType
        }

    def cells(self, known: Collection[int] = (), roots: Iterable[Cell] = ()) -> list[Cell]:
        """Return new cells, whose initial contents are the present ones.

        The search skips the objects whose ids are in `known`. Besides the modules, it also starts at the
        objects of `roots`.
        """
        modules = [module for module in self._modules if id(module) not in known]
        seen = {id(sys.modules), *self.exempt_objects(modules)}
        starts: list[_Step] = [(module.__name__, module, 0) for module in modules]
        starts += [(cell.variable, cell.owner, 0) for cell in roots]
        cells: list[Cell] = []
        while starts:
            found, methods = self._search(starts, seen, known)
            cells += found
            unseen = [method for _, method, _ in methods if id(method.__self__) not in seen]
            hidden = hidden_collections(unseen, self._exempt_values)
            starts = [
                (path, method.__self__, depth)
                for path, method, depth in methods
                if id(method.__self__) in hidden
            ]
        return cells

    def _search(
        self, starts: list[_Step], seen: set[int], known: Collection[int]
    ) -> tuple[list[Cell], list[_Step]]:
        """Return the cells and the bound methods of collections that are reachable from `starts`."""
        queue = deque[_Step]()

        def add(path: str, values: Iterable[object], depth: int) -> None:
            for value in values:
                if type(value) not in ATOMS and id(value) not in seen and id(value) not in known:
                    seen.add(id(value))
                    queue.append((path, value, depth))

        for path, start, depth in starts:
            add(path, [start], depth)
        cells = []
        methods = []
        while queue:
            path, value, depth = queue.popleft()
            for cell in () if type(value) in {FunctionType, tuple} else self._cells_of(path, value):
                cell.depth = depth
                cells.append(cell)
                if isinstance(cell, Namespace) and not _is_one_variable(value):
                    for name, item in pairs(cell.initial):
                        add(f"{path}.{name}", [item], depth + 1)
                else:
                    add(path, cell.initial, depth + 1)
            add(path, self._parts(value), depth + 1)
            if is_method_of_collection(value):
                methods.append((path, value, depth))
        return cells, methods

    def _cells_of(self, path: str, value: Any) -> Iterator[Cell]:
        cls = type(value)
        is_globals = cls is dict and "__builtins__" in value
        if issubclass(cls, COLLECTIONS) and not is_globals:
            yield Cell(path, value)
        if cls is _CACHED_FUNCTION and self._is_searched(value) and value.cache_info().maxsize:
            yield BoundedCache(path, value)
        if self._has_variables(value):
            yield Namespace(path, value, partial(self._is_watched, value))

    def _has_variables(self, value: Any) -> bool:
        cls = type(value)
        package = package_of(cls.__module__)
        if issubclass(cls, type):
            return value.__module__ in self._names and not issubclass(value, FuzzTest)
        if issubclass(cls, ModuleType):
            return value.__name__ in self._names
        if package in sys.stdlib_module_names:
            return cls is SimpleNamespace or _is_one_variable(value) or package in _PLAIN_PACKAGES
        return package not in _TOOLS and not issubclass(cls, Random)  # each run seeds generators itself

    def _is_searched(self, function: Any) -> bool:
        return function.__module__ in self._names

    def _is_watched(self, holder: object, path: str, name: object, value: object) -> bool:
        if not isinstance(name, str):
            return False
        if name.startswith("__") and name.endswith("__") and type(value) not in {FunctionType, staticmethod}:
            return False
        variable = f"{path}.{name}"
        if self._is_exempt(variable):
            self._exempt_values.append(value)
            return False
        return not self._is_skipped(variable, value, holder)

    def _parts(self, value: Any) -> list[Any]:
        """Return the objects that a function or an immutable object holds."""
        if issubclass(type(value), _WRAPPERS):
            return gc.get_referents(value)
        if issubclass(type(value), local):  # all hosts run in this thread
            return [local.__getattribute__(value, "__dict__")]
        if type(value) is _CACHED_FUNCTION and self._is_searched(value):
            info = value.cache_info()
            if info.maxsize is not None and not info.currsize:
                return [value.__wrapped__]
            return [item for item in gc.get_referents(value) if not _is_cache_index(item)]
        if type(value) is FunctionType and self._is_searched(value):
            return [value.__defaults__, value.__kwdefaults__, value.__closure__, vars(value)]
        return []


def _is_cache_index(value: object) -> bool:
    """Recognize the dictionary of the links of a bounded ``lru_cache``, which must not be changed."""
    return type(value) is dict and any(
        type(item).__module__ == "functools" and not callable(item) for item in value.values()
    )
