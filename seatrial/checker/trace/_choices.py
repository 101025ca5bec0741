"""`Choices`, the record of which settings the user gave."""

from collections.abc import Collection, Mapping
from typing import Any

from attrs import evolve, frozen

from seatrial.checker.trace.file import Trace
from seatrial.core.scenario import Scenario


@frozen
class Choices:
    """Which settings the user gave, among those that a case or a trace omits because they have their default.

    Release 0.7 changed the meaning of two such omissions, so an older file does not say which meaning it has.

    Attributes:
        fixed: The capacities that the user has set to their defaults. Searches may raise any other.
        ambiguous: The parameters that an older file leaves open, each with its other possible value.
    """

    fixed: tuple[str, ...] = ()
    ambiguous: tuple[tuple[str, int], ...] = ()

    @classmethod
    def read(cls, trace: Trace, scenario: Scenario, given: Collection[str] = ()) -> "Choices":
        """Return the choices of a trace. A parameter that the user has now `given` is not ambiguous."""
        known = {*trace.fixed, *trace.defaults, *given}
        readings = scenario.former_readings(trace.parameters).items()
        return cls(trace.fixed, tuple(item for item in readings if item[0] not in known))

    def written_to(self, trace: Trace, scenario: Scenario) -> Trace:
        """Return a trace that records these choices."""
        others = {*self.fixed, *dict(self.ambiguous)}
        defaults = tuple(name for name in scenario.former_readings(trace.parameters) if name not in others)
        return evolve(trace, fixed=self.fixed, defaults=defaults)

    def added_to(self, values: Mapping[str, Any], scenario: Scenario) -> Mapping[str, Any]:
        """Return parameter values together with those that are `fixed`."""
        if not self.fixed:
            return values
        defaults = scenario.with_defaults(values)
        return {**values, **{name: value for name, value in defaults.items() if name in self.fixed}}
