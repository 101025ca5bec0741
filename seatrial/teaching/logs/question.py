"""Validate logs that are written as the terms of their entries."""

from collections.abc import Iterable, Sequence
from itertools import combinations

from attrs import frozen

from seatrial.core.errors import WrongUsage, unknown_name
from seatrial.model.raft import quorum
from seatrial.support.text import say
from seatrial.teaching.logs.reader import parse_logs

Log = tuple[int, ...]
"""The term of each entry. An entry is identified by the log that ends with it."""

MAX_SERVERS = 7
MAX_ENTRIES = 20
MAX_TERM = 20


def format_logs(logs: Iterable[Log]) -> str:
    return " / ".join(" ".join(map(str, log)) or "-" for log in logs)


def holds(log: Log, entry: Log) -> bool:
    """Return whether a log contains an entry, which is given as the log that ends with that entry."""
    return log[: len(entry)] == entry


def rank(log: Log) -> tuple[int, int]:
    """Return the last term and index, which decide how up to date a log is (§5.4.1)."""
    return max(log, default=0), len(log)


@frozen
class Question:
    """A set of Raft logs to analyse, by server name. A log of None is unknown.

    `term`, if given, is the highest term of any server, and `leader` is the leader of the highest term.
    """

    logs: dict[str, Log | None]
    term: int | None
    leader: str | None

    @property
    def known(self) -> dict[str, Log]:
        return {name: log for name, log in self.logs.items() if log is not None}

    @property
    def entries(self) -> list[Log]:
        """The distinct entries of the known logs, sorted by index. Each is the log that ends with it."""
        entries = {log[: index + 1] for log in self.known.values() for index in range(len(log))}
        return sorted(entries, key=lambda entry: (len(entry), entry))

    @property
    def last_term(self) -> int:
        return max(map(max, self.entries), default=0)

    @property
    def majority(self) -> int:
        return quorum.majority(len(self.logs))

    def broken_rule(self) -> str | None:
        """Return a reason why the logs cannot occur, if there is one that needs no search."""
        for name, log in self.known.items():
            if list(log) != sorted(log):
                return say("the terms decrease in the log of {}", name)
        for (first, left), (second, right) in combinations(self.known.items(), 2):
            for term in sorted({*left} & {*right}):
                if left[: left.index(term)] != right[: right.index(term)]:
                    return say(
                        "{} and {} differ before their first entry of term {}, which only one leader wrote",
                        first,
                        second,
                        term,
                    )
        if self.term is not None and self.term < self.last_term:
            return say("an entry of term {} cannot exist in term {}", self.last_term, self.term)
        if self.leader in self.known:
            ahead = sum(rank(log) > rank(self.known[self.leader]) for log in self.known.values())
            if len(self.logs) - ahead < self.majority:
                return say("{} gets no majority, because too many logs are more up to date", self.leader)
        return None


def make_question(
    logs: Sequence[Sequence[int] | None] | str, term: int | None, leader: str | None
) -> Question:
    """Validate logs, given as text or as lists of terms, and return a `Question` with servers n1, n2, ….

    Raises WrongUsage if an argument is invalid or too large.
    """
    if isinstance(logs, str):
        logs = parse_logs(logs)
    if not isinstance(logs, list | tuple) or not all(isinstance(log, list | tuple | None) for log in logs):
        raise WrongUsage("invalid logs; pass a list of terms or None for each server, as in [[1, 2], None]")
    if not 1 <= len(logs) <= MAX_SERVERS:
        raise WrongUsage(f"there are {len(logs)} logs; give 1 to {MAX_SERVERS}")
    named = {f"n{number}": None if log is None else tuple(log) for number, log in enumerate(logs, start=1)}
    question = Question(named, term, leader)
    for name, log in question.known.items():
        if len(log) > MAX_ENTRIES:
            raise WrongUsage(f"the log of {name} has {len(log)} entries; give at most {MAX_ENTRIES}")
        for value in log:
            if type(value) is not int or not 1 <= value <= MAX_TERM:
                raise WrongUsage(
                    f"invalid term in the log of {name}: {value!r}; "
                    f"give a separate number from 1 to {MAX_TERM} for each entry"
                )
    if term is not None and (type(term) is not int or not 0 <= term <= MAX_TERM):
        raise WrongUsage(f"invalid term: {term!r}; use a number from 0 to {MAX_TERM}")
    if leader not in (None, *named):
        raise unknown_name("server", str(leader), named, owner="the cluster")
    return question
