"""Decide what the result of a property means.

Two results are ambiguous. None is success if the function only asserts, and a bug if it forgot to return.
A witness may return a string because it is reached, or to say why it is not. The function's return
statements decide both, once, so the meaning does not depend on which states an engine visits first.
"""

from collections.abc import Iterator, Sequence
from functools import cached_property
from inspect import isawaitable, isroutine

from seatrial.core.errors import ModelError
from seatrial.objects.inspection.bytecode import Body
from seatrial.objects.inspection.instructions import ATTRIBUTE_LOADS, Op
from seatrial.objects.inspection.value_kinds import (
    Kind,
    helpers_of,
    is_library_assertion,
    kinds_of,
    line_of,
    returned_kinds,
)
from seatrial.objects.reason import Reason


class Interpreter:
    """Decides whether the values that one property function returns mean success or failure.

    `is_condition` is true for a `sometimes` property and for an ``after=`` function.
    """

    def __init__(self, bodies: Sequence[Body], *, is_condition: bool) -> None:
        self._bodies = bodies
        self._is_condition = is_condition

    def is_satisfied(self, result: object) -> bool:
        """Return whether a result means success. Raises ModelError if it has no clear meaning."""
        if result is True or result is False:
            return result
        if result is None and self._none_is_success:
            return True
        if isinstance(result, Iterator) or isroutine(result) or isawaitable(result):
            raise ModelError(
                f"it returned a {type(result).__name__}, which is always true; call a method with (), and "
                "pass an iterator to all() or any()"
            )
        if isinstance(result, str) and result != "":  # a `Reason` is false
            return self._is_condition and type(result) is not Reason and not self._text_is_failure
        if self._is_condition and (result is not None or self._returns != {Kind.NONE}):
            return bool(result)
        if type(result).__module__ == "numpy" and type(result).__name__ in {"bool", "bool_"}:
            return bool(result)
        if result is None:
            raise ModelError(
                "it returned None; return the condition as a bool on every path, or end with `return True` "
                "if it only asserts"
            )
        raise ModelError(
            f"it returned {result!r}; return True, False or a failure message, for example with bool()"
        )

    @cached_property
    def is_procedure(self) -> bool:
        """Whether the function returns only None by design, like one that checks with ``assert`` statements.

        This is false if a statement computes a condition and ignores it, such as a bare ``x == y``, since
        that suggests a missing ``return``.
        """
        return self._returns <= {Kind.NONE} and not any(map(_discards_condition, self._bodies[-1:]))

    @cached_property
    def _returns(self) -> set[Kind]:
        return {value for body in self._bodies[-1:] for _, value in returned_kinds(body, ())}

    @cached_property
    def _text_is_failure(self) -> bool:
        """Whether a string from this `sometimes` condition means that it is false, as in ``ok or "why"``."""
        others = self._returns - {Kind.TEXT}
        has_text = Kind.TEXT in self._returns
        return Kind.FALLBACK_TEXT in others or (
            has_text and bool(others) and others <= {Kind.TRUE, Kind.BOOLEAN}
        )

    @cached_property
    def _none_is_success(self) -> bool:
        failures = {Kind.NONE, Kind.FALSE} | (set() if self._is_condition else {Kind.TEXT})
        for body in self._bodies:
            last = max(_assertion_lines(body, ()), default=None)
            # A return that may mean success must be an early exit: otherwise None is its missing else.
            if (
                last is not None
                and not _discards_condition(body)
                and all(
                    value in failures
                    or (not self._is_condition and value is not Kind.UNKNOWN and line < last)
                    for line, value in returned_kinds(body, ())
                )
            ):
                return True
        return False


def _assertion_lines(body: Body, callers: tuple[Body, ...]) -> Iterator[int]:
    """Yield the lines that assert or raise, or call a helper that does so and returns nothing."""
    for index, op in enumerate(body.instructions):
        load, path = body.callee(index), (*callers, body)
        if op.kind is Op.RAISE or (load and is_library_assertion(body, load)):
            yield line_of(op)
        if load is None:
            continue
        for helper in helpers_of(body, load, callers):
            returns = {value for _, value in returned_kinds(helper, path)}
            is_procedure = returns <= {Kind.NONE} or returns == {Kind.TRUE}
            if is_procedure and any(_assertion_lines(helper, path)) and not _discards_condition(helper):
                yield line_of(op)


def _discards_condition(body: Body) -> bool:
    """Return whether a statement computes a condition and ignores it, as when ``return`` is missing."""
    return any(
        body.instructions[index].kind in ATTRIBUTE_LOADS
        or kinds_of(body, index, ()) & {Kind.BOOLEAN, Kind.FALSE}
        for index, following in enumerate(body.instructions[1:])
        if following.kind is Op.DISCARD
    )
