"""Run a scenario's searches in order: the first, and the further ones that cover what its bounds leave out.

Further searches look only for violations. Whether the expected things happened is judged on the first alone.
"""

from collections.abc import Callable, Mapping, Sequence
from functools import partial
from typing import Any

from attrs import evolve, field, frozen

from seatrial.checker.case import Case
from seatrial.checker.further_plan import MAX_REDUCED_STATES, Job, is_valid, plan_jobs
from seatrial.checker.report import Report, SearchSummary
from seatrial.checker.search.budget import requested_limit
from seatrial.checker.search.verdict import Limits, Result, Verdict, not_started
from seatrial.core.errors import WrongUsage
from seatrial.core.reduction import Reduction
from seatrial.core.scenario import Scenario
from seatrial.support.text import say

Search = Callable[[Mapping[str, object], Limits], Report]

LARGE_STATES = 500_000
LARGE_REDUCED_STATES = 5_000
"""A first search that is larger than this starts again, after smaller groups and the further searches."""

EARLY_SHARE = 0.25
"""The share of a time limit that those may then take. The further ones that are left follow the first."""

CITED_STATES = 10_000_000
"""If another search finds a violation, the engine's first still gets so many states. Its trace takes
precedence, because it is the shortest, and its id may have been cited."""

SMALL_LIMIT = 100_000
QUICK_REDUCED_STATES = 400
"""A limit on states up to the first asks for a short check. The correct protocol then has a reduction only if
that needs no more than the second, because its states are slow. A mutant keeps it, to find the violation."""

SMALLER_GROUP_STATES = 10_000_000
SYMMETRY_STATES = 1_000_000
"""The states that the engine may visit for a smaller group, and count for ``--symmetry``."""

FIRST_PURPOSE = say("the first search")
FOUND = "a violation was found; searching for its shortest trace. Ctrl-C prints the one at hand"


@frozen
class Request:
    """The arguments of a check that decide which searches it runs.

    Attributes:
        given: The parameters that the user has set.
        limits: The limits of the first search.
        further_limits: The limits that the user has set. Those on states and depth apply to each search.
            Those on time and memory end the further searches, and leave the verdict of the first.
        may_reduce: Whether the scenario's reductions may be used, and the order of the searches changed.
        may_reduce_first: Whether a reduction may also replace the first search. Deepening needs the engine's.
    """

    scenario: Scenario
    mutant: object
    given: Mapping[str, object]
    limits: Limits
    further_limits: Limits
    may_reduce: bool = True
    may_reduce_first: bool = True


@frozen
class Run:
    """One search to run.

    Attributes:
        is_first: Whether it gets the user's exemptions, checkpoint and cluster.
        omits_added: Whether the user's properties are left out.
        is_smaller: Whether it has fewer members than the user asked for, which their code may refuse.
        notice: What to tell the user before it begins.
    """

    given: Mapping[str, object]
    limits: Limits
    reduction: Reduction | None = field(default=None, eq=lambda item: item and item.description)
    is_first: bool = False
    omits_added: bool = False
    is_smaller: bool = False
    notice: str | None = field(default=None, eq=False)

    @property
    def options(self) -> dict[str, Any]:
        """The arguments of `check` that differ from the user's."""
        return options_for(self.reduction) | ({"properties": ()} if self.omits_added else {})


Results = Sequence[tuple[Run, Report | None]]
"""The searches so far. The report is None for a smaller group that was refused."""


def run_searches(
    request: Request,
    search: Callable[[Run], Report],
    on_notice: Callable[[str], None] = lambda _: None,
    on_plan: Callable[[Sequence[Run]], None] = lambda _: None,
    sample: Callable[[Report], Report | None] = lambda _: None,
) -> Report:
    """Return the report of the search that found a violation, or else of the first. It lists the others."""

    def attempt(run: Run) -> Report | None:
        if run.notice:
            on_notice(run.notice)
        try:
            return search(run)
        except WrongUsage:
            if not run.is_smaller:
                raise
            return None

    order = Order(request, (), attempt, on_plan, sample)
    return order.after(order.first())


def options_for(reduction: Reduction | None) -> dict[str, Any]:
    """Return the arguments with which `check` uses a reduction."""
    if reduction is None:
        return {}
    from seatrial.checker.reduced import search_reduced  # noqa: PLC0415  # it loads the simulation, too

    return {"search": partial(search_reduced, reduction)}


