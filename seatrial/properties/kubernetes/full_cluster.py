"""The whole cluster, with every modelled component and with etcd on Raft. Too large to exhaust: fuzz it."""

from collections.abc import Callable, Mapping, Sequence
from typing import Any

from seatrial.core.faults import ENVIRONMENT, Environment
from seatrial.core.parameter import MAX_SIZE, OptionalParameter, Parameter
from seatrial.core.process import Message
from seatrial.core.property import PropertyResult, Shape, sometimes
from seatrial.core.scenario import Description, Fields, Scenario
from seatrial.core.system import System
from seatrial.model.kubernetes.api.objects import Endpoints, Node, Pod, ProcessState, Role, Thing, Value
from seatrial.model.kubernetes.api.requests import Create, Payload
from seatrial.model.kubernetes.full_cluster import full_cluster
from seatrial.model.kubernetes.node.kubelet import Kubelet
from seatrial.model.kubernetes.rules import Kubernetes
from seatrial.model.kubernetes.runtime import in_order
from seatrial.model.kubernetes.spec import Budgets, Spec, Worker
from seatrial.model.kubernetes.store.replicated import ReplicatedStore
from seatrial.model.kubernetes.topology import Topology, external, stacked
from seatrial.model.raft.state import Server
from seatrial.properties.kubernetes import access, components, pods, store, traffic
from seatrial.properties.kubernetes import reachability as witnesses
from seatrial.properties.kubernetes.cluster_scenario import ClusterScenario
from seatrial.properties.kubernetes.clusters import W1, W2, W3, address, lease
from seatrial.properties.kubernetes.description import KUBERNETES_DESCRIPTION, KubernetesDescription
from seatrial.properties.kubernetes.parameters import DESCRIPTIONS, LABELS
from seatrial.properties.kubernetes.wording import with_host_names
from seatrial.properties.raft import reachability as raft_witnesses
from seatrial.properties.raft import safety as raft_safety
from seatrial.properties.raft.description import RAFT_DESCRIPTION
from seatrial.support.text import say

SPARE_POD_NAMES = 4
"""Names for replacement pods. Each adds actions at every node."""

ALL_SPARE_POD_NAMES = 6
"""Enough for two replacements while terminating pods fill all three workers. Used if there are user pods."""

MAX_HOSTS = 7
"""The largest number of control-plane nodes, and of etcd members."""


def failover_and_pods(state: ProcessState) -> ProcessState:
    """Project a local state onto pod sandboxes, evictions and the first change of etcd's leader."""
    if not isinstance(state, ReplicatedStore):
        return pods.running_pods(state)
    newest = max(state.members, key=lambda member: member.data.revision)
    has_eviction = any(pod.evicted for pod in newest.data.values(Pod))
    return ReplicatedStore(state.id, (), failover=state.failover if has_eviction else None)


@sometimes(Shape.ONE, ReplicatedStore)
def etcd_fails_over(etcd: ReplicatedStore) -> PropertyResult:
    """A second etcd leader takes over the requests."""
    return None if etcd.failover is None else say("{} takes over the requests", etcd.leader)


@sometimes(Shape.STEP, ReplicatedStore)
def pod_evicted_after_failover(before: ReplicatedStore, after: ReplicatedStore) -> PropertyResult:
    """A pod is evicted after a change of etcd's leader."""
    return None if before.failover is None else witnesses.pod_evicted(before, after)


@sometimes(Shape.ALL, ProcessState, projection=failover_and_pods)
def pod_replaced_after_failover(states: tuple[ProcessState, ...]) -> PropertyResult:
    """A pod is evicted, and a replacement that was created after a change of etcd's leader runs."""
    failover = next((state.failover for state in states if isinstance(state, ReplicatedStore)), None)
    if failover is None:
        return None
    for kubelet in (state for state in states if isinstance(state, Kubelet)):
        for sandbox in in_order(kubelet.sandboxes):
            if sandbox.is_running and sandbox.uid > failover:  # a pod's uid is the revision that created it
                return say("{} starts to run on {}", sandbox.pod, kubelet.node)
    return None


class FullClusterDescription(KubernetesDescription):
    """Describes the Raft servers and their messages as the Raft scenarios do, but by their hosts' names.

    Args:
        prefix: The name of a host with an etcd member, without its number.
    """

    is_folded = True

    def __init__(self, prefix: str = "cp") -> None:
        self._prefix = prefix

    def process(self, identity: str) -> str:
        return with_host_names(str(identity), self._prefix)

    def reword(self, text: str) -> str:
        return with_host_names(super().reword(text), self._prefix)

    def delivery(self, message: Message, before: Any, after: Any, sent: Sequence[Message]) -> str | None:
        return self._for(after).delivery(message, before, after, sent)

    def is_background(self, identity: str) -> bool:
        return identity == ENVIRONMENT or super().is_background(identity)

    def summary(self, local: Any) -> str | None:
        return self._for(local).summary(local)

    def fields(self, local: Any) -> Fields | None:
        return self._for(local).fields(local)

    def is_down(self, local: Any) -> bool:
        return self._for(local).is_down(local)

    def message(self, message: Message) -> str | None:
        return (
            super().message(message)
            if isinstance(message.payload, Payload)
            else RAFT_DESCRIPTION.message(message)
        )

    def cuts(self, local_states: tuple[Any, ...]) -> Sequence[frozenset[str]]:
        links = (link for local in local_states if isinstance(local, Environment) for link in local.cut_links)
        return [*super().cuts(local_states), *sorted(links, key=sorted)]

    def _for(self, local: Any) -> Description:
        return RAFT_DESCRIPTION if isinstance(local, Server | Environment) else KUBERNETES_DESCRIPTION


