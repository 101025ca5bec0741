"""Raft scenarios for operational questions: a chosen network partition, or a chosen membership change."""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from functools import partial
from itertools import combinations
from typing import Any

from attrs import evolve

from seatrial.core.faults import Environment
from seatrial.core.parameter import NameSet, Parameter, Split, split_groups
from seatrial.core.system import Action, System
from seatrial.model.raft.events import ClientRequest
from seatrial.model.raft.group import make_bounds, membership_group, raft_group, servers_of
from seatrial.model.raft.initial_states import with_crashed, with_entry, with_leader
from seatrial.model.raft.memory import with_memory_of
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Configuration, ServerId
from seatrial.model.raft.timing import Timing
from seatrial.model.raft.variants.membership import JointConsensus, Membership, SingleChange
from seatrial.model.raft.variants.pre_vote import CheckQuorum
from seatrial.properties.raft.liveness import leader_commits_its_entries
from seatrial.properties.raft.pre_vote import quorum_check_needs_majority
from seatrial.properties.raft.reachability import leader_steps_down
from seatrial.scenarios.raft.parameters import (
    FIXED_CHANGES,
    RAFT_PARAMETERS,
    invalid,
    make_membership_bounds,
    validate_raft,
    with_defaults,
)
from seatrial.scenarios.raft.scenarios import JOINT, RAFT


def names_of(values: Mapping[str, Any]) -> tuple[str, ...]:
    """Return the server names that a `NameSet` parameter can select."""
    return tuple(f"n{number}" for number in range(1, values["servers"] + 1))


def servers_in_mask(servers: Sequence[ServerId], mask: int) -> tuple[ServerId, ...]:
    """Return the servers selected by the bit mask of a `NameSet` parameter."""
    return tuple(server for index, server in enumerate(servers) if mask >> index & 1)


def build_partitioned(
    parameters: Mapping[str, Any], protocol: type[Raft] | None = None, correct: type[Raft] = Raft
) -> System:
    """Build a cluster that is permanently partitioned just after electing n1.

    The ``dead`` servers start crashed, and clients can reach only one partition.
    """
    values = dict(parameters)
    split, dead, clients = values.pop("split"), values.pop("dead"), values.pop("clients")
    servers = servers_of(bounds := make_bounds(values))
    parts = split_groups(servers, split)
    severed = tuple(
        frozenset(pair) for pair in combinations(servers, 2) if not any({*pair} <= {*part} for part in parts)
    )
    setup = with_leader(raft_group(bounds, with_memory_of(Raft, protocol)), servers[0])
    setup = with_crashed(setup, servers_in_mask(servers, dead))
    group = raft_group(evolve(bounds, timing=Timing.BROADCAST, severed=severed), protocol or correct)
    kinds = tuple(
        evolve(
            kind,
            static=tuple(action for action in kind.static if _targets_partition(parts[clients - 1], action)),
        )
        if kind.name == "request"
        else kind
        for kind in group.kinds
    )
    # Record the links in the environment so that diagrams show them as cut.
    initial_locals = tuple(
        evolve(local, cut_links=frozenset(severed)) if isinstance(local, Environment) else local
        for local in setup.initial_locals
    )
    return evolve(group, initial_locals=initial_locals, kinds=kinds)


def _targets_partition(part: Sequence[ServerId], request: Action) -> bool:
    """Return whether a client request is addressed to a server in `part`."""
    return any(isinstance(event, ClientRequest) and server in part for server, event in request.parts)


def validate_split(parameters: Mapping[str, Any]) -> str | None:
    """Return an error message if the parameters do not describe a valid partition."""
    parts = len(split_groups(range(parameters["servers"]), parameters["split"]))
    if parts < 2:
        return invalid({"split": parameters["servers"]}, "split", "two parts or more")
    if parameters["clients"] > parts:
        return invalid(parameters, "clients", f"at most {parts}, the number of parts")
    return validate_raft({**parameters, "down": 0})


def build_replacement(
    parameters: Mapping[str, Any],
    protocol: type[Membership] | None = None,
    correct: type[Membership] = JointConsensus,
    prefix: Callable[[System, ServerId], System] = with_leader,
) -> System:
    """Build a cluster led by n1 that changes to the ``target`` members, with ``dead`` servers crashed."""
    values = dict(parameters)
    target, dead = values.pop("target"), values.pop("dead")
    bounds = make_membership_bounds(values, timing=Timing.BROADCAST)
    servers = servers_of(bounds)
    bounds = evolve(bounds, targets=(Configuration(frozenset(servers_in_mask(servers, target))),))
    untimed = membership_group(evolve(bounds, timing=Timing.ANY), with_memory_of(correct, protocol))
    setup = prefix(untimed, servers[0])
    group = membership_group(bounds, protocol or correct)
    return evolve(group, initial_locals=with_crashed(setup, servers_in_mask(servers, dead)).initial_locals)


