"""Enumerate the steps of a small system, without checking any property."""

from collections import deque
from collections.abc import Iterator

from seatrial.core.system import Action, GlobalState, System


def reachable_steps(system: System) -> Iterator[tuple[GlobalState, Action, GlobalState]]:
    """Yield (state, action, successor) for every reachable transition within the bounds, breadth first."""
    visited = {system.initial()}
    queue = deque(visited)
    while queue:
        state = queue.popleft()
        for action, successor, exceeded_bounds in system.actions(state):
            if exceeded_bounds:
                continue
            yield state, action, successor
            if successor not in visited:
                visited.add(successor)
                queue.append(successor)
