"""Bugs in Raft log replication."""

from seatrial.core.rule import mutant
from seatrial.model.raft.messages import AppendEntriesResponse
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Entry, Log, Role, last_index


@mutant("match-index-too-high", cites="Raft paper §5.3; CCF#6016, RavenDB#9325")
class MatchIndexTooHigh(Raft):
    """A follower acknowledges the length of its log. Conflicting entries count as replicas."""

    def index_to_acknowledge(self, prev_log_index: int, entries: tuple[Entry, ...], log: Log) -> int:
        return last_index(log)


@mutant("truncate-without-conflict", cites="Raft paper §5.3, Figure 2; akka-raft#66, CCF#5991, raftos#26")
class TruncateWithoutConflict(Raft):
    """A follower truncates its log after each message. A late message removes committed entries."""

    def log_after_append(self, log: Log, prev_log_index: int, entries: tuple[Entry, ...]) -> Log:
        return log[:prev_log_index] + entries


@mutant("match-index-regress", cites="Raft paper, Figure 2 (state: matchIndex); raftos#25, raft.tla#18")
class MatchIndexRegress(Raft):
    """A late acknowledgement replaces a newer one. The leader's match index decreases."""

    def match_index_after_ack(self, match_index: int, acknowledged: int) -> int:
        return acknowledged


@mutant("stale-term-append-accepted", cites="Raft paper §5.1, Figure 2 (AppendEntries 1)")
class StaleTermAppendAccepted(Raft):
    """A follower accepts the entries of a stale leader. They overwrite committed entries."""

    def accepts_leader(self, term: int, current_term: int) -> bool:
        return True


@mutant("no-prev-term-check", cites="Raft paper §5.3, Figure 2 (AppendEntries 2)")
class NoPrevTermCheck(Raft):
    """A follower checks prevLogIndex but not prevLogTerm. It appends to a log that has diverged."""

    def match_term(self, log: Log, prev_log_index: int, prev_log_term: int) -> bool:
        return prev_log_index <= last_index(log)


@mutant("nack-treated-as-ack", cites="Raft paper §5.3; CCF (NSDI 2025, Table 2)")
class NackTreatedAsAck(Raft):
    """A leader counts a rejection as an acknowledgement. It commits unreplicated entries."""

    def acknowledged_index(self, response: AppendEntriesResponse, sent_up_to: int) -> int | None:
        return response.match_index if response.success else sent_up_to


@mutant("overwrite-without-truncate", cites="Raft paper §5.3, Figure 2 (AppendEntries 3); mofa#1150")
class OverwriteWithoutTruncate(Raft):
    """A follower overwrites conflicting entries without truncating. Stale entries follow new ones."""

    def log_after_append(self, log: Log, prev_log_index: int, entries: tuple[Entry, ...]) -> Log:
        return log[:prev_log_index] + entries + log[prev_log_index + len(entries) :]


@mutant("stale-term-ack-counted", cites="Raft paper §5.1; Students' Guide to Raft, Term confusion")
class StaleTermAckCounted(Raft):
    """A leader counts acknowledgements from an older term. They refer to entries since replaced."""

    def counts_append(self, response: AppendEntriesResponse, role: Role, current_term: int) -> bool:
        return role is Role.LEADER
