"""Report statistics for a mutated rule, and hints on how to kill a surviving mutant."""

import shlex
import sys
from collections.abc import Callable
from pathlib import Path
from types import ModuleType
from typing import Any

import pytest
from console import SUPPORT_DIR as SUPPORT
from console import CliResult
from searches import scope_lines

from seatrial.checker.case import make_case
from seatrial.checker.check import search_case
from seatrial.checker.monitoring.deviation import RuleCalls
from seatrial.checker.reproduction import command_line
from seatrial.checker.search.engines import Engine
from seatrial.checker.search.verdict import Limits
from seatrial.model.kubernetes.rules import Kubernetes
from seatrial.registry.catalogue import find_scenario
from seatrial.registry.local import LocalName

Run = Callable[..., CliResult]
WriteMutant = Callable[..., str]


# A check's recoveries would find these bugs, and it would then give no advice. `simulate` needs random-runs.
pytestmark = [
    pytest.mark.slow,
    pytest.mark.stages("states", "extra-searches", "larger-bounds", "events", "random-runs"),
]


def output_of(result: CliResult) -> str:
    """Return a command's stdout with whitespace collapsed."""
    return " ".join(result.out.split())


def test_rule_that_never_deviated(run: Run, write_mutant: WriteMutant) -> None:
    """Tight bounds can hide the bug, so the report suggests which to raise."""
    name = write_mutant("def vote_is_free(self, voted_for, candidate): return True")
    arguments = ("check", "raft", "--mutant", name, "--requests", 0, "--no-deepen")
    result = run(*arguments)
    assert result.code == 0
    assert (
        "the mutated rule vote_is_free was called with 3 different sets of arguments, and always agreed "
        "with the correct rule try raising a parameter (limited the search: --terms, --in-flight; set to 0: "
        "--requests, --crashes, --losses, --duplicates, --cuts; sizes: --servers, --batch) "
        "seatrial zoo vote-twice finds a mutant of the same rule with "
    ) in output_of(result)
    expected = {"name": "vote_is_free", "asked": 3, "otherwise": 0, "first": None}
    assert expected == run(*arguments, "--format", "json").json["mutant_rule"]
    assert run(*arguments, "--in-flight", 3).code == 12, "a larger bound does kill the mutant"


def test_deepening_is_advised_if_it_is_off(run, write_mutant):
    name = write_mutant("def vote_is_free(self, voted_for, candidate): return True")
    arguments = ("check", "raft", "--mutant", name, "--requests", 0, "--no-deepen")
    assert "until a violation appears, add --deepen" in output_of(run(*arguments))
    assert run(*arguments, "--deepen").code == 12


def test_a_parameter_does_not_turn_the_default_deepening_off(run, write_mutant):
    name = write_mutant("def vote_is_free(self, voted_for, candidate): return voted_for in (None, candidate)")
    arguments = ("check", "raft-election", "--mutant", name, "--max-states", 30_000)
    assert "add --deepen" not in output_of(run(*arguments))
    deepened = run(*arguments, "--terms", 1, "--format", "json").json["deepened"]
    assert {1} == {bounds["terms"] for bounds in deepened["clean"]}


@pytest.mark.parametrize("options", [(), ("--deepen",), ("--terms", 1)])
@pytest.mark.parametrize("limit", [("--max-states", 100), ("--max-depth", 3)])
def test_deepening_is_not_advised_after_an_unfinished_search(run, write_mutant, limit, options):
    name = write_mutant("def vote_is_free(self, voted_for, candidate): return voted_for in (None, candidate)")
    result = run("check", "raft-election", "--mutant", name, *limit, *options)
    assert "the unvisited states may expose the bug" in output_of(result)
    assert "add --deepen" not in output_of(result)


