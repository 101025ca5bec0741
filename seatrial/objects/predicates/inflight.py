"""Present the messages in flight to a property."""

from collections.abc import Iterable
from functools import partial
from operator import is_
from typing import Any, ClassVar, Self

from attrs import frozen

from seatrial.core.errors import ModelError, WrongUsage
from seatrial.core.process import ANONYMOUS, Message
from seatrial.objects.message import InFlight
from seatrial.objects.state.scope import per_check
from seatrial.objects.state.sealed import SealedFields
from seatrial.objects.state.snapshot import ATOMS, Freezer, Thawer
from seatrial.objects.steps.links import in_flight
from seatrial.objects.system import State, System


@frozen(cache_hash=True)
class MessageList:
    """Some messages in flight, with the attributes of a `State`, so that they can be part of a memo's key."""

    names_: ClassVar = ("messages",)
    has_aliases_: ClassVar = False

    messages: tuple[Message, ...]


def messages_of(states: Iterable[State]) -> MessageList:
    """Return the messages in flight that were sent by the processes with these states."""
    messages: list[Message] = []
    for state in states:
        if not state.system_.records_messages:
            raise WrongUsage(
                "a trace with numbered messages cannot be used with a property of both "
                "messages and processes; remove the property, or check the model again"
            )
        if state.links_:
            messages += in_flight(ANONYMOUS if state.system_.mailbox else state.place_, state.links_)
    return MessageList(tuple(messages))


class _ProcessName(str):
    """A process inside a message: its name, which also passes ``isinstance`` for the process's class."""

    __slots__ = ("__dict__", "class_", "name_")
    class_: type
    name_: str

    def __getattribute__(self, name: str) -> Any:
        if name == "__dict__":  # a string has none, and this one only stops code that bypasses attributes
            raise AttributeError(name)
        return super().__getattribute__("class_" if name == "__class__" else name)

    def __getattr__(self, name: str) -> Any:
        if name.startswith("__"):
            raise AttributeError(name)
        raise ModelError(
            f"it reads {self}.{name}, but InFlight has only the names of processes; take the process as a "
            "parameter too"
        )

    def __deepcopy__(self, _: object = None) -> Self:
        return self

    __copy__ = __deepcopy__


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


def view_of(message: Message, system: System) -> InFlight:
    """Return a message as a new `InFlight` for a property, with processes represented by their names."""
    template = _template(message, system)
    if template is None:
        return _thaw(message, system)
    source = ANONYMOUS if type(template) is _Anonymous else template.source
    return type(template)(template.method, {**template.arguments}, source, template.destination)


def are_intact(views: Iterable[InFlight], messages: Iterable[Message], system: System) -> bool:
    """Return whether the `InFlight` copies of some messages still have their original arguments."""
    for view, message in zip(views, messages, strict=True):
        if template := _template(message, system):
            arguments = view.arguments
            if arguments.keys() != template.arguments.keys() or not all(
                map(is_, arguments.values(), template.arguments.values())
            ):
                return False
        elif Freezer().freeze(view.arguments) != Freezer().freeze(_thaw(message, system).arguments):
            return False
    return True


@per_check
def _template(message: Message, system: System) -> InFlight | None:
    """Return a cached `InFlight` for a message whose arguments are all immutable, and otherwise None."""
    call: Any = message.payload
    return _thaw(message, system) if all(type(value) in ATOMS for _, value in call.arguments) else None


@per_check
def _named(system: System, name: str) -> str:
    process = _ProcessName(name)
    process.name_ = str(name)
    process.class_ = system.classes[name]
    hidden = {*system.field_order[name], *dir(process.class_)}.difference(dir(_ProcessName))
    process.__dict__ = SealedFields(dict.fromkeys(hidden), process.__getattr__)
    return process


def _thaw(message: Message, system: System) -> InFlight:
    named = partial(_named, system)
    call: Any = message.payload
    thawer = Thawer(named)
    arguments = {name: thawer.thaw(value) for name, value in call.arguments}
    if message.source == ANONYMOUS:
        return _Anonymous(call.method, arguments, ANONYMOUS, named(message.destination))
    return InFlight(call.method, arguments, named(message.source), named(message.destination))
