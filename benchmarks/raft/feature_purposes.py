"""Mutants that switch a feature off from inside. `one_command.py` runs them as the group ``purposes``.

Each keeps Raft safe, unless its feature exists for safety. Some features are missing, because a correct
server may do without them: `correct_variants.py` has one that holds no lease, one that reads through its log
and one that refuses transfers. When to take a snapshot is a policy too.
"""

from seatrial.model.raft.disk.rules import AsyncWrites
from seatrial.model.raft.messages import RequestPreVote
from seatrial.model.raft.snapshots.rules import Snapshots
from seatrial.model.raft.snapshots.state import Snapshot
from seatrial.model.raft.state import Configuration, Durable, Entry, Log, Role, ServerId
from seatrial.model.raft.store import Command, Session
from seatrial.model.raft.transfer.rules import Transfer
from seatrial.model.raft.variants.clients import Sessions
from seatrial.model.raft.variants.membership import JointConsensus, SingleChange
from seatrial.model.raft.variants.new_leader import NoOp
from seatrial.model.raft.variants.pre_vote import CheckQuorum, PreVote
from seatrial.model.raft.variants.reads import ReadIndex

# ruff: noqa: ARG002  # an override keeps the arguments of its rule


class AppendsNoNoOp(NoOp):
    def entries_on_election(self, term: int) -> tuple[Entry, ...]:
        return ()


class AsksForNoPreVote(PreVote):
    def campaign_role(self) -> Role:
        return Role.CANDIDATE


class GrantsEveryPreVote(PreVote):
    def grants_pre_vote(self, request: RequestPreVote, candidate: ServerId, durable: Durable) -> bool:
        return request.term > durable.current_term


class KnowsNoLeader(PreVote):
    def known_leader(self, leader: ServerId) -> ServerId | None:
        return None


class PassesEveryQuorumCheck(CheckQuorum):
    def quorum_active(self, leader: ServerId, heard: frozenset[ServerId]) -> bool:
        return True


class RefusesEveryChange(SingleChange):
    def is_valid_change(self, current: Configuration, target: Configuration) -> bool:
        return False


class StaysJoint(JointConsensus):
    def may_leave_joint(self, log: Log, commit_index: int) -> bool:
        return False


class SendsLearnersNothing(SingleChange):
    def replication_targets(self, leader: ServerId) -> tuple[ServerId, ...]:
        return tuple(peer for peer in self.servers if peer != leader)


class SendsNoSnapshot(Snapshots):
    def needs_snapshot(self, next_index: int, snapshot: Snapshot) -> bool:
        return False


class ConfirmsNoRead(ReadIndex):
    def confirms_leader(self, acks: frozenset[ServerId]) -> bool:
        return True


class SeesNoDuplicate(Sessions):
    def is_duplicate(self, command: Command, session: Session | None) -> bool:
        return False


class IgnoresTimeoutNow(Transfer):
    def accepts_timeout_now(self, term: int, current_term: int, role: Role) -> bool:
        return False


class NeverCountsOwnDisk(AsyncWrites):
    def counts_own_entry(self, index: int, synced: int) -> bool:
        return False


MUTANTS = (
    AppendsNoNoOp,
    AsksForNoPreVote,
    GrantsEveryPreVote,
    KnowsNoLeader,
    PassesEveryQuorumCheck,
    RefusesEveryChange,
    StaysJoint,
    SendsLearnersNothing,
    SendsNoSnapshot,
    ConfirmsNoRead,
    SeesNoDuplicate,
    IgnoresTimeoutNow,
    NeverCountsOwnDisk,
)
