"""The features election-timer and fast-backtracking."""

from itertools import combinations_with_replacement, product

import pytest
from sampled_runs import sample

from seatrial import CheckFailed, Cluster
from seatrial.checker.case import make_case
from seatrial.model.raft.backtracking.rules import EtcdBacktracking, FastBacktracking
from seatrial.model.raft.messages import AppendEntries, Rejection, RequestPreVote, RequestVote
from seatrial.model.raft.state import Entry
from seatrial.model.raft.timer.rules import ElectionTimer

pytestmark = pytest.mark.slow


def finding_of(scenario, mutant, effort=1):
    case = make_case(scenario, {}, f"{__name__}:{mutant.__name__}")
    return sample(case, {"servers": 3}, max_failures=1, effort=effort).finding


class RefusedVoteResets(ElectionTimer):
    def resets_timer(self, payload, current_term, is_accepted):
        return isinstance(payload, RequestVote) or super().resets_timer(payload, current_term, is_accepted)


class StaleAppendResets(ElectionTimer):
    def resets_timer(self, payload, current_term, is_accepted):
        return isinstance(payload, AppendEntries) or super().resets_timer(payload, current_term, is_accepted)


class GrantedPreVoteResets(ElectionTimer):
    def resets_timer(self, payload, current_term, is_accepted):
        is_granted = isinstance(payload, RequestPreVote) and is_accepted
        return is_granted or super().resets_timer(payload, current_term, is_accepted)


class ResetsAsThePaperDoes(ElectionTimer):
    def resets_timer(self, payload, current_term, is_accepted):
        return super().resets_timer(payload, current_term, is_accepted)


class NeverResets(ElectionTimer):
    def resets_timer(self, payload, current_term, is_accepted):
        return False


@pytest.mark.parametrize(
    ("features", "mutant", "cause"),
    [
        ("", RefusedVoteResets, "cannot win"),
        ("", StaleAppendResets, "its stale messages"),
        ("+pre-vote+check-quorum", GrantedPreVoteResets, "cannot win"),
    ],
)
def test_a_timer_that_is_reset_too_often_stalls_the_election(features, mutant, cause):
    finding = finding_of(f"raft+election-timer{features}", mutant)
    assert finding.property == "a-leader-is-elected"
    assert cause in finding.violation.message


@pytest.mark.parametrize("features", ["", "+pre-vote"])
def test_the_rule_of_the_paper_does_not_stall(features):
    assert finding_of(f"raft+election-timer{features}", ResetsAsThePaperDoes, effort=0.5) is None


def test_the_view_shows_a_reset():
    cluster = Cluster("raft+election-timer")
    cluster.time_out("n1")
    cluster.time_out("n3")
    cluster.deliver("n1", "n2")
    assert cluster["n2"].has_reset_timer
    cluster.deliver("n3", "n2")
    assert not cluster["n2"].has_reset_timer


def test_a_granted_vote_must_reset_the_timer():
    with pytest.raises(CheckFailed, match="timer-is-reset"):
        Cluster("raft+election-timer", mutant=NeverResets).elect("n1")


LOGS = [
    tuple(Entry(term, "v") for term in terms)
    for length in range(5)
    for terms in combinations_with_replacement((1, 2, 3), length)
]


def can_coexist(logs):
    """Each term has one leader, which began its entries after one prefix."""
    first, second = logs
    return all(first[: first.index(entry)] == second[: second.index(entry)] for entry in {*first} & {*second})


@pytest.mark.parametrize("protocol", [FastBacktracking, EtcdBacktracking])
def test_hints_find_a_common_entry_with_one_rejection_for_each_term(protocol):
    rules = protocol(("n1", "n2"))
    for leader, follower in filter(can_coexist, product(LOGS, LOGS)):
        next_index, rejections = len(leader) + 1, 0
        while (prev := next_index - 1) and leader[prev - 1 : prev] != follower[prev - 1 : prev]:
            index, term = rules.hint(follower, prev, leader[prev - 1].term)
            rejection = Rejection(3, success=False, prev_log_index=prev, hint_index=index, hint_term=term)
            next_index = rules.next_index_after_hint(rejection, leader, next_index, 0)
            rejections += 1
        assert rejections <= len({entry.term for entry in (*leader, *follower)}) + 1, (leader, follower)


@pytest.mark.parametrize(("features", "next_index"), [("", 3), ("+fast-backtracking", 1)])
def test_a_leader_follows_a_hint(features, next_index):
    cluster = Cluster(f"raft{features}")
    cluster.elect("n1")
    for _ in range(3):
        cluster.request()
    cluster.replicate(to=["n2"])
    cluster.elect("n2")
    cluster.send("n2", to="n3")
    cluster.deliver("n2", "n3")
    cluster.deliver("n3", "n2")
    assert cluster["n2"].next_index["n3"] == next_index


class HintsOneTooHigh(FastBacktracking):
    def hinted_index(self, hint_index, hint_term, log):
        return hint_index + 1


def test_a_hint_that_never_reaches_a_common_entry_stalls():
    assert finding_of("raft+fast-backtracking", HintsOneTooHigh).property in {
        "followers-catch-up",
        "a-request-commits",
    }
