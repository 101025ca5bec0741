"""Ordered links. The network is unordered, so the order is kept in the `links_` of local states.

Messages normally carry sequence numbers. Numbered messages would never merge, so with `merge_messages` the
sender keeps a queue of the messages in flight on each link instead.
"""

from collections.abc import Iterable
from typing import Any

from attrs import evolve, frozen

from seatrial.core.process import Message, ProcessId
from seatrial.objects.message import Call

Outbox = Iterable[tuple[ProcessId, Call]]


@frozen(cache_hash=True)
class Dequeue:
    """The event at a sender that the first message of a link leaves it, or `stays` as a duplicate."""

    message: Message
    stays: bool = False


def _advance(links: Any, direction: str, other: ProcessId, modulus: int) -> tuple[int, Any]:
    """Return the next sequence number of a link, and the counters after it is used."""
    counters = {(way, name): number for way, name, number in links}
    current = counters.get((direction, other), 0)
    counters[direction, other] = (current + 1) % modulus
    return current, tuple(sorted((*link, number) for link, number in counters.items() if number))


def number_messages(links: Any, outbox: Outbox, modulus: int) -> tuple[Any, Outbox]:
    """Return the sender's new counters, and its messages with their sequence numbers."""
    numbered = []
    for destination, call in outbox:
        number, links = _advance(links, "to", destination, modulus)
        numbered.append((destination, evolve(call, number=number)))
    return links, numbered


def accept(links: Any, message: Message, modulus: int) -> Any:
    """Return the receiver's counters after a message, or None if it is not the next on its link."""
    number, links = _advance(links, "from", message.source, modulus)
    return links if isinstance(message.payload, Call) and message.payload.number == number else None


def enqueue(links: Any, outbox: Outbox) -> Any:
    """Return the sender's queues with the messages that are not in flight already."""
    queues = dict(links)
    for destination, call in outbox:
        queue = queues.get(destination, ())
        if call not in queue:
            queues[destination] = (*queue, call)
    return frozenset(queues.items()) or ()


def dequeue(links: Any, event: Dequeue) -> Any:
    """Return the sender's queues after an event, or None if its message is not the first on the link."""
    queues = dict(links)
    queue = queues.pop(event.message.destination, ())
    if queue[:1] != (event.message.payload,):
        return None
    if queue[1:]:
        queues[event.message.destination] = queue[1:]
    return links if event.stays else frozenset(queues.items()) or ()
