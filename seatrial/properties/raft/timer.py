"""The property of a Raft server's election timer. A recovery finds a timer that is reset too often."""

from seatrial.core.property import PropertyResult, Shape, always, replaceable
from seatrial.model.raft.state import Lapse, Server
from seatrial.support.text import say


@replaceable
@always(Shape.ONE, Server, cites="Raft paper §5.2, Figure 2 (followers)")
def timer_is_reset(server: Server) -> PropertyResult:
    """A server that hears from the current leader, or grants its vote, waits for a whole election timeout."""
    if Lapse.KEPT_TIMER not in server.history.lapses_:
        return None
    return say(
        "{} heard from its leader or granted its vote, but did not reset its election timer", server.id
    )
