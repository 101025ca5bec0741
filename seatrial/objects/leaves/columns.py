"""Encode the fields of a system as a row of integers, with a column for each path such as ``log[0]``.

Each column numbers the values that occur at its path. For a container, the number stands for its class and
keys, and 0 stands for an absent path. Two rows are equal if and only if their fields have equal snapshots.
"""

from collections.abc import Collection, Hashable, Iterator, Sequence
from typing import Any

from seatrial.objects.copying.copier import copiers_of
from seatrial.objects.copying.interning import ContainerShape, Edit, Handle, InternedValue, NotInternableError
from seatrial.objects.copying.sets import ALL_BITS, SetRead
from seatrial.objects.copying.tracking import Path
from seatrial.objects.leaves.large_sets import Field, LargeSet, halves
from seatrial.objects.system import State, System

RESERVED = 2
"""How many columns at the start of a row hold the number of its `NetworkState`."""

MAX_COLUMNS = 256
MAX_VALUES = (1 << 16) - 1

Row = Sequence[int]

Values = dict[int, int]
"""The contents of some columns of a row, by column number."""

ColumnRead = int | SetRead
"""The number of a column, or some members of a large set."""


class UnsupportedError(Exception):
    """The search over rows cannot handle this model, or would be slow. The ordinary search takes over."""


class Column:
    """One path into a process's fields, such as ``log[0]``, and a numbering of the values seen there.

    For each number, `values` has the handle of the value or, for a container, its `ContainerShape`.
    """

    def __init__(self, number: int, process: str, parent: "Column | None", key: Hashable) -> None:
        self.number = number
        self.process = process
        self.parent = parent
        self.key = key
        """The snapshot of the key or index that leads here from the container in the `parent` column."""
        self.values: list[Any] = [None]
        self.numbers: dict[Hashable, int] = {}
        """The number of each handle or shape. Those that have equal snapshots share a number."""
        self.by_snapshot: dict[Hashable, int] = {}
        self.children: dict[Handle, Column] = {}


