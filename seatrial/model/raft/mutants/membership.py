"""Bugs in Raft membership changes."""

from seatrial.core.rule import mutant
from seatrial.model.raft.quorum import is_quorum
from seatrial.model.raft.state import Configuration, Log, Role, ServerId
from seatrial.model.raft.variants.membership import JointConsensus, SingleChange
from seatrial.model.raft.variants.new_leader import ImmediateHeartbeatChange


@mutant("direct-config-switch", cites="Raft paper §6, Figure 10")
class DirectConfigSwitch(JointConsensus):
    """The new configuration replaces the old one in one step. Their majorities do not overlap."""

    def next_configuration(self, current: Configuration, target: Configuration) -> Configuration:
        return target


@mutant("reconfig-before-own-term-commit", cites="Ongaro, raft-dev, July 2015; copycat#23, sorock#60")
class ReconfigBeforeOwnTermCommit(SingleChange):
    """A leader changes the membership before it commits in its term. Two majorities do not overlap."""

    def has_committed_in_term(self, log: Log, commit_index: int, current_term: int) -> bool:
        return True


@mutant(
    "conf-change-at-apply-lag",
    cites="Ongaro's dissertation §4.1; etcd#7280, etcd#12134; the risk is described in etcd#11284",
)
class ConfChangeAtApplyLag(JointConsensus):
    """A configuration takes effect only once committed. A lagging server campaigns with a stale one."""

    def configuration(self, log: Log, commit_index: int) -> Configuration:
        return super().configuration(log[:commit_index], commit_index)


@mutant("quorum-over-union", cites="Raft paper §6; CCF (NSDI 2025)")
class QuorumOverUnion(JointConsensus):
    """Joint consensus counts votes over the union of both configurations. One can lack a majority."""

    def has_quorum(self, agreeing: frozenset[ServerId]) -> bool:
        members = self.current.voters | self.current.outgoing
        return is_quorum(len(agreeing & members), len(members))


@mutant("joint-left-before-committed", cites="Raft paper §6, Figure 11; camunda#60086")
class JointLeftBeforeCommitted(JointConsensus):
    """Joint consensus ends before its entry is committed. The old majority can still decide alone."""

    def may_leave_joint(self, log: Log, commit_index: int) -> bool:
        return True


@mutant("learner-refuses-vote", cites="Ongaro's dissertation §4.1, §4.2.1; etcd#10998, raft-rs#57")
class LearnerRefusesVote(ImmediateHeartbeatChange):
    """A promoted learner refuses to vote until it learns of its promotion. No leader is elected."""

    def may_vote(self, server: ServerId) -> bool:
        return server in self.servers


@mutant("learner-campaigns", cites="Ongaro's dissertation §4.2.1; hashicorp/raft#483")
class LearnerCampaigns(SingleChange):
    """Any member campaigns while its latest configuration is uncommitted. A learner can become the leader."""

    def may_campaign(self, server: ServerId, role: Role) -> bool:
        is_unsure = self.previous is not None and server in self.current.learners
        return super().may_campaign(server, role) or (is_unsure and role is not Role.LEADER)


@mutant("restart-with-initial-members", cites="Raft paper §6; d-engine#431")
class RestartWithInitialMembers(SingleChange):
    """A server that restarts takes its members from its configuration file. It counts outdated quorums."""

    def configuration_after_restart(self, logged: Configuration) -> Configuration:
        return self.initial


@mutant("removed-leader-stays", cites="Raft paper §6")
class RemovedLeaderStays(JointConsensus):
    """A leader does not step down after its removal. A server outside the cluster goes on committing."""

    def keeps_leading(self, leader: ServerId, log: Log, commit_index: int) -> bool:
        return True
