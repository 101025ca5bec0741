"""Copy single items of a list or dict, for a step that uses the field only through them.

A step that reads ``self.log[i]`` then depends on one item, and pays for one. The objects here replace a field
only as the operand of an instruction that consumes it, so no variable of the model ever holds one; see
`seatrial.objects.inspection.instructions.use_of_attribute`.
"""

from collections.abc import Callable
from typing import Any

from seatrial.objects.copying.cells import Cell, Cells, Part, copy_of
from seatrial.objects.state.snapshot import PLAIN

Read = tuple[int, int | None]
"""The index of a field among those of a step, and a position in its `Cell.items` or None for the whole."""

Reads = dict[Read, None]

ItemChanges = tuple[tuple[int, Part], ...]
"""The position in `Cell.items` and the new part of each item that a step changed."""


class Items:
    """The operand of subscripts of one field, during one run.

    Args:
        cell: The cell of the field, whose `items` are known.
        load_field: Called for anything but an existing item. It must call `whole`.
        reads: Receives the reads of the outline and the items.
        index: The index of the field in those.

    Attributes:
        loaded: The items that were read or assigned, by position.
    """

    __slots__ = ("_cell", "_index", "_load_field", "_reads", "_whole", "loaded", "outline")

    def __init__(self, cell: Cell, load_field: Callable[[], object], reads: Reads, index: int) -> None:
        self._cell, self._load_field, self.outline = cell, load_field, cell.items[0]
        self._reads = reads
        self._index = index
        reads[index, 0] = None
        self._whole: Any = None
        self.loaded: dict[int, Any] = {}

    def _position(self, key: Any) -> int | None:
        """Return the position of an existing item, or None if the subscript must go to the whole field."""
        position: int | None = None
        if self._whole is None and (type(key) is int or self.outline.is_dict):
            position = self.outline.positions.get(key)  # the hash of the key may load the field
        if position is None:
            self._load_field()
        self._reads[self._index, position] = None
        return position if self._whole is None else None

    def __getitem__(self, key: Any) -> Any:
        if (position := self._position(key)) is None:
            return self._whole[key]
        if position not in self.loaded:
            self.loaded[position] = copy_of(self._cell.items[position])
        return self.loaded[position]

    def __setitem__(self, key: Any, value: Any) -> None:
        if (position := self._position(key)) is None:
            self._whole[key] = value
        else:
            self.loaded[position] = value

    def __delitem__(self, key: Any) -> None:
        self._load_field()
        del self._whole[key]

    def whole(self) -> Any:
        """Return the real container, with the items that are already in use. Later subscripts go to it."""
        self._whole = copy_of(self._cell)
        keys = [*self.outline.keys]
        for position, value in self.loaded.items():
            self._whole[keys[position - 1]] = value
        return self._whole

    def changes(self, cells: Cells) -> ItemChanges:
        """Compare the loaded items with their parts. Raises NoCellError."""
        items, changes = self._cell.items, []
        for position, value in sorted(self.loaded.items()):
            part = value if type(value) in PLAIN else cells.recognize[type(value)](value)
            if part != items[position]:
                changes.append((position, part))
        return tuple(changes)
