"""Run one step: load the states into the processes, call a method, and freeze the result.

Results are memoized by the fields that the step used, so that a method does not run again for a state that
differs only in other fields.
"""

from collections import Counter, defaultdict
from collections.abc import AsyncGenerator, Callable, Container, Coroutine, Generator, Sequence
from functools import partial
from operator import attrgetter
from types import FunctionType
from typing import Any

from attrs import define

from seatrial.core.errors import ModelError, WrongUsage
from seatrial.core.guard import Failure, Refusal, describe_exception
from seatrial.core.process import Event, Message, ProcessId, Receive
from seatrial.objects.attempt import current
from seatrial.objects.determinism import evaluate
from seatrial.objects.elements import changed_elements
from seatrial.objects.events import Chosen, Crash, Do, Stop, call_of, without_choices
from seatrial.objects.fields import class_attribute
from seatrial.objects.lazy import LazyFields, NeedsAllFields, can_be_lazy
from seatrial.objects.marks import call_action, parameters_of
from seatrial.objects.message import POSITIONAL, Call, Sent, handler_of
from seatrial.objects.origin import is_internal
from seatrial.objects.process import STEP, Participant, StepDisabled, is_method, missing_attribute, name_of
from seatrial.objects.read_cache import Gap, Memo, Read
from seatrial.objects.scope import per_check
from seatrial.objects.snapshot import PLAIN, Freezer, Thawer
from seatrial.objects.system import State, System, with_changes
from seatrial.objects.usage import location_of
from seatrial.objects.watchdog import CallTimeoutError

NOT_PLAIN = (
    "async methods and handlers with yield are not supported; use a plain def, or an action with yield"
)

StepStates = tuple[State, ...]
"""The state of the acting process, then those of its shared objects."""

Changes = Sequence[tuple[int, Any]]
"""The index of each changed field, and its new snapshot or a list of changed elements."""


@define(eq=False)
class StepEffect:
    """The result of a step that ran to its end. `is_idle` means that it changed and sent nothing."""

    states: StepStates
    sends: tuple[Message, ...]
    is_idle: bool


@define(eq=False)
class _Delta:
    """A `StepEffect` on any states that agree in the fields that the step used, by index of changed state."""

    changes: Sequence[tuple[int, Changes]]
    sends: tuple[Message, ...]


Result = StepEffect | Failure | frozenset[Any] | None
"""None if the step is disabled. A frozenset has the options of a choice that the event has not made."""


