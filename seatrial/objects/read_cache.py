"""Memoize a property by the fields it reads, and describe those fields in violation messages.

Which field a function reads next depends only on the values it has read so far. Its results therefore form a
decision tree: each node is a field, each branch a value, and each leaf a result.
"""

from collections import defaultdict
from collections.abc import Callable, Hashable, Mapping, Sequence
from itertools import filterfalse
from typing import Any

from seatrial.core.encoding import format_value
from seatrial.objects.scope import per_check
from seatrial.objects.snapshot import Freezer

Read = tuple[Any, Any]
"""The key of a local state, such as the name of its process, and an attribute."""

MAX_RESULTS = 1 << 18
"""The number of results at which a memo is emptied, which bounds the memory of long runs."""

UNSEEN = "<unseen>"
"""In place of an attribute: any field may have been read. Messages do not show it."""

WHOLE_OBJECT = {UNSEEN, "__dict__", "__getattribute__", "__getstate__", "__reduce__", "__reduce_ex__"}
"""Attributes that give access to every field."""


class _Node:
    """A field. For each value, `children` has the next node, or a result in a 1-tuple."""

    __slots__ = ("children", "field", "parent", "process", "read")

    def __init__(self, read: Read, parent: "_Node | None") -> None:
        self.parent, self.read, (self.process, self.field) = parent, read, read
        self.children: dict[Any, Any] = {}

    def key(self, states: Any) -> Any:
        """Return the frozen value, or the whole state if the value may refer to another field."""
        state = states[self.process]
        return state if state.has_aliases_ else getattr(state, self.field)


class Memo:
    """The results of a function of local states, which are passed in a mapping or a sequence."""

    def __init__(self) -> None:
        self._root = _Node((None, None), None)
        self._size = 0

    def find(self, states: Any) -> "tuple[Any] | Gap":
        """Return the result for these states in a 1-tuple or, if it is not known, the place for it."""
        node, key = self._root, None
        while type(child := node.children.get(key)) is _Node:
            node, state = child, states[child.process]  # `child.key`, inlined
            key = state if state.has_aliases_ else getattr(state, child.field)
        if child is not None:
            return child  # type: ignore[no-any-return]
        self._size += 1
        if self._size > MAX_RESULTS:
            self._root, self._size = _Node((None, None), None), 0
            return self.find(states)
        return Gap(states, node, key)


class Gap:
    """A missing branch of a `Memo`. `path` has the fields that lead to it."""

    __slots__ = ("_key", "_node", "_states", "path")

    def __init__(self, states: Any, node: _Node, key: Any) -> None:
        self._states, self._node, self._key = states, node, key
        self.path: list[Read] = []
        while node.parent is not None:
            self.path.append(node.read)
            node = node.parent
        self.path.reverse()

    def fill(self, reads: Sequence[Read], result: object) -> list[Read]:
        """Store the result, with the reads that it depends on. Return the fields that the path lacked."""
        # Set iteration may reorder reads, so the path is kept, and the fields that it lacks are added.
        states, node, key, known = self._states, self._node, self._key, {*self.path}
        added = [
            read
            for read in _fields_read(states, [*filterfalse(known.__contains__, reads)])
            if read not in known
        ]
        for read in added:
            node.children[key] = node = _Node(read, node)
            key = node.key(states)
        node.children[key] = (result,)
        return added


class FieldFootprint:
    """The fields that a property has read in any state; see `seatrial.core.property.Footprint`."""

    def __init__(self) -> None:
        self.size = 0
        self._reads: set[Read] = set()
        self._fields = defaultdict[Any, list[str]](list)

    def add(self, reads: Sequence[Read]) -> None:
        """Add the reads that `Gap.fill` returns."""
        for read in reads:
            if read not in self._reads:
                self._reads.add(read)
                self._fields[read[0]].append(read[1])
                self.size += 1

    def __call__(self, local: Any, /) -> Hashable:
        if getattr(local, "has_aliases_", True):  # or it is not the state of a process
            return (local,)
        return tuple([getattr(local, field) for field in self._fields[local.place_]]), None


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
