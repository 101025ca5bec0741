"""Arrange the fields of each process in tables."""

from collections.abc import Iterator

from attrs import frozen

from seatrial.checker.description.views import StateView
from seatrial.render.narration.narrative import Narrative

Value = str | None
"""A field's value, or None if the process has no such field."""


@frozen
class StateTable:
    """A table of processes with similar fields.

    `processes` holds ``(index, name)`` pairs. Each row is ``(field name, whether it ever changes, cells)``,
    and each cell ``(field index, initial value)``.
    """

    processes: tuple[tuple[int, str], ...]
    rows: tuple[tuple[str, bool, tuple[tuple[int, Value] | None, ...]], ...]

    @property
    def changes(self) -> bool:
        return any(changes for _, changes, _ in self.rows)


class States:
    """The fields of each process in a trace, by process index."""

    def __init__(self, narrative: Narrative) -> None:
        self._narrative = narrative
        self._values = [[state.values for state in moment.states] for moment in narrative.moments]
        self._fields = [
            list(dict.fromkeys(name for values in self._values for name in values[index]))
            for index in range(len(narrative.processes))
        ]

    def tables(self) -> Iterator[StateTable]:
        """Yield one table per group of processes that share most of their fields."""
        groups: list[list[int]] = []
        for index, fields in enumerate(self._fields):
            for indices in groups:
                group_fields = self._fields[indices[0]]
                if 2 * len({*fields} & {*group_fields}) > min(len(fields), len(group_fields)):
                    indices.append(index)
                    break
            else:
                groups.append([index])
        yield from map(self._table, groups)

    def _table(self, indices: list[int]) -> StateTable:
        rows = []
        for name in dict.fromkeys(name for index in indices for name in self._fields[index]):
            cells = tuple(
                (self._fields[index].index(name), self._values[0][index].get(name))
                if name in self._fields[index]
                else None
                for index in indices
            )
            changes = any(len({values[index].get(name) for values in self._values}) > 1 for index in indices)
            rows.append((name, changes, cells))
        processes = self._narrative.processes
        named = ((index, processes[index].name) for index in indices)
        return StateTable(tuple(named), tuple(rows))

    def values(self, index: int, state: StateView) -> tuple[Value, ...]:
        """Return a process's values in field order."""
        return tuple(map(state.values.get, self._fields[index]))
