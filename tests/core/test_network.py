"""The network: set and bag semantics, limits, and the canonical order of messages."""

import subprocess
import sys
from itertools import combinations, permutations
from pathlib import Path

import pytest
from hypothesis import given
from hypothesis import strategies as st
from raft_helpers import N1, N2, N3, entry, leader

from seatrial.checker.search.reference import search
from seatrial.core.network import Network, order_of
from seatrial.core.process import Message
from seatrial.core.property import Shape, sometimes
from seatrial.model.raft.group import RaftBounds, raft_group
from seatrial.model.raft.messages import AppendEntries, RequestVote, RequestVoteResponse
from seatrial.model.raft.state import Role

SET, BAG = Network(), Network(bag=True)
A = Message(N1, N2, RequestVote(1, 0, 0))
B = Message(N1, N3, RequestVote(1, 0, 0))
C = Message(N2, N1, RequestVoteResponse(1, vote_granted=True))

messages = st.lists(st.sampled_from([A, B, C]), max_size=6)


# Set and bag


def test_set_ignores_a_message_already_in_flight() -> None:
    assert SET.after((A,), None, (A,)) == (A,)


def test_bag_counts_copies() -> None:
    assert BAG.after((A,), None, (A,)) == (A, A)


@pytest.mark.parametrize("network", [SET, BAG])
def test_delivery_removes_one_copy(network: Network) -> None:
    assert network.after((A, B), A, ()) == (B,)
    assert BAG.after((A, A), A, ()) == (A,)


def test_removal_happens_before_sending() -> None:
    """A reply that equals the delivered message stays in flight."""
    assert SET.after((A,), A, (A,)) == (A,)


def test_removing_an_absent_message_raises() -> None:
    with pytest.raises(ValueError, match="not in list"):
        SET.after((A,), B, ())


@given(messages)
def test_set_is_sorted_and_deduplicated(sent: list[Message]) -> None:
    assert sorted(set(sent), key=order_of) == list(SET.after((), None, tuple(sent)))


@given(messages)
def test_bag_is_sorted_and_keeps_duplicates(sent: list[Message]) -> None:
    assert sorted(sent, key=order_of) == list(BAG.after((), None, tuple(sent)))


# Limits


def test_unlimited_network_exceeds_no_bound() -> None:
    assert BAG.exceeded((A,) * 50) == ()


def test_capacity_counts_copies() -> None:
    assert Network(bag=True, capacity=2).exceeded((A, A)) == ()
    assert Network(bag=True, capacity=2).exceeded((A, A, B)) == ("in-flight",)
    assert Network(capacity=1).exceeded((A, B)) == ("in-flight",)


def test_copy_limit_applies_per_message() -> None:
    assert Network(bag=True, copies=2).exceeded((A, A, B, B, C)) == ()
    assert Network(bag=True, copies=2).exceeded((A, B, B, B)) == ("copies",)


def test_both_exceeded_limits_are_reported() -> None:
    assert Network(bag=True, capacity=1, copies=1).exceeded((A, A)) == ("in-flight", "copies")


def test_zero_capacity_is_not_unlimited() -> None:
    assert Network(capacity=0).exceeded((A,)) == ("in-flight",)


@pytest.mark.parametrize("limits", [{"capacity": -1}, {"copies": 0}])
def test_invalid_limits_are_rejected(limits: dict[str, int]) -> None:
    with pytest.raises(ValueError, match="must be >="):
        Network(bag=True, **limits)


# Order


VALUES = [
    *(None, 0, 1, 2, -1, "", "a", "b", N1, N2, Role.LEADER, Role.CANDIDATE),
    *((), (1,), (1, 2), (2,), ("a",), ((),), (None,), (N1, 2)),
    *(frozenset(), frozenset({1}), frozenset({1, 2}), frozenset({N1, N2}), frozenset({(1,), ()})),
    *(entry(1, 1), entry(1, 2), entry(2, 1), A, B, C, leader(), leader(term=2), leader(log=[1])),
    *(AppendEntries(1, 0, 0, (), 0), AppendEntries(1, 0, 0, (entry(1, 1),), 0)),
]


def test_order_is_total() -> None:
    for a, b in combinations(VALUES, 2):
        assert (order_of(a) < order_of(b)) != (order_of(b) < order_of(a)), f"{a!r} and {b!r}"


def test_sorting_does_not_depend_on_input_order() -> None:
    expected = sorted(VALUES, key=order_of)
    for start in range(len(VALUES)):
        assert expected == sorted([*VALUES[start:], *VALUES[:start]], key=order_of)


def test_messages_are_ordered_by_source_destination_and_payload() -> None:
    for permutation in permutations([C, B, A]):
        assert sorted(permutation, key=order_of) == [A, B, C]


def test_numbers_are_ordered_numerically() -> None:
    nine, ten = RequestVote(9, 0, 0), RequestVote(10, 0, 0)
    assert [nine, ten] == sorted([ten, nine], key=order_of)


@pytest.mark.slow
def test_reachable_messages_have_distinct_sort_keys() -> None:
    seen = set()

    @sometimes(Shape.MESSAGE, object)
    def collect(message: Message) -> None:
        seen.add(message)

    search(raft_group(RaftBounds(servers=2, requests=1)), [collect])
    assert len(seen) > 30
    assert len(seen) == len({order_of(message) for message in seen})


SORT = """
from seatrial.core.network import order_of
from test_network import VALUES
print([VALUES.index(value) for value in sorted(set(VALUES), key=order_of)])
"""


@pytest.mark.slow
def test_order_does_not_depend_on_the_hash_seed() -> None:
    here = Path(__file__).parent
    directories = [str(here), str(here.parent / "support")]
    outputs = {
        subprocess.run(
            [sys.executable, "-c", f"import sys; sys.path += {directories!r}{SORT}"],
            env={"PYTHONHASHSEED": seed, "PYTHONPATH": ""},
            cwd=here.parents[1],
            capture_output=True,
            text=True,
            check=True,
        ).stdout
        for seed in ("0", "1")
    }
    assert len(outputs) == 1
