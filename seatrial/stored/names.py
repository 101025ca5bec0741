"""Translate between today's names of modules and properties, and those in stored data.

``names.json`` has five tables:

- ``properties``: the current name of each renamed property. Traces and checkpoints record the former one,
  because trace ids hash it.
- ``negated_witnesses``: other names in the oldest traces, which are read but never written.
- ``stored_modules``: the current path of each module that traces still record under its former one.
- ``moved_modules`` and ``moved_names``: where the scenarios, mutants and properties of old traces are now.
"""

import json
import sys
from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import Any

_TABLES = json.loads(Path(__file__).with_suffix(".json").read_bytes())

PROPERTIES: dict[str, str] = _TABLES["properties"]

_CURRENT: dict[str, str] = {
    old: PROPERTIES.get(new, new) for old, new in _TABLES["negated_witnesses"].items()
} | PROPERTIES
_OTHER_SPELLING = {new: old for old, new in PROPERTIES.items()} | PROPERTIES
_STORED_MODULES: dict[str, str] = {new: old for old, new in _TABLES["stored_modules"].items()}
_CURRENT_MODULES: dict[str, str] = _TABLES["moved_modules"] | _TABLES["stored_modules"]

_TOP_LEVEL_MODULES = {
    **{
        f"model.kubernetes.mutants.{name}": f"seatrial.model.kubernetes.mutants.{name}"
        for name in ("apiserver", "control", "node", "store")
    },
    **{
        f"model.raft.mutants.{name}": f"seatrial.model.raft.mutants.{name}"
        for name in ("commitment", "disks", "logs", "membership", "votes")
    },
    "model.raft.mutants.offices": "seatrial.model.raft.mutants.leases",
    "model.raft.readings": "seatrial.article.evidence.readings",
}
"""The modules that traces of format 1 name without the prefix ``seatrial``."""


def current_property(name: str, catalogues: Iterable[object] = ()) -> str:
    """Return today's name of a property or lemma. A plugin's catalogue may list its own in ``RENAMED``."""
    for catalogue in catalogues:
        name = getattr(catalogue, "RENAMED", {}).get(name, name)
    return _CURRENT.get(name.replace("_", "-"), name)


def current_reference(name: str) -> str:
    """Return where a stored ``module:object`` is now. Other names stay as they are."""
    module, colon, attribute = name.partition(":")
    if not colon or (module in _TOP_LEVEL_MODULES and _is_users_own(module)):
        return name
    module = _TOP_LEVEL_MODULES.get(module, module)
    module = _CURRENT_MODULES.get(module, module)
    current: str = _TABLES["moved_names"].get(module, {}).get(attribute, attribute)
    return current if current.startswith("seatrial.") else f"{module}:{current}"


def _is_users_own(module: str) -> bool:
    return module in sys.modules or (
        Path(*module.split(".")).with_suffix(".py").is_file()
        and not Path(module.partition(".")[0]).is_symlink()
    )


def stored_module(module: str) -> str:
    """Return the name under which snapshots, and so trace ids, record a module.

    The modules of `seatrial.objects` are recorded without their group, except for ``threads``.
    """
    match str(module).split("."):  # a metaclass may have a descriptor in its place
        case ["seatrial", "objects", group, name] if group != "threads":
            return f"seatrial.objects.{name}"
    return _STORED_MODULES.get(str(module), module)


def stored_reference(name: str) -> str:
    """Return the ``module:name`` under which traces record a scenario, a mutant or a property."""
    module, colon, attribute = name.partition(":")
    return f"{_STORED_MODULES[module]}:{attribute}" if colon and module in _STORED_MODULES else name


def swap_names(value: Any) -> Any:
    """Convert the property names in JSON to their stored form, or back.

    Old and new names are exchanged, so that a user's property under either one survives a round trip.
    """
    return _replace(value, _OTHER_SPELLING)


def swap_trace_property(trace: Any) -> Any:
    """Apply `swap_names` to the property in the JSON of a trace, unless the user has defined it."""
    scenario, name = trace.get("scenario"), trace.get("property")
    is_built_in = isinstance(scenario, str) and ":" not in scenario.partition("@")[0]
    if not is_built_in or not isinstance(name, str) or trace.get("property_source"):
        return trace
    return {**trace, "property": swap_names(name)}


def is_same_option(stored: Any, given: Any) -> bool:
    """Return whether two values of an option are equal, whichever name they use for a property."""
    return bool(_replace(stored, PROPERTIES) == _replace(given, PROPERTIES))


def _replace(value: Any, names: Mapping[str, str]) -> Any:
    if isinstance(value, str):
        return names.get(value, value)
    if isinstance(value, dict):
        return {_replace(key, names): _replace(item, names) for key, item in value.items()}
    if isinstance(value, list | tuple):
        items = [_replace(item, names) for item in value]
        return items if isinstance(value, list) else tuple(items)
    return value
