"""A check as a test has it: it returns if all is as expected, and else raises AssertionError with the run."""

import warnings
from collections.abc import Collection
from contextlib import suppress
from typing import Any

from seatrial.checker.check import check as search
from seatrial.checker.construction import while_building
from seatrial.checker.render.text.report import NO_PROPERTY, render_report
from seatrial.checker.report import Report
from seatrial.checker.search.budget import (
    Budget,
    LimitReached,
    time_limit,
)
from seatrial.checker.search.engines import Engine
from seatrial.checker.search.verdict import Limits
from seatrial.checker.trace.narrator import narrate
from seatrial.checker.trace.replay import replay
from seatrial.core.catalogue import find_scenario, scenario_of
from seatrial.core.errors import WrongUsage, unknown
from seatrial.core.modules import prefer_current_directory
from seatrial.core.scenario import Scenario

OWN = {"mutant", "violates", "never", "seconds", "symmetry"}
"""The arguments of `check` that are no parameters of a scenario."""


def check(
    scenario: Any,
    *,
    mutant: type | str | None = None,
    violates: Any = None,
    never: Collection[str] = (),
    seconds: float = 60,
    symmetry: bool = False,
    **parameters: Any,
) -> Report:
    """Search every state of a scenario, itself or its name; ``check(lease_lock, leases=2)``.

    Raises AssertionError, with the shortest run told in sentences, unless the scenario holds; or unless it
    `violates` what it should: a property or its name. What is named in `never` need not occur. A search that
    is not done after so many `seconds` has shown nothing, and fails. Returns the report.
    """
    __tracebackhide__ = True
    wanted = getattr(violates, "name", getattr(violates, "__name__", violates))
    wanted = wanted and str(wanted).replace("_", "-")
    if isinstance(scenario, str):
        prefer_current_directory(scenario)
    deadline, found = time_limit(seconds), _find(scenario, seconds)
    for one in found.parameters:
        if one.name in OWN:
            raise WrongUsage(
                f"{one.name} is a parameter of {found.name} and an argument of check (rename it)"
            )
    if "parameters" in parameters and "parameters" not in [one.name for one in found.parameters]:
        raise WrongUsage("parameters is no argument of check (expected each by its name: leases=2, say)")
    given = {
        name.replace("_", "-"): int(value) if isinstance(value, bool) else value
        for name, value in parameters.items()
    }
    stated = [one.name for one in found.statements]
    if wanted and not any(_is_one_of(name, wanted) for name in stated):
        raise unknown("property", wanted, stated)
    try:
        with deadline:
            report = search(
                scenario,
                given,
                mutant=mutant,
                property=wanted if wanted in stated else None,
                limits=Limits(seconds=seconds),
                engine=Engine(symmetric=symmetry),
                never=never,
            )
    except WrongUsage as error:
        raise error.with_traceback(None) from error.__cause__  # the sentence says it, without our insides
    if wanted is None and report.verdict != "holds":
        raise AssertionError(_told(report))
    if wanted is None and not found.has_property:
        warnings.warn(f"{report.case.name}: {NO_PROPERTY}", stacklevel=2)
    violated = [name for name, standing in report.standing().items() if standing == "violated"]
    if wanted is not None and not any(_is_one_of(name, wanted) for name in violated):
        raise AssertionError(f"{wanted} is not violated. {_told(report)}")
    return report


def _find(scenario: Any, seconds: float) -> Scenario:
    """Resolve a scenario within the time limit: doing so builds its system with the default parameters."""
    __tracebackhide__ = True
    try:
        found: Scenario = Budget(Limits(seconds=seconds)).call(
            lambda: find_scenario(scenario) if isinstance(scenario, str) else scenario_of(scenario)
        )
    except LimitReached as error:
        raise AssertionError(f"INCOMPLETE ({while_building(error)}).") from None
    return found


def _is_one_of(name: str, wanted: str) -> bool:
    """Return whether a property is the one that is meant, or says the same of one process."""
    return name == wanted or name.startswith(f"{wanted}-")


def _told(report: Report) -> str:
    """Return the report as the command line prints it; with more on the trace, if it has names to replay."""
    narrative = None
    if report.trace is not None:
        with suppress(WrongUsage):
            narrative = narrate(replay(report.trace))
    return render_report(report, narrative)
