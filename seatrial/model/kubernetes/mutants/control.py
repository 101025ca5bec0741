"""Mutants of the scheduler, the controllers, leader election and the load balancer."""

from collections.abc import Collection, Iterable, Sequence

from seatrial.core.process import ProcessId
from seatrial.core.rule import mutant
from seatrial.model.kubernetes.api.objects import Lease, Node, NodeName, Pod
from seatrial.model.kubernetes.rules import Kubernetes


@mutant("forget-assumed", cites="kubernetes/kubernetes, scheduler cache: assumed pods")
class ForgetAssumed(Kubernetes):
    """A scheduler forgets the pods that it has just bound."""

    def requested_capacity(self, bound: int, assumed: int) -> int:
        return bound


@mutant("ignore-room", cites="Kubernetes documentation, Kubernetes scheduler, filtering")
class IgnoreRoom(Kubernetes):
    """A scheduler binds pods to nodes that have no free capacity."""

    def fits(self, node: Node, bound: int) -> bool:
        return not node.tainted


@mutant("ignore-taint", cites="Kubernetes documentation, Taints and Tolerations")
class IgnoreTaint(Kubernetes):
    """A scheduler checks only capacity, and binds pods to tainted nodes."""

    def fits(self, node: Node, bound: int) -> bool:
        return bound < node.capacity


@mutant(
    "evict-by-force",
    cites="kubernetes/kubernetes PR#35235; the risk is described in kubernetes/kubernetes#54368",
)
class EvictByForce(Kubernetes):
    """Pods on an unreachable node are force-deleted, although they may still be running."""

    def force_deletes_pods(self) -> bool:
        return True


@mutant("evict-when-all-are-silent", cites="Kubernetes documentation, Nodes, Rate limits on eviction")
class EvictWhenAllAreSilent(Kubernetes):
    """A controller that is partitioned from every node evicts all pods."""

    def may_evict(self, not_ready: int, nodes: int) -> bool:
        return True


@mutant("keep-no-execute", cites="kubernetes/kubernetes#111385")
class KeepNoExecute(Kubernetes):
    """A node keeps its NoExecute taint when all nodes become unreachable, so its pods are evicted."""

    def should_remove_no_execute(self, node: Node) -> bool:
        return False


@mutant("ignore-unhealthy-zone", cites="Kubernetes documentation, Nodes, Rate limits on eviction")
class IgnoreUnhealthyZone(Kubernetes):
    """A small zone keeps evicting pods although most of its nodes are unreachable."""

    def zone_evicts(self, not_ready: int, nodes: int) -> bool:
        return True


@mutant("count-excluded-nodes", cites="kubernetes/kubernetes, isNodeExcludedFromDisruptionChecks")
class CountExcludedNodes(Kubernetes):
    """Excluded control-plane nodes still count as Ready, so the pods of all silent workers are evicted."""

    def counts_towards_zone(self, node: Node) -> bool:
        return True


@mutant("forget-expected", cites="kubernetes/kubernetes#129795")
class ForgetExpected(Kubernetes):
    """A ReplicaSet ignores the pods that it has created but not yet observed, and creates more."""

    def replicas_missing(self, pods: Iterable[Pod], expected: int) -> int:
        return self.replicas - sum(not pod.deleting for pod in pods)


@mutant("delete-the-oldest", cites="Kubernetes documentation, ReplicaSet, Scaling a ReplicaSet")
class DeleteTheOldest(Kubernetes):
    """A ReplicaSet scales down by deleting its oldest, running pod instead of a pending one."""

    def pod_to_delete(self, pods: Iterable[Pod]) -> Pod | None:
        return min((pod for pod in pods if not pod.deleting), key=lambda pod: pod.uid, default=None)


@mutant("delete-the-newest", cites="Kubernetes documentation, ReplicaSet, Scaling a ReplicaSet")
class DeleteTheNewest(Kubernetes):
    """A ReplicaSet scales down by age alone, and deletes a running pod while an older one is pending."""

    def pod_to_delete(self, pods: Iterable[Pod]) -> Pod | None:
        return max((pod for pod in pods if not pod.deleting), key=lambda pod: pod.uid, default=None)


@mutant("forget-deletion", cites="kubernetes/kubernetes, ReplicaSet controller: ExpectDeletions")
class ForgetDeletion(Kubernetes):
    """A ReplicaSet chooses another surplus pod before it has observed the first deletion, and loses both."""

    def expects_deletions(self) -> bool:
        return False


@mutant("suspect-at-first-sight", cites="Kubernetes documentation, Nodes, Heartbeats")
class SuspectAtFirstSight(Kubernetes):
    """A new controller treats a node as unreachable the first time it observes the node's lease."""

    def is_node_unreachable(self, lease: Lease, seen: Lease | None) -> bool:
        return seen is None or lease.renewals == seen.renewals


@mutant("untaint-at-first-sight", cites="Kubernetes documentation, Taints and Tolerations; Nodes, Heartbeats")
class UntaintAtFirstSight(Kubernetes):
    """A new controller removes a node's taint before it has observed a heartbeat."""

    def may_untaint(self, lease: Lease | None, seen: Lease | None) -> bool:
        return lease is not None and (seen is None or lease.renewals != seen.renewals)


@mutant(
    "take-lease-at-once",
    cites="client-go, tools/leaderelection; the risk is described in kubernetes/kubernetes#23731",
)
class TakeLeaseAtOnce(Kubernetes):
    """A component acquires the leader lease without waiting for it to expire."""

    def can_acquire_lease(self, lease: Lease | None, seen: Lease | None) -> bool:
        return True


@mutant(
    "lead-without-lease",
    cites="client-go, tools/leaderelection; the risk is described in kubernetes/kubernetes#89466",
)
class LeadWithoutLease(Kubernetes):
    """A component acts as the leader before it has the lease."""

    def holds_leader_lease(self, lease: Lease | None, candidate: ProcessId) -> bool:
        return lease is None or lease.holder == candidate


@mutant("outlive-the-lease", cites="kubernetes/kubernetes, kube-scheduler: OnStoppedLeading")
class OutliveTheLease(Kubernetes):
    """A leader that loses its lease keeps running on standby, with the stale memory of its term."""

    def exits_without_lease(self) -> bool:
        return False


@mutant("serve-from-the-ending", cites="Kubernetes documentation, Pod lifecycle, Termination of pods")
class ServeFromTheEnding(Kubernetes):
    """A terminating pod stays among a Service's ready endpoints."""

    def is_ready_endpoint(self, pod: Pod, tainted: Collection[NodeName | None]) -> bool:
        return pod.address is not None and pod.node not in tainted


@mutant(
    "check-the-port",
    cites="Kubernetes documentation, Kubernetes API health endpoints; "
    "the risk is described in kubernetes/kubernetes#99602",
)
class CheckThePort(Kubernetes):
    """The health check tests only that the port is open, so a hung API server passes."""

    def passes_health_check(self, *, is_up: bool, answers: bool) -> bool:
        return is_up


@mutant(
    "stick-to-last",
    cites="Kubernetes documentation, Creating highly available clusters with kubeadm; "
    "the risk is described in kubernetes/kubernetes#48638",
)
class StickToLast(Kubernetes):
    """The load balancer keeps using an API server that has failed its health check."""

    def select_backend(self, pool: Sequence[ProcessId], last: ProcessId | None) -> ProcessId | None:
        return last or (pool[0] if pool else None)
