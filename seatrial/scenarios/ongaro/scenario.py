"""The ``ongaro`` scenario, whose state counts can be compared with TLC's on ``raft.tla``."""

from collections.abc import Mapping
from typing import Any

from seatrial.core.parameter import MAX_SIZE, Parameter
from seatrial.core.property import properties_in
from seatrial.core.scenario import Scenario
from seatrial.core.system import System
from seatrial.model.ongaro.group import OngaroBounds, ongaro_group
from seatrial.properties.ongaro import safety as ongaro_safety
from seatrial.scenarios.ongaro.description import ONGARO_DESCRIPTION

NEEDS_ENTRIES = ("entry-committed", "commit-index-goes-back", "append-entry", "request")

PARAMETERS = (
    Parameter("servers", "servers in the group", 3, minimum=1, maximum=7),
    Parameter("terms", "the highest term (terms start at 1)", 2, minimum=1, wide=6),
    Parameter("entries", "maximum log length", 1, enables=NEEDS_ENTRIES, wide=4),
    Parameter(
        "values",
        "distinct client values; each can be submitted repeatedly",
        1,
        maximum=MAX_SIZE,
        enables=NEEDS_ENTRIES,
        wide=2,
    ),
    Parameter("in-flight", "maximum messages in flight, including copies", 1, minimum=1, wide=20),
    Parameter("copies", "copies of one message in flight", 1, minimum=1),
    Parameter(
        "restarts",
        "1 allows unlimited restarts, 0 forbids them",
        1,
        maximum=1,
        enables=("commit-index-goes-back",),
        is_fault=True,
    ),
)


def build_ongaro(parameters: Mapping[str, Any], protocol: type | None = None) -> System:
    """Build the system from parameter values. Mutants are not supported."""
    assert protocol is None, "the specification has no rules that a mutant could override"
    return ongaro_group(OngaroBounds(**{name.replace("-", "_"): value for name, value in parameters.items()}))


ONGARO = Scenario(
    name="ongaro",
    summary="A Raft group exactly as in Diego Ongaro's TLA+ specification.",
    parameters=PARAMETERS,
    build=build_ongaro,
    properties=properties_in(ongaro_safety),
    description=ONGARO_DESCRIPTION,
    never=("entry-removed", "remove-conflict", "drop-stale"),
)
