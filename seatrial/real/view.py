"""The view of a cluster of real nodes, which store members, snapshots and transfers unlike the model."""

from collections.abc import Hashable, Sequence
from functools import cache, reduce
from typing import Any, Never, Self

from attrs import frozen

from seatrial.core.errors import WrongUsage
from seatrial.core.process import replace
from seatrial.core.view import Items
from seatrial.model.raft.state import Configuration, ServerId
from seatrial.properties.raft.view import RaftView, ServerView
from seatrial.real.operations import Change, Requests, apply_change
from seatrial.real.server import RealServer


@frozen
class _Projection:
    """A process's `RaftView` projection, plus the data that real nodes store differently from the model."""

    basic: Hashable
    changes: tuple[Change, ...] = ()
    snapshot_index: int = 0
    transferee: str | None = None
    has_reads: bool = False


class _UnknownReads:
    """A placeholder for the view's reads that raises WrongUsage when it is used.

    Real code returns no values. An empty list would satisfy any property about them, and so pass falsely.
    """

    def _refuse(self, *_: object) -> Never:
        raise WrongUsage(
            "the view has no reads on real code, which returns indexes and no values; "
            "use the property linearizable-reads"
        )

    __iter__ = __len__ = __getitem__ = _refuse


_UNKNOWN_READS = _UnknownReads()


class RealView(RaftView):
    """The `RaftView` of a cluster of real nodes.

    As in the paper, a server's members are those of the latest configuration in its log.
    """

    __slots__ = ()

    @staticmethod
    def project(local: Any) -> Hashable:
        basic = RaftView.project(local)
        if not isinstance(local, RealServer):
            return _Projection(basic, has_reads=isinstance(local, Requests) and local.reads > 0)
        changes = tuple(entry.value for entry in local.durable.log if isinstance(entry.value, Change))
        return _Projection(basic, changes, local.compacted, local.transferee_ and str(local.transferee_))

    @classmethod
    def of(cls, processes: Sequence[str], parts: Sequence[Any]) -> Self:
        view = super().of(processes, [part.basic for part in parts])
        by_name = dict(zip(processes, parts, strict=True))
        servers = Items([_complete(server, by_name[server.name]) for server in view.servers])
        reads = _UNKNOWN_READS if any(part.has_reads for part in parts) else view.reads
        return replace(view, servers=servers, reads=reads)


def _complete(server: ServerView, part: _Projection) -> ServerView:
    """Return a server's view with the membership changes in its log, its snapshot and its transfer target."""
    latest = reduce(apply_change, part.changes, Configuration(frozenset(map(ServerId, server.voters))))
    names = type(server.voters)
    return replace(
        server,
        voters=names(sorted(map(str, latest.voters))),
        outgoing=names(sorted(map(str, latest.outgoing))),
        learners=names(sorted(map(str, latest.learners))),
        snapshot_index=part.snapshot_index,
        transferee=part.transferee,
    )


@cache
def real_view(members: int | None) -> type[RealView]:
    """Return the view of a cluster whose first configuration has the first `members` servers, or all."""
    if members is None:
        return RealView
    return type(RealView.__name__, (RealView,), {"__slots__": (), "_initial_voters": members})
