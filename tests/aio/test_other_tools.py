"""Mocks, time travel, timeouts and late imports work or are refused, and nothing reaches later tests."""

import asyncio
import cProfile
import datetime as dt
import gc
import os
import random
import re
import signal
import subprocess
import sys
import time
from contextlib import suppress
from importlib import import_module
from unittest import mock

import pytest
from prerequisites import required_module
from simulated import booting, on_one_host, passing, run

from seatrial import WrongUsage
from seatrial.aio.isolation import sandbox
from seatrial.core import interpreter
from seatrial.support.clock import clock

START = dt.datetime(2026, 1, 1, tzinfo=dt.UTC).timestamp()
HERE = rf"{re.escape(__file__)}:\d+"

needs_alarm = pytest.mark.skipif(not hasattr(signal, "SIGALRM"), reason="needs SIGALRM")


@pytest.fixture(autouse=True)
def _hide_lazy_attributes(monkeypatch):
    """Keep freezegun, which reads every attribute of every module, from importing half of the suite."""
    for module in [*sys.modules.values()]:
        if type(module) is type(sys) and "__dir__" in vars(module):
            monkeypatch.delattr(module, "__dir__")


def tool(name):
    return required_module(name, "pip install '.[interop]'")


async def read_clocks(host, stored_time=time.time, stored_class=dt.datetime):
    start = time.monotonic()
    await asyncio.sleep(7)
    stamps = [
        time.time(),
        stored_time(),
        *(cls.now(dt.UTC).timestamp() for cls in (dt.datetime, stored_class)),
    ]
    return {round(time.monotonic() - start), *(round(stamp - START) for stamp in stamps)}


FREEZERS = {
    "mock": lambda: mock.patch("time.time", return_value=1e9),
    "freezegun": lambda: tool("freezegun").freeze_time("2001-09-09 01:46:40"),
    "time-machine": lambda: tool("time_machine").travel(1e9, tick=False),
}


@pytest.mark.slow
@pytest.mark.parametrize("name", FREEZERS)
def test_a_frozen_clock_around_a_test_does_not_reach_the_hosts(name):
    with FREEZERS[name]():
        assert {7} == on_one_host(read_clocks)
        assert 1e9 == time.time()
    assert 1e9 != time.time()


@pytest.mark.slow
def test_freezegun_does_not_stop_time_limits():
    before = clock.now()
    with FREEZERS["freezegun"]():
        during = clock.now()
    assert before <= during <= clock.now()


@pytest.mark.parametrize("name", ["mock", pytest.param("freezegun", marks=pytest.mark.slow)])
def test_a_host_may_freeze_its_clock_briefly(name):
    freezer = FREEZERS[name]()

    async def freeze(host):
        with freezer:
            frozen = time.time()
        return frozen, await read_clocks(host)

    assert (1e9, {7}) == on_one_host(freeze)


@pytest.mark.slow
@pytest.mark.parametrize("name", ["freezegun", "time-machine"])
def test_a_host_that_stops_every_clock_is_refused(name):
    freezer = FREEZERS[name]()

    async def freeze(host):
        freezer.start()

    with pytest.raises(WrongUsage, match=f"{HERE}: n1 .*{name}"):
        on_one_host(freeze)
    assert 1e9 != time.time()
    with freezer:
        assert 1e9 == time.time()


@pytest.mark.slow
@pytest.mark.parametrize("name", ["freezegun", "time-machine"])
def test_moving_the_clock_of_a_fixture_is_refused(name):
    with FREEZERS[name]() as frozen, pytest.raises(WrongUsage, match=f"{HERE}: client .*{name}"):
        on_one_host(read_clocks, before_run=lambda _: frozen.move_to("2024-02-29"))


def test_mocks_that_hosts_undo_in_the_wrong_order_do_not_stay():
    async def boot(self, host):
        with mock.patch("time.ctime"):
            await asyncio.sleep(1)

    original = time.ctime
    passing(booting(boot))
    assert original is time.ctime


def test_mocks_of_sleep_and_random_stay_in_effect():
    async def use(host):
        time.sleep(3)  # noqa: ASYNC251
        return random.random()

    with mock.patch("time.sleep") as sleep, mock.patch("random.random", return_value=0.5):
        assert 0.5 == on_one_host(use)
    sleep.assert_any_call(3)


def test_a_patched_function_stays_a_key_under_a_profiler():
    names = {time.time: "wall"}

    async def look_up(host):
        return names[time.time], {time.monotonic}

    with cProfile.Profile():
        name, created = on_one_host(look_up)
    assert "wall" == name == names[time.time]
    assert time.monotonic in created


