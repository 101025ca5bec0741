"""The list of the fields that the audit does not model, grouped by the reason."""

from collections import defaultdict
from collections.abc import Iterator

from seatrial.audit.dump.classification import TABLE, Treatment


def audit_fields() -> Iterator[str]:
    by_reason: dict[str, list[str]] = defaultdict(list)
    for type_name, rows in TABLE.items():
        for row in rows:
            if row.treatment is Treatment.NOT_MODELLED:
                fields = ", ".join(map(_field, row.fields.split()))
                reason = row.reason.format(field="listed", value="that it names")
                by_reason[reason].append(f"{type_name}: {fields}")
    for reason, entries in by_reason.items():
        yield f"- {'; '.join(entries)}. {reason[:1].upper()}{reason[1:]}."


def _field(word: str) -> str:
    field, _, values = word.partition("=")
    name = field.partition(":")[0]
    return f"`{name}` (`{values.replace('|', '`, `')}`)" if values else f"`{name}`"
