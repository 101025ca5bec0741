"""Exceptions that a program catches, replaces or never retrieves, and how they are reported."""

import asyncio
import gc
import logging
import os
import sys
import traceback
from functools import partial
from importlib.util import module_from_spec, spec_from_file_location
from io import StringIO

import pytest
from hypothesis import assume
from hypothesis.stateful import invariant
from simulated import booting, passing, run

from seatrial import WrongUsage, after_recovery, operation
from seatrial.aio.plan import Call, Fault
from seatrial.aio.run import CAUGHT

READ = Call(1, "read", "n1", {})

PROGRAM = """
import math

LIMIT = 2

def check(self, node, unused, missing=None):
    assert (missing is not None and missing.size) or (
        math.prod(node.sizes) + node.sizes.count(0) < sum(LIMIT for unused in "a")
    )

async def validate():
    assert LIMIT < 0
"""


@pytest.fixture
def program(tmp_path):
    """Code outside the test's file, whose assertions pytest does not rewrite."""
    (tmp_path / "program.py").write_text(PROGRAM)
    spec = spec_from_file_location("program", tmp_path / "program.py")
    spec.loader.exec_module(module := module_from_spec(spec))
    return module


async def idle(self, host):
    pass


async def fail():
    raise KeyError("lost")


def catch_assertion(report):
    try:
        raise AssertionError("in a handler")  # noqa: TRY301
    except Exception as error:  # noqa: BLE001
        report(error)


async def assert_later():
    await asyncio.sleep(1)
    raise AssertionError


async def disconnect():
    raise ConnectionError


async def cancel_too_late():
    task = asyncio.create_task(fail())
    await asyncio.sleep(1)
    task.cancel()


async def assert_and_clean_up(clean_up):
    try:
        await assert_later()
    finally:
        await clean_up()


async def log_afterwards():
    try:
        await assert_later()
    except AssertionError as error:
        errors = [error]
    logging.getLogger().error("failed: %r", errors[0])


async def give_up():
    pytest.fail("wrong")


def kept(coroutine):
    return lambda host: setattr(host, "app", asyncio.create_task(coroutine()))


def with_own_handler(_host):
    asyncio.get_running_loop().set_exception_handler(lambda *_: None)
    asyncio.get_running_loop().call_soon({}.popitem)


HIDDEN = {  # what a host does, and the exception that it raises unless it catches an assertion
    "released task": (lambda _: asyncio.create_task(fail()) and None, "KeyError"),
    "retained task": (kept(fail), "KeyError"),
    "cancelled after it failed": (kept(cancel_too_late), "KeyError"),
    "replaced by a network error": (kept(partial(assert_and_clean_up, disconnect)), "AssertionError"),
    "endless clean-up": (kept(partial(assert_and_clean_up, partial(asyncio.sleep, 1e6))), None),
    "logged afterwards": (kept(log_afterwards), None),
    "written to a stream": (lambda _: catch_assertion(lambda _: sys.stderr.write("failed")), None),
    "printed to a file": (lambda _: catch_assertion(partial(print, file=StringIO())), None),
    "pytest.fail in gather": (lambda _: asyncio.gather(give_up(), return_exceptions=True), None),
    "gather": (lambda _: asyncio.gather(fail(), asyncio.sleep(0)), "KeyError"),
    "direct task": (lambda host: setattr(host, "app", asyncio.Task(fail())), "KeyError"),
    "executor": (lambda _: asyncio.get_running_loop().run_in_executor(None, {}.popitem), "KeyError"),
    "logged group": (
        lambda _: logging.getLogger().error("", exc_info=ExceptionGroup("", [AssertionError()])),
        None,
    ),
    "callback": (lambda _: asyncio.get_running_loop().call_later(1, {}.popitem), "KeyError"),
    "own handler": (with_own_handler, "KeyError"),
    "logged assertion": (lambda _: catch_assertion(logging.getLogger().exception), None),
    "assertion in a debug line": (lambda _: catch_assertion(logging.getLogger().debug), None),
    "printed assertion": (lambda _: catch_assertion(print), None),
    "formatted assertion": (lambda _: catch_assertion(traceback.format_exception), None),
    "returned by gather": (
        lambda _: asyncio.gather(assert_later(), return_exceptions=True),
        None,
    ),
    "masked in gather": (lambda _: asyncio.gather(assert_later(), disconnect()), None),
    "unread concurrent future": (
        lambda _: asyncio.run_coroutine_threadsafe(assert_later(), asyncio.get_running_loop()),
        None,
    ),
    "exit": (lambda _: asyncio.get_running_loop().call_later(1, sys.exit), "SystemExit"),
    "hard exit": (lambda _: asyncio.get_running_loop().call_later(1, os._exit, 1), "SystemExit"),
    "stop": (lambda _: asyncio.get_running_loop().stop(), "SystemExit"),
    "pytest.fail": (lambda _: asyncio.get_running_loop().call_soon(pytest.fail), "Failed"),
}


