"""Bounds prune transitions from a search without changing the protocol's behaviour."""

import pytest
from raft_helpers import N1, N2, action_by_prefix, follower, play
from toys import Count, Holder, below, counters

from seatrial.checker.search.reference import search
from seatrial.core.process import Bound, exceeded
from seatrial.core.system import GlobalState
from seatrial.model.raft.group import RaftBounds, raft_group

SMALL = Bound("small", 1, Count, lambda local: local.number)
TINY = Bound("tiny", 0, Count, lambda local: local.number)


def reachable_states(bounds: RaftBounds) -> set[GlobalState]:
    """Return all states that are reachable within the bounds."""
    system = raft_group(bounds)
    visited = {system.initial()}
    frontier = visited
    while frontier:
        steps = {
            (successor, exceeded_bounds)
            for state in frontier
            for _, successor, exceeded_bounds in system.actions(state)
        }
        frontier = {successor for successor, exceeded_bounds in steps if not exceeded_bounds} - visited
        visited = visited | frontier
    return visited


# Single bounds


@pytest.mark.parametrize(("number", "expected"), [(0, False), (1, False), (2, True)])
def test_limit_is_inclusive(number: int, *, expected: bool) -> None:
    assert expected == SMALL.is_exceeded(Count(number))


def test_bound_applies_only_to_its_state_class() -> None:
    assert not TINY.is_exceeded(Holder(has_token=True))
    assert not TINY.is_exceeded(follower(term=9))


def test_exceeded_bounds_are_listed_in_declaration_order() -> None:
    assert exceeded([TINY, SMALL], Count(2)) == ("tiny", "small")
    assert exceeded([SMALL, TINY], Count(2)) == ("small", "tiny")
    assert exceeded([SMALL, TINY], Count(1)) == ("tiny",)
    assert exceeded([SMALL, TINY], Count(0)) == ()


# Bounds in a search


def test_bound_makes_an_infinite_search_finite() -> None:
    result = search(counters(None, None, bounds=[SMALL]), [below(2)])
    assert (result.states, result.transitions, result.depth, result.bounds_reached) == (4, 4, 2, ("small",))


def test_unreached_bound_is_not_reported() -> None:
    assert search(counters(1, bounds=[SMALL]), [below(2)]).bounds_reached == ()


def test_action_that_exceeds_a_bound_is_still_enabled() -> None:
    """A state in which only a bound prevents progress is not a deadlock."""
    system = counters(None, bounds=[TINY])
    ((_, successor, exceeded_bounds),) = system.actions(system.initial())
    assert (GlobalState((Count(1),)), ("tiny",)) == (successor, exceeded_bounds)


# Raft bounds


@pytest.mark.parametrize(
    ("bounds", "path", "last_action", "expected"),
    [
        (RaftBounds(terms=1, in_flight=2), ["n1 times out"], "n1 times out", ("terms", "in-flight")),
        (RaftBounds(terms=1), ["n1 times out"], "n1 times out", ("terms",)),
        (RaftBounds(terms=2, in_flight=2), ["n1 times out"], "n2 times out", ("in-flight",)),
        (RaftBounds(servers=1, entries=0), ["n1 times out"], "a client asks n1", ("entries",)),
        (
            RaftBounds(servers=1, requests=1, crashes=1),
            ["n1 times out", "n1 crashes", "n1 restarts"],
            "n1 crashes",
            ("crashes",),
        ),
        (RaftBounds(losses=1), ["n1 times out", "lost: RequestVote"], "lost: RequestVote", ("losses",)),
        (
            RaftBounds(duplicates=1),
            ["n1 times out", "n2 receives a duplicate"],
            "n3 receives a duplicate",
            ("duplicates",),
        ),
        (
            RaftBounds(cuts=1),
            ["the link between n1 and n2 is cut"],
            "the link between n1 and n3 is cut",
            ("cuts",),
        ),
        (
            RaftBounds(servers=2, copies=2, duplicates=2),
            ["n1 times out", *["n2 receives a duplicate of RequestVote("] * 2],
            "n2 receives RequestVote(",
            ("copies",),
        ),
    ],
    ids=lambda value: "+".join(value) if isinstance(value, tuple) else "",
)
def test_each_raft_bound_is_reported_by_name(
    bounds: RaftBounds, path: list[str], last_action: str, expected: tuple[str, ...]
) -> None:
    system = raft_group(bounds)
    state = play(system, *path)
    result = system.step(state, action_by_prefix(system, state, last_action))
    assert result is not None
    assert expected == result[1]


def test_extra_request_exceeds_only_the_request_bound() -> None:
    system = raft_group(RaftBounds(servers=1, entries=9, requests=2))
    state = play(system, "n1 times out", "a client asks n1 to store v1", "a client asks n1 to store v2")
    assert [
        (str(action), exceeded_bounds)
        for action, _, exceeded_bounds in system.actions(state)
        if action.kind == "request"
    ] == [("a client asks n1 to store v3", ("requests",))]


@pytest.mark.slow
@pytest.mark.parametrize(
    "larger",
    [
        {"terms": 2},
        {"entries": 2, "requests": 2},
        {"crashes": 1},
        {"losses": 1},
        {"duplicates": 1},
        {"cuts": 1},
        {"in_flight": 2},
    ],
    ids=str,
)
def test_relaxing_a_bound_gives_a_strict_superset_of_states(larger: dict[str, int]) -> None:
    bounds = {"servers": 2, "terms": 1, "entries": 1, "requests": 1, "in_flight": 1}
    assert reachable_states(RaftBounds(**bounds)) < reachable_states(RaftBounds(**bounds | larger))


def test_network_is_a_bag_unless_copies_is_one() -> None:
    is_bag = {copies: raft_group(RaftBounds(copies=copies)).network.bag for copies in (1, 2, None)}
    assert is_bag == {1: False, 2: True, None: True}


@pytest.mark.parametrize(
    "bounds",
    [
        *({"servers": 0}, {"servers": 8}, {"terms": -1}, {"entries": -1}, {"batch": 0}, {"down": -1}),
        *({"requests": -1}, {"crashes": -1}, {"losses": -1}, {"duplicates": -1}, {"cuts": -1}),
        *({"in_flight": 0}, {"copies": 0}, {"servers": 3, "down": 4}),
    ],
    ids=str,
)
def test_invalid_bounds_are_rejected(bounds: dict[str, int]) -> None:
    with pytest.raises(ValueError, match=r"must be [<>]="):
        RaftBounds(**bounds)


def test_initial_server_state_does_not_depend_on_group_size() -> None:
    (single, *_), (first, second, *_) = (raft_group(RaftBounds(servers=n)).initial_locals for n in (1, 2))
    assert (single, N1, N2) == (first, first.id, second.id)
