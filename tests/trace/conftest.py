"""Fixtures for showing traces quickly, and for writing user-defined mutants in a temporary directory."""

import sys
from collections.abc import Callable, Iterator
from importlib import invalidate_caches
from pathlib import Path

import pytest
from proof_notes import omit_proof_notes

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


@pytest.fixture(autouse=True)
def _without_proofs(monkeypatch: pytest.MonkeyPatch) -> None:
    omit_proof_notes(monkeypatch)


@pytest.fixture(autouse=True)
def _importable_directory(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    """A test that a trace runs no code shows nothing unless that code could be imported."""
    monkeypatch.setattr(sys, "path", [str(tmp_path), *sys.path])


@pytest.fixture
def write_mutant(tmp_path: Path) -> Iterator[Callable[..., str]]:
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
