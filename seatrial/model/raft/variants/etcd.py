"""The rules in which etcd's Raft library (go.etcd.io/raft) differs from the paper.

`seatrial.real` compares the library's transitions with these rules. The ``raft-etcd`` scenario checks that
the differences preserve safety.
"""

from typing import ClassVar

from attrs import frozen

from seatrial.core.rule import rule
from seatrial.model.raft.messages import AppendEntries, Payload, RequestPreVote
from seatrial.model.raft.state import ConfChange, Configuration, Log, Role, Server, ServerId
from seatrial.model.raft.variants.membership import Membership
from seatrial.model.raft.variants.new_leader import NoOp
from seatrial.model.raft.variants.pre_vote import CheckQuorum, PreVote

__all__ = ["Etcd", "EtcdCheckQuorum", "EtcdPreVote"]


@frozen
class Etcd(NoOp):
    """etcd's Raft without PreVote and CheckQuorum. A new leader appends a no-op."""

    @rule(cites="etcd-io/raft (becomeFollower: lead)")
    def known_leader(self, leader: ServerId) -> ServerId | None:
        """A server remembers the leader of its term."""
        return leader

    @rule(cites="etcd#9204; etcd-io/raft (Step: MsgVote)")
    def may_vote_given_leader(self, voted_for: ServerId | None, leader: ServerId | None) -> bool:
        """A server that knows the leader of its term casts no new vote in that term."""
        return voted_for is not None or leader is None

    @rule(cites="etcd-io/raft (Step: m.Term < r.Term)")
    def ignores(self, payload: Payload, role: Role, leader: ServerId | None, current_term: int) -> bool:
        """A server drops messages from an older term without responding."""
        return payload.term < current_term

    @rule(cites="etcd-io/raft (handleAppendEntries: m.Index < committed)")
    def skips_consistency_check(self, prev_log_index: int, commit_index: int) -> bool:
        """If prevLogIndex is below its commit index, a follower only acknowledges that commit index."""
        return prev_log_index < commit_index

    @rule(cites="etcd-io/raft (raftpb: HardState.commit)")
    def persisted_commit_index(self, commit_index: int) -> int:
        """The commit index is persisted with the term and the vote."""
        return commit_index


@frozen
class EtcdCheckQuorum(Etcd, CheckQuorum):
    """etcd's Raft with CheckQuorum."""

    @rule(cites="etcd-io/raft (Step: m.Term < r.Term); etcd#8243, etcd#8501")
    def ignores(self, payload: Payload, role: Role, leader: ServerId | None, current_term: int) -> bool:
        """A server drops stale messages except AppendEntries and pre-vote requests. Leases still apply."""
        if payload.term < current_term:
            return not isinstance(payload, AppendEntries | RequestPreVote)
        return CheckQuorum.ignores(self, payload, role, leader, current_term)

    @rule(cites="etcd-io/raft (Step: MsgAppResp)")
    def rejects_stale_leader(self) -> bool:
        """The response to a stale leader carries the newer term but is not marked as a rejection."""
        return False

    @rule(cites="etcd-io/raft (lead, electionElapsed)")
    def leader_after_timeout(self, leader: ServerId) -> ServerId | None:
        """A server remembers its leader after the lease expires, and casts no new vote in that term."""
        return leader


@frozen
class EtcdPreVote(EtcdCheckQuorum, PreVote):
    """etcd's Raft with PreVote and CheckQuorum, as the etcd server configures it."""


@frozen
class EtcdMembership(Membership):
    """Membership as in etcd, where a change needs a quorum of the old voters. List it before its siblings.

    Without the feature ``async-apply``, a server applies a configuration in the step that commits it. Safety
    rests on the persisted commit index of `Etcd`: a server that stores two changes knows that the first is
    committed.
    """

    logged_as: ClassVar[type[Configuration]] = ConfChange

    @rule(cites="etcd-io/raft (applyConfChange); etcd#11401, etcd#12186")
    def configuration(self, log: Log, commit_index: int) -> Configuration:
        """A server uses the latest configuration that it knows to be committed."""
        latest = super().configuration(log[:commit_index], commit_index)
        return latest.applied() if isinstance(latest, ConfChange) else latest

    @rule(cites="etcd-io/raft (becomeLeader, stepLeader: pendingConfIndex)")
    def has_committed_in_term(self, log: Log, commit_index: int, current_term: int) -> bool:
        """A leader changes the configuration only after all entries of earlier terms are committed.

        Despite the rule's name, etcd does not wait for an entry of the leader's own term.
        """
        return all(entry.term == current_term for entry in log[commit_index:])


def applies_change(server: Server, commit_index: int) -> bool:
    """Return whether raising a server's commit index makes one of etcd's configurations take effect."""
    entries = server.durable.log[server.running().commit_index : commit_index]
    return any(isinstance(entry.value, ConfChange) for entry in entries)


def ends_with_change(log: Log) -> bool:
    """Return whether the last entry of a log, which must not be empty, is one of etcd's configurations."""
    return isinstance(log[-1].value, ConfChange)
