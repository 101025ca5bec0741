"""Present the messages in flight to a property."""

from collections.abc import Iterable, Mapping
from typing import Any, ClassVar, Self

from attrs import frozen

from seatrial.core.errors import ModelError, WrongUsage
from seatrial.core.process import ANONYMOUS, Message
from seatrial.objects.links import in_flight
from seatrial.objects.message import InFlight
from seatrial.objects.snapshot import Thawer
from seatrial.objects.system import State


@frozen(cache_hash=True)
class MessageList:
    """Some messages in flight. It has the form of a local state, so that properties are memoized by it."""

    names_: ClassVar = ("messages",)
    has_aliases_: ClassVar = False

    messages: tuple[Message, ...]


def messages_of(states: Iterable[State]) -> MessageList:
    """Return the messages that some processes have in flight."""
    messages: list[Message] = []
    for state in states:
        if not state.system_.records_messages:
            raise WrongUsage(
                "a trace with numbered messages cannot be used with a property of both "
                "messages and processes; remove the property, or check the model again"
            )
        messages += in_flight(ANONYMOUS if state.system_.mailbox else state.place_, state.links_)
    return MessageList(tuple(messages))


class _ProcessName(str):
    """A process inside a message: its name, which also passes ``isinstance`` for the process's class."""

    __slots__ = ("class_", "name_")
    class_: type
    name_: str

    def __getattribute__(self, name: str) -> Any:
        return super().__getattribute__("class_" if name == "__class__" else name)

    def __getattr__(self, name: str) -> Any:
        if name.startswith("__"):
            raise AttributeError(name)
        raise ModelError(
            f"it reads {self}.{name}, but InFlight has only the names of processes; take the process as a "
            "parameter too"
        )

    def __deepcopy__(self, _: object) -> Self:
        return self


class _Anonymous(InFlight):
    """A message in flight whose sender is not part of the state."""

    __slots__ = ()

    @property
    def source(self) -> str:
        raise ModelError(
            "it reads the source of a message, which anonymous_messages leaves out; remove that option, or "
            "pass the sender as an argument of the handler"
        )

    @source.setter
    def source(self, _: str) -> None: ...

    def __getstate__(self) -> dict[str, Any]:
        return {"method": self.method, "arguments": self.arguments, "destination": self.destination}

    def __eq__(self, other: object) -> bool:
        if type(other) is _Anonymous:
            return self.__getstate__() == other.__getstate__()
        return isinstance(other, InFlight) and self.source == other.source  # refused

    __hash__ = InFlight.__hash__

    def __repr__(self) -> str:
        return f"InFlight({', '.join(f'{name}={value!r}' for name, value in self.__getstate__().items())})"


def view_of(message: Message, processes: Mapping[str, object]) -> InFlight:
    """Return a fresh copy of a message, in which processes appear by name."""

    def named(name: str) -> str:
        process = _ProcessName(name)
        process.name_, process.class_ = str(name), type(processes[name])
        return process

    call: Any = message.payload
    thawer = Thawer(named)
    arguments = {name: thawer.thaw(value) for name, value in call.arguments}
    if message.source == ANONYMOUS:
        return _Anonymous(call.method, arguments, ANONYMOUS, named(message.destination))
    return InFlight(call.method, arguments, named(message.source), named(message.destination))
