"""Find the fields of an object that the audit does not model, using the table in `classification`."""

from collections.abc import Iterator
from typing import NamedTuple

from seatrial.audit.cause import Doubt
from seatrial.audit.dump.classification import Row, Treatment, entries
from seatrial.manifests.fields import Fields
from seatrial.support.text import Identifier, say


class Unread(NamedTuple):
    """A field that is present and not modelled. `row` is None if the table does not have it either."""

    doubt: Doubt
    row: Row | None


def unread_fields(item: Fields, type_name: str, path: str) -> Iterator[Unread]:
    """Yield each field of an object, at any depth, that is set and is unknown or not modelled.

    `type_name` is the object's type in the table. `path` is the prefix of the names that ``--accept`` takes.
    It restarts as ``pod`` in any PodSpec, so that a field has the same name in a pod and in its template.
    """
    known = entries(type_name)
    for field, value in item.content.items():
        if value in (None, "", []):
            continue
        entry = known.get(field)
        if entry is None:
            name = f"{path}.{field}".encode(errors="replace").decode()  # JSON can hold unpaired surrogates
            yield Unread(Doubt(say("the field {} is not known", Identifier(name)), name=name), None)
        elif entry.type:
            inner = "pod" if entry.type == "PodSpec" else f"{path}.{field}"
            for child in item.objects(field) if isinstance(value, list) else [item[field]]:
                yield from unread_fields(child, entry.type, inner)
        elif entry.values:
            for text in item.texts(field) if isinstance(value, list) else [item.text(field)]:
                row = entry.values.get(text.lower() if text in {"True", "False"} else text, entry.row)
                if row is None or row.treatment is Treatment.NOT_MODELLED:
                    yield _unread(path, field, text, row)
        elif entry.row and entry.row.treatment is Treatment.NOT_MODELLED:
            yield _unread(path, field, "", entry.row)


def _unread(path: str, field: str, value: str, row: Row | None) -> Unread:
    name = f"{path}.{field}"
    template = row.reason if row else "the value of {name} is not known"
    reason = say(template, name=Identifier(name), field=Identifier(field), value=Identifier(value))
    return Unread(Doubt(reason, name=name), row)
