"""A pytest plugin that adds `seatrial.Fuzz` coverage to the terminal summary, one line per scenario.

pytest loads this module wherever seatrial is installed, so it must not import an engine or Hypothesis.
Statistics are attached to test reports, so they also arrive from pytest-xdist workers.
"""

import sys
from collections.abc import Iterable, Mapping
from typing import Any

import pytest

from seatrial import aliases

PROPERTY = "seatrial-fuzzed"
"""The key of the statistics in test reports and JUnit files."""


@pytest.hookimpl(tryfirst=True)
def pytest_load_initial_conftests() -> None:
    """Move the alias hook ahead of pytest's own, in case seatrial was imported before pytest started."""
    aliases.install()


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
        yield "; ".join(parts)