class MissingResultError(Exception):
    """An `Order` needs a search, but has no function to run it."""

    def __init__(self, run: Run) -> None:
        self.run = run


class Order:
    """The searches of a check, in order. `search` runs each that is not among the earlier `results`.

    `on_plan` is called with the further searches that are still expected, whenever those change.
    `sample` is called with the beginning of a large search by the engine, and may return a violation.
    """

    def __init__(
        self,
        request: Request,
        results: Results,
        search: Callable[[Run], Report | None] | None = None,
        on_plan: Callable[[Sequence[Run]], None] = lambda _: None,
        sample: Callable[[Report], Report | None] = lambda _: None,
    ) -> None:
        self._request = request
        self._results = list(results)
        self._search = search
        self._on_plan = on_plan
        self._sample = sample
        self._early_seconds = request.limits.seconds and request.limits.seconds * EARLY_SHARE
        self._notice: str | None = None

    def first(self) -> Report:
        """Return the first search, or an earlier one's violation. The main reduction is preferred."""
        request = self._request
        scenario = request.scenario
        plain = Run(request.given, request.limits, is_first=True)
        tests = (
            test
            for test in scenario.mutation_tests
            if request.mutant in (test.mutant.name, test.mutant.protocol)
        )
        given = {**next((test.parameters for test in tests), {}), **request.given}
        if not request.may_reduce or not is_valid(scenario, given):  # the search explains what is invalid
            return self._report(plain)
        values = scenario.complete(given)
        doubt = None
        if reduced := self._main_reduction(values):
            states = request.limits.states
            if request.mutant is None and states is not None and states <= SMALL_LIMIT:
                quick = self._report(_at_most(reduced, QUICK_REDUCED_STATES)).result
                if quick.doubt is None and _is_cut_short(quick):
                    reason = say("a search term by term needs --max-states above {}", f"{SMALL_LIMIT:,}")
                    return _with_doubt(self._report(plain), reason)
            report = self._small_ones_first(reduced, LARGE_REDUCED_STATES)
            doubt = report.result.doubt
            if doubt is None or report.result.violated:
                return self._with_symmetry_counts(report, plain)
        has_others = scenario.further_searches(scenario) or scenario.smaller_groups(values)
        is_probed = request.given and has_others
        return _with_doubt(
            self._small_ones_first(plain, LARGE_STATES) if is_probed else self._report(plain), doubt
        )

    def after(self, first: Report) -> Report:
        """Return the report of the whole check, given that of its first search."""
        report = self._further(first, may_reduce=self._request.may_reduce) if _goes_on(first) else first
        first_result = report.other_searches[0].result if report.other_searches else report.result
        if not report.result.violated or first_result.method is None or report.result.interrupted:
            return report
        self._notice = FOUND
        cited = self._report(_at_most(Run(self._request.given, self._request.further_limits), CITED_STATES))
        cited = self._further(cited, may_reduce=False) if _goes_on(cited) else cited
        return report if cited.trace is None else cited

    def _find(self, run: Run) -> Report | None:
        """Return the report of a search. It is not repeated if it has gone as far as it now would."""
        for earlier, report in self._results:
            if earlier == run:
                self._notice = None
                return report
            if report is not None and evolve(earlier, limits=run.limits) == run:
                result = report.result
                if result.stopped_by in {None, result.doubt} or run.limits.reached(
                    result.states, result.depth
                ):
                    return report
        run = evolve(run, notice=self._notice)
        if self._search is None:
            raise MissingResultError(run)
        self._notice = None
        report = self._search(run)
        self._results.append((run, report))
        return report

    def _report(self, run: Run) -> Report:
        report = self._find(run)
        assert report is not None, "only a smaller group can be refused"
        return report

    # The first search

    def _main_reduction(self, values: Mapping[str, Any]) -> Run | None:
        request = self._request
        may_replace = request.may_reduce_first and "in-flight" not in request.given
        for main in request.scenario.reduced_searches(values) if may_replace else ():
            agrees = all(
                values[name] == value for name, value in main.parameters.items() if name in request.given
            )
            is_usable = agrees and is_valid(request.scenario, {**values, **main.parameters})
            if main.reduction and main.reduction.is_main and is_usable:
                return Run(
                    {**request.given, **main.parameters}, request.limits, main.reduction, is_first=True
                )
        return None

    def _with_symmetry_counts(self, report: Report, plain: Run) -> Report:
        """Prefer the engine's pass to a reduction's, if it is small, because it has `stands_for`."""
        if not report.symmetric or report.result.verdict not in {Verdict.HOLDS, Verdict.VACUOUS}:
            return report
        counted = self._report(_at_most(plain, SYMMETRY_STATES))
        return report if _is_cut_short(counted.result) else counted

    def _small_ones_first(self, run: Run, large: int) -> Report:
        """Run the first search. If it turns out to be large, let the other searches go before it."""
        capped = _at_most(run, large)
        probe = self._report(capped)
        if capped == run or probe.result.stopped_by != capped.limits.reached(large, 0) or probe.result.doubt:
            return probe
        if probe.result.violated or probe.case.has_own_bounds:
            return self._report(run)
        is_hopeless = run.reduction is None and probe.case.scenario.smaller_groups(probe.case.parameters)
        if is_hopeless and (found := self._sample(probe)):
            return found
        return self._after_the_others(run, probe)

    def _after_the_others(self, run: Run, probe: Report) -> Report:
        smaller = self._largest_smaller_group(run, probe.case)
        if smaller and smaller.result.interrupted:
            return interrupted(probe, smaller.result)
        early = self._further(probe, may_reduce=True, is_early=True)
        if early.result.interrupted or (early.result.violated and run.reduction):
            return early
        if early.result.violated:
            return self._with_first_trace(early, run)
        report = self._report(run)
        others = (smaller, *early.other_searches) if smaller else early.other_searches
        return (
            evolve(report, other_searches=others) if report.result.verdict is Verdict.INCOMPLETE else report
        )

    def _with_first_trace(self, found: Report, first: Run) -> Report:
        """Prefer a violation in the engine's first search; see `CITED_STATES`."""
        self._notice = FOUND
        cited = self._report(_at_most(first, CITED_STATES))
        _, *others = found.other_searches  # the first search has now gone further
        return (
            cited
            if cited.trace
            else evolve(found, other_searches=(summary_of(FIRST_PURPOSE, cited), *others))
        )

    def _largest_smaller_group(self, first: Run, case: Case) -> SearchSummary | None:
        """Search ever larger groups, below the user's size. Their verdicts say nothing about that size."""
        largest = None
        notice = None
        for change in case.scenario.smaller_groups(case.parameters):
            run = Run({**first.given, **change}, first.limits, first.reduction, is_smaller=True)
            run = _at_most(run, MAX_REDUCED_STATES if first.reduction else SMALLER_GROUP_STATES)
            report = self._find(self._early(run))
            if report is None:
                continue
            self._spend(report)
            if report.result.stopped_by and not report.result.interrupted:
                break
            largest = summary_of(say("a smaller group"), report)
            size = ", ".join(f"{name} {value}" for name, value in change.items())
            verdict = " ".join([largest.result.verdict.value.upper(), *largest.result.violated])
            notice = f"this search is large; with {size} instead, the verdict is {verdict}"
            if report.result.violated or report.result.interrupted:
                break
        self._notice = notice
        return largest

    def _early(self, run: Run) -> Run:
        return evolve(run, limits=evolve(run.limits, seconds=self._early_seconds))

    def _spend(self, report: Report) -> None:
        if self._early_seconds is not None:
            self._early_seconds = round(max(self._early_seconds - report.result.seconds, 0.1), 1)

    # The further searches

    def _further(self, first: Report, *, may_reduce: bool, is_early: bool = False) -> Report:
        """Run the jobs until one finds a violation. Skip those that a finished one contains."""
        limits = self._request.further_limits
        jobs, skipped = plan_jobs(first, self._request.given, may_reduce=may_reduce)
        first = evolve(first, skipped_searches=tuple(skipped))
        done: list[tuple[Job, SearchSummary]] = []
        while jobs:
            self._announce(_expected(jobs, first.case))
            job = jobs.pop(0)
            report = self._job(job, is_early=is_early)
            result = report.result
            if result.violated:
                self._on_plan(())
                found = self._with_engine_trace(report, jobs) if job.further.reduction else report
                return evolve(found, other_searches=(summary_of(FIRST_PURPOSE, first), *first.other_searches))
            if result.doubt and job.further.reduction and _has_added(job, report):
                jobs = [later for other in (job, *jobs) for later in other.without_added(first.case)]
            if result.doubt:
                jobs.sort(key=lambda other: other.further.reduction is not None)
            if result.method and result.doubt:
                first = _with_doubt(first, result.doubt)
                continue
            if result.stopped_by is None:
                finished = job.widened(result.bounds)
                jobs = [other for other in jobs if not finished.replaces(other, first.case)]
                done = [
                    (other, summary)
                    for other, summary in done
                    if not (summary.result.stopped_by and finished.covers(other, first.case))
                ]
            done.append((job, evolve(summary_of(job.purpose, report), omits_added=job.omits_added)))
            first = evolve(first, other_searches=tuple(summary for _, summary in done))
            if not result.interrupted and (limit := requested_limit(result.stopped_by or "", limits)):
                return evolve(_with_unstarted(first, limit, job, jobs), cut_short_by=limit)
            # By default, a pass must not depend on the machine.
            if result.stopped_by and not job.limits(limits).reached(result.states, result.depth):
                return interrupted(_with_unstarted(first, result.stopped_by, job, jobs), result)
        return first

    def _announce(self, jobs: Sequence[Job]) -> None:
        finished = [run for run, _ in self._results]
        self._on_plan([run for run in map(self._run_of, jobs) if run not in finished])

    def _run_of(self, job: Job) -> Run:
        limits = job.limits(self._request.further_limits)
        return Run(job.given, limits, job.further.reduction, omits_added=job.omits_added)

    def _job(self, job: Job, *, is_early: bool = False) -> Report:
        """Run a job. If its reduction cannot decide it, the engine tries the same bounds."""
        run = self._run_of(job)
        report = self._report(self._early(run) if is_early else run)
        doubt = report.result.doubt
        if doubt and not _has_added(job, report) and (report.result.states or job.is_only_cover):
            self._spend(report)
            run = evolve(run, reduction=None)
            report = _with_doubt(self._report(self._early(run) if is_early else run), doubt)
        self._spend(report)
        return report

    def _with_engine_trace(self, found: Report, jobs: Sequence[Job]) -> Report:
        """Prefer a violation in one of the engine's remaining searches, whose id may have been cited."""
        if found.result.interrupted:
            return found
        for job in jobs:
            if job.further.reduction is None:
                report = self._job(evolve(job, max_states=min(job.max_states or CITED_STATES, CITED_STATES)))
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


