"""Kubernetes' verbs do what their names say, and `settle` passes time as a healthy cluster would."""

# ruff: noqa: S311  # seeded runs

import runpy
import xml.etree.ElementTree as ET
from contextlib import suppress
from pathlib import Path
from random import Random

import pytest
from console import run_in_process
from hypothesis import settings
from hypothesis.stateful import run_state_machine_as_test

from seatrial import Cluster, NotPossible, WrongUsage, replay
from seatrial.checker.case import make_case
from seatrial.model.kubernetes.mutants.node import KeepOldBackends
from seatrial.model.kubernetes.rules import Kubernetes
from seatrial.registry.catalogue import find_scenario
from seatrial.render import TRACE_FORMATS
from seatrial.render.formats import render_in_format
from seatrial.render.narration.narrator import narrate
from seatrial.scenarios.kubernetes.scenarios import SCENARIOS
from seatrial.stored.history import history_of

pytestmark = pytest.mark.slow

EXAMPLES = Path(__file__).parents[2] / "examples"
STORIES = runpy.run_path(str(EXAMPLES / "test_kubernetes_stories.py"))


def phases(cluster):
    return {pod.name: (pod.phase, pod.node) for pod in cluster.pods}


# The examples


def test_the_stories_of_two_lost_hosts():
    STORIES["test_stacked_etcd_does_not_survive_two_lost_control_planes"]()
    STORIES["test_external_etcd_survives_two_lost_control_planes"]()


def test_the_story_of_the_only_control_plane_replays(tmp_path):
    STORIES["test_pods_keep_running_when_the_only_control_plane_dies"](tmp_path)
    replayed = replay(tmp_path / "one.json")
    assert "Pods outlive the only control plane" == replayed.finding
    assert 1 == replayed.trace.parameters["control-planes"]


def test_the_machine_finds_nothing_in_the_correct_cluster():
    machine = runpy.run_path(str(EXAMPLES / "test_cluster_machine.py"))["ClusterMachine"]
    chosen = settings(machine.TestCase.settings, max_examples=4, derandomize=True)
    run_state_machine_as_test(machine, settings=chosen)


class CountTerminatingPods(Kubernetes):
    """A ReplicaSet counts terminating pods, so it never replaces those of a dead node."""

    def replicas_missing(self, pods, expected):
        return self.replicas - len(pods) - expected


def test_the_machine_notices_a_bug_that_no_built_in_property_sees():
    """A built-in property would raise CheckFailed from a rule."""

    class Planted(runpy.run_path(str(EXAMPLES / "test_cluster_machine.py"))["ClusterMachine"]):
        start = Cluster("kubernetes-stacked", mutant=KeepOldBackends)

    state = Planted()
    state.fault("crash", "w1")
    state.settle()
    with pytest.raises(AssertionError):
        state.traffic_reaches_only_running_pods()


def test_a_planted_bug_shows_only_in_the_view():
    cluster = Cluster("kubernetes-stacked", control_planes=1, mutant=CountTerminatingPods)
    cluster.crash("w1")
    cluster.settle()
    assert ("p2",) == cluster.running


@pytest.mark.parametrize(
    ("scenario", "sizes"), [("kubernetes-stacked", {"workers": 1, "replicas": 0}), ("kubernetes", {})]
)
def test_a_story_is_shown_in_every_format(scenario, sizes, tmp_path, capsys, monkeypatch):
    cluster, path = Cluster(scenario, **sizes), tmp_path / "story.json"
    cluster.phase("A pod is created")
    pod = cluster.create_pod()
    cluster.phase("The leader dies")
    cluster.crash("cp1")
    cluster.reconcile("w1")
    assert ("cp2", "Pending") == (cluster.etcd.leader.name, cluster[pod].phase)
    cluster.save(path, title="One host is lost")
    assert 0 == run_in_process(capsys, "replay", path).code
    result = run_in_process(capsys, "show", path, "--summary", "--lang", "zh-TW")
    assert (0, "", True) == (result.code, result.err, "cp1" in result.out)
    replayed = replay(path)
    narrative = narrate(replayed)  # it costs more than any format
    monkeypatch.setattr("seatrial.render.formats.narrate", lambda _: narrative)
    for form in TRACE_FORMATS:
        assert "cp1" in render_in_format(replayed, form), form
    assert "The leader dies" in " ".join(ET.fromstring(cluster._repr_svg_()).itertext())  # noqa: S314  # our own output


# Time


def test_a_dead_workers_pods_are_replaced_except_for_a_users():
    cluster = Cluster("kubernetes-stacked")
    assert ("app1", "app2") == (cluster.create_pod(), cluster.create_pod())
    assert ("Pending", None) == phases(cluster)["app1"]
    cluster.settle()
    assert (("app1", "app2", "p1", "p2"), ("w1/1", "w2/1")) == (cluster.running, cluster.endpoints)
    cluster.crash("w1")
    assert ("Running", "w1") == phases(cluster)["p1"]
    cluster.settle()
    assert {"app2": ("Terminating", "w1"), "p1": ("Terminating", "w1")}.items() <= phases(cluster).items()
    assert ("app1", "p2", "p3") == cluster.running
    assert {cluster["p2"].address, cluster["p3"].address} == {*cluster.endpoints} == {*cluster["w3"].routes}
    cluster.restart("w1")
    cluster.settle()
    assert ["app1", "p2", "p3"] == [*phases(cluster)]


