"""Fixtures for running commands and writing user-defined mutants in a temporary directory."""

import sys
from collections.abc import Callable, Iterator
from functools import partial
from importlib import invalidate_caches
from pathlib import Path

import pytest
from console import CliResult, run_in_process

from seatrial.checker.trace import recent
from seatrial.cli import screen

MUTANT_TEMPLATE = """
import itertools
import random
from attrs import evolve
from seatrial.model.kubernetes.rules import Kubernetes
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Durable
numbers = itertools.count(1)
class Mine({base}):
    '''A user-defined mutant.'''
    {method}
"""


@pytest.fixture
def run(
    capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> Callable[..., CliResult]:
    """Run a CLI command in-process, in an empty directory and with no recent traces."""
    monkeypatch.setattr(recent, "cache", lambda: tmp_path / "cache")
    monkeypatch.setattr(sys, "path", [str(tmp_path), *sys.path])
    monkeypatch.setattr(screen, "PLAIN_UPDATE_INTERVAL", 3600)  # no progress lines, even on a slow machine
    monkeypatch.chdir(tmp_path)
    return partial(run_in_process, capsys)


@pytest.fixture
def write_mutant(run: Callable[..., CliResult], tmp_path: Path) -> Iterator[Callable[..., str]]:
    """Return a function that writes a mutant with the given method to a fresh module and returns its name."""

    def write(method: str, base: str = "Raft") -> str:
        sys.modules.pop("own_module", None)
        (tmp_path / "own_module.py").write_text(
            MUTANT_TEMPLATE.format(base=base, method=method), encoding="utf-8"
        )
        invalidate_caches()
        return "own_module:Mine"

    yield write
    sys.modules.pop("own_module", None)
