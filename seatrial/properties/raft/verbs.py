"""Raft's verbs for scripted runs."""

from collections.abc import Collection, Iterable, Sequence

from seatrial.core.faults import Ask, Environment
from seatrial.core.process import Message
from seatrial.core.system import Action
from seatrial.core.verbs import Verbs
from seatrial.model.raft.events import SendAppendEntries
from seatrial.model.raft.messages import PreVoteResponse, RequestPreVote, RequestVote, RequestVoteResponse
from seatrial.properties.raft.view import RaftView
from seatrial.support.text import listed

VOTING = (RequestVote, RequestVoteResponse, RequestPreVote, PreVoteResponse)

MAX_ELECTIONS = 3
"""Timeouts to try before giving up on electing a server. The first may only teach it the current term, and
the second may fail because the others have already voted in the next one.
"""


class RaftVerbs(Verbs):
    """The verbs of the Raft scenarios. `settle` replicates entries, but starts no election."""

    def time_out(self, name: str) -> None:
        """Make a server start an election. Its requests stay in flight."""
        self._running(name, "start an election at")
        timeouts = (action for action in self.script.candidates("time-out") if action.parts[0][0] == name)
        self.script.take_first(timeouts, f"start an election at {name}")

    def elect(self, name: str, voters: Collection[str] | None = None) -> None:
        """Make a server the leader, with the votes of the servers that it reaches, or only of `voters`.

        Only votes and requests for votes are delivered. Nothing happens if it is a leader already.
        """
        self._running(name, "elect")
        asked = {name, *self._peers(voters, "elect")}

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
        self.script.take_first(self._requests(leader), f"send a request to {leader}")
        log = self._view[leader].log
        return log[-1].value if log else ""

    def replicate(self, name: str | None = None, to: Collection[str] | None = None) -> None:
        """Exchange AppendEntries between a leader and the servers `to`, or all, until nothing changes."""
        leader = self._leader(name, "replicate from")
        ends = {leader, *self._peers(to, "replicate")}
        sends = [
            action
            for action in self.script.candidates("send")
            if action.parts[0][0] == leader
            if not isinstance(event := action.parts[0][1], SendAppendEntries) or event.peer in ends
        ]
        start = self.script.length

        def is_selected(message: Message) -> bool:
            link = {message.source, message.destination}
            return not isinstance(message.payload, VOTING) and leader in link and link <= ends

        while sum(self._attempt(action, is_selected) for action in sends):
            self._check_length(start)

    def isolate(self, *names: str) -> None:
        """Cut every link of some servers. Links that are cut already stay so."""
        servers = self._linked()
        if len(self._known(names, "isolate", servers)) == 1 and not self.script.cuts:
            self.partition(names)  # some scenarios can only split the cluster in two
        for name in names:
            for other in servers:
                if other != name and frozenset((name, other)) not in self.script.cuts:
                    self.cut(name, other)

    @property
    def _view(self) -> RaftView:
        return self.script.view  # type: ignore[no-any-return]

    def _linked(self) -> Sequence[str]:
        return [*self._view.members()]

    def _routine(self) -> Iterable[Action]:
        return self.script.candidates("send", "leave")

    def _requests(self, leader: str) -> Iterable[Action]:
        """Return the requests to try. If they are numbered, only the next one can be enabled."""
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
        self._known([name], what, self._view.members())
        if not self._view[name].is_up:
            raise self.script.impossible(f"{what} {name}", f"it is down; call restart({name!r}) first")

    def _leader(self, name: str | None, what: str) -> str:
        """Return the name of a leader. Raises NotPossible if that server is none, or if there is none."""
        leader = self._view.leader
        if name is None and leader is None:
            raise self.script.impossible(f"{what} the leader", "there is none; call elect() first")
        server = self._view[name or leader.name]  # type: ignore[union-attr]  # one of them is set
        if not server.is_leader:
            role = f"a {server.role}" if server.is_up else "down"
            remedy = f"the leader is {leader.name}" if leader else "call elect() first"
            raise self.script.impossible(f"{what} {name}", f"it is {role}; {remedy}")
        return server.name

    def _why_not_elected(self, name: str, asked: Collection[str]) -> str:
        view, reasons = self._view, dict[str, list[str]]()
        for server in view.servers:
            if not server.is_up:
                reason = "down"
            elif frozenset((name, server.name)) in self.script.cuts:
                reason = "cut off"
            elif server.name not in asked:
                reason = "not asked"
            elif server.name == name or (server.vote, server.term) == (name, view[name].term):
                reason = "in favour"
            else:
                logs = [(log[-1].term if log else 0, len(log)) for log in (server.log, view[name].log)]
                reason = "against, with a more up-to-date log" if logs[0] > logs[1] else "against"
            reasons.setdefault(reason, []).append(server.name)
        return (
            f"it gets no majority ({'; '.join(f'{key}: {listed(names)}' for key, names in reasons.items())})"
        )
