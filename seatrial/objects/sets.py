"""Sets that are gone through in one order, or the other way round: a method that depends on it is refused."""

from collections.abc import Callable, Iterator
from typing import Any


def _order(value: Any) -> tuple[str, Any]:
    """Return a sort key for whatever can be in a set: any will do that is the same in each run of Python."""
    return type(value).__name__, value if isinstance(value, int) else repr(value)


class InOrder(set[Any]):
    """A set that is gone through in one order; `Backward` the other way round: what depends on it shows."""

    is_backward = False

    def __iter__(self) -> Iterator[Any]:
        plain = set if isinstance(self, set) else frozenset
        return iter(sorted(plain.__iter__(self), key=_order, reverse=self.is_backward))

    def __repr__(self) -> str:
        return f"{{{', '.join(map(repr, InOrder.__iter__(self)))}}}" if self else "set()"

    def pop(self) -> Any:
        for first in self:
            self.remove(first)
            return first
        return set.pop(self)  # raises what an empty set does


class Backward(InOrder):
    """See `InOrder`."""

    is_backward = True


class FrozenInOrder(frozenset[Any]):
    """The same of a frozenset."""

    is_backward = False
    __iter__ = InOrder.__iter__


class FrozenBackward(FrozenInOrder):
    """The same of a frozenset, backward."""

    is_backward = True


def _keeping(name: str) -> Callable[..., Any]:
    """Return a method of sets that returns a set of the same class: Python's own returns a plain one."""

    def combined(self: Any, *others: Any) -> Any:
        base = set if isinstance(self, set) else frozenset
        found = getattr(base, name)(self, *others)
        return found if found is NotImplemented else type(self)(found)

    return combined


for _name in ("and", "or", "sub", "xor", "rand", "ror", "rsub", "rxor"):
    for _kind in (InOrder, FrozenInOrder):
        setattr(_kind, f"__{_name}__", _keeping(f"__{_name}__"))
for _name in ("copy", "union", "intersection", "difference", "symmetric_difference"):
    for _kind in (InOrder, FrozenInOrder):
        setattr(_kind, _name, _keeping(_name))


class UnorderedDict(dict[Any, Any]):
    """A dict that was filled in the iteration order of a set."""


def canonical(value: Any) -> Any:
    """Return the object to snapshot in place of a set or a dict."""
    return value
