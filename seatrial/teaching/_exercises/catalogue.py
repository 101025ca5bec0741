"""The five exercises. Each begins with the bug of a built-in mutant.

A browser visits only a few thousand states in a second. So each search starts just before a decision that the
rule must get right, and allows only the steps that lead to the damage.
"""

from collections.abc import Callable, Iterator, Mapping
from itertools import combinations_with_replacement, product
from typing import Any

from attrs import frozen

from seatrial.model.raft.initial_states import ScriptedTerm
from seatrial.model.raft.mutants import commitment, logs, votes
from seatrial.model.raft.quorum import majority
from seatrial.model.raft.state import Entry, Log, ServerId, Value
from seatrial.scenarios.raft.figures import N1, N2, N3
from seatrial.support.text import say

Call = tuple[int, Mapping[str, Any]]
"""The number of servers, and the arguments of a rule by their names in `Raft`."""


@frozen(kw_only=True)
class Search:
    """An exhaustive search, which begins after the terms of `start`.

    Attributes:
        candidates: The servers that may start an election, for the term that follows.
        replicates: Whether leaders send AppendEntries.
        requests: The number of further client requests.
        in_flight: The most messages in flight, or None for no limit.
    """

    description: str
    servers: int = 3
    start: tuple[ScriptedTerm, ...] = ()
    candidates: tuple[ServerId, ...] = (N1, N2, N3)
    replicates: bool = False
    requests: int = 0
    in_flight: int | None = None


@frozen(kw_only=True)
class Exercise:
    """A rule to repair.

    Attributes:
        mutant: The class whose version of the `rule` the student gets.
        help: Explains the names that the rule can use.
        calls: Yields calls that can occur in Raft, on which an answer must agree with Raft's rule.
        if_strict: The harm of a rule that is safe, but refuses too much.
        if_lenient: The harm of a rule that allows too much.
        harmless_calls: The calls on which an answer may differ, for the reason in `if_harmless`.
        helpers: Functions that belong to the solution.
    """

    title: str
    task: str
    help: str
    rule: str
    mutant: type
    searches: tuple[Search, ...]
    calls: Callable[[], Iterator[Call]]
    if_strict: str
    if_lenient: str
    harmless_calls: tuple[Call, ...] = ()
    if_harmless: str = ""
    helpers: tuple[Callable[..., Any], ...] = ()


def _terms() -> list[int]:
    """Return small terms and a large one. That is a new object each time, so that ``is`` fails on it."""
    return [1, 2, 3, 4, int("1000")]


def _logs() -> Iterator[Log]:
    for length in range(4):
        for terms in combinations_with_replacement(_terms(), length):
            yield tuple(Entry(term, Value(f"v{index}")) for index, term in enumerate(terms, start=1))


def _log_calls(index_name: str, term_name: str) -> Iterator[Call]:
    """Pair logs with the index and term of an entry. The huge index exposes a weighted sum of the two."""
    for log in _logs():
        for index, term in [(0, 0), *product((1, 2, 3, 4, 10**12), _terms())]:
            yield 3, {index_name: index, term_name: term, "log": log}


def _vote_calls() -> Iterator[Call]:
    """One name contains another, so that ``in`` fails on them."""
    for voted_for, candidate in product((None, N1, N2, N3, "n10"), ("n1", "n2", "n3", "n10")):
        yield 10, {"voted_for": voted_for, "candidate": ServerId(candidate)}


def _commit_call(term: int, current_term: int) -> Call:
    return 3, {"entry": Entry(term, Value("v1")), "current_term": current_term}


def _commit_calls() -> Iterator[Call]:
    for current_term, term in product(_terms(), _terms()):
        if term <= current_term:
            yield _commit_call(term, current_term)


LOG_HELP = say(
    "log is a tuple of entries, each with a term. Indexes start at 1. last_index(log) is its length. "
    "term_at(log, index) is the term of an entry: 0 at index 0, and None beyond the end."
)

