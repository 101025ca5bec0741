"""Run one process's step on interned values, in each iteration order of its sets, for the fast path."""

from collections.abc import Sequence
from types import CoroutineType

from seatrial.core.process import Event, Message
from seatrial.objects.choose import Options
from seatrial.objects.copying.copier import Changes, InternedState
from seatrial.objects.copying.footprint import Fields, Handles, StepMemo
from seatrial.objects.guard.runner import Runner
from seatrial.objects.message import Sent
from seatrial.objects.process import STEP, StepDisabled
from seatrial.objects.runtime.attempt import Attempt, NeedsSlowPathError, Plan
from seatrial.objects.state.values import get_fields
from seatrial.objects.steps.events import Crash, Stop
from seatrial.objects.steps.step import (
    Choices,
    Invocation,
    StepEffect,
    Stepper,
    StepStates,
    branches_after,
    is_too_large,
)
from seatrial.objects.system import System

Delta = tuple[list[Changes], tuple[Message, ...]]
"""The changes to each process of a step, and its messages."""

Run = tuple[Delta | None, Choices, Sequence[Choices]]
"""A run's changes (None if disabled), its results of `choose`, and the choice prefixes still to be run."""

Call = tuple[Invocation, StepMemo]


class Actor:
    """The field loaders of one process and of its shared objects, and a memo of its step for each event."""

    def __init__(
        self,
        system: System,
        stepper: Stepper,
        fields: Sequence[Fields],
        is_lazy: Sequence[bool],
        runner: Runner,
    ) -> None:
        self._system, self._runner = system, runner
        self._can_track = runner.allows_proxies
        self.stepper, self.fields, self._is_lazy = stepper, fields, is_lazy
        self.copiers = [own.copier for own in fields]
        self._interned_states, self._shared = self.copiers[0].interned_states, [*enumerate(self.copiers)][1:]
        self.calls: dict[int, Call] = {}
        """The call and the memo of each event, by its id, which is quicker to look up than its hash.

        The invocation keeps the event alive, so the id cannot be reused.
        """

    def prepare(self, event: Event) -> Call:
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

    def effect(self, states: StepStates, interned_states: list[InternedState], delta: Delta) -> StepEffect:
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

    def use_live_values(self) -> None:
        """Let the runs until the next `StepMemo.begin` share one copy of each field."""
        for fields in self.fields:
            fields.is_live = True

    def run(self, handles: Handles, invocation: Invocation, choices: Choices) -> Run:
        """Run a step and return its outcome, after checking that other iteration orders of its sets agree.

        Call `StepMemo.begin` first. `OrderBudget` limits the orders that are tried. Raises NeedsSlowPathError
        if two outcomes differ.
        """
        result = delta, options = self._run_once(handles, invocation, choices, (), None)
        if self._runner.attempt.choices:

            def agrees(plan: Plan, first: Attempt | None) -> bool:
                other = self._run_once(handles, invocation, choices, plan, first)
                return other == result or (other[1] == options and self._are_alike(delta, other[0]))

            self.use_live_values()
            changed_fields = delta and frozenset([index for changes in delta[0] for index, _ in changes])
            may_imitate = not any(map(Fields.reads_members, self.fields))
            self._runner.compare_orders(agrees, invocation.method, changed_fields, may_imitate=may_imitate)
        if not options:
            return delta, choices, ()
        choices, others = branches_after(choices, options)
        if is_too_large(choices, len(others) + 1):
            raise NeedsSlowPathError
        return delta, choices, others

    def _run_once(
        self, handles: Handles, invocation: Invocation, choices: Choices, plan: Plan, first: Attempt | None
    ) -> tuple[Delta | None, list[Options]]:
        """Run a step with the given results of `choose`. `plan` and `first` are passed to the runner.

        Return its changes and messages, or None if it is disabled, and the options of each call of `choose`
        beyond the given choices.
        """
        step, runner = STEP.__dict__, self._runner
        for fields in self.fields:
            if not fields.is_reusable:
                fields.install(handles[fields.offset : fields.offset + len(fields.copier.everything)])
            fields.is_reusable = False
        step["is_disabled"], step["choices"], step["options"] = False, [*choices[::-1]], []
        outbox = step["outbox"] = []
        result = runner.run(invocation.call or invocation.bind(), plan, StepDisabled, first)
        is_intact = True
        for fields in self.fields:
            if get_fields(fields.copier.process) is not fields.installed:  # it has assigned ``__dict__``
                raise NeedsSlowPathError
            if fields.tracks and runner.attempt.may_notice_proxies:
                raise NeedsSlowPathError
            if fields.is_partial and runner.attempt.may_bypass_attributes:
                # Code that bypasses attribute access may have missed a field that was not loaded yet, so this
                # event gets all its fields from now on.
                memo = StepMemo(self.fields, [False] * len(self.fields), can_track=False)
                self.calls[id(invocation.event)] = invocation, memo
                raise NeedsSlowPathError
            fields.is_reusable = fields.is_live and not fields.tracks and fields.is_intact()
            is_intact &= fields.is_reusable
        if step["is_disabled"] or step["choices"]:
            return None, step["options"]
        if result is not None and type(result) is not Sent:  # it may be a mistake in the model
            if type(result) is CoroutineType:
                result.close()  # or Python would warn that it was never awaited
            raise NeedsSlowPathError
        changes: list[Changes] = [[]] * len(self.fields) if is_intact else self._changes()
        return (changes, self.stepper.messages(outbox) if outbox else ()), step["options"]

    def _changes(self) -> list[Changes]:
        """Return the changed fields of each process, after a step whose method has just returned."""
        interner = self.copiers[0].interner
        interner.begin()
        changes = [*map(Fields.changes, self.fields)]
        interner.end(self._runner.attempt.external_ids)
        return changes

    def _are_alike(self, first: Delta | None, second: Delta | None) -> bool:
        """Return whether two runs differ at most in the order of messages that may arrive in any order."""
        if first is None or second is None or first[0] != second[0]:
            return first is second
        return self._system.sends_key(first[1]) == self._system.sends_key(second[1])
