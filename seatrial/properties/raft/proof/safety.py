"""The safety properties in Figure 3 of the Raft paper, which follow from the inductive invariant.

See `relations` for the vocabulary; ``s.book(t, ...)`` is the log of the leader of term t.
"""

from typing import Any

from seatrial.core.lemma import Formula, conjunct, implies, same


@conjunct(cites="Raft paper §5.2")
def election_safety(s: Any) -> Formula:
    """At most one leader can be elected in a given term."""
    return s.forall(lambda n, o, t, q, r: implies(s.led(n, t, q) & s.led(o, t, r), n == o))


@conjunct(cites="Raft paper §5.3")
def log_matching(s: Any) -> Formula:
    """Logs that have an entry with the same index and term are identical up to that entry."""
    return s.forall(
        lambda n, o, i, j, u, w, x, y, z: implies(
            s.log(n, i, u, x) & s.log(o, i, u, y) & (j <= i),
            (x == y) & same(s.log(n, j, w, z), s.log(o, j, w, z)),
        )
    )


@conjunct(cites="Raft paper §5.4")
def leader_completeness(s: Any) -> Formula:
    """An entry committed in a term is in the logs of the leaders of all later terms."""
    return s.forall(
        lambda n, t, w, c, i, u, x, q: implies(
            s.counted(t, c) & (i <= c) & (t < w) & s.led(n, w, q),
            same(s.book(w, i, u, x), s.book(t, i, u, x)),
        )
    )


@conjunct(cites="Raft paper §5.4.3")
def state_machine_safety(s: Any) -> Formula:
    """No two servers apply different entries at the same index."""
    return s.forall(
        lambda n, o, t, w, c, k, i, u, v, x, y: implies(
            s.applied(n, t, c, i) & s.log(n, i, u, x) & s.applied(o, w, k, i) & s.log(o, i, v, y),
            (u == v) & (x == y),
        )
    )


CONCLUSIONS = (election_safety, log_matching, leader_completeness, state_machine_safety)


@conjunct(cites="Raft paper §5.3")
def leader_append_only(before: Any, after: Any) -> Formula:
    """A leader never overwrites or deletes entries in its log; it only appends."""
    return before.forall(
        lambda n, t, q, i, u, x: implies(
            before.led(n, t, q) & ~before.left(n, t) & ~after.left(n, t) & before.log(n, i, u, x),
            after.log(n, i, u, x),
        )
    )


@conjunct(cites="Raft paper §5.4.3")
def applied_entry_is_kept(before: Any, after: Any) -> Formula:
    """A server keeps every entry that it has applied."""
    return before.forall(
        lambda n, t, c, i, u, x: implies(
            before.applied(n, t, c, i) & before.log(n, i, u, x), after.log(n, i, u, x)
        )
    )


PRESERVED = (leader_append_only, applied_entry_is_kept)
