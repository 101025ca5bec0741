"""Find the operations that time out if hosts have their own variables. A timeout does not fail a run."""

from collections import Counter
from collections.abc import Callable

from seatrial.aio.checking.outcome import Result
from seatrial.aio.plan import Plan
from seatrial.aio.sharing.duplicator import Duplicator
from seatrial.aio.sharing.experiments import DuplicatorControl, SharingHosts, SteadyClient

LEAST_LOST_CALLS = 5
LEAST_LOST_SHARE = 0.1
"""Separate caches change the timing, so smaller losses prove nothing."""


def successes_of(result: Result) -> Counter[str]:
    """Return how often each operation has succeeded."""
    counts = result.counts.items()
    return Counter({name: count for (name, outcome), count in counts if outcome == "succeeded" and count})


def lost_successes(
    plans: list[tuple[Plan, Counter[str]]], run: Callable[..., Result]
) -> tuple[set[str], set[str]]:
    """Return the operations that succeed only if hosts share variables, and those that succeed more often."""

    def count(kind: type[Duplicator]) -> Counter[str]:
        total = Counter[str]()
        for plan, original in plans:
            if original:
                result = run(plan, kind=kind)
                if result.failure and issubclass(kind, SteadyClient):
                    result = run(plan, kind=Duplicator)
                total += original if result.failure else successes_of(result)  # `Comparison` judges failures
        return total

    separate = count(SteadyClient)
    rarer = _rarer(separate, sum((original for _, original in plans), Counter[str]()))
    if rarer:
        rarer &= _rarer(separate, count(DuplicatorControl))
    never = rarer - separate.keys()
    if never:  # separating the client may be the cause
        never.intersection_update(count(SharingHosts))
    return never, rarer


def _rarer(separate: Counter[str], shared: Counter[str]) -> set[str]:
    return {
        name
        for name, lost in (shared - separate).items()
        if not separate[name] or lost >= max(LEAST_LOST_CALLS, LEAST_LOST_SHARE * shared[name])
    }
