"""The state that a lagging state machine adds to Raft."""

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
        return say("{} up to index {}", format_value(self.entries), self.index)


@frozen(slots=False)  # `CombinedServer` can have only one base that adds slots
class ApplyingServer(Server):
    """A server whose state machine may lag. `applied` is None if it has exactly the committed entries."""

    applied: Applied | None = field(default=None, repr=False, metadata={OMIT_DEFAULT: True})

    def applied_index(self) -> int:
        return self.applied.index if self.applied else self.commit_index()


def applied_of(server: ApplyingServer) -> Applied:
    """Return a server's state machine, with None spelled out."""
    return server.applied or _up_to_date(server)


def with_applied(server: ApplyingServer, applied: Applied) -> ApplyingServer:
    """Return the server with another state machine. This undoes `applied_of`, so equal states are equal."""
    return replace(server, applied=None if applied == _up_to_date(server) else applied)


def _up_to_date(server: Server) -> Applied:
    return Applied(server.commit_index(), server.durable.log[: server.commit_index()])
