"""The fields that a property has read, and their description in violation messages."""

from collections import defaultdict
from collections.abc import Callable, Hashable, Mapping, Sequence
from typing import Any

from seatrial.core.encoding import format_value
from seatrial.objects.process import WHOLE_OBJECT
from seatrial.objects.state.scope import per_check
from seatrial.objects.system import Read, value_of

UNSEEN = "<unseen>"
"""In place of an attribute: any field may have been read. Messages do not show it."""


class FieldFootprint:
    """The fields that a property has read in any state; see `seatrial.core.property.Footprint`."""

    def __init__(self) -> None:
        self.size = 0
        self._reads: set[Read] = set()
        self._fields = defaultdict[Any, list[str]](list)

    def add(self, reads: Sequence[Read]) -> None:
        """Add some results of `fields_read`."""
        for read in reads:
            if read not in self._reads:
                self._reads.add(read)
                self._fields[read[0]].append(read[1])
                self.size += 1

    def __call__(self, local: Any, /) -> Hashable:
        if getattr(local, "has_aliases_", True):  # or it is not the state of a process
            return (local,)
        return tuple([getattr(local, field) for field in self._fields[local.place_]]), None


def fields_read(states: Any, reads: Sequence[Read]) -> Sequence[Read]:
    """Return the state fields that were read, each once, in order. Methods and fixed peers are not state."""
    found: dict[Read, None] = {}
    for process, name in dict.fromkeys(reads):
        fields = states[process].names_
        if name in fields:
            found[process, name] = None
        elif name in {"is_stopped", "is_stopped_"}:
            found[process, "is_stopped_"] = None
        elif name in WHOLE_OBJECT or name == UNSEEN:
            found |= {(process, field): None for field in fields}
    return list(found)


_format_value: Callable[[Any], str] = per_check(format_value)
"""A liveness property describes every state that misses its goal, and many have the same values."""


def describe_state(states: Mapping[Any, Any], reads: Sequence[Read]) -> str:
    """Describe the fields that were read: ``lock.free is yes``."""
    return ", ".join(
        f"{process}.{name} is {_format_value(value_of(states[process], name))}"
        for process, name in fields_read(states, reads)
    )


def describe_step(before: Any, after: Any, reads: Sequence[Read]) -> str:
    """Describe how the fields that were read changed. Of a whole process, describe only the changes."""
    parts = []
    for process, name in fields_read({after.place_: after}, reads):
        old, new = (format_value(value_of(state, name)) for state in (before, after))
        if old != new:
            parts.append(f"{process}.{name} was {old} and is {new}")
        elif (process, name) in reads:
            parts.append(f"{process}.{name} stays {new}")
    return ", ".join(parts)
