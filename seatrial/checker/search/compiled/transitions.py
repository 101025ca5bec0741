"""The transition table of a system: all that can happen within its bounds, as numbers.

A search visits every state once; what it asked of the model is then the whole system, and far smaller than
its states. A page steps through it without the model (`seatrial.checker.render.html.play`).
"""

from collections.abc import Iterator, Sequence
from itertools import chain, product
from math import prod

import numpy as np
from attrs import frozen

from seatrial.checker.search.backend import warm
from seatrial.checker.search.compiled.arrays import Array
from seatrial.checker.search.compiled.kernels.program import PASSED
from seatrial.checker.search.compiled.search import Exploration
from seatrial.checker.search.compiled.symmetry import renamings
from seatrial.checker.search.compiled.tables import Tables
from seatrial.checker.search.verdict import Limits, Tell, untold
from seatrial.core.process import Local, Message
from seatrial.core.property import Property, Shape
from seatrial.core.system import Action, System


@frozen
class TransitionTable:
    """The values of a system by their numbers, and what it does.

    `numbers` has the number of a local state by the place of its process and itself; `locals` are those
    values in this order. `messages` are in their order, so that a state's messages are sorted numbers.

    `reactions` has for each local state what it answers to events, each as ``[event, next local state, mask
    of exceeded bounds, *messages sent]``; what is missing is refused. Where parts of an action pass events
    on, the number e that this one has at the first process is at the end, as -1 - e: at the others it has the
    next ones. `parts` has for each action ``[process, event, …]``; -1 is the event passed on. `menu` has for
    each kind of action its static actions, or the action for each message (-1: none).
    """

    system: System
    numbers: dict[tuple[int, Local], int]
    locals: list[Local]
    messages: list[Message]
    message_numbers: dict[Message, int]
    actions: list[Action]
    parts: list[list[int]]
    menu: list[list[int]]
    reactions: list[list[list[int]]]
    bounds: dict[str, int]
    """The bit of each bound in a mask."""
    within: list[Array]
    """The local states of each process that are within the bounds."""
    rows: Array | None
    """int32 [rows, processes]: how they occur together; None: as they may, in any way."""

    def together(self, classes: Array, places: Sequence[int]) -> Array:
        """Return how classes of local states occur together at some processes: [combinations, places]."""
        if self.rows is not None:
            return np.unique(classes[self.rows[:, places]], axis=0)
        return np.array([*product(*(np.unique(classes[self.within[place]]) for place in places))])


MOST_ASKED, MOST_TOGETHER = 50_000, 200_000
"""Up to so many questions to the model, and combinations that a property sees, a table needs no search."""


def transition_table(
    system: System, properties: Sequence[Property], limits: Limits = Limits(), tell: Tell = untold
) -> TransitionTable | None:
    """Return the table of a system, for those properties; None if a search was needed, and not finished.

    Without a search, the table may have more than can occur.
    """
    tables = Tables(system, (), renamings(system, symmetric=False))
    within = _closed(tables)
    if within is not None and all(_are_few(stated, tables, within) for stated in properties):
        return _table_of(tables, [*map(np.array, within)], None)
    warm(system, ())
    exploration = Exploration(system, (), limits, tell, None, False, 1)  # noqa: FBT003  # not symmetric
    exploration.keeps_rows = True
    if exploration.run().stopped_by:
        return None
    blocks = (block[:used] for level in exploration.levels for _, block, used in level.blocks())
    rows = np.concatenate([block[:, : len(system.processes)] for block in blocks])
    rows = np.unique(rows, axis=0)
    return _table_of(exploration.tables, [*map(np.unique, rows.T)], rows)


def _are_few(stated: Property, tables: Tables, within: list[list[int]]) -> bool:
    """Return whether a property can be asked of all combinations of what it sees of the processes."""
    if stated.shape is not Shape.ALL:
        return True
    of_each = ([tables.locals[one] for one in some] for some in within)
    seen = (
        {stated.sees(one) if stated.sees else one for one in some if isinstance(one, stated.of)}
        for some in of_each
    )
    return prod(max(1, len(some)) for some in seen) <= MOST_TOGETHER


