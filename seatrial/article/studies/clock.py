"""Runs in time: a clock outside of a system says when an action is due, and the system whether it happens.

The system is as the other engines have it: every step is one of its actions, taken by `System.step`, so a
run in time is a run, and replays without a clock. Of each step that was taken, a clock says what is due
because of it, and after how long; the time is drawn here, from a seed, in whole microseconds. What is due at
the same time happens in the order in which it became due.

The queue is the standard library's heap. A library of discrete events (SimPy) would bring processes that
wait, as coroutines; here nothing waits: who reacts how is the model's, and a timer that is set anew is an
entry that is out of date.
"""

from collections.abc import Callable, Hashable, Iterable, Mapping, Sequence
from heapq import heappop, heappush
from itertools import count
from random import Random
from typing import Any, TypeAlias

from attrs import field, frozen

from seatrial.core.process import Event, Local, Outcome, ProcessId
from seatrial.core.system import Action, System, World

MS = 1_000
"""Microseconds in a millisecond."""

SECOND = 1_000_000

Span: TypeAlias = tuple[int, int]
"""The shortest time and the longest; each whole number of microseconds between them is as likely."""


@frozen
class Due:
    """An action that is due after a span of time, from the step that it is due to.

    One with a `name` takes the place of what was due by that name, as a timer that is set anew; with no
    `wait`, it only takes that away. Where the action is not enabled when its time has come, `otherwise`
    happens in its place, if that is enabled; else nothing does. With probability `failure_rate`, the action
    is not even tried.
    """

    action: Action
    wait: Span | None
    name: Hashable = None
    otherwise: Action | None = None
    failure_rate: float = 0


Clock: TypeAlias = Callable[[ProcessId, Local, Event, Outcome], Iterable[Due]]
"""What is due as a process, in a local state, has taken an event with this outcome."""

Moments: TypeAlias = Sequence[tuple[int, Action, World]]
"""The actions of a run, each with the time at which it was taken, and the state after it."""


@frozen
class Experiment:
    """One row of a study: a system under a clock, what is due at first, and what is observed of a run.

    A run ends when it `is_over`, when nothing is due any more, or at the time `until`. No more `trials` are
    made than that, if it is a number. `facts` are what the row says before anything is measured.
    """

    name: str
    system: System
    clock: Clock = field(eq=False)
    opening: tuple[Due, ...]
    is_over: Callable[[World], bool] = field(eq=False)
    until: int
    observe: Callable[[Moments], Any] = field(eq=False)
    trials: int | None = None
    facts: Mapping[str, Any] = field(factory=dict)


class Scheduler:
    """Makes the runs of an experiment, and remembers what is due after which step of a process."""

    def __init__(self, experiment: Experiment) -> None:
        self.experiment = experiment
        self._system = experiment.system
        self._places = {process: place for place, process in enumerate(self._system.processes)}
        self._due: dict[Any, tuple[Local, tuple[Due, ...]]] = {}

    def run(self, chance: Random) -> Moments:
        """Make one run, with what is left to chance drawn from this."""
        queue: list[tuple[int, int, Due]] = []
        timers: dict[Hashable, int] = {}
        numbers = count()
        moments: list[tuple[int, Action, World]] = []
        world, now, random = self._system.initial(), 0, chance.random
        due: Iterable[Due] = self.experiment.opening
        while True:
            for one in due:
                number = next(numbers)
                if one.name is not None:
                    timers[one.name] = number
                if one.wait is not None:
                    low, high = one.wait
                    wait = low if low == high else low + int(random() * (high - low + 1))
                    heappush(queue, (now + wait, number, one))
            if not queue or queue[0][0] > self.experiment.until:
                return moments
            time, number, one = heappop(queue)
            due = ()
            if one.name is not None and timers[one.name] != number:
                continue  # it was set anew since
            taken = self._take(world, one, fails=one.failure_rate > 0 and random() < one.failure_rate)
            if taken is not None:
                action, after = taken
                now, due = time, self._due_after(world, action)
                world = after
                moments.append((now, action, world))
                if self.experiment.is_over(world):
                    return moments

    def _take(self, world: World, due: Due, *, fails: bool) -> tuple[Action, World] | None:
        """Take what is due in a state, or what happens otherwise; neither need be enabled."""
        for action in (due.otherwise,) if fails else (due.action, due.otherwise):
            stepped = action and self._system.step(world, action)
            if action and stepped:
                after, beyond = stepped
                if beyond:
                    said = f"{self.experiment.name}: {action} leads beyond the bound on {beyond[0]}"
                    raise ValueError(said)
                return action, after
        return None

    def _due_after(self, world: World, action: Action) -> Iterable[Due]:
        """Yield what is due as each process of an action has taken its event."""
        local_states = list(world.locals)
        for process, event in action.parts:
            place = self._places[process]
            step = process, local_states[place], event
            known = self._due.get(step)
            if known is None:
                reaction = self._system.reaction(*step)
                assert reaction is not None, "the action was taken"
                outcome = reaction[0]
                known = outcome.local, tuple(self.experiment.clock(*step, outcome))
                self._due[step] = known
            local_states[place], due = known
            yield from due


def chance_of(seed: int, experiment: Experiment, trial: int) -> Random:
    """Return what a trial's times are drawn from: its own, whichever others are made.

    Only `Random.random` is used, which Python promises to be the same in every version.
    """
    return Random(f"{seed} {experiment.name} {trial}")  # noqa: S311  # nothing is kept secret
