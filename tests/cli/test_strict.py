"""A finding outside the question comes first and warns. A strict check fails for it, or for a limit."""

import json
import warnings

import pytest
from console import run_in_process
from hypothesis import settings
from phase_models import NeverCatchesUp
from raft_mutants import LosesVote

from seatrial import CheckFailed, Fuzz, ModelWarning, Process, System, WrongUsage, check, may, scenario
from seatrial.checker._phases import deepened, modes
from seatrial.checker._phases.work import work_of
from seatrial.examples.lease_lock import lease_lock
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Role
from seatrial.model.raft.variants.pre_vote import PreVote
from seatrial.render.text._check_answer import answer_of
from seatrial.support import clock


class LongerLogWins(Raft):
    """It needs three terms."""

    def log_is_up_to_date(self, last_log_index, last_log_term, log):
        return last_log_index >= len(log)


class Same(Raft):
    def vote_quorum(self):
        return len(self.servers) // 2 + 1


class ShorterLease(PreVote):
    """It is safe, and the rule is called only with pre-votes."""

    def in_lease(self, role, leader):
        return role is Role.LEADER


def both_replicas_run(cluster):
    return len(cluster.running) >= 2


STALL = ["raft", "--mutant", "phase_models:NeverCatchesUp", "--no-deepen"]
BEYOND_BOUNDS = ["raft", "--mutant", f"{__name__}:LongerLogWins", "--terms", "2", "--no-deepen"]
LAPSE = [
    "kubernetes-stacked",
    "--events",
    "1",
    "--cuts",
    "0",
    "--add-property",
    f"{__name__}:both_replicas_run",
]

FINDINGS = {
    "stall": (STALL, 13, "This mutant can stop making progress"),
    "violation": (BEYOND_BOUNDS, 12, "With other bounds, this mutant violates"),
    "lapse": (LAPSE, 12, "both-replicas-run does not hold after"),
}


@pytest.mark.parametrize("kind", FINDINGS)
def test_a_finding_comes_first_and_fails_only_a_strict_check(kind, capsys):
    arguments, code, sentence = FINDINGS[kind]
    lenient = run_in_process(capsys, "check", *arguments)
    text = " ".join(lenient.out.split())
    assert 0 == lenient.code
    assert f"HOLDS. {sentence}" in text
    assert "--strict" in text
    assert not any(advice in text for advice in ("survived", "try raising", "seatrial zoo", "--deepen"))
    strict = run_in_process(capsys, "check", *arguments, "--strict", "--format", "json")
    report = json.loads(strict.out)
    assert (code, "violated") == (strict.code, report["verdict"])
    assert kind == report["answer"]["caveats"][0]["kind"]
    assert report["answer"]["findings"][0].startswith(sentence)


def test_a_stall_is_a_warning_that_can_be_an_error():
    with pytest.warns(ModelWarning, match=r"(?s)stop making progress.*strict=True"):
        check("raft", mutant=NeverCatchesUp, deepen=False)
    with warnings.catch_warnings():
        warnings.simplefilter("error")
        with pytest.raises(ModelWarning, match="stop making progress"):
            check("raft", mutant=NeverCatchesUp, deepen=False)


def test_a_lapse_fails_only_a_strict_check():
    with pytest.warns(ModelWarning, match=r"(?s)does not hold after.*strict=True"):
        check("kubernetes-stacked", events=1, cuts=0, properties=[both_replicas_run])
    with pytest.raises(CheckFailed, match="VIOLATED") as failure:
        check("kubernetes-stacked", events=1, cuts=0, properties=[both_replicas_run], strict=True)
    assert 12 == failure.value.report.exit_code


def fuzz(tmp_path, **members):
    few = settings(max_examples=20, database=None, derandomize=True, deadline=None)
    type("Test", (Fuzz,), {"traces": tmp_path, "settings": few, **members})().test_keeps_its_properties()


def test_fuzz_warns_of_a_stall_and_fails_if_strict(tmp_path):
    with warnings.catch_warnings():
        warnings.simplefilter("error", ModelWarning)
        with pytest.raises(ModelWarning, match=r"(?s)stop making progress.*strict=True"):
            fuzz(tmp_path, scenario="raft", mutant=NeverCatchesUp)
    with pytest.raises(CheckFailed, match="followers-catch-up"):
        fuzz(tmp_path, scenario="raft", mutant=NeverCatchesUp, strict=True)


class Lamp(Process):
    is_on = False

    @may
    def flip(self):
        self.is_on = not self.is_on


@scenario
def lamp(crashes=1):
    """It forgets to pass its parameter on."""
    return System(lamp=Lamp())


@scenario
def own_switch(strict=0):
    return System(lamp=Lamp(is_on=bool(strict)))


@lamp.always
@own_switch.always
def is_boolean(lamp):
    return isinstance(lamp.is_on, bool)


def test_an_ignored_declaration_fails_a_strict_check(tmp_path):
    with pytest.warns(ModelWarning, match=r"(?s)crashes.*strict=True"):
        report = check(lamp)
    assert ("holds", "yellow") == (report.verdict, answer_of(report).colour)
    with pytest.warns(ModelWarning), pytest.raises(CheckFailed, match=r"(?s)INCOMPLETE.*crashes") as failure:
        check(lamp, strict=True)
    assert 20 == failure.value.report.exit_code
    with pytest.warns(ModelWarning), pytest.raises(CheckFailed, match=r"(?s)strict.*crashes"):
        fuzz(tmp_path, scenario=lamp, strict=True)


