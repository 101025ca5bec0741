"""Fault budgets: a number for the whole system, no limit, or a number for each of some processes."""

from collections.abc import Iterator, Mapping, Sequence
from math import inf
from typing import Any

from attrs import evolve, frozen

from seatrial.core import faults
from seatrial.core.errors import WrongUsage, suggest_name
from seatrial.core.faults import Environment, Spend
from seatrial.core.process import Bound, Event, Outcome

PROCESS_FAULTS = ("crashes", "stops")
"""The faults that can have a budget per process, list or class."""


@frozen(cache_hash=True)
class Surroundings(Environment):
    """The local state of the pseudo-process that counts faults, with counters for stops and partitions."""

    stops: int = 0
    partitions: int = 0


@frozen(cache_hash=True)
class SurroundingsWithGroups(Surroundings):
    """The fault counters of a system that limits crashes or stops per process, list or class.

    `spent` is sorted, and has the name of such a limit once for each fault that was counted against it.
    """

    spent: tuple[str, ...] = ()


@frozen(cache_hash=True)
class SpendGroups(Spend):
    """The event that counts a crash or a stop against the limits of some processes, lists or classes."""

    names: tuple[str, ...]


@frozen
class _Group:
    name: str
    limit: float
    processes: Sequence[str]


def check_budget(fault: str, budget: object) -> None:
    """Raise WrongUsage unless a fault argument of `System` is valid."""
    values = [budget]
    if isinstance(budget, Mapping) and fault in PROCESS_FAULTS:
        values = [*budget.values()]
    if not all((isinstance(value, int) and value >= 0) or value == inf for value in values):
        grouped = ', or a number for some processes, such as {"servers": 1}' * (fault in PROCESS_FAULTS)
        raise WrongUsage(
            f"{fault} is {budget!r}; pass the number allowed in a run, such as {fault}=1 or math.inf{grouped}"
        )


class Budgets:
    """The limits on how often each fault may occur in a run, and the counting of faults against them.

    Args:
        given: The limit on each fault, as passed to `System`.
        owners: The processes that each name of a process, list or class stands for.

    Attributes:
        totals: How often each fault can occur, at most.
    """

    def __init__(self, given: Mapping[str, Any], owners: Mapping[str, Sequence[str]]) -> None:
        self._groups: dict[str, list[_Group]] = {}
        self.totals: dict[str, float] = dict(given)
        for fault, budget in given.items():
            if not isinstance(budget, Mapping):
                continue
            for owner in budget:
                if isinstance(owner, type):
                    raise WrongUsage(f"a key of {fault} is a class; write its name, {owner.__name__!r}")
                if owner not in owners:
                    hint = suggest_name(str(owner), owners)
                    raise WrongUsage(
                        f"{owner!r} in {fault} names no process that can fail, nor a list or class ({hint})"
                    )
            groups = [_Group(f"{fault} of {owner}", limit, owners[owner]) for owner, limit in budget.items()]
            self._groups[fault] = groups
            self.totals[fault] = sum(
                group.limit for group in groups if any(self.allows(fault, name) for name in group.processes)
            )
        self._uncounted = {fault: 0 for fault, total in self.totals.items() if total == inf}

    def allows(self, fault: str, process: str) -> bool:
        """Return whether a fault can happen to a process."""
        if fault not in self._groups:
            return bool(self.totals[fault])
        return min((group.limit for group in self._groups_of(fault, process)), default=0) > 0

    def spend(self, fault: str, process: str = "") -> Spend:
        """Return the event that adds one to the counters of a fault, including those for `process`."""
        if fault not in self._groups:
            return Spend(fault)
        groups = self._groups_of(fault, process)
        return SpendGroups(fault, tuple(group.name for group in groups if group.limit < inf))

    def signature(self, process: str) -> tuple[str, ...]:
        """Return a value that is equal for processes that have the same budgets."""
        return tuple(group.name for fault in self._groups for group in self._groups_of(fault, process))

    def initial(self) -> Surroundings:
        """Return the initial state of the pseudo-process that counts faults."""
        return SurroundingsWithGroups() if self._groups else Surroundings()

    def react(self, environment: Any, event: Event) -> Outcome | None:
        """Return the outcome of an event at the pseudo-process that counts faults, or None if it is disabled.

        Faults without a limit are not counted, so that the number of states stays finite.
        """
        if isinstance(event, SpendGroups):
            return Outcome(evolve(environment, spent=tuple(sorted(environment.spent + event.names))))
        outcome = faults.react(environment, event)
        if outcome is None or not self._uncounted:
            return outcome
        return Outcome(evolve(outcome.local, **self._uncounted))

    def bounds(self) -> Iterator[Bound]:
        """Yield the search bounds that prune the states in which a fault has occurred too often."""
        for fault, total in self.totals.items():
            if fault in self._groups:
                yield from (_bound(group) for group in self._groups[fault] if 0 < group.limit < inf)
            elif 0 < total < inf:
                yield faults.budget(fault, int(total))

    def _groups_of(self, fault: str, process: str) -> list[_Group]:
        return [group for group in self._groups[fault] if process in group.processes]


def _bound(group: _Group) -> Bound:
    return Bound(
        group.name, int(group.limit), SurroundingsWithGroups, lambda state: state.spent.count(group.name)
    )
