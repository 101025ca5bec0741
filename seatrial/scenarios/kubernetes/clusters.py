"""Functions that build each scenario's cluster specification from its parameter values.

A pod's UID is its creation revision, so the UID of an initial pod is its position in ``stored``, from 1.
"""

from collections.abc import Callable

from attrs import evolve

from seatrial.core.parameter import Values
from seatrial.model.kubernetes.api.objects import (
    Address,
    DetailedNode,
    Endpoints,
    Identity,
    Lease,
    Node,
    NodeName,
    Pod,
    Role,
    Thing,
    Value,
)
from seatrial.model.kubernetes.api.requests import Create, Delete, Report
from seatrial.model.kubernetes.spec import Budgets, Spec, Worker, kubelet_on
from seatrial.model.kubernetes.topology import Topology, external, single, stacked
from seatrial.model.kubernetes.variants import StandbyAfterLeaseLoss

W1, W2, W3 = NodeName("w1"), NodeName("w2"), NodeName("w3")


A, B, C = (Create(Thing(name)) for name in "abc")


def address(node: NodeName, number: int = 1) -> Address:
    """Return the pod address with this number in a node's range, such as ``w1/1``."""
    return Address(f"{node}/{number}")


def lease(node: NodeName) -> Lease:
    """Return the Lease object that a node's kubelet renews as its heartbeat."""
    return Lease(node, kubelet_on(node))


def budgets(values: Values) -> Budgets:
    """Return the limits on writes and faults, from those of the parameters that the scenario has."""
    names = ("revisions", "deaths", "returns", "crashes", "failures", "cuts", "give-ups")
    return Budgets(**{name.replace("-", "_"): values[name] for name in names if name in values})


def writes(values: Values) -> Spec:
    """Etcd members crash and restart while a user writes and reads."""
    topology = external(1, values["members"])
    return Spec(
        topology=topology,
        plan=(A, B),
        user_reads=True,
        mortal=topology.member_hosts,
        budgets=budgets(values),
    )


def partition(values: Values) -> Spec:
    """Like `writes`, but members can also be partitioned from their peers."""
    spec = writes(values)
    return evolve(spec, severed=spec.mortal)


def deposed(values: Values) -> Spec:
    """The initial etcd leader is partitioned, and the user reads only from that member."""
    return evolve(partition(values), plan=(A,), severed=("db1",), read=("db1",))


def retry(values: Values) -> Spec:
    """Etcd members crash and restart while a user retries a request that timed out."""
    return evolve(writes(values), plan=(A,) * values["requests"], user_reads=False)


def restore(values: Values) -> Spec:
    """An operator backs up and restores etcd while an API server and a kubelet watch it."""
    return Spec(
        plan=(A, B, C),
        operator=True,
        cached=("cp1",),
        workers=(Worker(W1),),
        reads_cache=(Role.KUBELET,),
        budgets=budgets(values),
    )


def intruder(values: Values) -> Spec:
    """A client with a kubelet's certificate sends requests beyond that kubelet's permissions."""
    plan = (Report("b", 2, W2, address(W1, 2)), Delete(("pod", "b")), Report("a", 1, W1, address(W1, 2)))
    return Spec(
        workers=(Worker(W1, has_kubelet=False), Worker(W2, runs=(("b", 2),))),
        user=Identity(kubelet_on(W1), Role.KUBELET, W1),
        user_reaches_store=True,
        stored=(Pod("a", 1, W1, address(W1)), Pod("b", 2, W2)),
        plan=plan,
        budgets=budgets(values),
    )


def one_control_plane(values: Values) -> Spec:
    """One control-plane node, two workers, and a ReplicaSet that has lost a pod."""
    return Spec(
        topology=single(),
        components=(Role.SCHEDULER, Role.REPLICA_SET),
        workers=(
            Worker(W1, capacity=2, containers=values["containers"], static=("static",), runs=(("p1", 2),)),
            Worker(W2),
        ),
        replicas=2,
        stored=(Node(W2), Pod("p1", 2, W1, address(W1))),
        mortal=("cp1",),
        dead=frozenset({"cp1"}) if values["down"] else frozenset(),
        budgets=budgets(values),
    )


