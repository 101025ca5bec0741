"""Run a step on one row, and find the columns that it has read and those that it changes."""

from collections.abc import Mapping, Sequence
from functools import partial
from types import MappingProxyType
from typing import NamedTuple

from seatrial.core import system as core
from seatrial.core.network import Messages
from seatrial.core.process import Event, Receive, exceeded
from seatrial.objects.copying.copier import Changes
from seatrial.objects.copying.interning import Edit, Handle
from seatrial.objects.copying.sets import SetRead
from seatrial.objects.leaves.columns import ColumnRead, Columns, Row, UnsupportedError, Values
from seatrial.objects.leaves.large_sets import LargeSet
from seatrial.objects.runtime.attempt import NeedsSlowPathError
from seatrial.objects.steps.events import Do, call_of
from seatrial.objects.steps.step import Choices, StepEffect, snapshots_of
from seatrial.objects.system import System


class Patch(NamedTuple):
    """One result of a step, as changes to the row of integers that encodes a state.

    Attributes:
        choices: The results of `choose` that lead to it.
        values: The new contents of the changed columns.
        sends: The messages that it sends.
        exceeded: The names of the limits that the new state exceeds.
        toggles: For each set that is stored as a bit mask, by column, the bits that it flips.
    """

    choices: Choices
    values: Values
    sends: Messages
    exceeded: tuple[str, ...]
    toggles: Mapping[int, int] = MappingProxyType({})


class StepSummary(NamedTuple):
    """The results of one run of a step, which apply to every row that agrees in the columns that it read.

    Attributes:
        reads: Those columns.
        patches: The changes that it makes. There is none if the step is disabled.
        others: The sequences of `choose` results with which further runs must start.
    """

    reads: list[ColumnRead]
    patches: Sequence[Patch] = ()
    others: Sequence[Choices] = ()


class StepLearner:
    """Runs steps on states that are encoded as rows, to find the columns that they read and write.

    Raises UnsupportedError if a step fails, or if the model's code could tell a proxy from a real value.
    """

    def __init__(self, compiled: core.System, system: System, columns: Columns) -> None:
        self._system = system
        self._columns = columns
        self._bounds = compiled.bounds
        self._path = system.reactions.fast_path()
        if self._path is None or not self._path.runner.allows_proxies:
            raise UnsupportedError
        self._initial_calls = {(name, event) for name, events in system.starts.calls for event in events}
        paths = [str(name).split(".") for name in system.limits]
        self._limited = {path[1] for path in paths if len(path) > 1}
        self._limited_within = {path[1] for path in paths if len(path) > 2}

    def learn(self, process: str, event: Event, choices: Choices, row: Row) -> StepSummary:
        """Run a process's step on the state in a row, and return the columns that it reads and its results.

        `choose` returns the given `choices`, and then its first option.
        """
        columns = self._columns
        reads: list[ColumnRead] = [columns.stopped[process].number] if self._system.faults["stops"] else []
        if columns.is_stopped(process, row):
            return StepSummary(reads)
        if type(event) is Do and event.at is not None:
            position = columns.fields[process][self._system.start[process].names_.index("at")]
            reads.append(position.number)
            if columns.handle(position, row) != event.at:
                return StepSummary(reads)
        handles = {
            name: columns.handles(name, row) for name in (process, *self._system.shared_objects[process])
        }
        try:
            summary = self._on_fast_path(handles, event, choices, row)
        except NeedsSlowPathError:
            summary = self._on_slow_path(handles, event, choices, row)
        columns.check_interner()
        if isinstance(event, Receive):
            self._system.record_delivery(process, call_of(event).method, is_handled=bool(summary.patches))
        return summary._replace(reads=reads + summary.reads)

    def _on_fast_path(
        self, handles: dict[str, list[Handle]], event: Event, choices: Choices, row: Row
    ) -> StepSummary:
        """Run a step with its reads recorded, and return the columns that it reads and its changes to a row.

        `handles` has the field values of the process, and then of its shared objects. Raises
        NeedsSlowPathError for an unusual step, such as a crash.
        """
        path = self._path
        if not path.runner.is_open:
            raise UnsupportedError
        places = [(name, index) for name, own in handles.items() for index in range(len(own))]
        all_handles = [handle for own in handles.values() for handle in own]
        large_sets = {
            place: large.bits for place, field in enumerate(places) if (large := self._large(*field))
        }
        process = next(iter(handles))
        is_initial = (process, event) in self._initial_calls
        (delta, choices, others), used = path.batch(
            partial(path.run, process, all_handles, event, choices, large_sets, is_initial=is_initial)
        )
        reads: list[ColumnRead] = []
        for read in used:
            if isinstance(read, SetRead):
                reads.append(read)
            else:
                place, keys = read
                name, index = places[place]
                reads += self._columns.read(name, index, keys, row)
        if delta is None:
            return StepSummary(reads, (), others)
        values: Values = {}
        toggles = {}
        names: tuple[str, ...] = ()
        for (name, own), changes in zip(handles.items(), delta[0], strict=True):
            for index, change in changes:
                if large := self._large(name, index):
                    toggles[large.column] = large.mask_of(change) ^ large.mask_in(row)
                else:
                    self._columns.write(self._columns.fields[name][index], change, values)
            names += self._exceeded(name, own, changes, reads, row)
        return StepSummary(reads, [Patch(snapshots_of(choices), values, delta[1], names, toggles)], others)

    def _large(self, process: str, index: int) -> LargeSet | None:
        columns = self._columns.fields[process]
        return self._columns.sets.get(columns[index].number) if index < len(columns) else None

    def _exceeded(
        self, process: str, handles: list[Handle], changes: Changes, reads: list[ColumnRead], row: Row
    ) -> tuple[str, ...]:
        """Return the names of the limits that a process exceeds once `changes` are applied to its fields.

        `handles` has the old values of the fields. The columns that the answer depends on are added to
        `reads`.
        """
        fields = self._system.start[process].names_
        limited = [(index, change) for index, change in changes if fields[index] in self._limited]
        if not limited:
            return ()
        after = handles.copy()
        for index, change in limited:
            after[index] = change
            if self._large(process, index):
                reads += self._columns.read(process, index, None, row)
            elif type(change) is Edit:
                after[index] = self._columns.interner.edited(handles[index], change)
                is_length = issubclass(change.shape.cls, list | tuple | dict)
                if fields[index] in self._limited_within or not is_length:
                    reads += self._columns.read(process, index, None, row)
        return exceeded(self._bounds, self._columns.state(process, after))

    def _on_slow_path(
        self, handles: dict[str, list[Handle]], event: Event, choices: Choices, row: Row
    ) -> StepSummary:
        """Run a step without recording its reads, as a crash requires, and return its changes to a row.

        Every column of the participants counts as read. The summary has all results whose sequence of
        `choose` results starts with `choices`.
        """
        columns = self._columns
        states = tuple(columns.state(name, own) for name, own in handles.items())
        patches = []
        for picks, result in self._system.reactions.all_results(states, event).items():
            if type(result) is not StepEffect:
                raise UnsupportedError
            made = snapshots_of(picks)
            if made[: len(choices)] == snapshots_of(choices):
                values: Values = {}
                for state in result.states:
                    columns.write_state(state, values)
                names = tuple(name for state in result.states for name in exceeded(self._bounds, state))
                patches.append(Patch(made, values, result.sends, names))
        reads: list[ColumnRead] = []
        for name in handles:
            for index in range(len(columns.fields[name])):
                reads += columns.read(name, index, None, row)
        return StepSummary(reads, patches)
