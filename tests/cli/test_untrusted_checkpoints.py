"""A checkpoint with valid checksums but invalid contents is rejected, and no other file is modified."""

import os
import shutil
from functools import partial
from pathlib import Path

import numpy as np
import pytest
from checkpoint_tools import contents, edit_header, outcome
from console import assert_usage_error, run_in_process

from seatrial.checker.check import check
from seatrial.checker.search import checkpoint
from seatrial.checker.search.verdict import Limits

pytestmark = pytest.mark.slow

RESUME = ("check", "raft", "--max-states", 200, "--format", "json", "--resume")


@pytest.fixture(scope="module")
def original(tmp_path_factory):
    """Write a small checkpoint once."""
    path = tmp_path_factory.mktemp("original")
    check(
        "raft", limits=Limits(states=60), open_checkpoint=partial(checkpoint.Checkpoint, path, resumes=False)
    )
    return path


@pytest.fixture
def path(original, tmp_path):
    """Return a copy of the checkpoint, with another file beside it."""
    (tmp_path / "outside").write_text("precious", encoding="utf-8")
    return shutil.copytree(original, tmp_path / "run")


def assert_harmless(capsys, path, message):
    before = contents(path.parent)
    assert_usage_error(run_in_process(capsys, *RESUME, path), message)
    assert run_in_process(capsys, "status", path).code in {None, 2}
    assert before == contents(path.parent)


@pytest.mark.parametrize(
    ("keys", "value", "message"),
    [
        (("of", "scenario"), "absent:model", "was started with scenario"),
        (("generation",), "../outside", "not a valid checkpoint"),
        (("told", "levels"), [-1], "not a valid checkpoint"),
        (("mark",), [], "is damaged"),
        (("mark", "levels", 1, "name"), "../outside", "invalid file name"),
        (("mark", "levels", 0, "size"), 2**40, "invalid shape"),
        (("mark", "levels", 0, "blocks"), [[0, 0]], "invalid shape"),
        (("mark", "levels", 0, "blocks"), [[2**60, 6]], "too short"),
        (("mark", "levels", 1, "width"), 5, "levels do not match"),
        (("mark", "logs", "buckets"), [0, 0], "differ in length"),
        (("mark", "search", "done"), -1, "is damaged"),
        (("mark", "search", "taken"), [], "counts of actions"),
    ],
)
def test_invalid_header(keys, value, message, path, capsys):
    """Names and sizes are validated before they are used."""
    edit_header(path, keys, value)
    assert_harmless(capsys, path, message)


@pytest.mark.parametrize(
    ("name", "dtype", "index", "value"),
    [
        ("buckets", np.uint16, 3, 4096),
        ("questions", np.int64, 0, -1),
        ("rows-0", np.int32, -6, 10**9),
        ("rows-0", np.int32, -6, -1),
        ("rows-0", np.int32, -1, 10**9),
    ],
)
def test_index_out_of_range(path, capsys, *, name, dtype, index, value):
    """No stored index reaches a kernel unchecked."""
    numbers = np.fromfile(path / name, dtype)
    numbers[index] = value
    numbers.tofile(path / name)
    edit_header(path, ("mark", "logs", name, 1), int(numbers.sum(dtype=np.int64)) % 2**64)
    assert_harmless(capsys, path, "is damaged")


@pytest.mark.parametrize(
    ("edits", "message"),
    [
        ({("mark", "search", "counts", 1): 99}, "a level is missing"),
        ({("mark", "search", "digest"): "other", ("told", "levels"): [1]}, "a level is missing"),
        ({("mark", "search", "digest"): "other", ("mark", "search", "done"): 10**6}, "levels do not match"),
    ],
)
def test_inconsistent_header(edits, message, path, capsys):
    """With another digest, the search would be repeated and compared with the stored counts."""
    for keys, value in edits.items():
        edit_header(path, keys, value)
    assert_harmless(capsys, path, message)


def test_duplicate_state(path, capsys):
    for name, dtype in (("prints", np.uint64), ("buckets", np.uint16)):
        numbers = np.fromfile(path / name, dtype)
        numbers[1] = numbers[0]
        numbers.tofile(path / name)
        edit_header(path, ("mark", "logs", name, 1), sum(numbers.tolist()) % 2**64)
    assert_harmless(capsys, path, "it contains a duplicate state")


def test_directory_in_place_of_a_file(path, capsys):
    (path / "prints").unlink()
    (path / "prints").mkdir()
    assert_harmless(capsys, path, "prints cannot be read")


def test_a_hard_link_backup_stays_unchanged(path, capsys):
    backup = shutil.copytree(path, path.with_name("backup"), copy_function=os.link)
    before = contents(backup)
    assert run_in_process(capsys, *RESUME, path).code == 20
    assert contents(backup) == before


@pytest.mark.parametrize(
    ("name", "link"),
    [
        ("lock", os.link),
        *(
            (name, os.symlink)
            for name in ("lock", "checkpoint.json", "checkpoint.json.new", "prints", "node-0/rows-0")
        ),
    ],
)
def test_never_writes_through_a_link(name, link, path, capsys):
    (path / name).parent.mkdir(exist_ok=True)
    (path / name).unlink(missing_ok=True)
    try:
        link(path.parent / "outside", path / name)
    except OSError:
        pytest.skip("this account or file system cannot create links")
    assert_harmless(capsys, path, "is a link")


def test_status_escapes_control_characters(path, capsys):
    edit_header(path, ("of", "scenario"), "\x1b[2J")
    assert "scenario \\x1b[2J" in run_in_process(capsys, "status", path).out


def test_resumes_with_windows_quirks(path, capsys, monkeypatch):
    """The lock file is missing, the header is UTF-16, and a reader blocks the first attempt to replace it."""
    expected = outcome(run_in_process(capsys, *RESUME, shutil.copytree(path, path.parent / "copy")))
    (path / checkpoint.LOCK).unlink(missing_ok=True)
    (path / checkpoint.HEADER_FILE).write_text(
        (path / checkpoint.HEADER_FILE).read_text(encoding="utf-8"), encoding="utf-16"
    )

    def blocked(*_):
        monkeypatch.undo()
        raise PermissionError

    monkeypatch.setattr(Path, "replace", blocked)
    assert expected == outcome(run_in_process(capsys, *RESUME, path))
