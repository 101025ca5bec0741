"""Snapshots round-trip, are equal exactly when their values are, and preserve aliasing."""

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

from seatrial.core.errors import ModelError
from seatrial.objects.process import Process
from seatrial.objects.state.snapshot import Freezer, Thawer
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


def freeze(value: Any) -> Any:
    return Freezer().freeze(value)


def thaw(snapshot: Any) -> Any:
    return Thawer(lambda name: name).thaw(snapshot)


def typed_key(value: Any) -> Any:
    """Return a key that is equal for two values iff their contents and types are, recursively."""
    if isinstance(value, dict):
        return dict, frozenset((typed_key(key), typed_key(item)) for key, item in value.items())
    if isinstance(value, set | frozenset):
        return set if isinstance(value, set) else frozenset, frozenset(map(typed_key, value))
    if isinstance(value, list | tuple | deque):
        return type(value), tuple(map(typed_key, value))
    return type(value), repr(value)


@pytest.mark.slow
@settings(max_examples=200)
@given(VALUES)
def test_round_trip(value: Any) -> None:
    snapshot = freeze(value)
    hash(snapshot)
    restored = thaw(snapshot)
    assert typed_key(value) == typed_key(restored)
    assert snapshot == freeze(restored)


@pytest.mark.slow
@settings(max_examples=200)
@given(VALUES, VALUES)
def test_snapshots_are_equal_iff_values_and_types_are(left: Any, right: Any) -> None:
    assert (freeze(left) == freeze(right)) == (typed_key(left) == typed_key(right))


@pytest.mark.parametrize(
    ("left", "right"),
    [
        (True, 1), (1, 1.0), (0.0, -0.0), ("a", b"a"), ([], ()), (set(), frozenset()), ([1], [True]),
        (Level.LOW, 0), (Level.LOW, Depth.LOW), (Word.A, "a"),
        ({1: 2}, {1: 2.0}), ({(1,)}, {(True,)}), ({}, set()), (OrderedDict(a=1), {"a": 1}),
    ],
)  # fmt: skip
def test_similar_values_have_distinct_snapshots(left: Any, right: Any) -> None:
    """Values that behave differently are distinct states, even if they compare equal."""
    assert freeze(left) != freeze(right)


@given(st.lists(KEYS, max_size=6), st.randoms(use_true_random=False))
def test_insertion_order_matters_for_dicts_but_not_sets(keys: list[Any], rng: Random) -> None:
    keys = list({typed_key(key): key for key in keys}.values())
    keys = [key for index, key in enumerate(keys) if key not in keys[:index]]
    shuffled = rng.sample(keys, len(keys))
    assert freeze(set(keys)) == freeze(set(shuffled))
    is_same = freeze(dict.fromkeys(keys, 0)) == freeze(dict.fromkeys(shuffled, 0))
    assert is_same is (list(map(typed_key, keys)) == list(map(typed_key, shuffled)))
    defaultdicts = (freeze(defaultdict(list, dict.fromkeys(order, 0))) for order in (keys, shuffled))
    assert is_same is (next(defaultdicts) == next(defaultdicts))


def test_deleted_keys_do_not_affect_the_snapshot() -> None:
    used = {1: "one", 2: "two"}
    del used[1]
    assert freeze({2: "two"}) == freeze(used)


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


Point = namedtuple("Point", "x y")  # noqa: PYI024  # the untyped form is under test


class Stack(list[int]):
    """A subclass of a list, with an attribute."""


def with_attributes(instance: Any, **attributes: Any) -> Any:
    for name, value in attributes.items():
        setattr(instance, name, value)
    return instance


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
    "class and functions": lambda: [Entry, typed_key, len],
}


@pytest.mark.parametrize("make", OBJECTS.values(), ids=OBJECTS)
def test_object_round_trip(make: Callable[[], Any]) -> None:
    value = make()
    restored = thaw(freeze(value))
    assert type(value) is type(restored)
    assert value == restored
    assert repr(value) == repr(restored)
    assert freeze(make()) == freeze(value) == freeze(restored)