class Columns:
    """Converts between states and rows of integers, with a column for each field and each nested item.

    Its methods raise UnsupportedError for a state that cannot be written as a row.

    Attributes:
        fields: For each process, the column of each field that can change.
        stopped: For each process, the column that tells whether it has stopped.
        wired: For each process, the handles of the constant fields that `System` filled in. They have no
            column.
        sets: The sets that are stored as bit masks, by the first of their two columns.
    """

    def __init__(self, system: System, large_sets: Collection[Field]) -> None:
        self._system = system
        self._copiers = copiers_of(system, shares=True)
        self._generation = self._copiers.generation
        self.interner = self._copiers.interner
        self.all: list[Column] = []
        self.sets: dict[int, LargeSet] = {}
        self.fields: dict[str, list[Column]] = {name: [] for name in system.start}
        for name, state in system.start.items():
            for index in range(len(state.names_)):
                column = self._add(name)
                self.fields[name].append(column)
                if (name, index) in large_sets:
                    self.sets[column.number] = LargeSet(self.interner, column.number)
                    self._add(name)
        self.stopped = {name: self._add(name) for name in system.start}
        self.interner.named = system.participants
        self.wired = {name: self._handles_in(wired.values()) for name, wired in system.wired.items()}

    @property
    def width(self) -> int:
        return RESERVED + len(self.all)

    def check_interner(self) -> None:
        """Raise UnsupportedError if the intern table was emptied, which invalidates the stored handles."""
        if self._copiers.generation != self._generation:
            raise UnsupportedError

    def _add(self, process: str, parent: Column | None = None, key: Hashable = None) -> Column:
        if self.width >= MAX_COLUMNS:
            raise UnsupportedError
        self.all.append(Column(self.width, process, parent, key))
        return self.all[-1]

    def child(self, column: Column, key: Handle) -> Column:
        """Return the column of the item at `key` in the container in `column`, and create it if it is new."""
        if key not in column.children:
            [snapshot] = self.interner.snapshots_of([key])
            equal = (child for child in column.children.values() if child.key == snapshot)
            column.children[key] = next(equal, None) or self._add(column.process, column, snapshot)
        return column.children[key]

    def _number(self, column: Column, value: Any) -> int:
        if value not in column.numbers:
            snapshot = self._snapshot(value)
            if snapshot not in column.by_snapshot:
                if len(column.values) > MAX_VALUES:
                    raise UnsupportedError
                column.by_snapshot[snapshot] = len(column.values)
                column.values.append(value)
            column.numbers[value] = column.by_snapshot[snapshot]
        return column.numbers[value]

    def _snapshot(self, value: Any) -> Hashable:
        if type(value) is not ContainerShape:
            return None, self.interner.snapshots_of([value])
        keys = self.interner.snapshots_of(value.keys)
        has_order = value.cls in {list, tuple, dict} or self._system.scope.observes_order
        return value.make, keys if has_order else frozenset(keys)

    def has_key(self, column: Column) -> list[bool]:
        """Return, for each value of the parent column, whether it is a container with this column's key."""
        assert column.parent is not None
        return [
            type(value) is ContainerShape and column.key in self.interner.snapshots_of(value.keys)
            for value in column.parent.values
        ]

    # From states to rows

    def write(self, column: Column, change: Handle | Edit, values: Values) -> None:
        """Encode a new value or an edit for a column, and add the result to `values`, by column number.

        The items of a container go to their own columns. The columns of removed keys are not cleared.
        """
        if large := self.sets.get(column.number):
            values[column.number], values[column.number + 1] = halves(large.number(large.mask_of(change)))
            return
        value: Any
        if type(change) is Edit:
            value, items = change
        elif type(change) is InternedValue and self.interner.is_container(change):
            value, items = change.shape, change.items
        else:
            value, items = change, {}
        values[column.number] = self._number(column, value)
        for key, item in items.items():
            self.write(self.child(column, key), item, values)

    def write_state(self, state: State, values: Values) -> None:
        """Encode the state of one process, and add the contents of all its columns to `values`."""
        if state.has_aliases_ or state.borrowed_:
            raise UnsupportedError
        self.interner.named = self._system.participants
        handles = self._handles_in(state.snapshots_of_())
        for column, handle in zip(self.fields[state.place_], handles, strict=True):
            self.write(column, handle, values)
        self.write(self.stopped[state.place_], int(state.is_stopped_), values)

    def _handles_in(self, snapshots: Any) -> tuple[Handle, ...]:
        try:
            return self.interner.handles_of_snapshots(snapshots)
        except NotInternableError:
            raise UnsupportedError from None

    # From rows to states

    def handle(self, column: Column, row: Row) -> Handle:
        """Decode the value in a column of a row, with all its nested items, and return its handle."""
        if column.number in self.sets:
            return self.sets[column.number].interned_in(row)
        value = column.values[row[column.number]]
        if type(value) is not ContainerShape:
            return value
        return self.interner.join(value, [self.handle(self.child(column, key), row) for key in value.keys])

    def handles(self, process: str, row: Row) -> list[Handle]:
        return [*(self.handle(column, row) for column in self.fields[process]), *self.wired[process]]

    def is_stopped(self, process: str, row: Row) -> bool:
        return bool(self.handle(self.stopped[process], row))

    def state(
        self, process: str, handles: Sequence[Handle], links: Any = (), *, is_stopped: bool = False
    ) -> State:
        start = self._system.start[process]
        snapshots = self.interner.snapshots_of(handles[: len(start.names_)])
        return type(start)(start.place_, is_stopped, links, (), self._system, False, *snapshots)  # noqa: FBT003  # a record

    def state_in(self, process: str, row: Row, links: Any) -> State:
        return self.state(
            process, self.handles(process, row), links, is_stopped=self.is_stopped(process, row)
        )

    def read(self, process: str, index: int, path: Path | None, row: Row) -> Iterator[ColumnRead]:
        """Yield the columns that hold a field of a process, or one item of it, in a row.

        `index` is that of the field, and `path` has the keys that lead to the item. If `path` is None, the
        columns of all nested items follow that of their container. A bit-mask set gives one `SetRead` of all
        members.
        """
        if index < len(self.fields[process]):
            column = self.fields[process][index]
            if column.number in self.sets:
                yield SetRead(column.number, ALL_BITS)
                return
            for key in path or ():
                column = self.child(column, key)
            yield from self._below(column, row) if path is None else (column.number,)

    def _below(self, column: Column, row: Row) -> Iterator[int]:
        yield column.number
        value = column.values[row[column.number]]
        if type(value) is ContainerShape:
            for key in value.keys:
                yield from self._below(self.child(column, key), row)
