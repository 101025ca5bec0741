"""Print results to standard output and progress to standard error."""

import json
import logging
import os
import sys
from collections.abc import Callable, Iterable, Iterator
from contextlib import AbstractContextManager, contextmanager
from io import TextIOWrapper
from itertools import count
from time import monotonic
from typing import TypeVar

import click

from seatrial.checker.search.verdict import Progress
from seatrial.cli.exit_codes import report_lost_output
from seatrial.cli.streams import print_error
from seatrial.core.encoding import Json
from seatrial.render.lines import Line
from seatrial.support.platform import resident_bytes
from seatrial.support.printable import printable
from seatrial.support.shrinking import SHOW_STATUS
from seatrial.support.text import plural

_Status = TypeVar("_Status")

PLAIN_UPDATE_INTERVAL = 10.0
"""Seconds between progress lines without a terminal. A short run prints none, and a CI log stays small."""

SPINNER_WIDTH = 2


def print_result(text: str, *, is_document: bool = False) -> bool:
    """Print a result. If that fails, report the error and return False.

    A redirected document (HTML, Markdown, Python source) is UTF-8 in every locale.
    """
    if is_document and not sys.stdout.isatty() and isinstance(sys.stdout, TextIOWrapper):
        sys.stdout.reconfigure(encoding="utf-8", errors="replace")
    return _write(printable(text))


def print_coloured(lines: Iterable[Line]) -> bool:
    """Like `print_result`, for lines with their colours on a terminal. Respects ``NO_COLOR``."""
    has_colour = sys.stdout.isatty() and not os.environ.get("NO_COLOR") and os.environ.get("TERM") != "dumb"
    styled = (
        click.style(printable(line), fg=colour) if colour and has_colour else printable(line)
        for line, colour in lines
    )
    return _write("\n".join(styled))


def _write(text: str) -> bool:
    try:
        sys.stdout.write(f"{text}\n")
        sys.stdout.flush()
    except OSError as error:
        # Python flushes again at exit. A second failure would print an error and change the exit code.
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
        if not isinstance(error, BrokenPipeError):  # a closed pipe, as with ``| head``, is not a failure
            report_lost_output(f"standard output cannot be written: {error.strerror}")
            return False
    return True


def dump(value: Json) -> str:
    """Serialize to ASCII-only JSON, which is safe in any terminal encoding."""
    return json.dumps(value, indent=2)


class _Notices(logging.Handler):
    """Prints the engines' log messages to standard error."""

    def emit(self, record: logging.LogRecord) -> None:
        print_error(record.getMessage())


logging.getLogger("seatrial").addHandler(_Notices())


def format_search_progress(progress: Progress) -> str:
    """Format the progress line of a search."""
    rate = progress.states / progress.seconds if progress.seconds else 0
    return (
        f"depth {progress.depth}: {plural(progress.states, 'state')} ({rate:,.0f}/s), "
        f"{plural(progress.transitions, 'transition')}, {progress.frontier:,} left in this level, "
        f"{resident_bytes() // 2**20:,} MiB"
    )


def format_simulation_progress(progress: Progress) -> str:
    """Format the progress line of a simulation, where `states` counts runs and `transitions` steps."""
    if not progress.frontier:  # it holds the planned number of runs, or 0 in a macro-step search
        return f"macro-step search: {plural(progress.states, 'state')}, depth {progress.depth}"
    rate = progress.transitions / progress.seconds if progress.seconds else 0
    runs = f"{progress.states:,} of {plural(progress.frontier, 'run')}"
    return f"{runs}, {plural(progress.transitions, 'step')} ({rate:,.0f}/s)"


def progress_line(
    formatter: Callable[[Progress], str] = format_search_progress,
) -> AbstractContextManager[Callable[[Progress], None]]:
    """Return the `status_line` of a search or a simulation."""
    return status_line(formatter)


@contextmanager
def search_progress() -> Iterator[tuple[Callable[[Progress], None], Callable[[int, int | None], None]]]:
    """Yield a progress callback, and one that takes the number of the next search and of all, if known."""
    label = ""

    def start_search(number: int, total: int | None) -> None:
        nonlocal label
        if number > 1:
            label = f"search {number} of {total}, " if total else f"search {number}, "

    with progress_line(lambda progress: label + format_search_progress(progress)) as on_progress:
        yield on_progress, start_search


@contextmanager
def counted_progress(total: int, unit: str) -> Iterator[Callable[[], None]]:
    """Yield a function to call after each of `total` items. The status line counts the calls."""
    numbers = count(1)
    with status_line(str) as show:
        yield lambda: show(f"{next(numbers)} of {total} {unit} done")


def fit_status(line: str, width: int) -> str:
    """Drop the last items of a status line until it fits."""
    while len(line) > width and ", " in line:
        line, _, _ = line.rpartition(", ")
    return line[:width]


@contextmanager
def status_line(formatter: Callable[[_Status], str]) -> Iterator[Callable[[_Status], None]]:
    """Yield a callback that shows a formatted value in a status line, or logs it periodically in a pipe."""
    if sys.stderr.isatty():  # Rich's own test is also true whenever FORCE_COLOR is set
        from rich.console import Console  # noqa: PLC0415  # slow to import

        console = Console(stderr=True)
        with console.status("starting") as status:

            def show(text: str) -> None:
                status.update(fit_status(printable(text), console.width - SPINNER_WIDTH))

            token = SHOW_STATUS.set(show)
            try:
                yield lambda progress: show(formatter(progress))
            finally:
                SHOW_STATUS.reset(token)
        return
    last = monotonic()

    def on_progress(progress: _Status) -> None:
        nonlocal last
        if monotonic() - last >= PLAIN_UPDATE_INTERVAL:
            last = monotonic()
            sys.stderr.write(f"{printable(formatter(progress))}\n")

    yield on_progress


TaskProgress = Callable[[int, str], Callable[[Progress], None]]


@contextmanager
def task_progress(total: int, formatter: Callable[[Progress], str]) -> Iterator[TaskProgress]:
    """Show progress over several tasks. Yields a function from a task's number and name to its callback."""
    label = ""
    with progress_line(lambda progress: f"{label}: {formatter(progress)}") as on_progress:

        def start_task(number: int, name: str) -> Callable[[Progress], None]:
            nonlocal label
            label = f"{name} ({number} of {total})"
            return on_progress

        yield start_task
