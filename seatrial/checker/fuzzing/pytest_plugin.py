"""The pytest plugin for `seatrial.Fuzz`: the option ``--fuzz-time``, and coverage in the terminal summary.

pytest loads this module wherever seatrial is installed, so it must not import an engine or Hypothesis.
Statistics are attached to test reports, so they also arrive from pytest-xdist workers.
"""

import sys
from argparse import ArgumentTypeError
from collections.abc import Generator, Iterable, Mapping
from contextlib import suppress
from math import ceil, inf
from typing import Any

import pytest

from seatrial import aliases
from seatrial.checker.fuzzing.time_budget import TIME_BUDGET

PROPERTY = "seatrial-fuzzed"
"""The key of the statistics in test reports and JUnit files."""


@pytest.hookimpl(tryfirst=True)
def pytest_load_initial_conftests() -> None:
    """Move the alias hook ahead of pytest's own, in case seatrial was imported before pytest started."""
    aliases.install()


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.getgroup("seatrial").addoption(
        "--fuzz-time",
        type=_duration,
        metavar="TIME",
        help="fuzz for this long in total, such as 90 or 10m, shared equally by the Fuzz tests",
    )


def _duration(text: str) -> float:
    from seatrial.checker.cli.quantities import parse_seconds  # noqa: PLC0415  # only with the option

    with suppress(ValueError):
        if 0 < (seconds := parse_seconds(text)) < inf:
            return seconds
    raise ArgumentTypeError(f"{text!r} is not a duration; use a positive number of seconds, or 10m or 8h")


def _is_fuzz_test(item: pytest.Item) -> bool:
    fuzz, cls = sys.modules.get("seatrial.checker.fuzzing.fuzz"), getattr(item, "cls", None)
    is_fuzz_class = fuzz is not None and cls is not None and issubclass(cls, fuzz.Fuzz)
    return is_fuzz_class and getattr(item, "originalname", None) == "test_keeps_its_properties"


@pytest.hookimpl(wrapper=True)
def pytest_runtest_call(item: pytest.Item) -> Generator[None, None, None]:
    """Give a `Fuzz` test its share of ``--fuzz-time``. Each pytest-xdist worker has the whole time."""
    seconds = item.config.getoption("fuzz_time")
    if seconds is None or not _is_fuzz_test(item):
        return (yield)
    workers = getattr(item.config, "workerinput", {}).get("workercount", 1)
    token = TIME_BUDGET.set(seconds / ceil(sum(map(_is_fuzz_test, item.session.items)) / workers))
    try:
        return (yield)
    finally:
        TIME_BUDGET.reset(token)


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_makereport(item: pytest.Item, call: pytest.CallInfo[None]) -> None:
    """Attach the statistics of a `Fuzz` test to its report."""
    fuzz = sys.modules.get("seatrial.checker.fuzzing.fuzz")
    if fuzz is None or call.when != "call" or not isinstance(item, pytest.Function):
        return
    if isinstance(item.instance, fuzz.Fuzz) and item.instance.fuzzed is not None:
        item.user_properties.append((PROPERTY, item.instance.fuzzed))


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter) -> None:
    """Write a line for each scenario that was fuzzed."""
    reports = (report for group in terminalreporter.stats.values() for report in group)
    fuzzed = [
        value
        for report in reports
        if isinstance(report, pytest.TestReport) and report.when == "call"
        for name, value in report.user_properties
        if name == PROPERTY
    ]
    if fuzzed:
        terminalreporter.section("fuzzed by seatrial")
        for line in summary(fuzzed):  # type: ignore[arg-type]  # set by the hook above
            terminalreporter.write_line(line)


def summary(fuzzed: Iterable[Mapping[str, Any]]) -> Iterable[str]:
    """Merge the statistics of each scenario into one line, in order of first appearance."""
    by_scenario: dict[str, list[Mapping[str, Any]]] = {}
    for stats in fuzzed:
        by_scenario.setdefault(stats["scenario"], []).append(stats)
    for scenario, group in by_scenario.items():
        runs, steps = (sum(stats[key] for stats in group) for key in ("runs", "steps"))
        reached, taken = ({name for stats in group for name in stats[key]} for key in ("reached", "taken"))
        missed = {name for stats in group for name in stats["not reached"]} - reached
        never_taken = {name for stats in group for name in stats["never taken"]} - taken
        parts = [f"{scenario}: {runs:,} runs, {steps:,} steps"]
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
