"""Check quorum arithmetic against brute-force enumeration."""

from itertools import combinations

import pytest
from raft_helpers import make_server_ids

from seatrial.model.raft.quorum import VoteResult, is_quorum, majority, tolerated
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Progress

each_size = pytest.mark.parametrize("members", range(1, 8))


def subsets(members: int) -> list[frozenset[int]]:
    """Return all subsets of ``range(members)``."""
    everyone = range(members)
    return [frozenset(subset) for size in range(members + 1) for subset in combinations(everyone, size)]


def outnumbers_the_rest(subset: frozenset[int], members: int) -> bool:
    """Define a majority independently of the implementation."""
    return len(subset) > len(frozenset(range(members)) - subset)


@each_size
def test_quorum_is_any_subset_that_outnumbers_the_rest(members: int) -> None:
    for subset in subsets(members):
        assert outnumbers_the_rest(subset, members) == is_quorum(len(subset), members)


@each_size
def test_majority_is_the_smallest_quorum_size(members: int) -> None:
    smallest = min(len(subset) for subset in subsets(members) if outnumbers_the_rest(subset, members))
    assert smallest == majority(members)


@each_size
def test_quorums_intersect(members: int) -> None:
    """Any two quorums intersect, but sets with one member fewer than a majority need not."""
    quorums = [subset for subset in subsets(members) if is_quorum(len(subset), members)]
    smaller = [subset for subset in subsets(members) if len(subset) == majority(members) - 1]
    assert all(a & b for a in quorums for b in quorums)
    assert any(not a & b for a in smaller for b in smaller)


@each_size
def test_tolerated_is_the_most_failures_that_leave_a_quorum(members: int) -> None:
    has_quorum = {
        size: {is_quorum(members - len(down), members) for down in subsets(members) if len(down) == size}
        for size in range(members + 1)
    }
    assert has_quorum[tolerated(members)] == {True}
    assert has_quorum[tolerated(members) + 1] == {False}


@each_size
def test_vote_result(members: int) -> None:
    """An election is won once a majority grants, lost once no majority can, and pending otherwise."""
    group = make_server_ids(members)
    rules = Raft(group)
    for granted in subsets(members):
        for refused in subsets(members):
            if granted & refused:
                continue
            silent = frozenset(range(members)) - granted - refused
            if outnumbers_the_rest(granted, members):
                expected = VoteResult.WON
            elif outnumbers_the_rest(granted | silent, members):
                expected = VoteResult.PENDING
            else:
                expected = VoteResult.LOST
            votes = (frozenset(group[number] for number in subset) for subset in (granted, refused))
            assert expected == rules.vote_result(*votes)


@each_size
def test_entry_is_replicated_once_a_majority_has_it(members: int) -> None:
    group = make_server_ids(members)
    rules = Raft(group)
    leader, *peers = group
    for matching in range(members):
        progress = [Progress(peer, 4, 3 if index < matching else 2) for index, peer in enumerate(peers)]
        holders = rules.replicas(3, leader, progress)
        assert holders == frozenset(group[: matching + 1])
        assert outnumbers_the_rest(frozenset(range(matching + 1)), members) == rules.is_replicated(holders)
