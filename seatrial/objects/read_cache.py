"""Memoize a property by the fields it reads, and describe those fields in violation messages.

Which field a property reads next depends only on the values it has read so far. Its results therefore form a
decision tree: each node is a field, each branch a value, and each leaf a result.
"""

from collections.abc import Callable, Mapping, Sequence
from typing import Any

from seatrial.core.encoding import format_value
from seatrial.objects.scope import per_check
from seatrial.objects.snapshot import Freezer

Read = tuple[str, str]
"""A read of an attribute: the name of the process and the name of the attribute."""

_WHOLE_OBJECT = {"__dict__", "__getattribute__", "__getstate__", "__reduce__", "__reduce_ex__"}
"""Attributes that give access to every field."""


class _Node:
    """A field. For each value, `children` has the next node, or a result in a 1-tuple."""

    __slots__ = ("children", "field", "process")

    def __init__(self, read: Read) -> None:
        self.process, self.field = read
        self.children: dict[Any, Any] = {}


class Memo:
    """The results of a function of local states, which are passed by process name."""

    def __init__(self) -> None:
        self._root: dict[Any, Any] = {}

    def find(self, states: Mapping[Any, Any]) -> tuple[Any] | None:
        """Return the result for these states in a 1-tuple, or None if it is not known."""
        node = self._root.get(None)
        while type(node) is _Node:
            node = node.children.get(_key(states[node.process], node.field))
        return node

    def add(self, states: Mapping[Any, Any], reads: Sequence[Read], result: object) -> None:
        """Store a result that `find` did not know, with the reads that it depends on."""
        # Set iteration may reorder reads, so follow the existing path and then add the fields that it lacks.
        remaining = dict.fromkeys(_fields_read(states, reads))
        children, key = self._root, None
        while key in children or remaining:
            if key not in children:
                children[key] = _Node(next(iter(remaining)))
            node = children[key]
            remaining.pop((node.process, node.field), None)
            children, key = node.children, _key(states[node.process], node.field)
        children[key] = (result,)


def _key(state: Any, field: str) -> Any:
    """Return a field's frozen value, or the whole state if the value may refer to another field."""
    return state if state.has_aliases_ else getattr(state, field)


def _fields_read(states: Mapping[Any, Any], reads: Sequence[Read]) -> Sequence[Read]:
    """Return the state fields that were read, each once, in order. Methods and fixed peers are not state."""
    found: dict[Read, None] = {}
    for process, name in dict.fromkeys(reads):
        fields = states[process].names_
        if name in fields:
            found[process, name] = None
        elif name == "is_stopped":
            found[process, "is_stopped_"] = None
        elif name in _WHOLE_OBJECT:
            found |= {(process, field): None for field in fields}
    return list(found)


def value_of(state: Any, field: str) -> Any:
    """Return the frozen value of a field for display, with aliases of other fields expanded."""
    if not state.has_aliases_ or field not in state.names_:
        return getattr(state, field)
    return Freezer().freeze(getattr(state.system_.thaw([state])[state.place_], field))


_format_value: Callable[[Any], str] = per_check(format_value)
"""A liveness property describes every state that misses its goal, and many have the same values."""


def describe_state(states: Mapping[Any, Any], reads: Sequence[Read]) -> str:
    """Describe the fields that were read: ``lock.free is yes``."""
    return ", ".join(
        f"{process}.{name} is {_format_value(value_of(states[process], name))}"
        for process, name in _fields_read(states, reads)
    )


def describe_step(before: Any, after: Any, reads: Sequence[Read]) -> str:
    """Describe how the fields that were read changed. Of a whole process, describe only the changes."""
    parts = []
    for process, name in _fields_read({after.place_: after}, reads):
        old, new = (format_value(value_of(state, name)) for state in (before, after))
        if old != new:
            parts.append(f"{process}.{name} was {old} and is {new}")
        elif (process, name) in reads:
            parts.append(f"{process}.{name} stays {new}")
    return ", ".join(parts)
