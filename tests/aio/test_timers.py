"""A timer never fires early by a host's own clock, although each reading advances that clock."""

import asyncio
import time
from contextlib import suppress

import pytest
from attrs import evolve
from simulated import booting

from seatrial.aio.execution.planner import draw_plan
from seatrial.aio.execution.run import run_plan
from seatrial.aio.fuzz import define
from seatrial.aio.isolation.sandbox import sandbox


async def time_out(seconds):
    with suppress(TimeoutError):
        async with asyncio.timeout(seconds):
            await asyncio.Event().wait()


async def call_at(seconds):
    loop = asyncio.get_running_loop()
    event = asyncio.Event()
    loop.call_at(loop.time() + seconds, event.set)
    await event.wait()


@pytest.mark.parametrize(
    ("wait", "clock"), [(asyncio.sleep, time.monotonic), (time_out, time.time), (call_at, time.perf_counter)]
)
def test_a_wait_is_long_enough_except_in_a_plan_of_format_1(wait, clock):
    elapsed = []

    async def boot(self, host):
        start = max(clock() for _ in range(50))
        await wait(0.01)
        elapsed.append(clock() - start)

    test = define(booting(boot, hosts=1)())
    plan = draw_plan(test, 0, {})
    with sandbox() as directory:
        run_plan(directory, test, plan)
        run_plan(directory, test, evolve(plan, has_exact_timers=False))
    exact, early = elapsed
    assert early < 0.01 <= exact < 0.0101
