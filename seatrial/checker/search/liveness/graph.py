"""The graph of an exhausted space: its states by number, the steps between them, and what bounds forbid."""

from collections.abc import Callable, Sequence
from functools import cache
from typing import Any

import numpy as np
import numpy.typing as npt
from attrs import evolve, frozen
from scipy.sparse import csr_array
from scipy.sparse.csgraph import connected_components

from seatrial.checker.search.budget import (
    Budget,
    LimitReached,
)
from seatrial.checker.search.inspection import seen_by
from seatrial.checker.search.runs import normal_of
from seatrial.checker.search.verdict import Limits, Result, Verdict
from seatrial.core.liveness import Goal, LivenessProperty
from seatrial.core.system import Action, System

Array = npt.NDArray[Any]

Ask = Callable[[LivenessProperty, Goal], Array]
"""Return in which states a goal, or a trigger, of a liveness property returns None (bool)."""

BYTES_PER_TRANSITION = 90
"""The memory that liveness analysis needs, measured with three million transitions."""


@frozen(eq=False)
class Graph:
    """States are numbered in the order of their discovery, breadth first; the initial one is 0.

    `starts` (int64, one more than there are states): the steps from state s are those from ``starts[s]``
    to ``starts[s + 1]``, in the order of the actions. `targets` (int32) is where a step leads, `labels`
    (int32) the number in `actions` of the action that makes it. `levels` (int32) is the length of the
    shortest path to a state. `forbidden` (int64, two columns) are the state and the action of each
    step that would go beyond a bound.
    """

    system: System
    starts: Array
    targets: Array
    labels: Array
    levels: Array
    forbidden: Array
    actions: Sequence[Action]
    ask: Ask

    @property
    def size(self) -> int:
        """How many states there are."""
        return len(self.starts) - 1

    def sources(self) -> Array:
        """Return for each step the state that it starts from (int32)."""
        return np.repeat(np.arange(self.size, dtype=np.int32), np.diff(self.starts))


def components(size: int, sources: Array, targets: Array) -> Array:
    """Return for each of `size` states the number of its strongly connected component (int32)."""
    matrix = csr_array((np.ones(len(sources), np.int8), (sources, targets)), shape=(size, size))
    return np.asarray(connected_components(matrix, directed=True, connection="strong")[1])


def with_graph(result: Result, limits: Limits, build: Callable[[], Graph]) -> tuple[Result, Graph | None]:
    """Build the graph if a search held. If a limit prevents that, the result becomes incomplete."""
    if result.verdict is not Verdict.HOLDS:
        return result, None
    budget = Budget(Limits(memory=limits.memory))
    reason = budget.reached(more_bytes=result.transitions * BYTES_PER_TRANSITION)
    if reason is None:
        try:
            return result, budget.call(build)
        except LimitReached as error:
            reason = str(error)
    return evolve(result, verdict=Verdict.INCOMPLETE, stopped_by=f"{reason}, during liveness analysis"), None


def explore(system: System) -> Graph:
    """Return the graph of a system whose space is finite, by the plain search.

    Under a quotient its states are those that stand for all that are the same.
    """
    normal = normal_of(system)
    worlds = [normal(system.initial())]
    numbers, levels = {worlds[0]: 0}, [0]
    actions: dict[Action, int] = {}
    starts, targets, labels, forbidden = [0], [], [], []
    # The list grows while it is gone through: that is the frontier.
    for number, world in enumerate(worlds):
        # Equal actions are one: fairness counts in how many states an action is enabled.
        for action, after, beyond in dict.fromkeys(system.actions(world)):
            label = actions.setdefault(action, len(actions))
            if beyond:
                forbidden.append((number, label))
                continue
            stands = normal(after)
            target = numbers.setdefault(stands, len(worlds))
            if target == len(worlds):
                worlds.append(stands)
                levels.append(levels[number] + 1)
            targets.append(target)
            labels.append(label)
        starts.append(len(targets))

    def ask(stated: LivenessProperty, goal: Goal) -> Array:
        known = cache(goal)
        return np.array([known(seen_by(stated, world.locals)) is None for world in worlds], bool)

    return Graph(
        system=system,
        starts=np.array(starts, np.int64),
        targets=np.array(targets, np.int32),
        labels=np.array(labels, np.int32),
        levels=np.array(levels, np.int32),
        forbidden=np.array(forbidden, np.int64).reshape(-1, 2),
        actions=list(actions),
        ask=ask,
    )
