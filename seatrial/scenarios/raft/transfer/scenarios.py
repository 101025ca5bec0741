"""The scenarios with leadership transfer, and their mutation tests. All have PreVote and CheckQuorum."""

from collections.abc import Mapping
from typing import Any

from attrs import evolve

from seatrial.core.scenario import mutation_test
from seatrial.core.system import System
from seatrial.model.raft.group import make_bounds, servers_of
from seatrial.model.raft.initial_states import with_leader
from seatrial.model.raft.memory import with_memory_of
from seatrial.model.raft.mutants import transfer as mutants
from seatrial.model.raft.timing import Timing
from seatrial.model.raft.transfer.group import transfer_group
from seatrial.model.raft.transfer.rules import PreVoteTransfer
from seatrial.properties.raft.pre_vote import PRE_VOTE_SAFETY
from seatrial.properties.raft.transfer import properties
from seatrial.properties.raft.transfer.liveness import a_transfer_ends
from seatrial.scenarios.raft.display.transfers import TRANSFER_DESCRIPTION
from seatrial.scenarios.raft.parameters import (
    RAFT_PARAMETERS,
    Build,
    in_flight_of_two_rounds,
    validate_raft,
    validate_setup,
    with_defaults,
    with_enables,
)
from seatrial.scenarios.raft.scenarios import RAFT

FAULTS = frozenset({"down", "crashes", "losses", "cuts"})
"""The parameters with which a correct transfer can fail."""

PARAMETERS = with_enables(
    with_defaults(RAFT_PARAMETERS, requests=1),
    **dict.fromkeys(("entries", "requests"), (properties.transferred_with_entries.name,)),
)


def transfer_builder(timing: Timing) -> Build:
    """Return a build function for a cluster led by n1, whose followers hold its lease."""

    def build(parameters: Mapping[str, Any], protocol: type | None = None) -> System:
        bounds = make_bounds(parameters, timing=timing)
        setup = with_leader(
            transfer_group(bounds, with_memory_of(PreVoteTransfer, protocol)), servers_of(bounds)[0]
        )
        return evolve(
            transfer_group(bounds, protocol or PreVoteTransfer), initial_locals=setup.initial_locals
        )

    return build


validate_transfer = validate_setup(transfer_builder(Timing.ANY), validate_raft)

TRANSFER = evolve(
    RAFT,
    name="raft-transfer",
    summary="A leader hands over to another server, while leases expire and other servers time out.",
    parameters=PARAMETERS,
    build=transfer_builder(Timing.ANY),
    properties=(
        *RAFT.properties,
        properties.transferee_is_up_to_date,
        properties.leadership_transferred,
        properties.transferred_with_entries,
        properties.lease_overridden,
        properties.transfer_aborted,
        *PRE_VOTE_SAFETY,
    ),
    mutation_tests=(mutation_test(mutants.TransferBeforeCatchUp, properties.transferee_is_up_to_date, {}),),
    protocol=PreVoteTransfer,
    check_parameters=validate_transfer,
    description=TRANSFER_DESCRIPTION,
    never=("entry-overwritten", "split-vote"),
    play_parameters={},
)

TIMELY = evolve(
    TRANSFER,
    name="raft-transfer-timely",
    summary="Messages arrive before any time-out. Does a transfer succeed despite the leases?",
    parameters=tuple(
        item
        for item in with_defaults(PARAMETERS, in_flight=in_flight_of_two_rounds)
        if item.name not in FAULTS
    ),
    build=transfer_builder(Timing.BROADCAST),
    properties=(
        *TRANSFER.properties,
        properties.transfer_needs_no_pre_vote,
        properties.transfer_survives_heartbeats,
    ),
    mutation_tests=(
        mutation_test(mutants.RequestDuringTransfer, properties.transfer_needs_no_pre_vote, {}),
        mutation_test(mutants.LeaseBlocksTransfer, properties.transfer_needs_no_pre_vote, {}),
        mutation_test(mutants.TransferWithPrevote, properties.transfer_survives_heartbeats, {}),
    ),
    check_parameters=lambda parameters: validate_transfer({**parameters, "down": 0}),
    never=(*TRANSFER.never, "time-out", "lease"),
)
"""A timeout needs a group with no leader and no message to deliver, which only a failed transfer leaves."""


def build_one_election(parameters: Mapping[str, Any], protocol: type | None = None) -> System:
    """Build a cluster in which only n1's transfers begin elections, so that no run reaches a bound."""
    system = transfer_builder(Timing.ANY)(parameters, protocol)
    kinds = []
    for kind in system.kinds:
        if kind.name == "transfer":
            kinds.append(evolve(kind, static=tuple(item for item in kind.static if "n1" in dict(item.parts))))
        elif kind.name != "time-out":
            kinds.append(kind)
    return evolve(system, kinds=tuple(kinds))


LOST = evolve(
    TRANSFER,
    name="raft-transfer-lost",
    summary="A message of a transfer may be lost. Does the leader give up, and accept requests again?",
    parameters=with_defaults(RAFT_PARAMETERS, servers=2, entries=0, requests=0, losses=1, in_flight=None),
    build=build_one_election,
    properties=(
        *RAFT.properties,
        properties.transferee_is_up_to_date,
        properties.transfer_aborted,
        *PRE_VOTE_SAFETY,
    ),
    liveness=(a_transfer_ends,),
    mutation_tests=(mutation_test(mutants.TransferNeverAbandoned, a_transfer_ends, {}),),
    never=(*TRANSFER.never, "entry-committed"),
)

TRANSFER_SCENARIOS = (TRANSFER, TIMELY, LOST)
