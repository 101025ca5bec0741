"""Rules for cluster membership changes (§6; Ongaro's dissertation, chapter 4).

Configurations are log entries. Each server uses the latest one in its log, committed or not, and a change can
start once the previous one is committed. To make old and new majorities overlap, `SingleChange` changes one
server at a time, and `JointConsensus` passes through a phase that requires both majorities. etcd adopts a
configuration later: see `seatrial.model.raft.variants.etcd.EtcdMembership`.

Differences from the dissertation:

- Leaving joint consensus is a separate event that can be delayed.
- A new server can become a voter without catching up first.
"""

from typing import ClassVar, Self

from attrs import Factory, field, frozen

from seatrial.core.process import replace
from seatrial.core.rule import rule
from seatrial.model.raft.quorum import VoteResult, is_joint_quorum
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import (
    Configuration,
    Log,
    Role,
    Server,
    ServerId,
    adopted_configuration,
    term_at,
)

__all__ = ["JointConsensus", "Membership", "SingleChange", "SingleOrJoint"]


def initial_configuration(rules: Raft) -> Configuration:
    """Return the first configuration of a cluster, with or without membership changes."""
    return rules.initial if isinstance(rules, Membership) else Configuration(frozenset(rules.servers))


def configurations_in(log: Log, initial: Configuration) -> list[Configuration]:
    """Return the initial configuration, followed by those in a log."""
    return [initial, *[entry.value for entry in log if isinstance(entry.value, Configuration)]]


def configuration_of(server: Server, initial: Configuration) -> Configuration:
    """Return the configuration that a server uses if its rules are correct."""
    _, configuration = adopted_configuration(server)
    return configuration or initial


def replaced_configuration(log: Log, commit_index: int, initial: Configuration) -> Configuration | None:
    """Return the configuration before the latest one, or None if the latest is committed."""
    if not any(isinstance(entry.value, Configuration) for entry in log[commit_index:]):
        return None
    return configurations_in(log, initial)[-2]


@frozen
class Membership(Raft):
    """Base class for variants that store the configuration in the log.

    Attributes:
        initial: The configuration used while the log contains none.
        current: The active configuration, set by `with_active_configuration`.
        servers: The voters of `current`, including outgoing voters.
        previous: The configuration before `current`, or None once `current` is known to be committed.
    """

    logged_as: ClassVar[type[Configuration]] = Configuration
    """The class of a configuration in the log, from which a view can tell when it takes effect."""

    initial: Configuration = Factory(lambda rules: Configuration(frozenset(rules.servers)), takes_self=True)
    current: Configuration = Factory(lambda rules: rules.initial, takes_self=True)
    previous: Configuration | None = field(default=None, kw_only=True)

    @rule(cites="Raft paper §6, Ongaro's dissertation §4.1")
    def configuration(self, log: Log, commit_index: int) -> Configuration:
        """A server uses the latest configuration in its log, whether it is committed or not."""
        return configurations_in(log, self.initial)[-1]

    @rule(cites="Raft paper §6, Ongaro's dissertation §4.1")
    def with_active_configuration(self, log: Log, commit_index: int) -> Self:
        """The voting servers are the active configuration's voters, including outgoing voters."""
        current = self.configuration(log, commit_index)
        servers = tuple(sorted(current.voters | current.outgoing))
        previous = replaced_configuration(log, commit_index, self.initial)
        if (current, previous, servers) == (self.current, self.previous, self.servers):
            return self
        return replace(self, current=current, servers=servers, previous=previous)

    @rule(cites="Raft paper §6, §7")
    def configuration_after_restart(self, logged: Configuration) -> Configuration:
        """A server that restarts recovers its configuration from its snapshot and its log.

        Another answer stays in force until the log or a snapshot gives the server a different configuration.
        """
        return logged

    @rule(cites="Raft paper §5.2, Ongaro's dissertation §4.2.2")
    def may_campaign(self, server: ServerId, role: Role) -> bool:
        """Voters start elections, and so does one whose removal is not known to be committed.

        It may have the only up-to-date log. Its own vote does not count.
        """
        was_voter = self.previous is not None and server in self.previous.voters | self.previous.outgoing
        return super().may_campaign(server, role) or (was_voter and role is not Role.LEADER)

    @rule(cites="Raft paper §6, Ongaro's dissertation §4.2.2")
    def keeps_leading(self, leader: ServerId, log: Log, commit_index: int) -> bool:
        """A leader that is no longer a voter steps down once that configuration is committed."""
        return leader in self.servers or replaced_configuration(log, commit_index, self.initial) is not None

    def must_step_down(self, leader: ServerId, log: Log, commit_index: int) -> bool:
        return not self.keeps_leading(leader, log, commit_index)

    @rule(cites="Raft paper §6, Ongaro's dissertation §4.2.1")
    def replication_targets(self, leader: ServerId) -> tuple[ServerId, ...]:
        """A leader tracks all other servers of the configuration, learners included."""
        return tuple(peer for peer in sorted({*self.servers, *self.current.learners}) if peer != leader)

    @rule(cites="Raft paper §6, Ongaro's dissertation §4.3")
    def has_quorum(self, agreeing: frozenset[ServerId]) -> bool:
        """A quorum is a majority of the voters and, in joint consensus, also of the outgoing voters."""
        return is_joint_quorum(agreeing, self.current.voters, self.current.outgoing)

    @rule(cites="Raft paper §5.2, §6")
    def vote_result(self, granted: frozenset[ServerId], refused: frozenset[ServerId]) -> VoteResult:
        """An election is won with a quorum of the configuration, and lost once that is impossible."""
        if self.has_quorum(granted):
            return VoteResult.WON
        if not self.has_quorum(frozenset(self.servers) - refused):
            return VoteResult.LOST
        return VoteResult.PENDING

    @rule(cites="Raft paper §5.3, §6")
    def is_replicated(self, holders: frozenset[ServerId]) -> bool:
        """An entry is committed once a quorum of the configuration has it."""
        return self.has_quorum(holders)

    @rule(cites="Ongaro's dissertation §4.1")
    def is_configuration_committed(self, log: Log, commit_index: int) -> bool:
        """No change begins before the latest configuration in the log is committed."""
        return not any(isinstance(entry.value, Configuration) for entry in log[commit_index:])

    @rule(cites="Ongaro's dissertation §4.1; Ongaro, raft-dev, July 2015")
    def has_committed_in_term(self, log: Log, commit_index: int, current_term: int) -> bool:
        """A leader changes the configuration only after an entry of its own term is committed."""
        return term_at(log, commit_index) == current_term

    @rule(cites="Raft paper §6, Ongaro's dissertation §4.1")
    def is_valid_change(self, current: Configuration, target: Configuration) -> bool:
        """A new configuration must differ, have a voter, and list no voter as a learner."""
        return bool(target.voters) and not target.voters & target.learners and current != target

    @rule(cites="Raft paper §6")
    def is_outside_joint(self, current: Configuration) -> bool:
        """No change begins during joint consensus."""
        return not current.outgoing

    @rule(cites="Raft paper §6, Ongaro's dissertation §4.1")
    def next_configuration(self, current: Configuration, target: Configuration) -> Configuration:
        """A change is made in one step."""
        return target


