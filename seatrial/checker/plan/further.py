"""The stage of the further searches, which cover what the bounds of the main search leave out.

They look only for violations. Whether the expected things happened is judged on the main search alone.
`further_plan` chooses them.
"""

from collections.abc import Iterator, Sequence

from attrs import evolve

from seatrial.checker.case import Case
from seatrial.checker.plan.further_plan import Job, plan_jobs
from seatrial.checker.plan.question import Method
from seatrial.checker.plan.results import Results, found_after, with_doubt
from seatrial.checker.plan.search_run import SearchRun
from seatrial.checker.plan.stage import Stage
from seatrial.checker.report import Report, SearchSummary
from seatrial.checker.search.stop import Stop
from seatrial.checker.search.verdict import not_started
from seatrial.support.text import say

SHORTEST_STATES = 10_000_000
"""After a violation, the states that each search of the engine may visit to find a shortest trace."""


def _search(results: Results) -> None:
    jobs, results.skipped = plan_jobs(results.main, results.question.given, is_slow=results.searches.is_slow)
    base = evolve(results.later_run({}), reached=results.main.result.witnesses.keys())
    doubt = run_jobs(results, base, results.main, jobs, results.others)
    results.main = with_doubt(results.main, doubt)


SEARCHES = Stage(say("extra searches with other bounds"), Method.STATES, _search)


def jobs_after(results: Results, first: Report) -> list[Job]:
    """Return the further searches that follow another `first` search than the main one."""
    return plan_jobs(first, results.question.given, is_slow=results.searches.is_slow)[0]


def run_jobs(
    results: Results, base: SearchRun, first: Report, jobs: list[Job], summaries: list[SearchSummary]
) -> str | None:
    """Run further searches until one finds a violation. Skip those that a finished one contains.

    Each search is `base` with other parameters, and is listed in `summaries`. Return the reason why a
    reduction could not decide one, if any.
    """
    searches = results.searches
    doubt = None
    done: list[tuple[Job, SearchSummary]] = []
    try:
        while jobs and not results.stop:
            searches.expect([job.run(base) for job in _expected(jobs, first.case)])
            job = jobs.pop(0)
            report = _run_job(results, job, job.run(base))
            result = report.result
            if result.violated:
                searches.expect(())
                results.found = found_after(first, summaries, report)
                if result.interrupted:
                    raise KeyboardInterrupt
                if job.further.reduction and (shorter := shortest_of(results, base, jobs)):
                    results.found = found_after(first, summaries, shorter)
                break
            results.note_stop(result)
            if result.doubt:
                jobs = _after_doubt(job, jobs, report)
            if result.method and result.doubt:
                doubt = result.doubt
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
            summaries[:] = [summary for _, summary in done]
            if results.stop:
                summaries += _unstarted(first, results.stop, _expected([job, *jobs], first.case)[1:])
    finally:
        searches.expect(())
    return doubt


def _run_job(results: Results, job: Job, run: SearchRun) -> Report:
    """Run a job. If its reduction cannot decide it, the engine tries the same bounds."""
    report = results.searches.run(run)
    doubt = report.result.doubt
    if doubt and not _has_added(job, report) and (report.result.states or job.is_only_cover):
        return with_doubt(results.searches.run(evolve(run, reduction=None)), doubt)
    return report


def _after_doubt(job: Job, remaining: Sequence[Job], report: Report) -> list[Job]:
    """Return the remaining jobs after a reduction could not decide `job`, with the engine's searches first.

    If the job included the user's properties, which may be the cause, it and the other reductions run without
    them.
    """
    if job.further.reduction and _has_added(job, report):
        remaining = [later for other in (job, *remaining) for later in other.without_added(report.case)]
    return sorted(remaining, key=lambda other: other.further.reduction is not None)


def shortest_of(results: Results, base: SearchRun, jobs: Sequence[Job]) -> Report | None:
    """Run the jobs of the engine, whose traces are the shortest, and return the first report with a trace."""
    for job in jobs:
        if job.further.reduction is None:
            report = results.searches.run(job.run(base).at_most(SHORTEST_STATES))
            if report.trace is not None:
                return report
            if report.result.interrupted:
                raise KeyboardInterrupt
    return None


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


def _unstarted(first: Report, limit: Stop, jobs: Sequence[Job]) -> Iterator[SearchSummary]:
    """Yield the searches that a limit has prevented, as unfinished."""
    for job in jobs:
        result = not_started(limit, first.result.engine)
        if reduction := job.further.reduction:
            result = evolve(
                result, engine=reduction.engine, method=reduction.description, bounds=reduction.bounds
            )
        values = first.case.scenario.display_values(job.values)
        yield SearchSummary(job.purpose, values, result, None, (), omits_added=job.omits_added)
