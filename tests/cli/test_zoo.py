"""`seatrial zoo`: mutation testing by search and by simulation.

A mutant's control is the same search on the correct protocol.
"""

import json
from collections.abc import Callable, Mapping
from functools import partial
from pathlib import Path
from typing import Any

import dining
import pytest
from attrs import evolve
from console import CliResult, assert_usage_error
from narratives import TRACES

from seatrial.checker.fuzzing.plan import Plan
from seatrial.checker.monitoring.source import correct_and_mutated, side_by_side
from seatrial.checker.mutation import zoo
from seatrial.checker.mutation.zoo import (
    Controls,
    ZooEntry,
    exit_code,
    find_entry,
    run_mutation_test,
    simulate_mutant,
    zoo_entries,
)
from seatrial.checker.search.verdict import Limits
from seatrial.checker.trace.file import load
from seatrial.checker.trace.replay import replay
from seatrial.core.rule import mutant_of
from seatrial.core.scenario import MutationTest, Scenario
from seatrial.core.system import System
from seatrial.registry.catalogue import scenarios
from seatrial.render.text import zoo as rendered

pytestmark = pytest.mark.slow

Run = Callable[..., CliResult]


def dining_with_mutant(
    protocol: type, killed_by: str = "no-fork-is-snatched", name: str = "wrong"
) -> Scenario:
    """Return the dining philosophers scenario with a single mutant."""
    return evolve(
        dining.scenario,
        mutation_tests=(MutationTest(mutant_of(protocol, name=name), killed_by, {"seats": 2}),),
    )


@pytest.fixture
def register(monkeypatch: pytest.MonkeyPatch) -> Callable[[Scenario], str]:
    """Return a function that makes a scenario available as `dining:zoo`."""

    def put(scenario: Scenario) -> str:
        monkeypatch.setattr(dining, "zoo", scenario, raising=False)
        return "dining:zoo"

    return put


def build_with_bug(parameters: Mapping[str, Any], _: type | None = None) -> System:
    """Build a system in which every philosopher snatches forks, whatever protocol is passed."""
    return dining.build(parameters, dining.Grabs)


# Listing


def test_every_mutant_is_listed_once() -> None:
    """A mutant shared by several scenarios is listed under the first."""
    names = [exhibit.name for exhibit in zoo_entries()]
    assert {hunt.mutant.name for scenario in scenarios() for hunt in scenario.mutation_tests} == set(names)
    assert len(set(names)) == len(names)
    assert find_entry("vote-twice").found_as == "raft"


def test_list(run: Run) -> None:
    """Each row has the mutant's rule, the violated property, the source, steps, states and time."""
    result = run("zoo", "--scenario", "raft-prevote")
    assert (result.code, result.err) == (0, "")
    (line,) = [line for line in result.out.splitlines() if "leader-grants-prevote" in line]
    assert ["leader-grants-prevote", "raft-prevote", "in_lease", "leader-grants-no-pre-vote"] == line.split()[
        :4
    ]
    assert ["7", "106"] == line.split()[-3:-1]
    assert "daos-stack/raft#70" in line
    assert "control" not in result.out
    assert "\n5 of 5 mutants violate the property named; " in result.out


