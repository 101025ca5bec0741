"""A pytest plugin that lets every pytest-xdist worker run every fuzz test during ``--fuzz-time``.

Unless the user has chosen a mode, it selects ``--dist each``, and divides the other tests among the workers.
"""

from collections.abc import Iterator, Sequence
from itertools import count
from typing import Any
from zlib import crc32

import pytest

from seatrial.testing.time_budget import EXTRA_WORKER, FuzzTest

_ASSIGNMENT = "seatrial-assignment"
"""The key under which a worker learns its number, and whether the other tests are divided."""

_LAST_FAILED = "cache/lastfailed"


def is_fuzz_test(item: pytest.Item) -> bool:
    """Return whether an item is the built-in test method of a `Fuzz` or `FuzzAsyncio` class."""
    cls = getattr(item, "cls", None)
    is_fuzz_class = cls is not None and issubclass(cls, FuzzTest)
    return is_fuzz_class and getattr(item, "originalname", None) == "test_keeps_its_properties"


@pytest.hookimpl(tryfirst=True)
def pytest_sessionstart(session: pytest.Session) -> None:
    """Make every worker run every fuzz test, with ``--dist each``, unless the user has chosen a mode."""
    config = session.config
    given = config.known_args_namespace
    divides = config.getoption("dist", "no") == "load" and given.dist == "no" and not given.distload
    if divides:
        config.option.dist = "each"
    if config.getoption("dist", "no") == "each":
        config.pluginmanager.register(_Controller(session, divides=divides))


@pytest.hookimpl(hookwrapper=True, tryfirst=True)
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> Iterator[None]:
    """On a worker, record its number, and keep the fuzz tests and only its share of the other tests."""
    yield  # other plugins, such as that of --last-failed, must select among all tests
    worker = getattr(config, "workerinput", {})
    number, divides = worker.get(_ASSIGNMENT, (0, False))
    if number:
        EXTRA_WORKER.set(number)

    def is_own(item: pytest.Item) -> bool:
        function, _, _ = item.nodeid.partition("[")  # the ids of its cases may differ between workers
        return bool(crc32(function.encode()) % worker["workercount"] == number)

    if divides:
        items[:] = [item for item in items if is_fuzz_test(item) or is_own(item)]


class _Controller:
    """A plugin for pytest-xdist's controller that numbers the workers, and merges their results.

    With ``--dist each``, pytest would otherwise report a wrong number of tests, and would forget a failure
    once the same test passes on another worker.
    """

    def __init__(self, session: pytest.Session, *, divides: bool) -> None:
        self._session = session
        self._divides = divides
        self._numbers: dict[object, int] = {}
        self._collected: set[str] = set()
        self._failed: dict[str, bool] = {}

    def pytest_configure_node(self, node: Any) -> None:
        self._numbers[node] = next(number for number in count() if number not in self._numbers.values())
        node.workerinput[_ASSIGNMENT] = self._numbers[node], self._divides

    def pytest_testnodedown(self, node: Any, error: object) -> None:
        if error:  # its replacement needs the same tests
            self._numbers.pop(node, None)

    def pytest_xdist_node_collection_finished(self, ids: Sequence[str]) -> None:
        self._collected.update(ids)

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        self._session.testscollected = len(self._collected)
        if report.failed:
            self._failed[report.nodeid] = True

    @pytest.hookimpl(trylast=True)
    def pytest_sessionfinish(self) -> None:
        """Keep a failure for ``--last-failed``, even if the test has since passed on another worker."""
        cache = getattr(self._session.config, "cache", None)
        if cache is not None and self._failed:
            cache.set(_LAST_FAILED, cache.get(_LAST_FAILED, {}) | self._failed)
