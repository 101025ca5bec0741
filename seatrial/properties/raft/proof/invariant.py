"""The inductive invariant that implies the safety properties in Figure 3 of the Raft paper.

Each function is one conjunct over the abstract state `s`, and its docstring appears in reports. See
`relations` for the vocabulary; in particular, ``s.book(t, ...)`` is the log of the leader of term t.
"""

from typing import Any

from seatrial.core.lemma import Formula, conjunct, implies, same


def has_log(s: Any, t: Any) -> Formula:
    """Return the formula that term t has a leader's log, which holds for term 0 and after an election."""
    return s.book(t, s.start, s.zero, s.nothing)


# Votes


@conjunct(cites="Raft paper §5.1")
def terms_are_monotonic(s: Any) -> Formula:
    """A server that has reached a term has left all earlier terms. Every server has reached term 0."""
    return s.forall(
        lambda n, t, u: (
            s.reached(n, s.zero)
            & implies(s.reached(n, t) & (u < t), s.left(n, u))
            & implies(s.left(n, t), s.reached(n, t))
        )
    )


@conjunct(cites="Raft paper §5.2")
def vote_term_is_reached(s: Any) -> Formula:
    """A server has reached every term in which it cast or requested a vote."""
    return s.forall(
        lambda m, n, t, i, u: (
            implies(s.voted(m, t, n), s.reached(m, t) & s.reached(n, t))
            & implies(s.asked(n, t, i, u), s.reached(n, t) & (t != s.zero))
        )
    )


@conjunct(cites="Raft paper §5.2")
def one_vote(s: Any) -> Formula:
    """A server votes for at most one candidate in a term."""
    return s.forall(lambda m, n, o, t: implies(s.voted(m, t, n) & s.voted(m, t, o), n == o))


@conjunct(cites="Raft paper §5.2")
def leaders_have_a_quorum(s: Any) -> Formula:
    """A server that was elected in a term has reached it, and all members of a quorum voted for it."""
    return s.forall(
        lambda m, n, t, q: implies(
            s.led(n, t, q), s.reached(n, t) & (t != s.zero) & implies(s.member(m, q), s.voted(m, t, n))
        )
    )


@conjunct(cites="Raft paper §5.4.1")
def vote_requests_agree(s: Any) -> Formula:
    """All vote requests of a candidate in one term carry the same last log index and term."""
    return s.forall(
        lambda n, t, i, j, u, w: implies(s.asked(n, t, i, u) & s.asked(n, t, j, w), (i == j) & (u == w))
    )


# Logs


@conjunct(cites="Raft paper §5.3")
def logs_start_with_sentinel(s: Any) -> Formula:
    """Every log, including each past leader's, starts with the sentinel entry at index 0."""
    return s.forall(
        lambda n, t, q: s.log(n, s.start, s.zero, s.nothing) & implies(s.led(n, t, q), has_log(s, t))
    )


@conjunct(cites="Raft paper §5.3")
def logs_have_no_gaps(s: Any) -> Formula:
    """A log's indices are contiguous, and it has no entry beyond its end."""
    return s.forall(
        lambda n, i, j, u, x: (
            implies(s.log(n, i, u, x), s.has(n, i)) & implies(s.has(n, i) & (j <= i), s.has(n, j))
        )
    )


@conjunct(cites="Raft paper §5.3")
def one_entry_at_an_index(s: Any) -> Formula:
    """A log has at most one entry at an index."""
    return s.forall(
        lambda n, t, i, u, w, x, y: (
            implies(s.log(n, i, u, x) & s.log(n, i, w, y), (u == w) & (x == y))
            & implies(s.book(t, i, u, x) & s.book(t, i, w, y), (u == w) & (x == y))
        )
    )


@conjunct(cites="Raft paper §5.3")
def log_matches_entry_leader(s: Any) -> Formula:
    """A log with an entry of term u matches the log of u's leader up to that entry."""
    return s.forall(
        lambda n, i, j, u, w, x, y: implies(
            s.log(n, i, u, x),
            s.book(u, i, u, x) & implies(j <= i, same(s.log(n, j, w, y), s.book(u, j, w, y))),
        )
    )


@conjunct(cites="Raft paper §5.3")
def leader_log_matches_entry_leader(s: Any) -> Formula:
    """A leader's log matches, up to each entry, that of the entry's creator, and has no later terms."""
    return s.forall(
        lambda t, i, j, u, w, x, y: implies(
            s.book(t, i, u, x),
            (u <= t) & s.book(u, i, u, x) & implies(j <= i, same(s.book(t, j, w, y), s.book(u, j, w, y))),
        )
    )


@conjunct(cites="Raft paper §5.3")
def entry_term_is_reached(s: Any) -> Formula:
    """A server has reached the term of each of its entries."""
    return s.forall(lambda n, i, u, x: implies(s.log(n, i, u, x), s.reached(n, u)))


