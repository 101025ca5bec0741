"""A pytest plugin that runs ``tests/fuzz`` first, and treats its plain state machines like `Fuzz` tests.

seatrial's own plugin knows only `Fuzz` classes. This one gives each ``RuleBasedStateMachine`` in that
directory a share of ``--fuzz-time`` and a row in the summary, so that the files need no code for either.
"""

from pathlib import Path
from time import monotonic

import pytest
from hypothesis import settings
from hypothesis.stateful import run_state_machine_as_test

from _seatrial_pytest import STATISTICS
from seatrial.testing.pytest_workers import is_fuzz_test
from seatrial.testing.summary import ROW, Row

DIRECTORY = Path(__file__).parents[1] / "fuzz"

MACHINE_ROW = pytest.StashKey()
MACHINE_SECONDS = pytest.StashKey[float]()


def is_machine(item):
    return item.path.parent == DIRECTORY and not is_fuzz_test(item)


def pytest_collection_modifyitems(items):
    items.sort(key=lambda item: item.path.parent != DIRECTORY)


def pytest_collection_finish(session):
    """Take the time for the machines out of the total that the `Fuzz` tests share."""
    option = session.config.option
    machines = sum(map(is_machine, session.items))
    if option.seatrial_fuzz_time and machines:
        share = option.seatrial_fuzz_time / (machines + sum(map(is_fuzz_test, session.items)))
        session.config.stash[MACHINE_SECONDS] = share
        option.seatrial_fuzz_time -= share * machines


@pytest.hookimpl(wrapper=True)
def pytest_runtest_call(item):
    """Repeat a machine until its time is up, run its test, and count the steps of all those runs."""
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
    row = Row(runs=len(lengths), steps=sum(lengths), gaps=[], faults_off=[], limits=[], notes=[])
    item.stash[MACHINE_ROW] = row
    return result


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item):
    report = yield
    if MACHINE_ROW in item.stash:
        setattr(report, STATISTICS, {ROW: item.stash[MACHINE_ROW]})
    return report
