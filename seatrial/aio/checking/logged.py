"""Judge the exceptions that a program catches and only logs.

A handler such as ``except Exception`` keeps a server running, but also hides its typos. A logged exception is
taken for a programming error if the program neither meant to raise it nor expected to catch it. Any other
may be part of the protocol, such as the rejection of a request, and causes at most a warning.
"""

import ast
import sys
from asyncio import InvalidStateError
from collections import Counter
from contextlib import suppress
from math import inf
from socket import gaierror
from traceback import walk_stack
from types import FrameType

from attrs import evolve

from seatrial.aio.checking.failure import failure_from
from seatrial.aio.checking.outcome import Outcome
from seatrial.aio.checking.tolerance import Tolerance
from seatrial.aio.isolation.output import describe_exception
from seatrial.aio.kernel.current import as_no_host, locate, package_of, program_frames, traceback_frames
from seatrial.aio.kernel.loop import HostLoop
from seatrial.aio.plan import Plan
from seatrial.checker.recorded.report import brief
from seatrial.objects.inspection.instructions import Op, instructions_of
from seatrial.support._syntax import syntax_of

MAX_WITHOUT_FAULTS = 3
"""The number of failed connection attempts that a program may log from one line without a warning.

Only attempts after the last call of a run without faults are counted.
"""

_MISTAKES = {AttributeError, NameError, UnboundLocalError, TypeError, ZeroDivisionError, InvalidStateError}
"""The classes that indicate a programming error, wherever they come from. Subclasses may mean anything."""

_MISUSES = {KeyError, IndexError, OverflowError, RuntimeError, RecursionError, StopIteration}
"""The classes that indicate one if they come from Python or its standard library."""


class LoggedExceptions:
    """The exceptions that the programs of one run log."""

    def __init__(self, plan: Plan, tolerance: Tolerance, outcome: Outcome) -> None:
        self._tolerance = tolerance
        self._outcome = outcome
        self._calm_since = inf if plan.faults else plan.end
        # A fault may cut a message short, and a parser rightly rejects the rest with a ValueError.
        self._misuses = _MISUSES if plan.faults else {*_MISUSES, ValueError}
        self._repeats = Counter[tuple[HostLoop, str]]()

    def add(self, loop: HostLoop, error: BaseException) -> None:
        """Judge an exception that a program logs."""
        unexpected = self._tolerance.unexpected(error)
        is_unreachable = isinstance(error, ConnectionRefusedError | gaierror)
        if unexpected is None and not (is_unreachable and loop.world.now > self._calm_since):
            return
        error = unexpected or error
        name = type(error).__name__
        place = locate(traceback_frames(error)) or "an unknown place"
        key = f"a logged {name} at {place}"
        self._repeats[loop, key] += 1
        text = f"{loop.machine.name} logs {brief(describe_exception(error))}, raised at {place}"
        remedy = f"If it is no bug, add {name} to tolerates"
        warnings = self._outcome.result.warnings
        if unexpected is None:
            if self._repeats[loop, key] > MAX_WITHOUT_FAULTS:
                warnings.setdefault(key, f"{text}, again and again in a run without faults")
            return
        with as_no_host():
            if self._is_programming_error(error):
                failure = failure_from(loop.world.now, loop.machine.name, f"the program logs {name}", error)
                self._outcome.defer(evolve(failure, message=f"{failure.message}\n{remedy}."))
            else:
                warnings.setdefault(key, f"{text}. {remedy}")

    def _is_programming_error(self, error: BaseException) -> bool:
        frames = traceback_frames(error)
        if not frames:  # it was never raised
            return False
        if type(error) not in _MISTAKES and (type(error) not in self._misuses or _is_deliberate(error)):
            return False
        # It may still be on its way to a caller's handler, as when a finally block logs.
        catcher, line = frames[-1]
        callers = walk_stack(catcher.f_back) if catcher.f_back else ()
        return not any(_expects(*place, error) for place in program_frames([(catcher, line), *callers]))


def _is_deliberate(error: BaseException) -> bool:
    """Return whether an exception comes from a ``raise`` statement outside the standard library."""
    origin = error.__traceback__
    assert origin is not None
    while origin.tb_next is not None:
        origin = origin.tb_next
    raises = (item.offset for item in instructions_of(origin.tb_frame.f_code) if item.kind is Op.RAISE)
    return origin.tb_lasti in raises and package_of(origin.tb_frame) not in sys.stdlib_module_names


def _expects(frame: FrameType, line: int, error: BaseException) -> bool:
    """Return whether a ``try`` statement around a line has a handler for this kind of exception only."""
    for node in ast.walk(syntax_of(frame.f_code.co_filename)):
        if isinstance(node, ast.Try | ast.TryStar) and node.lineno <= line <= (node.body[-1].end_lineno or 0):
            for handler in node.handlers:
                with suppress(Exception):  # a bare except, or classes that are not in a global variable
                    classes = eval(ast.unparse(handler.type), frame.f_globals)  # type: ignore[arg-type]  # noqa: S307
                    if isinstance(error, classes) and not issubclass(Exception, classes):
                        return True
    return False
