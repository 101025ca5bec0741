"""The fast path: run a step on lazily loaded fields, and memoize it by the values that it reads.

The slow path (`seatrial.objects.steps.step`) rebuilds every field before a step and takes a snapshot of every
field after it, although most steps use only a few. The fast path keeps an interned value for each field,
copies a field only when the step reads it, and memoizes the changes by the values that were read. For
example, ``self.term += 1`` runs once for each term, whatever the log contains.

At first a step gets proxies, which record the single items that it reads. If that saves too few runs, it is
run *directly*: all its choices and orders of sets share one copy of the fields, and each change is undone.

It handles only the usual outcomes: a step is disabled, or has a successor that is the same in every iteration
order of its sets. Anything else raises `NeedsSlowPathError`, and the slow path runs the step again to find
out what happened. Wherever the fast path gives a result, the slow path must give the same one.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import TypeVar

from seatrial.core.errors import ModelError
from seatrial.core.process import Event
from seatrial.objects.copying.copier import copiers_of
from seatrial.objects.copying.footprint import MAX_REFUSALS, Fields, Handles
from seatrial.objects.copying.sets import Bits, SetRead
from seatrial.objects.copying.tracking import Read
from seatrial.objects.guard.runner import Runner
from seatrial.objects.process import STEP
from seatrial.objects.runtime.attempt import NeedsSlowPathError
from seatrial.objects.state.scope import SCOPE
from seatrial.objects.steps.actor import Actor, Call, Delta, Run
from seatrial.objects.steps.step import (
    Choices,
    Result,
    StepEffect,
    Stepper,
    StepStates,
    is_too_large,
)
from seatrial.objects.system import System

T = TypeVar("T")

MAX_RESULTS = 1 << 18
"""The number of memoized runs and their nodes, of about 400 bytes each, at which all are forgotten."""

_ALL_CHOICES = "all"
"""The key in a `StepMemo` of a step's results for all sequences of choices."""

_UNUSUAL = (Exception, ModelError)
"""The errors that send a step to the slow path. Even copying a state runs model code, which may raise."""


