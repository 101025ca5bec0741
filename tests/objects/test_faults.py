"""Each fault on a system that can be counted by hand."""

from typing import Any

import pytest
from systems.hearsay import Server, Tired, hearsay

from seatrial import check
from seatrial.checker.check import check as search
from seatrial.checker.search.engines import REFERENCE, Engine
from seatrial.core.errors import WrongUsage

ORDERED = {"ordered": True, "limits": {"messages": 2}}

pytestmark = pytest.mark.filterwarnings("ignore::UserWarning")
"""Some systems here say nothing of themselves, which `check` warns of: their states are counted."""


def test_counted_by_hand() -> None:
    """Two words, each a or b, to one server: 16 states, and 20 steps between them.

    Nothing said: 1. One said: on its way or heard, 2 x 2. Two said: both on their way, in any order, 3; one
    heard and the other on its way, 2 x 2; both heard, in the order in which they arrived, 2 x 2.
    """
    result = check(hearsay()).result
    assert (1 + 4 + 3 + 4 + 4, 2 + 2 + 4 + 4 + 4 + 4) == (result.states, result.transitions)


@pytest.mark.parametrize(
    ("given", "counted"),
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
        ({"merge_messages": True}, (18, 20)),  # more: to say it twice is not to say it once
        (ORDERED, (17, 20)),  # more: a then b is not b then a, even on their way
        ({**ORDERED, "losses": 1}, (22, 34)),
        ({**ORDERED, "duplicates": 1}, (37, 50)),
        ({**ORDERED, "servers": 2, "limits": {"messages": 3}, "crashes": 1}, (490, 855)),
        ({"limits": {"copies": 1}, "duplicates": 1}, (36, 44)),
        ({**ORDERED, "limits": {"messages": 1}}, (13, 12)),  # the numbers of messages begin again
        ({"client": Tired}, (19, 23)),  # only where nothing is on its way: at first, or after one word
        ({"client": Tired, "cuts": 1}, (61, 103)),  # what cannot arrive is not waited for
        ({"client": Tired, "stops": 1}, (59, 86)),
        ({"client": Tired, "losses": 1, "duplicates": 1, "crashes": 1}, (776, 1855)),
    ],
    ids=str,
)
def test_faults_are_counted(given: dict[str, Any], counted: tuple[int, int]) -> None:
    """Both engines find the expected numbers of states and transitions."""
    for engine in (Engine(), Engine(REFERENCE)):
        result = search(hearsay(**given), engine=engine).result
        assert counted == (result.states, result.transitions)


def forgotten(server1: Server) -> bool:
    return len(server1.written) == 2 and len(server1.heard) == 1


def heard_too_often(server1: Server) -> bool:
    return len(server1.heard) == 3


def is_down(server1: Server) -> bool:
    return server1.is_stopped


@pytest.mark.parametrize(
    ("said", "fault"), [(forgotten, "crashes"), (heard_too_often, "duplicates"), (is_down, "stops")]
)
def test_what_a_fault_makes_possible(said: Any, fault: str) -> None:
    """A state that needs a fault is reachable with it, and not without."""
    verdicts = []
    for faults in ({}, {fault: 1}):
        scenario = hearsay(**faults)
        scenario.sometimes(said)
        verdicts.append(search(scenario).verdict)
    assert ["vacuous", "holds"] == verdicts


def test_ordered_links_need_a_limit() -> None:
    """Without a limit on messages there would be no end to their numbers."""
    with pytest.raises(WrongUsage, match=r"ordered links need a limit on messages, such as limits="):
        check(hearsay(ordered=True))
