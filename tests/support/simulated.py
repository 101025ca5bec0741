"""Run chosen plans on simulated hosts."""

import gc
import warnings
from contextlib import contextmanager

from hypothesis import settings as Settings  # noqa: N812

from seatrial import FuzzAsyncio
from seatrial.aio.execution.run import run_plan
from seatrial.aio.fuzz import define
from seatrial.aio.isolation.sandbox import sandbox
from seatrial.aio.plan import Plan


@contextmanager
def frozen_heap():
    """Hide the suite's objects from the sandbox, which searches the heap for clocks and generators."""
    warnings.filterwarnings("ignore", "It looks like `register_random`")  # Hypothesis searches the heap too
    gc.freeze()
    try:
        yield
    finally:
        gc.collect()  # while it is cheap. Each run lists all tasks, even those of earlier tests
        gc.unfreeze()


def run(cls, *steps, seed=1):
    """Return the recorded result of a plan with these steps."""
    with sandbox() as directory:
        return run_plan(directory, define(cls()), Plan(seed).with_steps(steps), is_recorded=True)


def fuzzed(cls, runs=2, **settings):
    """Run a test as pytest does, with seeded plans, and return its summary.

    Two runs suffice to show what one leaves for the next, and only the second has faults.
    """
    options = Settings(max_examples=runs, derandomize=True, database=None)
    test = type(cls.__name__, (cls,), {"settings": options, "__module__": cls.__module__, **settings})
    test.__qualname__ = f"<locals>.{cls.__name__}"  # so that no new process tries to replay a failure
    test().test_keeps_its_properties()
    return test.fuzzed


def booting(boot, **settings):
    """Return a test whose hosts run ``boot(test, host)``."""
    return type("Program", (FuzzAsyncio,), {"boot": boot, **settings})


def passing(cls, *steps, seed=1):
    """Like `run`, but the run must not fail."""
    result = run(cls, *steps, seed=seed)
    assert result.failure is None, result.failure
    return result


def on_one_host(function, *steps, seed=1, **settings):
    """Return what ``await function(host)`` gives on a simulated host."""
    results = []

    async def boot(self, host):
        results.append(await function(host))

    passing(booting(boot, **{"hosts": 1, "recovery_seconds": 1000, **settings}), *steps, seed=seed)
    return results[-1]


def texts(result, kind):
    """Return the texts of one kind of event."""
    return [event.text for event in result.events if event.kind == kind]
