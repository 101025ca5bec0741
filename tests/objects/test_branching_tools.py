"""Choices, initial states, queues and the wider properties work in every command and engine."""

import json

import pytest
from checkpoint_tools import outcome
from hypothesis import settings
from pages import ParsedPage
from systems import registers

from seatrial import CheckFailed, Fuzz, replay
from seatrial.checker.search import checkpoint
from seatrial.checker.search.compiled.store.disk import Candidates

REGISTER, ANSWERED = "systems.registers:register", "systems.registers:answered"
TWO = ("--clients", 2, "--calls", 1, "--losses", 0)
TINY = ("--max-memory", "1M")
MUTANTS = {"Stale": "linearizable", "Eager": "replies-are-awaited", "Forgetful": "only-puts-write"}

pytestmark = [pytest.mark.slow, pytest.mark.stages("states", "random-runs", "examples")]


@pytest.fixture
def report(run_json):
    """Run a command, and return its exit code and its JSON report without timings."""
    return lambda *arguments: outcome(run_json(*arguments))


def mutated(mutant):
    return REGISTER, "--mutant", f"systems.registers:{mutant}", "--losses", 0


def summary(code, report):
    trace = report["trace"]
    return code, report["states"], report["transitions"], report["depth"], trace and trace["id"]


@pytest.mark.parametrize(
    ("model", "code"),
    [((REGISTER,), 0), ((ANSWERED,), 13), ((ANSWERED, "--losses", 0, "--link", 4), 0)]
    + [(mutated(mutant), 12) for mutant in MUTANTS],
    ids=str,
)
def test_engines_and_workers_agree(report, model, code):
    expected = summary(*report("check", *model, "--engine", "reference"))
    assert code == expected[0]
    assert expected == summary(*report("check", *model, "--workers", 2))


def test_symmetry_stands_for_the_same_states(report):
    (_, full), (code, reduced) = (report("check", REGISTER, *TWO, *more) for more in ((), ("--symmetry",)))
    assert (0, full["states"]) == (code, reduced["stands_for"])
    assert reduced["states"] < 0.6 * full["states"]


@pytest.mark.parametrize("mutant", ["Stale", "Forgetful"])
def test_symmetry_finds_a_shortest_trace_that_replays(report, mutant):
    command = ("check", *mutated(mutant), *TWO, "--property", MUTANTS[mutant])
    full, reduced = (report(*command, *more)[1]["trace"] for more in ((), ("--symmetry",)))
    assert (MUTANTS[mutant], len(full["steps"])) == (reduced["property"], replay(reduced).seen_after)


@pytest.mark.parametrize(
    ("model", "memory"),
    [(mutated("Stale"), ()), ((ANSWERED,), TINY), ((REGISTER, *TWO, "--symmetry"), TINY)],
    ids=str,
)
def test_a_checkpoint_resumes(report, tmp_path, monkeypatch, model, memory):
    monkeypatch.setattr(checkpoint, "INTERVAL_FACTOR", 0)  # save after every batch
    spills, submit = [], Candidates.submit
    monkeypatch.setattr(Candidates, "submit", lambda *arguments: spills.append(1) or submit(*arguments))
    command, path = ("check", *model, *memory), tmp_path / "run"
    assert 20 == report(*command, "--checkpoint", path, "--max-states", 1)[0]
    assert 20 == report(*command, "--resume", path, "--max-states", 20)[0]
    assert summary(*report("check", *model)) == summary(*report(*command, "--resume", path))
    assert bool(memory) == bool(spills)


@pytest.mark.parametrize(
    ("strategy", "mutant"),
    [("failures", "Stale"), ("kinds", "Eager"), ("uniform", "Forgetful"), ("swarm", "Stale")],
)
def test_simulation(report, strategy, mutant):
    options = ("--strategy", strategy, "--steps", 20)
    assert 20 == report("simulate", REGISTER, *options, "--runs", 15)[0]
    code, result = report("simulate", *mutated(mutant), *options, "--runs", 60, "--property", MUTANTS[mutant])
    assert 12 == code
    assert replay(result["trace"]).finding is not None


@pytest.mark.stages("random-runs", "macro-steps")
def test_the_macro_step_search_says_what_it_does_not_support(run):
    result = run("simulate", *mutated("Stale"), "--strategy", "macro-steps")
    assert 20 == result.code
    assert "macro steps do not support" in " ".join(result.out.split())


def test_simulation_with_recovery(report):
    options = ("--runs", 50, "--recovery-steps", 20)
    assert [20, 13] == [report("simulate", ANSWERED, "--losses", n, *options)[0] for n in (0, 1)]


@pytest.mark.stages
class TestRegister(Fuzz):
    scenario = registers.register
    reaches = ("operation-returns",)
    settings = settings(max_examples=10, derandomize=True, database=None)


@pytest.mark.parametrize("mutant", MUTANTS)
def test_fuzzing_saves_a_trace_that_replays(tmp_path, mutant):
    attributes = {
        "scenario": registers.register,
        "mutant": getattr(registers, mutant),
        "traces": tmp_path,
        "settings": settings(max_examples=200, derandomize=True, database=None),
    }
    with pytest.raises(CheckFailed):
        type("Mutated", (Fuzz,), attributes)().test_keeps_its_properties()
    [path] = tmp_path.iterdir()
    assert replay(path).finding is not None


@pytest.mark.parametrize(
    "model", [pytest.param((ANSWERED,), marks=pytest.mark.deep), mutated("Stale")], ids=str
)
def test_a_trace_file_replays_and_shows_in_every_format(run, tmp_path, model):
    path = tmp_path / "trace.json"
    code = run("check", *model, "-o", path).code
    assert code == run("replay", path).code
    shown = {}
    for name in ("text", "json", "markdown", "mermaid", "itf", "shiviz", "dot", "pytest", "html"):
        result = run("show", path, "--format", name)
        assert (0, "") == (result.code, result.err), name
        shown[name] = ParsedPage(result.out).text if name == "html" else result.out
    assert json.loads(shown["json"])["id"] == json.loads(path.read_bytes())["trace"]["id"]
    assert len(json.loads(shown["json"])["steps"]) + 1 == len(json.loads(shown["itf"])["states"])
    for name in ("text", "markdown", "html"):
        assert "the system starts: client1 chooses" in shown[name], name
        assert "├ " in shown[name].partition("Operations in history:")[2], name
    generated = {}
    exec(shown["pytest"], generated)  # noqa: S102  # the generated regression test
    assert any(name.startswith("test_") for name in generated)


def test_a_trace_with_a_choice_that_is_gone_does_not_replay(report, run, tmp_path):
    """The correct server has no choice to make."""
    trace = report("check", *mutated("Stale"))[1]["trace"]
    path = tmp_path / "trace.json"
    path.write_text(json.dumps(trace | {"mutant": None}), encoding="utf-8")
    assert run("replay", path).code != 12
