"""The fast path: run a step on lazily loaded fields, and memoize it by the values that it reads.

The slow path (`seatrial.objects.steps.step`) rebuilds every field before a step and takes a snapshot of every
field after it, although most steps use only a few. The fast path keeps an interned value for each field,
copies a field only when the step reads it, and memoizes the changes by the values that were read. For
example, ``self.term += 1`` runs once for each term, whatever the log contains.

It handles only the usual outcomes: a step is disabled, or has a successor that is the same in every iteration
order of its sets. Anything else raises `NeedsSlowPathError`, and the slow path runs the step again to find
out what happened. Wherever the fast path gives a result, the slow path must give the same one.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from types import CoroutineType
from typing import Any, TypeVar

from seatrial.core.errors import ModelError
from seatrial.core.process import Event, Message
from seatrial.objects.choose import Options
from seatrial.objects.copying._sets import Bits, SetRead
from seatrial.objects.copying.copier import Changes, InternedState, copiers_of
from seatrial.objects.copying.footprint import MAX_REFUSALS, Fields, Handles, StepMemo
from seatrial.objects.copying.tracking import Read
from seatrial.objects.guard.runner import Runner
from seatrial.objects.message import Sent
from seatrial.objects.process import STEP, StepDisabled
from seatrial.objects.runtime._budget import other_plans
from seatrial.objects.runtime.attempt import NeedsSlowPathError, Plan
from seatrial.objects.state.scope import SCOPE
from seatrial.objects.state.values import get_fields
from seatrial.objects.steps.events import Crash, Stop
from seatrial.objects.steps.step import (
    Choices,
    Invocation,
    Result,
    StepEffect,
    Stepper,
    StepStates,
    branches_after,
    is_too_large,
)
from seatrial.objects.system import System

T = TypeVar("T")

MAX_RESULTS = 1 << 18
"""The number of memoized runs and their nodes, of about 400 bytes each, at which all are forgotten."""

_Delta = tuple[list[Changes], tuple[Message, ...]]
"""The changes to each process of a step, and its messages."""

_Run = tuple[_Delta | None, Choices, Sequence[Choices]]
"""A run's changes (None if disabled), its results of `choose`, and the choice prefixes still to be run."""

_Call = tuple[Invocation, StepMemo]

_UNUSUAL = (Exception, ModelError)
"""The errors that send a step to the slow path. Even copying a state runs model code, which may raise."""