def test_an_isolated_worker_runs_a_pod_that_the_api_has_replaced():
    cluster = Cluster("kubernetes-silent-node")
    cluster.partition(["w1"])
    cluster.settle()
    assert (("p1", "p2"), "Terminating") == (cluster.running, cluster["p1"].phase)
    cluster.heal()
    cluster.settle()
    assert (("p2",), True) == (cluster.running, cluster["w1"].node.is_ready)


def test_an_isolated_etcd_leader_is_replaced():
    cluster = Cluster("kubernetes-stacked")
    cluster.settle()
    cluster.isolate("cp1")
    cluster.settle()
    assert ("cp2", False, ("cp2", "cp3")) == (
        cluster.etcd.leader.name,
        cluster["cp1"].member.is_leader,
        cluster.serving,
    )
    cluster.heal()
    cluster.settle()
    assert [] == [item.name for item in cluster["cp1"].components if item.is_leader]


def test_a_small_cluster_without_a_quorum_gives_up_too():
    cluster = Cluster("kubernetes")
    cluster.crash("cp2", "cp3")
    cluster.settle()
    steps = cluster.steps
    cluster.settle()
    assert (None, (), steps) == (cluster.etcd.leader, cluster.balancer, cluster.steps)
    cluster.restart("cp2")
    pod = cluster.create_pod()
    cluster.settle()
    assert ((pod,), len(cluster.steps)) == (cluster.running, len(replay(cluster.trace).run))


def test_an_isolated_leader_of_the_abstract_etcd_steps_down():
    cluster = Cluster("kubernetes-partition")
    cluster.isolate("db1")
    cluster.settle()
    assert ["db2"] == [member.name for member in cluster.etcd.members if member.is_leader]


def test_reconcile_follows_a_pod_through_the_components():
    cluster = Cluster("kubernetes")
    pod = cluster.create_pod()
    cluster.reconcile("scheduler")
    assert (("Pending", "w1"), ()) == (phases(cluster)[pod], cluster.running)
    cluster.reconcile("kubelet")
    assert (("Pending", "w1"), (pod,)) == (phases(cluster)[pod], cluster.running)
    cluster.reconcile("w1")
    assert ("Running", "w1") == phases(cluster)[pod]


def test_a_copy_goes_its_own_way():
    original = Cluster("kubernetes")
    original.phase("A pod is created")
    pod = original.create_pod()
    steps, other = original.steps, original.copy()
    other.phase("It starts")
    other.settle()
    assert (steps, (), 1) == (original.steps, original.running, len(original.trace.captions))
    original.crash("cp1")
    assert ((pod,), True) == (other.running, other["cp1"].is_up)
    assert len(other.steps) == len(replay(other.trace).run)


def test_request_and_deliver():
    cluster = Cluster("kubernetes-writes")
    cluster.crash("db1")
    assert ("acknowledged", ("a",), "db2") == (cluster.request(), cluster.objects, cluster.etcd.leader.name)
    cluster.take("submit")
    cluster.deliver(to="cp1", kind="Create")
    assert ([], ("a",)) == (cluster.in_flight, cluster.objects)
    cluster.settle()
    assert ("a", "b") == cluster.objects


def test_deliver_names_a_raft_server_by_its_host():
    cluster = Cluster("kubernetes-external")
    cluster.take("time-out", "n2")
    for _ in ("pre-vote", "vote"):
        cluster.deliver("db2", "db3")
        cluster.deliver("db3")
    assert "db2" == cluster.etcd.leader.name


def no_live_node_is_suspected(before, after):
    for old, new in zip(before.workers, after.workers, strict=True):
        assert new.node.is_ready or not old.node.is_ready or not new.is_up or new.is_cut_off


@pytest.mark.parametrize(
    ("scenario", "sizes"),
    [
        ("kubernetes-stacked", {"control_planes": 1}),
        ("kubernetes-stacked", {"control_planes": 4}),
        ("kubernetes-external", {"control_planes": 2}),
    ],
)
def test_settle_repairs_all_that_can_be_repaired(scenario, sizes):
    budgets = {"deaths": 20, "returns": 20, "cuts": 20}  # each increase would rebuild the model
    cluster = Cluster(scenario, properties=[no_live_node_is_suspected], **sizes, **budgets)
    choose = Random(0).choice
    repaired = 0
    for _ in range(6):
        for _ in range(choose([1, 2, 3])):
            host = choose(cluster.hosts)
            with suppress(NotPossible):
                if not host.is_up or host.is_cut_off:
                    cluster.heal() if host.is_up else cluster.restart(host.name)
                else:
                    choose([cluster.crash, cluster.isolate, lambda _: None])(host.name)
        cluster.settle()
        steps = cluster.steps
        cluster.settle()
        assert steps == cluster.steps
        if cluster.serving:
            assert_repaired(cluster)
            repaired += 1
    assert repaired


