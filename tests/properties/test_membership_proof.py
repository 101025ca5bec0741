"""The inductive proof of Raft with single-server membership changes: validity, non-vacuity, conformance."""

from pathlib import Path

import pytest

from seatrial.checker.proof.conformance import Conformance, reactions
from seatrial.checker.proof.formula import Unknown
from seatrial.checker.proof.induction import FIRST, Answer, ask, changed_by, prove_induction, questions
from seatrial.checker.proof.mutant import judge_run
from seatrial.checker.proof.smallest import SmallStates
from seatrial.checker.trace.replay import replay
from seatrial.core.catalogue import find_scenario
from seatrial.properties.raft.proof.membership import SINGLE_CHANGE_IS_SAFE as PROOF

ZOO = Path(__file__).parents[2] / "traces" / "zoo"


def test_initiation_and_commit_before_change() -> None:
    """The invariant holds initially, and every step preserves `changes-rest-on-a-commit`."""
    state = Unknown(PROOF)
    assumptions = {
        conjunct.name: conjunct.holds(state) for conjunct in (*PROOF.invariant, *PROOF.conclusions)
    }
    obligations = [
        obligation
        for obligation in questions(PROOF, state)
        if obligation.after == FIRST or obligation.what == "changes-rest-on-a-commit"
    ]
    assert [] == [
        obligation.what for obligation in obligations if ask(obligation, assumptions, 10) is not Answer.PROVED
    ]


@pytest.mark.deep
@pytest.mark.parametrize("seed", [1, 2])
def test_proved(seed: int) -> None:
    """Every proof obligation is discharged, regardless of the solver's seed."""
    assert () == prove_induction(PROOF, seed=seed).open


@pytest.mark.deep
def test_each_step_is_enabled_in_some_invariant_state() -> None:
    finite_model = SmallStates(PROOF)
    changes = {step.name: changed_by(step, finite_model.state) for step in PROOF.steps}
    assert [] == [
        name for name, change in changes.items() if not finite_model.allow(change.conditions.values())
    ]


@pytest.mark.deep
def test_model_refines_the_proof() -> None:
    """Every transition of a small cluster maps to steps of the proof, and every step is used."""
    scenario = find_scenario("raft-single-change")
    system = scenario.build(scenario.complete({"terms": 1, "learners": 0}), None)
    assert PROOF.reading is not None
    conformance, taken, mismatches = Conformance(PROOF, system), set(), []
    for reaction in reactions(system):
        if PROOF.reading.claims(Unknown(PROOF), reaction.local):
            taken |= {
                name for name, _ in PROOF.reading.steps(reaction.local, reaction.event, reaction.outcome)
            }
            if (mismatch := conformance.departure(reaction)) is not None:
                mismatches.append(f"{mismatch}: {reaction}")
    assert ([], {step.name for step in PROOF.steps}) == (mismatches, taken)


@pytest.mark.deep
def test_known_bug_does_not_refine_the_proof() -> None:
    """The first published algorithm let a leader change members before it had committed in its term."""
    result = judge_run(PROOF, replay(ZOO / "reconfig-before-own-term-commit.json"))
    assert (8, "the entry at 1 is of term 2") == (result.at, str(result.departure))
    assert result.broken is not None
    assert result.broken.part.name == "changes-rest-on-a-commit"
