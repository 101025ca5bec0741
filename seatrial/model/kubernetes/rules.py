"""The decisions that Kubernetes components make, each as a method that cites its source.

Event handlers delegate to these rules. A mutant (`seatrial.model.kubernetes.mutants`) overrides one of them.
The first paragraph of a rule's docstring appears in reports. Some parameters exist only for mutants to use.
"""

from collections import Counter
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from typing import Any, TypeVar

from attrs import field, frozen

from seatrial.core.process import Event, Outcome, ProcessId
from seatrial.core.renamed import refuse_former_names
from seatrial.core.rule import rule
from seatrial.model.kubernetes.api.data import Data, Item
from seatrial.model.kubernetes.api.grants import GRANTS, LEASE_OF, kind_of
from seatrial.model.kubernetes.api.objects import Address, BarePod, Identity, Lease, Node, NodeName, Pod, Role
from seatrial.model.kubernetes.api.requests import Ended, Heartbeat, Report, Request, Update
from seatrial.model.kubernetes.runtime import Sandboxes, State, addresses_of
from seatrial.model.kubernetes.workloads import Workload
from seatrial.model.raft.quorum import majority

__all__ = ["Kubernetes"]

F = TypeVar("F", bound=Callable[..., Any])

DOCS = "Kubernetes documentation"
NODE_LIFECYCLE = "kubernetes/kubernetes, node_lifecycle_controller.go"

UNHEALTHY_ZONE_PERCENT = 55
"""The default of the controller manager's ``--unhealthy-zone-threshold``."""

LARGE_ZONE = 50
"""The default of its ``--large-cluster-size-threshold``, which is compared with the size of one zone."""


