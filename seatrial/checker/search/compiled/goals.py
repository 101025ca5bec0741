"""Evaluate the goal of a liveness property in all states of a graph."""

from collections.abc import Callable, Iterable, Sequence
from functools import cache, partial

import numpy as np

from seatrial.checker.search.compiled.arrays import Array
from seatrial.checker.search.compiled.footprints import FootprintMemo
from seatrial.checker.search.inspection import goal_argument
from seatrial.core.liveness import Goal, LivenessProperty
from seatrial.core.process import Local


def evaluate_goal(
    local_states: Sequence[Local], blocks: Callable[[], Iterable[Array]], prop: LivenessProperty, goal: Goal
) -> Array:
    """Return a mask of the states that satisfy a goal, evaluating it once per combination of projections.

    `blocks` returns the states in order, as rows of indexes into `local_states`.
    """
    if prop.footprints:
        memo = FootprintMemo(prop.footprints, local_states, repeats_true=False)

        def holds(rows: Array, index: int) -> bool:
            return (
                goal(goal_argument(prop, tuple(map(local_states.__getitem__, rows[index].tolist())))) is None
            )

        return np.concatenate([memo.results(rows, partial(holds, rows)) for rows in blocks()])
    projections = [goal_argument(prop, (local,)) for local in local_states]
    distinct = [(), *dict.fromkeys(filter(None, projections))]
    ids = {projection: index for index, projection in enumerate(distinct)}
    id_by_local = np.array([ids[projection] for projection in projections], np.int64)
    is_reached = cache(lambda key: goal(tuple(value for index in key for value in distinct[index])) is None)
    reached = []
    for rows in blocks():
        projected = id_by_local[rows]
        # Group the rows one column at a time: `np.unique` is much faster on integers than on rows.
        groups = np.zeros(len(rows), np.int64)
        for process in range(rows.shape[1]):
            _, groups = np.unique(groups * len(distinct) + projected[:, process], return_inverse=True)
        _, examples = np.unique(groups, return_index=True)
        results = [is_reached(combination) for combination in map(tuple, projected[examples].tolist())]
        reached.append(np.array(results, bool)[groups])
    return np.concatenate(reached)
