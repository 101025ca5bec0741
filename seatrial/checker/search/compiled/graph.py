"""The graph of a system, by the compiled search: the rows of all states are kept, and expanded once more.

The search itself keeps no steps: most lead to states that are known. Once it is over, every row is given
its number by its fingerprint, and a second look at all rows writes down where each step leads.
"""

from collections.abc import Iterator, Sequence
from functools import cache, partial

import numpy as np

from seatrial.checker.search.compiled import kernels
from seatrial.checker.search.compiled.arrays import Array, KeyMap
from seatrial.checker.search.compiled.kernels.expand import FORBIDDEN
from seatrial.checker.search.compiled.search import Exploration
from seatrial.checker.search.compiled.store.memory import Store
from seatrial.checker.search.compiled.worker import ROWS, Worker
from seatrial.checker.search.inspection import seen_by
from seatrial.checker.search.liveness.graph import Graph, with_graph
from seatrial.checker.search.verdict import Limits, Result, Tell
from seatrial.core.liveness import Goal, LivenessProperty
from seatrial.core.property import Property
from seatrial.core.system import System


def explored(
    system: System,
    properties: Sequence[Property],
    limits: Limits,
    tell: Tell,
    *,
    workers: int = 1,
    store: Store | None = None,
) -> tuple[Result, Graph | None]:
    """Search a space, and return the graph of it if it was exhausted and nothing is violated."""
    exploration = Exploration(system, properties, limits, tell, None, False, workers, store)  # noqa: FBT003  # not symmetric
    exploration.keeps_rows = True
    return with_graph(exploration.run(), limits, partial(_graph_of, exploration))


def _graph_of(exploration: Exploration) -> Graph:
    tables, levels = exploration.tables, exploration.levels
    size = sum(level.size for level in levels)
    numbers = KeyMap(np.int32)
    numbers.make_room(size)
    for first, rows in _blocks(exploration):
        numbers.put(tables.prints_of(rows)[0], np.arange(first, first + len(rows), dtype=np.int32))

    degrees = np.zeros(size + 1, np.int64)
    targets, labels, forbidden = [], [], []
    worker = Worker(len(tables.system.processes), len(tables.views))
    worker.notice_forbidden()
    for first, rows in _blocks(exploration):
        for begin in range(0, len(rows), ROWS):
            worker.begin(begin, min(len(rows), begin + ROWS))
            while not worker.is_done:  # for lack of room only
                worker.expand(tables.program, rows)
            found = worker.found
            targets.append(np.empty(found, np.int32))
            kernels.values_of(numbers.keys, numbers.values, worker.steps.prints, found, targets[-1])
            labels.append(worker.steps.aids[:found].copy())
            np.add.at(degrees, (worker.steps.keys[:found] >> 16) + first + 1, 1)
            forbidden.append(np.add(worker.forbidden[: worker.counters[FORBIDDEN]], (first, 0)))
            worker.watched.take()

    def ask(stated: LivenessProperty, goal: Goal) -> Array:
        return _ask(exploration, stated, goal)

    return Graph(
        system=tables.system,
        starts=np.cumsum(degrees),
        targets=np.concatenate(targets),
        labels=np.concatenate(labels),
        levels=np.repeat(np.arange(len(levels), dtype=np.int32), [level.size for level in levels]),
        forbidden=np.concatenate(forbidden),
        actions=tables.actions,
        ask=ask,
    )


def _blocks(exploration: Exploration) -> Iterator[tuple[int, Array]]:
    """Yield the number of the first state of each block, and its rows."""
    start = 0
    for level in exploration.levels:
        for first, block, used in level.blocks():
            yield start + first, block[:used]
        start += level.size


def _ask(exploration: Exploration, stated: LivenessProperty, goal: Goal) -> Array:
    """Ask a goal once for each combination of what the property sees; return where it is reached."""
    processes = len(exploration.system.processes)
    seen = [seen_by(stated, (local,)) for local in exploration.tables.locals]
    by_number = [(), *dict.fromkeys(one for one in seen if one)]
    numbers = {one: number for number, one in enumerate(by_number)}
    number_of = np.array([numbers[one] for one in seen], np.int64)
    is_reached = cache(lambda numbers: goal(tuple(one for n in numbers for one in by_number[n])) is None)
    reached = []
    for _, rows in _blocks(exploration):
        seen_in_row = number_of[rows[:, :processes]]
        # Number the combinations, process by process: to compare numbers is much faster than rows.
        which = np.zeros(len(rows), np.int64)
        for place in range(processes):
            _, which = np.unique(which * len(by_number) + seen_in_row[:, place], return_inverse=True)
        _, examples = np.unique(which, return_index=True)
        answers = [is_reached(combination) for combination in map(tuple, seen_in_row[examples].tolist())]
        reached.append(np.array(answers, bool)[which])
    return np.concatenate(reached)
