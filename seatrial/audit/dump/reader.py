"""Build a `Cluster` from the objects of a dump."""

from collections.abc import Iterable
from shlex import quote

from attrs import evolve

from seatrial.audit.cause import Doubt
from seatrial.audit.cluster import Admission, Cluster, Node
from seatrial.audit.dump.attachments import with_attachments
from seatrial.audit.dump.budgets import read_budgets
from seatrial.audit.dump.new_pods import NewPodReader
from seatrial.audit.dump.node_features import declared_features, dynamic_resources
from seatrial.audit.dump.platform import lacks_network, read_platform
from seatrial.audit.dump.policies import read_policies, uncollected_policies
from seatrial.audit.dump.quotas import read_quotas
from seatrial.audit.dump.remarks import assumptions_of, remarks_on, signs_of_a_part, unrefuted_manifests
from seatrial.audit.dump.resources import in_scheduler_units, without_infeasible_resize
from seatrial.audit.dump.sources import Dump
from seatrial.audit.dump.unmodelled import read_unmodelled
from seatrial.audit.dump.webhook_rules import read_hooks
from seatrial.audit.dump.webhooks import WebhookReader
from seatrial.audit.dump.workloads import WorkloadReader
from seatrial.core.errors import WrongUsage
from seatrial.manifests.fields import Fields
from seatrial.manifests.labels import CORDON, NODE_NAME, Taint
from seatrial.manifests.objects import DUMP_AGAIN, DUMP_COMMAND
from seatrial.support.text import Identifier, say

MAX_NODES = 10_000
"""Twice the 5,000 nodes that Kubernetes supports, so a larger dump is probably not of one cluster."""

_CHECK_MANIFESTS = say("check its manifests with seatrial check kubernetes-stacked --workloads FILE")

_UNCOUNTED = 10**9
"""The amount of a resource that a node is taken to have if the dump cannot tell how much it has."""


def read_cluster(dump: Dump, accepted: frozenset[str]) -> Cluster:
    """Return the cluster in a dump. Raises WrongUsage if its objects are malformed or have no nodes."""
    objects = dump.objects
    runs_pods = any(pod["spec"].text("nodeName") for pod in objects["Pod"].values())
    has_manifests = not runs_pods and bool(objects["Deployment"] or objects["StatefulSet"] or dump.manifests)
    if not objects["Node"]:
        if dump.old_layouts:
            raise dump.old_layouts[0]
        names = ", ".join(dump.sources) or "the dump"
        if has_manifests:
            raise WrongUsage(
                f"there are manifests, but no nodes or running pods, in {names}; to check a planned cluster, "
                f"run seatrial check kubernetes-stacked --workloads {quote(','.join(dump.sources))}"
            )
        raise WrongUsage(f"there are no nodes in {names}; create the dump with {DUMP_COMMAND}")
    if len(objects["Node"]) > MAX_NODES:
        raise WrongUsage(f"the dump has more than {MAX_NODES:,} nodes; audit one cluster at a time")
    objects["Pod"] = {name: without_infeasible_resize(pod) for name, pod in objects["Pod"].items()}
    dynamic = dynamic_resources(objects)
    nodes = {}
    gaps = []
    for (_, name), node in sorted(objects["Node"].items()):
        csi = objects["CSINode"].get(("", name))
        drivers = frozenset(driver.text("name") for driver in csi["spec"].objects("drivers")) if csi else None
        nodes[name] = _node(name, node, drivers, dynamic)
        if not node["status"] or (
            nodes[name].is_ready and not (nodes[name].allocatable and node.condition("Ready"))
        ):
            gaps.append(
                Doubt(say("the status of the node {} is not in the dump", Identifier(name)), DUMP_AGAIN)
            )
    if not objects["Pod"]:
        gaps.append(
            Doubt(
                "the dump has no pods",
                say("{}, or {}", DUMP_AGAIN, _CHECK_MANIFESTS) if has_manifests else DUMP_AGAIN,
            )
        )
    reader = WorkloadReader(objects, nodes, accepted)
    limited_nodes, pods = with_attachments(objects, list(nodes.values()), reader.pods)
    hooks = read_hooks(objects)
    new = dict(map(NewPodReader(objects, hooks).read, pods))
    pods = list(new)
    strays = [pod for pods_of_node in reader.strays.values() for pod in pods_of_node]
    budgets = tuple(read_budgets(objects, pods, reader.finished, strays))
    webhooks = WebhookReader(objects, hooks, new, budgets)
    cluster = Cluster(
        nodes=tuple(limited_nodes),
        workloads=tuple(workload for _, workload in sorted(reader.workloads.items())),
        pods=tuple(pods),
        budgets=budgets,
        gaps=tuple(gaps),
        is_damaged=dump.is_damaged or any(unrefuted_manifests(dump)),
        strays={node: tuple(pods_of_node) for node, pods_of_node in sorted(reader.strays.items())},
        admission=Admission(
            quotas=tuple(read_quotas(objects, new, reader.pod_reader.sources)),
            webhooks=(
                *webhooks.webhooks,
                *read_policies(objects, hooks, new, budgets, uncollected_policies(dump)),
            ),
            refused={pod: refusal for pod in pods if (refusal := new[pod].refusal)},
        ),
        unmodelled=read_unmodelled(objects, pods, budgets),
        accepted=accepted,
        platform=read_platform(objects),
    )
    return evolve(
        cluster,
        remarks=tuple(remarks_on(dump, cluster, webhooks.local)),
        assumptions=tuple(assumptions_of(dump, cluster)),
        looks_partial=any(signs_of_a_part(dump, cluster)),
    )


def _node(name: str, node: Fields, drivers: frozenset[str] | None, dynamic: Iterable[str]) -> Node:
    spec = node["spec"]
    status = node["status"]
    taints = [
        Taint(taint.text("key"), taint.text("effect"), taint.text("value"))
        for taint in spec.objects("taints")
    ]
    if spec.flag("unschedulable"):
        taints.append(CORDON)
    allocatable = in_scheduler_units(status.quantities("allocatable") or status.quantities("capacity"))
    if allocatable:
        allocatable |= {resource: _UNCOUNTED for resource in dynamic if not allocatable.get(resource)}
    return Node(
        name=name,
        labels=node["metadata"].text_map("labels") | {NODE_NAME: name},
        taints=tuple(taint for taint in dict.fromkeys(taints) if taint.effect != "PreferNoSchedule"),
        allocatable=allocatable,
        readiness=node.condition("Ready").text("status", "True"),
        addresses=frozenset(address.text("address") for address in status.objects("addresses")),
        operating_system=status["nodeInfo"].text("osImage"),
        drivers=drivers,
        lacks_network=lacks_network(node),
        features=declared_features(node),
    )
