"""`Stage`, one step of the plan of a check."""

from collections.abc import Callable
from time import monotonic

from attrs import field, frozen

from seatrial.checker.plan.question import Method
from seatrial.checker.plan.results import Results
from seatrial.checker.report import StageOutcome
from seatrial.checker.search.budget import Budget
from seatrial.checker.search.stop import CTRL_C
from seatrial.support.text import Identifier, say


@frozen
class Stage:
    """One way to look for a violation.

    Attributes:
        purpose: What it covers, for ``--verbose``.
        method: The kind of stage, by which ``--method`` selects it.
        run: Adds to the results of the earlier stages.
        is_due: Whether it still has work to do after those.
    """

    purpose: str
    method: Method
    run: Callable[[Results], None] = field(eq=False)
    is_due: Callable[[Results], bool] = field(default=Results.is_open, eq=False)

    def perform(self, results: Results) -> StageOutcome:
        """Run the stage if it is due, and describe what it has added to the results."""
        started = monotonic()
        states, runs, had_failed = results.searches.states, results.runs, results.failed_names()
        was_stopped = results.stop
        if not results.is_interrupted and self.is_due(results):
            try:
                self.run(results)
            except KeyboardInterrupt:  # an engine catches it by itself, to keep its counts
                if not results.has_main:
                    raise
                results.stop = CTRL_C
        states = results.searches.states - states
        runs = results.runs - runs
        work = say("{} run" if runs == 1 else "{} runs", f"{runs:,}")
        if self.method is not Method.RANDOM:
            work = say("{} state" if states == 1 else "{} states", f"{states:,}")
        if failed := [Identifier(name) for name in results.failed_names() if name not in had_failed]:
            outcome = say("{} failed, after {}", failed, work)
        elif results.stop and not was_stopped:
            outcome = say("stopped by {}, after {}", results.stop.text, work)
        elif states or runs:
            outcome = say("no violation in {}", work)
        else:
            outcome = say("not run") if results.stop or not Budget().seconds_left else say("not needed")
        return StageOutcome(self.purpose, self.method.value, outcome, monotonic() - started)
