"""The pytest plugin for `seatrial.Fuzz`: time budgets, progress, and coverage in the terminal summary.

The entry point, `_seatrial_pytest`, registers this module once a run uses seatrial, which may be after
collection. It must not import an engine or Hypothesis, and must work with pytest 7.0 and pluggy 0.12.
Statistics are attached to test reports, so they also arrive from pytest-xdist workers.
"""

from __future__ import annotations

import json
import re
import sys
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import nullcontext
from math import inf
from os import environ
from shutil import get_terminal_size
from typing import Any

import pytest

import _seatrial_pytest
from _seatrial_pytest import OPTION, PROPERTY
from seatrial.support.printable import FAILURE_WIDTH, printable
from seatrial.support.shrinking import SHOW_STATUS, keeping_failure
from seatrial.support.text import listed, plural
from seatrial.testing import pytest_workers
from seatrial.testing.isolation import save_settings
from seatrial.testing.progress import PROGRESS_LINE, ProgressLine
from seatrial.testing.pytest_workers import is_fuzz_test
from seatrial.testing.time_budget import TIME_BUDGET, FuzzTest, share

MARGIN = 12
"""The columns that pytest usually puts before the message of an exception."""

MIN_COLUMNS = 60

MAX_GAPS = 3

_FAULTS_OFF = ("faults that were off", "faults that are off")

_GAPS = frozenset(
    {
        *_FAULTS_OFF,
        *("never injected", "never taken", "not reached"),
        *("not checked without recovery_steps", "recovery goals that were never checked"),
    }
)
"""The labels of the names that a short line lists as not covered."""

_ALWAYS_SHOWN = re.compile(
    r"  (the mutated rule|violated only in|NOT |still waiting|0 faults|uncaught but tolerated|"
    r"succeeded: .* 0 of |(recovery checks|linearizable histories): .*\([1-9])"
)
"""The facts that qualify a pass, and so keep their own lines."""

MAX_LISTED = 10
"""The summary gives only the range of a parameter that took more values than this."""

_STARTED = pytest.StashKey[int]()
"""The number of `Fuzz` tests that this process has started."""

_UNREPORTED = pytest.StashKey[list[Any]]()
"""The statistics of a test that has no report yet. After Ctrl-C, it never gets one."""

_FIXTURE_INSTANCES = pytest.StashKey[dict[type, list[Any]]]()
"""For each test class, the instances on which fixtures with a wider scope may have set attributes."""


def pytest_addoption(pluginmanager: pytest.PytestPluginManager) -> None:
    """Register the entry point too, if this module was named with ``-p`` or in ``pytest_plugins``."""
    if not pluginmanager.is_registered(_seatrial_pytest):
        # Under the entry point's name, pytest does not load it a second time.
        is_taken = pluginmanager.has_plugin("seatrial") or pluginmanager.is_blocked("seatrial")
        pluginmanager.register(_seatrial_pytest, None if is_taken else "seatrial")


def pytest_configure(config: pytest.Config) -> None:
    if config.getoption(OPTION) is not None:
        config.pluginmanager.register(pytest_workers)


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_protocol(item: pytest.Item, nextitem: pytest.Item | None) -> None:
    """Give a `Fuzz` test its share of ``--fuzz-time``, and any other test none."""
    seconds, stash = item.config.getoption(OPTION), item.config.stash
    if seconds is None:
        return
    if not is_fuzz_test(item):
        TIME_BUDGET.set(None)
        return
    tests, started = sum(map(is_fuzz_test, item.session.items)), stash.get(_STARTED, 0)
    TIME_BUDGET.set(share(seconds, tests, started, is_last=nextitem is None))
    stash[_STARTED] = started + 1


def pytest_unconfigure(config: pytest.Config) -> None:
    """Leave no budget behind for a later call of ``pytest.main``."""
    if _STARTED in config.stash:
        TIME_BUDGET.set(None)