def _spec(topology: Topology, values: Mapping[str, Any]) -> Spec:
    """A Service's two pods run on two of three workers, while a user creates and reads objects."""
    nodes = (W1, W2, W3)
    stored: tuple[Value, ...] = (
        Pod("p1", 1, W1, address(W1)),
        Pod("p2", 2, W2, address(W2)),
        Endpoints("web", frozenset({address(W1), address(W2)})),
        *(Node(node, capacity=2) for node in nodes),
        *map(lease, nodes),
    )
    runs = {W1: (("p1", 1),), W2: (("p2", 2),)}
    bare_pods = tuple(f"app{number}" for number in range(1, values["user-pods"] + 1))
    return Spec(
        topology=topology,
        workers=tuple(Worker(node, capacity=2, runs=runs.get(node, ()), has_proxy=True) for node in nodes),
        components=(Role.SCHEDULER, Role.REPLICA_SET, Role.NODE_LIFECYCLE, Role.ENDPOINTS),
        elects=True,
        shares_leases=True,
        replicas=2,
        stored=stored,
        plan=tuple(Create(Thing(name)) for name in "abc"),
        bare_pods=bare_pods,
        user_reads=True,
        balancer=True,
        checks_health=True,
        mortal=(*topology.hosts, *nodes),
        partitions_kubelets=True,
        budgets=Budgets(
            revisions=len(stored) + (ALL_SPARE_POD_NAMES if bare_pods else SPARE_POD_NAMES),
            deaths=values["deaths"],
            returns=values["returns"],
            cuts=values["cuts"],
            failures=values["failures"],
            give_ups=3,
        ),
    )


def _scenario(name: str, summary: str, topology: Callable[..., Topology], *sizes: str) -> Scenario:
    """Define a whole cluster. `sizes` names the parameters whose values `topology` takes."""

    def spec(values: Mapping[str, Any]) -> Spec:
        values = scenario.with_defaults(values)
        return _spec(topology(*(values[size] for size in sizes)), values)

    def build(values: Mapping[str, Any], protocol: type | None = None) -> System:
        values = scenario.with_defaults(values)
        return full_cluster(
            spec(values), terms=values["terms"], batches=values["batches"], protocol=protocol or Kubernetes
        )

    scenario: Scenario = ClusterScenario(
        name=name,
        summary=summary,
        parameters=(
            Parameter("terms", "the highest term", 12, minimum=1, maximum=MAX_SIZE),
            Parameter("batches", "log entries, each with a batch of write requests", 100, maximum=MAX_SIZE),
            Parameter(
                "deaths",
                DESCRIPTIONS["deaths"],
                4,
                enables=("host-died", "return"),
                label=LABELS["deaths"],
                is_fault=True,
            ),
            Parameter("returns", DESCRIPTIONS["returns"], 4, maximum=100, label=LABELS["returns"]),
            Parameter("cuts", DESCRIPTIONS["cuts"], 4, is_fault=True),
            Parameter("failures", DESCRIPTIONS["failures"], 1, is_fault=True),
            *(OptionalParameter(size, DESCRIPTIONS[size], 3, minimum=1, maximum=MAX_HOSTS) for size in sizes),
            OptionalParameter("user-pods", "pods that a user creates with kubectl", 0, maximum=MAX_SIZE),
        ),
        build=build,
        spec=spec,
        properties=(
            raft_safety.election_safety,
            raft_safety.log_matching,
            raft_safety.leader_completeness,
            raft_safety.state_machine_safety,
            access.all_traffic_via_apiserver,
            store.quorum_read_is_current,
            pods.at_most_one,
            pods.addresses_unique,
            pods.node_within_capacity,
            pods.bound_once,
            pods.unbound_never_runs,
            pods.no_orphaned_pods,
            pods.pods_survive_disconnection,
            components.lease_is_taken_when_expired,
            components.leader_holds_lease,
            components.taint_requires_missed_heartbeat,
            components.endpoints_are_ready,
            components.no_pod_goes_to_a_tainted_node,
            traffic.health_check_is_accurate,
            traffic.forwards_only_to_healthy,
            raft_witnesses.leader_replaced,
            store.write_acknowledged,
            witnesses.host_died,
            etcd_fails_over,
            pod_evicted_after_failover,
            pod_replaced_after_failover,
        ),
        protocol=Kubernetes,
        expected="incomplete",
        description=FullClusterDescription("db" if "members" in sizes else "cp"),
        never=("turn-away", "lose-contact"),
    )
    return scenario


FULL_CLUSTERS = (
    _scenario(
        "kubernetes-stacked",
        "A whole cluster with stacked etcd on Raft, for fuzzing.",
        stacked,
        "control-planes",
    ),
    _scenario(
        "kubernetes-external",
        "A whole cluster with external etcd on Raft, for fuzzing.",
        external,
        "control-planes",
        "members",
    ),
)
