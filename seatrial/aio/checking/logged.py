"""Judge the exceptions that a program catches and only logs.

A handler such as ``except Exception`` keeps a server running, but also hides its typos. A logged exception
fails the run if its class indicates a programming error, no ``raise`` statement of the program has created
it, and the code around it does not expect it. Any other may be part of the protocol, such as the rejection of
a request, and causes at most a warning.
"""

import ast
import sys
from asyncio import InvalidStateError
from collections import Counter
from collections.abc import Iterator
from inspect import getattr_static, isclass
from math import inf
from socket import gaierror
from traceback import walk_stack
from types import FrameType

from attrs import evolve

from seatrial.aio.checking.failure import failure_from
from seatrial.aio.checking.outcome import Outcome
from seatrial.aio.checking.stacks import value_of
from seatrial.aio.checking.tolerance import Tolerance
from seatrial.aio.isolation.output import describe_exception
from seatrial.aio.kernel.current import as_no_host, locate, package_of, program_frames, traceback_frames
from seatrial.aio.kernel.loop import HostLoop
from seatrial.aio.plan import Plan
from seatrial.histories.report import brief
from seatrial.objects.inspection.instructions import Op, instructions_of
from seatrial.support.syntax import syntax_of

MAX_WITHOUT_FAULTS = 3
"""The number of failed connection attempts that a program may log from one line without a warning.

Only attempts after the last call of a run without faults are counted.
"""

_MISTAKES = {
    AttributeError,
    IndexError,
    InvalidStateError,
    KeyError,
    NameError,
    OverflowError,
    RecursionError,
    RuntimeError,
    StopIteration,
    TypeError,
    UnboundLocalError,
    ZeroDivisionError,
}
"""The classes with which Python reports a programming error. Subclasses may mean anything."""


class LoggedExceptions:
    """The exceptions that the programs of one run log."""

    def __init__(self, plan: Plan, tolerance: Tolerance, outcome: Outcome) -> None:
        self._tolerance = tolerance
        self._outcome = outcome
        self._calm_since = inf if plan.faults else plan.end
        # A fault may cut a message short, and a parser rightly rejects the rest with a ValueError.
        self._mistakes = _MISTAKES if plan.faults else {*_MISTAKES, ValueError}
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
            if type(error) in self._mistakes and _is_accident(error) and not is_expected(error):
                failure = failure_from(loop.world.now, loop.machine.name, f"the program logs {name}", error)
                self._outcome.defer(evolve(failure, message=f"{failure.message}\n{remedy}."))
            else:
                warnings.setdefault(key, f"{text}. {remedy}")


def _is_accident(error: BaseException) -> bool:
    """Return whether Python or its standard library has raised an exception, or an attribute is missing."""
    origin = error.__traceback__
    if origin is None:  # it was never raised
        return False
    while origin.tb_next is not None:
        origin = origin.tb_next
    raises = (item.offset for item in instructions_of(origin.tb_frame.f_code) if item.kind is Op.RAISE)
    return (
        origin.tb_lasti not in raises
        or package_of(origin.tb_frame) in sys.stdlib_module_names
        or getattr(error, "name", None) is not None  # a failed lookup sets it, even through __getattr__
    )


def is_expected(error: BaseException) -> bool:
    """Return whether the function that has caught an exception, or a caller, is prepared for its class.

    The callers count because the exception may be on its way to them, as when a ``finally`` block logs.
    """
    catcher, line = traceback_frames(error)[-1]
    _, *callers = walk_stack(catcher)
    return any(_expects(*place, error) for place in program_frames([(catcher, line), *callers]))


def _expects(frame: FrameType, line: int, error: BaseException) -> bool:
    """Return whether the handlers or context managers around a line name the class of an exception.

    They may do so anywhere, as in ``suppress(KeyError)`` or ``isinstance(error, KeyError)``. A handler whose
    classes are unknown is taken to name it.
    """
    parts = [part for guard in _guards(frame, line) for part in ast.walk(guard)]
    variables = frame.f_builtins | frame.f_globals | frame.f_locals
    specific = {*type(error).__mro__}.difference(Exception.__mro__)

    def classes_in(node: ast.AST) -> set[type]:
        value = value_of(node, variables, getattr_static)  # a property could have side effects
        return {*filter(isclass, value if type(value) is tuple else [value])}

    for part in parts:
        match part:
            case ast.Name(name, ast.Store()):  # it may hold the class of whatever was caught
                variables[name] = None
            case ast.ExceptHandler(ast.expr() as kinds) if not all(
                map(classes_in, getattr(kinds, "elts", [kinds]))
            ):
                return True
    return any(classes_in(part) & specific for part in parts)


def _guards(frame: FrameType, line: int) -> Iterator[ast.AST]:
    """Yield the handlers and the context managers around a line."""
    for node in ast.walk(syntax_of(frame.f_code.co_filename)):
        match node:
            case ast.Try(body, guards) | ast.TryStar(body, guards) | ast.With(guards, body):
                if node.lineno <= line <= (body[-1].end_lineno or 0):
                    yield from guards
