"""Load only the fields and items that a step uses, and memoize the step by their values.

A step is deterministic, so it does the same in every state that agrees on the values that it read. `Fields`
records those reads by loading each field on first use. `StepMemo` stores the runs in a decision tree.

For example, ``require(self.is_leader); self.term += 1`` gives a tree that first tests ``is_leader``. One run
covers all states in which that is false, and the other branch goes on to test ``term``. The path to a run
always includes everything that the run has read.
"""

from collections.abc import Hashable, Iterable, Mapping, Sequence
from itertools import islice
from operator import is_
from typing import Any

from seatrial.objects.copying.copier import Changes, Copier, Selection
from seatrial.objects.copying.interning import Handle, InternedValue
from seatrial.objects.copying.sets import Bits, SetRead, TrackedSet
from seatrial.objects.copying.tracking import Node, Read, Reads
from seatrial.objects.process import WHOLE_OBJECT, set_reader
from seatrial.objects.state.values import set_fields
from seatrial.objects.system import is_stopped, set_stopped

MAX_REFUSALS = 4
MAX_STREAK = 200
"""Tracking single items is given up for an event after so many consecutive runs that read every item.

It is also given up after `MAX_REFUSALS` runs that failed because of a proxy.
"""

JUDGED_MISSES = 4000
MIN_LOOKUPS_PER_MISS = 4
"""After each `JUDGED_MISSES` misses, a memo pays only if there have been more lookups than this for each.

A recorded run takes a few times as long as a direct one. The first judgement comes late enough for the engine
to have decided on its leaf search, which it does by the number of recorded runs.
"""

_NO_SETS: Mapping[int, Bits] = {}

Handles = Sequence[Handle]

_Gap = tuple[dict[Hashable, Any], Hashable, int]
"""A missing branch of the tree: the children of a node, the key that they lack, and the node's depth."""


