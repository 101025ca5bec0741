"""Combine the records of some features, which are given by their names."""

from collections.abc import Collection, Iterator
from functools import cache
from types import new_class

from attrs import frozen

from seatrial.core.property import Property
from seatrial.model.raft.rules import Raft
from seatrial.scenarios.raft.features.catalogue import FEATURES, MEMBERSHIP
from seatrial.scenarios.raft.features.record import Feature, applying

Features = frozenset[str]

NAMES = tuple(feature.name for feature in FEATURES)

CHANGES = frozenset(feature.name for feature in FEATURES if feature.base is MEMBERSHIP)
"""Either of these lets the configuration change."""


def records_of(features: Collection[str]) -> list[Feature]:
    """Return the records of some features in the catalogue's order, each after its `Feature.base`."""
    chosen = (feature for feature in FEATURES if feature.name in features)
    return [*dict.fromkeys(record for feature in chosen for record in (feature.base, feature) if record)]


def _names_with_bases(features: Collection[str]) -> set[str]:
    return {record.name for record in records_of(features)}


@cache
def rules_for(features: Features) -> type[Raft]:
    """Return the protocol class that has some features."""
    names = _names_with_bases(features)
    records = sorted(records_of(features), key=lambda record: -record.precedence)
    bases = [variant for record in records for variant in applying(record.rules, names)]
    if len(bases) == 1:
        return bases[0]
    members = {"__module__": Raft.__module__, "__doc__": "Raft with several features."}
    return frozen(
        new_class("Combined", (*bases, Raft), exec_body=lambda namespace: namespace.update(members))
    )


def own_properties(features: Features) -> Iterator[Property]:
    """Yield the safety properties and witnesses that some features add to those of basic Raft."""
    names = _names_with_bases(features)
    return iter(
        {prop: None for record in records_of(features) for prop in applying(record.properties, names)}
    )


def features_in(protocol: type) -> Features:
    """Return the features whose classes of rules a protocol derives from, and those that these need."""
    found, excluded = set[str](), set[str]()
    for feature in FEATURES:
        for variant, condition in feature.rules.items():
            if issubclass(protocol, variant):
                found |= {feature.name, *condition.needs}
                # The class for a feature without another may still derive from the other's class.
                others = (cls for other in records_of([condition.unless]) for cls in other.rules)
                excluded |= {condition.unless} if issubclass(variant, tuple(others)) else set()
    return frozenset(found.intersection(NAMES) - excluded)
