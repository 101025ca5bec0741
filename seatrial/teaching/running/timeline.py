"""A timed run of Raft that can be extended, rewound and interrupted. Times are in microseconds."""

from bisect import bisect_right
from collections.abc import Iterable, Iterator, Mapping
from random import Random
from typing import Any

from attrs import evolve, frozen

from seatrial.checker.case import make_case
from seatrial.checker.fuzzing.script import without_bounds
from seatrial.checker.search.inspection import Inspector, Observation
from seatrial.checker.start import follow
from seatrial.core.errors import WrongUsage
from seatrial.core.system import Action, GlobalState
from seatrial.model.raft.events import ElectionTimeout, SendAppendEntries
from seatrial.model.raft.state import Server, ServerId
from seatrial.teaching.timing.clock import MS, ScheduledAction
from seatrial.teaching.timing.raft_time import RaftClock

ELECTION_TIMEOUT = (150 * MS, 300 * MS)  # Raft paper §5.2
HEARTBEAT = 75 * MS
TRANSIT = (18 * MS, 24 * MS)  # slow for a network, so that the eye can follow

MAX_REQUESTS = 500
"""The model needs an action for each request in advance."""

SETTINGS = frozenset({"servers", "batch", "down"})
"""The parameters that apply to a timed run. The others bound a search."""


@frozen
class Setup:
    """Parameters and a mutant for a scenario of plain Raft, and the steps to take before the clock starts."""

    settings: Mapping[str, Any]
    mutant: str | None = None
    prefix: tuple[Action, ...] = ()
    scenario: str = "raft"


@frozen
class Pending:
    """A running timer, or a message on its way."""

    start: int
    due: int
    entry: ScheduledAction


@frozen
class Moment:
    """The cluster after a step.

    `violations` has the first one of each property so far, and `notable` the indexes of the last few steps
    that were not routine. Both begin with the newest.
    """

    time: int
    state: GlobalState
    pending: tuple[Pending, ...] = ()
    action: Action | None = None
    violations: tuple[Observation, ...] = ()
    notable: tuple[int, ...] = ()

    @property
    def servers(self) -> list[Server]:
        return [local for local in self.state.locals if isinstance(local, Server)]

    @property
    def cuts(self) -> frozenset[frozenset[str]]:
        return frozenset(self.state.locals[-1].cut_links)


