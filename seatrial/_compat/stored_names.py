"""Translate between the names of rules and properties that text shows, and those in JSON and stored data."""

from collections.abc import Iterable, Mapping
from functools import partial
from typing import Any

from seatrial._compat.table import ENTRY_POINTS, PROPERTIES, PROPERTY_ALIASES

_CURRENT = {old: PROPERTIES.get(new, new) for old, new in PROPERTY_ALIASES.items()} | PROPERTIES
_STORED = {new: old for old, new in PROPERTIES.items()}

_BUILT_IN = ("seatrial.properties.", "seatrial.article.", "seatrial.real.")
"""The packages that define properties. A user's property keeps its name, even if it equals one of these."""


def current_property(name: str, catalogues: Iterable[object] = ()) -> str:
    """Return today's name of a property or lemma. A plugin's catalogue may list its own in ``RENAMED``."""
    for catalogue in catalogues:
        name = getattr(catalogue, "RENAMED", {}).get(name, name)
    return _CURRENT.get(name.replace("_", "-"), name)


def group_names(group: str) -> list[str]:
    """Return all names of an entry-point group."""
    return [group, *(old for old, new in ENTRY_POINTS.items() if new == group)]


def stored_property(name: str) -> str:
    """Return the name under which a built-in property or lemma is stored."""
    return _STORED.get(name, name)


def stored_names(value: Any, properties: Iterable[Any]) -> Any:
    """Return JSON in which the keys and strings that name these properties or lemmas are as released."""
    names = {
        name: stored
        for prop in properties
        for name in (prop.name, getattr(prop, "family", None))
        if name and (stored := _STORED.get(name)) and _is_built_in(prop)
    }
    return _replace(value, names) if names else value


def stored_rule(protocol: type | None, name: str) -> str:
    """Return the name that JSON gives to a rule of a protocol."""
    renames: Mapping[str, str] = getattr(protocol, "__renamed_rules__", {})
    return next((old for old, new in renames.items() if new == name), name)


def _is_built_in(prop: Any) -> bool:
    function = getattr(prop, "check", None) or getattr(prop, "unmet_goal", None)
    while isinstance(function, partial):
        function = function.func
    return function is None or getattr(function, "__module__", "").startswith(_BUILT_IN)


def _replace(value: Any, names: Mapping[str, str]) -> Any:
    if isinstance(value, str):
        return names.get(value, value)
    if isinstance(value, dict):
        return {_replace(key, names): _replace(item, names) for key, item in value.items()}
    if isinstance(value, list | tuple):
        return type(value)(_replace(item, names) for item in value)
    return value
