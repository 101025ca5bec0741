"""The messages in flight, as a set or as a bag, with an optional capacity.

A message in flight may be delivered now, later or never, in any order. In a *set*, sending it again changes
nothing. In a *bag*, copies are counted, and a capacity or a bound on copies keeps a search finite. Messages
are sorted by `order_of`, so that worlds with the same messages are equal.
"""

from bisect import insort
from collections.abc import Hashable
from functools import cache
from typing import Any

from attrs import field, frozen
from attrs.validators import ge, optional

from seatrial.core.encoding import fields_of
from seatrial.core.process import Message

Messages = tuple[Message, ...]


@frozen
class Network:
    """How messages in flight are kept, and how many there may be (`None`: no limit).

    `capacity` counts all messages, copies included; `copies` counts those of one message.
    """

    bag: bool = False
    capacity: int | None = field(default=None, validator=optional(ge(0)))
    copies: int | None = field(default=None, validator=optional(ge(1)))

    def after(self, messages: Messages, removed: Message | None, sent: Messages) -> Messages:
        """Return the messages without one copy of `removed`, and with those sent."""
        if removed is None and not sent:
            return messages
        result = list(messages)
        if removed is not None:
            result.remove(removed)
        for message in sent:
            if self.bag or message not in result:
                insort(result, message, key=order_of)
        return tuple(result)

    def exceeded(self, messages: Messages) -> tuple[str, ...]:
        """Name the bounds that these messages are beyond: ``in-flight``, ``copies``."""
        beyond = []
        if self.capacity is not None and len(messages) > self.capacity:
            beyond.append("in-flight")
        if self.bag and self.copies is not None:
            most = max((messages.count(message) for message in set(messages)), default=0)
            if most > self.copies:
                beyond.append("copies")
        return tuple(beyond)


@cache
def order_of(value: Hashable) -> tuple[Any, ...]:
    """Return a sort key for frozen values, the same on every machine.

    Values of one class are ordered field by field; of several classes, by the name of the class.
    """
    if value is None:
        return ("",)
    kind = type(value)
    names = fields_of(kind)
    if names is not None:
        return (kind.__name__, kind.__module__, *(order_of(getattr(value, name)) for name in names))
    if isinstance(value, tuple):
        return ("tuple", *map(order_of, value))
    if isinstance(value, frozenset):
        return ("set", *sorted(map(order_of, value)))
    if isinstance(value, bool | int):
        return ("int", int(value))
    # Unequal values can have the same text, such as an enum member and a string.
    tie_breaker = () if isinstance(value, str) else (kind.__qualname__, str(getattr(value, "name", "")))
    return ("str", str(value), *tie_breaker)
