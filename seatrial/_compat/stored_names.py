"""Translate between the names of rules and properties that text shows, and those in JSON and stored data."""

from collections.abc import Callable, Iterable, Mapping
from functools import partial
from types import FunctionType
from typing import Any

from seatrial._compat.table import ENTRY_POINTS, PROPERTIES, PROPERTY_ALIASES, STORED_MODULES
from seatrial._compat.two_names import OLD_PROPERTIES, OTHER_SPELLING, ByProperty, new_spelling, support_yaml

_CURRENT = {old: PROPERTIES.get(new, new) for old, new in PROPERTY_ALIASES.items()} | PROPERTIES

_STORED_MODULE = {new: old for old, new in STORED_MODULES.items()}

_BUILT_IN = ("seatrial.properties.", "seatrial.scenarios.", "seatrial.article.", "seatrial.real.")
"""The packages that define properties. A user's property keeps its name, even if it equals one of these."""

_KEYED_BY_NAME = {"properties", "fairness", "witnesses", "rules_called"}
"""The objects in a JSON report that a program may index with a name from a result."""


def current_property(name: str, catalogues: Iterable[object] = ()) -> str:
    """Return today's name of a property or lemma. A plugin's catalogue may list its own in ``RENAMED``."""
    for catalogue in catalogues:
        name = getattr(catalogue, "RENAMED", {}).get(name, name)
    return _CURRENT.get(name.replace("_", "-"), name)


def with_current_keys(texts: Mapping[str, str], properties: Iterable[object]) -> ByProperty:
    """Return a mapping with today's names as keys. One of the `properties` may keep an old name."""
    known = {getattr(prop, "name", None) for prop in properties}
    return ByProperty({key if key in known else current_property(key): texts[key] for key in texts})


def group_names(group: str) -> list[str]:
    """Return all names of an entry-point group."""
    return [group, *(old for old, new in ENTRY_POINTS.items() if new == group)]


def swap_names(value: Any) -> Any:
    """Convert the property names in JSON to their stored form, or back.

    Old and new names are exchanged, so that a user's property under either one survives a round trip.
    """
    return _replace(value, OTHER_SPELLING)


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


def stored_report(report: dict[str, Any], scenario: Any) -> dict[str, Any]:
    """Return the JSON of a search, a simulation or a mutant, with the released names of the scenario."""
    rule, report = partial(stored_rule, scenario.protocol), dict(report)
    conversions: dict[str, Callable[[Any], Any]] = {
        "rule": rule,
        "mutant_rule": partial(_stored_calls, scenario.protocol),
        "rules_called": lambda counts: {rule(name): count for name, count in counts.items()},
        "rules_never_called": lambda names: list(map(rule, names)),
    }
    rename = partial(stored_names, properties=scenario.all_properties)
    for key, value in report.items():
        if value and key not in {"name", "mutant", "scenario", "parameters"}:
            report[key] = conversions.get(key, rename)(value)
            if key in _KEYED_BY_NAME and isinstance(value, dict) and set(value) != set(report[key]):
                support_yaml()
                report[key] = ByProperty(report[key])
    if isinstance(report.get("witnesses"), list):
        report["witnesses"].sort()
    return report


def stored_names(value: Any, properties: Iterable[Any]) -> Any:
    """Return JSON in which the keys and strings that name these properties or lemmas are as released."""
    names = {
        name: stored
        for prop in properties
        for name in (prop.name, getattr(prop, "family", None))
        if name and (stored := OLD_PROPERTIES.get(name)) and _is_built_in(prop)
    }
    return _replace(value, names) if names else value


def _stored_calls(protocol: type | None, calls: dict[str, Any]) -> dict[str, Any]:
    stored = {**calls, "name": stored_rule(protocol, calls["name"])}
    if "rules" in calls:
        stored["rules"] = [_stored_calls(protocol, part) for part in calls["rules"]]
    return stored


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
        name = new_spelling(value)
        return names.get(name, name)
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
    return _STORED_MODULE.get(str(module), module)


def stored_reference(name: str) -> str:
    """Return the ``module:name`` under which traces record a scenario, a mutant or a property."""
    module, colon, attribute = name.partition(":")
    return f"{_STORED_MODULE[module]}:{attribute}" if colon and module in _STORED_MODULE else name


def without_match_index(action: Any) -> Any:
    """Return an encoded action as a trace id covers it: without the index that only the model reads."""
    match action:
        case {"message": {"type": "RealMessage"} as message}:
            return {
                **action,
                "message": {key: part for key, part in message.items() if key != "match_index_"},
            }
    return action
