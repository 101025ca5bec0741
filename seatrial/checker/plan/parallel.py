"""Run the extra searches that use a reduction in forked processes, ahead of their turn.

The results are taken in the usual order, so the report is the same as with one process. If a child fails,
prints or needs more than its share of memory, the parent runs that search and the remaining ones itself.
"""

import gc
import pickle
import sys
from collections.abc import Callable, Sequence
from functools import partial
from io import StringIO
from time import sleep

from attrs import Factory, define, evolve

from seatrial.checker.case import Case
from seatrial.checker.plan.search_run import SearchRun, search_with
from seatrial.checker.report import Report, SearchSummary
from seatrial.checker.search.budget import Budget, LimitReached, memory_limit
from seatrial.checker.search.stop import CTRL_C, Stop, StopReason
from seatrial.checker.search.verdict import Limits, Progress, ProgressCallback, Result, Verdict
from seatrial.core.rule import probe_of
from seatrial.support import platform
from seatrial.support.shrinking import SHOW_STATUS

POLL_SECONDS = 0.025

NO_PROGRESS = Progress(0, 0, 0, 0, 0.0)

FOR_THE_PARENT = frozenset({StopReason.MEMORY, StopReason.CTRL_C, StopReason.OTHER})
"""If one of these ends a child's search, the parent might get further, so it repeats that search."""

GROWTH = 2
"""A child is started only if it has room for this many times the parent's memory."""


@define
class _Child:
    run: SearchRun
    process: platform.ForkedChild = Factory(platform.ForkedChild)
    progress: Progress = NO_PROGRESS
    summary: SearchSummary | None = None
    is_running: bool = True

    def poll(self) -> None:
        self.is_running = self.process.is_running()
        for data in self.process.receive():
            message = pickle.loads(data)  # noqa: S301  # from our own child
            if isinstance(message, Progress):
                self.progress = message
            else:
                self.summary = message


class ParallelSearches:
    """Runs up to `workers` searches at once.

    `search` takes a `SearchRun`, and may take another `on_progress`, or a `search` to use instead.

    The plan ends with the largest searches. They start first, so that all processes end together, unless the
    check `may_end_early`, at a violation or a time limit.
    """

    def __init__(self, search: Callable[..., Report], workers: int, *, may_end_early: bool) -> None:
        self._search = search
        self._workers = workers
        self._may_end_early = may_end_early
        self._plan: list[SearchRun] = []
        self._children: list[_Child] = []

    def expect(self, runs: Sequence[SearchRun]) -> None:
        """Note which searches will probably follow, and end the children that run others."""
        self._plan = [run for run in runs if run.reduction is not None]
        for child in self._children:
            if child.run not in self._plan:
                child.process.close()
        self._children = [child for child in self._children if child.run in self._plan]

    def search(self, run: SearchRun) -> Report:
        """Return the report of a search."""
        if run not in self._plan or (not self._children and self._slots(run.limits) < 2):
            self.expect(())  # this search may need all the memory
            return self._search(run)
        report = self._search(run, search=partial(self._wait, run))
        child = self._child_for(run)
        if child is None or child.summary is None:
            return report
        if report.case.coverage is not None:
            report.case.coverage.mark_called_except(child.summary.uncalled_rules)
        if child.summary.rule_calls and child.summary.rule_calls.calls:
            probe_of(report.case.mutant).has_run = True
        return evolve(report, rule_calls=child.summary.rule_calls)

    def _slots(self, limits: Limits) -> int:
        fitting = _spare_memory(limits) // max(1, GROWTH * platform.resident_bytes())
        return min(self._workers, len(self._plan), fitting, platform.affordable_forks())

    def _child_for(self, run: SearchRun) -> _Child | None:
        return next((child for child in self._children if child.run == run), None)

    def _wait(self, run: SearchRun, case: Case, limits: Limits, on_progress: ProgressCallback) -> Result:
        if not self._children:
            self._workers = max(1, self._slots(limits))
        child = self._child_for(run) or self._start(run)
        try:
            # A child that is blocked in a system call cannot stop itself.
            Budget(limits).call(partial(self._poll_until_end, child, on_progress))
        except KeyboardInterrupt:
            return _stopped(child, CTRL_C)
        except LimitReached as error:
            return _stopped(child, error.stop)
        if child.summary is not None:
            return child.summary.result
        self._workers = 1
        self.expect(())
        assert run.reduction is not None
        return search_with(run.reduction, run.reached)(case, limits, on_progress)

    def _poll_until_end(self, child: _Child, on_progress: ProgressCallback) -> None:
        while child.is_running:
            self._start_later_ones()
            sleep(POLL_SECONDS)
            for other in self._children:
                other.poll()
            on_progress(child.progress)

    def _start_later_ones(self) -> None:
        order = self._plan if self._may_end_early else reversed(self._plan)
        for run in order:
            if any(child.summary and child.summary.result.violated for child in self._children):
                return
            is_free = sum(child.is_running for child in self._children) < self._workers
            if is_free and self._child_for(run) is None:
                self._start(run)

    def _start(self, run: SearchRun) -> _Child:
        child = _Child(run)
        self._children.append(child)
        limits = evolve(run.limits, memory=_spare_memory(run.limits) // self._workers)
        child.process.start(partial(self._run_in_child, evolve(run, limits=limits)))
        return child

    def _run_in_child(self, run: SearchRun, send: Callable[[bytes], None]) -> None:
        gc.disable()  # a collection would copy every page, and the child exits after one search
        SHOW_STATUS.set(None)
        output = StringIO()
        sys.stdin = StringIO()
        sys.stdout = output
        sys.stderr = output
        report = self._search(run, on_progress=lambda progress: send(pickle.dumps(progress)))
        stop = report.result.stop
        if not output.getvalue() and (stop is None or stop.reason not in FOR_THE_PARENT):
            send(pickle.dumps(SearchSummary.of(report, "")))


def _spare_memory(limits: Limits) -> int:
    return memory_limit(limits.memory) - platform.resident_bytes()


def _stopped(child: _Child, stop: Stop) -> Result:
    reduction = child.run.reduction
    assert reduction is not None
    progress = child.progress
    counts = (progress.states, progress.transitions, progress.depth, progress.seconds)
    return Result(
        Verdict.INCOMPLETE,
        reduction.engine,
        *counts,
        stop=stop,
        method=reduction.description,
        bounds=reduction.bounds,
    )