def assert_repaired(cluster):
    live = [host for host in cluster.workers if host.is_up and not host.is_cut_off]
    ready = {node.name for node in cluster.nodes if node.is_ready}
    assert {host.name for host in live} | set(cluster.serving) == ready
    assert cluster.etcd.leader in cluster.etcd.connected
    if live:
        replicas = [pod for pod in cluster.pods if pod.phase != "Terminating"]
        assert ["Running"] * 2 == [pod.phase for pod in replicas], cluster
        assert all(cluster[pod.node] in live and cluster[pod.node].runs(pod.name) for pod in replicas)
        assert {tuple(sorted(pod.address for pod in replicas))} == {
            cluster.endpoints,
            *(host.routes for host in live),
        }


@pytest.mark.parametrize("name", [item.name for item in SCENARIOS if item.name != "kubernetes-on-raft"])
def test_every_scenario_settles_from_a_random_state(name):
    choose, cluster = Random(0).choice, Cluster(name)
    for _ in range(20):
        if steps := cluster.enabled():
            cluster.take(choose(steps))
    cluster.settle()
    view = cluster.view
    cluster.settle()
    assert (view, len(cluster.steps)) == (cluster.view, len(replay(cluster.trace).run))


# Errors


@pytest.mark.parametrize(
    ("scenario", "script", "message"),
    [
        ("kubernetes", lambda c: c.crash("cp1", "cp1"), "cannot crash cp1: it is already down"),
        ("kubernetes", lambda c: c.restart("cp1"), "it is already up"),
        ("kubernetes", lambda c: c.crash("w1"), "can crash only cp1, cp2 and cp3"),
        ("kubernetes", lambda c: c.crash("cp4"), "no member 'cp4'"),
        ("kubernetes", lambda c: c.isolate("w1"), "can isolate no host"),
        ("kubernetes", lambda c: c.drop(), "loses none"),
        ("kubernetes", lambda c: c.cut("cp1", "cp2"), r"use isolate\(\)"),
        ("kubernetes", lambda c: c.deliver("cp1"), "none is in flight"),
        ("kubernetes-topology", lambda c: c.reconcile("cp1"), "cp1 is down"),
        ("kubernetes-writes", lambda c: c.create_pod(), "no user of this scenario has one to create"),
        ("kubernetes-partition", lambda c: c.isolate("db1", "db1"), "already cut off"),
        ("kubernetes-partition", lambda c: c.partition(["db1", "db2"]), "single etcd members"),
        ("kubernetes-balancer-unchecked", lambda c: c.request(), "load balancer does not forward"),
        ("kubernetes-no-control-plane", lambda c: c.reconcile("scheduler"), "no API server is up"),
    ],
)
def test_an_impossible_verb_says_why_and_takes_no_step(scenario, script, message):
    cluster = Cluster(scenario)
    with pytest.raises(WrongUsage, match=message):
        script(cluster)
    assert [] == cluster.steps


# Parameters


def test_optional_parameters_are_stored_only_if_they_differ_from_the_default(capsys):
    scenario = find_scenario("kubernetes-external")
    released = {"terms": 12, "batches": 100, "deaths": 4, "returns": 4, "cuts": 4, "failures": 1}
    assert released == history_of(scenario).to_stored(scenario.complete({"revision": 1}))
    stored = {**released, "writes": 3, "pods": 8, "revision": 2}
    assert stored == scenario.complete({}) == scenario.complete({"members": 3, "user-pods": 0})
    assert {**stored, "members": 5} == scenario.complete({"members": 5})
    assert {"control-planes": 3, "members": 3, "user-pods": 0}.items() <= scenario.with_defaults(
        stored
    ).items()
    assert "kubectl" not in make_case(scenario, {}).system.processes
    assert "--control-planes N" in run_in_process(capsys, "simulate", scenario.name, "--help").out


def test_the_number_of_user_pods_grows_with_the_script():
    cluster = Cluster("kubernetes-stacked", control_planes=1)
    names = [cluster.create_pod() for _ in range(10)]
    cluster.settle()
    assert (10, 6, ("w1/1", "w2/1")) == (len({*names}), len(cluster.running), cluster.endpoints)
    assert (10, False) == (cluster.trace.parameters["user-pods"], cluster.trace.unbounded)


def test_a_new_partition_leaves_the_hosts_that_stay_cut_off_alone():
    cluster = Cluster("kubernetes-stacked")
    cluster.isolate("w1", "w2")
    length = len(cluster.steps)
    cluster.partition(["w1"])
    assert ["w1"] == [host.name for host in cluster.hosts if host.is_cut_off]
    assert not any("w1" in step for step in cluster.steps[length:])
