"""The verbs for elections and replication, which every Raft scenario has."""

from collections.abc import Collection, Iterable, Sequence
from typing import Any

from seatrial.core.errors import WrongUsage
from seatrial.core.faults import Ask, Cut, Environment, Heal, OneWay
from seatrial.core.process import Message, ProcessId
from seatrial.core.system import Action
from seatrial.core.verbs import Verbs
from seatrial.core.view import warn_without_raising
from seatrial.model.raft.events import DoesNotLead, SendAppendEntries
from seatrial.model.raft.messages import PreVoteResponse, RequestPreVote, RequestVote, RequestVoteResponse
from seatrial.model.raft.snapshots.state import SendSnapshot
from seatrial.properties.raft.view import RaftView, last_entry_id
from seatrial.support.text import listed

VOTING = (RequestVote, RequestVoteResponse, RequestPreVote, PreVoteResponse)

MAX_ELECTIONS = 3
"""Timeouts to try before giving up on electing a server. The first may only teach it the current term, and
the second may fail because the others have already voted in the next one.
"""

_SCRIPT_LEVEL = 4
"""The ``stacklevel`` of the line in a script that calls a verb."""

_SWITCHES = {"snapshots": "compactions", "transfer": "transfers"}
"""The parameter that turns off the steps of a feature."""


