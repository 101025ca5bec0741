"""The state that asynchronous writes add to Raft.

Stored traces contain the ``__str__`` output, so it must not change.
"""

from attrs import field, frozen

from seatrial.core.encoding import OMIT_DEFAULT, Opaque, format_value
from seatrial.core.process import replace
from seatrial.model.raft.state import Log, Server, ServerId
from seatrial.support.text import clauses, say


@frozen(cache_hash=True)
class Write:
    """A pending change to the log on disk, which replaces everything after `prev_index` with `entries`.

    `term` is the server's term when it began the write.
    """

    term: int
    prev_index: int
    entries: Log

    def __str__(self) -> str:
        return say("{} after index {}", format_value(self.entries), self.prev_index)

    @property
    def last_index(self) -> int:
        """The length of the log on disk after this write."""
        return self.prev_index + len(self.entries)


@frozen(cache_hash=True)
class HeldAck:
    """An acknowledgement up to `index` that a follower still owes the leader of its term."""

    leader: ServerId
    index: int


@frozen(cache_hash=True)
class Disk(Opaque):
    """A server's disk, and what the server knows of it.

    Attributes:
        log: The entries that a crash would leave. Applying `writes` to them gives the log in memory.
        synced: The last index that the server believes to be in `log`.
        writes: The pending writes, oldest first.
    """

    log: Log = ()
    synced: int = 0
    writes: tuple[Write, ...] = ()
    held: HeldAck | None = None

    def __str__(self) -> str:
        if self == UP_TO_DATE:
            return say("up to date")
        return clauses(
            say("stores {}", format_value(self.log)),
            say("believed synced up to {}", self.synced),
            say("pending {}", format_value(self.writes)) if self.writes else None,
            say("owes {} an acknowledgement up to {}", self.held.leader, self.held.index)
            if self.held
            else None,
        )


UP_TO_DATE = Disk()
"""Stands for any disk that has the log in memory, if the server knows that and owes nothing."""


@frozen(slots=False)  # `CombinedServer` can have only one base that adds slots
class DiskServer(Server):
    """A server whose log in memory may be ahead of its disk. Use `disk_of` and `with_disk` for the field."""

    disk: Disk = field(default=UP_TO_DATE, repr=False, metadata={OMIT_DEFAULT: True})

    def stored_log(self) -> Log:
        return disk_of(self).log

    def synced_index(self) -> int:
        return disk_of(self).synced


def disk_of(server: DiskServer) -> Disk:
    """Return a server's disk, with `UP_TO_DATE` spelled out."""
    log = server.durable.log
    return Disk(log, len(log)) if server.disk == UP_TO_DATE else server.disk


def with_disk(server: DiskServer, disk: Disk) -> DiskServer:
    """Return the server with another disk. This undoes `disk_of`, so that equal states are equal values."""
    log = server.durable.log
    return replace(server, disk=UP_TO_DATE if disk == Disk(log, len(log)) else disk)


def common_length(first: Log, second: Log) -> int:
    """Return the number of entries with which two logs both begin."""
    shorter = min(len(first), len(second))
    if first[:shorter] == second[:shorter]:
        return shorter
    return next(index for index in range(shorter) if first[index] != second[index])
