"""Build a `Cluster` from dump files."""

from collections.abc import Sequence

from seatrial.audit.cause import Doubt
from seatrial.audit.cluster import Cluster, Node
from seatrial.audit.dump.budgets import read_budgets
from seatrial.audit.dump.documents import Source, name_of
from seatrial.audit.dump.fields import Fields
from seatrial.audit.dump.objects import DUMP_COMMAND, read_objects
from seatrial.audit.dump.resources import in_scheduler_units
from seatrial.audit.dump.workloads import WorkloadReader
from seatrial.audit.selectors import CORDON, NODE_NAME, Taint
from seatrial.core.errors import WrongUsage

MAX_NODES = 10_000
"""Twice the 5,000 nodes that Kubernetes supports, so a larger dump is probably not of one cluster."""


def read_cluster(sources: Sequence[Source]) -> Cluster:
    """Read a cluster from one or more files. Raises WrongUsage if they are malformed or have no nodes."""
    objects = read_objects(sources)
    if not objects["Node"]:
        names = ", ".join(map(name_of, sources)) or "the dump"
        raise WrongUsage(f"there are no nodes in {names}; create the dump with {DUMP_COMMAND}")
    if len(objects["Node"]) > MAX_NODES:
        raise WrongUsage(f"the dump has more than {MAX_NODES:,} nodes; audit one cluster at a time")
    nodes, gaps = {}, []
    for (_, name), node in sorted(objects["Node"].items()):
        nodes[name] = _node(name, node)
        if not node["status"] or (
            nodes[name].is_ready and not (nodes[name].allocatable and node.condition("Ready"))
        ):
            gaps.append(Doubt(f"the status of the node {name} is not in the dump", f"use {DUMP_COMMAND}"))
    if not objects["Pod"]:
        gaps.append(Doubt("the dump has no pods", f"use {DUMP_COMMAND}"))
    reader = WorkloadReader(objects, nodes)
    return Cluster(
        nodes=tuple(nodes.values()),
        workloads=tuple(workload for _, workload in sorted(reader.workloads.items())),
        pods=tuple(reader.pods),
        budgets=tuple(read_budgets(objects, reader.pods, reader.finished)),
        gaps=tuple(dict.fromkeys(gaps + reader.gaps)),
    )


def _node(name: str, node: Fields) -> Node:
    spec, status = node["spec"], node["status"]
    taints = [
        Taint(taint.text("key"), taint.text("effect"), taint.text("value"))
        for taint in spec.objects("taints")
    ]
    if spec.flag("unschedulable"):
        taints.append(CORDON)
    return Node(
        name=name,
        labels=node["metadata"].text_map("labels") | {NODE_NAME: name},
        taints=tuple(taint for taint in dict.fromkeys(taints) if taint.effect != "PreferNoSchedule"),
        allocatable=in_scheduler_units(status.quantities("allocatable") or status.quantities("capacity")),
        readiness=node.condition("Ready").text("status", "True"),
        addresses=frozenset(address.text("address") for address in status.objects("addresses")),
    )
