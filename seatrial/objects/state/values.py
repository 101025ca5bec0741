"""The records that snapshots consist of. Their class and field names are hashed into trace ids."""

import dataclasses
from collections.abc import Callable, Iterator, Mapping
from typing import Any

from attrs import field, frozen

from seatrial.core.encoding import Opaque, format_value
from seatrial.core.errors import ModelError, suggest_name
from seatrial.core.process import ProcessId, TextEnum

BUILT_IN_ATTRIBUTES = frozenset({"__dict__", "__cause__", "__context__", "__suppress_context__"})
"""The attributes in a snapshot that are neither slots nor items of ``__dict__``."""


class Named:
    """Base class of processes and shared objects, which snapshots refer to by name."""

    __slots__ = ("__dict__", "__weakref__", "name_")

    name_: str


get_fields = vars(Named)["__dict__"].__get__
set_fields = vars(Named)["__dict__"].__set__


@frozen(cache_hash=True)
class Who(Opaque):
    """The snapshot of a reference to a process. It differs from the string with the process's name."""

    name: ProcessId

    def __str__(self) -> str:
        return self.name


class Truth(TextEnum):
    """The snapshot of a bool. It differs from the snapshots of 1 and 0."""

    NO = False
    YES = True

    def __str__(self) -> str:
        return format_value(self.value)


class At(str):
    """A thread's ``at`` in a property: a ``yield`` label that raises if compared with an unknown label."""

    __slots__ = ("labels_", "text_")
    labels_: frozenset[str]
    text_: str
    """The same as a plain string, which is quicker to compare."""

    def __eq__(self, other: object) -> bool:
        if type(other) is not str:
            return str.__eq__(self, other)
        if other in self.labels_:
            return other == self.text_
        raise ModelError(
            f"no thread of that class is ever at {other!r} ({suggest_name(other, self.labels_)})"
        )

    def __ne__(self, other: object) -> bool:
        return not self == other

    __hash__ = str.__hash__


class Unset(TextEnum):
    """The value of a thread's variable that is not set, or not needed any more."""

    UNSET = "unset"


@frozen(cache_hash=True)
class Number(Opaque):
    """The snapshot of a float. It is text, so that 1.0 differs from 1 and NaN equals itself."""

    text: str

    def __str__(self) -> str:
        return self.text


@frozen(cache_hash=True)
class Member(Opaque):
    """The snapshot of an enum member, with the name of its class. It differs from the member's value."""

    of: str
    member: Any

    def __str__(self) -> str:
        return str((issubclass(type(self.member), int | str) and self.member.name) or self.member)


@frozen(cache_hash=True)
class Octets(Opaque):
    """The snapshot of a bytes object, decoded as Latin-1."""

    text: str

    def __str__(self) -> str:
        return repr(self.text.encode("latin-1"))


@frozen(cache_hash=True)
class Tuple(Opaque):
    """The snapshot of a tuple. Plain tuples are the snapshots of lists, which are more common."""

    items: tuple[Any, ...]

    def __str__(self) -> str:
        return f"({', '.join(map(format_value, self.items))})"


@frozen(cache_hash=True)
class FrozenSet(Opaque):
    """The snapshot of a frozenset. Plain frozensets are the snapshots of sets."""

    items: frozenset[Any]

    def __str__(self) -> str:
        return format_value(self.items)


@frozen(cache_hash=True)
class Dict(Opaque):
    """The snapshot of a dict, with its items in insertion order."""

    pairs: tuple[tuple[Any, Any], ...]

    def __iter__(self) -> Iterator[tuple[Any, Any]]:
        return iter(self.pairs)

    def __len__(self) -> int:
        return len(self.pairs)

    def __str__(self) -> str:
        return (
            "{" + ", ".join(f"{format_value(key)}: {format_value(value)}" for key, value in self.pairs) + "}"
        )


