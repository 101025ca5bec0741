"""Scenarios, parameters and properties with the arguments and the meaning they had in release f8a2c34."""

from collections.abc import Callable, Mapping
from types import ModuleType
from typing import Any

from attrs import evolve

from seatrial import core
from seatrial.core import property as current
from seatrial.core.liveness import LivenessProperty
from seatrial.core.parameter import NameSet


class _StandIn(type):
    """Metaclass of an adapter: every instance of the adapted class counts as an instance of the adapter."""

    def __instancecheck__(cls, instance: object) -> bool:
        if cls.__module__ == __name__:
            return isinstance(instance, cls.__bases__)
        return super().__instancecheck__(instance)


class Scenario(core.Scenario, metaclass=_StandIn):
    """A scenario that takes `promises`, and for which an unreached witness is reported but is no failure."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        if "promises" in kwargs:
            kwargs["liveness"] = kwargs.pop("promises")
        super().__init__(*map(_frozen, args), **{key: _frozen(value) for key, value in kwargs.items()})

    def at(self, values: Mapping[str, Any]) -> core.Scenario:
        kinds = [kind.name for kind in self.build(values, None).kinds]
        scenario = super().at(values)
        return evolve(scenario, never=(*kinds, *(statement.name for statement in self.all_properties)))


def _frozen(value: Any) -> Any:
    return tuple(value) if isinstance(value, list) else value


class Parameter(core.Parameter, metaclass=_StandIn):
    """An integer parameter; with `names`, its seventh argument, a set of names."""

    def __new__(cls, *args: Any, names: Callable[..., tuple[str, ...]] | None = None, **kwargs: Any) -> Any:
        if len(args) == 7:
            args, names = args[:-1], args[-1]
        return (
            core.Parameter(*args, **kwargs) if names is None else NameSet(*args, **kwargs | {"names": names})
        )


class Property(current.Property, metaclass=_StandIn):
    """A property for which `Shape.PAIR` also pairs each process with itself."""

    def __new__(cls, *args: Any, **kwargs: Any) -> Any:
        created = current.Property(*args, **kwargs)
        return evolve(created, include_self=created.shape is core.Shape.PAIR)


def always(shape: core.Shape, of: type, *, cites: str, sees: current.Projection = None) -> current.Decorator:
    """Declare an invariant; `Shape.PAIR` also pairs each process with itself."""
    return core.always(shape, of, cites=cites, projection=sees, include_self=shape is core.Shape.PAIR)


def sometimes(
    shape: core.Shape, of: type, *, cites: str = "", sees: current.Projection = None
) -> current.Decorator:
    """Declare a witness; `Shape.PAIR` also pairs each process with itself."""
    return core.sometimes(shape, of, cites=cites, projection=sees, include_self=shape is core.Shape.PAIR)


def promises_in(*modules: ModuleType) -> tuple[LivenessProperty, ...]:
    """Return the liveness properties that the modules define, in order."""
    return current.instances_in(modules, LivenessProperty)
