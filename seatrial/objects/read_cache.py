"""Memoize a step or a property by the fields it reads, and describe those fields in violation messages.

Which field a function reads next depends only on the values it has read so far. Its results therefore form a
decision tree: each node is a field, each branch a value, and each leaf a result.
"""

from collections.abc import Callable, Mapping, Sequence
from typing import Any, NamedTuple

from seatrial.core.encoding import format_value
from seatrial.objects.scope import per_check
from seatrial.objects.snapshot import Freezer

Read = tuple[Any, str]
"""A read of an attribute: the key of a local state, such as the name of its process, and the attribute."""

MAX_RESULTS = 1 << 18
"""The number of results at which a memo is emptied, which bounds the memory of long runs."""

WHOLE_OBJECT = {"__dict__", "__getattribute__", "__getstate__", "__reduce__", "__reduce_ex__"}
"""Attributes that give access to every field."""


class _Node:
    """A field. For each value, `children` has the next node, or a result in a 1-tuple."""

    __slots__ = ("children", "field", "process")

    def __init__(self, read: Read) -> None:
        self.process, self.field = read
        self.children: dict[Any, Any] = {}


class Memo:
    """The results of a function of local states, which are passed in a mapping or a sequence."""

    def __init__(self) -> None:
        self._root: dict[Any, Any] = {}
        self._size = 0

    def find(self, states: Any) -> tuple[Any] | None:
        """Return the result for these states in a 1-tuple, or None if it is not known."""
        node = self._root.get(None)
        while type(node) is _Node:
            state = states[node.process]
            node = node.children.get(state if state.has_aliases_ else getattr(state, node.field))
        return node

    def find_gap(self, states: Any) -> "Gap":
        """Return the place for a result that `find` did not know."""
        if self._size >= MAX_RESULTS:
            self._root, self._size = {}, 0
        self._size += 1
        children, key, path = self._root, None, []
        while (node := children.get(key)) is not None:
            path.append((node.process, node.field))
            children, key = node.children, _key(states[node.process], node.field)
        return Gap(states, path, children, key)


class Gap(NamedTuple):
    """A missing branch of a `Memo`. `path` has the fields that lead to it."""

    states: Any
    path: list[Read]
    children: dict[Any, Any]
    key: Any

    def fill(self, reads: Sequence[Read], result: object) -> None:
        """Store the result, with the reads that it depends on."""
        # Set iteration may reorder reads, so the path is kept, and the fields that it lacks are added.
        states, path, children, key = self
        for read in _fields_read(states, reads):
            if read not in path:
                node = children[key] = _Node(read)
                children, key = node.children, _key(states[node.process], node.field)
        children[key] = (result,)


def _key(state: Any, field: str) -> Any:
    """Return a field's frozen value, or the whole state if the value may refer to another field."""
    return state if state.has_aliases_ else getattr(state, field)


def _fields_read(states: Any, reads: Sequence[Read]) -> Sequence[Read]:
    """Return the state fields that were read, each once, in order. Methods and fixed peers are not state."""
    found: dict[Read, None] = {}
    for process, name in dict.fromkeys(reads):
        fields = states[process].names_
        if name in fields:
            found[process, name] = None
        elif name in {"is_stopped", "is_stopped_"}:
            found[process, "is_stopped_"] = None
        elif name in WHOLE_OBJECT:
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
