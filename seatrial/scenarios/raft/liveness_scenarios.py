"""Scenarios that check Raft's liveness, including two livelocks that are expected to violate it.

Each chooses a timing assumption (`seatrial.model.raft.timing`). Scenarios with unbounded elections normalize
terms (`seatrial.model.raft.term_renaming`), so ``--terms`` bounds the gap between the servers' terms.
"""

from collections.abc import Mapping
from typing import Any

from attrs import evolve

from seatrial.core.parameter import Parameter
from seatrial.core.property import properties_in
from seatrial.core.scenario import mutation_test
from seatrial.core.system import System
from seatrial.model.raft.group import make_bounds, membership_group, raft_group, servers_of
from seatrial.model.raft.initial_states import with_late_server, with_promotion
from seatrial.model.raft.memory import with_memory_of
from seatrial.model.raft.mutants import commitment, leases, membership, votes
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import ServerId
from seatrial.model.raft.term_renaming import ENDLESS_TERMS
from seatrial.model.raft.timing import Timing
from seatrial.model.raft.variants.membership import Membership
from seatrial.model.raft.variants.new_leader import (
    ImmediateHeartbeat,
    ImmediateHeartbeatChange,
    ImmediateHeartbeatPreVote,
)
from seatrial.properties.raft import steps as raft_steps
from seatrial.properties.raft.liveness import (
    a_leader_is_elected,
    a_leader_stays,
    a_majority_elects,
    candidates_follow,
    leader_commits_its_entries,
)
from seatrial.properties.raft.pre_vote import PRE_VOTE_SAFETY
from seatrial.properties.raft.reachability import leader_elected
from seatrial.scenarios.raft.display.description import RaftDescription
from seatrial.scenarios.raft.parameters import (
    RAFT_PARAMETERS,
    Build,
    invalid,
    make_membership_bounds,
    raft_builder,
    validate_raft,
    validate_setup,
    with_defaults,
)
from seatrial.scenarios.raft.scenarios import RAFT

SPLIT = frozenset((ServerId("n1"), ServerId("n2")))
"""The failed link in a partially connected cluster. Both n1 and n2 can still reach n3."""


def unbounded_builder(correct: type[Raft], *, is_split: bool = False, **fixed: Any) -> Build:
    """Return a build function for a cluster with unbounded elections. `is_split` disconnects n1 from n2."""

    def build(parameters: Mapping[str, Any], protocol: type | None = None) -> System:
        severed = (SPLIT,) if is_split else ()
        group = raft_group(make_bounds(parameters, severed=severed, **fixed), protocol or correct)
        return evolve(group, quotient=ENDLESS_TERMS)

    return build


def build_migration(parameters: Mapping[str, Any], protocol: type[Raft] | None = None) -> System:
    """Build a cluster that has just enabled PreVote and whose last server lags behind."""
    servers = servers_of(bounds := make_bounds(parameters, timing=Timing.BROADCAST))
    correct = raft_group(make_bounds(parameters), with_memory_of(Raft, protocol))
    setup = with_late_server(correct, servers[0], servers[-1])
    group = raft_group(bounds, protocol or ImmediateHeartbeatPreVote)
    return evolve(group, initial_locals=setup.initial_locals)


def build_promotion(parameters: Mapping[str, Any], protocol: type[Membership] | None = None) -> System:
    """Build a cluster whose last server has not received its promotion from learner to voter."""
    values = {**parameters, "members": parameters["servers"] - 1, "changes": 2, "learners": 1}
    servers = servers_of(bounds := make_membership_bounds(values, timing=Timing.BROADCAST, targets=()))
    correct = membership_group(
        make_membership_bounds(values), with_memory_of(ImmediateHeartbeatChange, protocol)
    )
    setup = with_promotion(correct, servers[0], servers[-1], frozenset(servers[:-1]))
    return evolve(
        membership_group(bounds, protocol or ImmediateHeartbeatChange), initial_locals=setup.initial_locals
    )


def validate_partial(parameters: Mapping[str, Any]) -> str | None:
    """Return an error message if the parameters are invalid for a partially connected cluster."""
    if parameters["servers"] < 3:
        return invalid(parameters, "servers", "at least 3, because n1 and n2 cannot reach each other")
    return validate_raft(parameters)


def with_term_spread(parameters: tuple[Parameter, ...]) -> tuple[Parameter, ...]:
    """Reword the help of ``--terms`` for a scenario that normalizes terms."""
    text = "maximum gap between the servers' terms (states that differ only by an offset are merged)"
    return tuple(
        evolve(parameter, description=text) if parameter.name == "terms" else parameter
        for parameter in parameters
    )


def validate_late_server(parameters: Mapping[str, Any]) -> str | None:
    """Return an error message if the parameters are invalid for starting with a crashed leader."""
    if parameters["servers"] < 3:
        return invalid(parameters, "servers", "at least 3, so that a majority survives the leader's crash")
    if parameters["down"]:
        return invalid(parameters, "down", "0, because only the leader is down in this scenario")
    return validate_raft(parameters)


