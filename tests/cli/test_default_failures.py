"""With default settings, a bug that seatrial has seen fails however the user asks, and its twin passes."""

import json
import runpy
from functools import partial

import pytest
from console import ROOT, run_in_process
from hypothesis import settings
from hypothesis.stateful import invariant
from phase_models import NeverCatchesUp
from sampled_runs import sample

from seatrial import CheckFailed, Cluster, Fuzz, check
from seatrial.checker.case import make_case
from seatrial.checker.plan import main
from seatrial.checker.trace.library import find_trace
from seatrial.core.strategy import Generator
from seatrial.model.raft.quorum import VoteResult
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.variants.etcd import Etcd
from seatrial.registry.catalogue import scenarios

pytestmark = pytest.mark.slow

FAULTS = {"crashes", "losses", "duplicates", "cuts"}


class LongerLogWins(Raft):
    """It needs three terms."""

    def log_is_up_to_date(self, last_log_index, last_log_term, log):
        return last_log_index >= len(log)


class ElectsNobodyWithOneDown(Raft):
    def vote_result(self, granted, refused):
        return VoteResult.WON if len(granted) == len(self.servers) else VoteResult.PENDING


class ElectsOnlyWithAnEmptyLog(Raft):
    def log_is_up_to_date(self, last_log_index, last_log_term, log):
        return last_log_index == 0 == len(log)


class CommitsAlone(Raft):
    def commit_quorum(self):
        return 1


class Same(Raft):
    def vote_quorum(self):
        return len(self.servers) // 2 + 1


class SameEtcd(Etcd):
    def vote_is_free(self, voted_for, candidate):
        return super().vote_is_free(voted_for, candidate)


class UnsafeForThree(Raft):
    def vote_quorum(self):
        return 1 if len(self.servers) == 3 else len(self.servers) // 2 + 1


def commit_index_only_grows(before, after):
    return all(
        new.commit_index >= old.commit_index for old, new in zip(before.servers, after.servers, strict=True)
    )


def all_are_up(cluster):
    return all(server.is_up for server in cluster.servers)


def three_servers_and_two_terms(cluster):
    return len(cluster.servers) == 3 and all(server.term <= 2 for server in cluster.servers)


def fuzz(tmp_path, **members):
    """Run a `Fuzz` test whose examples are short, which leaves a bug to its recoveries and seeded runs."""
    few = settings(max_examples=20, stateful_step_count=2, database=None, derandomize=True, deadline=None)
    test = type("Test", (Fuzz,), {"traces": tmp_path, "settings": few, **members})
    test().test_keeps_its_properties()
    return test.fuzzed


def reference(value):
    return f"{value.__module__}:{value.__name__}"


BUGS = {NeverCatchesUp: 13, ElectsNobodyWithOneDown: 13, LongerLogWins: 12}


@pytest.fixture
def few_stories(monkeypatch):
    monkeypatch.setattr("seatrial.checker.fuzzing.script_runs.STEPS", 1_000)


def check_mutant(run_json, mutant, options):
    return run_json(f"check raft --no-deepen --mutant {reference(mutant)} {options}")


@pytest.mark.parametrize(
    ("mutant", "options"),
    [
        (ElectsNobodyWithOneDown, "--servers 3 --engine compiled --requests 0"),
        (ElectsNobodyWithOneDown, "--max-states 100"),
        (NeverCatchesUp, "--terms 1"),
        (LongerLogWins, "--terms 2 --entries 1 --property leader-completeness"),
        (ElectsNobodyWithOneDown, f"--terms 1 --crashes 0 --add-property {reference(all_are_up)}"),
    ],
)
def test_a_bug_decides_the_exit_code_however_the_user_asks(mutant, options, run_json):
    """It wins over VACUOUS and INCOMPLETE. No option depends on the kind of bug, so each is tried once."""
    result = check_mutant(run_json, mutant, options)
    assert (BUGS[mutant], "violated") == (result.code, result.json["verdict"])
    assert result.json["trace"]


