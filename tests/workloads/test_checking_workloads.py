"""The check of a team's workloads: its table, its report and its trace."""

import json

import pytest
from searches import simulate
from team_manifests import (
    HOST,
    SHOP,
    ZONE,
    apart,
    budget,
    deployment,
    manifest,
    spread,
    stateful_set,
    tolerating,
    write,
)

from seatrial import CheckFailed, check
from seatrial.checker.fuzzing.plan import Plan

pytestmark = pytest.mark.stages("events")

SMALL = {"control_planes": 1, "cuts": 0, "categories": ["host"]}
CONTROL_PLANE_GOALS = ["writes-succeed", "new-pod-runs"]


def report_of(**arguments):
    try:
        return check("kubernetes-stacked", **arguments)
    except CheckFailed as failure:
        return failure.report


def words(text):
    return " ".join(str(text).split())


def row_of(report, event):
    return next(row for row in report.survival.table if event in row.events)


def test_the_table_of_the_shop(tmp_path):
    report = report_of(zones=3, workers=6, workloads=write(tmp_path, *SHOP), categories=["host", "zone"])
    cells = {
        event: [row_of(report, event)[name].text for name in ("api", "billing", "postgres")]
        for event in ("cp1 dies", "w1 dies", "the zone a is lost")
    }
    assert cells == {
        "cp1 dies": ["serves", "serves", "serves"],
        "w1 dies": ["2 of 3 for 5 to 7 min", "DOWN for 5 to 7 min", "2 of 3 until repair"],
        "the zone a is lost": ["2 of 3 until repair", "DOWN for 5 to 9 min", "2 of 3 until repair"],
    }
    assert "say so with a PodDisruptionBudget" in words(report)


@pytest.mark.parametrize("name", ["a", "z"])
def test_either_of_two_related_workloads_may_get_its_pod_first(name):
    """If b takes both remaining nodes, the other has none."""
    workloads = f"{name}=1+apart:host:of@b,b=2+prefer-spread:zone"
    report = report_of(zones=3, worker_zones="a,a,b,b", workloads=workloads, events=1, categories=["zone"])
    assert row_of(report, "the zone a is lost")[name].text == "DOWN until repair"


def test_each_workload_has_its_own_toleration(tmp_path):
    objects = deployment("a", **tolerating(20)), deployment("b"), deployment("c", **tolerating(None))
    row = row_of(report_of(workloads=write(tmp_path, *objects), toleration=100, **SMALL), "w1 dies")
    assert [row[name].text for name in "abc"] == [
        "DOWN for 49 to 100 s",
        "DOWN for 129 to 180 s",
        "DOWN until repair",
    ]


@pytest.mark.parametrize(("available", "status"), [(2, "holds"), (3, "violated")])
def test_a_budget_says_how_many_replicas_a_stateful_set_needs(tmp_path, available, status):
    path = write(tmp_path, stateful_set("db", 3, **apart("db", HOST)), budget("db", minAvailable=available))
    report = report_of(workloads=path, never=CONTROL_PLANE_GOALS, **SMALL)
    assert status == report.survival.goals["replicas-restored"]


@pytest.mark.parametrize(
    ("objects", "reason"),
    [
        (
            [stateful_set("db", 3, **apart("db", ZONE)), budget("db", minAvailable=2)],
            "db has 2 of its 3 replicas on Ready nodes, because no node satisfies its anti-affinity by zone",
        ),
        (
            [deployment("a", 5, **spread("a", HOST))],
            "spread by host, which also counts lost and control-plane nodes",
        ),
    ],
)
def test_a_workload_that_can_never_run_fails_with_the_reason(tmp_path, objects, reason):
    report = report_of(workloads=write(tmp_path, *objects), zones=2, workers=4, **SMALL)
    assert report.survival.outage == ()
    assert reason in words(report)


def test_an_order_of_creation_that_leaves_a_pod_out_is_found():
    """The default placement puts a and b in one zone, but they may also take both zones before c exists."""
    workloads = "a=1+apart:zone:of@c,b=1+apart:zone:of@c,c=1+apart:zone:of@a@b"
    arguments = {"workloads": workloads, "worker_zones": "a,a,b", "zones": 2, **SMALL}
    assert report_of(first_nodes="w1,w2,w3", **arguments).survival.outage != ()
    assert report_of(**arguments).survival.outage == ()


@pytest.mark.stages("recoveries")
def test_random_runs_fail_for_a_workload_that_can_never_run():
    with pytest.raises(CheckFailed, match="because no node satisfies"):
        check("kubernetes-stacked", workloads="a=4+apart:host", method="random")


def test_the_report_says_once_what_it_leaves_out(tmp_path):
    others = [manifest("apps/v1", "DaemonSet", "a"), manifest("argoproj.io/v1alpha1", "Rollout", "a")]
    text = words(
        report_of(workloads=write(tmp_path, deployment("a"), manifest("v1", "Secret", "a"), *others), **SMALL)
    )
    assert text.count("every worker suits every pod (seatrial audit checks requests and node selectors)") == 1
    assert text.count("skipped kinds: DaemonSet and Rollout)") == 1


def test_eight_workloads_keep_their_names_whole():
    workloads = {f"a-rather-long-name-of-workload-{number}": 1 + number % 3 for number in range(8)}
    lines = str(report_of(workloads=workloads, never=[*CONTROL_PLANE_GOALS, "replicas-restored"], **SMALL))
    tables = lines[lines.index("one failure, at worst") : lines.index("Model")]
    assert all(name in tables for name in workloads)
    assert max(map(len, tables.splitlines())) <= 100


def test_a_trace_holds_the_workloads_and_nothing_else(run, tmp_path):
    secret = [{"name": "main", "env": [{"name": "PASSWORD", "value": "hunter2"}]}]
    first = write(tmp_path, deployment("a", containers=secret), name="first.yaml")
    second = write(tmp_path, stateful_set("b", **apart("b", HOST)), name="second.yaml")
    options = "--workloads first.yaml --workloads second.yaml --categories host -o outage.json"
    assert run("check", "kubernetes-stacked", *options.split()).code == 12
    first.unlink()
    second.unlink()
    text = (tmp_path / "outage.json").read_text(encoding="utf-8")
    trace = json.loads(text)["trace"]
    assert trace["parameters"]["workloads"] == "a=1,b=1+stateful+apart:host"
    assert "first.yaml" not in json.dumps(trace)
    assert not any(word in text for word in ("hunter2", "PASSWORD"))
    assert run("replay", "outage.json").code == 12

    write(tmp_path, deployment("a"), stateful_set("b", **apart("b", HOST)))
    (tmp_path / "outage.json").write_text(
        text.replace("a=1,b=1+stateful+apart:host", "app.yaml"), encoding="utf-8"
    )
    assert run("replay", "outage.json").code == 2  # a trace never has a file read


@pytest.mark.slow
@pytest.mark.stages("random-runs")
@pytest.mark.parametrize(
    "workloads",
    [
        "api=3+spread:zone,files=1+volume:host,pinned=1+tolerates:forever,postgres=3+stateful+apart:zone",
        "a=2+stateful+parallel+apart:host:of@a@b,b=1+stateful+apart:host:of@a",
    ],
)
def test_a_correct_cluster_raises_no_alarm_in_random_runs(workloads):
    given = {"zones": 3, "workloads": workloads, "operations": 2, "stops": 1}
    report = simulate("kubernetes-stacked", given, Plan(runs=10, seed=1, late=None), default_recovery=True)
    assert report.trace is None
