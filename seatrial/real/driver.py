"""A driver: a program that answers what a real node does at an event, a line of JSON for a line of JSON.

docs/real-code.md has the protocol.
"""

import json
import re
import shlex
import shutil
import subprocess
from collections.abc import Callable, Sequence
from contextlib import suppress
from math import ceil
from queue import Empty, SimpleQueue
from tempfile import TemporaryFile
from threading import Thread
from typing import IO, Any
from weakref import finalize

from seatrial.core import platform
from seatrial.core.errors import WrongUsage
from seatrial.real.answer import Told, change, flaw, short

PATIENCE = 60.0
"""Seconds that a driver may think about one question: far more than any needs."""

MAX_UNREAD_CHUNKS = 4096
"""A driver that keeps writing while nobody reads is cut off here, before it fills the memory."""


def words_of(command: str) -> list[str]:
    """Return the words of a command line, without a shell; raise WrongUsage if it is none."""
    try:
        words = _split_windows(command) if platform.WINDOWS else shlex.split(command)
    except ValueError as error:
        raise WrongUsage(f"invalid command of a driver: {command} ({error})") from error
    if not words:
        raise WrongUsage(f"invalid command of a driver: {command!r} (expected a program)")
    return words


def _split_windows(command: str) -> list[str]:
    """Split a command in which a backslash separates directories and escapes nothing."""
    lexer = shlex.shlex(command, posix=True)
    lexer.whitespace_split, lexer.commenters, lexer.escape = True, "", ""
    if not re.search(r"(^|\s)'", command):
        lexer.quotes = '"'  # an apostrophe inside a path, as in O'Neil, is not a quote
    return list(lexer)


def join_command(words: Sequence[str]) -> str:
    """Quote a command for this platform."""
    return subprocess.list2cmdline(words) if platform.WINDOWS else shlex.join(words)


class Program:
    """Asks a driver, which the first question starts, and which ends with this object.

    `questions` counts what was asked. A driver that fails raises WrongUsage: one sentence with the question
    and what came back.
    """

    def __init__(self, command: Sequence[str], patience: float = PATIENCE) -> None:
        self.command = tuple(command)
        self.questions = 0
        self._patience = patience
        self._seen: set[str] = set()
        self._last: tuple[str, Told] = ("", {})
        self._stdin: IO[bytes] | None = None
        self._is_waiting = False
        self._stop: Callable[[], object] = lambda: None

    @property
    def states(self) -> int:
        """Return how many different states of one node were answered."""
        return len(self._seen)

    def about(self) -> str:
        """Return what the driver says that it drives; its command, if it does not say."""
        question = '{"state":"","id":1,"peers":1,"do":"about"}'
        return str(self._exchange(question).get("about") or " ".join(self.command))

    def ask(self, question: Told) -> dict[str, Any]:
        """Return the answer: the next state, or that the event cannot happen, or that the code panicked."""
        asked = json.dumps(question, separators=(",", ":"))
        self.questions += 1
        answer = self._exchange(asked)
        if wrong := flaw(answer, question["peers"]):
            raise self._failure(asked, f"answered {wrong}")
        before, self._last = self._last, (asked, answer)
        if before[0] == asked and before[1] != answer:  # the engine asks some questions twice
            raise self._failure(asked, f"is not deterministic: {change(before[1], answer)}")
        if "state" in answer:
            self._seen.add(answer["state"])
        return answer

    def _exchange(self, asked: str) -> dict[str, Any]:
        if self._is_waiting:  # the last exchange was cut short, and its answer may still arrive
            self._stdin = None
            self._stop()
        self._is_waiting = True
        line = self._line_for(asked)
        self._is_waiting = False
        try:
            answer = json.loads(line)
        except ValueError:
            answer = None
        if not isinstance(answer, dict):
            said = short(line.decode(errors="replace")) or "an empty line"
            raise self._failure(asked, f"answered {said} (expected one line with a JSON object)")
        return answer

    def _line_for(self, asked: str) -> bytes:
        if self._stdin is None:
            self._stdin = self._start()
        elif not self._output.empty() and (early := self._read(asked)):  # else it would be the answer to this
            said = short(early.decode(errors="replace"))
            raise self._failure(asked, f"said {said} without a question (expected one line for each)")
        with suppress(OSError):  # the driver has exited, which reading reports
            self._stdin.write(asked.encode() + b"\n")
        line = b""
        while not line.endswith(b"\n"):
            more = self._read(asked)
            if not more:
                raise self._failure(asked, f"ended without an answer{self._last_words()}")
            line += more
        return line

    def _read(self, asked: str) -> bytes:
        """Return the next chunk of output; an empty one means that the driver has closed it."""
        # Short waits let a time limit, and Ctrl-C on Windows, interrupt this thread.
        for _ in range(ceil(self._patience / platform.POLL_SECONDS)):
            try:
                chunk = self._output.get(timeout=platform.POLL_SECONDS)
            except Empty:
                continue
            if not chunk:
                self._output.put(chunk)  # for later reads
            return chunk
        raise self._failure(asked, f"gave no answer within {self._patience:g} s")

    def _start(self) -> IO[bytes]:
        # Unlike Popen, `which` finds .cmd and .bat files on Windows.
        words = (shutil.which(self.command[0]) or self.command[0], *self.command[1:])
        self._errors = TemporaryFile()  # noqa: SIM115  # _end closes it
        pipe = subprocess.PIPE
        try:
            run = subprocess.Popen(words, stdin=pipe, stdout=pipe, stderr=self._errors, bufsize=0)  # noqa: S603  # the user's own
        except OSError as error:
            self._errors.close()
            command = " ".join(self.command)
            raise WrongUsage(f"the driver {command!r} cannot be started: {error.strerror}") from error
        self._stop = finalize(self, _end, run, self._errors)
        assert run.stdin is not None
        assert run.stdout is not None
        self._output: SimpleQueue[bytes] = SimpleQueue()
        Thread(target=_forward, args=(run.stdout, self._output), name="seatrial-driver", daemon=True).start()
        return run.stdin

    def _last_words(self) -> str:
        """Return why a driver has ended, as far as its first words tell, or the last ones of Python."""
        self._errors.seek(0)
        lines = self._errors.read(100_000).decode(errors="replace").strip().splitlines()
        is_python = lines[:1] == ["Traceback (most recent call last):"]
        why = short(" ".join(lines[-1:] if is_python else lines[:2]))
        return why and f": {why}"

    def _failure(self, asked: str, what: str) -> WrongUsage:
        return WrongUsage(f"the driver {' '.join(self.command)!r} {what}; the question was {short(asked)}")


def _forward(stdout: IO[bytes], output: SimpleQueue[bytes]) -> None:
    """Copy a driver's output to a queue: Windows cannot wait for a pipe with a timeout."""
    with stdout, suppress(OSError):
        while output.qsize() < MAX_UNREAD_CHUNKS and (chunk := stdout.read(1 << 16)):
            output.put(chunk)
    output.put(b"")


def _end(run: subprocess.Popen[bytes], errors: IO[bytes]) -> None:
    run.kill()
    assert run.stdin is not None
    with run.stdin, errors:
        run.wait()
