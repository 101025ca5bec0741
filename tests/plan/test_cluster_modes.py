"""Without a method, the check of a whole cluster chooses its searches, and says which have run."""

import pytest
from console import assert_usage_error, run_in_process
from unrendered import report_of_check

from seatrial import CheckFailed, Cluster, ModelWarning, check
from seatrial.checker.check import check as check_states
from seatrial.checker.fuzzing import walk_runs
from seatrial.checker.search.verdict import Limits
from seatrial.scenarios.kubernetes.whole import failure_model
from seatrial.scenarios.kubernetes.whole.failure_model import ClusterFailures

pytestmark = pytest.mark.slow

STACKED = "kubernetes-stacked"
SMALL = ("--worker-nodes", 0, "--replicas", 1)


@pytest.fixture(autouse=True)
def small_budgets(monkeypatch):
    monkeypatch.setattr(failure_model, "STATES", 200)
    monkeypatch.setattr(failure_model, "STATES_WITH_ONE_MEMBER", 200)
    monkeypatch.setattr(walk_runs, "RUNS", 12)


def methods_of(report):
    keys = {"explored": "states", "survival": "events", "sampled": "runs"}
    return [method for key, method in keys.items() if key in report]


@pytest.mark.parametrize(
    ("options", "methods"),
    [
        ("", ["events"]),
        ("--cuts 0 --property new-pod-runs", ["events"]),
        ("--cuts 0 --categories host", ["events"]),
        ("--cuts 0 --host-failures 0 --stops 1", ["states", "events"]),
        ("--cuts 0 --host-failures 1 --failures 0", ["states", "events"]),
        ("--property election-safety", ["states", "events"]),
        ("--never pod-evicted-after-failover", ["states", "events"]),
        ("--cuts 0 --restores 1 --toleration 60", ["events", "runs"]),
        ("--containers 2", ["events", "runs"]),
    ],
)
def test_the_options_choose_the_methods(capsys, options, methods):
    result = run_in_process(capsys, "check", STACKED, *SMALL, *options.split(), "--format", "json")
    assert (0, methods) == (result.code, methods_of(result.json))
    longer = [line for line in result.json["answer"]["checked"] if "one fault at a time" in line]
    assert len(methods) + len(longer) == len(result.json["answer"]["checked"])


def test_python_chooses_as_the_command_line_does(capsys):
    expected = run_in_process(
        capsys, "check", STACKED, *SMALL, "--cuts", 0, "--intrusions", 1, "--format", "json"
    ).json
    with pytest.warns(ModelWarning, match="does not cover --intrusions 1"):
        report = check(STACKED, worker_nodes=0, replicas=1, cuts=0, intrusions=1).as_json()
    assert ["states", "events", "runs"] == methods_of(report)
    assert expected["answer"] == report["answer"]


def test_stops_add_rows_to_the_table():
    report = report_of_check(STACKED, control_planes=1, worker_nodes=0, replicas=1, stops=1)
    assert any("kube-scheduler" in row.failure for row in report.survival.table)


@pytest.mark.parametrize("selection", ["--property new-pod-runs", "--never pod-evicted-after-failover"])
def test_a_pass_does_not_claim_what_was_only_sampled(run, selection):
    result = run("check", STACKED, *SMALL, "--cuts", 0, "--restores", 1, *selection.split())
    text = " ".join(result.out.split())
    assert (0, True) == (result.code, "Tried each single failure" in text)
    assert "The verdict does not cover --restores 1" in text
    assert "2, with --restores 1; 1 checked the recovery" in text


def some_host_exists(cluster):
    return len(cluster.hosts) > 0


@pytest.mark.parametrize("properties", [[], [some_host_exists]])
def test_two_host_failures_are_both_tried(properties):
    report = report_of_check(
        STACKED, worker_nodes=0, replicas=1, host_failures=2, cuts=0, properties=properties
    )
    assert ("violated", ("cp1 dies", "cp2 dies")) == (report.verdict, report.survival.outage)


