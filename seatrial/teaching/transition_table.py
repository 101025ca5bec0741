"""Export all of a system's reactions within its bounds as a table of integers.

The table is far smaller than the state space, and lets the `seatrial play` page step through the system
without running the model.
"""

from collections.abc import Iterator, Sequence
from itertools import chain, product
from math import prod

import numpy as np
from attrs import frozen

from seatrial.checker.search.backend import precompile
from seatrial.checker.search.compiled.arrays import Array
from seatrial.checker.search.compiled.kernels.program import PASSED
from seatrial.checker.search.compiled.search import Exploration
from seatrial.checker.search.compiled.symmetry import renamings
from seatrial.checker.search.compiled.tables import Tables
from seatrial.checker.search.verdict import Limits, ProgressCallback, ignore_progress
from seatrial.core.process import Local, Message
from seatrial.core.property import Property, Shape
from seatrial.core.system import Action, System


@frozen
class TransitionTable:
    """A system's interned values and reactions.

    Attributes:
        local_ids: Maps (process index, local state) to an index into `locals`.
        messages: In sort order, so that a state's message ids are sorted too.
        parts: For each action, ``[process, event, ...]``. Event -1 is passed on by the previous part.
        actions_by_kind: For each kind, its static actions, or its action for each message (-1 if none).
        reactions: For each local state, its enabled reactions as ``[event, next local state, mask of exceeded
            bounds, *sent messages]``. If the system passes events between parts, each ends with ``-1 - e``,
            where ``e + i`` is the passed event's id at process ``i``.
    """

    system: System
    local_ids: dict[tuple[int, Local], int]
    locals: list[Local]
    messages: list[Message]
    message_numbers: dict[Message, int]
    actions: list[Action]
    parts: list[list[int]]
    actions_by_kind: list[list[int]]
    reactions: list[list[list[int]]]
    branches: list[list[int]]
    """For each reaction that branches, ``[local state, event, *actions]``."""
    bounds: dict[str, int]
    """The bit of each bound in a mask."""
    bounded_locals: list[Array]
    """The local states of each process that are within the bounds."""
    rows: Array | None
    """int32 [rows, processes]: the reachable combinations of local states. None allows all of them."""

    @property
    def forwards_events(self) -> bool:
        """Whether any joint action passes an event from one part to the next."""
        return any(PASSED in parts[1::2] for parts in self.parts)

    def combinations(self, classes: Array, processes: Sequence[int]) -> Array:
        """Return the combinations of local state classes that occur at these processes, one per row."""
        if self.rows is not None:
            return np.unique(classes[self.rows[:, processes]], axis=0)
        return np.array([*product(*(np.unique(classes[self.bounded_locals[index]]) for index in processes))])


MAX_REACTIONS, MAX_COMBINATIONS = 50_000, 200_000
"""Up to this many reactions and property arguments, a table is built without a search."""

MAX_ROUNDS = 100
"""The same for the rounds of `_closure`. An unreachable event may make a counter grow by one in each."""


def transition_table(
    system: System,
    properties: Sequence[Property],
    limits: Limits = Limits(),
    on_progress: ProgressCallback = ignore_progress,
) -> TransitionTable | None:
    """Build a system's table. Return None if that needed a search, and a limit stopped it.

    A table built without a search may contain unreachable entries.
    """
    tables = Tables(system, (), renamings(system, symmetric=False))
    bounded_locals = _closure(tables)
    if bounded_locals is not None and all(
        _is_enumerable(prop, tables, bounded_locals) for prop in properties
    ):
        return _export(tables, [*map(np.array, bounded_locals)], None)
    found = _search(system, limits, on_progress)
    if found is None:
        return None
    tables, rows = found
    return _export(tables, [*map(np.unique, rows.T)], rows)


def reachable_rows(table: TransitionTable, limits: Limits, on_progress: ProgressCallback) -> Array | None:
    """Return a table's `rows`, after a search if it has none. Return None if a limit stopped the search."""
    if table.rows is not None:
        return table.rows
    found = _search(table.system, limits, on_progress)
    if found is None:
        return None
    tables, rows = found
    return np.array([table.local_ids.get(local, -1) for local in tables.local_ids])[rows]


def _search(system: System, limits: Limits, on_progress: ProgressCallback) -> tuple[Tables, Array] | None:
    """Return a search's tables and the combinations of local states that it reached, unless it is stopped."""
    precompile(system, ())
    search = Exploration(system, (), limits, on_progress, None, False, 1)  # noqa: FBT003  # not symmetric
    search.keeps_rows = True
    if search.run().stopped_by:
        return None
    blocks = (block[:used] for level in search.levels for _, block, used in level.blocks())
    rows = np.concatenate([block[:, : len(system.processes)] for block in blocks])
    return search.tables, np.unique(rows, axis=0)


