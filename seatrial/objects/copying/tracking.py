"""Load a value leaf by leaf, as a run uses it, and record what the run has read and changed.

The model gets a `Proxy` in place of each list, dict and instance. The container behind it holds nothing but
`_UNREAD` until `Node.load` has recorded a read, so a run can depend only on what was recorded. `Proof` makes
sure that the code cannot tell a proxy from its value.
"""

from collections.abc import Iterator
from operator import index as as_index
from operator import is_
from typing import Any

from seatrial.objects.copying.cells import Cell, Cells, Edit, Part, copy_of
from seatrial.objects.runtime.proxy import Proxy, proxy_class, target_of, unwrapped
from seatrial.objects.runtime.sets import UnorderedDict

Path = tuple[Part, ...]
"""The keys, indexes and attribute names that lead from a field to a value."""

Read = tuple[int, Path | None]
"""The index of a field, and a path to a leaf or to the `Outline` of a container. None means all the field."""

Reads = dict[Read, None]

_UNREAD = object()
_ABSENT = object()


class Node:
    """A container of the state, during one run.

    Attributes:
        value: What the model gets: a proxy or, for a tuple, a tuple of the loaded items.
        items: The real list or dict, or the dictionary of the real instance.
        unread: For each subscript whose item is still `_UNREAD`, that subscript and its part.
    """

    __slots__ = (
        "_cell",
        "_cells",
        "_keys",
        "_loaded",
        "_read",
        "_reads",
        "_real",
        "items",
        "unread",
        "value",
    )

    def __init__(self, cells: Cells, cell: Cell, reads: Reads, read: tuple[int, Path]) -> None:
        self._cells = cells
        self._cell = cell
        self._reads = reads
        self._read = read
        reads[read] = None
        outline = cell.outline
        cls = outline.cls
        self.unread: dict[Any, tuple[Any, Part]] = outline.subscripts()
        self._keys = [*self.unread]
        self._loaded: dict[Part, Any] = {}
        """By key, the `Node` of a container or the part of a leaf."""
        self.items: Any
        if cls is tuple or cls is list:
            self._real = self.items = [_UNREAD] * len(self._keys)
            self.value = tuple(self.open()) if cls is tuple else _List(self)
        elif cls is dict or cls is UnorderedDict:
            self._real = self.items = cls(dict.fromkeys(self._keys, _UNREAD))
            self.value = _Dict(self) if cls is dict else _Unordered(self)
        else:
            self._real = object.__new__(cls)
            self.items = vars(self._real)
            self.items.update(dict.fromkeys(self._keys, _UNREAD))
            self.value = proxy_class(_Instance, cls)(self)

    def load(self, subscript: Any) -> None:
        """Read one of the `unread` items."""
        subscript, key = self.unread.pop(subscript)
        part = self._cell.items[key]
        index, path = self._read
        read = index, (*path, key)
        if type(part) is Cell and self._cells.is_container(part):
            child = self._loaded[key] = Node(self._cells, part, self._reads, read)
            self.items[subscript] = child.value
        else:
            self._reads[read] = None
            self._loaded[key] = part
            self.items[subscript] = copy_of(part)

    def get(self, subscript: Any) -> Any:
        if subscript in self.unread:
            self.load(subscript)
        return self.items[subscript]

    def set(self, subscript: Any, value: Any) -> None:
        self.items[subscript] = value
        self.unread.pop(subscript, None)

    def open(self) -> Any:
        """Load all items, and return the real container."""
        for subscript in [*self.unread]:
            self.load(subscript)
        return self._real

    @property
    def is_fully_read(self) -> bool:
        children = (child for child in self._loaded.values() if type(child) is Node)
        return len(self._loaded) == len(self._keys) and all(child.is_fully_read for child in children)

    def change_to(self, value: Any) -> list[Part | Edit]:
        """Return the change that leaves a value in this container's place, if any. Raises NoCellError."""
        if value is not self.value:
            return self._cells.parts([value])
        self._cells.reserve(self._real)
        if self._real is not self.items:
            self._cells.reserve(self.items)
        outline = self._cell.outline
        is_list = type(self.items) is list
        subscripts = range(len(self.items)) if is_list else [*dict.keys(self.items)]
        keys = outline.keys
        if len(subscripts) != len(keys) or not (is_list or all(map(is_, subscripts, self._keys))):
            keys = self._cells.keys_of(subscripts)
            outline = self._cells.with_keys(outline, keys)
        changes = {}
        for subscript, key in zip(subscripts, keys, strict=True):
            if subscript not in self.unread:
                for change in self._change_of(key, self.items[subscript]):
                    changes[key] = change
        if not changes and outline is self._cell.outline:
            return []
        return [Edit(outline, changes)]

    def _change_of(self, key: Part, value: Any) -> list[Part | Edit]:
        before = self._loaded.get(key, _ABSENT)
        if type(before) is Node:
            return before.change_to(value)
        after = self._cells.parts([value])
        return [] if after == [before] else after


