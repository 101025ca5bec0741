"""Decide which exceptions fail a run."""

import errno
import socket
import sys
from asyncio import CancelledError, IncompleteReadError
from collections.abc import Iterator
from contextvars import ContextVar
from traceback import walk_tb

from hypothesis.errors import UnsatisfiedAssumption

from seatrial.aio.definition import Definition

IN_CHECK = ContextVar("in a check", default=False)
"""Whether the running code is part of an invariant or of a check after recovery."""

_NETWORK_ERRORS = (ConnectionError, TimeoutError, IncompleteReadError, socket.gaierror)

_NETWORK_NUMBERS = {errno.ECONNREFUSED, errno.ECONNRESET, errno.EPIPE, errno.ETIMEDOUT, errno.ENOTCONN}
"""Libraries wrap network errors in their own subclasses of `OSError`."""


class Tolerance:
    """Judges the exceptions of one run.

    Attributes:
        assertions: The classes of failed assertions.
    """

    def __init__(self, definition: Definition) -> None:
        self._tolerated, self._files = definition.tolerates, definition.files
        self._named = tuple(cls for cls in self._tolerated if cls not in {Exception, BaseException})
        self._outer = sys.exception()  # the run's caller is handling it
        pytest = sys.modules.get("pytest")
        self.assertions = (AssertionError, *([pytest.fail.Exception] if pytest else []))

    def unexpected(self, error: BaseException, *, may_be_cancelled: bool = True) -> BaseException | None:
        """Return the exception, or its part or cause, unless faults explain it or the test tolerates it."""
        for part in _leaves(error):
            is_excused = (
                _is_network_error(part)
                or isinstance(part, self._tolerated if isinstance(part, Exception) else self._named)
                or (may_be_cancelled and isinstance(part, CancelledError))
            )
            if not is_excused and not isinstance(part, self.assertions):
                return part
        return next(self._failed_assertions(error), None)

    def caught_assertion(self, error: BaseException) -> BaseException | None:
        """Return the assertion behind a caught exception. A check may catch its own, as when it retries."""
        found = self._failed_assertions(error)
        return next((item for item in found if not (IN_CHECK.get() and self.is_from_test(item))), None)

    def is_from_test(self, error: BaseException) -> bool:
        """Return whether an exception was raised in the file of the test, by itself or through pytest."""
        codes = [frame.f_code for frame, _ in walk_tb(error.__traceback__)]
        files = [code.co_filename for code in codes if "__tracebackhide__" not in code.co_varnames]
        return bool(files) and files[-1] in self._files

    def remark(self, error: BaseException, *, is_caught: bool) -> str:
        """Explain why an exception counts, where that may come as a surprise."""
        if not isinstance(error, self.assertions):
            return self._remark_on_network(error)
        if isinstance(error, self._named):
            return "tolerates does not apply to assertions in the file of the test."
        if not is_caught or self.is_from_test(error):
            return ""
        return "This counts even if the program catches it. If it is no bug, add AssertionError to tolerates."

    def _remark_on_network(self, error: BaseException) -> str:
        is_wrapper = error.__cause__ is not None and _is_network_error(error.__cause__)
        if IN_CHECK.get() and (is_wrapper or _is_network_error(error)):
            return (
                "A check tolerates no exception. Each connection from before a reboot fails once, so retry."
            )
        return f"If faults may cause it, add {type(error).__name__} to tolerates." if is_wrapper else ""

    def _failed_assertions(self, error: BaseException) -> Iterator[BaseException]:
        """Follow the chain of exceptions, because clean-up code that raises replaces a failed assertion."""
        pending, seen = [error], {id(self._outer)}
        for item in pending:
            if id(item) in seen:
                continue
            seen.add(id(item))
            if isinstance(item, self.assertions) and (
                not isinstance(item, self._named) or self.is_from_test(item)
            ):
                yield item
            cause = item.__cause__ if item.__suppress_context__ else item.__context__
            parts = item.exceptions if isinstance(item, BaseExceptionGroup) else ()
            pending += [*parts, *([] if cause is None else [cause])]  # a breadth-first search


def remedy_for_skip(error: BaseException) -> str | None:
    """Return what to use instead, if an exception would end a test without a verdict."""
    if isinstance(error, UnsatisfiedAssumption):
        return "instead of assume, return from a check, or raise Rejected in an operation"
    pytest, unittest = sys.modules.get("pytest"), sys.modules.get("unittest")
    if (pytest and isinstance(error, pytest.skip.Exception)) or (
        unittest and isinstance(error, unittest.SkipTest)
    ):
        return "skip the test with a mark or in a fixture"
    return None


def _leaves(error: BaseException) -> Iterator[BaseException]:
    if isinstance(error, BaseExceptionGroup):
        for part in error.exceptions:
            yield from _leaves(part)
    else:
        yield error


def _is_network_error(error: BaseException) -> bool:
    if type(error) is OSError and error.errno is None and error.__cause__ is not None:  # as from AnyIO
        return all(_has_network_type(part) for part in _leaves(error.__cause__))
    return _has_network_type(error)


def _has_network_type(error: BaseException) -> bool:
    return isinstance(error, _NETWORK_ERRORS) or (
        isinstance(error, OSError) and error.errno in _NETWORK_NUMBERS
    )