def _goes_on(first: Report) -> bool:
    return first.result.verdict in {Verdict.HOLDS, Verdict.VACUOUS} and not first.case.has_own_bounds


def _is_cut_short(result: Result) -> bool:
    return result.verdict is Verdict.INCOMPLETE and not result.interrupted


def _at_most(run: Run, states: int) -> Run:
    return evolve(run, limits=evolve(run.limits, states=min(run.limits.states or states, states)))


def _with_doubt(report: Report, doubt: str | None) -> Report:
    return report if doubt is None else evolve(report, result=evolve(report.result, doubt=doubt))


def interrupted(first: Report, other: Result) -> Report:
    """Make a check incomplete, because another of its searches was stopped."""
    result = evolve(
        first.result, verdict=Verdict.INCOMPLETE, stopped_by=other.stopped_by, interrupted=other.interrupted
    )
    return evolve(first, result=result, primary_verdict=Verdict.INCOMPLETE, own_result=first.result)


def _with_unstarted(report: Report, limit: str, stopped: Job, remaining: Sequence[Job]) -> Report:
    """List the searches that a limit has prevented as unfinished."""
    searches = list(report.other_searches)
    _, *unstarted = _expected([stopped, *remaining], report.case)
    for job in unstarted:
        result = not_started(limit, report.result.engine)
        if reduction := job.further.reduction:
            result = evolve(
                result, engine=reduction.engine, method=reduction.description, bounds=reduction.bounds
            )
        values = report.case.scenario.display_values(job.values)
        searches.append(SearchSummary(job.purpose, values, result, None, (), omits_added=job.omits_added))
    return evolve(report, other_searches=tuple(searches))


def summary_of(purpose: str, report: Report) -> SearchSummary:
    """Return what the report of a check keeps of one of its searches."""
    case = report.case
    result = report.result
    if result.verdict is Verdict.VACUOUS and purpose is not FIRST_PURPOSE:
        result = evolve(result, verdict=Verdict.HOLDS)
    uncalled = () if case.coverage is None else case.coverage.never_called()
    parameters = case.scenario.display_values(case.parameters)
    return SearchSummary(purpose, parameters, result, report.rule_calls, uncalled)