class _Actor:
    """The field loaders of one process and of its shared objects, and a memo of its step for each event."""

    def __init__(
        self, stepper: Stepper, fields: Sequence[Fields], is_lazy: Sequence[bool], runner: Runner
    ) -> None:
        self._can_track = runner.allows_proxies
        self.stepper, self.fields, self._is_lazy = stepper, fields, is_lazy
        self.copiers = [own.copier for own in fields]
        self._interned_states, self._shared = self.copiers[0].interned_states, [*enumerate(self.copiers)][1:]
        self.calls: dict[int, _Call] = {}
        """The call and the memo of each event, by its id, which is quicker to look up than its hash.

        The invocation keeps the event alive, so the id cannot be reused.
        """

    def prepare(self, event: Event) -> _Call:
        """Create, store and return the method call and the empty memo for an event.

        Raises NeedsSlowPathError for a crash or a stop, which are not memoized.
        """
        if isinstance(event, Crash | Stop):
            raise NeedsSlowPathError
        invocation = self.stepper.invocation(event)
        call = self.calls[id(event)] = (
            invocation,
            StepMemo(self.fields, self._is_lazy, can_track=self._can_track),
        )
        return call

    def interned_states(self, states: StepStates) -> tuple[list[InternedState], Handles]:
        """Intern each state. Return the results, and the handles of all their fields in one tuple."""
        interned_state = self._interned_states.get(id(states[0])) or self.copiers[0].interned_state(states[0])
        interned_states, handles = [interned_state], interned_state[1]
        for index, copier in self._shared:
            interned_states.append(
                interned_state := copier.interned_states.get(id(states[index]))
                or copier.interned_state(states[index])
            )
            handles += interned_state[1]
        return interned_states, handles

    def effect(self, states: StepStates, interned_states: list[InternedState], delta: _Delta) -> StepEffect:
        """Return the `StepEffect` of applying a run's changes and messages to the states before it."""
        changes, sends = delta
        state = self.copiers[0].successor(interned_states[0], changes[0]) if changes[0] else states[0]
        after: StepStates = (state,)
        is_idle = state is states[0] and not sends
        for index, copier in self._shared:
            state = (
                copier.successor(interned_states[index], changes[index]) if changes[index] else states[index]
            )
            after, is_idle = (*after, state), is_idle and state is states[index]
        return StepEffect(after, sends, is_idle)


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
            name: _Actor(
                stepper,
                [*map(fields.__getitem__, stepper.names)],
                [*map(is_lazy.__getitem__, stepper.names)],
                runner,
            )
            for name, stepper in steppers.items()
        }
        self._active: _Actor | None = None
        self._memoized = 0
        self.runs = 0
        """How many times a step had to be run because the memo did not have its result."""
        self._outbox: list[Any] = []
        self._step: dict[str, Any] = {}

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
        self._step = vars(STEP)
        self._step.update(outbox=self._outbox, references=self._system.references, options=[])
        try:
            return self.runner.batch(function)
        finally:
            self._step["outbox"] = None
            self._activate(None)

    def _forget(self) -> None:
        """Drop all memoized runs."""
        self._memoized = 0
        for actor in self._actors.values():
            actor.calls.clear()

    def _activate(self, actor: _Actor | None) -> None:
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
    ) -> tuple[_Run, Sequence[Read | SetRead]]:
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
                return self._run_in_all_orders(actor, handles, invocation, choices), [*reads]
            except _UNUSUAL:
                memo.unstored_refusals += 1
                if not self.runner.is_open:
                    raise NeedsSlowPathError from None
        try:
            run = memo.get(handles, choices) or self._memoize(actor, handles, call, choices)
        except _UNUSUAL:
            raise NeedsSlowPathError from None
        return run, memo.reads_of(handles, choices)

    def _memoize(self, actor: _Actor, handles: Handles, call: _Call, choices: Choices) -> _Run:
        """Run a step after a miss in its memo, store the outcome, and return it.

        `choose` returns the given `choices`, and then its first option. The reads of single items are
        recorded through proxies if possible. If the code fails with those, it runs again, and whole fields
        are recorded.
        """
        if actor is not self._active:
            self._activate(actor)
        if self._memoized > MAX_RESULTS:
            self._forget()
        invocation, memo = call
        self.runs += 1
        memo.trim()
        is_tracked = memo.is_tracked
        run = None
        if is_tracked:
            gap = memo.begin(handles, choices, tracks=True)
            try:
                run = self._run_in_all_orders(actor, handles, invocation, choices)
            except _UNUSUAL:
                if not self.runner.is_open:
                    raise
        if run is None:
            gap = memo.begin(handles, choices, tracks=False)
            run = self._run_in_all_orders(actor, handles, invocation, choices)
            memo.refusals += is_tracked
        self._memoized += memo.add(handles, gap, run)
        return run

    def _run_in_all_orders(
        self, actor: _Actor, handles: Handles, invocation: Invocation, choices: Choices
    ) -> _Run:
        """Run a step and return its outcome, after checking that other iteration orders of its sets agree.

        `OrderBudget` limits the orders that are tried. Raises NeedsSlowPathError if two outcomes differ.
        """
        runner = self.runner
        delta, options = self._run(actor, handles, invocation, choices, ())
        if runner.attempt.choices:
            changed_fields = delta and frozenset([index for changes in delta[0] for index, _ in changes])
            for plan in other_plans(lambda: runner.attempt, invocation.method, changed_fields):
                other_delta, other_options = self._run(actor, handles, invocation, choices, plan)
                if other_options != options or not self._are_alike(delta, other_delta):
                    raise NeedsSlowPathError
        run: _Run = delta, choices, ()
        if options:
            run = delta, *branches_after(choices, options)
            if is_too_large(run[1], len(run[2]) + 1):
                raise NeedsSlowPathError
        return run

    def _run(
        self, actor: _Actor, handles: Handles, invocation: Invocation, choices: Choices, plan: Plan
    ) -> tuple[_Delta | None, list[Options]]:
        """Run a step once, with the given results of `choose`, and the set iteration orders in `plan`.

        Return its changes and messages, or None if it is disabled, and the options of each call of `choose`
        beyond the given choices.
        """
        step = self._step
        runner = self.runner
        was_partial = False
        for fields in actor.fields:
            was_partial |= fields.install(
                handles[fields.offset : fields.offset + len(fields.copier.everything)]
            )
        step["is_disabled"], step["choices"], step["options"] = False, [*choices[::-1]], []
        self._outbox.clear()
        result = runner.run(invocation.call or invocation.bind(), plan, StepDisabled)
        for fields in actor.fields:
            if get_fields(fields.copier.process) is not fields.installed:  # it has assigned ``__dict__``
                raise NeedsSlowPathError
            if fields.tracks and runner.attempt.may_notice_proxies:
                raise NeedsSlowPathError
        if was_partial and runner.attempt.may_bypass_attributes:
            # Code that bypasses attribute access may have missed a field that was not loaded yet, so this
            # event gets all its fields from now on.
            memo = StepMemo(actor.fields, [False] * len(actor.fields), can_track=False)
            actor.calls[id(invocation.event)] = invocation, memo
            raise NeedsSlowPathError
        delta = None if step["is_disabled"] or step["choices"] else self._delta(actor, result)
        return delta, step["options"]

    def _delta(self, actor: _Actor, result: object) -> _Delta:
        """Return the changed fields and the sent messages of the step whose method has just returned.

        Raises NeedsSlowPathError if the method's `result` is a value, which may be a mistake in the model.
        """
        if result is not None and type(result) is not Sent:
            if type(result) is CoroutineType:
                result.close()  # or Python would warn that it was never awaited
            raise NeedsSlowPathError
        interner = self._copiers.interner
        interner.begin()
        changes = [*map(Fields.changes, actor.fields)]
        interner.end(self.runner.attempt.external_ids)
        return changes, actor.stepper.messages(self._outbox) if self._outbox else ()

    def _are_alike(self, first: _Delta | None, second: _Delta | None) -> bool:
        """Return whether two runs differ at most in the order of messages that may arrive in any order."""
        if first is None or second is None or first[0] != second[0]:
            return first is second
        return first[1] == second[1] or self._system.sends_key(first[1]) == self._system.sends_key(second[1])
