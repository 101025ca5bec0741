"""Format a finite model of the Raft proof as servers, logs and votes."""

from collections.abc import Iterator, Sequence
from itertools import groupby
from operator import itemgetter
from typing import Any

from seatrial.core.lemma import Facts, Formula, implies
from seatrial.support.text import listed


def is_realistic(s: Any) -> Formula:
    """Return extra constraints that make a counterexample look like a real Raft state.

    Logs have no gaps, every server has a current term, and quorums have at least two members. The proof does
    not need these constraints, and Z3 might not terminate with them.
    """
    return (
        s.forall(lambda n, i: implies(s.has(n, i), s.exists(lambda u, x: s.log(n, i, u, x))))
        & s.forall(
            lambda t, i, j, u, x: implies(
                s.book(t, j, u, x) & (i < j), s.exists(lambda w, y: s.book(t, i, w, y))
            )
        )
        & s.forall(lambda t, i, x: implies(s.book(t, i, s.zero, x), i == s.start))
        & s.forall(lambda n, t: implies(s.left(n, t), s.exists(lambda u: s.reached(n, u) & (t < u))))
        & s.forall(lambda q: s.exists(lambda m, n: s.member(m, q) & s.member(n, q) & (m != n)))
    )


def format_state(facts: Facts) -> Sequence[str]:
    """Return a line for each server, and for each past leader's log that no server still has."""
    servers = sorted({server for server, _ in facts["reached"]})
    server_logs = {_log(facts["log"], server) for server in servers}
    width = max(map(len, server_logs))
    terms = sorted({term for term, *_ in facts["book"]} - {0})
    return [
        *(
            f"{server} {_log(facts['log'], server):{width}}  {', '.join(_server_details(facts, server))}"
            for server in servers
        ),
        *(
            f"the log of the leader of term {term} was {log}"
            for term in terms
            if (log := _log(facts["book"], term)) not in server_logs
        ),
    ]


def _server_details(facts: Facts, n: str) -> Iterator[str]:
    yield f"term {max(term for server, term in facts['reached'] if server == n)}"
    elected = sorted({term for server, term, _ in facts["led"] if server == n})
    if elected:
        yield f"elected in {_terms(elected)}"
    votes = sorted((candidate, term) for server, term, candidate in facts["voted"] if server == n)
    for candidate, group in groupby(votes, key=itemgetter(0)):
        name = "itself" if candidate == n else candidate
        yield f"voted for {name} in {_terms([term for _, term in group])}"
    for term, last in sorted({(term, last) for server, term, last, _ in facts["asked"] if server == n}):
        yield f"asked for votes in term {term} when its log ended at {last}"
    for term in sorted({term for server, term, index in facts["acked"] if server == n and index}):
        last = max(index for server, ack_term, index in facts["acked"] if (server, ack_term) == (n, term))
        yield f"acknowledged entry {last} in term {term}"
    applied = max((index for server, *_, index in facts["applied"] if server == n), default=0)
    if applied:
        yield f"applied entry {applied}"


def _terms(terms: Sequence[int]) -> str:
    return f"term{'s' if len(terms) > 1 else ''} {listed(terms)}"


def _log(entries: frozenset[tuple[Any, ...]], log_owner: object) -> str:
    """Format a log as the terms of its entries, such as ``[1][1][2]``, omitting the sentinel."""
    positions = sorted((index, term) for owner, index, term, _ in entries if owner == log_owner and index)
    return "".join(f"[{term}]" for _, term in positions) or "[]"
