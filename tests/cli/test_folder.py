"""Long runs in a folder: killed and gone on with, refused with a sentence, and looked at from outside."""

import re
import resource
import shutil
import subprocess
import sys
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path

import manifest
import pytest
from console import ROOT, Ran, assert_refused, typed
from filelock import FileLock, SoftFileLock

from seatrial.checker.cli import zoo as zoo_command
from seatrial.checker.cli.folder import left_after
from seatrial.checker.search import folder
from seatrial.model.raft.rules import Raft

Run = Callable[..., Ran]

SMALL = ("check", "raft", "--requests", 0)
"""A search that is soon over; exit code 14, as nothing is committed."""


@pytest.fixture
def run(capsys: pytest.CaptureFixture[str]) -> Run:
    """Run a command in this process."""
    return partial(typed, capsys)


@pytest.fixture
def kept(tmp_path: Path, run: Run) -> Path:
    """Return the folder of a small search that came to its end."""
    assert run(*SMALL, "--checkpoint", tmp_path / "run").code == 0
    return tmp_path / "run"


def assert_as_ever(found: Ran) -> None:
    """Assert that a search came to what the manifest says of its scenario."""
    expected = manifest.read()[found.json["scenario"]]
    names = ("verdict", "states", "transitions", "depth")
    assert {name: expected[name] for name in names} == {name: found.json[name] for name in names}


DYING = """
import itertools, os, sys
from seatrial.__main__ import main
from seatrial.checker.search.folder import Folder

Folder.is_due = True
calls, last = itertools.count(1), int(sys.argv.pop(1))
os.fsync = lambda _: next(calls) == last and os._exit(99)
main()
"""


def is_killed(syncs: int, *words: object) -> bool:
    """Run a command that checkpoints after each batch and dies at its n-th fsync; return whether it did."""
    command = [sys.executable, "-c", DYING, *map(str, (syncs, *words))]
    process = subprocess.run(command, cwd=ROOT, capture_output=True, check=False)
    assert process.returncode in {0, 99}, process.stderr
    return process.returncode == 99


def test_goes_on_after_a_kill(tmp_path: Path, run: Run) -> None:
    """A program that was killed within a checkpoint loses nothing but time, and counts nothing twice."""
    assert is_killed(150, "check", "raft", "--checkpoint", tmp_path)
    assert folder.read_mark(tmp_path)["told"]["transitions"] > 0
    assert_as_ever(run("check", "raft", "--resume", tmp_path, "--format", "json"))


@pytest.mark.deep
@pytest.mark.parametrize("is_upgrade", [False, True])
def test_goes_on_after_many_kills(tmp_path: Path, run: Run, *, is_upgrade: bool) -> None:
    """It can be killed at any write, even while it rebuilds the checkpoint of an earlier release."""
    if is_upgrade:
        shutil.copytree(ROOT / "tests/compatibility/checkpoints/raft", tmp_path, dirs_exist_ok=True)
    else:
        assert is_killed(1, "check", "raft", "--checkpoint", tmp_path)
    for syncs in range(1, 40):
        if not is_killed(syncs, "check", "raft", "--resume", tmp_path):
            break
    assert syncs > 20
    assert_as_ever(run("check", "raft", "--resume", tmp_path, "--format", "json"))


@pytest.mark.parametrize(
    ("words", "said"),
    [
        (("--requests", 1), "another requests: 0, and not 1"),
        (("--mutant", "vote-twice"), 'another mutant: none, and not "vote-twice"'),
        (("--property", "log-matching"), 'another property: none, and not "log-matching"'),
        (("--symmetry",), "another symmetry: false, and not true"),
        (("--deadlock",), "another deadlock: false, and not true"),
    ],
)
def test_goes_on_with_the_same_run_only(kept: Path, run: Run, words: tuple[object, ...], said: str) -> None:
    """What would make it another search is named."""
    assert_refused(run(*SMALL, *words, "--resume", kept), said)


def test_goes_on_with_the_same_model_only(kept: Path, run: Run, monkeypatch: pytest.MonkeyPatch) -> None:
    """Who has changed a rule since then is told so."""
    monkeypatch.setattr(Raft, "vote_quorum", lambda *_: 1)
    assert_refused(run(*SMALL, "--resume", kept), "the model's behaviour has changed")


def test_resuming_beyond_the_depth_limit_counts_nothing_twice(tmp_path: Path, run: Run) -> None:
    """A run that stops at once keeps its position within the level."""
    assert 20 == run("check", "raft", "--max-states", 500, "--checkpoint", tmp_path).code
    assert 20 == run("check", "raft", "--max-depth", 2, "--resume", tmp_path).code
    assert_as_ever(run("check", "raft", "--resume", tmp_path, "--format", "json"))


def test_resumes_without_system_locks(kept: Path, run: Run, monkeypatch: pytest.MonkeyPatch) -> None:
    """The lock file that another platform left behind does not count as a running search."""
    (kept / folder.LOCK).touch()
    monkeypatch.setattr("filelock.FileLock", SoftFileLock)
    assert 0 == run(*SMALL, "--resume", kept).code


def _flip(path: Path) -> None:
    written = bytearray(path.read_bytes())
    written[100] ^= 1
    path.write_bytes(written)


