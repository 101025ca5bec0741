"""Choose the scenarios in which a mutant of Raft is checked, from the classes that it derives from."""

from collections.abc import Iterable

from seatrial.core.errors import WrongUsage
from seatrial.core.rule import overridden, rules_of
from seatrial.core.scenario import Scenario
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.snapshots.rules import UnbatchedSnapshots
from seatrial.model.raft.variants.membership import JointAfterCommit, Membership
from seatrial.model.raft.variants.new_leader import NoOp
from seatrial.model.raft.variants.reads import LeaseReads
from seatrial.model.raft.variants.sees_server import SeesServer
from seatrial.registry.catalogue import find_mutant, find_protocol, find_scenario, reference_name, scenarios
from seatrial.registry.local import LocalName
from seatrial.registry.modules import is_reference
from seatrial.scenarios.raft.features.catalogue import FEATURES, LEARNING
from seatrial.scenarios.raft.features.selection import (
    CHANGES,
    NAMES,
    Features,
    features_in,
    records_of,
    rules_for,
)
from seatrial.support.text import Identifier, joined

PRESETS: dict[type, str] = {
    LeaseReads: "raft-reads-lease",
    UnbatchedSnapshots: "raft-snapshots-unbatched",
    JointAfterCommit: "raft-joint-after-commit",
}
"""The variants that no feature selects."""

_APPEND_RULES = frozenset(
    {
        "skips_consistency_check",
        "match_term",
        "log_after_rejection",
        "log_after_append",
        "follower_commit_index",
        "index_to_acknowledge",
    }
)
"""With a view, these can single out a heartbeat to a lagging peer, which plain Raft never sends."""


def suitable_scenarios(scenario: Scenario, mutant: type | str) -> list[Scenario]:
    """Return the scenarios that can run a mutant, out of `scenario`, plain Raft and those with its features.

    The list is empty if `scenario` has a mutation test for it, or if it is not a mutant of Raft. Raises
    WrongUsage if one of the mutant's features could not run with it, since a bug there would go unnoticed.
    """
    if scenario.find_mutation_test(mutant):
        return []
    name = LocalName.of(mutant, mutant.__name__) if isinstance(mutant, type) else reference_name(mutant)
    try:
        protocol = find_protocol(name)
    except WrongUsage:  # building the case explains it, with the scenario's own mutants
        return []
    if not issubclass(protocol, Raft):
        return []
    if is_reference(name):
        selected = feature_scenarios(protocol)
        if issubclass(protocol, SeesServer) and _APPEND_RULES.intersection(own_rules(protocol)):
            selected.insert(0, "raft-heartbeats")
    else:
        selected = [next(other.name for other in scenarios() if other.find_mutation_test(name))]
    candidates = map(find_scenario, dict.fromkeys([scenario.name, "raft", *selected]))
    suitable = [other for other in candidates if _runs(other, name, protocol)]
    names = [other.name for other in suitable]
    # Apart from the presets, the last scenario has the features of all.
    needed = [other for other in selected if other in PRESETS.values() or other == selected[-1]]
    if suitable and (missing := [other for other in needed if other not in names]):
        raise WrongUsage(
            f"no scenario has all the features of {name}, since {missing[0]} lacks a rule that it uses; "
            f"write a mutant for each feature, or name the scenario {names[0]} to check only its features"
        )
    return suitable


def _runs(scenario: Scenario, mutant: str, protocol: type) -> bool:
    """Return whether a scenario accepts a mutant, and has the rules that it overrides."""
    try:
        find_mutant(scenario, mutant)
    except WrongUsage:
        return False
    return {*rules_of(scenario.protocol), *rules_of(SeesServer)} >= set(overridden(protocol))


def is_variant(cls: type) -> bool:
    """Return whether a class is one of seatrial's correct protocols."""
    return cls is object or (
        cls.__module__.startswith("seatrial.model.raft.") and "__mutant__" not in vars(cls)
    )


def declared_features(protocol: type) -> Features:
    """Return the Raft features that a mutant class needs, judging by its bases and overridden rules."""
    rules = set(own_rules(protocol))
    features = {
        *features_in(protocol),
        *(item.name for item in FEATURES if rules.intersection(item.needed_by)),
    }
    if issubclass(protocol, Membership) and not features & CHANGES:
        features |= CHANGES
    if issubclass(rules_for(frozenset(features - {"no-op"})), NoOp):  # another feature brings it
        features.discard("no-op")
    return _with(frozenset(features), LEARNING if "learners" in features else ())


def feature_scenarios(protocol: type) -> list[str]:
    """Return the names of the scenario with a mutant's own features, and the one with their partners.

    A variant that no feature selects runs only in its preset. If the mutant has further features, those run
    separately, without that variant.

    A partner is left out if it redefines an overridden rule. The mutant was not written for that version of
    the rule, so it would replace the partner's behaviour and be blamed for the result.
    """
    own = declared_features(protocol)
    presets = {name: declared_features(cls) for cls, name in PRESETS.items() if issubclass(protocol, cls)}
    if own in presets.values():
        return list(presets)
    if own & CHANGES:  # learners only add changes, so a scenario without them would find nothing more
        own |= {"learners"}
    rules = own_rules(protocol)
    combined = own
    for record in records_of(own):
        for partner in record.partners:
            larger = _with(combined, partner)
            before = rules_for(combined)
            after = rules_for(larger)
            if all(getattr(before, rule, None) is getattr(after, rule, None) for rule in rules):
                combined = larger
    return [*presets, *("+".join(["raft", *_names(each)]) for each in dict.fromkeys((own, combined)) if each)]


def listed_features(features: Features) -> str:
    return joined(", ", map(Identifier, _names(features)))


def _names(features: Features) -> list[str]:
    return [name for name in NAMES if name in features]


def _with(features: Features, added: Iterable[str]) -> Features:
    """Return the union of two sets of features, without adding a second kind of membership change.

    Joint consensus is enough for learners, and single changes would bypass it.
    """
    return features | frozenset(added).difference(CHANGES if features & CHANGES else ())


def own_rules(protocol: type) -> list[str]:
    """Return the rules that a mutant overrides, apart from those that it inherits from variants."""
    own = (cls for cls in protocol.__mro__ if not is_variant(cls))
    return [name for cls in own for name in vars(cls) if name in rules_of(protocol)]
