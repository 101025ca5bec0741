"""Shortest paths in a graph, breadth first, in machine code."""

from seatrial.checker.search.compiled.kernels.dispatch import kernel


@kernel
def nearest(starts, targets, allowed, begin, begin_levels, stop, came_by, room):
    """Return the first state with `stop` on a shortest path within `allowed`, or -1.

    The paths begin in the states `begin`, which are in the order of their `begin_levels`: so long is the
    path to them already. Writes into `came_by` the number of the step by which each state was reached, -2
    where a path begins; it must be -1 everywhere before. `room` is for two numbers a state (int32).
    """
    frontier, following = room[0], room[1]
    size = 0
    beginning = 0
    level = 0
    while size > 0 or beginning < begin.shape[0]:
        if size == 0:
            level = begin_levels[beginning]
        while beginning < begin.shape[0] and begin_levels[beginning] <= level:
            state = begin[beginning]
            beginning += 1
            if allowed[state] and came_by[state] == -1:
                came_by[state] = -2
                frontier[size] = state
                size += 1
        more = 0
        for i in range(size):
            if stop[frontier[i]]:
                return frontier[i]
        for i in range(size):
            state = frontier[i]
            for step in range(starts[state], starts[state + 1]):
                target = targets[step]
                if allowed[target] and came_by[target] == -1:
                    came_by[target] = step
                    following[more] = target
                    more += 1
        frontier, following = following, frontier
        size = more
        level += 1
    return -1
