"""Define the failures to audit, and find the zones in which Kubernetes stops evicting after a loss."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Sequence

from attrs import evolve, frozen

from seatrial.audit.cluster import Cluster, Node
from seatrial.audit.listing import counted
from seatrial.core.errors import WrongUsage, unknown_name
from seatrial.core.lists import read_names
from seatrial.manifests.labels import SURGE
from seatrial.model.kubernetes.rules import Kubernetes
from seatrial.support.text import Identifier, joined, say

ZONE_PREFIX = "zone="

_EXCLUDED = "node.kubernetes.io/exclude-disruption"
"""The label that excludes a node when the node lifecycle controller judges the health of a zone."""

_HOSTNAME, _CONDITION_TAINTS = "kubernetes.io/hostname", "node.kubernetes.io/"


@frozen
class Failure:
    """Nodes that are lost together, and nodes that are then drained in turn.

    Attributes:
        lost: The names of the lost nodes and external etcd members.
        has_zone: Whether a whole zone is lost, including any hosts in it that are not nodes.
        is_fenced: Whether the lost nodes are then marked out of service.
        batch: How many nodes are drained at a time and then uncordoned, or 0 if none is uncordoned.
        has_surge: Whether each drained node is removed instead of uncordoned, after a new node has been
            added.
    """

    name: str
    lost: tuple[str, ...] = ()
    drained: tuple[str, ...] = ()
    has_zone: bool = False
    is_fenced: bool = False
    batch: int = 0
    has_surge: bool = False


def default_failures(cluster: Cluster, *, is_fenced: bool, hosts: Collection[str]) -> list[Failure]:
    """Return the failures to try if the user names none.

    These are the loss of each zone, and the loss and the drain of each ready node. The loss of each host in
    `hosts` is tried too, even if it is external or not ready. So is the loss of each node that is missing
    from the dump but has pods that could move.

    Nothing survives the loss of all nodes, so the loss of the only zone is left out. For a cluster of one
    node, a rolling drain replaces the loss and the drain of that node.
    """
    up = [node.name for node in cluster.nodes if node.is_ready] or [cluster.nodes[0].name]
    undumped = [node for node, pods in cluster.strays.items() if not all(pod.is_per_node for pod in pods)]
    others = sorted({*undumped, *hosts}.difference(up))
    if len(cluster.nodes) == 1:
        of_nodes = [rolling(Failure(""), up, batch=1, has_surge=False)]
    else:
        of_nodes = [Failure(say("lose {}", Identifier(node)), (node,), is_fenced=is_fenced) for node in up]
        of_nodes += (Failure(say("drain {}", Identifier(node)), drained=(node,)) for node in up)
    return [
        *(
            Failure(say("lose {}", Identifier(ZONE_PREFIX + zone)), nodes, has_zone=True, is_fenced=is_fenced)
            for zone, nodes in cluster.zones.items()
            if zone != only_zone(cluster)
        ),
        *of_nodes,
        *(Failure(say("lose {}", Identifier(node)), (node,), is_fenced=is_fenced) for node in others),
    ]


def only_zone(cluster: Cluster) -> str | None:
    """Return the zone that has all nodes, if there is one."""
    return next((zone for zone, nodes in cluster.zones.items() if len(nodes) == len(cluster.nodes)), None)


def rolling(loss: Failure, nodes: Sequence[str], *, batch: int, has_surge: bool) -> Failure:
    """Return a rolling drain of some nodes, after a loss that may be empty."""
    drained = Identifier(",".join(nodes)) if len(nodes) <= 3 else counted(len(nodes), "{} node")
    name = say("rolling drain of {}", drained)
    if batch > 1:
        name = say("{}, {} at a time", name, batch)
    if has_surge:
        name = say("{}, with surge", name)
    return evolve(
        loss,
        name=joined(", then ", filter(None, (loss.name, name))),
        drained=tuple(nodes),
        batch=min(batch, len(nodes)),
        has_surge=has_surge,
    )


def with_surge_nodes(cluster: Cluster, replaced: Collection[str]) -> Cluster:
    """Return the cluster with a new copy of each node in `replaced`, for a rolling drain with surge.

    A new node is ready, and has copies of only the per-node pods, such as those of DaemonSets.
    """
    nodes = []
    for node in (node for node in cluster.nodes if node.name in replaced):
        name = surge_name(node.name)
        own_names = {node.name, node.labels.get(_HOSTNAME)}  # storage drivers have labels of their own for it
        labels = {key: name if value in own_names else value for key, value in node.labels.items()}
        labels |= {SURGE: "", _EXCLUDED: ""}
        taints = tuple(taint for taint in node.taints if not taint.key.startswith(_CONDITION_TAINTS))
        nodes.append(evolve(node, name=name, labels=labels, taints=taints, readiness="True"))
    pods = (
        evolve(pod, node=surge_name(pod.node), workload=None)
        for pod in cluster.pods
        if pod.node and pod.node in replaced and pod.is_per_node
    )
    # The guard pods of the new nodes would count towards their budget, which is not modelled.
    budgets = tuple(
        evolve(budget, operator="OpenShift") if budget.has_guards else budget for budget in cluster.budgets
    )
    return evolve(cluster, nodes=(*cluster.nodes, *nodes), pods=(*cluster.pods, *pods), budgets=budgets)


def surge_name(node: str) -> str:
    return f"{node} (surge)"


def named_failure(
    cluster: Cluster, lose: Sequence[str], drain: Sequence[str], members: Collection[str], *, is_fenced: bool
) -> Failure:
    """Return the failure that the values of ``--lose`` and ``--drain`` describe.

    Each value is a comma-separated list of nodes or ``zone=NAME``. `lose` may also name the external etcd
    members in `members`. Raises WrongUsage if a name is empty or unknown.
    """
    known = {*(node.name for node in cluster.nodes), *members}
    lose = _split("--lose", lose, known)
    drain = _split("--drain", drain, known)
    steps = {"lose {}": lose, "drain {}": drain}
    return Failure(
        joined(", then ", (say(step, Identifier(",".join(names))) for step, names in steps.items() if names)),
        tuple(dict.fromkeys(_expand(cluster, lose, members))),
        tuple(dict.fromkeys(_expand(cluster, drain, ()))),
        has_zone=any(item.startswith(ZONE_PREFIX) for item in lose),
        is_fenced=is_fenced,
    )


def _split(option: str, values: Sequence[str], known: Collection[str]) -> list[str]:
    names = [name for value in values for name in ([value] if value in known else read_names(value))]
    if not all(names):
        raise WrongUsage(f"{option} has an empty name; use NODE,NODE or {ZONE_PREFIX}NAME")
    return list(dict.fromkeys(names))


def _expand(cluster: Cluster, names: Iterable[str], members: Collection[str]) -> Iterator[str]:
    known = [*(node.name for node in cluster.nodes), *members]
    for name in names:
        zone = name.removeprefix(ZONE_PREFIX)
        if name in known:
            yield name
        elif name != zone and zone in cluster.zones:
            yield from cluster.zones[zone]
        elif name != zone:
            raise unknown_name("zone", zone, cluster.zones, "kubectl get nodes --show-labels")
        elif name in cluster.zones:
            raise WrongUsage(f"{name} is a zone, not a node; write {ZONE_PREFIX}{name}")
        else:
            raise unknown_name("node", name, known, "kubectl get nodes")


def halted_zones(nodes: Sequence[Node], down: Collection[str]) -> list[list[Node]]:
    """Return the zones in which the node lifecycle controller stops adding NoExecute taints."""
    zones: dict[tuple[str, str], list[Node]] = defaultdict(list)
    for node in nodes:
        zones[node.topology_label("region"), node.zone].append(node)
    rules = Kubernetes()

    def health(zone: Sequence[Node]) -> tuple[int, int]:
        counted = [node for node in zone if _EXCLUDED not in node.labels]
        return sum(node.name in down for node in counted), len(counted)

    may_evict = rules.may_evict(*health(nodes))
    return [
        zone
        for zone in zones.values()
        if health(zone)[1] and not (may_evict and rules.zone_evicts(*health(zone)))
    ]
