"""The part of a server's state that a real server knows. See `variants.sees_server`."""

from typing import TYPE_CHECKING, Any, Literal, NoReturn

from attrs import fields_dict, frozen

from seatrial.core.errors import WrongUsage
from seatrial.model.raft.state import Log, Progress, Role, ServerId

NO_MEMORY = object()
"""The memory in the view of rules that keep none."""


class NotInViewError(WrongUsage, AttributeError):
    """A rule reads something that it cannot see. That is a mistake in the rule, and no bug of a server."""


@frozen(cache_hash=True, kw_only=True)
class ServerView:
    """A server at the start of a step, before it adopts the term of the message. It has no history.

    Attributes:
        log: The log, with `Discarded` placeholders for compacted entries.
        snapshot_index: The last index that its snapshot covers, or 0.
        synced_index: The last index that it believes to be on its disk.
        applied_index: The last index that it believes to be applied.
        role: A `Role`, which equals its text, or ``"down"`` from a crash until the end of the restart.
        leader: The leader that it follows, in the variants that record one.
        votes: The servers that have granted a candidate their vote or pre-vote.
        progress: A leader's next index and match index for each peer.
        message: The message that the server is receiving, if any.
        sender: The server that sent `message`.
    """

    id: ServerId
    current_term: int
    voted_for: ServerId | None
    log: Log
    snapshot_index: int
    synced_index: int
    applied_index: int
    role: Role | Literal["down"]
    commit_index: int
    leader: ServerId | None
    votes: frozenset[ServerId]
    progress: frozenset[Progress]
    message: Any
    sender: ServerId | None
    memory_: Any

    @property
    def memory(self) -> Any:
        """The last answer of `SeesServer.memory_after_step`, at first None."""
        if self.memory_ is NO_MEMORY:
            raise WrongUsage("a rule reads self.server.memory, but nothing sets it; define memory_after_step")
        return self.memory_

    if not TYPE_CHECKING:  # a type checker would accept every name

        def __getattr__(self, name: str) -> NoReturn:
            names = ", ".join(field.rstrip("_") for field in fields_dict(ServerView))
            raise NotInViewError(f"self.server has no attribute {name!r}; it has {names}")
