"""Find opaque stores: global objects whose content no `Cell` can read, such as a database or an array."""

from collections.abc import Iterator
from queue import SimpleQueue
from types import FunctionType
from typing import Any
from weakref import WeakSet

from attrs import define, field

from seatrial.aio.restoring.bound_methods import COLLECTIONS, METHODS
from seatrial.aio.restoring.cells import Cell, CellFinder, Copies, package_of
from seatrial.aio.restoring.records import is_in_library, is_within
from seatrial.aio.sharing.snapshots import STREAMS, Snapshot, is_sqlite


@define
class OpaqueStore:
    """An opaque store that is reachable from a global variable.

    Attributes:
        path: The first variable through which the store was found.
        owner: The store itself.
        handles: The objects through which a program uses the store: itself, its cursors and its methods.
        is_replaceable: False if an immutable object, such as a tuple, holds one of the handles.
    """

    path: str
    owner: Any
    handles: list[Any] = field(factory=list)
    is_replaceable: bool = True

    def copy_handles(self, snapshot: Snapshot) -> Copies:
        """Copy the store from a snapshot, and return the copy's handles by the ids of the originals."""
        new_owner = snapshot()
        return {id(handle): _rebound(handle, new_owner) for handle in self.handles}


class StoreFinder(CellFinder):
    """Finds the opaque stores of some modules. Inside an object of a package, only databases count."""

    def stores(self) -> list[OpaqueStore]:
        """Return the stores that are now reachable from the modules' variables."""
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
        if is_sqlite(owner, "Connection") or (not is_inside and self._is_opaque(owner)):
            self._stores.setdefault(id(owner), OpaqueStore(path, owner)).handles.append(value)
        if is_in_library(str(type(value).__module__)):
            self._library_objects.add(path)
        return super()._cells_of(path, value)

    def _parts(self, value: Any) -> list[Any]:
        parts = super()._parts(value)
        self._fixed.update(map(id, parts))
        return parts

    def _is_opaque(self, value: Any) -> bool:
        """Return whether a value can store data that no cell covers.

        Objects of ``os`` and ``unittest`` are left out: each host already has its own ``os.environ``, and a
        mock stores nothing.
        """
        cls = type(value)
        if issubclass(cls, COLLECTIONS) or package_of(cls.__module__) in {"os", "unittest"}:
            return False
        setter = getattr(cls, "__setitem__", None)
        if type(setter) is FunctionType:
            return not self._has_variables(value)
        return setter is not None or issubclass(cls, (*STREAMS, SimpleQueue, WeakSet))


def _owner_of(handle: Any) -> Any:
    if type(handle) in METHODS:
        return _owner_of(handle.__self__)
    return handle.connection if is_sqlite(handle, "Cursor") else handle


def _rebound(handle: Any, owner: Any) -> Any:
    if type(handle) in METHODS:
        return getattr(_rebound(handle.__self__, owner), handle.__name__)
    return owner.cursor() if is_sqlite(handle, "Cursor") else owner
