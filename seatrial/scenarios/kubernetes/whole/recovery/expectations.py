"""What a settled cluster owes, given its hosts, programs and links.

Nothing here calls a rule or asks who holds a lease, so a mutant cannot excuse its own failure. The
load balancer's pool is read, but ``health-check-is-accurate`` and ``routes-converge`` check it.
"""

from functools import cached_property
from itertools import combinations, product
from typing import Any

from seatrial.core.process import replace
from seatrial.model.kubernetes.api.objects import Node, Pod, Role, Scale, StatefulPod
from seatrial.model.kubernetes.node.kubelet import Kubelet
from seatrial.model.kubernetes.rules import UNHEALTHY_ZONE_PERCENT
from seatrial.model.kubernetes.spec import BALANCER, USER, apiserver_on, component_on, host_of
from seatrial.model.kubernetes.store.replicated import ReplicatedStore
from seatrial.model.kubernetes.store.state import ETCD
from seatrial.model.kubernetes.whole.clients import StaleMemory
from seatrial.model.kubernetes.whole.network import Network
from seatrial.model.kubernetes.whole.reachability import reachable_hosts
from seatrial.model.kubernetes.whole.rules import DEPLOYMENT, STATEFUL_SET
from seatrial.model.kubernetes.whole.servers import Group, status_of
from seatrial.model.kubernetes.whole.survey import Survey
from seatrial.model.kubernetes.whole.writes import endpoints_of
from seatrial.model.raft.quorum import majority
from seatrial.scenarios.kubernetes.display.explanation import Locals

POD_CLASSES = {DEPLOYMENT: Pod, STATEFUL_SET: StatefulPod}


class Expectations:
    """The parts of a cluster that can work, and the pods that they should run."""

    def __init__(self, states: Locals) -> None:
        self.network = next(local for local in states if isinstance(local, Network))
        self.locals: dict[str, Any] = {local.id: local for local in states if local is not self.network}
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
        """The etcd members that are linked to the leader, or else a majority that should have elected one."""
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
        """Those of the `apiservers` that pass a health check."""
        return [host for host in self.apiservers if self.network.can_serve_users(host)]

    @cached_property
    def backends(self) -> list[str]:
        """Those of the `apiservers` that users should reach."""
        return [host for host in self._reached_by(USER) if host in self.apiservers]

    def _reached_by(self, client: str) -> list[str]:
        pool = self.pool
        if not self.network.endpoint.is_direct:
            pool = [host for host in self._control_hosts if host in self.pool or host in self.candidates]
        return reachable_hosts(self._through_endpoint, client, self._control_hosts, pool)

    @cached_property
    def _through_endpoint(self) -> Network:
        """The network, without a user's wish to bypass the endpoint."""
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
        """A TCP health check leaves API servers without a quorum in the pool, and any write may meet one."""
        return bool(self.backends) and {*self.pool} <= {*self.backends} and not self.network.is_over_quota

    # Nodes

    @cached_property
    def reachable(self) -> set[str]:
        """The nodes whose kubelet runs and reaches the API."""
        running = (kubelet for kubelet in self.kubelets.values() if kubelet.works)
        return {kubelet.node for kubelet in running if self.reaches_api(kubelet.id)}

    @cached_property
    def informed(self) -> set[str]:
        """The `reachable` nodes, except those whose pods a restore has changed unnoticed."""
        can_report = set() if self.network.is_over_quota else self.reachable
        return {name for name in can_report if not _has_missed_restore(self.kubelets[name])}

    def pauses_evictions(self, node: str, ready: set[str]) -> bool:
        """Return whether no node is `ready`, or a node's zone is unhealthy but not wholly lost."""
        zone = {name for name, other in self.nodes.items() if other.zone == self.nodes[node].zone}
        lost = len(zone - ready)
        is_unhealthy = 2 < lost < len(zone) and 100 * lost >= UNHEALTHY_ZONE_PERCENT * len(zone)
        return is_unhealthy or not ready

    def room_on(self, node: str) -> int:
        """Return the number of further pods that fit. It is negative after two schedulers have raced."""
        return self.kubelets[node].capacity - sum(pod.node == node for pod in self.pods)

    @cached_property
    def feasible(self) -> list[str]:
        """The nodes that a scheduler can choose. Without the controllers, taints stay as they are."""
        ready = self.reachable if self.has_controllers else self.untainted
        return [name for name in sorted(ready) if self.room_on(name) > 0]

    # Pods

    @property
    def owes_new_pod(self) -> bool:
        waiting = sum(pod.node is None for pod in self.pods)
        has_room = sum(map(self.room_on, self.feasible)) > waiting
        return self.owes_writes and self.has_scheduler and has_room and self.informed >= {*self.feasible}

    def owes_eviction(self, pod: Pod) -> bool:
        """The model has no garbage collector for the pods of a deleted Node."""
        if pod.node is None or pod.node not in self.nodes or pod.node in self.reachable:
            return False
        return self.has_controllers and not self.pauses_evictions(pod.node, self.reachable)

    def pods_of(self, workload: str) -> list[Pod]:
        return [pod for pod in self.pods if type(pod) is POD_CLASSES[workload]]

    @property
    def owed_workloads(self) -> list[str]:
        """The workloads that should have all their replicas running."""
        names = self.replicas if self.has_controllers else ()
        return [name for name in names if not any(map(self._is_blocked, self.pods_of(name)))]

    def _is_blocked(self, pod: Pod) -> bool:
        """Return whether a correct cluster can neither run a pod nor replace it."""
        if pod.node is None:
            return not (self.has_scheduler and self.feasible)
        if type(pod) is Pod and (pod.deleting or self.owes_eviction(pod)):
            return False  # a StatefulSet, however, waits until the kubelet has stopped its pod
        return pod.node not in self.informed or self.room_on(pod.node) < 0


def _has_missed_restore(kubelet: Kubelet) -> bool:
    memory = kubelet.memory
    return isinstance(memory, StaleMemory) and bool(memory.phantoms or memory.unseen)
