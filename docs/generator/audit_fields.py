"""The lists of the fields that the audit understands, grouped by their treatment and its reason."""

from collections import defaultdict
from collections.abc import Iterator

from seatrial.audit.dump.classification import TABLE, Treatment


def audit_fields() -> Iterator[str]:
    for treatment in (Treatment.NOT_MODELLED, Treatment.MODELLED, Treatment.IRRELEVANT):
        yield f"\n## {treatment.capitalize()}\n"
        for reason, fields_by_type in _fields_by_reason(treatment).items():
            yield f"- {reason[:1].upper() + reason[1:] or 'Without a qualification'}:"
            for name, fields in fields_by_type.items():
                yield f"    - {name}: {', '.join(fields)}"


def _fields_by_reason(treatment: Treatment) -> dict[str, dict[str, list[str]]]:
    groups: dict[str, dict[str, list[str]]] = defaultdict(lambda: defaultdict(list))
    for name, rows in TABLE.items():
        for row in rows:
            if row.treatment is treatment:
                reason = row.reason.format(field="…", value="…")
                groups[reason][name].extend(map(_field, row.fields.split()))
    return groups


def _field(word: str) -> str:
    field, _, values = word.partition("=")
    name = field.partition(":")[0]
    return f"`{name}` (`{values.replace('|', '`, `')}`)" if values else f"`{name}`"
