"""Witnesses (reachability properties) that show the safety properties do not hold vacuously.

One occurrence is enough for a witness, so these read only the first etcd member.
"""

from itertools import product

from seatrial.core.property import PropertyResult, Shape, sometimes
from seatrial.model.kubernetes.api.data import data_of
from seatrial.model.kubernetes.api.objects import Node, NodeName, Pod, ProcessState
from seatrial.model.kubernetes.control_plane.component import Component, Memory
from seatrial.model.kubernetes.control_plane.decision import FullDisruption
from seatrial.model.kubernetes.faults import Faults
from seatrial.model.kubernetes.node.kubelet import Kubelet
from seatrial.model.kubernetes.runtime import State, in_order
from seatrial.model.kubernetes.store.state import Member, Store
from seatrial.properties.kubernetes.pods import (
    running_pods,
    sandboxes_in,
    stored_and_running_pods,
    stored_pods,
)
from seatrial.properties.kubernetes.store import IGNORED_STATE, instances
from seatrial.support.text import say


def _pods_per_node(store: Store) -> dict[NodeName, int]:
    pods = [pod for member in store.members[:1] for pod in member.data.values(Pod)]
    return {pod.node: sum(other.node == pod.node for other in pods) for pod in pods if pod.node is not None}


def _pods_before_and_after(
    before: Store, after: Store
) -> tuple[dict[tuple[str, int], Pod], dict[tuple[str, int], Pod]]:
    """Return the pods of the first member before and after, by name and uid."""
    old, new = before.members[0].data.values(Pod), after.members[0].data.values(Pod)
    return {(pod.name, pod.uid): pod for pod in old}, {(pod.name, pod.uid): pod for pod in new}


@sometimes(Shape.STEP, Kubelet)
def pod_runs(before: Kubelet, after: Kubelet) -> PropertyResult:
    """A pod starts to run."""
    already_running = {sandbox.uid for sandbox in before.sandboxes if sandbox.is_running}
    new = [
        sandbox
        for sandbox in in_order(after.sandboxes)
        if sandbox.is_running and sandbox.uid not in already_running
    ]
    was_starting = any(State.STARTING in sandbox.containers for sandbox in before.sandboxes)
    return say("{} starts to run on {}", new[0].pod, after.node) if new and was_starting else None


@sometimes(Shape.STEP, Store)
def pod_bound(before: Store, after: Store) -> PropertyResult:
    """A pod is bound to a node."""
    old, new = _pods_before_and_after(before, after)
    bound = [pod for key, pod in new.items() if pod.node is not None and key in old and old[key].node is None]
    return say("{} is bound to {}", bound[0].name, bound[0].node) if bound else None


@sometimes(Shape.STEP, Store)
def pod_replaced(before: Store, after: Store) -> PropertyResult:
    """A new pod replaces one that is removed, or marked for deletion."""
    old, new = _pods_before_and_after(before, after)
    created = [pod for key, pod in new.items() if key not in old]
    return say("{} is created", created[0].name) if created else None


@sometimes(Shape.STEP, Store, cites="Kubernetes documentation, ReplicaSet, Scaling a ReplicaSet")
def surplus_removed(before: Store, after: Store) -> PropertyResult:
    """A surplus pod is removed, and another stays."""
    old, new = _pods_before_and_after(before, after)
    removed = [pod for key, pod in old.items() if key not in new]
    active = [pod for pod in new.values() if not pod.deleting]
    return say("{} is removed, and {} stays", removed[0].name, active[0].name) if removed and active else None


@sometimes(Shape.STEP, Store, cites="kubernetes/kubernetes, kubelet admission: OutOfpods")
def node_overbooked(before: Store, after: Store) -> PropertyResult:
    """More pods are bound to a node than its capacity allows, so some cannot run."""
    capacity = {node.name: node.capacity for node in after.members[0].data.values(Node)}
    for name, bound in _pods_per_node(after).items():
        if bound > capacity.get(name, bound) and _pods_per_node(before).get(name, 0) < bound:
            return say("{} pods are bound to {}, which has room for {}", bound, name, capacity[name])
    return None


@sometimes(Shape.STEP, Kubelet, cites="Kubernetes documentation, Container restart policy")
def container_restarted(before: Kubelet, after: Kubelet) -> PropertyResult:
    """A kubelet restarts a failed container."""
    failed = {sandbox.pod for sandbox in before.sandboxes if State.FAILED in sandbox.containers}
    restarted = {sandbox.pod for sandbox in after.sandboxes if State.STARTING in sandbox.containers}
    both = failed & restarted
    return say("the kubelet on {} restarts a container of {}", after.node, min(both)) if both else None


@sometimes(Shape.ONE, Kubelet, cites="Kubernetes documentation, Static pods")
def static_pod_runs(kubelet: Kubelet) -> PropertyResult:
    """A static pod runs."""
    running = [pod for pod in kubelet.static if kubelet.runs(pod)]
    return say("{} runs on {} from its own disk", running[0], kubelet.node) if running else None


@sometimes(Shape.STEP, Store, cites="Kubernetes documentation, Taint based evictions")
def pod_evicted(before: Store, after: Store) -> PropertyResult:
    """A pod on an unreachable node is marked for deletion."""
    old, new = _pods_before_and_after(before, after)
    marked = [pod for key, pod in new.items() if pod.evicted and key in old and not old[key].evicted]
    return say("{} is evicted from {}", marked[0].name, marked[0].node) if marked else None


@sometimes(Shape.STEP, Store, cites="Kubernetes documentation, Termination of pods")
def evicted_pod_removed(before: Store, after: Store) -> PropertyResult:
    """An evicted pod terminates and is removed."""
    old, new = _pods_before_and_after(before, after)
    removed = [pod for key, pod in old.items() if pod.evicted and key not in new]
    return say("{} has ended on {}, and is removed", removed[0].name, removed[0].node) if removed else None


