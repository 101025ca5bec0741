"""Load the fields and items that a step uses, and remember which those are."""

import sys
from collections.abc import Callable, Hashable, Sequence
from functools import partial
from operator import itemgetter
from types import FrameType
from typing import Any

from seatrial.objects.choose import choose
from seatrial.objects.copying.cells import Cell, NoCellError, Part
from seatrial.objects.copying.copier import Changes, Copier, Selection
from seatrial.objects.copying.items import Items
from seatrial.objects.inspection.instructions import CONTAINS, SUBSCRIPT, use_of_attribute
from seatrial.objects.process import WHOLE_OBJECT, set_reader
from seatrial.objects.state.values import set_fields

Parts = Sequence[Part]

_OUTLINE = itemgetter(0)


class Fields(dict[str, Any]):
    """The instance dictionary of an acting process. Its ``__getitem__`` reads any attribute, a field in C.

    The model never sees it: a step that uses all fields, as with ``vars``, gets a plain dict instead.

    Attributes:
        installed: The instance dictionary of this run: this object, or that plain dict.
        selection: The fields that are loaded whole.
        split: The fields of which this run has used only single items, the keys or the length.
    """

    __slots__ = ("_can_split", "copier", "footprint", "installed", "parts", "read_all", "selection", "split")

    footprint: "StepFootprint"
    installed: dict[str, Any]
    parts: Parts
    selection: Selection

    def __init__(self, copier: Copier, *, can_split: bool) -> None:
        self.copier, self.read_all = copier, vars(object)["__getattribute__"].__get__(copier.process)
        self._can_split = can_split
        self.split: dict[str, Items] = {}

    def __missing__(self, name: str) -> Any:
        if name in self.copier.everything:
            if self._can_split and (operand := self._operand(name, sys._getframe(1))) is not None:  # noqa: SLF001  # a documented API
                return operand
            self.select(name)
        elif name in WHOLE_OBJECT:
            self._install_plain_dict()
        return self.read_all(name)

    def _install_plain_dict(self) -> None:
        """Load all fields, and move them to a dict in the order in which Python would have them."""
        self.select(*self.copier.everything)
        self.installed = {name: self.pop(name) for name in self.copier.everything if name in self}
        self.installed.update(self)  # attributes that are not fields
        set_fields(self.copier.process, self.installed)
        set_reader(self.copier.process, self.read_all)

    def _operand(self, name: str, frame: FrameType) -> Any:
        """Return what can replace a field for the instruction that consumes it, or None."""
        part = self.parts[self.copier.everything[name]]
        if name in self.selection or type(part) is not Cell or not (use := use_of_attribute(frame, name)):
            return None
        outline = self.copier.cells.items_of(part)[0]
        if outline is part:
            return None
        if use != SUBSCRIPT:
            function = None if use == CONTAINS else frame.f_globals.get(use, frame.f_builtins.get(use))
            if not (function is len or (outline.is_dict and (function is choose or use == CONTAINS))):
                return None
        if name not in self.split:
            self.split[name] = Items(part, partial(self.select, name))
        return self.split[name] if use == SUBSCRIPT else outline.keys

    def select(self, *names: str) -> bool:
        """Add whole fields to the footprint, and load those not yet assigned. Return whether any is new."""
        added = {name: self.copier.everything[name] for name in names if name not in self.selection}
        if added:
            self.selection |= added
            self.footprint.update()
            for name in added.keys() & self.split.keys():
                self.setdefault(name, self.split.pop(name).whole())
            self.copier.fill(self, self.parts, {name: added[name] for name in added.keys() - self.keys()})
        return bool(added)

    def changes(self) -> Changes:
        """Return how a run has changed the fields. Raises NoCellError or KeyError."""
        if self.installed is not self:
            self.copier.check_dictionary(self.installed)
        elif len(self) != len(self.selection) or self.copier.optional:
            self.select(*self)  # those that it assigned without reading
        changes = self.copier.changes(self.parts, self.selection)
        for name in sorted(self.split) if self.split else ():
            if own := self.split[name].changes(self.copier.cells):
                if self.copier.is_watched(name):
                    raise NoCellError
                changes.append((self.copier.everything[name], own))
        return changes


class StepFootprint:
    """What the step for one event has used in any state so far, and its results by those values.

    Indexes refer to the parts of all processes of the step, in a row.
    """

    def __init__(self, fields: Sequence[Fields], *, is_lazy: Sequence[bool]) -> None:
        self._fields, self._items_of = fields, fields[0].copier.cells.items_of
        self._selections = [
            {} if lazy else {**own.copier.everything} for own, lazy in zip(fields, is_lazy, strict=True)
        ]
        self.memo: dict[Hashable, Any] = {}
        self._split_indexes: list[int] = []
        self._positions: dict[Hashable, dict[int, None]] = {}
        self._getters: dict[Hashable, Callable[[Parts], Hashable]] = {}
        """For the choices, field and outline of a run, what it has used of the `Cell.items`."""
        self.update()

    def update(self) -> None:
        """Call this when a selection has grown."""
        self.memo.clear()
        indexes, offset, self.members = [], 0, []
        for fields, selection in zip(self._fields, self._selections, strict=True):
            indexes += [offset + index for index in selection.values()]
            offset += len(fields.copier.everything)
            is_full = len(selection) == len(fields.copier.everything)
            self.members.append((fields, selection, fields.read_all if is_full else fields.__getitem__))
        self._get_fields: Callable[[Parts], Hashable] = itemgetter(*indexes) if indexes else len
        self._split_indexes = [index for index in self._split_indexes if index not in indexes]

    def add_items(self, choices: Hashable) -> None:
        """Add the items that the last run has used, which made some choices."""
        offset = 0
        for fields in self._fields:
            for name, items in fields.split.items():
                index = offset + fields.copier.everything[name]
                if index not in self._split_indexes:
                    self._split_indexes.append(index)
                    self.memo.clear()
                positions = self._positions.setdefault(key := (choices, index, items.outline), {})
                if not items.loaded.keys() <= positions.keys():
                    # The keys in the memo are shorter than the new ones, so they no longer match.
                    positions |= dict.fromkeys(items.loaded)
                    self._getters[key] = itemgetter(0, *positions)
            offset += len(fields.copier.everything)

    def key(self, parts: Parts, choices: Hashable) -> Hashable:
        """Return the key in `memo` of a run that makes some choices."""
        key: tuple[Hashable, ...] = choices, self._get_fields(parts)
        for index in self._split_indexes:
            part = parts[index]
            items = (part.items or self._items_of(part)) if type(part) is Cell else (part,)
            key += (self._getters.get((choices, index, items[0]), _OUTLINE)(items),)
        return key
