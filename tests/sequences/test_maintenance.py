"""Searches over stopped programs, over some categories of failures, and after the steps of a procedure."""

import runpy
import shutil
from itertools import islice
from pathlib import Path

import pytest
from console import assert_usage_error, run_in_process
from unrendered import report_of_check, without_failure_messages

from seatrial import Cluster, WrongUsage, check, replay
from seatrial.checker.case import recorded_case
from seatrial.checker.trace.file import load, serialize
from seatrial.checker.trace.library import TRACES
from seatrial.model.kubernetes.whole.rules import WholeCluster
from seatrial.scenarios.kubernetes.whole.failure_model import ClusterFailures
from seatrial.teaching.story import story_header
from seatrial.testing.sizes import Sizes

pytestmark = pytest.mark.slow

STACKED = "kubernetes-stacked"


def report_of(scenario=STACKED, **options):
    return report_of_check(scenario, events=1, **options)


def cells(report):
    table = report.survival.table
    return {event: [effect.text for effect in row.effects.values()] for row in table for event in row.events}


# Stopped programs


def test_each_program_has_a_row_and_a_trace():
    report = report_of(control_planes=1, workers=2, stops=1, categories="program")
    failing = {event for event, (_, pods, _) in cells(report).items() if pods == "FAIL until repair"}
    programs = ("kube-apiserver", "etcd", "kube-scheduler", "kube-controller-manager")
    assert {f"{program} on cp1 stops" for program in programs} == failing
    assert ["ok", "ok", "1 of 2 for 5 to 7 min"] == cells(report)["the kubelet on w1 stops"]
    assert ["ok", "ok", "serves, on stale routes"] == cells(report)["kube-proxy on w1 stops"]
    (row,) = (row for row in report.survival.table if "kube-controller-manager" in row.failure)
    assert "no controller manager works, so no workload gets a new pod" == replay(row.trace).finding


def test_a_story_that_stops_a_program_asks_for_no_more_stops():
    cluster = Cluster(STACKED, workers=2)
    cluster.stop("cp1", "scheduler")
    report = report_of(start_from=cluster, cuts=0)
    assert {f"{host} dies" for host in ("cp1", "cp2", "cp3", "w1", "w2")} == cells(report).keys()
    assert any("--categories leaves out (program)" in note.text for note in report.survival.caveats)


@pytest.mark.parametrize(("replicas", "cell"), [(2, "1 of 2 until repair"), (1, "DOWN until repair")])
def test_no_recovery_is_promised_while_the_workers_have_no_kube_proxy(replicas, cell):
    cluster = Cluster(STACKED, workers=2, replicas=replicas)
    for worker in cluster.workers:
        cluster.stop(worker, "kube-proxy")
    report = report_of(start_from=cluster, categories=["host"])
    assert f"{cell} (running, but not reached)" == cells(report)["w1 dies"][-1]
    assert "kube-proxy on w2 has stopped, so it has no route to a new replica" == replay(report.trace).finding
    assert "for a while" not in " ".join(report.survival.summary)


def test_the_worst_case_of_a_stalled_external_member_loses_the_workers():
    sizes = {"control_planes": 2, "workers": 1, "replicas": 1}
    report = report_of("kubernetes-external", **sizes, disk_stalls=1, categories=["condition"])
    assert "violated" == report.survival.goals["new-pod-runs"]
    web = "no endpoints until repair: DOWN for an ingress, but serves on stale routes"
    expected = ["some FAIL until repair", "may FAIL until repair", web]
    assert expected == cells(report)["etcd's disk on db1 stalls"]
    assert replay(report.trace).finding is not None


# Categories


def test_hosts_alone_leave_out_the_zones_and_say_so():
    """`test_the_answer_is_a_sentence_with_a_trace` shows that this cluster does not survive a zone."""
    report = check(STACKED, zones=2, workers=0, replicas=1, events=1, categories=["host"])
    assert {"host": 1} == report.survival.tolerated
    assert any("leaves out (partition and zone)" in note.text for note in report.survival.caveats)


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ("--categories hosts", "did you mean host"),
        ("--categories zone", "no failure of the category zone"),
        ("--categories host --no-deepen", "selects the failures of --method events"),
        ("--events 2 --stops 2", "use --stops 1"),
    ],
)
def test_a_selection_without_effect_is_refused(capsys, options, message):
    tiny = ("--control-planes", 1, "--worker-nodes", 1)
    result = run_in_process(capsys, "check", STACKED, *tiny, *options.split())
    assert_usage_error(result, message)


def test_categories_need_events():
    with pytest.raises(WrongUsage, match='method="events"'):
        check(STACKED, categories=["host"], deepen=False)


