"""Building the etcd driver, with a fake `go` that logs its arguments."""

import os
import subprocess
import sys
from pathlib import Path

import pytest
from click.testing import CliRunner

from seatrial.cli.driver import driver
from seatrial.core.errors import WrongUsage
from seatrial.real.build import etcd

FAKE_GO = """#!/bin/sh
echo "$@" >> "$GO_LOG"
case $1 in
    get) case $2 in *v3.9.9) printf "not found:\\n\\tno such version\\n" >&2; exit 1 ;; esac ;;
    build) cat *.go > driver ;;
esac
"""


@pytest.fixture
def go_log(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Install the fake `go` and an empty cache, and return the path of the log."""
    go = tmp_path / "bin" / "go"
    go.parent.mkdir()
    go.write_text(FAKE_GO, "utf-8")
    go.chmod(0o755)
    monkeypatch.setenv("PATH", f"{go.parent}{os.pathsep}{os.environ['PATH']}")
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    monkeypatch.delenv("SEATRIAL_CACHE_DIR", raising=False)
    monkeypatch.setenv("GO_LOG", str(tmp_path / "go.log"))
    return tmp_path / "go.log"


def test_a_version_is_built_once(go_log: Path, capsys: pytest.CaptureFixture[str]) -> None:
    (program,) = etcd("v3.5.0")
    assert etcd("v3.5.0") == (program,)
    assert go_log.read_text("utf-8").splitlines() == [
        "get go.etcd.io/etcd/raft/v3@v3.5.0",
        "build -tags values -o driver .",
    ]
    expected = "building the driver for go.etcd.io/etcd/raft/v3 v3.5.0 (first use only)\n"
    assert capsys.readouterr() == ("", expected)
    assert Path(program).parent == go_log.parent / "cache" / "seatrial"
    assert '"go.etcd.io/etcd/raft/v3/raftpb"' in Path(program).read_text("utf-8")
    assert etcd() != etcd("v3.6.0") != (program,)


def test_build_command_prints_driver_paths(go_log: Path) -> None:
    result = CliRunner().invoke(driver, ["build", "v3.5.0", "v3.6.0"], catch_exceptions=False)
    assert result.stdout.splitlines() == [*etcd("v3.5.0"), *etcd("v3.6.0")]
    assert go_log.read_text("utf-8").count("build") == 2


def test_a_windows_driver_is_an_exe(go_log, monkeypatch):
    monkeypatch.setattr("seatrial.support.platform.WINDOWS", True)
    (program,) = etcd()
    assert program.endswith(".exe")
    assert Path(program).is_file()


@pytest.mark.slow
def test_concurrent_builds(go_log: Path) -> None:
    """Both processes may build, but each gets a complete program, and only it and its marker remain."""
    command = [sys.executable, "-c", "from seatrial.real.build import etcd; print(*etcd())"]
    processes = [subprocess.Popen(command, stdout=subprocess.PIPE, text=True) for _ in range(2)]
    (program, again) = (process.communicate()[0].strip() for process in processes)
    assert program == again
    assert os.access(program, os.F_OK)
    name = Path(program).name
    assert {path.name for path in Path(program).parent.iterdir()} == {name, f".{name}.seatrial"}
    assert go_log.read_text("utf-8").count("build") in {1, 2}


def test_build_errors(go_log: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    with pytest.raises(WrongUsage, match=r"raft/v3 v3\.9\.9: go get failed: no such version"):
        etcd("v3.9.9")
    with pytest.raises(
        WrongUsage, match=r"invalid version of etcd's Raft library: 3\.7\. Use .* such as v3\.7\.0"
    ):
        etcd("3.7")
    monkeypatch.setenv("XDG_CACHE_HOME", str(go_log))  # a file
    with pytest.raises(
        WrongUsage, match=r"cannot cache the driver in .*: Not a directory; set SEATRIAL_CACHE_DIR"
    ):
        etcd()
    monkeypatch.setenv("XDG_CACHE_HOME", str(go_log.parent / "cache"))
    monkeypatch.setenv("PATH", "")
    with pytest.raises(WrongUsage, match=r"'go' is not on PATH\. Install Go 1\.23 or newer"):
        etcd()
