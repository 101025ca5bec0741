"""`Choices`, which tells a parameter that the user set to its default from one that was left unset."""

from collections.abc import Collection, Mapping
from typing import Any

from attrs import evolve, frozen

from seatrial.checker.trace.file import Trace
from seatrial.core.scenario import Scenario
from seatrial.stored.history import history_of


@frozen
class Choices:
    """Records what it means that a case or a trace omits a parameter.

    Parameters with their default value are omitted, whether or not the user set them. The difference matters
    for ``capacity``, which a search may raise only if it is unset. In a trace from before release 0.7, an
    omitted ``capacity`` or ``health-check`` has two possible meanings, and the trace does not say which.

    Attributes:
        fixed: The capacity parameters that the user explicitly set to their defaults.
        ambiguous: The name of each parameter whose omission from an older trace has two meanings, with the
            value that it had before release 0.7.
    """

    fixed: tuple[str, ...] = ()
    ambiguous: tuple[tuple[str, int], ...] = ()

    @classmethod
    def read(cls, trace: Trace, scenario: Scenario, given: Collection[str] = ()) -> "Choices":
        """Return the `Choices` that a trace stores. A parameter that is now `given` is not ambiguous."""
        known = {*trace.fixed, *trace.defaults, *given}
        readings = history_of(scenario).former_readings(trace.parameters).items()
        return cls(trace.fixed, tuple(item for item in readings if item[0] not in known))

    def written_to(self, trace: Trace, scenario: Scenario) -> Trace:
        """Return a copy of a trace whose fields `fixed` and `defaults` store this object for `read`."""
        others = {*self.fixed, *dict(self.ambiguous)}
        defaults = tuple(
            name for name in history_of(scenario).former_readings(trace.parameters) if name not in others
        )
        return evolve(trace, fixed=self.fixed, defaults=defaults)

    def added_to(self, values: Mapping[str, Any], scenario: Scenario) -> Mapping[str, Any]:
        """Return `values` plus the default of each omitted parameter that the user had set explicitly."""
        if not self.fixed:
            return values
        defaults = scenario.with_defaults(values)
        return {**values, **{name: value for name, value in defaults.items() if name in self.fixed}}
