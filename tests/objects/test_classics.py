"""The classic models give the published results in their README, and work in every tool."""

import re
import sys
from importlib import import_module
from pathlib import Path
from typing import Any

import pytest
from hypothesis import settings
from tiers import marks_for

from seatrial import CheckFailed, Fuzz, check, replay

pytestmark = pytest.mark.slow

ROOT = Path(__file__).parents[2]
CLASSICS = ROOT / "examples" / "classics"

SMALL = {
    "two_phase.py": "holds, 288 states",
    "two_phase.py --participants 5": "holds, 8,832 states",
    "single_copy.py": "holds, 93 states",
    "single_copy.py --servers 2": "violated in 4 steps",
    "paxos.py": "holds, 16,668 states",
    "die_hard.py": "violated in 6 steps",
    "ewd840.py": "holds, 302 states",
    "allocator.py": "holds, 400 states",
    "alternating_bit.py:over_buffers": "holds, 240 states",
    "alternating_bit.py:over_links": "undetermined, 240 states",
}
LARGE = {
    "lamport_mutex.py": "holds, 724,274 states",
    "regular.py": "holds, 277,726 states",
    "kv_store.py": "holds, 28,305 states",
    "token_ring.py": "holds, 46,656 states",
}
"""The rows of the table: the arguments of ``seatrial check``, and its result."""

SCALED_DOWN = {
    "lamport_mutex.py --clock 3": "holds, 10,209 states",
    "regular.py --threads 4": "holds, 526 states",
    "kv_store.py --keys 1": "holds, 255 states",
    "token_ring.py --nodes 4 --values 4": "holds, 256 states",
    "token_ring.py --nodes 4 --values 2": "violated in 9 steps",
}
"""The large models at sizes that CI can search. These results are not published."""


@pytest.fixture(autouse=True)
def _importable(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Any:
    """Make the models importable for one test only, because other tests may use their names."""
    monkeypatch.chdir(tmp_path)
    monkeypatch.syspath_prepend(CLASSICS)
    yield
    for file in CLASSICS.glob("*.py"):
        sys.modules.pop(file.stem, None)


def load(name: str) -> Any:
    module, _, attribute = name.partition(":")
    return getattr(import_module(module), attribute or module)


def with_path(arguments: str) -> list[object]:
    """Split a row of the table into words, and make the name of its model a path."""
    model, *options = arguments.split()
    return [CLASSICS / model, *options]


def marks_of(result: str) -> list[pytest.MarkDecorator]:
    """Return the tier of a search with this result. Python models are slower than built-in ones."""
    states = re.search(r"([\d,]+) states", result)
    return marks_for(int(states[1].replace(",", "")), slow=20_000) if states else []


@pytest.mark.parametrize(
    "arguments",
    [pytest.param(name, marks=marks_of(result)) for name, result in (SMALL | SCALED_DOWN | LARGE).items()],
)
def test_verdict_and_count(run_json: Any, arguments: str) -> None:
    """A search gives the expected number of states, or a counterexample of the expected length."""
    report = run_json("check", *with_path(arguments), "--time-limit", 900).json
    if report["verdict"] == "violated":
        actual = f"violated in {len(report['trace']['actions'])} steps"
    else:
        actual = f"{report['verdict']}, {report['states']:,} states"
    assert (SMALL | LARGE | SCALED_DOWN)[arguments] == actual


def test_table_shows_the_tested_results() -> None:
    """Every model has a row, and its published count is the one that seatrial finds."""
    page = (CLASSICS / "README.md").read_text(encoding="utf-8")
    rows = re.findall(r"^\| \[`(.*?)`\]\S* \| .*? \| (.*?) \| (.*?) \| .* \|$", page, re.MULTILINE)
    assert SMALL | LARGE == {arguments: ours for arguments, _, ours in rows}
    for arguments, published, ours in rows:
        assert re.findall(r"[\d,]+ states", published) == re.findall(r"[\d,]+ states", ours), arguments
    models = {file.stem for file in CLASSICS.glob("*.py")} - {"register_client"}
    assert models == {arguments.partition(".")[0] for arguments, _, _ in rows}


def test_symmetry_stands_for_the_published_count() -> None:
    result = check(load("two_phase"), participants=5, symmetry=True).result
    assert (314, 8832) == (result.states, result.unreduced_states)


def test_limit_on_links_leaves_only_liveness_undetermined() -> None:
    """The refinement holds although the limit prunes a retransmission."""
    with pytest.raises(CheckFailed) as excinfo:
        check(load("alternating_bit:over_links"))
    expected = {"refines-reliable-transfer": "holds", "value-is-transferred": "undetermined"}
    assert expected == excinfo.value.report.property_statuses()


@pytest.mark.parametrize(
    ("name", "mutant", "violated"),
    [
        ("two_phase", "hasty", "consistent"),
        ("paxos", "impatient", "linearizable"),
        ("ewd840", "never-black", "refines-synchronous-detector"),
        ("ewd840", "never-black", "detection-is-correct"),
        ("ewd840", "never-black", "dijkstras-invariant"),
        ("allocator", "weakly-fair", "requests-are-satisfied"),
        ("alternating_bit:over_links", "impatient", "refines-reliable-transfer"),
        ("alternating_bit:over_links", "silent", "value-is-transferred"),
        ("alternating_bit:over_buffers", "impatient", "refines-reliable-transfer"),
        ("alternating_bit:over_buffers", "silent", "value-is-transferred"),
        ("lamport_mutex", "pushy", "one-inside"),
    ],
)
def test_mutant_is_detected_and_replays(name: str, mutant: str, violated: str) -> None:
    trace = check(name if ":" in name else f"{name}:{name}", mutant=mutant, violates=violated).trace
    assert trace is not None
    assert trace.finding == replay(trace).finding


# An invariant and a refinement. test_branching_tools.py simulates a model with a history.
@pytest.mark.parametrize("arguments", ["die_hard.py", "alternating_bit.py:over_links --mutant impatient"])
@pytest.mark.stages("random-runs")
def test_simulate_finds_the_bug(run: Any, arguments: str) -> None:
    """The trace that it saves replays."""
    assert 12 == run("simulate", *with_path(arguments), "--seed", 1, "-o", "trace.json").code
    module = arguments.partition(".")[0]
    assert 12 == run("replay", "trace.json", "--import", module).code


def fuzz(name: str, examples: int = 15, **attributes: Any) -> None:
    deterministic = settings(max_examples=examples, stateful_step_count=15, derandomize=True, database=None)
    test = type("Test", (Fuzz,), {"scenario": load(name), "settings": deterministic, **attributes})
    test().test_keeps_its_properties()


@pytest.mark.parametrize("name", ["paxos", "ewd840", "alternating_bit:over_links", "regular"])
@pytest.mark.stages("examples")
def test_fuzzing_passes(name: str) -> None:
    fuzz(name, examples=4)


def test_fuzzing_finds_a_stale_read() -> None:
    with pytest.raises(CheckFailed, match="no order of the operations explains their results"):
        fuzz("single_copy", parameters={"servers": 2})


def test_fuzzing_finds_a_step_that_does_not_refine() -> None:
    with pytest.raises(CheckFailed, match="refines-reliable-transfer"):
        fuzz("alternating_bit:over_links", mutant=load("alternating_bit:Impatient"))
