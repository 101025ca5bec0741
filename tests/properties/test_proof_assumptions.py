"""Inductive proofs derive their quorum axioms from the model, and report the scope of their evidence."""

import pytest
from attrs import evolve

from seatrial.checker.proof.formula import SymbolicState
from seatrial.checker.proof.induction import ObligationResult, prove_induction, symbolic_transition
from seatrial.checker.proof.protocol import check_refinement, prove_protocol
from seatrial.core.lemma import Induction
from seatrial.model.raft import quorum
from seatrial.registry.catalogue import find_induction, find_scenario, inductions
from seatrial.render.text.induction import induction_json, render_induction

pytestmark = pytest.mark.slow

each_proof = pytest.mark.parametrize("proof", inductions(), ids=lambda proof: proof.name)


def only_assumptions(proof: Induction) -> Induction:
    return evolve(proof, steps=(), invariant=(), conclusions=())


@each_proof
def test_every_quorum_assumption_has_a_lemma(proof: Induction) -> None:
    state = SymbolicState(proof)
    axioms = {axiom.name for axiom in proof.axioms if "(member " in axiom.holds(state).sexpr()}
    labels = {label for step in proof.steps for label in symbolic_transition(step, state).conditions}
    assert axioms | {label for label in labels if "intersect" in label} == set(proof.lemmas)
    assert all(proof.lemmas.values())


@pytest.mark.quick
@each_proof
def test_half_as_a_majority_breaks_the_proof(proof: Induction, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(quorum, "majority", lambda members: members // 2)
    result = prove_protocol(only_assumptions(proof))
    assert {ObligationResult.REFUTED} == result.unproved_results
    assert render_induction(result).startswith(f"{proof.name}: NOT PROVED")
    report = induction_json(result)
    assert "disjoint" in report["open"][0]["reason"]
    assert "quorums-intersect" not in " ".join(report["every_size"])


def test_report_separates_proof_from_bounded_checks_and_prose() -> None:
    result = prove_induction(only_assumptions(find_induction("raft-single-change")))
    report = induction_json(result)
    assert "single-change-keeps-intersection" in " ".join(report["every_size"])
    assert "one-configuration is assumed." in report["in_prose"]
    text = " ".join(render_induction(result).split())
    assert " ".join(["Proved by Z3 for every size", *report["every_size"]]) in text
    assert " ".join(["Checked only within bounds", *report["within_bounds"]]) in text
    assert " ".join(["Argued in prose", *report["in_prose"]]) in text


def test_facts_about_an_initial_state_must_survive_other_servers_steps() -> None:
    proof = find_induction("raft")
    scenario = find_scenario("raft")
    system = scenario.build(scenario.complete({"servers": 2, "terms": 1, "requests": 0, "crashes": 0}), None)

    def constraints(s, subject):
        formulas = dict(proof.abstraction.constraints(s, subject))
        if subject in system.initial_locals:
            formulas["nobody has led"] = s.forall(lambda n, q: ~s.led(n, s.of("t", 1), q))
        return formulas

    unsound = evolve(proof, abstraction=evolve(proof.abstraction, constraints=constraints))
    obligation, _ = check_refinement(unsound, system)
    assert obligation.reason.endswith("nobody has led (lead)")
