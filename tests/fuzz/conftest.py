"""Run these tests first, and give the plain state machine a share of ``--fuzz-time`` and a summary."""

from pathlib import Path
from time import monotonic

import pytest
from hypothesis import settings
from hypothesis.stateful import run_state_machine_as_test

from _seatrial_pytest import PROPERTY
from seatrial.testing.pytest_workers import is_fuzz_test

MACHINE_SECONDS = pytest.StashKey[float]()


def is_machine(item):
    return item.path == Path(__file__).with_name("test_raft_machine.py")


def pytest_collection_modifyitems(items):
    items.sort(key=lambda item: item.path.parent != Path(__file__).parent)


def pytest_collection_finish(session):
    option = session.config.option
    if option.seatrial_fuzz_time and any(map(is_machine, session.items)):
        share = option.seatrial_fuzz_time / (1 + sum(map(is_fuzz_test, session.items)))
        session.config.stash[MACHINE_SECONDS] = share
        option.seatrial_fuzz_time -= share


@pytest.hookimpl(wrapper=True)
def pytest_runtest_call(item):
    if not is_machine(item):
        return (yield)
    machine = item.module.RaftMachine
    deadline = monotonic() + item.config.stash.get(MACHINE_SECONDS, 0)
    lengths = []
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(machine, "teardown", lambda self: lengths.append(len(self.cluster.steps)))
        while monotonic() < deadline:
            run_state_machine_as_test(machine, settings=settings(item.cls.settings, derandomize=False))
        result = yield
    summary = f"raft, as a plain state machine: {len(lengths):,} runs, {sum(lengths):,} steps"
    item.user_properties.append((PROPERTY, summary))
    return result
