"""`Strategy`, the searches and random runs that a scenario offers to the plan of a check."""

# ruff: noqa: ARG002  # default implementations of hooks ignore their arguments

from collections.abc import Mapping, Sequence
from functools import singledispatch
from typing import Any

from attrs import frozen

from seatrial.core._exposure import Exposure
from seatrial.core.scenario import FurtherSearch, Scenario


@frozen
class Strategy:
    """The ways to look for a bug in `scenario` besides one search of its states. By default there is none."""

    scenario: Scenario

    def reduced_searches(self, values: Mapping[str, Any]) -> tuple[FurtherSearch, ...]:
        """Return the searches with a `reduction` that suit these parameter values."""
        return ()

    def smaller_groups(self, values: Mapping[str, Any]) -> Sequence[Mapping[str, int]]:
        """Return parameter changes for smaller clusters, smallest first, if this one may be too large."""
        return ()

    def sampled_groups(self, given: Mapping[str, object]) -> Sequence[Mapping[str, int]]:
        """Return the parameters of each cluster size for random runs, except those the user has `given`."""
        return ()

    def scenarios_for(self, mutant: type | str) -> Sequence[Scenario]:
        """Return the scenarios in which a check of this one tries a mutant, in order."""
        return (self.scenario,)

    def exposures(self) -> Mapping[str, Exposure]:
        """Return, by name, how random runs find some mutants. Those of other scenarios are listed too."""
        return {}

    def liveness_scenario(self) -> str | None:
        """Return the name of the scenario that checks the liveness of the same protocol, if there is one."""
        return None


@singledispatch
def strategy_of(scenario: Scenario) -> Strategy:
    """Return the `Strategy` of a scenario. A subclass of `Scenario` registers its own with this function."""
    return Strategy(scenario)
