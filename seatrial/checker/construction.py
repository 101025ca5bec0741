"""Build a placeholder case, so that a report exists even if a limit interrupts building the model."""

from collections.abc import Mapping
from typing import Any

from seatrial.checker.case import Case
from seatrial.core.parameter import Parameter
from seatrial.core.process import ProcessId
from seatrial.core.scenario import Scenario
from seatrial.core.system import System
from seatrial.support.text import say


def unbuilt_case(scenario: Scenario | str, given: Mapping[str, Any], mutant: type | str | None) -> Case:
    """Return a case that holds only the requested names and values. It must never be searched."""
    name = scenario if isinstance(scenario, str) else scenario.name
    system = System((ProcessId(name),), (None,), lambda *_: None, ())
    parameters = tuple(Parameter(key, key, None) for key in given)
    placeholder = Scenario(name, name, parameters, lambda *_: system, ())
    return Case(
        placeholder, name, given, mutant.__qualname__ if isinstance(mutant, type) else mutant, (), system
    )


def while_building(error: BaseException) -> str:
    """Describe the limit that interrupted building the model."""
    return say("{}, while building the model", str(error))
