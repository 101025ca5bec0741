"""Record the messages in flight for the properties that read them, if the system has `anonymous_messages`.

Recording them at each sender would put the sender back into the state, so a pseudo-process, the mailbox,
keeps the record instead. It takes part in every action last, and is passed the messages that the step sent.
"""

from abc import ABC
from collections.abc import Callable, Sequence
from typing import Any

from attrs import frozen

from seatrial.core.network import Messages
from seatrial.core.process import (
    UNDECIDED,
    Event,
    Local,
    Outcome,
    ProcessId,
    Query,
    React,
    batches_of,
    with_batches,
)
from seatrial.objects.steps.events import Dequeue, Drop
from seatrial.objects.steps.links import Links, dequeue, enqueue
from seatrial.objects.system import State, with_links


@frozen(cache_hash=True)
class Mailbox:
    """The state of the pseudo-process that records all messages in flight when they have no sender."""

    links_: Links = ()

    def __str__(self) -> str:
        return "the messages in flight"


class StateOrMailbox(ABC):  # noqa: B024  # it only groups classes
    """A virtual base class of `State` and `Mailbox`, for properties that need both.

    The engines select the local states that they pass to a property with `isinstance`.
    """


StateOrMailbox.register(State)
StateOrMailbox.register(Mailbox)


@frozen(cache_hash=True)
class Post:
    """Wraps the `event` for an action's next participant, to carry the step's messages to the `Mailbox`."""

    event: Event
    sends: Messages


def with_mailbox(react: React, *, merges: bool) -> React:
    """Wrap a transition function so that the `Mailbox` pseudo-process records every step's messages."""
    react_all = batches_of(react)
    assert react_all is not None

    def extended(process: ProcessId, local: Local, event: Event) -> Outcome | None:
        sends: Messages = ()
        if type(event) is Post:
            event, sends = event.event, event.sends
        if type(local) is not Mailbox:
            outcome: Outcome | None = _posting(react(process, local, event), sends)
            return outcome
        if isinstance(event, Dequeue | Drop):
            removal = event if isinstance(event, Dequeue) else Dequeue(event.message)
            links = dequeue(local.links_, removal, ordered=False)
            return None if links is None else Outcome(Mailbox(links))
        return Outcome(
            Mailbox(enqueue(local.links_, sends, ordered=False, merges=merges)) if sends else local
        )

    def extended_all(queries: Sequence[Query]) -> list[Any]:
        plain = [
            (name, local, event.event if type(event) is Post else event) for name, local, event in queries
        ]
        sends = [event.sends if type(event) is Post else () for _, _, event in queries]
        return [*map(_posting, react_all(plain), sends)]

    return with_batches(extended, extended_all)


def _posting(outcome: Any, sends: Messages) -> Any:
    """Return a copy of an outcome that also forwards messages to the action's next participant, in a `Post`.

    The messages are `sends` or, if that is empty, the outcome's own. Without any, or for a disabled or
    undecided step, the outcome is returned unchanged.
    """
    if outcome is None or outcome is UNDECIDED or not (sends := sends or outcome.sends):
        return outcome
    return Outcome(outcome.local, outcome.sends, Post(outcome.passes, sends))


def reading_mailbox(function: Callable[..., Any]) -> Callable[..., Any]:
    """Wrap a property's check so that it accepts tuples of local states that end with a `Mailbox`.

    The wrapper removes the mailbox, and passes its messages on as if the first process had sent them all.
    """

    def merged(states: Sequence[Any]) -> tuple[State, ...]:
        if not states or type(states[-1]) is not Mailbox:
            return tuple(states)
        return (*[with_links(first, states[-1].links_) for first in states[:-1][:1]], *states[1:-1])

    return lambda *sides: function(*map(merged, sides))
