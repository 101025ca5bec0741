"""Python values as expressions of the Informal Trace Format (Apalache, ADR-015)."""

import re
from collections.abc import Iterable, Mapping, Sequence
from collections.abc import Set as AbstractSet
from enum import Enum, Flag
from inspect import isroutine
from keyword import iskeyword
from numbers import Number
from types import SimpleNamespace
from typing import Any

from attrs import evolve, frozen

from seatrial.core.encoding import Json, fields_of

UNIT = "U_OF_UNIT"
"""Apalache's value for a variant without a payload."""


@frozen
class Encoder:
    """Encodes values, with the options that apply at one position in a state."""

    has_lists: bool = False
    """Whether the model can hold lists. If it cannot, its tuples stand for lists."""
    tags_records: bool = False
    """Whether records are wrapped in a variant with the name of their class."""
    ancestors: tuple[int, ...] = ()
    """The ids of the enclosing values, innermost first."""

    def encode(self, value: Any) -> Json:
        """Return the ITF expression for any value."""
        if id(value) in self.ancestors:
            return _variant("Cycle", str(self.ancestors.index(id(value)) + 1))
        scalar = _scalar(value)
        if scalar is not None:
            return scalar
        return evolve(self, ancestors=(id(value), *self.ancestors)).encode_compound(value)

    def encode_compound(self, value: Any) -> Json:
        """Encode a collection or an object."""
        names = fields_of(type(value))
        if names is None and isinstance(value, tuple):
            names = getattr(value, "_fields", None)
        if names is not None:
            return self._object(value, {name: getattr(value, name) for name in names})
        if isinstance(value, Mapping):
            pairs = zip(self._distinct(value), map(self.encode, value.values()), strict=True)
            return {"#map": [*map(list, pairs)]}
        if isinstance(value, AbstractSet):
            return {"#set": sorted(self._distinct(value), key=repr)}
        if isinstance(value, Sequence):
            items = [*map(self.encode, value)]
            return {"#tup": items} if self.has_lists and isinstance(value, tuple) else items
        attributes = _attributes(value)
        if attributes or isinstance(value, SimpleNamespace) or " at 0x" in str(value):
            return self._object(value, attributes)
        return _variant(type(value).__name__, str(value))  # a date, for example

    def _distinct(self, values: Iterable[Any]) -> list[Json]:
        """Encode keys or members. Records that differ only in their class are tagged with it."""
        encoded = [*map(self.encode, values)]
        return [*map(evolve(self, tags_records=True).encode, values)] if has_duplicates(encoded) else encoded

    def _object(self, value: Any, fields: Mapping[str, Any]) -> Json:
        record = {name: self.encode(field) for name, field in fields.items()}
        # A reader would take the first for a variant, and itf-py rejects the second.
        is_map = record.keys() == {"tag", "value"} or not all(map(_is_name, record))
        if is_map:
            record = {"#map": [*map(list, record.items())]}
        if isinstance(value, SimpleNamespace) or (fields and not self.tags_records):
            return record
        return _variant(type(value).__name__, {"fields": record} if is_map else record or UNIT)


def has_duplicates(expressions: Sequence[Json]) -> bool:
    """Return whether two expressions are equal, which no keys of a map or members of a set may be."""
    return len({*map(repr, expressions)}) < len(expressions)


def _scalar(value: Any) -> Json:  # noqa: PLR0911  # one case per type
    """Encode a value that has no parts; return None for any other."""
    match value:
        case None:
            return _variant("Nothing")
        case bool():
            return value
        case str():
            return str.__str__(value)
        case int():
            return {"#bigint": str(int(value))}
        case Flag():
            return {"#set": sorted(str(member.name) for member in value)}
        case Enum():
            return _variant(value.name)
        # ITF lacks these types. Unlike #unserializable, a variant can be a key in itf-py.
        case Number():
            return _variant(type(value).__name__, str(value))
        case bytes() | bytearray():
            return _variant("bytes", value.hex())
    if isinstance(value, type) or isroutine(value):
        return _variant("callable", value.__qualname__)
    return None


def _attributes(value: object) -> dict[str, Any]:
    """Return an object's ``__dict__`` and slots, unless all are private and it defines ``__str__``."""
    state: Any = object.__getstate__(value)
    parts = state if isinstance(state, tuple) else (state,)
    attributes = {name: field for part in parts for name, field in (part or {}).items()}
    is_opaque = type(value).__str__ is not object.__str__ and not any(map(_is_name, attributes))
    return {} if is_opaque else attributes


def _is_name(text: str) -> bool:
    return text.isidentifier() and not iskeyword(text) and not text.startswith("_")


def _variant(tag: str, value: Json = UNIT) -> Json:
    if not tag.isidentifier() or iskeyword(tag):
        tag = "_" + re.sub(r"\W", lambda match: f"_{ord(match[0]):x}_", tag)
    return {"tag": tag, "value": value}
