"""A user-defined model with two processes, a lossy link and configurable text, for rendering tests.

The first process repeatedly sends letters to the second. The invariant is that at most one is received.
"""

from typing import Any

from attrs import evolve, frozen

from seatrial.checker.search.inspection import Inspector
from seatrial.checker.trace.file import make_trace
from seatrial.checker.trace.replay import Replay
from seatrial.core.process import Event, Local, Message, Outcome, ProcessId, Receive
from seatrial.core.property import PropertyResult, Shape, always
from seatrial.core.scenario import Scenario
from seatrial.core.system import Action, ActionKind, System
from seatrial.render.narration.narrative import Narrative
from seatrial.render.narration.narrator import narrate


@frozen(cache_hash=True)
class Postman:
    """The numbers of letters written and received, and a constant note."""

    note: str
    wrote: int = 0
    got: int = 0


@frozen(cache_hash=True)
class Write:
    """Write a letter."""


@frozen(cache_hash=True)
class Letter:
    text: str
    number: int

    def __str__(self) -> str:
        return f"{self.text} {self.number}"


@frozen(cache_hash=True)
class Nothing:
    """An event that takes a step but changes nothing."""


def _system(first: str, second: str, text: str) -> System:
    sender, receiver = ProcessId(first), ProcessId(second)

    def react(process: ProcessId, local: Local, event: Event) -> Outcome | None:
        match event:
            case Write() if local.wrote < 3:
                letter = Message(sender, receiver, Letter(text, local.wrote + 1))
                return Outcome(evolve(local, wrote=local.wrote + 1), (letter,))
            case Receive():
                return Outcome(evolve(local, got=local.got + 1))
            case Nothing():
                return Outcome(local)
        return None

    write = Action("write", ((sender, Write()),), description=f"{sender} writes {text}")
    return System(
        processes=(sender, receiver),
        initial_locals=(Postman(text), Postman(text)),
        react=react,
        kinds=(
            ActionKind("deliver", "a letter arrives", for_message=_deliver),
            ActionKind("write", "a letter is written", (write,)),
            ActionKind("lose", "a letter is lost", for_message=_lose(sender)),
        ),
    )


def _deliver(message: Message) -> Action:
    event = Receive(message)
    return Action(
        "deliver", ((message.destination, event),), message, description=f"{message.destination} gets it"
    )


def _lose(sender: ProcessId) -> Any:
    return lambda message: Action("lose", ((sender, Nothing()),), message, description=f"lost: {message}")


@always(Shape.ONE, Postman, cites="")
def one_letter_at_most(postman: Postman) -> PropertyResult:
    """Nobody gets more than one letter."""
    return f"two letters: {postman.note}" if postman.got > 1 else None


def letters(first: str = "anna", second: str = "bert", text: str = "hello") -> Scenario:
    """Return the scenario with the given process names and letter text."""
    return Scenario(
        name="postmen",
        summary=f"Two postmen, and what they write: {text}",
        parameters=(),
        build=lambda parameters, protocol: _system(first, second, text),
        properties=(evolve(one_letter_at_most, cites=text),),
    )


scenario = letters()
"""The default scenario, loaded as ``postmen:scenario``."""


def letters_narrative(first: str = "anna", second: str = "bert", text: str = "hello") -> Narrative:
    """Narrate a run in which the first letter arrives, the second is lost and the third is a violation."""
    model = letters(first, second, text)
    system = model.build({}, None)
    state, run = system.initial(), list[Action]()
    for kind in ("write", "deliver", "write", "lose", "write", "deliver"):
        action, state, _ = next(step for step in system.actions(state) if step[0].kind == kind)
        run.append(action)
    violation = Inspector(model.properties).violation_of(system, run)
    trace = make_trace("postmen:scenario", {}, None, system, violation)
    return narrate(Replay(trace, model, system, tuple(run), violation.message, len(run)))
