"""`History`, which tells how the stored traces of a scenario differ from what it is today."""

# ruff: noqa: ARG002  # default implementations of hooks ignore their arguments

from collections.abc import Mapping, Sequence
from functools import singledispatch
from typing import Any, Generic, TypeVar

from attrs import frozen

from seatrial.core.encoding import Json
from seatrial.core.parameter import OptionalParameter
from seatrial.core.scenario import Scenario
from seatrial.core.system import Action, System

S_co = TypeVar("S_co", bound=Scenario, covariant=True)


@frozen
class History(Generic[S_co]):
    """The reader and writer of the stored form of `scenario`. By default, it has never changed."""

    scenario: S_co

    def earlier_model(self) -> Scenario | None:
        """Return the scenario as it was before a correction, for the traces that only replay there."""
        return None

    def with_append_time_changes(self) -> Scenario | None:
        """Return the scenario with the membership changes of release 0.7, if it has others today."""
        return None

    def with_earlier_endpoints(self) -> Scenario | None:
        """Return the scenario with the API and Service endpoints of release 1.0, if it has others today."""
        return None

    def with_released_states(self) -> Scenario:
        """Return the scenario with the states that release 0.1 gave it, to compare a trace's stored steps."""
        return self.earlier_model() or self.scenario

    def as_released(self, system: System, action: Action) -> Action:
        """Return an action of `system` in the form that older traces record."""
        return action

    def to_stored(self, values: Mapping[str, Any]) -> Mapping[str, Any]:
        """Return parameter values as a trace records them; see `OptionalParameter.stored_default`."""
        stored = dict(values)
        for parameter in self._with_changed_defaults():
            full = self.scenario.with_defaults(values)
            stored[parameter.name] = full[parameter.name]
            if stored[parameter.name] == parameter.omitted_value(full):
                del stored[parameter.name]
        return stored

    def from_stored(self, values: Mapping[str, Any]) -> Mapping[str, Any]:
        """Return the values that recorded ones stand for. An absent parameter may differ from its default."""
        for parameter in self._with_changed_defaults():
            values = {parameter.name: parameter.omitted_value(self.scenario.with_defaults(values)), **values}
        return values

    def _with_changed_defaults(self) -> list[OptionalParameter]:
        optional = (
            parameter for parameter in self.scenario.parameters if isinstance(parameter, OptionalParameter)
        )
        return [parameter for parameter in optional if parameter.stored_default is not None]

    def former_readings(self, stored: Mapping[str, Any]) -> Mapping[str, int]:
        """Return the parameters that a stored trace omits ambiguously, with their possible former values."""
        return {}

    def is_outdated(self, values: Mapping[str, Any]) -> bool:
        """Return whether parameter values select the model of an earlier release."""
        return False

    def stored_payload(self, message: Json) -> Json:
        """Return the payload of a message in a stored trace, or None if nothing in it can be renamed.

        Raises WrongUsage if the destination is known to have no handler for it.
        """
        return message.get("payload") if isinstance(message, dict) else None

    def for_trace(self, actions: Sequence[Json]) -> Scenario:
        """Return the scenario on which to replay these stored actions."""
        return self.scenario

    def reproduce_command(self) -> str | None:
        """Return the command that reproduces a trace, if ``seatrial check`` cannot."""
        return None

    def is_stable_text(self, text: str) -> bool:
        """Return whether a replay must reproduce the values in this text of a stored trace."""
        return True


@singledispatch
def history_of(scenario: Scenario) -> History[Scenario]:
    """Return the `History` of a scenario. A subclass of `Scenario` registers its own with this function."""
    return History(scenario)
