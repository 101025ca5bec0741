"""Translate the ``limits`` of a system into bounds for the engines."""

from collections.abc import Sequence
from decimal import Decimal
from math import ceil, floor, inf
from numbers import Real
from sys import maxsize
from typing import Any

from seatrial.core.errors import ModelError, WrongUsage, suggest_name
from seatrial.core.network import Network
from seatrial.core.process import Bound
from seatrial.objects.state.values import Dict, Unset
from seatrial.objects.steps.links import longest_queue
from seatrial.objects.system import State, System

NETWORK_MINIMUMS = {"messages": 0, "in-flight": 0, "link": 0, "copies": 1}


def network_of(system: System) -> Network:
    """Return the network of a system, with its limits on messages."""
    limits = system.limits
    for name, minimum in NETWORK_MINIMUMS.items():
        limit: object = limits.get(name)
        if limit is not None and not (isinstance(limit, int | float) and limit >= minimum and limit % 1 == 0):
            raise WrongUsage(f"the limit on {name} is {limit!r}; use an integer of at least {minimum}")
    capacity = limits.get("messages", limits.get("in-flight"))
    return Network(bag=not system.merge_messages, capacity=capacity, copies=limits.get("copies"))


def field_bounds(system: System) -> tuple[Bound, ...]:
    """Return a search bound for each of the system's `limits` on a field or on the length of a queue.

    Raises WrongUsage for an invalid limit.
    """
    limits = system.limits.items()
    bounds = [_bound(system, name, limit) for name, limit in limits if name not in NETWORK_MINIMUMS]
    if system.limits.get("link") is not None:
        if not system.ordered:
            raise WrongUsage('the limit on link needs ordered=True; otherwise limit "messages" or "copies"')
        if system.records_messages:
            bounds.append(
                Bound("link", system.limits["link"], State, lambda state: longest_queue(state.links_))
            )
    return tuple(bounds)


def _target(system: System, name: str) -> tuple[list[str], list[str]]:
    """Parse the name of a limit, such as ``"servers.log"``, into the processes and the attribute path.

    Raises WrongUsage if it names no process or no field.
    """
    owner, *path = str(name).split(".")
    processes = system.groups.get(owner) or [
        process
        for process, cls in system.classes.items()
        if owner in {process, *(base.__name__ for base in cls.__mro__)}
    ]
    if not processes and owner not in system.groups:
        hint = suggest_name(owner, (*system.groups, "messages", "link", "copies"))
        raise WrongUsage(f"the limit on {name} names no process, list or class ({hint})")
    if not path:
        raise WrongUsage(f'the limit on {name} names no field; write "{name}.<field>"')
    field = path[0]
    limited = [process for process in processes if field in system.start[process].names_]
    if processes and not limited:
        hint = suggest_name(field, system.start[processes[0]].names_)
        raise WrongUsage(f"the limit on {name}: {owner} has no {field} ({hint})")
    return limited, path


def _bound(system: System, name: str, limit: Any) -> Bound:
    processes, path = _target(system, name)
    if not (isinstance(limit, int | float) and limit >= 0):
        raise WrongUsage(f"the limit on {name} is {limit!r}; use an int or a float of at least 0")

    def measure(state: State) -> int:
        if state.place_ not in processes:
            return 0
        if len(path) == 1:  # the common cases need no thawing
            snapshot = getattr(state, path[0])
            if type(snapshot) is int:
                return snapshot
            if type(snapshot) in {tuple, frozenset, Dict}:
                return len(snapshot)
        size = _size(name, _follow(name, system.thaw([state])[state.place_], path))
        if size in (inf, -inf):
            return maxsize if size > 0 else 0
        # The engines count in integers, so round in the direction that preserves the comparison.
        return int(floor(size) if ceil(size) > limit >= size else ceil(size))

    return Bound(name, limit, State, measure)  # type: ignore[arg-type]  # a float is only compared and shown


def _follow(name: str, value: Any, path: Sequence[str]) -> Any:
    """Return the attribute of `value` at a dotted path, or 0 if one on the way is None or not set.

    Raises WrongUsage, which mentions the limit `name`, if an attribute does not exist.
    """
    for attribute in path:
        try:
            value = getattr(value, attribute)
        except AttributeError:
            hint = suggest_name(attribute, [known for known in dir(value) if not known.startswith("_")])
            raise WrongUsage(
                f"the limit on {name}: {type(value).__name__} has no {attribute} ({hint})"
            ) from None
        except ModelError:
            raise WrongUsage(f"the limit on {name} reads another process; name that one directly") from None
        if value is None or value is Unset.UNSET:
            return 0
    return value


def _size(name: str, value: Any) -> Any:
    if isinstance(value, Real | Decimal):
        if value != value:  # noqa: PLR0124  # NaN of any numeric type
            raise WrongUsage(f"the limit on {name} cannot measure NaN; use None for a missing number")
        return value
    try:
        return len(value)
    except TypeError:
        raise WrongUsage(
            f"the limit on {name} cannot measure a value of type {type(value).__name__}; "
            f'limit a number or a collection, such as "{name}.<attribute>"'
        ) from None
