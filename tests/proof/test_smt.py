"""Proving lemmas with Z3: proved, refuted with a minimal counterexample, vacuous or unknown."""

from collections.abc import Callable, Mapping
from fractions import Fraction
from typing import Any

import pytest
import z3

from seatrial.checker.proof.lemmas import Proof, ProofOutcome, formula_of, prove
from seatrial.checker.proof.notation import Notation
from seatrial.core.lemma import Lemma
from seatrial.model.raft import quorum
from seatrial.properties.lemmas.quorum import majorities_intersect
from seatrial.support.symbolic import symbolic_int

pytestmark = pytest.mark.slow

N, F = symbolic_int("N"), symbolic_int("f")
X, Y, Z = z3.Ints("x y z")
P = z3.Real("p")


def lemma(
    claim: Callable[[], Any],
    describe: Callable[[Mapping[str, Any]], str] = str,
    expected: str = "proved",
) -> Lemma:
    return Lemma("a-lemma", "A description.", "", claim, describe, expected)


def proof_of(formula: object, seconds: float = 10) -> Proof:
    return prove(lemma(lambda: formula), seconds)


def test_proved() -> None:
    proof = proof_of(z3.Implies(X > 2, X * X > 4))
    assert (proof.outcome, proof.counterexample, proof.explanation) == (ProofOutcome.PROVED, {}, None)
    assert str(proof) == "a-lemma is proved"


def test_counterexample_is_minimal() -> None:
    """The claim that N >= 2f members survive f failures fails first for N = 2 and f = 1."""
    claim = z3.Implies(z3.And(N >= 1, F >= 0, F <= N, N >= 2 * F), quorum.is_quorum(N - F, N))
    assert proof_of(claim).counterexample == {"N": 2, "f": 1}


def test_minimization_uses_absolute_values() -> None:
    """Ties in the sum are broken by minimizing the variables in alphabetical order."""
    assert proof_of(X > -3).counterexample == {"x": -3}
    assert proof_of(X + Y != 5).counterexample == {"x": 0, "y": 5}


def test_lemma_describes_its_counterexample() -> None:
    proof = prove(lemma(lambda: X < 7, describe=lambda values: f"there is {values['x']}"))
    assert str(proof) == "a-lemma is refuted: there is 7"


def test_real_values_are_fractions() -> None:
    assert {"p": Fraction(1, 3)} == proof_of(P * 3 != 1).counterexample


def test_irrational_values_are_approximated() -> None:
    proof = prove(lemma(lambda: z3.Implies(P > 0, P * P != 2), lambda values: f"{values['p']}"))
    root = proof.counterexample["p"]
    assert float(root) ** 2 == pytest.approx(2)
    assert "about 1.41421356237" == proof.explanation == str(root)
    assert "1.41" == f"{root:.2f}"
    assert ("These values are irrational, and only approximated here: p.",) == proof.notes
    assert () == proof_of(P * P != 4).notes


@pytest.mark.parametrize(
    "claim",
    [
        lambda x: 2**x > 0,
        lambda x: 2**x <= 8,
        lambda x: 2**x >= 1,
        lambda x: 2**x * 8 != 1,
        lambda x: z3.Or(2**x <= 0, 2**x >= 1),
        lambda x: (x + 4) ** -1 * 4 != 1,
        lambda x: x**0 == 1,
        lambda x: x**2 % 4 <= 1,
        lambda x: x**3 >= 0,
    ],
)
def test_power_means_what_it_does_in_python(claim: Callable[[Any], Any]) -> None:
    def is_true(x: int) -> bool:
        result = claim(x)
        return result if isinstance(result, bool) else z3.is_true(z3.simplify(result))

    proof = prove(lemma(lambda: z3.Implies(z3.And(X >= -3, X <= 3), claim(X))))
    if proof.outcome is ProofOutcome.UNKNOWN and (2**X).is_real():
        pytest.skip("this release of Z3 has only real powers, and decides fewer claims about them")
    failing = [x for x in range(-3, 4) if not is_true(x)]
    assert (ProofOutcome.REFUTED if failing else ProofOutcome.PROVED) == proof.outcome
    assert not failing or proof.counterexample["x"] in failing


def test_power_is_written_as_a_power() -> None:
    assert "2^(x + 1) > 0" == Notation(()).write(formula_of(lemma(lambda: 2 ** (X + 1) > 0)))


