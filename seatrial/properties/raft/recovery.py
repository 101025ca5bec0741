"""Check that a Raft cluster recovers once its faults end.

Raft promises progress only if messages are faster than timeouts (§5.6), and a fuzzed run has usually spent
its terms and requests. So the recovery drives the servers directly, without bounds: every message arrives
at once, and one server times out at a time, if it has no leader to follow.
"""

from collections.abc import Iterator
from functools import lru_cache, partial
from random import Random
from typing import Any

from attrs import frozen

from seatrial.core.guard import Failure
from seatrial.core.process import Event, Message, ProcessId, React, Receive
from seatrial.core.recovery import Recovery, Stall
from seatrial.core.system import Action, GlobalState, System
from seatrial.model.raft import events
from seatrial.model.raft.service import events as service
from seatrial.model.raft.snapshots.state import SendSnapshot
from seatrial.model.raft.state import Configuration, Role, Server, ServerId, Value
from seatrial.model.raft.store import GET, PUT, Command, Write
from seatrial.model.raft.transfer.state import SendTimeoutNow, TransferRequest, TransferTimeout
from seatrial.model.raft.variants.clients import Sessions
from seatrial.model.raft.variants.membership import configurations_in
from seatrial.model.raft.variants.reads import ReadIndex
from seatrial.properties.raft.membership import first_servers

ELECTED = "a-leader-is-elected"
COMMITS = "a-request-commits"
CATCH_UP = "followers-catch-up"
READS = "reads-are-answered"
CHANGES = "a-change-completes"
TRANSFERS = "a-transfer-completes"

MAX_ROUNDS = 10
"""How often every server gets its turn to campaign. An election is uncontested, so few rounds are needed."""

MAX_REACTIONS = 2**15
"""The number of reactions to memoize. Recoveries of one model repeat each other's steps."""


@frozen
class _Setting:
    """What all recoveries of one system share. `kinds` names its action kinds."""

    system: System
    react: React
    initial: Configuration
    kinds: frozenset[str]
    has_clients: bool
    has_reads: bool
    forwards: bool


def recovery_of(system: System, protocol: type, members: int, *, forwards: bool) -> Recovery:
    """Return the recovery check of a cluster. `forwards` says whether followers accept reads."""
    setting = _Setting(
        system,
        lru_cache(MAX_REACTIONS)(system.react),
        first_servers(members),
        frozenset(kind.name for kind in system.kinds),
        has_clients=issubclass(protocol, Sessions),
        has_reads=issubclass(protocol, ReadIndex),
        forwards=forwards,
    )
    goals = [ELECTED, COMMITS, CATCH_UP]
    if setting.has_clients:
        goals.append(READS)
    if "transfer" in setting.kinds:
        goals.append(TRANSFERS)
    if "change" in setting.kinds:
        goals.append(CHANGES)
    return Recovery(tuple(goals), partial(_recover, setting))


def _recover(setting: _Setting, state: GlobalState, random: Random, max_steps: int) -> Stall | None:
    run = _Run(setting, state, random, max_steps)
    try:
        run.recover()
    except _StalledError as error:
        goal, message = run.unmet
        actions = tuple(_describe(setting.system, *step) for step in run.steps)
        return Stall(goal, message, actions, tuple(run.summaries()), isinstance(error, _OutOfStepsError))
    return None


def _describe(system: System, server: ProcessId, event: Event) -> Action:
    """Return a step as an action, for display only. The bounded system may not offer it."""
    match event:
        case Receive(message):
            text = f"{server} receives {message.payload} from {message.source}"
        case events.ClientRequest(request) | service.Submit(request):
            text = f"a client sends {server} the request “{request}”"
        case _:
            offered = (act for kind in system.kinds for act in kind.static if (server, event) in act.parts)
            text = next(map(str, offered), f"{server} handles {type(event).__name__}")
    return Action("recover", ((server, event),), description=text)


class _StalledError(Exception):
    """The recovery ends without reaching a goal."""


class _OutOfStepsError(_StalledError):
    """The recovery has used all its steps."""


