"""Describe how a scenario shows the bug of a mutant that it does not search exhaustively."""

from collections.abc import Mapping

from attrs import Factory, frozen

RUNS = 100
"""The random runs that find each such bug, with the default seed. They are the first ones of ``simulate``."""


@frozen
class MutantSettings:
    """The random runs that find a mutant's bug in a scenario, or the reason why there are none to suggest.

    Attributes:
        parameters: The values with which ``seatrial simulate`` finds the bug within `RUNS` runs.
        is_default: Whether a search of states takes those values if the user gives none. That is safe only
            if the bug cannot be found without them, because a trace's id depends on its parameters.
        obstacle: A clause that says why the scenario does not show the bug.
    """

    parameters: Mapping[str, int] = Factory(dict)
    is_default: bool = False
    obstacle: str | None = None
