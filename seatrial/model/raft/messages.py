"""The RPC requests and responses of Raft (Figure 2 of the paper) and of PreVote.

Stored traces contain the ``__str__`` output, and citing a trace compares it, so it must not change.
"""

from attrs import frozen

from seatrial.model.raft.state import Entry
from seatrial.support.text import say

__all__ = [
    "AppendEntries",
    "AppendEntriesResponse",
    "PreVoteResponse",
    "Rejection",
    "RequestPreVote",
    "RequestVote",
    "RequestVoteResponse",
]


@frozen(cache_hash=True)
class RequestVote:
    """A candidate's request for a vote (§5.2). The candidate id is the message's source."""

    term: int
    last_log_index: int
    last_log_term: int

    def __str__(self) -> str:
        return say(
            "RequestVote(term {}, last log index {} of term {})",
            self.term,
            self.last_log_index,
            self.last_log_term,
        )


@frozen(cache_hash=True)
class RequestVoteResponse:
    """The response to `RequestVote`."""

    term: int
    vote_granted: bool

    def __str__(self) -> str:
        return say(f"RequestVoteResponse(term {{}}, {_format_vote(granted=self.vote_granted)})", self.term)


@frozen(cache_hash=True)
class AppendEntries:
    """A leader's request to replicate entries, or a heartbeat if there are none (§5.2, §5.3)."""

    term: int
    prev_log_index: int
    prev_log_term: int
    entries: tuple[Entry, ...]
    leader_commit: int

    def __str__(self) -> str:
        content = self.entries or "heartbeat"
        return say(
            "AppendEntries(term {}, {}, after index {} of term {}, leader's commit index {})",
            self.term,
            content,
            self.prev_log_index,
            self.prev_log_term,
            self.leader_commit,
        )


@frozen(cache_hash=True)
class AppendEntriesResponse:
    """The response to `AppendEntries`.

    `match_index` is the last index known to match the leader's log, or 0 on rejection. The paper omits it and
    has the leader remember what it sent. Implementations include it to tolerate delayed and duplicated
    responses.
    """

    term: int
    success: bool
    match_index: int = 0

    def __str__(self) -> str:
        result = "success up to index {}" if self.success else "refused"
        return say(f"AppendEntriesResponse(term {{}}, {result})", self.term, self.match_index)


@frozen(cache_hash=True, kw_only=True)
class Rejection(AppendEntriesResponse):
    """The response to an AppendEntries whose `prev_log_index` has failed the consistency check.

    It exists only with the feature ``fast-backtracking``, whose rule ``hint`` gives the index and the term.
    """

    prev_log_index: int
    hint_index: int
    hint_term: int

    def __str__(self) -> str:
        return say(
            "AppendEntriesResponse(term {}, refused after index {}, hint: index {} of term {})",
            self.term,
            self.prev_log_index,
            self.hint_index,
            self.hint_term,
        )


@frozen(cache_hash=True)
class RequestPreVote:
    """A request for a pre-vote. `term` is the proposed election term (dissertation §9.6)."""

    term: int
    last_log_index: int
    last_log_term: int

    def __str__(self) -> str:
        return say(
            "RequestPreVote(term {}, last log index {} of term {})",
            self.term,
            self.last_log_index,
            self.last_log_term,
        )


@frozen(cache_hash=True)
class PreVoteResponse:
    """The response to `RequestPreVote`, with the proposed term if granted, else the voter's term."""

    term: int
    vote_granted: bool

    def __str__(self) -> str:
        return say(f"PreVoteResponse(term {{}}, {_format_vote(granted=self.vote_granted)})", self.term)


def _format_vote(*, granted: bool) -> str:
    return "granted" if granted else "refused"


Payload = (
    RequestVote
    | RequestVoteResponse
    | AppendEntries
    | AppendEntriesResponse
    | RequestPreVote
    | PreVoteResponse
)
