"""Read the objects from all sources of a dump: files, standard input, directories and archives."""

import os
import re
import sys
from collections import defaultdict
from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path, PurePath

from attrs import Factory, define

from seatrial.audit.dump import relevance
from seatrial.audit.dump.bundles import BundleFile, archive_files, directory_files, is_compressed
from seatrial.audit.dump.members import FENCE, is_member_list, is_whole_member_list, lists_any, quoted_lists
from seatrial.audit.dump.packed import is_packed, may_hold_objects
from seatrial.audit.dump.recognition import may_replace_objects, may_replace_sibling
from seatrial.audit.dump.siblings import failed_siblings
from seatrial.audit.dump.tables import bare_names, named_objects, running_namespaces, shows_enabled_policies
from seatrial.audit.listing import some_of
from seatrial.core.errors import WrongUsage
from seatrial.manifests import documents
from seatrial.manifests.documents import Source, name_of, parse_documents, read_source, without_logs
from seatrial.manifests.fields import Fields
from seatrial.manifests.objects import (
    DUMP_AGAIN,
    REFUSING_KINDS,
    Objects,
    OldLayoutError,
    add_objects,
    built_in_items,
    held_kinds,
    kind_named,
)
from seatrial.support.files import decode_text
from seatrial.support.text import Identifier, say

INITIAL_NAMESPACES = frozenset({"default", "kube-node-lease", "kube-public", "kube-system"})

_COMPRESSED = frozenset({".gz", ".tgz", ".bz2", ".xz", ".zst", ".zip", ".7z", ".rar"})

_INSIGHTS = say(
    "it holds an archive of OpenShift Insights, which has only a sample of the objects; {}", DUMP_AGAIN
)

_Items = list[tuple[str, Fields]]


@define
class Dump:
    """The objects of all sources, and the evidence on whether they are complete.

    Attributes:
        sources: The names of the sources.
        member_lists: The text of each file that is a list of etcd's members, by its name.
        quoted_lists: The same for the lists within documents, which may be examples.
        listed: The kinds for which a list was read, even an empty one.
        skipped: The names of the files in directories and archives that were not used.
        described: For each kind, a file that is named after it but holds other text, such as a table.
        promised: For each kind, a file that is named after it but holds data of an unknown form.
        warnings: Signs that the dump is incomplete.
        is_damaged: Whether whole lists of objects may be missing, which keeps the audit from passing.
        manifests: The objects, with their kinds, of the files that were skipped because none has a uid.
        empty_pod_lists: The number of empty lists of pods, each of which stands for a namespace without pods.
        mentioned: For each ``(kind, namespace, name)`` that a table or a list of names mentions, that file.
        running: The node and namespace of each pod in a must-gather's inventories of nodes.
        is_must_gather: Whether the dump has the layout of OpenShift's must-gather.
        enables_policies: Whether a list of API resources shows that mutating policies were turned on.
        parts: The files in directories and archives from which objects were read.
        doubtful: The files that may be failed dumps, each with whether its content comes from kubectl.
        old_layouts: The errors of the files that were skipped because their layout is too old.
    """

    objects: Objects = Factory(lambda: defaultdict(dict))
    sources: list[str] = Factory(list)
    member_lists: dict[str, str] = Factory(dict)
    quoted_lists: dict[str, str] = Factory(dict)
    listed: set[str] = Factory(set)
    skipped: list[str] = Factory(list)
    described: dict[str, str] = Factory(dict)
    promised: dict[str, str] = Factory(dict)
    warnings: list[str] = Factory(list)
    is_damaged: bool = False
    manifests: _Items = Factory(list)
    empty_pod_lists: int = 0
    mentioned: dict[tuple[str, str, str], str] = Factory(dict)
    running: set[tuple[str, str]] = Factory(set)
    is_must_gather: bool = False
    enables_policies: bool = False
    parts: list[BundleFile] = Factory(list)
    doubtful: dict[BundleFile, bool] = Factory(dict)
    old_layouts: list[OldLayoutError] = Factory(list)

    def has(self, kind: str) -> bool:
        """Return whether a kind was dumped."""
        return kind in self.listed or bool(self.objects[kind])

    def follows_command(self) -> bool:
        """Return whether the dump seems to come from the ``kubectl get`` command that the manual gives.

        That command writes one mixed list instead of a ``PodList``. It includes Namespaces and
        PriorityClasses, which every cluster has.
        """
        return "Pod" not in self.listed and self.has("Namespace") and self.has("PriorityClass")

    def lacks_inventories(self) -> bool:
        """Return whether it is a must-gather that does not show which pods run on some node."""
        nodes = {name for _, name in self.objects["Node"]}
        return self.is_must_gather and not nodes.issubset(node for node, _ in self.running)

    def add_damage(self, warning: str) -> None:
        """Record that objects may be missing, which prevents a pass."""
        self.is_damaged = True
        self.warnings.append(warning)