@pytest.mark.parametrize(
    "options",
    [
        ("raft-election", "--deepen", "--max-states", 30_000),
        # The option would replace the term-by-term search with one that may not finish.
        ("raft", "--servers", 5, "--entries", 0, "--terms", 1, "--max-states", 30_000),
    ],
)
def test_deepening_is_not_advised_if_it_was_given_or_may_not_finish(run, write_mutant, options):
    name = write_mutant("def vote_is_free(self, voted_for, candidate): return voted_for in (None, candidate)")
    output = output_of(run("check", *options, "--mutant", name))
    assert "The mutant survived" in output or "searches finished" in output
    assert "add --deepen" not in output


@pytest.mark.parametrize(
    "command",
    [
        "check kubernetes-stacked --max-states 30 --no-deepen",
        "check kubernetes --max-states 30",
        "simulate kubernetes-stacked --runs 1 --steps 5 --recovery-steps 0",
    ],
)
def test_the_command_that_checks_availability_keeps_the_mutant(run, write_mutant, command):
    """Only with the mutant does a new pod fail to run before any event."""
    name = write_mutant("def can_admit_pod(self, sandboxes, capacity): return False", base="Kubernetes")
    answer = run(*command.split(), "--mutant", name, "--format", "json").json["answer"]
    [suggested] = [item["command"] for item in answer["suggestions"] if "--events" in item.get("command", "")]
    _, *arguments = shlex.split(suggested)
    tiny = ("--control-planes", 1, "--worker-nodes", 1, "--replicas", 0, "--cuts", 0)
    report = run(*arguments, *tiny, "--format", "json").json
    assert ("new-pod-runs", []) == (report["trace"]["property"], report["survival"]["outage"])


def test_a_scripts_mutant_is_suggested_by_the_name_of_its_file(monkeypatch, tmp_path):
    script = ModuleType("__main__")
    script.__file__ = str(tmp_path / "script.py")
    script.Refuses = type("Refuses", (Kubernetes,), {})
    monkeypatch.setitem(sys.modules, "__main__", script)
    monkeypatch.chdir(tmp_path)
    *_, command = scope_lines(find_scenario("kubernetes-stacked"), {}, "__main__:Refuses")
    assert "seatrial check kubernetes-stacked --events 1 --mutant script.py:Refuses" == command
    simulation = command_line("simulate", "raft", "__main__:Refuses")
    assert "seatrial simulate raft --mutant script.py:Refuses" == simulation


def test_no_command_is_suggested_for_a_mutant_that_cannot_be_imported():
    mutant = LocalName.of(type("Refuses", (Kubernetes,), {}), "Refuses")
    *_, advice = scope_lines(find_scenario("kubernetes-external"), {"control-planes": 2}, mutant)
    settings = "seatrial check kubernetes-external --control-planes 2 --events 1"
    assert advice.endswith(f"(call check() with the same mutant, and the settings of {settings})")


def test_a_built_in_mutant_is_not_passed_to_a_scenario_that_refuses_it(run):
    result = run("check", "kubernetes-proxy", "--mutant", "proxy-flushes", "--max-states", 1)
    assert "seatrial check kubernetes-topology" in output_of(result)
    assert "--mutant" not in output_of(result)


def test_no_deepen_is_not_advised_with_events(run, write_mutant):
    """The option skips no search there."""
    name = write_mutant("def can_admit_pod(self, sandboxes, capacity): return True", base="Kubernetes")
    output = output_of(run("check", "kubernetes-stacked", "--mutant", name, "--events", 1, "--max-states", 2))
    assert "UNFINISHED search" in output
    assert "--no-deepen" not in output


def test_a_resumed_search_is_told_to_raise_its_limit(run, tmp_path):
    arguments = ("check", "raft", "--no-deepen")
    stopped = run(*arguments, "--max-states", 100, "--checkpoint", tmp_path / "saved")
    assert "raise any limit that stopped the search" in stopped.err
    assert 0 == run(*arguments, "--max-states", 10**6, "--resume", tmp_path / "saved").code


def test_rule_that_was_never_called(run: Run, write_mutant: WriteMutant) -> None:
    name = write_mutant("def persisted_state(self, durable): return Durable()")
    result = run("check", "raft", "--mutant", name, "--requests", 0, "--terms", 1, "--crashes", 0)
    message = (
        "the mutated rule persisted_state was never called in the visited states, "
        "so the mutation had no effect"
    )
    assert message in output_of(result)


