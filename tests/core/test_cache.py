"""What nobody uses any more does not pile up in the user's cache folder."""

import os
import time
from pathlib import Path

import pytest
from platformdirs import user_cache_path

from seatrial.core.cache import UNUSED, cache, note_use


def test_a_user_without_a_home(monkeypatch: pytest.MonkeyPatch) -> None:
    """It is as with a home that cannot be written to."""
    for name in ("HOME", "XDG_CACHE_HOME", "SEATRIAL_CACHE_DIR"):
        monkeypatch.delenv(name, raising=False)
    monkeypatch.setattr("os.getuid", lambda: 54329)
    note_use(cache() / "kernels-new")
    with pytest.raises(NotADirectoryError):
        cache().mkdir(parents=True)


def test_variables_override_the_directory_of_the_platform(tmp_path, monkeypatch):
    for name in ("XDG_CACHE_HOME", "SEATRIAL_CACHE_DIR"):
        monkeypatch.setenv(name, "")
    assert cache() == user_cache_path("seatrial", appauthor=False)
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path))
    assert cache() == tmp_path / "seatrial"
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("SEATRIAL_CACHE_DIR", "relative")
    assert cache() == tmp_path / "relative"


def test_what_was_not_used_for_long_is_removed(tmp_path: Path) -> None:
    """Whether it is a file or a folder; what is used now stays, however old, and so does another kind."""
    names = ("etcd-new", "etcd-old", "etcd-used", "kernels-old")
    (tmp_path / "etcd-folder").mkdir()
    (tmp_path / "etcd-folder" / "main.go").touch()
    for name in names:
        (tmp_path / name).touch()
    long_ago = time.time() - UNUSED - 60
    for name in (*names[1:], "etcd-folder"):
        os.utime(tmp_path / name, (long_ago, long_ago))
    note_use(tmp_path / "etcd-used")
    assert {path.name for path in tmp_path.iterdir()} == {"etcd-new", "etcd-used", "kernels-old"}
    assert (tmp_path / "etcd-used").stat().st_mtime > long_ago + UNUSED
