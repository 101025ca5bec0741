"""TLC and Stateright count the same states as seatrial, and benchmarks/peers.py reports what it measured."""

import shutil
import sys
from pathlib import Path

import pytest

from seatrial.checker.check import check

ROOT = Path(__file__).parents[2]
sys.path.insert(0, str(ROOT / "benchmarks"))

import peers
from comparison import spaces, tables, tools
from comparison.spaces import SHAPES, Space
from comparison.tools import Run

SMALL = (
    Space("lease-lock", {"leases": 2, "writes": 1}, *spaces.LEASE_LOCK),
    Space("kubernetes-two-leaders", {"revisions": 5}, *spaces.TWO_LEADERS),
    Space("ongaro", {"servers": 2, "terms": 2, "entries": 1, "in-flight": 1}, *spaces.ONGARO),
)


def assert_same_counts(space: Space, command: list[str]) -> None:
    ours, theirs = check(space.scenario, space.limits).result, tools.run(command)
    assert (theirs.states, theirs.transitions) == (ours.states, ours.transitions)


@pytest.mark.deep
@pytest.mark.parametrize("space", [*SMALL, *(shape.smaller for shape in SHAPES)], ids=str)
def test_tlc_counts_match(space: Space, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    jar = tools.find_tlc()
    if jar is None:
        pytest.skip("TLC is not installed; see benchmarks/peers.py")
    monkeypatch.setattr(tools, "BUILD", tmp_path)
    monkeypatch.chdir(ROOT)  # a shape's path is relative
    assert_same_counts(space, tools.tlc(space, jar))


@pytest.mark.deep
@pytest.mark.parametrize("space", SMALL, ids=str)
def test_stateright_counts_match(space: Space) -> None:
    command = tools.stateright(space)
    if not Path(command[0]).exists():
        pytest.skip("the Stateright models are not built; run benchmarks/peers.py")
    assert_same_counts(space, command)


def shape_runs() -> tools.Runs:
    """Return runs in which seatrial takes four times as long as TLC on every shape."""
    runs = {}
    for shape in SHAPES:
        runs[str(shape.space)] = {
            "TLC": [Run(10_000, 2**20, seconds=2, cpu_seconds=3, memory=500)],
            "seatrial": [Run(10_000, 2**20, seconds=8, cpu_seconds=13, memory=104)],
        }
        runs[str(shape.smaller)] = {
            "seatrial": [Run(1_000, 2**17, seconds=2, cpu_seconds=2, memory=101)],
            tables.START_UP: [Run(1, 0, seconds=1, cpu_seconds=1, memory=100)],
        }
    return runs


def test_scaling_excludes_start_up() -> None:
    """Eight times the transitions take twelve times the CPU time and four times the memory."""
    *_, row = tables.scaling(shape_runs(), SHAPES[:1])
    assert row.endswith("| 1,000 to 10,000 | 10.0 | 7.6 to 11.4 | 1.50 | 8.0 to 4.0 | 0.50 |")


def test_publishing_one_group_keeps_the_other(tmp_path: Path) -> None:
    """The built-in table stays, and the README ranks the models of both groups."""
    (tmp_path / "docs").mkdir()
    readme, page = (
        Path(shutil.copy(ROOT / name, tmp_path / name)) for name in ("README.md", "docs/benchmarks.md")
    )
    built_in = page.read_text(encoding="utf-8").partition("<!-- shapes -->")[0]

    tables.publish(tmp_path, peers.report(shape_runs(), [], list(SHAPES)))

    assert page.read_text(encoding="utf-8").startswith(built_in)
    best = max(tables.published(built_in, "peers"), key=lambda comparison: comparison.speedup)
    summary = readme.read_text(encoding="utf-8")
    assert f"is **{best.speedup:.0f} times faster** (`{best.space}`)" in summary
    assert "to **12 times slower** (`kv_store`, in CPU time)" in summary, "the ports count too"
    assert f"| One large process, in Python: `{SHAPES[0].space}`, 10,000 states | 2.0 |  | 8.0 |" in summary


@pytest.mark.parametrize("counts", [(11, 20), (10, 21)], ids=["states", "transitions"])
def test_different_counts_fail_the_benchmark(counts: tuple[int, int]) -> None:
    """Times are comparable only if the tools searched the same graph."""
    with pytest.raises(SystemExit, match="the tools disagree"):
        peers.require_equal_counts(
            SMALL[0], {"TLC": [Run(10, 20, 1, 1, 1)], "seatrial": [Run(*counts, 1, 1, 1)]}
        )
