"""Each bug of ``benchmarks/fuzzing/cluster_pairs.py`` is harmful, and the faults that it needs reveal it."""

from importlib import import_module
from pathlib import Path
from random import Random

import pytest

from seatrial import CheckFailed, Cluster
from seatrial.checker.case import make_case
from seatrial.checker.fuzzing.execution import Execution
from seatrial.checker.fuzzing.recovery_check import recovery_check
from seatrial.checker.fuzzing.table import Table
from seatrial.checker.trace.replay import replay

pytestmark = pytest.mark.slow


@pytest.mark.deep
@pytest.mark.parametrize("index", range(12))
def test_a_story_passes_with_the_correct_rules_and_fails_with_its_bug(index, monkeypatch):
    monkeypatch.syspath_prepend(Path(__file__).parents[2] / "benchmarks" / "fuzzing")
    stories = import_module("cluster_pairs").STORIES
    assert len(stories) == 12
    bug = list(stories)[index]
    stories[bug](Cluster("kubernetes-stacked"))
    with pytest.raises((AssertionError, CheckFailed)):
        stories[bug](Cluster("kubernetes-stacked", mutant=bug))


@pytest.mark.parametrize(
    ("name", "fault_scripts", "prop"),
    [
        ("ReusesFailedAddress", ("fail", "crowd"), "addresses-unique"),
        ("ReusesTerminatingAddress", ("evict", "crowd"), "addresses-unique"),
        ("DropsOnlyBackendOffline", ("lose_peer", "cut_off"), "routes-survive"),
        ("FailsOverOnce", ("fail_over", "lose_leader"), "nodes-converge"),
        ("DeletesUnreportedPodAtOnce", ("crowd", "cut_off"), "no-orphaned-pods"),
    ],
)
def test_two_fault_scripts_reveal_a_bug_and_neither_can_be_removed(name, fault_scripts, prop, monkeypatch):
    monkeypatch.syspath_prepend(Path(__file__).parents[2] / "benchmarks" / "fuzzing")
    case = make_case("kubernetes-stacked", {}, getattr(import_module("cluster_pairs"), name))
    check = recovery_check(case, 200_000, ())
    failure = check.shrink(check.provoke(fault_scripts, 0))
    assert (failure.violation.property, failure.fault_scripts) == (prop, fault_scripts)
    assert replay(check.trace_of(failure)).finding


@pytest.mark.parametrize("given", [{}, {"api-endpoint": "keepalived", "zones": 3, "stateful-replicas": 1}])
def test_all_fault_scripts_together_raise_no_false_alarm(given):
    check = recovery_check(make_case("kubernetes-stacked", given), 200_000, ())
    assert check.provoke(tuple(check.procedure.fault_scripts), 0) is None


def test_the_table_with_its_relay_takes_the_steps_of_the_system():
    system = make_case("kubernetes-stacked", {"workers": 1, "replicas": 1}).system
    execution = Execution(Table(system, ()))
    random = Random(0)  # noqa: S311  # not for secrets
    state = system.initial()
    for _ in range(150):
        expected = {action: after for action, after, exceeded in system.actions(state) if not exceeded}
        start = execution.snapshot()
        found = {}
        for move in list(execution.all_candidates()):
            if execution.take(move) is not None:
                found[move.action] = execution.state_of(execution.nodes, execution.in_flight)
            execution.restore(start)
        assert found == expected
        action = random.choice(list(expected))
        execution.take(execution.table.move_of(action))
        state = expected[action]
