"""`SearchRun`, the description of one exhaustive search of a check."""

from collections.abc import Collection
from functools import partial
from typing import Any

from attrs import evolve, field, frozen

from seatrial.checker.case import CaseSettings
from seatrial.checker.check import CaseSearch
from seatrial.checker.search.engines import Engine
from seatrial.checker.search.verdict import Limits
from seatrial.core.reduction import Reduction


@frozen
class SearchRun:
    """One search to run.

    Attributes:
        settings: The model.
        limits: Its limits.
        engine: The engine and its options.
        never: The items that need not occur.
        is_main: Whether it is the search that the user has asked for, which alone gets their checkpoint.
        reduction: The scenario's own way to search, instead of the engine.
        reached: The witnesses that need no further run of a reduction, because the main search has one.
    """

    settings: CaseSettings
    limits: Limits
    engine: Engine
    never: Collection[str] = ()
    is_main: bool = False
    reduction: Reduction | None = field(default=None, eq=lambda item: item and item.description)
    reached: Collection[str] = ()

    def with_settings(self, **changes: Any) -> "SearchRun":
        """Return the same search of another model."""
        return evolve(self, settings=evolve(self.settings, **changes))

    def at_most(self, states: int | None) -> "SearchRun":
        """Return the same search with a limit on states, unless it has a lower one."""
        lowest = min(filter(None, (self.limits.states, states)), default=None)
        return evolve(self, limits=evolve(self.limits, states=lowest))


def search_with(reduction: Reduction, reached: Collection[str] = ()) -> CaseSearch:
    """Return the search that uses a reduction in place of the engine."""
    from seatrial.checker.plan.reduced import search_reduced  # noqa: PLC0415  # it loads the simulation, too

    return partial(search_reduced, reduction, reached=reached)
