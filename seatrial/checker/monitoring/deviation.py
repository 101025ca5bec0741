"""Format, compare and type-check the return values of mutated rules."""

import inspect
import re
from collections.abc import Iterable, Iterator
from contextlib import suppress
from enum import Enum
from types import UnionType
from typing import Any, Self, Union, get_args, get_origin, get_type_hints

import attrs
from attrs import frozen

from seatrial.checker.changes import changes
from seatrial.core.encoding import Json, format_value
from seatrial.support.printable import truncate
from seatrial.support.text import Identifier, joined, say

MAX_LENGTH = 90
"""The maximum number of characters shown for an argument, a result or a state."""


@frozen
class Deviation:
    """A call in which a mutated rule and the correct rule gave different results, formatted for reports.

    Attributes:
        rule: The name of the rule.
        arguments: The name and the formatted value of each argument.
        mutated: The result of the mutated rule.
        correct: The result of the correct rule.
        process: The process that called the rule, or an empty string if it is unknown.
    """

    rule: str
    arguments: tuple[tuple[str, str], ...]
    mutated: str
    correct: str
    process: str = ""

    @property
    def call(self) -> str:
        """The rule with its arguments, such as ``is_full (size 1)``."""
        rule = Identifier(self.rule)
        return say("{} ({})", rule, format_fields(self.arguments)) if self.arguments else rule


@frozen
class RuleCalls:
    """The number of distinct calls to a mutated rule, and how many deviated from the correct rule.

    For a mutant of several rules, the numbers are totals, `parts` has the statistics of each rule, and
    `rule` names the first that deviated, if any did.
    """

    rule: str
    calls: int
    deviations: int
    first: Deviation | None
    parts: tuple["RuleCalls", ...] = attrs.field(default=(), kw_only=True, repr=False)

    @property
    def by_rule(self) -> tuple["RuleCalls", ...]:
        """The statistics of each mutated rule."""
        return self.parts or (self,)

    def as_json(self) -> Json:
        """Return the statistics as a JSON object."""
        call = self.first
        first = call and {"arguments": dict(call.arguments), "wrong": call.mutated, "right": call.correct}
        totals = {"name": self.rule, "asked": self.calls, "otherwise": self.deviations, "first": first}
        return {**totals, "rules": [part.as_json() for part in self.parts]} if self.parts else totals


def format_result(value: Any) -> str:
    """Format an argument or a result. A record without its own ``__str__`` is shown by its fields."""
    if value is None or isinstance(value, bool):
        return str(value)
    if attrs.has(type(value)) and "__str__" not in vars(type(value)):
        names = [
            field.name for field in attrs.fields(type(value)) if field.eq and not field.name.endswith("_")
        ]
        return format_fields((name, format_result(getattr(value, name))) for name in names)
    return truncate(format_value(value), MAX_LENGTH) or "nothing"


def format_difference(left: object, right: object) -> tuple[str, str]:
    """Return the texts of two results. For two attrs instances of one class, show only differing fields."""
    changed = changes("", left, right) if type(left) is type(right) and attrs.has(type(left)) else ()
    if not changed:
        return format_result(left), format_result(right)
    before = format_fields((change.field, change.before) for change in changed)
    return before, format_fields((change.field, change.after) for change in changed)


def format_fields(fields: Iterable[tuple[str, str]]) -> str:
    """Format (name, value) pairs on one line."""
    pairs = (say("{field} {value}", field=name, value=value) for name, value in fields)
    return truncate(joined(", ", pairs), MAX_LENGTH)


def return_type(method: Any, owner: type) -> Any:
    """Return the annotated return type of a method of a class; Any where it is not known."""
    function = inspect.unwrap(getattr(method, "__func__", method))
    try:
        return get_type_hints(function, localns={owner.__name__: owner}).get("return", Any)
    except (NameError, TypeError, SyntaxError, AttributeError):
        return Any


def find_type_error(value: Any, expected: Any) -> str | None:
    """Return a description of how a value violates the annotation `expected`, or None if it does not.

    The fields of an attrs instance are checked too, against their own annotations.
    """
    if type(value) is expected and expected in {bool, int}:
        return None
    # Imported lazily, because it is slow to import.
    from typeguard import CollectionCheckStrategy, ForwardRefPolicy, TypeCheckError, check_type  # noqa: PLC0415

    # A mutant may add its own records to a set, for example to count a vote twice.
    plain = (
        frozenset(item for item in value if not attrs.has(type(item))) if type(value) is frozenset else value
    )
    try:
        if isinstance(value, bool) and expected in {int, float}:
            raise TypeCheckError("")  # noqa: TRY301  # to Python, a bool is an int
        check_type(
            plain,
            _widen_str_types(expected),
            forward_ref_policy=ForwardRefPolicy.IGNORE,
            collection_check_strategy=CollectionCheckStrategy.ALL_ITEMS,
        )
    except TypeCheckError:
        type_name = re.sub(r"\b(\w+\.)+", "", inspect.formatannotation(expected))  # without modules
        return f"{truncate(repr(value), MAX_LENGTH)} (expected {type_name})"
    for name, field_type in _field_types(value):
        error = find_type_error(getattr(value, name), field_type)
        if error is not None:
            return f"a {type(value).__name__} with {name} {error}"
    return None


def _widen_str_types(expected: Any) -> Any:
    """Replace subclasses of `str` in a type with `str`, since a rule may return a plain string as an id."""
    if isinstance(expected, type) and issubclass(expected, str) and not issubclass(expected, Enum):
        return str
    arguments = tuple(map(_widen_str_types, get_args(expected)))
    if not arguments:
        return Any if expected is Self else expected
    origin = get_origin(expected)
    return (Union if origin is UnionType else origin)[arguments]


def _field_types(record: Any) -> Iterator[tuple[str, Any]]:
    """Yield the names and types of an attrs instance's fields, if they can be resolved."""
    kind = type(record)
    if attrs.has(kind):
        with suppress(NameError, TypeError, SyntaxError, AttributeError):
            yield from ((field.name, field.type) for field in attrs.fields(attrs.resolve_types(kind)))


def most_deviating(*statistics: RuleCalls | None) -> RuleCalls | None:
    """Return the call statistics in which the mutated rule differed most often from the correct one."""
    return max(filter(None, statistics), key=lambda calls: (calls.deviations, calls.calls), default=None)
