"""Shortcuts for auditing built and recorded clusters."""

import gzip
from pathlib import Path

from audit_objects import node, workload, write_dump
from console import ROOT

from seatrial import audit_cluster

DATA = Path(__file__).parent / "data"
HARBOR = ROOT / "examples" / "cluster.json"


def recorded(directory, name):
    """Return the path of a recorded file, unpacked into `directory` if it is gzipped."""
    if name == "harbor/cluster.json":
        return HARBOR
    path = directory / name.replace("/", "-")
    path.write_bytes(gzip.decompress((DATA / f"{name}.gz").read_bytes()))
    return path


def audit_excerpt(*dumps, accept=(), **options):
    """Audit a made-up dump, which has only the objects that its test needs and so looks partial."""
    names = [accept] if isinstance(accept, str) else accept
    return audit_cluster(*dumps, accept=[*names, "dump:partial"], **options)


def audit(directory, objects, **options):
    return audit_excerpt(write_dump(directory, objects), **options)


def case_of(directory, objects, **failure):
    (case,) = audit(directory, objects, **failure).cases
    return case


def summary(answer):
    return answer.ready_min, answer.ready_max, answer.recovery


def two_nodes(**spec):
    """Return the nodes a and b, and the workload web, which has one pod on a."""
    return [node("a"), node("b"), *workload("web", ["a"], **spec)]


def find(objects, kind, name):
    (item,) = (item for item in objects if (item["kind"], item["metadata"]["name"]) == (kind, name))
    return item
