"""Simulate a mutant in the user's scenario, and in those that have the features which it changes."""

from collections.abc import Mapping
from math import ceil
from typing import Any

from attrs import evolve

from seatrial.checker.case import CaseSettings, follow_mutant, refusal_note
from seatrial.checker.fuzzing.plan import Plan
from seatrial.checker.fuzzing.simulate import simulate
from seatrial.checker.fuzzing.simulation_report import SimulationReport
from seatrial.checker.reproduction import how_to_repeat
from seatrial.core.errors import WrongUsage
from seatrial.core.note import Note
from seatrial.support.cleanup import with_cleanup

RUNS_SHARE = 0.02
MIN_RUNS = 20
"""The runs for each related scenario. With their recoveries, they are far slower than the user's."""


@with_cleanup
def simulate_with_related(
    scenario: str, given: Mapping[str, object], plan: Plan, **options: Any
) -> SimulationReport:
    """Like `simulate`. Return the report of the scenario in which a run fails, or else of the first.

    The scenarios get equal shares of a time limit.
    """
    properties = options.pop("properties", ())
    first = follow_mutant(
        CaseSettings(
            scenario, given, options["mutant"], options["property"], properties, options["start_from"]
        )
    )
    plan = evolve(plan, seconds=plan.seconds and plan.seconds / (1 + len(first.related)))
    report = _simulate(first, plan, options)
    short = evolve(plan, runs=max(ceil(plan.runs * RUNS_SHARE), min(plan.runs, MIN_RUNS)))
    notes: list[Note] = []
    for related in first.related:
        if _is_final(report):
            break
        try:
            other = _simulate(evolve(related, asked=scenario), short, {**options, "open_checkpoint": None})
        except WrongUsage as error:
            notes.append(refusal_note(related, error))
            continue
        if _is_final(other):
            report = other
        else:
            report = evolve(report, related_calls=(*report.related_calls, other.rule_calls))
            notes.append(other.case.survival_note(other.simulation.runs))
    if report.simulation.runs and not _is_final(report):
        report = evolve(report, uncalled_overrides=report.case.uncalled_overrides())
    if (report.trace or report.simulation.unmet) and not properties:  # the command would leave them out
        notes = how_to_repeat("simulate", report.case, given, _options_of(report.plan, options))
    return evolve(report, case=report.case.with_notes(*notes))


def _simulate(settings: CaseSettings, plan: Plan, options: Mapping[str, Any]) -> SimulationReport:
    chosen: dict[str, Any] = {
        "name": settings.name,
        "asked": settings.asked,
        "properties": settings.properties,
    }
    return simulate(settings.scenario, settings.given, plan, **chosen, **options)


def _is_final(report: SimulationReport) -> bool:
    return bool(report.trace or report.simulation.unmet or report.interrupted)


def _options_of(plan: Plan, options: Mapping[str, Any]) -> list[tuple[str, object]]:
    return [
        ("--strategy", plan.strategy.value if plan.runs else "macro-steps"),
        *([("--runs", plan.runs), ("--steps", plan.steps), ("--seed", plan.seed)] if plan.runs else []),
        ("--max-delays", plan.late),
        ("--recovery-steps", None if options["default_recovery"] else plan.recovery_steps),
        ("--property", options["property"]),
        *(("--weight", f"{kind}={weight}") for kind, weight in plan.weights.items()),
    ]
