"""Assemble a Raft cluster whose servers compact their logs."""

from functools import partial
from itertools import permutations

from seatrial.core.system import Action, ActionKind, System
from seatrial.model.raft.group import MembershipBounds, RaftBounds, membership_group, raft_group, servers_of
from seatrial.model.raft.layer import Depth, Layer
from seatrial.model.raft.snapshots.handlers import react
from seatrial.model.raft.snapshots.rules import JointSnapshots, Snapshots
from seatrial.model.raft.snapshots.state import Compact, SendSnapshot, SnapshotServer
from seatrial.model.raft.state import ServerId
from seatrial.model.raft.variants.extension import extended
from seatrial.support.text import say


def snapshot_group(bounds: RaftBounds, protocol: type[Snapshots] = Snapshots) -> System:
    """Build a cluster with fixed membership. ``bounds.entries`` also counts compacted entries."""
    servers = servers_of(bounds)
    return _with_snapshots(raft_group(bounds, protocol), protocol(servers, bounds.batch), servers)


def joint_snapshot_group(bounds: MembershipBounds, protocol: type[JointSnapshots] = JointSnapshots) -> System:
    """Build a cluster that also changes its membership by joint consensus."""
    servers = servers_of(bounds)
    rules = protocol(servers[: bounds.members], bounds.batch)
    return _with_snapshots(membership_group(bounds, protocol), rules, servers)


def _with_snapshots(system: System, rules: Snapshots, servers: tuple[ServerId, ...]) -> System:
    return extended(system, SnapshotServer, partial(react, rules), snapshot_kinds(servers))


def snapshot_kinds(servers: tuple[ServerId, ...]) -> tuple[ActionKind, ...]:
    """Return the actions that take and send snapshots."""
    compactions = tuple(
        Action("compact", ((server, Compact()),), description=say("{} takes a snapshot", server))
        for server in servers
    )
    sends = tuple(
        Action(
            "send-snapshot",
            ((leader, SendSnapshot(peer)),),
            description=say("{} sends its snapshot to {}", leader, peer),
        )
        for leader, peer in permutations(servers, 2)
    )
    return (
        ActionKind("compact", "a server takes a snapshot and discards the entries it covers", compactions),
        ActionKind("send-snapshot", "a leader sends InstallSnapshot to one peer", sends),
    )


LAYER = Layer(Depth.SNAPSHOTS, react, lambda bounds: snapshot_kinds(servers_of(bounds)))
