"""Snapshots: there and back is equal, equal means equal, and what was one object stays one."""

import sys
from collections import Counter, OrderedDict, defaultdict, deque, namedtuple
from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import UTC, date, datetime, timedelta
from decimal import Decimal
from enum import Enum, IntEnum, StrEnum
from fractions import Fraction
from pathlib import PurePosixPath
from random import Random
from typing import Any
from uuid import UUID

import attrs
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from seatrial.core.errors import Mistake
from seatrial.objects.process import Process
from seatrial.objects.snapshot import Freezer, Thawer
from seatrial.objects.system import System

LEAVES = (
    st.none() | st.booleans() | st.integers(-1, 2) | st.sampled_from([0.0, -0.0, 1.0, 0.5, float("inf")])
    | st.text("ab", max_size=2) | st.binary(max_size=2)
)  # fmt: skip

KEYS = st.recursive(LEAVES, lambda keys: st.tuples(keys) | st.frozensets(keys, max_size=2), max_leaves=3)

VALUES = st.recursive(
    LEAVES,
    lambda values: st.one_of(
        st.lists(values, max_size=3),
        st.tuples(values, values),
        st.dictionaries(KEYS, values, max_size=3),
        st.sets(KEYS, max_size=3),
        st.frozensets(KEYS, max_size=3),
        st.lists(values, max_size=2).map(deque),
    ),
    max_leaves=8,
)


class Level(IntEnum):
    LOW = 0


class Depth(IntEnum):
    LOW = 0


class Word(StrEnum):
    A = "a"


def frozen(value: Any) -> Any:
    return Freezer().freeze(value)


def thawed(snapshot: Any) -> Any:
    return Thawer(lambda name: name).thaw(snapshot)


def exactly(value: Any) -> Any:
    """Return what two values share if and only if they are equal and of the same types, all the way down."""
    if isinstance(value, dict):
        return dict, frozenset((exactly(key), exactly(one)) for key, one in value.items())
    if isinstance(value, set | frozenset):
        return set if isinstance(value, set) else frozenset, frozenset(map(exactly, value))
    if isinstance(value, list | tuple | deque):
        return type(value), tuple(map(exactly, value))
    return type(value), repr(value)


@settings(max_examples=200)
@given(VALUES)
def test_there_and_back(value: Any) -> None:
    """What is made of a snapshot is the value again, types and all, and has the same snapshot."""
    snapshot = frozen(value)
    hash(snapshot)
    back = thawed(snapshot)
    assert exactly(value) == exactly(back)
    assert snapshot == frozen(back)


@settings(max_examples=200)
@given(VALUES, VALUES)
def test_equal_snapshots_are_of_equal_values(one: Any, other: Any) -> None:
    """Two snapshots are equal exactly if the values are, types and all."""
    assert (frozen(one) == frozen(other)) == (exactly(one) == exactly(other))


@pytest.mark.parametrize(
    ("one", "other"),
    [
        (True, 1), (1, 1.0), (0.0, -0.0), ("a", b"a"), ([], ()), (set(), frozenset()), ([1], [True]),
        (Level.LOW, 0), (Level.LOW, Depth.LOW), (Word.A, "a"),
        ({1: 2}, {1: 2.0}), ({(1,)}, {(True,)}), ({}, set()), (OrderedDict(a=1), {"a": 1}),
    ],
)  # fmt: skip
def test_what_python_takes_for_equal_is_told_apart(one: Any, other: Any) -> None:
    """Two values that behave differently are two, even where Python says that they are equal."""
    assert frozen(one) != frozen(other)


@given(st.lists(KEYS, max_size=6), st.randoms(use_true_random=False))
def test_the_order_of_filling_does_not_matter(keys: list[Any], chance: Random) -> None:
    """A set has one snapshot, in whatever order it was filled; a dict keeps its order, as in Python."""
    keys = list({exactly(key): key for key in keys}.values())
    keys = [key for number, key in enumerate(keys) if key not in keys[:number]]
    mixed = chance.sample(keys, len(keys))
    assert frozen(set(keys)) == frozen(set(mixed))
    is_same = frozen(dict.fromkeys(keys, 0)) == frozen(dict.fromkeys(mixed, 0))
    assert is_same is (list(map(exactly, keys)) == list(map(exactly, mixed)))
    others = (frozen(defaultdict(list, dict.fromkeys(some, 0))) for some in (keys, mixed))
    assert is_same is (next(others) == next(others))


def test_what_was_emptied_is_as_if_it_had_never_been_filled() -> None:
    """What a dict had before is no part of its snapshot."""
    used = {1: "one", 2: "two"}
    del used[1]
    assert frozen({2: "two"}) == frozen(used)


# Other objects


class Colour(Enum):
    RED = 1


class Slotted:
    __slots__ = ("a", "b")

    def __init__(self, a: Any) -> None:
        self.a = a


class Slot(Slotted):
    """Has slots and a dict."""


@dataclass
class Entry:
    term: int
    log: list[int] = field(default_factory=list)


@dataclass(frozen=True, slots=True)
class Term:
    number: int


@attrs.define
class Vote:
    of: str
    seen: set[int] = attrs.field(factory=set)


@attrs.frozen
class Ballot:
    number: int


Point = namedtuple("Point", "x y")  # noqa: PYI024  # it is the plain one that is tried


class Stack(list[int]):
    """A subclass of a list, with an attribute."""


def filled(empty: Any, **attributes: Any) -> Any:
    for name, value in attributes.items():
        setattr(empty, name, value)
    return empty


