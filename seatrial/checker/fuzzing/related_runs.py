"""Simulate a mutant in the user's scenario, and in those that have the features which it changes."""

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

RUNS_SHARE = 0.02
MIN_RUNS = 20
"""The runs for each related scenario. With their recoveries, they are far slower than the user's."""


def simulate_with_related(settings: CaseSettings, plan: Plan, **options: Any) -> SimulationReport:
    """Like `simulate`. Return the report of the scenario in which a run fails, or else of the first.

    The scenarios get equal shares of a time limit.
    """
    first = follow_mutant(settings)
    plan = evolve(plan, seconds=plan.seconds and plan.seconds / (1 + len(first.related)))
    report = simulate(first, plan, **options)
    short = evolve(plan, runs=max(ceil(plan.runs * RUNS_SHARE), min(plan.runs, MIN_RUNS)))
    options["open_checkpoint"] = None  # only the first scenario has one
    notes: list[Note] = []
    for related in first.related:
        if _is_final(report):
            break
        try:
            other = simulate(related, short, **options)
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
    # The command that repeats a failure would leave out the user's properties.
    if (report.trace or report.simulation.unmet) and not settings.properties:
        repeated = _options_of(report.plan, settings.property, default_recovery=options["default_recovery"])
        notes = how_to_repeat("simulate", report.case, settings.given, repeated)
    return evolve(report, case=report.case.with_notes(*notes))


def _is_final(report: SimulationReport) -> bool:
    return bool(report.trace or report.simulation.unmet or report.interrupted)


def _options_of(plan: Plan, selection: str | None, *, default_recovery: bool) -> list[tuple[str, object]]:
    return [
        ("--strategy", plan.strategy.value if plan.runs else "macro-steps"),
        *([("--runs", plan.runs), ("--steps", plan.steps), ("--seed", plan.seed)] if plan.runs else []),
        ("--max-delays", plan.late),
        ("--recovery-steps", None if default_recovery else plan.recovery_steps),
        ("--property", selection),
        *(("--weight", f"{kind}={weight}") for kind, weight in plan.weights.items()),
    ]
