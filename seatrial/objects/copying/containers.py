"""Proxies for lists, dicts and instances, which load their items one by one so that reads can be recorded.

Each proxy wraps a *target*, which has `items`, a real container with the right keys, and the methods of
`seatrial.objects.copying.tracking.Node`. A method that is not defined here loads all items.
"""

from collections.abc import Collection, Iterator
from operator import index as as_index
from typing import Any, Never

from seatrial.objects.runtime.attempt import running_attempt
from seatrial.objects.runtime.proxy import Proxy, proxy_class, target_of, unwrapped
from seatrial.objects.runtime.sets import UnorderedDict, cannot_collide, has_stable_hash
from seatrial.objects.state.scope import per_check


class _Unread:
    """The object behind `UNREAD`, the placeholder for an item that is not loaded. Using it raises TypeError.

    A copy or a snapshot can reach a placeholder through a view of its dict's keys.
    """

    def open(self) -> Never:
        raise TypeError("an item is used before it was read")


UNREAD = proxy_class(Proxy, object)(_Unread())
_ABSENT = object()


def allocate(cls: type, subscripts: Collection[Any]) -> tuple[Any, Any]:
    """Return a new container of a class with the placeholder `UNREAD` at each key, and its item storage.

    The storage is the container itself, or the ``__dict__`` of an instance. A tuple is represented by a list.
    """
    items: Any
    if cls is list or cls is tuple:
        items = [UNREAD] * len(subscripts)
        return items, items
    items = dict.fromkeys(subscripts, UNREAD)
    if cls is dict:
        return items, items
    if cls is UnorderedDict:
        items = UnorderedDict(items)
        return items, items
    instance: object = object.__new__(cls)
    vars(instance).update(items)
    return instance, vars(instance)


def proxy_of(cls: type, target: object) -> Proxy:
    """Return a proxy that imitates a list, dict or instance of `cls`, and reads its items from `target`."""
    return _class_for(cls)(target)


@per_check
def _class_for(cls: type) -> type[Proxy]:
    return proxy_class(_METHODS.get(cls, _InstanceMethods), cls)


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
        target_of(self).append(value)


class _DictMethods(Proxy):
    __slots__ = ()

    def __len__(self) -> int:
        return len(target_of(self).items)

    def __iter__(self) -> Iterator[Any]:
        items = target_of(self).items
        # A set that is built from a real dict is sized for it in advance, which can change its order.
        is_order_at_risk = len(items) > 4 and all(map(has_stable_hash, items)) and not cannot_collide(items)
        if is_order_at_risk and (attempt := running_attempt()):
            attempt.may_notice_proxies = True
        return iter(items)  # type: ignore[no-any-return]

    def __contains__(self, key: Any) -> bool:
        return key in target_of(self).items

    def __getitem__(self, key: Any) -> Any:
        return target_of(self).get(key)

    def __setitem__(self, key: Any, value: Any) -> None:
        target_of(self).set(key, value)

    def __delitem__(self, key: Any) -> None:
        target_of(self).delete(key)

    def get(self, key: Any, default: Any = None, /) -> Any:
        node = target_of(self)
        return node.get(key) if key in node.items else default

    def pop(self, key: Any, default: Any = _ABSENT, /) -> Any:
        if key not in self and default is not _ABSENT:
            return default
        value = self[key]
        del self[key]
        return value

    def setdefault(self, key: Any, default: Any = None, /) -> Any:
        if key not in self:
            self[key] = default
        return self[key]

    def keys(self) -> Any:
        return target_of(self).items.keys()

    def values(self) -> Any:
        return _ValuesView(_View(target_of(self), has_keys=False))

    def items(self) -> Any:
        return _ItemsView(_View(target_of(self), has_keys=True))


class _UnorderedMethods(_DictMethods):
    """The proxy of an `UnorderedDict`. As for the real dict, the checker chooses the iteration order."""

    __slots__ = ()
    __iter__ = UnorderedDict.__iter__
    values = UnorderedDict.values
    items = UnorderedDict.items


class _View:
    """The object behind the proxy of ``dict.items()`` (with `has_keys`) or of ``dict.values()``."""

    def __init__(self, node: Any, *, has_keys: bool) -> None:
        self.node = node
        self.has_keys = has_keys
        self._real = node.items.items() if has_keys else node.items.values()

    def open(self) -> Any:
        self.node.open()
        return self._real


class _ViewMethods(Proxy):
    __slots__ = ()

    def __len__(self) -> int:
        return len(target_of(self).node.items)

    def __iter__(self) -> Iterator[Any]:
        view = target_of(self)
        node = view.node
        return ((key, node.get(key)) if view.has_keys else node.get(key) for key in node.items)


class _InstanceMethods(Proxy):
    """The proxy of an instance, which loads attributes one by one. Calling a method loads them all."""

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


_METHODS: dict[type, type[Proxy]] = {list: _ListMethods, dict: _DictMethods, UnorderedDict: _UnorderedMethods}
_ValuesView = proxy_class(_ViewMethods, type({}.values()))
_ItemsView = proxy_class(_ViewMethods, type({}.items()))
