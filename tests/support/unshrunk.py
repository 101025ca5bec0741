"""A pytest plugin for tests that do not read a counterexample: a failure is neither shrunk nor repeated."""

import pytest


@pytest.fixture(autouse=True)
def without_shrinking(monkeypatch):
    monkeypatch.setattr("seatrial.testing.counterexample.shrink_run", lambda *_: None)
    monkeypatch.setattr("seatrial.aio.reporting.report._pin_hash_seed", lambda _, saved: (saved, None))
