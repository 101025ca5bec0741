"""Carry single variables from one run to the next, while the rest of the module state is restored."""

import gc
from collections.abc import Collection, Iterator
from types import FunctionType, ModuleType
from typing import Any, NamedTuple

from seatrial.aio.restoring.cells import (
    BoundedCache,
    Cell,
    Content,
    content_of,
    differ,
    is_same,
    pairs,
    with_copies,
)

_DELETED = object()

PLAIN_MODULES = frozenset({"abc", "argparse", "builtins", "collections", "types"})
"""The modules whose objects are plain data."""


class Entry(NamedTuple):
    """The smallest part of a cell that can be kept on its own.

    The key is the name of a variable, a key of a dictionary or an item of a set. For any other cell, such as
    a list, the key is None and the entry is the whole content.
    """

    cell: Cell
    key: Any


Values = dict[Entry, Any]


class Setup(NamedTuple):
    """The changes that ``before_run`` has made to the modules, which are kept for later runs.

    Attributes:
        values: The entries that it has changed, with their new values.
        objects: Cells for the objects that it has created, with the contents that it gave them.
        products: The number of files and of attributes of the test after its first call, or None before that.
    """

    values: Values
    objects: list[Cell]
    products: int | None = None


def changed_entries(cell: Cell) -> Iterator[tuple[Entry, Any]]:
    """Yield each entry of a cell that differs from the initial content, with its present value.

    The value of a removed entry is `_DELETED`. The value of a bounded cache is a new cell for it.
    """
    if isinstance(cell, BoundedCache):
        yield Entry(cell, None), BoundedCache(cell.variable, cell.owner)
        return
    old = _entries(cell, cell.initial)
    new = _entries(cell, cell.read())
    for key in old | new:
        if differ(old.get(key, _DELETED), new.get(key, _DELETED)):
            yield Entry(cell, key), new.get(key, _DELETED)


def can_restore(values: Values, modules: Collection[str]) -> bool:
    """Return whether the values reach only plain data and instances of classes from the user's `modules`."""
    pending = [value.owner if isinstance(value, BoundedCache) else value for value in values.values()]
    seen = set()
    while pending:
        value = pending.pop()
        if id(value) in seen or isinstance(value, type | ModuleType):
            continue
        seen.add(id(value))
        if isinstance(value, FunctionType):  # not its globals
            pending.extend((value.__closure__, value.__defaults__, value.__kwdefaults__))
        else:
            if type(value).__module__ not in {*PLAIN_MODULES, *modules, "functools"}:
                return False
            pending.extend(gc.get_referents(value))
    return True


def unchanged(values: Values) -> Values:
    """Return the subset of `values` whose entries still have these values in their cells."""
    now = {cell: _entries(cell, cell.read()) for cell in {entry.cell for entry in values}}

    def holds(cell: Cell, key: Any, value: Any) -> bool:
        if cell.has_keys or isinstance(cell.owner, set):
            return not differ(now[cell].get(key, _DELETED), value)
        return isinstance(cell, BoundedCache) or is_same(now[cell][None], value)

    return {entry: value for entry, value in values.items() if holds(*entry, value)}


def write_entries(values: Values, cells: Collection[Cell]) -> None:
    """Write each value to its entry.

    The entries of a bounded cache cannot be set. Instead, each of `cells` that refers to the cached function
    gets a copy of it.
    """
    for (cell, key), value in values.items():
        if isinstance(cell, BoundedCache):
            copies = {id(cell.owner): value.copy()}
            for holder in cells:
                content = with_copies(holder.read(), copies)
                if not is_same(content, holder.read()):
                    holder.write(content)
        elif cell.has_keys or isinstance(cell.owner, set):
            entries = _entries(cell, cell.read()) | {key: value}
            if value is _DELETED:
                del entries[key]
            cell.write(content_of(entries) if cell.has_keys else [*entries])
        else:
            cell.write(value)


def _entries(cell: Cell, content: Content) -> dict[Any, Any]:
    if cell.has_keys:
        return dict(pairs(content))
    return dict.fromkeys(content) if isinstance(cell.owner, set) else {None: content}
