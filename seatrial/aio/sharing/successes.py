"""Find the operations that succeed less often when each host has its own variables.

An operation that waits for a shared variable then times out. A timeout does not fail a run, so the numbers of
successes must be compared.
"""

from collections import Counter

from seatrial.aio.checking.outcome import Result
from seatrial.aio.plan import Plan
from seatrial.aio.sharing.duplicator import Duplicator
from seatrial.aio.sharing.experiments import DuplicatorControl, SharingHosts, SteadyClient
from seatrial.aio.sharing.retries import Experiment, in_each_scope

LEAST_LOST_CALLS = 5
LEAST_LOST_SHARE = 0.1
"""An operation that still succeeds must lose at least this share of its successes, and `LEAST_LOST_CALLS`.

Separate caches change the timing, so smaller losses prove nothing.
"""

PlanWithSuccesses = tuple[Plan, Counter[str]]
"""A plan, and how often each operation has succeeded in its original run."""


def successes_of(result: Result) -> Counter[str]:
    """Return how often each operation has succeeded."""
    counts = result.counts.items()
    return Counter({name: count for (name, outcome), count in counts if outcome == "succeeded" and count})


def lost_successes(plans: list[PlanWithSuccesses], run: Experiment) -> tuple[set[str], set[str]]:
    """Repeat the plans with separate variables, and return the operations that lose successes.

    Args:
        plans: The plans, each with the successes of its original run.
        run: Runs a plan with the `Duplicator` class in its `kind` argument.

    Returns:
        The operations that never succeed unless the hosts share variables, and the operations that succeed
            less often. The second set includes the first.
    """
    original = sum((successes for _, successes in plans), Counter[str]())
    never: set[str] = set()
    rarer: set[str] = set()
    for scoped in in_each_scope(run):
        separate, has_failed = _count(plans, scoped, SteadyClient)
        lost = _rarer(separate, original)
        if not (lost or has_failed):
            break
        control, is_spoiled = _count(plans, scoped, DuplicatorControl)
        lost &= _rarer(separate, control)
        rarer |= lost
        if missing := lost - separate.keys():  # separating the client may be the cause
            with_sharing_hosts, _ = _count(plans, scoped, SharingHosts)
            never |= missing.intersection(with_sharing_hosts)
        if not (is_spoiled or _rarer(control, original)):
            break
    return never, rarer


def _count(
    plans: list[PlanWithSuccesses], run: Experiment, kind: type[Duplicator]
) -> tuple[Counter[str], bool]:
    """Return the successes of all plans, and whether a run has failed."""
    total = Counter[str]()
    has_failed = False
    for plan, original in plans:
        if original:
            result = run(plan, kind=kind)
            if result.failure and issubclass(kind, SteadyClient):
                result = run(plan, kind=Duplicator)
            total += original if result.failure else successes_of(result)  # `Comparison` judges failures
            has_failed |= result.failure is not None
    return total, has_failed


def _rarer(separate: Counter[str], shared: Counter[str]) -> set[str]:
    """Return the operations that succeed in `shared`, but never or significantly less often in `separate`."""
    return {
        name
        for name, lost in (shared - separate).items()
        if not separate[name] or lost >= max(LEAST_LOST_CALLS, LEAST_LOST_SHARE * shared[name])
    }
