"""`Fuzz` as in release f8a2c34, where only a violation failed the test."""

from collections.abc import Mapping
from functools import wraps

from seatrial._compat.first_release.running import optional_names
from seatrial.checker.case import make_case, resolve_scenario
from seatrial.testing import fuzz


class Fuzz(fuzz.Fuzz):
    """A test class that fuzzes a scenario, and passes even if a witness is out of reach."""

    @wraps(fuzz.Fuzz.test_keeps_its_properties)
    def test_keeps_its_properties(self) -> None:  # type: ignore[override]  # wraps keeps its marks
        __tracebackhide__ = True
        if self.scenario is not None and isinstance(self.parameters, Mapping):
            type(self).never = optional_names(
                make_case(resolve_scenario(self.scenario), self.parameters, self.mutant)
            )
        super().test_keeps_its_properties()
