"""The scenarios with leadership transfer: their assumptions, parameters and descriptions."""

import pytest
from raft_helpers import N1, N2, play, server_in

from seatrial.checker.search.compiled.search import search
from seatrial.checker.search.verdict import Verdict
from seatrial.scenarios.raft.display.transfers import TRANSFER_DESCRIPTION
from seatrial.scenarios.raft.scenarios import PROPERTIES
from seatrial.scenarios.raft.transfer.scenarios import TIMELY, TRANSFER

HANDOVER = ("an administrator asks n1 to hand over to n2", "n1 sends TimeoutNow")


def test_default_capacity_allows_an_ordinary_election() -> None:
    """Otherwise no election could compete with a transfer."""
    system = TRANSFER.build(TRANSFER.complete({}), None)
    pre_vote = ("n3 has not heard", "n2 times out", "n1 receives", "n3 receives", "n2 receives")
    assert server_in(play(system, *pre_vote, "n3 receives", "n2 receives"), N2).leads()


def test_new_leader_is_elected_during_the_old_lease() -> None:
    """No lease expires, so a leader that serves reads under a lease must stop before it sends TimeoutNow."""
    system = TIMELY.build(TIMELY.complete({}), None)
    state = play(system, *HANDOVER, "n2 receives", "n3 receives", "n2 receives")
    assert server_in(state, N1).leads()
    assert server_in(state, N2).leads()


@pytest.mark.slow
@pytest.mark.parametrize("mutant", [test.mutant.protocol for test in TIMELY.mutation_tests])
def test_failed_transfer_costs_only_availability(mutant: type) -> None:
    """Dissertation §3.10: TimeoutNow is no more dangerous than a clock that jumps forward."""
    assert search(TIMELY.build(TIMELY.complete({}), mutant), PROPERTIES).verdict is Verdict.HOLDS


def test_description_shows_the_transfer() -> None:
    system = TRANSFER.build(TRANSFER.complete({}), None)
    requested, sent = play(system, HANDOVER[0]), play(system, *HANDOVER)
    summary = "leader of term 1, log [], commit 0, handing over to n2"
    assert summary == TRANSFER_DESCRIPTION.summary(server_in(requested, N1))
    figure = TRANSFER_DESCRIPTION.figure(server_in(sent, N1))
    assert figure is not None
    assert "sent TimeoutNow to n2" == figure.note
    (message,) = sent.messages
    state = play(system, "n2 receives", state=sent)
    effect = TRANSFER_DESCRIPTION.delivery(message, server_in(sent, N2), server_in(state, N2), state.messages)
    assert "n2 starts an election at the request of n1" == effect
    assert "RequestVote for a transfer, term 2" == TRANSFER_DESCRIPTION.message(state.messages[0])
