"""Parts of an inductive proof that share a name are kept apart, or refused."""

import pytest
from attrs import evolve

from seatrial import WrongUsage
from seatrial.checker.case import make_case
from seatrial.checker.proof.conformance import Conformance
from seatrial.checker.proof.formula import SymbolicState
from seatrial.checker.proof.induction import ALWAYS, ObligationResult, check_obligation, proof_obligations
from seatrial.core.lemma import Conjunct, Transition
from seatrial.registry.catalogue import find_induction

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("is_true", [False, True])
def test_a_conclusion_is_proved_from_the_conjunct_of_its_name_and_not_from_itself(is_true):
    def empty(s):
        return s.forall(lambda n, t: ~s.reached(n, t))

    conjunct = Conjunct("same", "", "", empty if is_true else lambda s: ~s.false)
    conclusion = Conjunct("same", "", "", empty)
    proof = evolve(find_induction("raft"), invariant=(conjunct,), conclusions=(conclusion,), steps=())
    state = SymbolicState(proof)
    [obligation] = [item for item in proof_obligations(proof, state) if item.after == ALWAYS]
    result = check_obligation(obligation, {"same": empty(state)}, 10)
    assert is_true == (result is ObligationResult.PROVED)


def test_refinement_refuses_two_steps_with_one_name():
    proof = find_induction("raft")
    system = make_case("raft", {"servers": 1, "terms": 1}).system
    never = evolve(proof.steps[0], transition=lambda s, *_: Transition({"never": s.false}, {}))
    with pytest.raises(WrongUsage, match=f"two steps named {never.name}"):
        Conformance(evolve(proof, steps=(never, *proof.steps)), system)
