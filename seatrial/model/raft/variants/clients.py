"""Rules for serving clients exactly once (§8; dissertation §6.3).

A client that gets no reply cannot tell whether its command was committed, so it sends the command again, and
the log may then hold it twice. The state machine recognizes the copy by the client's session.

Sessions are never registered or expired: each client has one from the start.
"""

from attrs import frozen

from seatrial.core.rule import rule
from seatrial.model.raft.store import Command, Session
from seatrial.model.raft.variants.new_leader import NoOp

__all__ = ["Sessions"]


@frozen
class Sessions(NoOp):
    """Raft with a key-value state machine and client sessions. Reads go through the log, like writes."""

    @rule(cites="Raft paper §8, Ongaro's dissertation §6.3")
    def is_duplicate(self, command: Command, session: Session | None) -> bool:
        """A command is not executed if its client's session has the same serial number or a later one."""
        return session is not None and command.serial <= session.serial

    @rule(cites="Raft paper §5.3, §8")
    def matches_proposal(self, applied: object, proposed: Command) -> bool:
        """A server replies only if the entry that it applies is the one that it appended at that index."""
        return applied == proposed

    @rule(cites="Raft paper §8")
    def bypasses_log(self, command: Command) -> bool:
        """Every command is appended to the log, even a read."""
        return False
