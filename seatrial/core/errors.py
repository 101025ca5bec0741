"""The exceptions and warnings of seatrial, and helpers for their messages."""

from collections.abc import Iterable
from difflib import get_close_matches
from typing import Any


class SeatrialError(Exception):
    """Base class of `WrongUsage`, `NotPossible` and `CheckFailed`."""


class WrongUsage(SeatrialError):  # noqa: N818  # a released name
    """Invalid input, or a model that seatrial cannot check. The command line exits with code 2."""


class CheckFailed(SeatrialError, AssertionError):  # noqa: N818  # a failed test, not an error
    """`check` or `Fuzz` did not get the expected verdict. It is an ``AssertionError``.

    `report` is the `Report` of `check`, and `trace` is the counterexample, which `replay` accepts. Either is
    None if there is none.
    """

    def __init__(self, message: object, report: Any = None) -> None:
        super().__init__(message)
        self.report = report
        self.trace: Any = None if report is None else report.trace


class ModelWarning(UserWarning):
    """A model can be checked, but may not mean what its author intended."""


class Mistake(BaseException):
    """Unsupported usage inside a model's code, with cause and remedy. Callers see it as `WrongUsage`.

    It is not an Exception, so that ``except Exception`` in a model cannot hide it.
    """


def nearest(name: str, known: Iterable[str], cutoff: float = 0.5) -> list[str]:
    """Return at most three similar names, the most similar first."""
    return get_close_matches(name, list(dict.fromkeys(known)), n=3, cutoff=cutoff)


def expected(name: str, known: Iterable[str]) -> str:
    """Say which name may be meant, or which there are: ``did you mean free?``."""
    names = list(map(str, known))
    near = nearest(name, names)
    return f"did you mean {near[0]}?" if near else f"expected one of: {', '.join(names)}"


FEW = 12
"""No more names than these are all named."""


def unknown(what: str, name: str, known: Iterable[str], see: str = "seatrial list") -> WrongUsage:
    """Return the error that a name is unknown, with similar names, or all of a few."""
    names = list(dict.fromkeys(known))
    near = nearest(name, names)
    if near:
        return WrongUsage(f"there is no {what} {name!r}; did you mean {' or '.join(near)}?")
    if len(names) > FEW:
        such = ", ".join(get_close_matches(name, names, n=3, cutoff=0.0))
        return WrongUsage(
            f"there is no {what} {name!r}; expected one of {len(names)}, such as {such}: see {see}"
        )
    expected = f"expected one of: {', '.join(names)}" if names else "expected none, as there are none"
    return WrongUsage(f"there is no {what} {name!r}; {expected}")


def check_tuple(what: str, given: object) -> None:
    """Raise WrongUsage for what should be a tuple and is a single thing: a comma was forgotten."""
    if not isinstance(given, tuple):
        raise WrongUsage(f"invalid {what}: {given!r} (expected a tuple, with a comma even if of one item)")
