"""Properties of a Raft server whose state machine lags behind its commit index."""

from seatrial.core.encoding import format_value
from seatrial.core.property import PropertyResult, Shape, always, each_step
from seatrial.model.raft.applying.state import ApplyingServer, applied_of
from seatrial.model.raft.snapshots.storage import snapshot_of
from seatrial.support.text import say


@always(Shape.ONE, ApplyingServer, cites="Raft paper §5.3, Figure 2 (all servers)")
def applied_is_committed(server: ApplyingServer) -> PropertyResult:
    """A state machine holds exactly the committed entries up to its applied index."""
    applied = applied_of(server)
    committed = tuple(item.entry for item in server.history.committed if item.index <= applied.index)
    if len(committed) < applied.index:
        return say(
            "{} has applied index {}, which it does not know to be committed", server.id, applied.index
        )
    if applied.entries == committed:
        return None
    return say(
        "the state machine of {} holds {}, but the entries up to its applied index {} are {}",
        server.id,
        format_value(applied.entries),
        applied.index,
        format_value(committed),
    )


@each_step(ApplyingServer, cites="Raft paper §7; etcd#8091")
def snapshot_is_applied(before: ApplyingServer, after: ApplyingServer) -> PropertyResult:
    """A snapshot covers only the entries that the state machine has applied."""
    index, held = snapshot_of(after).index, len(applied_of(after).entries)
    if index == snapshot_of(before).index or index <= held:
        return None
    return say(
        "the snapshot of {} claims index {}, but its state machine has applied only up to index {}",
        after.id,
        index,
        held,
    )
