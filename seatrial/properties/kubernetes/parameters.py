"""How a scenario of a cluster is made from its parts, its parameters and its mutants."""

from collections.abc import Callable, Mapping
from typing import Any

from seatrial.core.liveness import LivenessProperty
from seatrial.core.parameter import MAX_SIZE, NameSet, Parameter
from seatrial.core.property import Property
from seatrial.core.rule import Mutant, mutants_in
from seatrial.core.scenario import Hunt, Scenario
from seatrial.core.system import System
from seatrial.model.kubernetes.cluster import cluster
from seatrial.model.kubernetes.mutants import apiserver, control, node, store
from seatrial.model.kubernetes.rules import Kubernetes
from seatrial.model.kubernetes.spec import Spec
from seatrial.properties.kubernetes import access
from seatrial.properties.kubernetes.clusters import shape_of
from seatrial.properties.kubernetes.description import KUBERNETES_DESCRIPTION

MUTANTS: Mapping[str, Mutant] = {
    mutant.name: mutant for mutant in mutants_in(store, apiserver, node, control)
}

SAID = {
    "revisions": "the store's highest revision: one for each write, before the run, too",
    "members": "members of the store",
    "deaths": "hosts that die",
    "returns": "dead hosts that return",
    "crashes": "kubelets that crash",
    "failures": "containers that fail",
    "cuts": "times that a worker, or a member of the store, is cut off; it can be connected again at no cost",
    "give-ups": "requests on which the user gives up",
    "down": "1: a host is dead when the run begins",
    "containers": "containers of a pod",
    "schedulers": "control-plane hosts, each with a scheduler",
    "elect": "1: the schedulers elect a leader by a lease",
    "kubelets": "1: the nodes have kubelets",
    "nodes": "nodes, each with room for one pod",
    "pods": "pods to be placed",
    "checks": "1: the load balancer checks the apiservers' health",
    "hangs": "1: an apiserver may stop answering, with its port open",
    "tainted": "1: a node is tainted as unreachable when the run begins",
    "control-planes": "control-plane hosts",
    "dead": "the control plane's hosts that are dead: cp1,cp2 or cp1,db2, say",
    "requests": "requests of the user",
}

ENABLES = {
    "deaths": ("host-died", "unacknowledged-write-lost", "elect", "return"),
    "returns": ("unacknowledged-write-lost",),
    "down": ("host-died", "stuck-on-dead-apiserver", "return"),
    "cuts": (
        "unacknowledged-write-lost",
        "leader-is-unaware",
        "deposed-leader-answers",
        "dead-backend-kept",
        "elect",
    ),
    "crashes": ("restore-loses-write", "revision-rewinds"),
    "failures": ("container-restarted", "failed-containers-are-restarted"),
    "give-ups": ("unknown-write-applied", "stuck-on-dead-apiserver", "retry-succeeds", "retry-finds-it-done"),
    "kubelets": ("pod-runs", "pods-have-addresses", "node-within-capacity", "silence-stops-nothing"),
    "checks": ("retry-succeeds", "admit"),
}
"""For each parameter, the names that need not occur if it is switched off."""

LEAST = {
    "members": 1,
    "containers": 1,
    "schedulers": 1,
    "nodes": 1,
    "pods": 1,
    "requests": 1,
    "control-planes": 1,
}

MOST = {
    "down": 1,
    "elect": 1,
    "kubelets": 1,
    "checks": 1,
    "hangs": 1,
    "tainted": 1,
    "members": 7,
    "schedulers": 3,
    "nodes": 3,
    "pods": 3,
    "containers": 3,
    "control-planes": 256,
    **dict.fromkeys(("revisions", "returns", "crashes", "requests"), MAX_SIZE),
}

NAMES: Mapping[str, Callable[[Mapping[str, Any]], tuple[str, ...]]] = {
    "dead": lambda given: shape_of(given).hosts,
}
"""Of the parameters that are sets of names, the names."""

Hunted = (
    tuple[str, Property | LivenessProperty, Mapping[str, int | None]]
    | tuple[str, Property | LivenessProperty, Mapping[str, int | None], Mapping[str, float]]
)


def scenario(
    name: str,
    sentence: str,
    spec: Callable[[Mapping[str, Any]], Spec],
    defaults: Mapping[str, int],
    properties: tuple[Property, ...],
    *hunts: Hunted,
    liveness: tuple[LivenessProperty, ...] = (),
    least: Mapping[str, int] = LEAST,
    never: tuple[str, ...] = (),
) -> Scenario:
    """Return a scenario of a cluster. A hunt is a mutant's name, the property that it violates, parameters,
    and perhaps weights.
    """

    def build(given: Mapping[str, Any], protocol: type | None = None) -> System:
        return cluster(spec(given), protocol or Kubernetes)

    return Scenario(
        name=f"kubernetes-{name}",
        sentence=sentence,
        parameters=tuple(
            NameSet(one, SAID[one], value, names=NAMES[one], enables=ENABLES.get(one, ()))
            if one in NAMES
            else Parameter(
                one, SAID[one], value, least.get(one, 0), MOST.get(one), enables=ENABLES.get(one, ())
            )
            for one, value in defaults.items()
        ),
        build=build,
        properties=(access.apiserver_between, *properties),
        liveness=liveness,
        hunts=tuple(Hunt(MUTANTS[mutant], killer.name, *more) for mutant, killer, *more in hunts),
        protocol=Kubernetes,
        description=KUBERNETES_DESCRIPTION,
        never=never,
    )
