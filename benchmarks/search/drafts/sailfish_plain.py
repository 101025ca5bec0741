"""The states of sailfish.py, counted by a plain breadth-first search: 109,604 for five rounds."""

from functools import partial
from itertools import combinations

from breadth_first import count_states

NODES = ["n1", "n2", "n3"]
BYZANTINE = "n1"
CORRECT = ["n2", "n3"]
QUORUMS = [{"n1", "n3"}, {"n2", "n3"}, {"n1", "n2", "n3"}]
GENESIS = ("", 0)
GST = 3


def leader_block(r):
    return (NODES[(r - 1) % 3], r) if r > 0 else GENESIS


def authors(blocks):
    return {node for node, _ in blocks}


def subsets(items):
    result = []
    for size in range(len(items) + 1):
        result += [set(subset) for subset in combinations(items, size)]
    return result


def history(edges, block):
    found = {block}
    stack = [block]
    while stack:
        current = stack.pop()
        for child, parent in edges:
            if child == current and parent not in found:
                found.add(parent)
                stack.append(parent)
    return found


def linearize(edges, block):
    if block == GENESIS:
        return []
    past = history(edges, block)
    earlier = [b for b in past if b == leader_block(b[1]) and b != block]
    previous = max(earlier, key=lambda b: b[1])
    rest = past - history(edges, previous) - {block}
    return linearize(edges, previous) + sorted(rest, key=lambda b: (b[1], b[0])) + [block]


def successors(state, rounds):
    blocks, edges, at, logs = state

    def of_round(r):
        return [block for block in blocks if block[1] == r]

    def added(block, parents):
        return blocks | {block}, edges | {(block, parent) for parent in parents}

    def ignoring_the_leader(r, among):
        return authors(block for block in among if (block, leader_block(r - 1)) not in edges)

    for i, node in enumerate(CORRECT):
        if at[i] == 0:
            yield *added((node, 1), [GENESIS]), (*at[:i], 1, *at[i + 1 :]), logs
            continue
        for r in range(at[i] + 1, rounds + 1):
            for parents in subsets(of_round(r - 1)):
                if authors(parents) not in QUORUMS or (r >= GST and not set(CORRECT) <= authors(parents)):
                    continue
                if leader_block(r - 1) in parents:
                    linked = (leader_block(r - 1), leader_block(r - 2)) in edges
                    if not linked and ignoring_the_leader(r - 1, parents) not in QUORUMS:
                        continue
                elif (
                    leader_block(r) == (node, r)
                    and ignoring_the_leader(r, of_round(r)) | {node} not in QUORUMS
                ):
                    continue
                new_blocks, new_edges = added((node, r), parents)
                log = logs[i]
                if r > 2 and authors(b for b in parents if (b, leader_block(r - 2)) in edges) in QUORUMS:
                    log = tuple(linearize(new_edges, leader_block(r - 2)))
                yield new_blocks, new_edges, (*at[:i], r, *at[i + 1 :]), (*logs[:i], log, *logs[i + 1 :])
    for r in range(1, rounds + 1):
        if (BYZANTINE, r) not in blocks:
            candidates = subsets(of_round(r - 1)) if r > 1 else [{GENESIS}]
            for parents in candidates:
                if r == 1 or authors(parents) in QUORUMS:
                    yield *added((BYZANTINE, r), parents), at, logs


def is_valid(state, rounds):
    blocks, edges, at, logs = state
    for child, parent in edges:
        if child not in blocks or parent not in blocks or parent[1] != child[1] - 1:
            return False
    for r in range(GST, rounds + 1):
        for reached, log in zip(at, logs):
            if leader_block(r)[0] != BYZANTINE and reached >= r + 2 and leader_block(r) not in log:
                return False
    return all(a == b for a, b in zip(*logs))


def search(rounds=5):
    start = frozenset({GENESIS}), frozenset(), (0, 0), ((), ())
    return count_states([start], partial(successors, rounds=rounds), partial(is_valid, rounds=rounds))


if __name__ == "__main__":
    print(search())