class Timeline:
    """The moments of a run, which continues after a violation to show its consequences."""

    def __init__(self, setup: Setup, seed: int) -> None:
        faults = dict.fromkeys(("crashes", "losses", "duplicates", "cuts"), 1)
        given = {**setup.settings, **faults, "requests": MAX_REQUESTS, "in-flight": None}
        self.setup = setup
        self.case = make_case(setup.scenario, given, setup.mutant)
        self.system = without_bounds(self.case.system)
        self.clock = RaftClock(self.system, ELECTION_TIMEOUT, TRANSIT, TRANSIT)
        self._inspector = Inspector([prop for prop in self.case.checked if not prop.is_witness])
        self._random = Random(seed)  # noqa: S311  # not used for security
        first = Moment(0, self.system.initial())
        timers = [timer for server in first.servers for timer in self._first_timers(server)]
        self.moments = [evolve(first, pending=self._schedule((), timers, 0))]
        prefix = follow(self.system, setup.prefix)
        if len(prefix) < len(setup.prefix):
            raise WrongUsage(f"{setup.mutant} cannot take the steps to these logs; choose another mutant")
        for action in prefix:
            self.take(action, 0)
        if not self.last.violations:
            self.moments[-1] = evolve(self.last, notable=())

    @property
    def last(self) -> Moment:
        return self.moments[-1]

    def index_at(self, time: int) -> int:
        """Run until a time, if that is still to come, and return the index of the moment that holds then."""
        while self.last.pending and self.last.pending[0].due <= time:
            first = self.last.pending[0]
            actions = filter(None, (first.entry.action, first.entry.fallback))
            if not any(self.take(action, first.due) for action in actions):  # a former leader's heartbeat
                self.moments.append(
                    evolve(self.last, time=first.due, action=None, pending=self.last.pending[1:])
                )
        return bisect_right(self.moments, time, key=lambda moment: moment.time) - 1

    def take(self, action: Action, time: int) -> bool:
        """Append a step and check the properties. Return False if the step is not possible."""
        before = self.last
        result = self.system.step(before.state, action)
        if result is None:
            return False
        state = result[0]
        if sum(isinstance(local, Server) for local in state.locals) < len(before.servers):
            reasons = "; ".join(item.message for item in self._inspector.of_state(state))
            raise WrongUsage(f"the run cannot continue: {reasons}")  # a mutant's rule has raised an exception
        remaining = [
            item for item in before.pending if action not in {item.entry.action, item.entry.fallback}
        ]
        pending = self._schedule(remaining, self._consequences(action), time)
        found = (*self._inspector.of_step(before.state, state), *self._inspector.of_state(state))
        known = {item.prop.name for item in before.violations}
        violations = {item.prop.name: item for item in found if item.prop.name not in known}
        after = Moment(
            time, state, pending, action, (*violations.values(), *before.violations), before.notable
        )
        if violations or action.kind == "time-out" or _outline(before) != _outline(after):
            after = evolve(after, notable=(len(self.moments), *before.notable[:2]))
        self.moments.append(after)
        return True

    def _schedule(
        self, pending: Iterable[Pending], entries: Iterable[ScheduledAction], time: int
    ) -> tuple[Pending, ...]:
        queue = {item.entry.action: item for item in pending}
        for entry in entries:
            if entry.wait is None:
                queue.pop(entry.action, None)
            elif entry.name is not None or entry.action not in queue:  # the network is a set
                low, high = entry.wait
                delay = low + int(self._random.random() * (high - low + 1))
                queue[entry.action] = Pending(time, time + delay, entry)
        return tuple(sorted(queue.values(), key=lambda item: item.due))

    def _consequences(self, action: Action) -> Iterator[ScheduledAction]:
        """Add restarts and replication to the studies' clock."""
        for part in self.system.parts(self.last.state, action):
            if part.outcome is None or not isinstance(part.local, Server):
                continue
            server = part.outcome.local
            yield from self.clock(part.process, part.local, part.event, part.outcome)
            if part.local.volatile is None:
                yield from self._first_timers(server)
            if isinstance(part.event, SendAppendEntries):
                yield self._send(server, part.event.peer, HEARTBEAT)
            elif server.leads():
                yield from (self._send(server, peer, 0) for peer in _peers_to_update(part.local, server))

    def _first_timers(self, server: Server) -> Iterator[ScheduledAction]:
        if server.leads():
            for peer in sorted(progress.peer for progress in server.running().progress):
                yield self._send(server, peer, MS)
        elif server.volatile:
            action = self.clock.action(server.id, ElectionTimeout())
            yield ScheduledAction(action, ELECTION_TIMEOUT, name=("election", server.id))

    def _send(self, leader: Server, peer: ServerId, wait: int) -> ScheduledAction:
        action = self.clock.action(leader.id, SendAppendEntries(peer))
        return ScheduledAction(action, (wait, wait), name=("heartbeat", leader.id, peer))


def _peers_to_update(before: Server, leader: Server) -> Iterator[ServerId]:
    """Yield all peers after an election or a request, and a peer that has answered but is still behind."""
    log = leader.durable.log
    for progress in sorted(leader.running().progress, key=lambda progress: progress.peer):
        is_catching_up = progress != before.progress_of(progress.peer) and progress.next_index <= len(log)
        if not before.leads() or log != before.durable.log or is_catching_up:
            yield progress.peer


def _outline(moment: Moment) -> object:
    """Return the parts of a state whose change is worth a line on the page."""
    return moment.cuts, [
        (
            server.volatile and server.volatile.role,
            server.leads() and (len(server.durable.log), server.running().commit_index),
        )
        for server in moment.servers
    ]
