"""Run these tests first, and give each plain state machine a share of ``--fuzz-time`` and a row."""

from pathlib import Path
from time import monotonic

import pytest
from hypothesis import settings
from hypothesis.stateful import run_state_machine_as_test

from seatrial.testing._summary import ROW, Row
from seatrial.testing.pytest_workers import is_fuzz_test

MACHINE_SECONDS = pytest.StashKey[float]()


def is_machine(item):
    return item.path.parent == Path(__file__).parent and not is_fuzz_test(item)


def pytest_collection_modifyitems(items):
    items.sort(key=lambda item: item.path.parent != Path(__file__).parent)


def pytest_collection_finish(session):
    option = session.config.option
    machines = sum(map(is_machine, session.items))
    if option.seatrial_fuzz_time and machines:
        share = option.seatrial_fuzz_time / (machines + sum(map(is_fuzz_test, session.items)))
        session.config.stash[MACHINE_SECONDS] = share
        option.seatrial_fuzz_time -= share * machines


@pytest.hookimpl(wrapper=True)
def pytest_runtest_call(item):
    if not is_machine(item):
        return (yield)
    machine = getattr(item.module, item.parent.name.removeprefix("Test"))
    deadline = monotonic() + item.config.stash.get(MACHINE_SECONDS, 0)
    lengths = []

    def count_steps(state):
        if hasattr(state, "cluster"):
            lengths.append(len(state.cluster.steps))

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(machine, "teardown", count_steps)
        while monotonic() < deadline:
            run_state_machine_as_test(machine, settings=settings(item.cls.settings, derandomize=False))
        result = yield
    row = Row(runs=len(lengths), steps=sum(lengths), situations=[0, 0], gaps=[], faults_off=[], notes=[])
    item.user_properties.append((ROW, row))
    return result
