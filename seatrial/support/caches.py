"""Global caches of model states, which a test empties when it ends.

They would otherwise keep hundreds of thousands of objects alive. Python scans those several times when it
exits, which takes seconds.
"""

from collections.abc import Callable
from functools import lru_cache
from typing import TYPE_CHECKING, Any, TypeVar

if TYPE_CHECKING:
    from functools import _lru_cache_wrapper

T = TypeVar("T")

_caches: "list[_lru_cache_wrapper[Any]]" = []


def state_cache(size: int, *, typed: bool = False) -> "Callable[[Callable[..., T]], _lru_cache_wrapper[T]]":
    """Return a decorator like `functools.lru_cache`, whose cache `clear_state_caches` empties."""

    def decorate(function: Callable[..., T]) -> "_lru_cache_wrapper[T]":
        cached = lru_cache(size, typed)(function)
        _caches.append(cached)
        return cached

    return decorate


def _first_equal(value: T) -> T:
    return value


interned: Callable[[T], T] = state_cache(1 << 12)(_first_equal)
"""Returns a recent value that equals its argument, so that later comparisons succeed by identity."""


def clear_state_caches() -> None:
    """Empty every `state_cache`."""
    for cached in _caches:
        cached.cache_clear()
