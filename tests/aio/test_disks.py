"""The speed of disks, the timestamps of files, and bytecode caches."""

import asyncio
import os
import sys
import time
from importlib import import_module

import pytest
from simulated import booting, on_one_host, passing, texts

from seatrial import operation
from seatrial.aio.execution.planner import draw_plan
from seatrial.aio.execution.run import run_plan
from seatrial.aio.fuzz import define
from seatrial.aio.isolation.sandbox import sandbox
from seatrial.aio.plan import Fault, Plan
from seatrial.aio.reporting.shrink import shrink
from seatrial.core.errors import WrongUsage


@pytest.mark.slow
def test_a_program_that_needs_a_fast_disk_fails():
    async def boot(self, host):
        pass

    @operation
    async def put(self, host, key):
        path = host.disk / str(key)
        asyncio.get_running_loop().run_in_executor(None, path.touch)
        await asyncio.sleep(0.005)
        assert path.exists()

    definition = define(booting(boot, hosts=1, put=put, faults=[])())
    with sandbox() as directory:
        plans = [draw_plan(definition, seed, {}) for seed in range(10)]
        failing = [plan for plan in plans if run_plan(directory, definition, plan).failure]
        assert [plan for plan in plans if plan.job_seconds > 0.005] == failing
        plan = shrink(directory, definition, failing[0], run_plan(directory, definition, failing[0]).failure)
        result = run_plan(directory, definition, plan, is_recorded=True)
    assert [f"slow disk: a job of an executor waits up to {plan.job_seconds} s"] == texts(result, "fault")


def test_a_program_recovers_with_a_fast_disk():
    async def boot(self, host):
        for _ in range(300):
            await asyncio.to_thread(bool)

    with sandbox() as directory:
        assert (
            None is run_plan(directory, define(booting(boot, hosts=1)()), Plan(1, job_seconds=0.05)).failure
        )


def test_files_age_with_the_clock_of_their_host():
    async def ages(host):
        path = host.disk / "file"
        path.touch()
        await asyncio.sleep(2)
        (entry,) = os.scandir(host.disk)
        found = [time.time() - item.stat().st_mtime for item in (path, entry, host.disk)]
        for change in (
            path.touch,
            lambda: path.write_bytes(b"x"),
            lambda: os.utime(path, (0, time.time() - 9)),
        ):
            change()
            await asyncio.sleep(1)
            found.append(time.time() - path.stat().st_mtime)
        return found

    assert pytest.approx([2, 2, 2, 1, 1, 10], abs=0.01) == on_one_host(ages)


def test_timestamps_survive_a_crash():
    times = []

    async def boot(self, host):
        if not times:
            (host.disk / "file").touch()
        times.append((host.disk / "file").stat().st_mtime_ns)

    passing(booting(boot, hosts=1), Fault(1, "crash", ("n1",), 1))
    assert times[0] == times[1]


def test_only_bytecode_may_be_written_under_the_cache_prefix(tmp_path, monkeypatch):
    cache = tmp_path / "new" / "cache"
    (tmp_path / "imported_late.py").touch()
    monkeypatch.syspath_prepend(tmp_path)
    monkeypatch.setattr(sys, "pycache_prefix", str(cache))
    monkeypatch.setattr(sys, "dont_write_bytecode", False)

    async def load(host):
        import_module("imported_late")

    async def write(host):
        (cache / "data").touch()

    on_one_host(load)
    sys.modules.pop("imported_late", None)
    assert 1 == len([*cache.rglob("imported_late.*.pyc")])
    with pytest.raises(WrongUsage, match="not on its disk"):
        on_one_host(write)
