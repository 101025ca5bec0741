"""The events of a system of objects. Their class and field names are hashed into trace ids."""

from typing import Any

from attrs import frozen

from seatrial.core.process import Event, Message, Receive
from seatrial.objects.message import Call
from seatrial.objects.system import State


@frozen(cache_hash=True)
class Do(Call):
    """The event that a process calls one of its action methods.

    For a thread, `at` is the label of the ``yield`` at which it must be paused.
    """

    at: str | None = None


@frozen(cache_hash=True)
class Crash:
    """The event that a process crashes and restarts with its durable fields."""


@frozen(cache_hash=True)
class Stop:
    """The event that a process stops permanently."""


@frozen(cache_hash=True)
class ReceiveOnce(Receive):
    """The event that a message is delivered while a duplicate stays in flight, in the same queue position."""


@frozen(cache_hash=True)
class Dequeue:
    """The event that removes a delivered message from its sender's record of messages in flight.

    With `stays`, the message is duplicated, so it is only checked to be the next in its queue.
    """

    message: Message
    stays: bool = False


@frozen(cache_hash=True)
class Drop:
    """The event that removes a lost message from its sender's record of messages in flight."""

    message: Message


@frozen(cache_hash=True)
class Chosen:
    """Wraps an event, and fixes the result of each call of `choose` in the step that handles it."""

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
    """Wraps an event, and collects the state of a process and then those of its shared objects in `seen`.

    The last shared object then runs the step. This is `With` in the opposite order. It serves the actions of
    a shared object that uses others, and `seatrial.objects.steps.reaction.Reactions.reordered`.
    """

    event: Event
    seen: tuple[State, ...] = ()


@frozen(cache_hash=True)
class Become:
    """The event that hands out the new states after a step that involves shared objects.

    Each participant adopts the first of `states`, and forwards the rest to the next.
    """

    states: tuple[State, ...]


def without_choices(event: Event) -> Event:
    """Return the event that a `Chosen` wraps. Any other event is returned unchanged."""
    return event.event if type(event) is Chosen else event


def call_of(event: Event) -> Call:
    """Return the method name and arguments that an event calls. A crash or a stop gives ``restart``."""
    event = without_choices(event)
    payload: Any = event.message.payload if isinstance(event, Receive) else event
    return payload if isinstance(payload, Call) else Call("restart")
