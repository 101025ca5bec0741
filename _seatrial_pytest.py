"""The entry point of the pytest plugin: it adds ``--fuzz-time``, and loads the rest if a run needs it.

pytest loads this module in every project. It is outside the package, so that it can tell whether a run
imports seatrial. It must work with pytest 7.0 and pluggy 0.12, and add no option that another plugin may
have.
"""

from __future__ import annotations

import sys
from argparse import SUPPRESS, ArgumentTypeError
from contextlib import suppress
from importlib import import_module
from itertools import pairwise
from math import inf
from os.path import exists

import pytest

OPTION = "--seatrial-fuzz-time"
SHORT_OPTION = "--fuzz-time"

STATISTICS = "seatrial_statistics"
"""The attribute of a test report that holds the statistics of a fuzz test."""


def pytest_addoption(parser: pytest.Parser, pluginmanager: pytest.PytestPluginManager) -> None:
    # A conftest file that names this plugin in pytest_plugins loads it too late for `_ShortOption`.
    is_late = pluginmanager.has_plugin("capturemanager")
    parser.getgroup("seatrial").addoption(
        OPTION,
        *([SHORT_OPTION] if is_late else []),
        type=_duration,
        metavar="TIME",
        help="fuzz for this long in total, such as 90 or 10m, shared by the Fuzz tests; "
        f"{SHORT_OPTION} is the same, unless another plugin has that option",
    )
    pluginmanager.register(_ShortOption(parser))
    pluginmanager.register(_Loader(pluginmanager))


@pytest.hookimpl(tryfirst=True)
def pytest_load_initial_conftests(early_config: pytest.Config, args: list[str]) -> None:
    # pytest takes the value of an unknown option for a path, and would not load the conftests of testpaths.
    paths = early_config.known_args_namespace.file_or_dir
    for option, value in pairwise(args):
        if option == SHORT_OPTION and value in paths and not exists(value):  # noqa: PTH110  # never raises
            paths.remove(value)


def pytest_pycollect_makeitem(collector: pytest.Module, name: str, obj: object) -> pytest.Function | None:
    """Check a lemma that is named like a test. It is not callable, so pytest would skip it silently."""
    if type(obj) is staticmethod or type(obj) is classmethod:
        obj = obj.__func__
    lemmas = sys.modules.get("seatrial.core.lemma")
    if lemmas is None or type(obj) is not lemmas.Lemma or not collector.funcnamefilter(name):
        return None

    def check() -> None:
        import_module("seatrial").check_lemma(obj)

    return pytest.Function.from_parent(collector, name=name, callobj=check)


@pytest.hookimpl(tryfirst=True)
def pytest_collectreport(report: pytest.CollectReport) -> None:
    """Add the remedy to Hypothesis's error for ``@settings`` on a class, which no base class can prevent."""
    if "seatrial" in sys.modules and "@settings(...) can only be used" in report.longreprtext:
        remedy = (
            "A Fuzz or FuzzAsyncio class takes its settings as an attribute. Replace the decorator:\n\n"
            "    class TestMine(Fuzz):\n"
            "        settings = settings(max_examples=10)"
        )
        report.sections.append(("seatrial", remedy))


class _Loader:
    """Registers `seatrial.testing.pytest_plugin` at the first sign that a run uses seatrial."""

    def __init__(self, plugins: pytest.PytestPluginManager) -> None:
        self._plugins = plugins

    def pytest_configure(self, config: pytest.Config) -> None:
        if config.getoption(OPTION) is not None:
            self._load()

    def pytest_collection_finish(self) -> None:
        if "seatrial" in sys.modules:
            self._load()

    pytest_collectstart = pytest_collection_finish  # in time for the marks of a class

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        if hasattr(report, STATISTICS):  # xdist's controller collects nothing
            self._load()

    def _load(self) -> None:
        plugin = import_module("seatrial.testing.pytest_plugin")
        if not self._plugins.is_registered(plugin):
            self._plugins.register(plugin)


class _ShortOption:
    """Translates ``--fuzz-time`` in the arguments, unless a plugin or an initial conftest has that option.

    Registering it at the start would crash a run that loads a conftest with the same option during
    collection. It is registered afterwards, for tests and hooks that read it with ``config.getoption``.
    """

    def __init__(self, parser: pytest.Parser) -> None:
        self._parser = parser

    @pytest.hookimpl(tryfirst=True)
    def pytest_collection_modifyitems(self, config: pytest.Config) -> None:
        missing = object()
        if all(config.getoption(name, missing) is missing for name in (SHORT_OPTION, "fuzz_time")):
            self._parser.addoption(SHORT_OPTION, default=config.getoption(OPTION), help=SUPPRESS)
        vars(config.option).setdefault("fuzz_time", config.getoption(OPTION))

    @pytest.hookimpl(trylast=True)
    def pytest_load_initial_conftests(self, parser: pytest.Parser, args: list[str]) -> None:
        given = [argument for argument in args if argument.partition("=")[0] == SHORT_OPTION]
        if given and given[0] in parser.parse_known_and_unknown_args(args)[1]:
            args[:] = [OPTION + arg.removeprefix(SHORT_OPTION) if arg in given else arg for arg in args]


def _duration(text: str) -> float:
    from seatrial.support.quantities import parse_seconds  # noqa: PLC0415  # only with the option

    with suppress(ValueError):
        if 0 < (seconds := parse_seconds(text)) < inf:
            return seconds
    raise ArgumentTypeError(f"{text!r} is not a duration; use a positive number of seconds, or 10m or 8h")
