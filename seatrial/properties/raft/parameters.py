"""The parameters of scenarios on Raft: the bounds of `seatrial.model.raft.group` that are integers."""

from collections.abc import Callable, Mapping
from typing import Any

from attrs import evolve

from seatrial.core.parameter import MAX_SIZE, Parameter
from seatrial.core.process import exceeded
from seatrial.core.system import System
from seatrial.model.raft.group import RaftBounds, raft_group
from seatrial.model.raft.quorum import majority, tolerated
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.variants.membership import Membership
from seatrial.model.raft.variants.membership_group import MembershipBounds, membership_group

NEEDS_ENTRIES = (
    "entry-committed",
    "entry-overwritten",
    "what-a-leader-takes-is-committed",
    "configuration-changed",
    "change",
    "leave",
)

STEP_PROPERTIES = (
    "leader-append-only",
    "one-vote-per-term",
    "term-never-goes-back",
    "commit-index-never-goes-back",
    "match-index-never-goes-back",
)
"""These are never evaluated in a group that starts with a leader and that nothing disturbs."""

RAFT_PARAMETERS = (
    Parameter("servers", "servers in the group", 3, least=1, most=7),
    Parameter("terms", "the highest term (terms start at 0)", 2),
    Parameter("entries", "entries in the longest log", 1, enables=(*NEEDS_ENTRIES, "request")),
    Parameter("batch", "entries that one AppendEntries carries at most", 1, least=1),
    Parameter("down", "servers that have crashed before the run begins", 0, most=7),
    Parameter("requests", "requests that clients make", 2, most=MAX_SIZE, enables=NEEDS_ENTRIES),
    Parameter("crashes", "crashes; a crashed server can restart at no cost", 0),
    Parameter("losses", "messages lost", 0),
    Parameter("duplicates", "messages that arrive twice", 0),
    Parameter("cuts", "times that a link is cut; it can be healed at no cost", 0),
    Parameter(
        "in-flight",
        "messages in flight at once; by default what one election sends, servers - 1",
        lambda given: max(1, given["servers"] - 1),
        least=1,
        none_is="no limit",
    ),
    Parameter(
        "copies",
        "copies of one message in flight: with 1 the network is a set, with more a bag",
        1,
        least=1,
        none_is="a bag without a limit",
    ),
)

MEMBERSHIP_PARAMETERS = (
    *RAFT_PARAMETERS,
    Parameter("members", "servers that are voters at first", lambda given: given["servers"], least=1, most=7),
    Parameter(
        "changes", "changes of the configuration", 1, enables=(*NEEDS_ENTRIES, *STEP_PROPERTIES, "split-vote")
    ),
    Parameter("learners", "1: a server can be made a learner; 0: it cannot", 0, most=1),
)

FIXED_CHANGES = tuple(parameter for parameter in MEMBERSHIP_PARAMETERS if parameter.name != "learners")
"""Where the scenario says what an administrator asks for."""

Objection = Callable[[Mapping[str, Any]], str | None]

Build = Callable[[Mapping[str, Any], type | None], System]


def bounds_of(parameters: Mapping[str, Any], **fixed: Any) -> RaftBounds:
    """Return the bounds with these parameters, and with what a scenario fixes."""
    return RaftBounds(**{name.replace("-", "_"): value for name, value in parameters.items()}, **fixed)


def membership_bounds_of(parameters: Mapping[str, Any], **fixed: Any) -> MembershipBounds:
    """Return the bounds with these parameters, for a group whose members change."""
    return MembershipBounds(**{name.replace("-", "_"): value for name, value in parameters.items()}, **fixed)


def building(correct: type[Raft], **fixed: Any) -> Build:
    """Return the function that builds a group: correct unless another protocol is given."""

    def build(parameters: Mapping[str, Any], protocol: type | None = None) -> System:
        return raft_group(bounds_of(parameters, **fixed), protocol or correct)

    return build


build_raft = building(Raft)


def invalid(parameters: Mapping[str, Any], name: str, expected: str) -> str:
    """Return the objection to the value of a parameter, with what was expected."""
    value = parameters[name]
    return f"invalid --{name}: {'none' if value is None else value} (expected {expected})"


