"""Guarding a model: what it gets wrong becomes part of the run, so that an engine finds the way to it.

A process whose reaction raises an exception, or returns what is no outcome, is in the local state `Failure`
from then on, and takes no further event. The property `no_failure` is violated there. So the shortest run to
a mistake is found as any other counterexample is, by every engine, and no engine needs to know of it.
"""

from collections.abc import Callable
from pathlib import Path
from traceback import walk_tb
from typing import Any

from attrs import evolve, frozen

from seatrial.core.errors import Mistake, WrongUsage
from seatrial.core.process import Bound, Event, Local, Message, Outcome, ProcessId, React
from seatrial.core.property import Shape, always
from seatrial.core.rule import Mutant
from seatrial.core.system import About, Action, ActionKind, System, check_parts

AGAIN_AT_FIRST, AGAIN_EVERY = 500, 200
"""Reactions of core models are evaluated twice at first, and then at this interval, to detect impurity."""


class Interruption(BaseException):
    """Raised into a model's code from outside to stop it. It is never the model's failure."""


@frozen
class Failed:
    """The event that a failed part of a joint action passes on. Every process accepts and forwards it."""


@frozen
class Failure:
    """The local state of a process whose reaction failed; `error` says how, and where."""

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
    """No reaction raises an exception, or returns what is no outcome."""
    return local.error


def guarded(system: System, mutant: Mutant | None = None) -> System:
    """Return a system whose reactions never raise: what fails is a `Failure`.

    Raises WrongUsage, as a run that is made again would differ, if the same question gets two answers; and
    where a message is sent to an unknown process, with the rule of the `mutant` that is at fault.
    """
    asked, answer = 0, _answering(system, mutant)
    last: tuple[Local, str] = None, repr(None)
    repeated = {process for kind in system.kinds for action in kind.static for process in _repeated(action)}
    kinds = (
        kind if kind.about is None else evolve(kind, about=_about(system, kind, repeated))
        for kind in system.kinds
    )
    bounds = (evolve(bound, measure=_measure(bound)) for bound in system.bounds)

    def react(process: ProcessId, local: Local, event: Event) -> Outcome | None:
        nonlocal asked, last
        # The rest of a joint action must not disable the step that failed.
        if type(event) is Failed:
            return Outcome(local, passes=event)
        if isinstance(local, Failure):
            return Outcome(local, passes=Failed()) if process in repeated else None
        asked += 1
        if system.checks_purity or (asked > AGAIN_AT_FIRST and asked % AGAIN_EVERY):
            return answer(process, local, event)
        if last[0] is not local:  # engines put several questions to one local state in a row
            last = local, repr(local)
        before = last[1]
        outcome, again = answer(process, local, event), answer(process, local, event)
        if repr(local) != before:
            raise WrongUsage(
                f"{process} changed its local state at {type(event).__name__} from {before} to {local!r} "
                "(expected a new value in the outcome, as attrs.evolve makes one)"
            )
        if outcome != again:
            raise WrongUsage(
                f"{process} reacted to one event in one local state in two ways: {_shown(outcome)} and then "
                f"{_shown(again)} (expected a pure function: no chance, no clock, no global that changes)"
            )
        return outcome

    trusted = system.trusts_symmetry and mutant is None
    return evolve(system, react=react, kinds=tuple(kinds), bounds=tuple(bounds), trusts_symmetry=trusted)


def _repeated(action: Action) -> set[ProcessId]:
    """Return the processes that have several parts in an action."""
    processes = [process for process, _ in action.parts]
    return {process for process in processes if processes.count(process) > 1}


def _answering(system: System, mutant: Mutant | None) -> React:
    """Return a function that says what a process does at an event; if that fails, that it has failed."""
    known = frozenset(system.processes)

    def answer(process: ProcessId, local: Local, event: Event) -> Outcome | None:
        kind = Failure
        try:
            outcome: object = system.react(process, local, event)  # whatever a user's function returns
            if outcome is None:
                return None
            if isinstance(outcome, Outcome) and _is_sound(outcome, local, known):
                return outcome
            wrong = _what_is_wrong(system, outcome)
            if wrong is None:
                assert isinstance(outcome, Outcome)
                for message in outcome.sends:
                    if isinstance(message, Message) and message.destination not in known:
                        _check_address(system, mutant, process, message)
                return outcome
        except WrongUsage:
            raise
        except Mistake as error:
            kind, wrong = Refusal, f"{error}{_location(error)}"
        except BaseException as error:  # noqa: BLE001  # whatever a model raises is a counterexample
            wrong = raised(error)
        return Outcome(kind(f"{process} failed at {type(event).__name__}: {wrong}"), passes=Failed())

    return answer


