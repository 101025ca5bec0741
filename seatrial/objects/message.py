"""Messages: to call a method of another process is to send it one."""

import dis
from collections.abc import Callable, Mapping
from functools import cache, partial
from inspect import Signature, unwrap
from itertools import pairwise
from types import FunctionType
from typing import Any, Never

from attrs import frozen

from seatrial.core.annotations import signature
from seatrial.core.encoding import words
from seatrial.core.errors import Mistake, expected
from seatrial.core.process import Message, ProcessId
from seatrial.objects.process import Shared, deeds_of, fields_of, messages_of
from seatrial.objects.snapshot import Freezer, Thawer
from seatrial.objects.values import Named


@frozen(cache_hash=True)
class Call:
    """What a message says: a method, and its arguments by name. On an ordered link it has a number."""

    method: str
    arguments: tuple[tuple[str, Any], ...] = ()
    number: int | None = None

    def __str__(self) -> str:
        return f"{self.method}({', '.join(words(value) for _, value in self.arguments)})"


signature_of: Callable[[FunctionType], Signature] = cache(signature)


def _only_messages(kind: type) -> Mapping[str, str]:
    """Return the methods of a class that only a message calls: each with its name and the class that has it.

    Of its other methods, it calls some itself, and some return a value, which no message does.
    """
    own = [one for base in kind.__mro__ for one in vars(base).values() if isinstance(one, FunctionType)]
    used = {
        two.argval
        for one in own
        for first, two in pairwise(dis.get_instructions(unwrap(one)))
        if "LOAD_FAST" in first.opname and first.argrepr.split()[-1] == "self"  # 3.13 fuses two loads
    }
    found = {}
    for name in messages_of(kind):
        steps = list(dis.get_instructions(getattr(kind, name)))
        returns = {one.argval for one, two in pairwise(steps) if two.opname == "RETURN_VALUE"}
        returns |= {one.argval for one in steps if one.opname == "RETURN_CONST"}
        if name not in used and returns <= {None}:
            owner = next(base for base in reversed(kind.__mro__) if name in vars(base))
            found[name] = f"{owner.__name__}.{name}"
    return found


only_messages: Callable[[type], Mapping[str, str]] = cache(_only_messages)


class Sent:
    """What a message returns: nothing that could be used."""

    def __init__(self, what: str) -> None:
        self._what = what

    def _refuse(self, *_: object) -> Never:
        raise Mistake(
            f"{self._what} is a message and brings no answer (expected one to be sent back as a message)"
        )

    __bool__ = __iter__ = __len__ = __getitem__ = __add__ = __hash__ = _refuse
    __eq__ = __ne__ = __lt__ = __gt__ = __le__ = __ge__ = _refuse

    def __getattr__(self, _: str) -> Never:
        self._refuse()


class Peer(Named):
    """Another process, as one knows it: to call a method of it is to send it a message.

    `outbox_` takes what is sent, with the name of who gets it; where it is None, nobody may send.
    """

    __slots__ = ("kind_", "outbox_")

    kind_: type
    outbox_: list[tuple[ProcessId, Call]] | None

    def __init__(self, name: str, kind: type, outbox: list[tuple[ProcessId, Call]] | None) -> None:
        for slot, value in {"name_": name, "kind_": kind, "outbox_": outbox}.items():
            object.__setattr__(self, slot, value)

    def __setattr__(self, name: str, value: object) -> None:
        raise Mistake(
            f"{self}.{name} is set by another process (expected a message that makes {self} set it)"
        )

    def __getattr__(self, name: str) -> Any:
        if name.startswith("__"):
            raise AttributeError(name)
        if issubclass(self.kind_, Shared):
            raise Mistake(
                f"{self} is shared, and known from a message (expected {self} in a field from the start)"
            )
        if name.startswith("_"):
            raise Mistake(f"{name} is sent to {self}, and is private (expected a name without an underscore)")
        if name in fields_of(self.kind_) and self.outbox_ is None:
            raise Mistake(f"it reads {self}.{name} (expected {self} as an argument of the property)")
        method = getattr(self.kind_, name, None)
        if isinstance(method, FunctionType) and name not in deeds_of(self.kind_):
            return partial(self._send, name, method)
        if name in fields_of(self.kind_):
            raise Mistake(
                f"{self}.{name} is read by another process (expected {self} to tell it in a message)"
            )
        if isinstance(method, FunctionType):
            raise Mistake(f"{name} is sent to {self}, which does that of its own accord (expected a message)")
        known = expected(name, messages_of(self.kind_))
        raise Mistake(f"{name} is sent to {self}, which takes no such message ({known})")

    def _send(self, name: str, method: FunctionType, *given: Any, **named: Any) -> Sent:
        if self.outbox_ is None:
            raise Mistake(f"{name} is sent to {self} by a property (expected one that only looks)")
        try:
            _, *arguments = signature_of(method).bind(self, *given, **named).arguments.items()
        except TypeError as error:
            taken = ", ".join(list(signature_of(method).parameters)[1:])
            raise Mistake(
                f"{name} is sent to {self} with wrong arguments: {error} (expected {name}({taken}))"
            ) from None
        freezer, what = Freezer(), f"what {name} says to {self}"
        said = tuple([(argument, freezer.freeze(value, what)) for argument, value in arguments])
        self.outbox_.append((ProcessId(self.name_), Call(name, said)))
        return Sent(f"{name} to {self}")


@frozen
class InFlight:
    """A message in flight, for properties: its method, its arguments by name, and the names of both ends."""

    method: str
    arguments: Mapping[str, Any]
    source: str
    destination: str

    @classmethod
    def of(cls, message: Message) -> "InFlight":
        """Return a message as a property sees it; processes are in it by their names."""
        call: Any = message.payload
        thawer = Thawer(str)
        said = {name: thawer.thaw(value) for name, value in call.arguments}
        return cls(call.method, said, str(message.source), str(message.destination))
