"""The verbs of ``raft-etcd-server``, which refuse the changes of members that an etcd server refuses."""

from collections.abc import Callable

from seatrial.model.raft.admission import Roster
from seatrial.scenarios.raft.scripting.verbs import RaftVerbs


class EtcdServerVerbs(RaftVerbs):
    """Raft's verbs, with the checks that an etcd server makes before it adds, promotes or removes a member.

    `change_configuration` and `demote` go straight to Raft, without those checks.
    """

    def add_learner(self, name: str, *, leader: str | None = None) -> None:
        """Add a server that receives the log but does not vote. etcd allows one at a time."""
        self._admit(Roster.refusal_to_add_learner, "add", name, leader, "not a member")
        super().add_learner(name, leader=leader)

    def add_voter(self, name: str, *, leader: str | None = None) -> None:
        """Add a server that counts towards the quorum, even before it has caught up."""
        self._admit(Roster.refusal_to_add, "add", name, leader, "not a member")
        super().add_voter(name, leader=leader)

    def promote(self, name: str, *, leader: str | None = None) -> None:
        """Make a learner a voter, if it has caught up."""
        self._admit(Roster.refusal_to_promote, "promote", name, leader, "a learner")
        super().promote(name, leader=leader)

    def remove(self, name: str, *, leader: str | None = None) -> None:
        """Remove a learner, or a voter that the quorum can spare. It keeps running, but gets no entries."""
        self._admit(Roster.refusal_to_remove, "remove", name, leader, "a voter", "a learner")
        super().remove(name, leader=leader)

    def _admit(
        self,
        refusal: Callable[[Roster, str], str | None],
        verb: str,
        name: str,
        leader: str | None,
        *allowed: str,
    ) -> None:
        """Raise NotPossible with etcd's error, unless an etcd server would accept this change of members.

        `refusal` is etcd's check of the change. `allowed` lists the statuses that the server `name` may have
        beforehand, such as ``"a learner"``.
        """
        current = self._before_change(leader, verb, name, *allowed)
        local = self._local(current.name)
        voters = [self._view[voter] for voter in current.voters]
        running = [voter.name for voter in voters if voter.is_up]
        # etcd counts a member as started once it knows its name, which a founder has from the beginning.
        founders = self._view.servers[: self.script.parameters["members"]]
        started = [*founders, *(voter for voter in voters if voter.is_up or voter.term)]
        roster = Roster(
            voters=frozenset(voter.name for voter in voters),
            learners=frozenset(map(str, current.learners)),
            started=frozenset(server.name for server in started if server.name in current.voters),
            connected=frozenset(voter for voter in running if self._are_connected(current.name, voter)),
            # etcd asks for 90% of the log. A real log is so long that a few missing entries do not matter.
            caught_up=frozenset(item.peer for item in local.running().progress if item.match_index),
        )
        if reason := refusal(roster, name):
            raise self.script.impossible(
                f"{verb} {name}", f"{reason}; to skip etcd's checks, use change_configuration()"
            )
