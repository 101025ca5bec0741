"""Decide which exceptions fail a run."""

import errno
import socket
import sys
from asyncio import CancelledError, IncompleteReadError
from collections.abc import Iterator
from contextvars import ContextVar
from inspect import CO_COROUTINE

from hypothesis.errors import UnsatisfiedAssumption

from seatrial.aio.definition import Definition
from seatrial.aio.isolation.assertions import assertion_classes
from seatrial.aio.kernel.current import package_of, program_frames, traceback_frames

IN_CHECK = ContextVar("in a check", default=False)
"""Whether the running code is part of an invariant or of a check after recovery."""

_NETWORK_ERRORS = (ConnectionError, TimeoutError, IncompleteReadError, socket.gaierror)

_NETWORK_NUMBERS = {errno.ECONNREFUSED, errno.ECONNRESET, errno.EPIPE, errno.ETIMEDOUT, errno.ENOTCONN}
"""The ``errno`` values of network errors, which libraries may wrap in their own subclasses of `OSError`."""

_RETRYING = frozenset({"tenacity", "backoff"})
"""Packages that catch a check's assertions on its behalf."""


class Tolerance:
    """Judges the exceptions of one run."""

    def __init__(self, definition: Definition) -> None:
        self._tolerated = definition.tolerates
        self._files = definition.files
        self._named = tuple(cls for cls in self._tolerated if cls not in {Exception, BaseException})
        self._assertions = assertion_classes()

    def unexpected(self, error: BaseException, *, may_be_cancelled: bool = True) -> BaseException | None:
        """Return the exception if it must fail the run, and otherwise None.

        Network errors and the classes in ``tolerates`` are expected, and so is a cancellation if
        `may_be_cancelled` is true. For an exception group, the first unexpected member is returned.
        """
        for part in leaves(error):
            if not self._is_excused(part) and not (may_be_cancelled and isinstance(part, CancelledError)):
                return part
        return None

    def may_end_task(self, error: BaseException) -> bool:
        """Return whether ``tolerates`` declares that an exception may end a background task.

        It must have the exact class, or a network error, for which there is no other reason to list it. Other
        base classes, such as that of a library's errors, are listed for the sake of operations.
        """
        matches = (cls for cls in self._tolerated if isinstance(error, cls))
        return any(cls is type(error) or issubclass(cls, _NETWORK_ERRORS) for cls in matches)

    def _is_excused(self, error: BaseException) -> bool:
        if isinstance(error, self._assertions):
            return isinstance(error, self._named) and not self._is_from_test(error)
        tolerated = self._tolerated if isinstance(error, Exception) else self._named
        return _is_network_error(error) or isinstance(error, tolerated)

    def excuses(self, assertion: BaseException) -> bool:
        """Return whether an assertion error is tolerated, or is only a pydantic validator rejecting input."""
        return self._is_excused(assertion) or _is_validation(assertion)

    def is_held_by_test(self, assertion: BaseException) -> bool:
        """Return whether the test raised an assertion error that has not left the test's own code so far.

        A retrying package, such as tenacity, counts as the test's own code.
        """
        outermost = program_frames(traceback_frames(assertion))[-1:]
        return self._is_from_test(assertion) and any(
            frame.f_code.co_filename in self._files or package_of(frame) in _RETRYING
            for frame, _ in outermost
        )

    def _is_from_test(self, error: BaseException) -> bool:
        """Return whether an exception was raised by a mock or in one of the test's files.

        Frames that set ``__tracebackhide__``, such as that of ``pytest.fail``, are skipped.
        """
        for frame, _ in traceback_frames(error):
            if "__tracebackhide__" not in frame.f_code.co_varnames:
                return frame.f_code.co_filename in self._files or package_of(frame) == "unittest"
        return False

    def remark(self, error: BaseException, *, is_caught: bool) -> str:
        """Return a sentence that explains why an exception fails the run, or ``""`` if that is obvious."""
        if not isinstance(error, self._assertions):
            return self._remark_on_network(error)
        if isinstance(error, self._named):
            return "tolerates does not apply to assertions in the file of the test."
        if not is_caught:
            return ""
        if self._is_from_test(error):
            return "This counts even if it is caught, unless a check catches its own in the file of the test."
        return "This counts even if the program catches it. If it is no bug, add AssertionError to tolerates."

    def _remark_on_network(self, error: BaseException) -> str:
        is_wrapper = error.__cause__ is not None and _is_network_error(error.__cause__)
        if IN_CHECK.get() and (is_wrapper or _is_network_error(error)):
            return "A check tolerates no exception. If its connection is from before a reboot, retry once."
        return f"If faults may cause it, add {type(error).__name__} to tolerates." if is_wrapper else ""


def remedy_for_skip(error: BaseException) -> str | None:
    """Return advice if an exception is from a skip or from Hypothesis's ``assume``, and otherwise None."""
    if isinstance(error, UnsatisfiedAssumption):
        return "instead of assume, return from a check, or raise Rejected in an operation"
    pytest = sys.modules.get("pytest")
    unittest = sys.modules.get("unittest")
    if (pytest and isinstance(error, pytest.skip.Exception)) or (
        unittest and isinstance(error, unittest.SkipTest)
    ):
        return "skip the test with a mark or in a fixture"
    return None


def _is_validation(assertion: BaseException) -> bool:
    """Return whether pydantic has caught an assertion error from one of the user's validators.

    pydantic's native code has no frame in the traceback, so the caller of the outermost frame may be checked.
    """
    outermost = assertion.__traceback__
    if outermost is None or (frame := outermost.tb_frame).f_code.co_flags & CO_COROUTINE:
        return False
    has_passed_it_on = frame.f_lasti == outermost.tb_lasti
    return package_of(frame.f_back if has_passed_it_on and frame.f_back else frame) == "pydantic"


def leaves(error: BaseException) -> Iterator[BaseException]:
    """Yield the exception itself or, for an exception group, all its members that are not groups."""
    if isinstance(error, BaseExceptionGroup):
        for part in error.exceptions:
            yield from leaves(part)
    else:
        yield error


def _is_network_error(error: BaseException) -> bool:
    if type(error) is OSError and error.errno is None and error.__cause__ is not None:  # as from AnyIO
        return all(_has_network_type(part) for part in leaves(error.__cause__))
    return _has_network_type(error)


def _has_network_type(error: BaseException) -> bool:
    return isinstance(error, _NETWORK_ERRORS) or (
        isinstance(error, OSError) and error.errno in _NETWORK_NUMBERS
    )
