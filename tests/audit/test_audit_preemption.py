"""Which pods the scheduler preempts, and what becomes of them."""

import json
from random import Random
from unittest.mock import patch

import pytest
from audit_differential import disagreements
from audit_helpers import audit, case_of, find, summary
from audit_mutation import replaced
from audit_objects import (
    HOST,
    REQUIRED,
    ZONE,
    budget,
    container,
    mount,
    node,
    node_selector,
    term,
    volume,
    workload,
)
from audit_oracle import Oracle
from trace_files import edited_trace

from seatrial import NotPossible, WrongUsage, replay
from seatrial.audit import auditor
from seatrial.audit.analysis import solve

pytestmark = pytest.mark.slow


def app(name, hosts, cpu, priority=0, day=1, **spec):
    objects = workload(name, hosts, containers=[container(cpu)], priority=priority, **spec)
    for item in objects[1:]:
        item["status"]["startTime"] = f"2025-01-{day:02}T00:00:00Z"
    return objects


def cluster(*apps, nodes="abc", cpu=4):
    """Return a cluster in which the pod of web, of high priority, must leave the node a."""
    return [*map(node, nodes), *app("web", "a", cpu, 10), *(item for objects in apps for item in objects)]


def harmed(directory, objects, **failure):
    case = case_of(directory, objects, **(failure or {"drain": "a"}))
    return {
        answer.name.removeprefix("default/"): summary(answer)
        for answer in case.affected
        if answer.impact != "none"
    }


LOST = (0, 0, "never")


@pytest.mark.parametrize(
    ("apps", "expected"),
    [
        pytest.param([app("x", "b", 4, 1), app("y", "c", 4, 2)], {"x": LOST}, id="lowest priority"),
        pytest.param([app("x", "bb", 2), app("y", "c", 4)], {"y": LOST}, id="fewest victims"),
        pytest.param([app("x", "b", 4, day=2), app("y", "c", 4)], {"x": LOST}, id="latest start"),
        pytest.param(
            [app("x", "b", 4), app("y", "c", 4)], dict.fromkeys("xy", (0, 1, "sometimes")), id="tie"
        ),
        pytest.param([app("x", "b", 4, 10), app("y", "c", 4, 11)], {"web": LOST}, id="none is lower"),
        pytest.param([app("x", "b", 4)], {}, id="room elsewhere"),
    ],
)
def test_choice_of_node(tmp_path, apps, expected):
    assert expected == harmed(tmp_path, cluster(*apps))


def test_budget_outweighs_priority_and_the_victim_preempts_in_turn(tmp_path):
    guard = [budget("x", {"app": "x"}, minAvailable=1)]
    protected = app("x", "b", 4, 1, nodeSelector={HOST: "b"})
    assert {"y": LOST} == harmed(
        tmp_path, cluster(protected, app("y", "c", 4, 2, preemptionPolicy="Never"), guard)
    )
    assert {"x": LOST} == harmed(tmp_path, cluster(protected, app("y", "c", 4, 2), guard))


def test_older_pods_are_put_back_first(tmp_path):
    objects = cluster(app("old", "b", 2), app("young", "b", 2, day=2), nodes="ab", cpu=2)
    assert {"young": LOST} == harmed(tmp_path, objects)


def test_victim_that_finds_room_is_no_harm(tmp_path):
    objects = cluster(app("x", "b", 2), app("y", "c", 2, 10))
    assert audit(tmp_path, objects, drain="a")


def test_pod_that_repels_is_preempted(tmp_path):
    affinity = {"podAntiAffinity": {REQUIRED: [term(HOST, app="web")]}}
    assert {"x": LOST} == harmed(tmp_path, cluster(app("x", "b", 1, affinity=affinity), nodes="ab", cpu=1))


def test_pod_that_may_not_preempt_stays_pending(tmp_path):
    objects = cluster(app("x", "b", 4), nodes="ab")
    find(objects, "Pod", "web-0")["spec"]["preemptionPolicy"] = "Never"
    assert {"web": LOST} == harmed(tmp_path, objects)


def test_daemon_pod_can_be_a_victim(tmp_path):
    objects = cluster(app("agent", "bc", 1, kind="DaemonSet"))
    assert {"agent": (1, 1, "never")} == harmed(tmp_path, objects)


def test_preemption_uses_up_the_budget_that_a_drain_needs(tmp_path):
    objects = cluster(app("x", "bc", 4), [budget("x", {"app": "x"}, minAvailable=1)])
    assert "may-block" == case_of(tmp_path, objects, drain="a,c").drain


def test_victim_with_a_finalizer_may_keep_the_preemptor_waiting(tmp_path):
    objects = cluster(app("x", "b", 4), nodes="ab")
    find(objects, "Pod", "x-0")["metadata"]["finalizers"] = ["example.com/hold"]
    assert (0, 1, "unknown") == harmed(tmp_path, objects)["web"]


