"""The sampled searches find the Raft bugs that need a larger group, or a minority that stays down."""

import json
import os
import subprocess
import sys

import feature_changes as changes
import pytest
from attrs import evolve
from console import SUPPORT_DIR, run_in_process
from hypothesis import settings
from sampled_runs import sample, story_checks
from searches import simulate

from seatrial import CheckFailed, Fuzz, check, replay
from seatrial.checker.case import make_case
from seatrial.checker.finding import FindingKind
from seatrial.checker.fuzzing import script_runs, walk_runs
from seatrial.checker.fuzzing.plan import Plan
from seatrial.checker.fuzzing.recovery_check import RecoveryCheck
from seatrial.checker.plan import frontier, main
from seatrial.checker.search.budget import LimitReached
from seatrial.checker.search.stop import CTRL_C, Stop, StopReason
from seatrial.checker.trace.recent import remember
from seatrial.core.strategy import strategy_of
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Configuration, Durable, Entry, Server
from seatrial.model.raft.variants.membership import SingleChange
from seatrial.model.raft.variants.reads import ReadIndex
from seatrial.scenarios.raft.scenarios import CHANGE, RAFT

pytestmark = pytest.mark.slow

STALL = "can stop making progress"


class NeedsLongerAndNewerLog(Raft):
    def log_is_up_to_date(self, last_log_index, last_log_term, log):
        return last_log_index >= len(log) and last_log_term >= (log[-1].term if log else 0)


class CommitsOnAll(Raft):
    def commit_quorum(self):
        return len(self.servers)


class AddsNothing(Raft):
    def commit_quorum(self):
        return len(self.servers) // 2 + 1


class CommitsOnTwo(Raft):
    def commit_quorum(self):
        return 2


class StallsAndCommitsOnTwo(CommitsOnTwo):
    def vote_quorum(self):
        return len(self.servers)


class ToleratesOneFailure(Raft):
    def commit_quorum(self):
        return max(2, len(self.servers) - 1)


class ChangesAtOnce(SingleChange):
    def has_committed_in_term(self, log, commit_index, current_term):
        return True


class OverlapsAdditions(SingleChange):
    def is_configuration_committed(self, log, commit_index):
        return True

    def is_valid_change(self, current, target):
        grows = self.previous is None or self.previous.voters < current.voters < target.voters
        return grows and super().is_valid_change(current, target)


class NeverPromotes(SingleChange):
    def is_valid_change(self, current, target):
        return not current.learners & target.voters and super().is_valid_change(current, target)


class AddsOnlyLearners(SingleChange):
    """This restriction is harmless."""

    def is_valid_change(self, current, target):
        return target.voters <= current.voters | current.learners and super().is_valid_change(current, target)


class ConfirmsWithAll(ReadIndex):
    def confirms_leader(self, acks):
        return acks >= set(self.servers)


class ConfirmsWithLearners(ReadIndex):
    def confirms_leader(self, acks):
        return 2 * len(acks) > len(self.servers)


def finding_of(scenario, mutant, given=None, **options):
    return sample(make_case(scenario, given or {}, mutant), given or {}, **options).finding


def fuzz(directory, **members):
    quick = settings(max_examples=10, stateful_step_count=2, database=None, derandomize=True)
    members = {"scenario": "raft-election", "traces": directory, "settings": quick, **members}
    test = type("Test", (Fuzz,), members)
    test().test_keeps_its_properties()
    return test.fuzzed


@pytest.mark.parametrize(
    ("scenario", "mutant", "servers", "seed", "name"),
    [
        ("raft-single-change", ChangesAtOnce, 4, 43, "leader-completeness"),
        ("raft-single-change", OverlapsAdditions, 5, 51, "leader-completeness"),
        ("raft-etcd-server", ConfirmsWithLearners, 4, 15, "linearizable"),  # a deposed leader keeps them
    ],
)
def test_a_membership_bug_is_found_in_a_larger_group(scenario, mutant, servers, seed, name):
    """Each seed is the first that finds its bug, among the stories of a check without parameters."""
    checks = story_checks(make_case(scenario, {}, mutant), {})
    sized = (each for each in checks if each.run.case.values["servers"] == servers)
    stories, failure = next((each, found) for each in sized if (found := each.sample(seed, recovers=False)))
    trace = stories.trace_of(failure)
    assert (name, trace.finding) == (trace.property, replay(trace).finding)


@pytest.mark.parametrize(
    ("scenario", "mutant", "goal"),
    [
        pytest.param("raft", NeedsLongerAndNewerLog, "a-leader-is-elected", marks=pytest.mark.quick),
        ("raft-snapshots", CommitsOnAll, "a-request-commits"),
        ("raft-reads", ConfirmsWithAll, "reads-are-answered"),
        ("raft-etcd-server", NeverPromotes, "a-change-completes"),
    ],
)
def test_a_stall_has_a_trace_that_replays(scenario, mutant, goal):
    trace = finding_of(scenario, mutant, max_failures=1).trace
    assert trace.property == goal
    assert replay(trace).finding == trace.finding