class _ListMethods(Proxy):
    __slots__ = ()

    def __len__(self) -> int:
        return len(target_of(self).items)

    def __iter__(self) -> Iterator[Any]:
        node = target_of(self)
        index = 0
        while index < len(node.items):
            yield node.get(index)
            index += 1

    def __getitem__(self, subscript: Any) -> Any:
        node = target_of(self)
        selected = range(len(node.items))[subscript]
        return [*map(node.get, selected)] if type(subscript) is slice else node.get(selected)

    def __setitem__(self, subscript: Any, value: Any) -> None:
        node = target_of(self)
        if type(subscript) is slice:
            node.open()[subscript] = unwrapped(value)
        else:
            node.set(range(len(node.items))[as_index(subscript)], value)

    def append(self, value: Any, /) -> None:
        target_of(self).items.append(value)


class _DictMethods(Proxy):
    __slots__ = ()

    def __len__(self) -> int:
        return len(target_of(self).items)

    def __iter__(self) -> Iterator[Any]:
        return iter(target_of(self).items)

    def __contains__(self, key: Any) -> bool:
        return key in target_of(self).items

    def __getitem__(self, key: Any) -> Any:
        return target_of(self).get(key)

    def __setitem__(self, key: Any, value: Any) -> None:
        target_of(self).set(key, value)

    def __delitem__(self, key: Any) -> None:
        node = target_of(self)
        del node.items[key]
        node.unread.pop(key, None)

    def get(self, key: Any, default: Any = None, /) -> Any:
        return self[key] if key in self else default

    def pop(self, key: Any, /, *default: Any) -> Any:
        self.get(key)
        return target_of(self).items.pop(key, *default)

    def setdefault(self, key: Any, default: Any = None, /) -> Any:
        self.get(key)
        return target_of(self).items.setdefault(key, default)

    def keys(self) -> Any:
        return target_of(self).items.keys()

    def values(self) -> Any:
        return proxy_class(_ViewMethods, type({}.values()))(_View(target_of(self), has_keys=False))

    def items(self) -> Any:
        return proxy_class(_ViewMethods, type({}.items()))(_View(target_of(self), has_keys=True))


class _UnorderedMethods(_DictMethods):
    """The order of an iteration is a choice point, as it is for the real dict."""

    __slots__ = ()
    __iter__ = UnorderedDict.__iter__
    values = UnorderedDict.values
    items = UnorderedDict.items


class _View:
    """The values or the items of a dict."""

    def __init__(self, node: Node, *, has_keys: bool) -> None:
        self.node = node
        self.has_keys = has_keys

    def open(self) -> Any:
        return self.node.open().items() if self.has_keys else self.node.open().values()


class _ViewMethods(Proxy):
    __slots__ = ()

    def __len__(self) -> int:
        return len(target_of(self).node.items)

    def __iter__(self) -> Iterator[Any]:
        view = target_of(self)
        node = view.node
        return ((key, node.get(key)) if view.has_keys else node.get(key) for key in node.items)


class _Instance(Proxy):
    """Its attributes are read one by one. A method gets the real instance, with all of them."""

    __slots__ = ()

    def __getattribute__(self, name: str) -> Any:
        node = target_of(self)
        if name in node.items:
            return node.get(name)
        if name in {"__class__", "__deepcopy__"}:
            return object.__getattribute__(self, name)
        return getattr(node.open(), name)

    def __setattr__(self, name: str, value: Any) -> None:
        node = target_of(self)
        if name in node.items:
            node.set(name, value)
        else:
            setattr(node.open(), name, value)


_List = proxy_class(_ListMethods, list)
_Dict = proxy_class(_DictMethods, dict)
_Unordered = proxy_class(_UnorderedMethods, UnorderedDict)