class Fields(dict[str, Any]):
    """The ``__dict__`` of a process during its step, which loads each field on first use.

    Its ``__getitem__`` serves as the attribute reader of the process, so a loaded field is read in C. The
    model never sees it: a step that uses all fields, as with ``vars``, gets a plain dict instead.

    Attributes:
        installed: The instance dictionary of this run: this object, or that plain dict.
        is_live: Whether to load live values, which pays if several runs start from this state.
        is_partial: Whether `install` has left some fields to be loaded on first use.
        is_reusable: Whether the next run can do without `install`, because the last has changed nothing.
        offset: The index of its first field among the fields of all processes of the step.
        selection: The fields that are loaded whole.
        tracks: Whether to load the other fields as proxies, which record the reads of single items.
        nodes: The fields that this run has loaded as proxies.
        large_sets: The sets whose reads are recorded by member, by their index among all fields of the step.
    """

    __slots__ = (
        "_originals",
        "copier",
        "handles",
        "installed",
        "is_live",
        "is_partial",
        "is_reusable",
        "large_sets",
        "nodes",
        "offset",
        "read_all",
        "reads",
        "selection",
        "tracks",
    )

    is_live: bool
    is_partial: bool
    is_reusable: bool
    tracks: bool
    large_sets: Mapping[int, Bits]
    reads: Reads
    offset: int
    installed: dict[str, Any]
    handles: Handles
    selection: Selection

    def __init__(self, copier: Copier) -> None:
        self.copier, self.read_all = copier, vars(object)["__getattribute__"].__get__(copier.process)
        self.nodes: dict[str, Node | TrackedSet] = {}

    def install(self, handles: Handles) -> None:
        """Set up the process's ``__dict__`` for a run, given the handle of each field's value.

        Only the fields in `selection` are copied now. Any others are loaded on first use.
        """
        copier = self.copier
        is_partial = self.is_partial = len(self.selection) < len(copier.everything)
        if self.is_live or copier.live.lent:
            copier.live.take_back()
        self.clear()
        self.handles = handles
        self.nodes = {}
        self.installed = self if is_partial else {}
        copier.fill(
            self.installed, handles, self.selection if is_partial else copier.everything, is_live=self.is_live
        )
        self._originals = self.installed.copy()
        set_fields(copier.process, self.installed)
        set_reader(copier.process, self.__getitem__ if is_partial else self.read_all)
        set_stopped(copier.process, False)  # noqa: FBT003  # a slot

    def __missing__(self, name: str) -> Any:
        if name in self.copier.everything:
            if self.tracks and self._track(name):
                return self[name]
            self.select(name)
        elif name in WHOLE_OBJECT:
            self._install_plain_dict()
        return self.read_all(name)

    def _install_plain_dict(self) -> None:
        """Load all fields, and replace the process's ``__dict__`` with a plain dict in their usual order."""
        self.select(*self.copier.everything)
        self.installed = {name: self.pop(name) for name in self.copier.everything if name in self}
        self.installed.update(self)  # attributes that are not fields
        set_fields(self.copier.process, self.installed)
        set_reader(self.copier.process, self.read_all)

    def _track(self, name: str) -> bool:
        """Load a field as a proxy that records the reads of its items. Return whether that worked."""
        copier = self.copier
        index = copier.everything[name]
        handle = self.handles[index]
        if type(handle) is not InternedValue or name in self.selection or not copier.can_track(name):
            return False
        place = self.offset + index
        if place in self.large_sets:
            self.nodes[name] = TrackedSet(copier.interner, handle, self.large_sets[place], self._record)
        elif copier.interner.is_container(handle):
            self.nodes[name] = Node(copier.interner, handle, self.reads, (place, ()))
        else:
            return False
        self[name] = self.nodes[name].value
        return True

    def _record(self, read: SetRead) -> None:
        self.reads[read] = None  # type: ignore[index]  # see `StepMemo.begin_unstored`

    def select(self, *names: str) -> None:
        """Record that the run reads these fields in full, and load those that it has not assigned."""
        for name in names:
            if name not in self.selection:
                index = self.selection[name] = self.copier.everything[name]
                self.reads[self.offset + index, None] = None
                self.nodes.pop(name, None)
                if name not in self:
                    self.copier.fill(self, self.handles, {name: index}, is_live=self.is_live)
                    if name in self:
                        self._originals[name] = self[name]

    def reads_members(self) -> bool:
        """Return whether the last run has read only some members of a large set."""
        if not self.large_sets:
            return False
        return any(type(node) is TrackedSet and not node.is_fully_read for node in self.nodes.values())

    def is_intact(self) -> bool:
        """Return whether the runs since `install` are known to have changed nothing. It ignores proxies."""
        values, originals, copier = self.installed, self._originals, self.copier
        return (
            [*values] == [*originals]
            and all(map(is_, values.values(), originals.values()))
            and copier.live.are_intact()
            and is_stopped(copier.process) is False
        )

    def changes(self) -> Changes:
        """Return the index of each field that the run has changed, with its new handle or an `Edit`.

        Raises NotInternableError or KeyError if the step did something unusual, such as adding a field.
        """
        if self.installed is not self:
            self.copier.check_dictionary(self.installed)
        elif len(self) != len(self.selection) + len(self.nodes) or self.copier.optional:
            self.select(*[name for name in self if name not in self.nodes])  # it has only assigned them
        changes = self.copier.changes(self.handles, self.selection, len(self.nodes))
        if self.nodes:  # most runs have none, and even sorting nothing takes time
            for name in sorted(self.nodes):
                for change in self.nodes[name].change_to(self[name]):
                    changes.append((self.copier.everything[name], change))
        return changes


