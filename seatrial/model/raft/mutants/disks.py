"""Bugs in persisting Raft state before responding."""

from seatrial.core.process import replace
from seatrial.core.rule import mutant
from seatrial.model.raft.disk.rules import AsyncWrites
from seatrial.model.raft.disk.state import Write
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Durable, Log


@mutant(
    "vote-not-persisted",
    cites="Raft paper, Figure 2 (state: votedFor); seaweedfs/raft#9; "
    "the risk is described in hashicorp/raft#661",
)
class VoteNotPersisted(Raft):
    """A vote is not on disk when it is sent. After a restart, the server votes for another candidate."""

    def persisted_state(self, durable: Durable) -> Durable:
        return replace(durable, voted_for=None)


@mutant("term-not-persisted", cites="Raft paper, Figure 2 (state: currentTerm); raft.tla PR#5")
class TermNotPersisted(Raft):
    """The term is not on disk when a server responds. After a restart, it votes in that term again."""

    def persisted_state(self, durable: Durable) -> Durable:
        return replace(durable, current_term=0)


@mutant(
    "ack-before-fsync",
    cites="Raft paper, Figure 2 (state); etcd#10166, tikv#994; the risk is described in etcd#14370",
)
class AckBeforeFsync(Raft):
    """Entries are acknowledged before they are on disk. After a crash, a later leader lacks them."""

    def persisted_state(self, durable: Durable) -> Durable:
        return replace(durable, log=())


@mutant("ack-while-writing", cites="Raft paper, Figure 2 (state); Ongaro's dissertation §10.2.1")
class AckWhileWriting(AsyncWrites):
    """A follower acknowledges entries that are only in its memory. The leader counts a copy too many."""

    def index_to_confirm(self, matched: int, synced: int) -> int | None:
        return matched


@mutant(
    "leader-counts-unsynced-entry",
    cites="Ongaro's dissertation §10.2.1; the risk is described in goraft/raft#150",
)
class LeaderCountsUnsyncedEntry(AsyncWrites):
    """A leader counts its own copy of an entry before it is synced. It commits on a minority of disks."""

    def counts_own_entry(self, index: int, synced: int) -> bool:
        return True


@mutant("truncation-keeps-synced-index", cites="rabbitmq/ra#637")
class TruncationKeepsSyncedIndex(AsyncWrites):
    """A truncation does not lower the synced index. The entries that replace the old ones count as synced."""

    def synced_after_truncation(self, synced: int, kept: int) -> int:
        return synced


@mutant("late-write-confirms-new-entries", cites="rabbitmq/ra#516")
class LateWriteConfirmsNewEntries(AsyncWrites):
    """A completed write is matched by its index alone. It confirms entries that have since replaced it."""

    def synced_after_write(self, synced: int, write: Write, pending: tuple[Write, ...], log: Log) -> int:
        return min(write.last_index, len(log))
