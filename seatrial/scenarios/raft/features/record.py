"""`Feature`, which declares what one of Raft's features adds to a scenario."""

from collections.abc import Collection, Iterator, Mapping
from typing import TypeVar

from attrs import Factory, frozen

from seatrial.core.parameter import Parameter
from seatrial.core.property import Property
from seatrial.model.raft.layer import Layer
from seatrial.model.raft.rules import Raft

Item = TypeVar("Item")


@frozen
class Condition:
    """The names of the features that must be on for a part of another to apply, and one that must be off."""

    needs: frozenset[str]
    unless: str


def when(*needs: str, unless: str = "") -> Condition:
    """Return the condition that the features `needs` are on, and that `unless` is off."""
    return Condition(frozenset(needs), unless)


ALWAYS = when()


def applying(parts: Mapping[Item, Condition], names: Collection[str]) -> Iterator[Item]:
    """Yield the parts whose conditions hold for the features with these names."""
    return (part for part, due in parts.items() if due.needs.issubset(names) and due.unless not in names)


@frozen
class Search:
    """A search that follows the first one of a check. `bounds` replace the parameters that the scenario has.

    The user can set the parameter `varies` without losing the searches of the other features.
    """

    purpose: str
    bounds: Mapping[str, int]
    varies: str = "terms"


@frozen(eq=False, kw_only=True)
class Feature:
    """One of Raft's features.

    Attributes:
        name: What users type after a plus sign.
        base: A part that it shares with another feature, and that users cannot name.
        rules: Its classes of rules. An earlier one overrides a later one.
        precedence: The rules of a feature with a higher number override those of one with a lower.
        layer: Its handler and actions, if it has more than rules.
        bounds: The fields of `CombinedBounds` that it sets.
        parameters: The parameters that it adds.
        switch: The parameter that must be above 0 for the feature to be used.
        properties: Its safety properties and witnesses.
        searches: The searches that it adds to a check.
        background: The kinds of its actions that servers take by themselves, without a request or a timeout.
        description: A class that formats its state and messages.
        partners: Sets of features that add cases to its rules, and so join the check of a mutant of those.
        needed_by: The rules of other features that have no effect without this one.
    """

    name: str
    base: "Feature | None" = None
    rules: Mapping[type[Raft], Condition] = Factory(dict)
    precedence: int = 0
    layer: Layer | None = None
    bounds: Mapping[str, bool] = Factory(dict)
    parameters: tuple[Parameter, ...] = ()
    switch: str | None = None
    properties: Mapping[Property, Condition] = Factory(dict)
    searches: tuple[Search, ...] = ()
    background: tuple[str, ...] = ()
    description: type | None = None
    partners: tuple[tuple[str, ...], ...] = ()
    needed_by: tuple[str, ...] = ()
