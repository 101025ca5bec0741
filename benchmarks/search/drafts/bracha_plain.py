"""The states of bracha.py, counted by a plain breadth-first search."""

from collections import Counter
from itertools import product

from breadth_first import count_states, replaced

FAULTY = -1
VALUES = ["x", "y"]


def supported(inbox, wanted, threshold):
    counts = Counter(value for kind, _, value in inbox if kind == wanted)
    return [value for value, count in counts.items() if count >= threshold]


def successors(state):
    lies, inboxes, delivered = state
    for node, inbox in enumerate(inboxes):
        sent = [kind for kind, sender, _ in inbox if sender == node]
        ready = supported(inbox, "echo", 3) + supported(inbox, "ready", 2)
        for kind, values in (("echo", VALUES), ("ready", ready)):
            if kind not in sent:
                for value in values:
                    yield lies, tuple(other | {(kind, node, value)} for other in inboxes), delivered
        if delivered[node] is None:
            for value in supported(inbox, "ready", 3):
                yield lies, inboxes, replaced(delivered, node, value)
        if lies:
            for message in product(["echo", "ready"], [FAULTY], VALUES):
                if message not in inbox:
                    yield lies - 1, replaced(inboxes, node, inbox | {message}), delivered


def search(lies=3):
    first = lies, (frozenset(),) * 3, (None,) * 3
    return count_states([first], successors, lambda state: len(set(state[2]) - {None}) <= 1)


if __name__ == "__main__":
    print(search())
