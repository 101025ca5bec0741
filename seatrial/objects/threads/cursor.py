"""Iterators over dicts and deques that notice changes to their container across snapshots."""

from collections import OrderedDict, deque
from typing import Any, Self

from seatrial.core.errors import ModelError
from seatrial.objects.runtime.sets import canonical
from seatrial.objects.state.reducers import VIEWS, dict_behind


class Cursor:
    """A copyable iterator over a deque, or over the keys, values or items of a dict, as named by `part`.

    Like the built-in iterators, it raises an error if the container changes size, also after being copied.
    """

    def __init__(self, container: Any, part: str = "keys", index: int = 0) -> None:
        self.container, self.part, self.index = container, part, index
        self.keys = tuple(container)

    def __iter__(self) -> Self:
        return self

    def __next__(self) -> Any:
        container, is_at_end = self.container, self.index == len(self.keys)
        if is_at_end and isinstance(container, OrderedDict):  # it does not check after its last key
            raise StopIteration
        if len(container) != len(self.keys):
            raise RuntimeError(f"{type(container).__name__} changed size during iteration")
        if tuple(container) != self.keys:
            raise ModelError(
                f"a {type(container).__name__} is rearranged during a loop; loop over list(...) of it"
            )
        if is_at_end:
            raise StopIteration
        key = self.keys[self.index]
        self.index += 1
        if self.part == "keys":
            return key
        value = dict.__getitem__(container, key)
        return value if self.part == "values" else (key, value)


def cursor(iterable: Any) -> Any:
    """Return a `Cursor` over a dict, a dict view or a deque. Any other iterable is returned unchanged."""
    container = dict_behind(iterable) if type(iterable) in VIEWS else iterable
    cls = type(canonical(container) if isinstance(container, dict) else container)
    if getattr(cls, "__iter__", None) in {dict.__iter__, OrderedDict.__iter__, deque.__iter__}:
        return Cursor(container, VIEWS.get(type(iterable), "keys"))
    return iterable
