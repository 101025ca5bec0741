"""State counts under each kind of fault, on a system small enough to count by hand."""

from typing import Any

import pytest
from systems.hearsay import Server, Tired, hearsay

from seatrial import check
from seatrial.checker.check import check as search
from seatrial.checker.search.engines import REFERENCE, Engine

ORDERED = {"ordered": True, "limits": {"messages": 2}}

pytestmark = [pytest.mark.slow, pytest.mark.filterwarnings("ignore::UserWarning")]
"""`check` warns about scenarios without properties, but these tests only count states."""


def test_counts_without_faults() -> None:
    """A client sends two words, each a or b, to one server: 16 states and 20 transitions.

    Nothing sent: 1. One sent, in flight or received: 2 x 2. Both in flight, unordered: 3. One received and
    one in flight: 2 x 2. Both received, in order of arrival: 2 x 2.
    """
    result = check(hearsay()).result
    assert (1 + 4 + 3 + 4 + 4, 2 + 2 + 4 + 4 + 4 + 4) == (result.states, result.transitions)


@pytest.mark.parametrize(
    ("options", "counts"),
    [
        ({}, (16, 20)),
        ({"losses": 1}, (21, 34)),
        ({"duplicates": 1}, (40, 54)),
        ({"crashes": 1}, (181, 298)),
        ({"stops": 1}, (48, 72)),
        ({"cuts": 1}, (48, 82)),
        ({"servers": 2, "cuts": 1}, (260, 690)),
        ({"servers": 2, "partitions": 1}, (260, 618)),
        ({"servers": 2, "cuts": 1, "partitions": 1, "limits": {"messages": 2}}, (500, 1933)),
        ({"merge_messages": True}, (18, 20)),  # more: sending a word twice differs from sending it once
        (ORDERED, (17, 20)),  # more: (a, b) and (b, a) differ while in flight
        ({**ORDERED, "losses": 1}, (22, 34 + 2)),  # 2: the second of (a, b) or (b, a) is lost
        ({**ORDERED, "duplicates": 1}, (37, 50)),
        ({**ORDERED, "servers": 2, "limits": {"messages": 3}, "crashes": 1}, (490, 855)),
        ({"limits": {"copies": 1}, "duplicates": 1}, (36, 44)),
        (
            {**ORDERED, "limits": {"messages": 1}},
            (13, 12),
        ),  # the first word arrives before the second is sent
        ({"client": Tired}, (19, 23)),  # the timeout fires only when no message is in flight
        ({"client": Tired, "cuts": 1}, (61, 103)),  # undeliverable messages do not block it
        ({"client": Tired, "stops": 1}, (59, 86)),
        ({"client": Tired, "losses": 1, "duplicates": 1, "crashes": 1}, (776, 1855)),
    ],
    ids=str,
)
def test_counts_with_faults(options: dict[str, Any], counts: tuple[int, int]) -> None:
    for engine in (Engine(), Engine(REFERENCE)):
        result = search(hearsay(**options), engine=engine).result
        assert counts == (result.states, result.transitions)


def lost_volatile_state(server1: Server) -> bool:
    return len(server1.written) == 2 and len(server1.heard) == 1


def received_duplicate(server1: Server) -> bool:
    return len(server1.heard) == 3


def is_down(server1: Server) -> bool:
    return server1.is_stopped


@pytest.mark.parametrize(
    ("predicate", "fault"),
    [(lost_volatile_state, "crashes"), (received_duplicate, "duplicates"), (is_down, "stops")],
)
def test_state_is_reachable_only_with_fault(predicate: Any, fault: str) -> None:
    verdicts = []
    for faults in ({}, {fault: 1}):
        scenario = hearsay(**faults)
        scenario.sometimes(predicate)
        verdicts.append(search(scenario).verdict)
    assert ["vacuous", "holds"] == verdicts


def test_ordered_links_need_no_limit() -> None:
    result = check(hearsay(ordered=True)).result
    assert (17, 20) == (result.states, result.transitions)
