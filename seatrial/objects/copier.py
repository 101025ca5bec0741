"""Load a state into its process, and find the state that a step leaves, with cells instead of snapshots."""

from collections.abc import Sequence
from typing import Any

from seatrial.objects.attempt import Attempt
from seatrial.objects.cells import Build, Cell, Cells, NoCellError, Part, builder
from seatrial.objects.snapshot import PLAIN, Freezer
from seatrial.objects.system import State, System, get_fields, is_stopped, set_fields, set_stopped
from seatrial.objects.values import Unset

PATIENCE = 64
"""By how many failures may exceed successes before a process gives up cells. Trying costs an extra thaw."""


class Copier:
    """Copies the fields of one process. Where a method fails, `System.load` or `System.freeze` is needed."""

    def __init__(self, system: System, name: str, cells: Cells) -> None:
        self.process = system.participants[name]
        self._system, self._name, self._cells = system, name, cells
        self._size = len(system.start[name].names_)
        self._names = (*system.start[name].names_, *system.wired[name])
        self._wired = tuple(system.wired[name].values())
        self._unset = dict.fromkeys(system.optional[name], Unset.UNSET)
        self._patience = PATIENCE
        self.forget()

    def forget(self) -> None:
        """Drop everything that refers to cells."""
        self._successors: dict[tuple[Any, ...], State] = {}
        # The engines try the events of one local state in a row.
        self._state: State | None = None
        self._parts: list[Part] = []
        self._build: Build | None = None

    def load(self, state: State) -> bool:
        """Give the process a copy of the fields of a state. Return whether that was possible."""
        if state is not self._state:
            self._state, self._build = state, self._prepare(state)
        if self._build is None:
            return False
        set_fields(self.process, self._build())
        set_stopped(self.process, state.is_stopped_)
        return True

    def _prepare(self, state: State) -> Build | None:
        if state.has_aliases_ or state.borrowed_ or self._patience <= 0:
            return None
        of_snapshot, parts = self._cells.of_snapshot, []
        for snapshot in (*state.snapshots_of_(), *self._wired):
            parts.append(snapshot if type(snapshot) in PLAIN else of_snapshot(snapshot))
            if parts[-1] is None and snapshot is not None:
                self._patience -= 1
                return None
        self._parts, self._patience = parts, self._patience + 1
        if not self._unset:
            return builder(parts, self._names)
        pairs = zip(self._names, parts, strict=True)
        kept = {name: part for name, part in pairs if name not in self._unset or not _is_unset(part)}
        return builder([*kept.values()], [*kept])

    def recognize(self) -> list[Part]:
        """Return the parts of the fields after a step. Raises NoCellError if a snapshot must decide."""
        values, recognize, parts = get_fields(self.process), self._cells.recognize, []
        if self._unset:
            values = self._unset | values
        if len(values) != len(self._names) or is_stopped(self.process) is not self._state.is_stopped_:  # type: ignore[union-attr]
            raise NoCellError
        for name in self._names:
            value = values[name]
            parts.append(value if type(value) in PLAIN else recognize[type(value)](value))
        if self._wired and parts[self._size :] != self._parts[self._size :]:
            raise NoCellError
        return parts

    def successor(self, before: State, parts: list[Part]) -> State:
        """Return the state for the result of `recognize`: `before` itself, if they are equal."""
        if parts == self._parts:
            return before
        key = (before.links_, before.is_stopped_, *parts)
        state = self._successors.get(key)
        if state is None:
            snapshots = map(self._snapshot, self._names[: self._size], parts)
            state = self._successors[key] = type(before)(
                before.place_, before.is_stopped_, before.links_, (), self._system, False, *snapshots,  # noqa: FBT003  # a record
            )  # fmt: skip
        # Instances have different cells if their attributes were created in a different order.
        return before if hash(state) == hash(before) and state == before else state

    def _snapshot(self, name: str, part: Part) -> Any:
        if type(part) is not Cell:
            return part
        if part.snapshot is None:
            value = get_fields(self.process).get(name, Unset.UNSET)
            self._cells.remember(part, Freezer().freeze(value, f"{self._name}.{name}"))
        return part.snapshot


def _is_unset(part: Part) -> bool:
    return type(part) is Cell and part.value is Unset.UNSET


class Copiers:
    """The cells of a system, and a `Copier` for each process. See `Cells` for `shares`."""

    def __init__(self, system: System, *, shares: bool) -> None:
        self.cells = Cells(system.scope, shares=shares)
        self.of = {name: Copier(system, name, self.cells) for name in system.participants}
        self._constants = system.scope.constants.keys()

    def trim(self) -> None:
        """Bound the memory. Call this between steps."""
        if self.cells.trim():
            for copier in self.of.values():
                copier.forget()

    def successors(
        self, copiers: Sequence[Copier], states: Sequence[State], attempt: Attempt
    ) -> tuple[State, ...] | None:
        """Return the states of the processes of a step, or None unless all their objects are private."""
        ids = self.cells.mutable_ids
        ids.clear()
        try:
            parts = [*map(Copier.recognize, copiers)]
        except (NoCellError, KeyError, RecursionError):
            return None
        if len({*ids}) < len(ids) or not (self._constants.isdisjoint(ids) and attempt.external_ids.isdisjoint(ids)):
            return None
        return tuple(map(Copier.successor, copiers, states, parts))


def copiers_of(system: System, *, shares: bool) -> Copiers:
    """Return the copiers of a system, which its steps and properties have in common."""
    if shares not in system.copiers:
        system.copiers[shares] = Copiers(system, shares=shares)
    return system.copiers[shares]  # type: ignore[no-any-return]
