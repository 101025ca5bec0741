"""Letters with unbounded sequence numbers on one link, for testing per-message fairness under renumbering."""

from collections.abc import Mapping
from typing import Any

from attrs import evolve, frozen
from toys import Count

from seatrial.core.liveness import Fairness, GoalResult, always_eventually, eventually, leads_to
from seatrial.core.parameter import Parameter
from seatrial.core.process import Bound, Event, Outcome, ProcessId, Receive
from seatrial.core.property import PropertyResult, Shape, sometimes
from seatrial.core.scenario import Scenario
from seatrial.core.system import Action, ActionKind, GlobalState, Quotient, System

SENDER, RECEIVER = ProcessId("sender"), ProcessId("receiver")

FAIR = Fairness("strong on the arrival of each letter, weak on sending", weak=("send",), strong=("arrive",))
ARRIVAL_ONLY = Fairness("strong on the arrival of each letter", strong=("arrive",))


@frozen(order=True)
class Letter:
    """A letter with its number."""

    number: int
    source: ProcessId = SENDER
    destination: ProcessId = RECEIVER

    payload = None


@frozen
class Received:
    """The receiver's state: the number of letters received, and whether letter 1 is among them."""

    letters: int = 0
    first: bool = False


@frozen
class Send:
    """The event of sending the next letter."""


def react(process: ProcessId, local: Any, event: Event) -> Outcome | None:
    """React as the sender or the receiver."""
    match event:
        case Send() if process == SENDER:
            return Outcome(Count(local.number + 1), (Letter(local.number + 1),))
        case Receive(letter) if process == RECEIVER:
            return Outcome(Received(local.letters + 1, local.first or letter.number == 1))
    return None


def renumber_letters(state: GlobalState) -> GlobalState:
    """Renumber the letters in flight consecutively. Only the original first letter gets number 1."""
    _, received = state.locals
    first = 2 if received.first else 1
    letters = tuple(Letter(number) for number, _ in enumerate(state.messages, start=first))
    return GlobalState((Count(len(letters) + first - 1), Received(first - 1, received.first)), letters)


def describe_shift(before: GlobalState, after: GlobalState) -> str:
    return f"{after.locals[0].number - before.locals[0].number} more letters sent"


def first_in_flight(locals_: tuple[Any, ...]) -> GoalResult:
    """Return a message if the first letter was sent but has not arrived."""
    sent, received = locals_
    return "the first letter has not arrived" if sent.number and not received.first else None


@leads_to(object, first_in_flight, fairness=ARRIVAL_ONLY, cites="")
def the_first_arrives(locals_: tuple[Any, ...]) -> GoalResult:
    """Once sent, the first letter arrives."""
    return first_in_flight(locals_)


@eventually(Received, fairness=FAIR, cites="")
def a_letter_arrives(receivers: tuple[Received, ...]) -> GoalResult:
    """A letter arrives."""
    return None if receivers[0].letters else "no letter has arrived"


@eventually(Received, fairness=FAIR, cites="")
def letter_one_arrives(receivers: tuple[Received, ...]) -> GoalResult:
    """A letter with the number 1 arrives."""
    return None if receivers[0].first else "no letter 1 has arrived"


@always_eventually(object, fairness=FAIR, cites="")
def all_have_arrived(locals_: tuple[Any, ...]) -> GoalResult:
    """Again and again, what was sent has arrived."""
    sent, received = locals_
    return None if sent.number == received.letters else "a letter is on its way"


@sometimes(Shape.ONE, Received)
def first_arrived(receiver: Received) -> PropertyResult:
    """The first letter has arrived."""
    return "it has" if receiver.first else None


def arrival(letter: Letter) -> Action:
    parts = ((RECEIVER, Receive(letter)),)
    return Action("arrive", parts, letter, description=f"letter {letter.number} arrives")


def build(parameters: Mapping[str, Any], _: type | None = None) -> System:
    send = Action("send", ((SENDER, Send()),), description="a letter is sent")
    limit = parameters["letters"]
    return System(
        (SENDER, RECEIVER),
        (Count(), Received()),
        react,
        (
            ActionKind("arrive", "a letter arrives", for_message=arrival),
            ActionKind("send", "one is sent", (send,)),
        ),
        bounds=(Bound("letters", limit, Count, lambda sender: int(sender.number)),),
        quotient=Quotient(renumber_letters, describe_shift),
    )


