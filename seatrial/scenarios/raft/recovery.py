"""Check that a Raft cluster recovers once its faults end, and also while a minority stays down.

Raft promises progress only if messages are faster than timeouts (§5.6), and a fuzzed run has usually spent
its terms and requests. So the recovery ignores the bounds: every message arrives at once, and one server
times out at a time, if it has no leader to follow. It takes the model's own actions where it can, so that a
violation has a trace, and adds those that the parameters have left out.
"""

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from copy import copy
from functools import lru_cache, partial
from itertools import product
from random import Random
from typing import Any

from attrs import frozen

from seatrial._compat.recoveries import from_a_state
from seatrial.core.process import Event, Passed, ProcessId
from seatrial.core.property import Property
from seatrial.core.recovery import Attempt, OutOfStepsError, Procedure, Recovery, Stall
from seatrial.core.system import Action, Parts, System
from seatrial.model.raft import events
from seatrial.model.raft.service import events as service
from seatrial.model.raft.service.clients import CLIENTS
from seatrial.model.raft.snapshots.state import Compact, SendSnapshot
from seatrial.model.raft.state import Configuration, Role, Server, ServerId, Value
from seatrial.model.raft.store import GET, PUT, Command, Write
from seatrial.model.raft.transfer.state import SendTimeoutNow, TransferRequest, TransferTimeout
from seatrial.model.raft.variants.clients import Sessions
from seatrial.model.raft.variants.membership import configurations_in
from seatrial.model.raft.variants.reads import ReadIndex
from seatrial.properties.raft._progress import CATCH_UP, CHANGES, COMMITS, ELECTED, GOALS, READS, TRANSFERS
from seatrial.properties.raft.membership import first_servers
from seatrial.scenarios.raft._stories import Story
from seatrial.support.text import say

MAX_ROUNDS = 10
"""How often every server gets its turn to campaign. An election is uncontested, so few rounds are needed."""

SCHEDULES = 16
"""The seeds of a recovery with a bare majority. They are few, so that a replay can try them all."""


@frozen
class _Setting:
    """What all recoveries of one system share."""

    system: System
    initial: Configuration
    kinds: frozenset[str]
    has_clients: bool
    has_reads: bool
    forwards: bool


