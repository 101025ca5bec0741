"""Run one step: load the state into the process, call its method, and freeze the result."""

from collections import Counter
from collections.abc import AsyncGenerator, Callable, Coroutine, Generator
from functools import partial
from inspect import isasyncgenfunction, iscoroutinefunction
from types import FunctionType
from typing import Any

from attrs import evolve, frozen

from seatrial.core.errors import ModelError, WrongUsage
from seatrial.core.guard import Failure, Refusal, describe_exception
from seatrial.core.process import Event, Local, Message, Outcome, ProcessId, Receive
from seatrial.objects.determinism import evaluate
from seatrial.objects.fields import class_attribute
from seatrial.objects.links import Dequeue, Outbox, accept, dequeue, enqueue, number_messages
from seatrial.objects.marks import action_methods, call_action, parameters_of
from seatrial.objects.message import POSITIONAL, Call, Sent, handler_of
from seatrial.objects.origin import is_internal
from seatrial.objects.process import (
    STEP,
    Participant,
    Shared,
    StepDisabled,
    is_method,
    missing_attribute,
    name_of,
)
from seatrial.objects.scope import per_check
from seatrial.objects.snapshot import PLAIN, Freezer, Thawer
from seatrial.objects.system import State, System
from seatrial.objects.usage import location_of
from seatrial.objects.watchdog import CallTimeoutError


@frozen(cache_hash=True)
class Do(Call):
    """The event that a process takes an action. A thread's step is enabled only `at` its position."""

    at: str | None = None


@frozen(cache_hash=True)
class Crash:
    """The event that a process crashes and restarts with its durable fields."""


@frozen(cache_hash=True)
class Stop:
    """The event that a process stops permanently."""


@frozen(cache_hash=True)
class ReceiveOnce(Receive):
    """The event that a message arrives and stays in flight, still the next on an ordered link."""


@frozen(cache_hash=True)
class Miss:
    """The event that the next message on an ordered link is lost."""

    message: Message


@frozen(cache_hash=True)
class With:
    """An event with the states of a process's shared objects. Each appends its own to `seen` in turn."""

    event: Event
    seen: tuple[State, ...] = ()


@frozen(cache_hash=True)
class Become:
    """The event that writes back shared objects. Each takes the first state and passes on the rest."""

    states: tuple[State, ...]


