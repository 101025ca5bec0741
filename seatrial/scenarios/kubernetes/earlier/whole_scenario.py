"""The scenarios of the whole cluster up to release 0.3, which is their revision 1. Never correct them."""

from collections.abc import Mapping
from typing import Any

from attrs import evolve

from seatrial.core.scenario import Scenario
from seatrial.core.system import System
from seatrial.model.kubernetes.api.objects import Endpoints, Node, Pod, Role, Thing, Value
from seatrial.model.kubernetes.api.requests import Create
from seatrial.model.kubernetes.rules import Kubernetes
from seatrial.model.kubernetes.spec import Budgets, Spec, Worker
from seatrial.model.kubernetes.topology import Topology, external, stacked
from seatrial.properties.kubernetes import access, pods
from seatrial.properties.kubernetes.whole.properties import PROPERTIES_OF_THE_WRITE_PATH
from seatrial.scenarios.kubernetes.cluster_scenario import ClusterScenario
from seatrial.scenarios.kubernetes.clusters import W1, W2, W3, address, lease
from seatrial.scenarios.kubernetes.earlier.full_cluster import full_cluster

SPARE_POD_NAMES = 4
"""Names for replacement pods. Each adds actions at every node."""

ALL_SPARE_POD_NAMES = 6
"""Enough for two replacements while terminating pods fill all three workers. Used if there are user pods."""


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


def first_revision(scenario: ClusterScenario) -> Scenario:
    """Return a whole cluster with the model and the properties that it had."""

    def spec(values: Mapping[str, Any]) -> Spec:
        values = scenario.with_defaults(values)
        hosts = values["control-planes"]
        return _spec(external(hosts, values["members"]) if "members" in values else stacked(hosts), values)

    def build(values: Mapping[str, Any], protocol: type | None = None) -> System:
        values = scenario.with_defaults(values)
        return full_cluster(
            spec(values), terms=values["terms"], batches=values["batches"], protocol=protocol or Kubernetes
        )

    replaced = (pods.at_most_one, pods.bound_once, pods.unbound_never_runs, pods.no_orphaned_pods)
    former = {prop.name: prop for prop in replaced}
    later = {prop.name for prop in (*PROPERTIES_OF_THE_WRITE_PATH, access.unauthorised_is_refused)}
    kept = (prop for prop in scenario.properties if prop.name not in later)
    return evolve(
        scenario, spec=spec, build=build, properties=tuple(former.get(prop.name, prop) for prop in kept)
    )
