"""Exact calculations for the claim that three to five control-plane nodes are best."""

from collections.abc import Iterable
from fractions import Fraction
from itertools import product

from seatrial.article.claim import Count, ValueTable
from seatrial.article.studies.practice import (
    DAYS_PER_YEAR,
    EXACT_TABLES,
    MAX_SIZE,
    cheapest,
    downtime,
    exponential_wait,
    format_price,
)
from seatrial.model.kubernetes.topology import stacked
from seatrial.support.text import say

UP = Fraction(99, 100)
"""The probability that a host is up. Hosts fail independently."""


def practice_table(name: str) -> ValueTable:
    """Return the table of ``seatrial sizing`` with this name, for hosts that are up with probability `UP`."""
    table = EXACT_TABLES[name]
    return ValueTable(table.description, table.columns, lambda _: table.rows(UP))


DAY = Fraction(1, DAYS_PER_YEAR)
"""A host-day, in host-years."""

MIN_PRICE, MAX_PRICE = 10 * DAY, Fraction(20)
"""The range of hourly downtime costs, in host-years, for which three or five nodes are cheapest."""

ASSUMPTIONS = (
    "1 to 9 control-plane nodes, each up independently with probability 99/100; the cost of an outage is "
    "proportional to the time without a quorum"
)


def _unexpected_optimum(best: Iterable[int], prices: Iterable[Fraction]) -> str | None:
    """Describe the first price at which the cheapest size is not in `best`, if there is one."""
    for price in prices:
        size = cheapest(price, UP)
        if size not in best:
            template = "if an hour without a quorum costs {}, the best number of control-plane nodes is {}"
            return say(template, format_price(price), size)
    return None


BEST_AT_ANY_PRICE = Count(
    "best-at-any-price",
    "three to five control-plane nodes are cheapest at any outage cost",
    ASSUMPTIONS,
    lambda _: _unexpected_optimum((3, 4, 5), (DAY * Fraction(10) ** power for power in range(-1, 8))),
)


def _three_to_five_between(_: type | None) -> str | None:
    """Check both ends of the range, which suffices because the best size grows with the price."""
    return (
        _unexpected_optimum((3, 4, 5), (MIN_PRICE, MAX_PRICE))
        or _unexpected_optimum((1,), (MIN_PRICE / 2,))
        or _unexpected_optimum((7,), (MAX_PRICE * 2,))
    )


BEST_BETWEEN_PRICES = Count(
    "best-between-prices",
    (
        "three or five nodes are cheapest if an hour without a quorum costs 10 host-days to 20 host-years; "
        "one is cheapest at 5 host-days, and seven at 40 host-years"
    ),
    ASSUMPTIONS,
    _three_to_five_between,
    practice_table("prices"),
)


def _hours_without_quorum(_: type | None) -> str | None:
    """Check that the claim's rounded downtimes are within 5% of the exact values."""
    hours = [downtime(stacked(hosts), UP) for hosts in (1, 3, 5)]
    claimed = [Fraction(88), Fraction("2.6"), Fraction(5, 60)]
    matches = all(abs(exact - rounded) < rounded / 20 for exact, rounded in zip(hours, claimed, strict=True))
    actual = ", ".join(f"{float(exact):.3g}" for exact in hours)
    return None if matches else say("there is no quorum for {} hours", actual)


HOURS_WITHOUT_QUORUM = Count(
    "hours-without-quorum",
    "annual time without a quorum is 88 hours with one node, 2.6 hours with three and 5 minutes with five",
    "exact; each host is up independently with probability 99/100",
    _hours_without_quorum,
    practice_table("groups"),
)

NEVER_EVEN = Count(
    "never-even",
    "an even number is never cheapest",
    ASSUMPTIONS,
    lambda _: _unexpected_optimum(
        range(1, MAX_SIZE + 1, 2),
        (DAY * digit * Fraction(10) ** power for power, digit in product(range(-1, 8), (1, 2, 4, 7))),
    ),
)


def _latency_grows(_: type | None) -> str | None:
    odd = [exponential_wait(members) for members in range(1, MAX_SIZE + 1, 2)]
    return None if odd == sorted(set(odd)) else say("the mean waits are {}", ", ".join(map(str, odd)))


LATENCY_GROWS = Count(
    "latency-grows",
    "the leader's wait for a quorum increases across groups of 1, 3, 5, 7 and 9",
    "exact means; response times are independent and exponentially distributed",
    _latency_grows,
)
