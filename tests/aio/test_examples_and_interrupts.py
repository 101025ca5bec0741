"""Each seed gives other runs, stored examples replay, and Ctrl-C during shrinking keeps the failure."""

import signal
import subprocess
import sys

import pytest
from hypothesis import seed, settings
from hypothesis import strategies as st
from hypothesis.database import InMemoryExampleDatabase

from seatrial import CheckFailed, FuzzAsyncio, operation
from seatrial.aio import fuzz
from seatrial.aio.execution.planner import draw_plan
from seatrial.support.shrinking import SHOW_STATUS

pytestmark = pytest.mark.slow


class Idle(FuzzAsyncio):
    hosts = 1
    seconds = 1
    is_broken = False

    async def boot(self, host):
        pass

    @operation
    async def call(self, host):
        assert not self.is_broken


@pytest.fixture
def plans(tmp_path, monkeypatch):
    drawn = []

    def record(*arguments):
        drawn.append(draw_plan(*arguments))
        return drawn[-1]

    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(fuzz, "draw_plan", record)
    return drawn


def variant(*, is_broken=False, **options):
    members = {"settings": settings(derandomize=False, **options), "is_broken": is_broken}
    if is_broken:  # the first run must fail with any seed, but a few calls may all come before the host is up
        members["operations_per_second"] = 200
    return type("Test", (Idle,), {"__qualname__": "<locals>.Test", "__module__": __name__, **members})


@pytest.mark.parametrize("runs", [1, 3])
def test_each_seed_has_its_own_runs_and_the_first_has_no_faults(plans, runs):
    for number in range(3):
        seed(number)(variant(max_examples=runs, database=None))().test_keeps_its_properties()
    assert 3 * runs == len({plan.seed for plan in plans}) == len(plans)
    assert 3 * [False, True, True][:runs] == [bool(plan.faults) for plan in plans]


def test_a_failure_of_the_first_run_is_stored(plans):
    database = InMemoryExampleDatabase()
    for _ in range(2):
        with pytest.raises(CheckFailed):
            variant(is_broken=True, database=database)().test_keeps_its_properties()
    assert [plans[0], plans[0]] == plans


@pytest.mark.parametrize("number", [0, 2**48])
def test_an_example_that_an_earlier_release_stored_is_replayed(plans, monkeypatch, number):
    database = InMemoryExampleDatabase()
    test = variant(is_broken=True, database=database)
    with monkeypatch.context() as earlier:
        earlier.setattr(fuzz, "_stages", lambda _, options: [(st.integers(number, number), options)])
        with pytest.raises(CheckFailed):
            test().test_keeps_its_properties()
    with pytest.raises(CheckFailed):
        test().test_keeps_its_properties()
    assert [number, number] == [plan.seed for plan in plans]


@pytest.mark.usefixtures("plans")
def test_shrinking_shows_its_progress():
    lines = []
    token = SHOW_STATUS.set(lines.append)
    with pytest.raises(CheckFailed):
        variant(is_broken=True, database=None)().test_keeps_its_properties()
    SHOW_STATUS.reset(token)
    assert lines[-1].startswith("shrinking a failure (Ctrl-C keeps it): 1 step")


INTERRUPTED = """
import asyncio, os, signal, sys, _thread
from hypothesis import settings
from seatrial import FuzzAsyncio, operation

RUNS = []
signal.signal(signal.SIGINT, signal.default_int_handler)
signal.signal(signal.SIGTERM, lambda *_: sys.exit("terminated"))

def press(place):
    if place == {place!r} and len(RUNS) == {run} and "SEATRIAL_ASYNCIO_WORKER" not in os.environ:
        RUNS.append(1)
        _thread.interrupt_main(signal.{signal})
        for _ in range(1000): pass

class TestBroken(FuzzAsyncio):
    hosts = 1
    shared_globals = ["test_broken.RUNS"]
    settings = settings(max_examples=5, database=None, derandomize=True)

    def before_run(self):
        RUNS.extend(RUNS[:1])
        press("before_run")

    async def boot(self, host):
        os.environ["INSIDE"] = "1"
        press("boot")
        await asyncio.to_thread(press, "thread")
        try:
            press("caught")
        except BaseException:
            pass
        return []

    @operation
    async def call(self, host):
        host.app.append(1)
        if len(host.app) == 8:
            RUNS[:1] = [1]
            raise LookupError("the eighth call")

def teardown_module():
    assert "INSIDE" not in os.environ

def test_later():
    print("a later test")
"""


def interrupted(directory, **options):
    (directory / "test_broken.py").write_text(INTERRUPTED.format(**options))
    command = [sys.executable, "-m", "pytest", "-qs"]
    return subprocess.run(command, cwd=directory, capture_output=True, text=True, check=False)


# The last two are both reached from boot.
@pytest.mark.parametrize("place", ["before_run", "thread", "caught"])
@pytest.mark.usefixtures("_installed_for_subprocesses")
def test_ctrl_c_during_shrinking_keeps_the_failure(tmp_path, place):
    done = interrupted(tmp_path, place=place, run=5, signal="SIGINT")
    assert pytest.ExitCode.INTERRUPTED == done.returncode
    assert "LookupError: the eighth call" in done.stdout
    assert "To replay it" in done.stdout
    assert "a later test" not in done.stdout
    assert "error" not in done.stdout.splitlines()[-1]
    assert 1 == len([*tmp_path.glob("seatrial-traces/*.json")])


@pytest.mark.usefixtures("plans")
@pytest.mark.parametrize(
    "function",
    [
        "sharing.one_time.OneTimeSetup.explains",
        "sharing.verdict.SharedGlobals._find_causes",
        "sharing.stale_results.StaleResults.judge",
        "sharing.verdict.SharedGlobals.note",
        "reporting.report._save",
        "restoring.module_state.ModuleState._write_totals",
    ],
)
def test_ctrl_c_at_any_time_after_a_failure_keeps_it(monkeypatch, capsys, function):
    monkeypatch.setattr(f"seatrial.aio.{function}", lambda *_: signal.raise_signal(signal.SIGINT))
    handler = signal.signal(signal.SIGINT, signal.default_int_handler)
    try:
        with pytest.raises(KeyboardInterrupt):
            variant(is_broken=True, database=None)().test_keeps_its_properties()
    finally:
        signal.signal(signal.SIGINT, handler)
    assert "assert not self.is_broken" in capsys.readouterr().err


@pytest.mark.usefixtures("_installed_for_subprocesses")
def test_another_signal_during_shrinking_is_not_taken_for_ctrl_c(tmp_path):
    done = interrupted(tmp_path, place="boot", run=5, signal="SIGTERM")
    assert "SystemExit: terminated" in done.stdout
    assert "a later test" in done.stdout


@pytest.mark.parametrize("print_blob", [True, False])
@pytest.mark.usefixtures("plans")
def test_print_blob_gets_an_alternative(print_blob):
    with pytest.raises(CheckFailed) as failure:
        variant(is_broken=True, database=None, print_blob=print_blob)().test_keeps_its_properties()
    assert print_blob == ("print_blob has no effect" in str(failure.value))
