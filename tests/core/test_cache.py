"""The location of the user's cache directory, and eviction of unused entries."""

import os
import time
from pathlib import Path

import pytest
from platformdirs import user_cache_path

from seatrial.support.cache import MAX_UNUSED_SECONDS, cache, mark_used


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


def test_stale_entries_are_evicted(tmp_path: Path) -> None:
    """Stale files and directories are removed, except the entry in use and entries with another prefix."""
    names = ("etcd-new", "etcd-old", "etcd-used", "kernels-old")
    (tmp_path / "etcd-directory").mkdir()
    (tmp_path / "etcd-directory" / "main.go").touch()
    for name in names:
        (tmp_path / name).touch()
    long_ago = time.time() - MAX_UNUSED_SECONDS - 60
    for name in (*names[1:], "etcd-directory"):
        os.utime(tmp_path / name, (long_ago, long_ago))
    mark_used(tmp_path / "etcd-used")
    assert {path.name for path in tmp_path.iterdir()} == {"etcd-new", "etcd-used", "kernels-old"}
    assert (tmp_path / "etcd-used").stat().st_mtime > long_ago + MAX_UNUSED_SECONDS
