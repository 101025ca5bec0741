"""The article's claims in their original order, with one module per section.

A module defines `Claim` objects at its top level, and they are collected from there: adding one needs no
registration. A claim has its statement and its evidence, but no verdict; `seatrial.article.evaluation`
computes that. The scenarios and properties that it needs belong in `seatrial.article.evidence`.

Users type a claim's id, so it must stay. Read `election` for examples.
"""

from types import ModuleType

from seatrial.article.claim import Claim
from seatrial.article.claims import control_plane, election, high_availability, pods_and_nodes, practice, replication, topologies
from seatrial.core.errors import unknown_name
from seatrial.core.property import instances_in

_MODULES: dict[str, ModuleType] = {
    "Pods and nodes": pods_and_nodes,
    "The control plane": control_plane,
    "High availability": high_availability,
    "The two topologies": topologies,
    "Electing a leader": election,
    "Replicating the log": replication,
    "In practice": practice,
}

SECTIONS: dict[str, tuple[Claim, ...]] = {title: instances_in((module,), Claim) for title, module in _MODULES.items()}
"""Claims by section title."""

CLAIMS: tuple[Claim, ...] = tuple(claim for claims in SECTIONS.values() for claim in claims)


def find_claim(name: str) -> Claim:
    """Return the claim of that name. Raises WrongUsage if there is none."""
    by_id = {claim.id: claim for claim in CLAIMS}
    if name not in by_id:
        raise unknown_name("claim", name, by_id, "seatrial claims")
    return by_id[name]