def test_a_saved_report_shows_its_stall_in_chinese(capsys, tmp_path):
    path = str(tmp_path / "report.json")
    command = f"check raft-election --no-deepen --mutant {__name__}:CommitsOnAll -o"
    run_in_process(capsys, *command.split(), path)
    text = run_in_process(capsys, "show", path, "--import", __name__, "--lang", "zh-TW").out
    assert "少數伺服器持續停機" in text
    assert "majority" not in text


def test_a_stall_is_gone_once_the_rule_is_fixed():
    trace = finding_of("raft", CommitsOnAll, max_failures=1).trace
    assert replay(evolve(trace, mutant=None)).finding is None


def test_a_stall_can_be_cited(capsys):
    with pytest.raises(CheckFailed, match=STALL) as failure:
        check("raft-election", mutant=CommitsOnAll, deepen=False)
    trace = failure.value.trace
    remember(trace.as_json())
    result = run_in_process(capsys, "cite", trace.id, "--import", __name__)
    assert result.code == 0
    assert f"{trace.id}.json" in result.out


@pytest.mark.parametrize(
    ("scenario", "mutant"),
    [("raft-single-change", AddsOnlyLearners), ("raft-etcd-server", None), ("raft-reads-lease", None)],
)
def test_correct_rules_raise_no_alarm(scenario, mutant):
    for stories in story_checks(make_case(scenario, {}, mutant), {}):
        assert stories.sample(0, recovers=True) is None


@pytest.mark.parametrize(
    ("given", "is_decisive"),
    [
        ({}, True),
        ({"servers": 5}, True),
        ({"terms": 9, "duplicates": 0}, True),
        ({"terms": 1}, True),
        ({"entries": 0}, False),
    ],
)
def test_a_violation_is_the_verdict_if_it_keeps_the_bounds(given, is_decisive):
    finding = finding_of("raft", CommitsOnTwo, given, effort=0.1, max_failures=1)
    assert finding.is_decisive == is_decisive
    assert not finding.trace.unbounded
    assert replay(finding.trace).finding == finding.trace.finding


def test_a_chosen_size_is_kept():
    assert finding_of("raft", CommitsOnTwo, {"servers": 3}, effort=0.1) is None


def test_a_users_build_function_keeps_its_size():
    own = evolve(RAFT, name="own", build=lambda values, protocol=None: RAFT.build(values, protocol))
    assert {3, 4, 5} <= {source.parameters.get("servers") for source in strategy_of(RAFT).sources({})}
    assert {None} == {source.parameters.get("servers") for source in strategy_of(own).sources({})}


def test_a_users_build_function_gets_stories_only_with_a_mutant():
    """Stories turn faults on, which the user's model may never have been meant to survive."""
    own = evolve(RAFT, name="own", build=lambda values, protocol=None: RAFT.build(values, protocol))
    assert [] == list(story_checks(make_case(own, {}), {}))
    assert 1 == len(list(story_checks(make_case(own, {}, AddsNothing), {})))


@pytest.mark.stages("states", "recoveries")
def test_the_report_keeps_samples_apart():
    report = check("raft-return")
    assert "\n  Random runs " in str(report)
    assert [group["servers"] for group in report.as_json()["sampled"]["groups"]] == [3, 4, 5]


@pytest.mark.stages("states", "recoveries")
@pytest.mark.parametrize(
    ("error", "code"), [(LimitReached(Stop.at_limit(StopReason.SECONDS, 1)), 20), (KeyboardInterrupt(), 130)]
)
def test_unfinished_samples_are_reported(capsys, monkeypatch, error, code):
    def stop(*_, **__):
        raise error

    monkeypatch.setattr(RecoveryCheck, "sample", stop)
    result = run_in_process(capsys, "check", "raft-return", "--time-limit", "10m", "--format", "json")
    report = json.loads(result.out)
    assert result.code == code
    assert report["stopped_by"]


@pytest.mark.stages("states", "faulty-runs")
@pytest.mark.parametrize(("stop", "code"), [(Stop.at_limit(StopReason.SECONDS, 1), 20), (CTRL_C, 130)])
def test_unfinished_walks_are_reported(run_json, monkeypatch, stop, code):
    walk_case = walk_runs.walk_case
    monkeypatch.setattr(walk_runs, "RUNS", 1)
    monkeypatch.setattr(
        walk_runs, "walk_case", lambda *given, **named: evolve(walk_case(*given, **named), stop=stop)
    )
    result = run_json("check raft-election --servers 2 --add-property phase_models:commits_what_it_has")
    assert (code, stop.text) == (result.code, result.json["stopped_by"])


def test_an_endless_recovery_is_shown_as_a_short_stall(monkeypatch):
    monkeypatch.setattr(script_runs, "ENDLESS_STEPS", 300)
    monkeypatch.setattr("seatrial.checker.fuzzing.recovery_check.MAX_ATTEMPTS", 0)
    finding = finding_of(
        "raft+snapshots", changes.ResendsForever, {"servers": 3, "crashes": 0}, max_failures=1
    )
    start, _ = finding.captions[-1]
    assert (FindingKind.STALL, script_runs.SHOWN_STEPS) == (finding.kind, len(finding.trace.actions) - start)


