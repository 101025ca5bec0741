"""Decide in which other orders of its sets a run is repeated.

Comparing all orders in every state can multiply the time of a search by hundreds, so an `OrderBudget`
compares them only in the first runs of some code, and in the first runs of each new *kind*, such as a set of
a new size or with a new tie.

Every other run is *sampled*: it is repeated with all its sets reversed. That exchanges every two members, so
it finds most ties, first matches and stored orders in whichever state they occur. For example, the reversed
run shows that ``min(pods, key=cost)`` returns another pod if two pods have the lowest cost.

Reversing shows nothing if the first and the last member give the same result. A spent budget therefore grows
again slowly, so that a dependence that lasts for many states is still found. Workers, symmetry and
checkpoints can change the order in which a search expands its states, and with it the runs that get this
share. They have no effect on the reversed run.
"""

from collections import Counter, deque
from collections.abc import Callable, Hashable, Iterator
from contextvars import ContextVar
from itertools import islice

from seatrial.objects.runtime.attempt import REVERSED, Attempt, Plan

MAX_COMBINATIONS = 64
"""How many runs may vary several sets at once, after each set has been varied on its own."""

FREE_RUNS = 1000
"""The runs in other orders that a step or a property may make for each combination of lines."""

SHARE = 0.1
"""The further such runs that a step or a property earns each time that it runs those lines."""

RARE_RUNS = 4
"""How many runs of each kind are compared in all orders, even if their lines have no credit left."""


class OrderBudget:
    """The budgets of one search. A *subject* is the name of a method or a property.

    A subject has no limit once two orders have differed or one has failed. The general path must see that
    too, and must find every dict that is filled in the order of a set.

    Attributes:
        sampled_lines: The lines whose sets were only reversed in some run.
    """

    def __init__(self) -> None:
        self.sampled_lines: set[str] = set()
        self._distrusted: set[str] = set()
        self._credit: dict[Hashable, float] = {}
        self._kinds: Counter[Hashable] = Counter()

    def plans(self, latest: Callable[[], Attempt], subject: str, outcome: Hashable) -> Iterator[Plan]:
        """Yield the plans for `other_plans`: all of them while a budget lasts, and then one or two."""
        choices = latest().choices
        lines = frozenset([where for _, where in choices])
        account = subject, lines
        credit = self._credit.get(account, FREE_RUNS) + SHARE
        self._credit[account] = credit
        # The number of alternatives tells the size of a set.
        kinds = {(account, feature) for feature in (*choices, *latest().ties, outcome)}
        is_rare = min(map(self._kinds.__getitem__, kinds)) < RARE_RUNS
        has_one_alternative = len(choices) == 1 and choices[0][0] == 2
        is_trusted = subject not in self._distrusted
        self._distrusted.add(subject)  # for good, if the caller stops early
        if credit > 0 or is_rare or has_one_alternative or not is_trusted:
            self._kinds.update(kinds)
            for plan in _all_plans(latest):
                self._credit[account] -= 1
                yield plan
        else:
            self.sampled_lines |= lines
            yield REVERSED
            if len(choices) > 1:  # two sets that are zipped give the same pairs if both are reversed
                first_alternatives, _ = choices[0]
                yield (first_alternatives - 1,)
        if is_trusted:
            self._distrusted.remove(subject)


BUDGET: ContextVar[OrderBudget | None] = ContextVar("order_budget", default=None)
"""The budget of the running search. Without one, all orders are compared."""


def other_plans(
    latest: Callable[[], Attempt], subject: str | None, outcome: Hashable = None
) -> Iterator[Plan]:
    """Yield the plans to compare a run with. Stop iterating if the result of one differs.

    Args:
        latest: Returns that run, and then the run for each plan.
        subject: The method or the property, or None to compare all orders whatever the budget.
        outcome: A summary of the run's result, with few possible values.
    """
    budget = BUDGET.get()
    if budget is None or subject is None:
        return _all_plans(latest)
    return budget.plans(latest, subject, outcome)


def _all_plans(latest: Callable[[], Attempt]) -> Iterator[Plan]:
    has_several_sets = len(latest().choices) > 1
    plans = deque(latest().alternatives())
    left = MAX_COMBINATIONS
    while plans:
        yield plans.popleft()
        combinations = list(islice(latest().alternatives(), left))
        left -= len(combinations)
        plans += combinations
    if has_several_sets and not left:  # otherwise it was among the combinations
        yield REVERSED
