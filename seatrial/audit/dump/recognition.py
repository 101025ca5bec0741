"""Tell whether a file without readable objects may have replaced some, as an error message does."""

from typing import Any

from seatrial.audit.dump import relevance
from seatrial.audit.dump.bundles import BundleFile
from seatrial.audit.dump.documents import parse_documents
from seatrial.audit.dump.tables import bare_names, named_objects
from seatrial.core.errors import WrongUsage


def may_replace_objects(file: BundleFile, text: str) -> bool:
    """Errors have no fixed form, so a file whose path promises objects must show what it has instead."""
    subject = relevance.kind_in_path(file)
    is_promised = relevance.promises_objects(file)
    is_misread = not (text.isascii() or ":" in text)  # a leading NUL makes UTF-8 look like UTF-16
    is_garbled = is_misread or "\0" in text or "\N{REPLACEMENT CHARACTER}" in text
    is_suspect = is_promised or (relevance.is_data(file) and (subject or is_garbled))
    if not is_suspect or _is_summary(file, text, subject):
        return False
    try:
        documents = [document for document in parse_documents(text, file.label) if document is not None]
    except WrongUsage:
        return True
    if is_promised or is_garbled or relevance.reports_failure(text):
        return not (documents and all(map(_is_recognized, documents)))
    return any(isinstance(document, str) for document in documents)


def _is_summary(file: BundleFile, text: str, subject: str) -> bool:
    """Return whether a text names objects, counts them, or says that there are none."""
    is_empty = text.startswith("No resources found") or relevance.is_null(text)
    is_count = "count" in file.path.stem.replace("account", "") and text.strip().isdecimal()
    has_names = relevance.promised_kind(file) and any(bare_names(text, subject))
    return bool(is_empty or is_count or has_names or any(named_objects(text, subject)))


def _is_recognized(document: Any) -> bool:
    """Return whether a document has only objects that state their kind, or only rows of words."""
    match document:
        case {"kind": "List", "metadata": {"continue": str(position)}} if position not in {"", "null"}:
            return False  # later pages may have other kinds
        case {"items": None | []} if document.keys() - {"apiVersion", "kind", "metadata", "items"}:
            return False  # another key may say why it is empty
        case {"kind": str(), "items": _} | {"kind": str(), "metadata": {"name": _}} | {"items": None}:
            return True
        case {"apiVersion": str(version), "kind": str()} if "." in version and "metadata" not in document:
            return True  # the configuration of a tool, such as a Kustomization
        case {"items": [*items]} | [*items]:
            return all(_is_row(item) or (isinstance(item, dict) and _is_recognized(item)) for item in items)
    return False


def _is_row(value: object) -> bool:
    return isinstance(value, list) and all(isinstance(cell, str) and " " not in cell for cell in value)
