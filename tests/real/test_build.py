"""How etcd's driver is built, with a Go that only notes what it is asked."""

import os
import subprocess
import sys
from pathlib import Path

import pytest
from click.testing import CliRunner

from seatrial.core.errors import WrongUsage
from seatrial.real.build import etcd
from seatrial.real.command import driver

GO = """#!/bin/sh
echo "$@" >> "$NOTES"
case $1 in
    get) case $2 in *v3.9.9) printf "not found:\\n\\tno such version\\n" >&2; exit 1 ;; esac ;;
    build) cat *.go > driver ;;
esac
"""


@pytest.fixture
def notes(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Return where Go notes its commands, with a cache of our own."""
    go = tmp_path / "bin" / "go"
    go.parent.mkdir()
    go.write_text(GO, "utf-8")
    go.chmod(0o755)
    monkeypatch.setenv("PATH", f"{go.parent}{os.pathsep}{os.environ['PATH']}")
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    monkeypatch.delenv("SEATRIAL_CACHE_DIR", raising=False)
    monkeypatch.setenv("NOTES", str(tmp_path / "notes"))
    return tmp_path / "notes"


def test_a_version_is_built_once(notes: Path, capsys: pytest.CaptureFixture[str]) -> None:
    (program,) = etcd("v3.5.0")
    assert etcd("v3.5.0") == (program,)
    assert notes.read_text("utf-8").splitlines() == [
        "get go.etcd.io/etcd/raft/v3@v3.5.0",
        "build -tags values -o driver .",
    ]
    told = "building the driver for go.etcd.io/etcd/raft/v3 v3.5.0, once on this machine\n"
    assert capsys.readouterr() == ("", told)
    assert Path(program).parent == notes.parent / "cache" / "seatrial"
    assert '"go.etcd.io/etcd/raft/v3/raftpb"' in Path(program).read_text("utf-8")
    assert etcd() != etcd("v3.6.0") != (program,)


def test_the_command_names_what_it_built(notes: Path) -> None:
    ran = CliRunner().invoke(driver, ["build", "v3.5.0", "v3.6.0"], catch_exceptions=False)
    assert ran.stdout.splitlines() == [*etcd("v3.5.0"), *etcd("v3.6.0")]
    assert notes.read_text("utf-8").count("build") == 2


def test_a_windows_driver_is_an_exe(notes, monkeypatch):
    monkeypatch.setattr("seatrial.core.platform.WINDOWS", True)
    (program,) = etcd()
    assert program.endswith(".exe")
    assert Path(program).is_file()


def test_two_processes_at_once(notes: Path) -> None:
    """Both may build, and each finds a whole program: the last to end leaves its own."""
    command = [sys.executable, "-c", "from seatrial.real.build import etcd; print(*etcd())"]
    both = [subprocess.Popen(command, stdout=subprocess.PIPE, text=True) for _ in range(2)]
    (program, again) = (run.communicate()[0].strip() for run in both)
    assert program == again
    assert os.access(program, os.F_OK)
    assert [path.name for path in Path(program).parent.iterdir()] == [Path(program).name]
    assert notes.read_text("utf-8").count("build") in {1, 2}


def test_what_cannot_be_built(notes: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    with pytest.raises(WrongUsage, match=r"raft/v3 v3\.9\.9 cannot be built: go get says: no such version"):
        etcd("v3.9.9")
    with pytest.raises(
        WrongUsage, match=r"invalid version of etcd's Raft library: 3\.7 \(expected one like v3\.7\.0"
    ):
        etcd("3.7")
    monkeypatch.setenv("XDG_CACHE_HOME", str(notes))  # a file
    with pytest.raises(
        WrongUsage, match=r"no driver can be kept in .*: Not a directory; set SEATRIAL_CACHE_DIR"
    ):
        etcd()
    monkeypatch.setenv("XDG_CACHE_HOME", str(notes.parent / "cache"))
    monkeypatch.setenv("PATH", "")
    with pytest.raises(WrongUsage, match=r"there is no Go \(expected the command go, 1\.23 or newer\)"):
        etcd()
