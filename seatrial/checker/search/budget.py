"""Enforce time and memory limits.

An engine polls `Budget.reached` between units of work and stops cleanly. Code that cannot poll, such as a
model or a property, runs under `Budget.call`, where a watchdog interrupts it shortly after the limit.
`time_limit` sets one deadline for all the phases of a command.

The memory limit applies to the resident memory of the whole process. The time limit covers loading the model,
the search, liveness analysis and shrinking. A command ends within 10% or one second of it, whichever is
larger, except that these finish first:

- compiling the kernels, and printing a counterexample that was found in time;
- a single call into C, and a sleep or blocking read on Windows or outside the main thread;
- the current batch of a search with a checkpoint, for `CHECKPOINT_GRACE_SECONDS`;
- the current batches of the nodes of a distributed search.
"""

import gc
import sys
from collections.abc import Callable
from contextlib import AbstractContextManager
from contextvars import ContextVar
from math import inf
from pathlib import Path
from threading import get_ident
from typing import NamedTuple, TypeVar

from seatrial.checker.search.stop import MIB as MIB  # noqa: PLC0414  # exported
from seatrial.checker.search.stop import OUT_OF_MEMORY, Stop, StopReason
from seatrial.checker.search.verdict import Limits
from seatrial.core.errors import WrongUsage
from seatrial.core.guard import Interruption, describe_exception
from seatrial.support.clock import clock
from seatrial.support.context import set_variable
from seatrial.support.platform import available_memory, call_with_watchdog, resident_bytes, usable_memory

T = TypeVar("T")

GRACE_SECONDS, GRACE_FRACTION = 0.1, 0.01
"""An engine has the larger of these, after its deadline, to stop cleanly before it is interrupted."""

CHECKPOINT_GRACE_SECONDS = 5.0
"""Extra grace for a search with a checkpoint, because an interrupted batch cannot be saved."""

GRACE_BYTES = 64 * MIB
"""A process that starts near or above its memory limit may grow by this much before it is interrupted."""


class LimitReached(Interruption):
    """A limit interrupted the work. ``except Exception`` in a model cannot hide this.

    The watchdog raises it without an argument, and `Budget.call` then supplies the limit.
    """

    def __init__(self, stop: Stop = Stop(StopReason.OTHER, "a limit")) -> None:  # noqa: B008  # it is immutable
        super().__init__(stop)
        self.stop = stop


STOPPED = (LimitReached, MemoryError)
"""The exceptions that make a search incomplete."""


def stop_reason(error: BaseException) -> Stop:
    """Return the limit behind one of the `STOPPED` exceptions."""
    return error.stop if isinstance(error, LimitReached) else OUT_OF_MEMORY


