"""Translate between the names of rules and properties that text shows, and those in JSON and stored data."""

from collections.abc import Callable, Iterable, Mapping
from functools import partial
from types import FunctionType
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


def swap_names(value: Any) -> Any:
    """Convert the property names in JSON to their stored form, or back.

    Old and new names are exchanged, so that a user's property under either one survives a round trip.
    """
    return _replace(value, _STORED | PROPERTIES)


def is_same_option(stored: Any, given: Any) -> bool:
    """Return whether two values of an option are equal, whichever name they use for a property."""
    return bool(_replace(stored, PROPERTIES) == _replace(given, PROPERTIES))


def swap_trace_property(trace: Any) -> Any:
    """Apply `swap_names` to the property in the JSON of a trace, unless the user has defined it."""
    scenario, name = trace.get("scenario"), trace.get("property")
    is_built_in = isinstance(scenario, str) and ":" not in scenario.partition("@")[0]
    if not is_built_in or not isinstance(name, str) or trace.get("property_source"):
        return trace
    return {**trace, "property": swap_names(name)}


class _Renamed(str):
    """Today's name of a rule, property or lemma. It equals the `old` one too, as released programs expect.

    It can have only one hash, so a set or a dictionary finds it under today's name alone.
    """

    __slots__ = ("old",)
    __hash__ = str.__hash__
    old: str

    def __eq__(self, other: object) -> bool:
        return other in (str(self), self.old)

    def __ne__(self, other: object) -> bool:
        return not self == other


def comparable(name: str, old: str | None = None) -> str:
    """Return a name in a form that also equals `old`, by default the old name of such a property."""
    old = old or _STORED.get(name, name)
    if old is name or old == str(name):
        return name
    renamed = _Renamed(name)
    renamed.old = old
    return renamed


class ByProperty(dict[str, str]):
    """A dictionary in which a property can also be looked up under its old name."""

    def __getitem__(self, name: str) -> str:
        return super().__getitem__(self._key(name))

    def __contains__(self, name: Any) -> bool:
        return super().__contains__(self._key(name))

    def get(self, name: str, default: Any = None) -> Any:
        return super().get(self._key(name), default)

    def _key(self, name: str) -> str:
        return name if super().__contains__(name) else PROPERTIES.get(name, name)


class PropertyNames(frozenset[str]):
    """A set in which a property is also found under its old name."""

    def __contains__(self, name: Any) -> bool:
        return super().__contains__(name) or super().__contains__(PROPERTIES.get(name, name))


def stored_report(report: dict[str, Any], scenario: Any) -> dict[str, Any]:
    """Return the JSON of a search, a simulation or a mutant, with the released names of the scenario."""
    rule, report = partial(stored_rule, scenario.protocol), dict(report)
    conversions: dict[str, Callable[[Any], Any]] = {
        "rule": rule,
        "mutant_rule": lambda calls: {**calls, "name": rule(calls["name"])},
        "rules_called": lambda counts: {rule(name): count for name, count in counts.items()},
        "rules_never_called": lambda names: list(map(rule, names)),
    }
    rename = partial(stored_names, properties=scenario.all_properties)
    for key, value in report.items():
        if value and key not in {"name", "mutant", "scenario", "parameters"}:
            report[key] = conversions.get(key, rename)(value)
    if isinstance(report.get("witnesses"), list):
        report["witnesses"].sort()
    return report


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
    return function is None or _is_built_in_function(function)


def _is_built_in_function(function: Any) -> bool:
    while isinstance(function, partial):
        function = function.func
    module = getattr(function, "__module__", None) or ""
    if module.startswith("seatrial.core."):  # a decorator's wrapper
        inner = (cell.cell_contents for cell in getattr(function, "__closure__", None) or ())
        return any(
            _is_built_in_function(value) for value in inner if isinstance(value, FunctionType | partial)
        )
    return module.startswith(_BUILT_IN)


def _replace(value: Any, names: Mapping[str, str]) -> Any:
    if isinstance(value, str):
        return names.get(value, value)
    if isinstance(value, dict):
        return {_replace(key, names): _replace(item, names) for key, item in value.items()}
    if isinstance(value, list | tuple):
        items = [_replace(item, names) for item in value]
        return items if isinstance(value, list) else tuple(items)
    return value


def stored_module(module: str) -> str:
    """Return the name under which snapshots, and so trace ids, record a module.

    The modules of `seatrial.objects` have kept their last names, but were not in groups, except ``threads``.
    """
    match str(module).split("."):  # a metaclass may have a descriptor in its place
        case ["seatrial", "objects", group, name] if group != "threads":
            return f"seatrial.objects.{name}"
    return module