@pytest.hookimpl(tryfirst=True)
def pytest_fixture_setup(fixturedef: Any, request: pytest.FixtureRequest) -> None:
    """Make the settings that a fixture changes apply to the tests in its scope, and to no others."""
    cls = getattr(request.node, "cls", None)
    if cls is not None and issubclass(cls, FuzzTest):
        request.addfinalizer(save_settings(cls))
    # If the fixture outlives a test, pytest runs the test on another instance.
    instance = getattr(fixturedef.func, "__self__", None)
    if request.scope != "function" and isinstance(instance, FuzzTest):
        request.config.stash.setdefault(_FIXTURE_INSTANCES, {})[type(instance)] = [instance, request.instance]


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_call(item: pytest.Item) -> Iterator[None]:
    """Show the progress of a `Fuzz` test, and attach its statistics to its report."""
    reporter = item.config.pluginmanager.get_plugin("terminalreporter")
    if reporter is not None and reporter.isatty:
        width = FAILURE_WIDTH.set(_columns(item.config) - MARGIN)
        item.addfinalizer(lambda: FAILURE_WIDTH.reset(width))
    test = getattr(item, "instance", None)
    if not isinstance(test, FuzzTest):
        yield
        return
    item.addfinalizer(save_settings(type(test)))
    stash = item.config.stash
    for instance in filter(None, stash.get(_FIXTURE_INSTANCES, {}).get(type(test), ())):
        vars(test).update(vars(instance) | vars(test))
    earlier = test.fuzzed
    line = _progress_line(item.config)
    token = PROGRESS_LINE.set(line)
    status = SHOW_STATUS.set(None if line is None else line.update)
    with keeping_failure() as shrinking:
        yield
    SHOW_STATUS.reset(status)
    PROGRESS_LINE.reset(token)
    if shrinking.is_interrupted:  # pytest reports the failure, and then ends as it does after Ctrl-C
        item.session.shouldstop = "KeyboardInterrupt while shrinking, so the run may be longer than necessary"
    if line is not None:
        line.clear()
    if test.fuzzed is not None and test.fuzzed is not earlier:
        # pytest-xdist sends only exact built-in types, and a name may be a subclass of str.
        statistics = json.loads(json.dumps(test.fuzzed))
        item.user_properties.append((PROPERTY, statistics))
        stash[_UNREPORTED] = [statistics]


def _columns(config: pytest.Config) -> int:
    capture = config.pluginmanager.get_plugin("capturemanager")
    with nullcontext() if capture is None else capture.global_and_fixture_disabled():
        return max(MIN_COLUMNS, get_terminal_size().columns)


def _progress_line(config: pytest.Config) -> ProgressLine | None:
    reporter = config.pluginmanager.get_plugin("terminalreporter")
    capture = config.pluginmanager.get_plugin("capturemanager")
    if reporter is None or not reporter.isatty or environ.get("TERM") == "dumb":
        return None

    def write(text: str) -> None:
        # The reporter would count the text towards the width of its line.
        with nullcontext() if capture is None else capture.global_and_fixture_disabled():
            sys.stdout.write(text)
            sys.stdout.flush()

    return ProgressLine(write)


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_makereport(item: pytest.Item) -> None:
    """Note that the statistics have reached a report."""
    item.config.stash[_UNREPORTED] = []


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter) -> None:
    """Write a short line for each fuzz test. With ``-v`` or without a terminal, write all that it covered."""
    reports = (report for group in terminalreporter.stats.values() for report in group)
    by_test: dict[str, list[Any]] = {}
    for report in reports:
        if isinstance(report, pytest.TestReport) and report.when == "call":
            for name, value in report.user_properties:
                if name == PROPERTY:
                    by_test.setdefault(report.nodeid, []).append(value)
    if unreported := terminalreporter.config.stash.get(_UNREPORTED, []):
        by_test[""] = unreported
    if not by_test:
        return
    terminalreporter.section("fuzzed by seatrial")
    if terminalreporter.isatty:
        failed = {report.nodeid for report in terminalreporter.stats.get("failed", ())}
        lines = [*_terminal_lines(by_test, failed, verbose=terminalreporter.verbosity > 0)]
    else:  # programs may read the labels
        lines = _joined_lines([value for values in by_test.values() for value in values])
    for line in lines:
        terminalreporter.write_line(printable(line))


