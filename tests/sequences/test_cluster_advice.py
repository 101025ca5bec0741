"""A search over events warns of what its verdict leaves out, and its advice works."""

import json
import re

import pytest
from console import run_in_process

from seatrial import ModelWarning, check

pytestmark = pytest.mark.slow

STACKED = "kubernetes-stacked"
ONE_REPLICA = {"workers": 2, "replicas": 1, "events": 1, "categories": ["host"]}


def a_pod_runs(cluster):
    return len(cluster.running) >= 1


def a_pod_runs_throughout(before, after):
    return len(after.running) >= 1


def a_worker_is_up(cluster):
    return any(host.is_up for host in cluster.hosts if host.name.startswith("w"))


@pytest.mark.quick
def test_a_property_that_is_false_until_the_cluster_has_settled_gets_a_warning():
    with pytest.warns(
        ModelWarning, match=r"a-pod-runs does not hold after w\d dies .*DOWN for 5 to 7 min"
    ) as caught:
        report = check(STACKED, properties=[a_pod_runs, a_worker_is_up], **ONE_REPLICA)
    assert [__file__] == [warning.filename for warning in caught]
    assert "holds" == report.verdict
    assert "a-pod-runs does not hold" in " ".join(str(report).split())
    assert 1 == len(report.as_json()["survival"]["lapses"])


def test_a_property_of_steps_is_required_throughout():
    prop = a_pod_runs_throughout
    check(STACKED, control_planes=1, properties=[prop], violates=prop, **ONE_REPLICA)


def two_events(capsys, *options):
    command = ("check", STACKED, "--worker-nodes", 0, "--events", 2, "--format", "json")
    return json.loads(run_in_process(capsys, *command, *options).out)


@pytest.mark.parametrize("members", [3, pytest.param(5, marks=pytest.mark.deep)])
def test_following_the_advice_after_two_events_ends_the_outage(capsys, members):
    size = ("--control-planes", members)
    remedy = two_events(capsys, *size)["survival"]["remedy"]
    options = re.search(r"use (--.*)\.$", remedy)[1].split()
    assert "holds" == two_events(capsys, *size, *options)["verdict"]


@pytest.mark.deep
def test_five_members_are_first_said_to_survive_two_hosts(capsys):
    first, *others = two_events(capsys, "--control-planes", 5)["answer"]["findings"]
    assert "survives the loss of any 2 hosts" in first
    assert any(finding.startswith("No size survives a partition") for finding in others)


@pytest.mark.parametrize(
    ("options", "status"), [("--property new-pod-runs", "violated"), ("--never new-pod-runs", "unchecked")]
)
def test_a_goal_is_selected_without_naming_the_mode(capsys, options, status):
    size = "--control-planes 1 --worker-nodes 1 --categories host --format json"
    report = run_in_process(capsys, "check", STACKED, *size.split(), *options.split()).json
    assert (1, status) == (report["survival"]["events"], report["properties"]["new-pod-runs"])
