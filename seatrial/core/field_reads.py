"""Record which fields of a view a property reads, so that it need not run again until one of them changes."""

from collections.abc import Callable, Hashable, Iterable, Sequence
from typing import TYPE_CHECKING, Any

from attrs import frozen


@frozen
class ReadTracking:
    """The two functions with which a class of views supports memoizing a property by the fields it reads.

    Attributes:
        watch: Takes a new view and a set, to which it adds the name of each field that is read from then on.
        inputs: Takes the projection of one process and the names of some fields. If it returns equal keys
            for every process of two states, their views agree in those fields.
    """

    watch: Callable[[Any, set[str]], None]
    inputs: Callable[[Any, Sequence[str]], Hashable]


UNTRACKED = ReadTracking(lambda _view, _reads: None, lambda projection, _names: projection)
"""For a view that reports no reads, and so depends on all projections."""


class Watchable:
    """A frozen record with slots, which can report the first read of each field.

    A watched field is taken out of its slot. So every read is seen, even one by ``==``, `repr` or a library.
    """

    __slots__ = ()  # a subclass has the slot ``_watched``, as `Part` and `ClusterView` do

    if not TYPE_CHECKING:  # or a type checker would accept misspelt fields

        def __getattr__(self, name: str) -> Any:
            watched = None if name == "_watched" else getattr(self, "_watched", None)
            if watched is not None and name in watched[0]:
                values, reads = watched
                reads.add(name)
                object.__setattr__(self, name, values[name])
            return object.__getattribute__(self, name)


def watch_fields(record: Watchable, names: Iterable[str], reads: set[str]) -> None:
    """Add each of these fields of a new record to `reads` when it is read."""
    values = {name: getattr(record, name) for name in names if name not in reads}
    for name in values:
        object.__delattr__(record, name)
    object.__setattr__(record, "_watched", (values, reads))


def peek(record: Watchable, name: str) -> Any:
    """Return a field without reporting the read."""
    watched = getattr(record, "_watched", None)
    return watched[0][name] if watched and name in watched[0] else getattr(record, name)
