"""The table of the fields that the audit understands."""

from collections.abc import Iterator

from seatrial.audit.dump.classification import TABLE


def audit_fields() -> Iterator[str]:
    yield "| Type | Fields | Treatment | Reason |"
    yield "|---|---|---|---|"
    for name, rows in TABLE.items():
        for row in rows:
            fields = ", ".join(map(_field, row.fields.split()))
            reason = row.reason.format(field="…", value="…")
            yield f"| {name if row is rows[0] else ''} | {fields} | {row.treatment} | {reason} |"


def _field(word: str) -> str:
    field, _, values = word.partition("=")
    name = field.partition(":")[0]
    return f"`{name}` (`{values.replace('|', '`, `')}`)" if values else f"`{name}`"
