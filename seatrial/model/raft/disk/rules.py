"""Rules for a log that is written asynchronously."""

from collections.abc import Collection

from attrs import frozen

from seatrial.core.errors import WrongUsage
from seatrial.core.rule import rule
from seatrial.model.raft.disk.state import Write
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Log, Progress, ServerId

__all__ = ["AsyncWrites"]


@frozen
class AsyncWrites(Raft):
    """Raft in which a server goes on working while its log is being written.

    In each rule, `synced` is the last index that the server believes to be on its disk.
    """

    @rule(cites="Raft paper, Figure 2 (state); Ongaro's dissertation §10.2.1")
    def index_to_confirm(self, matched: int, synced: int) -> int | None:
        """A follower acknowledges the entries that match its leader's only once they are synced.

        None sends no response. While the answer is below `matched`, this is asked again after each write.
        """
        return matched if matched <= synced else None

    @rule(cites="Ongaro's dissertation §10.2.1")
    def counts_own_entry(self, index: int, synced: int) -> bool:
        """A leader sends an entry before it is synced, but counts its own copy only afterwards."""
        return index <= synced

    @rule(cites="Raft paper §5.3; Ongaro's dissertation §10.2.1")
    def replicas(self, index: int, leader: ServerId, progress: Collection[Progress]) -> frozenset[ServerId]:
        """An entry is on the followers whose match index reaches it, and on the leader once it is synced."""
        if self.synced_ is None:
            raise WrongUsage(
                f"{type(self).__name__} derives from AsyncWrites, but these servers have no disk that lags; "
                "derive it from Raft, or run it with: seatrial check raft+async-writes --mutant NAME"
            )
        holders = super().replicas(index, leader, progress)
        return holders if self.counts_own_entry(index, self.synced_) else holders - {leader}

    @rule(cites="rabbitmq/ra#637")
    def synced_after_truncation(self, synced: int, kept: int) -> int:
        """After a truncation, only the `kept` entries before it can still count as synced."""
        return min(synced, kept)

    @rule(cites="rabbitmq/ra#516; etcd-io/raft (async_storage_writes_append_aba_race.txt)")
    def synced_after_write(self, synced: int, write: Write, pending: tuple[Write, ...], log: Log) -> int:
        """A completed write is synced up to the first entry that a write still `pending` will replace."""
        return min([write.last_index, *(later.prev_index for later in pending)])

    @rule(cites="rabbitmq/ra#562")
    def recoverable_commit_index(self, commit_index: int, stored: int) -> int:
        """A persisted commit index covers only the entries that are `stored` on the same disk."""
        return min(commit_index, stored)
