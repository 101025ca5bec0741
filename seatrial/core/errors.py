"""The exceptions and warnings of seatrial, and helpers for their messages."""

from collections.abc import Iterable
from difflib import get_close_matches
from typing import Any

from seatrial.support.printable import printable


class SeatrialError(Exception):
    """Base class of `WrongUsage`, `NotPossible` and `CheckFailed`.

    Example:
        >>> issubclass(WrongUsage, SeatrialError)
        True
    """

    def __str__(self) -> str:
        return printable(super().__str__())


class WrongUsage(SeatrialError):  # noqa: N818  # a released name
    """Invalid input, or a model that seatrial cannot check. The command line exits with code 2.

    Example:
        >>> check("lease-lock", leases=-1)
        Traceback (most recent call last):
        seatrial.core.errors.WrongUsage: invalid leases: -1; use an integer ≥ 0
    """

    unknown = ""
    without_samples = ""
    topic = ""  # a name or question for which the command line suggests related commands


class CheckFailed(SeatrialError, AssertionError):  # noqa: N818  # a failed test, not an error
    """`check`, `check_history` or `Fuzz` did not get the expected verdict. A subclass of ``AssertionError``.

    Attributes:
        report: The `Report` of `check`, the `HistoryReport` of `check_history`, or None.
        trace: The counterexample, which `replay` accepts, or None.

    Example:
        >>> try:
        ...     check("lease-lock", mutant="trusting")
        ... except CheckFailed as error:
        ...     print(error.trace.property)
        no-stale-write
    """

    def __init__(self, message: object, report: Any = None) -> None:
        super().__init__(message)
        self.report = report
        self.trace: Any = None if report is None else report.trace


class ModelWarning(UserWarning):
    """A model can be checked, but may not mean what its author intended.

    Example:
        >>> import warnings
        >>> warnings.simplefilter("error", ModelWarning)
    """

    def __str__(self) -> str:
        return printable(super().__str__())


class ModelError(BaseException):
    """Unsupported usage inside a model's code, with cause and remedy. Callers see it as `WrongUsage`.

    It is not an Exception, so that ``except Exception`` in a model cannot hide it.
    """


def closest_match(name: str, known: Iterable[str], cutoff: float = 0.5) -> list[str]:
    """Return at most three similar names, the most similar first."""
    return get_close_matches(name, list(dict.fromkeys(known)), n=3, cutoff=cutoff)


def suggest_name(name: str, known: Iterable[str]) -> str:
    """Suggest a correction for an unknown name (``did you mean free?``), or list the valid names."""
    names = list(map(str, known))
    similar = closest_match(name, names)
    return f"did you mean {similar[0]}?" if similar else f"expected one of: {', '.join(names)}"


MAX_LISTED = 12
"""Error messages list all valid names only up to this number."""


def unknown_name(
    noun: str, name: str, known: Iterable[str], see: str = "seatrial list", *, owner: str = ""
) -> WrongUsage:
    """Build the error for an unknown name, with suggestions. `owner` is the scenario that lacks it."""
    problem = f"{owner} has no {noun} {name!r}" if owner else f"there is no {noun} {name!r}"
    names = list(dict.fromkeys(known))
    similar = closest_match(name, names)
    if similar:
        hint = f"did you mean {' or '.join(similar)}?"
    elif len(names) > MAX_LISTED:
        examples = ", ".join(get_close_matches(name, names, n=3, cutoff=0.0))
        error = not_found(name, f"{problem}; expected one of {len(names)}, such as {examples}: see {see}")
        error.without_samples = problem
        return error
    else:
        hint = f"expected one of: {', '.join(names)}" if names else "none are defined"
    return not_found(name, f"{problem}; {hint}")


def not_found(name: str, message: str) -> WrongUsage:
    """Build an error that records the unknown name, so that the command line can look for it elsewhere."""
    error = WrongUsage(message)
    error.unknown = name
    return error


def check_tuple(noun: str, value: object) -> None:
    """Raise WrongUsage unless a value is a tuple. The usual cause is a missing comma."""
    if not isinstance(value, tuple):
        raise WrongUsage(f"invalid {noun}: {value!r}; pass a tuple, with a trailing comma if it has one item")
