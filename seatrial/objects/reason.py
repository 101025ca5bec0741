"""Failure messages, and the check that a property does not misread one.

A message is a string, so a property may take it as a problem that is true (``assert not problem``), or as a
result that is false (``all(results)``). Either reading alone would let the other kind of property pass. So a
property that passes after testing one runs again with the other reading, and must pass that too.
"""

import threading
from collections.abc import Callable
from typing import TypeVar

T = TypeVar("T")

LACKS_ALL = (
    "this tests a generator or collection instead of its items; put all(…) around that, "
    "or len(…) to ask for any item"
)
TESTS_MESSAGE = (
    "this tests a message, which is always true; test the condition alone, as in "
    "`assert condition, message`, or compare a helper's result with `is True`"
)


class _Reading(threading.local):
    """How this thread treats messages.

    Attributes:
        truth: The truth value of a `Reason`.
        is_tested: Whether that of some `Reason` was tested. `latest` is the text of the last one.
        is_in_property: Whether the user's code that is running was called as a property.
        newest_message: The last message that the user's code has made outside a property.
    """

    truth = False
    is_tested = False
    latest = ""
    is_in_property = False
    newest_message: str | None = None


reading = _Reading()


class Reason(str):
    """A string that says why a check has failed, as from `linearizable`, and is false as a condition.

    It is true only while `under_both_readings` evaluates a property for the second time.
    """

    __slots__ = ()

    def __bool__(self) -> bool:
        reading.is_tested, reading.latest = True, str(self)
        return reading.truth


class FailureMessage(Reason):
    """A string that the user's code has given in place of True. Outside a property it is true, as usual."""

    __slots__ = ()

    def __bool__(self) -> bool:
        return super().__bool__() if reading.is_in_property else True


def as_property(evaluate: Callable[..., T], *args: object) -> T:
    """Call a function that evaluates a property, whose messages are then instances of `FailureMessage`."""
    outer, reading.is_in_property = reading.is_in_property, True
    try:
        return evaluate(*args)
    finally:
        reading.is_in_property = outer


def was_tested() -> bool:
    """Return whether the truth of a `Reason` was tested since the last call, and reset that flag."""
    is_tested, reading.is_tested = reading.is_tested, False
    return is_tested


def under_both_readings(evaluate: Callable[[], tuple[bool, str]]) -> tuple[bool, str]:
    """Evaluate a property so that a `Reason` fails it, whether the code takes that as false or as a message.

    Return whether it is satisfied, and its message. If it passes after testing the truth of a `Reason`, it is
    evaluated again with every `Reason` true, and must pass again. The message defaults to the last one
    tested.
    """
    reading.is_tested = False
    is_satisfied, message = as_property(evaluate)
    if not reading.is_tested:
        return is_satisfied, message
    if is_satisfied:
        try:
            reading.truth = True
            is_satisfied, message = as_property(evaluate)
        finally:
            reading.truth = False
    return is_satisfied, message or reading.latest
