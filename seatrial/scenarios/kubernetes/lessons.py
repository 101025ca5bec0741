"""Small clusters for the Kubernetes course. Each has only the components that its lessons are about."""

from seatrial.core.parameter import Values
from seatrial.model.kubernetes.api.objects import Endpoints, Node, Pod, Role
from seatrial.model.kubernetes.api.requests import Create
from seatrial.model.kubernetes.spec import Spec, Worker
from seatrial.model.kubernetes.topology import single, stacked
from seatrial.properties.kubernetes import reachability as witnesses
from seatrial.properties.kubernetes import store
from seatrial.scenarios.kubernetes.clusters import W1, W2, address, budgets, lease, topology_of, writes
from seatrial.scenarios.kubernetes.parameters import scenario
from seatrial.scenarios.kubernetes.scenarios import RUNNING


def _three_pods(values: Values) -> Spec:
    return Spec(
        topology=single(),
        components=(Role.SCHEDULER,),
        workers=(Worker(W1, has_proxy=True), Worker(W2, has_proxy=True)),
        stored=(Node(W1), Node(W2), Pod("p1", 3), Pod("p2", 4), Pod("p3", 5)),
        budgets=budgets(values),
    )


def _apply(values: Values) -> Spec:
    return Spec(
        topology=stacked(3),
        managers=("cp1",),
        components=(Role.SCHEDULER, Role.ENDPOINTS),
        workers=(Worker(W1, has_proxy=True),),
        stored=(Node(W1), Endpoints("web", frozenset())),
        plan=(Create(Pod("p1")),),
        balancer=True,
        checks_health=True,
        budgets=budgets(values),
    )


def _replica_set(values: Values) -> Spec:
    return Spec(
        topology=single(),
        components=(Role.SCHEDULER, Role.REPLICA_SET, Role.NODE_LIFECYCLE),
        workers=(Worker(W1, runs=(("p1", 4),)), Worker(W2)),
        stored=(Node(W1), Node(W2), lease(W1), Pod("p1", 4, W1, address(W1))),
        mortal=("cp1", W1),
        budgets=budgets(values),
    )


def _failover(values: Values) -> Spec:
    layout = topology_of(values)
    return Spec(
        topology=layout,
        components=(Role.SCHEDULER,),
        elects=True,
        workers=(Worker(W1, capacity=2),),
        stored=(Node(W1, capacity=2),),
        plan=(Create(Pod("p1")), Create(Pod("p2"))),
        balancer=True,
        checks_health=True,
        mortal=layout.hosts,
        budgets=budgets(values),
    )


_PROPERTIES = (*RUNNING, witnesses.pod_bound, witnesses.pod_runs)

three_pods = scenario(
    "three-pods",
    "Three pods are pending, and two workers have room for one each.",
    _three_pods,
    {"revisions": 9},
    _PROPERTIES,
)

kubectl_apply = scenario(
    "kubectl-apply",
    "A user creates a pod that belongs to a Service, on three stacked hosts.",
    _apply,
    {"revisions": 6},
    _PROPERTIES,
)

one_replica = scenario(
    "one-replica",
    "A ReplicaSet has one pod. Its worker and the only control-plane node can fail.",
    _replica_set,
    {"revisions": 9, "deaths": 2, "returns": 1, "failures": 1},
    (*_PROPERTIES, witnesses.container_restarted, witnesses.pod_evicted, witnesses.pod_replaced),
)

late_commit = scenario(
    "late-commit",
    "A user gives up on a write that etcd may still commit.",
    writes,
    {"members": 3, "revisions": 1, "deaths": 0, "returns": 0, "give-ups": 1},
    (store.acknowledged_on_majority, store.acknowledged_survives, store.abandoned_write_committed),
)

# No lesson uses this scenario, but retired traces do, and their ids may have been cited.
failover = scenario(
    "failover",
    "A user creates two pods while control-plane and etcd hosts fail. The schedulers elect a leader.",
    _failover,
    {"control-planes": 3, "members": 0, "revisions": 12, "deaths": 2, "returns": 0, "give-ups": 1},
    _PROPERTIES,
    minimums={"control-planes": 1},
)
