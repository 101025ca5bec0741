"""The description of a failed run."""

from pathlib import Path
from traceback import StackSummary

from attrs import frozen

from seatrial.aio.isolation.output import describe_exception
from seatrial.aio.kernel.current import Frames, is_own, program_frames, traceback_frames

MAX_FRAMES = 12


@frozen
class LogRow:
    """The state of one Raft server, for display.

    `terms`, `commands` and `committed` each have one item for every entry of its log.
    """

    host: str
    role: str
    term: int
    terms: tuple[int, ...]
    commands: tuple[str, ...]
    committed: tuple[bool, ...]


@frozen
class Moment:
    """The states of all Raft servers at one point of a run, with a caption."""

    caption: str
    rows: tuple[LogRow, ...]


@frozen
class Failure:
    """The first thing that went wrong in a run.

    It holds only plain data, so that it keeps no object of the run alive.

    Attributes:
        title: The kind of failure, which stays the same while a plan is shrunk.
        place: The file name and line of the program's innermost frame, which also stay the same.
        moments: For a property of Raft, the logs at the last elections and at the end.
    """

    time: float
    host: str
    title: str
    message: str = ""
    place: str = ""
    traceback: str = ""
    moments: tuple[Moment, ...] = ()

    def is_like(self, other: "Failure | None") -> bool:
        """Return whether `other` is a failure with the same title and place."""
        return other is not None and (self.title, self.place) == (other.title, other.place)


def failure_at(time: float, host: str, title: str, message: str, frames: Frames) -> Failure:
    """Return a `Failure` whose place and traceback come from `frames`, which are given innermost first."""
    own = program_frames(frames)[:MAX_FRAMES]
    place = f"{Path(own[0][0].f_code.co_filename).name}:{own[0][1]}" if own else ""
    return Failure(
        round(time, 6), host, title, message, place, "".join(StackSummary.extract(reversed(own)).format())
    )


def failure_from(time: float, host: str, title: str, error: BaseException) -> Failure:
    """Return a `Failure` whose message, place and traceback come from an exception."""
    frames = [(frame, line) for frame, line in traceback_frames(error) if not is_own(frame)]
    lines = [] if is_bare_assertion(error) else [describe_exception(error).removeprefix("AssertionError: ")]
    if (cause := error.__cause__) is not None:
        lines.append(f"caused by {describe_exception(cause)}")
    return failure_at(time, host, title, "\n".join(lines), frames)


def is_bare_assertion(error: BaseException) -> bool:
    """Return whether an exception is from an ``assert`` without a message."""
    return type(error) is AssertionError and not error.args
