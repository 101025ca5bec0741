"""Copy the entries of a program's log, so that they can be compared across hosts and over time."""

import sys
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import is_dataclass
from enum import Enum
from inspect import getmembers, isbuiltin, isdatadescriptor
from types import SimpleNamespace
from typing import Any

from seatrial.core.errors import WrongUsage

_ATOMS = (str, bytes, int, float, type(None))

CLASS = ""
"""The key under which the name of an object's class is stored in the dictionary of its fields."""


def plain(value: Any) -> Any:
    """Return a deep copy of a value in which objects are replaced with built-in types.

    Hosts may have their own copies of a class, whose instances would never compare equal.
    """
    if isinstance(value, _ATOMS) and not isinstance(value, Enum):
        return value
    if isinstance(value, Mapping):
        return {key: plain(item) for key, item in value.items()}
    if isinstance(value, set | frozenset):
        return sorted(map(plain, value), key=as_text)
    if type(value) is tuple:
        return tuple(map(plain, value))
    if type(value) is list:
        return list(map(plain, value))
    return plain(_content(value))


def _content(value: Any) -> object:
    """Return the data of an object as a built-in type."""
    if isinstance(value, Enum):
        return value.value
    if isinstance(value, bytearray | memoryview):
        return bytes(value)
    if isinstance(value, Sequence):
        return {**value._asdict(), CLASS: type(value).__name__} if hasattr(value, "_asdict") else list(value)
    if fields := _fields(value):
        return fields
    return _text(value)


def _text(value: object) -> str:
    """Return a text that stands for an object without attributes.

    This is its ``repr``, or the name of its class for a marker such as ``NoOp()`` that has the default one.

    Raises:
        WrongUsage: The object has the default ``repr``, but is implemented in C and may hide data.
    """
    text = repr(value)
    if text != object.__repr__(value):
        return text
    if _is_native(value):
        raise WrongUsage(f"the content of a {type(value).__name__} in its log cannot be read. {ENTRY_FORM}")
    return type(value).__name__


def _is_native(value: object) -> bool:
    """Return whether an object is implemented in C, where it may have data besides its attributes."""
    return any(base is not object and isbuiltin(vars(base).get("__new__")) for base in type(value).__mro__)


def _computed_fields(value: object) -> dict[str, object]:
    """Return the values of an object's public properties, or its `_text` if it is native and has none."""
    fields = {}
    for name, _ in getmembers(type(value), isdatadescriptor):
        if not name.startswith("_") and name != "term":
            with suppress(Exception):  # such as the command of a no-op
                fields[name] = getattr(value, name)
    return {"content": _text(value)} if not fields and _is_native(value) else fields


def _fields(value: Any) -> dict[str, object]:
    """Return the attributes of an object of the program or a library."""
    is_standard = str(type(value).__module__).partition(".")[0] in sys.stdlib_module_names
    if is_standard and not (isinstance(value, SimpleNamespace) or is_dataclass(value)):
        return {}
    state: Any = object.__getstate__(value)
    variables, slots = state if isinstance(state, tuple) else (state, None)
    fields = {**(variables or {}), **(slots or {})}
    own = {name: item for name, item in fields.items() if not name.startswith("__")}
    if hasattr(type(value), "ListFields"):  # a protobuf message
        own = {field.name: item for field, item in value.ListFields()}
        own[CLASS] = type(value).__name__
    elif not is_standard and own.keys() <= {"term"} and hasattr(value, "term"):
        own |= _computed_fields(value)
    if hasattr(value, "term"):  # it may be a property
        own["term"] = value.term
    return {**own, CLASS: type(value).__name__} if own else {}


def as_text(value: object) -> str:
    """Format a `plain` value. The text stays the same if the value passes through JSON."""
    if isinstance(value, dict):
        items = sorted(
            f"{key}: {as_text(item)}" if key != CLASS else str(item) for key, item in value.items()
        )
        return f"{{{', '.join(items)}}}"
    if isinstance(value, list | tuple):
        return f"[{', '.join(map(as_text, value))}]"
    return repr(value)


def split_entry(entry: object, index: int) -> tuple[Any, dict[object, object]]:
    """Split a `plain` log entry into its term and its other fields.

    Fields that are None are left out, and so is a field ``index`` that equals `index`.
    """
    if entry is None:
        return None, {}
    if isinstance(entry, dict) and "term" in entry:
        term = entry["term"]
        fields = {name: item for name, item in entry.items() if name != "term"}
    elif isinstance(entry, list | tuple) and entry:
        term = entry[0]
        fields = dict(enumerate(entry[1:]))
    else:
        raise WrongUsage(f"its log has the entry {as_text(entry)}, which has no term. {ENTRY_FORM}")
    if fields.get("index") == index:
        del fields["index"]
    return term, {name: item for name, item in fields.items() if item is not None}


ENTRY_FORM = "Return each entry as (term, command), or as a dict or object with the field term"