class BasicVerbs(Verbs):
    """The methods for elections, client requests, replication and links need no feature.

    `settle` lets the leaders replicate their logs, but lets no election timeout fire.
    """

    def time_out(self, name: str) -> None:
        """Make a server start an election. Its requests stay in flight."""
        self._running(name, "start an election at")
        what = f"start an election at {name}"
        if not self._own(name, "time-out"):
            self.script.grow("challengers", None, what)
        timeouts = self._own(name, "time-out")
        if any(map(self.script.try_take, timeouts)):
            return
        server = self._view[name]
        if server.applied_index < server.commit_index and not server.is_leader:
            raise self.script.impossible(
                what, f"it has entries to apply; call release_applying({name!r}) first"
            )
        if name not in (*server.voters, *server.outgoing):
            status = "a learner" if name in server.learners else "not a member"
            raise self.script.impossible(what, f"it is {status} in its own configuration")
        if not server.is_leader and (reason := self._why_too_early(name, timeouts)):
            raise self.script.impossible(what, reason)
        self.script.take_first(timeouts, what)

    def elect(self, name: str, voters: Collection[str] | None = None) -> None:
        """Make a server the leader, with the votes of the servers that it reaches, or only of `voters`.

        Only votes and requests for votes are delivered. Nothing happens if it is a leader already, even of an
        old term.
        """
        self._running(name, "elect")
        asked = {name, *self._peers(voters, "elect")}
        server = self._view[name]
        latest_term = max(other.term for other in self._view.servers)
        if server.is_leader and server.term < latest_term:
            warn_without_raising(
                f"elect does nothing: {name} still leads term {server.term}, although term {latest_term} has "
                f"begun; to depose it, first call crash('{name}') and restart('{name}'), or settle()",
                _SCRIPT_LEVEL,
            )

        def is_vote(message: Message) -> bool:
            ends = {message.source, message.destination}
            return isinstance(message.payload, VOTING) and name in ends and ends <= asked

        for _ in range(MAX_ELECTIONS):
            if self._view[name].is_leader:
                return
            for action in self.script.candidates("lease"):  # with CheckQuorum, time must pass first
                if action.parts[0][0] in asked:
                    self.script.try_take(action)
            self.time_out(name)
            self._drain(is_vote)
        if not self._view[name].is_leader:
            raise self.script.impossible(f"elect {name}", self._why_not_elected(name, asked))

    def request(self, name: str | None = None) -> str:
        """Ask a leader, by default the latest, to store a new value. Return the value, such as ``"v1"``."""
        leader = self._leader(name, "send a request to")
        self._ask(leader, self._requests(leader), f"send a request to {leader}")
        log = self._view[leader].log
        return log[-1].value if log else ""

    def replicate(self, name: str | None = None, to: Collection[str] | None = None) -> None:
        """Send a leader's entries or snapshot to the servers `to`, or all, until nothing changes."""
        leader = self._leader(name, "replicate from")
        ends = {leader, *self._peers(to, "replicate")}
        sends = self._sends(leader, ends)
        start = self.script.length

        def is_selected(message: Message) -> bool:
            link = {message.source, message.destination}
            return not isinstance(message.payload, VOTING) and leader in link and link <= ends

        seen = set()  # a mutant's memory may go round in a circle, with every heartbeat
        while self.script.locals not in seen:
            seen.add(self.script.locals)
            for action in sends:
                self._attempt(action, is_selected)
            self._check_length(start)
        down = [peer for peer in sorted(ends) if not self._view[peer].is_up]
        if to is not None and down:
            warn_without_raising(f"replicate skips {listed(down)}; call restart() first", _SCRIPT_LEVEL)

    def send(self, name: str | None = None, to: Collection[str] | None = None) -> None:
        """Make a leader send one message to each server in `to`, or to every peer, and leave it in flight.

        A peer gets its next entries, the snapshot if those are compacted, or a heartbeat if it lacks none.
        """
        peers = self._peers(to, "send")
        leader = self._leader(name, "send from")
        for peer in peers:
            if self._local(leader).progress_of(peer) is not None:
                self._send(leader, peer)
            elif to is not None:
                reason = (
                    "it is the leader" if peer == leader else f"it is not in the configuration of {leader}"
                )
                raise self.script.impossible(f"send to {peer}", f"{reason}; name one of the leader's peers")

    def duplicate(self, source: str | None = None, to: str | None = None, kind: str | None = None) -> None:
        """Deliver a copy of each message that matches, as for `deliver`. The originals stay in flight."""
        if not any(item.name == "duplicate" for item in self.script.system.kinds):
            raise WrongUsage(
                "cannot duplicate a message: this scenario has no such step; use one such as raft"
            )
        self._each_message("duplicate", lambda: self.script.candidates("duplicate"), source, to, kind)

    def isolate(self, *names: str) -> None:
        """Cut every link of some servers. Links that are cut already stay so."""
        servers = self._linked()
        if len(self._known(names, "isolate", servers)) == 1 and not self.script.cuts:
            super().partition(names)  # some scenarios can only split the cluster in two
        for name in names:
            for other in servers:
                if other != name and frozenset((name, other)) not in self.script.cuts:
                    self.cut(name, other)

    def cut_one_way(self, source: str, to: str) -> None:
        """Block the messages from one server to another, which wait until `heal`. The reverse still works."""
        self._known((source, to), "cut_one_way", self._linked())
        what = f"block the messages from {source} to {to}"
        self.script.grow("one-way", 1, what)
        self.script.take_first(self._with_event(Cut(OneWay(ProcessId(source), ProcessId(to)))), what)

    def partition(self, *groups: Collection[str]) -> None:
        """Cut the links between groups, and restore the others. Servers in no group form one more."""
        for ends in self._view.one_way_cuts:
            direction = OneWay(*map(ProcessId, ends))
            self.script.take_first(self._with_event(Heal(direction)), "restore a link")
        super().partition(*groups)

    def _are_connected(self, first: str, second: str) -> bool:
        """Return whether a request and its reply can pass between two servers."""
        ends = frozenset((first, second))
        return ends not in self.script.cuts and ends not in map(frozenset, self._view.one_way_cuts)

    @property
    def _view(self) -> RaftView:
        return self.script.view  # type: ignore[no-any-return]

    def _linked(self) -> Sequence[str]:
        return [*self._view.members()]

    def _routine(self) -> Iterable[Action]:
        # A script that begins a compaction or a transfer with `take` also takes the step that follows it.
        follow_ups = {"compact": "send-snapshot", "transfer": "timeout-now"}
        kinds = [kind for first, kind in follow_ups.items() if not self.script.was_taken_by_hand(first)]
        return self.script.candidates("send", *kinds, "leave")

    def _local(self, name: str) -> Any:
        """Return the local state of a server."""
        return self.script.state.locals[self.script.system.processes.index(name)]

    def _own(self, name: str, kind: str) -> list[Action]:
        """Return the actions of a kind that a server initiates."""
        return [action for action in self.script.candidates(kind) if action.parts[0][0] == name]

    def _sends(self, leader: str, peers: Collection[str]) -> list[Action]:
        """Return the actions in which a leader sends entries or its snapshot to some peers."""
        return [
            action
            for action in self.script.candidates("send", "send-snapshot")
            if action.parts[0][0] == leader
            if not isinstance(event := action.parts[0][1], SendAppendEntries | SendSnapshot)
            or event.peer in peers
        ]

    def _send(self, leader: str, peer: str) -> None:
        if any(map(self.script.try_take, self._sends(leader, [peer]))):
            return
        what = f"send a heartbeat to {peer}"  # with a fixed workload, that is a step of its own
        self.script.grow("heartbeats", 1, what)
        heartbeats = (action for action in self._own(leader, "heartbeat") if action.parts[0][1].peer == peer)
        self.script.take_first(heartbeats, what)

    def _require(self, kind: str, feature: str, what: str) -> None:
        """Raise WrongUsage unless the scenario has actions of this `kind`, which `feature` provides.

        The error is not NotPossible, so that a test which expects a refusal cannot pass for lack of the
        feature. `what` names the attempted operation in the message.
        """
        if not self.script.candidates(kind):
            switch = _SWITCHES.get(feature)
            if switch and self.script.parameters.get(switch) == 0:
                raise WrongUsage(f"cannot {what}: {switch}=0 rules it out; omit that parameter")
            raise WrongUsage(
                f"cannot {what}: this scenario has no such step; "
                f"use one with the feature {feature}, such as raft+{feature}"
            )

    def _ask(self, leader: str, actions: Iterable[Action], what: str, reason: str | None = None) -> None:
        """Take the first enabled one of `actions`, which are requests to `leader`, or raise NotPossible.

        The error names the operation `what`. Its cause is a leadership transfer if one is in progress, or
        else `reason`, or else the model's own explanation.
        """
        actions = list(actions)
        if any(map(self.script.try_take, actions)):
            return
        if transferee := self._view[leader].transferee:
            reason = f"{leader} is handing over to {transferee}; call settle() or abort_transfer() first"
        if reason is not None:
            raise self.script.impossible(what, reason)
        self.script.take_first(actions, what)

    def _requests(self, leader: str) -> Iterable[Action]:
        """Return the actions that may send a new client request to `leader`.

        If the scenario numbers its requests, only the next one can be enabled, so the others are left out.
        """
        numbered = [
            action
            for local in self.script.state.locals
            if isinstance(local, Environment)
            for action in self.script.with_event(Ask(local.requests + 1))
            if action.kind == "request" and leader in dict(action.parts)
        ]
        return numbered or self._at(leader, "request")

    def _peers(self, names: Collection[str] | None, verb: str) -> Collection[str]:
        servers = self._view.members()
        if names is None:
            return servers
        names = [names] if isinstance(names, str) else [*names]
        return names and self._known(names, verb, servers)

    def _running(self, name: str, what: str) -> None:
        """Raise an error about the operation `what`, unless `name` is a server that is up."""
        self._known([name], what, self._view.members())
        if not self._view[name].is_up:
            raise self.script.impossible(f"{what} {name}", f"it is down; call restart({name!r}) first")

    def _leader(self, name: str | None, what: str) -> str:
        """Return `name`, or by default the latest leader's name. Raises NotPossible unless it leads."""
        leader = self._view.leader
        if name is None and leader is None:
            raise self.script.impossible(f"{what} the leader", "there is none; call elect() first")
        server = self._view[name or leader.name]  # type: ignore[union-attr]  # one of them is set
        if not server.is_leader:
            role = f"a {server.role}" if server.is_up else "down"
            remedy = f"the leader is {leader.name}" if leader else "call elect() first"
            raise self.script.impossible(f"{what} {name}", f"it is {role}; {remedy}")
        return server.name

    def _why_too_early(self, name: str, timeouts: Sequence[Action]) -> str | None:
        """Explain that a server cannot time out while it reaches a leader, or return None if that is not so.

        Only scenarios with a timing assumption have that restriction.
        """
        cause = "with early_timeouts=0" if "early-timeouts" in self.script.parameters else "in this scenario"
        for leader in self._view.leaders:
            is_guard = any((leader.name, DoesNotLead()) in action.parts for action in timeouts)
            if is_guard and frozenset((name, leader.name)) not in self.script.cuts:
                remedy = "use a scenario with arbitrary timeouts, such as raft"
                if self.script.candidates("transfer"):
                    remedy = f"call transfer({name!r})"
                elif self.script.candidates("crash"):
                    remedy = f"call crash({leader.name!r}) first"
                return f"{cause}, no server times out while it reaches the leader {leader.name}; {remedy}"
        return None

    def _why_not_elected(self, name: str, asked: Collection[str]) -> str:
        view, reasons = self._view, dict[str, list[str]]()
        for server in view.servers:
            if not server.is_up:
                reason = "down"
            elif not self._are_connected(name, server.name):
                reason = "cut off"
            elif server.name not in asked:
                reason = "not asked"
            elif server.name == name or (server.vote, server.term) == (name, view[name].term):
                reason = "in favour"
            else:
                is_ahead = last_entry_id(server) > last_entry_id(view[name])
                reason = "against, with a more up-to-date log" if is_ahead else "against"
            reasons.setdefault(reason, []).append(server.name)
        return (
            f"it gets no majority ({'; '.join(f'{key}: {listed(names)}' for key, names in reasons.items())})"
        )
