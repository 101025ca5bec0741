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
"""The last part of the budget, which lines that have already cost much may not use."""

RUN_WORK = 40
"""The work of one run, apart from its loops over sets."""

STORING_WORK = 80
"""The work of storing a run's result in the search. A run in another order is only compared."""

FREE_RUNS = 1000
"""How many runs in other orders each combination of source lines may pay for from `RESERVE`."""

SHARE = 0.1
"""How many more such runs a step or a property earns each time that it executes those lines."""

RARE_RUNS = 4
"""How many runs with a new feature, such as a set's size, may use `RESERVE` even without credit."""


@define
class _Account:
    """What has been spent on trying other set orders for some source lines of one method or property.

    Attributes:
        credit: How many more runs in other orders it may pay for from `RESERVE`.
        spent: The work of its runs in other orders.
        kinds: For each feature of a run, such as a set's size, how often all orders have been compared.
        usual_kinds: The features for which that was `RARE_RUNS` times or more.
        is_complete: Whether all orders have been compared for every run.
    """

    credit: float = Factory(lambda: FREE_RUNS)
    spent: int = 0
    kinds: Counter[Hashable] = Factory(Counter)
    usual_kinds: set[Hashable] = Factory(set)
    is_complete: bool = True


class OrderBudget:
    """Limits the work that one search spends on repeating code in other iteration orders of its sets.

    A method or property loses its limit once two orders have differed or one has failed. The run that then
    diagnoses the difference must try the same orders, and must find every dict that is filled from a set.

    Attributes:
        balance: The work that is left for other orders.
        sampled_lines: The source lines whose sets were only reversed in some run, not tried in all orders.
    """

    def __init__(self) -> None:
        self.balance = ALLOWANCE
        self.sampled_lines: set[str] = set()
        self._distrusted: set[str] = set()
        self._accounts: defaultdict[Hashable, _Account] = defaultdict(_Account)

    def plans(self, latest: Callable[[], Attempt], subject: str, outcome: Hashable) -> Iterator[Plan]:
        """Yield the set orders in which to repeat a run: all while the budget lasts, and then one or two.

        The arguments are those of `other_plans`. If the caller stops early, `subject` has no limit from then
        on.
        """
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
        is_rare = not kinds <= account.usual_kinds
        has_one_alternative = len(choices) == 1 and choices[0][0] == 2
        is_on_credit = False
        if has_one_alternative or self._can_afford(account, is_rare=is_rare):
            if is_rare:
                account.kinds.update(kinds)
                account.usual_kinds |= {kind for kind in kinds if account.kinds[kind] >= RARE_RUNS}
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
        """Return whether enough of the budget is left to repeat a run in all iteration orders of its sets.

        A run that `is_rare`, or whose account has credit, is more likely to find something, and may use more
        of it.
        """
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
    """Add to the budget for trying other set orders, in proportion to the work of a first run."""
    if budget := BUDGET.get():
        budget.balance += MAX_RATIO * (RUN_WORK + STORING_WORK + attempt.work)


def other_plans(
    latest: Callable[[], Attempt], subject: str | None, outcome: Hashable = None
) -> Iterator[Plan]:
    """Yield the other iteration orders of sets in which to repeat a run. Stop iterating if a result differs.

    Args:
        latest: Returns the record of the most recent run: at first the original, then each repetition.
        subject: The name of the method or property, or None to try all orders whatever the budget.
        outcome: A summary of the run's result, with few possible values. A new one is worth more orders.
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
