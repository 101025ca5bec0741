"""Faults and verbs in combination. ``tests/conformance/test_conformance_pairs.py`` has the measured pairs."""

from pathlib import Path

import pytest

from seatrial import CheckFailed, Cluster, NotPossible, check, replay

pytestmark = [pytest.mark.slow, pytest.mark.stages("events")]

RELEASED = Path(__file__).parents[1] / "compatibility" / "combined-faults"


def single(**parameters):
    return Cluster("kubernetes-stacked", control_planes=1, workers=2, **parameters)


def restart_kubelet(cluster):
    cluster.stop("w1", "kubelet")
    cluster.start("w1", "kubelet")


def test_a_restarted_kubelet_restarts_no_container_before_it_has_reached_the_api():
    cluster = single()
    cluster.crash("cp1")
    restart_kubelet(cluster)
    cluster.fail_container("p1")
    cluster.settle()
    assert "p1" not in cluster.running
    cluster.restart("cp1")
    cluster.settle()
    assert "p1" in cluster.running


@pytest.mark.parametrize("restores", [False, True])
def test_a_restarted_kubelet_that_has_reached_the_api_needs_it_no_longer(restores):
    cluster = single()
    restart_kubelet(cluster)
    cluster.settle()
    if restores:
        cluster.backup()
        cluster.restore()
    cluster.crash("cp1")
    cluster.fail_container("p1")
    cluster.settle()
    assert "p1" in cluster.running


def test_a_restore_brings_back_the_alarm_of_its_backup():
    cluster = single()
    cluster.exceed_quota()
    cluster.backup()
    cluster.free_space()
    cluster.restore(bump_revision=True)
    cluster.settle()
    assert cluster.write() == "refused"


def test_a_backup_avoids_a_stalled_member():
    cluster = Cluster("kubernetes-stacked", workers=1)
    cluster.stall_disk("cp1")
    with pytest.raises(NotPossible, match="etcd's disk on cp1 stalls"):
        cluster.backup("cp1")
    cluster.backup()
    assert cluster.steps[-1] == "the operator saves a snapshot of the member on cp2"


def test_removing_a_member_beside_a_stalled_one_stops_writes_until_the_disk_recovers():
    cluster = Cluster("kubernetes-stacked", workers=1)
    cluster.stall_disk("cp3")
    cluster.settle()
    cluster.remove_member("cp2")
    cluster.settle()
    assert "acknowledged" not in cluster.outcomes("write")
    cluster.recover_disk("cp3")
    cluster.settle()
    assert cluster.write() == "acknowledged"
    assert [member.name for member in cluster.etcd.members] == ["cp1", "cp3"]


@pytest.mark.parametrize(
    ("stalled", "change"),
    [
        ("cp1", lambda cluster: cluster.remove_member("cp2")),
        ("cp3", lambda cluster: cluster.add_member("cp4", start=False)),
    ],
    ids=["remove beside the leader", "add beside a follower"],
)
def test_a_change_beside_a_stalled_member_is_an_outage(stalled, change):
    cluster = Cluster("kubernetes-stacked", workers=1)
    cluster.stall_disk(stalled)
    cluster.settle()
    change(cluster)
    cluster.settle()
    assert cluster.outage.startswith("etcd has no quorum")
    assert cluster.serving == ()


@pytest.mark.parametrize("fault", [("crash", "cp1"), ("expire_certificates",)])
def test_the_alarm_is_disarmed_only_through_etcd(fault):
    cluster = single()
    cluster.exceed_quota()
    verb, *arguments = fault
    getattr(cluster, verb)(*arguments)
    with pytest.raises(NotPossible, match="needs a quorum and valid certificates"):
        cluster.free_space()


def test_a_node_with_pods_is_not_deleted_over_the_quota():
    cluster = single()
    cluster.exceed_quota()
    cluster.crash("w1")
    with pytest.raises(NotPossible, match="too full to delete its pods"):
        cluster.delete("w1")


@pytest.mark.parametrize(
    ("lost", "pool"),
    [
        (["db1", "db2", "db3"], ("cp2", "cp3")),
        (["cp2", "cp3"], ("cp1", "cp2", "cp3")),
        (["db1", "db2", "db3", "cp2"], ("cp2", "cp3")),
        (["db1", "db2", "db3", "cp2", "cp3"], ("cp1", "cp2", "cp3")),
    ],
)
def test_keepalived_keeps_a_host_without_etcd_only_if_it_hears_no_other(lost, pool):
    cluster = Cluster("kubernetes-external", workers=1, api_endpoint="keepalived")
    for host in lost:
        cluster.cut("cp1", host)
    cluster.settle()
    assert cluster.balancer == pool


@pytest.mark.parametrize(("options", "pool"), [({}, "cp1 cp2 cp3"), ({"health_check": "readyz"}, "cp2 cp3")])
def test_k3s_keeps_a_server_that_has_lost_etcd(options, pool):
    cluster = Cluster("kubernetes-stacked", workers=1, api_endpoint="per-node", **options)
    cluster.isolate("cp1")
    cluster.settle()
    assert cluster.balancer == pool.split()
    assert not replay(cluster.trace).is_earlier_model


@pytest.mark.parametrize(
    ("real", "own"),
    [
        ("kube-apiserver", "apiserver"),
        ("kube-scheduler", "scheduler"),
        ("kube-controller-manager", "controller-manager"),
        ("containerd", "runtime"),
    ],
)
def test_a_program_may_have_its_real_name(real, own):
    cluster = single(stops=1)
    cluster.stop("cp1", real)
    assert (cluster["cp1"].runs(real), cluster["cp1"].runs(own)) == (False, False)
    cluster.start("cp1", real)
    assert (cluster["cp1"].runs(real), cluster["cp1"].runs(own)) == (True, True)


def test_reconcile_takes_real_names():
    cluster = single()
    cluster.scale("web", 3)
    cluster.reconcile("kube-controller-manager", "kube-controller-manager")
    assert cluster["p3"].node is None
    cluster.reconcile("kube-scheduler", "kube-scheduler", "kube-proxy")
    assert cluster["p3"].node == "w1"


@pytest.mark.parametrize("path", sorted(RELEASED.glob("*.json")), ids=lambda path: path.stem)
def test_a_released_trace_of_the_wrong_behaviour_replays_on_the_earlier_model(path):
    replayed = replay(path)
    assert (replayed.is_earlier_model, replayed.finding) == (True, "a scripted run")


@pytest.mark.parametrize("name", ["restarted-kubelet", "per-node"])
@pytest.mark.filterwarnings("ignore:.*continues on an older model")
def test_a_released_trace_still_starts_a_search(name):
    with pytest.raises(CheckFailed) as failure:
        check("kubernetes-stacked", start_from=RELEASED / f"{name}.json", events=1, categories=["host"])
    assert replay(failure.value.report.trace).finding is not None