def test_deviation_without_a_violation(run: Run, write_mutant: WriteMutant) -> None:
    """The report shows the first deviation."""
    name = write_mutant("def role_after_term_update(self, role): return role")
    arguments = ("check", "raft", "--mutant", name, "--property", "one-vote-per-term", "--requests", 0)
    arguments += ("--no-deepen",)
    result = run(*arguments)
    assert result.code == 0
    assert (
        "with 2 different sets of arguments, and differed from the correct rule 1 time, "
        "but no checked property is violated "
        "first difference: the mutated rule role_after_term_update (role leader) "
        "returned leader; the correct rule returns follower try raising"
    ) in output_of(result)
    expected: dict[str, Any] = {
        "name": "role_after_term_update",
        "asked": 2,
        "otherwise": 1,
        "first": {"arguments": {"role": "leader"}, "wrong": "leader", "right": "follower"},
    }
    assert expected == run(*arguments, "--format", "json").json["mutant_rule"]


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        (
            "kubernetes-one-scheduler --mutant forget-assumed --pods 1",
            "sizes: --schedulers, --nodes, --pods seatrial zoo forget-assumed finds it with pods 3",
        ),
        ("kubernetes-one-scheduler --mutant forget-assumed --pods 1 --nodes 3", "--schedulers, --pods sea"),
        (
            "raft --mutant duplicate-votes-counted --servers 3",
            "--servers, --batch) seatrial zoo duplicate-votes-counted finds it with servers 4",
        ),
        (
            "kubernetes-topology --mutant first-endpoint-only --property at-most-one --dead cp1,db1,db2,db3",
            "sizes: --control-planes, --members seatrial zoo first-endpoint-only finds it with dead",
        ),
        (
            "kubernetes-topology --mutant first-endpoint-only --property at-most-one --dead cp1,db1,db2",
            "sizes: --control-planes, --members, --dead seatrial",
        ),
        (
            "kubernetes-partition --mutant read-without-quorum --cuts 0 --members 1 --request-timeouts 0",
            "(set to 0: --host-failures, --cuts, --request-timeouts; sizes: --members)",
        ),
    ],
    ids=["size", "largest size", "bounds", "all in a set", "not all in a set", "hyphenated names"],
)
def test_suggested_parameters(run: Run, arguments: str, message: str) -> None:
    """Suggest bounds that were reached or are 0, and sizes that can grow, but never switches."""
    result = run("check", *arguments.split())
    assert result.code == 14, "some witnesses are beyond these bounds"
    assert message in output_of(result)


def test_stopped_search_suggests_no_bounds(run: Run) -> None:
    """The unexplored states may still expose the mutant."""
    result = run("check", "raft", "--mutant", "match-index-regress", "--max-states", 200)
    assert result.code == 20
    assert "with the correct rule the unvisited states may expose the bug Some states" in output_of(result)
    assert "Next allow a longer" in output_of(result)


def test_violation_not_caused_by_the_rule(run: Run, write_mutant: WriteMutant) -> None:
    """No output format blames the rule if it never deviated."""
    name = write_mutant("def vote_is_free(self, voted_for, candidate): return voted_for in {None, candidate}")
    arguments = ("check", "raft-split-votes", "--mutant", name)
    result = run(*arguments)
    assert result.code == 13, "as without the mutant"
    assert "always agreed with the correct rule, so it did not cause the trace below" in output_of(result)
    result = run(*arguments, "--format", "markdown")
    assert (f"the mutant {name} " in result.err, 1) == (True, result.err.count("\n"))
    assert run(*arguments, "--format", "json").json["mutant_rule"]["otherwise"] == 0