class Stepper:
    """Runs the steps of one process."""

    def __init__(self, system: System, name: str) -> None:
        self._system, self._name = system, ProcessId(name)
        self._reads: list[Read] = []
        self._fields = [
            LazyFields(system, system.participants[other], index, system.participants, self._reads)
            if can_be_lazy(system, other)
            else None
            for index, other in enumerate((name, *system.shared_objects[name]))
        ]
        self._lazy = defaultdict[str, list[LazyFields | None]](self._fields.copy)
        """By method, `_fields` without those that it has needed in full."""
        self._memos = defaultdict[Event, Memo](Memo)

    def run(self, states: StepStates, event: Event, *, needs_states: bool = True) -> Result:
        """Return the result of an event. Without `needs_states`, an effect may have the old states."""
        for state in states:
            if state.has_aliases_ or state.borrowed_:
                return self._evaluate(states, event, [None] * len(states), ())
        gap = self._memos[event].find(states)
        if isinstance(gap, tuple):
            known: _Delta | Result = gap[0]
            if not isinstance(known, _Delta):
                return known
            after = _apply(states, known) if needs_states else states
            return StepEffect(after, known.sends, not (known.changes or known.sends))
        if isinstance(without_choices(event), Crash | Stop):
            return self._evaluate(states, event, [None] * len(states), ())
        return self._fill(gap, states, event)

    def _fill(self, gap: Gap, states: StepStates, event: Event) -> Result:
        """Run a step whose result is not known, and memoize that."""
        lazy = self._lazy[call_of(event).method]
        while True:
            try:
                result = self._evaluate(states, event, lazy, gap.path)
                break
            except NeedsAllFields:
                abandoned = [fields is not None and fields.is_abandoned for fields in lazy]
                lazy[:] = [
                    None if is_abandoned or not any(abandoned) else fields
                    for fields, is_abandoned in zip(lazy, abandoned, strict=True)
                ]
        if type(result) is StepEffect:
            if (delta := _delta(states, result, {*self._reads})) is not None:
                gap.fill(self._reads, delta)
        elif not isinstance(result, Failure):
            gap.fill(self._reads, result)
        return result

    def _evaluate(
        self, states: StepStates, event: Event, lazy: Sequence[LazyFields | None], expected: Sequence[Read]
    ) -> Result:
        """Run a step under the determinism guard. Afterwards, `_reads` has the fields that it used."""
        self._reads.clear()
        try:
            attempt = partial(self._attempt, states, event, lazy, expected)
            result: Result = evaluate(attempt, partial(self._comparable, event), cache_key=(event, states))
        except (ModelError, WrongUsage) as error:
            method = call_of(event).method
            reason = f"{self._name} in {method}: {error}"
            if ", line " not in reason:
                reason += location_of(class_attribute(type(self._system.participants[self._name]), method))
            return Refusal(reason)
        return result

    def _comparable(self, event: Event, result: Result) -> object:
        """Return what must not depend on the order of a set. It excludes the text of an error."""
        if not isinstance(result, StepEffect):
            return Failure if isinstance(result, Failure) else result
        if isinstance(event, Do) and result.is_idle:
            return None  # the same as being disabled
        if self._system.ordered:
            return result.states, sorted(result.sends, key=attrgetter("destination"))
        return result.states, Counter(result.sends)

    def _attempt(  # noqa: C901  # one branch for each way in which a step can end
        self,
        states: StepStates,
        event: Event,
        lazy: Sequence[LazyFields | None],
        expected: Sequence[Read],
        call: Callable[..., Any],
    ) -> Result:
        system, outbox, choices = self._system, list[tuple[ProcessId, Call]](), ()
        if type(event) is Chosen:
            event, choices = event.event, event.choices
        try:
            STEP.outbox, STEP.references, STEP.is_disabled = outbox, system.references, False
            STEP.choices, STEP.options = choices, None
            processes = system.activate(states, lazy)
            for index, field in expected:
                if (fields := lazy[index]) is not None:
                    fields.preload(field)
            try:
                self._call(processes[0], event, call)
            except StepDisabled:
                STEP.is_disabled = True
            self._record_reads(states, lazy)
            after = None if STEP.is_disabled or STEP.choices else self._freeze(processes, states, lazy)
            system.borrowed.check_unchanged()  # even a condition may have read the original
        except (ModelError, WrongUsage, NeedsAllFields):
            raise
        except BaseException as error:  # noqa: BLE001  # whatever the model raises is a violation
            reason = _describe(error)
            if any(fields is not None for fields in lazy) and missing_attribute(error):
                raise NeedsAllFields from None  # the message suggests one of the fields
            self._record_reads(states, lazy)
            system.borrowed.check_unchanged()
            if isinstance(error, CallTimeoutError) or not (STEP.is_disabled or STEP.choices):
                return Failure(f"{self._name} fails in {call_of(event).method}: {reason}")
            after = None
        finally:
            STEP.outbox = None
            system.deactivate(states)
        if after is None:
            return STEP.options or None
        changed = [(old, new) for old, new in zip(states, after, strict=True) if old is not new]
        for pair in changed:
            system.check_private(*pair)
        sends = tuple([Message(self._name, ProcessId(name), payload) for name, payload in outbox])
        return StepEffect(after, sends, not (changed or sends))

    def _record_reads(self, states: StepStates, lazy: Sequence[LazyFields | None]) -> None:
        """Complete `_reads`. Raises NeedsAllFields if the run may have missed a field."""
        assert current.attempt is not None
        for index, fields in enumerate(lazy):
            if fields is None:
                self._reads += [(index, field) for field in states[index].names_]
            elif fields.is_abandoned or current.attempt.may_bypass_attributes:
                raise NeedsAllFields
            else:
                self._reads += fields.used()

    def _freeze(
        self, processes: Sequence[Participant], states: StepStates, lazy: Sequence[LazyFields | None]
    ) -> StepStates:
        system, freezers, after = self._system, dict[str, Freezer](), []
        for process, state, fields in zip(processes, states, lazy, strict=True):
            if fields is None:
                new = system.freeze(process, state, freezers)
                after.append(state if new == state else new)
                continue
            freezer = Freezer()
            changes = fields.changes(freezer)
            objects = freezer.object_ids()
            if (
                changes is None
                or object.__getattribute__(process, "is_stopped")
                or (objects and system.borrowed.numbers_in(freezer))
                or any(not set(objects).isdisjoint(other.object_ids()) for other in freezers.values())
            ):
                raise NeedsAllFields
            freezers[state.place_] = freezer
            after.append(with_changes(state, changes, state.links_) if changes else state)
        return tuple(after)

    def _call(self, process: Participant, event: Event, call: Callable[..., Any]) -> None:
        """Call the method for an event through the monitor's `call`."""
        if isinstance(event, Stop):
            object.__setattr__(process, "is_stopped", True)
            return
        cls: type = type(process)
        payload = call_of(event)
        name = payload.method
        thawer = Thawer(self._system.participants.__getitem__, message=isinstance(event, Receive))
        arguments = {
            key: value if type(value) in PLAIN else thawer.thaw(value) for key, value in payload.arguments
        }
        if isinstance(event, Crash):
            self._system.resets[name_of(process)].apply(process, thawer)
            result = call(_function(cls, name), process) if is_method(class_attribute(cls, name)) else None
        elif not isinstance(event, Do):
            args, kwargs = handler_of(cls, name).unbind(arguments)
            result = call(_function(cls, name), process, *args, **kwargs)
        elif tuple(arguments) == _positional_parameters(cls, name):
            result = call(_function(cls, name), process, *arguments.values())
        else:
            result = call(call_action, process, name, arguments)
        if result is not None and type(result) is not Sent and not STEP.is_disabled:
            _check_result(result, event)


