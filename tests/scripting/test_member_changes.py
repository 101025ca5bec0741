"""Members change as in etcd: on commit, by way of learners, and into new zones."""

import runpy
from pathlib import Path

import pytest
from console import assert_usage_error, run_in_process

from seatrial import Cluster, NotPossible, WrongUsage, check, replay

pytestmark = [pytest.mark.slow, pytest.mark.stages("events")]

STACKED = "kubernetes-stacked"
TOPOLOGIES = [(STACKED, "cp"), ("kubernetes-external", "db")]
ROOT = Path(__file__).parents[2]


def names(members):
    return [member.name for member in members]


def led(scenario, **parameters):
    cluster = Cluster(scenario, **parameters)
    cluster.elect("n1")
    cluster.request()
    cluster.settle()
    return cluster


# A Raft group


@pytest.mark.parametrize(
    ("scenario", "is_committed"),
    [("raft-etcd-server", False), ("raft-etcd+single-change+learners", False), ("raft-single-change", True)],
)
@pytest.mark.parametrize(("verb", "name"), [("promote", "n3"), ("remove", "n2"), ("demote", "n2")])
def test_only_the_paper_lets_two_voters_survive_the_loss_of_one(scenario, is_committed, verb, name):
    """With etcd 3.4.16 the change times out; see also etcd-io/etcd#11401 and #12186."""
    cluster = led(scenario, servers=3, members=2)
    cluster.add_learner("n3")
    cluster.settle()
    before = cluster["n1"].commit_index
    cluster.crash("n2")
    getattr(cluster, verb)(name)
    cluster.request()
    cluster.settle()
    assert is_committed == (cluster["n1"].commit_index > before)
    assert is_committed == (cluster.voters != ["n1", "n2"])


@pytest.mark.parametrize("scenario", ["raft-etcd+single-change", "raft-etcd+joint"])
def test_one_voter_commits_the_addition_of_a_second_and_then_nothing(scenario):
    cluster = led(scenario, servers=2, members=1)
    cluster.crash("n2")
    cluster.add_voter("n2")
    cluster.request()
    cluster.settle()
    assert (["n1", "n2"], 3) == (cluster.voters, cluster["n1"].commit_index)


def test_a_leader_that_removes_itself_tells_the_other_voter():
    cluster = led("raft-etcd+single-change", servers=2, members=2)
    cluster.remove("n1")
    cluster.settle()
    cluster.crash("n1")
    cluster.elect("n2")
    assert ["n2"] == cluster.voters


def test_a_second_change_waits_for_the_first():
    cluster = led("raft-etcd+single-change+learners", servers=3, members=2)
    cluster.add_learner("n3")
    with pytest.raises(NotPossible, match="another change is in progress"):
        cluster.promote("n3")


def test_an_etcd_server_promotes_no_learner_that_lags():
    cluster = led("raft-etcd-server", servers=3, members=2)
    cluster.add_learner("n3")
    cluster.isolate("n3")
    cluster.request()
    cluster.settle()
    with pytest.raises(NotPossible, match="in sync with leader"):
        cluster.promote("n3")
    cluster.change_configuration(["n1", "n2", "n3"])
    cluster.settle()
    assert ["n1", "n2", "n3"] == cluster.voters


@pytest.mark.parametrize("name", ["rescued-by-a-learner", "moved-control-plane"])
def test_a_trace_of_release_0_7_replays_on_its_model(name):
    replayed = replay(ROOT / "tests" / "compatibility" / "append-time-changes" / f"{name}.json")
    assert (True, 1) == (replayed.is_earlier_model, replayed.model_number)


# Learners of a whole cluster


@pytest.mark.parametrize(("scenario", "prefix"), TOPOLOGIES)
def test_a_learner_has_no_vote_until_it_is_promoted(scenario, prefix):
    cluster = Cluster(scenario, workers=1, replicas=0)
    new = f"{prefix}4"
    cluster.add_learner(new, start=False)
    assert ([new], 4, 2) == (names(cluster.etcd.learners), len(cluster.etcd.members), cluster.etcd.quorum)
    with pytest.raises(NotPossible, match="in sync with leader"):
        cluster.promote(new)
    with pytest.raises(NotPossible, match="too many learner members"):
        cluster.add_learner(f"{prefix}5")
    cluster.start(new, "etcd")
    cluster.settle()
    assert {"acknowledged"} == cluster.outcomes("write")
    damaged = cluster.copy()
    damaged.crash(f"{prefix}2", f"{prefix}3")
    with pytest.raises(NotPossible, match=f"1 of 3 members is up, not counting the learner {new}"):
        damaged.promote(new)
    cluster.promote(new)
    assert ([], 3) == (names(cluster.etcd.learners), cluster.etcd.quorum)
    assert not replay(cluster.trace).is_earlier_model


