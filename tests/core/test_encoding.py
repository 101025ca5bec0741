"""Canonical JSON encoding of model values, and their human-readable formatting."""

import json
from enum import Enum, IntEnum, StrEnum, auto
from typing import Any

import pytest
from attrs import field, frozen
from hypothesis import given
from hypothesis import strategies as st

from seatrial.core.encoding import encode, format_value
from seatrial.core.process import ProcessId


class Request(Enum):
    VOTE = auto()


class Response(Enum):
    VOTE = auto()


class Location(Enum):
    HOME = (0, 0)


class Level(IntEnum):
    LOW = 1


class Name(StrEnum):
    ANNA = "anna"


@frozen
class Point:
    x: Any
    y: Any = 0


@frozen
class Vector:
    x: Any
    y: Any = 0


@frozen
class Commented:
    number: int
    note: str = field(eq=False, default="")


@frozen
class Typed:
    type: str


@pytest.mark.parametrize(
    ("value", "encoded"),
    [
        (None, None),
        (True, True),
        (7, 7),
        (0.5, 0.5),
        ("Å", "Å"),
        (ProcessId("n1"), "n1"),
        ((1, (2,)), [1, [2]]),
        ([1, 2], [1, 2]),
        (frozenset({3, 1, 2}), {"set": [1, 2, 3]}),
        (frozenset(), {"set": []}),
        (Request.VOTE, {"type": "Request", "value": 1}),
        (Location.HOME, {"type": "Location", "value": [0, 0]}),
        (Level.LOW, 1),
        (Name.ANNA, "anna"),
        (Point(1), {"type": "Point", "x": 1, "y": 0}),
        (Point(Point(1), (None,)), {"type": "Point", "x": {"type": "Point", "x": 1, "y": 0}, "y": [None]}),
        (Typed("x"), {"type": "Typed", "type_": "x"}),
        ({"a": (1,), 2: None}, {"a": [1], "2": None}),
    ],
    ids=str,
)
def test_encode(value: object, encoded: object) -> None:
    """Values are encoded structurally. Records and enum members include their class name."""
    assert encode(value) == encoded
    assert json.loads(json.dumps(encode(value))) == encoded


def test_str_subclass_is_encoded_as_plain_str() -> None:
    assert type(encode(ProcessId("n1"))) is str


def test_sets_are_sorted() -> None:
    points = [Point(number) for number in range(20)]
    assert encode(frozenset(points)) == encode(frozenset(reversed(points)))
    assert encode(frozenset(points))["set"][0] == {"type": "Point", "x": 0, "y": 0}


def test_fields_excluded_from_equality_are_omitted() -> None:
    assert encode(Commented(1, "a")) == encode(Commented(1, "b")) == {"type": "Commented", "number": 1}


@pytest.mark.parametrize("value", [object(), {1: object()}, (b"bytes",), range(3), lambda: None, 1j])
def test_unsupported_type_is_rejected(value: object) -> None:
    with pytest.raises(
        TypeError, match="a model's values must be frozen records, tuples, sets, strings or numbers"
    ):
        encode(value)


ATOMS = (
    st.none() | st.integers(-2, 2) | st.sampled_from(["", "a", "set", "type", *Request, *Response, *Location])
)
VALUES = st.recursive(
    ATOMS,
    lambda inner: st.one_of(
        st.lists(inner, max_size=2).map(tuple),
        st.frozensets(inner, max_size=2),
        st.builds(Point, inner, inner),
        st.builds(Vector, inner, inner),
    ),
    max_leaves=4,
)


@given(VALUES, VALUES)
def test_encodings_are_equal_iff_values_are_equal(a: object, b: object) -> None:
    """A collision would merge distinct states."""
    assert (a == b) == (encode(a) == encode(b))


@pytest.mark.parametrize(
    ("a", "b"),
    [
        (Request.VOTE, Response.VOTE),
        ((), frozenset()),
        (Point(1), Vector(1)),
        (1, "1"),
        (None, "none"),
        ((1, 2), (2, 1)),
    ],
    ids=str,
)
def test_similar_values_have_different_encodings(a: object, b: object) -> None:
    assert a != b
    assert encode(a) != encode(b)


@pytest.mark.parametrize(
    ("value", "expected"),
    [
        (None, "none"),
        (0, "0"),
        (False, "no"),
        ("n1", "n1"),
        ((), "[]"),
        (("a", None, ("b",)), "[a, none, [b]]"),
        (["a"], "[a]"),
        (frozenset(), "{}"),
        (frozenset({"n2", "n1", None}), "{n1, n2, none}"),
        (frozenset({10, 9}), "{10, 9}"),
    ],
    ids=lambda value: value if isinstance(value, str) else type(value).__name__,
)
def test_values_are_formatted_on_one_line(value: object, expected: str) -> None:
    """Set elements are sorted by their formatted text."""
    assert format_value(value) == expected


def test_records_and_enums_are_formatted_with_str() -> None:
    assert (
        format_value((Location.HOME, Commented(1, "x"))) == "[Location.HOME, Commented(number=1, note='x')]"
    )