def object_to_raft(parameters: Mapping[str, Any]) -> str | None:
    """Return what is wrong with the combined parameters of a Raft group."""
    servers, in_flight = parameters["servers"], parameters["in-flight"]
    if parameters["down"] > servers:
        return invalid(parameters, "down", f"at most {servers}, the number of servers")
    if in_flight is not None and in_flight < servers - 1:
        why = f"a candidate sends {servers - 1} messages at once"
        return invalid(parameters, "in-flight", f"at least {servers - 1}, or none for no limit: {why}")
    if in_flight is None and parameters["copies"] != 1:
        why = "a bag without a capacity is never exhausted"
        return invalid(parameters, "in-flight", f"at least {max(1, servers - 1)}, or --copies 1: {why}")
    return None


def changing(correct: type[Membership], **fixed: Any) -> Build:
    """Return the function that builds a group whose members change."""

    def build(parameters: Mapping[str, Any], protocol: type | None = None) -> System:
        return membership_group(membership_bounds_of(parameters, **fixed), protocol or correct)

    return build


def object_to_membership(parameters: Mapping[str, Any]) -> str | None:
    """Return what is wrong with the parameters of a group whose members change."""
    members, servers = parameters["members"], parameters["servers"]
    if members > servers:
        return invalid(parameters, "members", f"at most {servers}, the number of servers")
    return object_to_raft(parameters)


def in_flight_of_two_rounds(given: Mapping[str, Any]) -> int:
    """Return what is in flight at once when a server that has won the pre-votes asks for the votes."""
    servers: int = given["servers"]
    return max(1, servers - 1 + servers - majority(servers))


def object_to_prevote(parameters: Mapping[str, Any]) -> str | None:
    """Return what is wrong with the combined parameters of a group with PreVote."""
    servers, in_flight = parameters["servers"], parameters["in-flight"]
    needed = in_flight_of_two_rounds(parameters)
    if in_flight is not None and servers - 1 <= in_flight < needed:
        why = f"with PreVote, a candidate sends {servers - 1} messages at once while pre-votes are in flight"
        return invalid(parameters, "in-flight", f"at least {needed}, or none for no limit: {why}")
    return object_to_raft(parameters)


def object_to_opening(build: Build, objection: Objection, requests: int = 0) -> Objection:
    """Return what objects to the parameters of a group in which something has happened before the run.

    So many `requests` were made in it.
    """

    def object_to(parameters: Mapping[str, Any]) -> str | None:
        said = objection(parameters)
        if said is not None:
            return said
        most = tolerated(parameters["servers"])
        if parameters["down"] > most:
            why = "a majority has elected a leader before the run"
            return invalid(parameters, "down", f"at most {most}: {why}")
        if parameters["requests"] < requests:
            why = "the opening of this scenario makes as many"
            return invalid(parameters, "requests", f"at least {requests}: {why}")
        system = build(parameters, None)
        beyond = (name for local in system.initial_locals for name in exceeded(system.bounds, local))
        more = "more: the opening of this scenario already exceeds it"
        return next((invalid(parameters, name, more) for name in beyond), None)

    return object_to


Default = int | Callable[[Mapping[str, Any]], int] | None


def disturbed_by_cuts(parameters: tuple[Parameter, ...]) -> tuple[Parameter, ...]:
    """Return the parameters of a group in which only a cut link can lead to another election."""
    names = (
        "leader-replaced",
        "leader-unseated",
        "pre-candidate-keeps-its-term",
        "time-out",
        "lease",
        *STEP_PROPERTIES,
    )
    return tuple(
        evolve(parameter, enables=names) if parameter.name == "cuts" else parameter
        for parameter in parameters
    )


def with_defaults(parameters: tuple[Parameter, ...], **defaults: Default) -> tuple[Parameter, ...]:
    """Return the parameters with other default values."""
    by_name = {name.replace("_", "-"): value for name, value in defaults.items()}
    return tuple(
        evolve(parameter, default=by_name[parameter.name]) if parameter.name in by_name else parameter
        for parameter in parameters
    )
