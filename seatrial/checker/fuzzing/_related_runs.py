"""Simulate a mutant in the user's scenario, and in those that have the features which it changes."""

from collections.abc import Mapping
from math import ceil
from typing import Any

from attrs import evolve

from seatrial.checker.case import CaseSettings, build_case, follow_mutant
from seatrial.checker.fuzzing.plan import Plan
from seatrial.checker.fuzzing.simulate import SimulationReport, simulate
from seatrial.checker.reproduction import command_line, options_of
from seatrial.checker.search.budget import time_limit
from seatrial.core.errors import WrongUsage
from seatrial.support.text import Identifier, say

RUNS_SHARE = 0.02
MIN_RUNS = 20
"""The runs for each related scenario. With their recoveries, they are far slower than the user's."""

TIME_SHARE = 0.25
"""The share of a time limit for each related scenario. They go first, since the user's takes the rest."""


def simulate_with_related(
    scenario: str, given: Mapping[str, object], plan: Plan, **options: Any
) -> SimulationReport:
    """Like `simulate`. Return the report of the scenario in which a run fails, or else of the first."""
    asked = CaseSettings(scenario, given, options["mutant"], start_from=options["start_from"], is_random=True)
    first = follow_mutant(asked)
    if first == asked:
        return simulate(scenario, given, plan, **options)
    runs = max(ceil(plan.runs * RUNS_SHARE), min(plan.runs, MIN_RUNS))
    short = evolve(plan, runs=runs, seconds=plan.seconds and plan.seconds * TIME_SHARE)
    plain = {**options, "properties": (), "open_checkpoint": None}
    jobs = [(settings, short, plain) for settings in first.of_related()]
    jobs.insert(len(jobs) if plan.seconds else 0, (first, plan, options))
    remarks = []
    with time_limit(plan.seconds):
        for settings, own_plan, own_options in jobs:
            if settings is not first and (reason := _why_invalid(settings, options["property"])):
                remarks.append(say("Your options rule out {}: {}.", settings.scenario, reason))
                continue
            report = simulate(settings.scenario, given, own_plan, asked=settings.asked, **own_options)
            if report.trace or report.simulation.unmet or report.interrupted:
                return _with_remarks(report, _how_to_repeat(report, given, options))
            if settings is first:
                main = report
            else:
                name = Identifier(report.case.name)
                remarks.append(say("It also survived in {} (random runs: {}).", name, report.simulation.runs))
    return _with_remarks(main, remarks)


def _why_invalid(settings: CaseSettings, selection: str | None) -> str | None:
    try:
        build_case(evolve(settings, property=selection))
    except WrongUsage as error:
        return str(error)
    return None


def _how_to_repeat(
    report: SimulationReport, given: Mapping[str, object], options: Mapping[str, Any]
) -> list[str]:
    case = report.case
    plan = report.plan
    if report.interrupted or case.origin is None or case.origin.asked is None:
        return []
    words = [*options_of(case.scenario, given, always=given)]
    strategy = plan.strategy.value if plan.runs else "macro-steps"
    chosen = {
        "--strategy": strategy,
        "--runs": plan.runs or None,
        "--steps": plan.steps if plan.runs else None,
        "--seed": plan.seed or None,
        "--max-delays": plan.late,
        "--recovery-steps": None if options["default_recovery"] else plan.recovery_steps,
        "--property": options["property"],
    }
    words += [word for name, value in chosen.items() if value is not None for word in (name, str(value))]
    words += [word for kind, weight in plan.weights.items() for word in ("--weight", f"{kind}={weight}")]
    return [
        say("To repeat this finding:"),
        Identifier(command_line("simulate", case.name, case.mutant, *words)),
    ]


def _with_remarks(report: SimulationReport, remarks: list[str]) -> SimulationReport:
    return evolve(report, case=evolve(report.case, warnings=(*report.case.warnings, *remarks)))
