"""Replay the traces that release 0.1 recorded for Python models.

Its ordered links numbered their messages, and it had other snapshots of the arguments of a message.
"""

from collections.abc import Mapping, Sequence
from typing import Any

from attrs import evolve, frozen

from seatrial.core.encoding import Json
from seatrial.core.errors import WrongUsage
from seatrial.core.network import Messages
from seatrial.core.process import Event, Local, Message, Outcome, ProcessId, Receive
from seatrial.core.system import Action, ActionKind, Branching, System
from seatrial.objects.message import Call
from seatrial.objects.state.earlier_snapshots import UNSUPPORTED, LegacyFreezer
from seatrial.objects.state.snapshot import Thawer
from seatrial.objects.steps.actions import compile_system
from seatrial.objects.steps.events import ReceiveOnce, With, without_choices
from seatrial.objects.system import State, with_links
from seatrial.objects.system import System as ObjectSystem


def has_sequence_numbers(actions: Sequence[Json]) -> bool:
    """Return whether the messages in a trace's actions are numbered."""
    for action in actions:
        match action:
            case {"message": {"payload": {"number": int()}}}:
                return True
    return False


def compile_with_sequence_numbers(system: ObjectSystem) -> System:
    """Compile a Python model whose links are ordered by numbering their messages, instead of by queues."""
    capacity = system.limits.get("messages", system.limits.get("in-flight"))
    if not isinstance(capacity, int):
        raise WrongUsage('ordered links need a limit on messages, such as limits={"messages": 3}')
    system.records_messages = False
    return _with_sequence_numbers(compile_system(system), capacity + 1)


@frozen(cache_hash=True)
class Miss:
    """The event at a receiver that the next numbered message is lost."""

    message: Message


def _with_sequence_numbers(system: System, modulus: int) -> System:
    """Return a system whose links are ordered by numbering their messages. ``links_`` holds the counters.

    The modulus must be such that no two messages on a link have the same number.
    """

    def react(process: ProcessId, local: Local, event: Event) -> Outcome | None:
        if not isinstance(local, State):
            return system.react(process, local, event)
        links, step = local.links_, without_choices(event.event if isinstance(event, With) else event)
        if isinstance(step, Miss | Receive) and process == step.message.destination:
            if (advanced := accept(links, step.message, modulus)) is None:
                return None
            if isinstance(step, Miss):
                return Outcome(with_links(local, advanced))
            links = links if isinstance(step, ReceiveOnce) else advanced
        outcome = system.react(process, local, event)
        if outcome is None or isinstance(outcome, Branching) or not isinstance(outcome.local, State):
            return outcome
        links, sends = number_messages(links, outcome.sends, modulus)
        if links is local.links_:
            return outcome
        return Outcome(with_links(outcome.local, links), sends, outcome.passes)

    kinds = tuple(_with_misses(kind) if kind.name == "lose" else kind for kind in system.kinds)
    return evolve(system, react=react, kinds=kinds)


def _with_misses(kind: ActionKind) -> ActionKind:
    def lose(message: Message) -> Action | None:
        action = kind.for_message and kind.for_message(message)
        return action and evolve(action, parts=((message.destination, Miss(message)), *action.parts))

    return evolve(kind, for_message=lose)


def _advance(links: Any, direction: str, other: ProcessId, modulus: int) -> tuple[int, Any]:
    """Return the next sequence number of a link, and the counters after it is used."""
    counters = {(way, name): number for way, name, number in links}
    current = counters.get((direction, other), 0)
    counters[direction, other] = (current + 1) % modulus
    return current, tuple(sorted((*link, number) for link, number in counters.items() if number))


def number_messages(links: Any, sends: Messages, modulus: int) -> tuple[Any, Messages]:
    """Return the sender's new counters, and its messages with their sequence numbers."""
    numbered = []
    for message in sends:
        number, links = _advance(links, "to", message.destination, modulus)
        assert isinstance(message.payload, Call)
        numbered.append(evolve(message, payload=evolve(message.payload, number=number)))
    return links, tuple(numbered)


def accept(links: Any, message: Message, modulus: int) -> Any:
    """Return the receiver's counters after a message, or None if it is not the next on its link."""
    number, links = _advance(links, "from", message.source, modulus)
    return links if isinstance(message.payload, Call) and message.payload.number == number else None


def with_released_snapshots(action: Action, references: Mapping[Any, Any]) -> Action:
    """Return an action whose arguments have the snapshots of release 0.1."""

    def convert(event: Any) -> Any:
        if isinstance(event, With):
            return evolve(event, event=convert(event.event))
        if not isinstance(event, Call):
            return event
        thaw, freeze = Thawer(references.__getitem__).thaw, LegacyFreezer().freeze
        try:
            arguments = tuple((name, freeze(thaw(value))) for name, value in event.arguments)
        except UNSUPPORTED:
            return event
        return evolve(event, arguments=arguments)

    if action.message is not None:
        return evolve(action, message=evolve(action.message, payload=convert(action.message.payload)))
    return evolve(action, parts=tuple((process, convert(event)) for process, event in action.parts))