@pytest.mark.usefixtures("few_stories")
@pytest.mark.parametrize(("options", "code"), [("", 0), ("--max-states 100", 20), ("--terms 1", 14)])
def test_correct_rules_keep_the_exit_code_of_their_search(options, code, run_json):
    result = check_mutant(run_json, Same, options)
    assert (code, None) == (result.code, result.json["trace"])
    assert result.json["sampled"]


@pytest.mark.quick
def test_a_stall_raises_in_python_and_its_trace_replays(tmp_path, capsys):
    with pytest.raises(
        CheckFailed, match=r"(?s)VIOLATED: followers-catch-up.*stop making progress"
    ) as failure:
        check("raft-election", mutant=NeverCatchesUp, deepen=False)
    report = failure.value.report
    assert (13, "violated") == (report.exit_code, report.verdict)
    report.trace.save(tmp_path / "stall.json")
    replayed = run_in_process(capsys, "replay", tmp_path / "stall.json", "--import", "phase_models")
    assert "reproduced" in replayed.out


@pytest.mark.stages("examples", "recoveries")
@pytest.mark.parametrize(
    ("mutant", "failed"),
    [(ElectsNobodyWithOneDown, "a-leader-is-elected"), (CommitsAlone, "committed-on-majority")],
)
def test_a_bug_beyond_its_bounds_fails_a_fuzz_test(mutant, failed, tmp_path):
    with pytest.raises(CheckFailed, match=failed):
        fuzz(tmp_path, scenario="raft", mutant=mutant, parameters={"servers": 3, "entries": 0})


@pytest.mark.stages("examples", "recoveries")
def test_correct_rules_pass_a_fuzz_test(tmp_path):
    fuzzed = fuzz(tmp_path, scenario="raft", mutant=Same, parameters={"servers": 3, "terms": 2})
    assert fuzzed["sampled"]["recoveries"]


def test_a_stall_fails_a_simulation_with_the_default_recovery(capsys):
    result = run_in_process(capsys, "simulate", "raft+pre-vote", "--mutant", reference(NeverCatchesUp))
    assert 13 == result.code


@pytest.mark.stages("states", "examples", "recoveries")
def test_a_goal_in_never_declares_a_stall_intended(tmp_path, monkeypatch):
    monkeypatch.setattr("seatrial.checker.fuzzing.script_runs.STEPS", 4_000)
    never = ["a-leader-is-elected"]
    check_election = partial(check, "raft-election", servers=3, deepen=False, never=never)
    assert "holds" == check_election(mutant=ElectsNobodyWithOneDown).verdict
    members = {"mutant": ElectsNobodyWithOneDown, "parameters": {"servers": 3}, "never": never}
    assert fuzz(tmp_path, scenario="raft", **members)["sampled"]["recoveries"]
    with pytest.raises(CheckFailed, match="followers-catch-up"):
        check_election(mutant=NeverCatchesUp)


def test_a_violation_beyond_the_users_bounds_names_those_that_it_needs():
    with pytest.raises(CheckFailed, match="needs other bounds than yours: entries 1"):
        check("raft", mutant=CommitsAlone, entries=0, deepen=False)


@pytest.mark.stages("states", "smaller-groups")
def test_a_violation_in_a_smaller_group_fails(monkeypatch, capsys):
    monkeypatch.setattr(main, "LARGE_REDUCED_STATES", 1)
    arguments = ["--servers", "5", "--terms", "1", "--entries", "0", "--mutant", reference(UnsafeForThree)]
    result = run_in_process(capsys, "check", "raft-election", *arguments, "--time-limit", "20")
    assert 12 == result.code
    assert "other bounds than yours: servers 3" in result.out


@pytest.mark.quick
def test_a_limit_that_ends_a_further_search_is_incomplete(capsys):
    result = run_in_process(capsys, "check", "raft-election", "--max-states", "5000", "--format", "json")
    assert (20, "the limit of 5,000 states") == (result.code, json.loads(result.out)["cut_short_by"])


# The user's properties meet faults


@pytest.mark.quick
def test_a_check_crashes_a_server_for_the_users_property():
    with pytest.raises(CheckFailed, match="commit-index-only-grows") as failure:
        check("raft-election", properties=[commit_index_only_grows], entries=1)
    assert "crash" in [action["kind"] for action in failure.value.trace.actions]


