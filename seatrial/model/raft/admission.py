"""The checks with which an etcd server refuses a change of members before it proposes one to Raft.

They follow ``mayAddMember``, ``mayPromoteMember``, ``mayRemoveMember`` and ``ValidateConfigurationChange`` of
etcd 3.6.18 with its default flags. Before 3.6.11, etcd added a member only while all voters were connected.
Stored traces follow that older rule, so these checks must accept every change that it allows.
"""

from attrs import frozen

from seatrial.model.raft.quorum import is_quorum

UNHEALTHY = "etcdserver: unhealthy cluster"
NOT_STARTED = "etcdserver: re-configuration failed due to not enough started members"
EXISTS = "etcdserver: Peer URLs already exists"
NOT_FOUND = "etcdserver: member not found"
TOO_MANY_LEARNERS = "etcdserver: too many learner members in cluster"
NOT_A_LEARNER = "etcdserver: can only promote a learner member"
NOT_IN_SYNC = "etcdserver: can only promote a learner member which is in sync with leader"


@frozen(kw_only=True)
class Roster:
    """The members as a leader sees them. Each method returns etcd's error, or None if it accepts the change.

    Attributes:
        started: The founders, and the added voters that have ever run.
        connected: The voters to which the leader has a connection, including itself.
        caught_up: The learners that have enough of the leader's log to be promoted.
    """

    voters: frozenset[str]
    learners: frozenset[str]
    started: frozenset[str]
    connected: frozenset[str]
    caught_up: frozenset[str]

    def refusal_to_add(self, name: str) -> str | None:
        if not self._suffice_for_one_more(self.started):
            return NOT_STARTED
        return self._refusal_of_any_new_member(name)

    def refusal_to_add_learner(self, name: str) -> str | None:
        return self._refusal_of_any_new_member(name) or (TOO_MANY_LEARNERS if self.learners else None)

    def _refusal_of_any_new_member(self, name: str) -> str | None:
        if not self._suffice_for_one_more(self.connected):  # etcd counts even a learner as one more voter
            return UNHEALTHY
        return EXISTS if name in self.voters | self.learners else None

    def _suffice_for_one_more(self, voters: frozenset[str]) -> bool:
        """Return whether some voters would be a quorum after another one is added.

        A cluster of one voter is exempt, because it could never grow otherwise.
        """
        return len(self.voters) == 1 or is_quorum(len(voters), len(self.voters) + 1)

    def refusal_to_promote(self, name: str) -> str | None:
        if name not in self.learners:
            return NOT_A_LEARNER if name in self.voters else NOT_FOUND
        if name not in self.caught_up:
            return NOT_IN_SYNC
        return None if is_quorum(len(self.started) + 1, len(self.voters) + 1) else NOT_STARTED

    def refusal_to_remove(self, name: str) -> str | None:
        if name not in self.voters:
            return None if name in self.learners else NOT_FOUND
        remaining = len(self.voters) - 1
        if not is_quorum(len(self.started - {name}), remaining):
            return NOT_STARTED
        if name in self.connected and not is_quorum(len(self.connected) - 1, remaining):
            return UNHEALTHY
        return None
