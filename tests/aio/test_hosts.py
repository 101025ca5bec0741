"""Crashes, pauses, clocks, disks and private imports."""

import asyncio
import contextvars
import os
import pickle
import socket
import sqlite3
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from itertools import pairwise
from pathlib import Path

import pytest
from hypothesis.stateful import invariant
from simulated import booting, on_one_host, passing, texts

from seatrial import FuzzAsyncio, after_recovery, operation
from seatrial.aio.plan import Call, Fault

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("kind", ["crash", "reboot"])
def test_nothing_of_a_crashed_program_runs(kind):
    class Noisy:
        def __del__(self):
            print("finalizer")

    async def boot(self, host):
        host.app, is_first = Noisy(), self.now < 1
        print("boot")
        asyncio.get_running_loop().call_later(2 if is_first else 100, print, "timer")
        try:
            await asyncio.sleep(100)
        finally:
            print("finally")

    result = passing(booting(boot, hosts=1), Fault(1, kind, ("n1",), 2))
    assert ["boot", "boot"] == texts(result, "log")


def test_the_disk_survives_a_crash_but_buffers_and_locks_do_not():
    seen = []

    async def boot(self, host):
        file = host.disk / "log"
        seen.append(file.read_text() if file.exists() else None)
        host.app = database, log = sqlite3.connect(host.disk / "db", timeout=0), file.open("a")
        database.execute("create table if not exists rows (x)")
        seen.append(database.execute("select count(*) from rows").fetchone()[0])
        database.execute("insert into rows values (1)")
        database.commit()
        database.execute("insert into rows values (2)")  # it keeps the lock
        log.write("flushed")
        log.flush()
        log.write("buffered")

    test = booting(boot, hosts=1)
    passing(test, Fault(1, "crash", ("n1",), 1))
    passing(test)
    assert [None, 0, "flushed", 1, None, 0] == seen


def test_each_host_has_its_own_working_directory():
    start = Path.cwd()

    async def boot(self, host):
        assert start == Path.cwd()
        os.chdir(host.disk)
        await asyncio.sleep(0.5)
        Path(host.name).touch()  # noqa: ASYNC240
        assert [host.name] == [file.name for file in host.disk.iterdir()]

    passing(booting(boot), Fault(1, "crash", ("n1",), 1))
    assert start == Path.cwd()


def test_operations_stay_inside_with_an_eager_task_factory():
    def eager(loop, coroutine, **options):  # like asyncio.eager_task_factory, which needs Python 3.12
        assert socket.gethostname() == "n1"
        return asyncio.Task(coroutine, loop=loop, **options)

    async def boot(self, host):
        asyncio.get_running_loop().set_task_factory(getattr(asyncio, "eager_task_factory", eager))

    @operation
    async def name(self, host):
        return socket.gethostname()

    assert ["#1 returns 'n1'"] == texts(
        passing(booting(boot, name=name), Call(1, "name", "n1", {})), "outcome"
    )


def ticks(*steps, clock):
    """Return the true time and a clock's reading, for each second of a host's timer."""
    readings = []

    async def boot(self, host):
        host.app = "running"
        while True:
            readings.append((self.now, clock()))
            await asyncio.sleep(1)

    passing(booting(boot, hosts=1), *steps)
    return [(round(b[0] - a[0], 2), round(b[1] - a[1], 2)) for a, b in pairwise(readings)][:5]


def test_a_pause_stops_the_program_but_not_its_clock():
    found = ticks(Fault(1.5, "pause", ("n1",), 3.5), clock=time.monotonic)
    assert [1, 4, 1] == [round(reading) for _, reading in found[:3]]


def test_drift_changes_timers_and_clocks_together():
    assert [(0.8, 1.0)] * 3 == ticks(Fault(0, "drift", ("n1",), 4, 1.25), clock=time.time)[:3]


