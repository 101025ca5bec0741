"""Helpers for running the CLI and inspecting its exit code, stdout and stderr."""

import json
import os
import signal
import subprocess
import sys
from pathlib import Path
from typing import Any

import pytest
from attrs import frozen

from seatrial.checker.jit.loader import COMPILING
from seatrial.cli.main import main

ROOT = Path(__file__).parents[2]
SUPPORT_DIR = Path(__file__).parent


@frozen
class CliResult:
    """The exit code, stdout and stderr of a command."""

    code: object
    out: str
    err: str

    @property
    def json(self) -> Any:
        return json.loads(self.out)


def run_in_process(capsys: pytest.CaptureFixture[str], *args: object) -> CliResult:
    """Run a CLI command in-process."""
    with pytest.raises(SystemExit) as exit_info:
        main([str(arg) for arg in args])
    out, err = capsys.readouterr()
    return CliResult(exit_info.value.code, out, err)


def start_subprocess(*args: object, **environment: str) -> "subprocess.Popen[bytes]":
    """Start a CLI command as a subprocess in this directory, so that it can import the test models."""
    return subprocess.Popen(
        [sys.executable, "-m", "seatrial", *map(str, args)],
        cwd=SUPPORT_DIR,
        env={**os.environ, "PYTHONPATH": str(ROOT), **environment},
        stdout=subprocess.PIPE,
        stderr=subprocess.PIPE,
        # Shells start background jobs with SIGINT ignored; do not let the child inherit that.
        preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL),  # noqa: PLW1509  # no threads yet
    )


def wait_for_exit(process: "subprocess.Popen[bytes]", seconds: float = 1800) -> CliResult:
    """Wait for a subprocess to exit. The timeout only guards against hangs."""
    out, err = process.communicate(timeout=seconds)
    return CliResult(process.returncode, out.decode(), err.decode())


def assert_usage_error(result: CliResult, *fragments: str) -> None:
    """Assert exit code 2, empty stdout, and a one-line error that contains every fragment.

    An error raised during a search may be preceded by the notice that kernels are being compiled.
    """
    assert (result.code, result.out) == (2, "")
    error = result.err.removeprefix(f"seatrial: {COMPILING}\n")
    assert error.startswith("seatrial: ")
    assert error.count("\n") == 1, "the error must be a single line"
    assert error.endswith("\n")
    for fragment in fragments:
        assert fragment in error
