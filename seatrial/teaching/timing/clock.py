"""Discrete-event simulation of an untimed model.

After each step, a `Clock` callback schedules further actions, and the model decides whether they are enabled
when they fall due. Every step goes through `System.step`, so a timed trace also replays without a clock.
Delays are whole microseconds from a seeded generator. Simultaneous actions run in scheduling order.

A heap is enough for the queue. SimPy's coroutine processes would add nothing, because all behaviour is in the
model, and resetting a timer just leaves a stale entry to skip.
"""

from collections.abc import Callable, Hashable, Iterable, Mapping, Sequence
from heapq import heappop, heappush
from itertools import count
from random import Random
from typing import Any, TypeAlias

from attrs import field, frozen

from seatrial.core.process import Event, Local, Outcome, ProcessId
from seatrial.core.system import Action, GlobalState, System

MS = 1_000
"""Microseconds in a millisecond."""

SECOND = 1_000_000

Span: TypeAlias = tuple[int, int]
"""Inclusive bounds of a uniformly distributed delay, in microseconds."""


@frozen
class ScheduledAction:
    """An action to run after the random delay `wait`, counted from the step that scheduled it.

    An action with a `name` replaces the pending action of that name, like resetting a timer; with no `wait`
    it only cancels it. If the action is disabled when due, or fails with probability `failure_rate`, then
    `fallback` runs instead, provided that it is enabled.
    """

    action: Action
    wait: Span | None
    name: Hashable = None
    fallback: Action | None = None
    failure_rate: float = 0


Clock: TypeAlias = Callable[[ProcessId, Local, Event, Outcome], Iterable[ScheduledAction]]
"""Returns the actions to schedule after a process in a given local state handles an event."""

TimedTrace: TypeAlias = Sequence[tuple[int, Action, GlobalState]]
"""The (time, action, resulting global state) of each step of a trial."""


@frozen
class Experiment:
    """One configuration of a timed simulation: a system, its clock, a first schedule and a measurement.

    A trial ends when `is_over` returns true, when nothing is scheduled, or at time `until`. `trials` caps the
    number of trials. `metadata` is copied into the summary row.
    """

    name: str
    system: System
    clock: Clock = field(eq=False)
    initial_schedule: tuple[ScheduledAction, ...]
    is_over: Callable[[GlobalState], bool] = field(eq=False)
    until: int
    observe: Callable[[TimedTrace], Any] = field(eq=False)
    trials: int | None = None
    metadata: Mapping[str, Any] = field(factory=dict)


class Scheduler:
    """Runs the trials of an experiment, memoizing the clock's result for each local step."""

    def __init__(self, experiment: Experiment) -> None:
        self.experiment = experiment
        self._system = experiment.system
        self._indices = {process: index for index, process in enumerate(self._system.processes)}
        self._cache: dict[Any, tuple[Local, tuple[ScheduledAction, ...]]] = {}

    def run(self, rng: Random) -> TimedTrace:
        """Run one trial, drawing delays and failures from `rng`, and return its steps with their times."""
        queue: list[tuple[int, int, ScheduledAction]] = []  # due time, sequence number, entry
        timers: dict[Hashable, int] = {}
        numbers = count()
        trace: list[tuple[int, Action, GlobalState]] = []
        state = self._system.initial()
        now = 0
        random = rng.random
        scheduled: Iterable[ScheduledAction] = self.experiment.initial_schedule
        while True:
            for entry in scheduled:
                number = next(numbers)
                if entry.name is not None:
                    timers[entry.name] = number
                if entry.wait is not None:
                    low, high = entry.wait
                    delay = low if low == high else low + int(random() * (high - low + 1))
                    heappush(queue, (now + delay, number, entry))
            if not queue or queue[0][0] > self.experiment.until:
                return trace
            time, number, entry = heappop(queue)
            scheduled = ()
            if entry.name is not None and timers[entry.name] != number:
                continue  # the timer has since been reset
            transition = self._execute(
                state, entry, fails=entry.failure_rate > 0 and random() < entry.failure_rate
            )
            if transition is not None:
                action, successor = transition
                now = time
                scheduled = self._schedule_after(state, action)
                state = successor
                trace.append((now, action, state))
                if self.experiment.is_over(state):
                    return trace

    def _execute(
        self, state: GlobalState, scheduled: ScheduledAction, *, fails: bool
    ) -> tuple[Action, GlobalState] | None:
        """Return the action or its fallback with the successor state, or None if neither is enabled."""
        for action in (scheduled.fallback,) if fails else (scheduled.action, scheduled.fallback):
            result = action and self._system.step(state, action)
            if action and result:
                successor, exceeded_bounds = result
                if exceeded_bounds:
                    message = f"{self.experiment.name}: {action} exceeds the bound on {exceeded_bounds[0]}"
                    raise ValueError(message)
                return action, successor
        return None

    def _schedule_after(self, state: GlobalState, action: Action) -> Iterable[ScheduledAction]:
        """Yield the actions that the clock schedules in response to an action."""
        local_states = list(state.locals)
        for process, event in action.parts:
            index = self._indices[process]
            step = process, local_states[index], event
            cached = self._cache.get(step)
            if cached is None:
                reaction = self._system.reaction(*step)
                assert reaction is not None, "the action was taken"
                outcome = reaction[0]
                cached = outcome.local, tuple(self.experiment.clock(*step, outcome))
                self._cache[step] = cached
            local_states[index], scheduled = cached
            yield from scheduled


def trial_random(seed: int, experiment: Experiment, trial: int) -> Random:
    """Return a generator for one trial, independent of which other trials run.

    Callers use only `Random.random`, whose sequence is stable across Python versions.
    """
    return Random(f"{seed} {experiment.name} {trial}")  # noqa: S311  # not used for security
