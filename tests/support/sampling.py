"""Collect the runs that the state machine behind `Fuzz` generates for a system."""

from collections.abc import Sequence

import hypothesis
from hypothesis import HealthCheck, Phase
from hypothesis.stateful import run_state_machine_as_test

from seatrial.checker.fuzzing.state_machine import Machine, Run, Target, combined_weights
from seatrial.checker.fuzzing.table import Table
from seatrial.core.property import Property
from seatrial.core.system import System


def sample(system: System, properties: Sequence[Property], *, runs: int, steps: int, seed: int) -> list[Run]:
    """Generate at least `runs` runs of up to `steps` rule applications each, and return all of them.

    The same seed generates the same runs.

    Raises:
        Violated: If a run violates a property.
    """
    sampled: list[Run] = []
    target = Target(Table(system, properties), combined_weights(system, rests={}, bursts={}, weights={}))

    class Sampling(Machine):
        select = staticmethod(lambda _: target)
        on_run_end = staticmethod(sampled.append)

    run_state_machine_as_test(
        hypothesis.seed(seed)(Sampling),
        settings=hypothesis.settings(
            max_examples=runs,
            stateful_step_count=steps,
            deadline=None,
            derandomize=False,
            database=None,
            phases=[Phase.generate],
            suppress_health_check=[HealthCheck.too_slow],
        ),
    )
    return sampled
