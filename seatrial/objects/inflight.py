"""Present a message in flight to a property."""

from collections.abc import Mapping
from typing import Any, Self

from seatrial.core.errors import ModelError
from seatrial.core.process import Message
from seatrial.objects.message import InFlight
from seatrial.objects.snapshot import Thawer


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
            f"it reads {self}.{name}, but InFlight has only the names of processes; send the value"
        )

    def __deepcopy__(self, _: object) -> Self:
        return self


def view_of(message: Message, processes: Mapping[str, object]) -> InFlight:
    """Return a fresh copy of a message, in which processes appear by name."""

    def named(name: str) -> str:
        process = _ProcessName(name)
        process.name_, process.class_ = str(name), type(processes[name])
        return process

    call: Any = message.payload
    thawer = Thawer(named)
    arguments = {name: thawer.thaw(value) for name, value in call.arguments}
    return InFlight(call.method, arguments, named(message.source), named(message.destination))
