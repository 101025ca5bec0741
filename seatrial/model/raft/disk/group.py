"""The action in which a write reaches a server's disk."""

from seatrial.core.system import Action, ActionKind
from seatrial.model.raft.disk.handlers import react
from seatrial.model.raft.events import CompleteWrite
from seatrial.model.raft.group import RaftBounds, servers_of
from seatrial.model.raft.layer import Depth, Layer
from seatrial.support.text import say


def _kinds(bounds: RaftBounds) -> list[ActionKind]:
    """Return the actions that complete a write. If messages are faster than timeouts, then so are disks."""
    actions = tuple(
        Action("sync", ((server, CompleteWrite()),), description=say("{} completes its oldest write", server))
        for server in servers_of(bounds)
    )
    is_urgent = bounds.timing.outlasts_broadcast
    return [ActionKind("sync", "a server's oldest write reaches its disk", actions, urgent=is_urgent)]


LAYER = Layer(Depth.DISK, react, _kinds)
