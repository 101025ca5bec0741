"""Record anonymous messages for the properties that read them.

A sender's `links_` would put the sender back into the state, so a pseudo-process keeps the record instead.
It has the last part of every step, and the other parts pass the step's messages on to it.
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
    """The local state of the pseudo-process: all messages in flight."""

    links_: Links = ()

    def __str__(self) -> str:
        return "the messages in flight"


class StateOrMailbox(ABC):  # noqa: B024  # it only groups classes
    """The local states that a property of messages takes: engines select by class."""


StateOrMailbox.register(State)
StateOrMailbox.register(Mailbox)


@frozen(cache_hash=True)
class Post:
    """A passed `event`, with the messages that an earlier part of the step sent."""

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
    """Return an outcome that passes messages on to the mailbox: `sends` if there are any, else its own."""
    if outcome is None or outcome is UNDECIDED or not (sends := sends or outcome.sends):
        return outcome
    return Outcome(outcome.local, outcome.sends, Post(outcome.passes, sends))


def reading_mailbox(function: Callable[..., Any]) -> Callable[..., Any]:
    """Wrap a property's check so that it accepts tuples of local states that end with the mailbox.

    The mailbox is removed, and its messages become the links of the first process.
    """

    def merged(states: Sequence[Any]) -> tuple[State, ...]:
        if not states or type(states[-1]) is not Mailbox:
            return tuple(states)
        return (*[with_links(first, states[-1].links_) for first in states[:-1][:1]], *states[1:-1])

    return lambda *sides: function(*map(merged, sides))