def test_the_warning_of_an_ignored_declaration_is_one_plain_line(capsys):
    result = run_in_process(capsys, "check", f"{__name__}:lamp")
    assert "). To fail for this, pass --strict" in result.err


def test_a_parameter_named_strict_keeps_its_meaning(capsys):
    assert {"strict": 1} == check(own_switch, strict=True).case.parameters
    result = run_in_process(capsys, "check", f"{__name__}:own_switch", "--strict", "1", "--format", "json")
    assert {"strict": 1} == json.loads(result.out)["parameters"]


def test_a_search_that_a_limit_has_ended_fails_a_strict_check(capsys):
    arguments = ["check", "raft-election", "--max-states", "5000"]
    assert 0 == run_in_process(capsys, *arguments).code
    strict = run_in_process(capsys, *arguments, "--strict")
    assert 20 == strict.code
    assert "UNFINISHED" in strict.out
    assert "To fail for this" not in strict.out + strict.err


def test_a_clean_check_passes_strictly():
    assert "holds" == check(lease_lock, strict=True).verdict


def test_never_does_not_switch_off_an_invariant(capsys):
    arguments = ["check", "raft-election", "--never", "one-vote-per-term", "--no-deepen"]
    with pytest.warns(ModelWarning, match="--property"):
        check("raft-election", never=["election-safety"], deepen=False)
    with pytest.warns(ModelWarning), pytest.raises(WrongUsage, match="--property"):
        check("raft-election", never=["election-safety"], deepen=False, strict=True)
    refused = run_in_process(capsys, *arguments, "--mutant", "vote-twice")
    assert 2 == refused.code
    assert "--property" in refused.err


def test_never_leaves_an_expected_violation_alone():
    name = "one-vote-per-term"
    with pytest.warns(ModelWarning, match="--property"):
        report = check("raft-election", mutant="vote-twice", violates=name, never=[name])
    assert name == report.trace.property


def test_a_bound_that_rules_a_bug_out_is_kept():
    report = check(
        "raft", mutant=LosesVote, crashes=0, terms=1, never=["leader-replaced", "entry-overwritten"]
    )
    assert {0} == {search.parameters["crashes"] for search in report.other_searches}
    assert {1} == {search.parameters["terms"] for search in report.other_searches}


def test_default_deepening_does_not_read_the_clock(monkeypatch):
    monkeypatch.setattr(deepened, "BUDGET", 9_000_000)
    idle = check("raft-election", mutant=Same, entries=0).deepened
    assert idle.random_runs
    assert {0} == {bounds["entries"] for bounds in idle.clean}
    real = clock.monotonic
    monkeypatch.setattr(clock, "monotonic", lambda: real() * 10)
    monkeypatch.setattr("seatrial.testing.assertion.TOTAL_SECONDS", None)
    assert idle == check("raft-election", mutant=Same, entries=0).deepened


def test_the_calls_of_a_rule_count_in_every_scenario():
    text = " ".join(str(check("raft", mutant=ShorterLease, deepen=False)).split())
    assert "differed from the correct rule" in text


def test_a_limit_shows_the_answer_of_a_plain_cluster_check(capsys):
    result = run_in_process(capsys, "check", "kubernetes-stacked", "--max-states", "100")
    assert 20 == result.code
    assert "The cluster survives the loss of any one host." in result.out


def test_the_loss_of_the_only_zone_is_a_caveat():
    report = check("kubernetes-stacked")
    assert any("only zone" in caveat["text"] for caveat in report.as_json()["answer"]["caveats"])
    assert 1 == str(report).count("only zone")


def no_bare_pods(cluster):
    """Only a recovery creates one, to see whether a new pod runs."""
    return not any(pod.is_bare for pod in cluster.pods)


@pytest.fixture
def few_runs(monkeypatch):
    monkeypatch.setattr(modes, "RUNS", 5)
    monkeypatch.setattr("seatrial.checker.fuzzing._escalation.escalate", lambda *_: None)


def test_a_violation_in_a_recovery_beyond_the_bounds_fails_a_strict_check(few_runs):
    with pytest.raises(CheckFailed, match="A recovery beyond the bounds violates no-bare-pods") as failure:
        check("kubernetes-stacked", properties=[no_bare_pods], never=["replicas-restored"], strict=True)
    assert 12 == failure.value.report.exit_code


def test_the_work_of_a_check_does_not_depend_on_its_processes(monkeypatch):
    """A child process keeps the values that it has built to itself."""
    report = check("raft-election", servers=5, terms=1, never=["leader-replaced"])
    assert report.result.method
    before = work_of(report)
    monkeypatch.setattr(type(report.case.system), "interned", ())
    assert before == work_of(report)


def always_true(cluster):
    return True


def test_a_limit_on_the_interleavings_of_a_cluster_fails_a_strict_check(capsys, few_runs):
    arguments = ["check", "kubernetes-stacked", "--add-property", f"{__name__}:always_true"]
    result = run_in_process(capsys, *arguments, "--toleration", "60", "--max-states", "500", "--strict")
    assert 20 == result.code
    assert "the interleavings that a limit has left out" in result.out