def schedulers(values: Values) -> Spec:
    """Schedulers on separate control-plane nodes process pending pods in different orders."""
    nodes = (W1, W2, W3)[: values["nodes"]]
    pods = tuple(
        Pod(name, len(nodes) + number) for number, name in enumerate("abc"[: values["pods"]], start=1)
    )
    return Spec(
        topology=external(values["schedulers"], 1),
        components=(Role.SCHEDULER,),
        elects=bool(values["elect"]),
        workers=tuple(Worker(node, has_kubelet=bool(values["kubelets"])) for node in nodes),
        via=("cp1",),
        stored=(*map(Node, nodes), *pods),
        budgets=budgets(values),
    )


def two_leaders(values: Values) -> Spec:
    """Like `schedulers`, but a deposed leader stands by without exiting, as in the benchmarks' TLA+ model."""
    return evolve(schedulers(values), variant=StandbyAfterLeaseLoss)


def lost_lease(values: Values) -> Spec:
    """Two schedulers compete for the lease while one pod is pending."""
    return schedulers({"schedulers": 2, "elect": 1, "nodes": 1, "pods": 1, "kubelets": 0, **values})


def tainted_node(values: Values) -> Spec:
    """Two pods are pending. Each of two nodes has capacity for one, but one node is tainted."""
    return Spec(
        topology=external(1, 1),
        components=(Role.SCHEDULER,),
        workers=(Worker(W1), Worker(W2)),
        stored=(Node(W1, tainted=True), Node(W2), Pod("a", 3), Pod("b", 4)),
        budgets=budgets(values),
    )


def stateful(values: Values) -> Spec:
    """A StatefulSet pod is recreated on another node while one API server's cache is stale."""
    return Spec(
        topology=external(2, 1),
        managers=("cp1",),
        components=(Role.SCHEDULER, Role.STATEFUL_SET),
        workers=(Worker(W1, runs=(("db-0", 2),)), Worker(W2)),
        cached=("cp2",),
        reads_cache=(Role.KUBELET,),
        via=("cp1",),
        stored=(Node(W2), Pod("db-0", 2, W1, address(W1))),
        plan=(Delete(("pod", "db-0")),),
        fragile=(W1,),
        budgets=budgets(values),
    )


def unreachable_node_builder(role: Role, pod: str) -> Callable[[Values], Spec]:
    """Return a function that specifies two workers, of which the first can be cut off or fail.

    The first worker runs `pod`. `role` is the controller that owns that pod.
    """

    def build(values: Values) -> Spec:
        return Spec(
            components=(Role.SCHEDULER, role, Role.NODE_LIFECYCLE),
            workers=(Worker(W1, runs=((pod, 4),)), Worker(W2)),
            stored=(Node(W1), Node(W2), lease(W1), Pod(pod, 4, W1, address(W1))),
            mortal=(W1,),
            dead=frozenset({W1}) if values.get("down") else frozenset(),
            budgets=budgets(values),
        )

    return build


unreachable_stateful_set, unreachable_replica_set = (
    unreachable_node_builder(Role.STATEFUL_SET, "db-0"),
    unreachable_node_builder(Role.REPLICA_SET, "p1"),
)


def surplus(values: Values) -> Spec:
    """Specify a ReplicaSet that wants one replica but has two pods, one running and one pending."""
    return Spec(
        components=(Role.SCHEDULER, Role.REPLICA_SET),
        workers=(Worker(W1, capacity=2, runs=(("p1", 2),)),),
        stored=(Node(W1, capacity=2), Pod("p1", 2, W1, address(W1)), Pod("p2", 3)),
        budgets=budgets(values),
    )


def older_pending(values: Values) -> Spec:
    """Like `surplus`, but the pending pod is the older one."""
    return evolve(
        surplus(values),
        workers=(Worker(W1, capacity=2, runs=(("p2", 3),)),),
        stored=(Node(W1, capacity=2), Pod("p1", 2), Pod("p2", 3, W1, address(W1))),
    )


def silent_workers(values: Values) -> Spec:
    """Every worker is unreachable, and the control-plane nodes are Ready. One pod is on the first worker."""
    workers = [NodeName(f"w{number}") for number in range(1, values["silent"] + 1)]
    control_planes = [NodeName(f"cp{number}") for number in range(1, values["ready"] + 1)]
    zone, excluded = "control" if values["separate-zone"] else "", bool(values["excluded"])
    stored: tuple[Value, ...] = (
        Pod("p1", 1, W1, address(W1)),
        *(DetailedNode(name, zone=zone, excluded=excluded) for name in control_planes),
        *map(Node, workers),
        *map(lease, workers),
    )
    # One write taints each worker, and one evicts the pod.
    return Spec(
        components=(Role.NODE_LIFECYCLE,),
        stored=stored,
        budgets=Budgets(revisions=len(stored) + len(workers) + 1),
    )


