"""The interface of a scenario's own exhaustive search, which over-approximates its runs in fewer states."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from random import Random
from typing import Any

from attrs import Factory, define, field, frozen

from seatrial.core.property import Property
from seatrial.core.system import Action, System
from seatrial.support.text import say

RandomSource = Random
"""The checker seeds it. A scenario creates none of its own."""


@frozen
class PossibleViolation:
    """A state of a reduced search in which properties may be violated, or witnesses reached.

    Attributes:
        names: Empty for a state that is merely new, to which a fuzzer may steer.
        attempt: Returns a run of the plain system that tries to show them. It may fail to.
    """

    names: frozenset[str]
    attempt: Callable[[Random], Sequence[Action]]


@define
class Exploration:
    """The model of a reduced search, and the counts that the search keeps up to date.

    Attributes:
        protocol: The class with the rules, which may be a mutant.
        monitored: Its subclass that records calls for the report.
        undecided_reason: Why the search cannot show that the properties hold. It may still find violations.
        unlimited: The parameters whose values turned out not to limit the search.
    """

    values: Mapping[str, Any]
    system: System
    properties: Sequence[Property]
    protocol: type
    monitored: type
    states: int = 0
    transitions: int = 0
    depth: int = 0
    frontier: int = 0
    bounds_reached: set[str] = Factory(set)
    undecided_reason: str | None = None
    unlimited: Sequence[str] = ()

    def mark_undecided(self, reason: str) -> None:
        """Record a reason why the search cannot show that the properties hold. Only the first is kept."""
        self.undecided_reason = self.undecided_reason or reason


@frozen
class Reduction:
    """A scenario's own exhaustive search, in which one state stands for many states of the plain system.

    Attributes:
        engine: Its name in reports.
        description: What it covers, as a phrase.
        explore: Searches, and yields a possible violation or None after each small unit of work. Unless it
            ends undecided, every violation of the plain system was among those.
        is_main: Whether it takes the place of the first search.
        is_restricted: Whether it has a bound that is no parameter, which the description names.
        bounds: For reports, the bounds that replace a parameter or add to them. None is no limit.
        name: A noun phrase for it, as the subject of a sentence.
    """

    engine: str
    description: str
    explore: Callable[[Exploration], Iterator[PossibleViolation | None]]
    is_main: bool = False
    is_restricted: bool = False
    bounds: Mapping[str, int | None] = field(factory=dict, hash=False)
    name: str = field(default=say("a reduced search"), kw_only=True)
