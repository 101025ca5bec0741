"""The fields that a property has read, and their description in violation messages."""

from collections import defaultdict
from collections.abc import Callable, Hashable, Mapping, Sequence
from operator import attrgetter
from typing import Any

from seatrial.core.encoding import format_value
from seatrial.objects.process import WHOLE_OBJECT
from seatrial.objects.state.scope import per_check
from seatrial.objects.system import Read, State, value_of

UNSEEN = "<unseen>"
"""Recorded as the attribute name when any field may have been read. Violation messages do not show it."""


LINKS = 1
"""The bit that stands for the messages in flight, in a mask of the fields that a property has read."""


class FieldFootprint:
    """Gives each field a bit, and records in `used` the fields that a property reads.

    It implements `seatrial.core.property.Footprint`.
    """

    def __init__(self) -> None:
        self.used = 0
        self._bits: dict[Read, int] = {}

    def bit(self, read: Read) -> int:
        """Return the bit for a (process, field) pair, and assign one if the pair is new.

        A frozenset of labels in place of the field stands for the test ``process.at in labels``.
        """
        return self._bits.get(read) or self._bits.setdefault(read, 2 << len(self._bits))

    def reads(self, mask: int) -> list[Read]:
        """Return the (process, field) pairs whose bits are set in a mask."""
        return [read for read, bit in self._bits.items() if bit & mask]

    def project(self, local_states: Sequence[Any], mask: int, /) -> list[Hashable]:
        """Return a key for each local state, which is equal for states that agree on the masked fields."""
        common = ("place_", "links_") if mask & LINKS else ("place_",)
        fields = defaultdict[str, list[str]](list)
        tests = defaultdict[str, list[frozenset[str]]](list)
        for key, read in self.reads(mask):
            process = key[1] if type(key) is tuple else key  # on either side of a step
            (tests if type(read) is frozenset else fields)[process].append(read)
        getters = {process: attrgetter(*common, *names) for process, names in fields.items()}
        default = attrgetter(*common)

        def project(local: Any) -> Any:
            if getattr(local, "has_aliases_", True):  # its fields refer to each other, or it is no process
                return (local,) if isinstance(local, State) or mask & LINKS else type(local)
            values = getters.get(local.place_, default)(local)
            for labels in tests.get(local.place_, ()):
                values = values, local.at in labels if type(local.at) is str else (local.at,)
            return values

        return [*map(project, local_states)]


def fields_read(states: Any, reads: Sequence[Read]) -> Sequence[Read]:
    """Filter (process, attribute) reads to those of fields in `states`, in order and without repeats.

    Methods and the constant fields that `System` filled in are left out. A read such as ``__dict__`` stands
    for all fields.
    """
    found: dict[Read, None] = {}
    for process, name in dict.fromkeys(reads):
        fields = states[process].names_
        if name in fields:
            found[process, name] = None
        elif name in {"is_stopped", "is_stopped_"}:
            found[process, "is_stopped_"] = None
        elif name in WHOLE_OBJECT or name == UNSEEN:
            found |= {(process, field): None for field in (*fields, *["is_stopped_"] * (name == UNSEEN))}
    return list(found)


_format_value: Callable[[Any], str] = per_check(format_value)
"""A cached `format_value`. A liveness check describes many states that have the same values."""


def describe_state(states: Mapping[Any, Any], reads: Sequence[Read]) -> str:
    """Describe the fields that were read: ``lock.free is yes``."""
    return ", ".join(
        f"{process}.{name} is {_format_value(value_of(states[process], name))}"
        for process, name in fields_read(states, reads)
    )


def describe_step(before: Any, after: Any, reads: Sequence[Read]) -> str:
    """Describe how a step changed the fields that a property read: ``lock.free was yes and is no``.

    An unchanged field is mentioned only if it was read by name, not through ``vars`` or the like.
    """
    parts = []
    for process, name in fields_read({after.place_: after}, reads):
        old, new = (format_value(value_of(state, name)) for state in (before, after))
        if old != new:
            parts.append(f"{process}.{name} was {old} and is {new}")
        elif (process, name) in reads:
            parts.append(f"{process}.{name} stays {new}")
    return ", ".join(parts)