def staggered_silence(values: Values) -> Spec:
    """The first of two nodes is unreachable from the start, and the second may become so later."""
    return Spec(
        components=(Role.NODE_LIFECYCLE,),
        workers=(Worker(W2),),
        stored=(Node(W1), Node(W2), lease(W1), lease(W2), Pod("p1", 5, W1, address(W1))),
        budgets=budgets(values),
    )


def all_unreachable(values: Values) -> Spec:
    """Every node is healthy but partitioned from the control plane. One may start with both taints."""
    return Spec(
        components=(Role.NODE_LIFECYCLE,),
        workers=(Worker(W1, runs=(("p1", 5),)), Worker(W2)),
        cut_off=True,
        stored=(
            Node(W1, tainted=bool(values["tainted"])),
            Node(W2),
            lease(W1),
            lease(W2),
            Pod("p1", 5, W1, address(W1)),
        ),
        budgets=budgets(values),
    )


def addresses(values: Values) -> Spec:
    """A ReplicaSet's pod is repeatedly deleted on a single node with capacity for two pods."""
    return Spec(
        components=(Role.SCHEDULER, Role.REPLICA_SET),
        workers=(Worker(W1, capacity=2, runs=(("p1", 2),)),),
        stored=(Node(W1, capacity=2), Pod("p1", 2, W1, address(W1))),
        plan=(Delete(("pod", "p1")),) * values["requests"],
        budgets=budgets(values),
    )


def proxy(values: Values) -> Spec:
    """A Service's two pods are deleted in turn while kube-proxy may be partitioned."""
    backends = frozenset({address(W1), address(W2)})
    return Spec(
        components=(Role.ENDPOINTS,),
        workers=(Worker(W1, runs=(("a", 1),)), Worker(W3, has_kubelet=False, has_proxy=True)),
        stored=(Pod("a", 1, W1, address(W1)), Pod("b", 2, W2, address(W2)), Endpoints("web", backends)),
        plan=(Delete(("pod", "a")), Delete(("pod", "b")))[: values["requests"]],
        budgets=budgets(values),
    )


def balancer(values: Values) -> Spec:
    """Two API servers are behind a load balancer, and the first is down or hangs."""
    return Spec(
        topology=external(2, 1),
        dead=frozenset({"cp1"}) if values["down"] else frozenset(),
        balancer=True,
        checks_health=bool(values["checks"]),
        hangs=bool(values["hangs"]),
        plan=(A,) * values["requests"],
        budgets=budgets(values),
    )


def topology(values: Values) -> Spec:
    """A user creates a pod while some control-plane or etcd hosts are down.

    The ``dead`` parameter is a bit mask over `Topology.hosts`. Only the leading scheduler is modelled, on the
    first running control-plane node. Clients use only running API servers, as they would behind a load
    balancer with health checks.
    """
    layout = topology_of(values)
    dead = frozenset(host for index, host in enumerate(layout.hosts) if values["dead"] >> index & 1)
    running = [host for host in layout.control_hosts if host not in dead]
    return Spec(
        topology=layout,
        managers=tuple(running[:1]),
        via=tuple(running),
        components=(Role.SCHEDULER,),
        workers=(Worker(W1),),
        stored=(Node(W1),),
        plan=(Create(Pod("p1")),),
        dead=dead,
        budgets=Budgets(revisions=4),
    )


def highly_available(values: Values) -> Spec:
    """A user creates a pod through a load balancer while control-plane and etcd hosts fail."""
    layout = topology_of(values)
    return Spec(
        topology=layout,
        managers=layout.control_hosts[: values["schedulers"]],
        components=(Role.SCHEDULER,),
        workers=(Worker(W1),),
        stored=(Node(W1),),
        plan=(Create(Pod("p1")),),
        balancer=True,
        checks_health=True,
        mortal=layout.hosts,
        budgets=evolve(budgets(values), revisions=4),
    )


def topology_of(values: Values) -> Topology:
    """Return the topology for the parameters. ``members=0`` selects stacked etcd."""
    members = values["members"]
    return external(values["control-planes"], members) if members else stacked(values["control-planes"])
