"""The slow path: rebuild all fields from their snapshots, call a method, and take snapshots of the result.

A step that calls `choose` runs once for each sequence of choices. A run takes the first option of every
choice that it was not given, and records the others for later runs.
"""

from collections.abc import AsyncGenerator, Callable, Coroutine, Generator, Iterable, Iterator
from functools import partial
from types import FunctionType
from typing import Any, TypeAlias, TypeVar

from attrs import define

from seatrial.core.errors import ModelError, WrongUsage
from seatrial.core.guard import Failure, Refusal, describe_exception
from seatrial.core.process import Event, Message, ProcessId, Receive
from seatrial.objects.choose import MAX_CHOICES, MAX_OUTCOMES, Options, Pick
from seatrial.objects.declarations.fields import class_attribute
from seatrial.objects.declarations.marks import call_action, parameters_of
from seatrial.objects.declarations.usage import location_of
from seatrial.objects.guard.determinism import OrderError, evaluate
from seatrial.objects.inspection.origin import drop_internal_frames
from seatrial.objects.message import POSITIONAL, Call, Sent, handler_of
from seatrial.objects.process import STEP, Participant, StepDisabled, is_method, missing_attribute
from seatrial.objects.runtime.watchdog import CallTimeoutError
from seatrial.objects.state.scope import per_check
from seatrial.objects.state.snapshot import ATOMS, Freezer, Thawer
from seatrial.objects.steps.events import Crash, Do, Stop, call_of
from seatrial.objects.system import State, System

NOT_PLAIN = (
    "async methods and handlers with yield are not supported; use a plain def, or an action with yield"
)

StepStates = tuple[State, ...]
"""The state of the acting process, then those of its shared objects."""

Choices = tuple[Any, ...]
"""The result of each call of `choose`: a `Pick` while a step runs, and its snapshot in actions and traces."""


@define(eq=False)
class StepEffect:
    """The result of a step that ran to its end. `is_idle` means that it changed and sent nothing."""

    states: StepStates
    sends: tuple[Message, ...]
    is_idle: bool


Result = StepEffect | Failure

T = TypeVar("T")

_Run: TypeAlias = tuple[T | None, list[Options]]
"""The result of one run, or None if it is disabled, and the options of the choices that it was not given."""

_Call = Callable[..., Any]


class Invocation:
    """The method and arguments with which a process handles an event.

    `call` is the result of `bind` if it can be reused, and None if each run needs new copies of the
    arguments.
    """

    __slots__ = ("_process", "_system", "call", "event", "method")

    def __init__(self, system: System, process: Participant, event: Event) -> None:
        self._system, self._process, self.event = system, process, event
        self.method = call_of(event).method
        is_constant = all(type(value) in ATOMS for _, value in call_of(event).arguments)
        self.call = self.bind() if is_constant else None

    def bind(self) -> tuple[Callable[..., Any], tuple[Any, ...], dict[str, Any]]:
        """Return the function to call, and new copies of its positional and keyword arguments."""
        process, payload, is_message = self._process, call_of(self.event), isinstance(self.event, Receive)
        cls, name = type(process), payload.method
        thawer = Thawer(self._system.participants.__getitem__, message=is_message)
        arguments = {key: thawer.thaw(value) for key, value in payload.arguments}
        if is_message:
            args, kwargs = handler_of(cls, name).unbind(arguments)
            return _function(cls, name), (process, *args), {**kwargs}
        if tuple(arguments) == _positional_parameters(cls, name):
            return _function(cls, name), (process, *arguments.values()), {}
        return call_action, (process, name, arguments), {}


