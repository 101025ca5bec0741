"""A timed run of Raft that can be extended, rewound and interrupted. Times are in microseconds.

A delay depends only on the seed, on what is delayed, and on the time of the last change. So the seed and the
player's moves determine a run, and a cluster in which nothing changes repeats itself exactly. Such idle time
is not stored, and takes no time to skip.

A `Timeline` is a list of moments. Each has a state of the model and the due times of its timers and messages,
so the run can continue from any of them. Reading a later time simulates up to it. Rewinding is a lookup, and
a player's move discards the moments after it.

For example, a stable leader sends the same heartbeats in every `PERIOD`. Once a moment equals the one a
period earlier, it is marked `is_idle` and no more are stored. To show a time an hour later, that moment is
shifted by whole periods, and only the remainder is simulated.
"""

from bisect import bisect_right
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from itertools import permutations
from random import Random

from attrs import evolve, frozen

from seatrial.checker.case import Case
from seatrial.checker.description.describer import Describer, parts_of
from seatrial.checker.fuzzing.script import without_bounds
from seatrial.checker.monitoring.deviation import Deviation
from seatrial.checker.search.inspection import Inspector, Observation
from seatrial.checker.start import follow
from seatrial.core.errors import WrongUsage
from seatrial.core.faults import ENVIRONMENT, Environment
from seatrial.core.process import Message
from seatrial.core.system import Action, GlobalState
from seatrial.model.raft.state import Server
from seatrial.support.text import say
from seatrial.teaching.running.events import describe_event
from seatrial.teaching.running.setup import Setup
from seatrial.teaching.running.timers import (
    ELECTION_TIMEOUT,
    PERIOD,
    RETRY,
    TIMERS,
    TRANSIT,
    Cause,
    Timer,
    Timers,
    servers_in,
)
from seatrial.teaching.timing.clock import MS, Span

STEP = 45 * MS
"""The time between the steps of a script."""

MAX_MOMENTS = 20_000
"""Bounds the memory of a run that never becomes idle, and the work of opening a link."""


@frozen
class Pending:
    """A running timer, or a message on its way."""

    start: int
    due: int
    cause: Cause


@frozen
class BugEffect:
    """A step in which a mutant's rule returned a different result from the correct rule."""

    time: int
    step: int | None
    deviation: Deviation


@frozen
class Moment:
    """The cluster after a step.

    Attributes:
        violations: The first one of each property so far, beginning with the newest.
        notable: Sentences for the last few steps that were not routine, beginning with the newest.
        changed_at: The time of the last move, or of the last step that changed a process.
        step: The number of the script's steps so far, unless the clock has taken over.
        is_idle: Whether the last `PERIOD` repeats from here until the next moment that is stored.
        bug: The latest effect of the planted bug.
    """

    time: int
    state: GlobalState
    pending: tuple[Pending, ...] = ()
    action: Action | None = None
    violations: tuple[Observation, ...] = ()
    notable: tuple[str, ...] = ()
    changed_at: int = 0
    step: int | None = None
    is_idle: bool = False
    bug: BugEffect | None = None

    @property
    def servers(self) -> list[Server]:
        return servers_in(self.state)

    def later(self, delay: int) -> "Moment":
        """Return a copy of this moment with its time, timers and messages shifted by `delay` microseconds."""
        pending = tuple(Pending(item.start + delay, item.due + delay, item.cause) for item in self.pending)
        return evolve(self, time=self.time + delay, pending=pending, action=None, is_idle=False)


