"""Find out which bounds a Python model's parameter sets, by building the model with a larger value."""

from seatrial.checker.case import Case, case_of
from seatrial.core._argument import Argument
from seatrial.core.errors import WrongUsage
from seatrial.core.faults import Environment
from seatrial.core.parameter import Parameter
from seatrial.core.system import System


def raised_bounds(case: Case, parameter: Parameter) -> set[str]:
    """Return the bounds that grow with a parameter. A size, which changes the processes, has none."""
    value = case.parameters.get(parameter.name)
    if not isinstance(parameter, Argument) or value is None or not parameter.can_grow(value, case.parameters):
        return set()
    try:
        wider = case_of(case.scenario, case.name, {**case.parameters, parameter.name: value + 1}).system
    except WrongUsage:  # the model refuses that value
        return set()
    if _size(wider) != _size(case.system):
        return set()
    before = _limits(case.system)
    return {name for name, limit in _limits(wider).items() if limit > before.get(name, 0)}


def _size(system: System) -> int:
    """Count the processes, without the environment, which the first fault adds."""
    return sum(not isinstance(local, Environment) for local in system.initial_locals)


def _limits(system: System) -> dict[str, int]:
    """Return the limit of each bound. A fault whose budget is 0 may have no bound."""
    limits = {bound.name: bound.limit for bound in system.bounds}
    return limits | {"in-flight": system.network.capacity or 0, "copies": system.network.copies or 0}
