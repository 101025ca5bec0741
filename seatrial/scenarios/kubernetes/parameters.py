"""The parameters shared by the Kubernetes scenarios, and a helper that defines a scenario."""

from collections.abc import Callable, Mapping

from seatrial.core.liveness import LivenessProperty
from seatrial.core.parameter import MAX_SIZE, NameSet, OptionalParameter, Parameter, Values
from seatrial.core.property import Property
from seatrial.core.rule import Mutant, mutants_in
from seatrial.core.scenario import MutationTest, Scenario
from seatrial.core.system import System
from seatrial.model.kubernetes.cluster import cluster
from seatrial.model.kubernetes.mutants import apiserver, control, node, store, whole
from seatrial.model.kubernetes.quorum_checks import with_quorum_checks
from seatrial.model.kubernetes.rules import Kubernetes
from seatrial.model.kubernetes.spec import Spec
from seatrial.properties.kubernetes import access
from seatrial.scenarios.kubernetes.clusters import topology_of
from seatrial.scenarios.kubernetes.display.description import KUBERNETES_DESCRIPTION
from seatrial.scenarios.kubernetes.earlier.scenario import ClusterScenarioWithFallback

MUTANTS: Mapping[str, Mutant] = {
    mutant.name: mutant for mutant in mutants_in(store, apiserver, node, control, whole)
}

DESCRIPTIONS = {
    "revisions": "maximum etcd revision; each write and each initial object uses one",
    "members": "etcd members",
    "deaths": "host failures",
    "returns": "host recoveries",
    "crashes": "kubelet crashes",
    "failures": "container failures",
    "cuts": "network partitions of a worker or an etcd member; healing is not counted",
    "give-ups": "user requests that time out",
    "down": "1: a host is down initially",
    "containers": "containers per pod",
    "schedulers": "control-plane nodes that run a scheduler",
    "elect": "1: the schedulers use leader election",
    "kubelets": "1: the nodes have kubelets",
    "nodes": "nodes, each with capacity for one pod",
    "pods": "pods to schedule",
    "checks": "1: the load balancer health-checks the API servers",
    "hangs": "1: an API server may hang with its port open",
    "tainted": "1: a node is initially tainted as unreachable",
    "control-planes": "control-plane nodes",
    "dead": "the control-plane and etcd hosts that are down, such as cp1,cp2 or cp1,db2",
    "requests": "user requests",
    "silent": "workers, all of them unreachable",
    "ready": "Ready control-plane nodes; 0 for a managed control plane, which has no Node objects",
    "separate-zone": "1: the control-plane nodes are in another zone than the workers",
    "excluded": "1: the control-plane nodes have the label node.kubernetes.io/exclude-disruption",
}

LABELS = {"deaths": "host-failures", "returns": "host-recoveries", "give-ups": "request-timeouts"}
"""The names that users see for parameters whose own names are part of trace ids."""

EXTERNAL_MEMBERS = "external etcd hosts; with 0, each control-plane node runs a member (stacked)"

ENABLES = {
    "deaths": ("host-died", "unacknowledged-write-lost", "elect", "probe", "return"),
    "returns": ("unacknowledged-write-lost",),
    "down": ("host-died", "stuck-on-dead-apiserver", "return"),
    "cuts": (
        "unacknowledged-write-lost",
        "stale-leader-exists",
        "deposed-leader-answers",
        "dead-backend-kept",
        "elect",
    ),
    "crashes": ("restore-loses-write", "revision-rewinds"),
    "failures": ("container-restarted", "failed-containers-are-restarted"),
    "give-ups": (
        "unknown-write-applied",
        "stuck-on-dead-apiserver",
        "retry-succeeds",
        "retry-already-exists",
    ),
    "kubelets": ("pod-runs", "pods-have-addresses", "node-within-capacity", "pods-survive-disconnection"),
    "checks": ("retry-succeeds", "admit"),
}
"""The witnesses, properties and action kinds that may go unexercised when a parameter is 0."""

MINIMUMS = {
    "members": 1,
    "containers": 1,
    "schedulers": 1,
    "nodes": 1,
    "pods": 1,
    "requests": 1,
    "control-planes": 1,
    "silent": 1,
}

