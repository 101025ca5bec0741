"""Load the items of a value as a run uses them, and record what the run has read and changed.

The model gets a `Proxy` in place of each list, dict and instance. The container behind it holds placeholders
until `Node.load` has recorded a read, so a run can depend only on what was recorded. A static analysis
(`Proof`) makes sure that the code cannot tell a proxy from its value.
"""

from operator import is_
from typing import Any

from seatrial.objects.copying.containers import allocate, proxy_of
from seatrial.objects.copying.interning import Edit, Handle, InternedValue, Interner, copy_of

Path = tuple[Handle, ...]
"""The keys, indexes and attribute names that lead from a field to a value."""

Read = tuple[int, Path | None]
"""The index of a field, and the path to the value or container shape that was read, or None for all of it."""

Reads = dict[Read, None]

_ABSENT = object()


class Node:
    """One container of the state during one run, whose items are loaded and recorded as they are read.

    Attributes:
        value: The object that the model gets: a proxy or, for a tuple, a tuple of the loaded items.
        items: The real list or dict, or the ``__dict__`` of the real instance.
        unread: For each key whose item is still a placeholder, that key and its handle.
    """

    __slots__ = (
        "_interned",
        "_interner",
        "_keys",
        "_loaded",
        "_read",
        "_reads",
        "_real",
        "items",
        "unread",
        "value",
    )

    def __init__(
        self, interner: Interner, interned: InternedValue, reads: Reads, read: tuple[int, Path]
    ) -> None:
        self._interner = interner
        self._interned = interned
        self._reads = reads
        self._read = read
        reads[read] = None
        shape = interned.shape
        cls = shape.cls
        self.unread: dict[Any, tuple[Any, Handle]] = shape.subscripts()
        self._keys = [*self.unread]
        self._loaded: dict[Handle, Any] = {}
        """By the handle of each key that was read, the `Node` of a nested container or the item's handle."""
        self._real, self.items = allocate(cls, self._keys)
        self.value = tuple(self.open()) if cls is tuple else proxy_of(cls, self)

    def load(self, subscript: Any) -> None:
        """Replace the placeholder of an unread item with its value, and record the read."""
        subscript, key = self.unread.pop(subscript)
        handle = self._interned.items[key]
        index, path = self._read
        read = index, (*path, key)
        if type(handle) is InternedValue and self._interner.is_container(handle):
            child = self._loaded[key] = Node(self._interner, handle, self._reads, read)
            self.items[subscript] = child.value
        else:
            self._reads[read] = None
            self._loaded[key] = handle
            self.items[subscript] = copy_of(handle)

    def get(self, subscript: Any) -> Any:
        if subscript in self.unread:
            self.load(subscript)
        return self.items[subscript]

    def set(self, subscript: Any, value: Any) -> None:
        self.items[subscript] = value
        self.unread.pop(subscript, None)

    def delete(self, key: Any) -> None:
        del self.items[key]
        self.unread.pop(key, None)

    def append(self, value: Any) -> None:
        self.items.append(value)

    def open(self) -> Any:
        """Load all items, and return the real container."""
        for subscript in [*self.unread]:
            self.load(subscript)
        return self._real

    @property
    def is_fully_read(self) -> bool:
        """Whether the run has read every item, including those of nested containers."""
        children = (child for child in self._loaded.values() if type(child) is Node)
        return len(self._loaded) == len(self._keys) and all(child.is_fully_read for child in children)

    def change_to(self, value: Any) -> list[Handle | Edit]:
        """Return how `value`, which is in this container's place after a run, differs from the original.

        The result is a list with an `Edit` or the handle of a replacement, or an empty list if nothing
        changed. Raises NotInternableError if the value cannot be interned.
        """
        if value is not self.value:
            return self._interner.handles([value])
        self._interner.reserve(id(self._real))
        if self._real is not self.items:
            self._interner.reserve(id(self.items))
        shape = self._interned.shape
        is_list = type(self.items) is list
        subscripts = range(len(self.items)) if is_list else [*dict.keys(self.items)]
        keys = shape.keys
        if len(subscripts) != len(keys) or not (is_list or all(map(is_, subscripts, self._keys))):
            keys = self._interner.keys_of(subscripts)
            shape = self._interner.with_keys(shape, keys)
        changes = {}
        for subscript, key in zip(subscripts, keys, strict=True):
            if subscript not in self.unread:
                for change in self._change_of(key, self.items[subscript]):
                    changes[key] = change
        if not changes and shape is self._interned.shape:
            return []
        return [Edit(shape, changes)]

    def _change_of(self, key: Handle, value: Any) -> list[Handle | Edit]:
        before = self._loaded.get(key, _ABSENT)
        if type(before) is Node:
            return before.change_to(value)
        after = self._interner.handles([value])
        return [] if after == [before] else after