class Stepper:
    """Runs one process's steps without memoization. Unlike `FastPath`, it reports failures and errors."""

    def __init__(self, system: System, name: str) -> None:
        self._options_at_timeout: dict[tuple[StepStates, Event, Choices], list[Options]] = {}
        self._system, self._name = system, ProcessId(name)
        self.names = (name, *system.shared_objects[name])
        """The processes that take part in its steps."""
        self._processes = [system.participants[other] for other in self.names]
        self._activations, self._deactivations = zip(*map(system.switches, self.names), strict=True)
        self.invocation = partial(Invocation, system, self._processes[0])

    def activate(self) -> None:
        """Allow access to the fields of the process and of its shared objects, for a step."""
        for activate in self._activations:
            activate()

    def deactivate(self) -> None:
        """Make the fields of the process and its shared objects private again, and calls to it messages."""
        for deactivate in self._deactivations:
            deactivate()

    def messages(self, outbox: Iterable[tuple[str, Call]]) -> tuple[Message, ...]:
        """Convert the destinations and calls in a run's outbox to messages from this process."""
        return tuple([Message(self._name, ProcessId(name), call) for name, call in outbox])

    def results(self, states: StepStates, event: Event) -> Iterator[tuple[Choices, Result]]:
        """Yield each sequence of `choose` results with which a step is enabled, and the step's result.

        Raises WrongUsage if there are too many.
        """

        def run(choices: Choices) -> _Run[Result]:
            attempt, key = partial(self._attempt, states, event, choices), partial(self._comparable, event)
            try:
                found: _Run[Result] = evaluate(
                    attempt, key, cache_key=(event, states, choices), subject=call_of(event).method
                )
            except OrderError:
                raise
            except (ModelError, WrongUsage) as error:
                found = self._refusal(event, error), STEP.options
            return found

        done = 0
        try:
            for result in self.explore(run, event):
                yield result
                done += 1
        except OrderError:
            try:
                yield from self._results_in_any_order(states, event)[done:]
            except (ModelError, WrongUsage) as error:
                yield (), self._refusal(event, error)

    def explore(self, run: Callable[[Choices], _Run[Any]], event: Event) -> Iterator[tuple[Choices, Any]]:
        """Call `run` with every sequence of `choose` results, depth first.

        Yield each sequence with which the step is enabled, and its result. Raises WrongUsage, which names the
        method of `event`, if there are too many.
        """
        pending, runs = list[Choices]([()]), 0
        while pending:
            choices, runs = pending.pop(), runs + 1
            result, options = run(choices)
            choices, others = branches_after(choices, options)
            pending += others
            if is_too_large(choices, runs + len(pending)):
                method = call_of(event).method
                raise WrongUsage(
                    f"{self._name} in {method}: one step calls choose() more than {MAX_CHOICES} times, or "
                    f"has more than {MAX_OUTCOMES:,} outcomes; bound its loop, or spread the choices over "
                    f"several steps{location_of(getattr(type(self._processes[0]), method))}"
                )
            if result is not None:
                yield choices, result

    def _results_in_any_order(self, states: StepStates, event: Event) -> list[tuple[Choices, Result]]:
        """Return all results of a step in which the options of `choose` depend on a set's iteration order.

        The order may decide which choices lead to which result. Raises OrderError if it changes the set of
        results.
        """

        def attempt(call: _Call) -> list[tuple[Choices, Result]]:
            return [*self.explore(lambda choices: self._attempt(states, event, choices, call), event)]

        def outcomes(results: list[tuple[Choices, Result]]) -> object:
            return {self._outcome(event, result) for _, result in results} - {None}

        return evaluate(attempt, outcomes)

    def _refusal(self, event: Event, error: BaseException) -> Refusal:
        method = call_of(event).method
        reason = f"{self._name} in {method}: {error}"
        if ", line " not in reason:
            reason += location_of(class_attribute(type(self._processes[0]), method))
        return Refusal(reason)

    def _comparable(self, event: Event, run: _Run[Result]) -> object:
        return self._outcome(event, run[0]), run[1]

    def _outcome(self, event: Event, result: Result | None) -> object:
        """Return a key for comparing a step's results between iteration orders of sets.

        All failures have the same key, and an action without effect has that of a disabled one.
        """
        if not isinstance(result, StepEffect):
            return result and Failure
        if isinstance(event, Do) and result.is_idle:
            return None  # the same as being disabled
        return result.states, self._system.sends_key(result.sends)

    def _attempt(self, states: StepStates, event: Event, choices: Choices, call: _Call) -> _Run[Result]:
        """Run a step once on new copies of the states, with the given results of `choose`.

        Return its result, or None if it is disabled, and the options of each `choose` beyond the given
        choices. The model's method is invoked through `call`, which checks that it is deterministic.
        """
        system, step, outbox = self._system, vars(STEP), list[tuple[ProcessId, Call]]()
        step["outbox"], step["references"], step["is_disabled"] = outbox, system.references, False
        step["choices"], step["options"] = [*reversed(choices)], []
        try:
            self._load(states)
            try:
                self._call(event, call)
            except StepDisabled:
                step["is_disabled"] = True
            after = None if step["is_disabled"] or step["choices"] else self._store(states)
            system.borrowed.check_unchanged()  # even a condition may have read the original
        except (ModelError, WrongUsage):
            raise
        except BaseException as error:  # noqa: BLE001  # whatever the model raises is a violation
            reason, after = _describe(error), None
            system.borrowed.check_unchanged()
            failure = Failure(f"{self._name} fails in {call_of(event).method}: {reason}")
            if isinstance(error, CallTimeoutError):
                # A loop may choose more or less often next time, and the search would lose the branch.
                return failure, self._options_at_timeout.setdefault((states, event, choices), step["options"])
            if not (step["is_disabled"] or step["choices"]):
                return failure, step["options"]
        finally:
            step["outbox"] = None
            self.deactivate()
        if after is None:
            return None, step["options"]
        is_idle = not outbox
        for old, new in zip(states, after, strict=True):
            if old is not new:
                system.check_private(old, new)
                is_idle = False
        return StepEffect(after, self.messages(outbox), is_idle), step["options"]

    def _load(self, states: StepStates) -> None:
        self._system.borrowed.clear()
        self.activate()
        for process, state in zip(self._processes, states, strict=True):
            self._system.load(process, state, self._system.participants)

    def _store(self, states: StepStates) -> StepStates:
        """Return the processes' states after a step. An unchanged one keeps its object from `states`."""
        freezers = dict[str, Freezer]()
        frozen = map(partial(self._system.freeze, others=freezers), self._processes, states)
        return tuple([old if new == old else new for old, new in zip(states, frozen, strict=True)])

    def _call(self, event: Event, call: _Call) -> None:
        """Apply an event to the process: stop it, crash and restart it, or run the event's method.

        A method is invoked through `call`, which checks that it is deterministic.
        """
        process = self._processes[0]
        if isinstance(event, Stop):
            object.__setattr__(process, "is_stopped", True)
            return
        if isinstance(event, Crash):
            self._system.resets[self._name].apply(process, Thawer(self._system.participants.__getitem__))
            if not is_method(class_attribute(type(process), "restart")):
                return
            result = call(_function(type(process), "restart"), process)
        else:
            function, args, kwargs = (invocation := self.invocation(event)).call or invocation.bind()
            result = call(function, *args, **kwargs)
        if result is not None and type(result) is not Sent and not STEP.is_disabled:
            _check_result(result, event)


