"""The built-in Raft safety scenarios. Each combines a protocol variant, default bounds and properties.

``never`` lists the reachability properties and action kinds that a scenario is not expected to reach.
"""

from collections.abc import Callable, Iterable, Mapping
from typing import Any

from attrs import evolve

from seatrial.core.property import properties_in
from seatrial.core.scenario import Scenario
from seatrial.core.system import System
from seatrial.model.raft.group import make_bounds, membership_group, raft_group, servers_of
from seatrial.model.raft.initial_states import with_entry, with_leader
from seatrial.model.raft.memory import with_memory_of
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Configuration, ServerId
from seatrial.model.raft.timing import Timing
from seatrial.model.raft.variants.etcd import Etcd
from seatrial.model.raft.variants.membership import JointAfterCommit, JointConsensus, Membership, SingleChange
from seatrial.model.raft.variants.new_leader import NoOp, NoOpChange
from seatrial.model.raft.variants.pre_vote import CheckQuorum, PreVote
from seatrial.properties.raft import membership, no_op, pre_vote, reachability
from seatrial.properties.raft import safety as raft_safety
from seatrial.properties.raft import steps as raft_steps
from seatrial.scenarios.raft.display.description import RAFT_DESCRIPTION
from seatrial.scenarios.raft.extra_searches import extra_searches
from seatrial.scenarios.raft.mutation_tests import (
    CHECK_QUORUM_TESTS,
    HEARTBEAT_TESTS,
    JOINT_TESTS,
    JOINT_TO_ONE_TESTS,
    LEARNER_TESTS,
    NO_OP_TESTS,
    PREVOTE_TESTS,
    RAFT_TESTS,
    RESTART_TESTS,
    SINGLE_CHANGE_TESTS,
)
from seatrial.scenarios.raft.parameters import (
    FIXED_CHANGES,
    MEMBERSHIP_PARAMETERS,
    RAFT_PARAMETERS,
    Build,
    build_raft,
    disturbed_by_cuts,
    in_flight_of_two_rounds,
    make_membership_bounds,
    membership_builder,
    raft_builder,
    validate_membership,
    validate_prevote,
    validate_raft,
    validate_setup,
    with_defaults,
)
from seatrial.scenarios.raft.raft_scenario import RaftScenario

PROPERTIES = tuple(
    prop
    for prop in properties_in(raft_safety, raft_steps, reachability)
    if prop not in {reachability.configuration_changed, reachability.leader_steps_down}
)
"""Properties common to all scenarios. The excluded two need membership changes or CheckQuorum."""

RAFT = RaftScenario(
    name="raft",
    summary="A group of Raft servers elects leaders and replicates entries.",
    parameters=RAFT_PARAMETERS,
    build=build_raft,
    properties=PROPERTIES,
    mutation_tests=RAFT_TESTS,
    protocol=Raft,
    check_parameters=validate_raft,
    description=RAFT_DESCRIPTION,
    never=("split-vote",),
    play_parameters={"requests": 1, "in-flight": 3},
    extra_searches=extra_searches,
)


def rejoin_builder(correct: type[Raft]) -> Build:
    """Return a build function for a cluster led by n1 whose last server can disconnect and rejoin."""

    def build(parameters: Mapping[str, Any], protocol: type | None = None) -> System:
        servers = [ServerId(f"n{number}") for number in range(1, parameters["servers"] + 1)]
        cuttable = tuple(frozenset((server, servers[-1])) for server in servers[:-1])
        bounds = make_bounds(parameters, timing=Timing.HEARTBEATS, cuttable=cuttable)
        setup = with_leader(raft_group(bounds, with_memory_of(correct, protocol)), servers[0])
        return evolve(raft_group(bounds, protocol or correct), initial_locals=setup.initial_locals)

    return build


def change_builder(
    correct: type[Membership],
    prefix: Callable[[System, ServerId], System],
    targets: Callable[[tuple[ServerId, ...]], Iterable[frozenset[ServerId]]],
) -> Build:
    """Return a build function for a cluster led by n1 that can change only to certain sets of voters.

    Args:
        correct: The protocol to use unless the build function is given a mutant.
        prefix: Runs the setup, such as `with_leader`, given the system and its first server.
        targets: Returns the allowed sets of voters, given all servers.
    """

    def build(parameters: Mapping[str, Any], protocol: type | None = None) -> System:
        servers = servers_of(bounds := make_membership_bounds(parameters))
        bounds = evolve(bounds, targets=tuple(map(Configuration, targets(servers))))
        setup = prefix(membership_group(bounds, with_memory_of(correct, protocol)), servers[0])
        return evolve(membership_group(bounds, protocol or correct), initial_locals=setup.initial_locals)

    return build