class Reactions:
    """The transition function of a system. Raises WrongUsage for an ``async`` action."""

    def __init__(self, system: System) -> None:
        self._system = system
        for process in system.participants.values():
            for name, method in action_methods(type(process)).items():
                if iscoroutinefunction(method) or isasyncgenfunction(method):
                    raise WrongUsage(f"{type(process).__name__}.{name}: {NOT_PLAIN}{location_of(method)}")

    def react(self, process: ProcessId, local: Local, event: Event) -> Outcome | None:
        """Return the outcome of an event, or None if it is disabled or is an action without effect."""
        system, states = self._system, (local,)
        if process == system.environment:
            return system.budgets.react(local, event)
        match event:
            case Become():
                return Outcome(event.states[0], passes=Become(event.states[1:]))
            case Miss():
                return _with_links(local, accept(local.links_, event.message, system.sequence_modulus))
            case Dequeue():
                return _with_links(local, dequeue(local.links_, event))
            case With() if isinstance(system.participants[process], Shared):
                return Outcome(local, passes=With(event.event, (*event.seen, local)))
            case With():
                states, event = (local, *event.seen), event.event
        outcome = self._step(states, event)
        if outcome is not None and isinstance(event, Receive):
            system.received.add((type(system.participants[process]), call_of(event).method))
        return None if outcome is NO_EFFECT else outcome

    def has_no_effect(self, local: State, event: Do, seen: tuple[State, ...]) -> bool:
        """Return whether an action runs to its end, but changes and sends nothing."""
        return self._step((local, *seen), event) is NO_EFFECT

    def _step(self, states: tuple[State, ...], event: Event) -> Outcome | None:
        """Run an event for the first of `states`. The others are its shared objects."""
        local = states[0]
        if local.is_stopped_ or (
            isinstance(event, Do) and event.at not in (None, getattr(local, "at", None))
        ):
            return None
        links = local.links_
        if self._system.sequence_modulus and isinstance(event, Receive):
            advanced = accept(links, event.message, self._system.sequence_modulus)
            if advanced is None:
                return None
            links = links if isinstance(event, ReceiveOnce) else advanced
        try:
            return evaluate(partial(self._attempt, states, event, links), _effect, cache_key=(event, states))
        except (ModelError, WrongUsage) as error:
            method = call_of(event).method
            reason = f"{local.place_} in {method}: {error}"
            if ", line " not in reason:
                reason += location_of(class_attribute(type(self._system.participants[local.place_]), method))
            return Outcome(Refusal(reason), passes=Become(states[1:]))

    def _attempt(
        self, states: tuple[State, ...], event: Event, links: Any, call: Callable[..., Any]
    ) -> Outcome | None:
        system = self._system
        outbox: list[tuple[ProcessId, Call]] = []
        try:
            STEP.outbox, STEP.references, STEP.is_disabled = outbox, system.references, False
            processes = system.activate(states)
            self._run(processes[0], event, call)
            if STEP.is_disabled:
                system.borrowed.check_unchanged()
                return None
            freezers: dict[str, Freezer] = {}
            after = tuple([system.freeze(*pair, freezers) for pair in zip(processes, states, strict=True)])
            system.borrowed.check_unchanged()
        except StepDisabled:
            system.borrowed.check_unchanged()  # the condition may have read the original
            return None
        except (ModelError, WrongUsage):
            raise
        except BaseException as error:  # noqa: BLE001  # whatever the model raises is a violation
            reason = _describe(error)
            system.borrowed.check_unchanged()
            failure = Failure(f"{states[0].place_} fails in {call_of(event).method}: {reason}")
            is_disabled = STEP.is_disabled and not isinstance(error, CallTimeoutError)
            return None if is_disabled else Outcome(failure, passes=Become(states[1:]))
        finally:
            STEP.outbox = None
            system.deactivate(states)
        if isinstance(event, Do) and not outbox and after == states:
            return NO_EFFECT
        for pair in zip(states, after, strict=True):
            system.check_private(*pair)
        return self._outcome(after, outbox, links)

    def _run(self, process: Participant, event: Event, call: Callable[..., Any]) -> None:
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

    def _outcome(self, states: tuple[State, ...], outbox: Outbox, links: Any) -> Outcome:
        local = states[0]
        if self._system.sequence_modulus:
            links, outbox = number_messages(links, outbox, self._system.sequence_modulus)
        elif self._system.has_queues:
            links = enqueue(links, outbox)
        sends = tuple([Message(local.place_, ProcessId(name), payload) for name, payload in outbox])
        return Outcome(
            local if links == local.links_ else evolve(local, links_=links), sends, Become(states[1:])
        )


NO_EFFECT = Outcome(None)

NOT_PLAIN = (
    "async methods and handlers with yield are not supported; use a plain def, or an action with yield"
)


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


def _with_links(local: State, links: Any) -> Outcome | None:
    return None if links is None else Outcome(evolve(local, links_=links))


def _effect(outcome: Outcome | None) -> object:
    """Return what must not depend on the order of a set: all but the order of sends and an error's text."""
    if outcome is None or outcome is NO_EFFECT:
        return None
    return (
        Failure
        if isinstance(outcome.local, Failure)
        else (outcome.local, outcome.passes, Counter(outcome.sends))
    )


def call_of(event: Event) -> Call:
    """Return the call that an event stands for."""
    payload: Any = event.message.payload if isinstance(event, Receive) else event
    return payload if isinstance(payload, Call) else Call("restart")
