"""Kubernetes scenarios that test the article's claims. See `outages` for those with failed components."""

from collections.abc import Callable

from attrs import evolve

from seatrial.article.evidence import kubernetes_properties as article_properties
from seatrial.core.liveness import LivenessProperty
from seatrial.core.parameter import Parameter, Values
from seatrial.core.process import Event, Local, Outcome, ProcessId
from seatrial.core.property import Property
from seatrial.core.scenario import Scenario
from seatrial.core.system import System
from seatrial.model.kubernetes.api.objects import Endpoints, Node, Pod, Role
from seatrial.model.kubernetes.cluster import cluster
from seatrial.model.kubernetes.events import StartContainer
from seatrial.model.kubernetes.rules import Kubernetes
from seatrial.model.kubernetes.spec import Budgets, Spec, Worker
from seatrial.model.kubernetes.topology import external, single, stacked
from seatrial.properties.kubernetes import reachability, store
from seatrial.scenarios.kubernetes import scenarios
from seatrial.scenarios.kubernetes.clusters import W1, A, B, topology_of
from seatrial.scenarios.kubernetes.display.description import KUBERNETES_DESCRIPTION
from seatrial.scenarios.kubernetes.on_raft import ON_RAFT


def _extend(
    scenario: Scenario, *properties: Property, liveness: tuple[LivenessProperty, ...] = ()
) -> Scenario:
    """Return a copy of a built-in scenario with an ``article-`` name and additional properties."""
    return evolve(
        scenario,
        name=f"article-{scenario.name.removeprefix('kubernetes-')}",
        properties=(*scenario.properties, *properties),
        liveness=(*scenario.liveness, *liveness),
        mutation_tests=(),
    )


def without(system: System, is_disabled: Callable[[ProcessId, Event], bool]) -> System:
    """Return a system with some events disabled, to model an absent or permanently failed component."""

    def react(process: ProcessId, local: Local, event: Event) -> Outcome | None:
        return None if is_disabled(process, event) else system.react(process, local, event)

    return evolve(system, react=react)


def scenario_of(
    name: str,
    description: str,
    build: Callable[[Values, type[Kubernetes]], System],
    parameters: tuple[Parameter, ...],
    *properties: Property,
    liveness: tuple[LivenessProperty, ...] = (),
) -> Scenario:
    """Return a Kubernetes scenario named ``article-<name>``."""
    return Scenario(
        name=f"article-{name}",
        summary=description,
        parameters=parameters,
        build=lambda values, protocol: build(values, protocol or Kubernetes),
        properties=properties,
        liveness=liveness,
        protocol=Kubernetes,
        description=KUBERNETES_DESCRIPTION,
    )


def switch(name: str, description: str, default: int = 1) -> Parameter:
    """Return a scenario parameter that is either off (0) or on (1)."""
    return Parameter(name, description, default, maximum=1)


def _node(values: Values, protocol: type[Kubernetes]) -> System:
    """Build a cluster with one node, pod and Service. Each node component is optional."""
    spec = Spec(
        topology=single(),
        components=(*((Role.SCHEDULER,) if values["scheduler"] else ()), Role.ENDPOINTS),
        workers=(Worker(W1, has_kubelet=bool(values["kubelet"]), has_proxy=bool(values["proxy"])),),
        stored=(Node(W1), Pod("p1", node=W1 if values["node-name"] else None), Endpoints("web")),
        mortal=("cp1",) if values["deaths"] else (),
        budgets=Budgets(revisions=6, deaths=values["deaths"]),
    )
    system = cluster(spec, protocol)
    if values["runtime"]:
        return system
    return without(system, lambda _, event: isinstance(event, StartContainer))


NODE = scenario_of(
    "node",
    "A pod is scheduled to a node, started and exposed through a Service.",
    _node,
    (
        switch("kubelet", "1: the node has a kubelet"),
        switch("runtime", "1: the node has a container runtime"),
        switch("proxy", "1: the node has a kube-proxy"),
        switch("scheduler", "1: the cluster has a scheduler"),
        switch("node-name", "1: the pod specifies its node (nodeName)", 0),
        Parameter("deaths", "crashes of the control-plane host", 0, label="host-failures"),
    ),
    *scenarios.RUNNING,
    article_properties.service_leads_to_pod,
    article_properties.reached_without_apiserver,
    article_properties.a_key_has_one_value,
    article_properties.bound_without_address,
    reachability.pod_runs,
    reachability.pod_bound,
)


def _hosts(values: Values, protocol: type[Kubernetes]) -> System:
    """Build a control plane in which any host can fail."""
    topology = topology_of(values)
    return cluster(
        Spec(topology=topology, mortal=topology.hosts, budgets=Budgets(deaths=values["deaths"])), protocol
    )


HOSTS = scenario_of(
    "hosts",
    "Hosts fail and take down the components that run on them.",
    _hosts,
    (
        Parameter("control-planes", "control-plane hosts", 3, minimum=1),
        Parameter("members", "etcd members on dedicated hosts; 0: stacked", 0, maximum=7),
        Parameter("deaths", "number of host failures", 2, label="host-failures"),
    ),
    article_properties.a_dead_host_takes_both,
    article_properties.a_dead_host_takes_one,
)


def _copies(values: Values, protocol: type[Kubernetes]) -> System:
    """Build an etcd cluster whose members fail while a user writes.

    Followers are symmetric, so only the leader and the first `deaths` followers need to be able to fail.
    """
    topology = external(1, values["members"])
    spec = Spec(
        topology=topology,
        plan=(A, B)[: values["revisions"]],
        mortal=topology.member_hosts[: values["deaths"] + 1],
        budgets=Budgets(revisions=values["revisions"], deaths=values["deaths"]),
    )
    return cluster(spec, protocol)


COPIES = scenario_of(
    "copies",
    "etcd members fail while a user writes.",
    _copies,
    (
        Parameter("members", "etcd members", 3, minimum=1, maximum=7),
        Parameter("deaths", "number of host failures", 1, label="host-failures"),
        Parameter("revisions", "writes", 2, minimum=1, maximum=2),
    ),
    store.acknowledged_on_majority,
    store.acknowledged_survives,
    store.write_acknowledged,
)


def _interrupted_write(values: Values, protocol: type[Kubernetes]) -> System:
    """Build a stacked control plane whose first host fails while a user writes through it."""
    budgets = Budgets(revisions=1, deaths=1, give_ups=1)
    topology = stacked(values["control-planes"])
    return cluster(
        Spec(topology=topology, plan=(A,), via=("cp1",), mortal=("cp1",), budgets=budgets), protocol
    )


CUT_SHORT = scenario_of(
    "cut-short",
    "The etcd leader crashes with an uncommitted write.",
    _interrupted_write,
    (Parameter("control-planes", "stacked hosts", 5, minimum=1, maximum=7),),
    article_properties.what_a_dead_leader_left_is_void,
)

ADDRESSES = _extend(scenarios.ADDRESSES, article_properties.address_reused)
ONE_CONTROL_PLANE = _extend(scenarios.ONE_CONTROL_PLANE, liveness=(article_properties.a_replacement_runs,))
NO_CONTROL_PLANE = _extend(scenarios.NO_CONTROL_PLANE)
RESTORE = _extend(scenarios.RESTORE)
INTRUDER = _extend(scenarios.INTRUDER)
TOPOLOGY = _extend(scenarios.TOPOLOGY)
STORE_ON_RAFT = _extend(ON_RAFT, article_properties.every_message_passes_an_apiserver)
WRITES = _extend(scenarios.WRITES)
