"""Rules for CheckQuorum and PreVote, as in etcd (dissertation §4.2.3, §6.2 and §9.6).

Both protect a leader from disruptive elections. A follower honours the leader's *lease* for the minimum
election timeout after each message from it. The model has no clock, so the lease is the field
`Volatile.leader`, which a timeout event clears. Likewise, a leader does not track which peers are active: the
`QuorumTimeout` event supplies that set (see `seatrial.model.raft.timing`).
"""

from attrs import frozen

from seatrial.core.rule import rule
from seatrial.model.raft.messages import Payload, PreVoteResponse, RequestPreVote, RequestVote
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Durable, Role, ServerId

__all__ = ["CheckQuorum", "PreVote", "PreVoteOnly"]


@frozen
class CheckQuorum(Raft):
    """Raft in which a leader without a quorum steps down, and followers of a leader ignore candidates."""

    @rule(cites="Ongaro's dissertation §4.2.3; etcd-io/raft (Step: a lease, with CheckQuorum)")
    def known_leader(self, leader: ServerId) -> ServerId | None:
        """A server remembers the leader of its term until the lease expires."""
        return leader

    @rule(cites="Ongaro's dissertation §4.2.3; etcd-io/raft (Step: a lease, with CheckQuorum)")
    def in_lease(self, role: Role, leader: ServerId | None) -> bool:
        """A lease is active on the leader, and on servers that have recently received its heartbeats."""
        return role is Role.LEADER or leader is not None

    @rule(cites="Ongaro's dissertation §4.2.3; etcd-io/raft (Step: a lease, with CheckQuorum)")
    def ignores(self, payload: Payload, role: Role, leader: ServerId | None, current_term: int) -> bool:
        """During a lease, a server ignores requests for votes and pre-votes in a newer term."""
        is_vote_request = isinstance(payload, RequestVote | RequestPreVote)
        return is_vote_request and payload.term > current_term and self.in_lease(role, leader)

    @rule(cites="Ongaro's dissertation §4.2.3; etcd differs: see `EtcdPreVote`")
    def leader_after_timeout(self, leader: ServerId) -> ServerId | None:
        """A server forgets its leader when the lease expires."""
        return None

    @rule(cites="Ongaro's dissertation §6.2")
    def quorum_active(self, leader: ServerId, heard: frozenset[ServerId]) -> bool:
        """A leader steps down unless a quorum responds to its heartbeats within an election timeout."""
        return self.is_replicated(heard | {leader})

    @rule(cites="Raft paper §5.2; Ongaro's dissertation §6.2")
    def vote_after_quorum_loss(self, voted_for: ServerId | None) -> ServerId | None:
        """A leader that steps down for lack of a quorum stays in its term, so it keeps its vote."""
        return voted_for


@frozen
class PreVote(CheckQuorum):
    """Raft with CheckQuorum, in which a server must win a pre-vote to become a candidate."""

    @rule(cites="Ongaro's dissertation §9.6")
    def campaign_role(self) -> Role:
        """Before an election, a server becomes a pre-candidate and requests pre-votes."""
        return Role.PRE_CANDIDATE

    @rule(cites="Ongaro's dissertation §9.6")
    def pre_candidate_term(self, current_term: int) -> int:
        """A pre-candidate does not increment its term."""
        return current_term

    @rule(cites="Ongaro's dissertation §9.6; etcd-io/raft (Step: MsgPreVote, MsgPreVoteResp)")
    def message_term(self, payload: Payload) -> int:
        """A server does not adopt the term proposed in a pre-vote, which may never begin."""
        match payload:
            case RequestPreVote() | PreVoteResponse(vote_granted=True):
                return 0
            case _:
                return payload.term

    @rule(cites="etcd#8243, etcd#8501")
    def responds_to_pre_vote(self, request: RequestPreVote, current_term: int) -> bool:
        """A server responds to stale pre-vote requests, so that the sender learns the newer term."""
        return True

    @rule(cites="Ongaro's dissertation §9.6; etcd-io/raft (Step: MsgPreVote)")
    def grants_pre_vote(self, request: RequestPreVote, candidate: ServerId, durable: Durable) -> bool:
        """A server grants a pre-vote if it could vote for the sender in that term."""
        can_vote = request.term > durable.current_term or (
            request.term == durable.current_term and self.vote_is_free(durable.voted_for, candidate)
        )
        return can_vote and self.log_is_up_to_date(request.last_log_index, request.last_log_term, durable.log)

    @rule(cites="Ongaro's dissertation §9.6; etcd-io/raft (Step: MsgPreVote)")
    def vote_after_pre_vote(self, voted_for: ServerId | None, candidate: ServerId) -> ServerId | None:
        """Granting a pre-vote leaves votedFor unchanged."""
        return voted_for

    @rule(cites="Ongaro's dissertation §9.6; etcd-io/raft (Step: MsgPreVote)")
    def pre_vote_response_term(self, asked: int, current_term: int, *, granted: bool) -> int:
        """A pre-vote is granted with the requested term, and refused with the server's own."""
        return asked if granted else current_term

    @rule(cites="Ongaro's dissertation §9.6; etcd-io/raft (stepCandidate); etcd#8288")
    def counts_pre_vote(self, response: PreVoteResponse, role: Role, current_term: int) -> bool:
        """Only a pre-candidate counts pre-votes, including those from its earlier rounds."""
        return role is Role.PRE_CANDIDATE and response.term >= current_term


@frozen
class PreVoteOnly(PreVote):
    """PreVote without CheckQuorum. A leader that loses its quorum keeps leading."""

    @rule(cites="etcd-io/raft (Step: a lease, with CheckQuorum)")
    def in_lease(self, role: Role, leader: ServerId | None) -> bool:
        """Without CheckQuorum there is no lease, so even a leader grants pre-votes."""
        return False