def test_the_api_server_beside_a_learner_works_only_after_the_promotion():
    cluster = Cluster(STACKED, workers=1)
    cluster.add_learner("cp4")
    cluster.settle()
    assert "cp4" not in cluster.balancer
    assert "acknowledged" not in cluster.outcomes("write", via="cp4")
    cluster.promote("cp4")
    cluster.settle()
    assert "cp4" in cluster.balancer
    assert {"acknowledged"} == cluster.outcomes("write", via="cp4")


def test_a_learner_that_never_starts_can_be_removed_from_a_single_member():
    cluster = Cluster(STACKED, control_planes=1, workers=1)
    cluster.add_learner("cp2", start=False)
    cluster.remove_member("cp2")
    assert (["cp1"], "acknowledged") == (names(cluster.etcd.members), cluster.write())


def test_a_voter_is_not_promoted():
    with pytest.raises(NotPossible, match="can only promote a learner member"):
        Cluster(STACKED, workers=1).promote("cp2")


def test_learners_need_changes_of_members(capsys):
    result = run_in_process(capsys, "simulate", STACKED, "--learners", 1)
    assert_usage_error(result, "add --member-changes")


def test_the_table_of_failures_counts_only_voters_and_marks_the_learner():
    cluster = Cluster(STACKED, control_planes=2, workers=1, replicas=0)
    cluster.add_learner("cp3")
    cluster.settle()
    goals = ["writes-succeed", "new-pod-runs", "replicas-restored"]
    report = check(STACKED, start_from=cluster, events=1, categories=["host"], never=goals)
    writes = {row.failure: next(iter(row.effects.values())).status for row in report.survival.table}
    assert "ok" == writes.pop("the learner cp3 dies")
    assert {"fails"} == {status for failure, status in writes.items() if "cp" in failure}


@pytest.mark.deep
def test_the_runbook_replaces_all_control_planes_without_a_risk():
    example = runpy.run_path(str(ROOT / "examples" / "runbook.py"))
    rows = list(example["runbook"](example["PROCEDURES"]["Replace all three in turn"], workers=2))
    assert {"survives any one host"} == {risk for _, _, risk in rows}
    assert ("add_learner cp4", "3 of 3 members up + learner") == rows[0][:2]


# New zones


@pytest.mark.parametrize(
    ("scenario", "parameters", "zones"),
    [
        (STACKED, {"control_plane_zones": "dc1,dc1,dc2", "worker_zones": "dc1,dc2"}, ["dc3", "dc1"]),
        (STACKED, {"control_plane_zones": "dc1,dc1,dc2", "zones": 2}, ["dc3"]),
        (STACKED, {"zones": 2, "workers": 0}, ["witness", "witness"]),
        (STACKED, {"zones": 2, "spare_zones": "b"}, ["b"]),
        ("kubernetes-external", {"zones": 2}, ["c"]),
    ],
)
def test_a_member_in_a_new_zone_moves_no_other_host(scenario, parameters, zones):
    cluster = Cluster(scenario, replicas=0, **parameters)
    expected = {host.name: host.zone for host in cluster.hosts}
    for number, zone in enumerate(zones, 4):
        host = f"{dict(TOPOLOGIES)[scenario]}{number}"
        cluster.add_member(host, zone=zone)
        expected[host] = zone
    assert expected == {host.name: host.zone for host in cluster.hosts}
    assert cluster.trace.id == replay(cluster.trace).trace.id


def test_a_member_in_a_third_zone_lets_two_sites_survive():
    cluster = Cluster(STACKED, control_plane_zones="dc1,dc2", worker_zones="dc1,dc2")
    cluster.add_member("cp3", zone="dc3")
    cluster.settle()
    report = check(STACKED, start_from=cluster, events=1, categories=["zone"])
    assert any("dc3" in row.failure for row in report.survival.table)


@pytest.mark.parametrize("zone", ["", "c,d", " c", 3])
def test_a_zone_has_one_name(zone):
    with pytest.raises(WrongUsage, match="invalid zone"):
        Cluster(STACKED, zones=2, workers=2).add_member("cp4", zone=zone)


# Questions


@pytest.mark.parametrize(
    ("words", "name"),
    [
        ("replacement control plane cannot join while the dead member is still listed", "dead-member"),
        ("kubeadm join fails: etcd cluster is not healthy, the old master is in the list", "dead-member"),
        ("replacing all control planes", "replace-control-planes"),
        ("migrate the masters to new machines", "replace-control-planes"),
    ],
)
def test_ask_offers_the_right_question_first(words, name, capsys):
    error = run_in_process(capsys, "ask", words).err
    assert error.split("Nearest questions:")[1].split()[:3] == ["seatrial", "ask", name]
