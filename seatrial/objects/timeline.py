"""Draw the operations of a `History` as text, with one row per client and one column per step."""

from collections.abc import Sequence
from typing import Any

from seatrial.objects.history import History, Operation, OperationId, operations_of
from seatrial.objects.system import State


def timelines(run: Sequence[tuple[Any, ...]]) -> list[str]:
    """Return the lines that show each history of a run, which has the local states after each step."""
    by_name: dict[str, list[tuple[int, State]]] = {}
    for step, local_states in enumerate(run):
        for state in local_states:
            if isinstance(state, State) and isinstance(state.system_.participants[state.place_], History):
                by_name.setdefault(state.place_, []).append((step, state))
    lines: list[str] = []
    for name, states in by_name.items():
        steps = [(step, operations_of(state.system_.thaw([state])[name])) for step, state in states]
        if steps[-1][1]:
            lines += [*[""] * bool(lines), f"Operations in {name}:", *_draw(steps)]
    return lines


def _events(steps: Sequence[tuple[int, list[Operation]]]) -> list[tuple[int, Operation, bool]]:
    """Return the step, the operation and whether it returns for each event, in the order of occurrence."""
    events, called, returned = [], set[OperationId](), set[OperationId]()
    for step, operations in steps:
        ending = {operation.id: operation for operation in operations if operation.has_returned}
        beginning = [operation for operation in operations if operation.id not in called]
        for operation in sorted(beginning, key=lambda operation: len(operation.earlier)):
            events += [(step, ending[key], True) for key in ending if key in operation.earlier - returned]
            events.append((step, operation, False))
            returned |= operation.earlier
        events += [(step, operation, True) for key, operation in ending.items() if key not in returned]
        called.update(operation.id for operation in beginning)
        returned.update(ending)
    return events


def _draw(steps: Sequence[tuple[int, list[Operation]]]) -> list[str]:
    """Return a row of step numbers, then a bar for each operation. One that is pending has no end."""
    final = {operation.id: operation for operation in steps[-1][1]}
    column, header, previous = 0, "", None
    begins, ends = dict[OperationId, int](), dict[OperationId, int]()
    for step, operation, is_return in _events(steps):
        if is_return:
            column = ends[operation.id] = max(
                column, begins[operation.id] + len(str(final[operation.id])) + 4
            )
        else:
            begins[operation.id] = column
        if step != previous:
            header, previous = header.ljust(column) + str(step), step
        column += max(2, len(str(step)) + 1)
    rows: list[tuple[str, str]] = []
    for key, operation in final.items():
        label, begin = f"├ {operation} ", begins[key]
        bar = (
            label.ljust(ends[key] - begin, "─") + "┤"
            if key in ends
            else label.ljust(column - begin, "┄") + "┄"
        )
        if not rows or rows[-1][0] != str(key[0]) or len(rows[-1][1]) > begin:
            rows.append((str(key[0]), ""))
        rows[-1] = rows[-1][0], rows[-1][1].ljust(begin) + bar
    rows.insert(0, ("step", header))
    width = max(len(client) for client, _ in rows)
    return [f"{client:{width}}  {bars}" for client, bars in rows]