def run_of(system: System, *choices: str | int) -> list[Action]:
    """Build a run. Each choice is an action kind, or the number of a letter to deliver."""
    state, run = system.initial(), []
    for choice in choices:
        action, state = next(
            (action, after)
            for action, after, _ in system.actions(state)
            if action.kind == choice or (action.message is not None and action.message.number == choice)
        )
        run.append(action)
    return run


first_arrives = Scenario(
    name="first-arrives",
    summary="Letters are sent for ever.",
    parameters=(Parameter("letters", "how many may be on their way", 2),),
    build=build,
    properties=(first_arrived,),
    liveness=(the_first_arrives,),
)

all_arrive = evolve(first_arrives, name="all-arrive", liveness=(all_have_arrived,))


# Stop-and-wait: at most one letter is in flight. The sender notices a loss and sends another.


@frozen
class Careful:
    """A sender that tracks its last letter's number and whether that letter is in flight."""

    number: int = 0
    on_its_way: bool = False


@frozen
class Free:
    """The event that the sender's letter is no longer in flight."""


def react_stop_and_wait(process: ProcessId, local: Any, event: Event) -> Outcome | None:
    """React as a stop-and-wait sender with unbounded sequence numbers."""
    match event:
        case Send() if process == SENDER and not local.on_its_way:
            return Outcome(Careful(local.number + 1, on_its_way=True), (Letter(local.number + 1),))
        case Free():
            return Outcome(Careful(local.number, on_its_way=False))
        case Receive(letter):
            return Outcome(Received(1, local.first or letter.number == 1))
    return None


def react_alternating(process: ProcessId, local: Any, event: Event) -> Outcome | None:
    """React as a stop-and-wait sender whose sequence numbers alternate between 1 and 2."""
    outcome = react_stop_and_wait(process, local, event)
    if outcome is None or outcome.local != Careful(3, on_its_way=True):
        return outcome
    return Outcome(Careful(1, on_its_way=True), (Letter(1),))


def renumber_to_one(state: GlobalState) -> GlobalState:
    """Renumber the letter in flight to 1."""
    sender, received = state.locals
    letters = tuple(Letter(1) for _ in state.messages)
    return GlobalState((Careful(len(letters), sender.on_its_way), received), letters)


def lossy(react_: Any, quotient: Quotient | None) -> System:
    system = build({"letters": 9})
    lost = ActionKind(
        "lose",
        "a letter is lost",
        for_message=lambda letter: Action(
            "lose", ((SENDER, Free()),), letter, description=f"{letter.number} is lost"
        ),
    )
    arrive = ActionKind(
        "arrive",
        "a letter arrives",
        for_message=lambda letter: Action(
            "arrive",
            ((SENDER, Free()), (RECEIVER, Receive(letter))),
            letter,
            description=f"letter {letter.number} arrives",
        ),
    )
    _, send = system.kinds
    return evolve(
        system,
        initial_locals=(Careful(), Received()),
        react=react_,
        kinds=(arrive, send, lost),
        bounds=(),
        quotient=quotient,
    )


all_may_be_lost = evolve(
    first_arrives,
    name="all-may-be-lost",
    build=lambda parameters, _=None: lossy(react_stop_and_wait, Quotient(renumber_to_one, describe_shift)),
    liveness=(a_letter_arrives,),
)
"""Losing every letter is fair, because no single letter is in flight infinitely often."""

in_turn = evolve(
    first_arrives,
    name="in-turn",
    parameters=(Parameter("renamed", "whether worlds are renamed, though nothing is", 1),),
    build=lambda parameters, _=None: lossy(
        react_alternating, Quotient(lambda state: state, describe_shift) if parameters["renamed"] else None
    ),
    liveness=(letter_one_arrives,),
)
"""Letter 1 is in flight infinitely often, so it must arrive, although letter 2 may arrive first."""