@pytest.mark.slow_except("masked in gather", "callback")
@pytest.mark.parametrize("name", HIDDEN)
def test_an_exception_in_the_background_fails(name):
    action, expected = HIDDEN[name]

    async def boot(self, host):
        action(host)
        gc.collect()
        gc.freeze()

    title = run(booting(boot, hosts=1, log_level="CRITICAL")).failure.title
    assert title.endswith(f" raises {expected}" if expected else CAUGHT)


def test_a_program_may_handle_other_exceptions_and_tolerated_assertions(program):
    async def boot(self, host):
        errors = await asyncio.gather(fail(), program.validate(), return_exceptions=True)
        found.append([traceback.format_exception_only(error) for error in errors])

    found = []
    assert run(booting(boot, hosts=1)).failure.message.endswith("add AssertionError to tolerates.")
    result = passing(booting(boot, hosts=1, tolerates=[AssertionError]))
    assert ([["KeyError: 'lost'\n"], ["AssertionError\n"]], 0) == (found[-1], result.counts["", "tolerated"])


def test_the_assertions_of_the_test_are_never_tolerated():
    @operation
    async def read(self, host):
        await assert_later()

    failure = run(booting(idle, read=read, tolerates=[AssertionError]), READ).failure
    assert "tolerates does not apply to assertions in the file of the test." == failure.message


def test_a_check_may_catch_its_own_assertions_but_not_the_programs(program):
    def catching(coroutine):
        @after_recovery
        async def retries(self):
            await asyncio.gather(coroutine(), return_exceptions=True)

        @invariant()
        def lenient(self):
            catch_assertion(logging.getLogger().debug)

        return booting(idle, retries=retries, lenient=lenient)

    passing(catching(assert_later))
    assert CAUGHT == run(catching(program.validate)).failure.title


def test_an_assertion_from_outside_the_run_does_not_count():
    async def boot(self, host):
        print("started")
        asyncio.get_running_loop().call_soon(lambda: disconnect().send(None))

    catch_assertion(lambda _: passing(booting(boot)))


@pytest.mark.parametrize(("error", "fails"), [(AssertionError, True), (KeyError, False)])
def test_a_crash_does_not_erase_a_failed_assertion(error, fails):
    async def task():
        raise error

    async def boot(self, host):
        return asyncio.create_task(task()) if self.now < 1 else None

    assert fails == (run(booting(boot, hosts=1), Fault(1, "crash", ("n1",), 1)).failure is not None)


def test_an_assertion_in_a_job_counts_if_nobody_gets_its_result():
    async def boot(self, host):
        def job():
            future.cancel()
            raise AssertionError

        future = asyncio.get_running_loop().run_in_executor(None, job)

    assert CAUGHT == run(booting(boot, hosts=1)).failure.title


def test_an_assertion_outside_a_test_module_shows_its_values(program):
    class Node:
        @property
        def sizes(self):
            logging.getLogger().info("this runs again for the message")
            return [3, 4]

    async def boot(self, host):
        program.check(self, Node(), 5)

    failure = run(booting(boot, hosts=1)).failure
    assert "boot raises AssertionError" == failure.title
    assert [
        "where missing = None",
        "where node.sizes = [3, 4]",
        "where LIMIT = 2",
    ] == failure.message.splitlines()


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
