"""Proxies for a list or dict that a simple loop has built from a set, and that could have any order.

Uses that ignore the order, such as ``len`` and ``in``, go straight to the real container. Any other use first
makes its order a choice point, so that the run is repeated in the other orders.
"""

from collections import Counter, defaultdict
from typing import Any

from seatrial.objects.runtime._orders import arranged, count_of_orders
from seatrial.objects.runtime.attempt import Attempt, NeedsSlowPathError, ordered_loops
from seatrial.objects.runtime.proxy import Proxy, proxy_class, target_of


class Unordered:
    """The object behind the proxy of a loop's result. Creating it registers it with the run.

    Attributes:
        loop: Identifies the loop.
        items: The real list or dict.
        is_arranged: Whether the model has used its order, which is then a choice point.
    """

    def __init__(self, loop: object, items: Any, attempt: Attempt) -> None:
        self.loop = loop
        self.items = items
        self.is_arranged = False
        self._attempt = attempt
        attempt.unordered_results = {**attempt.unordered_results, id(items): self}

    def value(self) -> Any:
        """Return what the model gets once the loop has ended: a proxy, unless there is only one order."""
        return _PROXIES[type(self.items)](self) if len(self.items) > 1 else self.items

    def open(self) -> Any:
        """Put the container into the order that the current run is to try, and return it."""
        items = self.items
        if not self.is_arranged:
            if not self._attempt.is_running:  # the run has left it in the state
                ordered_loops.add(self.loop)
                raise NeedsSlowPathError
            self.is_arranged = True
            order = arranged([*items], self._attempt.choose(count_of_orders(len(items))))
            if type(items) is list:
                items[:] = order
            else:
                for key in order:
                    items[key] = items.pop(key)
        return items


class _ResultMethods(Proxy):
    __slots__ = ()

    def __len__(self) -> int:
        return len(target_of(self).items)


class _ListMethods(_ResultMethods):
    __slots__ = ()

    def __contains__(self, item: object) -> bool:
        # Counting compares with every item, of which any might raise an exception in another order.
        return bool(target_of(self).items.count(item))


class _DictMethods(_ResultMethods):
    __slots__ = ()

    def __contains__(self, key: object) -> bool:
        return key in target_of(self).items

    def __getitem__(self, key: object) -> Any:
        target = target_of(self)
        may_insert = type(target.items) is defaultdict and key not in target.items
        return (target.open() if may_insert else target.items)[key]

    def get(self, key: object, default: object = None, /) -> Any:
        return target_of(self).items.get(key, default)


class _CounterMethods(_DictMethods):
    __slots__ = ()

    def total(self) -> Any:
        target = target_of(self)
        is_exact = {*map(type, target.items.values())} == {int}  # a sum of floats depends on their order
        return (target.items if is_exact else target.open()).total()


_PROXIES: dict[type, type[Proxy]] = {
    list: proxy_class(_ListMethods, list),
    dict: proxy_class(_DictMethods, dict),
    defaultdict: proxy_class(_DictMethods, defaultdict),
    Counter: proxy_class(_CounterMethods, Counter),
}


def avoid_separate_orders(attempt: Attempt) -> None:
    """Have the loops whose results a run has used tried in every order from now on, because two runs differ.

    Two results may come from one set, as in ``zip(names, sizes)``. Varying them separately would then show a
    false difference in every state.
    """
    ordered_loops.update(result.loop for result in attempt.unordered_results.values() if result.is_arranged)


def unordered_items(value: Any) -> list[Any] | None:
    """Return the items of a loop's result, or its keys, if their order is still open. Otherwise return None.

    This does not count as a use of their order, so the run is not repeated for it.
    """
    if not issubclass(type(value), _ResultMethods) or target_of(value).is_arranged:
        return None
    return [*target_of(value).items]


def container_of(value: Any) -> Any:
    """Return the list or dict behind a loop's result without using its order, or else the value itself."""
    return target_of(value).items if issubclass(type(value), _ResultMethods) else value
