"""Enumerate the initial states of a system before a search, with progress reports and within its limits."""

from time import monotonic

from seatrial.checker.search.budget import Budget, LimitReached
from seatrial.checker.search.verdict import Progress, ProgressCallback
from seatrial.core.system import System

PROGRESS_INTERVAL = 512
"""The number of initial states between two polls of the limits."""

MIN_BATCH = 1 << 16
"""Up to this many initial states are one batch of a search, which a limit on states does not cut short."""


def enumerate_initial_states(system: System, budget: Budget, on_progress: ProgressCallback) -> None:
    """Make a system compute its initial states, if it has several. Raises LimitReached to give up."""
    started = monotonic()
    for kind in system.kinds:
        if kind.prepare is None or budget.reached(1):
            continue
        for found, _ in enumerate(kind.prepare(), 1):
            if found % PROGRESS_INTERVAL == 0:
                on_progress(Progress(found, 0, 0, found, monotonic() - started))
                if reason := budget.reached(found if found > MIN_BATCH else 0):
                    raise LimitReached(reason)
