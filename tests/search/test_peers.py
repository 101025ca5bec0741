"""TLC and Stateright count the same states as seatrial, and their benchmark reports what it measured."""

import shutil
import sys
from pathlib import Path

import pytest
from prerequisites import missing

from seatrial.checker.check import check

ROOT = Path(__file__).parents[2]
sys.path.insert(0, str(ROOT / "benchmarks" / "search"))

import peers
from comparison import spaces, tables, targets, tools
from comparison.spaces import PYTHON_MODELS, Space
from comparison.tools import Run

SMALL = (
    Space("lease-lock", {"leases": 2, "writes": 1}, *spaces.LEASE_LOCK),
    Space("kubernetes-two-leaders", {"revisions": 5}, *spaces.TWO_LEADERS),
    Space("ongaro", {"servers": 2, "terms": 2, "entries": 1, "in-flight": 1}, *spaces.ONGARO),
)


def assert_same_counts(space: Space, command: list[str]) -> None:
    ours, theirs = check(space.scenario, space.limits).result, tools.run(command)
    assert theirs.states == ours.states
    assert (theirs.transitions == ours.transitions) == space.has_equal_transitions


@pytest.mark.deep
@pytest.mark.parametrize(
    "space", [*SMALL, *(model.small for model in PYTHON_MODELS if model.space.module)], ids=str
)
def test_tlc_counts_match(space: Space, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    jar = tools.find_tlc()
    if jar is None:
        missing("TLC is not installed: run make peers")
    monkeypatch.setattr(tools, "BUILD", tmp_path)
    monkeypatch.chdir(ROOT)  # a model's path is relative
    assert_same_counts(space, tools.tlc(space, jar))


@pytest.mark.deep
@pytest.mark.parametrize("space", SMALL, ids=str)
def test_stateright_counts_match(space: Space) -> None:
    command = tools.stateright(space)
    if not Path(command[0]).exists():
        missing("the Stateright models are not built: run make peers")
    assert_same_counts(space, command)


MODELS = {model.space.name: model for model in PYTHON_MODELS}


def model_runs(**cpu_seconds: tuple[float, float]) -> tools.Runs:
    """Return runs with the given CPU times of seatrial and TLC, and 13 s against 6.5 s for other models."""
    runs = {}
    for name, model in MODELS.items():
        own, tlc = cpu_seconds.get(name, (13, 6.5))
        runs[str(model.space)] = {
            "TLC": [Run(10_000, 2**20, seconds=2, cpu_seconds=tlc, memory=500)],
            "seatrial": [Run(10_000, 2**20, seconds=8, cpu_seconds=own, memory=104)],
        }
        runs[str(model.small)] = {
            "seatrial": [Run(1_000, 2**17, seconds=2, cpu_seconds=2, memory=101)],
            tools.START_UP: [Run(1, 0, seconds=1, cpu_seconds=1, memory=100)],
        }
    return runs


def test_scaling_excludes_start_up() -> None:
    """Eight times the transitions take twelve times the CPU time and four times the memory."""
    *_, row = tables.scaling(model_runs(), [MODELS["snapshot_store"]])
    assert row.endswith("| 1,000 to 10,000 | 10.0 | 7.6 to 11.4 | 1.50 | 8.0 to 4.0 | 0.50 |")


def test_targets() -> None:
    """TLC is quick on two models, but `snapshot_store` counts anyway."""
    times = {"life": (1, 16), "barrier": (17, 17), "paxos": (30, 3), "snapshot_store": (8, 2)}
    _, _, *rows = targets.table(model_runs(**times), [MODELS[name] for name in times])
    assert [row.replace("CPU time relative to TLC, ", "") for row in rows] == [
        "| geometric mean of 3 models | 0.63 | at most 0.4 | 0.25 | **missed** |",
        "| geometric mean of 2 ports and classics among them | 0.25 | at most 0.4 | 0.25 | goal met |",
        "| worst (`snapshot_store`) | 4.00 | at most 1 |  | **missed** |",
        "| Growth of CPU time per transition, worst (`barrier`) | 2.00 | at most 1.2 |  | **missed** |",
        "| Growth of memory per transition, worst (`barrier`) | 0.50 | at most 1.2 |  | requirement met |",
    ]


def test_a_port_counts_even_if_tlc_is_quick() -> None:
    assert targets.is_counted(model_runs(coffee_can=(30, 2)), MODELS["coffee_can"])


def test_report_without_tlc() -> None:
    runs, model = model_runs(), MODELS["kv_store"]
    del runs[str(model.space)]["TLC"]
    text = "\n".join(tables.python_report(runs, [model]))
    assert "| 10,000 | 13.00 |  |  | no | 104 |  |" in text
    assert [] == list(tables.python_mean(runs, [model]))


@pytest.fixture
def pages(tmp_path: Path) -> tuple[Path, Path]:
    """Copy the manual's page and the detailed one, and return the copies."""
    for name in tables.PAGES.values():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(ROOT / name, tmp_path / name)
    return tmp_path / tables.PAGES["peers"], tmp_path / tables.PAGES["workers"]


def test_publishing_one_group_keeps_the_other(tmp_path: Path, pages: tuple[Path, Path]) -> None:
    built_in = [page.read_text(encoding="utf-8").partition("<!-- python-")[0] for page in pages]

    tables.publish(tmp_path, peers.report(model_runs(paxos=(1, 3)), [], list(PYTHON_MODELS), 1))

    manual, details = (page.read_text(encoding="utf-8") for page in pages)
    assert manual.startswith(built_in[0])
    assert details.startswith(built_in[1])
    assert f"The geometric mean of the {len(MODELS) - 1} counted ratios is 2.00." in manual
    assert "slower than in TLC: `barrier`, `life`" in manual
    assert "| `paxos --servers 3 --clients 2` | classic | yes | 10,000 | 1.00 | 3.00 | 0.33 | no |" in details
    assert "| Target |" not in manual + details


def test_each_built_in_model_is_published_on_one_page(tmp_path: Path, pages: tuple[Path, Path]) -> None:
    runs = {str(space): {"seatrial": [Run(7, 9, 1, 1, 1)]} for space in peers.BUILT_IN}

    tables.publish(tmp_path, peers.report(runs, list(peers.BUILT_IN), [], 1))

    for space in peers.BUILT_IN:
        shown = [f"`{space}`: 7 states" in page.read_text(encoding="utf-8") for page in pages]
        assert [bool(space.module), not space.module] == shown


def test_models_with_one_specification_share_tlc(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """TLC runs once per turn, and each model is compared with that run."""
    commands = []
    monkeypatch.setattr(tools, "BUILD", tmp_path)
    monkeypatch.setattr(peers, "BUILD", tmp_path)
    monkeypatch.setattr(tools, "run", lambda command: commands.append(command) or Run(10, 20, 5, 5, 1))
    models = MODELS["lamport_mutex"], MODELS["fifo_mutex"]

    runs = peers.measure([job for model in models for job in peers.model_jobs(model, tmp_path)], 2, "")

    assert sum("tlc2.TLC" in command for command in commands) == 2
    assert [[run.turn for run in runs[str(model.space)]["TLC"]] for model in models] == [[0, 1], [0, 1]]


def test_only_tlc_may_count_other_transitions_in_life() -> None:
    space, runs = MODELS["life"].space, {"TLC": [Run(10, 20, 1, 1, 1)], "seatrial": [Run(10, 18, 1, 1, 1)]}
    peers.require_equal_counts(space, runs)
    with pytest.raises(SystemExit, match="number of transitions"):
        peers.require_equal_counts(space, {**runs, tools.TWO_WORKERS: [Run(10, 20, 1, 1, 1)]})
    with pytest.raises(SystemExit, match="number of states"):
        peers.require_equal_counts(space, {**runs, "TLC": [Run(11, 20, 1, 1, 1)]})


@pytest.mark.parametrize("counts", [(11, 20), (10, 21)], ids=["states", "transitions"])
def test_different_counts_fail_the_benchmark(counts: tuple[int, int]) -> None:
    """Times are comparable only if the tools searched the same graph."""
    with pytest.raises(SystemExit, match="the tools disagree"):
        peers.require_equal_counts(
            SMALL[0], {"TLC": [Run(10, 20, 1, 1, 1)], "seatrial": [Run(*counts, 1, 1, 1)]}
        )


@pytest.mark.parametrize(("prefix", "transitions"), [("", 9), ("Finished computing initial states: 3\n", 7)])
def test_counts_are_read_from_tlc_and_from_stateright(prefix, transitions):
    run = tools.run([sys.executable, "-c", f"print({prefix + '10 states generated, 4 distinct'!r})"])
    assert (4, transitions) == (run.states, run.transitions)
