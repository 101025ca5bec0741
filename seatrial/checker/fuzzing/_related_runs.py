"""Simulate a mutant in the user's scenario, and in those that have the features which it changes."""

from collections.abc import Mapping
from math import ceil
from typing import Any

from attrs import evolve

from seatrial.checker.case import CaseSettings, follow_mutant
from seatrial.checker.fuzzing.plan import Plan
from seatrial.checker.fuzzing.simulate import SimulationReport, simulate
from seatrial.checker.reproduction import how_to_repeat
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
    first = follow_mutant(CaseSettings(scenario, given, options["mutant"], start_from=options["start_from"]))
    runs = max(ceil(plan.runs * RUNS_SHARE), min(plan.runs, MIN_RUNS))
    short = evolve(plan, runs=runs, seconds=plan.seconds and plan.seconds * TIME_SHARE)
    plain = {**options, "properties": (), "open_checkpoint": None}
    jobs = [(settings, short, plain) for settings in first.of_related()]
    jobs.insert(len(jobs) if plan.seconds else 0, (first, plan, options))
    remarks = []
    with time_limit(plan.seconds if first.related else None):
        for settings, own_plan, own_options in jobs:
            try:
                report = simulate(settings.scenario, given, own_plan, asked=settings.asked, **own_options)
            except WrongUsage as error:
                if settings is first:
                    raise
                remarks.append(say("{} could not run: {}.", settings.scenario, str(error)))
                continue
            if report.trace or report.simulation.unmet:
                command = how_to_repeat("simulate", report.case, given, _options_of(own_plan, options))
                return evolve(report, case=report.case.with_remarks(*command))
            if report.interrupted:
                return report
            if settings is first:
                main = report
            else:
                name = Identifier(report.case.name)
                remarks.append(say("It also survived in {} (random runs: {}).", name, report.simulation.runs))
    return evolve(main, case=main.case.with_remarks(*remarks))


def _options_of(plan: Plan, options: Mapping[str, Any]) -> list[tuple[str, object]]:
    return [
        ("--strategy", plan.strategy.value if plan.runs else "macro-steps"),
        *([("--runs", plan.runs), ("--steps", plan.steps), ("--seed", plan.seed)] if plan.runs else []),
        ("--max-delays", plan.late),
        ("--recovery-steps", None if options["default_recovery"] else plan.recovery_steps),
        ("--property", options["property"]),
        *(("--weight", f"{kind}={weight}") for kind, weight in plan.weights.items()),
    ]
