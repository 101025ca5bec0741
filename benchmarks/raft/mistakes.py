"""Measure how many held-out Raft bugs ``check raft`` finds without tailored bounds.

    python benchmarks/raft/mistakes.py [SECONDS [NAME...]]

Each class breaks one rule of `seatrial.model.raft.rules.Raft` and violates a property, some only in a larger
group. None is a built-in mutant. Each is checked with the default parameters, then with widening bounds for
SECONDS (default 60). The output is a Markdown table.

Three other changes are omitted because they are safe:

- Voting for a candidate from an older term: its log was up to date, and it ignores other terms' responses.
- Initializing match indexes to the leader's log length: only acknowledged entries are committed by counting.
- Describing the sent entry as its own predecessor: followers never accept anything.
"""

# ruff: noqa: ARG002, RUF021  # the bugs ignore arguments and omit parentheses

import sys
from collections.abc import Collection, Iterator
from time import perf_counter, process_time

from attrs import evolve

from seatrial.checker.case import CaseSettings
from seatrial.checker.check import check
from seatrial.checker.plan.deepening import deepen
from seatrial.checker.plan.outcome import Outcome
from seatrial.checker.plan.question import NO_LISTENER, Question, Resources
from seatrial.checker.plan.searcher import Searcher
from seatrial.checker.search.budget import time_limit
from seatrial.checker.search.verdict import Limits
from seatrial.model.raft.messages import AppendEntriesResponse, RequestVote, RequestVoteResponse
from seatrial.model.raft.quorum import VoteResult
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import (
    Durable,
    Entry,
    Log,
    Progress,
    Role,
    ServerId,
    Value,
    Volatile,
    last_index,
    term_at,
)
from seatrial.scenarios.raft.scenarios import RAFT


class StandsInTheSameTerm(Raft):
    """A candidate does not increment its term after the first election."""

    def campaign_term(self, current_term: int) -> int:
        return max(current_term, 1)


class OwnVoteNotRecorded(Raft):
    """A candidate counts its own vote, and can still give it to another."""

    def self_vote(self, candidate: ServerId) -> ServerId | None:
        return None


class EarlierVotesKept(Raft):
    """The votes of an earlier election count in the next one."""

    def initial_votes(self, candidate: ServerId, votes: frozenset[ServerId]) -> frozenset[ServerId]:
        return self.record_vote(votes, candidate)


class IndexAndTermSwapped(Raft):
    """A candidate swaps the index and term of its last entry in RequestVote."""

    def last_entry_id(self, log: Log) -> tuple[int, int]:
        return term_at(log, last_index(log)) or 0, last_index(log)


class NextIndexTold(Raft):
    """A candidate reports its next log index instead of its last."""

    def last_entry_id(self, log: Log) -> tuple[int, int]:
        return last_index(log) + 1, term_at(log, last_index(log)) or 0


class SameTermTakenForNewer(Raft):
    """A server treats a message from its current term as one from a newer term."""

    def is_newer_term(self, term: int, current_term: int) -> bool:
        return term >= current_term


class AnyOtherTermAdopted(Raft):
    """A server adopts any term that differs from its own, even an older one."""

    def is_newer_term(self, term: int, current_term: int) -> bool:
        return term != current_term


class LaterTermOrLongerLog(Raft):
    """A log counts as up to date if it has a later last term or is at least as long."""

    def log_is_up_to_date(self, last_log_index: int, last_log_term: int, log: Log) -> bool:
        return last_log_term > (term_at(log, last_index(log)) or 0) or last_log_index >= last_index(log)


class LengthBeforeTerm(Raft):
    """Logs are compared by length first and by last term second."""

    def log_is_up_to_date(self, last_log_index: int, last_log_term: int, log: Log) -> bool:
        return (last_log_index, last_log_term) >= (last_index(log), term_at(log, last_index(log)) or 0)


class AndBeforeOr(Raft):
    """An operator precedence error grants a vote if either the vote is free or the log is up to date."""

    def grants_vote(self, request: RequestVote, candidate: ServerId, durable: Durable) -> bool:
        return (
            self.request_is_current(request, durable.current_term)
            and self.vote_is_free(durable.voted_for, candidate)
            or self.log_is_up_to_date(request.last_log_index, request.last_log_term, durable.log)
        )


