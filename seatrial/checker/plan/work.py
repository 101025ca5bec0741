"""The work of a check, which replaces the clock in its default budget, so that every machine agrees."""

from seatrial.checker.plan.outcome import Outcome
from seatrial.checker.plan.question import Question
from seatrial.checker.report import Report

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


def work_of(report: Report, *, is_slow: bool) -> float:
    """Estimate the cost of a search from its counts. It `is_slow` if it needs the reference engine."""
    result = report.result
    if result.method:  # it may have run in another process, so its new values are not known
        return SEARCH + result.transitions * REDUCED_TRANSITION
    per_transition = REFERENCE_TRANSITION if is_slow else COMPILED_TRANSITION
    return SEARCH + result.transitions * per_transition + len(report.case.system.interned) * NEW_VALUE


def work_of_runs(earlier: Outcome) -> float:
    """Estimate the cost of the scripted random runs so far. The other kinds have a fixed length."""
    return earlier.sampling.scripted_steps * STEP if earlier.sampling else 0


def budget_of(question: Question, earlier: Outcome) -> float:
    """Return the work of a check without a time limit. After a stall, the user should not wait as long."""
    return BUDGET / 2 if earlier.finding and not question.deepen else BUDGET
