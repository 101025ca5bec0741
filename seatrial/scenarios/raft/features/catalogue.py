"""The record of each of Raft's features. ``CONTRIBUTING.md`` says how to add one."""

from collections.abc import Mapping
from typing import Any

from seatrial.core.parameter import MAX_SIZE, Parameter
from seatrial.core.property import Property
from seatrial.model.raft.applying import handlers as applying_handlers
from seatrial.model.raft.applying.rules import AsyncApply, AsyncApplyMembership, AsyncApplySnapshots
from seatrial.model.raft.backtracking import handlers as backtracking_handlers
from seatrial.model.raft.backtracking.rules import EtcdBacktracking, FastBacktracking
from seatrial.model.raft.disk import group as disk_group
from seatrial.model.raft.disk.rules import AsyncWrites
from seatrial.model.raft.snapshots import group as snapshot_group
from seatrial.model.raft.snapshots.rules import EtcdSnapshots, SessionSnapshots, Snapshots
from seatrial.model.raft.timer import handlers as timer_handlers
from seatrial.model.raft.timer.rules import ElectionTimer
from seatrial.model.raft.transfer import group as transfer_group
from seatrial.model.raft.transfer.rules import Transfer
from seatrial.model.raft.variants.clients import Sessions
from seatrial.model.raft.variants.etcd import Etcd, EtcdCheckQuorum, EtcdMembership, EtcdPreVote
from seatrial.model.raft.variants.membership import JointConsensus, SingleChange, SingleOrJoint
from seatrial.model.raft.variants.new_leader import NoOp
from seatrial.model.raft.variants.pre_vote import CheckQuorum, PreVote, PreVoteOnly
from seatrial.model.raft.variants.reads import ReadIndex
from seatrial.properties.raft import (
    applying,
    combined,
    disk,
    membership,
    no_op,
    pre_vote,
    reachability,
    timer,
)
from seatrial.properties.raft.service import properties as service
from seatrial.properties.raft.snapshots.properties import CONFIGURATION_PROPERTIES, SNAPSHOT_PROPERTIES
from seatrial.properties.raft.transfer import properties as transfer
from seatrial.scenarios.raft.display.applying import ApplyingDescription
from seatrial.scenarios.raft.display.clients import ServiceDescription
from seatrial.scenarios.raft.display.disks import DiskDescription
from seatrial.scenarios.raft.display.hints import HintDescription
from seatrial.scenarios.raft.display.snapshots import SnapshotDescription
from seatrial.scenarios.raft.display.timers import TimerDescription
from seatrial.scenarios.raft.display.transfers import TransferDescription
from seatrial.scenarios.raft.features.record import ALWAYS, Condition, Feature, Search, when
from seatrial.support.text import say

IDLE = {"requests": 0, "changes": 0, "reads": 0, "retries": 0, "compactions": 0, "transfers": 0}
NEW_LEADER = {**IDLE, "terms": 2, "requests": 1, "challengers": 1, "batch": 3}
"""The bounds of a search in which no feature is used, and of one in which a second leader takes over."""

LEARNING = ("single-change", "learners")
LEASES = ("pre-vote", "check-quorum")


def has_later_terms(values: Mapping[str, Any]) -> int:
    """Return 1 if the parameters allow a second term, and otherwise 0."""
    return int(values["terms"] > 1)


def _always(*properties: Property) -> dict[Property, Condition]:
    return dict.fromkeys(properties, ALWAYS)


MEMBERSHIP = Feature(
    name="membership",
    properties=_always(
        membership.only_voters_campaign,
        membership.removed_leader_steps_down,
        reachability.configuration_changed,
        membership.committed_on_majority,
    ),
    searches=(
        Search(say("a new leader during a membership change"), {**NEW_LEADER, "changes": 1}, "changes"),
    ),
)

CLIENTS = Feature(
    name="clients",
    parameters=(
        Parameter("retries", "requests that are sent again, or arrive late", 0, wide=3, is_fault=True),
    ),
    properties=_always(service.linearizable, combined.writes_apply_once, service.write_observed),
    searches=(
        Search(say("a new leader during a read"), {**NEW_LEADER, "reads": 1}, "reads"),
        Search(say("a repeated request"), {**IDLE, "requests": 2, "retries": 1, "batch": 3}, "retries"),
    ),
    background=("reply",),
    description=ServiceDescription,
)


def _readers(default: int) -> tuple[Parameter, ...]:
    enables = ("confirm", "follower-serves-read")
    return (
        Parameter("reads", "clients that each read once", default, maximum=MAX_SIZE, wide=3, enables=enables),
    )


