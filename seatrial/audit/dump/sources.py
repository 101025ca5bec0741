"""Read the objects of files, of streams with logs, and of directories and archives."""

from collections import defaultdict
from collections.abc import Iterable
from pathlib import Path

from attrs import Factory, define

from seatrial.audit.dump import documents, relevance
from seatrial.audit.dump.bundles import BundleFile, archive_files, directory_files, is_compressed
from seatrial.audit.dump.documents import Source, name_of, parse_documents, read_source, without_logs
from seatrial.audit.dump.fields import Fields
from seatrial.audit.dump.objects import DUMP_AGAIN, Objects, add_objects, built_in_items, kind_named
from seatrial.core.errors import WrongUsage

_COMPRESSED = frozenset({".gz", ".tgz", ".bz2", ".xz", ".zst", ".zip"})

_Items = list[tuple[str, Fields]]


@define
class Dump:
    """The objects of all sources.

    Attributes:
        listed: The kinds of which it has a list, even an empty one.
        skipped: The files of its directories that are not part of it.
        described: For each kind, a file that is named after it but holds other text, such as a table.
        warnings: Signs that it is incomplete.
        is_damaged: Whether they show that it lacks whole lists.
        has_manifests: Whether a file was skipped because its objects have no uid.
    """

    objects: Objects = Factory(lambda: defaultdict(dict))
    listed: set[str] = Factory(set)
    skipped: list[str] = Factory(list)
    described: dict[str, str] = Factory(dict)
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
    for kind, file in dump.described.items():
        if not dump.has(kind):
            raise WrongUsage(
                f"{file} holds text in place of objects, and no other file has a {kind}; "
                f"{DUMP_AGAIN}, or remove the file if it is unrelated"
            )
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
        try:
            items = None if relevance.is_ignored(file) else _read_if_related(dump, file)
        except WrongUsage as error:
            raise WrongUsage(f"{error}, or remove the file if it is unrelated") from error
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


def _text_of(file: BundleFile) -> str:
    if file.read is None:
        raise WrongUsage(f"{file.label} is a link or a device; replace it with a copy")
    if file.path.suffix.lower() in _COMPRESSED:
        raise WrongUsage(f"{file.label} is compressed; decompress it")
    return file.read()


def _read_if_related(dump: Dump, file: BundleFile) -> _Items | None:
    """Return the objects of a file, or None if it is unrelated. A damaged part of the dump is an error."""
    path = file.path
    subject = relevance.kind_in_path(file)
    try:
        text = _text_of(file)
    except WrongUsage:
        if subject or relevance.is_data(file):
            raise
        return None
    if relevance.is_error_list(file):
        if text.strip() not in {"", "null", "[]", "{}"}:
            dump.is_damaged = True
            dump.warnings.append(f"its collector reported errors in {path.name}")
        return []
    if not (relevance.is_data(file) or relevance.looks_collected(text)):
        if subject and not text.startswith("No resources found"):
            dump.described[subject] = file.label
        return None
    kind = kind_named(relevance.resource_name(path))
    try:
        items = [] if subject and text.strip() == "null" else _parse(dump, text, file.label, kind)
    except WrongUsage as error:
        if relevance.is_damaged_part(file, text, error):
            raise
        return None
    dump.listed.add(kind)
    return items if items or kind else None
