"""Every protocol decision is a named rule with a citation, and a built-in mutant overrides exactly one."""

import inspect
import re
from collections.abc import Callable
from typing import Any

import pytest
from attrs import frozen

from seatrial import CheckFailed, check
from seatrial.checker.search.engines import Engine
from seatrial.checker.search.verdict import Limits
from seatrial.core.rule import Mutant, Rule, mutant, mutant_of, mutants_in, overridden, rule, rules_of
from seatrial.model.kubernetes.rules import Kubernetes
from seatrial.model.raft.disk.rules import AsyncWrites
from seatrial.model.raft.group import MembershipBounds, RaftBounds, membership_group, raft_group
from seatrial.model.raft.mutants import commitment, disks, leases, logs, membership, votes
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.variants.membership import JointConsensus, Membership, SingleChange
from seatrial.model.raft.variants.new_leader import (
    ImmediateHeartbeat,
    ImmediateHeartbeatChange,
    ImmediateHeartbeatPreVote,
    NoOp,
)
from seatrial.model.raft.variants.pre_vote import CheckQuorum, PreVote
from seatrial.properties.raft.safety import election_safety

PROTOCOLS = [Raft, NoOp, ImmediateHeartbeat, CheckQuorum, PreVote, Membership, SingleChange, JointConsensus]
MUTANTS = [info.protocol for info in mutants_in(votes, logs, commitment, disks, leases, membership)]
RULES = [
    (protocol, spec)
    for protocol in PROTOCOLS
    for name, spec in rules_of(protocol).items()
    if name in vars(protocol)
]

each_protocol = pytest.mark.parametrize("protocol", PROTOCOLS)
each_mutant = pytest.mark.parametrize("protocol", MUTANTS, ids=lambda protocol: protocol.__mutant__.name)


class Greeter:
    """A protocol with two rules and a helper method."""

    @rule(cites="Etiquette, §1")
    def greets(self, name: str) -> bool:
        """Anyone with a name
        is greeted.

        This paragraph is not part of the description.
        """
        return bool(name)

    @rule(cites="Etiquette, §2")
    def leaves(self) -> bool:
        """Nobody leaves."""
        return False

    def helps(self) -> None:
        """A helper method, not a rule."""


# Rules


def test_rules_are_listed_in_definition_order() -> None:
    expected = {
        "greets": Rule("greets", "Anyone with a name is greeted.", "Etiquette, §1"),
        "leaves": Rule("leaves", "Nobody leaves.", "Etiquette, §2"),
    }
    table = rules_of(Greeter)
    assert expected == table
    assert list(expected) == list(table)


def test_overriding_a_rule_preserves_the_order() -> None:
    class Rude(Greeter):
        def greets(self, name: str) -> bool:
            return False

    assert list(rules_of(Greeter)) == list(rules_of(Rude))


def test_rule_decorator_does_not_change_behaviour() -> None:
    assert Greeter().greets("Ada")
    assert not Greeter().greets("")


@each_protocol
def test_every_public_method_is_a_rule(protocol: type[Raft]) -> None:
    public = [
        member for name, member in vars(protocol).items() if inspect.isfunction(member) and name[0] != "_"
    ]
    defined_here = [member for member in public if member.__module__ == protocol.__module__]
    assert defined_here
    plain = {member.__name__ for member in defined_here if not hasattr(member, "__rule__")}
    assert plain <= {"must_step_down", "must_stay_joint"}, "these only call rules"


def test_every_rule_has_a_description() -> None:
    assert [] == [spec.name for _, spec in RULES if not re.fullmatch(r"[A-Z].{10,200}\.", spec.description)]


def test_every_rule_has_a_citation() -> None:
    """A rule cites a section, a figure or etcd's implementation."""
    assert [] == [spec.name for _, spec in RULES if not re.search(r"§\d|Figure \d|etcd", spec.cites)]


def test_rule_descriptions_are_unique() -> None:
    descriptions = [spec.description for _, spec in RULES]
    assert len(descriptions) == len(set(descriptions))


@pytest.mark.slow
@pytest.mark.parametrize("protocol", [protocol for protocol in PROTOCOLS if protocol is not Membership])
def test_every_rule_is_called(protocol: type[Raft]) -> None:
    """A search of a small group calls every rule, so mutating any of them can have an effect."""
    called = set()

    def spy(name: str) -> Callable[..., Any]:
        def wrapper(self: Raft, *args: Any, **kwargs: Any) -> Any:
            called.add(name)
            return getattr(protocol, name)(self, *args, **kwargs)

        return wrapper

    instrumented = type("Instrumented", (protocol,), {name: spy(name) for name in rules_of(protocol)})
    bounds = {"servers": 2, "terms": 2, "entries": 2, "crashes": 1, "in_flight": 2}
    if issubclass(protocol, Membership):
        system = membership_group(MembershipBounds(members=2, **bounds), instrumented)
        replaced = {"vote_quorum", "commit_quorum"}  # has_quorum is called instead
    else:
        system, replaced = raft_group(RaftBounds(**bounds), instrumented), set()
    Engine().search(system, [election_safety], Limits(states=20_000))
    assert set(rules_of(protocol)) - replaced == called


