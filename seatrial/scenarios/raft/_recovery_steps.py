"""The steps with which a Raft group recovers. `recovery` has the goals that they must reach."""

from collections import Counter
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from functools import lru_cache
from typing import Any

from attrs import frozen

from seatrial.core.process import Event, Passed, ProcessId, replace
from seatrial.core.recovery import (
    Attempt,
)
from seatrial.core.system import Action, Parts, System
from seatrial.model.raft import events
from seatrial.model.raft.service import events as service
from seatrial.model.raft.service.clients import CLIENTS
from seatrial.model.raft.snapshots.state import Compact, SendSnapshot
from seatrial.model.raft.state import Configuration, Role, Server, ServerId
from seatrial.model.raft.transfer.state import SendTimeoutNow, TransferTimeout
from seatrial.model.raft.variants.membership import configuration_of
from seatrial.support.text import Identifier, joined, say

LOOP_STEPS = 200
MIN_REPEATS = 5
"""A message belongs to a loop if it is delivered `MIN_REPEATS` times in the last `LOOP_STEPS` steps."""


@frozen
class Setting:
    """The system, its initial configuration and its features, which all of its recoveries share."""

    system: System
    initial: Configuration
    kinds: frozenset[str]
    has_clients: bool
    has_reads: bool
    forwards: bool
    may_cut_off: bool
    has_timers: bool
    ignores_old_leaders: bool


@lru_cache(1024)
def _extra_action(server: ProcessId, event: Event) -> Action:
    """Return an action in which a server handles an event, for events that the bounded system does not offer.

    A request or a reply also reaches the clients' history, as in the model's own actions.
    """
    parts: Parts = ((server, event),)
    text = f"{server} handles {type(event).__name__}"
    if isinstance(event, events.ClientRequest):
        text = f"a client sends {server} the request “{event.value}”"
    elif isinstance(event, service.Submit):
        parts = ((CLIENTS, service.Call(event.command)), *parts)
        text = f"a client sends {server} the request “{event.command}”"
    elif isinstance(event, service.Reply):
        parts = (*parts, (CLIENTS, Passed()))
        text = f"{server} answers the request “{event.command}”"
    return Action("recover", parts, description=text)


