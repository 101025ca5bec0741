"""Copy the objects that refer to a copied global, so that each host's objects refer only to each other.

A *holder* of an object is another object that refers to it. Given ``STORE = {}`` and ``TABLES = (STORE,)``,
copying only ``STORE`` would let a host reach the original through ``TABLES``. The tuple must be rebuilt
around the copy, and so must the holders of the tuple.
"""

from collections import defaultdict
from collections.abc import Callable
from contextlib import suppress
from enum import Enum
from functools import partial
from gc import get_referents
from graphlib import TopologicalSorter
from types import MappingProxyType, MethodType, ModuleType
from typing import Any

from seatrial.aio.restoring.bound_methods import is_method_of_collection
from seatrial.aio.restoring.cells import (
    ATOMS,
    Cell,
    Content,
    Copies,
    Namespace,
    attributes,
    pairs,
    with_copies,
)
from seatrial.aio.sharing.cloning import clone_of


class Scope(Enum):
    """Selects which holders are copied. The members are ordered from the most holders to the fewest.

    A program may depend on the identity of a holder, so an experiment can be retried in a narrower scope.
    """

    CONTAINERS = "constants, and mutable objects of the standard library"
    CONSTANTS = "constants, and sections of a ConfigParser"
    SECTIONS = "sections of a ConfigParser"
    NONE = "none"


class Holders:
    """A reverse index from each object to the mutable objects and constants that refer to it.

    A constant is a tuple, a frozen set, a mapping proxy, a bound method or a ``partial``. All keys are the
    ids of original objects.

    Args:
        cells: The cells whose initial contents are indexed.
        may_copy: Returns whether hosts may get copies of a mutable holder.
    """

    def __init__(self, cells: list[Cell], may_copy: Callable[[object], bool]) -> None:
        self._may_copy = may_copy
        self._cells = defaultdict[int, list[Cell]](list)
        self._constants: dict[int, object] = {}
        self._holders = defaultdict[int, list[int]](list)
        for cell in cells:
            self._cells[id(cell.owner)].append(cell)
        pending = [(id(cell.owner), cell.initial) for cell in cells]
        while pending:
            holder, items = pending.pop()
            for item in (item for item in items if type(item) not in ATOMS):
                if id(item) not in self._holders and (parts := _parts(item)):
                    self._constants[id(item)] = item
                    pending.append((id(item), parts))
                self._holders[id(item)].append(holder)

    def add_copies(self, copies: Copies) -> list[Cell]:
        """Add to `copies` a copy of each direct or indirect holder of the objects that it already covers.

        Return the cells of the mutable holders that were copied. The caller must write their contents to the
        copies.
        """
        pending = [*copies]
        seen = {*copies}
        cells: list[Cell] = []
        constants = TopologicalSorter[int]()
        while pending:
            part = pending.pop()
            for holder in self._holders.get(part, ()):
                if holder in self._constants:
                    constants.add(holder, part)
                if holder not in seen and (holder in self._constants or self._clone(holder, copies)):
                    pending.append(holder)
                    cells += self._cells[holder]
                seen.add(holder)
        # A constant cannot be changed after it is built, so its parts must be rebuilt first.
        for key in constants.static_order():
            if key not in copies:
                copies[key] = _rebuilt(self._constants[key], copies)
        return cells

    def _clone(self, key: int, copies: Copies) -> bool:
        cells = self._cells[key]
        owner = cells[0].owner
        if issubclass(type(owner), (type, ModuleType)):
            return False
        if self._may_copy(owner) and all(map(_is_complete, cells)):
            add_clone(owner, copies)
        return key in copies


def add_clone(owner: object, copies: Copies) -> None:
    """Add a clone of `owner` to `copies`, under the id of the original.

    Do nothing if the object cannot be cloned, as for a module, a class or a member of an enumeration.
    """
    with suppress(Exception):
        clone = clone_of(owner)
        if clone is not owner:
            copies[id(owner)] = clone


def _is_complete(cell: Cell) -> bool:
    """Return whether a cell covers all attributes of its object, so that the object may be copied.

    A cell omits the attributes that must stay shared, such as those in ``shared_globals``.
    """
    if not isinstance(cell, Namespace):
        return True
    watched = dict(pairs(cell.read()))
    return all(
        name in watched or str(name).startswith("__") or type(value) is ModuleType
        for name, value in attributes(cell.owner).items()
    )


def _parts(value: Any) -> Content:
    """Return the objects that a constant holds, or an empty list if the value is not a constant."""
    cls = type(value)
    if cls is tuple or cls is frozenset:
        return [*value]
    if issubclass(cls, tuple) and hasattr(cls, "_make"):
        return [*tuple.__iter__(value)]
    if cls is MappingProxyType:
        return get_referents(value)
    if cls is MethodType:
        return [value.__func__, value.__self__]
    if issubclass(cls, partial):
        return [*partial.__reduce__(value)[2]]
    return [value.__self__] if is_method_of_collection(value) else []


def _rebuilt(value: Any, copies: Copies) -> object:
    """Rebuild a constant from the copies of its parts, without calling the methods of a subclass."""
    cls: Any = type(value)
    parts = with_copies(_parts(value), copies)
    if issubclass(cls, tuple):
        return tuple.__new__(cls, parts)
    if cls is frozenset:
        return frozenset(parts)
    if cls is MethodType or cls is MappingProxyType:
        return cls(*parts)
    if issubclass(cls, partial):
        function = partial.__new__(cls, value.func)
        partial.__setstate__(function, tuple(parts))  # type: ignore[attr-defined]  # the stubs lack it
        return function
    return with_copies([value], copies)[0]
