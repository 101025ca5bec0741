"""Exceptions in the background, and those that a program never retrieves."""

import asyncio
import gc
import os
import sys
from functools import partial

import pytest
from hypothesis import assume
from simulated import booting, run

from seatrial import WrongUsage, after_recovery, operation
from seatrial.aio.plan import Call, Fault

READ = Call(1, "read", "n1", {})


async def idle(self, host):
    pass


async def fail():
    raise KeyError("lost")


async def cancel_too_late():
    task = asyncio.create_task(fail())
    await asyncio.sleep(1)
    task.cancel()


def kept(coroutine):
    return lambda host: setattr(host, "app", asyncio.create_task(coroutine()))


def with_own_handler(_host):
    asyncio.get_running_loop().set_exception_handler(lambda *_: None)
    asyncio.get_running_loop().call_soon({}.popitem)


HIDDEN = {  # what a host does, and the exception that it raises
    "released task": (lambda _: asyncio.create_task(fail()) and None, "KeyError"),
    "retained task": (kept(fail), "KeyError"),
    "cancelled after it failed": (kept(cancel_too_late), "KeyError"),
    "gather": (lambda _: asyncio.gather(fail(), asyncio.sleep(0)), "KeyError"),
    "direct task": (lambda host: setattr(host, "app", asyncio.Task(fail())), "KeyError"),
    "executor": (lambda _: asyncio.get_running_loop().run_in_executor(None, {}.popitem), "KeyError"),
    "callback": (lambda _: asyncio.get_running_loop().call_later(1, {}.popitem), "KeyError"),
    "own handler": (with_own_handler, "KeyError"),
    "exit": (lambda _: asyncio.get_running_loop().call_later(1, sys.exit), "SystemExit"),
    "hard exit": (lambda _: asyncio.get_running_loop().call_later(1, os._exit, 1), "SystemExit"),
    "stop": (lambda _: asyncio.get_running_loop().stop(), "SystemExit"),
    "pytest.fail": (lambda _: asyncio.get_running_loop().call_soon(pytest.fail), "Failed"),
}


@pytest.mark.slow
@pytest.mark.parametrize("name", HIDDEN)
def test_an_exception_in_the_background_fails(name):
    action, expected = HIDDEN[name]

    async def boot(self, host):
        action(host)
        gc.collect()
        gc.freeze()

    title = run(booting(boot, hosts=1, log_level="CRITICAL")).failure.title
    assert title.endswith(f" raises {expected}")


@pytest.mark.parametrize(("error", "fails"), [(AssertionError, True), (KeyError, False)])
def test_a_crash_does_not_erase_a_failed_assertion(error, fails):
    async def task():
        raise error

    async def boot(self, host):
        return asyncio.create_task(task()) if self.now < 1 else None

    assert fails == (run(booting(boot, hosts=1), Fault(1, "crash", ("n1",), 1)).failure is not None)


@pytest.mark.filterwarnings("ignore:Using `assume` outside")
@pytest.mark.parametrize(
    ("skip", "remedy"), [(pytest.skip, "with a mark"), (partial(assume, condition=False), "raise Rejected")]
)
@pytest.mark.parametrize("decorator", [operation, after_recovery])
def test_a_run_cannot_be_skipped(skip, remedy, decorator):
    async def read(self, host):
        skip()

    with pytest.raises(
        WrongUsage, match=rf"test_hidden_exceptions.py:\d+: a run cannot be skipped.*{remedy}"
    ):
        run(booting(idle, read=decorator(read)), *[READ] * (decorator is operation))
