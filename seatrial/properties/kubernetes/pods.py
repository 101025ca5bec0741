"""Safety properties of pod scheduling, execution, deletion and eviction.

Properties that read ``members[0]`` are used only in scenarios with a single etcd member.
"""

from collections.abc import Iterable, Iterator

from seatrial.core.property import PropertyResult, Shape, always, each_step
from seatrial.model.kubernetes.api.objects import Node, Pod, ProcessState
from seatrial.model.kubernetes.node.kubelet import Kubelet
from seatrial.model.kubernetes.runtime import Sandbox, in_order
from seatrial.model.kubernetes.store.state import Member, Store
from seatrial.properties.kubernetes.store import IGNORED_STATE, instances
from seatrial.support.text import say


def sandboxes_in(states: Iterable[object]) -> Iterator[tuple[Kubelet, Sandbox]]:
    """Yield every sandbox with its kubelet, in a fixed order."""
    for kubelet in instances(Kubelet, states):
        yield from ((kubelet, sandbox) for sandbox in in_order(kubelet.sandboxes))


def stored_pods(states: Iterable[object]) -> list[Pod]:
    """Return the pods that etcd's first member has."""
    return [pod for store in instances(Store, states) for pod in store.members[0].data.values(Pod)]


def running_pods(state: ProcessState) -> ProcessState:
    """Project a local state onto a node's pod sandboxes."""
    return _sandboxes_only(state) if isinstance(state, Kubelet) else IGNORED_STATE


def _sandboxes_only(kubelet: Kubelet) -> Kubelet:
    return Kubelet(kubelet.id, kubelet.node, static=kubelet.static, memory=None, sandboxes=kubelet.sandboxes)


def stored_and_running_pods(state: ProcessState) -> ProcessState:
    """Project a local state onto pod sandboxes and committed etcd data."""
    if isinstance(state, Store):
        members = tuple(Member(member.id, data=member.data) for member in state.members)
        return Store(state.id, members)
    return running_pods(state)


@always(
    Shape.PAIR,
    ProcessState,
    cites="Kubernetes documentation, Force delete StatefulSet pods; kubernetes/kubernetes#59848, #54368",
    projection=running_pods,
    include_self=True,
)
def at_most_one(a: ProcessState, b: ProcessState) -> PropertyResult:
    """At most one pod of each name runs, on at most one node."""
    if not isinstance(a, Kubelet) or not isinstance(b, Kubelet):
        return None
    if a.id == b.id:
        names = [sandbox.pod for sandbox in a.sandboxes]
        duplicates = sorted(name for name in names if names.count(name) > 1)
        return say("{} runs twice on {}", duplicates[0], a.node) if duplicates else None
    both = {sandbox.pod for sandbox in a.sandboxes} & {sandbox.pod for sandbox in b.sandboxes}
    return say("{} runs on {} and on {} at once", min(both), a.node, b.node) if both else None


@always(
    Shape.PAIR,
    ProcessState,
    cites="Kubernetes documentation, Cluster networking",
    projection=running_pods,
    include_self=True,
)
def addresses_unique(a: ProcessState, b: ProcessState) -> PropertyResult:
    """No two sandboxes have the same address at the same time."""
    if not isinstance(a, Kubelet) or not isinstance(b, Kubelet):
        return None
    for sandbox in in_order(a.sandboxes):
        for other in in_order(b.sandboxes):
            if sandbox.address == other.address and (a.id, sandbox) != (b.id, other):
                return say("{} and {} both have the address {}", sandbox.pod, other.pod, sandbox.address)
    return None


@always(Shape.ONE, Kubelet, cites="kubernetes/kubernetes, kubelet admission: OutOfcpu, OutOfpods")
def node_within_capacity(kubelet: Kubelet) -> PropertyResult:
    """No node runs more pods than its capacity allows."""
    running = len(kubelet.sandboxes)
    if running <= kubelet.capacity:
        return None
    return say("{} has room for {} and {} pods to run", kubelet.node, kubelet.capacity, running)


@each_step(Store, cites="Kubernetes documentation, Kubernetes scheduler; Binding")
def bound_once(before: Store, after: Store) -> PropertyResult:
    """A pod that is bound to a node is never bound to another."""
    for old_member, new_member in zip(before.members, after.members, strict=True):
        bound = {(pod.name, pod.uid): pod.node for pod in old_member.data.values(Pod)}
        for pod in new_member.data.values(Pod):
            node = bound.get((pod.name, pod.uid))
            if node is not None and pod.node != node:
                return say("{} was bound to {}, and then to {}", pod.name, node, pod.node)
    return None


