"""The phase that warns if a user's mutant violates no property, but stops making progress.

A protocol that does nothing is safe, so a search for violations passes it. A few seeded random runs, each
followed by the scenario's recovery check, reveal that. A stall never changes the verdict.

This serves the scenarios that have `progress_checks` but no sampled searches, such as a user's own.
"""

from contextlib import suppress

from attrs import evolve

from seatrial.checker._finding import Finding
from seatrial.checker._phases.known import Known, found_after, is_open
from seatrial.checker._phases.question import Question
from seatrial.checker._phases.sampled import violation_report
from seatrial.checker.case import Case, build_case
from seatrial.core._note import Note
from seatrial.core.errors import WrongUsage
from seatrial.registry.modules import is_reference
from seatrial.support.text import Identifier, say

RUNS = 30
RECOVERY_STEPS = 2_000


def check_early(question: Question, known: Known) -> Known:
    """Check for progress now, if deepening will leave no time for it."""
    return _check(question, known) if question.fills_time_limit else known


def check(question: Question, known: Known) -> Known:
    """Check for progress, unless `check_early` has done so."""
    return known if question.fills_time_limit else _check(question, known)


def _check(question: Question, known: Known) -> Known:
    """Add a note to the report if a user's mutant stalls, with a command that shows the run.

    If runs within the user's bounds violate a checked property, that becomes the verdict.
    A violation during a recovery, which obeys no bounds, is only a finding.
    """
    report = known.report
    case = report.case
    scenario = case.scenario
    is_users_mutant = is_reference(case.mutant)
    if not is_users_mutant or not is_open(report) or case.has_own_bounds or scenario.sampled_groups({}):
        return known
    from seatrial.checker.reproduction import command_line, options_of  # noqa: PLC0415  # slow to import

    assert case.origin is not None
    built_in = {prop.name for prop in case.checked}.difference(case.added)
    for parameters in scenario.progress_checks(scenario.complete(question.given)):
        # The mutant may be unusable with these parameters, which the user did not set.
        with suppress(WrongUsage):
            wider = build_case(evolve(case.origin, given=parameters, property=None, properties=()))
            finding = _find_failure(wider)
            if finding and not question.is_restricted:
                bounded = _find_failure(wider.rebuilt(question.given)) if question.given else finding
                if bounded and bounded.trace and bounded.property in built_in:
                    return known.with_report(found_after(report, violation_report(bounded)))
            if finding and not _find_failure(wider.rebuilt({}, mutant=None)):
                options = options_of(scenario, parameters, always=scenario.random_parameters)
                plan = ("--runs", str(RUNS), "--recovery-steps", str(RECOVERY_STEPS))
                command = command_line("simulate", case.name, case.mutant, *options, *plan)
                text = say("{} To see the run:", finding.sentence)
                return known.with_notes(Note(finding.note_kind, text, Identifier(command)))
    return known


def _find_failure(case: Case) -> Finding | None:
    """Make the first runs of ``seatrial simulate``, and return the one that fails."""
    from seatrial.checker.fuzzing._runs import failure_of, run_at_random  # noqa: PLC0415  # slow to import
    from seatrial.checker.fuzzing.plan import Plan  # noqa: PLC0415

    if case.recovery() is None:
        return None
    return failure_of(case, run_at_random(case, Plan(runs=RUNS, recovery_steps=RECOVERY_STEPS)))
