"""Keep a check from becoming vacuous when its scenario gains a property that its ``never`` could not name."""

from collections.abc import Container, Sequence

from seatrial.core.property import Property

LATER_PROPERTIES = frozenset({"only-voters-campaign", "pre-candidate-keeps-its-term"})
"""The properties that were added to a released scenario, and that its initial state does not evaluate."""


def implied_exemptions(properties: Sequence[Property], exempt: Container[str]) -> set[str]:
    """Name the later properties that take the same arguments as older ones, all of which are exempt.

    They go unevaluated for a reason that the user has accepted, for example that no server takes a step.
    """
    older = [prop for prop in properties if prop.name not in LATER_PROPERTIES and not prop.is_witness]
    implied = set()
    for later in properties:
        if later.name in LATER_PROPERTIES:
            peers = [prop for prop in older if prop.shape is later.shape and issubclass(prop.of, later.of)]
            if peers and all(prop.name in exempt for prop in peers):
                implied.add(later.name)
    return implied
