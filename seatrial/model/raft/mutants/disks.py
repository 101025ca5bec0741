"""Bugs in persisting Raft state before responding."""

from seatrial.core.process import replace
from seatrial.core.rule import mutant
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Durable


@mutant(
    "vote-not-persisted", cites="Raft paper, Figure 2 (state: votedFor); seaweedfs/raft#9, hashicorp/raft#661"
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


@mutant("ack-before-fsync", cites="Raft paper, Figure 2 (state); etcd#10166, etcd#14370, tikv#994")
class AckBeforeFsync(Raft):
    """Entries are acknowledged before they are on disk. After a crash, a later leader lacks them."""

    def persisted_state(self, durable: Durable) -> Durable:
        return replace(durable, log=())
