"""Random runs with the faults that a scenario turns off by default, to keep its exhaustive search small.

A user's property may rely on the number of servers and on the bounds that they have set, which the stories of
`_sampling` ignore. These runs keep both, so they can check it. They also serve scenarios without stories.
"""

from collections.abc import Collection

from attrs import evolve

from seatrial.checker._finding import Sample, Samples
from seatrial.checker.case import Case
from seatrial.checker.fuzzing._runs import failure_of, shrunk, walk_case
from seatrial.checker.fuzzing.plan import Plan
from seatrial.checker.fuzzing.widening import fault_values, wide_values
from seatrial.checker.search.verdict import Limits
from seatrial.support.shrinking import keeping_failure

RUNS = 600
MIN_RUNS = 200
"""The runs of a user's property or mutant: by default, and in a short `Fuzz` test."""

BUILT_IN_RUNS = 20
"""The runs of seatrial's own rules and properties in a `Fuzz` test."""


def sample_faults(
    case: Case, given: Collection[str], runs: int, limits: Limits, disabled: Collection[str] = ()
) -> Samples:
    """Make seeded runs with wide bounds and with every fault, except for the parameters that are `given`.

    No run takes an action of a `disabled` kind. The result is empty if no fault can be turned on.
    """
    faults = fault_values(case, given)
    if not faults:
        return Samples()
    faulty = case.rebuilt(faults)
    faulty = faulty.rebuilt(wide_values(faulty, given)).without_secondary()
    plan = Plan(runs=runs, weights=dict.fromkeys(disabled, 0), seconds=limits.seconds)
    with faulty.checking_determinism(), keeping_failure():
        simulation = walk_case(faulty, plan, memory=limits.memory)
        if simulation.violation:
            simulation = evolve(simulation, violation=shrunk(faulty, simulation.violation))
    finding = failure_of(faulty, simulation)
    return Samples(
        finding=finding and evolve(finding, is_decisive=True),
        stop=simulation.stop,
        has_added=True,
        faulty=Sample(faults, simulation.runs, simulation.steps),
    )
