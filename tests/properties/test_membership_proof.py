"""The inductive proof of Raft with single-server membership changes: validity, non-vacuity, conformance."""

from pathlib import Path

import pytest
from attrs import evolve

from seatrial.checker.proof.conformance import Conformance, reactions
from seatrial.checker.proof.counterexample import SmallStates
from seatrial.checker.proof.formula import SymbolicState
from seatrial.checker.proof.induction import (
    FIRST,
    ObligationResult,
    check_obligation,
    proof_obligations,
    prove_induction,
    symbolic_transition,
)
from seatrial.checker.proof.mutant import analyze_run
from seatrial.checker.trace.replay import replay
from seatrial.properties.raft.proof.membership import SINGLE_CHANGE_IS_SAFE as PROOF
from seatrial.properties.raft.proof.membership.steps import change_members
from seatrial.registry.catalogue import find_scenario

pytestmark = pytest.mark.slow

ZOO = Path(__file__).parents[2] / "seatrial" / "traces" / "zoo"


def test_initiation_and_commit_before_change() -> None:
    """The invariant holds initially, and a change of members preserves `change-follows-commit`."""
    proof = evolve(PROOF, steps=(change_members,))
    state = SymbolicState(proof)
    assumptions = {
        conjunct.name: conjunct.holds(state) for conjunct in (*proof.invariant, *proof.conclusions)
    }
    obligations = [
        obligation
        for obligation in proof_obligations(proof, state)
        if obligation.after == FIRST or obligation.name == "change-follows-commit"
    ]
    assert {FIRST, change_members.name} == {obligation.after for obligation in obligations}
    assert [] == [
        obligation.name
        for obligation in obligations
        if check_obligation(obligation, assumptions, 10) is not ObligationResult.PROVED
    ]


@pytest.mark.deep
@pytest.mark.parametrize("seed", [1, 2])
def test_proved(seed: int) -> None:
    """Every proof obligation is discharged, regardless of the solver's seed."""
    assert () == prove_induction(PROOF, seed=seed).unproved


@pytest.mark.deep
def test_each_step_is_enabled_in_some_invariant_state() -> None:
    finite_model = SmallStates(PROOF)
    changes = {step.name: symbolic_transition(step, finite_model.state) for step in PROOF.steps}
    assert [] == [
        name
        for name, change in changes.items()
        if not finite_model._is_consistent(*finite_model.state.unique_values(), *change.conditions.values())
    ]


@pytest.mark.deep
def test_model_refines_the_proof() -> None:
    """Every transition of a small cluster maps to steps of the proof, and every step is used."""
    scenario = find_scenario("raft-single-change")
    system = scenario.build(scenario.complete({"terms": 1, "learners": 0}), None)
    assert PROOF.abstraction is not None
    conformance, taken, mismatches = Conformance(PROOF, system), set(), []
    for reaction in reactions(system):
        if PROOF.abstraction.constraints(SymbolicState(PROOF), reaction.local):
            taken |= {
                name for name, _ in PROOF.abstraction.steps(reaction.local, reaction.event, reaction.outcome)
            }
            if (mismatch := conformance.check_reaction(reaction)) is not None:
                mismatches.append(f"{mismatch}: {reaction}")
    assert ([], {step.name for step in PROOF.steps}) == (mismatches, taken)


@pytest.mark.deep
def test_known_bug_does_not_refine_the_proof() -> None:
    """The first published algorithm let a leader change members before it had committed in its term."""
    result = analyze_run(PROOF, replay(ZOO / "reconfig-before-own-term-commit.json"))
    assert (8, "the entry at 1 is of term 2") == (result.step_number, str(result.deviation))
    assert result.counterexample is not None
    assert result.counterexample.conjunct.name == "change-follows-commit"
