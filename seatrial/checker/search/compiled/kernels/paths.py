"""Breadth-first shortest paths in a graph in compressed sparse row form."""

from seatrial.checker.jit.dispatch import kernel


@kernel
def nearest(starts, targets, allowed, sources, source_levels, stop, parent_edge, queues):
    """Return the nearest state flagged in `stop`, visiting only `allowed` states, or -1 if there is none.

    Paths start at `sources`, with the ascending initial distances `source_levels`. `parent_edge` must be
    filled with -1; it receives the edge by which each state was reached, or -2 for a source. `queues` is
    int32 scratch space of shape [2, states].
    """
    frontier, following = queues[0], queues[1]
    size = 0
    next_source = 0
    level = 0
    while size > 0 or next_source < sources.shape[0]:
        if size == 0:
            level = source_levels[next_source]
        while next_source < sources.shape[0] and source_levels[next_source] <= level:
            state = sources[next_source]
            next_source += 1
            if allowed[state] and parent_edge[state] == -1:
                parent_edge[state] = -2
                frontier[size] = state
                size += 1
        next_size = 0
        for i in range(size):
            if stop[frontier[i]]:
                return frontier[i]
        for i in range(size):
            state = frontier[i]
            for step in range(starts[state], starts[state + 1]):
                target = targets[step]
                if allowed[target] and parent_edge[target] == -1:
                    parent_edge[target] = step
                    following[next_size] = target
                    next_size += 1
        frontier, following = following, frontier
        size = next_size
        level += 1
    return -1
