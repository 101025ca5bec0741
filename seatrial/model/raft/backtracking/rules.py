"""Rules for rejections that carry a hint."""

from attrs import frozen

from seatrial.core.rule import rule
from seatrial.model.raft.messages import Rejection
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Log, last_index, term_at

__all__ = ["EtcdBacktracking", "FastBacktracking"]


@frozen
class FastBacktracking(Raft):
    """Raft in which a leader skips a whole conflicting term for each rejection."""

    @rule(cites="Raft paper §5.3")
    def hint(self, log: Log, prev_log_index: int, prev_log_term: int) -> tuple[int, int]:
        """A rejection names the first index of the conflicting term, and that term.

        If the log is too short, it names the index after its end, and the term 0.
        """
        term = term_at(log, prev_log_index)
        if not term:
            return min(prev_log_index, last_index(log) + 1), 0
        return [entry.term for entry in log].index(term) + 1, term

    @rule(cites="Raft paper §5.3")
    def hinted_index(self, hint_index: int, hint_term: int, log: Log) -> int:
        """A leader resumes after its last entry of the conflicting term or, without one, at the hint."""
        own = [index for index, entry in enumerate(log, start=1) if hint_term and entry.term == hint_term]
        return own[-1] + 1 if own else hint_index

    @rule(cites="Raft paper §5.3; the lower limit, for delayed or duplicated rejections, follows etcd")
    def next_index_after_hint(self, rejection: Rejection, log: Log, next_index: int, match_index: int) -> int:
        """A leader follows a hint, but keeps nextIndex above matchIndex and within its log."""
        hinted = self.hinted_index(rejection.hint_index, rejection.hint_term, log)
        return min(max(hinted, match_index + 1), last_index(log) + 1)


def _last_index_within(log: Log, index: int, term: int) -> int:
    """Return the last index, up to `index`, whose entry has at most this term."""
    return max((own for own, entry in enumerate(log[:index], start=1) if entry.term <= term), default=0)


@frozen
class EtcdBacktracking(FastBacktracking):
    """Hints as in etcd's Raft library, where each side skips the terms that the other cannot have."""

    @rule(cites="etcd-io/raft (handleAppendEntries: findConflictByTerm)")
    def hint(self, log: Log, prev_log_index: int, prev_log_term: int) -> tuple[int, int]:
        """A rejection names the last entry whose index and term are not beyond those of the request."""
        index = _last_index_within(log, prev_log_index, prev_log_term)
        return index, term_at(log, index) or 0

    @rule(cites="etcd-io/raft (stepLeader: findConflictByTerm)")
    def hinted_index(self, hint_index: int, hint_term: int, log: Log) -> int:
        """A leader resumes after its last entry whose index and term are not beyond those of the hint."""
        return _last_index_within(log, hint_index, hint_term) + 1

    @rule(cites="etcd-io/raft (tracker: MaybeDecrTo)")
    def next_index_after_hint(self, rejection: Rejection, log: Log, next_index: int, match_index: int) -> int:
        """A leader follows only a hint about its current nextIndex, and steps back at least one entry."""
        if rejection.prev_log_index != next_index - 1:
            return next_index
        hinted = super().next_index_after_hint(rejection, log, next_index, match_index)
        return min(hinted, self.next_index_after_rejection(next_index, match_index))