def _sorted_by_process(pairs: tuple[tuple[Any, Any], ...]) -> tuple[tuple[Any, Any], ...]:
    """Return (key, value) snapshots sorted by key if all keys are processes, and otherwise unchanged.

    Symmetry reduction renames processes, which would leave them out of order.
    """
    if all(type(key) is Who for key, _ in pairs):
        return tuple(sorted(pairs, key=lambda pair: pair[0].name))
    return pairs


@frozen(cache_hash=True)
class Unordered(Dict):
    """The snapshot of an `UnorderedDict`, with its items sorted by key."""

    pairs: tuple[tuple[Any, Any], ...] = field(converter=_sorted_by_process)


class Reference:
    """Holds the real object of a `Constant`, out of sight of code that walks or compares snapshots."""

    __slots__ = ("contents", "describe", "target")

    def __init__(self, target: Any) -> None:
        self.target = target
        self.describe: Callable[[Any], str | None] | None = None
        self.contents: Any = None
        """For a sentinel, its first snapshot, which shows if it is modified."""


@frozen(cache_hash=True)
class Constant(Opaque):
    """The snapshot of an object that keeps its identity, such as a class or a sentinel, compared by name."""

    module: str
    name: str
    reference: Reference = field(eq=False, repr=False)

    def __str__(self) -> str:
        describe = self.reference.describe
        return (describe(self.reference.target) if describe else None) or self.name


@frozen(cache_hash=True)
class Again(Opaque):
    """The snapshot of a mutable object that occurred earlier in the same state: a back-reference by number.

    Objects are numbered in order of occurrence. Negative numbers refer to the fields that `System` filled in.
    """

    number: int

    def __str__(self) -> str:
        return f"the same as object {self.number}"


@frozen(cache_hash=True)
class Object(Opaque):
    """The snapshot of an instance: the call ``make(*arguments)`` that creates it, and its contents.

    `state`, `items` and `pairs` are as in a result of ``__reduce__``. `attributes` are sorted by name, and
    `order` is their original order if that differs. Aliases are recorded only for an object that
    `can_change`.
    """

    make: Any
    arguments: tuple[Any, ...]
    attributes: tuple[tuple[str, Any], ...] = ()
    state: Any = None
    items: tuple[Any, ...] = ()
    pairs: tuple[tuple[Any, Any], ...] = ()
    can_change: bool = True
    order: tuple[str, ...] = field(default=(), eq=False, repr=False)

    def named(self) -> Mapping[str, Any]:
        """Return the attributes by name, without `BUILT_IN_ATTRIBUTES`."""
        return {name: value for name, value in self.attributes if name not in BUILT_IN_ATTRIBUTES}

    def __str__(self) -> str:
        takes_class = getattr(self.make, "name", None) in {"__newobj__", "allocate"}
        cls, *arguments = self.arguments if takes_class else (self.make, *self.arguments)
        parts = [*map(format_value, arguments)]
        attributes, state = self.attributes, self.state
        if state and takes_class and (fields := _generated_state(cls.reference.target, state)):
            attributes, state = fields, None
        parts += [f"{name}={format_value(value)}" for name, value in attributes if not name.startswith("__")]
        parts += [format_value(part) for part in (state, self.items, self.pairs) if part]
        return f"{str(cls).rpartition('.')[2]}({', '.join(parts)})"


@frozen(cache_hash=True)
class OrderedObject(Object):
    """An `Object` snapshot that also compares the `order` of attributes, as the model could observe it."""

    order: tuple[str, ...] = ()


def _generated_state(cls: Any, state: Any) -> tuple[tuple[str, Any], ...]:
    """Return the fields in the result of a ``__getstate__`` that dataclasses or attrs generated."""
    module = getattr(cls.__getstate__, "__module__", None)
    if module == "dataclasses":
        return tuple(zip((item.name for item in dataclasses.fields(cls)), state, strict=True))
    return state.pairs if module == "attr._make" and isinstance(state, Dict) else ()
