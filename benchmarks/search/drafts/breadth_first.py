"""The plain search with which the drafts are compared."""

from collections import deque


def count_states(initial, successors, is_valid):
    """Return the number of reachable states. Raises AssertionError if one is not valid."""
    seen = set(initial)
    queue = deque(seen)
    while queue:
        state = queue.popleft()
        assert is_valid(state)
        for following in successors(state):
            if following not in seen:
                seen.add(following)
                queue.append(following)
    return len(seen)


def replaced(items, index, value):
    """Return a tuple with one item replaced."""
    return (*items[:index], value, *items[index + 1 :])
