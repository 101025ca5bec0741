"""The time budget that ``pytest --fuzz-time`` gives to a `Fuzz` test."""

from collections.abc import Mapping
from contextvars import ContextVar
from typing import Any, ClassVar, NamedTuple

TIME_BUDGET: ContextVar[float | None] = ContextVar("fuzz time", default=None)
"""Seconds for the current test, or None to run the number of examples in the Hypothesis settings."""


class ExtraWorker(NamedTuple):
    """A pytest-xdist worker other than the first, which runs the same fuzz tests and so needs other seeds.

    Attributes:
        number: The worker's number, from 1.
        default_seed: The value of ``--hypothesis-seed``, or None.
    """

    number: int
    default_seed: str | None


EXTRA_WORKER: ContextVar[ExtraWorker | None] = ContextVar("extra worker", default=None)
"""This process, if it is an extra worker during ``--fuzz-time``, and otherwise None."""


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
