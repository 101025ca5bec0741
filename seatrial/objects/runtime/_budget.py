"""Decide in which other orders of its sets a run is repeated.

Comparing all orders in every state can multiply the time of a search by hundreds, so an `OrderBudget` limits
the extra runs to `ALLOWANCE`, plus `MAX_RATIO` times the work of the search itself. All orders are compared
while that lasts, which for a small model is to the end. Work is counted, not timed, so that a command always
gives the same answer. Its unit is a number or string that a loop visits, in about half a microsecond.

Every other run is *sampled*: it is repeated with all its sets reversed. That exchanges every two members, so
it finds most ties, first matches and stored orders in whichever state they occur. For example, the reversed
run shows that ``min(pods, key=cost)`` returns another pod if two pods have the lowest cost.

Reversing shows nothing if the first and the last member give the same result. The last `RESERVE` of the
budget is therefore kept for the runs that are most likely to show something new:

- the runs of lines that have cost little so far, so that one expensive step cannot starve the others;
- the first runs of each new *kind*, such as a set of a new size or with a new tie;
- a small share of all runs, so that a dependence that lasts for many states is still found.

Workers, symmetry and checkpoints can change the order in which a search expands its states, and with it the
runs that are sampled. They have no effect on the reversed run.
"""

from collections import Counter, defaultdict, deque
from collections.abc import Callable, Hashable, Iterator
from contextvars import ContextVar
from itertools import islice

from attrs import Factory, define

from seatrial.objects.runtime.attempt import REVERSED, Attempt, Plan

MAX_COMBINATIONS = 64
"""How many runs may vary several sets at once, after each set has been varied on its own."""

ALLOWANCE = 12_000_000
"""The work that every search may spend on other orders. It takes about five CPU seconds for short steps."""

MAX_RATIO = 2
"""The further work that each unit of the search's own work earns. It pays for the two runs of a sample."""

RESERVE = 1_000_000
"""The part of the budget that expensive lines must leave to others."""

RUN_WORK = 40
"""The work of one run, apart from its loops over sets."""

STORING_WORK = 80
"""The work that the search has with the result of a run. A run in another order is only compared."""

FREE_RUNS = 1000
"""The runs in other orders for which each combination of lines may draw on the reserve."""

SHARE = 0.1
"""The further such runs that a step or a property earns each time that it runs those lines."""

RARE_RUNS = 4
"""How many runs of each kind may draw on the reserve, even if their lines have no credit left."""


@define
class _Account:
    """The record of one combination of lines that iterate over a set, in one method or property.

    Attributes:
        credit: The runs in other orders for which it may still draw on the reserve.
        spent: The work of its runs in other orders.
        kinds: How often a run with each feature has been compared in all orders.
        is_complete: Whether every run has been.
    """

    credit: float = Factory(lambda: FREE_RUNS)
    spent: int = 0
    kinds: Counter[Hashable] = Factory(Counter)
    is_complete: bool = True


class OrderBudget:
    """The budget of one search. A *subject* is the name of a method or a property.

    A subject has no limit once two orders have differed or one has failed. The slow path must see that
    too, and must find every dict that is filled in the order of a set.

    Attributes:
        balance: The work that is left for other orders.
        sampled_lines: The lines whose sets were only reversed in some run.
    """

    def __init__(self) -> None:
        self.balance = ALLOWANCE
        self.sampled_lines: set[str] = set()
        self._distrusted: set[str] = set()
        self._accounts: defaultdict[Hashable, _Account] = defaultdict(_Account)

    def plans(self, latest: Callable[[], Attempt], subject: str, outcome: Hashable) -> Iterator[Plan]:
        """Yield the plans for `other_plans`: all of them while the budget lasts, and then one or two."""
        if subject in self._distrusted:
            yield from _all_plans(latest)
            return
        self._distrusted.add(subject)  # for good, if the caller stops early
        choices = latest().choices
        lines = frozenset([where for _, where in choices])
        account = self._accounts[subject, lines]
        account.credit += SHARE
        # The number of alternatives tells the size of a set.
        kinds = {*choices, *latest().ties, outcome}
        is_rare = min(map(account.kinds.__getitem__, kinds)) < RARE_RUNS
        has_one_alternative = len(choices) == 1 and choices[0][0] == 2
        is_on_credit = False
        if has_one_alternative or self._can_afford(account, is_rare=is_rare):
            account.kinds.update(kinds)
            is_on_credit = is_rare or account.credit > 0
            plans = _all_plans(latest)
        else:
            account.is_complete = False
            self.sampled_lines |= lines
            plans = _sampled_plans(latest())
        for plan in plans:
            yield plan
            work = RUN_WORK + latest().work
            self.balance -= work
            account.spent += work
            account.credit -= is_on_credit
        self._distrusted.remove(subject)

    def _can_afford(self, account: _Account, *, is_rare: bool) -> bool:
        """Return whether a run may be compared in all orders. A likelier find needs less reserve."""
        reserve = min(account.spent, RESERVE)
        if is_rare:
            return self.balance > reserve / 4
        if account.credit > 0:
            return self.balance > reserve / 2
        # Once its lines have a caveat, more comparisons would cost time without removing it.
        return account.is_complete and self.balance > reserve


BUDGET: ContextVar[OrderBudget | None] = ContextVar("order_budget", default=None)
"""The budget of the running search. Without one, all orders are compared."""


def count_search_run(attempt: Attempt) -> None:
    """Add to the budget for a run that the search itself needs, which is one with the empty plan."""
    if budget := BUDGET.get():
        budget.balance += MAX_RATIO * (RUN_WORK + STORING_WORK + attempt.work)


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


def _sampled_plans(first: Attempt) -> Iterator[Plan]:
    yield REVERSED
    if len(first.choices) > 1:  # two sets that are zipped give the same pairs if both are reversed
        alternatives, _ = first.choices[0]
        yield (alternatives - 1,)
