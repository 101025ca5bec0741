"""The states of yoyo.py, counted by a plain breadth-first search: 26,731 for five nodes."""

from collections import namedtuple
from itertools import combinations, product

from breadth_first import count_states

Node = namedtuple("Node", "active phase incoming outgoing offers answers")
NONE = frozenset()


def graphs(size):
    pairs = list(combinations(range(size), 2))
    for chosen in product([False, True], repeat=len(pairs)):
        edges = [edge for edge, has in zip(pairs, chosen) if has]
        reached = {0}
        for _ in range(size):
            for a, b in edges:
                if a in reached or b in reached:
                    reached.update((a, b))
        if len(reached) == size:
            yield tuple(
                Node(
                    True,
                    "down",
                    frozenset(a for a, b in edges if b == n),
                    frozenset(b for a, b in edges if a == n),
                    NONE,
                    NONE,
                )
                for n in range(size)
            )


def successors(state):
    for n, node in enumerate(state):
        if not node.active or not (node.incoming or node.outgoing):
            continue
        if node.phase == "down":
            if node.incoming and {sender for sender, _ in node.offers} != node.incoming:
                continue
            value = min(value for _, value in node.offers) if node.incoming else n
            new = list(state)
            for m in node.outgoing:
                new[m] = new[m]._replace(offers=new[m].offers | {(n, value)})
            new[n] = node._replace(phase="up")
            yield tuple(new)
        elif {sender for sender, _, _ in node.answers} == node.outgoing:
            refused = frozenset(sender for sender, yes, _ in node.answers if not yes)
            pruned = frozenset(sender for sender, _, prune in node.answers if prune)
            lone_sink = not node.outgoing and len(node.incoming) == 1
            offers = {offer for offer in node.offers if offer[0] in node.incoming}
            senders = {}
            for sender, value in offers:
                senders.setdefault(value, []).append(sender)
            winner = min(senders) if senders and not refused else None
            for kept in product(*senders.values()):
                keep = dict(zip(senders, kept))
                new = list(state)
                for sender, value in offers:
                    answer = n, value == winner, sender != keep[value] or lone_sink
                    new[sender] = new[sender]._replace(answers=new[sender].answers | {answer})
                incoming = refused - pruned | {s for v, s in keep.items() if v == winner and not lone_sink}
                outgoing = node.outgoing - refused - pruned | {s for v, s in keep.items() if v != winner}
                new[n] = Node(not lone_sink, "down", incoming, outgoing, node.offers - offers, NONE)
                yield tuple(new)


def is_valid(state):
    for n, node in enumerate(state):
        senders = [sender for sender, _ in node.offers]
        if len(set(senders)) < len(senders) or not all(n in state[m].outgoing for m in senders):
            return False
    return state[0].active


def search(size=5):
    return count_states(graphs(size), successors, is_valid)


if __name__ == "__main__":
    print(search())
