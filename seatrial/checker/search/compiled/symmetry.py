"""Renaming: which states are the same but for the names of interchangeable processes and values.

A system names groups of ids that can be exchanged throughout. A renaming is applied to any frozen
value by walking it: whatever is of the class of a group and equals a member is exchanged.
"""

from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from enum import Enum
from functools import cache
from itertools import permutations, product
from math import factorial, prod
from typing import Any

from seatrial.core.encoding import fields_of, with_each
from seatrial.core.errors import WrongUsage
from seatrial.core.guard import Failure
from seatrial.core.process import Event, Local, Message, Outcome, ProcessId
from seatrial.core.system import System

MOST = 5040
"""More renamings than this (seven servers) are refused."""

MANY = 120
"""More renamings than those of five servers save memory, but no time: each value is renamed by each.

With 120, a second covers twice as many states of `ongaro` as without symmetry (the canonical ones counted
with all that they stand for); with the 720 of six servers, a quarter.
"""


class Renaming:
    """An exchange of the members of groups; the first of `renamings` changes nothing."""

    def __init__(self, names: Mapping[tuple[type, str], str]) -> None:
        self._names = names
        self.of: Callable[[Any], Any] = cache(self._of) if names else lambda value: value

    def process(self, process: str) -> str:
        """Return what a process is called now."""
        return self._names.get((type(process), process), process)

    def _of(self, value: Any) -> Any:
        if isinstance(value, str):
            return self._names.get((type(value), value), value)
        if not isinstance(value, Enum) and fields_of(type(value)) is not None:
            return with_each(value, self._of)
        if isinstance(value, tuple):
            return tuple(self._of(item) for item in value)
        if isinstance(value, frozenset):
            return frozenset(self._of(item) for item in value)
        return value


def renamings(system: System, *, symmetric: bool) -> tuple[Renaming, ...]:
    """Return the renamings to search under: all of the system's, or only the one that changes nothing."""
    if not symmetric:
        return (Renaming({}),)
    if not any(len(group) > 1 for group in system.symmetries):
        raise WrongUsage(
            "invalid --symmetry: this system has no interchangeable ids or values (expected none)"
        )
    if how_many(system) > MOST:
        raise WrongUsage(
            f"invalid --symmetry: it has {how_many(system):,} renamings here (expected at most {MOST:,})"
        )
    choices = [list(permutations(group)) for group in system.symmetries]
    return tuple(_renaming(system.symmetries, chosen) for chosen in product(*choices))


def how_many(system: System) -> int:
    """Return how many renamings a system has."""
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
    """Return how a process reacts.

    Raises WrongUsage if it reacts otherwise once all is renamed: a rule looks at a name, say.
    """
    here = system.reaction(process, local, event)
    if here and isinstance(here[0].local, Failure):
        return here[0]  # its text has names in it, and reaching it ends the search
    for names in others:
        renamed = ProcessId(names.process(process))
        there = system.reaction(renamed, names.of(local), names.of(event))
        if (here and _bare(names.of(here[0]))) != (there and _bare(there[0])):
            raise WrongUsage(
                f"invalid --symmetry: {process} and {renamed} react to {type(event).__name__} in different "
                "ways, as if their names mattered (expected none for this system)"
            )
        if here and there and bool(here[1]) != bool(there[1]):
            raise WrongUsage(
                f"invalid --symmetry: the limit on {(here[1] or there[1])[0]} does not apply alike to "
                f"{process} and {renamed}; give them the same limit, or omit --symmetry"
            )
    return here and here[0]


def _bare(outcome: Outcome) -> tuple[Local, Counter[Message], Event]:
    """Return an outcome without the order in which messages are sent: it follows the names."""
    return outcome.local, Counter(outcome.sends), outcome.passes