class VoteNotRecorded(Raft):
    """A server does not record the vote that it grants."""

    def vote_after_grant(self, voted_for: ServerId | None, candidate: ServerId) -> ServerId | None:
        return voted_for


class AnyRoleCountsVotes(Raft):
    """A server counts votes even when it is no longer a candidate."""

    def counts_vote(self, response: RequestVoteResponse, role: Role, current_term: int) -> bool:
        return response.term == current_term


class HalfRoundedUp(Raft):
    """The vote quorum is half of the servers, rounded up."""

    def vote_quorum(self) -> int:
        return (len(self.servers) + 1) // 2


class MoreForThanAgainst(Raft):
    """An election is won by more votes than refusals."""

    def vote_result(self, granted: frozenset[ServerId], refused: frozenset[ServerId]) -> VoteResult:
        return VoteResult.WON if len(granted) > len(refused) else VoteResult.PENDING


class NoOpOfNoTerm(Raft):
    """The entry that a new leader appends does not carry its term."""

    def entries_on_election(self, term: int) -> tuple[Entry, ...]:
        return (Entry(0, Value("no-op")),)


class CandidateTakesRequests(Raft):
    """A candidate accepts client requests as if it were the leader."""

    def accepts_requests(self, role: Role) -> bool:
        return role is not Role.FOLLOWER


class OldEntriesDropped(Raft):
    """A leader drops the entries of older terms when it appends one of its own."""

    def log_after_request(self, log: Log, entry: Entry) -> Log:
        return (*(old for old in log if old.term == entry.term), entry)


class CountedFromZero(Raft):
    """The leader treats the next index as zero-based and skips an entry."""

    def entries_to_send(self, log: Log, next_index: int) -> tuple[Entry, ...]:
        return log[next_index : next_index + self.batch]


class LastEntriesSent(Raft):
    """A leader always sends the last entries of its log."""

    def entries_to_send(self, log: Log, next_index: int) -> tuple[Entry, ...]:
        return log[-self.batch :]


class MatchToldAsCommitted(Raft):
    """The leader reports a follower's match index as the commit index."""

    def commit_index_to_send(self, commit_index: int, match_index: int) -> int:
        return max(commit_index, match_index)


class OldAcknowledgementCounted(Raft):
    """A leader counts acknowledgements of an earlier term in which it led."""

    def counts_append(self, response: AppendEntriesResponse, role: Role, current_term: int) -> bool:
        return role is Role.LEADER


class SuccessMeansAllSent(Raft):
    """The leader treats any success response as acknowledging the entries it would send now."""

    def acknowledged_index(self, response: AppendEntriesResponse, sent_up_to: int) -> int | None:
        return sent_up_to if response.success else None


class AcknowledgementsCounted(Raft):
    """Each acknowledgement increments the match index."""

    def match_index_after_ack(self, match_index: int, acknowledged: int) -> int:
        return match_index + 1


class NoLowerLimit(Raft):
    """After a rejection, the leader decrements the next index without a lower bound."""

    def next_index_after_rejection(self, next_index: int, match_index: int) -> int:
        return next_index - 1


class SentTakenForStored(Raft):
    """The leader counts replicas by next index instead of match index."""

    def replicas(self, index: int, leader: ServerId, progress: Collection[Progress]) -> frozenset[ServerId]:
        return frozenset((leader, *(follower.peer for follower in progress if follower.next_index >= index)))


class LeaderCountedTwice(Raft):
    """The leader counts itself twice among an entry's replicas."""

    def is_replicated(self, holders: frozenset[ServerId]) -> bool:
        return len(holders) + 1 >= self.commit_quorum()


class WholeLogCommitted(Raft):
    """Once a new entry is replicated, the leader commits its whole log."""

    def leader_commit_index(
        self, durable: Durable, commit_index: int, leader: ServerId, progress: Collection[Progress]
    ) -> int:
        after = super().leader_commit_index(durable, commit_index, leader, progress)
        return last_index(durable.log) if after > commit_index else commit_index


class MissingEntryAccepted(Raft):
    """A follower rejects a conflicting previous entry but accepts a missing one."""

    def match_term(self, log: Log, prev_log_index: int, prev_log_term: int) -> bool:
        return term_at(log, prev_log_index) in {prev_log_term, None}


