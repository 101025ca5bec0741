"""Symmetry reduction: identify states that differ only by a permutation of interchangeable ids.

A system declares groups of such ids. A renaming recurses through an immutable value, and replaces every
string whose type and value match a group member.
"""

from collections import Counter
from collections.abc import Callable, Hashable, Mapping, Sequence
from enum import Enum
from functools import cache
from itertools import permutations, product
from math import factorial, prod
from typing import Any

from seatrial.core.encoding import fields_of, map_fields
from seatrial.core.errors import WrongUsage
from seatrial.core.guard import Failure
from seatrial.core.process import Event, Local, Outcome, ProcessId
from seatrial.core.system import Branching, System

MAX_RENAMINGS = 5040
"""The maximum number of renamings: 7!, for seven servers."""

SLOW_RENAMINGS = 120
"""Above 5! renamings, the reduction saves memory but not time, since every value is hashed under each."""


class Renaming:
    """A permutation of interchangeable ids. ``renaming.of(value)`` applies it throughout a nested value.

    `names` maps the type and the text of each id to its replacement.
    """

    def __init__(self, names: Mapping[tuple[type, str], str]) -> None:
        self._names = names
        self.of: Callable[[Any], Any] = cache(self._apply) if names else lambda value: value

    def process(self, process: str) -> str:
        """Return the new name of a process."""
        return self._names.get((type(process), process), process)

    def _apply(self, value: Any) -> Any:
        if isinstance(value, str):
            return self._names.get((type(value), value), value)
        if not isinstance(value, Enum) and fields_of(type(value)) is not None:
            return map_fields(value, self._apply)
        if isinstance(value, tuple):
            make = getattr(value, "_make", tuple)  # a named tuple keeps its class
            return make(self._apply(item) for item in value)
        if isinstance(value, frozenset):
            return frozenset(self._apply(item) for item in value)
        return value


def renamings(system: System, *, symmetric: bool) -> tuple[Renaming, ...]:
    """Return the system's renamings, identity first, or only the identity if not `symmetric`."""
    if not symmetric:
        return (Renaming({}),)
    if not any(len(group) > 1 for group in system.symmetries):
        raise WrongUsage(
            "--symmetry does not apply: this system has no interchangeable ids or values. Omit it"
        )
    if group_size(system) > MAX_RENAMINGS:
        raise WrongUsage(
            f"--symmetry supports at most {MAX_RENAMINGS:,} renamings, "
            f"but this system has {group_size(system):,}. "
            "Omit it, or use fewer interchangeable ids"
        )
    choices = map(permutations, system.symmetries)
    return tuple(_renaming(system.symmetries, chosen) for chosen in product(*choices))


def group_size(system: System) -> int:
    """Return the size of the system's symmetry group."""
    return prod(factorial(len(group)) for group in system.symmetries)


def _renaming(groups: Sequence[Sequence[str]], chosen: Sequence[Sequence[str]]) -> Renaming:
    return Renaming(
        {
            (type(old), old): new
            for group, others in zip(groups, chosen, strict=True)
            for old, new in zip(group, others, strict=True)
        }
    )


def check_symmetric(
    system: System, others: Sequence[Renaming], process: ProcessId, local: Local, event: Event
) -> Outcome | None:
    """Return a process's outcome for an event, or None if it is disabled, after checking its symmetry.

    For each renaming in `others`, the renamed process, state and event must give the renamed outcome. Raises
    WrongUsage if they do not.
    """
    # A reaction is None, or an outcome and the names of the bounds that it exceeds.
    original = system.reaction(process, local, event)
    if original and isinstance(original[0].local, Failure):
        return original[0]  # the error text contains names, and reaching it ends the search anyway
    for renaming in others:
        renamed = ProcessId(renaming.process(process))
        permuted = system.reaction(renamed, renaming.of(local), renaming.of(event))
        if (original and _unordered(original[0], renaming.of)) != (permuted and _unordered(permuted[0])):
            if renamed == process:
                raise WrongUsage(
                    f"invalid --symmetry: {process} distinguishes interchangeable ids at "
                    f"{_name_of(event)}. Omit --symmetry"
                )
            raise WrongUsage(
                f"invalid --symmetry: {process} and {renamed} react to {_name_of(event)} in different "
                "ways, so they are not interchangeable. Omit --symmetry"
            )
        if original and permuted and bool(original[1]) != bool(permuted[1]):
            raise WrongUsage(
                f"invalid --symmetry: the limit on {(original[1] or permuted[1])[0]} does not apply alike to "
                f"{process} and {renamed}; give them the same limit, or omit --symmetry"
            )
    return original and original[0]


def _name_of(event: Event) -> str:
    """Name an event by its class or, in a Python model, by the method that it calls."""
    inner = event
    while hasattr(inner, "event"):
        inner = inner.event
    call = getattr(getattr(inner, "message", None), "payload", inner)
    return str(getattr(call, "method", type(event).__name__))


def _unordered(outcome: Outcome, rename: Callable[[Any], Any] = lambda value: value) -> Hashable:
    """Return a renamed outcome without the order of its messages and branches, which depends on the names."""
    branches = outcome.branches if isinstance(outcome, Branching) else ()
    choices = frozenset(rename(action.branch and action.branch.choices) for action in branches)
    sends = frozenset(Counter(map(rename, outcome.sends)).items())
    return rename(outcome.local), sends, rename(outcome.passes), choices
