"""The failure that `linearizable` returns, and the check that a property does not misread it.

It is a string, so a property may take it as a message that is true (``assert not problem``), or as a result
that is false (``all(results)``). Either reading alone would let the other kind of property pass. So a
property that passes after testing one runs again with the other reading, and must pass that too.
"""

import threading
from collections.abc import Callable


class _Reading(threading.local):
    truth = False
    is_tested = False
    latest = ""


_reading = _Reading()


class Reason(str):
    """A string that says why a history is not linearizable, and is false as a condition.

    It is true only while `under_both_readings` evaluates a property for the second time.
    """

    __slots__ = ()

    def __bool__(self) -> bool:
        _reading.is_tested, _reading.latest = True, str(self)
        return _reading.truth


def was_tested() -> bool:
    """Return whether the truth of a `Reason` was tested since the last call, and reset that flag."""
    is_tested, _reading.is_tested = _reading.is_tested, False
    return is_tested


def under_both_readings(evaluate: Callable[[], tuple[bool, str]]) -> tuple[bool, str]:
    """Evaluate a property so that a `Reason` fails it, whether the code takes that as false or as a message.

    Return whether it is satisfied, and its message. If it passes after testing the truth of a `Reason`, it is
    evaluated again with every `Reason` true, and must pass again. The message defaults to the last one
    tested.
    """
    _reading.is_tested = False
    is_satisfied, message = evaluate()
    if not _reading.is_tested:
        return is_satisfied, message
    if is_satisfied:
        try:
            _reading.truth = True
            is_satisfied, message = evaluate()
        finally:
            _reading.truth = False
    return is_satisfied, message or _reading.latest
