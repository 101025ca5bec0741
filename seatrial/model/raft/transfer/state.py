"""The state, events and messages that leadership transfer adds to Raft.

Stored traces contain the ``__str__`` output, so it must not change.
"""

from attrs import frozen

from seatrial.model.raft.messages import RequestVote
from seatrial.model.raft.state import Server, ServerId
from seatrial.support.text import say


@frozen(slots=False)  # `CombinedServer` can have only one base that adds slots
class TransferServer(Server):
    """A server that can transfer its leadership. Both fields are volatile, and only leaders use them.

    Attributes:
        transferee: The target of the transfer in progress. The name comes from etcd.
        timeout_now_sent: Whether the target has been told to start its election.
    """

    transferee: ServerId | None = None
    timeout_now_sent: bool = False


@frozen(cache_hash=True)
class TransferRequest:
    """An administrator asks the leader to hand over to `target`."""

    target: ServerId


@frozen(cache_hash=True)
class SendTimeoutNow:
    """The leader tells the target of its transfer to start an election."""

    peer: ServerId


@frozen(cache_hash=True)
class TransferTimeout:
    """An election timeout elapses before the transfer completes."""


@frozen(cache_hash=True)
class TimeoutNow:
    """A leader's request to start an election immediately (dissertation §3.10)."""

    term: int

    def __str__(self) -> str:
        return say("TimeoutNow(term {})", self.term)


@frozen(cache_hash=True)
class TransferVote(RequestVote):
    """A RequestVote with the flag that the leader asked for this election (dissertation §4.2.3)."""

    def __str__(self) -> str:
        return say(
            "RequestVote(term {}, last log index {} of term {}, for a transfer)",
            self.term,
            self.last_log_index,
            self.last_log_term,
        )
