"""Find out which bounds a Python model's parameter sets, by building the model with a larger value."""

from collections.abc import Mapping

from seatrial.checker.case import Case, case_of
from seatrial.core._argument import Argument
from seatrial.core.errors import ModelError
from seatrial.core.faults import Environment
from seatrial.core.parameter import Parameter
from seatrial.core.system import System


def raised_bounds(case: Case, parameter: Parameter) -> set[str]:
    """Return the bounds that grow with a parameter. A size, which changes the processes, has none."""
    value = case.parameters.get(parameter.name)
    if not isinstance(parameter, Argument) or value is None or not parameter.can_grow(value, case.parameters):
        return set()
    wider = same_size_system(case, {**case.parameters, parameter.name: value + 1})
    if wider is None:
        return set()
    before = _limits(case.system)
    return {name for name, limit in _limits(wider).items() if limit > before.get(name, 0)}


def same_size_system(case: Case, values: Mapping[str, object]) -> System | None:
    """Build a model with other values. Return None if it refuses them, or if they change its size."""
    try:
        system = case_of(case.scenario, case.name, values).system
    except (Exception, ModelError):  # noqa: BLE001  # the user's code gets values that nobody has asked for
        return None
    return system if _size(system) == _size(case.system) else None


def _size(system: System) -> int:
    """Count the processes, without the environment, which the first fault adds."""
    return sum(not isinstance(local, Environment) for local in system.initial_locals)


def _limits(system: System) -> dict[str, int]:
    """Return the limit of each bound. A fault whose budget is 0 may have no bound."""
    limits = {bound.name: bound.limit for bound in system.bounds}
    return limits | {"in-flight": system.network.capacity or 0, "copies": system.network.copies or 0}
