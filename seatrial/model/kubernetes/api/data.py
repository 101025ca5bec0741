"""etcd's key-value data: the latest value of each key, and a revision that every write increments.

A deleted key leaves a tombstone, so that watches report the deletion. Compaction is not modelled.
"""

from collections.abc import Callable, Iterable
from functools import cached_property
from typing import Any, TypeVar

from attrs import frozen

from seatrial.core.process import replace
from seatrial.model.kubernetes.api.objects import Key, Lease, Pod, Value, describe_deletion
from seatrial.support.caches import interned, state_cache
from seatrial.support.text import joined, say

V = TypeVar("V")

CACHE_SIZE = 1 << 12
"""The number of reads and writes to memoize. Most members and clients see the same data."""


@frozen(cache_hash=True)
class Item:
    """A key, its value (None for a tombstone) and the revision of its last modification."""

    key: Key
    value: Value | None
    revision: int

    def __str__(self) -> str:
        return say("{} @{}", self.value or describe_deletion(self.key), self.revision)


@frozen(cache_hash=True)
class Data:
    """The contents of etcd at one revision."""

    revision: int = 0
    items: frozenset[Item] = frozenset()

    @cached_property
    def leases(self) -> tuple[Item, ...]:
        """The items that hold a Lease, in no particular order."""
        return tuple([item for item in self.items if isinstance(item.value, Lease)])

    @cached_property
    def without_leases(self) -> "Data":
        """The data without its `leases`, and with revision 0.

        Most writes only renew a lease, so this is usually the same object as before, and a good cache key.
        """
        return interned(Data(0, self.items.difference(self.leases)))

    @cached_property
    def _by_key(self) -> dict[Key, Item]:
        return {item.key: item for item in self.items if item.value is not None}

    def find(self, key: Key) -> Item | None:
        """Return the item for a key, or None if it is absent or deleted."""
        return self._by_key.get(key)

    def pod(self, name: str) -> Pod | None:
        """Return the pod of that name, if there is one."""
        item = self.find(("pod", name))
        return item.value if item is not None and isinstance(item.value, Pod) else None

    def put(self, key: Key, value: Value | None) -> "Data":
        """Return the data after a write. A new pod gets its creation revision as its UID."""
        return _apply_write(self, key, value)

    def values(self, kind: type[V]) -> tuple[V, ...]:
        """Return the stored values of a class, in the order of their keys."""
        return _memoized_values(self.items, kind)

    def __str__(self) -> str:
        items = joined(", ", sorted(map(str, self.items)))
        return say("revision {}: {}", self.revision, items or "empty")


@state_cache(CACHE_SIZE)
def _apply_write(data: Data, key: Key, value: Value | None) -> Data:
    revision = data.revision + 1
    if isinstance(value, Pod) and not value.uid:
        value = replace(value, uid=revision)
    replaced = [item for item in data.items if item.key == key]
    return Data(revision, data.items.difference(replaced) | {Item(key, value, revision)})


def values_in(items: Iterable[Item], kind: type[V]) -> tuple[V, ...]:
    """Return the values of a class among items, in the order of their keys."""
    found = [(item.key, item.value) for item in items if isinstance(item.value, kind)]
    return tuple([value for _, value in sorted(found, key=lambda pair: pair[0])])


_memoized_values: Callable[..., tuple[Any, ...]] = state_cache(CACHE_SIZE)(values_in)


def data_of(values: Iterable[Value]) -> Data:
    """Return the data that results from writing `values` in order."""
    data = Data()
    for value in values:
        data = data.put(value.key, value)
    return data
