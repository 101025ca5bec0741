"""Bugs in Raft leader leases and PreVote."""

from seatrial.core.rule import mutant
from seatrial.model.raft.messages import Payload, RequestPreVote
from seatrial.model.raft.quorum import is_quorum
from seatrial.model.raft.state import Durable, Role, ServerId
from seatrial.model.raft.variants.new_leader import ImmediateHeartbeatPreVote
from seatrial.model.raft.variants.pre_vote import CheckQuorum, PreVote


@mutant("leader-grants-prevote", cites="Ongaro's dissertation §9.6; daos-stack/raft#70")
class LeaderGrantsPrevote(PreVote):
    """A leader ignores its own lease. It grants pre-votes to other servers."""

    def in_lease(self, role: Role, leader: ServerId | None) -> bool:
        return leader is not None


@mutant("prevote-raises-term", cites="Ongaro's dissertation §9.6")
class PrevoteRaisesTerm(PreVote):
    """A pre-candidate increments its term. It disrupts the leader as if PreVote were off."""

    def pre_candidate_term(self, current_term: int) -> int:
        return self.campaign_term(current_term)


@mutant("quorum-check-counts-leader-twice", cites="Ongaro's dissertation §6.2")
class QuorumCheckCountsLeaderTwice(CheckQuorum):
    """A leader counts itself twice in its quorum check. It keeps leading in a minority."""

    def quorum_active(self, leader: ServerId, heard: frozenset[ServerId]) -> bool:
        return is_quorum(len(heard | {leader}) + 1, len(self.servers))


@mutant("vote-erased-on-quorum-loss", cites="Raft paper §5.2; hazelcast#16643")
class VoteErasedOnQuorumLoss(CheckQuorum):
    """A leader that steps down for lack of a quorum erases its vote. It votes again in the same term."""

    def vote_after_quorum_loss(self, voted_for: ServerId | None) -> ServerId | None:
        return None


@mutant("prevote-deadlock", cites="etcd#8243, etcd#8501")
class PrevoteDeadlock(ImmediateHeartbeatPreVote):
    """A pre-vote request of an older term is dropped. Its sender never learns the newer term."""

    def responds_to_pre_vote(self, request: RequestPreVote, current_term: int) -> bool:
        return request.term >= current_term


@mutant(
    "partial-connectivity-livelock",
    cites="Ongaro's dissertation §4.2.3; Cloudflare's outage of 2 November 2020",
)
class PartialConnectivityLivelock(ImmediateHeartbeatPreVote):
    """A follower with a live leader still grants votes. Two servers that cannot reach each other depose each
    other forever through a third.
    """

    def ignores(self, payload: Payload, role: Role, leader: ServerId | None, current_term: int) -> bool:
        return False


@mutant("prevote-skipped", cites="Ongaro's dissertation §9.6")
class PrevoteSkipped(PreVote):
    """A server that times out becomes a candidate at once. If it is cut off, its term grows."""

    def campaign_role(self) -> Role:
        return Role.CANDIDATE


@mutant("prevote-ignores-log", cites="Ongaro's dissertation §9.6; ClickHouse/NuRaft#134")
class PrevoteIgnoresLog(PreVote):
    """A pre-vote is granted whatever the logs are. A server that cannot win raises its term."""

    def grants_pre_vote(self, request: RequestPreVote, candidate: ServerId, durable: Durable) -> bool:
        return request.term > durable.current_term


@mutant("follower-grants-prevote", cites="Ongaro's dissertation §9.6; sofastack/sofa-jraft#15")
class FollowerGrantsPrevote(PreVote):
    """Only the leader honours its lease. A follower that has just heard from it grants pre-votes."""

    def in_lease(self, role: Role, leader: ServerId | None) -> bool:
        return role is Role.LEADER
