"""The types of a process's transition function::

    react(process, local, event) -> Outcome(local, sends) | None

None means that the event is disabled in that local state. `react` must be pure and all values immutable,
because the engines memoize it.
"""

from collections.abc import Callable, Hashable, Iterable, Sequence
from enum import Enum
from functools import partial
from typing import Any, TypeAlias, TypeVar

from attrs import define, frozen

from seatrial.core.encoding import arguments_of
from seatrial.support.text import say

# Any immutable, hashable value. Typed as Any because each model has its own classes.
Local: TypeAlias = Any
Event: TypeAlias = Any


Record = TypeVar("Record")


def replace(record: Record, /, **changes: Any) -> Record:
    """Like `attrs.evolve`, but return the record itself if no field changes.

    That is the common case in a model, and it preserves the cached hash and comparison by identity.
    """
    for name, value in changes.items():
        if getattr(record, name, changes) is not value:  # `changes` is a sentinel for an unknown field
            break
    else:
        return record
    cls = type(record)
    for argument, name in arguments_of(cls):
        if argument not in changes:
            changes[argument] = getattr(record, name)
    return cls(**changes)


class TextEnum(Enum):
    """An enumeration in a model's state, whose members print as their values."""

    # Faster than Enum.__hash__, which is implemented in Python.
    __hash__ = object.__hash__

    def __str__(self) -> str:
        return str(self.value)


class ArgumentEnum(TextEnum):
    """An enumeration that rules get as an argument. A member equals its text.

    Otherwise ``role == "leader"`` would always be false, and a mutant with that condition would pass.
    Deriving from str instead would change how the members are encoded, and with that the trace ids.
    """

    def __eq__(self, other: object) -> bool:
        return self is other or (isinstance(other, str) and self._value_ == other)

    def __hash__(self) -> int:
        return hash(self._value_)


class ProcessId(str):
    """The name of a process. A subclass of str, so that symmetry reduction can find ids inside values.

    Example:
        >>> ProcessId("n1") == "n1"
        True
    """

    __slots__ = ()


ANONYMOUS = ProcessId("?")
"""The source of a message whose sender is not part of the state."""


@frozen(cache_hash=True)
class Message:
    """A message in flight.

    Args:
        source: The sender.
        destination: The receiver.
        payload: Any immutable, hashable value.

    Example:
        >>> print(Message(ProcessId("a"), ProcessId("b"), "ping"))
        ping from a to b
    """

    source: ProcessId
    destination: ProcessId
    payload: Hashable

    def __str__(self) -> str:
        if self.source == ANONYMOUS:
            return say("{} to {}", self.payload, self.destination)
        return say("{} from {} to {}", self.payload, self.source, self.destination)


@frozen(cache_hash=True)
class Receive:
    """The event that `message` arrives at its destination.

    Example:
        >>> from seatrial.core.system import Action
        >>> def deliver(message):
        ...     return Action("deliver", ((message.destination, Receive(message)),), message)
        >>> deliver(Message("a", "b", "ping")).parts[0][1].message.payload
        'ping'
    """

    message: Message


@frozen(cache_hash=True)
class Passed:
    """A placeholder event in a joint action, replaced by ``Outcome.passes`` of the preceding part.

    Example:
        >>> from seatrial.core.system import Action
        >>> read = Action("read", ((ProcessId("store"), "get"), (ProcessId("client"), Passed())))
    """


@define(unsafe_hash=True)  # never changed, but a frozen instance takes three times as long to create
class Outcome:
    """The result of ``react`` for an enabled event.

    Args:
        local: The next local state.
        sends: The messages sent, in order.
        passes: In a joint action, the event for the next part if that is `Passed`. This lets one step depend
            on the states of several processes.

    Example:
        >>> outcome = Outcome("waiting", sends=(Message("client", "lock", "acquire"),))
    """

    local: Local
    sends: tuple[Message, ...] = ()
    passes: Event = None


React: TypeAlias = Callable[[ProcessId, Local, Event], Outcome | None]

Query: TypeAlias = tuple[ProcessId, Local, Event]
"""The arguments of ``react``."""

ReactAll: TypeAlias = Callable[[Sequence[Query]], list[Any]]
"""Returns for each query what ``react`` would, or `UNDECIDED`. It never returns an invalid outcome."""

UNDECIDED: Any = object()


def with_batches(react: React, react_all: ReactAll | None) -> React:
    """Return `react` with `react_all` attached, a faster function that answers many queries in one call.

    `batches_of` retrieves it. A function that wraps the result does not inherit it.
    """
    if react_all is not None:
        react = partial(react)
        vars(react)["react_all"] = react_all
    return react


def batches_of(react: React) -> ReactAll | None:
    """Return the function that was given to `with_batches`, if any."""
    return vars(react).get("react_all") if type(react) is partial else None


@frozen
class Bound:
    """A limit on local states that keeps a search finite.

    A step that exceeds a bound is pruned. It still counts as enabled, so it is not mistaken for a deadlock.

    Args:
        name: The name in reports.
        limit: The largest allowed value.
        of: The class of the local states to measure.
        measure: Maps a local state to an integer.

    Example:
        >>> Bound("log-length", 2, tuple, len).is_exceeded(("a", "b", "c"))
        True
    """

    name: str
    limit: int
    of: type
    measure: Callable[[Local], int]

    def measured(self, local: Local) -> int:
        """Return the measure of a local state, or 0 if it is not an instance of `of`."""
        return self.measure(local) if isinstance(local, self.of) else 0

    def is_exceeded(self, local: Local) -> bool:
        """Return whether a local state exceeds the limit."""
        return isinstance(local, self.of) and self.measure(local) > self.limit


def exceeded(bounds: Iterable[Bound], local: Local) -> tuple[str, ...]:
    """Return the names of the bounds that a local state exceeds."""
    return tuple([bound.name for bound in bounds if isinstance(local, bound.of) and bound.is_exceeded(local)])
