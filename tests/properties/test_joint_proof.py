"""The proof of joint consensus after a commit: lemmas, refinement, and the variants that it rejects."""

from collections.abc import Callable, Iterator, Mapping
from typing import Any

import pytest
from attrs import evolve

from seatrial.checker.proof.conformance import Conformance, reactions, reacts_identically
from seatrial.checker.proof.lemmas import ProofOutcome, prove
from seatrial.checker.proof.protocol import prove_protocol
from seatrial.core.system import System
from seatrial.model.raft import quorum
from seatrial.model.raft.events import ChangeRequest, LeaveJoint
from seatrial.model.raft.mutants.membership import DirectConfigSwitch
from seatrial.model.raft.variants.membership import JointAfterCommit, JointConsensus
from seatrial.properties.raft.proof.membership.joint import JOINT_AFTER_COMMIT_IS_SAFE as PROOF
from seatrial.registry.catalogue import find_mutant, find_scenario

pytestmark = pytest.mark.slow

SCENARIO = find_scenario(PROOF.scenario)


def build(parameters: Mapping[str, int], protocol: type | None = None) -> System:
    return SCENARIO.build(SCENARIO.complete(parameters), protocol)


def lemma_outcomes() -> Iterator[ProofOutcome]:
    return (prove(lemma).outcome for lemmas in PROOF.lemmas.values() for lemma in lemmas)


def first_deviation(protocol: type, parameters: Mapping[str, int], event: type = object) -> str | None:
    """Return the first precondition that a protocol breaks, where it differs from the proved one."""
    system = build(parameters, protocol)
    proved = build(parameters)
    conformance = Conformance(PROOF, system, seconds=0.5, expects_deviation=True)
    for reaction in reactions(system):
        if isinstance(reaction.event, event) and not reacts_identically(proved, reaction):
            deviation = conformance.check_reaction(reaction)
            if deviation is not None:
                return deviation.condition
    return None


def test_quorums_intersect_for_every_size() -> None:
    assert {ProofOutcome.PROVED} == set(lemma_outcomes())


@pytest.mark.parametrize(
    "counted",
    [lambda new, old: new | old, lambda new, _: new, lambda new, old: old or new],
    ids=["union", "only-new", "only-old"],
)
def test_one_majority_is_refuted(counted: Callable[..., Any], monkeypatch: pytest.MonkeyPatch) -> None:
    def is_joint_quorum(servers: Any, voters: Any, outgoing: Any, size: Any) -> Any:
        members = counted(voters, outgoing)
        return quorum.is_quorum(size(servers & members), size(members))

    monkeypatch.setattr(quorum, "is_joint_quorum", is_joint_quorum)
    assert ProofOutcome.REFUTED in lemma_outcomes()


def test_half_as_a_majority_refutes_each_lemma(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(quorum, "majority", lambda members: members // 2)
    assert {ProofOutcome.REFUTED} == set(lemma_outcomes())


def test_skipping_the_joint_phase_is_refuted(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(JointAfterCommit, "next_configuration", DirectConfigSwitch.next_configuration)
    assert ProofOutcome.REFUTED in lemma_outcomes()


def test_the_papers_variant_is_not_covered() -> None:
    deviation = first_deviation(JointConsensus, {"servers": 2, "terms": 1}, ChangeRequest)
    assert deviation == "the entry at {k} is of term {t}"


def test_leaving_needs_a_commit_too() -> None:
    """A new leader may know that the joint configuration is committed before it commits anything itself."""

    class LeavesAtOnce(JointAfterCommit):
        must_stay_joint = JointConsensus.must_stay_joint

    assert first_deviation(LeavesAtOnce, {"servers": 2}, LeaveJoint) == "the entry at {k} is of term {t}"


@pytest.mark.parametrize(
    ("name", "condition"),
    [
        ("direct-config-switch", "all old and new quorums intersect"),
        ("joint-left-before-committed", "no configuration came after it"),
        ("quorum-over-union", "the quorum belongs to the configuration that {n} uses"),
        ("conf-change-at-apply-lag", "the quorum belongs to the configuration that {n} uses"),
    ],
)
def test_mutant_breaks_a_precondition(name: str, condition: str) -> None:
    mutant, _ = find_mutant(SCENARIO, name)
    assert condition == first_deviation(mutant.protocol, {"terms": 1})


@pytest.mark.deep
def test_proved_with_a_second_term_too() -> None:
    result = prove_protocol(evolve(PROOF, refinements=(*PROOF.refinements, {"servers": 2, "terms": 2})))
    assert ((), 2) == (result.unproved, len(result.refinements))


@pytest.mark.parametrize("parameters", PROOF.refinements)
def test_the_bounds_include_a_whole_change(parameters: Mapping[str, int]) -> None:
    assert {ChangeRequest, LeaveJoint} <= {type(reaction.event) for reaction in reactions(build(parameters))}


@pytest.mark.parametrize(
    "events",
    [(ChangeRequest, LeaveJoint), pytest.param(object, marks=pytest.mark.deep)],
    ids=["changes", "all"],
)
def test_adding_and_replacing_a_voter_refines_the_proof(events: type | tuple[type, ...]) -> None:
    """The mapping starts with all servers as voters. From n1 alone, old and new voters can be disjoint."""
    assert PROOF.abstraction is not None
    system = build({"servers": 2, "members": 1})
    domains = dict(PROOF.abstraction.domains(system))
    domains["members"] = sorted(domains["members"], key=lambda members: members != "n1")
    proof = evolve(PROOF, abstraction=evolve(PROOF.abstraction, domains=lambda _: domains))
    conformance = Conformance(proof, system)
    selected = [reaction for reaction in reactions(system) if isinstance(reaction.event, events)]
    assert selected
    assert [] == list(filter(None, map(conformance.check_reaction, selected)))
