"""The events of a system of objects. Their class and field names are hashed into trace ids."""

from typing import Any

from attrs import frozen

from seatrial.core.process import Event, Message, Receive
from seatrial.objects.message import Call
from seatrial.objects.system import State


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
class Dequeue:
    """The event at a sender that its message is delivered, and either leaves the link or `stays`."""

    message: Message
    stays: bool = False


@frozen(cache_hash=True)
class Drop:
    """The event at a sender that its message is lost."""

    message: Message


@frozen(cache_hash=True)
class Chosen:
    """An event with the result of each call of `choose` in its step."""

    event: Event
    choices: tuple[Any, ...]


@frozen(cache_hash=True)
class With:
    """An event that collects the states of shared objects on its way to the process that handles it.

    Each shared object appends its own state to `seen`.
    """

    event: Event
    seen: tuple[State, ...] = ()


@frozen(cache_hash=True)
class Offer:
    """Like `With`, but the process comes first, and the last shared object runs the step.

    `seen` starts with the state of the process. The action of a shared object that uses others has this form.
    For the rest, see `seatrial.objects.steps.reaction.Reactions.reordered`.
    """

    event: Event
    seen: tuple[State, ...] = ()


@frozen(cache_hash=True)
class Become:
    """The event that writes back new states. Each receiver takes the first and passes on the rest."""

    states: tuple[State, ...]


def without_choices(event: Event) -> Event:
    """Return the event inside a `Chosen`, and any other unchanged."""
    return event.event if type(event) is Chosen else event


def call_of(event: Event) -> Call:
    """Return the method name and arguments that an event calls. A crash or a stop gives ``restart``."""
    event = without_choices(event)
    payload: Any = event.message.payload if isinstance(event, Receive) else event
    return payload if isinstance(payload, Call) else Call("restart")
