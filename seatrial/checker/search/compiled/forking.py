"""Evaluate a batch of expensive reactions in several processes.

The parent works through the batch from the front, and children forked for this batch work from the back. The
parent uses a child's results if they have arrived when it gets to them, and never waits. So a child that
fails, hangs or meets anything unusual simply stops helping, and every error and side effect happens in the
parent, in the same order as with one worker.
"""

import gc
import sys
from collections.abc import Callable, Iterable, Sequence
from contextlib import suppress
from functools import partial
from io import TextIOBase
from math import ceil
from time import thread_time
from typing import Any, Never

from seatrial.checker.search.compiled.transfer import Transfer
from seatrial.core.parallel import Job
from seatrial.core.process import UNDECIDED, Query, ReactAll
from seatrial.support import platform

MIN_QUERY_SECONDS = 100e-6
"""Below this CPU time per query, receiving a result costs nearly as much as computing it."""

MIN_BATCH_SECONDS = 0.05
"""The estimated CPU time of a batch that pays for one fork."""

MIN_SAMPLE_SECONDS = 0.002
"""The shortest measurement that an estimate is based on."""

CHUNK_SECONDS = 0.005
"""The CPU time of the evaluations whose results a child sends together."""


class ForkingEvaluator:
    """Answers batches of queries with up to `workers` processes, if that pays."""

    def __init__(self, workers: int) -> None:
        self._children = min(workers, platform.cpu_count()) - 1 if workers > 1 else 0
        self._pause = self._next_pause = 0
        """How many worthwhile batches to evaluate alone, now and after the next fork that does not pay."""

    def answer(self, react_all: ReactAll, queries: Sequence[Query]) -> list[Any]:
        """Return ``react_all(queries)``. Slices of doubling size are timed until one proves expensive."""
        answers: list[Any] = []
        while self._children and len(answers) < len(queries):
            done, started = len(answers), thread_time()
            answers += react_all(queries[done : 2 * done + 1], None)
            elapsed = thread_time() - started
            cost = elapsed / (len(answers) - done)
            # The first query also pays for preparing the model's code.
            if done and elapsed >= MIN_SAMPLE_SECONDS and cost >= MIN_QUERY_SECONDS:
                if cost * (len(queries) - len(answers)) < MIN_BATCH_SECONDS:
                    break
                if self._pause:
                    self._pause -= 1
                    break
                return answers + react_all(queries[len(answers) :], partial(self._run, cost))
        return answers + react_all(queries[len(answers) :], None) if len(answers) < len(queries) else answers

    def _run(self, cost: float, job: Job) -> list[Any]:
        """Run a job whose items take about `cost` seconds each."""
        size = ceil(CHUNK_SECONDS / cost)
        chunks = [job.items[start : start + size] for start in range(0, len(job.items), size)]
        worthwhile = ceil(cost * len(job.items) / MIN_BATCH_SECONDS)
        count = min(self._children, len(chunks) - 1, worthwhile, platform.affordable_forks())
        if count <= 0:
            return job.function(job.items)
        started, run = thread_time(), _Run(job, chunks)
        results = run.finish(count)
        saved = run.own_seconds * (len(results) - run.own_items) / max(1, run.own_items)
        self._adapt(has_paid=saved > thread_time() - started - run.own_seconds)
        return results

    def _adapt(self, *, has_paid: bool) -> None:
        """Back off exponentially while forking costs the parent more CPU time than it saves."""
        self._pause, self._next_pause = (0, 0) if has_paid else (self._next_pause, 2 * self._next_pause + 1)


class _Run:
    """One job, in chunks. `own_items` and `own_seconds` measure the parent's share."""

    def __init__(self, job: Job, chunks: Sequence[Sequence[Any]]) -> None:
        self._job, self._chunks = job, chunks
        self._transfer, self._version = Transfer(job.shared, job.copied), job.version()
        self.own_items, self.own_seconds = 0, 0.0

    def finish(self, count: int) -> list[Any]:
        """Return all results, with the help of `count` children."""
        last, results = len(self._chunks) - 1, []
        children = [platform.ForkedChild() for _ in range(count)]
        received: dict[int, bytes] = {}
        shares = [range(last - number, 0, -count) for number in range(count)]
        arrivals = [*map(iter, shares)]
        try:
            for child, share in zip(children, shares, strict=True):
                child.start(partial(self._help, share))
            for index, chunk in enumerate(self._chunks):
                for child, indexes in zip(children, arrivals, strict=True):
                    received.update((next(indexes), data) for data in child.receive())
                if count and index in received and received.keys() >= {*range(index, last + 1)}:
                    count = 0  # all the rest has arrived
                    _close(children)
                results += self._results(chunk, received.pop(index, None))
        finally:
            _close(children)
        return results

    def _results(self, chunk: Sequence[Any], data: bytes | None) -> list[Any]:
        # A child has not checked its calls against what the parent recorded after the fork.
        if data is not None and self._job.version() == self._version:
            with suppress(RecursionError, AttributeError):  # too deep, or of a class that only the child has
                return list(self._transfer.loads(data))
        started, results = thread_time(), self._job.function(chunk)
        self.own_items += len(chunk)
        self.own_seconds += thread_time() - started
        return results

    def _help(self, indexes: Iterable[int], send: Callable[[bytes], None]) -> None:
        """In a child, send the results of some chunks, up to the first that the parent must evaluate."""
        gc.freeze()  # a collection would copy every page, and run the parent's finalizers a second time
        sys.stdout = sys.stderr = output = _NoOutput()
        for index in indexes:
            results = self._job.function(self._chunks[index])
            is_decided = all(result is not UNDECIDED for result in results)
            if not is_decided or output.was_used or self._job.version() != self._version:
                return
            send(self._transfer.dumps(results))


def _close(children: Iterable[platform.ForkedChild]) -> None:
    for child in children:
        child.close()


class _NoOutput(TextIOBase):
    """Notices that a model prints, so that the parent can run that step and print instead."""

    was_used = False

    def write(self, _: str, /) -> Never:
        self.was_used = True
        raise OSError
