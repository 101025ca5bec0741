"""Choose the scenarios in which a mutant of Raft is checked, from the classes that it derives from."""

from collections.abc import Iterable

from seatrial.core.rule import rules_of
from seatrial.model.raft.features import MEMBERSHIP, VARIANTS, Feature, Features, rules_for
from seatrial.model.raft.snapshots.rules import UnbatchedSnapshots
from seatrial.model.raft.variants.membership import JointAfterCommit, Membership
from seatrial.model.raft.variants.new_leader import NoOp
from seatrial.model.raft.variants.pre_vote import PreVoteOnly
from seatrial.model.raft.variants.reads import LeaseReads

PRESETS: dict[type, str] = {
    LeaseReads: "raft-reads-lease",
    UnbatchedSnapshots: "raft-snapshots-unbatched",
    JointAfterCommit: "raft-joint-after-commit",
}
"""The variants that no feature selects."""

_LEARNERS = frozenset({Feature.SINGLE_CHANGE, Feature.LEARNERS})
_LEASES = frozenset({Feature.PRE_VOTE, Feature.CHECK_QUORUM})
_SNAPSHOTS = frozenset({Feature.SNAPSHOTS})

RULE_FEATURES = {"may_vote": _LEARNERS}
"""The rules of basic Raft that exist for the sake of a feature."""

PARTNERS: dict[Feature, tuple[Features, ...]] = {
    Feature.ETCD: (_LEASES,),
    Feature.PRE_VOTE: (_LEARNERS,),
    Feature.CHECK_QUORUM: (_LEARNERS,),
    Feature.SNAPSHOTS: (_LEARNERS,),
    Feature.READ_INDEX: (_LEARNERS,),
    Feature.SESSIONS: (_SNAPSHOTS,),
    Feature.TRANSFER: (_LEASES, _LEARNERS),
}
"""The features that give the rules of another one new cases to decide, such as a target without a vote."""


def is_variant(cls: type) -> bool:
    """Return whether a class is one of seatrial's correct protocols."""
    return cls is object or (
        cls.__module__.startswith("seatrial.model.raft.") and "__mutant__" not in vars(cls)
    )


def declared_features(protocol: type) -> Features:
    """Return the features of a class's variants, and of the rules that it overrides."""
    features = {item for cls, needed in VARIANTS.items() if issubclass(protocol, cls) for item in needed}
    if issubclass(protocol, PreVoteOnly):
        features.remove(Feature.CHECK_QUORUM)
    if issubclass(protocol, Membership) and not features & MEMBERSHIP:
        features |= MEMBERSHIP
    if issubclass(rules_for(frozenset(features - {Feature.NO_OP})), NoOp):  # another feature brings it
        features.discard(Feature.NO_OP)
    found = frozenset(features)
    for rule in _own_rules(protocol):
        found = _with(found, RULE_FEATURES.get(rule, frozenset()))
    return found


def scenarios_for(protocol: type) -> list[str]:
    """Return the scenario with a mutant's own features, and then the one that adds their partners.

    A partner is left out if it redefines an overridden rule. The mutant was not written for that version of
    the rule, so it would replace the partner's behaviour and be blamed for the result.
    """
    if presets := [name for cls, name in PRESETS.items() if issubclass(protocol, cls)]:
        return presets
    own = declared_features(protocol)
    if own & MEMBERSHIP:  # learners only add changes, so a scenario without them would find nothing more
        own |= {Feature.LEARNERS}
    rules = _own_rules(protocol)
    combined = own
    for partner in (partner for feature in PARTNERS if feature in own for partner in PARTNERS[feature]):
        larger = _with(combined, partner)
        before = rules_for(combined)
        after = rules_for(larger)
        if all(getattr(before, rule, None) is getattr(after, rule, None) for rule in rules):
            combined = larger
    return [scenario_name(features) for features in dict.fromkeys((own, combined)) if features]


def scenario_name(features: Features) -> str:
    return "+".join(["raft", *feature_names(features)])


def feature_names(features: Iterable[Feature]) -> list[str]:
    return [feature.value for feature in Feature if feature in features]


def _with(features: Features, added: Features) -> Features:
    """Add features. Joint consensus is enough for learners, and single changes would bypass it."""
    return features | (added - MEMBERSHIP if features & MEMBERSHIP else added)


def _own_rules(protocol: type) -> list[str]:
    own = (cls for cls in protocol.__mro__ if not is_variant(cls))
    return [name for cls in own for name in vars(cls) if name in rules_of(protocol)]