class StepMemo:
    """Memoizes the step for one event, in a decision tree that branches on the values that it has read.

    An inner node is a list of a `Read` and its children by value, and a leaf is the result of a run. The path
    to a leaf has all reads of that run, with a container's shape before its items. So the result is valid for
    every state that reaches it.
    """

    def __init__(self, fields: Sequence[Fields], is_lazy: Sequence[bool], *, can_track: bool) -> None:
        self._members = [*zip(fields, is_lazy, strict=True)]
        self._is_container = fields[0].copier.interner.is_container
        self._roots: dict[Hashable, Any] = {}
        self._reads: Reads = {}
        self.refusals = 0 if can_track else MAX_REFUSALS
        """How many runs failed only with proxies, which a C function such as ``heappush`` rejects."""
        self.unstored_refusals = self.refusals
        """How many runs that were prepared by `begin_unstored` have failed."""
        self._streak = 0
        self._lookups = self._misses = 0
        self.pays = True
        """Whether it is worth recording the reads of each run. If not, the step should be run directly."""

    def get(self, handles: Handles, choices: Hashable) -> Any:
        """Return the memoized result for a state and the results of `choose`, or None on a miss.

        The state is given as the handle of each field.
        """
        self._lookups += 1
        node = self._roots.get(choices)
        while type(node) is list:
            read, children = node
            node = children.get(handles[read[0]] if read[1] is None else self._value(handles, read))
        return node

    def reads_of(self, handles: Handles, choices: Hashable) -> list[Read]:
        """Return the fields and items that the memoized result of ``get(handles, choices)`` depends on."""
        reads = []
        node = self._roots[choices]
        while type(node) is list:
            read, children = node
            reads.append(read)
            node = children[self._value(handles, read)]
        return reads

    def _value(self, handles: Handles, read: Read) -> Any:
        """Look up the field or item that `read` names in a state, which is given as a handle per field.

        Return its handle or, for a container that is read item by item, its `ContainerShape`.
        """
        index, path = read
        handle = handles[index]
        if path is None:
            return handle
        for key in path:
            handle = handle.items[key]
        if type(handle) is InternedValue and (handle.shape or self._is_container(handle)):
            return handle.shape
        return handle

    @property
    def is_tracked(self) -> bool:
        """Whether runs should still record single items of containers, instead of whole fields."""
        return self.refusals < MAX_REFUSALS and self._streak < MAX_STREAK

    def count_miss(self) -> None:
        """Count a lookup that has missed, and set `pays` to false if too many have of late."""
        self._misses += 1
        if self._misses == JUDGED_MISSES:
            self.pays &= self._lookups > MIN_LOOKUPS_PER_MISS * self._misses
            self._lookups = self._misses = 0

    def trim(self) -> None:
        """Clear the tree once, when recording single items is given up, because those paths are long."""
        if self._streak == MAX_STREAK:
            self._streak += 1
            self._roots.clear()

    def begin(self, handles: Handles, choices: Hashable, *, tracks: bool) -> _Gap:
        """Prepare to record the reads of a run after a miss, and return the place in the tree for `add`.

        The reads on the path to that place count as reads of the run. With `tracks`, the items of containers
        are recorded one by one, and otherwise whole fields.
        """
        reads = self._reads = {}
        children = self._roots
        value = choices
        while node := children.get(value):
            read, children = node
            reads[read] = None
            value = self._value(handles, read)
        gap = children, value, len(reads)
        offset = 0
        for fields, is_lazy in self._members:
            everything = fields.copier.everything
            if not is_lazy:
                reads.update({(offset + index, None): None for index in everything.values()})
            fields.selection = {name: i for name, i in everything.items() if (offset + i, None) in reads}
            fields.reads = reads
            fields.tracks = tracks
            fields.is_live = fields.is_reusable = False
            fields.large_sets = _NO_SETS
            fields.offset = offset
            offset += len(everything)
        return gap

    def begin_unstored(self, handles: Handles, large_sets: Mapping[int, Bits]) -> Iterable[Read | SetRead]:
        """Prepare to record the reads of a run that will not be memoized here.

        Return a collection that is filled with those reads during the run. The reads of `large_sets`, which
        are given by field index, are recorded by member.
        """
        self.begin(handles, None, tracks=True)
        for fields, _ in self._members:
            fields.large_sets = large_sets
        return self._reads

    def add(self, handles: Handles, gap: _Gap, run: tuple[Any, ...]) -> int:
        """Store the result of a run at the place that `begin` returned, below a node for each new read.

        Return the number of entries that were added to the tree.
        """
        children, value, depth = gap
        for read in islice(self._reads, depth, None):
            below: dict[Hashable, Any] = {}
            children[value] = [read, below]
            children = below
            value = self._value(handles, read)
        children[value] = run
        if nodes := [node for fields, _ in self._members for node in fields.nodes.values()]:
            self._streak = self._streak + 1 if all(node.is_fully_read for node in nodes) else 0
        return len(self._reads) - depth + 1