def _is_sound(outcome: Outcome, before: Local, known: frozenset[ProcessId]) -> bool:
    """Return whether an outcome can be part of a state, and sends only to known processes."""
    sends: object = outcome.sends
    if type(sends) is not tuple:
        return False
    try:
        hash(sends if outcome.local is before else (outcome.local, sends))
        for message in sends:
            if not isinstance(message, Message) or message.destination not in known:
                return False
    except TypeError:
        return False
    return True


def _check_address(system: System, mutant: Mutant | None, process: ProcessId, message: Message) -> None:
    """Raise WrongUsage if an action about a message has a part at an unknown process.

    An address of which there is no such action may be that of a group.
    """
    actions = (about(message) for _, about in system.menu if about is not None)
    parts = (part for action in actions if action is not None for part, _ in action.parts)
    missing = next((part for part in parts if part not in system.processes), None)
    if missing is not None:
        whose = "" if mutant is None else f"with {mutant.rule} of the mutant {mutant.name}, "
        raise WrongUsage(
            f"{whose}{process} sends {message.payload} to {missing}, an unknown process "
            f"(expected one of {', '.join(system.processes)})"
        )


def _about(system: System, kind: ActionKind, repeated: set[ProcessId]) -> About:
    """Wrap `kind.about` to validate its actions, and to add their repeated processes to `repeated`."""

    def about(message: Message) -> Action | None:
        assert kind.about is not None
        try:
            action: object = kind.about(message)
        except BaseException as error:
            raise WrongUsage(f"the kind {kind.name} failed at {message}: {raised(error)}") from error
        if action is not None and not isinstance(action, Action):
            raise WrongUsage(f"the kind {kind.name} returned {_shown(action)} (expected an Action, or None)")
        if action is not None:
            check_parts(action, system.processes)
            repeated.update(_repeated(action))
        return action

    return about


def _measure(bound: Bound) -> Callable[[Local], int]:
    """Return the function that measures a local state for a bound; what it returns is looked at."""

    def measure(local: Local) -> int:
        if isinstance(local, Failure):
            return 0
        try:
            found: object = bound.measure(local)
        except WrongUsage:
            raise
        except BaseException as error:
            raise WrongUsage(f"the bound {bound.name} failed at {local!r}: {raised(error)}") from error
        if not isinstance(found, int):
            raise WrongUsage(f"the bound {bound.name} measured {found!r} (expected an integer)")
        return found

    return measure


def _what_is_wrong(system: System, outcome: object) -> str | None:
    """Return what makes a returned value no outcome; None if it is one."""
    if not isinstance(outcome, Outcome):
        return f"react returned {_shown(outcome)} (expected an Outcome, or None if the event is not enabled)"
    sends: object = outcome.sends
    if not isinstance(sends, tuple):
        return f"the outcome's sends are {_shown(sends)} (expected a tuple of messages)"
    for message in sends:
        if not isinstance(message, Message) and not _is_delivered(system, message):
            return f"it sends {_shown(message)} (expected a Message)"
    for value in (outcome.local, *sends):
        wrong = unhashable(value)
        if wrong is not None:
            return wrong
    return None


def _is_delivered(system: System, message: Any) -> bool:
    """Return whether some action is about a message of the system's own class."""
    for kind in system.kinds:
        try:
            if kind.about is not None and kind.about(message) is not None:
                return True
        except Exception:  # noqa: BLE001, S112  # it is about other messages
            continue
    return False


def unhashable(value: object) -> str | None:
    """Return why a value cannot be part of a state; None if it can."""
    try:
        hash(value)
    except TypeError as error:
        return (
            f"{type(value).__name__} cannot be part of a state: {error} (expected frozen values and tuples)"
        )
    return None


def raised(error: BaseException) -> str:
    """Return an exception in a sentence: what was raised, and the model's own line that it came from.

    Interruptions and MemoryError are raised again instead: they are never a counterexample.
    """
    if isinstance(error, MemoryError | KeyboardInterrupt | Interruption):
        raise error
    if isinstance(error, Mistake):
        return str(error)
    return " ".join(f"{type(error).__name__}: {error}".split()).rstrip(": ") + _location(error)


def _location(error: BaseException) -> str:
    frames = list(walk_tb(error.__traceback__))
    if len(frames) < 2:  # raised by the call itself: wrong arguments, say
        return ""
    frame, line = frames[-1]
    return f" ({Path(frame.f_code.co_filename).name}, line {line}, in {frame.f_code.co_name})"


def _shown(value: object) -> str:
    return f"{value!r}" if len(repr(value)) < 60 else f"a {type(value).__name__}"
