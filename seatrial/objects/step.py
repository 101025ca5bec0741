"""Run one step: load the states into the processes, call a method, and find the states that it leaves.

A step that calls `choose` runs once for each sequence of choices. A run takes the first option of every choice
that it was not given, and records the others for later runs.
"""

from collections import Counter
from collections.abc import AsyncGenerator, Callable, Coroutine, Generator, Iterator
from functools import partial
from operator import attrgetter
from types import FunctionType
from typing import Any

from attrs import define

from seatrial.core.errors import ModelError, WrongUsage
from seatrial.core.guard import Failure, Refusal, describe_exception
from seatrial.core.process import Event, Message, ProcessId, Receive
from seatrial.objects.attempt import current
from seatrial.objects.choose import MAX_CHOICES, MAX_OUTCOMES
from seatrial.objects.copier import Copier, Copiers, copiers_of
from seatrial.objects.determinism import OrderError, evaluate, prove
from seatrial.objects.events import Crash, Do, Stop, call_of
from seatrial.objects.fields import class_attribute
from seatrial.objects.marks import call_action, parameters_of
from seatrial.objects.message import POSITIONAL, Call, Sent, handler_of
from seatrial.objects.origin import is_internal
from seatrial.objects.process import STEP, StepDisabled, is_method, missing_attribute
from seatrial.objects.scope import SCOPE, per_check
from seatrial.objects.snapshot import PLAIN, Freezer, Thawer
from seatrial.objects.system import State, System
from seatrial.objects.usage import location_of
from seatrial.objects.values import Truth, Who
from seatrial.objects.watchdog import CallTimeoutError

NOT_PLAIN = (
    "async methods and handlers with yield are not supported; use a plain def, or an action with yield"
)

StepStates = tuple[State, ...]
"""The state of the acting process, then those of its shared objects."""

Choices = tuple[Any, ...]
"""The snapshot of the result of each call of `choose`."""


@define(eq=False)
class StepEffect:
    """The result of a step that ran to its end. `is_idle` means that it changed and sent nothing."""

    states: StepStates
    sends: tuple[Message, ...]
    is_idle: bool


Result = StepEffect | Failure

_Run = tuple[Result | None, list[Choices]]
"""The result of one run, or None if it is disabled, and the options of the choices that it was not given."""

_Call = Callable[..., Any]