class _Run:
    """One recovery. `unmet` is the goal that it is working towards, and why that does not hold."""

    def __init__(self, setting: _Setting, state: GlobalState, random: Random, max_steps: int) -> None:
        self._setting = setting
        self._random = random
        self._max_steps = max_steps
        self._servers: dict[Any, Any] = {item.id: item for item in state.locals if isinstance(item, Server)}
        self._in_flight: list[Message] = list(state.messages)
        self._requests: dict[int, Value | Command] = {}
        """The request that the leader of each term has been sent."""
        self.steps: list[tuple[ProcessId, Event]] = []
        self.unmet = (ELECTED, "the cluster has not come to rest")

    def recover(self) -> None:
        for name in self._servers:
            self._take(name, events.Restart())
        self._deliver()
        self._elect()
        leader = self._leader()
        assert leader is not None
        if self._setting.has_clients:
            self._acknowledge(leader)
            self._read(leader)
        if "transfer" in self._setting.kinds:
            self._transfer(leader)
        if "change" in self._setting.kinds:
            self._change()

    def summaries(self) -> Iterator[str]:
        """Yield a line about each server."""
        for name, server in self._servers.items():
            if server.volatile is None:
                yield f"{name}: down"
                continue
            parts = [
                f"{server.volatile.role.value} in term {server.durable.current_term}",
                f"last index {len(server.durable.log)}",
                f"commit index {server.volatile.commit_index}",
            ]
            if "compact" in self._setting.kinds:
                parts.append(f"snapshot index {server.snapshot.index}")
            if "change" in self._setting.kinds:
                parts.append(f"configuration {self._configuration(server)}")
            yield f"{name}: {', '.join(parts)}"

    # Goals

    def _elect(self) -> None:
        """Let the servers campaign in turn, until a leader serves the whole cluster."""
        if self._is_serving():
            return
        for _ in range(MAX_ROUNDS):
            for name in self._random.sample(sorted(self._servers), len(self._servers)):
                if self._campaign(name) and self._is_serving():
                    return
        raise _StalledError

    def _is_serving(self) -> bool:
        """Let the leaders work, and return whether every member has stored a new, committed request."""
        self._settle()
        while (leader := self._leader()) and leader.durable.current_term not in self._requests:
            self.unmet = (COMMITS, f"{leader.id} leads, but has not finished replicating a new request")
            self._request(leader)
            self._settle()
        unmet = next(self._unmet_goals(), None)
        self.unmet = unmet or self.unmet
        return unmet is None

    def _unmet_goals(self) -> Iterator[tuple[str, str]]:
        leader = self._leader()
        if leader is None:
            yield ELECTED, "no server leads"
            return
        log = leader.durable.log
        request = self._requests[leader.durable.current_term]
        if request not in [entry.value for entry in log[: leader.running().commit_index]]:
            yield COMMITS, f"{leader.id} leads, but has not committed a new request"
        if self._configuration(leader).outgoing:
            yield COMMITS, f"{leader.id} leads, but has not left the joint configuration"
        # Without empty AppendEntries, a follower learns the commit index only with the next entry or read.
        for name in self._members(leader):
            server = self._servers[name]
            is_told = self._setting.react(leader.id, leader, events.SendAppendEntries(name)) is not None
            if server.durable.log != log:
                yield CATCH_UP, f"{name} lacks entries of its leader {leader.id}"
            elif server.durable.current_term != leader.durable.current_term:
                yield CATCH_UP, f"{name} is not in the term of its leader {leader.id}"
            elif is_told and server.running().commit_index != leader.running().commit_index:
                yield CATCH_UP, f"{name} has not reached the commit index of its leader {leader.id}"

    def _request(self, leader: Server) -> None:
        term = leader.durable.current_term
        value = Value(f"probe{term}")
        if self._setting.has_clients:
            command = Write("probe", term, PUT, "probe", value)
            self._requests[term] = command
            self._take(leader.id, service.Submit(command))
        else:
            self._requests[term] = value
            self._take(leader.id, events.ClientRequest(value))

    def _acknowledge(self, leader: Server) -> None:
        command = self._requests[leader.durable.current_term]
        assert isinstance(command, Command)
        self.unmet = (COMMITS, f"{leader.id} has committed a new request, but does not answer its client")
        if not self._take(leader.id, service.Reply(command)):
            raise _StalledError

    def _read(self, leader: Server) -> None:
        members = self._members(leader)
        for name in members if self._setting.forwards and self._setting.has_reads else [leader.id]:
            self.unmet = (READS, f"{name} does not answer a read, although {leader.id} leads")
            command = Command(f"probe of {name}", 1, GET, "probe")
            self._take(name, service.Submit(command))
            self._deliver()
            if "start-lease" in self._setting.kinds:
                self._take(leader.id, service.StartLease())
            if self._setting.has_reads:
                for peer in members:
                    self._take(leader.id, service.Confirm(peer))
                self._deliver()
            else:  # the read goes through the log
                self._settle()
            if not self._take(name, service.Reply(command)):
                raise _StalledError

    def _transfer(self, leader: Server) -> None:
        targets = sorted(self._configuration(leader).voters - {leader.id})
        if not targets:
            return
        target = self._random.choice(targets)
        self.unmet = (TRANSFERS, f"{leader.id} cannot hand over to {target}, which has its whole log")
        self._take(leader.id, TransferRequest(target))
        self._take(leader.id, SendTimeoutNow(target))
        self._deliver()
        if not self._servers[target].leads():
            raise _StalledError

    def _change(self) -> None:
        """Remove a voter other than the leader, if there is one."""
        self._elect()
        leader = self._leader()
        assert leader is not None
        current = self._configuration(leader)
        others = sorted(current.voters - {leader.id})
        if not others:
            return
        removed = self._random.choice(others)
        target = Configuration(current.voters - {removed}, learners=current.learners)
        self.unmet = (CHANGES, f"{leader.id} leads, but cannot remove {removed}")
        self._take(leader.id, events.ChangeRequest(target))
        self._settle()
        leader = self._servers[leader.id]
        if self._configuration(leader) != target or leader.running().commit_index < len(leader.durable.log):
            raise _StalledError

    # The state

    def _leader(self) -> Server | None:
        leaders: list[Server] = [server for server in self._servers.values() if server.leads()]
        return max(leaders, key=lambda server: server.durable.current_term, default=None)

    def _term(self, name: ServerId) -> int:
        return int(self._servers[name].durable.current_term)

    def _configuration(self, server: Server) -> Configuration:
        return configurations_in(server.durable.log, self._setting.initial)[-1]

    def _members(self, leader: Server) -> list[ServerId]:
        configuration = self._configuration(leader)
        return sorted(configuration.voters | configuration.outgoing | configuration.learners)

    def _follows(self, name: ServerId) -> bool:
        """Return whether a server gets the heartbeats of a leader of its term."""
        server = self._servers[name]
        return server.running().role is Role.FOLLOWER and any(
            other.durable.current_term == server.durable.current_term and other.progress_of(name)
            for other in self._servers.values()
        )

    # Steps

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
                self._take(other, service.PromiseExpires(promise.leader))
        has_campaigned = self._take(name, events.ElectionTimeout())
        self._deliver()
        return has_campaigned

    def _settle(self) -> None:
        """Let every leader do its routine work, until nothing changes. Work without effect is not counted."""
        is_changing = True
        while is_changing:
            is_changing = False
            for name in self._servers:
                for event in self._routine(name) if self._servers[name].leads() else ():
                    before = dict(self._servers)
                    length = len(self.steps)
                    self._take(name, event)
                    self._deliver()
                    if self._servers == before:
                        del self.steps[length:]
                    else:
                        is_changing = True

    def _routine(self, leader: ServerId) -> Iterator[Event]:
        kinds = self._setting.kinds
        if "transfer" in kinds:
            yield TransferTimeout()
        if "leave" in kinds:
            yield events.LeaveJoint()
        for peer in self._servers:
            if peer != leader:
                yield events.SendAppendEntries(peer)
                if "send-snapshot" in kinds:
                    yield SendSnapshot(peer)
        if "quorum" in kinds:
            yield events.QuorumTimeout(frozenset(self._members(self._servers[leader])) - {leader})

    def _deliver(self) -> None:
        while self._in_flight:
            message = self._in_flight.pop(self._random.randrange(len(self._in_flight)))
            self._take(message.destination, Receive(message))

    def _take(self, name: ProcessId, event: Event) -> bool:
        outcome = self._setting.react(name, self._servers[name], event)
        if outcome is None:
            return False
        if len(self.steps) >= self._max_steps:
            raise _OutOfStepsError
        self.steps.append((name, event))
        if isinstance(outcome.local, Failure):  # a rule has raised an exception
            self.unmet = (self.unmet[0], outcome.local.error)
            raise _StalledError
        self._servers[name] = outcome.local
        self._in_flight.extend(outcome.sends)
        return True
