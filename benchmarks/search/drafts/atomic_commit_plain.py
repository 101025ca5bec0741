"""The states of atomic_commit.py, counted by a plain breadth-first search. Vote 0 is yes, and 1 is no."""

from itertools import product

from breadth_first import count_states, replaced


def added(counts, vote):
    return replaced(counts, vote, counts[vote] + 1)


def successors(state):
    sent, half_sent, sites = state
    for i, (status, suspects, received) in enumerate(sites):
        failed = replaced(sites, i, ("failed", suspects, received))
        if status in (0, 1):
            yield sent, added(half_sent, status), failed
            if suspects:
                yield sent, half_sent, replaced(sites, i, ("aborted", suspects, received))
            else:
                yield added(sent, status), half_sent, replaced(sites, i, ("sent", suspects, received))
        elif status != "failed":
            yield sent, half_sent, failed
        if status == "sent":
            for vote in (0, 1):
                if received[vote] < sent[vote] + half_sent[vote]:
                    yield sent, half_sent, replaced(sites, i, (status, suspects, added(received, vote)))
            if received[1] or received[0] >= len(sites):
                decision = "aborted" if received[1] else "committed"
                yield sent, half_sent, replaced(sites, i, (decision, suspects, received))


def agrees(state):
    return not {"committed", "aborted"} <= {status for status, _, _ in state[2]}


def search(n=3):
    starts = [(vote, suspects, (0, 0)) for vote in (0, 1) for suspects in (False, True)]
    return count_states([((0, 0), (0, 0), sites) for sites in product(starts, repeat=n)], successors, agrees)
