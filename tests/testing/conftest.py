"""Fixtures for tests that run pytest or Python on a user's project."""

import sys

import pytest
from children import installed_copy


@pytest.fixture(autouse=True)
def _installed_for_subprocesses(monkeypatch):
    monkeypatch.setenv("PYTHONPATH", installed_copy())


@pytest.fixture
def run_pytest_here(tmp_path, monkeypatch, capsys):
    """Return a function that runs pytest on the source of a test file, and returns the output.

    Unlike a subprocess, it need not import seatrial again, and it obeys the ``stages`` marker.
    """
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(sys, "path", [*sys.path])

    def run_pytest_here(source, *arguments, code=0):
        (tmp_path / "test_mine.py").write_text(source, encoding="utf-8")
        # One plugin would collect all garbage of this process, and the other would replace its handler.
        result = pytest.main(["-p", "no:unraisableexception", "-p", "no:faulthandler", *arguments])
        sys.modules.pop("test_mine", None)
        output = "".join(capsys.readouterr())
        assert code == result, output
        return output

    return run_pytest_here
