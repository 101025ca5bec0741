"""Build a liveness counterexample as a lasso: a stem followed by a loop that repeats forever.

The stem is a shortest path to a fair component. The loop is built greedily, so it may not be the shortest: it
visits the nearest unmet fairness obligation until none is left, then returns to its start. An empty loop
means that the system stops.
"""

from collections.abc import Iterable

import numpy as np

from seatrial.checker.search.compiled.arrays import mask_of
from seatrial.checker.search.compiled.kernels import nearest
from seatrial.checker.search.graph import Array, Graph
from seatrial.checker.search.liveness.fairness import NO_UNIT, Units


def shortest_path(
    graph: Graph, targets: Array, origins: Array, allowed: Array
) -> tuple[int, list[int]] | None:
    """Return the nearest state in the mask `targets` and the transitions to it from state 0, or None.

    The path first reaches one of the states `origins` through any states, and then stays within the mask
    `allowed`.
    """
    found = _path_from(graph, targets, origins, allowed)
    if found is None:
        return None
    state, steps = found
    first = _source(graph, steps[0]) if steps else state
    stem = _path_from(graph, mask_of(graph.size, [first]), np.zeros(1, np.int64), np.ones(graph.size, bool))
    assert stem is not None, "every state was found from the initial one"
    return state, [*stem[1], *steps]


def _path_from(graph: Graph, targets: Array, origins: Array, allowed: Array) -> tuple[int, list[int]] | None:
    """Return the nearest state in `targets` and its path from one of `origins`, within `allowed`.

    Distances include the depth of the origin.
    """
    parent_step = np.full(graph.size, -1, np.int64)
    origins = origins[np.argsort(graph.levels[origins], kind="stable")]
    queue = np.empty((2, graph.size), np.int32)
    found = nearest(
        graph.starts, graph.targets, allowed, origins, graph.levels[origins], targets, parent_step, queue
    )
    if found < 0:
        return None
    steps: list[int] = []
    state = found
    while parent_step[state] >= 0:
        steps.append(int(parent_step[state]))
        state = _source(graph, steps[-1])
    return found, steps[::-1]


def _source(graph: Graph, step: int) -> int:
    """Return the state that a step starts from."""
    return int(np.searchsorted(graph.starts, step, side="right")) - 1


class LoopBuilder:
    """Builds fair loops within the state mask `component`. Arguments are as in `find_fair_components`."""

    def __init__(
        self, graph: Graph, units: Units, component: Array, pruned: Array, visit: Array | None
    ) -> None:
        self.graph, self.units, self.component, self.visit = graph, units, component, visit
        sources = graph.sources()
        leaving = np.flatnonzero(component[sources])
        self.steps = leaving[component[graph.targets[leaving]]]
        self.sources = sources[self.steps]
        self.unit_of_step = units.of_action[graph.labels[self.steps]]
        # The (state, unit) pairs enabled in the component, including those pruned by a bound.
        enabled = np.stack([sources[leaving], units.of_action[graph.labels[leaving]]], axis=1)
        enabled = np.concatenate([enabled, pruned])
        self.enabled = enabled[np.argsort(enabled[:, 0], kind="stable")]

    def build(self, entry: int) -> list[int]:
        """Return the transitions of a fair loop that begins and ends in the state `entry`.

        The list is empty if staying in that state forever is fair.
        """
        current = entry
        states, taken, loop = [entry], set[int](), list[int]()
        while True:
            outstanding = self._outstanding(states, taken)
            if outstanding or self._needs_visit(states):
                segment = self._path_to_obligation(current, outstanding, states)
            elif current != entry:
                found = _path_from(
                    self.graph, mask_of(self.graph.size, [entry]), np.array([current]), self.component
                )
                assert found is not None, "the component is strongly connected"
                segment = found[1]
            else:
                return loop
            loop += segment
            states += self.graph.targets[segment].tolist()
            taken.update(self.units.of_action[self.graph.labels[segment]].tolist())
            current = states[-1]

    def _needs_visit(self, states: list[int]) -> bool:
        return self.visit is not None and not self.visit[states].any()

    def _outstanding(self, states: Iterable[int], taken: set[int]) -> set[int]:
        """Return the units that fairness requires of a loop through `states`, except those already taken."""
        enabled = [self._enabled_in(state) for state in dict.fromkeys(states)]
        strong = {unit for unit in set().union(*enabled) if self.units.strong[unit]}
        return (strong | set.intersection(*enabled)) - taken

    def _enabled_in(self, state: int) -> set[int]:
        first, last = np.searchsorted(self.enabled[:, 0], [state, state + 1])
        return set(self.enabled[first:last, 1].tolist()) - {NO_UNIT}

    def _path_to_obligation(self, current: int, outstanding: set[int], states: list[int]) -> list[int]:
        """Return the transitions of a shortest path from `current` that meets one more obligation.

        The path takes one of the `outstanding` fairness units, reaches a state that disables a weakly fair
        one, or reaches a state in `visit` if the loop's `states` include none yet.
        """
        is_required = np.isin(self.unit_of_step, list(outstanding))
        targets = mask_of(self.graph.size, self.sources[is_required])
        for unit in outstanding:
            if not self.units.strong[unit]:
                is_enabled = mask_of(self.graph.size, self.enabled[self.enabled[:, 1] == unit, 0])
                targets |= self.component & ~is_enabled
        if self.visit is not None and self._needs_visit(states):
            targets |= self.visit & self.component
        found = _path_from(self.graph, targets, np.array([current]), self.component)
        assert found is not None, "a fair component can satisfy every obligation"
        end, segment = found
        required_steps = self.steps[is_required & (self.sources == end)]
        return [*segment, int(required_steps[0])] if len(required_steps) else segment
