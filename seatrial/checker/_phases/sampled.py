"""The phases of random runs. `checker.fuzzing._sampling` makes the runs, and this adds them to the report.

The simulation is slow to import, so that is done only once a phase applies.
"""

from attrs import evolve

from seatrial.checker._finding import RANDOM_RUNS, Finding, Samples
from seatrial.checker._phases.known import Known, found_after, has_passed, is_open, stopped
from seatrial.checker._phases.question import Question
from seatrial.checker._phases.searches import EARLY_SHARE
from seatrial.checker._phases.work import STEP
from seatrial.checker.case import Case
from seatrial.checker.report import Report
from seatrial.checker.search._stop import CTRL_C, Stop, StopReason
from seatrial.checker.search.budget import Budget
from seatrial.checker.search.verdict import Limits, Result, Verdict
from seatrial.checker.start import given_parameters
from seatrial.core.strategy import strategy_of
from seatrial.registry.modules import is_reference

RUNS = 600
"""The random runs with the user's properties, first with the bounds of the check and then with wide ones."""


def sample_faults(question: Question, known: Known) -> Known:
    """Make random runs with the faults that are off by default, for the user's properties.

    The user's mutant gets them too, in a scenario that has no sampled searches.
    """
    case = known.report.case
    if not (case.added or is_reference(case.mutant)) or not is_open(known.report) or case.witness:
        return known
    from seatrial.checker.fuzzing import _faulty_runs, _sampling  # noqa: PLC0415

    if not case.added and _sampling.can_sample(case):
        return known
    given = {*question.given, *given_parameters(question.settings.start_from)}
    samples = _faulty_runs.sample_faults(case, given, _faulty_runs.RUNS, _share_of(question, 1))
    known = evolve(known, faulty=samples.faulty)
    if samples.finding:
        return with_samples(question, evolve(known, samples=samples))
    return known.with_report(with_stop(question, known.report, samples.stop))


def sample_halfway(question: Question, known: Known) -> Known:
    """With a time limit, make random runs before the further searches use up its second half."""
    if question.limits.seconds and has_passed(known.report):
        return run_samples(question, known, EARLY_SHARE)
    return known


def sample_early(question: Question, known: Known) -> Known:
    """Make random runs before a large first search by the engine, within a share of the time limit."""
    report = known.report
    case = report.case
    if report.result.method or not strategy_of(case.scenario).smaller_groups(case.parameters):
        return known
    if case.added and not question.is_restricted and (found := _sample_added_properties(question, case)):
        return known.with_report(found_after(report, found))
    known = run_samples(question, known, EARLY_SHARE)
    sampled = with_samples(question, known)
    return sampled if sampled.report.trace else known


def sample(question: Question, known: Known) -> Known:
    """Run the sampled searches if the others have passed, and add all samples to the report."""
    if is_open(known.report):
        known = run_samples(question, known, share=1)
    return with_samples(question, known)


def run_samples(question: Question, known: Known, share: float) -> Known:
    """Begin or continue the sampled searches, with a share of the time that is left."""
    case = known.report.case
    earlier = known.samples
    if not strategy_of(case.scenario).sampled_groups({}) or (
        earlier and not (earlier.stop and Budget().seconds_left)
    ):
        return known
    from seatrial.checker.fuzzing import _sampling  # noqa: PLC0415

    if question.is_restricted and not _sampling.has_users_rules(case):
        return known
    samples = _sampling.sample(
        case,
        question.given,
        _share_of(question, share),
        never=question.never,
        max_failures=1 if question.is_restricted else _sampling.MAX_FAILURES,
        earlier=earlier or Samples(),
    )
    if samples:
        known.searches.work.spent += (samples.steps - (earlier.steps if earlier else 0)) * STEP
    known = evolve(known, samples=samples)
    return with_samples(question, known) if samples and samples.stop == CTRL_C else known


def _share_of(question: Question, share: float) -> Limits:
    seconds = question.limits.seconds and max(round(Budget().seconds_left * share, 1), 0.1)
    return Limits(seconds=seconds, memory=question.later_limits.memory)


def _sample_added_properties(question: Question, case: Case) -> Report | None:
    """Make random runs with the user's properties, size and faults. Return the report of a violation."""
    from seatrial.checker.fuzzing._runs import failure_of, run_at_random  # noqa: PLC0415
    from seatrial.checker.fuzzing.plan import Plan  # noqa: PLC0415
    from seatrial.checker.fuzzing.widening import wide_values  # noqa: PLC0415

    limits = _share_of(question, EARLY_SHARE)
    for values in ({}, wide_values(case, question.given)):
        sized = case.rebuilt(values)
        simulation = run_at_random(sized, Plan(runs=RUNS, seconds=limits.seconds), limits.memory)
        if finding := failure_of(sized, simulation):
            return violation_report(finding)
    return None


def with_samples(question: Question, known: Known) -> Known:
    """Add the samples to a report without a violation. A decisive one becomes its verdict at once."""
    report = known.report
    samples = known.samples
    if known.faulty:
        samples = evolve(samples or Samples(), faulty=known.faulty, has_added=True)
    if samples is None or report.samples or report.result.violated:
        return known
    if samples.finding and samples.finding.is_decisive:
        return known.with_report(failed_by_finding(evolve(report, samples=samples)))
    return known.with_report(evolve(with_stop(question, report, samples.stop), samples=samples))


def with_stop(question: Question, report: Report, stop: Stop | None) -> Report:
    """Return a report that records the limit or the Ctrl-C that has ended some random runs, if any."""
    if stop == CTRL_C:
        return stopped(report, CTRL_C)
    if stop is None or report.cut_short or report.result.stop:
        return report
    if stop.reason is StopReason.SECONDS and question.limits.seconds:  # the runs had only a share of it
        stop = Stop.at_limit(StopReason.SECONDS, question.limits.seconds)
    return evolve(report, cut_short=stop)


def finding_of(report: Report) -> Finding | None:
    """Return the stall or violation that the samples of a report have found, if any."""
    return report.samples.finding if report.samples else None


def failed_by_finding(report: Report) -> Report:
    """Return the report of the samples' finding, if they have one and no search has found a violation."""
    samples = report.samples
    if samples is None or samples.finding is None or report.result.violated:
        return report
    found = found_after(report, violation_report(samples.finding))
    is_interrupted = report.result.interrupted or samples.stop == CTRL_C
    return evolve(found, result=evolve(found.result, is_interrupted_later=is_interrupted), samples=samples)


def violation_report(finding: Finding) -> Report:
    """Return the report of a violation or a stall that a random run has found."""
    assert finding.case is not None
    violation = finding.violation
    steps = len(violation.actions)
    violated = (violation.property,)
    result = Result(
        Verdict.VIOLATED, RANDOM_RUNS, steps + 1, steps, steps, 0.0, violation=violation, violated=violated
    )
    return Report(finding.case, result, finding.trace)
