"""The states of fast_paxos.py, counted by a plain breadth-first search. Odd ballots are fast."""

from collections import namedtuple
from itertools import combinations

from breadth_first import count_states, replaced

State = namedtuple("State", "proposals votes accepted recovered decision")
QUORUMS = list(combinations(range(4), 3))


def casts(s, values):
    for ballot, proposed in s.proposals:
        for replica, (latest, held) in enumerate(s.accepted):
            if latest > ballot or (proposed == "any" and any(v[:2] == (ballot, replica) for v in s.votes)):
                continue
            for value in [proposed] if proposed != "any" else [held] if held else values:
                accepted = replaced(s.accepted, replica, (ballot, value))
                yield s._replace(accepted=accepted, votes=s.votes | {(ballot, replica, value)})


def successors(s, values, ballots):
    yield from casts(s, values)
    used = {ballot for ballot, _ in s.proposals}
    for ballot in range(ballots + 1):
        if ballot % 2:
            yield s._replace(proposals=s.proposals | {(ballot, "any")})
        for quorum in QUORUMS:
            cast = [value for b, replica, value in s.votes if b == ballot and replica in quorum]
            if len(cast) < len(quorum):
                continue
            if len(set(cast)) == 1:
                yield s._replace(decision=cast[0])
                continue
            for value in [value for value in cast if cast.count(value) > 1] or cast:
                for later in range(ballot + 1, ballots + 1, 2):
                    if later not in used and s.recovered in (None, value):
                        yield s._replace(recovered=value, proposals=s.proposals | {(later, value)})


def is_valid(s):
    return s.decision is None or any(ballot % 2 and value == s.decision for ballot, _, value in s.votes)


def search(values=4, ballots=2):
    start = State(frozenset(), frozenset(), ((0, None),) * 4, None, None)
    return count_states([start], lambda s: successors(s, range(1, values + 1), ballots), is_valid)