def test_coarse_exposure_gives_the_same_answers_where_the_search_ends(tmp_path, monkeypatch):
    objects = cluster(app("x", "b", 4, 1), app("y", "c", 4, 2), app("z", "d", 4, 3), nodes="abcd")
    monkeypatch.setattr(auditor, "_MIN_VICTIMS", 0)
    monkeypatch.setattr(auditor, "_STATES_PER_VICTIM", 10**9)
    assert {"x": LOST} == harmed(tmp_path, objects)


def test_trace_of_a_preemption_replays_and_is_checked(tmp_path):
    trace = audit(tmp_path, cluster(app("x", "bb", 2), nodes="ab"), drain="a").trace
    assert "it is preempted" in replay(trace).finding
    stored = json.loads(json.dumps(trace.as_json()))
    (number,) = (index for index, action in enumerate(stored["actions"]) if action["kind"] == "preempt")
    victims = ("actions", number, "parts", 0, 1, 3)
    with pytest.raises(NotPossible, match=rf"step {number + 1} is not enabled \(.* preempts"):
        replay(edited_trace(replaced(stored, victims, [1])))
    with pytest.raises(WrongUsage, match="its steps are not those of an audit"):
        replay(edited_trace(replaced(stored, victims, [99])))


def test_victim_that_tolerates_the_cordon_may_move_to_the_drained_node(tmp_path):
    victim = app("x", "b", 4, tolerations=[{"key": "node.kubernetes.io/unschedulable", "operator": "Exists"}])
    assert {"x": (0, 1, "unknown")} == harmed(tmp_path, cluster(victim, nodes="ab"))


@pytest.mark.parametrize("max_states", [None, 60])
def test_victim_that_keeps_returning_to_the_zone_does_not_stall_the_audit(tmp_path, max_states):
    """A nomination protects one node, so the victim can move to the other, and be preempted again."""
    affinity = {"podAntiAffinity": {REQUIRED: [term(ZONE, app="web")]}}
    objects = [node("a", "x"), node("b", "y"), node("c", "y"), *app("web", "a", 1, 10)]
    objects += app("x", "b", 1, affinity=affinity)
    for seed in range(8):
        with patch.object(solve, "Random", lambda _, seed=seed: Random(seed)):  # noqa: S311  # reproducible
            answers = case_of(tmp_path, objects, drain="a", max_states=max_states).workloads
        assert (0, "always") == (answers["default/x"].ready_min, answers["default/web"].recovery)


@pytest.mark.parametrize("min_available", [None, 1, 2, 3])
def test_every_choice_among_many_equal_pods_is_found(tmp_path, min_available):
    sizes = {"p": 1, "q": 1, "r": 2, "s": 3, "t": 1}
    pods = [app(name, "b", cpu, labels={"tier": str(name < "s")}) for name, cpu in sizes.items()]
    guard = [budget("guard", {"tier": "True"}, minAvailable=min_available)] if min_available else []
    objects = [
        node("a"),
        node("b", cpu=8),
        *app("web", "a", 2, 10),
        *(item for items in pods for item in items),
        *guard,
    ]
    case = case_of(tmp_path, objects, lose="a")
    assert {"exhausted"} == {answer.method for answer in case.affected}
    assert [] == list(disagreements(case, Oracle(objects, lose=["a"]).outcomes(5000), is_exhaustive=True))


def test_full_cluster_with_many_possible_victims_is_searched(tmp_path):
    """Counting the ways to place the displaced pods suggests a huge search, but the nodes are full."""
    fillers = [app(f"{host}{day}", host, 1, day=day) for host in "bcdef" for day in range(1, 5)]
    displaced = [app(f"low{number}", "a", 1) for number in range(12)]
    answers = harmed(tmp_path, cluster(*fillers, *displaced, nodes="abcdef", cpu=1))
    assert {f"{host}4" for host in "bcdef"} == {name for name in answers if not name.startswith("low")}
    assert "unknown" not in {recovery for _, _, recovery in answers.values()}


@pytest.mark.parametrize("max_states", [None, 1])
@pytest.mark.parametrize(("limit", "cpu", "loser"), [(1, 1, "web"), (1, 4, "web"), (2, 4, "batch")])
def test_preemption_frees_no_attachment(tmp_path, limit, cpu, loser, max_states):
    drivers = [{"name": "disk.example", "allocatable": {"count": limit}}]
    objects = [*map(node, "ab"), {"kind": "CSINode", "metadata": {"name": "b"}, "spec": {"drivers": drivers}}]
    for name, host, priority in (("web", "a", 10), ("batch", "b", 0)):
        disk = volume(name, node_selector(HOST, "a", "b"))
        (source,) = (item["spec"] for item in disk if item["kind"] == "PersistentVolume")
        source["csi"] = {"driver": "disk.example", "volumeHandle": name}
        objects += [*disk, *app(name, host, cpu, priority, volumes=mount(name))]
    found = harmed(tmp_path, objects, drain="a", max_states=max_states)
    assert 0 == found[loser][0]
    assert max_states or {loser: LOST} == found