class Stepper:
    """Runs the steps of one process."""

    def __init__(self, system: System, name: str) -> None:
        self._system, self._name = system, ProcessId(name)
        self._names = (name, *system.shared_objects[name])
        self._processes = [system.participants[other] for other in self._names]
        self._activations, self._deactivations = zip(*map(system.switches, self._names), strict=True)
        self._roots = system.roots
        self._shares: bool | None = None
        self._invocations: dict[Event, Callable[[_Call], Any]] = {}

    def results(self, states: StepStates, event: Event) -> Iterator[tuple[Choices, Result]]:
        """Yield each sequence of choices with which a step is enabled, in order, and its result.

        Raises WrongUsage if there are too many.
        """
        proven = prove(self._roots)
        if self._shares is not (shares := bool(proven and proven.shares_values)):
            self._use(copiers_of(self._system, shares=shares), shares)
        self._all_copiers.trim()

        def run(choices: Choices) -> _Run:
            attempt, key = partial(self._attempt, states, event, choices), partial(self._comparable, event)
            try:
                return evaluate(attempt, key, cache_key=(event, states, choices), proven=proven)
            except OrderError:
                raise
            except (ModelError, WrongUsage) as error:
                return self._refusal(event, error), STEP.options

        done = 0
        try:
            for result in self._explore(run, event):
                yield result
                done += 1
        except OrderError:
            try:
                yield from self._results_in_any_order(states, event, proven)[done:]
            except (ModelError, WrongUsage) as error:
                yield (), self._refusal(event, error)

    def _use(self, copiers: Copiers, shares: bool) -> None:  # noqa: FBT001  # private
        self._all_copiers, self._shares = copiers, shares
        self._copiers = [copiers.of[name] for name in self._names]

    def _explore(self, run: Callable[[Choices], _Run], event: Event) -> Iterator[tuple[Choices, Result]]:
        """Traverse the tree of choices, depth first."""
        pending, runs = list[Choices]([()]), 0
        while pending:
            choices, runs = pending.pop(), runs + 1
            result, further = run(choices)
            for options in further:
                pending += [(*choices, option) for option in options[:0:-1]]
                choices += options[:1]
            if len(choices) > MAX_CHOICES or runs + len(pending) > MAX_OUTCOMES:
                method = call_of(event).method
                raise WrongUsage(
                    f"{self._name} in {method}: one step calls choose() more than {MAX_CHOICES} times, or has "
                    f"more than {MAX_OUTCOMES:,} outcomes; bound its loop, or spread the choices over several "
                    f"steps{location_of(getattr(type(self._processes[0]), method))}"
                )
            if result is not None:
                yield choices, result

    def _results_in_any_order(
        self, states: StepStates, event: Event, proven: Any
    ) -> list[tuple[Choices, Result]]:
        """Allow the order of a set to decide which choices lead to which result, but not the results."""

        def attempt(call: _Call) -> list[tuple[Choices, Result]]:
            return [*self._explore(lambda choices: self._attempt(states, event, choices, call), event)]

        def outcomes(results: list[tuple[Choices, Result]]) -> object:
            return {self._outcome(event, result) for _, result in results} - {None}

        return evaluate(attempt, outcomes, proven=proven)

    def _refusal(self, event: Event, error: BaseException) -> Refusal:
        method = call_of(event).method
        reason = f"{self._name} in {method}: {error}"
        if ", line " not in reason:
            reason += location_of(class_attribute(type(self._processes[0]), method))
        return Refusal(reason)

    def _comparable(self, event: Event, run: _Run) -> object:
        return self._outcome(event, run[0]), run[1]

    def _outcome(self, event: Event, result: Result | None) -> object:
        """Return what must not depend on the order of a set. It excludes the text of an error."""
        if not isinstance(result, StepEffect):
            return result and Failure
        if isinstance(event, Do) and result.is_idle:
            return None  # the same as being disabled
        if self._system.ordered:
            return result.states, tuple(sorted(result.sends, key=attrgetter("destination")))
        return result.states, result.sends and frozenset(Counter(result.sends).items())

    def _attempt(self, states: StepStates, event: Event, choices: Choices, call: _Call) -> _Run:
        system, step, outbox = self._system, vars(STEP), list[tuple[ProcessId, Call]]()
        step["outbox"], step["references"], step["is_disabled"] = outbox, system.references, False
        step["choices"], step["options"] = choices, []
        try:
            has_cells = self._load(states)
            try:
                (self._invocations.get(event) or self._invocation(event))(call)
            except StepDisabled:
                step["is_disabled"] = True
            after = None if step["is_disabled"] or step["choices"] else self._store(states, has_cells)
            if not has_cells:
                system.borrowed.check_unchanged()  # even a condition may have read the original
        except (ModelError, WrongUsage):
            raise
        except BaseException as error:  # noqa: BLE001  # whatever the model raises is a violation
            reason, after = _describe(error), None
            system.borrowed.check_unchanged()
            if isinstance(error, CallTimeoutError) or not (step["is_disabled"] or step["choices"]):
                return Failure(f"{self._name} fails in {call_of(event).method}: {reason}"), step["options"]
        finally:
            step["outbox"] = None
            for deactivate in self._deactivations:
                deactivate()
        if after is None:
            return None, step["options"]
        is_idle = not outbox
        for old, new in zip(states, after, strict=True):
            if old is not new:
                system.check_private(old, new)
                is_idle = False
        sends = tuple([Message(self._name, ProcessId(to), call) for to, call in outbox]) if outbox else ()
        return StepEffect(after, sends, is_idle), step["options"]

    def _load(self, states: StepStates) -> bool:
        """Load the states into the processes. Return whether all came from cells."""
        system = self._system
        SCOPE.set(system.scope)
        system.borrowed.clear()
        self._all_copiers.cells.named = system.participants
        for activate in self._activations:
            activate()
        if all(map(Copier.load, self._copiers, states)):
            return True
        for process, state in zip(self._processes, states, strict=True):
            system.load(process, state, system.participants)
        return False

    def _store(self, states: StepStates, has_cells: bool) -> StepStates:  # noqa: FBT001  # private
        """Return the states of the processes. One that has not changed is the same object as before."""
        attempt = current.attempt
        assert attempt is not None
        if has_cells and attempt.unordered is None:
            if (after := self._all_copiers.successors(self._copiers, states, attempt)) is not None:
                return after
        freezers = dict[str, Freezer]()
        frozen = map(partial(self._system.freeze, others=freezers), self._processes, states)
        return tuple([old if new == old else new for old, new in zip(states, frozen, strict=True)])

    def _invocation(self, event: Event) -> Callable[[_Call], Any]:
        """Return a function that calls the method for an event through the monitor's `call`."""
        system, process, payload = self._system, self._processes[0], call_of(event)
        cls, name, is_message = type(process), payload.method, isinstance(event, Receive)
        is_constant = all(type(value) in _CONSTANT for _, value in payload.arguments)

        def bind() -> tuple[Any, ...]:
            """Return the function, and its positional and keyword arguments."""
            thawer = Thawer(system.participants.__getitem__, message=is_message)
            arguments = {key: thawer.thaw(value) for key, value in payload.arguments}
            if is_message:
                args, kwargs = handler_of(cls, name).unbind(arguments)
                return _function(cls, name), (process, *args), kwargs
            if tuple(arguments) == _positional_parameters(cls, name):
                return _function(cls, name), (process, *arguments.values()), {}
            return call_action, (process, name, arguments), {}

        def invoke(call: _Call) -> None:
            function, args, kwargs = bound or bind()
            result = call(function, *args, **kwargs)
            if result is not None and type(result) is not Sent and not STEP.is_disabled:
                _check_result(result, event)

        def crash(call: _Call) -> None:
            system.resets[self._name].apply(process, Thawer(system.participants.__getitem__))
            if is_method(class_attribute(cls, name)):
                invoke(call)

        if isinstance(event, Stop):
            return lambda _: object.__setattr__(process, "is_stopped", True)
        if isinstance(event, Crash):
            bound = (_function(cls, name), (process,), {}) if is_method(class_attribute(cls, name)) else None
            return crash
        bound = bind() if is_constant else None
        if len(self._invocations) < MAX_INVOCATIONS:
            self._invocations[event] = invoke
        return invoke


_CONSTANT = frozenset({*PLAIN, Truth, Who})
"""The snapshots of arguments that need no copy for each call."""

MAX_INVOCATIONS = 1 << 14
"""How many events of a process are kept ready to call. A fuzzer may meet new messages without end."""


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
