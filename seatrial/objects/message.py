"""Messages, and the references to other processes through which they are sent."""

import sys
from collections.abc import Callable, Iterator, Mapping
from functools import partial
from inspect import BoundArguments, Parameter, Signature, unwrap
from itertools import islice
from traceback import walk_stack
from types import FunctionType, MethodType
from typing import Any, Final, Never

from attrs import frozen

from seatrial.core.encoding import format_value
from seatrial.core.errors import ModelError
from seatrial.objects.declarations.field_types import has_qualifier
from seatrial.objects.declarations.fields import class_attribute, fields_of, scope_of
from seatrial.objects.declarations.marks import action_methods
from seatrial.objects.declarations.usage import usage_of
from seatrial.objects.inspection.instructions import results_of
from seatrial.objects.process import (
    REFERENCE,
    STEP,
    Participant,
    Shared,
    Unreadable,
    handler_names,
    is_method,
    name_of,
    set_role,
)
from seatrial.objects.runtime.attempt import running_attempt
from seatrial.objects.state.scope import per_check
from seatrial.objects.state.sealed import SealedFields
from seatrial.objects.state.snapshot import Freezer
from seatrial.objects.state.values import set_fields
from seatrial.support.annotations import signature


@frozen(cache_hash=True)
class Call:
    """The payload of a message: the name of a method, and the snapshots of its arguments by name.

    `number` is a sequence number, which only the ordered links of traces from release 0.1 use.
    """

    method: str
    arguments: tuple[tuple[str, Any], ...] = ()
    number: int | None = None

    def __str__(self) -> str:
        return f"{self.method}({', '.join(format_value(value) for _, value in self.arguments)})"


POSITIONAL = (Parameter.POSITIONAL_ONLY, Parameter.POSITIONAL_OR_KEYWORD)

UNBOUND = ("*", "**")
"""The keys for a message's ``*args`` and ``**kwargs`` if they do not fit a decorated handler's signature."""


class Handler:
    """Turns calls of one method of a process class into messages, and a message's arguments back into a call.

    ``send(process, *args, **kwargs)`` adds the message to the running step's outbox.
    """

    def __init__(self, cls: type, name: str) -> None:
        self._name = name
        method = class_attribute(cls, name)
        self._is_decorated = not isinstance(method, FunctionType) or hasattr(method, "__wrapped__")
        parameters = list(signature(method).parameters.values()) if callable(method) else []
        if parameters and parameters[0].kind in POSITIONAL:
            del parameters[0]
        self.signature = Signature(parameters)
        self._positional = tuple(parameter.name for parameter in parameters if parameter.kind in POSITIONAL)
        self._arity = len(parameters) if len(parameters) == len(self._positional) else None

        def send(process: Participant, /, *args: Any, **kwargs: Any) -> Sent:
            return self._send(name_of(process), args, kwargs)

        send.__name__ = name  # a bound method is copied by this name
        self.send = send

    def _send(self, destination: str, args: tuple[Any, ...], kwargs: dict[str, Any]) -> "Sent":
        if STEP.outbox is None:
            raise ModelError(
                f"{self._name} is sent to {destination} outside a step; a property may only read, and takes "
                "the processes that it reads as parameters"
            )
        freezer, where = Freezer(message=True), f"an argument of {destination}.{self._name}()"
        arguments = [(name, freezer.freeze(value, where)) for name, value in self._bind(args, kwargs)]
        STEP.outbox.append((destination, Call(self._name, tuple(arguments))))
        return Sent(f"{self._name} to {destination}")

    def _bind(self, args: tuple[Any, ...], kwargs: dict[str, Any]) -> Any:
        if not kwargs and len(args) == self._arity:
            return zip(self._positional, args, strict=True)
        try:
            return self.signature.bind(*args, **kwargs).arguments.items()
        except TypeError as error:
            if self._is_decorated:
                return zip(UNBOUND, (args, kwargs), strict=True)
            raise TypeError(f"{self._name}({', '.join(self.signature.parameters)}): {error}") from None

    def unbind(self, arguments: Any) -> tuple[Any, Mapping[str, Any]]:
        """Return the positional and keyword arguments for the named arguments of a message."""
        names = tuple(arguments)
        if names == self._positional:
            return arguments.values(), {}
        if names == UNBOUND:
            return arguments["*"], arguments["**"]
        bound = BoundArguments(self.signature, arguments)
        return bound.args, bound.kwargs


