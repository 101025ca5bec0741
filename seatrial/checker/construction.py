"""Describe a model whose construction a limit interrupted, so that it still gets a report."""

from collections.abc import Mapping
from typing import Any

from seatrial.checker.case import Case
from seatrial.core.parameter import Parameter
from seatrial.core.process import ProcessId
from seatrial.core.scenario import Scenario
from seatrial.core.system import System


def unbuilt_case(scenario: Scenario | str, given: Mapping[str, Any], mutant: type | str | None) -> Case:
    """Return a case with only the names and values that were asked for. It must never be searched."""
    name = scenario if isinstance(scenario, str) else scenario.name
    system = System((ProcessId(name),), (None,), lambda *_: None, ())
    parameters = tuple(Parameter(key, key, None) for key in given)
    outline = Scenario(name, name, parameters, lambda *_: system, ())
    return Case(outline, name, given, mutant.__qualname__ if isinstance(mutant, type) else mutant, (), system)


def while_building(error: BaseException) -> str:
    """Name the limit that interrupted the construction of a model."""
    return f"{error}, while building the model"
