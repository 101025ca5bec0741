"""The state that a lagging state machine adds to Raft.

Stored traces contain the ``__str__`` output, so it must not change.
"""

from attrs import field, frozen

from seatrial.core.encoding import OMIT_DEFAULT, Opaque, format_value
from seatrial.core.process import replace
from seatrial.model.raft.state import Log, Server
from seatrial.support.text import say


@frozen(cache_hash=True)
class Applied(Opaque):
    """The last `index` that a server believes to be applied, and the `entries` in its state machine."""

    index: int = 0
    entries: Log = ()

    def __str__(self) -> str:
        if self == UP_TO_DATE:
            return say("up to date")
        return say("{} up to index {}", format_value(self.entries), self.index)


UP_TO_DATE = Applied(-1)
"""Stands for any state machine that has exactly the committed entries."""


@frozen(slots=False)  # `CombinedServer` can have only one base that adds slots
class ApplyingServer(Server):
    """A server whose state machine may lag. Use `applied_of` and `with_applied` for the field."""

    applied: Applied = field(default=UP_TO_DATE, repr=False, metadata={OMIT_DEFAULT: True})

    def applied_index(self) -> int:
        return self.commit_index() if self.applied == UP_TO_DATE else self.applied.index


def is_lagging(local: object) -> bool:
    """Return whether a local state is a running server that does not have exactly the committed entries."""
    return isinstance(local, ApplyingServer) and local.applied != UP_TO_DATE and local.volatile is not None


def applied_of(server: ApplyingServer) -> Applied:
    """Return a server's state machine, with `UP_TO_DATE` spelled out."""
    return _up_to_date(server) if server.applied == UP_TO_DATE else server.applied


def with_applied(server: ApplyingServer, applied: Applied) -> ApplyingServer:
    """Return the server with another state machine. This undoes `applied_of`, so equal states are equal."""
    return replace(server, applied=UP_TO_DATE if applied == _up_to_date(server) else applied)


def _up_to_date(server: Server) -> Applied:
    return Applied(server.commit_index(), server.durable.log[: server.commit_index()])
