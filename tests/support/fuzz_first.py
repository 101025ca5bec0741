"""A pytest plugin that lets plain ``pytest`` run ``tests/fuzz`` before it collects the other tests.

Importing all test files takes half a minute in a new clone. The same tests run, in the same order.
"""

from pathlib import Path

import pytest

NEED_ALL_TESTS = (
    *("collectonly", "keyword", "markexpr", "lf", "failedfirst", "newfirst", "stepwise"),
    *("ignore", "ignore_glob", "numprocesses", "seatrial_fuzz_time", "cov_source"),
)
"""The options that list, select, reorder, distribute or measure the tests, or share time among them."""


def pytest_configure(config: pytest.Config) -> None:
    has_paths = config.args_source is not pytest.Config.ArgsSource.TESTPATHS
    is_worker = hasattr(config, "workerinput")
    if not has_paths and not is_worker and not any(config.getoption(name, None) for name in NEED_ALL_TESTS):
        config.pluginmanager.register(TwoStages(config.rootpath / "tests" / "fuzz"))


class TwoStages:
    def __init__(self, first: Path) -> None:
        self._first = first
        self._directories: dict[Path, pytest.Directory] = {}
        self._has_run = False

    @pytest.hookimpl(tryfirst=True)
    def pytest_collection(self, session: pytest.Session) -> bool:
        session.config.get_terminal_writer().line("The other tests are collected after those in tests/fuzz.")
        session.perform_collect([str(self._first)])
        return True

    @pytest.hookimpl(wrapper=True)
    def pytest_collect_directory(self, path: Path):
        """Give both stages the same node for a directory, since it owns the fixtures of its conftest file."""
        return self._directories.setdefault(path, (yield))

    def pytest_ignore_collect(self, collection_path: Path) -> bool | None:
        return True if self._has_run and collection_path == self._first else None

    @pytest.hookimpl(wrapper=True)
    def pytest_runtestloop(self, session: pytest.Session):
        result = yield
        self._has_run = True
        done = session.testscollected
        session.config.get_terminal_writer().line()
        items = session.perform_collect()
        session.testscollected += done
        # pytest's own loop would take a failure of the first stage for an error during collection.
        for item, following in zip(items, [*items[1:], None], strict=False):
            item.ihook.pytest_runtest_protocol(item=item, nextitem=following)
            if session.shouldfail:
                raise session.Failed(session.shouldfail)
            if session.shouldstop:
                raise session.Interrupted(session.shouldstop)
        return result
