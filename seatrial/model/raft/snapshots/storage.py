"""Hide compacted entries and snapshot data from the handlers, and restore them afterwards.

`visible` is a function of the snapshot's metadata and the entries after it. No rule can therefore depend on a
compacted entry, although the state keeps them for the properties.
"""

from functools import lru_cache
from typing import cast

from seatrial.core.process import replace
from seatrial.model.raft.replication import record_committed
from seatrial.model.raft.snapshots.state import Discarded, Snapshot, SnapshotServer
from seatrial.model.raft.state import Committed, Log, Server, Value

UNKNOWN = Value("discarded")


def placeholders(snapshot: Snapshot) -> Log:
    """Return the log prefix that a snapshot's metadata describes. Unknown terms are 0."""
    values = {snapshot.configuration_index: snapshot.configuration}
    return tuple(
        Discarded(snapshot.term if index == snapshot.index else 0, values.get(index) or UNKNOWN)
        for index in range(1, snapshot.index + 1)
    )


def snapshot_of(server: Server) -> Snapshot:
    """Return a server's snapshot, which is empty if it cannot have one."""
    return server.snapshot if isinstance(server, SnapshotServer) else Snapshot()


def visible_log(server: Server) -> Log:
    """Return a server's log as rules may see it, with placeholders for the compacted entries."""
    snapshot = snapshot_of(server)
    return placeholders(snapshot) + server.durable.log[snapshot.index :]


def data_of(server: SnapshotServer) -> Log:
    """Return the contents of a server's snapshot: the entries that its state machine had applied."""
    return server.durable.log[: server.snapshot.index]


def with_snapshot(server: SnapshotServer, snapshot: Snapshot, suffix: Log) -> SnapshotServer:
    """Return a server whose log consists of the snapshot's placeholders and `suffix`."""
    durable = replace(server.durable, log=placeholders(snapshot) + suffix)
    return replace(server, durable=durable, snapshot=snapshot)


@lru_cache(64)  # an engine tries many events on one state in a row
def visible(server: SnapshotServer) -> SnapshotServer:
    """Return a server without its compacted entries, which its history of commits would also reveal."""
    hidden = with_snapshot(server, server.snapshot, server.durable.log[server.snapshot.index :])
    return replace(hidden, history=replace(server.history, committed=()))


def restored(server: SnapshotServer, data: Log, committed: tuple[Committed, ...]) -> SnapshotServer:
    """Undo `visible`, given the snapshot's data and the earlier commits, and record any new commits."""
    durable = replace(server.durable, log=data + server.durable.log[len(data) :])
    server = replace(server, durable=durable, history=replace(server.history, committed=committed))
    return server if server.volatile is None else cast("SnapshotServer", record_committed(server))