def test_rounded_power_from_outside_the_function_is_refused() -> None:
    power = 2**X
    if power.is_real():
        pytest.skip("this release of Z3 does not round powers")
    with pytest.raises(TypeError, match=r"exponent is negative; apply \*\* inside the function"):
        proof_of(z3.Implies(X < 0, power == 0))


def test_boolean_variables() -> None:
    a, b = z3.Bools("a b")
    assert proof_of(z3.Implies(b, z3.And(b, a))).counterexample == {"a": False, "b": True}


def test_claim_without_variables() -> None:
    assert proof_of(quorum.is_quorum(2, 3)).outcome == ProofOutcome.PROVED
    assert proof_of(quorum.is_quorum(1, 3)).outcome == ProofOutcome.REFUTED


@pytest.mark.parametrize(
    ("claim", "premise"),
    [
        (z3.Implies(z3.And(X > 3, X < 2), X == 7), "And(x > 3, x < 2)"),
        (z3.And(Y * Y >= 0, z3.Implies(X > X + 1, Y == 0)), "x > x + 1"),
        (z3.Implies(X > 3, z3.Implies(X < 2, Y == 0)), "And(x > 3, x < 2)"),
    ],
)
def test_vacuous(claim: object, premise: str) -> None:
    """An unsatisfiable premise anywhere in the claim makes the lemma vacuous, not proved."""
    proof = proof_of(claim)
    assert proof.outcome == ProofOutcome.VACUOUS
    assert f"its premise is unsatisfiable: {premise}" == proof.reason


EMPTY = z3.ForAll([X], z3.Implies(X > X + 1, X == 7))


@pytest.mark.parametrize(
    ("claim", "outcome"),
    [
        (z3.Implies(X == 2, z3.Or(z3.Not(X >= 3), X < 3)), "proved"),
        (z3.Implies(X < 0, z3.Implies(X > 0, Y > 0) == (X < 1)), "proved"),
        (EMPTY, "vacuous"),
        (z3.Or(Y > 0, EMPTY), "vacuous"),
        (z3.Not(z3.Not(EMPTY)), "vacuous"),
        (EMPTY == (Y + 1 > Y), "vacuous"),
        (~(X > X + 1) | (X == 7), "vacuous"),
        (z3.Exists([X], z3.Implies(X > 0, X < 0)), "vacuous"),
        (z3.Implies(Y < 0, z3.ForAll([X], z3.Implies(z3.And(X >= 0, X < Y), X == 7))), "vacuous"),
        (z3.Implies(X < 0, z3.ForAll([X], z3.Implies(X > 1, X > 0))), "proved"),
        (z3.ForAll([X, P], z3.Implies(z3.And(P > 0, P < 1, X > P), X >= 1)), "proved"),
    ],
)
def test_nested_premises(claim: object, outcome: str) -> None:
    assert outcome == proof_of(claim).outcome.value


def test_counterexample_is_minimal_under_a_quantifier() -> None:
    has_no_sum = z3.ForAll([Y], X != 7 * Y + 3)
    assert {"x": 101} == proof_of(z3.Implies(X > 95, has_no_sum)).counterexample


@pytest.mark.quick
def test_timeout_is_unknown() -> None:
    fermat = z3.Implies(z3.And(X > 0, Y > 0, Z > 0), X * X * X + Y * Y * Y != Z * Z * Z)
    proof = proof_of(fermat, seconds=0.2)
    assert proof.outcome == ProofOutcome.UNKNOWN
    assert str(proof).startswith("a-lemma is unknown: Z3 gave up: ")


def test_claim_must_be_a_formula() -> None:
    with pytest.raises(TypeError, match=r"lemma a-lemma returned N \+ 1; return a Z3 formula"):
        proof_of(N + 1)


def test_outcome_is_compared_with_the_lemmas_expectation() -> None:
    assert prove(lemma(lambda: X * X >= 0)).as_expected
    assert not prove(lemma(lambda: X > 0)).as_expected
    assert prove(lemma(lambda: X > 0, expected="refuted")).as_expected
    assert not prove(lemma(lambda: X * X >= 0, expected="refuted")).as_expected


def test_result_is_independent_of_earlier_proofs() -> None:
    claim = z3.Implies(z3.And(P > 0, P < 1, X > 3), P * X > 1)
    first = proof_of(claim)
    assert prove(majorities_intersect).as_expected
    assert first.counterexample == proof_of(claim).counterexample
