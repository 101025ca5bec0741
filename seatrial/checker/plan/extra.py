"""The stage of the extra searches, which cover what the bounds of the main search leave out.

They look only for violations. Whether the expected things happened is judged on the main search alone.
`extra_plan` chooses them.
"""

from collections.abc import Iterator, Sequence

from attrs import Factory, define, evolve

from seatrial.checker.case import Case
from seatrial.checker.plan.extra_plan import Job, plan_jobs
from seatrial.checker.plan.outcome import (
    ExtraSearches,
    Outcome,
    found_after,
    of_limit,
    with_undecided_reason,
)
from seatrial.checker.plan.question import Method, Question
from seatrial.checker.plan.search_run import SearchRun
from seatrial.checker.plan.searcher import Searcher
from seatrial.checker.plan.stage import CheckStage
from seatrial.checker.report import Report, SearchSummary
from seatrial.checker.search.stop import CTRL_C, Stop
from seatrial.checker.search.verdict import not_started
from seatrial.support.text import say

SHORTEST_STATES = 10_000_000
"""After a violation, the states that each search of the engine may visit to find a shortest trace."""


def _search(question: Question, earlier: Outcome, searcher: Searcher) -> Outcome:
    main = earlier.main
    base = evolve(searcher.later_run({}), reached=main.result.witnesses.keys())
    outcome = search_after(main, base, question, searcher, listed=earlier.other_searches)
    assert outcome.extra is not None
    return evolve(outcome, main_report=with_undecided_reason(main, outcome.extra.undecided_reason))


SEARCHES = CheckStage(
    "extra-searches", _search, method=Method.STATES, purpose=say("extra searches with other bounds")
)


def search_after(
    first: Report,
    base: SearchRun,
    question: Question,
    searcher: Searcher,
    listed: tuple[SearchSummary, ...] = (),
) -> Outcome:
    """Run the extra searches that follow a `first` search, until one finds a violation.

    Each is `base` with other parameters. The report keeps the `listed` searches until one of these has ended.
    """
    jobs, skipped = plan_jobs(first, question.given, is_slow=searcher.is_slow)
    queue = _Queue(searcher, first, base, jobs, ExtraSearches(listed, tuple(skipped)))
    try:
        while queue.jobs and not (queue.outcome.found or queue.outcome.stop):
            queue.run_next()
    except KeyboardInterrupt:  # the searches that have ended still count, and so does a violation
        queue.outcome = evolve(queue.outcome, stop=CTRL_C)
    finally:
        searcher.expect(())
    return evolve(queue.outcome, extra=queue.searches)


@define
class _Queue:
    """The `jobs` that are left, and the `outcome` and the `searches` of those that have run."""

    searcher: Searcher
    first: Report
    base: SearchRun
    jobs: list[Job]
    searches: ExtraSearches
    outcome: Outcome = Factory(Outcome)
    _done: list[tuple[Job, SearchSummary]] = Factory(list)

    def run_next(self) -> None:
        self.searcher.expect([job.run(self.base) for job in _expected(self.jobs, self.first.case)])
        job = self.jobs.pop(0)
        report = _run_job(self.searcher, job, job.run(self.base))
        result = report.result
        if result.violated:
            self._record_violation(job, report)
            return
        self.outcome = self.outcome.then(of_limit(result, self.searcher.resources.limits))
        if result.undecided_reason:
            self.jobs = _after_undecided(job, self.jobs, report)
        if result.method and result.undecided_reason:  # the engine has not taken over, so nothing is covered
            self.searches = evolve(self.searches, undecided_reason=result.undecided_reason)
        else:
            self._record_search(job, report)

    def _record_violation(self, job: Job, report: Report) -> None:
        """Keep a violation. The trace of a reduction may be long, so the engine looks for a shorter one."""
        self.searcher.expect(())
        summaries = self.searches.summaries
        self.outcome = evolve(self.outcome, found=found_after(self.first, summaries, report))
        if report.result.interrupted:
            raise KeyboardInterrupt
        if job.search.reduction and (shorter := shortest_of(self.searcher, self.base, self.jobs)):
            self.outcome = evolve(self.outcome, found=found_after(self.first, summaries, shorter))

    def _record_search(self, job: Job, report: Report) -> None:
        """List a search without a violation. If it has finished, drop the searches that it contains."""
        case = self.first.case
        if report.result.stop is None:
            finished = job.widened(report.result.bounds)
            self.jobs = [other for other in self.jobs if not finished.replaces(other, case)]
            self._done = [
                (other, summary)
                for other, summary in self._done
                if not (summary.result.stop and finished.covers(other, case))
            ]
        self._done.append((job, evolve(SearchSummary.of(report, job.purpose), omits_added=job.omits_added)))
        summaries = [summary for _, summary in self._done]
        if self.outcome.stop:
            summaries += _unstarted(self.first, self.outcome.stop, _expected([job, *self.jobs], case)[1:])
        self.searches = evolve(self.searches, summaries=tuple(summaries))


def _run_job(searcher: Searcher, job: Job, run: SearchRun) -> Report:
    """Run a job. If its reduction cannot decide it, the engine tries the same bounds."""
    report = searcher.run(run)
    reason = report.result.undecided_reason
    # A reduction without any state has refused the model at once, and leaves it to the engine's own jobs.
    if reason and not _has_added(job, report) and (report.result.states or job.is_only_cover):
        return with_undecided_reason(searcher.run(evolve(run, reduction=None)), reason)
    return report


def _after_undecided(job: Job, remaining: Sequence[Job], report: Report) -> list[Job]:
    """Return the remaining jobs after a reduction could not decide `job`, with the engine's searches first.

    If the job included the user's properties, which may be the cause, it and the other reductions run without
    them.
    """
    if job.search.reduction and _has_added(job, report):
        remaining = [later for other in (job, *remaining) for later in other.without_added(report.case)]
    return sorted(remaining, key=lambda other: other.search.reduction is not None)


def shortest_of(searcher: Searcher, base: SearchRun, jobs: Sequence[Job]) -> Report | None:
    """Run the jobs of the engine, whose traces are the shortest, and return the first report with a trace."""
    for job in jobs:
        if job.search.reduction is None:
            report = searcher.run(job.run(base).at_most(SHORTEST_STATES))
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
        if reduction := job.search.reduction:
            result = evolve(
                result, engine=reduction.engine, method=reduction.description, bounds=reduction.bounds
            )
        values = first.case.scenario.display_values(job.values)
        yield SearchSummary(job.purpose, values, result, None, (), omits_added=job.omits_added)