def test_violation_caused_by_the_rule(run: Run) -> None:
    """The trace shows where the rule deviated, and the call statistics are omitted."""
    result = run("check", "raft", "--mutant", "vote-twice")
    assert result.code == 12
    assert "the mutated rule vote_is_free (voted_for n" in output_of(result)
    assert "of arguments" not in result.out
    assert run("check", "raft", "--mutant", "vote-twice", "--format", "markdown").err == ""


def test_deadlock_kills_the_mutant(run: Run, monkeypatch: pytest.MonkeyPatch) -> None:
    """The report has call statistics, but suggests no bounds."""
    monkeypatch.syspath_prepend(str(SUPPORT))
    result = run("check", "dining:scenario", "--mutant", "dining:LeftFirst", "--deadlock")
    assert result.code == 11
    assert "called with 2 different sets of arguments, and differed from the correct rule" in output_of(
        result
    )
    assert "no checked property" not in output_of(result)
    assert "try raising" not in output_of(result)


def test_undetermined_liveness_counts_as_survival(run: Run) -> None:
    arguments = ("check", "kubernetes-addresses", "--mutant", "reuse-address-early", "--revisions", 4)
    result = run(*arguments)
    assert result.code == 20
    assert (
        "free_addresses was never called in the visited states, so it did not cause the trace below "
        "try raising a parameter (limited the search: --revisions; sizes: --requests) "
        "seatrial zoo reuse-address-early finds it with revisions 12"
    ) in output_of(result)
    report = run(*arguments, "--format", "json").json
    assert (report["verdict"], report["mutant_rule"]["asked"]) == ("undetermined", 0)


@pytest.mark.stages("states")
def test_no_statistics_without_a_mutant(run: Run) -> None:
    result = run("check", "raft-election", "--format", "json")
    assert result.json["mutant_rule"] is None
    assert "mutated rule" not in run("check", "raft-election").out


def call_statistics(name: str, engine: Engine) -> RuleCalls:
    """Return the mutated rule's call statistics for a search of a small Raft cluster."""
    parameters = {"servers": 2, "terms": 2, "in-flight": 2, "crashes": 1, "requests": 1}
    case = make_case("raft", parameters, name, "term-never-goes-back")
    with case.checking_determinism():
        result = search_case(case, Limits(), engine)
    statistics = case.rule_calls()
    assert result.violation is None
    assert statistics is not None
    return statistics


@pytest.mark.parametrize("mutant", ["match-index-regress", "vote-not-persisted"])
def test_statistics_agree_between_engines(mutant: str) -> None:
    first, *others = (
        call_statistics(mutant, engine) for engine in (Engine(), Engine(workers=2), Engine("reference"))
    )
    assert 0 < first.deviations < first.calls
    assert [(first.calls, first.deviations)] * 2 == [(other.calls, other.deviations) for other in others]


def test_monitoring_does_not_change_the_state_space() -> None:
    case = make_case("raft", {}, "match-index-regress")
    mutation_test = next(entry for entry in case.scenario.mutation_tests if entry.mutant.name == case.mutant)
    unmonitored = case.scenario.build(case.parameters, mutation_test.mutant.protocol)
    monitored, plain = (Engine().search(system, case.checked) for system in (case.system, unmonitored))
    assert (monitored.states, monitored.transitions) == (plain.states, plain.transitions)
    assert monitored.violation == plain.violation


def test_other_scenarios_of_the_rule(run: Run, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """A scenario that cannot expose a mutant names one that can."""
    (tmp_path / "admission_bug.py").write_text(
        "from seatrial.model.kubernetes.rules import Kubernetes\n"
        "class OffByOne(Kubernetes):\n"
        "    def can_admit_pod(self, sandboxes, capacity): return len(sandboxes) <= capacity\n"
    )
    monkeypatch.syspath_prepend(str(tmp_path))
    mutant = ("--mutant", "admission_bug:OffByOne")
    result = run("check", "kubernetes-one-scheduler", *mutant)
    assert result.code == 0
    assert "built-in mutants of this rule are caught in: kubernetes-two-schedulers" in output_of(result)
    assert run("check", "kubernetes-two-schedulers", *mutant).code == 12
