"""Properties of a Raft server whose log is written asynchronously."""

from seatrial.core.property import PropertyResult, Shape, always
from seatrial.model.raft.disk.state import DiskServer, common_length
from seatrial.support.text import say


@always(Shape.ONE, DiskServer, cites="Ongaro's dissertation §10.2.1; rabbitmq/ra#516")
def synced_is_on_disk(server: DiskServer) -> PropertyResult:
    """The entries that a server believes to be synced are on its disk."""
    synced, stored = server.synced_index(), common_length(server.stored_log(), server.durable.log)
    if synced <= stored:
        return None
    return say(
        "{} believes that its log is synced up to index {}, but its disk matches it only up to index {}",
        server.id,
        synced,
        stored,
    )


@always(Shape.PAIR, DiskServer, cites="Raft paper, Figure 2 (state: updated on stable storage, matchIndex)")
def acknowledged_is_on_disk(leader: DiskServer, follower: DiskServer) -> PropertyResult:
    """The entries that a follower has acknowledged are on its disk, until it leaves that leader's term."""
    progress = leader.progress_of(follower.id)
    if progress is None or follower.durable.current_term != leader.durable.current_term:
        return None
    stored = common_length(follower.stored_log(), leader.durable.log)
    if progress.match_index <= stored:
        return None
    return say(
        "{} counts on {} up to index {}, but that disk matches its log only up to index {}",
        leader.id,
        follower.id,
        progress.match_index,
        stored,
    )