def read_dump(sources: Iterable[Source]) -> Dump:
    """Read all sources into one `Dump`, and record any signs that it is incomplete.

    A file that is named directly must hold objects or etcd's members, but a directory or an archive may hold
    other files too. Raises WrongUsage if a source is unreadable or malformed.
    """
    dump = Dump()
    for source in sources:
        name = name_of(source)
        dump.sources.append(name)
        if source != "-" and Path(source).is_dir():
            _read_bundle(dump, directory_files(Path(source)), name)
        elif is_compressed(source):
            with archive_files(source) as files:
                _read_bundle(dump, files, name)
        elif is_member_list(text := read_source(source)):
            dump.member_lists[name] = text
        else:
            parsed = _parse(dump, text, name)
            add_objects(dump.objects, built_in_items(parsed, name, dump.listed), name)
    for kind, file in dump.described.items():
        if not dump.has(kind):
            raise WrongUsage(
                f"{file} holds something other than Kubernetes objects, and no other file has a {kind}; "
                f"{DUMP_AGAIN}, or remove the file if it is unrelated"
            )
    for kind, file in dump.promised.items():
        if kind in REFUSING_KINDS and not dump.has(kind):
            dump.add_damage(
                say(
                    "{} may describe a {}, but no file has one as JSON or YAML",
                    Identifier(file),
                    Identifier(kind),
                )
            )
    lacks_kinds = not (dump.follows_command() or dump.has("PodDisruptionBudget"))
    for sibling in failed_siblings(dump.doubtful, dump.parts, dump.objects, lacks_kinds=lacks_kinds):
        _add_failed_dump(dump, sibling)
    _compare_tables(dump)
    _compare_inventories(dump)
    _accept_quoted_lists(dump)
    _skip_members_of_applications(dump)
    return dump


def _accept_quoted_lists(dump: Dump) -> None:
    """Accept each list in a document that has the name or address of a node. Any other is an example."""
    for file, text in dump.quoted_lists.items():
        words = set(re.findall(r"[\w.-]+", text))
        if any(
            words & {name, *(entry.text("address") for entry in node["status"].objects("addresses"))}
            for (_, name), node in dump.objects["Node"].items()
        ):
            dump.member_lists[file] = text
        else:
            dump.skipped.append(PurePath(file).name)


def _skip_members_of_applications(dump: Dump) -> None:
    """Skip each list whose members are pods of a workload, since that etcd is not the cluster's store."""
    if not dump.member_lists:
        return
    pods = {
        name
        for (namespace, name), pod in dump.objects["Pod"].items()
        if namespace != "kube-system" and ("", name) not in dump.objects["Node"]
        if any(owner.text("kind") != "Node" for owner in pod["metadata"].objects("ownerReferences"))
    }
    for file in [file for file, text in dump.member_lists.items() if lists_any(text, pods)]:
        del dump.member_lists[file]
        dump.skipped.append(PurePath(file).name)


def _compare_tables(dump: Dump) -> None:
    """Mark the dump as damaged if a table or a list of names mentions an object that the dump lacks."""
    names = {(kind, name) for kind, objects in dump.objects.items() for _, name in objects}
    for (kind, namespace, name), file in dump.mentioned.items():
        if not ((namespace, name) in dump.objects[kind] if namespace else (kind, name) in names):
            dump.add_damage(
                say("{} lists a {} that no file has as JSON or YAML", Identifier(file), Identifier(kind))
            )


def _compare_inventories(dump: Dump) -> None:
    """Mark the dump as damaged if it is a must-gather that omits namespaces with pods, or seems to."""
    collected = {namespace for namespace, _ in dump.objects["Pod"]}
    # Single pods come and go in the minutes that a must-gather takes.
    if missing := sorted({namespace for _, namespace in dump.running} - collected):
        dump.add_damage(
            say("its nodes run pods of {}, which were not collected; {}", some_of(missing), DUMP_AGAIN)
        )
    elif dump.lacks_inventories() and has_only_openshift(collected):
        dump.add_damage(say("a must-gather omits the namespaces of applications; {}", DUMP_AGAIN))


def has_only_openshift(namespaces: Iterable[str]) -> bool:
    """Return whether there are namespaces besides the initial ones, and all start with ``openshift-``."""
    added = set(namespaces) - INITIAL_NAMESPACES
    return bool(added) and all(name.startswith("openshift-") for name in added)


