"""`Work`, which replaces the clock in the default budget of a check, so that every machine agrees."""

from attrs import define

from seatrial.checker.report import Report
from seatrial.checker.search.engines import REFERENCE

BUDGET = 48_000_000
"""The work of a check that deepens without a time limit. A unit takes about a microsecond."""

STEP = 110
"""The work of one step of a random run."""

COMPILED_TRANSITION = 0.2
REFERENCE_TRANSITION = 100
REDUCED_TRANSITION = 540

SEARCH = 20_000
"""The work of building a model and starting its search."""

NEW_VALUE = 350
"""The work for each distinct local state or message, for which the model's own code has to run."""


@define
class Work:
    """The estimated cost of a check's searches and random runs so far, in units of about a microsecond."""

    spent: float = 0


def work_of(report: Report) -> float:
    """Estimate the cost of a finished search from its counts, in units of about a microsecond."""
    result = report.result
    if result.method:  # it may have run in another process, so its new values are not known
        return SEARCH + result.transitions * REDUCED_TRANSITION
    per_transition = REFERENCE_TRANSITION if result.engine == REFERENCE else COMPILED_TRANSITION
    return SEARCH + result.transitions * per_transition + len(report.case.system.interned) * NEW_VALUE
