"""The verbs that change the members of a Raft cluster."""

from collections.abc import Collection, Iterable

from seatrial.core.errors import WrongUsage
from seatrial.model.raft.events import ChangeRequest
from seatrial.model.raft.quorum import is_joint_quorum
from seatrial.model.raft.state import ConfChange, Configuration, ServerId, term_at
from seatrial.properties.raft.view import ServerView
from seatrial.scenarios.raft.scripting.basic_verbs import BasicVerbs


class MembershipVerbs(BasicVerbs):
    """The methods that change the members need ``single-change`` or ``joint``, and some need ``learners``.

    Each appends a configuration entry, and `settle` completes the change. To have a spare server, create the
    cluster with ``servers=4, members=3``.
    """

    def add_learner(self, name: str, *, leader: str | None = None) -> None:
        """Add a server that receives the log but does not vote."""
        current = self._before_change(leader, "add", name, "not a member")
        self.change_configuration(current.voters, [*current.learners, name], leader=leader)

    def add_voter(self, name: str, *, leader: str | None = None) -> None:
        """Add a server that counts towards the quorum, even before it has caught up."""
        current = self._before_change(leader, "add", name, "not a member")
        self.change_configuration([*current.voters, name], leader=leader)

    def promote(self, name: str, *, leader: str | None = None) -> None:
        """Make a learner a voter."""
        current = self._before_change(leader, "promote", name, "a learner")
        self.change_configuration([*current.voters, name], leader=leader)

    def demote(self, name: str, *, leader: str | None = None) -> None:
        """Make a voter a learner."""
        current = self._before_change(leader, "demote", name, "a voter")
        self.change_configuration({*current.voters} - {name}, [*current.learners, name], leader=leader)

    def remove(self, name: str, *, leader: str | None = None) -> None:
        """Remove a voter or a learner. It keeps running, but gets no more entries."""
        current = self._before_change(leader, "remove", name, "a voter", "a learner")
        self.change_configuration({*current.voters} - {name}, {*current.learners} - {name}, leader=leader)

    def change_configuration(
        self, voters: Collection[str], learners: Collection[str] | None = None, *, leader: str | None = None
    ) -> None:
        """Change to these voters and learners. By default, the learners that do not become voters stay."""
        self._require("change", "joint", "change the configuration")
        leader = self._leader(leader, "change the configuration at")
        new_voters = self._servers(voters)
        new_learners = (
            self._servers(self._view[leader].learners) - new_voters
            if learners is None
            else self._servers(learners)
        )
        target = Configuration(new_voters, learners=new_learners)
        what = f"change to {target}"
        if not new_voters or new_voters & new_learners:
            raise self.script.impossible(what, "a configuration needs a voter, and no voter can be a learner")
        actions = [act for act in self.script.with_event(ChangeRequest(target)) if leader in dict(act.parts)]
        if not actions:
            raise WrongUsage(
                f"cannot {what}: this scenario has no learners, or fixes its changes; "
                "use one such as raft+joint+learners"
            )
        self._ask(leader, actions, what, self._why_refused(leader, target))

    def leave_joint(self, leader: str | None = None) -> None:
        """Append the new configuration of a joint change. `settle` does so too, but `replicate` does not."""
        self._require("leave", "joint", "leave a joint configuration")
        leader = self._leader(leader, "leave the joint configuration at")
        is_joint = bool(self._view[leader].outgoing) or self._has_uncommitted(leader, ConfChange)
        reason = "it is not committed; call replicate() first" if is_joint else "there is none"
        self._ask(leader, self._own(leader, "leave"), "leave the joint configuration", reason)

    def _servers(self, names: Collection[str]) -> frozenset[ServerId]:
        names = names if isinstance(names, Iterable) and not isinstance(names, str) else [names]
        for name in names:
            if not isinstance(name, str):
                raise WrongUsage(f"{name!r} is not the name of a server; pass one such as 'n1'")
            if name not in self._view:
                count = len(self._view.servers)
                raise WrongUsage(
                    f"the cluster has no server {name!r}; "
                    f"to start with a spare one, pass servers={count + 1}, members={count}"
                )
        return frozenset(map(ServerId, names))

    def _before_change(self, leader: str | None, verb: str, name: str, *allowed: str) -> ServerView:
        """Return the leader's view, after checking the status of the server `name` in its configuration.

        Raises NotPossible unless that status is in `allowed`. It is ``"a voter"``, ``"a learner"`` or ``"not
        a member"``.
        """
        self._require("change", "single-change", f"{verb} {name}")
        self._servers([name])
        current = self._view[self._leader(leader, "change the configuration at")]
        statuses = dict.fromkeys(current.learners, "a learner") | dict.fromkeys(current.voters, "a voter")
        status = statuses.get(name, "not a member")
        if status not in allowed:
            reason = f"it is {status}"
            if self._has_uncommitted(current.name, ConfChange):  # the view does not show that change yet
                reason += f", and {self._change_in_progress(current)}"
            raise self.script.impossible(f"{verb} {name}", reason)
        return current

    def _has_uncommitted(self, leader: str, kind: type[Configuration]) -> bool:
        entries = self._local(leader).durable.log[self._view[leader].commit_index :]
        return any(isinstance(entry.value, kind) for entry in entries)

    def _change_in_progress(self, leader: ServerView) -> str:
        """Return the message that a change is unfinished, which also says if the leader lacks a quorum."""
        running = [server.name for server in self._view.servers if server.is_up]
        reached = [name for name in running if self._are_connected(leader.name, name)]
        if is_joint_quorum(frozenset(reached), frozenset(leader.voters), frozenset(leader.outgoing)):
            return "another change is in progress; call settle() first"
        return f"another change is in progress, and {leader.name} reaches no quorum to commit it"

    def _why_refused(self, leader: str, target: Configuration) -> str:
        """Return the explanation to show if `leader` refuses to change to `target`, by the correct rules."""
        view = self._view[leader]
        log = self._local(leader).durable.log
        if view.outgoing or self._has_uncommitted(leader, Configuration):
            return self._change_in_progress(view)
        if {*view.voters} == target.voters and {*view.learners} == target.learners:
            return "that is the configuration already"
        if term_at(log, view.commit_index) != view.term:
            return f"{leader} has committed no entry in its term; call request() and settle() first"
        return "it changes more than one server; change one at a time, or add the feature joint"
