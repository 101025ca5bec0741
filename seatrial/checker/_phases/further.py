"""The phase of the further searches, which cover what the bounds of the first search leave out.

They look only for violations. Whether the expected things happened is judged on the first search alone.
`further_plan` chooses them.
"""

from collections.abc import Callable, Sequence

from attrs import evolve

from seatrial.checker._phases.further_plan import Job, plan_jobs
from seatrial.checker._phases.known import Known, found_after, is_open, stopped, with_doubt
from seatrial.checker._phases.question import Extent, Question
from seatrial.checker._phases.run import SearchRun
from seatrial.checker.case import Case
from seatrial.checker.report import Report, SearchSummary
from seatrial.checker.search._stop import CTRL_C, Stop
from seatrial.checker.search.budget import Budget, ending_early
from seatrial.checker.search.verdict import not_started
from seatrial.core.strategy import strategy_of

CITED_STATES = 10_000_000
"""If another search finds a violation, each search of the engine still gets this many states. Its trace has
precedence, because it is the shortest, and its id may have been cited."""

SHARE_FOR_SAMPLES = 0.1
"""The share of a time limit that is left for the samples, even if one further search needs it all."""


def search(question: Question, known: Known) -> Known:
    """Run the further searches, if the first one has passed."""
    if question.extent is Extent.ONE_SEARCH or not leaves_room(known.report):
        return known
    return known.with_report(run_jobs(question, known, known.report))


def search_early(question: Question, known: Known) -> Known:
    """Run the further searches before a postponed first search, within a share of the time limit."""
    return known.with_report(run_jobs(question, known, known.report, is_early=True))


def search_until_halfway(question: Question, known: Known) -> Known:
    """With a time limit, start further searches until half of it has passed.

    The sampled searches then get a turn, since the others may use up the time. They do not go first, because
    that would delay the violations that a check without a limit reports before it samples. The report is
    kept only after a violation or Ctrl-C; otherwise `search` builds it from the same results.
    """
    seconds = question.limits.seconds
    first = known.report
    if not seconds or question.extent is Extent.ONE_SEARCH or not leaves_room(first):
        return known
    if not strategy_of(first.case.scenario).sampled_groups({}):
        return known
    with ending_early(seconds * SHARE_FOR_SAMPLES):
        reserved = seconds * (0.5 - SHARE_FOR_SAMPLES)
        report = run_jobs(question, known, first, reserved_seconds=reserved)
    return known.with_report(report) if report.result.violated or report.result.interrupted else known


def leaves_room(first: Report) -> bool:
    """Return whether further searches follow: the first `is_open`, and its case has no bounds of its own."""
    return is_open(first) and not first.case.has_own_bounds


def run_jobs(
    question: Question, known: Known, first: Report, *, reserved_seconds: float = 0, is_early: bool = False
) -> Report:
    """Run the further searches until one finds a violation. Skip those that a finished one contains.

    No search starts once less than `reserved_seconds` of the time limit is left. Searches that are early
    share a part of that limit.
    """
    budget = Budget()
    limits = question.later_limits
    jobs, skipped = plan_jobs(first, question.given, may_reduce=question.may_reduce)
    first = evolve(first, skipped_searches=tuple(skipped))
    search = known.searches.run_early if is_early else known.searches.run
    done: list[tuple[Job, SearchSummary]] = []
    try:
        while jobs and budget.seconds_left >= reserved_seconds:
            known.searches.expect([job.run(limits) for job in _expected(jobs, first.case)])
            job = jobs.pop(0)
            report = _run_job(search, job, job.run(limits))
            result = report.result
            if result.violated:
                known.searches.expect(())
                if job.further.reduction:
                    report = _with_engine_trace(question, known, report, jobs)
                return found_after(first, report)
            if result.doubt:
                jobs = _after_doubt(job, jobs, report)
            if result.method and result.doubt:
                first = with_doubt(first, result.doubt)
                continue
            if result.stop is None:
                finished = job.widened(result.bounds)
                jobs = [other for other in jobs if not finished.replaces(other, first.case)]
                done = [
                    (other, summary)
                    for other, summary in done
                    if not (summary.result.stop and finished.covers(other, first.case))
                ]
            done.append((job, evolve(SearchSummary.of(report, job.purpose), omits_added=job.omits_added)))
            first = evolve(first, other_searches=tuple(summary for _, summary in done))
            if limit := limits.requested(result.stop):
                return evolve(_with_unstarted(first, limit, job, jobs), cut_short=limit)
            # By default, a pass must not depend on the machine.
            if result.stop and not job.run(limits).limits.reached(result.states, result.depth):
                return stopped(_with_unstarted(first, result.stop, job, jobs), result.stop)
    finally:
        known.searches.expect(())
    return first


def _run_job(search: Callable[[SearchRun], Report], job: Job, run: SearchRun) -> Report:
    """Run a job. If its reduction cannot decide it, the engine tries the same bounds."""
    report = search(run)
    doubt = report.result.doubt
    if doubt and not _has_added(job, report) and (report.result.states or job.is_only_cover):
        return with_doubt(search(evolve(run, reduction=None)), doubt)
    return report


def _after_doubt(job: Job, remaining: Sequence[Job], report: Report) -> list[Job]:
    """Return the remaining jobs after a reduction could not decide `job`, with the engine's searches first.

    If the job included the user's properties, which may be the cause, it and the other reductions run without
    them.
    """
    if job.further.reduction and _has_added(job, report):
        remaining = [later for other in (job, *remaining) for later in other.without_added(report.case)]
    return sorted(remaining, key=lambda other: other.further.reduction is not None)


def _with_engine_trace(question: Question, known: Known, found: Report, jobs: Sequence[Job]) -> Report:
    """After a reduction has found a violation, run the engine's remaining searches for a shortest trace.

    Returns the first report that has a trace, or else `found`. `CITED_STATES` limits each search.
    """
    if found.result.interrupted:
        return found
    for job in jobs:
        if job.further.reduction is None:
            capped = evolve(job, max_states=min(job.max_states or CITED_STATES, CITED_STATES))
            try:
                report = known.searches.run(capped.run(question.later_limits))
            except KeyboardInterrupt:  # the loop of the phases does not have the violation yet
                return stopped(found, CTRL_C)
            if report.trace is not None:
                return report
            if report.result.interrupted:
                break
    return found


def _expected(jobs: Sequence[Job], case: Case) -> list[Job]:
    """Return the jobs that will run if each of them finishes."""
    widened = [job.widened() for job in jobs]
    return [
        job
        for index, job in enumerate(jobs)
        if not any(earlier.replaces(job, case) for earlier in widened[:index])
    ]


def _has_added(job: Job, report: Report) -> bool:
    return bool(report.case.added) and not job.omits_added


def _with_unstarted(report: Report, limit: Stop, last: Job, remaining: Sequence[Job]) -> Report:
    """List the searches that a limit has prevented as unfinished."""
    searches = list(report.other_searches)
    _, *unstarted = _expected([last, *remaining], report.case)
    for job in unstarted:
        result = not_started(limit, report.result.engine)
        if reduction := job.further.reduction:
            result = evolve(
                result, engine=reduction.engine, method=reduction.description, bounds=reduction.bounds
            )
        values = report.case.scenario.display_values(job.values)
        searches.append(SearchSummary(job.purpose, values, result, None, (), omits_added=job.omits_added))
    return evolve(report, other_searches=tuple(searches))
