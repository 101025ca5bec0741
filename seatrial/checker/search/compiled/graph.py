"""Build the state graph for liveness checking with the compiled engine.

The search stores states but no edges. Afterwards, the states are indexed by fingerprint and expanded a second
time to record the edges.
"""

from collections.abc import Iterator, Sequence
from functools import cache, partial

import numpy as np

from seatrial.checker.search.compiled import kernels
from seatrial.checker.search.compiled.arrays import Array, KeyMap
from seatrial.checker.search.compiled.footprints import FootprintMemo
from seatrial.checker.search.compiled.kernels.expand import PRUNED
from seatrial.checker.search.compiled.kernels.program import ORDINAL_BITS
from seatrial.checker.search.compiled.search import Exploration
from seatrial.checker.search.compiled.store.memory import StateStore
from seatrial.checker.search.compiled.worker import ROWS, Worker
from seatrial.checker.search.graph import Graph, with_graph
from seatrial.checker.search.inspection import goal_argument
from seatrial.checker.search.verdict import Limits, ProgressCallback, Result
from seatrial.core.liveness import Goal, LivenessProperty
from seatrial.core.property import Property
from seatrial.core.system import System


def explore_graph(
    system: System,
    properties: Sequence[Property],
    limits: Limits,
    on_progress: ProgressCallback,
    *,
    workers: int = 1,
    store: StateStore | None = None,
) -> tuple[Result, Graph | None]:
    """Run a search. Return its result, and the graph if it completed without a violation."""
    search = Exploration(system, properties, limits, on_progress, None, False, workers, store)  # noqa: FBT003  # not symmetric
    search.keeps_rows = True
    return with_graph(search.run(), limits, partial(_build_graph, search))


def _build_graph(search: Exploration) -> Graph:
    tables, levels = search.tables, search.levels
    size = sum(level.size for level in levels)
    indices = KeyMap(np.int32)
    indices.reserve(size)
    for first, rows in _blocks(search):
        indices.put(tables.fingerprint_rows(rows)[0], np.arange(first, first + len(rows), dtype=np.int32))

    degrees = np.zeros(size + 1, np.int64)
    targets, labels, pruned = [], [], []
    worker = Worker(len(tables.system.processes), len(tables.views))
    worker.record_all_steps()
    for first, rows in _blocks(search):
        for begin in range(0, len(rows), ROWS):
            worker.expand_again(tables.program, rows, begin, min(len(rows), begin + ROWS))
            found = worker.found
            targets.append(np.empty(found, np.int32))
            kernels.get_values(indices.keys, indices.values, worker.steps.fingerprints, found, targets[-1])
            labels.append(worker.steps.action_ids[:found].copy())
            np.add.at(degrees, (worker.steps.keys[:found] >> ORDINAL_BITS) + first + 1, 1)
            pruned.append(np.add(worker.pruned[: worker.counters[PRUNED]], (first, 0)))
            worker.watched.drain()

    return Graph(
        system=tables.system,
        starts=np.cumsum(degrees),
        targets=np.concatenate(targets),
        labels=np.concatenate(labels),
        levels=np.repeat(np.arange(len(levels), dtype=np.int32), [level.size for level in levels]),
        pruned=np.concatenate(pruned),
        actions=tables.actions,
        evaluate=partial(_evaluate_goal, search),
    )


def _blocks(search: Exploration) -> Iterator[tuple[int, Array]]:
    """Yield the index of each block's first state, and its rows."""
    start = 0
    for level in search.levels:
        for first, block, used in level.blocks():
            yield start + first, block[:used]
        start += level.size


def _evaluate_goal(search: Exploration, prop: LivenessProperty, goal: Goal) -> Array:
    """Return a mask of the states that satisfy a goal, evaluating it once per combination of projections."""
    processes = len(search.system.processes)
    if prop.footprints:
        local_states = search.tables.locals
        memo = FootprintMemo(prop.footprints, local_states, repeats_true=False)

        def holds(rows: Array, index: int) -> bool:
            return (
                goal(goal_argument(prop, tuple(map(local_states.__getitem__, rows[index].tolist())))) is None
            )

        blocks = (rows[:, :processes] for _, rows in _blocks(search))
        return np.concatenate([memo.results(rows, partial(holds, rows)) for rows in blocks])
    projections = [goal_argument(prop, (local,)) for local in search.tables.locals]
    distinct = [(), *dict.fromkeys(filter(None, projections))]
    ids = {projection: index for index, projection in enumerate(distinct)}
    id_by_local = np.array([ids[projection] for projection in projections], np.int64)
    is_reached = cache(lambda key: goal(tuple(value for index in key for value in distinct[index])) is None)
    reached = []
    for _, rows in _blocks(search):
        projected = id_by_local[rows[:, :processes]]
        # Group the rows one column at a time: `np.unique` is much faster on integers than on rows.
        groups = np.zeros(len(rows), np.int64)
        for process in range(processes):
            _, groups = np.unique(groups * len(distinct) + projected[:, process], return_inverse=True)
        _, examples = np.unique(groups, return_index=True)
        results = [is_reached(combination) for combination in map(tuple, projected[examples].tolist())]
        reached.append(np.array(results, bool)[groups])
    return np.concatenate(reached)
