"""Add the results of sampled searches to the report of a check."""

from collections.abc import Callable, Mapping

from attrs import evolve

from seatrial.checker._samples import RANDOM_RUNS, Samples
from seatrial.checker._sampling import limits_size
from seatrial.checker.case import Case
from seatrial.checker.further import FIRST_PURPOSE, interrupted, summary_of
from seatrial.checker.fuzzing.plan import Plan
from seatrial.checker.fuzzing.shrink import shrink
from seatrial.checker.fuzzing.walks import walk
from seatrial.checker.fuzzing.widening import wide_values
from seatrial.checker.report import Report
from seatrial.checker.search._limit import Limit, Resource
from seatrial.checker.search.budget import requested_limit
from seatrial.checker.search.verdict import Limits, Result, Verdict, Violation
from seatrial.checker.trace.file import Trace
from seatrial.checker.trace.recent import remember
from seatrial.checker.trace.trust import trust_options
from seatrial.registry.local import LocalName
from seatrial.support.text import Identifier, say

RUNS = 600
"""The random runs with the user's properties, first with the bounds of the check and then with wide ones."""


def with_samples(report: Report, samples: Samples, limits: Limits) -> Report:
    """Return the report of a sampled violation, or else the same report with the samples and any finding."""
    finding = samples.finding
    if finding is not None and finding.is_verdict:
        found = violation_report(finding.case, finding.violation, finding.trace)
        result = evolve(found.result, interrupted=report.result.interrupted or samples.is_interrupted)
        return evolve(_after(report, found), result=result, samples=samples)
    if samples.is_interrupted:
        report = interrupted(report, evolve(report.result, stopped_by=samples.stopped_by, interrupted=True))
    elif samples.stopped_by and not report.cut_short_by and not report.result.stopped_by:
        # The samples had only a share of the time.
        own = Limit(Resource.SECONDS, limits.seconds).reason if limits.seconds else samples.stopped_by
        report = evolve(report, cut_short_by=requested_limit(samples.stopped_by, limits) or own)
    if finding is None:
        return evolve(report, samples=samples)
    remarks = [finding.sentence]
    if isinstance(report.case.mutant, LocalName) or isinstance(report.case.name, LocalName):
        remarks.append(say("To see the run, print report.samples.finding.trace."))
    elif finding.trace is not None:
        remember(finding.trace.as_json())
        command = f"seatrial show {finding.trace.id}{trust_options(report.case.name, report.case.mutant)}"
        remarks = [say("{} To see the run:", finding.sentence), Identifier(command)]
    return evolve(
        report, case=evolve(report.case, warnings=(*remarks, *report.case.warnings)), samples=samples
    )


def sample_added_properties(
    probe: Report, given: Mapping[str, object], build: Callable[[Mapping[str, object]], Case], limits: Limits
) -> Report | None:
    """Make random runs with the user's properties, size and faults. Return the report of a violation."""
    for values in [{}] if limits_size(probe.case, given) else [{}, wide_values(probe.case, given)]:
        case = build({**given, **values})
        plan = Plan(runs=RUNS, seconds=limits.seconds)
        simulation = walk(case.system, case.checked, plan, memory=limits.memory)
        if simulation.interrupted:
            return interrupted(probe, evolve(probe.result, stopped_by="Ctrl-C", interrupted=True))
        if simulation.violation is not None:
            return _after(probe, shrunk_report(case, simulation.violation))
    return None


def shrunk_report(case: Case, violation: Violation) -> Report:
    violated = next(prop for prop in case.checked if prop.name == violation.property)
    violation = shrink(case.system, violated, violation)
    return violation_report(case, violation, case.trace_of(violation))


def violation_report(case: Case, violation: Violation, trace: Trace | None) -> Report:
    steps = len(violation.actions)
    violated = (violation.property,)
    result = Result(
        Verdict.VIOLATED, RANDOM_RUNS, steps + 1, steps, steps, 0.0, violation=violation, violated=violated
    )
    return Report(case, result, trace)


def _after(first: Report, found: Report) -> Report:
    return evolve(found, other_searches=(summary_of(FIRST_PURPOSE, first), *first.other_searches))