def validate_replacement(parameters: Mapping[str, Any]) -> str | None:
    """Return an error message if the parameters do not describe a valid membership change."""
    if parameters["members"] > parameters["servers"]:
        return invalid(parameters, "members", f"at most {parameters['servers']}, the number of servers")
    return None if parameters["target"] else invalid({"target": None}, "target", "at least one server")


def validate_single_replacement(parameters: Mapping[str, Any]) -> str | None:
    """Return an error message if the parameters do not describe a valid single-server change."""
    if parameters["requests"] < 1:
        return invalid(parameters, "requests", "at least 1, because the scenario's setup commits an entry")
    members, target = parameters["members"], parameters["target"]
    initial = (1 << members) - 1  # the bit mask of the initial members
    if (target ^ initial).bit_count() != 1:
        return f"invalid --target: add one member to the first {members} servers, or remove one"
    return validate_replacement(parameters)


def without_down(parameters: Iterable[Parameter]) -> Iterator[Parameter]:
    """Drop ``--down``, which these scenarios replace with ``--dead``."""
    return (parameter for parameter in parameters if parameter.name != "down")


PARTITIONED = evolve(
    RAFT,
    name="raft-split",
    summary="A group with a leader is partitioned, as between datacentres. Which side can commit?",
    parameters=(
        *without_down(with_defaults(RAFT_PARAMETERS, servers=5, requests=1, in_flight=None)),
        Split(
            "split",
            "the partition sizes; the initial leader n1 is in the first",
            # The default is two halves, with n1 in the larger one.
            lambda values: 1 << (values["servers"] + 1) // 2 - 1 if values["servers"] > 1 else 0,
            total=lambda values: values["servers"],
        ),
        NameSet("dead", "servers that start crashed", 0, names=names_of),
        Parameter("clients", "the partition that clients can reach", 1, minimum=1, maximum=7),
    ),
    build=build_partitioned,
    liveness=(leader_commits_its_entries,),
    play_parameters={},
    check_parameters=validate_split,
    mutation_tests=(),
    never=("leader-replaced", "entry-overwritten", "split-vote"),
)

PARTITIONED_CHECK_QUORUM = evolve(
    PARTITIONED,
    name="raft-split-check-quorum",
    summary="A group is partitioned, and a leader without a quorum steps down, as in etcd.",
    # The default split is two halves, with n1 in the smaller one.
    parameters=with_defaults(
        PARTITIONED.parameters, split=lambda values: 1 << max(0, values["servers"] // 2 - 1)
    ),
    build=partial(build_partitioned, correct=CheckQuorum),
    protocol=CheckQuorum,
    properties=(*PARTITIONED.properties, leader_steps_down, quorum_check_needs_majority),
    liveness=(),
    never=("entry-committed", "entry-overwritten", "split-vote"),
)

REPLACED = evolve(
    JOINT,
    name="raft-replace-members",
    summary="A group changes to a chosen set of members while some servers are down.",
    parameters=(
        *without_down(
            with_defaults(FIXED_CHANGES, servers=5, members=3, terms=1, entries=2, requests=0, in_flight=2)
        ),
        NameSet(
            "target", "the members afterwards", lambda values: (1 << values["servers"]) - 1, names=names_of
        ),
        NameSet("dead", "servers that start crashed", 0, names=names_of),
    ),
    build=build_replacement,
    check_parameters=validate_replacement,
    mutation_tests=(),
    never=("entry-overwritten", "split-vote", "leader-replaced", "time-out"),
)

REPLACED_ONE = evolve(
    REPLACED,
    name="raft-replace-one-member",
    summary="A group adds or removes one member, as etcd does, while some servers are down.",
    parameters=with_defaults(REPLACED.parameters, servers=4, requests=1),
    build=partial(build_replacement, correct=SingleChange, prefix=with_entry),
    protocol=SingleChange,
    check_parameters=validate_single_replacement,
    never=(*REPLACED.never, "request"),
)

OPERATIONS = (PARTITIONED, PARTITIONED_CHECK_QUORUM, REPLACED, REPLACED_ONE)
