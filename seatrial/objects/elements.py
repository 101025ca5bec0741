"""Load single elements of a list or dict in a field, so that a step depends only on those.

Where `seatrial.objects.operands` shows that nothing else can see the container, the model gets a stand-in.
A *part* is the shape of the container or one of its elements, or else a number or string compared with a
constant.
"""

from collections.abc import Callable, Iterable
from operator import eq, ge, gt, le, lt, ne
from typing import Any

from seatrial.objects.snapshot import PLAIN, Freezer
from seatrial.objects.values import Dict, Unordered, Who

SHAPE = -1
"""In place of a position: the length of a list, or the keys of a dict."""

CONTAINERS = frozenset({tuple, Dict, Unordered})
"""The snapshots of lists and dicts."""

COMPARISONS = {"<": lt, "<=": le, "==": eq, "!=": ne, ">": gt, ">=": ge}

Comparison = tuple[Callable[[Any, Any], bool], int | str]
"""An operator and its right operand."""

Part = tuple[str, int | Comparison]
"""A field, and a position in it or a comparison of it."""


def part_of(snapshot: Any, position: int | Comparison) -> Any:
    """Return the shape of any snapshot, an element of one whose shape is known, or a comparison's result."""
    if isinstance(position, tuple):
        compare, literal = position
        return compare(snapshot, literal) if type(snapshot) is type(literal) else None
    if type(snapshot) is tuple:
        return len(snapshot) if position == SHAPE else snapshot[position]
    if type(snapshot) not in CONTAINERS:
        return None
    return (type(snapshot), snapshot.key_order) if position == SHAPE else snapshot.pairs[position][1]


def with_elements(snapshot: Any, elements: Iterable[tuple[int, Any]]) -> Any:
    """Return the snapshot of a container with new elements at some positions."""
    is_list = type(snapshot) is tuple
    items = [*(snapshot if is_list else snapshot.pairs)]
    for position, element in elements:
        items[position] = element if is_list else (items[position][0], element)
    return tuple(items) if is_list else type(snapshot)(tuple(items))


def changed_elements(before: Any, after: Any) -> list[tuple[int, Any]]:
    """Return the position and new value of each element that differs between containers of one shape."""
    pairs = ((part_of(before, position), part_of(after, position)) for position in range(len(before)))
    return [(position, new) for position, (old, new) in enumerate(pairs) if old is not new]


class Elements:
    """Stands in for a list or dict in one operation. What needs more than some parts loads the whole.

    Args:
        snapshot: The snapshot of the container.
        thaw: Thaws a snapshot.
        on_read: Called with the position of each element that is used.
        load_whole: Loads the field. It must call `merge`.
    """

    __slots__ = ("_load_whole", "_loaded", "_on_read", "_snapshot", "_thaw", "_whole")

    def __init__(
        self,
        snapshot: Any,
        thaw: Callable[[Any], Any],
        on_read: Callable[[int], None],
        load_whole: Callable[[], Any],
    ) -> None:
        self._snapshot, self._thaw, self._on_read, self._load_whole = snapshot, thaw, on_read, load_whole
        self._loaded: dict[int, Any] = {}
        self._whole: Any = None

    def _position(self, key: Any) -> int | None:
        """Return the position of an existing element. If there is none, load the whole container."""
        snapshot = self._snapshot
        if self._whole is not None:
            return None
        if type(snapshot) is tuple:
            if type(key) is int and -len(snapshot) <= key < len(snapshot):
                return key % len(snapshot)
        elif (frozen := _freeze_key(key)) in snapshot.key_order:
            return snapshot.key_order.index(frozen)  # type: ignore[no-any-return]
        self._load_whole()
        return None

    def __len__(self) -> int:
        return len(self._snapshot if self._whole is None else self._whole)

    def __contains__(self, key: Any) -> bool:
        if self._has_simple_keys() and type(key) in PLAIN:
            return key in self._snapshot.key_order
        return key in self._container()

    def options(self) -> Any:
        """Return what `choose` chooses from."""
        return [*self._snapshot.key_order] if self._has_simple_keys() else self._container()

    def _has_simple_keys(self) -> bool:
        """Return whether this is an unloaded dict whose keys are their own snapshots."""
        snapshot = self._snapshot
        return (
            self._whole is None
            and type(snapshot) is not tuple
            and PLAIN.issuperset(map(type, snapshot.key_order))
        )

    def _container(self) -> Any:
        if self._whole is None:
            self._load_whole()
        return self._whole

    def __getitem__(self, key: Any) -> Any:
        position = self._position(key)
        if position is None:
            return self._whole[key]
        if position not in self._loaded:
            self._on_read(position)
            element = part_of(self._snapshot, position)
            self._loaded[position] = element if type(element) in PLAIN else self._thaw(element)
        return self._loaded[position]

    def __setitem__(self, key: Any, value: Any) -> None:
        position = self._position(key)
        if position is None:
            self._whole[key] = value
        else:
            self._on_read(position)
            self._loaded[position] = value

    def merge(self, whole: Any) -> None:
        """Put the loaded elements into a copy of the container, and use that from now on."""
        keys = range(len(whole)) if type(whole) is list else [*dict.keys(whole)]
        for position, element in self._loaded.items():
            whole[keys[position]] = element
        self._whole = whole

    def freeze(self, freezer: Freezer, where: str) -> Any:
        """Return the snapshot of the container: the original one, if no element has changed."""
        changes = []
        for position, value in self._loaded.items():
            element = value if type(value) in PLAIN else freezer.freeze(value, where)
            if element != part_of(self._snapshot, position):
                changes.append((position, element))
        return with_elements(self._snapshot, changes) if changes else self._snapshot


def _freeze_key(key: Any) -> object:
    """Return the snapshot of a plain value or of a process that is compared by name, if it is one."""
    cls = type(key)
    if cls in PLAIN:
        return key
    is_by_name = hasattr(cls, "name_") and getattr(cls.__eq__, "__qualname__", "") == "Participant.__eq__"
    return Who(key.name_) if is_by_name else NotImplemented