@always(
    Shape.ALL,
    ProcessState,
    cites="Kubernetes documentation, Static pods",
    projection=stored_and_running_pods,
)
def unbound_never_runs(states: tuple[ProcessState, ...]) -> PropertyResult:
    """A kubelet runs only pods that are bound to its node, removed since then, or static."""
    stores = instances(Store, states)
    newest = [
        max((member.data for member in store.members), key=lambda data: data.revision) for store in stores
    ]
    pods = {(pod.name, pod.uid): pod.node for data in newest for pod in data.values(Pod)}
    for kubelet, sandbox in sandboxes_in(states):
        node = pods.get((sandbox.pod, sandbox.uid), kubelet.node)
        if node != kubelet.node and sandbox.pod not in kubelet.static:
            return say("{} runs on {}, but is bound to {}", sandbox.pod, kubelet.node, node or "no node")
    return None


@always(
    Shape.ALL,
    ProcessState,
    cites="Kubernetes documentation, Termination of pods; kubernetes/kubernetes#25169",
    projection=stored_and_running_pods,
)
def no_orphaned_pods(states: tuple[ProcessState, ...]) -> PropertyResult:
    """Every running pod stays in etcd until its kubelet confirms termination."""
    stores = instances(Store, states)
    stored = {
        (pod.name, pod.uid) for store in stores for member in store.members for pod in member.data.values(Pod)
    }
    for kubelet, sandbox in sandboxes_in(states):
        if (sandbox.pod, sandbox.uid) not in stored and sandbox.pod not in kubelet.static:
            return say("{} runs on {}, but is not in the store", sandbox.pod, kubelet.node)
    return None


@always(Shape.ONE, Store, cites="Kubernetes documentation, ReplicaSet; kubernetes/kubernetes#129795")
def no_excess_replicas(store: Store) -> PropertyResult:
    """A ReplicaSet with one desired replica never has two non-terminating pods."""
    for member in store.members:
        active = [pod.name for pod in member.data.values(Pod) if not pod.deleting]
        if len(active) > 1:
            return say("one pod is wanted, but there are {}", sorted(active))
    return None


@always(Shape.ONE, Store, cites="Kubernetes documentation, ReplicaSet, Scaling a ReplicaSet")
def one_replica_stays(store: Store) -> PropertyResult:
    """A ReplicaSet that scales down to one pod never deletes them all."""
    has_pod = any(not pod.deleting for pod in store.members[0].data.values(Pod))
    return None if has_pod else say("one pod is wanted, but all are deleted")


@each_step(Store, cites="Kubernetes documentation, ReplicaSet, Scaling a ReplicaSet")
def pending_deleted_before_running(before: Store, after: Store) -> PropertyResult:
    """A ReplicaSet scales down by deleting pending pods before running ones."""
    active = [pod for pod in before.members[0].data.values(Pod) if not pod.deleting]
    remaining = {(pod.name, pod.uid) for pod in after.members[0].data.values(Pod) if not pod.deleting}
    pending = [pod.name for pod in active if pod.address is None]
    removed = [pod.name for pod in active if pod.address is not None and (pod.name, pod.uid) not in remaining]
    return (
        say("{} runs and is deleted, while {} waits", removed[0], pending[0]) if removed and pending else None
    )


@each_step(Kubelet, cites="Kubernetes documentation, Troubleshooting clusters")
def pods_survive_disconnection(before: Kubelet, after: Kubelet) -> PropertyResult:
    """A kubelet never stops a pod because the API servers are unreachable."""
    if before.memory is None or after.memory is None or before.memory != after.memory:
        return None
    active = {sandbox for sandbox in before.sandboxes if not sandbox.is_ending}
    removed = {sandbox.pod for sandbox in active} - {sandbox.pod for sandbox in after.sandboxes}
    return (
        say("{} has stopped on {}, but nobody asked {} to stop it", min(removed), after.node, after.id)
        if removed
        else None
    )


@always(Shape.ONE, Store, cites="Kubernetes documentation, Kubernetes scheduler, filtering")
def never_overbooked(store: Store) -> PropertyResult:
    """A single scheduler never binds more pods to a node than its capacity allows."""
    for member in store.members:
        bound = [pod.node for pod in member.data.values(Pod)]
        for node in member.data.values(Node):
            count = bound.count(node.name)
            if count > node.capacity:
                return say("{} pods are bound to {}, which has room for {}", count, node.name, node.capacity)
    return None


@always(Shape.ONE, Store, cites="Kubernetes documentation, Rate limits on eviction")
def nothing_is_evicted(store: Store) -> PropertyResult:
    """No pod is evicted."""
    for member in store.members:
        for pod in member.data.values(Pod):
            if pod.evicted:
                return say("{} is evicted from {}", pod.name, pod.node)
    return None


@each_step(Store, cites="Kubernetes documentation, Taints and Tolerations, Taint based evictions")
def nothing_is_untainted(before: Store, after: Store) -> PropertyResult:
    """An unreachable node keeps its NoSchedule taint, even if it loses NoExecute."""
    for old, new in zip(before.members, after.members, strict=True):
        tainted = {node.name for node in old.data.values(Node) if node.tainted}
        for node in new.data.values(Node):
            if node.name in tainted and not node.tainted:
                return say("the NoSchedule taint of {} is removed, although the node is silent", node.name)
    return None