RETURN = evolve(
    RAFT,
    name="raft-return",
    summary="A server is partitioned from the group, and rejoins.",
    parameters=with_defaults(
        disturbed_by_cuts(RAFT_PARAMETERS), entries=0, requests=0, cuts=2, in_flight=in_flight_of_two_rounds
    ),
    build=rejoin_builder(Raft),
    check_parameters=validate_setup(rejoin_builder(Raft), validate_raft),
    properties=(*PROPERTIES, pre_vote.leader_deposed),
    mutation_tests=(),
    never=("entry-committed", "entry-overwritten", "split-vote"),
)

RETURN_PREVOTE = evolve(
    RETURN,
    name="raft-return-prevote",
    summary="A server is partitioned from the group, and rejoins; all servers have PreVote.",
    build=rejoin_builder(PreVote),
    properties=(*PROPERTIES, *properties_in(pre_vote)),
    protocol=PreVote,
    check_parameters=validate_setup(rejoin_builder(PreVote), validate_prevote),
    never=("leader-replaced", "entry-committed", "entry-overwritten", "split-vote", "leader-deposed"),
)

CHANGE = evolve(
    RAFT,
    name="raft-single-change",
    summary="One server at a time is added to a group, removed, made a learner or promoted.",
    parameters=with_defaults(MEMBERSHIP_PARAMETERS, entries=2, requests=1, learners=1),
    build=membership_builder(SingleChange),
    properties=(
        *(prop for prop in PROPERTIES if prop is not raft_safety.committed_on_majority),
        membership.only_voters_campaign,
        membership.removed_leader_steps_down,
        reachability.configuration_changed,
        membership.committed_on_majority,
    ),
    mutation_tests=(*LEARNER_TESTS, *RESTART_TESTS),
    protocol=SingleChange,
    check_parameters=validate_membership,
    never=("entry-overwritten", "split-vote"),
)

build_removal = change_builder(
    SingleChange,
    with_entry,
    lambda servers: [frozenset(servers) - {removed} for removed in reversed(servers[-2:])],
)

CHANGE_OF_FOUR = evolve(
    CHANGE,
    name="raft-single-change-of-four",
    summary="A group of four servers with a leader removes one of the last two.",
    parameters=with_defaults(FIXED_CHANGES, servers=4, terms=3, entries=2, requests=1, changes=2),
    build=build_removal,
    check_parameters=validate_setup(build_removal, validate_membership, requests=1),
    mutation_tests=SINGLE_CHANGE_TESTS,
    never=("entry-overwritten", "request"),
)
"""The setup prefix commits the one client request, which allows the leader to start a change."""

JOINT = evolve(
    CHANGE,
    name="raft-joint",
    summary="A group changes to any other configuration by joint consensus.",
    parameters=with_defaults(MEMBERSHIP_PARAMETERS, entries=2, requests=0),
    build=membership_builder(JointConsensus),
    mutation_tests=JOINT_TESTS,
    protocol=JointConsensus,
    never=("entry-overwritten", "split-vote"),
)

JOINT_AFTER_COMMIT = evolve(
    JOINT,
    name="raft-joint-after-commit",
    summary="A leader commits in its term before it enters or leaves joint consensus.",
    parameters=with_defaults(MEMBERSHIP_PARAMETERS, entries=3, requests=1),
    build=membership_builder(JointAfterCommit),
    mutation_tests=(),
    protocol=JointAfterCommit,
)

build_shrink_to_leader = change_builder(JointConsensus, with_leader, lambda servers: [frozenset(servers[:1])])

JOINT_TO_ONE = evolve(
    JOINT,
    name="raft-joint-to-one",
    summary="A group shrinks to just its leader by joint consensus.",
    parameters=with_defaults(FIXED_CHANGES, entries=3, requests=1),
    build=build_shrink_to_leader,
    check_parameters=validate_setup(build_shrink_to_leader, validate_membership),
    mutation_tests=JOINT_TO_ONE_TESTS,
    never=("split-vote",),
)