FEATURES = (
    Feature(
        name="etcd",
        rules={
            EtcdPreVote: when("pre-vote"),
            EtcdCheckQuorum: when("check-quorum"),
            EtcdMembership: when("membership"),
            Etcd: ALWAYS,
        },
        precedence=6,
        properties=_always(no_op.new_leader_can_commit),
        partners=(LEASES,),
        needed_by=("recoverable_commit_index",),  # only etcd's rules persist a commit index
    ),
    Feature(
        name="no-op", rules={NoOp: ALWAYS}, precedence=5, properties=_always(no_op.new_leader_can_commit)
    ),
    Feature(
        name="pre-vote",
        rules={PreVoteOnly: when(unless="check-quorum"), PreVote: ALWAYS},
        precedence=4,
        properties={
            pre_vote.pre_candidate_keeps_its_term: ALWAYS,
            pre_vote.term_begins_with_a_candidate: ALWAYS,
            pre_vote.leader_grants_no_pre_vote: when("check-quorum"),
            pre_vote.election_needs_pre_vote: ALWAYS,
            pre_vote.pre_vote_needs_current_log: ALWAYS,
            pre_vote.follower_protects_its_leader: when("check-quorum"),
        },
        partners=(LEARNING,),
    ),
    Feature(
        name="check-quorum",
        rules={CheckQuorum: ALWAYS},
        precedence=3,
        properties=_always(pre_vote.quorum_check_needs_majority),
        partners=(LEARNING,),
    ),
    Feature(
        name="single-change",
        base=MEMBERSHIP,
        rules={SingleChange: when(unless="joint")},
        precedence=1,
        switch="changes",
    ),
    Feature(
        name="joint",
        base=MEMBERSHIP,
        rules={SingleOrJoint: when("single-change"), JointConsensus: ALWAYS},
        precedence=2,
        switch="changes",
    ),
    Feature(
        name="learners",
        bounds={"learners": True},
        switch="changes",
        properties=_always(combined.learner_has_entries),
        needed_by=("may_vote",),  # basic Raft has this rule only for the sake of learners
    ),
    Feature(
        name="snapshots",
        rules={SessionSnapshots: when("sessions"), EtcdSnapshots: when("etcd"), Snapshots: ALWAYS},
        precedence=9,
        layer=snapshot_group.LAYER,
        parameters=(
            Parameter(
                "compactions",
                "1 lets servers take snapshots",
                1,
                maximum=1,
                wide=1,
                enables=("snapshot-installed",),
            ),
        ),
        switch="compactions",
        properties=_always(*SNAPSHOT_PROPERTIES)
        | dict.fromkeys(CONFIGURATION_PROPERTIES, when("membership")),
        searches=(
            Search(say("a new leader, with snapshots"), {**NEW_LEADER, "compactions": 1}, "compactions"),
        ),
        background=("send-snapshot",),
        description=SnapshotDescription,
        partners=(LEARNING,),
        needed_by=("index_for_snapshot", "applied_after_snapshot"),
    ),
    Feature(
        name="read-index",
        base=CLIENTS,
        rules={ReadIndex: ALWAYS},
        precedence=8,
        parameters=_readers(1),
        switch="reads",
        properties=_always(service.follower_serves_read, service.deposed_leader_drops_read),
        background=("confirm",),
        partners=(LEARNING,),
        needed_by=("read_index", "index_for_reads"),
    ),
    Feature(
        name="sessions",
        base=CLIENTS,
        rules={Sessions: ALWAYS},
        precedence=7,
        bounds={"sessions": True},
        parameters=_readers(0),
        switch="retries",
        properties=_always(service.retry_committed),
        partners=(("snapshots",),),
    ),
    Feature(
        name="transfer",
        rules={Transfer: ALWAYS},
        precedence=10,
        layer=transfer_group.LAYER,
        parameters=(Parameter("transfers", "1 lets leaders hand over", has_later_terms, maximum=1, wide=1),),
        switch="transfers",
        properties=_always(
            transfer.transferee_is_up_to_date, transfer.leadership_transferred, transfer.transfer_aborted
        ),
        searches=(
            Search(say("a transfer"), {**NEW_LEADER, "transfers": 1, "early-timeouts": 0}, "transfers"),
        ),
        background=("timeout-now",),
        description=TransferDescription,
        partners=(LEASES, LEARNING),
    ),
    Feature(
        name="async-writes",
        rules={AsyncWrites: ALWAYS},
        precedence=11,
        layer=disk_group.LAYER,
        properties=_always(disk.synced_is_on_disk, disk.acknowledged_is_on_disk),
        searches=(
            Search(say("a new leader overwrites a pending write"), {**NEW_LEADER, "requests": 2}),
            Search(say("a crash loses a pending write"), {**NEW_LEADER, "crashes": 1}),
        ),
        background=("sync",),
        description=DiskDescription,
        partners=((*LEARNING, "snapshots"),),
    ),
    Feature(
        name="async-apply",
        rules={
            AsyncApplySnapshots: when("snapshots"),
            AsyncApplyMembership: when("etcd", "membership"),
            AsyncApply: ALWAYS,
        },
        precedence=12,
        layer=applying_handlers.LAYER,
        properties={applying.applied_is_committed: ALWAYS, applying.snapshot_is_applied: when("snapshots")},
        searches=(Search(say("a crash loses the state machine"), {**IDLE, "requests": 1, "crashes": 1}),),
        background=("apply",),
        description=ApplyingDescription,
        partners=(("snapshots",), ("etcd", *LEARNING, "transfer")),
    ),
    Feature(
        name="election-timer",
        rules={ElectionTimer: ALWAYS},
        precedence=13,
        layer=timer_handlers.LAYER,
        properties=_always(timer.timer_is_reset),
        description=TimerDescription,
        partners=((*LEASES, "transfer"), ("snapshots", "read-index")),
    ),
    Feature(
        name="fast-backtracking",
        rules={EtcdBacktracking: when("etcd"), FastBacktracking: ALWAYS},
        precedence=14,
        layer=backtracking_handlers.LAYER,
        description=HintDescription,
        partners=(("snapshots",),),
    ),
)
"""The features that users can name. The names of scenarios, and so trace ids, depend on this order."""
