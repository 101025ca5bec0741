"""The scenarios with snapshots, and their mutation tests. ``--entries`` also counts compacted entries."""

from collections.abc import Mapping
from typing import Any

from attrs import evolve

from seatrial.core.parameter import Parameter
from seatrial.core.scenario import mutation_test
from seatrial.core.system import System
from seatrial.model.raft.group import make_bounds, servers_of
from seatrial.model.raft.initial_states import with_leader
from seatrial.model.raft.memory import with_memory_of
from seatrial.model.raft.mutants import snapshots as mutants
from seatrial.model.raft.snapshots.group import joint_snapshot_group, snapshot_group
from seatrial.model.raft.snapshots.initial_states import ABANDONED, ADOPTED, with_abandoned_change
from seatrial.model.raft.snapshots.rules import JointSnapshots, Snapshots, UnbatchedSnapshots
from seatrial.model.raft.state import Configuration
from seatrial.properties.raft import safety, steps
from seatrial.properties.raft.snapshots import properties
from seatrial.properties.raft.snapshots.properties import CONFIGURATION_PROPERTIES, SNAPSHOT_PROPERTIES
from seatrial.scenarios.raft.display.snapshots import SNAPSHOT_DESCRIPTION
from seatrial.scenarios.raft.parameters import (
    FIXED_CHANGES,
    RAFT_PARAMETERS,
    Build,
    make_membership_bounds,
    validate_membership,
    validate_setup,
    with_defaults,
    with_enables,
)
from seatrial.scenarios.raft.scenarios import JOINT, RAFT

NEEDS_SNAPSHOTS = (
    "compact",
    "send-snapshot",
    *(prop.name for prop in (*SNAPSHOT_PROPERTIES, *CONFIGURATION_PROPERTIES) if prop.is_witness),
)


def with_dependencies(parameters: tuple[Parameter, ...], *after_crash: str) -> tuple[Parameter, ...]:
    """Return `parameters`, marked with the snapshot witnesses and actions that cannot occur if they are 0.

    `after_crash` names further witnesses that need a crash in this scenario.
    """
    more = dict.fromkeys(("entries", "requests", "changes"), NEEDS_SNAPSHOTS)
    more["crashes"] = (properties.restart_from_snapshot.name, *after_crash)
    return with_enables(parameters, **more)


def snapshot_builder(correct: type[Snapshots]) -> Build:
    """Return a build function for a cluster with fixed membership."""

    def build(parameters: Mapping[str, Any], protocol: type | None = None) -> System:
        return snapshot_group(make_bounds(parameters), protocol or correct)

    return build


def build_joint(parameters: Mapping[str, Any], protocol: type | None = None) -> System:
    """Build a cluster led by n1 that can shrink to n1 alone."""
    servers = servers_of(bounds := make_membership_bounds(parameters))
    bounds = evolve(bounds, targets=(Configuration(frozenset(servers[:1])),))
    setup = with_leader(joint_snapshot_group(bounds, with_memory_of(JointSnapshots, protocol)), servers[0])
    return evolve(
        joint_snapshot_group(bounds, protocol or JointSnapshots), initial_locals=setup.initial_locals
    )


def build_abandoned(parameters: Mapping[str, Any], protocol: type | None = None) -> System:
    """Build three servers, of which n1 has the configuration of a change that it never replicated."""
    bounds = make_membership_bounds(parameters, changes=2, targets=(ABANDONED, ADOPTED))
    setup = with_abandoned_change(joint_snapshot_group(bounds, with_memory_of(JointSnapshots, protocol)))
    return evolve(
        joint_snapshot_group(bounds, protocol or JointSnapshots), initial_locals=setup.initial_locals
    )


ONE_LEADER = {"terms": 1, "entries": 2, "requests": 2, "crashes": 0, "duplicates": 0}

