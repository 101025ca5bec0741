"""Compare two local states field by field.

``seatrial cite`` compares the result with stored traces exactly, so its format is fixed.
"""

from collections.abc import Iterator
from types import NoneType
from typing import Any, get_args

import attrs
from attrs import frozen

from seatrial.checker.abridging import format_abridged, format_in_full
from seatrial.core.encoding import Opaque, format_value


@frozen
class FieldChange:
    """A field of a process that a step changed, with its value before and after, as text.

    `field` is dotted where records nest: ``disk.size``, or ``members[db1].size`` in a tuple of records with
    ids.
    """

    process: str
    field: str
    before: str
    after: str

    def __str__(self) -> str:
        return f"{self.process}: {self.field} {self.before} → {self.after}"


def changes(process: str, before: object, after: object, *, abridge: bool = False) -> tuple[FieldChange, ...]:
    """Return the fields in which two local states of a process differ."""
    format_pair = format_abridged if abridge else format_in_full
    return tuple(
        FieldChange(process, field, *format_pair(old, new)) for field, old, new in _changes((), before, after)
    )


def _changes(
    path: tuple[str, ...], before: Any, after: Any, *, as_unit: bool = False
) -> Iterator[tuple[str, Any, Any]]:
    """Yield (field, before, after). With `as_unit`, show a record as one value if its text differs."""
    if before == after:
        return
    names = _record_ids(before)
    if isinstance(before, Opaque):
        yield from _opaque_changes(path, before, after)
    elif as_unit and format_value(before) != format_value(after):
        yield ".".join(path), before, after
    elif type(before) is type(after) and attrs.has(type(before)):
        for field in attrs.fields(type(before)):
            if field.eq and not field.name.endswith("_"):  # a trailing underscore marks an internal field
                old, new = getattr(before, field.name), getattr(after, field.name)
                # An optional record in a list item is replaced rather than modified.
                is_optional = "[" in "".join(path) and NoneType in get_args(field.type)
                yield from _changes((*path, field.name), old, new, as_unit=is_optional)
    elif names and names == _record_ids(after):
        for name, old, new in zip(names, before, after, strict=True):
            yield from _changes((*path[:-1], f"{''.join(path[-1:])}[{name}]"), old, new)
    elif isinstance(before, frozenset) and isinstance(after, frozenset) and before - after and after - before:
        # Show only the replaced members.
        yield ".".join(path), before - after, after - before
    else:
        yield ".".join(path), before, after


def _opaque_changes(path: tuple[str, ...], before: Opaque, after: Any) -> Iterator[tuple[str, Any, Any]]:
    """Compare two opaque values part by part if they have the same parts, and otherwise as a whole."""
    parts, new_parts = before.named(), after.named() if isinstance(after, Opaque) else {}
    if parts and parts.keys() == new_parts.keys():
        for name, old in parts.items():
            yield from _changes((*path, name), old, new_parts[name])
    else:
        yield ".".join(path), before, after


def _record_ids(value: object) -> tuple[str, ...]:
    """Return the ids of a tuple of records with distinct ids, or an empty tuple for any other value."""
    if not isinstance(value, tuple) or not all(
        attrs.has(type(item)) and hasattr(item, "id") for item in value
    ):
        return ()
    names = tuple(str(item.id) for item in value)
    return names if len(set(names)) == len(names) else ()
