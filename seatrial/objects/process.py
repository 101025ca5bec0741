"""Processes as a user writes them: classes with fields; a method is a message, or what a process may do."""

import re
import sys
from collections.abc import Callable, Iterator, Mapping
from contextvars import ContextVar
from copy import deepcopy
from dataclasses import MISSING, Field, dataclass, field, fields
from functools import cache, partial
from types import FunctionType, SimpleNamespace
from typing import (
    TYPE_CHECKING,
    Annotated,
    Any,
    TypeVar,
    get_args,
    get_origin,
    get_type_hints,
)

from seatrial.core.annotations import class_annotations
from seatrial.core.errors import Mistake, WrongUsage, expected
from seatrial.objects.thread import DONE, make_thread
from seatrial.objects.values import At, Named

T = TypeVar("T")
M = TypeVar("M", bound=Callable[..., Iterator[str | None] | None])


class NotNow(BaseException):  # no error: what `require` raises, and ``except Exception`` may not catch
    """Nothing has happened."""


def require(condition: object) -> None:
    """Go on only if this is so. Else nothing has happened, and a message stays on its way."""
    if not condition:
        raise NotNow


Durable = Annotated[T, "durable"]
"""The type of a field that outlives a crash: ``log: Durable[list[int]] = []``."""


NOTHING: Any = None
"""What a decorator gets that is written with parentheses and has no arguments."""

# What a process does of its own accord

MAY, WILL, TIMEOUT = "may", "will", "timeout"


def may(method: M = NOTHING) -> M:
    """Mark what a process may do of its own accord, or never."""
    return _marked(method, MAY)


def will(method: M = NOTHING) -> M:
    """Mark what a process does in the end, if it stays possible (weak fairness)."""
    return _marked(method, WILL)


def timeout(method: M = NOTHING) -> M:
    """Mark what a process does once no message can arrive any more: the time-out is longer than any way."""
    return _marked(method, TIMEOUT)


def _marked(method: M, does: str) -> M:
    if method is NOTHING:
        raise WrongUsage(f"@{does}() has parentheses (expected @{does})")
    method.does = does  # type: ignore[attr-defined]  # a function takes any attribute
    return method


def _deeds_of(kind: type) -> Mapping[str, Any]:
    """Return what a class does of its own accord: the marked methods by name, in the order of writing.

    Who overrides one need not mark it again.
    """
    found: dict[str, Any] = {}
    for base in reversed(kind.__mro__):
        found |= {name: method for name, method in vars(base).items() if hasattr(method, "does")}
    return found


deeds_of: Callable[[type], Mapping[str, Any]] = cache(_deeds_of)


def _places_of(kind: type) -> frozenset[str]:
    """Return where the thread of a class can be, and those of its bases; nothing if there is none."""
    methods = [one for base in kind.__mro__ for one in vars(base).values() if hasattr(one, "stops")]
    return frozenset(at for one in methods for at in (*one.stops, DONE))


places_of: Callable[[type], frozenset[str]] = cache(_places_of)


# Fields


class Unknown:
    """The value of a field until its system says who or what it is."""


UNKNOWN = Unknown()

MUTANT: ContextVar[type | None] = ContextVar("mutant", default=None)
"""The class, if any, that now takes the place of the one that it overrides."""

OWN = frozenset({"name_", "others_", "looks_"})
"""What every process has, and is no part of its state."""


class Place(Named):
    """What has a name and fields in a system. Its subclasses are dataclasses."""

    __slots__ = ("is_stopped", "looks_", "others_")

    is_stopped: bool
    """Whether it has stopped for ever: for properties."""
    others_: Mapping[str, Any]
    looks_: list[tuple[str, str]] | None
    """Where it is noted which fields are read, if that is wanted."""

    def __init_subclass__(cls) -> None:
        super().__init_subclass__()
        cls.__annotations__ = class_annotations(cls)  # a plain dict, to which fields are added
        make_thread(cls)
        said, known = cls.__annotations__, getattr(cls, "__dataclass_fields__", {})
        for name, value in list(vars(cls).items()):
            if (
                name.startswith("__")
                or "ClassVar" in str(said.get(name))
                or callable(value)
                or hasattr(value, "__get__")
                or isinstance(value, Field)
            ):
                continue
            if isinstance(value, Place):
                known_as = f"{name}: {type(value).__name__}"
                raise WrongUsage(
                    f"{cls.__name__}.{name} is a process (expected {known_as}, which the system fills in)"
                )
            said.setdefault(name, known[name].type if name in known else type(value))
            if type(value).__hash__ is None:  # as that of a list
                setattr(cls, name, field(default_factory=partial(deepcopy, value)))
        for name, hint in said.items():
            if name not in vars(cls) and "ClassVar" not in str(hint):
                # Whom it knows is not given in the order of the arguments: its system fills that in.
                setattr(cls, name, field(default=UNKNOWN, kw_only=_is_of_places(cls, hint)))
        # An __init__ written by hand is kept, that of a base class, too.
        inits: list[Any] = [vars(base).get("__init__") for base in own_bases(cls)]
        is_written = any(one is not None and not hasattr(one, "is_made") for one in inits)
        told, own = cls.__doc__, dict(vars(cls))
        dataclass(eq=False, repr=False, init=not is_written)(cls)
        cls.__doc__ = told  # it has put the signature there
        for name in own.keys() - vars(cls).keys():  # for a user's own @dataclass, which `System` refuses
            setattr(cls, name, own[name])
        if not is_written:
            made: Any = vars(cls)["__init__"]
            made.is_made = True

    if TYPE_CHECKING:  # a type checker would ask for whom it knows, which its system fills in

        def __init__(self, *given: Any, **named: Any) -> None: ...

        at: Any
        """Where the method with `yield` is: the name that the `yield` has, as "inside", or "yield 2"."""

    def __new__(cls, *_: Any, **__: Any) -> Any:
        mutant = MUTANT.get()
        made: Any = object.__new__(mutant if mutant is not None and cls in mutant.__bases__ else cls)
        made.looks_ = None
        return made

    def __getattribute__(self, name: str) -> Any:
        looks = object.__getattribute__(self, "looks_")
        if looks is not None and name not in OWN:
            looks.append((object.__getattribute__(self, "name_"), name))
            if name == "at" and places_of(type(self)):
                at = At(object.__getattribute__(self, name))
                at.places_ = places_of(type(self))
                return at
        return object.__getattribute__(self, name)

    def __eq__(self, other: object) -> bool:
        """Compare the names; of one process before and after a step, the fields."""
        is_itself = isinstance(other, Place) and self is not other and hasattr(self, "name_")
        if is_itself and super().__eq__(other):
            return vars(self) == vars(other)
        return super().__eq__(other)

    __hash__ = Named.__hash__