@sometimes(
    Shape.ALL, ProcessState, cites="Kubernetes documentation, Nodes", projection=stored_and_running_pods
)
def evicted_pod_still_runs(states: tuple[ProcessState, ...]) -> PropertyResult:
    """An evicted pod still runs on its unreachable node while its replacement runs elsewhere."""
    evicted = {(pod.name, pod.uid) for pod in stored_pods(states) if pod.evicted}
    running = [(kubelet, sandbox) for kubelet, sandbox in sandboxes_in(states) if sandbox.is_running]
    old = [kubelet for kubelet, sandbox in running if (sandbox.pod, sandbox.uid) in evicted]
    new = [kubelet for kubelet, sandbox in running if (sandbox.pod, sandbox.uid) not in evicted]
    for kubelet, other in product(old, new):
        if kubelet.id != other.id:
            return say(
                "the pod evicted from {} still runs there, while {} runs its replacement",
                kubelet.node,
                other.node,
            )
    return None


@sometimes(
    Shape.PAIR,
    ProcessState,
    cites="Kubernetes documentation, Cluster networking",
    projection=running_pods,
    include_self=True,
)
def pods_have_addresses(a: ProcessState, b: ProcessState) -> PropertyResult:
    """Two pods run at the same time, with different addresses."""
    if not isinstance(a, Kubelet) or not isinstance(b, Kubelet):
        return None
    for sandbox in in_order(a.sandboxes):
        for other in in_order(b.sandboxes):
            if sandbox.address != other.address and sandbox.is_running and other.is_running:
                return say(
                    "{} runs at {} and {} at {}", sandbox.pod, sandbox.address, other.pod, other.address
                )
    return None


def leadership(state: ProcessState) -> ProcessState:
    """Project a local state onto whether the component acts as the leader."""
    if not isinstance(state, Component):
        return IGNORED_STATE
    # The default memory acts as the leader exactly if leader election is off.
    return Component(state.id, state.role, elects=not state.leads)


@sometimes(
    Shape.PAIR,
    ProcessState,
    cites="client-go, tools/leaderelection; kubernetes/kubernetes#23731, #89466",
    projection=leadership,
)
def two_component_leaders(a: ProcessState, b: ProcessState) -> PropertyResult:
    """Two components of one role act as the leader at the same time."""
    if not isinstance(a, Component) or not isinstance(b, Component) or a.id == b.id or a.role != b.role:
        return None
    return say("{} and {} both act as the leader", a.id, b.id) if a.leads and b.leads else None


@sometimes(Shape.ONE, Faults)
def host_died(faults: Faults) -> PropertyResult:
    """A host fails."""
    return say("{} is dead", min(faults.dead)) if faults.dead else None


@sometimes(Shape.STEP, Store, cites="Kubernetes documentation, Taint based evictions")
def node_tainted(before: Store, after: Store) -> PropertyResult:
    """A node is tainted as unreachable."""
    old = {node.name for node in before.members[0].data.values(Node) if node.tainted}
    new = {node.name for node in after.members[0].data.values(Node) if node.tainted}
    return say("{} is tainted", min(new - old)) if new - old else None


@sometimes(Shape.STEP, Store, cites="kubernetes/kubernetes, node_lifecycle_controller.go: handleDisruption")
def no_execute_removed(before: Store, after: Store) -> PropertyResult:
    """An unreachable node loses its NoExecute taint and keeps NoSchedule."""
    old = {node.name for node in before.members[0].data.values(Node) if node.no_execute}
    new = {node.name for node in after.members[0].data.values(Node) if node.tainted and not node.no_execute}
    return say("{} loses NoExecute and keeps NoSchedule", min(old & new)) if old & new else None


def nodes_and_disruption(state: ProcessState) -> ProcessState:
    """Project a local state onto the stored nodes and the node lifecycle controller's full disruption."""
    if isinstance(state, Store):
        return Store(state.id, (Member(state.id, data=data_of(state.members[0].data.values(Node))),))
    if not isinstance(state, Component) or state.memory is None:
        return IGNORED_STATE
    disruption = frozenset(entry for entry in state.memory.remembered if isinstance(entry, FullDisruption))
    return Component(state.id, state.role, memory=Memory(remembered=disruption))


@sometimes(Shape.ALL, ProcessState, cites="kubernetes/kubernetes#111385", projection=nodes_and_disruption)
def no_execute_outlasts_disruption(states: tuple[ProcessState, ...]) -> PropertyResult:
    """A NoExecute taint arrives after the controller has stopped evicting, and is not removed."""
    nodes = [node for state in instances(Store, states) for node in state.members[0].data.values(Node)]
    memories = (state.memory for state in instances(Component, states) if state.memory)
    for entry in (entry for memory in memories for entry in memory.remembered):
        for node in nodes:
            if isinstance(entry, FullDisruption) and node.no_execute and node.name not in entry.spared:
                return say("{} gets NoExecute although every node is silent", node.name)
    return None


@sometimes(Shape.STEP, Component, cites="kubernetes/kubernetes, kube-scheduler: OnStoppedLeading")
def deposed_leader_exits(before: Component, after: Component) -> PropertyResult:
    """A leader finds its lease taken and exits, and a new process starts on standby."""
    has_exited = before.leads and after.memory == Memory(leads=False)
    return say("{} has lost its lease, exits and restarts on standby", after.id) if has_exited else None


@sometimes(Shape.STEP, Component)
def component_listed(before: Component, after: Component) -> PropertyResult:
    """A component receives a list response and reconciles."""
    if before.memory is None or after.memory is None or not before.memory.lists or after.memory.lists:
        return None
    return say("{} has decided", after.id)
