"""Build the state graph for liveness checking with the compiled engine.

The search stores states but no edges. Afterwards, the states are indexed by fingerprint and expanded a second
time to record the edges.
"""

from collections.abc import Iterator
from functools import partial

import numpy as np

from seatrial.checker.search.compiled import kernels
from seatrial.checker.search.compiled.arrays import Array, KeyMap
from seatrial.checker.search.compiled.goals import evaluate_goal
from seatrial.checker.search.compiled.kernels.expand import PRUNED
from seatrial.checker.search.compiled.kernels.program import ORDINAL_BITS
from seatrial.checker.search.compiled.search import Exploration
from seatrial.checker.search.compiled.worker import ROWS, Worker
from seatrial.checker.search.graph import Graph, with_graph
from seatrial.checker.search.verdict import Result


def explore_graph(search: Exploration) -> tuple[Result, Graph | None]:
    """Run a search that has no symmetry reduction. Return its result and, for HOLDS, the graph."""
    assert not search.symmetric, "a graph of representatives would make liveness unsound"
    search.keeps_rows = True
    result = search.run()
    build = search.leaves.graph if search.leaves else partial(_build_graph, search)
    return with_graph(result, search.limits, build)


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
        evaluate=partial(evaluate_goal, tables.locals, partial(_local_ids, search)),
    )


def _local_ids(search: Exploration) -> Iterator[Array]:
    return (rows[:, : len(search.system.processes)] for _, rows in _blocks(search))


def _blocks(search: Exploration) -> Iterator[tuple[int, Array]]:
    """Yield each block of visited rows in breadth-first order, as its first state's number and its rows."""
    start = 0
    for level in search.levels:
        for first, block, used in level.blocks():
            yield start + first, block[:used]
        start += level.size