def _parse(dump: Dump, text: str, file: str, implied_kind: str = "") -> list[object]:
    text, is_cut_short = without_logs(text)
    if is_cut_short:
        dump.add_damage(
            say("{} ends inside a log, so later namespaces may be missing", Identifier(Path(file).name))
        )
    parsed = parse_documents(text, file)
    dump.empty_pod_lists += sum(_is_empty_pod_list(document, implied_kind) for document in parsed)
    return parsed


def _is_empty_pod_list(document: object, implied_kind: str) -> bool:
    if not isinstance(document, dict):
        return implied_kind == "Pod" and document == []
    return (implied_kind == "Pod" or document.get("kind") == "PodList") and not document.get("items", True)


def _read_bundle(dump: Dump, files: Iterable[BundleFile], name: str) -> None:
    """Add the objects of a directory or an archive to `dump`.

    A file is skipped if its path has more hidden directories than the least hidden file with Node objects.
    """
    found: dict[BundleFile, _Items] = {}
    # The hidden directories around the nodes are only the path to the dump. An archive is read once, so
    # findings are kept apart by their number of hidden directories until that path is known.
    layers = defaultdict(Dump, {0: dump})
    errors: dict[BundleFile, WrongUsage] = {}
    size = 0
    for file in files:
        try:
            items = None if relevance.is_ignored(file) else _read_file(layers[_hidden_depth(file)], file)
        except WrongUsage as error:
            errors[file] = WrongUsage(f"{error}, or remove the file if it is unrelated")
            items = None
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
    with_nodes = [file for file, items in found.items() if any(kind == "Node" for kind, _ in items)]
    dump.is_must_gather |= any("cluster-scoped-resources" in file.path.parts for file in with_nodes)
    depth = min(map(_hidden_depth, with_nodes), default=max(layers))
    for layer in (layers[number] for number in range(1, depth + 1)):
        dump.member_lists |= layer.member_lists
        dump.quoted_lists |= layer.quoted_lists
        dump.listed |= layer.listed
        dump.described |= layer.described
        dump.promised |= layer.promised
        dump.mentioned |= layer.mentioned
        dump.running |= layer.running
        dump.doubtful |= layer.doubtful
        dump.old_layouts += layer.old_layouts
        dump.empty_pod_lists += layer.empty_pod_lists
        dump.enables_policies |= layer.enables_policies
        for warning in layer.warnings:
            dump.add_damage(warning)
    for file, refusal in errors.items():
        if _hidden_depth(file) <= depth:
            raise (
                WrongUsage(f"{name} cannot be audited: {_INSIGHTS}")
                if _INSIGHTS in dump.warnings
                else refusal
            )
    dump.skipped += [file.name for file in found if _hidden_depth(file) > depth]
    _add_stored(dump, {file: items for file, items in found.items() if _hidden_depth(file) <= depth})


def _add_stored(dump: Dump, found: dict[BundleFile, _Items]) -> None:
    # Among stored objects, those without a uid are manifests, which may never have been applied.
    has_uids = any(
        kind == "Node" and "uid" in item["metadata"] for items in found.values() for kind, item in items
    )
    for file in sorted(found, key=lambda file: (file.path.parent.parts, file.path.name)):
        if has_uids and not any("uid" in item["metadata"] for _, item in found[file]):
            dump.manifests += found[file]
            dump.skipped.append(file.name)
        else:
            add_objects(dump.objects, found[file], file.label)
            dump.parts.append(file)


def _hidden_depth(file: BundleFile) -> int:
    return sum(part.startswith(".") and part != ".." for part in PurePath(file.name).parent.parts)


def _read_file(dump: Dump, file: BundleFile) -> _Items | None:
    """Return the objects of a file in a bundle, or None if the file is to be skipped.

    Signs of missing objects are recorded in `dump`. Raises WrongUsage if the file was meant to hold objects
    but cannot be read.
    """
    data = _content(file)
    if data is None:
        return None
    if file.path.suffix.lower() == ".md":  # any objects in it are only examples
        return _read_document(dump, file, decode_text(data, "replace"))
    try:
        text = _text_of(file, data)
    except WrongUsage:
        is_named = relevance.promised_kind(file) or relevance.is_data(file)
        if is_named and relevance.kind_in_path(file) and not is_packed(data):
            raise  # its content tells nothing
        if may_hold_objects(data, is_compressed=file.path.suffix.lower() in _COMPRESSED, name=file.name):
            if is_named:
                raise
            dump.add_damage(
                say(
                    "{} may hold objects but is not text; unpack, convert or remove it", Identifier(file.name)
                )
            )
        return None
    if relevance.is_error_list(file):
        if text.strip() not in {"", "null", "[]", "{}"}:
            dump.add_damage(say("its collector reported errors in {}", Identifier(file.path.name)))
        return []
    return _read_input(dump, file, text)


