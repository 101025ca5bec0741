"""The records that snapshots consist of. Their class and field names are hashed into trace ids."""

from collections.abc import Iterator, Mapping
from enum import Enum
from typing import Any

from attrs import field, frozen

from seatrial.core.encoding import Opaque, words
from seatrial.core.errors import Mistake, expected
from seatrial.core.process import ProcessId


class Named:
    """What is known by its name alone: a process, of which a snapshot has nothing else."""

    __slots__ = ("__dict__", "__weakref__", "name_")

    name_: str


@frozen(cache_hash=True)
class Who(Opaque):
    """A reference to a process, distinct from the string with its name."""

    name: ProcessId

    def __str__(self) -> str:
        return self.name


class Truth(Enum):
    """A bool, distinct from 1 and 0."""

    NO = False
    YES = True

    def __str__(self) -> str:
        return self.name.lower()


class At(str):
    """Where a thread is, for properties: it is compared with the names of its places only."""

    __slots__ = ("places_",)
    places_: frozenset[str]

    def __eq__(self, other: object) -> bool:
        if type(other) is str and other not in self.places_:
            raise Mistake(f"no thread of that class is ever at {other!r} ({expected(other, self.places_)})")
        return str.__eq__(self, other)

    def __ne__(self, other: object) -> bool:
        return not self == other

    __hash__ = str.__hash__


class Unset(Enum):
    """The value of a thread's variable that is not set, or not needed any more."""

    UNSET = "unset"

    def __str__(self) -> str:
        return self.value


@frozen(cache_hash=True)
class Number(Opaque):
    """A float, as text: 1.0 differs from 1, and NaN equals itself."""

    text: str

    def __str__(self) -> str:
        return self.text


@frozen(cache_hash=True)
class Member(Opaque):
    """An enum member with the name of its class, distinct from the value that it equals."""

    of: str
    member: Any

    def __str__(self) -> str:
        return str(self.member.name or self.member)


@frozen(cache_hash=True)
class Octets(Opaque):
    """Bytes, as text with a character for each."""

    text: str

    def __str__(self) -> str:
        return repr(self.text.encode("latin-1"))


@frozen(cache_hash=True)
class Tuple(Opaque):
    """A tuple. Lists are more common, so their snapshots are the plain tuples."""

    items: tuple[Any, ...]

    def __str__(self) -> str:
        return f"({', '.join(map(words, self.items))})"


@frozen(cache_hash=True)
class FrozenSet(Opaque):
    """A frozenset. The snapshot of a set is a plain frozenset."""

    items: frozenset[Any]

    def __str__(self) -> str:
        return words(self.items)


@frozen(cache_hash=True)
class Dict(Opaque):
    """A dict, in insertion order."""

    pairs: tuple[tuple[Any, Any], ...]

    def __iter__(self) -> Iterator[tuple[Any, Any]]:
        return iter(self.pairs)

    def __len__(self) -> int:
        return len(self.pairs)

    def __str__(self) -> str:
        return "{" + ", ".join(f"{words(key)}: {words(value)}" for key, value in self.pairs) + "}"


@frozen(cache_hash=True)
class Unordered(Dict):
    """A dict that was filled in the iteration order of a set."""


class Reference:
    """The object behind a `Constant`, hidden from code that walks or compares records."""

    __slots__ = ("contents", "namespace", "target")

    namespace: dict[str, Any]
    """For a code object, its globals."""

    def __init__(self, target: Any) -> None:
        self.target = target
        self.contents: Any = None
        """For a sentinel, its first snapshot, which shows if it is modified."""


@frozen(cache_hash=True)
class Constant(Opaque):
    """An object that keeps its identity, such as a class or a sentinel, compared by name."""

    module: str
    name: str
    reference: Reference = field(eq=False, repr=False)

    def __str__(self) -> str:
        return self.name


@frozen(cache_hash=True)
class Again(Opaque):
    """An alias: the mutable object of this number, in the order in which they are reached."""

    number: int

    def __str__(self) -> str:
        return f"the same as object {self.number}"


@frozen(cache_hash=True)
class Object(Opaque):
    """Any other object: ``make(*arguments)``, filled as the copy protocol would fill it.

    `attributes` are sorted by name, and `order` is their original order if that differs. Only an object that
    `can_change` has aliases.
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
        return dict(self.attributes)

    def __str__(self) -> str:
        takes_class = getattr(self.make, "name", None) in {"__newobj__", "allocate"}
        cls, *arguments = self.arguments if takes_class else (self.make, *self.arguments)
        parts = [*map(words, arguments)]
        parts += [f"{name}={words(value)}" for name, value in self.attributes if not name.startswith("__")]
        parts += [words(part) for part in (self.state, self.items, self.pairs) if part]
        return f"{str(cls).rpartition('.')[2]}({', '.join(parts)})"