class LastTermCompared(Raft):
    """A follower compares prevLogTerm with the term of its last entry."""

    def match_term(self, log: Log, prev_log_index: int, prev_log_term: int) -> bool:
        return prev_log_index == 0 or term_at(log, last_index(log)) == prev_log_term


class ConflictStays(Raft):
    """A follower appends entries past the end of its log but never overwrites conflicting ones."""

    def log_after_append(self, log: Log, prev_log_index: int, entries: tuple[Entry, ...]) -> Log:
        return log + entries[max(0, len(log) - prev_log_index) :]


class TailStays(Raft):
    """A follower replaces a conflicting entry but keeps the entries after it."""

    def log_after_append(self, log: Log, prev_log_index: int, entries: tuple[Entry, ...]) -> Log:
        return log[:prev_log_index] + entries + log[prev_log_index + len(entries) :]


class AppendedTakenForCommitted(Raft):
    """A follower commits entries as soon as it appends them."""

    def follower_commit_index(self, commit_index: int, leader_commit: int, last_new_index: int) -> int:
        return max(commit_index, last_new_index)


class OneEntryAcknowledged(Raft):
    """A follower acknowledges one entry per message, even for an empty heartbeat."""

    def index_to_acknowledge(self, prev_log_index: int, entries: tuple[Entry, ...], log: Log) -> int:
        return prev_log_index + 1


class LastEntryNotFlushed(Raft):
    """The last entry is not on disk when it is acknowledged."""

    def persisted_state(self, durable: Durable) -> Durable:
        return evolve(durable, log=durable.log[:-1])


class TermReadFromLog(Raft):
    """After a crash, the current term is that of the last entry."""

    def persisted_state(self, durable: Durable) -> Durable:
        return evolve(durable, current_term=term_at(durable.log, last_index(durable.log)) or 0)


class RestartsAsCandidate(Raft):
    """A server restarts as a candidate."""

    def after_restart(self) -> Volatile:
        return Volatile(role=Role.CANDIDATE)


def measure(mutant: type[Raft], seconds: float) -> tuple[str, ...]:
    """Search for one bug and return its table row."""
    question = Question(CaseSettings.of(RAFT, {}, mutant))
    searcher = Searcher(question, Resources(Limits(seconds=seconds)), NO_LISTENER)
    wall_start, cpu_start = perf_counter(), process_time()
    with time_limit(seconds):
        first = check(RAFT, mutant=mutant)
        outcome = Outcome(main_report=first)
        if not first.trace:
            outcome = outcome.then(deepen(question, outcome, searcher))
    report = outcome.found or outcome.main
    times = f"{perf_counter() - wall_start:.0f}", f"{process_time() - cpu_start:.0f}"
    rule = RAFT.describe_mutant(mutant, mutant.__name__).rule
    defaults, final = first.case.parameters, report.case.parameters
    wider = ", ".join(f"{name} {value}" for name, value in final.items() if value != defaults[name])
    if report.trace is None:
        return mutant.__name__, rule, "no", "no", "", "", "", *times
    found_by_default = first.trace is not None
    steps = str(len(report.trace.actions))
    return (
        mutant.__name__,
        rule,
        "yes" if found_by_default else "no",
        "yes",
        report.trace.property,
        wider,
        steps,
        *times,
    )


def rows(seconds: float, names: Collection[str]) -> Iterator[tuple[str, ...]]:
    """Yield a table row for each selected bug."""
    for mutant in Raft.__subclasses__():
        if mutant.__module__ == __name__ and (not names or mutant.__name__ in names):
            yield measure(mutant, seconds)


if __name__ == "__main__":
    check("raft", {"servers": 1})  # load the kernels
    total = by_default = by_deepening = 0
    headings = ("bug", "rule", "by default", "deepened", "property", "wider", "steps", "s", "CPU s")
    print(f"| {' | '.join(headings)} |\n|{'---|' * len(headings)}")
    for row in rows(float(sys.argv[1]) if len(sys.argv) > 1 else 60, sys.argv[2:]):
        print(f"| {' | '.join(row)} |", flush=True)
        total += 1
        by_default += row[headings.index("by default")] == "yes"
        by_deepening += row[headings.index("deepened")] == "yes"
    print(f"\nOf {total} bugs, the default parameters find {by_default} and deepening finds {by_deepening}.")