def branches_after(choices: Choices, options: Iterable[Options]) -> tuple[Choices, list[Choices]]:
    """Return all results of `choose` in a finished run, and the choice prefixes that remain to be run.

    The run was given `choices`, and took the first of each of the further `options`. The prefixes are in
    stack order, so the last is to be run first.
    """
    others = []
    for alternatives in options:
        others += [(*choices, option) for option in alternatives.picks[:0:-1]]
        choices += alternatives.picks[:1]
    return choices, others


def snapshots_of(picks: Iterable[Pick]) -> Choices:
    """Return the snapshot of each chosen option, which is how actions and traces record choices."""
    return tuple([pick.snapshot for pick in picks])


def is_too_large(choices: Choices, runs: int) -> bool:
    """Return whether a step calls `choose` too often in one run, or needs too many runs for all options."""
    return len(choices) > MAX_CHOICES or runs > MAX_OUTCOMES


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
    """Raise ModelError if a step's return value is a coroutine or a generator, or comes from a handler.

    The caller must skip None and `Sent`, which any step may return.
    """
    if isinstance(result, Coroutine | Generator):
        result.close()
    if isinstance(result, Coroutine | Generator | AsyncGenerator):
        raise ModelError(NOT_PLAIN)
    if isinstance(event, Receive):
        raise ModelError(f"it returns {result!r}, which the sender never gets; send the reply as a message")


def _describe(error: BaseException) -> str:
    """Return a one-line description of an exception, located at the last line outside seatrial."""
    drop_internal_frames(error)
    text, hint = describe_exception(error), missing_attribute(error)
    return text if hint is None else text.replace(str(error), hint)
