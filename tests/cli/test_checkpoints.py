"""Checkpoints: resuming after a kill, rejecting unusable checkpoints, and the `status` command."""

import re
import resource
import shutil
import subprocess
import sys
from collections.abc import Callable, Iterator
from pathlib import Path

import manifest
import pytest
from console import ROOT, CliResult, assert_usage_error
from filelock import FileLock, SoftFileLock
from stages import only_stages

from seatrial.checker.search.checkpoint import HEADER_FILE, LOCK, read_header
from seatrial.cli import zoo as zoo_command
from seatrial.cli.checkpoint import estimate_remaining
from seatrial.cli.main import main
from seatrial.model.raft.rules import Raft

pytestmark = [pytest.mark.slow, pytest.mark.stages("states")]  # no other stage has a checkpoint

Run = Callable[..., CliResult]

SMALL = ("check", "raft", "--requests", 0)
"""A search that finishes quickly."""


@pytest.fixture(scope="module")
def original_checkpoint(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return the checkpoint directory of a small, finished search."""
    directory = tmp_path_factory.mktemp("original") / "run"
    with only_stages("states"), pytest.raises(SystemExit) as exit_info:
        main([*map(str, SMALL), "--checkpoint", str(directory)])
    assert exit_info.value.code == 0
    return directory


@pytest.fixture
def checkpoint(original_checkpoint: Path, tmp_path: Path) -> Path:
    """Return a copy of that checkpoint, which the test may change."""
    return shutil.copytree(original_checkpoint, tmp_path / "run")


def assert_matches_manifest(result: CliResult) -> None:
    """Assert that a search has the verdict and counts that the manifest records for its scenario."""
    expected = manifest.read()[result.json["scenario"]]
    names = ("verdict", "states", "transitions", "depth")
    assert {name: expected[name] for name in names} == {name: result.json[name] for name in names}


CRASHING_MAIN = """
import itertools, os, sys
from seatrial.__main__ import main
from seatrial.checker.search.checkpoint import Checkpoint

Checkpoint.is_due = True
calls, last = itertools.count(1), int(sys.argv.pop(1))
os.fsync = lambda _: next(calls) == last and os._exit(99)
main()
"""


def is_killed(syncs: int, *args: object) -> bool:
    """Run a command that checkpoints after each batch and dies at its n-th fsync; return whether it did."""
    command = [sys.executable, "-c", CRASHING_MAIN, *map(str, (syncs, *args))]
    process = subprocess.run(command, cwd=ROOT, capture_output=True, check=False)
    assert process.returncode in {0, 99}, process.stderr
    return process.returncode == 99


def test_resumes_after_a_kill(tmp_path: Path, run: Run) -> None:
    """A kill while writing a checkpoint loses no states and counts none twice."""
    assert is_killed(150, "check", "raft", "--checkpoint", tmp_path)
    assert read_header(tmp_path)["told"]["transitions"] > 0
    assert_matches_manifest(run("check", "raft", "--resume", tmp_path, "--format", "json"))


@pytest.mark.deep
@pytest.mark.parametrize("is_upgrade", [False, True])
def test_resumes_after_many_kills(tmp_path: Path, run: Run, *, is_upgrade: bool) -> None:
    """A kill is safe at any write, even while upgrading a checkpoint from an earlier release."""
    if is_upgrade:
        shutil.copytree(ROOT / "tests/compatibility/checkpoints/raft", tmp_path, dirs_exist_ok=True)
    else:
        assert is_killed(1, "check", "raft", "--checkpoint", tmp_path)
    for syncs in range(1, 40):
        if not is_killed(syncs, "check", "raft", "--resume", tmp_path):
            break
    assert syncs > 20
    assert_matches_manifest(run("check", "raft", "--resume", tmp_path, "--format", "json"))


@pytest.mark.parametrize(
    ("args", "message"),
    [
        (("--requests", 1), "started with requests 0, not 1"),
        (("--mutant", "vote-twice"), 'started with mutant none, not "vote-twice"'),
        (("--property", "log-matching"), 'started with property none, not "log-matching"'),
        (("--symmetry",), "started with symmetry false, not true"),
        (("--deadlock",), "started with deadlock false, not true"),
    ],
)
def test_resume_rejects_different_options(
    checkpoint: Path, run: Run, args: tuple[object, ...], message: str
) -> None:
    assert_usage_error(run(*SMALL, *args, "--resume", checkpoint), message)


def test_resume_rejects_changed_model(checkpoint: Path, run: Run, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(Raft, "vote_quorum", lambda *_: 1)
    assert_usage_error(run(*SMALL, "--resume", checkpoint), "the model's behaviour has changed")


def test_resuming_beyond_the_depth_limit_counts_nothing_twice(tmp_path: Path, run: Run) -> None:
    """A run that stops immediately keeps its position within the level."""
    assert 20 == run("check", "raft", "--max-states", 500, "--checkpoint", tmp_path).code
    assert 20 == run("check", "raft", "--max-depth", 2, "--resume", tmp_path).code
    assert_matches_manifest(run("check", "raft", "--resume", tmp_path, "--format", "json"))


def test_resumes_without_system_locks(checkpoint: Path, run: Run, monkeypatch: pytest.MonkeyPatch) -> None:
    """The lock file that another platform left behind does not count as a running search."""
    (checkpoint / LOCK).touch()
    monkeypatch.setattr("filelock.FileLock", SoftFileLock)
    assert 0 == run(*SMALL, "--resume", checkpoint).code


def _flip_bit(path: Path) -> None:
    data = bytearray(path.read_bytes())
    data[100] ^= 1
    path.write_bytes(data)


def _change_a_count(path: Path) -> None:
    path.write_text(re.sub(r'"transitions": \d', '"transitions": 90', path.read_text()))


@pytest.mark.parametrize(
    ("name", "damage", "message"),
    [
        ("prints", _flip_bit, "is damaged: prints has the wrong checksum"),
        ("questions", _flip_bit, "is damaged: questions has the wrong checksum"),
        ("parents", lambda path: path.write_bytes(b""), "is damaged: parents is too short"),
        ("ordinals", Path.unlink, "is damaged: ordinals is too short"),
        (HEADER_FILE, lambda path: path.write_text("{"), "has no readable checkpoint"),
        (HEADER_FILE, lambda path: path.write_text("{}"), "has no readable checkpoint"),
        (HEADER_FILE, _change_a_count, "has no readable checkpoint"),
    ],
)
def test_resume_names_the_damaged_file(
    checkpoint: Path, run: Run, name: str, damage: Callable[[Path], object], message: str
) -> None:
    damage(checkpoint / name)
    assert_usage_error(run(*SMALL, "--resume", checkpoint), str(checkpoint), message)


def test_checkpoint_directory_belongs_to_one_run(checkpoint: Path, run: Run, tmp_path: Path) -> None:
    """Concurrent use, reuse by another run, and directories without a checkpoint are rejected."""
    assert_usage_error(
        run(*SMALL, "--checkpoint", checkpoint), "is not empty. Use a new directory, or --resume"
    )
    for path in (tmp_path / "none", tmp_path):
        assert_usage_error(run(*SMALL, "--resume", path), "has no checkpoint. Start one with --checkpoint")
    assert_usage_error(run(*SMALL, "--resume", checkpoint, "--checkpoint", checkpoint), "remove --checkpoint")
    assert_usage_error(run("status", tmp_path), "has no readable checkpoint")
    assert_usage_error(run("simulate", "raft", "--resume", checkpoint), 'started with command "check"')
    with FileLock(checkpoint / LOCK):
        assert "running" == run("status", checkpoint, "--format", "json").json["state"]
        assert_usage_error(run(*SMALL, "--resume", checkpoint), "is in use by another run")


@pytest.fixture
def file_size_limit() -> Iterator[None]:
    """Limit files to 100,000 bytes."""
    before = resource.getrlimit(resource.RLIMIT_FSIZE)
    resource.setrlimit(resource.RLIMIT_FSIZE, (100_000, before[1]))
    yield
    resource.setrlimit(resource.RLIMIT_FSIZE, before)


def test_checkpoint_survives_a_full_disk(tmp_path: Path, run: Run, request: pytest.FixtureRequest) -> None:
    """A failed write ends the run with an error, and the run resumes from its last checkpoint."""
    request.getfixturevalue("file_size_limit")
    result = run("check", "raft", "--checkpoint", tmp_path / "run")
    resource.setrlimit(resource.RLIMIT_FSIZE, (resource.RLIM_INFINITY, resource.RLIM_INFINITY))
    assert_usage_error(result, "cannot be written: File too large", "continue from it with --resume")
    assert_matches_manifest(run("check", "raft", "--resume", tmp_path / "run", "--format", "json"))


def test_status(checkpoint: Path, run: Run) -> None:
    """`status` shows the verdict and the number of states per level."""
    status = run("status", checkpoint, "--format", "json").json
    assert ("not running", "holds") == (status["state"], status["verdict"])
    assert "states by level: 1, 3," in run("status", checkpoint).out


@pytest.mark.parametrize(
    ("levels", "remaining"),
    [([1, 3, 9, 27, 81, 243, 729, 2187], None), ([512, 256, 128, 64, 32, 16, 8], 7), ([5, 4, 3], None)],
)
def test_remaining_states_are_estimated_once_levels_shrink(levels: list[int], remaining: int | None) -> None:
    """Levels that halve down to 8 leave 4 + 2 + 1 states. Growing or too few levels give no estimate."""
    assert remaining == estimate_remaining(levels)


@pytest.mark.stages("random-runs")
@pytest.mark.parametrize("strategy", ["failures", "kinds"])
def test_simulation_resumes(strategy: str, tmp_path: Path, run: Run) -> None:
    """Resuming with more runs gives the same report as doing all of them at once.

    The first command stops inside a tree of runs, whose snapshots the later runs start from.
    """
    args = ("simulate", "raft", "--strategy", strategy, "--steps", 30, "--max-delays", 0, "--format", "json")
    assert run(*args, "--runs", 70, "--checkpoint", tmp_path / "run").code == 20
    resumed = run(*args, "--runs", 170, "--resume", tmp_path / "run").json
    assert {**run(*args, "--runs", 170).json, "seconds": 0} == {**resumed, "seconds": 0}
    assert "runs 170" in run("status", tmp_path / "run").out


def test_zoo_resumes(tmp_path: Path, run: Run, monkeypatch: pytest.MonkeyPatch) -> None:
    """Finished mutants and controls are restored from the checkpoint."""
    args = ("zoo", "--scenario", "kubernetes-topology", "--all")
    expected = run(*args, "--checkpoint", tmp_path / "run")
    assert expected.code == 0
    monkeypatch.setattr(zoo_command, "run_mutation_test", None)  # fails if any mutant is searched again
    assert expected.out == run(*args, "--resume", tmp_path / "run").out


def test_liveness_graph_exceeds_memory_limit(run: Run, monkeypatch: pytest.MonkeyPatch) -> None:
    """Liveness analysis needs every transition in memory."""
    monkeypatch.setattr("seatrial.checker.search.graph.BYTES_PER_TRANSITION", 2**40)
    result = run("check", "raft-learner", "--format", "json")
    assert (20, 29_646) == (result.code, result.json["transitions"])
    assert result.json["stopped_by"].endswith("MiB of memory, during liveness analysis")
