"""The two screens: what was found goes to the one, how far it is to the other."""

import json
import logging
import os
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from io import TextIOWrapper
from time import monotonic

from seatrial.checker.cli.streams import complain as complain  # noqa: PLC0414  # re-exported
from seatrial.checker.cli.streams import printable
from seatrial.checker.search.verdict import Progress
from seatrial.core.encoding import Json
from seatrial.core.platform import resident_bytes

NARROW_EVERY = 10.0
"""Seconds between two lines of progress where standard error is no terminal."""


def say(text: str, *, is_document: bool = False) -> bool:
    """Print a result. If that fails, report the error and return False.

    A redirected document (HTML, Markdown, Python source) is UTF-8 in every locale.
    """
    if not is_document or sys.stdout.isatty():
        text = printable(text)
    elif isinstance(sys.stdout, TextIOWrapper):
        sys.stdout.reconfigure(encoding="utf-8", errors="replace")
    try:
        sys.stdout.write(f"{text}\n")
        sys.stdout.flush()
    except OSError as error:
        # The exit code shall still say what was found, and Python, which flushes once more as it ends, shall
        # not complain.
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
        if not isinstance(
            error, BrokenPipeError
        ):  # which is no failure: whoever read it (``| head``) has gone
            complain(f"standard output cannot be written: {error.strerror}")
            return False
    return True


def dump(value: Json) -> str:
    """Return JSON that is the same in every encoding of the screen."""
    return json.dumps(value, indent=2)


class _Notices(logging.Handler):
    """Prints what an engine has to say besides its result."""

    def emit(self, record: logging.LogRecord) -> None:
        complain(record.getMessage())


logging.getLogger("seatrial").addHandler(_Notices())


def words_of_search(progress: Progress) -> str:
    """Say how far a search is."""
    rate = progress.states / progress.seconds if progress.seconds else 0
    return (
        f"depth {progress.depth}: {progress.states:,} states ({rate:,.0f}/s), "
        f"{progress.transitions:,} transitions, {progress.frontier:,} left in this level, "
        f"{resident_bytes() // 2**20:,} MiB"
    )


def words_of_walks(progress: Progress) -> str:
    """Say how far a simulation is: its states are runs, its transitions steps; then it searches calmly."""
    if not progress.frontier:
        return f"calm search: {progress.states:,} states, depth {progress.depth}"
    rate = progress.transitions / progress.seconds if progress.seconds else 0
    return (
        f"{progress.states:,} of {progress.frontier:,} runs, {progress.transitions:,} steps ({rate:,.0f}/s)"
    )


@contextmanager
def progress_line(words: Callable[[Progress], str] = words_of_search) -> Iterator[Callable[[Progress], None]]:
    """Show how far something is: a line that renews itself, or now and then a line of its own."""
    if sys.stderr.isatty():  # and not what rich takes for a terminal where FORCE_COLOR is set
        from rich.console import Console  # noqa: PLC0415  # it takes a while to load

        with Console(stderr=True).status("starting") as status:
            yield lambda progress: status.update(words(progress))
        return
    last = monotonic()

    def tell(progress: Progress) -> None:
        nonlocal last
        if monotonic() - last >= NARROW_EVERY:
            last = monotonic()
            sys.stderr.write(f"{words(progress)}\n")

    yield tell


About = Callable[[int, str], Callable[[Progress], None]]


@contextmanager
def progress_of(of: int, words: Callable[[Progress], str]) -> Iterator[About]:
    """Show how far many searches are: which of how many is under way, and how far it is."""
    now = ""
    with progress_line(lambda progress: f"{now}: {words(progress)}") as tell:

        def about(number: int, name: str) -> Callable[[Progress], None]:
            nonlocal now
            now = f"{name} ({number} of {of})"
            return tell

        yield about
