"""Decide which goals a settled cluster *owes*: those that a correct one would meet with the same faults.

This is the test oracle of the recovery check. It reasons from the hosts, programs and links that work. For
example, a new pod must run if writes work, a scheduler runs beside a working API server, and a node has room.

Nothing here calls a rule or asks which component holds a lease, so a mutant cannot excuse its own failure.
The load balancer's pool is read, but ``health-check-is-accurate`` and ``routes-converge`` check it.
"""

from functools import cached_property
from itertools import combinations, product
from typing import Any

from seatrial.core.process import replace
from seatrial.model.kubernetes.api.objects import Node, NodeName, Pod, Role, Scale
from seatrial.model.kubernetes.node.kubelet import Kubelet
from seatrial.model.kubernetes.placement import allowed_nodes
from seatrial.model.kubernetes.rules import UNHEALTHY_ZONE_PERCENT
from seatrial.model.kubernetes.spec import BALANCER, USER, apiserver_on, component_on, host_of
from seatrial.model.kubernetes.store.replicated import ReplicatedStore
from seatrial.model.kubernetes.store.state import ETCD
from seatrial.model.kubernetes.whole.clients import StaleMemory
from seatrial.model.kubernetes.whole.ledger import Ledger
from seatrial.model.kubernetes.whole.network import Network
from seatrial.model.kubernetes.whole.reachability import reachable_hosts
from seatrial.model.kubernetes.whole.servers import Group, status_of
from seatrial.model.kubernetes.whole.survey import Survey
from seatrial.model.kubernetes.whole.writes import endpoints_of
from seatrial.model.kubernetes.workloads import FOREVER, Workload, pods_of, workload_named, workload_of
from seatrial.model.raft.quorum import majority
from seatrial.scenarios.kubernetes.display.explanation import Locals, state_of