def _terminal_lines(
    by_test: Mapping[str, Sequence[Any]], failed: set[str], *, verbose: bool
) -> Iterator[str]:
    """Describe each test by itself, since its bounds say nothing about another. End with the next steps."""
    has_faults_off = False
    for test, values in by_test.items():
        lines = _full_lines(values)
        has_faults_off |= any(line.strip().startswith(_FAULTS_OFF) for line in lines)
        if verbose:
            yield from (line if line.startswith(" ") else _with_test_name(line, test) for line in lines)
        else:
            yield from short_lines(test, lines)
        if test in failed:
            yield "  This test FAILED."
    if by_test.keys() - failed:
        yield "Random runs can miss a bug. To fuzz for longer, add --fuzz-time 10m."
    if not verbose:
        yield "Add -v for any further details of each test."
    if has_faults_off:
        yield "Some faults were off. Set `parameters` in Fuzz, or `faults` in FuzzAsyncio."


def _with_test_name(head: str, test: str) -> str:
    name = test.removesuffix("::test_keeps_its_properties").rpartition("::")[2]
    return f"{head} in {name}" if name and not head.startswith(f"{name}:") else head


def _joined_lines(fuzzed: Sequence[Any]) -> list[str]:
    scenarios = [value for value in fuzzed if isinstance(value, dict)]
    programs = dict.fromkeys(value for value in fuzzed if isinstance(value, str))
    return [*summary(scenarios), *programs]


def _full_lines(fuzzed: Sequence[Any]) -> list[str]:
    """Return a line for each scenario or asyncio program, and an indented one for each fact about it."""
    lines = []
    for text in _joined_lines(fuzzed):
        first, *others = [text] if text.startswith(" ") else text.split("; ")
        lines += [first, *(f"  {fact}" for fact in others)]
    return lines


def short_lines(test: str, lines: Sequence[str]) -> Iterator[str]:
    """Abridge the full lines of a test, but keep what qualifies its pass."""
    facts = [line.strip().partition(": ") for line in lines if line.startswith(" ")]
    gaps = [*dict.fromkeys(name for label, _, names in facts if label in _GAPS for name in names.split(", "))]
    if len(gaps) > MAX_GAPS + 1:
        gaps[MAX_GAPS:] = [f"{len(gaps) - MAX_GAPS} more"]
    for head in (_with_test_name(line, test) for line in lines if not line.startswith(" ")):
        yield f"{head}. Not covered: {listed(gaps)}." if gaps else f"{head}."
    yield from (line for line in lines if _ALWAYS_SHOWN.match(line))


def summary(fuzzed: Iterable[Mapping[str, Any]]) -> Iterable[str]:
    """Merge the statistics of each scenario into one line and its details, in order of first appearance."""
    by_scenario: dict[str, list[Mapping[str, Any]]] = {}
    for stats in fuzzed:
        by_scenario.setdefault(stats["scenario"], []).append(stats)
    for scenario, group in by_scenario.items():
        runs, steps = (sum(stats[key] for stats in group) for key in ("runs", "steps"))
        reached, taken = ({name for stats in group for name in stats[key]} for key in ("reached", "taken"))
        missed = {name for stats in group for name in stats["not reached"]} - reached
        never_taken = {name for stats in group for name in stats["never taken"]} - taken
        parts = [f"{scenario}: {plural(runs, 'run')}, {plural(steps, 'step')}"]
        parts += _describe_sizes(group)
        own = dict.fromkeys(name for stats in group for name in stats.get("own properties", ()))
        parts += [f"own properties: {', '.join(own)}"] if own else []
        parts += [f"witnesses reached: {', '.join(sorted(reached))}"] if reached else []
        parts += [f"not reached: {', '.join(sorted(missed))}"] if missed else []
        parts += [f"never taken: {', '.join(sorted(never_taken))}"] if never_taken else []
        checks, unclear = (
            sum(stats.get(key, 0) for stats in group) for key in ("recoveries", "inconclusive")
        )
        parts += [f"recovery checks: {checks:,} ({unclear:,} inconclusive)"] if checks else []
        if unchecked := [] if checks else group[0].get("not checked"):
            parts.append(f"not checked without recovery_steps: {', '.join(unchecked)}")
        yield "; ".join(parts)
        yield from (f"  {line}" for line in _describe_scope(group))


