"""The states of chord.py, counted by a plain breadth-first search."""

from breadth_first import count_states, replaced


def between(a, b, c):
    return a < b < c if a < c else b > a or b < c


def cycle(successor):
    nodes = [0]
    while successor[nodes[-1]] not in nodes:
        nodes.append(successor[nodes[-1]])
    return nodes


def successors(state):
    successor, predecessor, notice = state
    for node, following in enumerate(successor):
        if following is None:
            for member in cycle(successor):
                if between(member, node, successor[member]):
                    yield replaced(successor, node, successor[member]), predecessor, notice
        elif notice is None:
            candidate = predecessor[following]
            best = candidate if candidate is not None and between(node, candidate, following) else following
            yield replaced(successor, node, best), predecessor, (node, best)
    if notice is not None:
        sender, node = notice
        is_closer = predecessor[node] is None or between(predecessor[node], sender, node)
        yield successor, replaced(predecessor, node, sender) if is_closer else predecessor, None


def is_valid(state):
    successor = state[0]
    nodes = cycle(successor)
    for first in successor:
        node = first
        if node is not None:
            for _ in successor[1:]:
                node = successor[node]
            if node not in nodes:
                return False
    return nodes == sorted(nodes) and successor[nodes[-1]] == 0


def search(size=6):
    return count_states([((0, *[None] * (size - 1)), (None,) * size, None)], successors, is_valid)


if __name__ == "__main__":
    print(search())