def _closed(tables: Tables) -> list[list[int]] | None:
    """Put every event to every local state within the bounds, until nothing new comes of it.

    Return the local states of each process; None if there is too much to ask. That is so, too, where an
    action passes events on: they are for one process only.
    """
    if (tables.program.parts[:, 1] == PASSED).any():
        return None
    first = tables.system.initial_locals
    tables.row_of(tables.system.initial(), len(first))
    within = [{tables.numbers[place, local]} for place, local in enumerate(first)]
    events: list[list[int]] = [[] for _ in first]
    asked: set[tuple[int, int]] = set()
    known = 0
    while True:
        for number, (process, event) in enumerate(tables.events[known:], known):
            if event is not None:  # which stands for an event that is passed on
                events[tables.system.processes.index(process)].append(number)
        known = len(tables.events)
        pairs = (product(*both) for both in zip(within, events, strict=True))
        missing = set(chain.from_iterable(pairs)) - asked
        if not missing:
            return [sorted(some) for some in within]
        asked |= missing
        if len(asked) > MOST_ASKED:
            return None
        tables.fill(np.array(sorted(missing)))
        places = [place for place, _ in tables.numbers]
        for _, _, outcome in _reactions(tables):
            after, exceeds, *_ = tables.program.outcomes[outcome].tolist()
            if not exceeds:
                within[places[after]].add(after)


def _table_of(tables: Tables, within: list[Array], rows: Array | None) -> TransitionTable:
    system, program = tables.system, tables.program
    rank = program.rank.tolist()
    passes = bool((program.parts[:, 1] == PASSED).any())
    reactions: list[list[list[int]]] = [[] for _ in tables.locals]
    for local, event, outcome in _reactions(tables):
        after, mask, first, last, *_ = program.outcomes[outcome].tolist()
        sent = [rank[message] for message in program.sent[first:last].tolist()]
        passed = [-1 - int(program.sent[last])] if passes else []
        reactions[local].append([event, after, mask, *sent, *passed])
    acts = program.actions[: len(tables.actions)]
    numbers = {id(action): number for number, action in enumerate(tables.actions)}
    messages = [tables.messages[old] for old in tables.in_order]
    menu = []
    for static, about in system.menu:
        offered = static if about is None else map(about, messages)
        menu.append([-1 if action is None else numbers[id(action)] for action in offered])
    return TransitionTable(
        system=system,
        numbers=tables.numbers,
        locals=tables.locals,
        messages=messages,
        message_numbers={message: number for number, message in enumerate(messages)},
        actions=tables.actions,
        parts=[program.parts[first:last, :2].ravel().tolist() for first, last, *_ in acts.tolist()],
        menu=menu,
        reactions=reactions,
        bounds=tables.bounds,
        within=within,
        rows=rows,
    )


def _reactions(tables: Tables) -> Iterator[tuple[int, int, int]]:
    """Yield each local state, event and outcome that is known and not refused."""
    program = tables.program
    columns: dict[int, dict[int, int]] = {}  # by process and column, the event
    for event, (process, _) in enumerate(tables.events):
        if program.slots[event] >= 0:
            columns.setdefault(tables.system.processes.index(process), {})[int(program.slots[event])] = event
    of = [place for place, _ in tables.numbers]
    for local, column in zip(*(found.tolist() for found in np.nonzero(program.dense >= 0)), strict=True):
        yield local, columns[of[local]][column], int(program.dense[local, column])
    for key, outcome in zip(program.map_keys.tolist(), program.map_values.tolist(), strict=True):
        if key and outcome >= 0:
            yield (key - 1) >> 32, (key - 1) & 0xFFFFFFFF, outcome
