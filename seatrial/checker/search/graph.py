"""The complete state graph of a system, as arrays for liveness checking."""

from collections.abc import Callable, Sequence
from functools import cache
from itertools import islice
from typing import Any

import numpy as np
import numpy.typing as npt
from attrs import Factory, evolve, frozen

from seatrial.checker.search.budget import Budget, LimitReached
from seatrial.checker.search.inspection import goal_argument
from seatrial.checker.search.runs import normalizer
from seatrial.checker.search.verdict import Limits, Result, Verdict
from seatrial.core.fast_paths import FAST_PATHS
from seatrial.core.liveness import Goal, LivenessProperty
from seatrial.core.system import Action, Stutter, System

Array = npt.NDArray[Any]

GoalEvaluator = Callable[[LivenessProperty, Goal], Array]
"""Returns a mask of the states in which a liveness property's goal or trigger returns None."""

BYTES_PER_TRANSITION = 90
"""The memory that liveness analysis needs, measured with three million transitions."""


@frozen(eq=False)
class Graph:
    """A state graph in compressed sparse row form. States are numbered breadth first from 0.

    Attributes:
        starts: The transitions of state s are ``starts[s]:starts[s + 1]``, in action order (int64).
        targets: The target state of each transition (int32).
        labels: The action of each transition, as an index into `actions` (int32).
        levels: The distance of each state from the initial state (int32).
        pruned: A (state, label) row for each transition pruned by a bound (int64).
        evaluate: Returns the mask of the states in which a goal or trigger returns None.
        stuttering: The states in which each `Stutter` is possible, once one property has needed them.
        has_fast_paths: Whether the model used its fast paths for the search, and so does for the goals.
        merged_starts: The number of transitions from state 0 whose label stands for any initial state.
    """

    system: System
    starts: Array
    targets: Array
    labels: Array
    levels: Array
    pruned: Array
    actions: Sequence[Action]
    evaluate: GoalEvaluator
    stuttering: dict[Stutter, Array] = Factory(dict)
    has_fast_paths: bool = Factory(FAST_PATHS.get)
    merged_starts: int = 0

    @property
    def size(self) -> int:
        """The number of states."""
        return len(self.starts) - 1

    def action_of(self, transition: int) -> Action:
        if transition < self.merged_starts:
            return next(islice(self.system.actions(self.system.initial()), transition, None))[0]
        action: Action = self.actions[self.labels[transition]]
        return action

    def sources(self) -> Array:
        """Return the source state of each transition (int32)."""
        return np.repeat(np.arange(self.size, dtype=np.int32), np.diff(self.starts))


def with_graph(result: Result, limits: Limits, build: Callable[[], Graph]) -> tuple[Result, Graph | None]:
    """Return a search's result, with the graph from `build` if the verdict is HOLDS, or else with None.

    If the time or memory limit prevents building the graph, the returned result is INCOMPLETE.
    """
    if result.verdict is not Verdict.HOLDS:
        return result, None
    budget = Budget(Limits(memory=limits.memory))
    reason = budget.reached(more_bytes=result.transitions * BYTES_PER_TRANSITION)
    if reason is None:
        try:
            return result, budget.call(build)
        except LimitReached as error:
            reason = error.stop
    return evolve(result, verdict=Verdict.INCOMPLETE, stop=reason.during_liveness_analysis()), None


def explore(system: System) -> Graph:
    """Build the graph of a finite system in plain Python. With a quotient, states are representatives."""
    normalize = normalizer(system)
    states = [normalize(system.initial())]
    indices, levels = {states[0]: 0}, [0]
    actions: dict[Action, int] = {}
    starts, targets, labels, pruned = [0], [], [], []
    # The list doubles as the queue: it grows during iteration.
    for index, state in enumerate(states):
        # Deduplicate equal actions, because fairness counts the states in which an action is enabled.
        for action, after, exceeded_bounds in dict.fromkeys(system.actions(state)):
            label = actions.setdefault(action, len(actions))
            if exceeded_bounds:
                pruned.append((index, label))
                continue
            successor = normalize(after)
            target = indices.setdefault(successor, len(states))
            if target == len(states):
                states.append(successor)
                levels.append(levels[index] + 1)
            targets.append(target)
            labels.append(label)
        starts.append(len(targets))

    def evaluate(prop: LivenessProperty, goal: Goal) -> Array:
        cached_goal = cache(goal)
        return np.array([cached_goal(goal_argument(prop, state.locals)) is None for state in states], bool)

    return Graph(
        system=system,
        starts=np.array(starts, np.int64),
        targets=np.array(targets, np.int32),
        labels=np.array(labels, np.int32),
        levels=np.array(levels, np.int32),
        pruned=np.array(pruned, np.int64).reshape(-1, 2),
        actions=list(actions),
        evaluate=evaluate,
    )