@pytest.fixture
def write_module(tmp_path, monkeypatch):
    def write(folder, source):
        (tmp_path / folder).mkdir()
        (tmp_path / folder / "imported_late.py").write_text(source)
        monkeypatch.syspath_prepend(tmp_path / folder)

    yield write
    sys.modules.pop("imported_late", None)


@pytest.mark.slow
@pytest.mark.parametrize("folder", ["project", "site-packages"])
def test_a_late_import_keeps_nothing_simulated(folder, write_module):
    write_module(
        folder, "from os import getpid\nimport datetime\nPID = getpid()\nnow = datetime.datetime.now"
    )

    async def load(host):
        return import_module("imported_late").now(dt.UTC).timestamp()

    assert START == round(on_one_host(load))
    module = import_module("imported_late")
    assert os.getpid() == module.PID == module.getpid()
    assert START != round(module.now(dt.UTC).timestamp())
    assert START == round(on_one_host(load))


def test_a_private_copy_of_a_library_reads_simulated_values(write_module):
    write_module("site-packages", "import time\nSTARTED = time.time()")

    async def load(host):
        return host.import_private("imported_late").STARTED

    assert START == round(on_one_host(load))


LIBRARY = """
import asyncio, time

def block():
    time.sleep(1)

async def work():
    await asyncio.sleep(1)
    block()

async def task():
    asyncio.create_task(work())

async def timer():
    asyncio.get_running_loop().call_later(1, block)

async def job():
    await asyncio.to_thread(block)

async def nested():
    asyncio.create_task(job())
"""


@pytest.mark.slow
@pytest.mark.parametrize("name", ["work", "task", "timer", "job", "nested"])
def test_a_refusal_in_a_library_names_the_line_of_the_user(name, write_module):
    write_module("site-packages", LIBRARY)

    async def start(host):
        await getattr(import_module("imported_late"), name)()
        await asyncio.sleep(5)

    line = re.escape(f"{__file__}:{start.__code__.co_firstlineno + 1}")
    with pytest.raises(WrongUsage, match=rf"imported_late.py:5, \w+ from {line}: n1 calls time.sleep"):
        on_one_host(start)


def alarm():
    """Call the handler as the interpreter would, but at a known point."""
    signal.getsignal(signal.SIGALRM)(signal.SIGALRM, sys._getframe())


@pytest.mark.slow
@needs_alarm
@pytest.mark.parametrize("place", ["boot", "patch_polling", "_empty"])
def test_the_exception_of_a_signal_handler_ends_the_test(place, monkeypatch):
    def expire(*_):
        raise TimeoutError("expired")

    async def boot(self, host):
        if place == "boot":
            with suppress(BaseException):
                alarm()

    if place != "boot":
        monkeypatch.setattr(sandbox, place, lambda _: alarm())
    previous = signal.signal(signal.SIGALRM, expire)
    try:
        with pytest.raises(TimeoutError, match="expired"):
            run(booting(boot))
    finally:
        handler = signal.signal(signal.SIGALRM, previous)
    assert (expire, time, True) == (handler, time.time.__self__, gc.isenabled())


ENDLESS = """
import time, pytest
from seatrial import FuzzAsyncio, operation

@pytest.mark.timeout(1, func_only=True)
class TestEndless(FuzzAsyncio):
    stall_seconds = 600

    async def boot(self, host):
        pass

    @operation
    async def work(self, host):
        while True:
            sum(range(1000))

def test_later():
    assert time.time.__self__ is time
"""


@needs_alarm
@pytest.mark.slow
@pytest.mark.usefixtures("_installed_for_subprocesses")
def test_pytest_timeout_reports_its_own_failure(tmp_path):
    tool("pytest_timeout")
    (tmp_path / "test_endless.py").write_text(ENDLESS)
    command = [sys.executable, "-m", "pytest", "--tb=short"]
    output = subprocess.run(command, cwd=tmp_path, capture_output=True, encoding="utf-8", check=False).stdout
    assert re.search(r"(?s)\nE +Failed: Timeout.*1 failed, 1 passed", output), output
    assert not (tmp_path / "seatrial-traces").exists()


def test_an_untested_python_is_refused_unless_overridden(monkeypatch):
    monkeypatch.setattr(interpreter, "NEWEST_TESTED", (3, 10))
    for value, message in (("", f"untested on .* set {interpreter.OVERRIDE}=1"), ("yes", "set it to 1 or 0")):
        monkeypatch.setenv(interpreter.OVERRIDE, value)
        with pytest.raises(WrongUsage, match=message):
            on_one_host(read_clocks)
    monkeypatch.setenv(interpreter.OVERRIDE, "1")
    assert {7} == on_one_host(read_clocks)