EXERCISES = {
    "majority": Exercise(
        title=say("The size of a majority"),
        task=say(
            "How many votes does a candidate need, including its own? Return the smallest number with which "
            "two candidates cannot both win a term. The checker begins with four servers, but your formula "
            "must suit any number."
        ),
        help=say("self.servers is a tuple of the names of all servers."),
        rule="vote_quorum",
        mutant=votes.QuorumHalf,
        searches=(
            Search(description=say("Four new servers hold an election."), servers=4, candidates=(N1, N2)),
            Search(description=say("Three new servers hold an election."), candidates=(N1, N2)),
            Search(description=say("Two new servers hold an election."), servers=2, candidates=(N1, N2)),
        ),
        calls=lambda: ((servers, {}) for servers in (4, 5, 3, 6, 7, 2, 1, *range(8, 21), 51, 101)),
        if_strict=say("The cluster must be able to elect a leader while a minority is down."),
        if_lenient=say("Two candidates can then both get enough votes in one term."),
        helpers=(majority,),
    ),
    "one-vote": Exercise(
        title=say("One vote per term"),
        task=say(
            "A candidate asks a server for its vote. Return whether that vote is still available to this "
            "candidate. A candidate may ask again if the reply was lost."
        ),
        help=say("voted_for is the name of the server that got the vote in this term, or None."),
        rule="vote_is_free",
        mutant=votes.VoteTwice,
        searches=(Search(description=say("Three new servers hold an election.")),),
        calls=_vote_calls,
        if_strict=say("A candidate can then lose an election that it should win."),
        if_lenient=say("A server can then vote for two candidates in one term."),
    ),
    "up-to-date": Exercise(
        title=say("The up-to-date check"),
        task=say(
            "A candidate sends the index and the term of its last entry. Return whether its log is at least "
            "as up to date as the voter's log, so that no leader lacks a committed entry."
        ),
        help=LOG_HELP,
        rule="log_is_up_to_date",
        mutant=votes.CompareLengthOnly,
        searches=(
            Search(
                description=say("n3 has an empty log, and lacks a committed entry."), start=((N1, [(N2,)]),)
            ),
            Search(
                description=say("n3 has only the first of two committed entries."),
                start=((N1, [(N2, N3), (N2,)]),),
            ),
            Search(
                description=say("n3 has the longest log, but lacks a committed entry of a later term."),
                start=((N3, [(), ()]), (N1, [(N2,)])),
            ),
            Search(
                description=say("All logs begin alike, but n3 lacks a committed entry of a later term."),
                start=((N3, [(N1, N2), ()]), (N1, [(N2,)])),
            ),
        ),
        calls=lambda: _log_calls("last_log_index", "last_log_term"),
        if_strict=say("A candidate can then lose an election that it should win."),
        if_lenient=say("A candidate that lacks a committed entry may then be elected."),
    ),
    "consistency": Exercise(
        title=say("The consistency check"),
        task=say(
            "A leader sends new entries, with the index and the term of the entry before them. Return "
            "whether the follower may add them to its log."
        ),
        help=LOG_HELP,
        rule="match_term",
        mutant=logs.NoPrevTermCheck,
        searches=tuple(
            Search(
                description=description, start=start, candidates=(), replicates=True, requests=1, in_flight=2
            )
            for description, start in (
                (say("n3 has an empty log, and lacks a committed entry."), ((N1, [(N2,)]), (N2, []))),
                (say("n3 has only the first of two committed entries."), ((N1, [(N2, N3), (N2,)]), (N2, []))),
                (
                    say("The first entry of n3 is older than the leader's."),
                    ((N3, [()]), (N1, [(N2,)]), (N2, [])),
                ),
                (
                    say("The first entry of n3 is newer than the leader's."),
                    ((N1, [()]), (N3, [()]), (N1, [])),
                ),
            )
        ),
        calls=lambda: _log_calls("prev_log_index", "prev_log_term"),
        if_strict=say("A follower that rejects matching entries may never catch up."),
        if_lenient=say("A follower can then add entries to a log that differs from the leader's."),
    ),
    "commit": Exercise(
        title=say("The commit rule"),
        task=say(
            "A leader learns that a majority has stored an entry. Return whether that is enough to commit "
            "the entry, and with it all earlier ones."
        ),
        help=say("entry.term is the term in which the entry was created. current_term is the leader's term."),
        rule="is_committed_by_counting",
        mutant=commitment.CommitOldTermByCount,
        searches=(
            Search(
                description=say("The leader n1 has entries of terms 1 and 3, and n3 has one of term 2."),
                start=((N1, [()]), (N3, [()]), (N1, [()])),
                candidates=(N3,),
                replicates=True,
                in_flight=2,
            ),
        ),
        calls=_commit_calls,
        if_strict=say("Clients may then wait forever for an entry to be committed."),
        if_lenient=say(
            "A server with an entry of a term in between can still win, and overwrite this entry."
        ),
        harmless_calls=tuple(_commit_call(term, term + 1) for term in _terms()),
        if_harmless=say(
            "Unlike Raft's rule, it commits an entry of the previous term. That is safe, because no other "
            "leader can have come between the two terms."
        ),
    ),
}
