"""Run the exhaustive searches that the phases ask for, number them, and keep their results."""

from collections.abc import Sequence
from functools import partial

from attrs import evolve

from seatrial.checker._phases.parallel import ParallelSearches
from seatrial.checker._phases.question import Listener, Question
from seatrial.checker._phases.run import SearchRun, search_with
from seatrial.checker._phases.work import Work, work_of
from seatrial.checker.check import CaseSearch, SearchOptions, check_case
from seatrial.checker.report import Report
from seatrial.checker.search._stop import StopReason
from seatrial.checker.search.verdict import ProgressCallback

EARLY_SHARE = 0.25
"""The share of a time limit for early samples, and for the searches while the first one is postponed."""


class Searches:
    """The exhaustive searches of one check."""

    def __init__(self, question: Question, listener: Listener, work: Work | None = None) -> None:
        settings = question.settings
        self.listener = listener
        self.work = work or Work()
        self._results: list[tuple[SearchRun, Report]] = []
        self._count = 0
        self._total = 0
        self._early_seconds = question.first_limits.seconds and question.first_limits.seconds * EARLY_SHARE
        self._parallel = ParallelSearches(
            partial(_search, question, on_progress=listener.on_progress),
            1 if settings.coverage else question.processes,  # a child does not send its counts of calls
            may_end_early=bool(settings.mutant or settings.properties or question.limits.seconds),
        )

    def run(self, run: SearchRun, notice: str | None = None) -> Report:
        """Return the report of a search. An earlier report is reused if these limits would get no further.

        The `notice` is shown to the user only if the search has to run.
        """
        for earlier, report in self._results:
            if evolve(earlier, limits=run.limits) == run:
                result = report.result
                has_ended = result.stop is None or result.stop.reason is StopReason.UNDECIDED
                if has_ended or earlier == run or run.limits.reached(result.states, result.depth):
                    return report
        if notice:
            self.listener.on_notice(notice)
        report = self.run_once(run)
        self._results.append((run, report))
        return report

    def run_early(self, run: SearchRun) -> Report:
        """Like `run`, within what is left of the `EARLY_SHARE` of the time limit."""
        report = self.run(evolve(run, limits=evolve(run.limits, seconds=self._early_seconds)))
        if self._early_seconds is not None:
            self._early_seconds = round(max(self._early_seconds - report.result.seconds, 0.1), 1)
        return report

    def run_once(self, run: SearchRun) -> Report:
        """Run a search without keeping its report, which holds on to the model's states."""
        self._count += 1
        self.listener.on_search_start(self._count, self._total if self._count <= self._total else None)
        report = self._parallel.search(run)
        self.work.spent += work_of(report)
        self.listener.on_search_end(report.result, run.is_first)
        return report

    def expect(self, runs: Sequence[SearchRun]) -> None:
        """Note which searches will probably follow, so that they are counted and can start ahead of turn."""
        finished = [run for run, _ in self._results]
        pending = [run for run in runs if run not in finished]
        self._total = self._count + len(pending)
        self._parallel.expect(pending)


def _search(
    question: Question, run: SearchRun, on_progress: ProgressCallback, search: CaseSearch | None = None
) -> Report:
    settings = evolve(question.settings, given=run.given)
    if run.omits_added:
        settings = evolve(settings, properties=())
    if run.omits_mutant:
        settings = evolve(settings, mutant=None)
    options = SearchOptions(
        limits=run.limits,
        engine=question.engine if run.is_first else evolve(question.engine, cluster=None),
        fair=question.fair,
        on_progress=on_progress,
        never=question.never if run.is_first else (),
        open_checkpoint=question.open_checkpoint if run.is_first else None,
    )
    if question.events is None:
        if search is None and run.reduction is not None:
            search = search_with(run.reduction)
        return check_case(settings, options, search)
    from seatrial.checker.sequences.search import check_sequences  # noqa: PLC0415  # it loads scripted runs

    return check_sequences(settings, options, question.events, question.categories)