handler_of: Callable[[type, str], Handler] = per_check(Handler)


def remote_only_handlers(cls: type) -> Iterator[str]:
    """Yield the `handler_label` of each method of a class that only a message can call.

    These are the public methods that return nothing, and that the class does not call itself.
    """
    for name in handler_names(cls):
        method = unwrap(class_attribute(cls, name))
        if name == "restart" or name in usage_of(cls).read_from_self or not isinstance(method, FunctionType):
            continue
        if all(op.value is None for op in results_of(method.__code__)):
            yield handler_label(cls, name)


@per_check
def handler_label(cls: type, name: str) -> str:
    """Return ``Class.name`` for a handler, with the class that introduced it, so that overrides share it."""
    owner = next((base for base in reversed(cls.__mro__) if name in vars(base)), cls)
    return f"{owner.__name__}.{name}"


class Sent:
    """The result of sending a message. It can be discarded or returned; any other use is refused."""

    def __init__(self, description: str) -> None:
        self._description = description

    def _refuse(self, *_: object) -> Never:
        raise ModelError(f"{self._description} is a message and has no result; send the reply as a message")

    __dict__ = property(_refuse)  # so that no snapshot is taken
    __bool__ = __iter__ = __len__ = __getitem__ = __hash__ = __call__ = __index__ = __neg__ = _refuse
    __eq__ = __ne__ = __lt__ = __gt__ = __le__ = __ge__ = __reduce_ex__ = __getattr__ = __str__ = _refuse
    __add__ = __sub__ = __mul__ = __truediv__ = __floordiv__ = __mod__ = __and__ = __or__ = _refuse
    __radd__ = __rsub__ = __rmul__ = __rtruediv__ = __rfloordiv__ = __rmod__ = __rand__ = __ror__ = _refuse


COMPARISONS = frozenset({"__eq__", "__ne__", "__hash__", "__lt__", "__le__", "__gt__", "__ge__"})


def _is_comparing() -> bool:
    """Return whether the current attribute read comes from a comparison, hash or formatting method."""
    # Skip this function and its caller. The method may be a few calls further up, so try six frames.
    callers = islice(walk_stack(sys._getframe(2)), 6)  # noqa: SLF001  # a documented API
    return STEP.is_formatting or any(frame.f_code.co_name in COMPARISONS for frame, _ in callers)


