"""Server events, one for each TLA+ action or handler branch.

Branches that consume a message share `seatrial.core.process.Receive`. An event carries only the fields that
its handler reads, so messages that agree on those fields share one memoized transition.
"""

from attrs import frozen

from seatrial.core.process import Message
from seatrial.model.raft.state import ServerId, Value


@frozen(cache_hash=True)
class Restart:
    """``Restart``: the server loses everything except its term, vote and log."""


@frozen(cache_hash=True)
class ElectionTimeout:
    """``Timeout``: the server starts an election in the next term."""


@frozen(cache_hash=True)
class SendRequestVote:
    """``RequestVote``: a candidate requests a vote, possibly its own."""

    peer: ServerId


@frozen(cache_hash=True)
class SendAppendEntries:
    """``AppendEntries``: a leader sends another server one entry, or none."""

    peer: ServerId


@frozen(cache_hash=True)
class BecomeLeader:
    """``BecomeLeader``: a candidate has the votes of a quorum."""


@frozen(cache_hash=True)
class ClientRequest:
    """``ClientRequest``: a leader appends a value to its log."""

    value: Value


@frozen(cache_hash=True)
class AdvanceCommitIndex:
    """``AdvanceCommitIndex``: a leader computes its commit index."""


@frozen(cache_hash=True)
class UpdateTerm:
    """``UpdateTerm``: a message carries a newer term."""

    term: int


@frozen(cache_hash=True)
class DropStaleResponse:
    """``DropStaleResponse``: a response carries an older term."""

    term: int


@frozen(cache_hash=True)
class ReturnToFollower:
    """``HandleAppendEntriesRequest``: a candidate discovers the leader of its term."""

    term: int


@frozen(cache_hash=True)
class RemoveConflict:
    """``HandleAppendEntriesRequest``: an existing entry conflicts with the new one."""

    message: Message


@frozen(cache_hash=True)
class AppendEntry:
    """``HandleAppendEntriesRequest``: the new entry extends the log."""

    message: Message


@frozen(cache_hash=True)
class Duplicate:
    """``DuplicateMessage``: the network adds a copy of a message."""

    message: Message


@frozen(cache_hash=True)
class Drop:
    """``DropMessage``: the network loses a copy of a message."""
