"""A check as a test has it: it returns if all is as expected, and else raises AssertionError with the run."""

import warnings
from collections.abc import Collection
from contextlib import suppress
from typing import Any

from seatrial.checker.case import resolve_scenario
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
from seatrial.core.catalogue import find_properties, property_name
from seatrial.core.cleanup import with_cleanup
from seatrial.core.errors import CheckFailed, ModelWarning, WrongUsage
from seatrial.core.modules import prefer_current_directory
from seatrial.core.scenario import Scenario

OWN = {"mutant", "violates", "never", "seconds", "symmetry"}
"""The arguments of `check` that are no parameters of a scenario."""


@with_cleanup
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
    """Search every state of a scenario and return the `Report`: ``check(lease_lock, leases=2)``.

    `scenario` is a `Scenario` or a name, and `mutant` a subclass that replaces its base class. `violates` is
    a property that is expected to fail, or its exact name. `never` names witnesses, properties and kinds of
    action that need not occur. Other keyword arguments are parameters of the scenario.

    Raises `CheckFailed`, with the shortest counterexample, if the verdict is not the expected one or the
    search takes more than `seconds`. Raises `WrongUsage` for an unknown name or an unsupported model.
    """
    __tracebackhide__ = True
    wanted = None if violates is None else getattr(scenario, "name_of", property_name)(violates)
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
    try:
        with deadline:
            report = search(
                scenario,
                given,
                mutant=mutant,
                property=wanted,
                limits=Limits(seconds=seconds),
                engine=Engine(symmetric=symmetry),
                never=never,
            )
    except WrongUsage as error:
        raise error.with_traceback(None) from error.__cause__  # the sentence says it, without our insides
    if wanted is None and report.verdict != "holds":
        raise CheckFailed(_told(report), report)
    if wanted is None and not found.has_property:
        warnings.warn(f"{report.case.name}: {NO_PROPERTY}", ModelWarning, stacklevel=3)
    if wanted is not None:
        standing = report.standing()
        if all(
            standing.get(prop.name) != "violated" for prop in find_properties(report.case.scenario, wanted)
        ):
            raise CheckFailed(f"{wanted} is not violated. {_told(report)}", report)
    return report


def _find(scenario: Any, seconds: float) -> Scenario:
    """Resolve a scenario within the time limit: doing so builds its system with the default parameters."""
    __tracebackhide__ = True
    try:
        found: Scenario = Budget(Limits(seconds=seconds)).call(lambda: resolve_scenario(scenario))
    except LimitReached as error:
        raise CheckFailed(f"INCOMPLETE ({while_building(error)}).") from None
    return found


def _told(report: Report) -> str:
    """Return the report as the command line prints it; with more on the trace, if it has names to replay."""
    narrative = None
    if report.trace is not None:
        with suppress(WrongUsage):
            narrative = narrate(replay(report.trace))
    return render_report(report, narrative)