def _change_a_count(path: Path) -> None:
    path.write_text(re.sub(r'"transitions": \d', '"transitions": 90', path.read_text()))


@pytest.mark.parametrize(
    ("name", "damage", "said"),
    [
        ("prints", _flip, "is damaged: prints is not what was written"),
        ("questions", _flip, "is damaged: questions is not what was written"),
        ("parents", lambda path: path.write_bytes(b""), "is damaged: parents is too short"),
        ("ordinals", Path.unlink, "is damaged: ordinals is too short"),
        (folder.MARK, lambda path: path.write_text("{"), "has no run that can be read"),
        (folder.MARK, lambda path: path.write_text("{}"), "has no run that can be read"),
        (folder.MARK, _change_a_count, "has no run that can be read"),
    ],
)
def test_tells_what_is_damaged(
    kept: Path, run: Run, name: str, damage: Callable[[Path], object], said: str
) -> None:
    """A file that is not as the run has left it is named; nothing is searched with it."""
    damage(kept / name)
    assert_refused(run(*SMALL, "--resume", kept), str(kept), said)


def test_a_folder_is_for_one_run(kept: Path, run: Run, tmp_path: Path) -> None:
    """Neither another run at the same time has it, nor one after it; nor is it any folder."""
    assert_refused(run(*SMALL, "--checkpoint", kept), "expected an empty folder, or --resume to go on")
    for path in (tmp_path / "none", tmp_path):
        assert_refused(run(*SMALL, "--resume", path), "expected the folder of a run")
    assert_refused(run(*SMALL, "--resume", kept, "--checkpoint", kept), "expected no --checkpoint")
    assert_refused(run("status", tmp_path), "has no run that can be read")
    assert_refused(run("simulate", "raft", "--resume", kept), 'another command: "check"')
    with FileLock(kept / folder.LOCK):
        assert "running" == run("status", kept, "--format", "json").json["state"]
        assert_refused(run(*SMALL, "--resume", kept), "is in use by another run")


@pytest.fixture
def little_room() -> Iterator[None]:
    """Let the system refuse files of more than 100,000 bytes."""
    before = resource.getrlimit(resource.RLIMIT_FSIZE)
    resource.setrlimit(resource.RLIMIT_FSIZE, (100_000, before[1]))
    yield
    resource.setrlimit(resource.RLIMIT_FSIZE, before)


def test_what_was_kept_stays_if_there_is_no_room(
    tmp_path: Path, run: Run, request: pytest.FixtureRequest
) -> None:
    """A disk that is full ends the run with a sentence; with room, it goes on from its last checkpoint."""
    request.getfixturevalue("little_room")
    ran = run("check", "raft", "--checkpoint", tmp_path / "run")
    resource.setrlimit(resource.RLIMIT_FSIZE, (resource.RLIM_INFINITY, resource.RLIM_INFINITY))
    assert_refused(ran, "cannot be written: File too large", "--resume goes on from it")
    assert_as_ever(run("check", "raft", "--resume", tmp_path / "run", "--format", "json"))


def test_status(kept: Path, run: Run) -> None:
    """What came out of a run, and how many states each level had."""
    told = run("status", kept, "--format", "json").json
    assert ("not running", "holds") == (told["state"], told["verdict"])
    assert "states by level: 1, 3," in run("status", kept).out


@pytest.mark.parametrize(
    ("levels", "more"),
    [([1, 3, 9, 27, 81, 243, 729, 2187], None), ([512, 256, 128, 64, 32, 16, 8], 7), ([5, 4, 3], None)],
)
def test_what_is_left_is_reckoned_once_levels_get_smaller(levels: list[int], more: int | None) -> None:
    """Half as many in each level: 4, 2 and 1 are left. Before that, nobody knows."""
    assert more == left_after(levels)


def test_a_simulation_goes_on(tmp_path: Path, run: Run) -> None:
    """With more runs than before it comes to what as many runs at once do."""
    words = ("simulate", "raft", "--late", 0, "--format", "json")
    assert run(*words, "--runs", 100, "--checkpoint", tmp_path / "run").code == 20
    found = run(*words, "--runs", 300, "--resume", tmp_path / "run").json
    assert {**run(*words, "--runs", 300).json, "seconds": 0} == {**found, "seconds": 0}
    assert "runs 300" in run("status", tmp_path / "run").out


def test_the_zoo_goes_on(tmp_path: Path, run: Run, monkeypatch: pytest.MonkeyPatch) -> None:
    """What was hunted, and the controls that were searched, are there again."""
    words = ("zoo", "--scenario", "kubernetes-topology", "--all")
    expected = run(*words, "--checkpoint", tmp_path / "run")
    assert expected.code == 0
    monkeypatch.setattr(zoo_command, "hunt", None)  # nothing is left to hunt
    assert expected.out == run(*words, "--resume", tmp_path / "run").out


def test_says_which_graph_is_too_large(run: Run, monkeypatch: pytest.MonkeyPatch) -> None:
    """A liveness property needs all steps in memory."""
    monkeypatch.setattr("seatrial.checker.search.liveness.graph.BYTES_PER_TRANSITION", 2**40)
    ran = run("check", "raft-learner", "--format", "json")
    assert (20, 29_646) == (ran.code, ran.json["transitions"])
    assert ran.json["stopped_by"].endswith("MiB of memory, during liveness analysis")
