"""Warn if a user's mutant violates no property but stops making progress.

A protocol that does nothing is safe, so a search for violations passes it. A few seeded random runs, each
followed by the scenario's recovery check, reveal that. A stall never changes the verdict.

This serves the scenarios that have `progress_checks` but no stories for `_sampling`, such as a user's own.
"""

from collections.abc import Mapping
from contextlib import suppress

from attrs import evolve

from seatrial.checker.case import Case, make_case
from seatrial.checker.report import Report
from seatrial.checker.search.verdict import Verdict, Violation
from seatrial.core.errors import WrongUsage
from seatrial.support.text import Identifier, say

RUNS = 30
RECOVERY_STEPS = 2_000

MAX_SECONDS = 30
"""The runs take about a second. This limit only ends a rule that never returns."""


def with_progress_warning(report: Report, given: Mapping[str, object], *, has_own_bounds: bool) -> Report:
    """Return the report with two more remarks, a finding and its command, if a user's mutant stalls.

    If the runs violate a checked property, that becomes the verdict, unless the user has chosen the bounds.
    A violation during a recovery, which obeys no bounds, is only a remark.
    """
    case = report.case
    is_users_mutant = case.mutant is not None and ":" in case.mutant
    has_passed = report.result.verdict in {Verdict.HOLDS, Verdict.VACUOUS}
    if not is_users_mutant or not has_passed or case.witness is not None or case.start is not None:
        return report
    from seatrial.checker._sampled_report import shrunk_report  # noqa: PLC0415  # slow to import
    from seatrial.checker.reproduction import command_line, options_of  # noqa: PLC0415  # slow to import

    built_in = {prop.name for prop in case.checked}.difference(case.added)
    for parameters in case.scenario.progress_checks(case.scenario.complete(given)):
        # The mutant may be unusable with these parameters, which the user did not set.
        with suppress(WrongUsage):
            wider = make_case(case.name, parameters, case.mutant)
            finding, violation = _find_stall(wider)
            if violation and not has_own_bounds and violation.property in built_in:
                return shrunk_report(wider, violation)
            if finding is not None and _find_stall(make_case(case.name, parameters))[0] is None:
                options = options_of(case.scenario, parameters, always=case.scenario.random_parameters)
                plan = ("--runs", str(RUNS), "--recovery-steps", str(RECOVERY_STEPS))
                command = command_line("simulate", case.name, case.mutant, *options, *plan)
                return evolve(
                    report, case=evolve(case, warnings=(*case.warnings, finding, Identifier(command)))
                )
    return report


def _find_stall(case: Case) -> tuple[str | None, Violation | None]:
    """Make the first runs of ``seatrial simulate``. Describe the one that fails, and return any violation."""
    from seatrial.checker.fuzzing.plan import Plan  # noqa: PLC0415  # slow to import
    from seatrial.checker.fuzzing.recovery_check import recovery_check  # noqa: PLC0415
    from seatrial.checker.fuzzing.walks import walk  # noqa: PLC0415

    recovery = recovery_check(case, RECOVERY_STEPS, never=())
    if recovery is None:
        return None, None
    plan = Plan(runs=RUNS, seconds=MAX_SECONDS, recovery_steps=RECOVERY_STEPS)
    simulation = walk(case.system, case.checked, plan, recovery=recovery)
    if simulation.interrupted:
        raise KeyboardInterrupt
    if simulation.unmet is not None and not simulation.unmet.is_unsafe:
        return say(
            "This mutant can stop making progress: {}. To see the run:", simulation.unmet.message
        ), None
    if failure := simulation.violation or simulation.unmet:
        finding = say("With other bounds, this mutant violates {}. To see the run:", failure.property)
        return finding, simulation.violation
    return None, None