def memory_limit(requested: int | None = None) -> int:
    """Return the memory limit in bytes: `requested`, capped at 90% of the machine's usable memory.

    The default is between a quarter and three quarters of that memory, depending on how much is available.
    """
    # The fractions are round figures that leave room for other programs, and for growth between two polls.
    usable = usable_memory()
    if requested is not None:
        return min(requested, usable * 9 // 10)
    # The floor is for systems that report little available memory but free more on demand.
    return min(usable * 3 // 4, max(usable // 4, resident_bytes() + available_memory() * 9 // 10))


class _Deadline(NamedTuple):
    at: float = inf
    seconds: float = 0.0

    @property
    def grace(self) -> float:
        return max(GRACE_SECONDS, GRACE_FRACTION * self.seconds)

    @property
    def stop(self) -> Stop:
        return Stop.at_limit(StopReason.SECONDS, self.seconds)


_NEVER = _Deadline()
_deadline = ContextVar("deadline", default=_NEVER)
_active_budget: ContextVar["Budget | None"] = ContextVar("calling", default=None)


def _earliest(seconds: float | None) -> _Deadline:
    return min(_deadline.get(), _NEVER if seconds is None else _Deadline(clock.now() + seconds, seconds))


def time_limit(seconds: float | None) -> AbstractContextManager[None]:
    """Give all budgets created in a block one deadline, counted from this call.

    An earlier enclosing deadline still applies.
    """
    return set_variable(_deadline, _earliest(seconds))


def overtime() -> AbstractContextManager[None]:
    """Return a context manager that postpones an expired or imminent deadline briefly within its block.

    This leaves time to report results that were already found.
    """
    deadline = _deadline.get()
    return set_variable(_deadline, deadline._replace(at=max(deadline.at, clock.now() + 2 * deadline.grace)))


class Budget:
    """Enforces `Limits` for one phase of a search, by polling (`reached`) or by interruption (`call`).

    Time counts from the creation of the budget. An enclosing `time_limit` applies too, if it ends earlier.
    """

    def __init__(self, limits: Limits = Limits(), *, has_checkpoint: bool = False) -> None:
        self._limits = limits
        self._deadline = deadline = _earliest(limits.seconds)
        self._cutoff = deadline.at + deadline.grace + (CHECKPOINT_GRACE_SECONDS if has_checkpoint else 0)
        self.memory = memory_limit(limits.memory)
        self._memory_cutoff = max(self.memory, resident_bytes() + GRACE_BYTES)
        self._memory_reason = Stop.at_limit(StopReason.MEMORY, self.memory)
        self.interrupted_by: Stop | None = None

    @property
    def seconds_left(self) -> float:
        """The time until the deadline; infinite if there is none."""
        return max(0.0, self._deadline.at - clock.now())

    def reached(self, states: int = 0, depth: int = 0, more_bytes: int | None = 0) -> Stop | None:
        """Return the limit that a search with these counts has reached, including time and memory, or None.

        `more_bytes` is memory that the caller is about to allocate. None skips the memory check, which costs
        a system call.
        """
        if reason := self._limits.reached(states, depth):
            return reason
        if not self.seconds_left:
            return self._deadline.stop
        if more_bytes is not None and resident_bytes() + more_bytes >= self.memory:
            return self._memory_reason
        return None

    def call(self, function: Callable[[], T]) -> T:
        """Call a function; raise LimitReached if it overruns the time or memory limit, or memory runs out.

        The function may be interrupted anywhere, so do not rely on data that it was modifying.
        """
        thread, profiler, gc_was_enabled = get_ident(), sys.getprofile(), gc.isenabled()
        token = _active_budget.set(self)
        try:
            result = call_with_watchdog(function, lambda: self._should_interrupt(thread), LimitReached)
            raise_if_interrupted()
        except SystemExit as error:  # outside steps and invariants, where it is a violation
            raise WrongUsage(
                f"the model raised {describe_exception(error)}; remove the call to exit"
            ) from error
        except (Exception, LimitReached) as error:
            if not self.interrupted_by and not isinstance(error, MemoryError):
                raise
            # The purity checks on models change both settings, and their cleanup may have been cut short.
            if profiler is None:
                sys.setprofile(None)
            if gc_was_enabled:
                gc.enable()
            raise LimitReached(self.interrupted_by or OUT_OF_MEMORY) from None
        finally:
            _active_budget.reset(token)
        return result

    def _should_interrupt(self, thread: int) -> bool:
        if clock.now() >= self._cutoff:
            reason = self._deadline.stop
        elif resident_bytes() >= self._memory_cutoff:
            reason = self._memory_reason
        else:
            return False
        if _is_importing_library(thread) or clock.pauses:
            return False
        self.interrupted_by = reason
        return True


def raise_if_interrupted() -> None:
    """Raise LimitReached if the watchdog has interrupted the current `Budget.call`.

    Call this before trusting a result of the user's code, in which a bare ``except`` may have swallowed the
    first LimitReached.
    """
    budget = _active_budget.get()
    if budget is not None and budget.interrupted_by:
        raise LimitReached(budget.interrupted_by)


def _is_importing_library(thread: int) -> bool:
    """Return whether a thread is importing a library within `Budget.call`.

    Interrupting an import would leave the library unusable.
    """
    frame = sys._current_frames().get(thread)  # noqa: SLF001  # documented, despite its name
    while frame is not None and frame.f_code is not Budget.call.__code__:
        if frame.f_code.co_name == "<module>":
            package = str(frame.f_globals.get("__name__")).partition(".")[0]
            is_installed = {"site-packages", "dist-packages"} & set(Path(frame.f_code.co_filename).parts)
            if is_installed or package == "seatrial" or package in sys.stdlib_module_names:
                return True
        frame = frame.f_back
    return False
