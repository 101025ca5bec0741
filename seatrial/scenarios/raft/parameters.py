"""Command-line parameters of the Raft scenarios, with their validators and build functions."""

from collections.abc import Callable, Mapping
from typing import Any

from attrs import evolve, frozen

from seatrial.core.parameter import MAX_SIZE, OptionalParameter, Parameter, Restriction
from seatrial.core.process import exceeded
from seatrial.core.system import System
from seatrial.model.raft.group import MembershipBounds, make_bounds, membership_group, raft_group
from seatrial.model.raft.quorum import majority, tolerated
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.variants.membership import Membership
from seatrial.support.text import say

NEEDS_ENTRIES = (
    "entry-committed",
    "entry-overwritten",
    "leader-commits-its-entries",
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
"""Step properties that are never evaluated if the initial leader is never disturbed."""


def _wide_in_flight(values: Mapping[str, Any]) -> int | None:
    """Return the wide bound of ``--in-flight``: None, which is no limit, if the network is a set.

    A multiset network needs a limit, and gets room for two messages on every link.
    """
    return None if values.get("copies", 1) == 1 else 2 * values.get("servers", 3) ** 2


RAFT_PARAMETERS = (
    Parameter(
        "servers",
        "servers in the group",
        3,
        minimum=1,
        maximum=7,
        count=lambda n: say("{} server" if n == 1 else "{} servers", n),
    ),
    Parameter(
        "terms",
        "the highest term (terms start at 0)",
        2,
        wide=6,
        count=lambda n: say("{} term" if n == 1 else "{} terms", n),
    ),
    Parameter(
        "entries",
        "maximum log length",
        1,
        enables=(*NEEDS_ENTRIES, "request"),
        wide=4,
        count=lambda n: say("{} entry" if n == 1 else "{} entries", n),
    ),
    Parameter("batch", "maximum entries in one AppendEntries", 1, minimum=1, wide=2),
    Restriction("down", "servers that start crashed", 0, maximum=7),
    Parameter("requests", "client requests", 2, maximum=MAX_SIZE, enables=NEEDS_ENTRIES, wide=6),
    Parameter(
        "crashes",
        "server crashes; restarts are not limited",
        0,
        is_fault=True,
        count=lambda n: say("{n} crash" if n == 1 else "{n} crashes", n=n),
    ),
    Parameter(
        "losses",
        "messages lost",
        0,
        is_fault=True,
        count=lambda n: say("{} lost message" if n == 1 else "{} lost messages", n),
    ),
    Parameter(
        "duplicates",
        "messages that arrive twice",
        0,
        is_fault=True,
        count=lambda n: say("{} duplicate" if n == 1 else "{} duplicates", n),
    ),
    Parameter(
        "cuts",
        "link failures; repairs are not limited",
        0,
        is_fault=True,
        count=lambda n: say("{} cut link" if n == 1 else "{} cut links", n),
    ),
    Parameter(
        "in-flight",
        "maximum messages in flight; by default servers - 1, enough for one election",
        lambda values: max(1, values["servers"] - 1),
        minimum=1,
        none_means="no limit",
        wide=_wide_in_flight,
    ),
    Parameter(
        "copies",
        "maximum copies of one message in flight; with 1 the network is a set, otherwise a multiset",
        1,
        minimum=1,
        none_means="an unbounded multiset",
    ),
    OptionalParameter("one-way", "1 also lets a cut block only one direction of a link", 0, maximum=1),
)

MEMBERSHIP_PARAMETERS = (
    *RAFT_PARAMETERS,
    Parameter("members", "initial voters", lambda values: values["servers"], minimum=1, maximum=7),
    Parameter(
        "changes",
        "configuration changes",
        1,
        enables=(*NEEDS_ENTRIES, *STEP_PROPERTIES, "only-voters-campaign", "split-vote"),
        wide=3,
        count=lambda n: say("{} change of members" if n == 1 else "{} changes of members", n),
    ),
    Parameter("learners", "1 allows learners, 0 forbids them", 0, maximum=1),
)

FIXED_CHANGES = tuple(parameter for parameter in MEMBERSHIP_PARAMETERS if parameter.name != "learners")
"""Parameters for scenarios that fix the target configurations."""

UNRESTRICTED = {"cold-start": 1, "early-timeouts": 1, "compactions": 1, "transfers": 1}
"""Values that lift the restrictions with which a combined scenario keeps its exhaustive search small.

Scripts and random runs use these values.
"""

Validator = Callable[[Mapping[str, Any]], str | None]

Build = Callable[[Mapping[str, Any], type | None], System]


def make_membership_bounds(parameters: Mapping[str, Any], **fixed: Any) -> MembershipBounds:
    """Convert parameter values, and the further fields in `fixed`, to the bounds of a changing cluster."""
    return MembershipBounds(**{name.replace("-", "_"): value for name, value in parameters.items()}, **fixed)


@frozen(eq=False)
class PlainBuilder:
    """A scenario's build function for a Raft group with no setup prefix, and no extra processes or actions.

    Attributes:
        correct: The protocol to use unless the call passes a mutant.
        fixed: The fields of the bounds that are not parameters, such as the timing assumption.
    """

    correct: type[Raft]
    fixed: Mapping[str, Any]

    def __call__(self, parameters: Mapping[str, Any], protocol: type | None = None) -> System:
        return raft_group(make_bounds(parameters, **self.fixed), protocol or self.correct)


def raft_builder(correct: type[Raft], **fixed: Any) -> Build:
    """Return a scenario's build function. It uses the `correct` protocol unless it is given a mutant."""
    return PlainBuilder(correct, fixed)


build_raft = raft_builder(Raft)


def invalid(parameters: Mapping[str, Any], name: str, expected: str) -> str:
    """Format an error that shows a parameter's value and the values to use instead."""
    value = parameters[name]
    return f"invalid --{name}: {'none' if value is None else value}. Use {expected}"


def validate_raft(parameters: Mapping[str, Any]) -> str | None:
    """Return an error message if the parameter values are inconsistent."""
    servers, in_flight = parameters["servers"], parameters["in-flight"]
    if parameters["down"] > servers:
        return invalid(parameters, "down", f"at most {servers}, the number of servers")
    if in_flight is not None and in_flight < servers - 1:
        reason = f"because a candidate sends {servers - 1} messages at once"
        return invalid(parameters, "in-flight", f"at least {servers - 1}, or none for no limit, {reason}")
    if in_flight is None and parameters["copies"] != 1:
        reason = "because a multiset network needs a capacity to be searched exhaustively"
        return invalid(parameters, "in-flight", f"at least {max(1, servers - 1)}, or --copies 1, {reason}")
    return None


def membership_builder(correct: type[Membership], **fixed: Any) -> Build:
    """Like `raft_builder`, for a cluster with membership changes."""

    def build(parameters: Mapping[str, Any], protocol: type | None = None) -> System:
        return membership_group(make_membership_bounds(parameters, **fixed), protocol or correct)

    return build


def validate_membership(parameters: Mapping[str, Any]) -> str | None:
    """Like `validate_raft`, and also check the number of initial voters."""
    members, servers = parameters["members"], parameters["servers"]
    if members > servers:
        return invalid(parameters, "members", f"at most {servers}, the number of servers")
    return validate_raft(parameters)


def in_flight_of_two_rounds(values: Mapping[str, Any]) -> int:
    """Return the ``--in-flight`` that an election with PreVote needs.

    A candidate must be able to send RequestVote to all peers while its surplus pre-votes are still in flight.
    """
    servers: int = values["servers"]
    return max(1, servers - 1 + servers - majority(servers))


def validate_prevote(parameters: Mapping[str, Any]) -> str | None:
    """Like `validate_raft`, and also check that the network has capacity for PreVote."""
    servers, in_flight = parameters["servers"], parameters["in-flight"]
    needed = in_flight_of_two_rounds(parameters)
    if in_flight is not None and servers - 1 <= in_flight < needed:
        reason = f"because a candidate sends {servers - 1} messages at once while pre-votes are in flight"
        return invalid(parameters, "in-flight", f"at least {needed}, or none for no limit, {reason}")
    return validate_raft(parameters)


def validate_setup(build: Build, base_validator: Validator, requests: int = 0) -> Validator:
    """Return a validator that runs `base_validator`, and checks that the bounds allow the setup prefix.

    The setup prefix is the scripted run, such as a first election, from whose end `build` starts the system.
    `requests` is the number of client requests that it makes.
    """

    def validate(parameters: Mapping[str, Any]) -> str | None:
        error = base_validator(parameters)
        if error is not None:
            return error
        max_down = tolerated(parameters["servers"])
        if parameters["down"] > max_down:
            reason = "because the scenario's setup needs a majority to elect a leader"
            return invalid(parameters, "down", f"at most {max_down}, {reason}")
        if parameters["requests"] < requests:
            reason = "because the scenario's setup makes that many"
            return invalid(parameters, "requests", f"at least {requests}, {reason}")
        system = build(parameters, None)
        too_low = (name for local in system.initial_locals for name in exceeded(system.bounds, local))
        remedy = "a larger value, because the scenario's setup already exceeds this one"
        return next((invalid(parameters, name, remedy) for name in too_low), None)

    return validate


Default = int | Callable[[Mapping[str, Any]], int] | None


def disturbed_by_cuts(parameters: tuple[Parameter, ...]) -> tuple[Parameter, ...]:
    """Return `parameters` with elections marked as needing a cut, so that ``--cuts 0`` expects none."""
    names = (
        "leader-replaced",
        "leader-deposed",
        "pre-candidate-keeps-its-term",
        "follower-protects-its-leader",
        "time-out",
        "lease",
        *STEP_PROPERTIES,
    )
    return tuple(
        evolve(parameter, enables=names) if parameter.name == "cuts" else parameter
        for parameter in parameters
    )


def with_enables(parameters: tuple[Parameter, ...], **more: tuple[str, ...]) -> tuple[Parameter, ...]:
    """Return `parameters` with more names in their ``enables``, given by parameter name in `more`.

    Those are the witnesses and action kinds that cannot occur if the parameter is 0.
    """
    return tuple(evolve(item, enables=(*item.enables, *more.get(item.name, ()))) for item in parameters)


def with_defaults(parameters: tuple[Parameter, ...], **defaults: Default) -> tuple[Parameter, ...]:
    """Return a copy of `parameters` with the given defaults replaced."""
    by_name = {name.replace("_", "-"): value for name, value in defaults.items()}
    return tuple(
        evolve(parameter, default=by_name[parameter.name]) if parameter.name in by_name else parameter
        for parameter in parameters
    )
