"""Find and copy the stores whose content no cell can read, such as a SQLite database or an array."""

import sys
from collections.abc import Callable, Iterator
from copy import deepcopy
from functools import partial
from importlib import import_module
from io import BytesIO, StringIO
from operator import methodcaller
from queue import SimpleQueue
from types import FunctionType
from typing import Any
from weakref import WeakKeyDictionary, WeakSet, WeakValueDictionary

from attrs import define, field

from seatrial.aio.restoring.bound_methods import COLLECTIONS, METHODS
from seatrial.aio.restoring.cells import Cell, CellFinder, package_of
from seatrial.aio.restoring.records import is_in_library, is_within

MAX_BYTES = 10_000_000
"""A larger store is not copied, because each program of each repeated run needs a copy."""

_STREAMS = (BytesIO, StringIO)
_WEAK_COLLECTIONS = (WeakKeyDictionary, WeakSet, WeakValueDictionary)

Snapshot = Callable[[], Any]
"""Returns a new copy of a store, as it was when the snapshot was taken."""


@define
class OpaqueStore:
    """A store to which a global variable leads.

    Attributes:
        path: The first such variable.
        handles: The objects through which a program uses the store: itself, its cursors and its methods.
        is_replaceable: False if an immutable object, such as a tuple, holds one of them.
    """

    path: str
    owner: Any
    handles: list[Any] = field(factory=list)
    is_replaceable: bool = True

    def copy_handles(self, snapshot: Snapshot) -> dict[int, Any]:
        """Return the handles of a new copy, by the ids of the original handles."""
        new_owner = snapshot()
        return {id(handle): _rebound(handle, new_owner) for handle in self.handles}


class StoreFinder(CellFinder):
    """Finds the opaque stores of some modules. Inside an object of a package, only databases count."""

    def stores(self) -> list[OpaqueStore]:
        """Return the stores to which the variables lead now."""
        self._stores: dict[int, OpaqueStore] = {}
        self._library_objects: set[str] = set()
        self._fixed: set[int] = set()
        self.cells()
        for store in self._stores.values():
            store.is_replaceable = self._fixed.isdisjoint(map(id, store.handles))
        return [*self._stores.values()]

    def _cells_of(self, path: str, value: Any) -> Iterator[Cell]:
        owner = _owner_of(value)
        is_inside = is_within(path.rpartition(".")[0], self._library_objects)
        if _is_sqlite(owner, "Connection") or (not is_inside and self._is_opaque(owner)):
            self._stores.setdefault(id(owner), OpaqueStore(path, owner)).handles.append(value)
        if is_in_library(str(type(value).__module__)):
            self._library_objects.add(path)
        return super()._cells_of(path, value)

    def _parts(self, value: Any) -> list[Any]:
        parts = super()._parts(value)
        self._fixed.update(map(id, parts))
        return parts

    def _is_opaque(self, value: Any) -> bool:
        """Each host already has its own ``os.environ``, and a mock stores nothing."""
        cls = type(value)
        if issubclass(cls, COLLECTIONS) or package_of(cls.__module__) in {"os", "unittest"}:
            return False
        setter = getattr(cls, "__setitem__", None)
        if type(setter) is FunctionType:
            return not self._has_variables(value)
        return setter is not None or issubclass(cls, (*_STREAMS, SimpleQueue, WeakSet))


def take_snapshot(owner: Any) -> Snapshot | None:
    """Remember the content of a store. Return None if it cannot be copied."""
    try:
        if _is_sqlite(owner, "Connection"):
            return _database_snapshot(owner)
        # Finalizing a copy would close what the original holds.
        has_finalizer = hasattr(type(owner), "__del__") and type(owner) not in _STREAMS
        if has_finalizer or sys.getsizeof(owner) > MAX_BYTES:
            return None
        # Nothing would keep the deep copies of weakly held items alive.
        duplicate = methodcaller("copy") if isinstance(owner, _WEAK_COLLECTIONS) else deepcopy
        return partial(duplicate, duplicate(owner))
    except Exception:  # noqa: BLE001  # each class refuses in its own way
        return None


def _database_snapshot(connection: Any) -> Snapshot | None:
    sqlite3 = import_module("sqlite3")
    cursor = sqlite3.Cursor(connection)  # it ignores the row factory
    (pages,) = cursor.execute("PRAGMA page_count").fetchone()
    (page_size,) = cursor.execute("PRAGMA page_size").fetchone()
    if pages * page_size > MAX_BYTES:
        return None
    content = connection.serialize() if pages else None
    settings = {
        name: getattr(connection, name) for name in ("isolation_level", "row_factory", "text_factory")
    }
    closing = type("Connection", (sqlite3.Connection,), {"__del__": sqlite3.Connection.close})

    def connect() -> Any:
        new = closing(":memory:", check_same_thread=False)
        for name, value in settings.items():
            setattr(new, name, value)
        if content is not None:
            new.deserialize(content)
        return new

    return connect


def _is_sqlite(value: object, class_name: str) -> bool:
    """Some builds of Python lack sqlite3, so it is not imported here."""
    return issubclass(type(value), getattr(sys.modules.get("sqlite3"), class_name, ()))


def _owner_of(handle: Any) -> Any:
    if type(handle) in METHODS:
        return _owner_of(handle.__self__)
    return handle.connection if _is_sqlite(handle, "Cursor") else handle


def _rebound(handle: Any, owner: Any) -> Any:
    if type(handle) in METHODS:
        return getattr(_rebound(handle.__self__, owner), handle.__name__)
    return owner.cursor() if _is_sqlite(handle, "Cursor") else owner
