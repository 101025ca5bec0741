"""Entries and views that record which of their fields are read.

Code that has not read a field gives the same answer for each of its values, so those need not be tried.
"""

from typing import Any, ClassVar

from attrs import field, frozen

from seatrial.model.raft.state import Entry
from seatrial.properties.raft.view import EntryView, RaftView, ServerView


class _Watched:
    __slots__ = ()

    _read: set[str]
    _fields: ClassVar[frozenset[str]] = frozenset({"value"})

    def __getattribute__(self, name: str) -> Any:
        if name in type(self)._fields:
            self._read.add(name)
        return super().__getattribute__(name)


@frozen(eq=False, repr=False)
class WatchedEntry(_Watched, Entry):
    """A log entry that records in a set whether its value is read. It is passed to a protocol's rules."""

    _read: set[str]

    def __eq__(self, other: object) -> bool:
        return Entry(self.term, self.value) == other

    def __hash__(self) -> int:
        return hash(Entry(self.term, self.value))


@frozen(eq=False, repr=False)
class WatchedEntryView(_Watched, EntryView):
    """A view of a log entry that records whether a user's invariant reads its value.

    Comparing two such views is not a read, because the result does not depend on a renaming of the values.
    """

    _read: set[str]
    _entry: Entry

    def __eq__(self, other: object) -> bool:
        return self._entry == other._entry if isinstance(other, WatchedEntryView) else super().__eq__(other)

    __hash__ = EntryView.__hash__


@frozen(eq=False, repr=False)
class WatchedServerView(_Watched, ServerView):
    """A view of a server that records which of its role, term, vote and indexes a user's invariant reads."""

    _fields = frozenset({"role", "term", "vote", "commit_index", "next_index", "match_index"})
    _read: set[str] = field(kw_only=True)

    def __eq__(self, other: object) -> bool:
        return self is other if isinstance(other, WatchedServerView) else super().__eq__(other)

    __hash__ = ServerView.__hash__


@frozen(eq=False, repr=False)
class WatchedRaftView(_Watched, RaftView):
    """A view of a cluster with fixed members. It records whether a user's invariant reads the cut links."""

    _fields = frozenset({"cut_links", "one_way_cuts"})
    _read: set[str] = field(kw_only=True)

    __hash__ = object.__hash__  # a cache that recognized an equal view would conceal its reads

    def _best_informed(self) -> ServerView:
        return self.servers[0]
