"""The parameters of a set of features, with defaults for an exhaustive search and for random runs."""

from collections.abc import Mapping
from functools import partial
from typing import Any

from attrs import evolve

from seatrial.core.parameter import Parameter
from seatrial.model.raft.quorum import majority
from seatrial.model.raft.variants.new_leader import NoOp
from seatrial.model.raft.variants.pre_vote import PreVote, PreVoteOnly
from seatrial.scenarios.raft.features.catalogue import has_later_terms
from seatrial.scenarios.raft.features.selection import CHANGES, Features, records_of, rules_for
from seatrial.scenarios.raft.parameters import (
    FIXED_CHANGES,
    RAFT_PARAMETERS,
    in_flight_of_two_rounds,
    invalid,
    validate_membership,
    with_defaults,
)

_ORDER = ("reads", "retries")
"""These precede the parameters of the other features. Commands, and so trace ids, list them in this order."""


def parameters_for(features: Features) -> tuple[Parameter, ...]:
    """Return the parameters of the scenario with these features.

    With their defaults, the scenario has one term, whose leader is already elected.
    """
    has_membership = bool(features & CHANGES)
    has_no_op = issubclass(rules_for(features), NoOp)
    # A change gives the leader entries to replicate, but a single change must follow a committed entry.
    needs_request = not has_membership or ("single-change" in features and not has_no_op)
    basic = with_defaults(
        FIXED_CHANGES if has_membership else RAFT_PARAMETERS, terms=1, requests=int(needs_request)
    )
    by_name = {parameter.name: parameter for parameter in basic}
    entries = by_name.pop("entries")
    in_flight = by_name.pop("in-flight")
    added: dict[str, Parameter] = {}
    for parameter in (parameter for record in records_of(features) for parameter in record.parameters):
        added.setdefault(parameter.name, parameter)
    first = [added.pop(name) for name in _ORDER if name in added]
    switch = partial(Parameter, maximum=1, wide=1)
    return (
        *by_name.values(),
        *first,
        *added.values(),
        switch("cold-start", "1 starts without a leader, 0 with n1 leading term 1", 0),
        switch(
            "early-timeouts",
            "1 lets a timeout fire at any time, 0 only without a leader and after all deliveries",
            lambda values: max(has_later_terms(values), values["cold-start"]),
        ),
        Parameter(
            "challengers",
            "servers, from n2 on, that may start an election",
            None,
            none_means="all servers",
            wide=None,
        ),
        evolve(entries, default=_enough_entries, wide=_enough_entries),
        evolve(
            in_flight, default=partial(_default_in_flight, features), description="maximum messages in flight"
        ),
    )


def idle_features(features: Features, values: Mapping[str, Any]) -> Features:
    """Return those of some features that no run with these parameters can use."""
    idle = {record.name for record in records_of(features) if record.switch and not values[record.switch]}
    if not has_later_terms(values):
        idle.update(["transfer"] if values["cold-start"] else ["transfer", "pre-vote"])
    return features & idle


def _default_in_flight(features: Features, values: Mapping[str, Any]) -> int:
    """Return the default of ``--in-flight``: `least_in_flight`, plus 1 if the first election has rivals."""
    is_contested = values["cold-start"] and values["challengers"] != 1
    return least_in_flight(features, values) + int(is_contested)


def least_in_flight(features: Features, values: Mapping[str, Any]) -> int:
    """Return the least ``--in-flight`` with which an election can finish, or 1 if the bounds allow none."""
    if not values["cold-start"] and not has_later_terms(values):
        return 1
    # A leader with a lease does not answer a request for a pre-vote, which frees its place.
    rules = rules_for(features)
    is_answered_by_all = values["cold-start"] or issubclass(rules, PreVoteOnly) or values["servers"] > 3
    if issubclass(rules, PreVote) and is_answered_by_all:
        return in_flight_of_two_rounds(values)
    return int(max(1, values["servers"] - 1))


def validate(features: Features, values: Mapping[str, Any]) -> str | None:
    """Return an error message if the parameter values are inconsistent."""
    members = values.get("members", values["servers"])
    in_flight = values["in-flight"]
    if in_flight is not None and in_flight < (needed := least_in_flight(features, values)):
        return invalid(
            values,
            "in-flight",
            f"at least {needed}, or none for no limit, because an election needs that many",
        )
    if values["terms"] < 1:
        return invalid(values, "terms", "at least 1")
    if values["entries"] < 1 and issubclass(rules_for(features), NoOp):
        return invalid(values, "entries", "at least 1, because a new leader appends a no-op")
    may_elect = values["cold-start"] or values["servers"] - values["down"] >= majority(members)
    if members <= values["servers"] and not may_elect:  # too many members have their own message
        return invalid(values, "down", "fewer, or --cold-start 1, because the first leader needs a majority")
    return validate_membership({**values, "members": members, "in-flight": in_flight and values["servers"]})


def _enough_entries(values: Mapping[str, Any]) -> int:
    """Return a log length that no run within the other bounds exceeds. A joint change takes two entries."""
    return int(
        sum(values.get(name, 0) for name in ("terms", "requests", "reads", "retries"))
        + 2 * values.get("changes", 0)
    )