@frozen
class Kubernetes:
    """The rules of a correct cluster.

    Args:
        identities: The clients that hold a certificate.
        replicas: The ReplicaSet's desired number of pods.
        addresses: The number of pod addresses per node.
        shares_leases: Whether the controllers on a host hold their lease together, as one controller manager.
        spreads_over_zones: Whether a replica goes to a zone that has the fewest of its workload.
        workloads: The user's own Deployments and StatefulSets, in a whole cluster.

    Example:
        Override a rule, then run ``seatrial check kubernetes --mutant my_module:NoQuorum``::

            class NoQuorum(Kubernetes):
                def write_quorum(self, members):
                    return 1
    """

    identities: tuple[Identity, ...] = ()
    replicas: int = 1
    addresses: int = 2
    shares_leases: bool = field(default=False, kw_only=True)
    spreads_over_zones: bool = field(default=False, kw_only=True)
    workloads: tuple[Workload, ...] = field(default=(), kw_only=True)

    def __init_subclass__(cls, **keywords: object) -> None:
        super().__init_subclass__(**keywords)
        refuse_former_names(cls)

    # etcd

    @rule(cites="etcd documentation, Failure modes; §5.3 of the Raft paper")
    def write_quorum(self, members: int) -> int:
        """A write commits once a majority of all members, counting failed ones, has it on disk."""
        return majority(members)

    @rule(cites="§5.4.1 of the Raft paper")
    def can_win_election(
        self, position: tuple[int, int], voters: Sequence[tuple[int, int]], members: int
    ) -> bool:
        """A member is elected only if its log is at least as up to date as those of a majority.

        `position` and each of `voters` are the term and length of a log.
        """
        return sum(voter <= position for voter in voters) >= majority(members)

    @rule(cites="§8 of the Raft paper; etcd documentation, KV API guarantees")
    def can_serve_linearizable_read(self, *, has_tail: bool, heard: int, members: int) -> bool:
        """A linearizable read waits until the leader has no uncommitted write and reaches a majority.

        `has_tail` is true if it has an uncommitted write. `heard` is the number of members it reaches.
        """
        return not has_tail and heard >= majority(members)

    @rule(cites="§5.1 of the Raft paper: updated on stable storage before responding")
    def fsyncs_before_ack(self) -> bool:
        """A member writes to its disk before it counts towards a quorum."""
        return True

    @rule(cites="etcd documentation, Disaster recovery")
    def restore_snapshot(self, snapshot: Data, current: Data) -> Data:
        """A restore resets the data and the revision to the snapshot. Later writes are lost."""
        return snapshot

    @rule(cites="etcd documentation, Disaster recovery; kubernetes/kubernetes#107457, #95958, #118501")
    def may_restore(self, *, apiserver_runs: bool) -> bool:
        """All API servers are stopped before etcd is restored."""
        return not apiserver_runs

    @rule(cites=f"{DOCS}, Operating etcd clusters, Restoring: restart components that may have stale data")
    def may_restore_with_watcher(self, *, watcher_runs: bool) -> bool:
        """Watch clients are stopped before a restore, since they may have seen later revisions."""
        return not watcher_runs

    @rule(cites=f"{DOCS}, Options for highly available topology; kubernetes/kubernetes#72102")
    def can_reach_etcd(self, members_up: Sequence[bool]) -> bool:
        """An API server is configured with all etcd endpoints and uses any that is up."""
        return any(members_up)

    @rule(cites=f"{DOCS}, Operating etcd clusters, Securing etcd")
    def etcd_accepts_client(self, *, is_apiserver: bool) -> bool:
        """Only API servers may send requests to etcd."""
        return is_apiserver

    # The API server

    @rule(cites=f"{DOCS}, Authenticating")
    def authenticate_client(self, process: ProcessId) -> Identity:
        """A client is identified by its certificate, and is anonymous without one."""
        anonymous = Identity(process, Role.ANONYMOUS)
        return next((known for known in self.identities if known.id == process), anonymous)

    @rule(cites=f"{DOCS}, Using RBAC and Node authorization")
    def authorize_request(self, client: Identity, request: Request) -> bool:
        """A request is authorized by role. A kubelet may modify only its own node and pods."""
        if isinstance(request, Report | Ended | Heartbeat):
            return client.role is Role.KUBELET and client.node == request.node
        if isinstance(request, Update) and isinstance(request.value, Lease):
            return request.value.name == LEASE_OF.get(client.role)
        return (type(request), kind_of(request)) in GRANTS[client.role]

    @rule(cites="Kubernetes API conventions, Concurrency control and consistency")
    def revision_matches(self, expected: int, actual: int) -> bool:
        """An update is refused if the object has changed since its client read it."""
        return expected == actual

    @rule(cites=f"{DOCS}, Object names and IDs; StatefulSet, Deployment and scaling guarantees; PR#35235")
    def name_is_free(self, item: Item | None) -> bool:
        """An object's name must be unused, so a pod is created only after its predecessor is removed."""
        return item is None

    @rule(cites=f"{DOCS}, Kubernetes API concepts; Binding, pod must be unbound")
    def may_bind(self, pod: Pod) -> bool:
        """A pod is bound once: a binding is refused if the pod has a node, or is marked for deletion."""
        return pod.node is None and not pod.deleting

    @rule(cites="Kubernetes API conventions, Metadata: uid; kubernetes/kubernetes#25169")
    def is_same_pod(self, uid: int, pod: Pod) -> bool:
        """A request about a pod does not apply to a later pod of the same name."""
        return uid == pod.uid

    @rule(cites=f"{DOCS}, Pod lifecycle, Termination of pods, Forced pod termination")
    def deletes_immediately(self, pod: Pod, *, force: bool) -> bool:
        """A deleted pod stays in etcd until its kubelet confirms termination, unless force-deleted."""
        return force or pod.node is None

    @rule(cites="Kubernetes API concepts, Efficient detection of changes")
    def should_send_event(self, revision: int, seen: int) -> bool:
        """A watch sends the events after the revision that the client has seen."""
        return revision > seen

    # The kubelet

    @rule(cites=f"{DOCS}, Nodes; Pod lifecycle, Termination of pods")
    def should_run(self, pod: Pod, node: NodeName) -> bool:
        """A kubelet runs the pods that are bound to its node and not marked for deletion."""
        return pod.node == node and not pod.deleting

    @rule(cites="kubernetes/kubernetes, kubelet admission: OutOfcpu, OutOfpods")
    def can_admit_pod(self, sandboxes: Sandboxes, capacity: int) -> bool:
        """A kubelet admits a pod only if its node has free capacity."""
        return len(sandboxes) < capacity

    @rule(cites="kubernetes/kubernetes#59848")
    def accepts_list_response(self, revision: int, seen: int, *, is_cached: bool) -> bool:
        """A kubelet rejects a cached list that is older than its last list, or its first after a restart.

        `seen` is the highest revision that it has seen since it started, or 0.
        """
        return not is_cached or 0 < seen <= revision

    @rule(cites=f"{DOCS}, Cluster networking: non-overlapping IP addresses; kubernetes/kubernetes#21458")
    def pod_cidr(self, node: NodeName) -> tuple[Address, ...]:
        """Each node has its own pod CIDR, and the ranges do not overlap."""
        return addresses_of(node, self.addresses)

    @rule(cites="Container Network Interface specification; Kubernetes documentation, Cluster networking")
    def free_addresses(self, node: NodeName, sandboxes: Sandboxes) -> tuple[Address, ...]:
        """An address can be reused only after its sandbox has terminated."""
        taken = {sandbox.address for sandbox in sandboxes}
        return tuple(address for address in self.pod_cidr(node) if address not in taken)

    @rule(cites=f"{DOCS}, Pod lifecycle, Termination of pods")
    def is_pod_terminated(self, pod: Pod, sandboxes: Sandboxes) -> bool:
        """A kubelet reports a pod as terminated only after its sandbox is gone."""
        return all((sandbox.pod, sandbox.uid) != (pod.name, pod.uid) for sandbox in sandboxes)

    @rule(cites=f"{DOCS}, Pod lifecycle, Container restart policy")
    def should_restart_container(self, state: State) -> bool:
        """A kubelet restarts failed containers, even if no API server is reachable."""
        return state is State.FAILED

    @rule(cites=f"{DOCS}, Troubleshooting clusters, API server VM shutdown")
    def sandboxes_when_disconnected(self, sandboxes: Sandboxes) -> Sandboxes:
        """Pods keep running when no API server is reachable."""
        return sandboxes

    # The scheduler

    @rule(cites=f"{DOCS}, Kubernetes scheduler, filtering; taints and tolerations")
    def fits(self, node: Node, bound: int) -> bool:
        """A pod is bound only to an untainted node with free capacity.

        `bound` is the number of pods that count against its capacity.
        """
        return bound < node.capacity and not node.tainted

    @rule(cites="kubernetes/kubernetes, scheduler cache: assumed pods")
    def requested_capacity(self, bound: int, assumed: int) -> int:
        """A scheduler counts assumed pods, which it has bound but not yet observed, against capacity."""
        return bound + assumed

    # Leader election

    @rule(cites="client-go, tools/leaderelection")
    def can_acquire_lease(self, lease: Lease | None, seen: Lease | None) -> bool:
        """A lease can be acquired if it has no holder or was not renewed since it was last observed."""
        return lease is None or lease == seen

    @rule(cites="client-go, tools/leaderelection")
    def holds_leader_lease(self, lease: Lease | None, candidate: ProcessId) -> bool:
        """A component acts as the leader if it held the lease in its latest list response."""
        return lease is not None and (
            lease.holder == candidate or (self.shares_leases and lease.is_held_on_host_of(candidate))
        )

    @rule(cites="kubernetes/kubernetes, kube-scheduler and kube-controller-manager: OnStoppedLeading")
    def exits_without_lease(self) -> bool:
        """A leader that loses its lease exits, and its replacement starts on standby with empty memory."""
        return True

    # The controllers

    @rule(cites=f"{DOCS}, ReplicaSet; kubernetes/kubernetes#129795, controller expectations")
    def replicas_missing(self, pods: Iterable[Pod], expected: int) -> int:
        """A ReplicaSet creates missing pods, counting those that it has created but not yet observed."""
        return self.replicas - sum(not pod.deleting for pod in pods) - expected

    @rule(cites=f"{DOCS}, ReplicaSet, Scaling a ReplicaSet; kubernetes/kubernetes, ActivePodsWithRanks")
    def pod_to_delete(self, pods: Iterable[Pod]) -> Pod | None:
        """A ReplicaSet deletes unscheduled pods first, then pending ones, then those that are not ready.

        Among equals it prefers the node with the most replicas, and then the newest pod.
        """
        active = [pod for pod in pods if not pod.deleting]
        replicas_on = Counter(pod.node for pod in active)

        def rank(pod: Pod) -> tuple[int, ...]:
            return pod.node is None, pod.address is None, not pod.is_ready, replicas_on[pod.node], pod.uid

        return max(active, key=rank, default=None)

    @rule(cites="kubernetes/kubernetes, ReplicaSet controller: ExpectDeletions")
    def expects_deletions(self) -> bool:
        """A ReplicaSet that has asked to delete a pod chooses no other until it observes the deletion."""
        return True

    @rule(cites=f"{DOCS}, Nodes, Heartbeats: node-monitor-grace-period")
    def is_node_unreachable(self, lease: Lease, seen: Lease | None) -> bool:
        """A node is unreachable if its lease was not renewed since the controller last observed it."""
        return seen is not None and lease.renewals == seen.renewals

    @rule(cites=f"{DOCS}, Taints and Tolerations, Taint based evictions; Nodes, Heartbeats")
    def may_untaint(self, lease: Lease | None, seen: Lease | None) -> bool:
        """A taint is removed once the node's lease is renewed between two list responses."""
        return lease is not None and seen is not None and lease.renewals != seen.renewals

    @rule(cites=f"{NODE_LIFECYCLE}: isNodeExcludedFromDisruptionChecks; kubernetes/kubernetes#128528")
    def counts_towards_zone(self, node: Node) -> bool:
        """Every node counts towards its zone's health, even a control-plane node, unless it is excluded.

        The label ``node.kubernetes.io/exclude-disruption`` excludes it.
        """
        return not node.excluded

    @rule(cites=f"{DOCS}, Nodes, Rate limits on eviction")
    def may_evict(self, not_ready: int, nodes: int) -> bool:
        """No pod is evicted if all nodes are unreachable, since the controller may be partitioned.

        Of the `nodes` that count, in all zones, `not_ready` are not Ready.
        """
        return not_ready < nodes

    @rule(cites=f"{NODE_LIFECYCLE}: ComputeZoneState, ReducedQPSFunc")
    def zone_evicts(self, not_ready: int, nodes: int) -> bool:
        """A zone of up to 50 nodes stops evicting if at least three and 55% are not Ready, but not all.

        A larger zone only slows down. A zone without any Ready node evicts at the normal rate.
        """
        is_partly_disrupted = 2 < not_ready < nodes and 100 * not_ready >= UNHEALTHY_ZONE_PERCENT * nodes
        return not is_partly_disrupted or nodes > LARGE_ZONE

    @rule(cites=f"{NODE_LIFECYCLE}: handleDisruption")
    def should_remove_no_execute(self, node: Node) -> bool:
        """When the last node becomes unreachable, the NoExecute taints are removed. NoSchedule stays."""
        return node.no_execute

    @rule(cites=f"{DOCS}, Force delete StatefulSet pods; kubernetes/kubernetes#54368, PR#35235")
    def force_deletes_pods(self) -> bool:
        """A pod on an unreachable node is marked for deletion, not force-deleted."""
        return False

    @rule(cites=f"{DOCS}, Service, EndpointSlices")
    def is_ready_endpoint(self, pod: Pod, tainted: Collection[NodeName | None]) -> bool:
        """An endpoint is ready if its pod runs, and is neither terminating nor on an unreachable node.

        kube-proxy uses a terminating pod only if the Service has no ready endpoint.
        """
        return pod.address is not None and not pod.deleting and pod.node not in tainted

    # The proxy and the load balancer

    @rule(cites=f"{DOCS}, Virtual IPs and service proxies")
    def sync_proxy_rules(
        self, endpoints: frozenset[Address], backends: frozenset[Address]
    ) -> frozenset[Address]:
        """kube-proxy replaces its rules with the latest endpoints.

        `endpoints` holds the addresses just received, and `backends` those in the current rules.
        """
        return endpoints

    @rule(cites=f"{DOCS}, Virtual IPs and service proxies; kubernetes/kubernetes#28674, #67875")
    def backends_when_disconnected(self, backends: frozenset[Address]) -> frozenset[Address]:
        """kube-proxy keeps its rules, even stale ones, while no API server is reachable."""
        return backends

    @rule(cites=f"{DOCS}, Kubernetes API health endpoints")
    def passes_health_check(self, *, is_up: bool, answers: bool) -> bool:
        """An API server passes a health check only if it responds. An open port is not enough."""
        return is_up and answers

    @rule(cites=f"{DOCS}, Creating highly available clusters with kubeadm")
    def select_backend(self, pool: Sequence[ProcessId], last: ProcessId | None) -> ProcessId | None:
        """The load balancer forwards to an API server that passed its health check."""
        return pool[0] if pool else None

    # Helpers

    def reconciler_for(self, role: Role, default: F) -> F:
        """Return the reconcile function of a role. A variant overrides this to replace a whole controller."""
        return default

    def needs_pod_status(self, pods: Iterable[Pod]) -> bool:
        """Return whether the ReplicaSet controller reads the status of pods. It does only to scale down."""
        return sum(not pod.deleting and not isinstance(pod, BarePod) for pod in pods) > self.replicas

    @staticmethod
    def revision_of(item: Item | None) -> int:
        """Return an item's revision, or 0 if the item does not exist."""
        return 0 if item is None else item.revision


Handler = Callable[[Kubernetes, Any, Any], Outcome | None]
"""An event handler: takes the rules, a local state and an event; returns None if disabled."""

Handlers = Mapping[type[Event], Handler]
