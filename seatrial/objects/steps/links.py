"""Each sender's queues of messages in flight, which its state keeps in `links_`.

The engines' network is unordered, and properties of processes cannot see it. So if delivery is FIFO, or a
property reads the messages in flight, each sender records its own. That adds no states beyond the order
itself.
"""

from collections import Counter
from functools import lru_cache
from typing import Any

from seatrial.core.network import Messages, order_of
from seatrial.core.process import Message, ProcessId
from seatrial.objects.state.scope import per_check
from seatrial.objects.steps.events import Dequeue

Links = Any
"""One sender's messages in flight: a frozenset of (destination, queue), or () if there is no message.

With FIFO delivery, a queue is a tuple of payloads. Otherwise it is a frozenset of (payload, number of
copies).
"""

_CACHE_SIZE = 1 << 14


def _queues(links: Links) -> dict[ProcessId, list[Any]]:
    return {
        destination: [*queue] if type(queue) is tuple else [*Counter(dict(queue)).elements()]
        for destination, queue in links
    }


def _links(queues: dict[ProcessId, list[Any]], *, ordered: bool) -> Links:
    return (
        frozenset(
            (destination, tuple(queue) if ordered else frozenset(Counter(queue).items()))
            for destination, queue in queues.items()
            if queue
        )
        or ()
    )


@lru_cache(_CACHE_SIZE)
def enqueue(links: Links, sends: Messages, *, ordered: bool, merges: bool) -> Links:
    """Return a sender's queues of messages in flight with `sends` appended.

    With `merges`, a message is skipped if an equal one is already in its queue.
    """
    queues = _queues(links)
    for message in sends:
        queue = queues.setdefault(message.destination, [])
        if not merges or message.payload not in queue:
            queue.append(message.payload)
    return _links(queues, ordered=ordered)


@lru_cache(_CACHE_SIZE)
def dequeue(links: Links, event: Dequeue, *, ordered: bool) -> Links | None:
    """Return a sender's queues of messages in flight after one message is delivered.

    The result is None if the message is not in flight or, with `ordered`, is not the first in its queue.
    """
    queues = _queues(links)
    queue, payload = queues.get(event.message.destination, []), event.message.payload
    if payload not in (queue[:1] if ordered else queue):
        return None
    queue.remove(payload)
    return links if event.stays else _links(queues, ordered=ordered)


def drop(links: Links, message: Message, *, ordered: bool) -> dict[int, Links]:
    """Return a sender's queues after one copy of a message is lost, by that copy's position in its queue.

    Positions count from 1. Of those that give equal queues, only the first is included.
    """
    queues, results = _queues(links), dict[Links, int]()
    queue = queues.get(message.destination, [])
    for index, payload in enumerate(queue):
        if payload == message.payload:
            rest = queues | {message.destination: queue[:index] + queue[index + 1 :]}
            results.setdefault(_links(rest, ordered=ordered), index + 1)
    return {position: result for result, position in results.items()}


def longest_queue(links: Links) -> int:
    """Return the length of the longest of a sender's FIFO queues of messages in flight."""
    return max([len(queue) for _, queue in links], default=0)


@per_check
def in_flight(source: ProcessId, links: Links) -> Messages:
    """Return the messages in a sender's queues, sorted by destination, and in a FIFO queue oldest first."""
    messages = []
    for destination, queue in sorted(links, key=lambda link: link[0]):
        calls = queue if type(queue) is tuple else sorted(Counter(dict(queue)).elements(), key=order_of)
        messages += [Message(source, destination, call) for call in calls]
    return tuple(messages)