# Mutants


def test_mutants_are_discovered() -> None:
    assert len(MUTANTS) >= 25


@each_mutant
def test_mutant_overrides_one_rule(protocol: type[Raft]) -> None:
    # By the function's name, because a renamed rule is in the class under its old name too.
    methods = list({member.__name__ for member in vars(protocol).values() if inspect.isfunction(member)})
    assert [protocol.__mutant__.rule] == methods
    (base,) = protocol.__bases__
    assert base in (*PROTOCOLS, AsyncWrites, ImmediateHeartbeatPreVote, ImmediateHeartbeatChange)
    assert methods[0] in rules_of(base)


@each_mutant
def test_mutant_has_a_name_description_and_citation(protocol: type[Raft]) -> None:
    """The description has two sentences: the bug and its consequence."""
    info: Mutant = protocol.__mutant__
    assert protocol is info.protocol
    assert re.fullmatch(r"[a-z0-9]+(-[a-z0-9]+)*", info.name)
    assert re.fullmatch(r"[A-Z][^.]{10,150}\. [A-Z][^.]{10,100}\.", info.description)
    assert info.cites


@each_mutant
def test_mutant_keeps_the_signature_of_its_rule(protocol: type[Raft]) -> None:
    name = protocol.__mutant__.rule
    original, mutated = getattr(protocol.__bases__[0], name), getattr(protocol, name)
    assert list(inspect.signature(original).parameters) == list(inspect.signature(mutated).parameters)


def test_mutant_names_are_unique() -> None:
    names = [protocol.__mutant__.name for protocol in MUTANTS]
    assert len(names) == len(set(names))


def test_mutant_decorator_records_metadata() -> None:
    @mutant("shy", cites="a party")
    class Shy(Greeter):
        """Greets nobody."""

        def greets(self, name: str) -> bool:
            return False

    assert Mutant("shy", "Greets nobody.", "a party", Shy, "greets") == Shy.__mutant__


def test_mutant_that_overrides_no_rule_is_rejected() -> None:
    class Helpless(Greeter):
        def helps(self) -> None:
            raise NotImplementedError

    assert overridden(Helpless) == ()
    with pytest.raises(TypeError, match="at least one rule; Helpless overrides none"):
        mutant_of(Helpless, name="helpless")


def test_mutant_may_override_two_rules() -> None:
    class Ghost(Greeter):
        def leaves(self) -> bool:
            return True

        def greets(self, name: str) -> bool:
            return False

    assert overridden(Ghost) == ("leaves", "greets")
    described = mutant("ghost", cites="")(Ghost).__mutant__
    assert (described.rule, described.rules) == ("leaves", ("leaves", "greets"))


@pytest.mark.parametrize("correct", [None, Greeter])
def test_mutant_that_overrides_a_helper_is_rejected(correct: type | None) -> None:
    """The rule would be blamed for a violation that the helper caused."""

    class Liar(Greeter):
        def leaves(self) -> bool:
            return super().leaves()

        def helps(self) -> None:
            raise NotImplementedError

    with pytest.raises(
        TypeError, match="only rules; Liar overrides leaves and also helps; give helpers new names"
    ):
        mutant_of(Liar, name="liar", correct=correct)


def test_helper_overridden_in_an_intermediate_class_is_rejected() -> None:
    class Between(Greeter):
        helps = None  # type: ignore[assignment]  # as a user might

    class Liar(Between):
        def leaves(self) -> bool:
            return True

    with pytest.raises(TypeError, match="Liar overrides leaves and also helps"):
        mutant_of(Liar, name="liar", correct=Greeter)


def test_mutant_may_add_helpers_and_fields() -> None:
    @frozen
    class Counting(Greeter):
        """Leaves late."""

        after: int = 3

        def leaves(self) -> bool:
            return self._is_late()

        def _is_late(self) -> bool:
            return self.after > 2

    assert mutant_of(Counting, name="counting", correct=Greeter).rule == "leaves"


def test_protocol_is_not_a_mutant_of_itself() -> None:
    with pytest.raises(TypeError, match="Raft overrides none"):
        mutant_of(Raft, name="raft")


@pytest.mark.slow
@pytest.mark.parametrize(
    "is_failed", [lambda state: state == "failed", lambda state: state in {"failed", "dead"}]
)
def test_the_argument_of_a_rule_equals_its_text(is_failed):
    class LeavesFailedContainers(Kubernetes):
        def should_restart_container(self, state):
            return not is_failed(state) and super().should_restart_container(state)

    with pytest.raises(CheckFailed, match="failed-containers-are-restarted"):
        check("kubernetes-no-control-plane", mutant=LeavesFailedContainers, deepen=False)
