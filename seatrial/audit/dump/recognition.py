"""Decide whether a file without readable objects is the output of a failed attempt to dump some.

If ``kubectl get pdb -o json > pdb.json`` fails, the file is empty or holds an error. Skipping it would make
the cluster seem to have no disruption budgets, and a drain that blocks would seem to complete.

Error messages have no fixed form, so they cannot all be recognized. The test is therefore reversed: a file
that may have been meant as a dump counts as a failed one unless its content is recognizably something else,
such as objects of other kinds, a table, or plain settings. A failed dump keeps the audit from passing.
"""

import json
import re
from pathlib import PurePath
from typing import Any

from seatrial.audit.dump import relevance
from seatrial.audit.dump.bundles import BundleFile
from seatrial.audit.dump.tables import bare_names, csv_records, named_objects
from seatrial.core.errors import WrongUsage
from seatrial.manifests.documents import KUBECTL_ERROR, parse_documents
from seatrial.manifests.objects import COMMON_KEYS

_ERROR_KEYS = frozenset({"error", "errors", "message", "stderr"})
_ENVELOPE_KEYS = COMMON_KEYS | _ERROR_KEYS | {"body", "code", "detail", "msg", "output", "reason", "stdout"}
_NO_ERROR: tuple[object, ...] = (None, 0, "", "0", "false", [], {})
_STRING = re.compile(r'"((?:[^"\\]|\\.)*)"(:?)')
_SETTING = re.compile(r"[a-z\d][\w./:@-]{0,80}|", re.ASCII)


def may_replace_objects(file: BundleFile, text: str) -> bool:
    """Return whether a file without readable objects may hold an error, or nothing, in place of objects."""
    is_promised = relevance.promises_objects(file)
    if _is_summary(file, text):
        return bool(KUBECTL_ERROR.search(text)) and not relevance.is_of_other_kind(file, text)
    if not (is_promised or relevance.may_be_dump(file, text)):
        return False
    try:
        documents = [document for document in parse_documents(text, file.label) if document is not None]
    except WrongUsage:
        return True
    is_named_failure = relevance.kind_in_path(file) and relevance.reports_failure(text)
    unknown = [document for document in documents if not _is_recognized(document)]
    if not documents or any(_is_message(document, is_alone=len(unknown) == 1) for document in unknown):
        return True
    return bool(is_promised or is_named_failure) and not all(map(_is_plain_data, unknown))


def may_replace_sibling(file: BundleFile, text: str) -> bool:
    """Return whether a file would count as a failed dump if it had a generic name such as ``all.json``.

    `siblings.failed_siblings` makes the final decision, based on the files next to it.
    """
    general = file._replace(name="all.json", path=PurePath("all.json"))
    return relevance.may_be_sibling_dump(file, text) and may_replace_objects(general, text)


def _is_summary(file: BundleFile, text: str) -> bool:
    """Return whether a text names objects, counts them, or says that there are none."""
    subject = relevance.kind_in_path(file)
    is_count = "count" in file.path.stem.replace("account", "") and text.strip().isdecimal()
    has_names = relevance.promised_kind(file) and any(bare_names(text, subject))
    has_rows = any(named_objects(text, subject)) or (subject and csv_records(text))
    return bool(relevance.says_none(text) or is_count or has_names or has_rows)


def _is_message(document: Any, *, is_alone: bool) -> bool:
    """Return whether a parsed document is plain text, a truncated object or an error, rather than data.

    A mapping with an error field counts only if it `is_alone`, because a log may contain records of errors.
    """
    if isinstance(document, list):
        return any(_is_message(item, is_alone=False) for item in document if isinstance(item, dict))
    if not isinstance(document, dict) or document.get("kind") == "Status":
        return True
    if "apiVersion" in document and document.keys() <= {"apiVersion", "kind", "metadata"}:
        return True  # it was cut before its name
    has_error = any(key.lower() in _ERROR_KEYS and document[key] not in _NO_ERROR for key in document)
    # YAML takes a line such as "net/http: TLS handshake timeout" for a mapping.
    is_prose = all(isinstance(value, str) and " " in key + value for key, value in document.items())
    return is_alone and bool(document) and "metadata" not in document and (has_error or is_prose)


def _is_plain_data(document: Any) -> bool:
    """Return whether a document holds only settings or numbers, and does not wrap a message or objects."""
    records = document if isinstance(document, list) else [document]
    if not all(isinstance(record, dict) and record for record in records):
        return False
    strings = _STRING.findall(json.dumps(document))
    values = [string for string, colon in strings if not colon]
    is_envelope = any(key.lower() in _ENVELOPE_KEYS for record in records for key in record)
    has_failure = any(relevance.reports_failure(value) or "metadata" in value for value in values)
    has_failure |= any(string.lower() in _ERROR_KEYS - {"errors"} for string, colon in strings if colon)
    return not (is_envelope or has_failure) and (not values or any(map(_SETTING.fullmatch, values)))


def _is_recognized(document: Any) -> bool:
    """Return whether a document has only objects that state their kind, or only rows of words."""
    match document:
        case {"kind": "List", "metadata": {"continue": str(position)}} if position not in {"", "null"}:
            return False  # later pages may have other kinds
        case {"items": None | []} if document.keys() - {"apiVersion", "kind", "metadata", "items"}:
            return False  # another key may say why it is empty
        case {"kind": str(), "items": _} | {"kind": str(), "metadata": {"name": _}} | {"items": None}:
            return True
        case {"apiVersion": str(version), "kind": str(), **rest} if (
            "." in version and rest and "metadata" not in rest
        ):
            return True  # the configuration of a tool, such as a Kustomization
        case {"items": [*items]} | [*items]:
            return all(_is_row(item) or (isinstance(item, dict) and _is_recognized(item)) for item in items)
    return False


def _is_row(value: object) -> bool:
    return isinstance(value, list) and all(isinstance(cell, str) and " " not in cell for cell in value)