# Stories


@pytest.mark.quick
def test_a_capacity_that_the_user_chose_is_kept():
    cluster = Cluster(STACKED, control_planes=1, workers=1, capacity=2)
    assert () == report_of(start_from=cluster, categories=["host"]).survival.outage


@pytest.mark.parametrize(
    "story",
    [
        lambda cluster: cluster.backup(),
        lambda cluster: (cluster.create_pod(), cluster.scale("web", 3)),
    ],
    ids=["backup", "more pods"],
)
def test_a_harmless_story_keeps_the_verdict(story):
    cluster = Cluster(STACKED, workers=2)
    story(cluster)
    cluster.settle()
    survival = check(STACKED, start_from=cluster.trace, events=1, cuts=0).survival
    assert survival.tolerated == {"host": 1}
    assert any("This assumes --capacity" in line for line in survival.summary)


@pytest.mark.parametrize(("capacity", "version"), [(2, 6), (1, 3)])
def test_a_saved_story_keeps_the_capacity_that_it_was_given(capacity, version, tmp_path):
    cluster = Cluster(STACKED, control_planes=1, workers=1, capacity=capacity)
    cluster.backup()
    cluster.settle()
    trace = cluster.save(tmp_path / "story.json")
    assert version == trace.as_json()["format_version"]
    for start in (tmp_path / "story.json", replay(tmp_path / "story.json").trace):
        survival = report_of(start_from=start, categories=["host"]).survival
        assert () == survival.outage, "no new pod fits, even before a failure"
        assert not any("This assumes --capacity" in line for line in survival.summary)


@pytest.mark.parametrize(
    ("given", "fixed", "replicas"),
    [({"capacity": 2}, ("capacity",), 1), ({"capacity": 2}, ("capacity",), 2), ({}, (), 1)],
)
def test_every_trace_of_a_search_records_a_given_capacity(given, fixed, replicas):
    size = {"control_planes": 1, "workers": 1, "replicas": replicas, **given}
    cluster = Cluster(STACKED, **size)
    cluster.settle()
    for options in (size, {"start_from": cluster.trace}):
        report = report_of(categories=["host"], **options)
        traces = [report.trace, *(row.trace for row in report.survival.table)]
        assert {fixed} == {trace.fixed for trace in traces}
    assert bool(fixed) == ("capacity=2" in story_header(recorded_case(cluster.trace)))


class NoReadyEndpoints(WholeCluster):
    """It fails only in a recovery, whose case is built again with larger bounds."""

    def is_ready_endpoint(self, *_arguments, **_options):
        return False


@pytest.mark.stages("random-runs")
@pytest.mark.parametrize(("option", "fixed"), [("--capacity 2", ["capacity"]), ("", [])])
def test_a_failed_recovery_records_a_given_capacity(option, fixed, capsys):
    size = f"--control-planes 1 --worker-nodes 2 {option} --runs 20 --format json"
    mutant = f"{__name__}:NoReadyEndpoints"
    result = run_in_process(capsys, "simulate", STACKED, "--mutant", mutant, *size.split())
    assert fixed == result.json["trace"].get("fixed", [])


@pytest.mark.parametrize(("given", "fixed"), [({"capacity": 2}, ("capacity",)), ({}, ())])
def test_wide_runs_fix_only_a_given_capacity(given, fixed):
    assert fixed == Sizes(STACKED, given, None).wide_case(()).fixed


@pytest.mark.parametrize("option", ["--capacity 2", ""])
def test_a_citation_keeps_a_given_capacity(option, capsys, tmp_path):
    size = f"--control-planes 1 --worker-nodes 1 --replicas 1 {option}"
    run_in_process(
        capsys, "check", STACKED, *size.split(), "--events", 1, "--cuts", 0, "-o", tmp_path / "outage.json"
    )
    result = run_in_process(capsys, "cite", tmp_path / "outage.json")
    assert "--events 1" in result.out
    assert (bool(option), "") == ("--capacity 2" in result.out, result.err)


@pytest.mark.parametrize("option", ["--capacity 2", ""])
def test_the_citation_of_a_witness_keeps_a_given_capacity(option, capsys, tmp_path):
    search = f"--control-planes 1 --worker-nodes 1 {option} --property host-died --max-states 5000"
    run_in_process(capsys, "check", STACKED, *search.split(), "-o", tmp_path / "witness.json")
    result = run_in_process(capsys, "cite", tmp_path / "witness.json")
    assert f"seatrial check {STACKED} --property host-died" in result.out
    assert bool(option) == ("--capacity 2" in result.out)