class Expectations:
    """The parts of a cluster that can work in one state, and the results that they must therefore achieve.

    Each ``owes_…`` member says whether a correct cluster would achieve a result despite the current faults.
    """

    def __init__(self, states: Locals) -> None:
        self.network = state_of(Network, states)
        self.locals: dict[str, Any] = {
            local.id: local for local in states if not isinstance(local, Network | Ledger)
        }
        self.store: ReplicatedStore = self.locals[ETCD]
        self.pods: tuple[Pod, ...] = self.store.latest.values(Pod)
        self.nodes: dict[str, Node] = {node.name: node for node in self.store.latest.values(Node)}
        self.untainted = {name for name, node in self.nodes.items() if not node.tainted}
        self.replicas = {scale.name: scale.replicas for scale in self.store.latest.values(Scale)}
        self.kubelets: dict[str, Kubelet] = {item.node: item for item in states if isinstance(item, Kubelet)}
        self.pool = [*map(host_of, self.locals[BALANCER].pool)]
        self._control_hosts = [*map(host_of, self.locals[BALANCER].apiservers)]

    # The control plane

    @cached_property
    def members(self) -> set[str]:
        """The hosts of the etcd members that should be working together, or an empty set without a quorum.

        These are the voters that the leader reaches. Without a leader, they are a fully connected majority,
        which should have elected one.
        """
        group = Group(self.store.hosts, self.store.founders)
        servers = (self.locals[group.server_on(host)] for host in group.hosts)
        survey = Survey(
            None, self.network, tuple(status_of(group, item) for item in servers if item.volatile)
        )
        if survey.leader is not None:
            return {peer.host for peer in survey.voters_near(survey.leader)}
        configurations = {status.voters for status in survey.statuses}
        if len(configurations) != 1:  # during a change, the logs decide whether anyone can win
            return set()
        voters = configurations.pop()
        running = [status.host for status in survey.statuses if status.host in voters]
        for quorum in combinations(running, majority(len(voters))):
            if all(self.network.are_peers(*pair) for pair in product(quorum, repeat=2)):
                return {*quorum}
        return set()

    @cached_property
    def apiservers(self) -> list[str]:
        """The hosts whose API server runs, and is linked to one of the `members`."""
        running = (host for host in self._control_hosts if self.locals[apiserver_on(host)].is_up)
        return [host for host in running if self.members & {*endpoints_of(self.store, self.network, host)}]

    @cached_property
    def candidates(self) -> list[str]:
        """The hosts in `apiservers` that should pass the API endpoint's health check."""
        return [host for host in self.apiservers if self.network.may_be_backend(host)]

    @cached_property
    def backends(self) -> list[str]:
        """The hosts in `apiservers` that users should reach through the API endpoint."""
        return [host for host in self._reached_by(USER) if host in self.apiservers]

    def _reached_by(self, client: str) -> list[str]:
        pool = self.pool
        if not self.network.endpoint.is_direct:
            pool = [host for host in self._control_hosts if host in self.pool or host in self.candidates]
        return reachable_hosts(self._through_endpoint, client, self._control_hosts, pool)

    @cached_property
    def _through_endpoint(self) -> Network:
        """A copy of the network in which the user has not chosen to bypass the API endpoint."""
        pins = frozenset(choice for choice in self.network.choices if choice[0] != USER)
        return replace(self.network, choices=pins)

    @cached_property
    def has_scheduler(self) -> bool:
        return self._has(Role.SCHEDULER)

    @cached_property
    def has_controllers(self) -> bool:
        return self._has(Role.NODE_LIFECYCLE)

    def _has(self, role: Role) -> bool:
        components = (self.locals[component_on(host, role)] for host in self.apiservers)
        return not self.network.is_over_quota and any(item.memory is not None for item in components)

    def reaches_api(self, client: str) -> bool:
        """Return whether the links allow a kubelet or a proxy to use an API server that works."""
        return any(host in self.apiservers for host in self._reached_by(client))

    @property
    def owes_writes(self) -> bool:
        """Whether every write through the API endpoint must succeed.

        That needs a working backend, etcd within its quota, and no broken backend in the pool. A TCP health
        check leaves API servers without a quorum in the pool, and any write may be sent to one.
        """
        return bool(self.backends) and {*self.pool} <= {*self.backends} and not self.network.is_over_quota

    # Nodes

    @cached_property
    def reachable(self) -> set[str]:
        """The nodes whose kubelet runs and reaches the API."""
        running = (kubelet for kubelet in self.kubelets.values() if kubelet.works)
        return {kubelet.node for kubelet in running if self.reaches_api(kubelet.id)}

    @cached_property
    def informed(self) -> set[str]:
        """The `reachable` nodes whose kubelets must agree with the API about their pods.

        A kubelet that has missed a restore of etcd is excluded. The set is empty while etcd is over its
        quota, because no kubelet can then report.
        """
        can_report = set() if self.network.is_over_quota else self.reachable
        return {name for name in can_report if not _has_missed_restore(self.kubelets[name])}

    def pauses_evictions(self, node: str, ready: set[str]) -> bool:
        """Return whether Kubernetes suspends evictions from `node`, if exactly the nodes in `ready` work.

        It does so if no node is ready, or if the node's zone is unhealthy: more than two of its nodes and at
        least `UNHEALTHY_ZONE_PERCENT` percent are lost, but not all.
        """
        zone = {name for name, other in self.nodes.items() if other.zone == self.nodes[node].zone}
        lost = len(zone - ready)
        is_unhealthy = 2 < lost < len(zone) and 100 * lost >= UNHEALTHY_ZONE_PERCENT * len(zone)
        return is_unhealthy or not ready

    def room_on(self, node: str) -> int:
        """Return how many more pods fit on a node. It is negative if racing schedulers have overbooked it."""
        return self.kubelets[node].capacity - sum(pod.node == node for pod in self.pods)

    @cached_property
    def feasible(self) -> list[str]:
        """The nodes that have room for a pod, and should be untainted.

        These are `reachable` nodes if a controller manager works. Otherwise, the taints stay as they are.
        """
        ready = self.reachable if self.has_controllers else self.untainted
        return [name for name in sorted(ready) if self.room_on(name) > 0]

    # Pods

    @property
    def owes_new_pod(self) -> bool:
        """Whether a pod that a user creates now must be bound and started."""
        waiting = sum(pod.node is None for pod in self.pods)
        has_room = sum(map(self.room_on, self.feasible)) > waiting
        return self.owes_writes and self.has_scheduler and has_room and self.informed >= {*self.feasible}

    def owes_eviction(self, pod: Pod) -> bool:
        """Return whether a pod is on an unreachable node from which the controllers must evict it.

        The result is False if its Node was deleted, because the model has no garbage collector for such pods.
        """
        if pod.node is None or pod.node not in self.nodes or pod.node in self.reachable:
            return False
        may_evict = self.has_controllers and self._owner(pod).toleration != FOREVER
        return may_evict and not self.pauses_evictions(pod.node, self.reachable)

    def _owner(self, pod: Pod) -> Workload:
        return workload_named(self.network.workloads, workload_of(pod.name))

    def nodes_for(self, pod: Pod) -> list[NodeName]:
        """Return the `feasible` nodes that the rules of a pod's workload allow."""
        feasible = list(map(NodeName, self.feasible))
        return allowed_nodes(self._owner(pod), feasible, list(self.nodes.values()), self.pods)

    @property
    def deployments(self) -> list[str]:
        return [
            name for name in self.replicas if not workload_named(self.network.workloads, name).is_stateful
        ]

    def pods_of(self, workload: str) -> list[Pod]:
        return pods_of(workload, self.pods)

    @property
    def owed_workloads(self) -> list[str]:
        """The workloads that should have all their replicas running."""
        names = self.replicas if self.has_controllers else ()
        return [name for name in names if not any(map(self._is_blocked, self.pods_of(name)))]

    @property
    def _is_as_designed(self) -> bool:
        """Whether every node works, and no workload has been scaled."""
        is_scaled = any(self.replicas[item.name] != item.replicas for item in self.network.workloads)
        return self.informed == self.kubelets.keys() and not is_scaled

    def _is_blocked(self, pod: Pod) -> bool:
        """Return whether a correct cluster can neither run a pod nor replace it."""
        if pod.node is None:
            # Rules that no node satisfies are no excuse in the cluster that the user has designed.
            return not (
                self.has_scheduler and (self.feasible if self._is_as_designed else self.nodes_for(pod))
            )
        if type(pod) is Pod and (pod.deleting or self.owes_eviction(pod)):
            return False  # a StatefulSet, however, waits until the kubelet has stopped its pod
        return pod.node not in self.informed or self.room_on(pod.node) < 0


def _has_missed_restore(kubelet: Kubelet) -> bool:
    memory = kubelet.memory
    return isinstance(memory, StaleMemory) and bool(memory.phantoms or memory.unseen)
