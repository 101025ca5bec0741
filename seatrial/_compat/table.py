"""The tables of old names: the files in ``tables/``, merged. `seatrial._compat` describes the sections."""

import json
from pathlib import Path
from typing import Any

Renames = dict[str, str]
"""New names by old name."""


def merge(table: dict[str, Any], addition: dict[str, Any], source: str) -> None:
    """Add the entries of a file to a table. Raises ValueError if they contradict each other."""
    for key, value in addition.items():
        if key in table and isinstance(value, dict):
            merge(table[key], value, source)
        elif table.setdefault(key, value) != value:
            raise ValueError(f"{source} maps {key} to {value}, but another table maps it to {table[key]}")


def _load() -> dict[str, Any]:
    table: dict[str, Any] = {}
    for path in sorted(Path(__file__).with_name("tables").glob("*.json")):
        merge(table, json.loads(path.read_bytes()), path.name)
    return table


TABLE = _load()
STORED_MODULES: Renames = TABLE.get("stored_modules", {})
MODULES: Renames = TABLE.get("modules", {}) | STORED_MODULES
NAMES: dict[str, Renames] = TABLE.get("names", {})
MEMBERS: dict[str, dict[str, Renames]] = TABLE.get("members", {})
RULES: dict[str, dict[str, Renames]] = TABLE.get("rules", {})
PROPERTIES: Renames = TABLE.get("properties", {})
PROPERTY_ALIASES: Renames = TABLE.get("property_aliases", {})
PATCHES: dict[str, str] = TABLE.get("patches", {})
ENTRY_POINTS: Renames = TABLE.get("entry_points", {})