@pytest.fixture
def shared_id(tmp_path, monkeypatch):
    """Write one story with and without its default capacity, and return their id. The cache is empty."""
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("SEATRIAL_CACHE_DIR", str(tmp_path / "cache"))
    identifiers = set()
    for name, given in {"given": {"capacity": 2}, "plain": {}}.items():
        cluster = Cluster(STACKED, control_planes=1, workers=1, **given)
        cluster.settle()
        (tmp_path / f"{name}.json").write_text(serialize(cluster.trace), encoding="utf-8")
        identifiers.add(cluster.trace.id)
    (identifier,) = identifiers
    return identifier


def test_a_start_from_an_id_keeps_a_given_capacity(shared_id, capsys):
    def start_from(start):
        """Return whether the check has raised the capacity above its default, and the warnings."""
        command = ("check", STACKED, "--categories", "host", "--events", 1, "--format", "json")
        result = run_in_process(capsys, *command, "--start-from", start)
        return "capacity" in result.json["parameters"], result.err

    run_in_process(capsys, "replay", "plain.json")
    assert (True, "") == start_from(shared_id)

    assert not start_from("given.json")[0]
    run_in_process(capsys, "replay", "plain.json")
    is_raised, warnings = start_from(shared_id)
    assert (False, 1) == (is_raised, warnings.count("two traces have the id"))
    assert start_from("plain.json")[0]


@pytest.mark.parametrize(("seen_by", "is_plain_a_file"), [("replay", True), ("save", False), ("file", True)])
def test_an_export_by_id_keeps_a_given_capacity(seen_by, is_plain_a_file, shared_id, capsys, tmp_path):
    if seen_by == "replay":
        run_in_process(capsys, "replay", "given.json")
    elif seen_by == "save":
        load(tmp_path / "given.json").save("saved.json")
    else:
        (tmp_path / TRACES).mkdir()
        shutil.copy("given.json", tmp_path / TRACES / f"{shared_id}.json")
    if is_plain_a_file:
        shutil.copy("plain.json", f"{shared_id}.json")
    run_in_process(capsys, "replay", "plain.json")

    run_in_process(capsys, "show", shared_id, "-o", "copy.json")

    assert ("capacity",) == load(tmp_path / "copy.json").fixed


def test_a_story_about_a_full_cluster_stays_full():
    cluster = Cluster(STACKED, control_planes=1, workers=1)
    cluster.scale("web", 3)
    cluster.settle()
    survival = report_of(start_from=cluster, categories=["host"]).survival
    assert ("violated", ()) == (survival.goals["replicas-restored"], survival.outage)


@pytest.mark.parametrize(
    ("workers", "steps"),
    [
        (1, [("crash", "cp3"), ("remove_member", "cp3")]),
        (1, [("stop", "cp2", "scheduler"), ("stop", "cp1", "apiserver")]),
        (3, [("crash", "w1"), ("stop", "w2", "kube-proxy"), ("stop", "cp3", "controller-manager")]),
    ],
    ids=["removed-member", "control-plane", "workers"],
)
def test_merging_after_a_story_changes_no_cell(workers, steps, monkeypatch):
    cluster = Cluster(STACKED, workers=workers, replicas=min(workers, 2))
    for verb, *arguments in steps:
        getattr(cluster, verb)(*arguments)
        cluster.settle()
    merged = report_of(start_from=cluster, never=list(ClusterFailures.goals))
    monkeypatch.setattr(ClusterFailures, "is_usual", lambda _: False)
    detailed = report_of(start_from=cluster, never=list(ClusterFailures.goals))
    assert merged.result.states < detailed.result.states
    assert cells(detailed) == cells(merged)


EXPECTED_MEMBERS = {
    "Replace a dead cp3: remove, then kubeadm join": [(2, 3), (2, 2), (2, 2), (2, 2), (3, 3)],
    "Replace cp3 with a voter, which current kubeadm never adds": [(3, 4), (4, 4), (3, 3)],
    "Upgrade one host at a time: cp1, and then likewise the others": [(2, 3), *[(3, 3)] * 9],
    "Grow from three to five": [(3, 3), (3, 3), (4, 4), (4, 4), (4, 4), (5, 5)],
    "Reboot in turn": [(2, 3), (3, 3)] * 3,
}
"""The members that are up, and all members, after each step."""


def room_for(joins):
    """Return the parameters of a cluster without pods, whose model no join has to build again."""
    return {"workers": 0, "replicas": 0, "spare_hosts": joins, "member_changes": 3 * joins, "learners": 1}


@pytest.fixture
def example():
    with without_failure_messages():
        yield runpy.run_path(str(Path(__file__).parents[2] / "examples" / "runbook.py"))