@pytest.mark.stages("states", "recoveries")
def test_an_early_stall_does_not_end_the_search_for_a_violation():
    with pytest.raises(CheckFailed, match=r"VIOLATED:\s+committed-on-majority"):
        check("raft-election", mutant=StallsAndCommitsOnTwo)


def test_the_runs_do_not_depend_on_hashes():
    script = """
from sampled_runs import story_checks
from seatrial.checker.case import make_case
stories = next(story_checks(make_case("raft-etcd-server", {}), {}))
for seed in range(4):
    stories.sample(seed, recovers=seed == 1)
    print(stories.run.steps, [action.kind for action in stories.run.actions])
"""
    command = [sys.executable, "-c", script]
    one, other = (
        subprocess.check_output(command, cwd=SUPPORT_DIR, env={**os.environ, "PYTHONHASHSEED": seed})
        for seed in "12"
    )
    assert one == other


def test_a_multiset_network_is_sampled():
    assert not finding_of("raft+no-op", CommitsOnAll, {"copies": 2}, max_failures=1).is_unsafe


def test_no_server_crashes_if_crashes_are_off():
    finding = finding_of("raft", CommitsOnAll, {"crashes": 0}, max_failures=1)
    assert "crash" not in {action.kind for action in finding.violation.actions}
    assert replay(finding.trace).finding


@pytest.mark.stages("states", "recoveries", "larger-bounds")
def test_a_stall_survives_deepening(capsys, monkeypatch):
    smallest = frontier.Frontier.smallest
    monkeypatch.setattr(
        frontier.Frontier, "smallest", lambda own: None if len(own.sizes) > 1 else smallest(own)
    )
    command = "check raft-election --servers 3 --terms 1 --in-flight 2 --deepen --format json --mutant"
    report = json.loads(run_in_process(capsys, *command.split(), f"{__name__}:CommitsOnAll").out)
    assert "violated" == report["verdict"]
    assert any(STALL in finding for finding in report["answer"]["findings"])


def few_entries(cluster):
    assert sum(server.term * len(server.log) for server in cluster.servers) < 14


@pytest.mark.stages("states", "faulty-runs")
def test_a_users_invariant_is_sampled_before_a_search_that_cannot_finish(monkeypatch):
    monkeypatch.setattr(main, "LARGE_STATES", 1_000)
    with pytest.raises(CheckFailed, match="a random run found this trace") as caught:
        check("raft", servers=5, properties=[few_entries])
    assert caught.value.report.trace.property == "few-entries"


@pytest.mark.stages("examples", "recoveries")
def test_fuzz_fails_for_a_stall(tmp_path):
    with pytest.raises(CheckFailed, match="a-request-commits"):
        fuzz(tmp_path, mutant=CommitsOnAll)
    assert replay(next(tmp_path.glob("*.json"))).trace.property == "a-request-commits"


@pytest.mark.stages("examples", "recoveries")
def test_fuzz_can_skip_the_recoveries(tmp_path):
    assert fuzz(tmp_path, mutant=CommitsOnAll, recovery_steps=0)["sampled"]["recoveries"] == 0


@pytest.mark.stages("examples", "recoveries")
@pytest.mark.parametrize(
    ("members", "failed"),
    [
        (
            {
                "mutant": ToleratesOneFailure,
                "recovery_steps": 2000,
                "parameters": {"crashes": 1},
                "weights": {"crash": 0},
            },
            "a-request-commits",
        ),
        ({"mutant": CommitsOnTwo}, "committed-on-majority"),
    ],
)
def test_fuzz_fails_with_a_trace(tmp_path, members, failed):
    with pytest.raises(CheckFailed) as caught:
        fuzz(tmp_path, **members)
    assert caught.value.trace.property == failed
    assert replay(caught.value.trace).finding


@pytest.mark.parametrize("is_default", [False, True])
def test_simulate_fails_for_a_stall(is_default):
    plan = Plan(runs=90, late=None, recovery_steps=2000)
    report = simulate("raft+no-op", {}, plan, mutant=f"{__name__}:CommitsOnAll", default_recovery=is_default)
    assert report.exit_code == 13
    assert STALL in report.as_json()["answer"]["findings"][0]


def test_macro_steps_tell_configurations_apart():
    logs = [(Entry(1, Configuration(frozenset(voters))),) for voters in ({"n1"}, {"n2"}, {"n1", "n2"})]
    assert len({CHANGE.description.projection(Server("n1", Durable(1, None, log))) for log in logs}) == 3


def test_more_effort_continues_the_same_runs():
    case = make_case("raft-election", {"servers": 3}, AddsNothing)
    whole = sample(case, {"servers": 3}, effort=0.1)
    parts = sample(case, {"servers": 3}, effort=0.05)
    assert whole.samples().as_json() == parts.continued(parts.sources, 0.1).samples().as_json()
    assert 0 < parts.samples().runs < whole.samples().runs
