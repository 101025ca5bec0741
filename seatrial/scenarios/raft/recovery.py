"""Check that a Raft cluster recovers once its faults end.

Raft promises progress only if messages are faster than timeouts (§5.6), and a fuzzed run has usually spent
its terms and requests. So the recovery ignores the bounds: every message arrives at once, and one server
times out at a time, if it has no leader to follow. It takes the model's own actions where it can, so that a
violation has a trace, and adds those that the parameters have left out.
"""

from collections.abc import Iterator, Mapping, Sequence
from functools import lru_cache, partial
from typing import Any

from attrs import frozen

from seatrial._compat.recoveries import from_a_state
from seatrial.core.process import Event, Passed, ProcessId
from seatrial.core.recovery import Attempt, OutOfStepsError, Procedure, Recovery, Stall
from seatrial.core.system import Action, Parts, System
from seatrial.model.raft import events
from seatrial.model.raft.service import events as service
from seatrial.model.raft.service.clients import CLIENTS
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


@frozen
class _Setting:
    """What all recoveries of one system share. `actions` are by the event at a server."""

    system: System
    actions: Mapping[tuple[ProcessId, Event], Sequence[Action]]
    initial: Configuration
    kinds: frozenset[str]
    has_clients: bool
    has_reads: bool
    forwards: bool


def recovery_of(system: System, protocol: type, members: int, *, forwards: bool) -> Recovery:
    """Return the recovery check of a cluster. `forwards` says whether followers accept reads."""
    actions: dict[tuple[ProcessId, Event], list[Action]] = {}
    for action in (action for kind in system.kinds for action in kind.static if kind.name != "retry"):
        for part in action.parts:
            actions.setdefault(part, []).append(action)
    setting = _Setting(
        system,
        actions,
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
    recover = partial(_recover, setting)
    return Recovery(tuple(goals), from_a_state(recover, system, goals), procedure=Procedure(recover))


def _recover(setting: _Setting, attempt: Attempt) -> Stall | None:
    start = attempt.script.length
    run = _Run(setting, attempt)
    attempt.judged.update(attempt.goals)
    try:
        run.recover()
    except (_StalledError, OutOfStepsError) as error:
        goal, message = run.unmet
        actions = tuple(attempt.script.actions[start:])
        return Stall(goal, message, actions, tuple(run.summaries()), isinstance(error, OutOfStepsError))
    return None


@lru_cache(1024)
def _extra_action(server: ProcessId, event: Event) -> Action:
    """Return a step that the bounded system does not offer. The clients record it as any other."""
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


class _StalledError(Exception):
    """The recovery ends without reaching a goal."""


class _Run:
    """One recovery. `unmet` is the goal that it is working towards, and why that does not hold."""

    def __init__(self, setting: _Setting, attempt: Attempt) -> None:
        self._setting = setting
        self._script = attempt.script
        self._random = attempt.random
        self._names = [item.id for item in self._script.locals if isinstance(item, Server)]
        self._requests: dict[int, Value | Command] = {}
        """The request that the leader of each term has been sent."""
        self.unmet = (ELECTED, "the cluster has not come to rest")

    def recover(self) -> None:
        for action in self._script.candidates("heal"):
            self._script.try_take(action)
        if self._setting.kinds.isdisjoint({"restart", "change"}):
            self._elect_without_the_crashed()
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

    def _elect_without_the_crashed(self) -> None:
        """The model never restarts these servers, so a quorum must make progress without them."""
        everyone = self._names
        running = [name for name, server in self._servers.items() if server.volatile is not None]
        if running == everyone or not self._setting.initial.has_quorum(frozenset(running)):
            return
        self._names = running
        try:
            self._deliver()
            self._elect()
        except _StalledError:
            goal, message = self.unmet
            self.unmet = (goal, f"{message}, although a majority is running ({', '.join(running)})")
            raise
        finally:
            self._names = everyone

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
            is_told = (
                self._setting.system.react(leader.id, leader, events.SendAppendEntries(name)) is not None
            )
            if server.durable.log != log:
                yield CATCH_UP, f"{name} lacks entries of its leader {leader.id}"
            elif server.durable.current_term != leader.durable.current_term:
                yield CATCH_UP, f"{name} is not in the term of its leader {leader.id}"
            elif is_told and server.running().commit_index != leader.running().commit_index:
                yield CATCH_UP, f"{name} has not reached the commit index of its leader {leader.id}"

    def _request(self, leader: Server) -> None:
        term = leader.durable.current_term
        value = Value(f"probe{term}")
        probe = Write(f"probe{term}", 1, PUT, "probe", value) if self._setting.has_clients else value
        self._requests[term] = self._submit(leader.id, probe)

    def _submit(self, name: ServerId, probe: Value | Command) -> Any:
        """Send a server the model's next request like `probe`, or else that. Return the request."""
        for action in self._script.candidates("request"):
            server, event = action.parts[-1]
            request = event.command if isinstance(event, service.Submit) else event.value
            if server == name and _is_read(request) == _is_read(probe) and self._script.try_take(action):
                return request
        self._take(name, service.Submit(probe) if isinstance(probe, Command) else events.ClientRequest(probe))
        return probe

    def _acknowledge(self, leader: Server) -> None:
        command = self._requests[leader.durable.current_term]
        assert isinstance(command, Command)
        self.unmet = (COMMITS, f"{leader.id} has committed a new request, but does not answer its client")
        if not self._take(leader.id, service.Reply(command)):
            raise _StalledError

    def _read(self, leader: Server) -> None:
        members = self._members(leader)
        written = self._requests[leader.durable.current_term]
        assert isinstance(written, Command)
        for name in members if self._setting.forwards and self._setting.has_reads else [leader.id]:
            self.unmet = (READS, f"{name} does not answer a read, although {leader.id} leads")
            command = self._submit(name, Command(f"probe of {name}", 1, GET, written.key))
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

    @property
    def _servers(self) -> dict[Any, Any]:
        return {name: self._script.local(name) for name in self._names}

    def _leader(self) -> Server | None:
        leaders: list[Server] = [server for server in self._servers.values() if server.leads()]
        return max(leaders, key=lambda server: server.durable.current_term, default=None)

    def _term(self, name: ServerId) -> int:
        return int(self._servers[name].durable.current_term)

    def _configuration(self, server: Server) -> Configuration:
        return configurations_in(server.durable.log, self._setting.initial)[-1]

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
                while self._take(promise.leader, service.LeaseExpires()):  # a lease ends before its promises
                    pass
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
                    before = self._servers
                    length = self._script.length
                    self._take(name, event)
                    self._deliver()
                    if self._servers == before:
                        self._script.rewind(length)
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
        while deliveries := self._script.candidates("deliver"):
            self._random.shuffle(deliveries)
            if not sum(map(self._script.try_take, deliveries)):
                return

    def _take(self, name: ProcessId, event: Event) -> bool:
        own = self._setting.actions.get((name, event), ())
        return any(map(self._script.try_take, (*own, _extra_action(name, event))))


def _is_read(request: Value | Command) -> bool:
    return isinstance(request, Command) and request.method == GET
