"""Export all of a system's reactions within its bounds as a table of integers.

The table is far smaller than the state space, and lets the `seatrial play` page step through the system
without running the model.
"""

from collections.abc import Iterator, Sequence
from itertools import product
from math import prod

import numpy as np
from attrs import evolve

from seatrial.checker.search.backend import precompile
from seatrial.checker.search.compiled.arrays import Array
from seatrial.checker.search.compiled.search import Exploration
from seatrial.checker.search.compiled.tables import Tables
from seatrial.checker.search.verdict import Limits, ProgressCallback, ignore_progress
from seatrial.core.process import Passed
from seatrial.core.property import Property, Shape
from seatrial.core.system import System
from seatrial.teaching.reaction_table import ReactionTable


class TransitionTable(ReactionTable):
    """The enabled reactions of a system within its bounds."""

    bounded_locals: list[Array]
    """The local states of each process that are within the bounds."""
    rows: Array | None = None
    """[rows, processes]: the reachable combinations of local states. None allows all of them."""

    def combinations(self, classes: Array, processes: Sequence[int]) -> Array:
        """Return the combinations of local state classes that occur at these processes, one per row."""
        if self.rows is not None:
            return _distinct(classes[self.rows[:, processes]])
        return np.array([*product(*(np.unique(classes[self.bounded_locals[index]]) for index in processes))])


MAX_REACTIONS, MAX_COMBINATIONS = 50_000, 200_000
"""Up to this many reactions and property arguments, a table is built without a search."""

MAX_ROUNDS = 100
"""The number of rounds after which `_closure` gives up, and a search builds the table instead.

An unreachable event may make a counter grow by one in each round, without end.
"""


def transition_table(
    system: System,
    properties: Sequence[Property],
    limits: Limits = Limits(),
    on_progress: ProgressCallback = ignore_progress,
) -> TransitionTable | None:
    """Build a system's table. Return None if that needed a search, and a limit stopped it.

    A table built without a search may contain unreachable entries.
    """
    table = _closure(system)
    if table is not None and all(_is_enumerable(prop, table) for prop in properties):
        return table
    found = _search(system, limits, on_progress)
    if found is None:
        return None
    tables, rows = found
    table = TransitionTable(system)
    for index, local in tables.local_ids:  # in this order, the ids are those of the rows
        table.number_local(index, local)
    for message in tables.messages:
        table.number_message(message)
    for local_id, event_id in _reactions(tables):
        local = table.locals[local_id]
        process, event = tables.receivers[event_id], tables.events[event_id]
        table.record(system.processes.index(process), local, event, system.reaction(process, local, event))
    table.rows = rows
    table.bounded_locals = [*map(np.unique, rows.T)]
    return table


def reachable_rows(table: TransitionTable, limits: Limits, on_progress: ProgressCallback) -> Array | None:
    """Return the reachable combinations of local state ids, one per row, searching if necessary.

    Returns None if a limit stopped the search.
    """
    if table.rows is not None:
        return table.rows
    found = _search(table.system, limits, on_progress)
    if found is None:
        return None
    tables, rows = found
    return np.array([table.local_numbers.get(local, -1) for local in tables.local_ids])[rows]


def _search(system: System, limits: Limits, on_progress: ProgressCallback) -> tuple[Tables, Array] | None:
    """Return a search's tables and the combinations of local states that it reached, unless it is stopped."""
    system = evolve(system, reorder=None)  # the page applies the parts of an action as they are declared
    precompile(system, ())
    search = Exploration(system, (), limits, on_progress, None, False, 1)  # noqa: FBT003  # not symmetric
    search.keeps_rows = True
    if search.run().stopped_by:
        return None
    blocks = (block[:used] for level in search.levels for _, block, used in level.blocks())
    rows = np.concatenate([block[:, : len(system.processes)] for block in blocks])
    return search.tables, _distinct(rows)


def _distinct(rows: Array) -> Array:
    """Return the same as ``np.unique(rows, axis=0)``, which sorts many times more slowly."""
    ordered = rows[np.lexsort(np.flipud(rows.T))]
    return ordered[np.diff(ordered, axis=0, prepend=-2).any(axis=1)]  # no id or class is -2


def _is_enumerable(prop: Property, table: TransitionTable) -> bool:
    """Return whether a property has few enough argument combinations to evaluate them all."""
    if prop.shape is not Shape.ALL:
        return prop.shape is not Shape.TRANSITION
    by_process = ([table.locals[local] for local in ids] for ids in table.bounded_locals)
    projections = (
        {
            prop.projection(local) if prop.projection else local
            for local in states
            if isinstance(local, prop.of)
        }
        for states in by_process
    )
    return prod(max(1, len(distinct)) for distinct in projections) <= MAX_COMBINATIONS


def _closure(system: System) -> TransitionTable | None:
    """Build a table without a search, by applying every event to every local state until no new one appears.

    Returns None if there are too many reactions or rounds, or several initial states. It also does so if an
    action passes an event from one process to the next, since such an event is valid for only one process.
    """
    if system.start_kind:
        return None
    table = TransitionTable(system)
    bounded = [{table.number_local(index, local)} for index, local in enumerate(system.initial_locals)]
    for message in system.initial().messages:
        table.number_message(message)
    evaluated: set[tuple[int, int]] = set()
    for _ in range(MAX_ROUNDS):
        parts = [*dict.fromkeys(part for action, _ in table.delta.actions for part in action.parts)]
        indices = [system.processes.index(process) for process, _ in parts]
        pairs = {(local, part) for part, index in enumerate(indices) for local in bounded[index]}
        if len(pairs) > MAX_REACTIONS or any(isinstance(event, Passed) for _, event in parts):
            return None
        if pairs == evaluated:
            table.bounded_locals = [np.array(sorted(ids)) for ids in bounded]
            return table
        for local, part in sorted(pairs - evaluated):
            index = indices[part]
            process, event = parts[part]
            if reaction := system.reaction(process, table.locals[local], event):
                table.record(index, table.locals[local], event, reaction)
                outcome, exceeded = reaction
                if not exceeded:
                    bounded[index].add(table.number_local(index, outcome.local))
        evaluated = pairs
    return None


def _reactions(tables: Tables) -> Iterator[tuple[int, int]]:
    """Yield the local state and the event of each memoized reaction that is enabled."""
    program = tables.program
    columns: dict[int, dict[int, int]] = {}  # process -> column -> event
    for event, process in enumerate(tables.receivers):
        if program.slots[event] >= 0:
            columns.setdefault(tables.system.processes.index(process), {})[int(program.slots[event])] = event
    owners = [index for index, _ in tables.local_ids]
    for local, column in zip(*(found.tolist() for found in np.nonzero(program.dense >= 0)), strict=True):
        yield local, columns[owners[local]][column]
    for key, outcome in zip(program.map_keys.tolist(), program.map_values.tolist(), strict=True):
        if key and outcome >= 0:  # a key is (local << 32 | event) + 1, or 0 in an empty slot
            yield (key - 1) >> 32, (key - 1) & 0xFFFFFFFF
