"""Tell a setting from an attribute that only has its name, by the type of the value."""

from collections.abc import Collection, Mapping
from os import PathLike
from types import UnionType

from hypothesis import settings as Settings  # noqa: N812  # it is a class
from hypothesis.database import ExampleDatabase
from hypothesis.strategies import SearchStrategy

from seatrial.core.parameter import Parameter, TextParameter
from seatrial.core.scenario import Scenario
from seatrial.registry.catalogue import scenario_of

_TYPES: dict[str, type | UnionType] = {
    "parameters": Mapping | SearchStrategy,
    "mutant": type | str | None,
    "traces": str | PathLike,
    "recovery_steps": int | None,
    "strict": bool,
    **dict.fromkeys(("max_examples", "stateful_step_count", "derandomize", "deadlock", "seed"), int),
    "database": ExampleDatabase | None,
    "phases": Collection,
    "settings": Settings | None,
    "specification": type | None,
    "log_level": int | str,
    **dict.fromkeys(("seconds", "recovery_seconds", "max_fault_seconds", "stall_seconds"), int | float),
    **dict.fromkeys(("operations_per_second", "max_drift", "max_skew", "max_job_seconds"), int | float),
}


def fits_setting(name: str, value: object) -> bool:
    """Return whether a value has a type that a setting of `Fuzz`, `FuzzAsyncio` or Hypothesis accepts."""
    if isinstance(value, property):  # its type is unknown until it is evaluated
        return True
    match name:
        case "scenario":
            return isinstance(value, str) or isinstance(scenario_of(value), Scenario)
        case "never" | "reaches" | "categories" | "faults" | "may_hang" | "shared_globals" | "raft_unchecked":
            return _are_names(value)
        case "hosts":
            return isinstance(value, int) or _are_names(value)
        case "weights" | "rests" | "bursts":
            return isinstance(value, Mapping) and all(isinstance(n, int | float) for n in value.values())
    return isinstance(value, _TYPES.get(name, object))


def fits_parameter(parameter: Parameter, value: object) -> bool:
    """Return whether a value has a type that a parameter of a scenario accepts."""
    if value is None:
        return parameter.none_means is not None
    if isinstance(parameter, TextParameter):
        return isinstance(value, Collection | PathLike)
    if isinstance(value, str):
        return parameter.metavar != "N" or value.isdecimal()
    return isinstance(value, int | SearchStrategy | property)


def _are_names(value: object) -> bool:
    """Return whether a value is a collection of strings."""
    return isinstance(value, Collection) and all(isinstance(item, str) for item in value)