@conjunct(cites="Raft paper §5.3")
def leaders_keep_their_log(s: Any) -> Formula:
    """During its term, a leader's log equals the log recorded for that term."""
    return s.forall(
        lambda n, t, q, i, u, x: implies(
            s.led(n, t, q) & ~s.left(n, t), same(s.log(n, i, u, x), s.book(t, i, u, x))
        )
    )


@conjunct(cites="Raft paper §5.3")
def entries_come_from_leaders(s: Any) -> Formula:
    """A log is recorded only for term 0 and for terms with an elected leader."""
    return s.forall(
        lambda t, i, u, x: implies(s.book(t, i, u, x), (t == s.zero) | s.exists(lambda n, q: s.led(n, t, q)))
    )


# Commits


@conjunct(cites="Raft paper §5.3")
def acknowledged_logs_match(s: Any) -> Formula:
    """A server's log matches the leader's up to the last index it acknowledged in its current term."""
    return s.forall(
        lambda m, n, t, i, j, u, x, q: implies(
            s.acked(m, t, i),
            s.reached(m, t)
            & has_log(s, t)
            & implies(s.led(n, t, q) & ~s.left(n, t), s.has(n, i))
            & implies(j <= i, s.acked(m, t, j))
            & implies(~s.left(m, t) & (j <= i), s.has(m, i) & same(s.log(m, j, u, x), s.book(t, j, u, x))),
        )
    )


@conjunct(cites="Raft paper §5.4.1")
def acknowledged_entry_is_kept(s: Any) -> Formula:
    """A server that acknowledged an entry in the entry's term keeps it until a leader lacks it."""
    return s.forall(
        lambda m, t, i, x: implies(
            s.acked(m, t, i) & s.book(t, i, t, x) & ~s.lost(t, i, t, x), s.log(m, i, t, x)
        )
    )


@conjunct(cites="Raft paper §5.4.1")
def voters_compare_logs(s: Any) -> Formula:
    """Until a leader lacks an entry, servers that acknowledged it vote only for logs at least as recent."""
    return s.forall(
        lambda m, n, w, t, i, j, u, x: implies(
            s.voted(m, w, n)
            & s.asked(n, w, i, u)
            & (t < w)
            & s.acked(m, t, j)
            & s.book(t, j, t, x)
            & ~s.lost(t, j, t, x),
            (t < u) | ((t == u) & (j <= i)),
        )
    )


@conjunct(cites="Raft paper §5.4.3")
def later_leaders_keep_entry(s: Any) -> Formula:
    """An entry that every later leader had when elected stays in all of their logs."""
    return s.forall(
        lambda w, t, i, j, u, v, x, y: implies(
            s.book(w, j, v, y) & (t < w) & ~s.lost(t, i, u, x), s.book(w, i, u, x)
        )
    )


@conjunct(cites="Raft paper §5.4.3")
def lost_entry_is_uncommitted(s: Any) -> Formula:
    """If a later leader lacks an entry, a member of each quorum left its term without acknowledging it."""
    return s.forall(
        lambda t, i, x, q: implies(
            s.lost(t, i, t, x),
            s.exists(lambda m: s.member(m, q) & s.left(m, t) & ~(s.acked(m, t, i) & s.book(t, i, t, x))),
        )
    )


@conjunct(cites="Raft paper §5.4.2")
def committed_by_counting(s: Any) -> Formula:
    """An entry committed by counting replicas is from the leader's term and acknowledged by a quorum."""
    return s.forall(
        lambda t, i: implies(
            s.counted(t, i),
            s.exists(lambda x: s.book(t, i, t, x))
            & s.exists(lambda q: s.forall(lambda m: implies(s.member(m, q), s.acked(m, t, i)))),
        )
    )


@conjunct(cites="Raft paper §5.4.3")
def applied_prefix_matches_leader(s: Any) -> Formula:
    """The applied prefix of a server's log matches the log of the leader that committed it."""
    return s.forall(
        lambda n, t, c, i, j, u, x: implies(
            s.applied(n, t, c, i),
            s.counted(t, c)
            & (i <= c)
            & s.reached(n, t)
            & s.has(n, i)
            & implies(j <= i, same(s.log(n, j, u, x), s.book(t, j, u, x))),
        )
    )


INVARIANT = (
    *(terms_are_monotonic, vote_term_is_reached, one_vote, leaders_have_a_quorum),
    *(vote_requests_agree, logs_start_with_sentinel, logs_have_no_gaps, one_entry_at_an_index),
    *(log_matches_entry_leader, leader_log_matches_entry_leader, entry_term_is_reached),
    *(leaders_keep_their_log, entries_come_from_leaders, acknowledged_logs_match, acknowledged_entry_is_kept),
    *(voters_compare_logs, later_leaders_keep_entry),
    *(lost_entry_is_uncommitted, committed_by_counting, applied_prefix_matches_leader),
)
