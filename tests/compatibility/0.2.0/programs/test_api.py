"""The Python API: check, replay, Fuzz and its settings, audit_cluster and the hooks of Description."""

import json
import subprocess
import sys

import pytest
from attrs import evolve
from cached import cached
from hypothesis import settings
from lease_lock import Store, lease_lock
from token_ring import ring
from transfers import timer, transfers

from seatrial import CheckFailed, Fuzz, WrongUsage, audit_cluster, check, replay
from seatrial.core import Description, Shape, always
from seatrial.model.raft.rules import Raft
from seatrial.objects.scenario import ObjectDescription

FEW = settings(max_examples=2, derandomize=True, database=None)


class Trusting(Store):
    def write(self, lease):
        self.writes.append(lease)


def test_check_and_replay():
    report = check(transfers, losses=1, violates="keeps-the-total")
    assert str(report.verdict) == "violated"
    assert replay(report.trace).trace.id == report.trace.id == report.as_json()["trace"]["id"]
    assert check(timer, seconds=600).result.states == 4
    with pytest.raises(CheckFailed, match="linearizable"):
        check(cached)
    with pytest.raises(WrongUsage):
        check(lease_lock, no_such_parameter=1)


def test_rule_override():
    class VoteTwice(Raft):
        def vote_is_free(self, voted_for, candidate):
            return True

    bounds = {"terms": 1, "entries": 0, "in-flight": None}
    report = check("raft", mutant=VoteTwice, violates="election-safety", seconds=600, **bounds)
    assert report.rule_calls.deviations > 0


class TestSettings(Fuzz):
    scenario = lease_lock
    parameters = {"leases": 3}
    never = ["let-the-lease-expire"]
    reaches = ["both-believe"]
    weights = {"write": 2}
    settings = FEW


class TestEarlierSettings(Fuzz):
    scenario = "lease_lock:lease_lock"
    rests = {"write": 2}
    bursts = {"deliver": 2}
    settings = FEW


class TestRecovery(Fuzz):
    scenario = timer
    recovery_steps = 10
    settings = FEW


def test_fuzz_saves_a_counterexample(tmp_path):
    class Failing(Fuzz):
        scenario = lease_lock
        mutant = Trusting
        traces = tmp_path
        settings = settings(FEW, max_examples=50)

    with pytest.raises(CheckFailed, match="no-stale-write"):
        Failing().test_keeps_its_properties()
    (file,) = tmp_path.glob("*.json")
    assert replay(file).trace.property == "no-stale-write"


def test_audit():
    audit_cluster("cluster.json", drain="south-1").assert_survives()
    report = audit_cluster("cluster.json", lose="zone=north", out_of_service=True, ignore="kind=Job")
    (case,) = report.cases
    assert (report.verdict, bool(report), case.writes) == ("violated", False, False)
    assert case.workloads["default/api"].ready_min == 1
    assert report.as_json()["format_version"] == 1
    with pytest.raises(CheckFailed):
        audit_cluster("cluster.json", drain=["south-2"], max_states=1000).assert_survives()
    order = audit_cluster("cluster.json", lose="north-1").trace
    assert replay(order).trace.id == order.id


class Tokens(Description):
    def process(self, identity):
        return f"Holder {identity}"

    def summary(self, local):
        return f"<{local.passed} passes>"

    def fields(self, local):
        return [("passes made", local.passed)]

    def delivery(self, message, before, after, sent):
        return "the only token arrives"

    def explain_violation(self, prop, run, actions):
        return f"It took {len(actions)} steps to break {prop}."


@always(Shape.ONE, object, cites="")
def passes_once(holder):
    """Nobody passes twice."""
    return "twice" if holder.passed == 2 else None


described = evolve(ring, name="described", properties=(passes_once,), description=Tokens())


def test_description(tmp_path):
    with pytest.raises(CheckFailed) as failure:
        check(described)
    assert "It took 5 steps to break passes-once." in str(failure.value)
    file = tmp_path / "trace.json"
    file.write_text(json.dumps(failure.value.report.trace.as_json()))
    command = [sys.executable, "-m", "seatrial", "show", file, "--import", "test_api", "--format", "html"]
    page = subprocess.run(command, capture_output=True, encoding="utf-8", check=True).stdout
    for text in ("Holder a", "passes made", "2 passes", "the only token arrives"):
        assert text in page


def test_description_of_objects(monkeypatch):
    class Leases(ObjectDescription):
        def explain_violation(self, prop, run, actions):
            return "The store trusts an old lease."

    monkeypatch.setattr(lease_lock, "description", Leases())
    with pytest.raises(CheckFailed, match="The store trusts an old lease"):
        check(lease_lock, mutant=Trusting)