class RecoverySteps:
    """Crashes, elections and routine work, in which every message arrives at once."""

    def __init__(self, setting: Setting, attempt: Attempt) -> None:
        self._setting = setting
        self._script = attempt.script
        self._random = attempt.random
        self._everyone = [item.id for item in self._script.locals if isinstance(item, Server)]
        self._names = self._everyone
        """The servers that take part."""

    # The state

    @property
    def _servers(self) -> dict[Any, Any]:
        return {name: self._script.local(name) for name in self._names}

    def _leader(self) -> Server | None:
        leaders: list[Server] = [server for server in self._servers.values() if server.leads()]
        return max(leaders, key=lambda server: server.durable.current_term, default=None)

    def _term(self, name: ServerId) -> int:
        return int(self._servers[name].durable.current_term)

    def _configuration(self, server: Server) -> Configuration:
        return configuration_of(server, self._setting.initial)

    def _members(self, leader: Server) -> list[ServerId]:
        configuration = self._configuration(leader)
        members = configuration.voters | configuration.outgoing | configuration.learners
        return sorted(members.intersection(self._names))

    def _follows(self, name: ServerId) -> bool:
        """Return whether a server gets the heartbeats of a leader of its term."""
        server = self._servers[name]
        return server.running().role is Role.FOLLOWER and any(
            other.durable.current_term == server.durable.current_term and other.progress_of(name)
            for other in self._servers.values()
        )

    def _is_quorum(self, names: Collection[ServerId]) -> bool:
        """Return whether some servers are a quorum of the configuration of each of them."""
        configurations = [self._configuration(self._script.local(name)) for name in names]
        return bool(names) and all(each.has_quorum(frozenset(names)) for each in configurations)

    # Steps

    def _heal(self) -> None:
        for action in self._script.candidates("heal"):
            self._script.try_take(action)

    def _compact_sometimes(self) -> None:
        if "compact" in self._setting.kinds and self._random.random() < 0.5:
            for name in self._names:
                self._take(name, Compact())

    def _restart(self) -> None:
        for name in self._names:
            self._take(name, events.Restart())

    def _crash_a_minority(self) -> None:
        """Leave a bare quorum running. A surviving leader mostly restarts, so that there is an election."""
        servers = self._random.sample([*self._servers.values()], len(self._names))
        priorities: Sequence[Callable[[Server], Any]] = (
            lambda server: (server.leads(), server.volatile is None),
            freshness,
            self._is_redundant,
            lambda _: 0,
        )
        for server in sorted(servers, key=self._random.choice(priorities), reverse=True):
            others = [name for name in self._names if name != server.id]
            if not self._is_quorum(others):
                continue
            if server.volatile is None or self._crash(server.id) or self._setting.may_cut_off:
                self._names = others
        if (leader := self._leader()) and self._random.random() < 0.75:
            self._crash(leader.id)
        self._restart()

    def _crash(self, name: ServerId) -> bool:
        return any(map(self._script.try_take, self._offered(name, events.Crash())))

    def _is_redundant(self, server: Server) -> bool:
        """Return whether a server's log is a prefix of another's. Without such servers, the logs conflict."""
        log = server.durable.log
        return any(
            other.durable.log[: len(log)] == log for other in self._servers.values() if other != server
        )

    def _campaign(self, name: ServerId) -> bool:
        """Let a server time out until it has tried a term that is new to all. Return whether it timed out.

        Random timeouts allow that sooner or later. In strict turns, it could trail a removed server forever.
        """
        highest = max(map(self._term, self._servers))
        term = self._term(name)
        if not self._time_out(name):
            return False
        while term < self._term(name) <= highest:
            term = self._term(name)
            self._time_out(name)
        return True

    def _time_out(self, name: ServerId) -> bool:
        """Let the leases on silent leaders expire, and a server campaign. Return whether it did."""
        if self._follows(name):
            return False
        for other in self._servers:
            if "lease" in self._setting.kinds and not self._follows(other):
                self._take(other, events.LeaderTimeout())
            if "expire-promise" in self._setting.kinds and (promise := self._servers[other].promise):
                while self._take(promise.leader, service.LeaseExpires()):  # a lease ends before its promises
                    pass
                self._take(other, service.PromiseExpires(promise.leader))
        has_campaigned = self._take(name, events.ElectionTimeout())
        self._deliver()
        return has_campaigned

    def _settle(self) -> None:
        """Let every leader do its routine work, until nothing changes. Work without effect is not counted."""
        is_changing = True
        seen: set[tuple[Server, ...]] = set()
        while is_changing:
            is_changing = False
            self._finish_local_work()  # a sole voter has no routine that would
            for name in self._servers:
                for event in self._routine(name) if self._servers[name].leads() else ():
                    before = self._servers
                    length = self._script.length
                    self._take(name, event)
                    self._deliver()
                    if self._servers == before:
                        self._script.rewind(length)
                    elif _without_memories(self._servers) != _without_memories(before):
                        is_changing = True
                    elif (state := tuple(self._servers.values())) not in seen:
                        seen.add(state)  # a mutant's memory may go round in a circle, with every heartbeat
                        is_changing = True

    def _routine(self, leader: ServerId) -> Iterator[Event]:
        kinds = self._setting.kinds
        if "transfer" in kinds:
            yield TransferTimeout()
            if target := self._servers[leader].transferee:  # the rules insist on the transfer
                yield SendTimeoutNow(target)
        if "leave" in kinds:
            yield events.LeaveJoint()
        for peer in self._servers:
            if peer != leader:
                yield events.SendAppendEntries(peer)
                if "send-snapshot" in kinds:
                    yield SendSnapshot(peer)
        if "quorum" in kinds:
            members = self._members(self._servers[leader])
            # A server in a later term has either deposed the leader or ignored it.
            heard = frozenset(name for name in members if self._term(name) <= self._term(leader))
            yield events.QuorumTimeout(heard - {leader})

    def _deliver(self) -> None:
        self._finish_local_work()
        while deliveries := self._script.candidates("deliver"):
            self._random.shuffle(deliveries)
            if not sum(map(self._script.try_take, filter(self._can_arrive, deliveries))):
                return
            self._finish_local_work()

    def _finish_local_work(self) -> None:
        """Complete the pending writes, and apply the committed entries. Applying one may commit more."""
        for kind in ("sync", "apply"):
            for action in self._script.candidates(kind) if kind in self._setting.kinds else ():
                while self._script.try_take(action):
                    pass

    def _can_arrive(self, delivery: Action) -> bool:
        assert delivery.message is not None
        name = delivery.message.destination
        return name in self._names or self._script.local(name).volatile is None

    def _take(self, name: ProcessId, event: Event) -> bool:
        return any(map(self._script.try_take, (*self._offered(name, event), _extra_action(name, event))))

    def _offered(self, name: ProcessId, event: Event) -> list[Action]:
        actions = self._script.with_event(event)
        return [action for action in actions if (name, event) in action.parts and action.kind != "retry"]


def _without_memories(servers: Mapping[ServerId, Server]) -> list[Server]:
    return [replace(server, memory=None) for server in servers.values()]


def freshness(server: Server) -> tuple[int, int]:
    """Return a pair that is greater for a more up-to-date log."""
    log = server.durable.log
    return log[-1].term if log else 0, len(log)


def repeated_messages(actions: Sequence[Action]) -> str:
    """Name the messages that the last steps of a run have delivered again and again, if there are any."""
    counts = Counter(action.message for action in actions[-LOOP_STEPS:])
    names = {
        (type(message.payload).__name__, message.source, message.destination)
        for message, count in counts.items()
        if message is not None and count >= MIN_REPEATS
    }
    return joined(", ", [say("{} from {} to {}", *map(Identifier, name)) for name in sorted(names)])
