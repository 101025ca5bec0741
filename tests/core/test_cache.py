"""The location of the user's cache directory, and eviction of unused entries."""

import os
import shutil
import subprocess
import sys
import time
from pathlib import Path

import pytest
from platformdirs import user_cache_path

from seatrial.support.cache import MAX_UNUSED_SECONDS, cache, mark_created, mark_used


def test_missing_home_directory_behaves_like_an_unwritable_one(monkeypatch: pytest.MonkeyPatch) -> None:
    for name in ("HOME", "XDG_CACHE_HOME", "SEATRIAL_CACHE_DIR"):
        monkeypatch.delenv(name, raising=False)
    monkeypatch.setattr("os.getuid", lambda: 54329)
    mark_used(cache() / "kernels-new")
    with pytest.raises(NotADirectoryError):
        cache().mkdir(parents=True)


def test_environment_variables_override_the_platform_directory(tmp_path, monkeypatch):
    for name in ("XDG_CACHE_HOME", "SEATRIAL_CACHE_DIR"):
        monkeypatch.setenv(name, "")
    assert cache() == user_cache_path("seatrial", appauthor=False)
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path))
    assert cache() == tmp_path / "seatrial"
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("SEATRIAL_CACHE_DIR", "relative")
    assert cache() == tmp_path / "relative"


def create(file):
    """Write a file as seatrial does."""
    file.parent.mkdir(exist_ok=True)
    file.write_text("ours")
    mark_created(file)


def age(directory):
    long_ago = time.time() - MAX_UNUSED_SECONDS - 60
    for path in directory.iterdir():
        os.utime(path, (long_ago, long_ago), follow_symlinks=not path.is_symlink())


def contents(directory):
    return {path: path.is_dir() or path.read_bytes() for path in directory.rglob("*")}


def test_stale_entries_are_evicted(tmp_path: Path) -> None:
    """Stale files and directories are removed, except the entry in use and entries with another prefix."""
    for name in ("etcd-old", "etcd-used", "etcd-directory/driver", "kernels-old"):
        create(tmp_path / name)
    age(tmp_path)
    create(tmp_path / "etcd-new")
    mark_used(tmp_path / "etcd-used")
    kept = ("etcd-new", "etcd-used", "kernels-old")
    assert {*kept, *(f".{name}.seatrial" for name in kept)} == {path.name for path in tmp_path.iterdir()}
    assert (tmp_path / "etcd-used").stat().st_mtime > time.time() - MAX_UNUSED_SECONDS


def test_only_files_that_seatrial_wrote_are_evicted(tmp_path):
    for name in ("kernels-shared/expand", "kernels-edited", "kernels-replaced", "used/expand"):
        create(tmp_path / name)
    shutil.copytree(tmp_path / "kernels-shared", tmp_path / "kernels-backup")
    (tmp_path / "kernels-empty").mkdir()
    (tmp_path / "kernels-thesis").mkdir()
    for name in ("thesis/notes.txt", "shared/notes.txt", "edited", "0123456789abcdef", "backup.db"):
        (tmp_path / f"kernels-{name}").write_text("mine")
    (tmp_path / "kernels-link").symlink_to("used")
    (tmp_path / "kernels-shared" / "link").symlink_to("expand-copy")
    (tmp_path / "kernels-shared" / "expand-copy").write_text("ours")
    (tmp_path / "kernels-replaced").unlink()
    (tmp_path / "kernels-replaced").symlink_to("used/expand")
    age(tmp_path)
    before = contents(tmp_path)
    mark_used(tmp_path / "kernels-new")
    deleted = {tmp_path / "kernels-shared" / name for name in ("expand", ".expand.seatrial")}
    assert {path: data for path, data in before.items() if path not in deleted} == contents(tmp_path)


@pytest.mark.slow
def test_a_check_marks_all_that_it_caches_and_keeps_the_users_files(tmp_path):
    notes = tmp_path / "kernels-thesis" / "notes.txt"
    notes.parent.mkdir()
    notes.write_text("mine")
    age(tmp_path)
    before = contents(tmp_path)
    command = [sys.executable, "-m", "seatrial", "check", "raft", "--no-deepen"]
    environment = {**os.environ, "SEATRIAL_CACHE_DIR": str(tmp_path), "SEATRIAL_KERNELS": "native"}
    subprocess.run(command, env=environment, capture_output=True, check=True)
    assert before.items() < contents(tmp_path).items()
    age(tmp_path)
    mark_used(tmp_path / "kernels-new")
    assert before == contents(tmp_path)
