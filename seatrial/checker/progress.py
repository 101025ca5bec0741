"""Warn if a user's mutant violates no property but stops making progress.

A protocol that does nothing is safe, so a search for violations passes it. A few seeded random runs, each
followed by the scenario's recovery check, reveal that. They never change the verdict.
"""

from collections.abc import Mapping
from contextlib import suppress

from attrs import evolve

from seatrial.checker.case import make_case
from seatrial.checker.report import Report
from seatrial.checker.search.verdict import Verdict
from seatrial.core.errors import WrongUsage
from seatrial.support.text import Identifier, say

RUNS = 30
RECOVERY_STEPS = 2_000

MAX_SECONDS = 30
"""The runs take about a second. This limit only ends a rule that never returns."""


def with_progress_warning(report: Report) -> Report:
    """Return the report with two more remarks, a finding and its command, if a user's mutant stalls."""
    case = report.case
    is_users_mutant = case.mutant is not None and ":" in case.mutant
    has_passed = report.result.verdict in {Verdict.HOLDS, Verdict.VACUOUS}
    if not is_users_mutant or not has_passed or case.witness is not None:
        return report
    from seatrial.checker.reproduction import command_line, options_of  # noqa: PLC0415  # slow to import

    for parameters in case.scenario.progress_checks(case.parameters):
        with suppress(WrongUsage):  # the mutant is unusable with these parameters, which the user did not set
            finding = _find_stall(case.name, parameters, case.mutant)
            if finding is not None and _find_stall(case.name, parameters, None) is None:
                options = options_of(case.scenario, parameters, always=case.scenario.random_parameters)
                plan = ("--runs", str(RUNS), "--recovery-steps", str(RECOVERY_STEPS))
                command = command_line("simulate", case.name, case.mutant, *options, *plan)
                return evolve(report, case=evolve(case, warnings=(finding, Identifier(command))))
    return report


def _find_stall(scenario: str, parameters: Mapping[str, int | None], mutant: str | None) -> str | None:
    """Make the first runs of ``seatrial simulate``, and describe the one that fails, if any."""
    from seatrial.checker.fuzzing.plan import Plan  # noqa: PLC0415  # slow to import
    from seatrial.checker.fuzzing.recovery_check import recovery_check  # noqa: PLC0415
    from seatrial.checker.fuzzing.walks import walk  # noqa: PLC0415

    case = make_case(scenario, parameters, mutant)
    recovery = recovery_check(case, RECOVERY_STEPS, never=())
    if recovery is None:
        return None
    plan = Plan(runs=RUNS, seconds=MAX_SECONDS, recovery_steps=RECOVERY_STEPS)
    simulation = walk(case.system, case.checked, plan, recovery=recovery)
    if simulation.interrupted:
        raise KeyboardInterrupt
    if simulation.unmet is not None and not simulation.unmet.is_unsafe:
        return say("This mutant can stop making progress: {}. To see the run:", simulation.unmet.message)
    if failure := simulation.violation or simulation.unmet:
        return say("With other bounds, this mutant violates {}. To see the run:", failure.property)
    return None