RAFT_SCENARIOS: tuple[Scenario, ...] = (
    RAFT,
    evolve(
        RAFT,
        name="raft-election",
        summary="Three servers elect a leader, with any number of messages in flight.",
        parameters=with_defaults(RAFT_PARAMETERS, terms=1, entries=0, requests=0, in_flight=None),
        never=("leader-replaced", "entry-committed", "entry-overwritten"),
    ),
    evolve(
        RAFT,
        name="raft-faults",
        summary="A group of Raft servers, with a crash, a lost message and a duplicate.",
        parameters=with_defaults(RAFT_PARAMETERS, terms=1, requests=1, crashes=1, losses=1, duplicates=1),
        play_parameters={"in-flight": None},
        never=("leader-replaced", "entry-overwritten", "split-vote"),
    ),
    evolve(
        RAFT,
        name="raft-partition",
        summary="A link in a group of Raft servers is cut, and may be healed.",
        parameters=with_defaults(RAFT_PARAMETERS, requests=1, cuts=1),
        never=("entry-overwritten", "split-vote"),
    ),
    evolve(
        RAFT,
        name="raft-heartbeats",
        summary="A leader may send an empty heartbeat even to a follower that lacks entries.",
        build=raft_builder(Raft, heartbeats=True),
        mutation_tests=HEARTBEAT_TESTS,
        never=("split-vote",),
    ),
    evolve(
        RAFT,
        name="raft-no-op",
        summary="A new leader appends an entry of its own term.",
        parameters=with_defaults(RAFT_PARAMETERS, entries=2, requests=1),
        build=raft_builder(NoOp),
        properties=(*PROPERTIES, no_op.new_leader_can_commit),
        mutation_tests=NO_OP_TESTS,
        protocol=NoOp,
        never=("split-vote",),
    ),
    evolve(
        RAFT,
        name="raft-etcd",
        summary="A group follows etcd's Raft library where it differs from the paper.",
        parameters=with_defaults(RAFT_PARAMETERS, entries=2, requests=0, crashes=1),
        build=raft_builder(Etcd),
        properties=(*PROPERTIES, no_op.new_leader_can_commit),
        mutation_tests=(),
        protocol=Etcd,
        never=("split-vote",),
    ),
    evolve(
        RAFT,
        name="raft-check-quorum",
        summary="A leader without a quorum steps down, and its followers ignore candidates (CheckQuorum).",
        parameters=with_defaults(RAFT_PARAMETERS, requests=1),
        build=raft_builder(CheckQuorum),
        properties=(*PROPERTIES, pre_vote.quorum_check_needs_majority),
        mutation_tests=CHECK_QUORUM_TESTS,
        protocol=CheckQuorum,
        never=("entry-overwritten",),
    ),
    evolve(
        RAFT,
        name="raft-prevote",
        summary="A server asks for pre-votes before it becomes a candidate (PreVote, with CheckQuorum).",
        parameters=with_defaults(RAFT_PARAMETERS, entries=0, requests=0, in_flight=in_flight_of_two_rounds),
        build=raft_builder(PreVote),
        properties=(*PROPERTIES, *properties_in(pre_vote)),
        mutation_tests=PREVOTE_TESTS,
        protocol=PreVote,
        check_parameters=validate_prevote,
        never=("entry-committed", "entry-overwritten", "split-vote"),
    ),
    RETURN,
    RETURN_PREVOTE,
    CHANGE,
    evolve(
        CHANGE,
        name="raft-single-change-no-op",
        summary="Servers are added and removed one at a time, and each leader begins with a no-op.",
        parameters=with_defaults(MEMBERSHIP_PARAMETERS, entries=2, requests=0, learners=1),
        build=membership_builder(NoOpChange),
        properties=(*CHANGE.properties, no_op.new_leader_can_commit),
        mutation_tests=(),
        protocol=NoOpChange,
        never=("split-vote",),
    ),
    CHANGE_OF_FOUR,
    JOINT,
    JOINT_TO_ONE,
    JOINT_AFTER_COMMIT,
)
