"""Read the objects of files, of streams with logs, and of directories and archives."""

import re
from collections import defaultdict
from collections.abc import Iterable
from contextlib import suppress
from itertools import pairwise
from pathlib import Path, PurePath

from attrs import Factory, define

from seatrial.audit.dump import documents
from seatrial.audit.dump.bundles import BundleFile, archive_files, directory_files, is_compressed
from seatrial.audit.dump.documents import Source, name_of, parse_documents, read_source, without_logs
from seatrial.audit.dump.fields import Fields
from seatrial.audit.dump.objects import (
    DUMP_KINDS,
    GROUPS,
    NotObjectsError,
    Objects,
    add_objects,
    built_in_items,
    kind_named,
)
from seatrial.core.errors import WrongUsage

_SUFFIXES = frozenset({".json", ".yaml", ".yml"})
_COMPRESSED = frozenset({".gz", ".bz2", ".xz", ".zst", ".zip"})
_KIND = re.compile(r"""\bkind"?:\s*["']?(\w+?)(?:List)?\b""")
_REFERENCE = re.compile(r"""\b(?:involvedObject|regarding|related|scaleTargetRef)"?:[^}]{0,500}?\bkind"?:""")
"""Where an event or an autoscaler names the kind of another object."""
_KUBECTL_TEXT = re.compile(
    r"\s*(?:\Z|error: |Error from server|The connection to the server|Unable to connect|NAME(?:SPACE)? )"
)
"""What kubectl leaves in a file if it fails, or is given no output format."""
_COMMON_WORDS = frozenset({"deploy", "limits", "quota"})
"""Names of kinds that the settings of other programs also have."""

_Items = list[tuple[str, Fields]]


@define
class Dump:
    """The objects of all sources.

    Attributes:
        listed: The kinds of which it has a list, even an empty one.
        skipped: The files of its directories that are not part of it.
        warnings: Signs that it is incomplete.
        is_damaged: Whether they show that it lacks whole lists.
        has_manifests: Whether a file was skipped because its objects have no uid.
    """

    objects: Objects = Factory(lambda: defaultdict(dict))
    listed: set[str] = Factory(set)
    skipped: list[str] = Factory(list)
    warnings: list[str] = Factory(list)
    is_damaged: bool = False
    has_manifests: bool = False

    def has(self, kind: str) -> bool:
        """Return whether a kind was dumped."""
        return kind in self.listed or bool(self.objects[kind])


def read_dump(sources: Iterable[Source]) -> Dump:
    """Read several sources. A file that is named must be a dump, but a directory may hold other files too."""
    dump = Dump()
    for source in sources:
        if source != "-" and Path(source).is_dir():
            _read_bundle(dump, directory_files(Path(source)), name_of(source))
        elif is_compressed(source):
            with archive_files(source) as files:
                _read_bundle(dump, files, name_of(source))
        else:
            add_objects(dump.objects, _parse(dump, read_source(source), name_of(source)), name_of(source))
    return dump


def _parse(dump: Dump, text: str, file: str, implied_kind: str = "") -> _Items:
    text, is_cut_short = without_logs(text)
    if is_cut_short:
        dump.is_damaged = True
        dump.warnings.append(f"{Path(file).name} ends inside a log, so later namespaces may be missing")
    return list(built_in_items(parse_documents(text, file), file, dump.listed, implied_kind))


def _read_bundle(dump: Dump, files: Iterable[BundleFile], name: str) -> None:
    found: dict[BundleFile, _Items] = {}
    size = 0
    for file in files:
        items = _read_if_related(dump, file)
        if items is None:
            dump.skipped.append(file.name)
        elif items:
            found[file] = items
            size += file.size
            if size > documents.MAX_BYTES:
                raise WrongUsage(
                    f"the objects in {name} are larger than {documents.MAX_BYTES // 2**20:,} MiB; "
                    "name its files or subdirectories one by one"
                )
    # Among stored objects, those without a uid are manifests, which may never have been applied.
    has_uids = any(
        kind == "Node" and "uid" in item["metadata"] for items in found.values() for kind, item in items
    )
    for file in sorted(found, key=lambda file: (file.path.parent.parts, file.path.name)):
        if has_uids and not any("uid" in item["metadata"] for _, item in found[file]):
            dump.has_manifests = True
            dump.skipped.append(file.name)
        else:
            add_objects(dump.objects, found[file], file.label)


def _resource_name(path: PurePath) -> str:
    """A support bundle has KIND/NAMESPACE.json, and kubectl cluster-info dump has NAMESPACE/KIND.json."""
    return path.parent.name if path.parent.parent.name == "cluster-resources" else path.stem


def _is_named_like_a_dump(path: PurePath) -> bool:
    """Return whether a file has one of kubectl's names for a kind, such as ``pdb`` or ``jobs.batch``."""
    return _is_resource(_resource_name(path)) and path.suffix.lower() in _SUFFIXES


def _is_resource(resource: str) -> bool:
    name, _, group = resource.lower().partition(".")
    is_kind = bool(kind_named(name)) or name in DUMP_KINDS.split(",")
    return is_kind and group in GROUPS.values()


def _is_damaged_part(path: PurePath, text: str, error: WrongUsage) -> bool:
    """Return whether a file that cannot be read was meant to hold objects of the dump."""
    name = _resource_name(path).lower()
    is_well_formed = isinstance(error, NotObjectsError)
    if _is_resource(name) and not (is_well_formed and name in _COMMON_WORDS):
        return True
    has_hint = _is_resource(name) or name in map(str.lower, GROUPS) or kind_named(path.parent.name)
    if has_hint and _KUBECTL_TEXT.match(text):
        return True
    # Other objects, such as the definitions of custom resources, mention our kinds further inside.
    mentioned = [match[1] for match in _KIND.finditer(_REFERENCE.sub("", text)) if match[1] != "List"]
    if "Status" in mentioned and any(map(kind_named, mentioned)):  # a refusal names the plural
        return True
    return not GROUPS.keys().isdisjoint(mentioned[:1] if is_well_formed else mentioned)


def _read_if_related(dump: Dump, file: BundleFile) -> _Items | None:
    """Return the objects of a file, or None if it is unrelated. A damaged part of the dump is an error."""
    path = file.path
    if path.suffix.lower() in _COMPRESSED and _is_named_like_a_dump(path.with_suffix("")):
        raise WrongUsage(f"{file.label} is compressed; decompress it")
    if path.suffix.lower() in {"", ".txt"} and _is_resource(path.stem) and file.read:
        with suppress(WrongUsage):  # collectors also keep tables and descriptions under these names
            return _parse(dump, file.read(), file.label) or None
    if path.suffix.lower() not in _SUFFIXES or path.name.startswith(".") or file.read is None:
        return None
    if ("cluster-resources", "custom-resources") in pairwise(path.parts):
        return None  # a support bundle's redaction can leave these unreadable
    if path.stem.endswith("-errors") and _is_resource(path.stem.removesuffix("-errors")):
        if file.read().strip() not in {"", "null", "[]", "{}"}:
            dump.is_damaged = True
            dump.warnings.append(f"its collector reported errors in {path.name}")
        return []
    kind = kind_named(_resource_name(path))
    text = ""
    try:
        text = file.read()
        items = [] if kind and text.strip() == "null" else _parse(dump, text, file.label, kind)
    except WrongUsage as error:
        if _is_damaged_part(path, text, error):
            raise
        return None
    dump.listed.add(kind)
    return items if items or kind else None
