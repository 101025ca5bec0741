"""`Strategy`, the searches and random runs that a scenario offers to the plan of a check."""

# ruff: noqa: ARG002  # default implementations of hooks ignore their arguments

from collections.abc import Mapping, Sequence
from enum import Enum, auto
from functools import singledispatch
from typing import Any

from attrs import Factory, frozen

from seatrial.core.mutant_settings import MutantSettings
from seatrial.core.scenario import ExtraSearch, Scenario


class Generator(Enum):
    """A way to draw random runs."""

    WALKS = auto()
    """Random failures within the bounds of the check, followed by the scenario's recovery if it has one."""
    WIDE_WALKS = auto()
    """Random failures with wide values for the bounds that the user has not set."""
    FAULTY_WALKS = auto()
    """Wide walks that also have the faults which are off by default."""
    SCRIPTS = auto()
    """The scenario's own scripts of failures, which ignore the bounds, and recoveries from them."""
    INCIDENTS = auto()
    """Sequences of failures and repairs that use up each fault budget."""


@frozen
class Source:
    """A source of random runs.

    Attributes:
        generator: How the runs are drawn.
        parameters: The values that the runs have in place of the defaults.
        weight: A factor for the generator's usual number of steps.
        needs_control: Whether the runs may break an assumption of the scenario. They then test only a mutant,
            and only for the failures that the correct rules do not have.
    """

    generator: Generator
    parameters: Mapping[str, int] = Factory(dict)
    weight: float = 1
    needs_control: bool = False


@frozen
class Strategy:
    """The ways to look for a bug in `scenario` besides one search of its states. By default there is none."""

    scenario: Scenario

    def reduced_searches(self, values: Mapping[str, Any]) -> tuple[ExtraSearch, ...]:
        """Return the searches with a `reduction` that suit these parameter values."""
        return ()

    def smaller_groups(self, values: Mapping[str, Any]) -> Sequence[Mapping[str, int]]:
        """Return parameter changes for smaller clusters, smallest first, if this one may be too large."""
        return ()

    def sources(self, given: Mapping[str, object]) -> Sequence[Source]:
        """Return the sources of random runs. They leave the parameters that the user has `given` alone."""
        return ()

    def sources_with(self, generator: Generator, given: Mapping[str, object]) -> list[Source]:
        """Return the `sources` that have one generator."""
        return [source for source in self.sources(given) if source.generator is generator]

    def offers(self, generator: Generator) -> bool:
        """Return whether one of the `sources` has this generator."""
        return bool(self.sources_with(generator, {}))

    def scenarios_for(self, mutant: type | str) -> Sequence[Scenario]:
        """Return the scenarios in which a check of this one tries a mutant, in order."""
        return (self.scenario,)

    def has_slow_searches(self, mutant: type | str) -> bool:
        """Return whether a user's mutant makes the searches so slow that random runs should go first."""
        return False

    def mutant_settings(self) -> Mapping[str, MutantSettings]:
        """Return, by name, how random runs find some mutants. Those of other scenarios are listed too."""
        return {}

    def liveness_scenario(self) -> str | None:
        """Return the name of the scenario that checks the liveness of the same protocol, if there is one."""
        return None


@singledispatch
def strategy_of(scenario: Scenario) -> Strategy:
    """Return the `Strategy` of a scenario. A subclass of `Scenario` registers its own with this function."""
    return Strategy(scenario)
