"""An assertion fails a run, whatever the program does with it."""

import asyncio
import gc
import logging
import subprocess
import sys
from contextlib import ExitStack, suppress
from contextvars import ContextVar
from dataclasses import dataclass
from functools import partial
from importlib.util import module_from_spec, spec_from_file_location
from unittest.mock import Mock

import pytest
from console import ROOT
from hypothesis.stateful import invariant
from simulated import booting, on_one_host, passing, run, texts

from seatrial import Rejected, WrongUsage, after_recovery, operation
from seatrial.aio.checking.outcome import CAUGHT
from seatrial.aio.execution.run import run_plan
from seatrial.aio.fuzz import define
from seatrial.aio.isolation.assertions import MONITORING
from seatrial.aio.isolation.sandbox import sandbox
from seatrial.aio.plan import Call, Plan

pytestmark = pytest.mark.slow

READ = Call(1, "read", "n1", {})

PROGRAM = """
import math

from seatrial import FuzzAsyncio

LIMIT = 2

def check(self, node, unused, missing=None):
    assert (missing is not None and missing.size) or (
        math.prod(node.sizes) + node.sizes.count(0) < sum(LIMIT for unused in "a")
    )

def bug():
    assert LIMIT < 0

def shielded(function):
    try:
        function()
    except Exception:
        pass

async def shielded_coroutine(coroutine):
    try:
        await coroutine
    except Exception:
        pass

class Base(FuzzAsyncio):
    async def boot(self, host):
        self.hook()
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


def own_assertion():
    raise AssertionError("in the file of the test")


def reading(function, **settings):
    """Return a test with an operation that awaits ``function()``."""

    async def read(self, host):
        await function()

    return booting(idle, hosts=1, read=operation(read), **settings)


async def discard(bug):
    with suppress(BaseException):
        bug()


async def replace(replacement, bug):
    try:
        bug()
    except AssertionError:
        raise replacement from None


async def clear_traceback(bug):
    try:
        bug()
    except AssertionError as error:
        error.__traceback__ = None


async def clean_up_late(bug):
    try:
        bug()
    finally:
        await asyncio.sleep(3)


async def cancel_clean_up(bug):
    async def disconnect():
        raise ConnectionError

    async with asyncio.TaskGroup() as group:
        group.create_task(clean_up_late(bug))
        group.create_task(disconnect())


async def gather(bug):
    await asyncio.gather(asyncio.to_thread(bug), return_exceptions=True)


async def cancel_job(bug):
    def job():
        future.cancel()
        bug()

    future = asyncio.get_running_loop().run_in_executor(None, job)


async def finalize(bug):
    type("Resource", (), {"__del__": lambda _: bug()})()


LOSSES = {
    "discarded": discard,
    "replaced by a network error": partial(replace, ConnectionError),
    "replaced by Rejected": partial(replace, Rejected),
    "traceback cleared": clear_traceback,
    "long clean-up": clean_up_late,
    "cancelled clean-up": cancel_clean_up,
    "returned by gather": gather,
    "cancelled job": cancel_job,
    "finalizer": finalize,
}


@pytest.mark.parametrize("name", LOSSES)
def test_a_lost_assertion_fails_at_once_unless_it_is_tolerated(name, program):
    action = partial(LOSSES[name], program.bug)
    failure = run(reading(action), READ).failure
    assert (CAUGHT, "n1", "program.py:14") == (failure.title, failure.host, failure.place)
    assert failure.time == pytest.approx(READ.at, abs=0.01)
    assert failure.message.endswith("add AssertionError to tolerates.")
    passing(reading(action, tolerates=[AssertionError]), READ)


class PlainError(AssertionError):
    pass


class CustomError(AssertionError):
    def __init__(self, *, error):
        self.error = error


class MixedError(ValueError, AssertionError):
    pass


@pytest.mark.parametrize(
    "create",
    [
        PlainError,
        partial(CustomError, error=1),
        MixedError,
        lambda: dataclass(type("DefinedDuringTheRun", (AssertionError,), {}), slots=True)(),
        lambda: type("DefinedDuringTheRun", (ValueError, AssertionError), {})(),
        pytest.fail,
    ],
    ids=["plain", "custom", "mixed", "late dataclass", "late mixed", "pytest.fail"],
)
def test_each_class_of_assertion_counts(create):
    def bug():
        raise create()

    assert CAUGHT == run(reading(partial(discard, bug)), READ).failure.title


def test_classes_of_assertions_behave_the_same_before_during_and_after_a_run():
    class CodedError(Exception):
        def __init__(self, message, code=0):
            super().__init__(message, code)

    class CooperativeError(AssertionError, CodedError):
        def __init__(self):
            super().__init__("invalid")

    class AllocatingError(AssertionError):
        def __new__(cls):
            error = super().__new__(cls)
            error.is_marked = True
            return error

    async def observe(_host=None):
        return CooperativeError().args, AllocatingError().is_marked, CustomError(error=1).error

    members = [{*vars(cls).items()} for cls in (AllocatingError, PlainError)]
    assert asyncio.run(observe()) == on_one_host(observe) == asyncio.run(observe())
    assert members == [{*vars(cls).items()} for cls in (AllocatingError, PlainError)]


@pytest.mark.parametrize("origin", ["fixture", "earlier test", "import", "boot"])
def test_a_stored_assertion_counts_only_in_a_run_that_raises_it(origin, program, monkeypatch):
    def new_mock():
        return Mock(side_effect=AssertionError("must not be called"))

    mocks = [] if origin in {"import", "boot"} else [new_mock()]
    if origin == "earlier test":
        program.shielded(mocks[0])

    async def boot(self, host):
        if origin == "import" and not mocks:
            monkeypatch.setitem(sys.modules, "imported_late", program)
            mocks.append(new_mock())
        return mocks[0] if mocks else new_mock()

    async def read(self, host):
        program.shielded(host.app)

    test = define(booting(boot, hosts=1, read=operation(read), tolerates=[AssertionError])())
    with sandbox() as directory:
        first, raising, last = (
            run_plan(directory, test, Plan(1).with_steps(steps)) for steps in ([], [READ], [])
        )
    assert (None, CAUGHT, None) == (first.failure, raising.failure.title, last.failure)
    assert (MONITORING is None) == raising.failure.message.endswith("the host that raised it are unknown.")


needs_monitoring = pytest.mark.skipif(MONITORING is None, reason="needs Python 3.12; see test_newest_python")


@needs_monitoring
@pytest.mark.parametrize("bases", [(AssertionError,), (OSError, AssertionError)])
def test_monitoring_sees_an_assertion_whose_creation_is_hidden(bases):
    cls = type("HiddenError", bases, {})
    bug = Mock(side_effect=cls if OSError in bases else cls())
    gc.freeze()
    failure = run(reading(partial(discard, bug)), READ).failure
    assert (CAUGHT, "n1") == (failure.title, failure.host)


@needs_monitoring
def test_monitoring_needs_one_free_tool_id_and_returns_it():
    last, *others = (number for number in range(6) if MONITORING.get_tool(number) is None)
    with ExitStack() as undo:
        for number in others:
            MONITORING.use_tool_id(number, "another tool")
            undo.callback(MONITORING.free_tool_id, number)
        assert CAUGHT == run(reading(partial(discard, own_assertion)), READ).failure.title
        MONITORING.use_tool_id(last, "another tool")
        undo.callback(MONITORING.free_tool_id, last)
        assert 0 == MONITORING.get_events(last)
        with pytest.raises(WrongUsage, match="all are in use"):
            run(booting(idle))


def test_newest_python():
    python = ROOT / "build" / "newest" / "bin" / "python"
    if not python.exists():
        pytest.skip("build/newest is missing; .ci/run creates it if there is Python 3.15")
    files = [f"tests/aio/test_{name}.py" for name in ("assertions", "hidden_exceptions", "sandbox")]
    command = [python, "-m", "pytest", "-p", "no:cacheprovider", "-k", "not newest_python", *files]
    child = subprocess.run(command, cwd=ROOT, capture_output=True, encoding="utf-8", check=False)
    assert 0 == child.returncode, child.stdout + child.stderr
    assert "needs Python 3.12" not in child.stdout


def test_formatting_a_log_line_for_the_timeline_does_not_change_the_verdict(program):
    async def log():
        logging.getLogger().error("%r", type("Fragile", (), {"__repr__": lambda _: program.bug()})())

    assert ["ERROR %r (with arguments that do not fit)"] == texts(passing(reading(log), READ), "log")


def test_an_assertion_from_outside_the_run_does_not_count():
    try:
        own_assertion()
    except AssertionError:
        passing(reading(partial(asyncio.wait_for, asyncio.Event().wait(), 1)), READ)


def test_pydantic_may_validate_with_assertions(program):
    pydantic = pytest.importorskip("pydantic")

    class Request(pydantic.BaseModel):
        size: int

        @pydantic.field_validator("size")
        @classmethod
        def is_valid(cls, size):
            program.bug()

    async def validate():
        with pytest.raises(pydantic.ValidationError):
            Request(size=1)

    def swallow():
        with suppress(AssertionError):
            program.bug()

    @pydantic.validate_call
    async def handle():
        program.bug()

    passing(reading(validate), READ)
    for function in (program.bug, swallow):
        assert CAUGHT == run(reading(partial(discard, pydantic.validate_call(function))), READ).failure.title
    assert (
        CAUGHT == run(reading(lambda: asyncio.gather(handle(), return_exceptions=True)), READ).failure.title
    )


@pytest.mark.parametrize("bug", [own_assertion, Mock().assert_called], ids=["assert", "mock"])
def test_the_assertions_of_the_test_are_never_tolerated(bug):
    failure = run(reading(partial(discard, bug), tolerates=[AssertionError]), READ).failure
    assert failure.message.endswith("tolerates does not apply to assertions in the file of the test.")


@pytest.mark.quick
def test_an_uncaught_assertion_of_the_test_is_not_tolerated():
    async def fail():
        raise AssertionError

    failure = run(reading(fail, tolerates=[AssertionError]), READ).failure
    assert "tolerates does not apply to assertions in the file of the test." == failure.message


def test_a_program_may_handle_other_exceptions_and_tolerated_assertions(program):
    async def handle():
        jobs = map(asyncio.to_thread, ({}.popitem, program.bug))
        found.extend(map(type, await asyncio.gather(*jobs, return_exceptions=True)))

    found = []
    result = passing(reading(handle, tolerates=[AssertionError]), READ)
    assert ([KeyError, AssertionError], 0) == (found, result.counts["", "tolerated"])


def test_a_test_that_inherits_its_boot_has_a_file_too(program):
    class Inheriting(program.Base):
        tolerates = [AssertionError]
        hook = staticmethod(own_assertion)

    assert "boot raises AssertionError" == run(Inheriting).failure.title


def test_a_check_may_catch_only_its_own_assertions(program):
    def checking(function):
        @after_recovery
        async def retries(self):
            await asyncio.wait([asyncio.create_task(function())], timeout=1)

        @invariant()
        def lenient(self):
            with suppress(AssertionError):
                own_assertion()

        return booting(idle, retries=retries, lenient=lenient)

    async def call_hook():
        program.shielded(own_assertion)

    async def clean_up_slowly():
        try:
            own_assertion()
        finally:
            await asyncio.sleep(0.1)

    async def keep_retrying():
        while True:
            try:
                own_assertion()
            except AssertionError:
                await asyncio.sleep(0.3)

    passing(checking(keep_retrying))
    passing(checking(partial(gather, own_assertion)))
    assert CAUGHT == run(checking(partial(discard, program.bug))).failure.title
    assert CAUGHT == run(checking(call_hook)).failure.title
    assert CAUGHT == run(checking(lambda: program.shielded_coroutine(clean_up_slowly()))).failure.title


def test_invariants_see_the_context_variables_of_their_own_run():
    variable = ContextVar("test", default=None)

    @invariant()
    def is_current(self):
        assert variable.get() is self

    result = passing(
        booting(idle, before_run=lambda self: variable.set(self) and None, is_current=is_current)
    )
    assert (1, None) == (result.counts["is_current", "evaluated"], variable.get())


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