@pytest.mark.parametrize("is_story", [False, True])
def test_a_single_search_is_followed_by_a_crash(is_story):
    options = {"start_from": elected()} if is_story else {"deepen": False}
    with pytest.raises(CheckFailed, match="all-are-up"):
        check("raft", properties=[all_are_up], **options)


def test_a_story_is_followed_by_no_crash_if_crashes_are_off():
    assert "holds" == check("raft", properties=[all_are_up], crashes=0, start_from=elected()).verdict


@pytest.mark.stages("states", "faulty-runs", "examples", "wide-examples")
def test_a_property_may_rely_on_the_size_and_on_the_users_bounds(tmp_path):
    properties = [all_are_up, three_servers_and_two_terms]
    report = check("raft", properties=properties, crashes=0, terms=2, deepen=False)
    assert FAULTS - {"crashes"} == report.samples.faulty.group.keys()
    fuzzed = fuzz(tmp_path, scenario="raft", properties=properties, parameters={"crashes": 0, "terms": 2})
    assert ["crashes"] == fuzzed["faults off"]


@pytest.mark.parametrize(
    "name",
    [item.name for item in scenarios() if item.name.startswith("raft") and FAULTS & item.complete({}).keys()],
)
def test_every_scenario_of_raft_meets_its_faults_without_a_false_alarm(name):
    case = make_case(name, {}, None, None)
    samples = sample(case, {}, Generator.FAULTY_WALKS, effort=1 / 40).samples()
    assert samples.finding is None
    assert FAULTS & case.values.keys() == samples.faulty.group.keys()
    if "crashes" in case.values and not case.values.get("down"):
        case = make_case(name, {}, None, None, properties=[all_are_up])
        assert (
            "all-are-up" == sample(case, {}, Generator.FAULTY_WALKS, effort=1 / 3).samples().finding.property
        )


def elected():
    cluster = Cluster("raft")
    cluster.elect("n1")
    return cluster


@pytest.mark.parametrize(
    "members",
    [{}, {"scenario": "raft+pre-vote"}, {"scenario": "raft-progress"}, {"start_from": staticmethod(elected)}],
    ids=["plain", "combined", "liveness", "story"],
)
@pytest.mark.stages("examples", "faulty-runs")
def test_an_invariant_of_a_fuzz_test_meets_a_crash(members, tmp_path):
    @invariant()
    def nobody_is_down(self):
        assert all_are_up(self.cluster)

    with pytest.raises(CheckFailed, match="nobody-is-down"):
        fuzz(tmp_path, **{"scenario": "raft", "nobody_is_down": nobody_is_down, **members})


@pytest.mark.stages("examples", "wide-examples", "faulty-runs")
def test_a_fault_with_the_weight_0_stays_off(tmp_path):
    members = {"properties": [all_are_up], "weights": {"crash": 0}, "never": ["restart"]}
    assert "crash (weight 0)" in fuzz(tmp_path, scenario="raft-faults", **members)["faults off"]


@pytest.mark.stages("random-runs", "wide-runs")
def test_a_simulation_crashes_a_server_unless_crashes_are_off(capsys):
    arguments = ["simulate", "raft", "--runs", "40", "--add-property", reference(all_are_up)]
    assert 12 == run_in_process(capsys, *arguments).code
    assert 20 == run_in_process(capsys, *arguments, "--crashes", "0").code


# The stall that etcd really has

STORY = runpy.run_path(str(ROOT / "examples" / "etcd_elects_nobody.py"))["story"]


def test_the_story_in_which_etcd_elects_nobody_is_a_built_in_trace():
    assert STORY().trace.id == find_trace("etcd-elects-nobody")["id"]


@pytest.mark.stages("examples")
def test_no_mutant_is_blamed_for_that_state_but_a_real_stall_after_it_fails(tmp_path):
    members = {"scenario": "raft+etcd+single-change+learners", "start_from": staticmethod(STORY)}
    assert fuzz(tmp_path, mutant=SameEtcd, **members)["recoveries"]
    with pytest.raises(CheckFailed, match="a-leader-is-elected"):
        fuzz(tmp_path, mutant=ElectsOnlyWithAnEmptyLog, **members)