SNAPSHOTS = evolve(
    RAFT,
    name="raft-snapshots",
    summary="Servers compact their logs, and a leader sends its snapshot to a follower that is behind.",
    parameters=with_dependencies(with_defaults(RAFT_PARAMETERS, requests=2, crashes=1, duplicates=1)),
    build=snapshot_builder(Snapshots),
    properties=(*RAFT.properties, *SNAPSHOT_PROPERTIES),
    mutation_tests=(
        mutation_test(mutants.CompactUncommitted, properties.snapshot_is_committed, ONE_LEADER),
        mutation_test(mutants.StaleSnapshotInstalled, steps.commit_index_never_goes_back, ONE_LEADER),
        mutation_test(
            mutants.SnapshotDiscardsMatchingSuffix, safety.committed_on_majority, ONE_LEADER, batch=2
        ),
        mutation_test(
            mutants.SnapshotKeepsConflictingSuffix,
            properties.log_continues_snapshot,
            ONE_LEADER,
            terms=2,
            requests=3,
        ),
        mutation_test(
            mutants.RejectionDeletesLog,
            safety.committed_on_majority,
            ONE_LEADER,
            servers=2,
            terms=2,
            crashes=1,
        ),
    ),
    protocol=Snapshots,
    description=SNAPSHOT_DESCRIPTION,
    never=("split-vote", "snapshot-keeps-suffix"),
    play_parameters={"requests": 1, "duplicates": 0},
)
"""A suffix after a snapshot needs ``--entries 2``."""

UNBATCHED = evolve(
    SNAPSHOTS,
    name="raft-snapshots-unbatched",
    summary="A leader sends its snapshot or all missing entries, and followers trust its commit index.",
    parameters=with_dependencies(tuple(item for item in RAFT_PARAMETERS if item.name != "batch")),
    build=snapshot_builder(UnbatchedSnapshots),
    mutation_tests=(mutation_test(mutants.EmptyAppendInsteadOfSnapshot, safety.state_machine_safety, {}),),
    protocol=UnbatchedSnapshots,
    never=(*SNAPSHOTS.never, "restart-from-snapshot"),
    play_parameters={},
)

JOINT_SNAPSHOTS = evolve(
    JOINT,
    name="raft-snapshots-joint",
    summary="A group shrinks to its leader by joint consensus, and snapshots carry the configuration.",
    parameters=with_dependencies(with_defaults(FIXED_CHANGES, entries=2, requests=0, crashes=1)),
    build=build_joint,
    properties=(*JOINT.properties, *SNAPSHOT_PROPERTIES, *CONFIGURATION_PROPERTIES),
    mutation_tests=(
        mutation_test(
            mutants.SnapshotDropsJointConfig,
            safety.election_safety,
            {},
            # Random walks must get through the change, and bring the crashed server back for a snapshot.
            {"change": 10, "deliver": 10, "restart": 10, "send-snapshot": 3},
        ),
        mutation_test(mutants.SnapshotTakesUncommittedConfig, properties.snapshot_has_its_configuration, {}),
    ),
    protocol=JointSnapshots,
    check_parameters=validate_setup(build_joint, validate_membership),
    description=SNAPSHOT_DESCRIPTION,
    never=("split-vote", "entry-overwritten", "snapshot-replaces-conflict", "snapshot-keeps-suffix"),
    play_parameters={},
)
"""``--requests 1`` adds conflicting entries and suffixes."""


def validate_abandoned(parameters: Mapping[str, Any]) -> str | None:
    """Return an error message unless the bounds allow the setup prefix of `build_abandoned`."""
    fixed = {"servers": 3, "members": 3, "down": 0}
    return validate_setup(build_abandoned, validate_membership, requests=3)({**parameters, **fixed})


FIXED_SIZE_PARAMETERS = tuple(item for item in RAFT_PARAMETERS if item.name not in {"servers", "down"})

ABANDONED_CHANGE = evolve(
    JOINT_SNAPSHOTS,
    name="raft-snapshots-abandoned-change",
    summary="A snapshot replaces the log of a former leader, which ends in an uncommitted configuration.",
    parameters=with_dependencies(
        with_defaults(FIXED_SIZE_PARAMETERS, terms=3, entries=4, requests=4, crashes=1, in_flight=2),
        properties.snapshot_keeps_suffix.name,
        properties.elected_with_snapshot.name,
    ),
    build=build_abandoned,
    mutation_tests=(mutation_test(mutants.SnapshotKeepsStaleConfig, safety.leader_completeness, {}),),
    check_parameters=validate_abandoned,
    never=("split-vote", "change", "leave"),
)
"""The situation of openraft#1808. The setup prefix makes three requests and both configuration changes."""

SNAPSHOT_SCENARIOS = (SNAPSHOTS, UNBATCHED, JOINT_SNAPSHOTS, ABANDONED_CHANGE)