def _read_input(dump: Dump, file: BundleFile, text: str) -> _Items | None:
    """Return the objects in a file's text. A member list, or a sign of a failed dump, is added to `dump`."""
    if is_member_list(text):
        if FENCE.search(text):
            return _read_document(dump, file, text)
        dump.member_lists[file.label] = text
        return []
    items = _read_text(dump, file, text)
    if not items and (may_replace_objects(file, text) or relevance.is_failed_member_list(file, text)):
        _add_failed_dump(dump, file)
    elif not items and may_replace_sibling(file, text):
        dump.doubtful[file] = relevance.is_from_kubectl(text)
    return items


def _read_document(dump: Dump, file: BundleFile, text: str) -> _Items | None:
    """Add a document's member lists to `dump`. Return no objects, or None if it has no list either."""
    if is_whole_member_list(text):
        dump.member_lists[file.label] = text
        return []
    if lists := quoted_lists(text, file.label):
        dump.quoted_lists |= lists
        return []
    if relevance.is_failed_member_list(file, text):
        _add_failed_dump(dump, file)
    return None


def _add_failed_dump(dump: Dump, file: BundleFile) -> None:
    with suppress(OSError, ValueError, AttributeError):  # it is in an archive, or the output is no file
        if os.path.samestat(Path(file.path).stat(), os.fstat(sys.stdout.fileno())):
            return  # the shell has created it for this audit's report
    dump.add_damage(
        say("{} may be a failed dump of objects; dump it again, or remove it", Identifier(file.name))
    )


def _text_of(file: BundleFile, data: bytes) -> str:
    is_cut_in_signature = file.path.suffix.lower() in _COMPRESSED and len(data) < len(b"PK\x03\x04")
    if is_packed(data) or is_cut_in_signature:
        raise WrongUsage(f"{file.label} is compressed; decompress it")
    return documents.decode(data, file.label)


def _content(file: BundleFile) -> bytes | None:
    """Return the bytes of a file, or None for a log or an unrelated link.

    Of an oversized file that seems unrelated, only the start is returned.
    """
    try:
        if (stream := file.open()) is None:
            if not relevance.is_log(file, b"") and (relevance.kind_in_path(file) or relevance.is_data(file)):
                raise WrongUsage(f"{file.label} is a link or a device; replace it with a copy")
            return None
        with stream:
            head = stream.read(relevance.HEAD_BYTES)
            if relevance.is_log(file, head):
                return None
            if file.size <= documents.MAX_BYTES:
                return head + stream.read()
    except OSError as error:
        if relevance.is_log(file, b""):
            return None
        raise WrongUsage(f"{file.label} cannot be read: {error.strerror}; copy it again") from error
    if relevance.is_data(file) or relevance.shows_objects(head):
        raise documents.too_large(file.label)
    return head


def _read_text(dump: Dump, file: BundleFile, text: str) -> _Items | None:
    dump.enables_policies |= shows_enabled_policies(text)
    dump.running.update(running_namespaces(file.path, text))
    if file.path.match("insights-operator/gathers.json") and '"status_reports"' in text:
        dump.add_damage(_INSIGHTS)
    if relevance.is_data(file) or relevance.looks_collected(text):
        kind = kind_named(relevance.resource_name(file.path))
        listed = {kind}
        try:
            parsed = [[]] if relevance.is_null(text) else _parse(dump, text, file.label, kind)
            # The path gives a kind to objects that lack one, unless their fields contradict it.
            implied = kind if set(held_kinds(parsed, kind)) == {kind} else ""
            items = list(built_in_items(parsed, file.label, listed, implied))
        except WrongUsage as error:
            if relevance.is_damaged_part(file, text, error):
                raise
            if isinstance(error, OldLayoutError):
                dump.old_layouts.append(error)
        else:
            dump.listed |= listed
            return items if items or kind else None
    _note_other_text(dump, file, text)
    return None


def _note_other_text(dump: Dump, file: BundleFile, text: str) -> None:
    """Record the kinds and objects that a file of other text mentions, to compare with the dump later.

    Raises WrongUsage if the file is clearly meant to hold objects, but holds an error message.
    """
    subject = relevance.kind_in_path(file)
    rows = dict.fromkeys(named_objects(text, subject), file.name)
    dump.mentioned |= rows
    if not subject or text.startswith("No resources found"):
        return
    is_failure = not rows and relevance.reports_failure(text)
    if not (rows or is_failure) and relevance.promised_kind(file):
        dump.mentioned |= dict.fromkeys(bare_names(text, subject), file.name)
        dump.promised[subject] = file.name
    if is_failure or any(kind == subject for kind, _, _ in rows):
        dump.described[subject] = file.label
    if is_failure and (relevance.promised_kind(file) or relevance.is_data(file)):
        raise WrongUsage(f"{file.label} holds an error in place of objects; dump it again")
