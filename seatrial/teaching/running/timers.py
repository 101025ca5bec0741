"""The clock of a running cluster: which timers run, what resets them, and the steps that they take."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import TypeAlias

from attrs import frozen

from seatrial.core.process import Message, Receive
from seatrial.core.system import Action, GlobalState, System
from seatrial.model.raft.events import ElectionTimeout, QuorumTimeout, SharedTimeout
from seatrial.model.raft.messages import RequestVoteResponse
from seatrial.model.raft.state import Role, Server, ServerId
from seatrial.teaching.timing.clock import MS, Span
from seatrial.teaching.timing.raft_time import resets_election_timer

ELECTION_TIMEOUT = (150 * MS, 300 * MS)  # Raft paper §5.2
HEARTBEAT = 75 * MS
TRANSIT = (18 * MS, 24 * MS)  # slow for a network, so that the eye can follow

RETRY = 50 * MS
"""How soon an election timer runs out again if the model did not allow the election."""

PERIOD = 300 * MS
"""A multiple of every interval at which a timer repeats."""

TIMERS: dict[str, tuple[tuple[str, ...], Span]] = {
    "election": (("time-out",), ELECTION_TIMEOUT),
    "silence": (("lease", "expire-promise"), (150 * MS, 150 * MS)),
    "send": (("send", "send-snapshot", "heartbeat"), (HEARTBEAT, HEARTBEAT)),
    "quorum": (("quorum", "expire-lease", "abort-transfer"), (PERIOD, PERIOD)),
    "chores": (("leave", "timeout-now", "confirm", "reply"), (HEARTBEAT, HEARTBEAT)),
}
"""For each timer, the kinds of the actions that it takes, and how long it runs."""

Choices: TypeAlias = Sequence[Action]
"""Actions of which the first that is enabled is taken."""


@frozen
class Timer:
    """Identifies one of a server's `TIMERS`. A leader has a separate ``send`` timer for each `peer`."""

    name: str
    server: str
    peer: str = ""

    def __str__(self) -> str:
        return f"{self.name} {self.server} {self.peer}"


Cause: TypeAlias = Message | Timer


def servers_in(state: GlobalState) -> list[Server]:
    """Return the servers among the processes."""
    return [local for local in state.locals if isinstance(local, Server)]


class Timers:
    """Finds the actions of a system for timers, messages and servers."""

    def __init__(self, system: System) -> None:
        self._system = system
        self._kinds = {kind.name: kind for kind in system.kinds}
        self._owned: dict[tuple[str, str], list[Action]] = defaultdict(list)
        names = {server.id for server in servers_in(system.initial())}
        for kind in system.kinds:
            for action in kind.static:
                parts = [(process, event) for process, event in action.parts if process in names]
                for number, (process, event) in enumerate(parts):
                    if number == 0 or isinstance(event, SharedTimeout):  # the other parts are guards
                        self._owned[process, kind.name].append(action)

    def owned(self, server: str, *kinds: str) -> list[Action]:
        """Return the actions of these kinds that a server can initiate, whether enabled or not."""
        return [action for kind in kinds for action in self._owned.get((server, kind), ())]

    def on_message(self, message: Message, *kinds: str) -> list[Action]:
        """Return the actions of some kinds, such as ``lose``, for a message."""
        makers = (self._kinds[kind].for_message for kind in kinds if kind in self._kinds)
        return [action for make in makers if make and (action := make(message))]

    def running(self, state: GlobalState) -> Iterator[Timer]:
        """Yield the timers that run in a state."""
        for server in servers_in(state):
            if server.volatile is None:
                continue
            for name in ("quorum", "chores") if server.leads() else ("election", "silence", "chores"):
                if any((server.id, kind) in self._owned for kind in TIMERS[name][0]):
                    yield Timer(name, server.id)
            if server.leads():
                peers = sorted(progress.peer for progress in server.volatile.progress)
                yield from (Timer("send", server.id, peer) for peer in peers)

    def resets(self, before: GlobalState, action: Action, after: GlobalState) -> dict[Cause, Span]:
        """Return the timers that a step starts again, with their durations."""
        durations: dict[Cause, Span] = {}
        for old, new in zip(servers_in(before), servers_in(after), strict=True):
            if new.leads():
                durations |= {Timer("send", new.id, peer): (0, 0) for peer in _peers_to_update(old, new)}
            for process, event in action.parts:
                if process == new.id and isinstance(event, Receive | ElectionTimeout):
                    reaction = self._system.reaction(process, old, event)
                    if reaction and resets_election_timer(new, old, event, reaction[0]):
                        durations |= {
                            Timer(name, new.id): TIMERS[name][1] for name in ("election", "silence")
                        }
        return durations

    def when_due(self, cause: Cause, state: GlobalState, heard: frozenset[str]) -> list[Choices]:
        """Return the steps to try when a message arrives or a timer runs out.

        Each step is a list of alternatives, of which the first enabled action is taken. `heard` has the peers
        that the timer's server can exchange messages with.
        """
        if isinstance(cause, Message):
            kinds = ("lose", "deliver") if self._ends_candidacy(cause, state) else ("deliver", "lose")
            return [self.on_message(cause, *kinds)]
        actions = self.owned(cause.server, *TIMERS[cause.name][0])
        if cause.name == "send":
            return [[action for action in actions if action.parts[0][1].peer == cause.peer]]
        if cause.name == "election":
            return [actions]
        return [
            [action]
            for action in actions
            if not isinstance(event := action.parts[0][1], QuorumTimeout) or event.heard == heard
        ]

    def _ends_candidacy(self, message: Message, state: GlobalState) -> bool:
        """Return whether a refused vote would make a candidate give up its term.

        The model gives up as etcd does. The paper's candidate ignores refusals, which equals losing them.
        """
        if not isinstance(message.payload, RequestVoteResponse) or message.payload.vote_granted:
            return False
        old = state.locals[self._system.processes.index(message.destination)]
        reaction = self._system.reaction(message.destination, old, Receive(message))
        if reaction is None or not isinstance(new := reaction[0].local, Server):
            return False
        roles = (old.running().role, new.running().role)
        return roles == (Role.CANDIDATE, Role.FOLLOWER) and old.durable == new.durable


def _peers_to_update(before: Server, leader: Server) -> Iterator[ServerId]:
    """Yield all peers after an election or a request, and a peer that has answered but is still behind."""
    log = leader.durable.log
    for progress in leader.running().progress:
        is_catching_up = progress != before.progress_of(progress.peer) and progress.next_index <= len(log)
        if not before.leads() or log != before.durable.log or is_catching_up:
            yield progress.peer