@pytest.mark.quick
def test_fewer_events_than_the_user_allows_are_no_pass(capsys):
    options = ("--host-failures", 2, "--cuts", 1, "--categories", "host")
    result = run_in_process(capsys, "check", STACKED, *SMALL, *options)
    text = " ".join(result.out.split())
    assert 20 == result.code
    assert "INCOMPLETE (--host-failures allows more events in a row than the 1 that were searched)" in text
    assert "replace --host-failures and --cuts with --events 2" in text


@pytest.mark.parametrize("given", [{"deaths": 1, "cuts": 1}, {"stops": 2}, {"deaths": 3, "cuts": 0}])
@pytest.mark.parametrize("is_new", [True, False])
def test_budgets_are_exceeded_alone_or_together(given, is_new):
    assert {name for name in given if given[name]} == set(
        ClusterFailures.divide(given, is_new=is_new).exceeded
    )


def test_the_faults_that_expose_a_mutant_give_way_to_the_users_parameters(capsys):
    options = ("--control-planes", 1, "--worker-nodes", 2, "--replicas", 1, "--first-nodes", "w1")
    result = run_in_process(
        capsys,
        "check",
        STACKED,
        *options,
        "--host-failures",
        0,
        "--mutant",
        "create-over",
        "--format",
        "json",
    )
    assert 2 != result.code, result.err


@pytest.mark.parametrize(
    ("given", "events"),
    [
        ({"deaths": 2}, 2),
        ({"cuts": 9}, 2),
        ({"deaths": 1}, 1),
        ({"deaths": 2, "cuts": 1}, 1),
        ({"deaths": 2, "stops": 1}, 1),
        ({"stops": 2}, 1),
        ({"deaths": 0, "cuts": 0, "disk-stalls": 1}, 1),
        ({"deaths": 0, "cuts": 0}, 0),
    ],
)
def test_no_sequence_exceeds_a_given_budget(given, events):
    assert events == ClusterFailures.divide(given, is_new=True).events


@pytest.mark.parametrize("options", ["--deadlock", "--cuts 0 --host-failures 0"])
def test_without_a_search_over_events_nothing_holds(capsys, options):
    assert 20 == run_in_process(capsys, "check", STACKED, *SMALL, *options.split()).code


def test_a_shallow_bug_keeps_the_trace_of_the_search_of_all_states():
    expected = check_states(STACKED, mutant="check-the-port", limits=Limits(states=100_000)).trace
    with pytest.raises(CheckFailed) as failure:
        check(STACKED, mutant="check-the-port")
    assert expected.id == failure.value.report.trace.id


def test_random_runs_find_what_neither_search_can(capsys, monkeypatch):
    monkeypatch.setattr(walk_runs, "RUNS", 600)
    options = (*SMALL, "--cuts", 0, "--mutant", "no-authoriser", "--format", "json")
    report = run_in_process(capsys, "check", STACKED, *options).json
    assert ("violated", "random runs") == (report["verdict"], report["engine"])
    assert "unauthorised-is-refused" == report["trace"]["property"]


@pytest.mark.stages("states", "events", "recoveries")
def test_a_users_property_is_also_judged_before_the_cluster_settles(monkeypatch):
    """One lost host leaves a quorum, so only the random runs, which lose several, can violate it."""

    def most_members_are_up(cluster):
        return sum(member.is_up for member in cluster.etcd.members) > 1

    monkeypatch.setattr(failure_model, "STATES", 1)
    monkeypatch.setattr(walk_runs, "RUNS", 600)
    with pytest.raises(CheckFailed, match="VIOLATED: most-members-are-up"):
        check(STACKED, worker_nodes=0, replicas=1, properties=[most_members_are_up])


def terms_stay_low(cluster):
    return all(member.term < 99 for member in cluster.etcd.members)


