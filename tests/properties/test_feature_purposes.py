"""A feature that is switched off from inside violates a property, and its correct variants do not."""

import pytest
from sampled_runs import story_checks

from seatrial import CheckFailed, Cluster, check
from seatrial.checker.case import make_case
from seatrial.model.raft.messages import RequestPreVote
from seatrial.model.raft.quorum import VoteResult
from seatrial.model.raft.state import Role
from seatrial.model.raft.variants.new_leader import NoOp
from seatrial.model.raft.variants.pre_vote import PreVote
from seatrial.model.raft.variants.sees_server import SeesServer

pytestmark = pytest.mark.slow

LEASES = "raft+pre-vote+check-quorum"


class LeaseRefusesOnlyPreVotes(PreVote):
    """A correct variant, in which a real request for votes deposes a leader."""

    def ignores(self, payload, role, leader, current_term):
        return isinstance(payload, RequestPreVote) and super().ignores(payload, role, leader, current_term)


class PreVoteIgnoresLog(LeaseRefusesOnlyPreVotes):
    """ClickHouse/NuRaft#134."""

    def grants_pre_vote(self, request, candidate, durable):
        return request.term > durable.current_term


class KnowsNoLeader(PreVote):
    def known_leader(self, leader):
        return None


class AwaitsNoPreVote(PreVote, SeesServer):
    def vote_result(self, granted, refused):
        return VoteResult.WON if self.server.message is None and not self.server.votes else VoteResult.PENDING


class CandidateRetriesAtOnce(PreVote, SeesServer):
    def campaign_role(self):
        return Role.CANDIDATE if self.server.role is Role.CANDIDATE else Role.PRE_CANDIDATE


def disturb(mutant):
    """n3 lacks a committed entry and campaigns. Then n2, which has it, campaigns twice."""
    cluster = Cluster(LEASES, mutant=mutant)
    cluster.elect("n1", voters=["n2"])
    cluster.request("n1")
    cluster.replicate("n1", to=["n2"])
    cluster.drop()
    cluster.expire_lease("n2")
    for _ in range(2):  # the first round only teaches it the term
        cluster.time_out("n3")
        cluster.deliver("n3")
        cluster.deliver(to="n3")
    cluster.time_out("n2")
    cluster.deliver("n2", "n3")
    cluster.deliver("n3", "n2")
    cluster.time_out("n2")
    return cluster


@pytest.mark.parametrize("mutant", [None, LeaseRefusesOnlyPreVotes])
def test_a_correct_pre_vote_raises_no_alarm(mutant):
    assert disturb(mutant)["n2"].role == "pre-candidate"


@pytest.mark.parametrize(
    ("mutant", "violated"),
    [
        (PreVoteIgnoresLog, "pre-vote-needs-current-log"),
        (KnowsNoLeader, "follower-protects-its-leader"),
        (AwaitsNoPreVote, "election-needs-pre-vote"),
        (CandidateRetriesAtOnce, "election-needs-pre-vote"),
    ],
)
def test_a_pre_vote_that_allows_disruption(mutant, violated):
    with pytest.raises(CheckFailed) as failure:
        disturb(mutant)
    assert failure.value.trace.property == violated


class ExemptsItsLeader(PreVote, SeesServer):
    """A correct variant after hashicorp/raft, in which a lease does not bind the leader itself."""

    def ignores(self, payload, role, leader, current_term):
        return self.server.sender != leader and super().ignores(payload, role, leader, current_term)


def test_a_follower_may_grant_a_pre_vote_to_its_own_leader():
    cluster = Cluster(LEASES, mutant=ExemptsItsLeader)
    cluster.elect("n1")
    cluster.settle()
    cluster.crash("n1")
    cluster.restart("n1")
    cluster.time_out("n1")
    cluster.settle()
    assert (cluster.leader.name, cluster.leader.term) == ("n1", 2)


def test_plain_check_finds_a_pre_vote_that_ignores_the_log():
    with pytest.raises(CheckFailed, match="pre-vote-needs-current-log"):
        check("raft", mutant=PreVoteIgnoresLog)


def test_a_sole_voter_and_the_target_of_a_transfer_need_no_pre_vote():
    alone = Cluster(LEASES, servers=1)
    alone.elect("n1")
    cluster = Cluster(f"{LEASES}+transfer")
    cluster.elect("n1")
    cluster.transfer("n2")
    cluster.settle()
    assert (alone.leader.name, cluster.leader.name) == ("n1", "n2")


class NoOpOnlyIfNeeded(NoOp, SeesServer):
    def entries_on_election(self, term):
        is_needed = self.server.commit_index < len(self.server.log)
        return super().entries_on_election(term) if is_needed else ()


def inherit_an_entry(mutant):
    cluster = Cluster("raft+no-op", mutant=mutant)
    cluster.elect("n1")
    cluster.request()
    cluster.send(to=["n2"])
    cluster.deliver("n1", "n2")
    cluster.elect("n2")
    cluster.settle()
    return cluster


def test_a_new_leader_commits_without_a_client():
    assert "v1" in inherit_an_entry(NoOpOnlyIfNeeded)["n2"].committed
    with pytest.raises(CheckFailed, match="n2 leads term 2, but cannot commit v1"):
        inherit_an_entry("no-op-omitted")


class YieldsOnlyIfLogsMatch(SeesServer):
    """deventlab/d-engine#340."""

    def role_after_leader_contact(self, role):
        append = self.server.message
        matches = self.match_term(self.server.log, append.prev_log_index, append.prev_log_term)
        return Role.FOLLOWER if matches else role


class YieldsOnlyToHeartbeats(SeesServer):
    def role_after_leader_contact(self, role):
        return role if self.server.message.entries else Role.FOLLOWER


@pytest.mark.parametrize(
    ("mutant", "goals"),
    [
        (None, set()),
        (YieldsOnlyIfLogsMatch, {"a-candidate-yields"}),
        (YieldsOnlyToHeartbeats, {"a-candidate-yields"}),
    ],
)
def test_a_candidate_must_yield_to_the_first_message_of_its_leader(mutant, goals):
    given = {"servers": 3}
    recovery = next(story_checks(make_case("raft", given, mutant), given))
    failures = (recovery.sample(seed, recovers=True) for seed in range(5))
    assert {failure.property for failure in failures if failure} == goals


@pytest.mark.stages("states", "recoveries")
def test_the_report_of_a_stall_does_not_blame_the_correct_protocol():
    with pytest.raises(CheckFailed, match="a-candidate-yields") as failure:
        check("raft", mutant=YieldsOnlyIfLogsMatch, servers=3, deepen=False)
    assert "This is the last step." in str(failure.value)
