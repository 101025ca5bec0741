"""Raft's membership up to release 0.3, on which its traces open. Never correct it."""

from collections.abc import Mapping
from typing import Any

from attrs import evolve


def with_removed_leaders(scenario: Any) -> Any:
    """Return a scenario in which a leader keeps leading after it has committed its own removal."""

    def build(values: Mapping[str, Any], protocol: type | None = None) -> Any:
        base = protocol or scenario.protocol
        members = {"__slots__": (), "must_step_down": lambda *_: False}
        return scenario.build(values, type(base.__name__, (base,), members))

    newer = {"only-voters-campaign", "removed-leader-steps-down"}
    properties = tuple(prop for prop in scenario.properties if prop.name not in newer)
    return evolve(scenario, build=build, properties=properties)