class FastPath:
    """Runs the steps of a system, and memoizes them by the values that they read.

    It raises NeedsSlowPathError for anything unusual, such as an exception in the model, and the caller must
    then use `Stepper`. Call `results`, `explore` and `run` only inside `batch`.
    """

    def __init__(self, system: System, steppers: dict[str, Stepper], runner: Runner) -> None:
        self.runner, self._system = runner, system
        self._copiers = copiers_of(system, shares=runner.shares_values)
        self._generation = self._copiers.generation
        fields = {name: Fields(copier) for name, copier in self._copiers.of.items()}
        # Assigning a field that was absent changes the order, which only a whole dictionary shows.
        is_lazy = {
            name: system.has_plain_fields(name)
            and not (system.scope.observes_order and system.optional[name])
            for name in fields
        }
        self._actors = {
            name: Actor(
                system,
                stepper,
                [*map(fields.__getitem__, stepper.names)],
                [*map(is_lazy.__getitem__, stepper.names)],
                runner,
            )
            for name, stepper in steppers.items()
        }
        self._active: Actor | None = None
        self._memoized = 0
        self.runs = 0
        """How many times a step had to be run because the memo did not have its result."""

    def batch(self, function: Callable[[], T]) -> T:
        """Call `function`, which may run many steps, with the per-step context and the watchdog set up once.

        Return its result. Raises NeedsSlowPathError if a single step takes more than about a second.
        """
        self._copiers.trim()
        if self._generation != self._copiers.generation:
            self._generation = self._copiers.generation
            self._forget()
        SCOPE.set(self._system.scope)
        self._copiers.interner.named = self._system.participants
        step = vars(STEP)
        step.update(outbox=[], references=self._system.references, options=[])
        try:
            return self.runner.batch(function)
        finally:
            step["outbox"] = None
            self._activate(None)

    def _forget(self) -> None:
        """Drop all memoized runs."""
        self._memoized = 0
        for actor in self._actors.values():
            actor.calls.clear()

    def _activate(self, actor: Actor | None) -> None:
        """Allow access to the fields of one process and its shared objects, and revoke it from the previous.

        With None, access is only revoked.
        """
        if self._active is not None:
            self._active.stepper.deactivate()
        self._active = actor
        if actor is not None:
            actor.stepper.activate()

    def results(self, states: StepStates, event: Event) -> StepEffect | dict[Choices, Result] | None:
        """Return the effect of an event on a process and its shared objects, or None if it is disabled.

        If the step calls `choose`, the result is a dict with the effect of each enabled sequence of choices.
        """
        actor = self._actors[states[0].place_]
        call = actor.calls.get(id(event)) or actor.prepare(event)
        try:
            interned_states, handles = actor.interned_states(states)
            if not call[1].pays:
                [deltas] = call[1].get(handles, _ALL_CHOICES) or self._run_directly(actor, handles, call)
                if not deltas:
                    return None
                effects: dict[Choices, Result] = {
                    choices: actor.effect(states, interned_states, delta) for choices, delta in deltas.items()
                }
                return effects.get((), effects)  # type: ignore[return-value]  # it is no failure
            delta, choices, others = call[1].get(handles, ()) or self._memoize(actor, handles, call, ())
            if not choices:
                return delta and actor.effect(states, interned_states, delta)
            results: dict[Choices, Result] = (
                {choices: actor.effect(states, interned_states, delta)} if delta else {}
            )
        except _UNUSUAL:
            raise NeedsSlowPathError from None
        if others:
            results.update(self.explore(states, event, [*others], 1))
        return results

    def explore(
        self, states: StepStates, event: Event, pending: list[Choices], runs: int = 0
    ) -> Iterator[tuple[Choices, StepEffect]]:
        """Yield each sequence of `choose` results with which a step is enabled, and its effect, depth first.

        `pending` is the stack of choice prefixes that remain to be run, and `runs` counts the runs so far.
        The iterator may be resumed in a later batch.
        """
        actor, generation = self._actors[states[0].place_], None
        try:
            while pending:
                if generation != self._generation:
                    generation, (interned_states, handles) = self._generation, actor.interned_states(states)
                call = actor.calls.get(id(event)) or actor.prepare(event)
                choices = pending.pop()
                runs += 1
                delta, choices, others = call[1].get(handles, choices) or self._memoize(
                    actor, handles, call, choices
                )
                pending += others
                if others and is_too_large((), runs + len(pending)):
                    raise NeedsSlowPathError
                if delta:
                    yield choices, actor.effect(states, interned_states, delta)
        except _UNUSUAL:
            raise NeedsSlowPathError from None

    def run(
        self,
        process: str,
        handles: Handles,
        event: Event,
        choices: Choices,
        large_sets: Mapping[int, Bits],
        *,
        is_initial: bool,
    ) -> tuple[Run, Sequence[Read | SetRead]]:
        """Run a step once with the given results of `choose`. Return its outcome, and the values it read.

        `handles` identifies the values of the fields of the process and its shared objects. The reads of
        `large_sets` are recorded by member. `is_initial` marks an `initially` method, whose memoized runs are
        reused.

        The caller memoizes the outcome itself. This object's memo is used only for a step that does not work
        with proxies, because it would store each run a second time, and add the reads of other runs to it.
        """
        actor = self._actors[process]
        call = actor.calls.get(id(event)) or actor.prepare(event)
        invocation, memo = call
        is_known = is_initial and memo.get(handles, choices)
        if not is_known and (large_sets or memo.is_tracked) and memo.unstored_refusals < MAX_REFUSALS:
            self._activate(actor)
            reads = memo.begin_unstored(handles, large_sets)
            try:
                return actor.run(handles, invocation, choices), [*reads]
            except _UNUSUAL:
                memo.unstored_refusals += 1
                if not self.runner.is_open:
                    raise NeedsSlowPathError from None
        try:
            run = memo.get(handles, choices) or self._memoize(actor, handles, call, choices)
        except _UNUSUAL:
            raise NeedsSlowPathError from None
        return run, memo.reads_of(handles, choices)

    def _memoize(self, actor: Actor, handles: Handles, call: Call, choices: Choices) -> Run:
        """Run a step after a miss in its memo, store the outcome, and return it.

        `choose` returns the given `choices`, and then its first option. The reads of single items are
        recorded through proxies if possible. If the code fails with those, it runs again, and whole fields
        are recorded.
        """
        self._make_ready(actor)
        invocation, memo = call
        self.runs += 1
        memo.count_miss()
        memo.trim()
        is_tracked = memo.is_tracked
        run = None
        if is_tracked:
            gap = memo.begin(handles, choices, tracks=True)
            try:
                run = actor.run(handles, invocation, choices)
            except _UNUSUAL:
                if not self.runner.is_open:
                    raise
        if run is None:
            gap = memo.begin(handles, choices, tracks=False)
            run = actor.run(handles, invocation, choices)
            memo.refusals += is_tracked
        self._memoized += memo.add(handles, gap, run)
        return run

    def _run_directly(self, actor: Actor, handles: Handles, call: Call) -> tuple[dict[Choices, Delta]]:
        """Run a step for all sequences of `choose` results, on one copy of the fields and without proxies.

        Store and return the effect of each sequence with which it is enabled.
        """
        self._make_ready(actor)
        invocation, memo = call
        gap = memo.begin(handles, _ALL_CHOICES, tracks=False)
        deltas = {}
        pending: list[Choices] = [()]
        runs = 0
        # A single run gains nothing from live values if it reads all their items anyway.
        first_live_run = 1 if memo.is_tracked else 2
        while pending:
            runs += 1
            if runs == first_live_run:
                actor.use_live_values()
            delta, choices, others = actor.run(handles, invocation, pending.pop())
            pending += others
            if others and is_too_large((), runs + len(pending)):
                raise NeedsSlowPathError
            if delta:
                deltas[choices] = delta
        self.runs += runs
        self._memoized += memo.add(handles, gap, (deltas,)) + len(deltas)
        return (deltas,)

    def _make_ready(self, actor: Actor) -> None:
        """Let a process run, and make room to memoize the result."""
        if actor is not self._active:
            self._activate(actor)
        if self._memoized > MAX_RESULTS:
            self._forget()
