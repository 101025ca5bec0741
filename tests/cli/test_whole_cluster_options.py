"""The parameters of a whole cluster on the command line."""

import json

import pytest
from console import assert_usage_error, run_in_process

from seatrial import replay
from seatrial.checker.search.verdict import Limits

pytestmark = pytest.mark.slow

VALUES = {
    "control-planes": 2, "members": 4, "zones": 2, "control-plane-zones": "b,a", "worker-zones": "a,a,b,a",
    "member-zones": "a,a,b,b", "replicas": 3, "stateful-replicas": 1, "capacity": 3, "health-check": "tcp",
    "stops": 1, "operations": 1, "forced-deletions": 1, "member-changes": 1, "spare-hosts": 1, "restores": 1,
    "writes": 2, "pods": 9,
}  # fmt: skip


def test_a_trace_keeps_every_parameter(capsys, tmp_path):
    path = tmp_path / "report.json"
    options = ["--worker-nodes=4", *(f"--{name}={value}" for name, value in VALUES.items())]
    run_in_process(capsys, "check", "kubernetes-external", *options, "--property", "host-died", "-o", path)
    replayed = replay(path)
    assert {**VALUES, "workers": 4}.items() <= replayed.scenario.display_values(replayed.parameters).items()
    assert "older_model" not in json.loads(run_in_process(capsys, "replay", path, "--format", "json").out)


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ("--worker-nodes 11", "from 0 to 10"),
        ("--worker-nodes -1", "from 0 to 10"),
        ("--control-planes 8", "from 1 to 7"),
        ("--members 1000000000", "from 1 to 7"),
        ("--replicas 21", "from 0 to 20"),
        ("--zones 4", "at most 3"),
        ("--worker-nodes 3 --worker-zones a,b", "per host"),
        ("--health-check http", "readyz or tcp"),
        ("--health-check true", "readyz or tcp"),
        ("--no-health-check", "no such option"),
        ("--workers 2", "use --worker-nodes"),
        ("--revision new", "from 1 to 2"),
        ("--revision 1 --worker-nodes 2", "revision 1 has no --worker-nodes"),
    ],
)
def test_bad_values_are_refused(options, message, capsys):
    assert_usage_error(run_in_process(capsys, "simulate", "kubernetes-external", *options.split()), message)


def test_first_nodes_with_the_default_number_of_workers(capsys):
    options = ("--cuts", 0, "--events", 1, "--first-nodes", "w1,w2")
    result = run_in_process(capsys, "check", "kubernetes-stacked", *options)
    assert 0 == result.code, result.err
    assert "one failure, at worst" in result.out


def test_shiviz_has_the_messages_of_the_load_balancer(capsys):
    """The balancer is a background process, so a step in which it sends may have no event of its own."""
    options = (
        "--events",
        1,
        "--cuts",
        0,
        "--first-nodes",
        "w2,w2",
        "--property",
        "keeps-serving",
        "--format",
        "shiviz",
    )
    result = run_in_process(capsys, "check", "kubernetes-external", *options)
    assert "1. db1 times out" in result.out, result.err


@pytest.mark.stages("random-runs", "vacuity")
def test_a_report_counts_the_actions_that_never_occurred(capsys, monkeypatch):
    monkeypatch.setattr("seatrial.checker.check.VACUITY_LIMITS", Limits(states=200))
    command = ("simulate", "kubernetes-stacked", "--runs", 1, "--steps", 5, "--recovery-steps", 0)
    assert "kinds of step that never occurred" in " ".join(run_in_process(capsys, *command).out.split())
    caveats = " ".join(run_in_process(capsys, *command, "--verbose").out.partition("Time")[0].split())
    assert "host-died" in caveats
    assert "restart-container" not in caveats
    assert "a kubelet restarts a container" in caveats


def test_the_picture_of_a_review_has_the_placement_of_its_outage(capsys):
    """By default, p2 starts on w2 in zone b, where the loss of zone a would spare it."""

    def picture(*options):
        design = ("--control-plane-zones", "c", "--worker-zones", "a,b,a", "--categories", "zone")
        words = ("check", "kubernetes-stacked", *design, "--cuts", 0, "--property", "keeps-serving")
        page = run_in_process(capsys, *words, *options, "--format", "html").out
        return page[page.index('<div class="hosts"') : page.rindex("</svg>")]

    assert picture("--first-nodes", "w1,w3") == picture() != picture("--first-nodes", "w1,w2")
