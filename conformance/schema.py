"""Compare the audit's table of fields and admission plugins with those of an API server."""

import re
from collections.abc import Collection, Iterator, Mapping
from typing import Any

from seatrial.audit.dump.classification import PLUGINS, TABLE, Entry, Treatment, entries

Schema = Mapping[str, Any]


def default_plugins(help_text: str) -> list[str]:
    """Return the admission plugins that ``kube-apiserver --help`` lists as enabled by default."""
    match = re.search(r"default\s+enabled\s+ones\s+\(([^)]*)\)", help_text)
    return re.findall(r"\w+", match[1]) if match else []


def differences(openapi: Schema, plugins: Collection[str]) -> list[str]:
    """List where the table disagrees with the document at ``/openapi/v2`` and with the default plugins."""
    found = list(_name_differences(PLUGINS, plugins))
    for name in TABLE.keys() - {PLUGINS}:
        fields = _fields_of(openapi, name)
        found += _name_differences(name, fields)
        for field in fields.keys() & entries(name).keys():
            problems = _field_differences(openapi, entries(name)[field], fields[field])
            found += (f"{name}: {field} {problem}" for problem in problems)
    return sorted(found)


def _fields_of(openapi: Schema, name: str) -> Schema:
    for group in ("core", "apps", "batch", "policy", "admissionregistration", "meta"):
        for key, definition in openapi["definitions"].items():
            if key.endswith(f".{group}.v1.{name}"):
                return dict(definition.get("properties", {}))
    return {}


def _name_differences(name: str, served: Collection[str]) -> Iterator[str]:
    yield from (f"{name}: {field} is not in the table" for field in served if field not in entries(name))
    for field, entry in entries(name).items():
        is_expected = any(row.is_in_schema for row in entry.rows)
        if is_expected != (field in served):
            yield f"{name}: {field} is {'not' if is_expected else 'now'} in Kubernetes"


def _field_differences(openapi: Schema, entry: Entry, field: Schema) -> Iterator[str]:
    item = field.get("items", field)
    inner = item.get("$ref", "").rpartition(".")[2]
    is_modelled = any(row.treatment is Treatment.MODELLED for row in entry.rows)
    if entry.type and entry.type != inner:
        yield f"does not have the type {entry.type}"
    if is_modelled and not entry.type and _fields_of(openapi, inner):
        yield "is modelled, but its fields are not in the table"
    if is_modelled or entry.row is None:
        for value in filter(None, item.get("enum", ())):
            if value not in entry.values:
                yield f"has the value {value}, which is not in the table"
