"""The state, events and message that snapshots add to Raft.

Stored traces contain the ``__str__`` output, so it must not change.
"""

from attrs import frozen

from seatrial.core.encoding import Opaque
from seatrial.model.raft.state import Configuration, Entry, Log, Server, ServerId
from seatrial.support.text import say


@frozen(cache_hash=True)
class Snapshot(Opaque):
    """The metadata of a snapshot (§7, Figure 12). Index 0 means that there is no snapshot.

    Attributes:
        index: The last included index.
        term: The term of the entry at that index.
        configuration: The latest included configuration, or None if the initial one still applies.
        configuration_index: The index of that configuration's entry.
    """

    index: int = 0
    term: int = 0
    configuration: Configuration | None = None
    configuration_index: int = 0

    def __str__(self) -> str:
        if not self.index:
            return say("none")
        text = say("snapshot up to index {} of term {}", self.index, self.term)
        return say("{} with {}", text, self.configuration) if self.configuration else text


@frozen(cache_hash=True)
class Discarded(Entry):
    """The placeholder that rules see instead of a compacted entry. It holds only snapshot metadata."""


@frozen(slots=False)  # `CombinedServer` can have only one base that adds slots
class SnapshotServer(Server):
    """A server with a snapshot on stable storage.

    The first ``snapshot.index`` entries of ``durable.log`` stand for the snapshot's data. Properties read
    them, so Figure 3 applies unchanged, but rules see only `Discarded` placeholders.
    """

    snapshot: Snapshot = Snapshot()


@frozen(cache_hash=True)
class Compact:
    """The server takes a snapshot and discards the entries that it covers."""


@frozen(cache_hash=True)
class SendSnapshot:
    """The leader sends a peer its snapshot."""

    peer: ServerId


@frozen(cache_hash=True)
class InstallSnapshot:
    """A leader's request to install a snapshot (Figure 13). Rules see it without its `data`."""

    term: int
    snapshot: Snapshot
    data: Log = ()

    def __str__(self) -> str:
        return say("InstallSnapshot(term {}, {})", self.term, self.snapshot)
