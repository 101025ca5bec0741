"""The optional features of Raft, and the rules for any set of them."""

from enum import Enum
from functools import cache
from types import new_class

from attrs import frozen

from seatrial.model.raft.disk.rules import AsyncWrites
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.snapshots.rules import EtcdSnapshots, SessionSnapshots, Snapshots
from seatrial.model.raft.transfer.rules import Transfer
from seatrial.model.raft.variants.clients import Sessions
from seatrial.model.raft.variants.etcd import Etcd, EtcdCheckQuorum, EtcdMembership, EtcdPreVote
from seatrial.model.raft.variants.membership import JointConsensus, SingleChange, SingleOrJoint
from seatrial.model.raft.variants.new_leader import NoOp
from seatrial.model.raft.variants.pre_vote import CheckQuorum, PreVote, PreVoteOnly
from seatrial.model.raft.variants.reads import ReadIndex


class Feature(Enum):
    """A feature, with the name that users type."""

    ETCD = "etcd"
    NO_OP = "no-op"
    PRE_VOTE = "pre-vote"
    CHECK_QUORUM = "check-quorum"
    SINGLE_CHANGE = "single-change"
    JOINT = "joint"
    LEARNERS = "learners"
    SNAPSHOTS = "snapshots"
    READ_INDEX = "read-index"
    SESSIONS = "sessions"
    TRANSFER = "transfer"
    ASYNC_WRITES = "async-writes"


Features = frozenset[Feature]

MEMBERSHIP = frozenset({Feature.SINGLE_CHANGE, Feature.JOINT})
"""Either of these lets the configuration change."""

SERVICE = frozenset({Feature.READ_INDEX, Feature.SESSIONS})
"""Either of these adds a state machine and clients."""

VARIANTS: dict[type[Raft], set[Feature]] = {
    AsyncWrites: {Feature.ASYNC_WRITES},
    Transfer: {Feature.TRANSFER},
    SessionSnapshots: {Feature.SESSIONS, Feature.SNAPSHOTS},
    EtcdSnapshots: {Feature.ETCD, Feature.SNAPSHOTS},
    Snapshots: {Feature.SNAPSHOTS},
    ReadIndex: {Feature.READ_INDEX},
    Sessions: {Feature.SESSIONS},
    EtcdPreVote: {Feature.ETCD, Feature.PRE_VOTE},
    EtcdCheckQuorum: {Feature.ETCD, Feature.CHECK_QUORUM},
    Etcd: {Feature.ETCD},
    NoOp: {Feature.NO_OP},
    PreVote: {Feature.PRE_VOTE},
    CheckQuorum: {Feature.CHECK_QUORUM},
    SingleOrJoint: {Feature.SINGLE_CHANGE, Feature.JOINT},
    JointConsensus: {Feature.JOINT},
    SingleChange: {Feature.SINGLE_CHANGE},
}
"""Each variant with the features that select it. An earlier one overrides the rules of a later one."""


@cache
def rules_for(features: Features) -> type[Raft]:
    """Return the protocol class that has some features."""
    bases = [variant for variant, needed in VARIANTS.items() if needed <= features]
    if Feature.ETCD in features and features & MEMBERSHIP:
        bases.insert(bases.index(Etcd), EtcdMembership)
    if SingleOrJoint in bases:
        bases.remove(SingleChange)
    if Feature.PRE_VOTE in features and Feature.CHECK_QUORUM not in features:
        bases.insert(bases.index(PreVote), PreVoteOnly)
    if len(bases) == 1:
        return bases[0]
    members = {"__module__": __name__, "__doc__": "Raft with several features."}
    return frozen(
        new_class("Combined", (*bases, Raft), exec_body=lambda namespace: namespace.update(members))
    )