FOLLOWERS = evolve(
    RAFT,
    name="raft-followers",
    summary="With fair message delivery, candidates eventually follow the leader of their term.",
    parameters=with_defaults(RAFT_PARAMETERS, terms=1, entries=0, requests=0, losses=1, in_flight=None),
    liveness=(candidates_follow,),
    mutation_tests=(mutation_test(votes.CandidateIgnoresSameTermAppend, candidates_follow, {}),),
    never=("leader-replaced", "entry-committed", "entry-overwritten"),
)

COMMITS = evolve(
    RAFT,
    name="raft-commits",
    summary="With fair message delivery, a leader's entries are eventually committed.",
    parameters=with_defaults(RAFT_PARAMETERS, servers=2, entries=2, requests=2, in_flight=None),
    liveness=(leader_commits_its_entries,),
    mutation_tests=(mutation_test(commitment.StopCommitScanAtOldTerm, leader_commits_its_entries, {}),),
    never=("entry-overwritten",),
)

PROGRESS = evolve(
    RAFT,
    name="raft-progress",
    summary="A group with a connected majority elects a leader, and commits client requests.",
    parameters=with_defaults(RAFT_PARAMETERS, requests=1, in_flight=None),
    build=raft_builder(ImmediateHeartbeat, timing=Timing.BROADCAST),
    liveness=(a_leader_is_elected, a_leader_stays, leader_commits_its_entries),
    mutation_tests=(),
    protocol=ImmediateHeartbeat,
    never=("leader-replaced", "entry-overwritten", "split-vote"),
)

SPLIT_VOTES = evolve(
    RAFT,
    name="raft-split-votes",
    summary="Election timeouts always fire simultaneously, so votes are split forever.",
    parameters=with_term_spread(
        with_defaults(RAFT_PARAMETERS, servers=2, entries=0, requests=0, in_flight=None)
    ),
    build=unbounded_builder(Raft, timing=Timing.TOGETHER),
    properties=(leader_elected, *properties_in(raft_steps)),
    liveness=(a_leader_is_elected,),
    mutation_tests=(),
    expected="violated",
    never=(),
)

PARTIAL = evolve(
    RAFT,
    name="raft-partial",
    summary="Two of three servers cannot reach each other (as in Cloudflare's outage of November 2020).",
    parameters=with_term_spread(with_defaults(RAFT_PARAMETERS, entries=0, requests=0, in_flight=None)),
    build=unbounded_builder(ImmediateHeartbeat, is_split=True, timing=Timing.BROADCAST),
    description=RaftDescription(severed=(SPLIT,)),
    properties=(leader_elected, *properties_in(raft_steps)),
    liveness=(a_leader_is_elected, a_leader_stays),
    mutation_tests=(),
    protocol=ImmediateHeartbeat,
    expected="violated",
    check_parameters=validate_partial,
    never=(),
)

PARTIAL_PREVOTE = evolve(
    PARTIAL,
    name="raft-partial-prevote",
    summary="Two of three servers cannot reach each other; all have PreVote and CheckQuorum.",
    build=unbounded_builder(ImmediateHeartbeatPreVote, is_split=True, timing=Timing.BROADCAST),
    mutation_tests=(mutation_test(leases.PartialConnectivityLivelock, a_leader_stays, {}),),
    protocol=ImmediateHeartbeatPreVote,
    expected="holds",
    never=("lease",),
)

MIGRATION = evolve(
    PROGRESS,
    name="raft-prevote-migration",
    summary="PreVote is enabled while one server has a higher term and a shorter log.",
    parameters=with_defaults(RAFT_PARAMETERS, terms=4, requests=1, in_flight=None),
    build=build_migration,
    properties=(*RAFT.properties, *PRE_VOTE_SAFETY),
    liveness=(a_majority_elects,),
    mutation_tests=(mutation_test(leases.PrevoteDeadlock, a_majority_elects, {}),),
    protocol=ImmediateHeartbeatPreVote,
    check_parameters=validate_setup(build_migration, validate_late_server, requests=1),
    never=("entry-overwritten", "split-vote", "request", "lease"),
)
"""Starts with a crashed leader. The setup prefix uses up the one client request."""

PROMOTION = evolve(
    MIGRATION,
    name="raft-learner",
    summary="The leader crashes before a learner receives its promotion to voter.",
    parameters=with_defaults(RAFT_PARAMETERS, entries=4, requests=0, in_flight=None),
    build=build_promotion,
    properties=RAFT.properties,
    check_parameters=validate_setup(build_promotion, validate_late_server),
    mutation_tests=(mutation_test(membership.LearnerRefusesVote, a_majority_elects, {}),),
    protocol=ImmediateHeartbeatChange,
    never=("entry-overwritten", "split-vote"),
)
"""The setup prefix adds and promotes the learner. No further changes are possible."""

LIVENESS_SCENARIOS = (
    FOLLOWERS,
    COMMITS,
    PROGRESS,
    SPLIT_VOTES,
    PARTIAL,
    PARTIAL_PREVOTE,
    MIGRATION,
    PROMOTION,
)