def _is_enumerable(prop: Property, tables: Tables, bounded_locals: list[list[int]]) -> bool:
    """Return whether a property has few enough argument combinations to evaluate them all."""
    if prop.shape is not Shape.ALL:
        return prop.shape is not Shape.TRANSITION
    by_process = ([tables.locals[local] for local in ids] for ids in bounded_locals)
    projections = (
        {
            prop.projection(local) if prop.projection else local
            for local in states
            if isinstance(local, prop.of)
        }
        for states in by_process
    )
    return prod(max(1, len(distinct)) for distinct in projections) <= MAX_COMBINATIONS


def _closure(tables: Tables) -> list[list[int]] | None:
    """Apply every event to every local state within the bounds, up to a fixed point.

    Returns each process's local states. Returns None if there are too many reactions, or if actions pass
    events between parts, since such an event is valid for only one process, or if there are several initial
    states.
    """
    if (tables.program.parts[:, 1] == PASSED).any() or tables.system.start_kind:  # column 1 is the event
        return None
    initial = tables.system.initial_locals
    tables.row_of(tables.system.initial())
    bounded_locals = [{tables.local_ids[index, local]} for index, local in enumerate(initial)]
    events: list[list[int]] = [[] for _ in initial]
    evaluated: set[tuple[int, int]] = set()
    event_count = 0
    for _ in range(MAX_ROUNDS):
        for number, (process, event) in enumerate(tables.events[event_count:], event_count):
            if event is not None:  # None is the placeholder for a passed event
                events[tables.system.processes.index(process)].append(number)
        event_count = len(tables.events)
        pairs = (product(*operands) for operands in zip(bounded_locals, events, strict=True))
        missing = set(chain.from_iterable(pairs)) - evaluated
        if not missing:
            return [sorted(ids) for ids in bounded_locals]
        evaluated |= missing
        if len(evaluated) > MAX_REACTIONS:
            return None
        tables.fill(np.array(sorted(missing)))
        processes = [index for index, _ in tables.local_ids]
        for _, _, outcome in _reactions(tables):
            after, exceeds, *_ = tables.program.outcomes[outcome].tolist()
            if not exceeds:
                bounded_locals[processes[after]].add(after)
    return None


def _export(tables: Tables, bounded_locals: list[Array], rows: Array | None) -> TransitionTable:
    system, program = tables.system, tables.program
    rank = program.rank.tolist()
    forwards_events = bool((program.parts[:, 1] == PASSED).any())
    reactions: list[list[list[int]]] = [[] for _ in tables.locals]
    branches = []
    for local, event, outcome in _reactions(tables):
        if offset := program.branching[outcome]:
            branches.append(
                [local, event, *program.branches[offset + 1 :][: program.branches[offset]].tolist()]
            )
        after, mask, start, end, *_ = program.outcomes[outcome].tolist()
        sent = [rank[message] for message in program.sent[start:end].tolist()]
        passed = [-1 - int(program.sent[end])] if forwards_events else []
        reactions[local].append([event, after, mask, *sent, *passed])
    action_rows = program.actions[: len(tables.actions)]
    ids = {id(action): number for number, action in enumerate(tables.actions)}
    messages = [tables.messages[old] for old in tables.sorted_message_ids]
    actions_by_kind = []
    for static, for_message in system.action_table:
        actions = static if for_message is None else map(for_message, messages)
        actions_by_kind.append([-1 if action is None else ids[id(action)] for action in actions])
    return TransitionTable(
        system=system,
        local_ids=tables.local_ids,
        locals=tables.locals,
        messages=messages,
        message_numbers={message: number for number, message in enumerate(messages)},
        actions=tables.actions,
        parts=[program.parts[start:end, :2].ravel().tolist() for start, end, *_ in action_rows.tolist()],
        actions_by_kind=actions_by_kind,
        reactions=reactions,
        branches=branches,
        bounds=tables.bound_bits,
        bounded_locals=bounded_locals,
        rows=rows,
    )


def _reactions(tables: Tables) -> Iterator[tuple[int, int, int]]:
    """Yield (local state, event, outcome) for each memoized reaction that is enabled."""
    program = tables.program
    columns: dict[int, dict[int, int]] = {}  # process -> column -> event
    for event, (process, _) in enumerate(tables.events):
        if program.slots[event] >= 0:
            columns.setdefault(tables.system.processes.index(process), {})[int(program.slots[event])] = event
    owners = [index for index, _ in tables.local_ids]
    for local, column in zip(*(found.tolist() for found in np.nonzero(program.dense >= 0)), strict=True):
        yield local, columns[owners[local]][column], int(program.dense[local, column])
    for key, outcome in zip(program.map_keys.tolist(), program.map_values.tolist(), strict=True):
        if key and outcome >= 0:  # a key is (local << 32 | event) + 1, or 0 in an empty slot
            yield (key - 1) >> 32, (key - 1) & 0xFFFFFFFF, outcome