def test_slots() -> None:
    """Set slots, unset slots and the instance dict are all restored."""
    restored = thaw(freeze(with_attributes(Slot([1]), c=2)))
    assert ([1], 2, False) == (restored.a, restored.c, hasattr(restored, "b"))
    assert freeze(Slotted([1])) != freeze(Slotted([2]))
    assert freeze(Slotted(1)) != freeze(with_attributes(Slotted(1), b=1))


def test_ordered_dict_order_matters() -> None:
    assert freeze(OrderedDict(a=1, b=2)) != freeze(OrderedDict(b=2, a=1))


def test_deque_keeps_maxlen() -> None:
    restored = thaw(freeze(deque([1, 2], maxlen=2)))
    restored.append(3)
    assert deque([2, 3], maxlen=2) == restored


# Aliases


MUTABLE: dict[str, Callable[[], Any]] = {
    "list": list, "dict": dict, "set": set, "deque": deque, "bytearray": bytearray,
    "dataclass": lambda: Entry(1), "attrs": lambda: Vote("a"), "slots": lambda: Slotted(1),
}  # fmt: skip


@pytest.mark.parametrize("make", MUTABLE.values(), ids=MUTABLE)
def test_aliasing_is_preserved(make: Callable[[], Any]) -> None:
    """Aliases remain one object, and equal objects remain distinct."""
    shared = make()
    for value, is_aliased in (
        ([shared, shared], True),
        ([make(), make()], False),
        ({1: shared, 2: [shared]}, True),
    ):
        restored = thaw(freeze(value))
        first, second = restored if isinstance(restored, list) else (restored[1], restored[2][0])
        assert is_aliased == (first is second)
        assert freeze(value) == freeze(restored)
    assert freeze([shared, shared]) != freeze([make(), make()])


def test_aliasing_of_immutable_values_is_ignored() -> None:
    for make in (lambda: Term(1), lambda: Ballot(1), lambda: datetime(2026, 1, 1, tzinfo=UTC), lambda: (1,)):
        shared = make()
        assert freeze([shared, shared]) == freeze([make(), make()])


def test_cycles() -> None:
    loop: list[Any] = []
    loop.append(loop)
    restored = thaw(freeze(loop))
    assert restored is restored[0]
    assert freeze(loop) == freeze(restored)

    entry: Any = Entry(1)
    other = Entry(2, [entry])
    entry.log.append(other)
    restored = thaw(freeze(entry))
    assert restored is restored.log[0].log[0]
    assert 2 == restored.log[0].term


# Unsupported values


@pytest.mark.parametrize(
    ("value", "message"),
    [
        (memoryview(b""), "it is a memoryview"),
        ((number for number in ()), "it is a generator"),
        ([{"a": memoryview(b"")}], "it is a memoryview"),
        (Entry(1, memoryview(b"")), "it.log is a memoryview"),  # type: ignore[arg-type]  # deliberately invalid
    ],
)
def test_unsupported_type_is_named_in_the_error(value: Any, message: str) -> None:
    with pytest.raises(ModelError, match=f"^{message}.*cannot be part of the state; use numbers"):
        freeze(value)


def test_indistinguishable_set_members_are_rejected() -> None:
    """They have no canonical order."""
    with pytest.raises(ModelError, match="differ only in identity"):
        freeze({Slotted(1), Slotted(1)})


def test_process_and_its_name_have_distinct_snapshots() -> None:
    process = Process()
    System(a=process)
    assert Freezer().freeze(process) != Freezer().freeze("a")


def test_redefined_class(monkeypatch: pytest.MonkeyPatch) -> None:
    """Re-running a notebook cell redefines a class; its instances must thaw to the new class."""
    freeze(Entry(1))
    redefined = type("Entry", (Entry,), {"__module__": __name__, "__qualname__": "Entry"})
    monkeypatch.setattr(sys.modules[__name__], "Entry", redefined)
    assert redefined is type(thaw(freeze(redefined(1))))
