"""Replay the traces that release 0.1 recorded for Python models.

Its ordered links numbered their messages, and it had other `snapshots` of the arguments of a message.
"""

from collections.abc import Mapping, Sequence
from types import ModuleType
from typing import Any

from attrs import evolve

from seatrial._compat.migrations import mentions_instance
from seatrial._compat.snapshots import UNSUPPORTED, LegacyFreezer
from seatrial.core.encoding import Json
from seatrial.core.system import Action, System
from seatrial.objects.actions import compile_system
from seatrial.objects.events import With
from seatrial.objects.message import Call
from seatrial.objects.snapshot import Thawer


def patch_scenario(module: ModuleType) -> None:
    """Add the methods below to the scenarios of Python models."""
    compiled, objects_of = vars(module)["_Compiled"], vars(module)["_objects_of"]

    def as_released(_scenario: Any, system: System, action: Action) -> Action:
        return _with_released_snapshots(action, objects_of(system).references)

    compiled.for_trace, compiled.with_released_states = for_trace, with_released_states
    compiled.as_released, compiled.is_stable_text = as_released, is_stable_text
    module.Scenario.statements = property(
        lambda scenario: scenario.definitions, lambda scenario, value: setattr(scenario, "definitions", value)
    )


def for_trace(scenario: Any, actions: Sequence[Json]) -> Any:
    for action in actions:
        match action:
            case {"message": {"payload": {"number": int()}}}:
                return with_released_states(scenario)
    return scenario


def with_released_states(scenario: Any) -> Any:
    def build(given: Mapping[str, Any], mutant: type | None) -> System:
        system = scenario.source.system(given, mutant, scenario.scope)
        system.use_sequence_numbers()
        return compile_system(system)

    return evolve(scenario, build=build) if scenario.is_ordered else scenario


def is_stable_text(_scenario: Any, text: str) -> bool:
    return not mentions_instance(text)


def _with_released_snapshots(action: Action, references: Mapping[Any, Any]) -> Action:
    def convert(event: Any) -> Any:
        if isinstance(event, With):
            return evolve(event, event=convert(event.event))
        if not isinstance(event, Call):
            return event
        thaw, freeze = Thawer(references.__getitem__).thaw, LegacyFreezer().freeze
        try:
            arguments = tuple((name, freeze(thaw(value))) for name, value in event.arguments)
        except UNSUPPORTED:
            return event
        return evolve(event, arguments=arguments)

    if action.message is not None:
        return evolve(action, message=evolve(action.message, payload=convert(action.message.payload)))
    return evolve(action, parts=tuple((process, convert(event)) for process, event in action.parts))
