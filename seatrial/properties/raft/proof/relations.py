"""The abstract Raft state in first-order logic: sorts, relations, axioms and the initial state.

The sorts are uninterpreted, so the numbers of servers, quorums, terms, indices and values are unbounded.
Every log starts with a sentinel entry of term 0 at index 0, which avoids a special case for empty logs.

Crashes and network faults need no steps. Each relation represents either durable state or a past event. A
sent message is a fact that stays true, so its receiver may act on it at any time, repeatedly or never.
"""

from typing import Any

from seatrial.core.lemma import Formula, Updates, conjunct

SORTS = {
    **dict.fromkeys("nmo", "server"),
    **dict.fromkeys("qr", "quorum"),
    **dict.fromkeys("tuvw", "term"),
    **dict.fromkeys("ijkc", "index"),
    **dict.fromkeys("xyz", "value"),
}
"""The sort of a variable, by the first letter of its name."""

RELATIONS = {
    "reached": "nt",  # n has been in the term t, or in a later one
    "left": "nt",  # n has been in a term after t
    "voted": "mtn",  # m voted for n in t
    "asked": "ntiu",  # n asked for votes in t; the last entry of its log was at i, of term u
    "led": "ntq",  # n was elected in t with the votes of q
    "log": "niux",  # n has at index i the entry of term u with the value x
    "has": "ni",  # the log of n reaches index i
    "book": "tiux",  # like "log", for the leader of t at the latest point in its term
    "acked": "mti",  # m acknowledged to the leader of t that their logs match up to i
    "lost": "tiux",  # a leader of a term after t was elected without this entry
    "counted": "ti",  # the leader of t committed index i by counting replicas
    "applied": "ntci",  # n applied its log up to i because the leader of t committed index c
}
"""The mutable relations and their argument sorts. Some, such as "book", are history variables."""

CONSTANTS = {"zero": "t", "start": "i", "nothing": "x"}
"""The term, index and value of the sentinel entry."""


@conjunct(cites="Raft paper §5.2; the lemma majorities-intersect")
def quorums_intersect(s: Any) -> Formula:
    """Any two quorums intersect."""
    return s.forall(lambda q, r: s.exists(lambda n: s.member(n, q) & s.member(n, r)))


def initial_state(s: Any) -> Updates:
    """Return the initial state: every server is in term 0 with only the sentinel entry in its log."""

    def entry(t: Any, i: Any, u: Any, x: Any) -> Formula:
        return (t == s.zero) & (i == s.start) & (u == s.zero) & (x == s.nothing)

    return {
        "reached": lambda n, t: t == s.zero,
        "log": lambda n, i, u, x: entry(s.zero, i, u, x),
        "has": lambda n, i: i == s.start,
        "book": entry,
        "acked": lambda m, t, i: (t == s.zero) & (i == s.start),
        "counted": lambda t, i: (t == s.zero) & (i == s.start),
        "applied": lambda n, t, c, i: (t == s.zero) & (c == s.start) & (i == s.start),
    }


def is_current_term(s: Any, n: Any, t: Any) -> Formula:
    """Return the formula that t is the current term of n."""
    return s.reached(n, t) & ~s.left(n, t)


def is_last_entry(s: Any, n: Any, i: Any, u: Any, x: Any) -> Formula:
    """Return the formula that the last entry of n has index i, term u and value x."""
    return s.log(n, i, u, x) & s.forall(lambda j: ~s.has(n, j) | (j <= i))
