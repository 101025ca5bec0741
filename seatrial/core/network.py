"""The network: a set or multiset of messages in flight.

Messages are kept in a canonical order, so that states with the same messages are equal.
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
    """An asynchronous network, which may deliver messages in any order, or never.

    Args:
        bag: Keep a multiset. By default, sending a message that is already in flight has no effect.
        capacity: The maximum number of messages in flight, including copies. None is unlimited.
        copies: The maximum number of copies of one message. None is unlimited.

    Raises:
        ValueError: If `capacity` is negative or `copies` is less than 1.

    Example:
        >>> network, ping = Network(bag=True, copies=1), Message("a", "b", "ping")
        >>> network.exceeded(network.after((ping,), removed=None, sent=(ping,)))
        ('copies',)
    """

    bag: bool = False
    capacity: int | None = field(default=None, validator=optional(ge(0)))
    copies: int | None = field(default=None, validator=optional(ge(1)))

    def after(self, messages: Messages, removed: Message | None, sent: Messages) -> Messages:
        """Return `messages` with one copy of `removed` taken out and `sent` added."""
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
        """Return the names of the bounds that `messages` exceed: ``in-flight``, ``copies``."""
        names = []
        if self.capacity is not None and len(messages) > self.capacity:
            names.append("in-flight")
        if self.bag and self.copies is not None:
            max_copies = max((messages.count(message) for message in set(messages)), default=0)
            if max_copies > self.copies:
                names.append("copies")
        return tuple(names)


@cache
def order_of(value: Hashable) -> tuple[Any, ...]:
    """Return a sort key for frozen values, the same on every machine.

    Values are ordered by class name, and then field by field.
    """
    if value is None:
        return ("",)
    cls = type(value)
    names = fields_of(cls)
    if names is not None:
        return (cls.__name__, cls.__module__, *(order_of(getattr(value, name)) for name in names))
    if isinstance(value, tuple):
        return ("tuple", *map(order_of, value))
    if isinstance(value, frozenset):
        return ("set", *sorted(map(order_of, value)))
    if isinstance(value, bool | int):
        return ("int", int(value))
    # Unequal values can have the same text, such as an enum member and a string.
    tie_breaker = () if isinstance(value, str) else (cls.__qualname__, str(getattr(value, "name", "")))
    return ("str", str(value), *tie_breaker)
