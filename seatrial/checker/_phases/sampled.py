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
from seatrial.checker.trace.recent import remember
from seatrial.checker.trace.trust import trust_options
from seatrial.core._note import Note
from seatrial.registry.local import LocalName
from seatrial.support.text import Identifier, say

RUNS = 600
"""The random runs with the user's properties, first with the bounds of the check and then with wide ones."""


def sample_halfway(question: Question, known: Known) -> Known:
    """With a time limit, make random runs before the further searches use up its second half."""
    if question.limits.seconds and has_passed(known.report):
        return run_samples(question, known, EARLY_SHARE)
    return known


def sample_early(question: Question, known: Known) -> Known:
    """Make random runs before a large first search by the engine, within a share of the time limit."""
    report = known.report
    case = report.case
    if report.result.method or not case.scenario.smaller_groups(case.parameters):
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
    if not case.scenario.sampled_groups({}) or (earlier and not (earlier.stop and Budget().seconds_left)):
        return known
    from seatrial.checker.fuzzing import _sampling  # noqa: PLC0415

    limits = _share_of(question, share)
    samples = _sampling.sample(
        case, question.given, limits, is_restricted=question.is_restricted, earlier=earlier or Samples()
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
    """Add the samples to a report without a violation. Their violation may become its verdict."""
    report = known.report
    samples = known.samples
    if samples is None or report.samples or report.result.violated:
        return known
    finding = samples.finding
    if finding and finding.is_verdict:
        found = found_after(report, violation_report(finding))
        result = evolve(
            found.result, is_interrupted_later=report.result.interrupted or samples.stop == CTRL_C
        )
        return known.with_report(evolve(found, result=result, samples=samples))
    if samples.stop and samples.stop.reason is StopReason.CTRL_C:
        report = stopped(report, samples.stop)
    elif samples.stop and not report.cut_short_by and not report.result.stop:
        limit = samples.stop
        if (
            limit.reason is StopReason.SECONDS and question.limits.seconds
        ):  # the samples had only a share of it
            limit = Stop.at_limit(StopReason.SECONDS, question.limits.seconds)
        report = evolve(report, cut_short_by=limit.text)
    if finding:
        report = evolve(report, case=report.case.with_notes(_note_of(finding, report.case)))
    return known.with_report(evolve(report, samples=samples))


def finding_of(report: Report) -> Finding | None:
    """Return the stall or violation that the samples of a report have found, if any."""
    return report.samples.finding if report.samples else None


def _note_of(finding: Finding, case: Case) -> Note:
    """Return the note that describes a finding, and says how to see its run."""
    kind = finding.note_kind
    if finding.trace is None:
        return Note(kind, finding.sentence)
    if isinstance(case.mutant, LocalName) or isinstance(case.name, LocalName):
        return Note(kind, finding.sentence, say("To see the run, print report.samples.finding.trace."))
    remember(finding.trace.as_json())
    command = f"seatrial show {finding.trace.id}{trust_options(case.name, case.mutant)}"
    return Note(kind, say("{} To see the run:", finding.sentence), Identifier(command))


def violation_report(finding: Finding) -> Report:
    """Return the report of a violation that a random run has found."""
    assert finding.case is not None
    violation = finding.violation
    steps = len(violation.actions)
    violated = (violation.property,)
    result = Result(
        Verdict.VIOLATED, RANDOM_RUNS, steps + 1, steps, steps, 0.0, violation=violation, violated=violated
    )
    return Report(finding.case, result, finding.trace)