OBJECTS: dict[str, Callable[[], Any]] = {
    "dataclass": lambda: Entry(1, [2]),
    "frozen dataclass with slots": lambda: Term(3),
    "attrs": lambda: Vote("a", {1, 2}),
    "frozen attrs": lambda: Ballot(4),
    "namedtuple": lambda: Point(1, [2]),
    "deque": lambda: deque([1, 2], maxlen=3),
    "defaultdict": lambda: defaultdict(list, {1: [2]}),
    "OrderedDict": lambda: OrderedDict([("b", 1), ("a", 2)]),
    "Counter": lambda: Counter("abba"),
    "bytearray": lambda: bytearray(b"ab"),
    "datetime": lambda: datetime(2026, 1, 2, 3, tzinfo=UTC),
    "date and timedelta": lambda: (date(2026, 1, 2), timedelta(hours=1)),
    "Fraction and Decimal": lambda: (Fraction(1, 3), Decimal("0.10")),
    "Enum": lambda: [Colour.RED, Level.LOW, Word.A],
    "UUID": lambda: UUID(int=5),
    "path": lambda: PurePosixPath("a/b"),
    "complex, range and Ellipsis": lambda: (1j, range(3), ...),
    "subclass of list": lambda: Stack([1, 2]),
    "class and functions": lambda: [Entry, exactly, len],
}


@pytest.mark.parametrize("make", OBJECTS.values(), ids=OBJECTS)
def test_an_object(make: Callable[[], Any]) -> None:
    """An object comes back as one of its class that is equal; two equal ones have one snapshot."""
    value = make()
    back = thawed(frozen(value))
    assert type(value) is type(back)
    assert value == back
    assert repr(value) == repr(back)
    assert frozen(make()) == frozen(value) == frozen(back)


def test_slots() -> None:
    """A slot comes back, and an empty one stays empty; so does what is in a dict beside them."""
    back = thawed(frozen(filled(Slot([1]), c=2)))
    assert ([1], 2, False) == (back.a, back.c, hasattr(back, "b"))
    assert frozen(Slotted([1])) != frozen(Slotted([2]))
    assert frozen(Slotted(1)) != frozen(filled(Slotted(1), b=1))


def test_an_ordered_dict_has_an_order() -> None:
    """Of an OrderedDict the order matters, as it does when two are compared."""
    assert frozen(OrderedDict(a=1, b=2)) != frozen(OrderedDict(b=2, a=1))


def test_the_end_of_a_deque() -> None:
    """A deque that is full drops what is at its other end, after a snapshot, too."""
    back = thawed(frozen(deque([1, 2], maxlen=2)))
    back.append(3)
    assert deque([2, 3], maxlen=2) == back


# Aliases


MUTABLE: dict[str, Callable[[], Any]] = {
    "list": list, "dict": dict, "set": set, "deque": deque, "bytearray": bytearray,
    "dataclass": lambda: Entry(1), "attrs": lambda: Vote("a"), "slots": lambda: Slotted(1),
}  # fmt: skip


@pytest.mark.parametrize("make", MUTABLE.values(), ids=MUTABLE)
def test_an_alias_stays_one(make: Callable[[], Any]) -> None:
    """An object that is in two places is one object afterwards; two equal ones stay two."""
    one = make()
    for value, is_one in (([one, one], True), ([make(), make()], False), ({1: one, 2: [one]}, True)):
        back = thawed(frozen(value))
        first, second = back if isinstance(back, list) else (back[1], back[2][0])
        assert is_one == (first is second)
        assert frozen(value) == frozen(back)
    assert frozen([one, one]) != frozen([make(), make()])


def test_what_cannot_change_has_no_aliases() -> None:
    """Whether two equal values are one object does not matter if nobody can change them."""
    for make in (lambda: Term(1), lambda: Ballot(1), lambda: datetime(2026, 1, 1, tzinfo=UTC), lambda: (1,)):
        one = make()
        assert frozen([one, one]) == frozen([make(), make()])


def test_cycles() -> None:
    """What contains itself does so afterwards: a list, an object, two of them."""
    loop: list[Any] = []
    loop.append(loop)
    back = thawed(frozen(loop))
    assert back is back[0]
    assert frozen(loop) == frozen(back)

    entry: Any = Entry(1)
    other = Entry(2, [entry])
    entry.log.append(other)
    back = thawed(frozen(entry))
    assert back is back.log[0].log[0]
    assert 2 == back.log[0].term


# What has no snapshot


@pytest.mark.parametrize(
    ("value", "said"),
    [
        (memoryview(b""), "it is a memoryview"),
        ((number for number in ()), "it is a generator"),
        ([{"a": memoryview(b"")}], "it is a memoryview"),
        (Entry(1, memoryview(b"")), "it.log is a memoryview"),  # type: ignore[arg-type]  # that is the mistake
    ],
)
def test_what_has_no_snapshot(value: Any, said: str) -> None:
    """What cannot be copied is refused, by the name of its type."""
    with pytest.raises(Mistake, match=f"^{said}.*no snapshot can be taken; use numbers"):
        frozen(value)


def test_indistinguishable_members_are_refused() -> None:
    """They have no canonical order."""
    with pytest.raises(Mistake, match="differ only in identity"):
        frozen({Slotted(1), Slotted(1)})


def test_a_process_is_not_its_name() -> None:
    """A field may hold now a process, now a text with its name: these are two states."""
    someone = Process()
    System(a=someone)
    assert Freezer().freeze(someone) != Freezer().freeze("a")


def test_a_class_that_is_defined_anew(monkeypatch: pytest.MonkeyPatch) -> None:
    """In a notebook a cell is run again: objects of the new class have snapshots, too."""
    frozen(Entry(1))
    anew = type("Entry", (Entry,), {"__module__": __name__, "__qualname__": "Entry"})
    monkeypatch.setattr(sys.modules[__name__], "Entry", anew)
    assert anew is type(thawed(frozen(anew(1))))
