"""Load the fields and items that a step uses, and memoize the step by their values."""

import sys
from collections.abc import Hashable, Sequence
from functools import partial
from itertools import islice
from types import FrameType
from typing import Any

from seatrial.objects.choose import choose
from seatrial.objects.copying.cells import Cell, NoCellError, Part
from seatrial.objects.copying.copier import Changes, Copier, Selection
from seatrial.objects.copying.items import Items, Read, Reads
from seatrial.objects.inspection.instructions import CONTAINS, SUBSCRIPT, use_of_attribute
from seatrial.objects.process import WHOLE_OBJECT, set_reader
from seatrial.objects.state.values import set_fields
from seatrial.objects.system import set_stopped

Parts = Sequence[Part]

_Gap = tuple[dict[Hashable, Any], Hashable, int]
"""Where a path ends: the children of a node, the value that they lack, and the length of the path."""


class Fields(dict[str, Any]):
    """The instance dictionary of an acting process. Its ``__getitem__`` reads any attribute, a field in C.

    The model never sees it: a step that uses all fields, as with ``vars``, gets a plain dict instead.

    Attributes:
        installed: The instance dictionary of this run: this object, or that plain dict.
        offset: The index of its first part among those of all processes of the step.
        selection: The fields that are loaded whole.
        split: The fields of which this run has used only single items, the keys or the length.
    """

    __slots__ = (
        "_can_split",
        "copier",
        "installed",
        "offset",
        "parts",
        "read_all",
        "reads",
        "selection",
        "split",
    )

    reads: Reads
    offset: int
    installed: dict[str, Any]
    parts: Parts
    selection: Selection

    def __init__(self, copier: Copier, *, can_split: bool) -> None:
        self.copier, self.read_all = copier, vars(object)["__getattribute__"].__get__(copier.process)
        self._can_split = can_split
        self.split: dict[str, Items] = {}

    def install(self, parts: Parts) -> bool:
        """Give the process copies of the selected fields. Return whether it has others."""
        copier = self.copier
        is_partial = len(self.selection) < len(copier.everything)
        self.clear()
        self.parts = parts
        self.split = {}
        self.installed = self if is_partial else {}
        copier.fill(self.installed, parts, self.selection if is_partial else copier.everything)
        set_fields(copier.process, self.installed)
        set_reader(copier.process, self.__getitem__ if is_partial else self.read_all)
        set_stopped(copier.process, False)  # noqa: FBT003  # a slot
        return is_partial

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
        index = self.copier.everything[name]
        part = self.parts[index]
        if name in self.selection or type(part) is not Cell or not (use := use_of_attribute(frame, name)):
            return None
        outline = self.copier.cells.items_of(part)[0]
        if outline is part or not isinstance(use, str):
            return None
        if use != SUBSCRIPT:
            function = None if use == CONTAINS else frame.f_globals.get(use, frame.f_builtins.get(use))
            if not (function is len or (outline.is_dict and (function is choose or use == CONTAINS))):
                return None
        if name not in self.split:
            self.split[name] = Items(part, partial(self.select, name), self.reads, self.offset + index)
        return self.split[name] if use == SUBSCRIPT else outline.keys

    def select(self, *names: str) -> None:
        """Make the run depend on whole fields, and load those not yet assigned."""
        for name in names:
            if name not in self.selection:
                index = self.selection[name] = self.copier.everything[name]
                self.reads[self.offset + index, None] = None
                if name in self.split:
                    self.setdefault(name, self.split.pop(name).whole())
                elif name not in self:
                    self.copier.fill(self, self.parts, {name: index})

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


class StepMemo:
    """The runs of the step for one event, in a decision tree over the values that they used.

    A node is a list of a `Read` and its children by value. The path to a run has all reads of that run, in
    any order that puts an outline before its items. So the run is valid for every state that reaches it.
    """

    def __init__(self, fields: Sequence[Fields], is_lazy: Sequence[bool]) -> None:
        self._members = [*zip(fields, is_lazy, strict=True)]
        self._items_of = fields[0].copier.cells.items_of
        self._roots: dict[Hashable, Any] = {}
        self._reads: Reads = {}

    def get(self, parts: Parts, choices: Hashable) -> Any:
        """Return the run that makes some choices in a state, or None."""
        node = self._roots.get(choices)
        while type(node) is list:
            (index, position), children = node
            part = parts[index]
            if position is not None and type(part) is Cell:  # `_value`, inlined
                part = (part.items or self._items_of(part))[position]
            node = children.get(part)
        return node

    def _value(self, parts: Parts, read: Read) -> Part:
        part = parts[read[0]]
        return self._items_of(part)[read[1]] if read[1] is not None and type(part) is Cell else part

    def begin(self, parts: Parts, choices: Hashable) -> _Gap:
        """Prepare the fields for a run that `get` lacks. It will start with the reads on its path."""
        reads = self._reads = {}
        children = self._roots
        value = choices
        while node := children.get(value):
            read, children = node
            reads[read] = None
            value = self._value(parts, read)
        gap = children, value, len(reads)
        offset = 0
        for fields, is_lazy in self._members:
            everything = fields.copier.everything
            if not is_lazy:
                reads.update({(offset + index, None): None for index in everything.values()})
            fields.selection = {name: i for name, i in everything.items() if (offset + i, None) in reads}
            fields.reads = reads
            fields.offset = offset
            offset += len(everything)
        return gap

    def add(self, parts: Parts, gap: _Gap, run: tuple[Any, ...]) -> int:
        """Store the run since `begin`, and return the number of new nodes and leaves."""
        children, value, depth = gap
        for read in islice(self._reads, depth, None):
            below: dict[Hashable, Any] = {}
            children[value] = [read, below]
            children = below
            value = self._value(parts, read)
        children[value] = run
        return len(self._reads) - depth + 1
