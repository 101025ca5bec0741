"""Each fault of a whole cluster is declared once, and all that derives from the declaration agrees."""

import pytest

from seatrial import Cluster
from seatrial.checker.case import make_case
from seatrial.core.console import Call
from seatrial.model.kubernetes.store.replicated import ReplicatedStore
from seatrial.model.kubernetes.whole.conditions import KINDS
from seatrial.model.kubernetes.whole.network import Network
from seatrial.scenarios.kubernetes.whole.display.console import WholeClusterConsole
from seatrial.scenarios.kubernetes.whole.failure_model import ClusterFailures
from seatrial.scenarios.kubernetes.whole.faults import (
    FAULTS,
    HEAL,
    RANDOM_FAULTS,
    VERBS,
    Situation,
    incidents_in,
    possible_verbs,
)
from seatrial.scenarios.kubernetes.whole.settled_key import coarse_key, detailed_key

pytestmark = pytest.mark.slow

EVERYTHING = {"control_planes": 4, "workers": 2, "zones": 3, "api_endpoint": "balancer"}
"""A cluster in which every fault has a target."""


def locals_of(cluster):
    return cluster._run.locals


def situation_of(cluster):
    by_class = {type(local): local for local in locals_of(cluster)}
    return Situation(cluster.view, by_class[Network], by_class[ReplicatedStore])


def keys_of(cluster):
    situation = situation_of(cluster)
    return [key(situation.store, situation.network, locals_of(cluster)) for key in (coarse_key, detailed_key)]


def settled(scenario="kubernetes-stacked", **parameters):
    cluster = Cluster(scenario, **parameters)
    cluster.settle()
    return cluster


def assert_outage_agrees(cluster):
    """Without an outage, some write succeeds. During one, a write can fail, and kubectl says so."""
    outcomes = cluster.outcomes("write")
    terminal = WholeClusterConsole(cluster.view, locals_of(cluster)).terminal()
    is_read_only = "quota" in (cluster.outage or "")
    assert (cluster.outage is None or is_read_only) == any("STATUS" in line for line in terminal)
    if cluster.outage is None:
        assert "acknowledged" in outcomes
        assert cluster.balancer
    else:
        assert outcomes != {"acknowledged"}
        assert cluster.degraded or "acknowledged" not in outcomes


@pytest.fixture(scope="module")
def everything():
    return settled(**EVERYTHING)


def caveats_of(values):
    return " ".join(note.text for note in ClusterFailures.caveats(values, is_new=True))


def test_every_kind_of_fault_is_searched_or_disclosed():
    budgets = {"stops": 1, "restores": 1, "member-changes": 1, "operations": 1, "forced-deletions": 1}
    case = make_case("kubernetes-stacked", {**budgets, **dict.fromkeys(KINDS, 1)})
    system = case.system
    disclosed = caveats_of(case.scenario.with_defaults(case.parameters))
    searched = {verb.kind for verb in VERBS}
    random = {fault.kind for fault in RANDOM_FAULTS}
    assert {kind.name for kind in system.kinds if kind.fault} == (
        searched - {"return", "repair", "resume"}
    ) | random
    assert {verb.budget for verb in VERBS if verb.budget} <= {*ClusterFailures.budgets}
    assert all(fault.omission in disclosed for fault in RANDOM_FAULTS)
    off = caveats_of(case.scenario.with_defaults({}))
    assert "stopped programs" in off
    assert all(kind.omission in off and kind.omission not in disclosed for kind in KINDS.values())


def test_every_fault_of_the_model_alone_is_an_incident(everything):
    """A new action of a known kind needs a declaration too."""
    dead = set()
    for incident in incidents_in(situation_of(everything), lambda kind: kind == "die"):
        cluster = everything.copy()
        getattr(cluster, incident.verb)(*incident.arguments)
        dead.add(situation_of(cluster).network.dead)
    system = make_case(
        "kubernetes-stacked", {name.replace("_", "-"): size for name, size in EVERYTHING.items()}
    ).system
    (deaths,) = (kind.static for kind in system.kinds if kind.name == "die")
    states = (system.step(system.initial(), action)[0] for action in deaths)
    assert dead == {local.dead for state in states for local in state.locals if isinstance(local, Network)}


@pytest.mark.parametrize("fault", FAULTS, ids=lambda fault: f"{fault.failure.name}-{fault.targets.__name__}")
def test_a_fault_has_an_effect_a_control_and_a_repair(everything, fault):
    cluster = everything.copy()
    arguments = next(iter(fault.targets(situation_of(cluster))))
    assert (fault, fault.failure, arguments) in possible_verbs(situation_of(cluster))
    console = WholeClusterConsole(cluster.view, locals_of(cluster))
    assert fault.failure.name in console.verbs
    if fault.failure.button:
        assert (Call(fault.failure.name, arguments),) in [control.calls for control in console.controls()]

    getattr(cluster, fault.failure.name)(*arguments)
    assert all(old != new for old, new in zip(keys_of(everything), keys_of(cluster), strict=True))
    cluster.settle()
    assert_outage_agrees(cluster)

    repair = fault.repair or HEAL
    arguments = arguments if fault.repair else ()
    assert repair.applies(situation_of(cluster), *arguments)
    getattr(cluster, repair.name)(*arguments)
    cluster.settle()
    assert {"acknowledged"} == cluster.outcomes("write")
    assert 2 == len(cluster.running)


@pytest.mark.parametrize(
    ("scenario", "endpoint", "health_check"),
    [
        ("kubernetes-stacked", "reliable", "tcp"),
        ("kubernetes-stacked", "balancer", "readyz"),
        ("kubernetes-stacked", "vip", "tcp"),
        ("kubernetes-stacked", "fixed", "readyz"),
        ("kubernetes-stacked", "per-node", "readyz"),
        ("kubernetes-stacked", "keepalived", "readyz"),
        ("kubernetes-external", "vip", "readyz"),
    ],
)
def test_the_outage_agrees_with_the_writes_after_each_kind_of_incident(scenario, endpoint, health_check):
    """Each verb strikes its first target. That is cp1, which leads etcd and holds the endpoint."""
    start = settled(
        scenario, workers=1, replicas=0, zones=2, api_endpoint=endpoint, health_check=health_check
    )
    first_targets = {}
    for incident in incidents_in(situation_of(start), lambda kind: kind != "stop"):
        first_targets.setdefault(incident.verb, incident.arguments)
    for verb, arguments in first_targets.items():
        cluster = start.copy()
        getattr(cluster, verb)(*arguments)
        cluster.settle()
        assert_outage_agrees(cluster)


def test_an_empty_pool_is_an_outage_until_the_next_health_check():
    cluster = settled("kubernetes-external")
    cluster.isolate("db3")
    cluster.settle_degraded()
    assert ([], "every API server has failed its health check") == (cluster.balancer, cluster.outage)
    assert cluster.create_pod() in cluster