def test_list_wraps_on_a_narrow_terminal(run: Run, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(rendered, "terminal_width", lambda: 100)
    result = run("zoo", "--scenario", "raft-prevote")
    assert (
        "\n  prevote-raises-term\n      the rule pre_candidate_term, in raft-prevote; violates" in result.out
    )
    assert max(map(len, result.out.splitlines())) <= 100


# A single mutant


def test_single_mutant_report(run: Run) -> None:
    """The report has the bug, the correct and mutated rules, the search method and the trace."""
    result = run("zoo", "vote-twice")
    assert (result.code, result.err) == (0, "")
    for expected in (
        "vote-twice: A server ignores that it has already voted in this term.",
        "\nraft with the mutant vote-twice: VIOLATED: election-safety.\n",
        "The rule vote_is_free: “Each server votes for at most one candidate in a term, first come,",
        "return voted_for is None or voted_for == candidate",
        "return True",
        "found breadth first: 6 steps, the shortest within the bounds",
        "Trace ST-2PAWDJDPDQ, 6 steps:",
    ):
        assert expected in result.out


def test_liveness_mutant_report(run: Run) -> None:
    """The counterexample is a lasso, which is not necessarily the shortest."""
    result = run("zoo", "candidate-ignores-same-term-append", "--format", "json")
    assert (result.code, result.json["verdict"], result.json["property"]) == (
        0,
        "violated",
        "candidates-follow",
    )
    assert (result.json["shortest"], result.json["found_by"]) == (False, "liveness")
    assert result.json["trace"]["loop"] is not None
    output = run("zoo", "candidate-ignores-same-term-append").out
    assert "found by the liveness search: a lasso of 15 steps" in output


def test_saved_mutant_report_replays(run: Run, tmp_path: Path) -> None:
    file = tmp_path / "mutant.json"
    assert run("zoo", "prevote-raises-term", "-o", file).code == 0
    assert replay(load(file)).finding == "n1 went from term 0 to 1 as a pre-candidate"
    assert "return current_term" in json.loads(file.read_text(encoding="utf-8"))["right"]


# Source of the correct and mutated rules


def test_source_omits_decorators_docstrings_and_pragmas() -> None:
    right, wrong = correct_and_mutated(find_entry("vote-twice").test.mutant)
    signature = "def vote_is_free(self, voted_for: ServerId | None, candidate: ServerId) -> bool:"
    assert ("Raft", (signature, "    return voted_for is None or voted_for == candidate")) == (
        right.owner,
        right.lines,
    )
    assert ("VoteTwice", (signature, "    return True")) == (wrong.owner, wrong.lines)


def test_correct_rule_comes_from_nearest_ancestor() -> None:
    """For a mutant of a Raft variant, that is the variant's rule rather than Raft's."""
    right, _ = correct_and_mutated(find_entry("leader-grants-prevote").test.mutant)
    assert right.owner != "Raft"
    assert right.description


def test_rule_without_source_has_no_lines() -> None:
    namespace: dict[str, Any] = {}
    exec("def first(self, left, right):\n    return left\n", namespace)  # noqa: S102  # code without a source file
    dynamic = type("TypedIn", (dining.Manners,), {"first": namespace["first"]})
    right, wrong = correct_and_mutated(mutant_of(dynamic, name="typed-in"))
    assert right.lines
    assert wrong.lines == ()


def test_side_by_side_layout() -> None:
    """Signatures wrap to fit the width. If the columns still do not fit, the result is None."""
    short = ("def f(a: dict[str, int], b: int) -> int:", "    return a")
    assert side_by_side(short, ("def f() -> int:", "    return b"), 60) == [
        "def f(a: dict[str, int], b: int) -> int:   def f() -> int:",
        "    return a                                   return b",
    ]
    assert side_by_side(short, ("def f() -> int:",), 45) == [
        "def f(                   def f(",
        "    a: dict[str, int],   ) -> int:",
        "    b: int,",
        ") -> int:",
        "    return a",
    ]
    assert side_by_side(short, ("def f() -> int:",), 30) is None


# All mutants, with their controls


def test_all_as_json(run: Run) -> None:
    """Every mutant is killed by its expected property, and every control holds."""
    result = run("zoo", "--all", "--scenario", "raft-prevote", "--format", "json")
    assert (result.code, result.err) == (0, "")
    assert result.json["score"] == {"killed": 5, "of": 5}
    first = result.json["mutants"][0]
    assert {
        "name", "scenario", "sentence", "rule", "property", "cites", "parameters", "verdict", "control",
        "control_states",
        "control_unseen", "steps", "states", "seconds", "shortest", "stopped_by", "found_by", "trace",
    } == first.keys()  # fmt: skip
    for key, value in {
        "name": "leader-grants-prevote", "property": "leader-grants-no-pre-vote", "verdict": "violated",
        "control": "holds", "control_states": 610, "steps": 7, "states": 106, "shortest": True,
    }.items():  # fmt: skip
        assert value == first[key]
    assert len(first["trace"]["actions"]) == 7


def test_all_as_text(run: Run, register: Callable[[Scenario], str]) -> None:
    """--all adds the control's verdict to each row."""
    result = run("zoo", "--all", "--scenario", register(dining_with_mutant(dining.Grabs)))
    (line,) = [line for line in result.out.splitlines() if "no-fork-is-snatched" in line]
    assert line.endswith("holds")
    assert "\n1 of 1 controls hold (those with the same bounds are searched once); " in result.out


def test_surviving_mutant_is_reported_with_its_bounds(run: Run, register: Callable[[Scenario], str]) -> None:
    name = register(dining_with_mutant(dining.JustAsGood))
    result = run("zoo", "--all", "--scenario", name)
    assert result.code == 12
    assert "\nwrong: SURVIVED within seats 2\n" in result.out
    assert "\n0 of 1 mutants violate" in result.out
    assert result.out.count("holds") == 1, "only the control holds"
    single = run("zoo", "wrong", "--scenario", name)
    assert single.code == 12
    assert single.out.startswith("wrong: The rule is written in")


@pytest.mark.quick
def test_violated_control_fails(run: Run, register: Callable[[Scenario], str]) -> None:
    """A property that also rejects the correct protocol proves nothing about the mutant."""
    name = register(evolve(dining_with_mutant(dining.Grabs), build=build_with_bug))
    result = run("zoo", "--all", "--scenario", name)
    assert result.code == 12
    assert "wrong: the control is VIOLATED: no-fork-in-two-hands, no-fork-is-snatched within seats 2" in (
        " ".join(result.out.split())
    )
    assert run("zoo", "--scenario", name).code == 0, "without the control, the mutant counts as killed"


def test_incomplete_mutation_test(monkeypatch: pytest.MonkeyPatch) -> None:
    """If the search hits a limit and simulation finds nothing, the mutant has no verdict."""
    monkeypatch.setattr(zoo, "Plan", partial(Plan, runs=20))
    exhibit = ZooEntry(dining_with_mutant(dining.JustAsGood), "dining:scenario", MutationTest(
        mutant_of(dining.JustAsGood, name="dining:JustAsGood"), "no-fork-is-snatched", {}))  # fmt: skip
    outcome = run_mutation_test(exhibit, Limits(depth=1))
    assert ("incomplete", None, None) == (outcome.verdict, outcome.trace, outcome.shortest)
    assert exit_code([outcome]) == 20
    assert rendered.zoo_json([outcome])["score"] == {"killed": 0, "of": 1}  # type: ignore[call-overload, index]
    assert "dining:JustAsGood: INCOMPLETE (the limit of 1 action) within seats 2" in rendered.render_zoo(
        [outcome]
    )


def test_falls_back_to_simulation_at_a_limit() -> None:
    outcome = run_mutation_test(find_entry("vote-twice"), Limits(states=50))
    assert ("violated", True, 0) == (outcome.verdict, outcome.is_killed, exit_code([outcome]))
    assert isinstance(outcome.as_json(), dict)
    assert {"found_by": "simulation", "steps": 6, "shortest": True}.items() <= outcome.as_json().items()  # type: ignore[union-attr, operator]
    assert "the search stopped at the limit of 50 states; found by random runs" in " ".join(
        rendered.render_mutant(outcome).split()
    )


def test_falls_back_to_macro_step_search(monkeypatch: pytest.MonkeyPatch) -> None:
    """If the state space is too large, a macro-step search kills the mutant; the control is not exhausted."""
    monkeypatch.setattr(zoo, "SAMPLE_STATES", 50)
    exhibit = find_entry("vote-twice")
    exhibit = evolve(exhibit, test=evolve(exhibit.test, late=0))
    outcome = run_mutation_test(exhibit)
    outcome = evolve(outcome, control=Controls().result_for(exhibit))
    assert (True, "calm search", 0) == (outcome.is_killed, outcome.found_by, exit_code([outcome]))
    assert "50 states; found by a macro-step search" in " ".join(rendered.render_mutant(outcome).split())
    output = rendered.render_zoo([outcome])
    assert "not exhausted" in output
    assert "\n0 of 1 controls hold" in output


@pytest.mark.deep
@pytest.mark.parametrize("name", [exhibit.name for exhibit in zoo_entries() if not exhibit.is_exhaustible])
@pytest.mark.usefixtures("brief_shortening")
def test_deepest_mutants(name: str) -> None:
    """Macro steps or fuzzing find the bugs of large models, and reproduce the committed traces."""
    outcome = run_mutation_test(find_entry(name), Limits(seconds=3000))
    assert outcome.is_killed
    assert outcome.trace is not None
    assert outcome.trace.id == load(TRACES / "zoo" / f"{name}.json").id


def test_interrupt_exits_130_despite_earlier_results() -> None:
    outcome = run_mutation_test(find_entry("prevote-raises-term"))
    result = evolve(outcome.report.result, is_interrupted_later=True)
    assert [0, 130] == [exit_code([outcome]), exit_code([outcome, evolve(outcome, control=result)])]


def test_vacuous_control_is_reported() -> None:
    """A control is weak evidence if it misses witnesses that the mutant reaches."""
    outcome = run_mutation_test(find_entry("vote-twice"))
    control = Controls().result_for(outcome.entry)
    assert evolve(outcome, control=control).unreached == ()
    idle = evolve(outcome, control=evolve(control, witnesses={}))
    assert "leader-elected" in idle.unreached
    assert "vote-twice: its control does not reach leader-elected" in rendered.render_zoo([idle])


def test_a_control_is_searched_once(monkeypatch: pytest.MonkeyPatch) -> None:
    """Mutants share a control only if they have the same parameters."""
    searched = []
    search = zoo.search_case

    def recording_search(*args: Any) -> Any:
        searched.append(args[0].parameters)
        return search(*args)

    monkeypatch.setattr(zoo, "search_case", recording_search)
    controls = Controls()
    first, second, other = map(find_entry, ("quorum-half", "vote-twice", "match-index-regress"))
    assert controls.result_for(first) is controls.result_for(second)
    assert controls.result_for(other) is not controls.result_for(first)
    assert [first.parameters, other.parameters] == searched


# Simulation


RECORDED = json.loads(Path(__file__).with_name("simulations.json").read_text(encoding="utf-8"))
"""Each mutant's runs and steps and, if it is found, the length of the run before and after shrinking."""

QUICK = {"vote-twice", "match-index-too-high", "create-over", "take-lease-at-once", "quorum-half"}


@pytest.mark.parametrize(
    "name", [name if name in QUICK else pytest.param(name, marks=pytest.mark.deep) for name in RECORDED]
)
def test_simulation_matches_recorded_figures(name: str) -> None:
    report = simulate_mutant(find_entry(name), Plan(late=None))
    simulation, shortened = report.simulation, report.shortened
    lengths = [] if simulation.violation is None else [shortened.found, shortened.shrunk]
    assert RECORDED[name] == [simulation.runs, simulation.steps, *lengths]
    if lengths:
        assert report.trace.property == find_entry(name).test.killed_by


def test_every_safety_mutant_is_recorded() -> None:
    """The file omits only the mutants that are too deep for an exhaustive search."""
    assert {
        exhibit.name for exhibit in zoo_entries() if exhibit.liveness is None and exhibit.is_exhaustible
    } == {*RECORDED}


def test_simulation_reports_runs_steps_and_seed(run: Run) -> None:
    result = run("zoo", "vote-not-persisted", "--by", "simulation", "--seed", 0, "-o", "report.json")
    assert (result.code, result.err) == (0, "")
    assert " with the mutant vote-not-persisted: VIOLATED: election-safety, in run 316.\n" in result.out
    assert "  Random runs  317 of up to 200 steps (seed 0), " in result.out
    report = json.loads(Path("report.json").read_bytes())
    assert 55_232 == report["walked_steps"]
    shrinking = "the run failed after 12 steps; shrunk to 8, which a search proved the shortest"
    assert any(caveat["text"].startswith(shrinking) for caveat in report["answer"]["caveats"])


def test_simulation_reports_action_weights(run: Run) -> None:
    """A mutant that few runs expose has its own weights."""
    report = run("zoo", "evict-by-force", "--by", "simulation", "--format", "json").json
    assert ({"heal": 0.1}, {"renew": 0.1, "cut": 0.1}) == (report["weights"], report["every_other_run"])


def test_seed_determines_the_runs(run: Run) -> None:
    args = ("zoo", "vote-not-persisted", "--by", "simulation", "--runs", 20, "--format", "json", "--seed")
    steps = [run(*args, seed).json["walked_steps"] for seed in (0, 1, 1)]
    assert steps[1] == steps[2]
    assert steps[0] != steps[1]


def test_simulation_without_violation_is_incomplete(run: Run) -> None:
    result = run("zoo", "ack-before-fsync", "--by", "simulation", "--runs", 1)
    assert result.code == 20
    assert "INCOMPLETE. No run violated a property, but random runs are not exhaustive." in " ".join(
        result.out.split()
    )


def test_all_by_simulation(run: Run) -> None:
    """Without a name, every mutant is simulated, and liveness mutants are marked as out of reach."""
    result = run("zoo", "--by", "simulation", "--scenario", "raft-prevote")
    assert (result.code, result.err) == (0, "")
    assert "5 of 5 mutants found by random runs." in result.out
    liveness = run("zoo", "--by", "simulation", "--scenario", "raft-followers")
    assert "candidates-follow" in liveness.out
    assert "finite runs cannot violate a liveness property" in liveness.out
    report = run("zoo", "--by", "simulation", "--scenario", "raft-followers", "--format", "json").json
    assert {"liveness"} == {mutant["found_by"] for mutant in report["mutants"]}


# Usage errors


def test_usage_errors(run: Run) -> None:
    assert_usage_error(
        run("zoo", "vote-twise"), "there is no mutant in the zoo 'vote-twise'; did you mean vote-twice"
    )
    assert_usage_error(run("zoo", "vote-twice", "--all"), "--all tests every mutant")
    assert_usage_error(run("zoo", "--seed", 1), "require --by simulation")
    assert_usage_error(run("zoo", "--all", "--by", "simulation"), "--all needs exhaustive searches")
    assert_usage_error(
        run("zoo", "--scenario", "dining:scenario"), "the zoo has no mutant of dining:scenario"
    )
    liveness = run("zoo", "candidate-ignores-same-term-append", "--by", "simulation")
    assert_usage_error(
        liveness, "violates the liveness property candidates-follow, which finite runs cannot show"
    )


@pytest.mark.stages("states")
def test_surviving_user_mutant_reports_parameters_and_bounds(
    run: Run, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / "mine.py").write_text(
        "from seatrial.model.raft.rules import Raft\n\n\nclass Same(Raft):\n"
        "    def vote_is_free(self, voted_for, candidate):\n        return voted_for in (None, candidate)\n",
        encoding="utf-8",
    )
    monkeypatch.chdir(tmp_path)
    result = run("check", "raft-election", "--mutant", "mine:Same", "--no-deepen", "--verbose")
    assert result.code == 0
    assert result.out.startswith("raft-election with the mutant mine:Same: HOLDS. The mutant survived: it")
    assert "\n  parameters: servers 3, terms 1, entries 0," in result.out
    assert "\n  bounds reached: terms\n" in result.out