class Timeline:
    """A timed run of Raft, stored as a list of `Moment` records and simulated on demand.

    Unlike a search, the run continues after a violation, to show its consequences.
    """

    def __init__(self, setup: Setup, seed: int) -> None:
        self.setup = setup
        self.seed = seed
        self.moves: list[tuple[int, Sequence[str]]] = []
        self._use(setup.widest_case())
        self.describer = Describer(self.case.scenario)
        self._inspector = Inspector([prop for prop in self.case.checked if not prop.is_witness])
        self.moments = [Moment(0, self.system.initial())]
        if setup.script is not None:
            self._play(follow(self.system, setup.script.run))
            return
        for action in setup.prefix_on(self.system):
            self.take(action, 0)
        notable = self.last.notable if self.last.violations else ()
        self.moments[-1] = self._with_clock(evolve(self.last, pending=(), notable=notable))

    def _use(self, case: Case) -> None:
        self.case = case
        self.system = without_bounds(case.system)
        self.timers = Timers(self.system)

    def allow_request(self, state: GlobalState) -> None:
        """Rebuild the model with twice the bound on client requests, if `state` has reached that bound."""
        allowed = self.case.parameters.get("requests")
        if allowed and self.environment(state).requests >= allowed:
            with suppress(WrongUsage):
                self._use(self.setup.build({**self.case.parameters, "requests": 2 * allowed}))

    @property
    def last(self) -> Moment:
        return self.moments[-1]

    def environment(self, state: GlobalState) -> Environment:
        """Return the counters and the cut links of a state."""
        local_states = dict(zip(self.system.processes, state.locals, strict=True))
        environment: Environment = local_states.get(ENVIRONMENT, Environment())
        return environment

    def blocked(self, state: GlobalState) -> set[tuple[str, ...]]:
        """Return the (source, destination) of each direction in which no message passes."""
        both_ways = (ends for link in self.describer.cuts(state.locals) for ends in permutations(link))
        return {*both_ways, *map(tuple, self.environment(state).one_way_cuts)}

    # Reading

    def index_at(self, time: int) -> int:
        """Return the index of the last stored moment up to `time`, simulating that far if necessary."""
        while self.last.step is None and not self.last.is_idle and _is_due(self.last, time):
            if len(self.moments) >= MAX_MOMENTS:
                message = "a run ends after {} steps, not counting idle time; rewind or start over"
                raise WrongUsage(say(message, f"{MAX_MOMENTS:,}"))
            self.moments += self._next_steps(self.last)
            if self._repeats():
                self.moments[-1] = evolve(self.last, is_idle=True)
        return _index_in(self.moments, time)

    def between(self, start: int, end: int) -> list[Moment]:
        """Return the moment that holds at `start`, and those that follow up to `end`."""
        first = self.index_at(start)
        stored = self.moments[first : self.index_at(end) + 1]
        limits = [*(moment.time for moment in stored[1:]), end]
        moments: list[Moment] = []
        for moment, limit in zip(stored, limits, strict=True):
            moments += self._idle_time(moment, start, limit) if moment.is_idle else [moment]
        return moments[_index_in(moments, start) :]

    def _repeats(self) -> bool:
        """Return whether the run is idle: nothing changed for a `PERIOD`, and the same timers are pending."""
        if self.last.time - PERIOD <= self.last.changed_at:
            return False
        earlier = self.moments[_index_in(self.moments, self.last.time - PERIOD)].later(PERIOD)
        return (earlier.time, earlier.pending) == (self.last.time, self.last.pending)

    def _idle_time(self, idle: Moment, start: int, end: int) -> list[Moment]:
        """Skip whole periods up to `start`, and return the moments from there until `end`."""
        periods = max(0, start - idle.time) // PERIOD
        moments = [idle.later(periods * PERIOD)]
        while _is_due(moments[-1], end):
            moments += self._next_steps(moments[-1])
        return moments

    # Changing

    def interrupt(self, time: int) -> None:
        """Discard the moments and moves after `time`, so that the player can move there.

        If a trace is being played, the clock takes over from it.
        """
        del self.moments[self.index_at(time) + 1 :]
        self.moves = [(earlier, move) for earlier, move in self.moves if earlier <= time]
        if self.last.is_idle:
            self.moments += self._idle_time(self.last, time, time)
        moment = evolve(self.last, time=time, action=None, changed_at=time, step=None)
        if self.last.step is not None:  # each message goes on from where it is, at the usual speed
            flights = []
            for item in moment.pending:
                if isinstance(item.cause, Message):
                    start = time - TRANSIT[1] * (time - item.start) // (item.due - item.start)
                    flights.append(Pending(start, start + TRANSIT[1], item.cause))
            moment = self._with_clock(evolve(moment, pending=tuple(flights)))
        self.moments.append(moment)

    def take(self, action: Action, time: int) -> bool:
        """Append a step and check the properties. Return False if the step is not possible."""
        after = self._after(evolve(self.last, time=time), action)
        if after is not None:
            self.moments.append(after)
        return after is not None

    def _after(self, before: Moment, action: Action) -> Moment | None:
        """Return the moment after an action, with new violations and timers, or None if it is disabled."""
        result = self.system.step(before.state, action)
        if result is None:
            return None
        state = result[0]
        if len(servers_in(state)) < len(before.servers):  # a mutant's rule has raised an exception
            reasons = "; ".join(item.message for item in self._inspector.of_state(state))
            raise WrongUsage(f"the run cannot continue: {reasons}")
        found = (*self._inspector.of_step(before.state, state), *self._inspector.of_state(state))
        known = {item.prop.name for item in before.violations}
        violations: dict[str, Observation] = {}
        for item in found:
            if item.prop.name not in known:
                violations.setdefault(item.prop.name, item)
        event = describe_event(before.state, action, state)
        if violations and event is None:
            event = str(action)
        has_changed = event is not None or servers_in(state) != before.servers
        after = evolve(
            before,
            state=state,
            action=action,
            violations=(*violations.values(), *before.violations),
            notable=before.notable if event is None else (event, *before.notable[:2]),
            changed_at=before.time if has_changed else before.changed_at,
            bug=self._bug_effect(before, action) or before.bug,
        )
        return self._scheduled(after, self.timers.resets(before.state, action, state))

    def _bug_effect(self, before: Moment, action: Action) -> BugEffect | None:
        if self.case.rule_monitor is not None:
            for _, deviations in parts_of(self.system, before.state, action, self.case.rule_monitor):
                if deviations:
                    return BugEffect(before.time, before.step, deviations[0])
        return None

    def _next_steps(self, before: Moment) -> list[Moment]:
        """Return the moments after the next message has arrived, or the next timer has run out."""
        first = before.pending[0]
        moments = [evolve(before, time=first.due, action=None, pending=before.pending[1:])]
        for choices in self.timers.when_due(first.cause, before.state, self._heard(before, first.cause)):
            results = (self._after(moments[-1], action) for action in choices)
            if after := next(filter(None, results), None):
                moments.append(after)
        if len(moments) > 1:
            return moments[1:]
        is_election = isinstance(first.cause, Timer) and first.cause.name == "election"
        return [self._scheduled(moments[0], {first.cause: (RETRY, RETRY)} if is_election else {})]

    def _heard(self, moment: Moment, cause: Cause) -> frozenset[str]:
        """For a quorum timer, return the running peers that its server reaches in both directions."""
        if not isinstance(cause, Timer) or cause.name != "quorum":
            return frozenset()
        cut_off = {end for ends in self.blocked(moment.state) if cause.server in ends for end in ends}
        return frozenset(server.id for server in moment.servers if server.volatile) - cut_off - {cause.server}

    def _with_clock(self, moment: Moment) -> Moment:
        """Return a moment with all its timers running. A leader's send timers expire after 1 ms."""
        timers = self.timers.running(moment.state)
        return self._scheduled(moment, {timer: (MS, MS) for timer in timers if timer.name == "send"})

    def _scheduled(self, moment: Moment, resets: Mapping[Cause, Span]) -> Moment:
        """Return a moment in which every message in flight and every running timer has a due time.

        Existing due times are kept, except that those in `resets` are drawn again from the given range.
        """
        kept = {item.cause: item for item in moment.pending if item.cause not in resets}
        pending = []
        causes: list[Cause] = [*dict.fromkeys(moment.state.messages), *self.timers.running(moment.state)]
        for cause in causes:
            if cause not in kept:
                low, high = resets.get(cause, TIMERS[cause.name][1] if isinstance(cause, Timer) else TRANSIT)
                share = Random(f"{self.seed} {moment.changed_at} {cause}").random()  # noqa: S311  # no secret
                kept[cause] = Pending(moment.time, moment.time + low + int(share * (high - low + 1)), cause)
            pending.append(kept[cause])
        return evolve(moment, pending=tuple(sorted(pending, key=lambda item: item.due)))

    # Scripts

    def _play(self, actions: Sequence[Action]) -> None:
        """Fill `moments` with a trace's actions, one every `STEP`.

        If a mutant's rule raises an exception, its step keeps the previous state, since the result cannot be
        drawn.
        """
        self.moments = [evolve(self.last, step=0)]
        for number, action in enumerate(actions, start=1):
            before = evolve(self.last, time=number * STEP, step=number)
            try:
                after = self._after(before, action)
            except WrongUsage:
                after = evolve(before, action=None)
            assert after is not None, "the script was followed on this system"
            sent = [message for message in after.state.messages if message not in before.state.messages]
            sentence = str(action)
            if after.action is not None:
                sentence = self.describer.delivery(action, self.system, before.state, after.state, sent)
            self.moments.append(evolve(after, notable=(sentence, *before.notable[:2])))
        flights: dict[Cause, Pending] = {}
        for number, moment in enumerate(self.moments):
            flights = {item.cause: item for item in self._scripted_pending(moment, actions, flights)}
            self.moments[number] = evolve(moment, pending=tuple(flights.values()))

    def _scripted_pending(
        self, moment: Moment, actions: Sequence[Action], earlier: Mapping[Cause, Pending]
    ) -> Iterator[Pending]:
        """Yield a moment's messages and election timers, each due when the trace's step for it is played.

        A message that the trace never delivers is about halfway to its destination at the end.
        """
        steps = [(number * STEP, action) for number, action in enumerate(actions, start=1)]
        future = [(time, action) for time, action in steps if time > moment.time]
        for message in dict.fromkeys(moment.state.messages):
            halfway_at_end = 2 * len(actions) * STEP - moment.time + STEP
            due = next((time for time, action in future if action.message == message), halfway_at_end)
            is_under_way = message in earlier and earlier[message].due > moment.time
            yield earlier[message] if is_under_way else Pending(moment.time, due, message)
        for server in moment.servers:
            timeouts = self.timers.owned(server.id, "time-out")
            due = next((time for time, action in future if action in timeouts), 0)
            if due and server.volatile and not server.leads():
                yield Pending(due - ELECTION_TIMEOUT[1], due, Timer("election", server.id))


def _index_in(moments: Sequence[Moment], time: int) -> int:
    """Return the index of the last moment up to `time`."""
    return bisect_right(moments, time, key=lambda moment: moment.time) - 1


def _is_due(moment: Moment, time: int) -> bool:
    return bool(moment.pending) and moment.pending[0].due <= time
