"""Collect the objects of a team's manifests from files, directories and standard input."""

import os
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from functools import cache
from pathlib import Path

from seatrial.core.errors import WrongUsage
from seatrial.manifests.documents import Source, name_of, parse_documents, read_source
from seatrial.manifests.fields import Fields
from seatrial.manifests.objects import (
    NotObjectsError,
    Objects,
    add_objects,
    held_kinds,
    is_built_in,
    items_in,
)

AUTOSCALER = "HorizontalPodAutoscaler"
WORKLOAD_KINDS = ("Deployment", "StatefulSet")
RENDER = "helm template or kubectl kustomize"

_READ_KINDS = frozenset({*WORKLOAD_KINDS, "Namespace", "PersistentVolumeClaim", "PodDisruptionBudget"})
_KINDS_WITH_PODS = frozenset({"DaemonSet", "Job", "CronJob", "Pod", "ReplicaSet", "ReplicationController"})
_SUFFIXES = frozenset({".yaml", ".yml", ".json"})
_UNRENDERED = {
    "Chart.yaml": "helm template",
    "kustomization.yaml": "kubectl kustomize",
    "kustomization.yml": "kubectl kustomize",
}
"""The files that mark a directory as the input of a tool, with the command that produces its manifests."""

Texts = tuple[tuple[str, str], ...]
"""The name and the text of each file."""

_read_stream = cache(read_source)
"""A check reads its parameters many times, but a pipe has its content only once."""


def read_texts(sources: Iterable[Source]) -> Texts:
    """Read some files, and the JSON and YAML files below some directories. Commas separate paths."""
    files = (file for source in sources for file in _files_of(source))
    return tuple(
        (name_of(file), read_source(file) if os.path.isfile(file) else _read_stream(os.fspath(file)))  # noqa: PTH113  # it never raises
        for file in files
    )


def lasting_paths(sources: Sequence[Source]) -> list[str]:
    """Return the paths of some sources, or nothing if one is a stream, or would be taken for a name."""
    paths = [os.fspath(source) for source in sources]
    are_files = all(os.path.isfile(file) for path in paths for file in _files_of(path))  # noqa: PTH113  # it never raises
    return paths if are_files and not any("=" in path for path in paths) else []


def _files_of(source: Source) -> Iterator[Source]:
    if isinstance(source, str) and "," in source and not os.path.exists(source):  # noqa: PTH110  # it never raises
        for part in filter(None, map(str.strip, source.split(","))):
            yield from _files_of(part)
        return
    if source == "-" or not os.path.isdir(source):  # noqa: PTH112  # it never raises
        yield source
        return
    for path in sorted(Path(source).rglob("*")):
        if any(part.startswith(".") for part in path.relative_to(source).parts):
            continue
        if command := _UNRENDERED.get(path.name):
            raise WrongUsage(f"{path.parent} is not rendered; pass the output of {command} {path.parent}")
        if path.suffix.lower() in _SUFFIXES and not path.is_dir():
            yield path


def objects_in(texts: Texts) -> tuple[Objects, set[str]]:
    """Return the objects that describe workloads, and the other kinds that may have pods."""
    objects: Objects = defaultdict(dict)
    skipped = set()
    for file, text in texts:
        for kind, item in _items(file, text):
            group = item.text("apiVersion").rpartition("/")[0]
            if (kind in _READ_KINDS and is_built_in(item, kind)) or kind == AUTOSCALER:
                _add(objects, kind, item, file)
            elif kind in _KINDS_WITH_PODS or ("." in group and not group.endswith(".k8s.io")):
                skipped.add(kind)  # an operator may create pods for a custom resource
    return objects, skipped


def _items(file: str, text: str) -> Iterator[tuple[str, Fields]]:
    """Yield the objects of a file. Other documents, such as a chart's values, are left out."""
    for document in filter(None, parse_documents(text, file)):
        try:
            yield from items_in([document], file, set(), command=RENDER)
        except NotObjectsError:
            if any(held_kinds([document], "")):
                raise


def _add(objects: Objects, kind: str, item: Fields, file: str) -> None:
    added: Objects = defaultdict(dict)
    add_objects(added, [(kind, item)], file, RENDER)
    for name, new in added[kind].items():
        if objects[kind].setdefault(name, new).content.get("spec") != new.content.get("spec"):
            raise WrongUsage(f"{new.path}it is defined twice, and differently; pass only one version")
