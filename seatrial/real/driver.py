"""The client for a driver: a subprocess that applies events to real Raft nodes.

Each request and response is one line of JSON on stdin or stdout. See docs/guides/real-code.md.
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

from seatrial.core.errors import WrongUsage
from seatrial.real.response import Response, first_difference, protocol_error
from seatrial.support import platform
from seatrial.support.printable import truncate

RESPONSE_SECONDS = 60.0
"""Seconds to wait for output before concluding that the driver has hung. A step takes far less, but the first
response also waits for the driver to start, which may include compiling it.
"""

CHUNK_BYTES = 1 << 16
"""Size of one read from the driver: the default capacity of a Linux pipe, so one read can empty it."""

MAX_UNREAD_CHUNKS = 4096
"""Limit on buffered output (256 MiB at most), so that a runaway driver cannot exhaust memory."""

MAX_STDERR_BYTES = 100_000
"""How much of a failed driver's stderr to read: enough to reach the last line of a long traceback."""


def split_command(command: str) -> list[str]:
    """Split a command line without invoking a shell. Raise WrongUsage if it is empty or malformed."""
    try:
        argv = _split_windows(command) if platform.WINDOWS else shlex.split(command)
    except ValueError as error:
        raise WrongUsage(f"invalid driver command: {command} ({error})") from error
    if not argv:
        raise WrongUsage(f"invalid driver command: {command!r}. Name the program to run")
    return argv


def _split_windows(command: str) -> list[str]:
    """Split a command in which a backslash separates directories and escapes nothing."""
    lexer = shlex.shlex(command, posix=True)
    lexer.whitespace_split, lexer.commenters, lexer.escape = True, "", ""
    if not re.search(r"(^|\s)'", command):
        lexer.quotes = '"'  # an apostrophe inside a path, as in O'Neil, is not a quote
    return list(lexer)


def join_command(argv: Sequence[str]) -> str:
    """Quote a command for this platform."""
    return subprocess.list2cmdline(argv) if platform.WINDOWS else shlex.join(argv)


class DriverClient:
    """A connection to a driver, which starts on the first request and is killed when this is collected.

    Any driver failure raises WrongUsage with the request and the offending output.
    """

    def __init__(self, command: Sequence[str], timeout: float = RESPONSE_SECONDS) -> None:
        self.command = tuple(command)
        self.requests = 0
        self._timeout = timeout
        self._state_ids: set[str] = set()
        self._last: tuple[str, Response] = ("", {})
        self._stdin: IO[bytes] | None = None
        self._is_waiting = False
        self._stop: Callable[[], object] = lambda: None

    @property
    def states(self) -> int:
        """The number of distinct node states returned so far."""
        return len(self._state_ids)

    def about(self) -> str:
        """Return the implementation name that the driver reports, or else its command line."""
        request = '{"state":"","id":1,"peers":1,"do":"about"}'
        return str(self._round_trip(request).get("about") or " ".join(self.command))

    def request(self, body: Response) -> dict[str, Any]:
        """Send a request and return the validated response: a new state, a disabled event or a panic."""
        request = json.dumps(body, separators=(",", ":"))
        self.requests += 1
        response = self._round_trip(request)
        if problem := protocol_error(response, body["peers"], forwarding="forwarding" in body):
            raise self._failure(request, f"returned {problem}")
        (last_request, last_response), self._last = self._last, (request, response)
        if last_request == request and last_response != response:  # the engine repeats calls to test purity
            raise self._failure(request, f"is not deterministic: {first_difference(last_response, response)}")
        if "state" in response:
            self._state_ids.add(response["state"])
        return response

    def _round_trip(self, request: str) -> dict[str, Any]:
        if self._is_waiting:  # the last request was interrupted, and its response may still arrive
            self._stdin = None
            self._stop()
        self._is_waiting = True
        line = self._send_and_read(request)
        self._is_waiting = False
        try:
            response = json.loads(line)
        except ValueError:
            response = None
        if not isinstance(response, dict):
            text = truncate(" ".join(line.decode(errors="replace").split())) or "an empty line"
            raise self._failure(request, f"returned {text}, but must return a JSON object on one line")
        return response

    def _send_and_read(self, request: str) -> bytes:
        if self._stdin is None:
            self._stdin = self._start()
        elif not self._output.empty() and (extra := self._read(request)):
            text = truncate(" ".join(extra.decode(errors="replace").split()))
            raise self._failure(request, f"wrote extra output {text}, but must write one line per request")
        with suppress(OSError):  # the driver has exited, which reading reports
            self._stdin.write(request.encode() + b"\n")
        line = b""
        while not line.endswith(b"\n"):
            chunk = self._read(request)
            if not chunk:
                raise self._failure(request, f"exited without a response{self._stderr_summary()}")
            line += chunk
        return line

    def _read(self, request: str) -> bytes:
        """Return the next chunk of output; an empty one means that the driver has closed it."""
        # Short waits let a time limit, and Ctrl-C on Windows, interrupt this thread.
        for _ in range(ceil(self._timeout / platform.POLL_SECONDS)):
            try:
                chunk = self._output.get(timeout=platform.POLL_SECONDS)
            except Empty:
                continue
            if not chunk:
                self._output.put(chunk)  # for later reads
            return chunk
        raise self._failure(request, f"did not respond within {self._timeout:g} s")

    def _start(self) -> IO[bytes]:
        # Unlike Popen, `which` finds .cmd and .bat files on Windows.
        argv = (shutil.which(self.command[0]) or self.command[0], *self.command[1:])
        self._errors = TemporaryFile()  # noqa: SIM115  # closed by _terminate
        pipe = subprocess.PIPE
        try:
            process = subprocess.Popen(argv, stdin=pipe, stdout=pipe, stderr=self._errors, bufsize=0)  # noqa: S603  # user-supplied command
        except OSError as error:
            self._errors.close()
            command = " ".join(self.command)
            raise WrongUsage(f"the driver {command!r} cannot be started: {error.strerror}") from error
        self._stop = finalize(self, _terminate, process, self._errors)
        assert process.stdin is not None
        assert process.stdout is not None
        self._output: SimpleQueue[bytes] = SimpleQueue()
        Thread(
            target=_forward, args=(process.stdout, self._output), name="seatrial-driver", daemon=True
        ).start()
        return process.stdin

    def _stderr_summary(self) -> str:
        """Return the first lines of the driver's stderr, or the last line if it is a Python traceback."""
        self._errors.seek(0)
        lines = self._errors.read(MAX_STDERR_BYTES).decode(errors="replace").strip().splitlines()
        is_python = lines[:1] == ["Traceback (most recent call last):"]
        summary = truncate(" ".join(lines[-1:] if is_python else lines[:2]))
        return summary and f": {summary}"

    def _failure(self, request: str, problem: str) -> WrongUsage:
        return WrongUsage(
            f"the driver {' '.join(self.command)!r} {problem}; the request was {truncate(request.strip())}"
        )


def _forward(stdout: IO[bytes], output: SimpleQueue[bytes]) -> None:
    """Copy a driver's output to a queue: Windows cannot wait for a pipe with a timeout."""
    with stdout, suppress(OSError):
        while output.qsize() < MAX_UNREAD_CHUNKS and (chunk := stdout.read(CHUNK_BYTES)):
            output.put(chunk)
    output.put(b"")


def _terminate(process: subprocess.Popen[bytes], errors: IO[bytes]) -> None:
    process.kill()
    assert process.stdin is not None
    with process.stdin, errors:
        process.wait()