MAXIMUMS = {
    "down": 1,
    "elect": 1,
    "kubelets": 1,
    "checks": 1,
    "hangs": 1,
    "tainted": 1,
    "separate-zone": 1,
    "excluded": 1,
    "silent": 64,
    "ready": 64,
    "members": 7,
    "schedulers": 3,
    "nodes": 3,
    "pods": 3,
    "containers": 3,
    "control-planes": 256,
    **dict.fromkeys(("revisions", "returns", "crashes", "requests"), MAX_SIZE),
}
"""The largest value of each parameter.

Switches are 0 or 1. `clusters` has three names each for nodes and pods. The other limits reject sizes at
which merely building the cluster's actions would be slow.
"""

WIDE = {"revisions": 30, "requests": 4}
"""The wide bounds: the larger values that random runs also try for these parameters."""

FAULTS = frozenset({"deaths", "crashes", "failures", "cuts", "give-ups", "hangs"})

NAMES: Mapping[str, Callable[[Values], tuple[str, ...]]] = {
    "dead": lambda values: topology_of(values).hosts,
}
"""The allowed elements of each set-valued parameter."""

INCIDENTAL_KINDS = ("turn-away", "start", "end", "renew", "lose-contact")
"""The action kinds that a search is not required to take, unless the scenario gives its own ``never``.

A cluster has these kinds even if its initial state gives no occasion for them.
"""

QUORUM_CHECKS = OptionalParameter(
    "quorum-checks",
    "1 lets leaders without a quorum give up, and their API servers fail /readyz",
    0,
    maximum=1,
)

MutationSpec = (
    tuple[str, Property | LivenessProperty, Mapping[str, int | None]]
    | tuple[str, Property | LivenessProperty, Mapping[str, int | None], Mapping[str, float]]
)


def scenario(
    name: str,
    summary: str,
    spec: Callable[[Values], Spec],
    defaults: Mapping[str, int],
    properties: tuple[Property, ...],
    *mutation_tests: MutationSpec,
    liveness: tuple[LivenessProperty, ...] = (),
    minimums: Mapping[str, int] = MINIMUMS,
    never: tuple[str, ...] = INCIDENTAL_KINDS,
) -> Scenario:
    """Define the scenario ``kubernetes-NAME``, or ``kubernetes`` if `name` is empty.

    Each mutation test is a tuple of a mutant's name, the property that it violates, parameter overrides and
    optional action weights. `never` names the witnesses, properties and action kinds expected not to occur.
    """

    def build(values: Values, protocol: type | None = None) -> System:
        system = cluster(spec(values), protocol or Kubernetes)
        return with_quorum_checks(system, spec(values)) if values.get(QUORUM_CHECKS.name) else system

    can_lose_quorum = not {"members", "control-planes"}.isdisjoint(defaults)
    return ClusterScenarioWithFallback(
        name=f"kubernetes-{name}" if name else "kubernetes",
        summary=summary,
        parameters=tuple(
            NameSet(key, DESCRIPTIONS[key], value, names=NAMES[key], enables=ENABLES.get(key, ()))
            if key in NAMES
            else Parameter(
                key,
                EXTERNAL_MEMBERS if key == "members" and "control-planes" in defaults else DESCRIPTIONS[key],
                value,
                minimums.get(key, 0),
                MAXIMUMS.get(key),
                enables=ENABLES.get(key, ()),
                label=LABELS.get(key),
                wide=WIDE.get(key, 0),
                is_fault=key in FAULTS,
            )
            for key, value in defaults.items()
        )
        + ((QUORUM_CHECKS,) if can_lose_quorum else ()),
        build=build,
        spec=spec,
        properties=(access.all_traffic_via_apiserver, *properties),
        liveness=liveness,
        mutation_tests=tuple(
            MutationTest(MUTANTS[mutant], prop.name, *options) for mutant, prop, *options in mutation_tests
        ),
        protocol=Kubernetes,
        description=KUBERNETES_DESCRIPTION,
        never=never,
    )