def own_bases(cls: type) -> list[type]:
    """Return a class and its bases, up to those that users inherit from."""
    return [base for base in cls.__mro__ if issubclass(base, Place) and base.__module__ != Place.__module__]


def _is_of_places(cls: type, hint: Any) -> bool:
    """Return whether a type is a class of places, or a list of them."""
    try:
        kind, _ = kind_in(cls, hint, {})
    except NameError:  # a class that comes later in the module; what is no place is imported before
        return True
    return isinstance(kind, type) and issubclass(kind, Place)


def kind_in(cls: type, hint: Any, known: Mapping[str, type]) -> tuple[Any, bool]:
    """Return the type that the annotation of a field names, and whether the field is a list of it.

    Raises NameError for what is neither in the module of the class nor `known`.
    """
    here = vars(sys.modules[cls.__module__])
    annotated = SimpleNamespace(__annotations__={"it": hint})
    found = get_type_hints(annotated, here, {**known, cls.__name__: cls}, include_extras=True)["it"]
    return (get_args(found)[0], True) if get_origin(found) is list else (found, False)


def fields_of(kind: type) -> Mapping[str, "Field[Any]"]:
    """Return the fields of a class of places, by name."""
    return {one.name: one for one in fields(kind)}


def _durable_fields(kind: type) -> frozenset[str]:
    """Return the names of the fields that outlive a crash; a subclass may say it anew."""
    return frozenset(
        name
        for name, one in fields_of(kind).items()
        if "durable" in getattr(one.type, "__metadata__", ()) or re.match(r"(\w+\.)*Durable\[", str(one.type))
    )


durable_fields: Callable[[type], frozenset[str]] = cache(_durable_fields)


def initial(one: "Field[Any]") -> Any:
    """Return the default value of a field, UNKNOWN if it has none."""
    return one.default if one.default_factory is MISSING else one.default_factory()


def no_field(error: BaseException) -> BaseException:
    """Return the mistake, with the nearest name, if a place was asked for a field that it does not have."""
    if not isinstance(error, AttributeError) or not isinstance(error.obj, Place):
        return error
    known = [name for name in vars(error.obj) if not name.endswith("_")]
    return Mistake(f"{error.obj} has no {error.name} ({expected(str(error.name), known)})")


class Process(Place):
    """What acts for itself, and knows of others only what their messages say.

    A method is a message: another process that calls it sends it, and it arrives later, or never. What is
    marked `may`, `will` or `timeout` it does itself. A field has a default; or its type is the class of a
    process, ``lock: Lock`` or ``peers: list["Server"]``, and its system fills in whom it knows.
    """

    def send(self, to: object, message: object) -> None:
        """Send a value to a process or the name of one: its method ``receive(message, sender)`` takes it."""
        peer = self.others_.get(str(to))
        if peer is None:
            raise Mistake(f"{self} sends to {to!r}, an unknown process ({expected(str(to), self.others_)})")
        peer.receive(message, self)


class Shared(Place):
    """What several processes share, such as memory: each of their steps is made in one go with it."""


def messages_of(kind: type) -> list[str]:
    """Return the names of the messages that a class takes: its methods that others can call."""
    own = {*vars(Process), *deeds_of(kind), "restart"}
    public = (name for name in dir(kind) if not name.startswith("_") and name not in own)
    return [name for name in public if isinstance(getattr(kind, name), FunctionType)]