def test_a_limit_that_leaves_out_other_first_placements_is_no_pass(run_json):
    """One placement needs four states, and both need eight."""
    design = "--control-planes 1 --worker-nodes 2 --replicas 1 --cuts 0 --events 1"
    selection = f"--add-property {__name__}:terms_stay_low --property terms-stay-low"
    result = run_json(f"check {STACKED} {design} {selection} --max-states 5")
    assert (20, "the limit of 5 states") == (result.code, result.json["cut_short_by"])


@pytest.mark.stages("events")
def test_ctrl_c_after_the_search_of_events_keeps_its_outage(monkeypatch):
    def interrupt(*_):
        raise KeyboardInterrupt

    monkeypatch.setattr("seatrial.checker.plan.cluster._compare_readings", interrupt)
    report = report_of_check(STACKED, control_planes=1, worker_nodes=0, replicas=0, cuts=0)
    assert ("violated", ("cp1 dies",)) == (report.verdict, report.survival.outage)
    assert report.result.is_interrupted_later


def test_a_story_is_continued_with_events():
    cluster = Cluster(STACKED, worker_nodes=0, replicas=1)
    cluster.crash("cp3")
    cluster.settle()
    check(STACKED, start_from=cluster, violates="writes-succeed")


@pytest.mark.parametrize(
    "limit", ["--method states --max-states 5", "--method states --max-depth 1", "--no-deepen --max-states 5"]
)
def test_the_search_of_all_states_runs_on_request(capsys, limit):
    report = run_in_process(capsys, "check", STACKED, *limit.split(), "--format", "json").json
    assert ("incomplete", []) == (report["verdict"], methods_of(report))


@pytest.mark.parametrize("option", ["--restores -1", "--cuts many", "--containers 9", "--stops -1"])
@pytest.mark.parametrize("mode", ["", "--categories host"])
def test_an_invalid_value_is_refused_even_if_only_random_runs_would_use_it(capsys, option, mode):
    result = run_in_process(capsys, "check", STACKED, "--control-planes", 1, *option.split(), *mode.split())
    assert_usage_error(result, option.split()[0])


def test_simulate_makes_few_runs_unless_there_is_a_limit(capsys, monkeypatch):
    monkeypatch.setattr("seatrial.cli.simulate.COSTLY_RUNS", 3)
    monkeypatch.setattr("seatrial.checker.check.VACUITY_LIMITS", Limits(states=1))
    command = ("simulate", STACKED, "--control-planes", 1, *SMALL, "--steps", 5, "--format", "json")
    assert 3 == run_in_process(capsys, *command).json["runs"]
    assert 4 == run_in_process(capsys, *command, "--runs", 4).json["runs"]


def test_a_report_states_the_model_and_its_caveats_once(capsys):
    text = " ".join(run_in_process(capsys, "check", STACKED, *SMALL).out.split())
    for fact in ("3 control-plane nodes", "the load balancer never fails", "failures during a recovery"):
        assert 1 == text.count(fact), fact
    for label in ("Model", "Assumed", "Not checked"):
        assert label in text


def test_the_help_shows_the_design_first_and_the_rest_on_request(capsys):
    brief = run_in_process(capsys, "check", STACKED, "--help").out
    full = run_in_process(capsys, "check", STACKED, "--help", "--verbose").out
    options = [line.split()[0] for line in brief.splitlines() if line.startswith("  -")]
    assert ["--control-planes", "--worker-nodes", "--zones"] == options[:3]
    assert len(options) <= 13
    assert "--batches" not in brief
    assert "--batches" in full


def test_the_help_says_that_a_check_raises_the_capacity(capsys):
    full = " ".join(run_in_process(capsys, "check", STACKED, "--help", "--verbose").out.split())
    assert "[2, which a check of events raises to leave room for a new pod]" in full
    assert (
        "room for 3 pods" in run_in_process(capsys, "check", STACKED, "--control-planes", 1, "--verbose").out
    )
