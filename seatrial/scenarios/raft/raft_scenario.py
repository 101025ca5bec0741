"""The class of the Raft scenarios."""

import warnings
from collections.abc import Iterator, Mapping, Sequence
from copy import copy
from functools import cache
from typing import Any

from attrs import evolve, frozen

from seatrial.core.errors import ModelWarning, WrongUsage
from seatrial.core.note import Note, NoteKind, Output, ReportContext
from seatrial.core.recovery import Recovery
from seatrial.core.rule import check_arguments, overridden, rules_of
from seatrial.core.scenario import Scenario
from seatrial.core.strategy import strategy_of
from seatrial.core.system import System
from seatrial.core.transplant import transplant
from seatrial.model.raft.applying.rules import AsyncApply
from seatrial.model.raft.backtracking.rules import FastBacktracking
from seatrial.model.raft.disk.rules import AsyncWrites
from seatrial.model.raft.group import RaftBounds, servers_of
from seatrial.model.raft.memory import has_memory, with_memory_of
from seatrial.model.raft.quorum import VoteResult, majority
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Server
from seatrial.model.raft.timer.rules import ElectionTimer
from seatrial.model.raft.timing import subsets
from seatrial.model.raft.variants.etcd import EtcdMembership
from seatrial.model.raft.variants.membership import Membership
from seatrial.model.raft.variants.pre_vote import CheckQuorum, PreVoteOnly
from seatrial.model.raft.variants.sees_server import SeesServer, with_view
from seatrial.properties.raft.membership import commit_property, membership_properties
from seatrial.properties.raft.view import RaftView, view_with_members
from seatrial.registry.catalogue import find_listed, find_protocol
from seatrial.registry.modules import is_reference
from seatrial.scenarios.raft._mutant_features import (
    declared_features,
    feature_scenarios,
    is_variant,
    listed_features,
    own_rules,
)
from seatrial.scenarios.raft._sampling import recovery_parameters, takes_any_parameters
from seatrial.scenarios.raft.earlier.removed_leaders import with_removed_leaders
from seatrial.scenarios.raft.features.catalogue import FEATURES
from seatrial.scenarios.raft.features.selection import NAMES
from seatrial.scenarios.raft.size_lesson import size_lesson
from seatrial.scenarios.raft.strategy import GENERAL_NAMES, RaftStrategy
from seatrial.stored.history import History, history_of
from seatrial.support.text import Identifier, say

_CHECK_QUORUM_RULES = frozenset(
    {"quorum_active", "vote_after_quorum_loss", "leader_after_timeout", "overrides_lease"}
)
"""The rules that pre-vote or transfer have, but that matter only with check-quorum."""

_NEED_LAYERS = frozenset({AsyncWrites, AsyncApply, ElectionTimer, FastBacktracking})

STRICTER_THAN_SAFETY = say(
    "{} is stricter than safety: fewer servers may commit if every quorum that elects includes one of them. "
    "To leave it out, give {} the other properties, as in {}.",
    Identifier("committed-on-majority"),
    Identifier("seatrial check"),
    Identifier("--property election-safety --property leader-completeness --property state-machine-safety"),
)

NO_STEERING = say("the rules read self.server, so no run was guided to rare states")

WEAKER_SEARCHES = say(
    "The searches are weaker with {}. If the arguments of a rule are enough, write the bug without it.",
    Identifier("SeesServer"),
)

_SERVERS_NEEDED = {
    2: (
        *("leader-replaced", "leader-deposed", "split-vote", "log-matching"),
        *("deliver", "lose", "duplicate", "lease"),
        *("configuration-changed", "learner-has-entries", "change", "leave", "snapshot-installed"),
        *("deposed-leader-drops-read", "follower-serves-read", "transferee-is-up-to-date"),
    ),
    # Of two servers, a new leader needs the vote of the one with the entry.
    3: ("entry-overwritten", "snapshot-replaces-conflict"),
}
"""The witnesses, properties and action kinds that cannot occur with fewer servers."""


