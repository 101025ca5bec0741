"""Lemmas in pytest."""

import pytest
from z3 import And, Implies

from my_families import LEMMAS
from my_lemmas import halves_meet, variables_as_keys, variables_in_a_set, variables_looked_up
from seatrial import CheckFailed, check_lemma, lemma, symbolic_int
from weights import weighted_votes


@pytest.mark.parametrize("claim", [*LEMMAS, variables_as_keys, variables_in_a_set, variables_looked_up])
def test_a_true_lemma(claim):
    proof = check_lemma(claim, seconds=60)
    assert (proof.outcome.value, proof.as_expected, proof.lemma.name) == ("proved", True, claim.name)


@pytest.mark.parametrize("failures", [1, 2])
def test_a_lemma_for_each_parameter(failures):
    @lemma()
    def survives():
        n = symbolic_int("n")
        return Implies(n > 2 * failures, 2 * (n - failures) > n)

    assert str(check_lemma(survives)) == "survives is proved"


def test_a_loop_that_checks_each_lemma_at_once():
    for extra in (1, 2):
        check_lemma(lemma()(lambda: 2 * (symbolic_int("n") // 2 + extra) > symbolic_int("n")))


@lemma()
def test_a_lemma_is_a_test():
    return 2 * symbolic_int("n") % 2 == 0


def test_an_expected_counterexample():
    assert check_lemma(halves_meet).counterexample == {"n": 2}


def test_a_false_lemma():
    with pytest.raises(CheckFailed, match="a = 2, b = 1, c = 1"):
        check_lemma(weighted_votes)


def test_an_impossible_premise():
    n = symbolic_int("n")
    with pytest.raises(CheckFailed, match="VACUOUS"):
        check_lemma(lemma()(lambda: Implies(And(n > 1, n < 1), n == 0)))