def is_single(current: Configuration, target: Configuration) -> bool:
    """Return whether two configurations differ in exactly one server."""
    return len((current.voters ^ target.voters) | (current.learners ^ target.learners)) == 1


@frozen
class SingleChange(Membership):
    """Membership in which one server is added, removed, made a learner or promoted at a time."""

    @rule(cites="Ongaro's dissertation §4.1, §4.2.1")
    def is_valid_change(self, current: Configuration, target: Configuration) -> bool:
        """A change affects one server: it is added, removed, or promoted from learner to voter."""
        return bool(target.voters) and not target.voters & target.learners and is_single(current, target)


@frozen
class JointConsensus(Membership):
    """Membership in which any change goes through a phase that needs both majorities."""

    @rule(cites="Raft paper §6, Figure 11")
    def has_committed_in_term(self, log: Log, commit_index: int, current_term: int) -> bool:
        """With joint consensus, a leader need not commit in its term before starting a change."""
        return True

    @rule(cites="Raft paper §6, Figure 11")
    def next_configuration(self, current: Configuration, target: Configuration) -> Configuration:
        """A change begins with the joint configuration of the old and the new voters."""
        return replace(target, outgoing=current.voters)

    @rule(cites="Raft paper §6, Figure 11")
    def leave_joint(self, current: Configuration) -> Configuration:
        """After the joint phase, the new configuration decides alone."""
        return replace(current, outgoing=frozenset())

    @rule(cites="Raft paper §6, Figure 11")
    def may_leave_joint(self, log: Log, commit_index: int) -> bool:
        """The new configuration is appended once the joint one is committed."""
        return self.is_configuration_committed(log, commit_index)

    def must_stay_joint(self, log: Log, commit_index: int, current_term: int) -> bool:
        """Return whether the leader of `current_term` cannot leave the joint phase yet."""
        return not self.may_leave_joint(log, commit_index)


@frozen
class JointAfterCommit(JointConsensus):
    """Joint consensus in which a leader commits in its term before it enters or leaves the joint phase."""

    @rule(cites="Ongaro's dissertation §4.1; Ongaro, raft-dev, July 2015")
    def has_committed_in_term(self, log: Log, commit_index: int, current_term: int) -> bool:
        """A leader changes the configuration only after an entry of its own term is committed."""
        return Membership.has_committed_in_term(self, log, commit_index, current_term)

    def must_stay_joint(self, log: Log, commit_index: int, current_term: int) -> bool:
        has_committed = self.has_committed_in_term(log, commit_index, current_term)
        return not has_committed or super().must_stay_joint(log, commit_index, current_term)


@frozen
class SingleOrJoint(JointConsensus):
    """Membership in which only a change of several servers goes through joint consensus."""

    @rule(cites="Ongaro's dissertation §4.1; Ongaro, raft-dev, July 2015")
    def has_committed_in_term(self, log: Log, commit_index: int, current_term: int) -> bool:
        """A leader changes the configuration only after an entry of its own term is committed."""
        return Membership.has_committed_in_term(self, log, commit_index, current_term)

    @rule(cites="Ongaro's dissertation §4.1, §4.3; etcd-io/raft (ConfChangeTransitionAuto)")
    def next_configuration(self, current: Configuration, target: Configuration) -> Configuration:
        """A change of one server is made in one step, and any other begins with a joint configuration."""
        return target if is_single(current, target) else super().next_configuration(current, target)