@pytest.mark.parametrize(
    "title",  # the first has a dead member, a removed one, a learner and a full cluster
    [
        title if "dead cp3" in title else pytest.param(title, marks=pytest.mark.deep)
        for title in EXPECTED_MEMBERS
    ],
)
def test_a_step_of_the_example_is_safe_if_a_majority_would_remain(example, title):
    rows = example["runbook"](example["PROCEDURES"][title], workers=2, replicas=1)
    for (_, members, risk), (up, total) in zip(rows, EXPECTED_MEMBERS[title], strict=True):
        assert f"{up} of {total} members up" == members.removesuffix(" + learner")
        assert (2 * (up - 1) > total) == (risk == "survives any one host")
        assert risk.startswith("survives") or risk.endswith("API writes: FAIL until repair")


@pytest.mark.parametrize(
    ("scenario", "step", "risk"),
    [
        (STACKED, ("stop", "w1", "kubelet"), "if w2 dies, new pods: FAIL until repair"),
        ("kubernetes-external", ("stall_disk", "db1"), "writes already fail: some time out"),
    ],
)
def test_the_example_reports_every_lasting_harm(example, scenario, step, risk):
    ((_, _, actual),) = example["runbook"]([step], scenario, workers=2)
    assert risk == actual


@pytest.mark.parametrize(
    ("words", "harm"),
    [
        ("dead cp3 in the wrong order", "etcdserver: unhealthy cluster"),
        ("Upgrade in the wrong", "already fail"),
    ],
)
def test_the_second_step_of_each_wrong_order_is_a_row_with_its_harm(example, words, harm):
    (steps,) = (steps for title, steps in example["PROCEDURES"].items() if words in title)
    _, (_, _, actual) = islice(example["runbook"](steps, workers=0, replicas=1), 2)
    assert harm in actual


@pytest.mark.parametrize(
    ("fault", "needs_newer_etcd"),
    [
        ([("crash", "cp4")], True),
        ([("isolate", "cp4")], True),
        ([("crash", "cp4"), ("remove_member", "cp4")], False),
    ],
)
def test_a_join_that_only_newer_etcd_accepts_says_so(example, monkeypatch, fault, needs_newer_etcd):
    monkeypatch.setitem(example["runbook"].__globals__, "risk_of", lambda *_: "")
    *_, (_, _, risk) = example["runbook"]([*fault, ("add_learner", "cp5")], control_planes=4, **room_for(1))
    assert ("only etcd 3.5.30, 3.6.11 or later accepts this" if needs_newer_etcd else "") == risk.partition(
        ":"
    )[0]


def test_no_procedure_of_the_example_needs_newer_etcd(example, monkeypatch):
    monkeypatch.setitem(example["runbook"].__globals__, "risk_of", lambda *_: "")
    for title, steps in example["PROCEDURES"].items():
        # Only a join can get that caveat.
        if joins := [index for index, (verb, *_) in enumerate(steps) if verb.startswith("add_")]:
            rows = example["runbook"](steps[: joins[-1] + 1], **room_for(len(joins)))
            risks = "".join(risk for _, _, risk in rows)
            assert "only etcd" not in risks
            assert ("wrong order" in title) == ("refused" in risks), title


def test_a_refused_step_ends_the_procedure(example):
    ((step, _, verdict),) = example["runbook"]([("promote", "cp1"), ("crash", "cp1")])
    assert ("promote cp1", True) == (step, verdict.startswith("refused"))


@pytest.mark.parametrize(
    ("given", "cause"),
    [
        ({"workers": 1}, "a new pod stays Pending"),
        ({"workers": 2, "replicas": 0, "stateful_replicas": 2}, "db has 1 of its 2 replicas on Ready nodes"),
    ],
)
def test_an_outage_that_has_begun_is_not_blamed_on_a_further_failure(example, given, cause):
    ((_, _, verdict),) = example["runbook"]([("crash", "w1")], control_planes=1, **given)
    assert f"already failing: {cause}" == verdict


def test_the_example_states_the_assumptions_of_the_check(example):
    assert "the load balancer never fails" in " ".join(example["assumptions"](control_planes=1, workers=1))


def test_failures_that_are_not_counted_still_get_an_answer():
    report = check(STACKED, control_planes=3, workers=2, stops=1, categories=["program"], events=1)
    assert "No single failure that was tried causes a lasting outage." == report.survival.summary[0]
    assert ["ok", "pause, up to 34 s", "serves"] == cells(report)["kube-scheduler on cp2 stops"]


def test_a_worker_that_is_cut_off_needs_no_routes():
    cluster = Cluster(STACKED, workers=2, replicas=1)
    cluster.stop("w1", "kube-proxy")
    assert "holds" == report_of(start_from=cluster, categories=["partition"]).verdict
