"""`SearchRun`, the description of one exhaustive search of a check."""

from collections.abc import Mapping
from functools import partial

from attrs import evolve, field, frozen

from seatrial.checker.check import CaseSearch
from seatrial.checker.search.verdict import Limits
from seatrial.core.reduction import Reduction


@frozen
class SearchRun:
    """One search to run.

    Attributes:
        given: Its parameters.
        limits: Its limits.
        reduction: The scenario's own way to search, instead of the engine.
        is_first: Whether it gets the user's ``--never``, checkpoint and ``--cluster``, as the first does.
        omits_added: Whether the user's properties are left out.
        omits_mutant: Whether the correct model is searched in place of the mutant.
    """

    given: Mapping[str, object]
    limits: Limits
    reduction: Reduction | None = field(default=None, eq=lambda item: item and item.description)
    is_first: bool = False
    omits_added: bool = False
    omits_mutant: bool = False

    def at_most(self, states: int) -> "SearchRun":
        """Return the same search with a limit on states, unless it has a lower one."""
        return evolve(self, limits=evolve(self.limits, states=min(self.limits.states or states, states)))


def search_with(reduction: Reduction) -> CaseSearch:
    """Return the search that uses a reduction in place of the engine."""
    from seatrial.checker._phases.reduced import search_reduced  # noqa: PLC0415  # it loads the simulation, too

    return partial(search_reduced, reduction)