@frozen(repr=False)
class RaftScenario(Scenario):
    """A scenario whose processes are Raft servers. It takes the mutants of any variant, and can recover."""

    def at(self, values: Mapping[str, Any]) -> Scenario:
        """Return the scenario with its view and properties set up for the initial voters.

        If their number is unknown, this warns and drops ``committed-on-majority``.
        """
        known = self._count_voters(values)
        members = _members(values) if known is None else known
        sized = {prop.name: prop for prop in (*membership_properties(members), commit_property(members))}
        listed = (*membership_properties(3), commit_property(3))
        properties = tuple(sized[prop.name] if prop in listed else prop for prop in self.properties)
        if known is None and commit_property(members) in properties:  # a guess could give a false alarm
            message = (
                f"{self.name} does not check committed-on-majority, because its initial voters are unknown; "
                "add the parameter members, or give its System constants={'voters': N}"
            )
            warnings.warn(message, ModelWarning, stacklevel=1)
            properties = tuple(prop for prop in properties if prop is not commit_property(members))
        description = self.description
        if description.cluster_view is RaftView and members != values.get("servers", members):
            description = copy(description)
            description.cluster_view = view_with_members(members)
        return evolve(self, properties=properties, description=description)

    def adopt_mutant(self, protocol: type) -> type | None:
        if self.protocol is None or Raft not in protocol.__mro__:
            return None
        return _adopt(protocol, self.protocol)

    def correct_rules(self, mutant: type) -> type | None:
        """Keep a mutant's memory, so that the runs diverge only where a rule acts on it."""
        return with_memory_of(self.protocol or Raft, mutant) if has_memory(mutant) else None

    def report_notes(self, context: ReportContext) -> Iterator[Note]:
        yield from super().report_notes(context)
        if not self.has_membership:
            for text in size_lesson(_members(context.parameters)):
                yield Note(NoteKind.CONCLUSION, text)
        if context.mutant and is_reference(context.mutant):
            yield from _mutant_notes(find_protocol(context.mutant), context)
        if context.is_survivor and context.mutant:
            for text in self._omitted_features(context.mutant):
                yield Note(NoteKind.SURVIVOR, text)

    def _omitted_features(self, mutant: str) -> Sequence[str]:
        """Return sentences that name the features of a mutant which this scenario leaves out."""
        if not takes_any_parameters(self) or not ("+" in self.name or find_listed(self.name)):
            return ()  # the user's own scenario
        remarks = []
        needed = declared_features(find_protocol(mutant)) - {"learners"}
        if off := needed - declared_features(self.protocol or Raft):
            remarks.append(say("These features of the mutant were off: {}.", listed_features(off)))
        if self.name not in GENERAL_NAMES:
            remarks.append(say("{} covers only this: {}", Identifier(self.name), self.summary))
            command = Identifier("seatrial check raft")
            remarks.append(say("For all searches, with the mutant's features, give it to {}.", command))
        return remarks

    def unknown_parameter(self, name: str, known: Sequence[str]) -> WrongUsage:
        if name in {"nodes", "replicas"} and "servers" in known:
            return WrongUsage(f"{self.name} has no parameter {name!r}; did you mean servers?")
        return super().unknown_parameter(name, known)

    def parameter_hint(self, name: str) -> str | None:
        feature = {"prevote": "pre-vote", "reads": "read-index", "changes": "joint", "members": "joint"}.get(
            name, name
        )
        if feature not in NAMES:
            return None
        base = self.name if "+" in self.name else "raft"
        if name == "members" and any(parameter.name == "servers" for parameter in self.parameters):
            return f"use --servers for the cluster's size, or {base}+{feature} for membership changes"
        return f"features are part of the scenario's name, as in {base}+{feature}"

    def impossible(self, parameters: Mapping[str, Any]) -> frozenset[str]:
        servers = parameters.get("servers") or 3
        return frozenset(
            name for needed, names in _SERVERS_NEEDED.items() if servers < needed for name in names
        )

    def recovery(self, values: Mapping[str, Any], system: System) -> Recovery | None:
        from seatrial.scenarios.raft.recovery import recovery_of  # noqa: PLC0415  # only random runs need it

        has_own_goals = any(prop.source is None for prop in self.liveness)
        has_servers = any(isinstance(local, Server) for local in system.initial_locals)
        if has_own_goals or not has_servers or self.description.cuts(system.initial_locals):
            return None  # links that are cut from the start never heal
        members = values.get("members", system.constants.get("voters", _members(values)))
        return recovery_of(
            system,
            self.protocol or Raft,
            members,
            forwards=values.get("forwarding") != 0,
            parameters=recovery_parameters(self, values),
            may_cut_off="crashes" in values and takes_any_parameters(self),
        )

    @property
    def has_membership(self) -> bool:
        """Whether the protocol can change its set of voters."""
        return issubclass(self.protocol or Raft, Membership)

    def _count_voters(self, values: Mapping[str, Any]) -> int | None:
        """Return the number of initial voters, if a parameter or the built system states it."""
        if "members" in values or not (self.has_membership or commit_property(3) in self.properties):
            return _members(values)
        return self.build(values, None).constants.get("voters")