def _describe_scope(group: Sequence[Mapping[str, Any]]) -> Iterator[str]:
    """Yield the bounds of the runs, the faults that none allowed, and why a mutant survived."""
    if bounds := _describe_bounds(group):
        yield f"bounds: {bounds}"
    for key, label in (("wide", "wide bounds"), ("steered", "steered to deep states")):
        if series := [stats[key] for stats in group if key in stats]:
            runs = plural(sum(stats["runs"] for stats in series), "more run")
            steps = plural(sum(stats["steps"] for stats in series), "step")
            yield f"{label} ({runs}, {steps}): {_describe_bounds(series)}"
    faults = [stats.get("faults off", ()) for stats in group]
    if off := [name for name in faults[0] if all(name in names for names in faults)]:
        yield f"faults that were off: {', '.join(off)}"
    yield from _describe_recoveries(group)
    yield from dict.fromkeys(stats["mutated rule"] for stats in group if "mutated rule" in stats)


def _describe_recoveries(group: Sequence[Mapping[str, Any]]) -> Iterator[str]:
    """Yield what the recovery checks could not judge."""
    failed = {name for stats in group for name in stats.get("violated", ())}

    def names(key: str) -> set[str]:
        return {name for stats in group for name in stats.get("recovery goals", {}).get(key, ())} - failed

    if unchecked := names("never_owed") - names("met") - names("triggered"):
        yield f"recovery goals that were never checked: {', '.join(sorted(unchecked))}"
    if violated := names("violated_beyond_bounds"):
        yield f"violated only in recoveries beyond the bounds: {', '.join(sorted(violated))}"


def _describe_bounds(group: Sequence[Mapping[str, Any]]) -> str:
    """Return the value or the range of each size bound."""
    bounds: dict[str, list[float]] = {}
    for stats in group:
        for name, values in stats.get("bounds", {}).items():
            bounds.setdefault(name, []).extend(inf if value is None else value for value in values)
    texts = []
    for name, values in bounds.items():
        ends = ("unlimited" if end == inf else str(end) for end in sorted({min(values), max(values)}))
        texts.append(f"{name} {' to '.join(ends)}")
    return ", ".join(texts)


def _describe_sizes(group: Sequence[Mapping[str, Any]]) -> Iterator[str]:
    """Yield the values of the drawn parameters, and the number of invalid combinations."""
    sizes: dict[str, list[Any]] = {}
    for stats in group:
        for name, values in stats.get("sizes", {}).items():
            sizes[name] = [*dict.fromkeys([*sizes.get(name, ()), *values])]
    texts = []
    for name, values in sizes.items():
        numbers = sorted(value for value in values if isinstance(value, int))
        shown = (
            [f"{len(numbers)} values from {numbers[0]} to {numbers[-1]}"] if numbers[MAX_LISTED:] else numbers
        )
        others = [value for value in values if not isinstance(value, int)]
        texts.append(f"{name} = {', '.join(map(str, [*shown, *others]))}")
    if texts:
        yield f"sizes tried: {' and '.join(texts)}"
    if rejected := [stats for stats in group if stats.get("rejected")]:
        count = sum(stats["rejected"] for stats in rejected)
        yield f"draws rejected: {count:,}, such as {rejected[0]['first rejected']}"
