"""Per-model registries and caches, isolated from other models and from earlier checks."""

from collections.abc import Callable
from contextvars import ContextVar
from functools import lru_cache
from typing import Any, TypeVar, cast

from attrs import Factory, define

from seatrial.objects.state.values import Constant, Object

F = TypeVar("F", bound=Callable[..., Any])


@define(eq=False)
class Scope:
    """The per-model data that snapshots need, such as the objects that keep their identity when copied."""

    constants: dict[int, Constant] = Factory(dict)
    """The objects that keep their identity, by id."""
    external_objects: dict[int, object] = Factory(dict)
    """The other objects outside the state that the model mentions, by id. Snapshots hold copies of them."""
    names: dict[tuple[str, str], object] = Factory(dict)
    """The object that is registered under each (module, name) of a constant."""
    ambiguous_enums: set[type] = Factory(set)
    """Enums that share their ``__name__`` with another."""
    reassigned: dict[type, set[str]] = Factory(dict)
    """For each shared class, the fields that the model may reassign."""
    properties: list[object] = Factory(list)
    """The scenario's property functions and ``after=`` conditions."""
    observes_order: bool = False
    """Whether the model could observe the order in which the attributes of an object were created."""
    sent_orders: dict[Object, tuple[str, ...]] = Factory(dict)
    """If `observes_order`, the attribute order with which each object was first sent or chosen."""

    def derive(self) -> "Scope":
        """Return a new scope for another build of the same model, which starts with the same constants."""
        return Scope(dict(self.constants), dict(self.external_objects), properties=list(self.properties))


SCOPE = ContextVar("scope", default=Scope())  # noqa: B039  # for processes created outside a scenario
"""The scope of the system that was last built, or whose state was last loaded."""

_caches: list[Any] = []


def per_check(function: F) -> F:
    """Decorate a function with a cache that is cleared when a check starts, as classes may be patched."""
    _caches.append(lru_cache(10_000)(function))
    return cast("F", _caches[-1])


def clear_caches() -> None:
    """Forget the results of all `per_check` functions."""
    for cached in _caches:
        cached.cache_clear()