strategy_of.register(RaftScenario, RaftStrategy)


@history_of.register(RaftScenario)
class RaftHistory(History[RaftScenario]):
    """Up to release 0.3, a leader kept leading after it had committed its own removal."""

    def earlier_model(self) -> Scenario | None:
        return with_removed_leaders(self.scenario) if self.scenario.has_membership else None


def _members(values: Mapping[str, Any]) -> int:
    return int(values.get("members", values.get("servers", 3)))


def _mutant_notes(protocol: type, context: ReportContext) -> Iterator[Note]:
    if _has_flexible_quorums(protocol, _members(context.parameters)):
        yield Note(NoteKind.REMARK, STRICTER_THAN_SAFETY)
    if issubclass(protocol, SeesServer):  # the report of a check says instead why that search does not apply
        yield Note(NoteKind.METHOD, NO_STEERING, outputs=Output.SUMMARY)
        if context.is_survivor:
            yield Note(NoteKind.SURVIVOR, WEAKER_SEARCHES)


def _has_flexible_quorums(protocol: type, voters: int) -> bool:
    """Return whether a mutant commits without a majority, but never on servers that an election can omit."""
    if not {"commit_quorum", "is_replicated"}.intersection(own_rules(protocol)):
        return False
    servers = servers_of(RaftBounds(servers=voters))
    try:
        rules = protocol(servers)
        quorums = [frozenset(group) for group in subsets(servers) if rules.is_replicated(frozenset(group))]
        results = [rules.vote_result(frozenset(servers) - quorum, frozenset()) for quorum in quorums]
    except Exception:  # noqa: BLE001  # the user's rules may fail outside a step, which must not cost the report
        return False
    return VoteResult.WON not in results and any(len(quorum) < majority(voters) for quorum in quorums)


def _feature_hint(protocol: type) -> str:
    name = next(iter(feature_scenarios(protocol)), "raft+pre-vote+snapshots")
    return f"switch features on in the name of the scenario, as in {name}"


@cache
def _adopt(protocol: type, target: type) -> type | None:
    """Return a mutant of any variant as a subclass of `target`, or None if it is only a variant."""
    own = [cls for cls in protocol.__mro__ if not is_variant(cls) and cls not in target.__mro__]
    absent = [cls for cls in protocol.__mro__ if is_variant(cls) and cls not in (*target.__mro__, SeesServer)]
    rules = [name for cls in own for name in vars(cls) if name in rules_of(protocol)]
    _check_memory(protocol, rules)
    has_check_quorum = issubclass(target, CheckQuorum) and not issubclass(target, PreVoteOnly)
    if not has_check_quorum:
        for name in rules:
            if name in _CHECK_QUORUM_RULES and name in rules_of(target):
                raise TypeError(
                    f"its rule {name} has no effect without the feature check-quorum; add +check-quorum"
                )
    # These change few basic rules or none, but need the layer that only their own scenarios have.
    can_run_as_is = issubclass(protocol, target) and _NEED_LAYERS.isdisjoint(absent)
    if can_run_as_is and (not absent or len(overridden(protocol, target)) == 1):
        return protocol
    variants = {variant for feature in FEATURES for variant in feature.rules} - {EtcdMembership, PreVoteOnly}
    is_combination = any(sum(base in variants for base in cls.__bases__) > 1 for cls in own)
    if absent and (is_combination or not rules):
        raise TypeError(
            "a mutant must override at least one rule, and its base classes add no feature; "
            + _feature_hint(protocol)
        )
    if issubclass(protocol, SeesServer):
        target = with_view(target)
    for name in rules:
        if name not in rules_of(target):
            raise TypeError(f"its rule {name} belongs to a feature that is off; {_feature_hint(protocol)}")
    return transplant(own, target) if own else None


def _check_memory(protocol: type, rules: Sequence[str]) -> None:
    """Raise TypeError if a mutant with these own rules keeps a memory that cannot work."""
    if has_memory(protocol):
        check_arguments(protocol, "memory_after_step")
        if set(rules) == {"memory_after_step"}:
            raise TypeError("its memory has no effect; also override a rule that reads self.server.memory")
