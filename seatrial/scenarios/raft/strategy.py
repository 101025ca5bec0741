"""The searches and random runs that a check of a Raft scenario adds to its main search."""

from collections.abc import Mapping, Sequence
from typing import Any

from seatrial.core.scenario import ExtraSearch, Scenario
from seatrial.core.strategy import Source, Strategy
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.variants.sees_server import SeesServer
from seatrial.registry.catalogue import find_protocol, find_scenario
from seatrial.scenarios.raft._mutant_features import suitable_scenarios
from seatrial.scenarios.raft._sampling import sources

GENERAL_NAMES = frozenset({"raft", "raft-faults", "raft-partition"})
"""The scenarios from whose names a user expects that any mutant is tested thoroughly."""


class RaftStrategy(Strategy):
    """Searches term by term, other numbers of servers, and the scenarios with a mutant's features."""

    def reduced_searches(self, values: Mapping[str, Any]) -> tuple[ExtraSearch, ...]:
        from seatrial.scenarios.raft.term_search.plan import term_searches  # noqa: PLC0415  # only checks need it

        return term_searches(self.scenario, values)

    def smaller_groups(self, values: Mapping[str, Any]) -> Sequence[Mapping[str, int]]:
        servers = values.get("servers", 0)
        return [{"servers": size} for size in range(3, servers)] if servers >= 5 else ()

    def sources(self, given: Mapping[str, object]) -> Sequence[Source]:
        return sources(self.scenario, given)

    def scenarios_for(self, mutant: type | str) -> Sequence[Scenario]:
        scenario = self.scenario
        # The user may have derived a scenario from a listed one, and kept its name.
        if scenario.name not in GENERAL_NAMES or find_scenario(scenario.name) != scenario:
            return (scenario,)
        return suitable_scenarios(scenario, mutant) or (scenario,)

    def has_slow_searches(self, mutant: type | str) -> bool:
        """A mutant that sees its server rules out the term-by-term search, and its memory adds states."""
        return issubclass(mutant if isinstance(mutant, type) else find_protocol(mutant), SeesServer)

    def liveness_scenario(self) -> str | None:
        return "raft-progress" if self.scenario.protocol is Raft and not self.scenario.liveness else None