@pytest.mark.parametrize(("clock", "expected"), [(time.time, [1, -4, 1, 6, 1]), (time.monotonic, [1] * 5)])
def test_skew_moves_only_the_wall_clock(clock, expected):
    assert expected == [reading for _, reading in ticks(Fault(1.5, "skew", ("n1",), 2, -5), clock=clock)]


def test_invariants_read_the_true_time_unless_they_ask_a_host():
    differences = set()

    class Program(FuzzAsyncio):
        async def boot(self, host):
            await asyncio.sleep(1)

        @invariant()
        def compare(self):
            if self.now > 0.5:
                differences.add(round(self.cluster[0].call(time.time) - time.time()))

    passing(Program, Fault(0.1, "skew", ("n1",), 5, 30))
    assert {30} == differences


def test_a_host_that_polls_does_not_stop_time():
    async def poll(host):
        end = time.monotonic() + 2
        while time.monotonic() < end:  # noqa: ASYNC110
            await asyncio.sleep(0)
        return True

    assert on_one_host(poll)


@pytest.mark.parametrize(("workers", "is_ordered"), [(1, True), (4, False)])
def test_jobs_keep_their_order_only_with_one_worker(workers, is_ordered):
    async def submit(host):
        done = []
        asyncio.get_running_loop().set_default_executor(ThreadPoolExecutor(workers, "", done.append, (0,)))
        await asyncio.gather(*(asyncio.to_thread(done.append, number) for number in range(1, 20)))
        return done

    done = on_one_host(submit)
    assert ([*range(20)], is_ordered) == (sorted(done), done == sorted(done))


def test_a_job_is_like_another_thread():
    async def submit(host):
        with pytest.raises(RuntimeError, match="no running event loop"):
            await asyncio.to_thread(asyncio.get_running_loop)
        loop, event = asyncio.get_running_loop(), asyncio.Event()
        await asyncio.to_thread(loop.call_soon_threadsafe, event.set)
        return await event.wait()

    assert on_one_host(submit)


@pytest.mark.parametrize(("kind", "expected"), [("crash", []), ("pause", [3])])
def test_jobs_stop_with_their_host(kind, expected):
    done = []

    async def boot(self, host):
        if self.now < 1:
            await asyncio.sleep(1 - self.now - 1e-4)
            asyncio.get_running_loop().run_in_executor(None, lambda: done.append(round(self.now)))

    passing(booting(boot, hosts=1), Fault(1, kind, ("n1",), 2))
    assert expected == done


def test_hosts_do_not_share_context_variables():
    variable, seen = contextvars.ContextVar("name", default=None), []
    variable.set("pytest")

    async def boot(self, host):
        seen.append(variable.get())
        variable.set(host.name)

    passing(booting(boot))
    assert ["pytest"] * 3 == seen


def test_private_imports(tmp_path, monkeypatch):
    """Each start of a program has its own copy, also for late imports and for pickle."""
    (tmp_path / "singleton").mkdir()
    (tmp_path / "singleton" / "__init__.py").write_text("names = []\nclass Thing: pass\n")
    (tmp_path / "singleton" / "late.py").write_text("from singleton import names\n")
    monkeypatch.syspath_prepend(tmp_path)
    monkeypatch.setitem(sys.modules, "singleton", original := type(sys)("singleton"))
    seen = {}

    class Program(FuzzAsyncio):
        async def boot(self, host):
            host.app = host.import_private("singleton")
            host.app.names.append(host.name)

        @after_recovery
        def look(self, host):
            from singleton.late import names  # noqa: PLC0415

            seen[host.name] = names
            assert type(pickle.loads(pickle.dumps(host.app.Thing()))) is host.app.Thing  # noqa: S301

    passing(Program, Fault(1, "crash", ("n2",), 1))
    assert {"n1": ["n1"], "n2": ["n2"], "n3": ["n3"]} == seen
    assert (original, False) == (sys.modules["singleton"], "singleton.late" in sys.modules)