def recovery_of(
    system: System,
    protocol: type,
    members: int,
    *,
    forwards: bool,
    parameters: Mapping[str, int | None] | None = None,
) -> Recovery:
    """Return the recovery check of a cluster. `forwards` says whether followers accept reads."""
    setting = _Setting(
        system,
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
    procedure = Procedure(
        recover,
        parameters or {},
        retry=partial(_retry, setting),
        story=lambda attempt: Story(setting.initial, attempt).tell(),
        probe=partial(_probe, setting),
        statements=GOALS,
    )
    return Recovery(tuple(goals), from_a_state(recover, system, goals), procedure=procedure)


def _recover(setting: _Setting, attempt: Attempt) -> Stall | None:
    """Recover twice from one state, with all servers and with a bare majority. Either may hide a stall."""
    start = attempt.script.length
    attempt.judged.update(attempt.goals)
    schedule = copy(attempt.random).randrange(SCHEDULES)  # stored examples rely on the generator's state
    if stall := _stall_of(_Run(setting, attempt), _Run.recover):
        return stall
    attempt.script.rewind(start)
    attempt.random.seed(schedule)
    stall = _stall_of(_Run(setting, attempt), _Run.recover_with_a_majority)
    if stall is not None and stall.is_out_of_steps:  # a limit that suits the first may be too low for this
        attempt.judged.clear()
        return None
    return stall


def _probe(setting: _Setting, attempt: Attempt) -> Stall | None:
    """Take only the first steps of `_recover` with a bare majority."""
    attempt.random.seed(attempt.random.randrange(SCHEDULES))
    return _stall_of(_Run(setting, attempt), _Run.elect_with_a_majority)


def _stall_of(run: "_Run", recover: "Callable[[_Run], None]") -> Stall | None:
    try:
        recover(run)
    except (_StalledError, OutOfStepsError) as error:
        return run.stall(is_out_of_steps=isinstance(error, OutOfStepsError))
    return None


def _retry(setting: _Setting, attempt: Attempt, goal: Property) -> bool:
    """Return whether all recoveries meet a goal, from the end of a run and from each of its phases."""
    script = attempt.script
    for start in sorted({script.length, *(start for start, _ in attempt.captions)}, reverse=True):
        for seed, recover in product(range(SCHEDULES), (_Run.recover_with_a_majority, _Run.recover)):
            script.rewind(start)
            stall = _stall_of(_Run(setting, Attempt(script, Random(seed), ())), recover)  # noqa: S311
            if stall is not None and stall.goal == goal.name:
                return False
    return True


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
        self._attempt = attempt
        self._start = attempt.script.length
        self._everyone = [item.id for item in self._script.locals if isinstance(item, Server)]
        self._names = self._everyone
        """The servers that take part."""
        self._requests: dict[int, Value | Command] = {}
        """The request that the leader of each term has been sent."""
        self._suffix = ""
        """Tells a second request in a term from the first."""
        self.unmet: tuple[str, str] = (ELECTED, say("the cluster has not come to rest"))

    def recover(self) -> None:
        self._attempt.begin(say("All faults end"))
        self._heal()
        if self._setting.kinds.isdisjoint({"restart", "change"}):
            self._elect_without_the_crashed()
        self._restart()
        self._serve()

    def elect_with_a_majority(self) -> None:
        self._without_a_minority(self._elect)

    def recover_with_a_majority(self) -> None:
        """Serve while a minority is down. Then it returns and catches up, and the group grows."""
        self._without_a_minority(self._serve)
        self._compact_sometimes()
        self._attempt.begin(say("The other servers return"))
        self._names = self._everyone
        self._requests.clear()
        self._suffix = "b"
        self._restart()
        self._deliver()
        self._elect()
        if "change" in self._setting.kinds:
            self._grow()

    def stall(self, *, is_out_of_steps: bool) -> Stall:
        goal, message = self.unmet
        if self._names != self._everyone:
            message = say("{}, although a majority is running ({})", message, ", ".join(self._names))
        self._names = self._everyone
        actions = tuple(self._script.actions[self._start :])
        return Stall(goal, message, actions, tuple(self.summaries()), is_out_of_steps)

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

    def _without_a_minority(self, reach_goals: Callable[[], None]) -> None:
        self._attempt.begin(say("A minority stays down"))
        self._heal()
        self._compact_sometimes()
        self._crash_a_minority()
        self._deliver()
        try:
            reach_goals()
        except _StalledError:
            if self._is_quorum(self._names):  # a delayed entry may have changed the configuration
                raise

    def _serve(self) -> None:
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
            self._shrink()

    def _elect_without_the_crashed(self) -> None:
        """The model never restarts these servers, so a quorum must make progress without them."""
        running = [name for name, server in self._servers.items() if server.volatile is not None]
        if running == self._everyone or not self._setting.initial.has_quorum(frozenset(running)):
            return
        self._names = running
        self._deliver()
        self._elect()
        self._names = self._everyone

    def _elect(self) -> None:
        """Let the servers campaign in turn, until a leader serves the whole cluster."""
        if self._is_serving():
            return
        first_seen: dict[tuple[str, str], int] = {}
        for _ in range(MAX_ROUNDS):
            for name in self._random.sample(sorted(self._servers), len(self._servers)):
                if self._campaign(name) and self._is_serving():
                    return
            first_seen.setdefault(self.unmet, self._script.length)
        self._script.rewind(first_seen[self.unmet])  # the later rounds would only lengthen the trace
        raise _StalledError

    def _is_serving(self) -> bool:
        """Let the leaders work, and return whether every member has stored a new, committed request."""
        self._settle()
        while (leader := self._leader()) and leader.durable.current_term not in self._requests:
            self.unmet = (COMMITS, say("{} leads, but has not finished replicating a new request", leader.id))
            self._request(leader)
            self._settle()
        unmet = next(self._unmet_goals(), None)
        self.unmet = unmet or self.unmet
        return unmet is None

    def _unmet_goals(self) -> Iterator[tuple[str, str]]:
        leader = self._leader()
        if leader is None:
            yield ELECTED, say("no server leads")
            return
        log = leader.durable.log
        request = self._requests[leader.durable.current_term]
        if request not in [entry.value for entry in log[: leader.running().commit_index]]:
            yield COMMITS, say("{} leads, but has not committed a new request", leader.id)
        if self._configuration(leader).outgoing:
            yield COMMITS, say("{} leads, but has not left the joint configuration", leader.id)
        # Without empty AppendEntries, a follower learns the commit index only with the next entry or read.
        for name in self._members(leader):
            server = self._servers[name]
            is_told = (
                self._setting.system.react(leader.id, leader, events.SendAppendEntries(name)) is not None
            )
            if server.durable.log != log:
                yield CATCH_UP, say("{} lacks entries of its leader {}", name, leader.id)
            elif server.durable.current_term != leader.durable.current_term:
                yield CATCH_UP, say("{} is not in the term of its leader {}", name, leader.id)
            elif is_told and server.running().commit_index != leader.running().commit_index:
                yield CATCH_UP, say("{} has not reached the commit index of its leader {}", name, leader.id)

    def _request(self, leader: Server) -> None:
        term = leader.durable.current_term
        value = Value(f"probe{term}{self._suffix}")
        probe = Write(str(value), 1, PUT, "probe", value) if self._setting.has_clients else value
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
        self.unmet = (
            COMMITS,
            say("{} has committed a new request, but does not answer its client", leader.id),
        )
        if not self._take(leader.id, service.Reply(command)):
            raise _StalledError

    def _read(self, leader: Server) -> None:
        members = self._members(leader)
        written = self._requests[leader.durable.current_term]
        assert isinstance(written, Command)
        for name in members if self._setting.forwards and self._setting.has_reads else [leader.id]:
            self.unmet = (READS, say("{} does not answer a read, although {} leads", name, leader.id))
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
        targets = sorted(self._configuration(leader).voters.intersection(self._names) - {leader.id})
        if not targets:
            return
        target = self._random.choice(targets)
        self.unmet = (TRANSFERS, say("{} cannot hand over to {}, which has its whole log", leader.id, target))
        self._take(leader.id, TransferRequest(target))
        self._take(leader.id, SendTimeoutNow(target))
        self._deliver()
        if not self._servers[target].leads():
            raise _StalledError

    def _shrink(self) -> None:
        """Remove a voter other than the leader, if there is one. A dead one goes first."""
        self._elect()
        leader = self._leader()
        assert leader is not None
        current = self._configuration(leader)
        others = sorted(current.voters.difference(self._names) or current.voters - {leader.id})
        if not others:
            return
        removed = self._random.choice(others)
        self.unmet = (CHANGES, say("{} leads, but cannot remove {}", leader.id, removed))
        if not self._change(leader.id, Configuration(current.voters - {removed}, learners=current.learners)):
            raise _StalledError

    def _grow(self) -> None:
        """Add a voter, by way of a learner if the model has those. The new member must catch up."""
        leader = self._leader()
        assert leader is not None
        current = self._configuration(leader)
        # A server in a newer term would rightly depose the leader.
        spare = [
            name
            for name in self._names
            if name not in current.voters and self._term(name) <= self._term(leader.id)
        ]
        if not spare:
            return
        added = self._random.choice(spare)
        as_learner = Configuration(current.voters, learners=current.learners | {added})
        as_voter = Configuration(current.voters | {added}, learners=current.learners - {added})
        self.unmet = (CHANGES, say("{} leads, but cannot add {}", leader.id, added))
        for target in (as_learner, as_voter):
            if target != current and self._script.with_event(events.ChangeRequest(target)):
                if not self._change(leader.id, target) and target == as_voter:
                    raise _StalledError
                if unmet := next(self._unmet_goals(), None):
                    self.unmet = unmet
                    raise _StalledError

    def _change(self, name: ServerId, target: Configuration) -> bool:
        """Ask a leader for a configuration, and return whether that is then committed."""
        self._take(name, events.ChangeRequest(target))
        self._settle()
        leader = self._servers[name]
        is_committed = leader.running().commit_index >= len(leader.durable.log)
        return self._configuration(leader) == target and is_committed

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
            _freshness,
            self._is_redundant,
            lambda _: 0,
        )
        for server in sorted(servers, key=self._random.choice(priorities), reverse=True):
            others = [name for name in self._names if name != server.id]
            if self._is_quorum(others) and (server.volatile is None or self._crash(server.id)):
                self._names = others
        if (leader := self._leader()) and self._random.random() < 0.75:
            self._crash(leader.id)
        self._restart()

    def _crash(self, name: ServerId) -> bool:
        return any(map(self._script.try_take, self._offered(name, events.Crash())))

    def _is_redundant(self, server: Server) -> bool:
        """Return whether another server has this one's whole log. Without those, the logs conflict."""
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
        return any(map(self._script.try_take, (*self._offered(name, event), _extra_action(name, event))))

    def _offered(self, name: ProcessId, event: Event) -> list[Action]:
        actions = self._script.with_event(event)
        return [action for action in actions if (name, event) in action.parts and action.kind != "retry"]


def _freshness(server: Server) -> tuple[int, int]:
    log = server.durable.log
    return log[-1].term if log else 0, len(log)


def _is_read(request: Value | Command) -> bool:
    return isinstance(request, Command) and request.method == GET
