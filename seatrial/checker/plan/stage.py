"""`CheckStage`, one step of the plan of a check, and its line in the report."""

from collections.abc import Callable

from attrs import field, frozen

from seatrial.checker.plan.outcome import Outcome
from seatrial.checker.plan.question import Method, Question
from seatrial.checker.plan.searcher import Searcher
from seatrial.checker.search.budget import Budget
from seatrial.checker.search.stop import CTRL_C
from seatrial.checker.stage import Stage
from seatrial.support.text import Identifier, say


@frozen
class CheckStage(Stage[Question, Outcome, Searcher]):
    """A stage of a check. By default, it is due as long as the check is open.

    Attributes:
        method: The kind of stage, by which ``--method`` selects it.
        purpose: What it covers, for ``--verbose``.
    """

    is_due: Callable[[Question, Outcome], bool] = field(default=lambda _, earlier: earlier.is_open, eq=False)
    method: Method = field(kw_only=True)
    purpose: str = field(kw_only=True)

    def perform(self, question: Question, earlier: Outcome, resources: Searcher) -> Outcome:
        """Run the stage if it is due. After Ctrl-C, the check still reports the earlier stages."""
        if earlier.is_interrupted:
            return earlier
        try:
            return super().perform(question, earlier, resources)
        except KeyboardInterrupt:  # an engine catches it by itself, to keep its counts
            if earlier.main_report is None:
                raise
            return earlier.then(Outcome(stop=CTRL_C))

    def describe(self, before: Outcome, after: Outcome, states: int) -> str:
        """Return a phrase for what the stage has added to the outcome, by its runs or its `states`."""
        runs = after.runs - before.runs
        if self.method is Method.RANDOM:
            work = say("{} run" if runs == 1 else "{} runs", f"{runs:,}")
        else:
            work = say("{} state" if states == 1 else "{} states", f"{states:,}")
        if failed := [Identifier(name) for name in after.failed_names() if name not in before.failed_names()]:
            return say("{} failed, after {}", failed, work)
        if after.stop and not before.stop:
            return say("stopped by {}, after {}", after.stop.text, work)
        if states or runs:
            return say("no violation in {}", work)
        return say("not run") if after.stop or not Budget().seconds_left else say("not needed")


def has_found_nothing(_: Question, earlier: Outcome) -> bool:
    """Return whether the check is open, and no random run has failed, not even one beyond the bounds."""
    return earlier.is_open and not earlier.finding
