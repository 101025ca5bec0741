"""The result of a run, and how its first failure is recorded."""

from collections import Counter

from attrs import Factory, define, evolve

from seatrial.aio.checking.explanation import explain_assertion
from seatrial.aio.checking.failure import Failure, failure_from, is_bare_assertion
from seatrial.aio.checking.tolerance import Tolerance, remedy_for_skip
from seatrial.aio.kernel.current import locate, traceback_frames
from seatrial.aio.kernel.loop import HostLoop, current
from seatrial.aio.kernel.world import Event
from seatrial.aio.plan import CLIENT
from seatrial.core.errors import ModelError, WrongUsage

CAUGHT = "an assertion fails"
"""The title of a failure for an assertion error that was caught, or that nothing has reported otherwise."""


@define
class Result:
    """The result of one run: its failure, if any, and its statistics.

    Attributes:
        events: The timeline, if it was recorded.
        seconds: The simulated duration of the run.
        counts: Counters by subject and outcome, such as ``("put", "succeeded")`` or ``("", "messages")``.
        errors: The last expected exception of each operation. The key ``""`` has that of the hosts' own
            tasks.
        warnings: Remarks that may be true of a correct program, each under a short description.
        unclear_deadlock: The time of a deadlock that can be judged only in a run without the later steps.
        shared_store: The message that refuses the test if all runs pass, because hosts have shared a store.
    """

    failure: Failure | None = None
    events: list[Event] = Factory(list)
    seconds: float = 0.0
    iterations: int = 0
    counts: Counter[tuple[str, str]] = Factory(Counter)
    errors: dict[str, str] = Factory(dict)
    warnings: dict[str, str] = Factory(dict)
    unclear_deadlock: float | None = None
    shared_store: str = ""


class Outcome:
    """Records the first failure of a run in `result`, and stops the run.

    Attributes:
        is_overtime: Whether the run continues only to confirm that something is stuck. Exceptions are ignored
            then.
    """

    def __init__(self, observer: HostLoop, tolerance: Tolerance) -> None:
        self._observer = observer
        self._world = observer.world
        self._tolerance = tolerance
        self.result = Result()
        self.is_overtime = False
        self._deferred: list[Failure] = []

    def fail_with(self, subject: str, error: BaseException, host: str | None = None) -> None:
        """Fail with the title "`subject` raises <type>". `host` defaults to the running host."""
        name = host or (CLIENT if current.loop is None else current.loop.machine.name)
        self.fail_from(name, f"{subject} raises {type(error).__name__}", error)

    def fail_from(
        self, host: str, title: str, error: BaseException, *, is_late: bool = False, remark: str = ""
    ) -> None:
        """Fail the run because of an exception. A usage error or a skip refuses the run instead.

        `is_late` means that the program may have run on since the exception was raised, so the values of its
        variables may have changed. `remark` is added to the message.
        """
        if isinstance(error, WrongUsage | ModelError):
            self._world.refuse(str(error))
        elif remedy := remedy_for_skip(error):
            place = locate(traceback_frames(error))
            self._world.refuse(f"{place}: a run cannot be skipped or discarded; {remedy}")
        if self._world.is_stopped or self.is_overtime:
            return
        self.fail(failure := failure_from(self._world.now, host, title, error))
        loop = current.loop
        current.loop = current.loop or self._observer
        values = explain_assertion(error) if is_bare_assertion(error) else []
        current.loop = loop
        lines = [f"{'when it was noticed,' if is_late else 'where'} {value}" for value in values]
        lines += [failure.message, self._tolerance.remark(error, is_caught=title == CAUGHT), remark]
        self.result.failure = evolve(failure, message="\n".join(filter(None, lines)))

    def defer(self, failure: Failure) -> None:
        """Record a bug that the program survives. The run goes on, since the bug may do more visible harm."""
        self._deferred.append(failure)

    def fail_if_deferred(self) -> None:
        """Fail with the first deferred bug, and cut the timeline there, unless the run has stopped."""
        world = self._world
        if self._deferred and not world.is_stopped:
            failure = self._deferred[0]
            world.now = failure.time
            world.timeline = world.timeline and [event for event in world.timeline if event.time <= world.now]
            self.fail(failure)

    def fail(self, failure: Failure) -> None:
        """Stop the run with a failure, unless it has ended."""
        if not self._world.is_stopped:
            self._world.note("failure", failure.host, failure.title)
            self.result.failure = failure
            self._world.is_stopped = True