def _apply(states: StepStates, delta: _Delta) -> StepStates:
    after = [*states]
    for index, changes in delta.changes:
        after[index] = with_changes(states[index], changes, states[index].links_)
    return tuple(after)


def _delta(before: StepStates, effect: StepEffect, reads: Container[Read]) -> _Delta | None:
    """Return the changes of an effect, or None if they cannot be applied to other states."""
    changed = []
    for key, (old, new) in enumerate(zip(before, effect.states, strict=True)):
        if new.has_aliases_ or new.borrowed_ or new.is_stopped_:
            return None
        if old is not new:
            fields = enumerate(zip(old.names_, old.snapshots_of_(), new.snapshots_of_(), strict=True))
            changes = [
                (index, now if (key, name) in reads else changed_elements(was, now))
                for index, (name, was, now) in fields
                if was is not now
            ]
            changed.append((key, changes))
    return _Delta(changed, effect.sends)


@per_check
def _function(cls: Any, name: str) -> Callable[..., Any]:
    """Return a method as a function that takes the process first."""
    method = class_attribute(cls, name)
    if isinstance(method, FunctionType):
        return method
    return lambda process, /, *args, **kwargs: method.__get__(process, cls)(*args, **kwargs)


@per_check
def _positional_parameters(cls: Any, name: str) -> tuple[str, ...]:
    return tuple(key for key, parameter in parameters_of(cls, name).items() if parameter.kind in POSITIONAL)


def _check_result(result: object, event: Event) -> None:
    """Raise ModelError if the body of a method has not run, or if a sender may be relying on its result."""
    if isinstance(result, Coroutine | Generator):
        result.close()
    if isinstance(result, Coroutine | Generator | AsyncGenerator):
        raise ModelError(NOT_PLAIN)
    if isinstance(event, Receive):
        raise ModelError(f"it returns {result!r}, which the sender never gets; send the reply as a message")


def _describe(error: BaseException) -> str:
    """Describe an exception by the last line outside seatrial that it passed."""
    entry, last = error.__traceback__, None
    while entry is not None:
        if not is_internal(entry.tb_frame.f_globals.get("__name__")):
            last = entry
        entry = entry.tb_next
    if last is not None:
        last.tb_next = None
    text, hint = describe_exception(error), missing_attribute(error)
    return text if hint is None else text.replace(str(error), hint)
