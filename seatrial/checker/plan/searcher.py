"""Run the exhaustive searches that the stages ask for, count their work, and keep their results."""

from collections.abc import Mapping, Sequence
from functools import partial

from attrs import evolve

from seatrial.checker.check import CaseSearch, SearchOptions, check_case
from seatrial.checker.plan.parallel import ParallelSearches
from seatrial.checker.plan.question import Listener, Question, Resources
from seatrial.checker.plan.search_run import SearchRun, search_with
from seatrial.checker.plan.work import work_of
from seatrial.checker.report import Report
from seatrial.checker.search.engines import REFERENCE
from seatrial.checker.search.stop import StopReason
from seatrial.checker.search.verdict import ProgressCallback


class Searcher:
    """Runs the exhaustive searches of one check.

    Attributes:
        resources: The limits of the check, and how its searches run.
        listener: The functions that show their progress.
        states: The states that they have visited, and any search over events.
        work: Their estimated cost; see `work_of`.
        is_slow: Whether the model of the main search needs the reference engine.
    """

    def __init__(self, question: Question, resources: Resources, listener: Listener) -> None:
        settings = question.settings
        self.resources = resources
        self.listener = listener
        self.states = 0
        self.work = 0.0
        self.is_slow = False
        self._question = question
        self._open_checkpoint = resources.open_checkpoint
        self._results: list[tuple[SearchRun, Report]] = []
        self._count = 0
        self._total = 0
        self._parallel = ParallelSearches(
            self._search,
            1 if settings.coverage else resources.processes,  # a child does not send its counts of calls
            may_end_early=bool(settings.mutant or settings.properties or resources.limits.seconds),
        )

    def main_run(self, given: Mapping[str, object]) -> SearchRun:
        """Return the search that the user has asked for, with these parameters."""
        resources = self.resources
        limits = evolve(resources.limits, seconds=resources.limits.seconds or resources.main_seconds)
        settings = evolve(self._question.settings, given=given)
        return SearchRun(settings, limits, resources.engine, self._question.never, is_main=True)

    def later_run(self, given: Mapping[str, object]) -> SearchRun:
        """Return a search of the user's model with these parameters, which is not the main one."""
        return SearchRun(
            evolve(self._question.settings, given=given),
            self.resources.later_limits,
            evolve(self.resources.engine, cluster=None),
        )

    def run(self, run: SearchRun) -> Report:
        """Return the report of a search. An earlier report is reused if these limits would get no further."""
        for earlier, report in self._results:
            if evolve(earlier, limits=run.limits) == run:
                result = report.result
                has_ended = result.stop is None or result.stop.reason is StopReason.UNDECIDED
                if has_ended or earlier == run or run.limits.reached(result.states, result.depth):
                    return report
        report = self.run_once(run)
        self._results.append((run, report))
        return report

    def run_once(self, run: SearchRun) -> Report:
        """Run a search without keeping its report, which holds on to the model's states."""
        self._count += 1
        self.listener.on_search_start(self._count, self._total if self._count <= self._total else None)
        report = self._parallel.search(run)
        result = report.result
        # An engine that the user has chosen must not change the budgets of the other searches.
        is_slow = result.engine == REFERENCE and (
            run.engine.name != REFERENCE or report.case.system.quotient is not None
        )
        self.is_slow = is_slow if run.is_main else self.is_slow
        self.work += work_of(report, is_slow=is_slow)
        self.states += result.states
        self.listener.on_search_end(result, run.is_main)
        return report

    def expect(self, runs: Sequence[SearchRun]) -> None:
        """Note which searches will probably follow, so that they are counted and can start ahead of turn."""
        finished = [run for run, _ in self._results]
        pending = [run for run in runs if run not in finished]
        self._total = self._count + len(pending)
        self._parallel.expect(pending)

    def _search(
        self, run: SearchRun, on_progress: ProgressCallback | None = None, search: CaseSearch | None = None
    ) -> Report:
        if search is None and run.reduction is not None:
            search = search_with(run.reduction, run.reached)
        options = SearchOptions(
            limits=evolve(run.limits, deadlock=self._question.deadlock),
            engine=run.engine,
            fair=self._question.fair,
            on_progress=on_progress or self.listener.on_progress,
            never=run.never,
            open_checkpoint=self._open_checkpoint if run.is_main else None,
        )
        report = check_case(run.settings, options, search)
        if run.is_main and self._open_checkpoint:  # a later stage continues where this one has stopped
            self._open_checkpoint = partial(self._open_checkpoint, resumes=True)
        return report
