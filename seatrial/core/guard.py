"""Turn errors in a model's code into counterexamples.

If ``react`` raises an exception or returns an invalid outcome, the process enters the terminal local state
`Failure`, which violates the property `no_failure`. Every engine therefore finds a trace to the error without
special handling. The text of a `Failure` is part of the state, so stored traces depend on it.
"""

from collections.abc import Callable
from pathlib import Path
from traceback import walk_tb
from typing import Any

from attrs import evolve, frozen

from seatrial.core.errors import ModelError, WrongUsage
from seatrial.core.process import (
    Bound,
    Event,
    Local,
    Message,
    Outcome,
    ProcessId,
    React,
    batches_of,
    with_batches,
)
from seatrial.core.property import Shape, always
from seatrial.core.rule import Mutant
from seatrial.core.system import Action, ActionKind, MessageAction, System, check_parts

INITIAL_PURITY_CHECKS, PURITY_CHECK_INTERVAL = 500, 200
"""To detect impurity, `guarded` repeats each of the first calls of ``react``, and then every Nth."""


class Interruption(BaseException):
    """Raised into a model's code from outside to stop it. It is never the model's failure."""


class MeaninglessAnswerError(Exception):
    """A rule returned a value of the right type on which no process can act. The message is complete."""


@frozen
class Failed:
    """The event that a failed part of a joint action passes on. Every process accepts and forwards it."""


@frozen
class Failure:
    """The local state of a process after an error. `error` gives the cause and source location."""

    error: str

    def __str__(self) -> str:
        return self.error


@frozen
class Refusal(Failure):
    """A failure caused by unsupported usage. Reaching it raises WrongUsage instead of giving a verdict.

    `error` is the complete message: the cause, the remedy, the file and the line.
    """


@always(Shape.ONE, Failure, cites="")
def no_failure(local: Failure) -> str:
    """No step raises an exception or returns an invalid outcome."""
    return local.error


def guarded(system: System, mutant: Mutant | None = None) -> System:
    """Wrap a system so that errors in ``react`` become `Failure` states.

    The wrapper raises WrongUsage if ``react`` is nondeterministic, which would make traces unreproducible, or
    sends to an unknown process. That message names the `mutant`.
    """
    calls, safe_react = 0, _catch_errors(system, mutant)
    cached_repr: tuple[Local, str] = None, repr(None)
    repeated = {process for kind in system.kinds for action in kind.static for process in _repeated(action)}
    kinds = (
        kind
        if kind.for_message is None
        else evolve(kind, for_message=_checked_factory(system, kind, repeated))
        for kind in system.kinds
    )
    bounds = (evolve(bound, measure=_checked_measure(bound)) for bound in system.bounds)

    def react(process: ProcessId, local: Local, event: Event) -> Outcome | None:
        nonlocal calls, cached_repr
        # The rest of a joint action must not disable the step that failed.
        if type(event) is Failed:
            return Outcome(local, passes=event)
        if isinstance(local, Failure):
            return Outcome(local, passes=Failed()) if process in repeated else None
        calls += 1
        if system.checks_purity or (calls > INITIAL_PURITY_CHECKS and calls % PURITY_CHECK_INTERVAL):
            return safe_react(process, local, event)
        if cached_repr[0] is not local:  # engines try several events on one local state in a row
            cached_repr = local, repr(local)
        before = cached_repr[1]
        outcome, second = safe_react(process, local, event), safe_react(process, local, event)
        if repr(local) != before:
            raise WrongUsage(
                f"{process} changed its local state at {type(event).__name__} from {before} to {local!r}; "
                "return a new value instead, for example with attrs.evolve"
            )
        if outcome != second:
            raise WrongUsage(
                f"{process} is nondeterministic: the same state and event gave {outcome!r:.200} and "
                f"then {second!r:.200}; react must not use randomness, clocks or mutable globals"
            )
        return outcome

    trusted = system.trusts_symmetry and mutant is None
    checked = with_batches(react, batches_of(system.react))
    return evolve(system, react=checked, kinds=tuple(kinds), bounds=tuple(bounds), trusts_symmetry=trusted)


def _repeated(action: Action) -> set[ProcessId]:
    """Return the processes that have several parts in an action."""
    processes = [process for process, _ in action.parts]
    if len(set(processes)) == len(processes):
        return set()
    return {process for process in processes if processes.count(process) > 1}


def _catch_errors(system: System, mutant: Mutant | None) -> React:
    """Return a version of ``system.react`` that returns a `Failure` instead of raising."""
    known = frozenset(system.processes)

    def safe_react(process: ProcessId, local: Local, event: Event) -> Outcome | None:
        kind = Failure
        try:
            outcome: object = system.react(process, local, event)  # whatever a user's function returns
            if outcome is None:
                return None
            if isinstance(outcome, Outcome) and _is_valid(outcome, local, known):
                return outcome
            problem = _outcome_problem(system, outcome)
            if problem is None:
                assert isinstance(outcome, Outcome)
                for message in outcome.sends:
                    if isinstance(message, Message) and message.destination not in known:
                        _check_address(system, mutant, process, message)
                return outcome
        except WrongUsage:
            raise
        except ModelError as error:
            kind, problem = Refusal, f"{error}{_location(error)}"
        except BaseException as error:  # noqa: BLE001  # whatever a model raises is a counterexample
            problem = describe_exception(error)
        return Outcome(kind(f"{process} failed at {type(event).__name__}: {problem}"), passes=Failed())

    return safe_react


