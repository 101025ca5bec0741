"""Divide a cluster's workloads into *parts* that do not affect each other.

What happens to a workload depends on the failures, on where its own pods are, and on the pods that its rules
count. Other workloads matter only if they can fill a node. A search therefore tries each placement of each
part, with any one placement of the others, and so adds up the states of the parts instead of multiplying.
"""

from collections.abc import Sequence
from typing import Any

from seatrial.core.process import replace
from seatrial.model.kubernetes.api.data import CACHE_SIZE, Data, Item
from seatrial.model.kubernetes.api.objects import BarePod, Endpoints, Node, Pod, Scale
from seatrial.model.kubernetes.node.kubelet import Kubelet
from seatrial.model.kubernetes.store.replicated import ReplicatedStore
from seatrial.model.kubernetes.whole.clients import ClusterProxy
from seatrial.model.kubernetes.whole.network import Network
from seatrial.model.kubernetes.workloads import DEPLOYMENT, STATEFUL_SET, Workload, workload_of
from seatrial.scenarios.kubernetes.display.explanation import state_of
from seatrial.support.caches import state_cache

WorkloadGroup = frozenset[str]
"""The names of some workloads."""


def parts_of(own: Sequence[Workload], *, are_coupled: bool) -> list[WorkloadGroup]:
    """Return the parts of the user's workloads, or one part if they `are_coupled` in some other way.

    The default workloads are always one part, because they start evenly over the nodes together.
    """
    if are_coupled or not own:
        return [frozenset([workload.name for workload in own] or [DEPLOYMENT, STATEFUL_SET])]
    parts: list[WorkloadGroup] = []
    for workload in own:
        related = frozenset({workload.name}.union(*(rule.counted for rule in workload.constraints)))
        merged = related.union(*(part for part in parts if part & related))
        parts = [*(part for part in parts if not part & related), merged]
    return parts


def current_parts(states: Sequence[Any], *, are_coupled: bool = False) -> list[WorkloadGroup]:
    """Return the parts of a cluster with these local states. Pods that may fill a node are all related."""
    data = state_of(ReplicatedStore, states).latest
    wanted = sum(scale.replicas for scale in data.values(Scale))
    wanted += sum(type(pod) is BarePod for pod in data.values(Pod))
    may_fill_a_node = any(0 < node.capacity < wanted for node in data.values(Node))
    return parts_of(state_of(Network, states).workloads, are_coupled=are_coupled or may_fill_a_node)


def with_only(part: WorkloadGroup, states: Sequence[Any]) -> tuple[Any, ...]:
    """Return a cluster's local states without the pods and routes of the workloads outside a part."""
    return tuple(
        _local_with_only(part, local)
        if isinstance(local, Kubelet | ClusterProxy | ReplicatedStore)
        else local
        for local in states
    )


def _local_with_only(part: WorkloadGroup, local: Kubelet | ClusterProxy | ReplicatedStore) -> Any:
    if isinstance(local, Kubelet):
        return replace(local, sandboxes=frozenset(box for box in local.sandboxes if _is_kept(part, box.pod)))
    if isinstance(local, ClusterProxy):
        routes = frozenset(address for service, address in local.service_routes if service in part)
        return replace(local, backends=routes)
    members = tuple(replace(member, data=_data_with_only(part, member.data)) for member in local.members)
    return replace(local, members=members)


@state_cache(CACHE_SIZE)
def _data_with_only(part: WorkloadGroup, data: Data) -> Data:
    def is_kept(item: Item) -> bool:
        if isinstance(item.value, Pod):
            return _is_kept(part, item.value.name)
        return not isinstance(item.value, Endpoints) or item.value.name in part

    return Data(data.revision, frozenset(filter(is_kept, data.items)))


def _is_kept(part: WorkloadGroup, pod: str) -> bool:
    owner = workload_of(pod)
    return owner is None or owner in part
