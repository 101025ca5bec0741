"""How a run fails, and which exceptions count as a failure."""

import errno
import socket
from asyncio import IncompleteReadError
from collections.abc import Sequence
from pathlib import Path
from traceback import StackSummary, walk_tb
from types import FrameType

from attrs import frozen

from seatrial.aio.explanation import explain_assertion
from seatrial.aio.isolation.output import describe_exception
from seatrial.aio.kernel.current import Frames, is_own, program_frames

MAX_FRAMES = 12

_NETWORK_ERRORS = (ConnectionError, TimeoutError, IncompleteReadError, socket.gaierror)

_NETWORK_NUMBERS = {errno.ECONNREFUSED, errno.ECONNRESET, errno.EPIPE, errno.ETIMEDOUT, errno.ENOTCONN}
"""Libraries wrap network errors in their own subclasses of `OSError`."""


@frozen
class Failure:
    """The first thing that went wrong in a run. It is only text, so that it keeps nothing of the run alive.

    Attributes:
        title: The kind of failure, which stays the same while a plan is shrunk.
        place: The innermost line of the program, which also stays the same.
    """

    time: float
    host: str
    title: str
    message: str = ""
    place: str = ""
    traceback: str = ""

    def is_like(self, other: "Failure | None") -> bool:
        """Return whether another run failed in the same way."""
        return other is not None and (self.title, self.place) == (other.title, other.place)


def failure_at(time: float, host: str, title: str, message: str, frames: Frames) -> Failure:
    """Describe a failure with its stack."""
    own = program_frames(frames)[:MAX_FRAMES]
    place = f"{Path(own[0][0].f_code.co_filename).name}:{own[0][1]}" if own else ""
    return Failure(
        round(time, 6), host, title, message, place, "".join(StackSummary.extract(reversed(own)).format())
    )


def failure_from(time: float, host: str, title: str, error: BaseException) -> Failure:
    """Describe a failure that is an exception."""
    frames: list[tuple[FrameType, int]] = [
        item for item in walk_tb(error.__traceback__) if not is_own(item[0])
    ]
    message = describe_exception(error).removeprefix("AssertionError: ")
    lines = [explain_assertion(error) if message == "AssertionError" else message]
    if (cause := error.__cause__) is not None:
        lines.append(f"caused by {describe_exception(cause)}")
    return failure_at(time, host, title, "\n".join(filter(None, lines)), frames[::-1])


def first_unexpected(error: BaseException, tolerated: Sequence[type[BaseException]]) -> BaseException | None:
    """Return the exception, or the first in its group, unless faults explain it or the test tolerates it.

    A failed assertion is tolerated only by name, and not through a base class.
    """
    if isinstance(error, BaseExceptionGroup):
        nested = (first_unexpected(item, tolerated) for item in error.exceptions)
        return next((item for item in nested if item is not None), None)
    if isinstance(error, AssertionError) or not isinstance(error, Exception):
        tolerated = [cls for cls in tolerated if cls not in {Exception, BaseException}]
    is_network_error = isinstance(error, _NETWORK_ERRORS) or (
        isinstance(error, OSError) and error.errno in _NETWORK_NUMBERS
    )
    return None if is_network_error or isinstance(error, tuple(tolerated)) else error
