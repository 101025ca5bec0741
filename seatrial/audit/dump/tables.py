"""Find the objects that kubectl names in its output for people: tables, ``-o name`` and ``describe``."""

import csv
import re
from collections.abc import Iterator
from itertools import takewhile
from pathlib import PurePath

from seatrial.audit.dump.relevance import kind_of_resource
from seatrial.manifests.objects import GROUPS

_DESCRIBED = re.compile(r"^Name:[ \t]+(\S+)\s*\n(?:Namespace:\s+(\S+)|Roles:|Labels:)", re.MULTILINE)
_HEADER = re.compile(r"(NAMESPACE\s+)?NAME(?:\s|$)")
_CSV_HEADER = re.compile(r'"?[A-Za-z][\w .%()/-]*"?(?:, ?"?[A-Za-z][\w .%()/-]*"?)+\r?\n')
_ROW = re.compile(r"([a-z0-9][a-z0-9./-]*)(?:\s+([a-z0-9][a-z0-9./-]*))?(?:\s|$)")
_AGE = re.compile(r"\s\s(?:\d+[smhdy])+(?:\s|$)|\s\d+[smhdy]$")
_NAME = re.compile(r"(?:([a-z0-9.-]+)/)?(?!(?:\d+(?:\.\d+)?|true|false|null)$)([a-z0-9][a-z0-9.-]*)")
_NAMESPACE = re.compile(r'"namespace":\s*"([a-z0-9-]+)"')
_UNSTABLE_POLICIES = re.compile(
    r"^mutatingadmissionpolicies +\S+/v1(?:alpha|beta)"
    r'|"groupVersion": ?"[\w.]+/v1(?:alpha|beta)(?:(?!"groupVersion").)*"mutatingadmissionpolicies"',
    re.MULTILINE | re.DOTALL,
)
_COLUMNS = {
    "ALLOWED DISRUPTIONS": "PodDisruptionBudget",
    "RESTARTS": "Pod",
    "CLUSTER-IP": "Service",
    "COMPLETIONS": "Job",
}
_DESCRIBED_FIELDS = {"\nNode: ": "Pod", "\nDesired Number of Nodes Scheduled: ": "DaemonSet"}


def named_objects(text: str, subject: str) -> Iterator[tuple[str, str, str]]:
    """Yield ``(kind, namespace, name)`` for each object that a table, CSV text or description names.

    The namespace is "" if the text gives none. `subject` is the kind to assume if the text gives none.
    """
    if subject and _DESCRIBED.search(text):
        for part in re.split(r"\n(?=Name:)", text):
            kind = next((owner for field, owner in _DESCRIBED_FIELDS.items() if field in part), subject)
            yield from ((kind, namespace, name) for name, namespace in _DESCRIBED.findall(part))
    elif subject and (records := csv_records(text)):
        for record in records:
            if name := record.get("name") or record.get(subject.lower()):
                yield subject, record.get("namespace", ""), name
    elif subject or "NAME " in text or re.match(r"[a-z0-9.]+/[a-z0-9.-]+\s", text):
        yield from (row for row in _rows(text, subject) if row[0] in GROUPS)


def csv_records(text: str) -> list[dict[str, str]]:
    """Return the records of a CSV text whose first row is clearly a header, or else none."""
    if not _CSV_HEADER.match(text):
        return []
    try:
        header, *rows = filter(None, csv.reader(text.lower().splitlines(), skipinitialspace=True))
        records = [dict(zip(header, row, strict=True)) for row in rows]
    except (csv.Error, ValueError):
        return []
    return records if "name" in header or any(cell[:1].isdigit() for row in rows for cell in row) else []


def bare_names(text: str, kind: str) -> Iterator[tuple[str, str, str]]:
    """Yield ``(kind, namespace, name)`` for each entry of a text that lists names without a header.

    A name may follow its namespace. Nothing is yielded unless every entry looks like a name.
    """
    rows = [line.split() for line in text.splitlines() if line.strip()]
    # A JSONPath template prints names on one line, with single spaces.
    has_columns = "  " in text or "\t" in text or (len(rows) > 1 and all(len(row) == 2 for row in rows))
    words = ["/".join(takewhile(_NAME.fullmatch, row[:2])) for row in rows] if has_columns else text.split()
    names = [name for word in words if (name := _NAME.fullmatch(word))]
    if len(names) == len(words):
        yield from ((kind, name[1] or "", name[2]) for name in names)


def running_namespaces(path: PurePath, text: str) -> Iterator[tuple[str, str]]:
    """Yield the node and namespace of each pod in a must-gather's inventory, except for the collector."""
    if path.match("nodes/*/podresources.json") or path.match("nodes/*/pods_info.json"):
        for namespace in _NAMESPACE.findall(text):
            if not namespace.startswith("openshift-must-gather-"):
                yield path.parent.name, namespace


def shows_enabled_policies(text: str) -> bool:
    """Return whether API resources include a version of mutating policies that is off by default."""
    return "mutatingadmissionpolicies" in text and bool(_UNSTABLE_POLICIES.search(text))


def _rows(text: str, subject: str) -> Iterator[tuple[str, str, str]]:
    header = None
    kind = subject
    for line in text.splitlines():
        if not line or _HEADER.match(line):
            header = _HEADER.match(line)
            kind = next((owner for column, owner in _COLUMNS.items() if column in line), subject)
        elif (row := _ROW.match(line)) and (header or _AGE.search(line) or "/" in row[1]):
            first, second = row.groups("")
            has_namespace = header[1] if header else re.match(r"[a-z]", second)
            resource, _, name = (second if has_namespace else first).rpartition("/")
            yield kind_of_resource(resource) if resource else kind, first if has_namespace else "", name