def _is_valid(outcome: Outcome, before: Local, known: frozenset[ProcessId]) -> bool:
    """Return whether an outcome can be part of a state, and sends only to known processes."""
    sends: object = outcome.sends
    if type(sends) is not tuple:
        return False
    if outcome.local is before and not sends:
        return True
    try:
        hash(sends if outcome.local is before else (outcome.local, sends))
        for message in sends:
            if not isinstance(message, Message) or message.destination not in known:
                return False
    except TypeError:
        return False
    return True


def _check_address(system: System, mutant: Mutant | None, process: ProcessId, message: Message) -> None:
    """Raise WrongUsage if an action for this message involves an unknown process.

    An unknown destination alone is allowed, because it may name a group.
    """
    actions = (for_message(message) for _, for_message in system.action_table if for_message is not None)
    parts = (part for action in actions if action is not None for part, _ in action.parts)
    missing = next((part for part in parts if part not in system.processes), None)
    if missing is not None:
        prefix = "" if mutant is None else f"with {' and '.join(mutant.rules)} of the mutant {mutant.name}, "
        raise WrongUsage(
            f"{prefix}{process} sends {message.payload} to {missing}, an unknown process; "
            f"use one of {', '.join(system.processes)}"
        )


def _checked_factory(system: System, kind: ActionKind, repeated: set[ProcessId]) -> MessageAction:
    """Wrap `kind.for_message` to validate its actions and add their repeated processes to `repeated`."""

    def for_message(message: Message) -> Action | None:
        assert kind.for_message is not None
        try:
            action: object = kind.for_message(message)
        except BaseException as error:
            raise WrongUsage(
                f"the kind {kind.name} failed at {message}: {describe_exception(error)}"
            ) from error
        if action is None:
            return None
        if not isinstance(action, Action):
            raise WrongUsage(f"the kind {kind.name} returned {_short_repr(action)}; return an Action or None")
        check_parts(action, system.processes)
        repeated.update(_repeated(action))
        return action

    return for_message


def _checked_measure(bound: Bound) -> Callable[[Local], int]:
    """Wrap `bound.measure` to validate its results."""

    def measure(local: Local) -> int:
        if isinstance(local, Failure):
            return 0
        try:
            size: object = bound.measure(local)
        except WrongUsage:
            raise
        except BaseException as error:
            raise WrongUsage(
                f"the bound {bound.name} failed at {local!r}: {describe_exception(error)}"
            ) from error
        if not isinstance(size, int):
            raise WrongUsage(f"the bound {bound.name} measured {size!r}; return an integer")
        return size

    return measure


def _outcome_problem(system: System, outcome: object) -> str | None:
    """Return why a result of ``react`` is invalid, or None if it is valid.

    Stored traces and generated tests contain these messages, so do not reword them.
    """
    if not isinstance(outcome, Outcome):
        text = _short_repr(outcome)
        return f"react returned {text} (expected an Outcome, or None if the event is not enabled)"
    sends: object = outcome.sends
    if not isinstance(sends, tuple):
        return f"the outcome's sends are {_short_repr(sends)} (expected a tuple of messages)"
    for message in sends:
        if not isinstance(message, Message) and not _is_delivered(system, message):
            return f"it sends {_short_repr(message)} (expected a Message)"
    for value in (outcome.local, *sends):
        problem = unhashable_reason(value)
        if problem is not None:
            return problem
    return None


def _is_delivered(system: System, message: Any) -> bool:
    """Return whether some action kind accepts a message that is not a `Message` instance."""
    for kind in system.kinds:
        try:
            if kind.for_message is not None and kind.for_message(message) is not None:
                return True
        except Exception:  # noqa: BLE001, S112  # this kind handles other messages
            continue
    return False


def unhashable_reason(value: object) -> str | None:
    """Return why a value cannot be part of a state; None if it can."""
    try:
        hash(value)
    except TypeError as error:
        return (
            f"{type(value).__name__} cannot be part of a state: {error} (expected frozen values and tuples)"
        )
    return None


def describe_exception(error: BaseException) -> str:
    """Describe an exception on one line, with its location in the model.

    Interruptions and MemoryError are raised again instead: they are never a counterexample.
    """
    if isinstance(error, MemoryError | KeyboardInterrupt | Interruption):
        raise error
    if isinstance(error, ModelError | MeaninglessAnswerError):
        return str(error)
    return " ".join(f"{type(error).__name__}: {error}".split()).rstrip(": ") + _location(error)


def _location(error: BaseException) -> str:
    frames = list(walk_tb(error.__traceback__))
    if len(frames) < 2:  # raised by the call itself, for example for wrong arguments
        return ""
    frame, line = frames[-1]
    return f" ({Path(frame.f_code.co_filename).name}, line {line}, in {frame.f_code.co_name})"


def _short_repr(value: object) -> str:
    return f"{value!r}" if len(repr(value)) < 60 else f"a {type(value).__name__}"
