"""Report the assertions that fail during a run, whatever the program then does with them."""

from inspect import CO_ASYNC_GENERATOR, CO_COROUTINE
from itertools import islice
from types import TracebackType
from typing import NamedTuple

from seatrial.aio.checking.outcome import CAUGHT, Outcome
from seatrial.aio.checking.tolerance import IN_CHECK, Tolerance
from seatrial.aio.isolation.assertions import MONITORING, stored_assertions
from seatrial.aio.kernel.loop import HostLoop
from seatrial.aio.kernel.world import World
from seatrial.aio.plan import CLIENT
from seatrial.objects.inspection.instructions import Op, instructions_of

_STORED = "The error was created earlier, so the time and the host that raised it are unknown."


class _Created(NamedTuple):
    host: str
    error: BaseException
    is_in_check: bool = False
    origin: TracebackType | None = None
    remark: str = ""


class Assertions:
    """Collects the assertion errors of one run, and fails the run unless they are excused.

    An error is judged only after the iteration that reported it. By then, an error that nothing catches has
    usually failed the run already, with a more specific title.
    """

    def __init__(self, world: World[HostLoop], tolerance: Tolerance, outcome: Outcome) -> None:
        self._world = world
        self._tolerance = tolerance
        self._outcome = outcome
        self._new: dict[int, _Created] = {}
        self._undecided = [_Created(CLIENT, error, remark=_STORED) for error in stored_assertions.errors]

    def add(self, loop: HostLoop, error: BaseException, origin: TracebackType) -> None:
        """Record an error that is being created or raised. It may be reported several times."""
        if loop.is_alive and not self._world.is_stopped:
            if not self._new:
                self._world.at(self._world.now, self._judge_new)
            self._new.setdefault(id(error), _Created(loop.machine.name, error, IN_CHECK.get(), origin))

    def judge_all(self) -> None:
        """Judge the new errors, and those that were undecided, which may have been raised or caught since."""
        self._new |= {id(item.error): item for item in self._undecided}
        self._undecided = []
        self._judge_new()

    def _judge_new(self) -> None:
        created = self._new
        self._new = {}
        for item in created.values():
            error = item.error
            if error.__traceback__ is None and item.origin is not None and _is_raise(item.origin):
                error.with_traceback(item.origin)  # native code has caught it, or a handler has cleared it
            if error.__traceback__ is None:  # without its origin, whose frame would keep variables alive
                self._undecided.append(item._replace(origin=None, remark=_STORED))
            elif item.is_in_check and self._tolerance.is_held_by_test(error):  # a check may retry
                if error.__traceback__.tb_frame.f_code.co_flags & (CO_COROUTINE | CO_ASYNC_GENERATOR):
                    self._undecided.append(item)  # it may be waiting in a finally block
            elif not self._tolerance.excuses(error):
                self._outcome.fail_from(item.host, CAUGHT, error, is_late=True, remark=item.remark)


def _is_raise(origin: TracebackType) -> bool:
    """Return whether the instruction that reported an exception, or the next one, raises it."""
    if MONITORING is not None:
        return True
    rest = (item.kind for item in instructions_of(origin.tb_frame.f_code) if item.offset >= origin.tb_lasti)
    return Op.RAISE in islice(rest, 2)
