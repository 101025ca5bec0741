"""The time budget, the seed and the name that pytest gives to a fuzz test."""

from collections.abc import Mapping
from contextvars import ContextVar
from typing import Any, ClassVar

TIME_BUDGET: ContextVar[float | None] = ContextVar("fuzz time", default=None)
"""Seconds for the current test, or None to run the number of examples in the Hypothesis settings."""

SEED_OPTION: ContextVar[str | None] = ContextVar("seed option", default=None)
"""The value of ``--hypothesis-seed`` during a fuzz test, or None."""

CASE_NAME: ContextVar[str] = ContextVar("case name", default="")
"""During a fuzz test, its node id as ``module.Class[case]``, which is the same from any directory."""

CASE_NODE_ID: ContextVar[str] = ContextVar("case node id", default="")
"""During a parametrized fuzz test, its full node id."""

EXTRA_WORKER: ContextVar[int | None] = ContextVar("extra worker", default=None)
"""During ``--fuzz-time``, the number of this pytest-xdist worker, unless it is the first.

All workers run the same fuzz tests, so the others need seeds of their own.
"""


class FuzzTest:
    """The base of `Fuzz` and `FuzzAsyncio`, by which the pytest plugin knows them without importing them."""

    fuzzed: ClassVar[Any] = None

    _mark_arguments: tuple[str, ...] = ()
    """The names of the attributes that the plugin has set from ``@pytest.mark.parametrize``."""

    _fixture_arguments: Mapping[str, object] = {}
    """The other arguments of that mark, which fixtures take."""


def share(seconds: float, tests: int, started: int, *, is_last: bool) -> float:
    """Return the part of a total of `seconds` that the next fuzz test gets.

    There are `tests` fuzz tests, of which this process has `started` some. A pytest-xdist worker does not
    know in advance which tests it will get, and may get all of them. So it gives each an equal share, and
    what is left to the last test that it runs.
    """
    return seconds / tests * (max(1, tests - started) if is_last else 1)