class Reference:
    """Controls how others see a process: its methods send messages, and its fields are private.

    Args:
        process: The instance that was passed to `System`.
        fields: All its fields, with their initial values.
        constants: The immutable fields that no method assigns. Others may read those that are named in upper
            case or `Final`, and comparison methods may read all.
        handlers: The names of the methods that other processes can call.
    """

    def __init__(
        self, process: Participant, fields: dict[str, Any], constants: dict[str, Any], handlers: set[str]
    ) -> None:
        cls = type(process)
        self._process, self._name, self._handlers = process, name_of(process), handlers
        self._fields = {*fields, "is_stopped", "__dict__"}
        self.constants = constants
        self._public = {name for name in constants if name.isupper()} | {
            name
            for name, field in fields_of(cls).items()
            if has_qualifier(field.hint, scope_of(field.owner), Final)
        }
        self.read, self._changed = set[str](), set[str]()
        self._initial = vars(process)
        self._sealed = SealedFields(fields, self._check_raw_read)
        self.detached: Participant = object.__new__(cls)
        """A second instance for this process, on which calls send messages even during its own step."""
        object.__setattr__(self.detached, "name_", self._name)
        set_role(self.detached, REFERENCE, partial(self._get, self.detached), self._set)
        set_fields(self.detached, self._sealed)
        self.attach()

    def attach(self) -> None:
        """Make the process behave as others see it: method calls send messages, and fields are private."""
        set_fields(self._process, self._sealed)
        set_role(self._process, REFERENCE, self._get_original, self._set)

    def _check_raw_read(self, name: str) -> None:
        """Raise ModelError if a private field is read without attribute access, as through ``__dict__``.

        This applies only while a step or a property runs, and not to public constants. Other code may see the
        initial values.
        """
        if (attempt := running_attempt()) and not attempt.is_setup:
            self._get_field(name)

    def _get_original(self, name: str) -> Any:
        if name == "name_":
            return self._name
        if name == "__dict__" and STEP.outbox is None:
            self._check_raw_read(name)
            return self._initial
        return self._get(self._process, name)

    def _get(self, instance: Participant, name: str) -> Any:
        cls = type(self._process)
        if name in self._handlers and not STEP.is_formatting:
            return MethodType(handler_of(cls, name).send, instance)
        if name in self._fields:
            return self._get_field(name)
        if not name.startswith("__") and is_method(class_attribute(cls, name)) and not _is_comparing():
            self._refuse_shared()
            if name in action_methods(cls):
                problem = "is an action; call a method without @may, @will or @timeout"
            elif name.startswith("_"):
                problem = "is private; remove the leading underscore"
            else:
                problem = "is not a message handler; define one with another name"
            raise ModelError(f"{name} is sent to {self._name}, and {problem}")
        return object.__getattribute__(instance, name)

    def _get_field(self, name: str) -> Any:
        if name in self.constants and (name in self._public or _is_comparing()):
            self.read.add(name)
            self._check_constant(name)
            return self.constants[name]
        if STEP.is_formatting:
            raise Unreadable
        if STEP.outbox is None:
            raise ModelError(
                f"it reads {self._name}.{name}; make {self._name} a parameter or, in each_step, take it "
                "from a System parameter"
            )
        self._refuse_shared()
        remedy = "send the value in a message"
        if _is_comparing():
            remedy = "compare only fields that never change, or use @dataclass(eq=False)"
        raise ModelError(f"{self._name}.{name} is read by another process; {remedy}")

    def is_watched(self, name: str) -> bool:
        """Return whether a field is assumed to be constant, so that `note_change` must hear of a change."""
        return name in self.constants and (name not in self._changed or name in self.read)

    def note_change(self, name: str) -> None:
        """Record that a field that was assumed to be constant has changed, for example by `setattr`.

        Raises ModelError if another process has read it.
        """
        self._changed.add(name)
        self._check_constant(name)

    def _check_constant(self, name: str) -> None:
        if name in self.read and name in self._changed:
            raise ModelError(
                f"{self._name}.{name} changes and is read by another process; send it in a message"
            )

    def _set(self, name: str, _: object) -> Never:
        if STEP.outbox is None:
            raise ModelError(f"{self._name}.{name} is set outside a step; set it before creating the System")
        self._refuse_shared()
        raise ModelError(
            f"{self._name}.{name} is set by another process; send a message whose handler sets it"
        )

    def _refuse_shared(self) -> None:
        if isinstance(self._process, Shared):
            raise ModelError(
                f"{self._name} is shared, but not with this process; keep it in a field from the start"
            )


@frozen
class InFlight:
    """A message in flight. A property with a parameter of this type is checked for every message.

    Attributes:
        method: The name of the handler.
        arguments: The handler's arguments by name.
        source: The name of the sender. With `anonymous_messages`, reading it is refused.
        destination: The name of the receiver.

    Example:
        >>> def valid_token(message: InFlight):
        ...     return message.method != "grant" or message.arguments["token"] > 0
        >>> valid_token(InFlight("grant", {"token": 1}, "lock", "client1"))
        True
    """

    method: str
    arguments: Mapping[str, Any]
    source: str
    destination: str
