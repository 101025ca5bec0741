"""A lemma with a rounded constant or `int` of a float is PROVED only if Python's own arithmetic agrees."""

import math
import warnings
from random import Random

import pytest

from seatrial import lemma
from seatrial.checker.proof import _function, _paths
from seatrial.checker.proof.lemmas import prove

pytestmark = pytest.mark.slow


@pytest.fixture(autouse=True)
def _no_samples(monkeypatch):
    """Leave all the work to the paths, and give up on them early."""
    monkeypatch.setattr(_function.IntegerFunction, "samples", lambda _: [])
    monkeypatch.setattr(_function.IntegerFunction, "rounding_samples", lambda *_: [])
    monkeypatch.setattr(_paths, "MAX_PATHS", 60)


def claim_of(expression, parameters="n"):
    namespace = {"math": math, "__name__": "claims"}
    exec(f"def claim({parameters}): return {expression}", namespace)  # noqa: S102
    return lemma()(namespace["claim"])


def decide(expression):
    return prove(claim_of(expression), 600)


@pytest.mark.parametrize(
    "expression",
    [
        "n < 1 or (n - (n - 1) // 3) * 100 > 66.6 * n",
        "n < 1 or 2 / 3 * n < n",
        "not 0 <= n <= 10**9 or int(n / 2) == n // 2",
        "not 1 <= n <= 10**9 or 2 * math.ceil(2 * n / 3) > n",
        "not 1 <= n <= 1000 or 2 * math.ceil(0.67 * n) > n",
        "n != 3 or n * 0.1 != 0.3",
        "isinstance(n, int) and int('7') + int(n) > n",
    ],
)
def test_a_claim_that_rounding_cannot_change_is_proved(expression):
    assert "proved" == decide(expression).verdict.value


@pytest.mark.parametrize(
    "expression",
    [
        "n < 1 or (n - (n - 1) // 3) * 100 > 66.7 * n",
        "n < 5000 or 2 * int(n / 2) >= n",
        "n < 0 or n < 1234.5678",
        # These are true of exact fractions.
        "not 0 <= n <= 150 or math.ceil(0.07 * n) == -(-7 * n // 100)",
        "not 0 <= n <= 150 or int(n * 0.29) == 29 * n // 100",
        "not 0 <= n <= 150 or round(n * 0.35) == round(35 * n / 100)",
        "not 0 <= n <= 50 or n // 0.1 == 10 * n",
        "not 0 <= n <= 50 or n * 0.1 + 0.2 == (n + 2) / 10",
        "not 0 <= n <= 50 or f'{n * 0.1}' == f'{n / 10}'",
        "not 0 <= n <= 50 or (n * 0.1 * 3 * 10).is_integer()",
        "not 1 <= n <= 50 or 1 / (n / 3 + 1e-15 - n / 3) < 1.01e15",
    ],
)
def test_a_false_claim_has_its_smallest_counterexample(expression):
    proof = decide(expression)
    claim = proof.lemma.claim
    assert {"n": next(n for n in range(10_000) if not claim(n))} == proof.counterexample


@pytest.mark.parametrize(
    "expression",
    [
        "abs(n) > 10**15 or math.ceil((n + 1) / 2) == n // 2 + 1",
        "not 1 <= n <= 10**9 or (votes / n > 0.5) == (votes > n // 2)",
        "n > 1e40 or n - 1 < 1e40",
        "not 98 <= n <= 102 or votes < math.ceil(0.67 * n) or 2 * votes > n",
        "not 1 <= n <= 5 or votes / 2 <= int(n / 2) or votes >= n",
    ],
)
@pytest.mark.filterwarnings("error")
def test_exact_division_or_a_bounded_operand_is_proved_without_a_warning(expression):
    assert "proved" == prove(claim_of(expression, "n, votes"), 600).verdict.value


@pytest.mark.parametrize(
    "expression",
    [
        "n < 0 or int(n / 2) == n // 2",
        "n < 0 or int(n / 10**9) == n // 10**9",
        "not 0 <= n < 2**63 or math.floor(n / 1000) == n // 1000",
        "n > 0 or math.floor(n / 3) == n // 3",
        "math.ceil((n + 1) / 2) == n // 2 + 1",
    ],
)
def test_a_claim_that_only_huge_numbers_falsify_is_refuted(expression):
    proof = decide(expression)
    assert "refuted" == proof.outcome.value
    assert not proof.lemma.claim(**proof.counterexample)


def test_a_claim_that_is_proved_only_for_small_numbers_does_not_pass():
    proof = decide("not 0 <= n < 10**14 or int(n / 2) == n // 2")
    assert ("tested", False) == (proof.outcome.value, proof.as_expected)


def test_a_rounded_constant_with_endless_ties_does_not_pass():
    proof = decide("n < 1 or 2 * math.ceil(0.67 * n) > n")
    assert ("tested", False) == (proof.verdict.value, proof.as_expected)
    assert "too close" in proof.reason


def test_the_name_int_is_restored():
    claim = claim_of("n < 0 or n > 9 or int(n / 2) <= n")
    prove(claim)
    assert "int" not in claim.claim.__globals__


def random_number(random, depth):
    if depth == 0:
        return "n"
    constant = random.choice(["0.1", "0.5", "0.07", "66.7", "(2 / 3)", "3", "10", "0.75"])
    forms = ["({x} * {c})", "({x} / {c})", "({x} + {c})", "({c} - {x})", "({x} - n / {c})", "({x} // {c})"]
    forms += ["int({x})", "math.ceil({x})", "round({x})", "abs({x})", "({x} % {c})"]
    return random.choice(forms).format(x=random_number(random, depth - 1), c=constant)


@pytest.mark.parametrize(
    "seed", [*range(5), *(pytest.param(seed, marks=pytest.mark.deep) for seed in range(5, 100))]
)
def test_a_generated_identity_is_proved_only_if_it_survives_rounding(seed):
    random = Random(seed)  # noqa: S311
    start = random.choice([-6, 1, 95, 10**6, 10**8])
    number = random_number(random, 2)
    constant = random.choice(["0.1", "0.3", "66.7", "(2 / 3)", "0.07"])
    form = random.choice(["{x} * {c} / {c} {op} {x}", "int({x} + {c} - {c}) {op} int({x})"])
    body = form.format(x=number, c=constant, op=random.choice(["==", "<=", ">="]))
    with warnings.catch_warnings(action="ignore"):
        proof = decide(f"not {start} <= n < {start + 12} or {body}")
    is_true = all(map(proof.lemma.claim, range(start, start + 12)))
    assert ("proved" if is_true else "refuted") == proof.verdict.value, body


@pytest.mark.parametrize(
    "call", ["__import__('decimal').Decimal(int(n / 2) + 1) > 0", "__import__('json').dumps(int(n)) != ''"]
)
def test_a_library_still_gets_a_plain_integer_from_int(call):
    assert "proved" == decide(f"not 1 <= n <= 9 or {call}").verdict.value


def test_an_array_of_int_still_overflows():
    square = "bool((__import__('numpy').full(1, n, dtype=int) ** 2)[0] >= 0)"
    assert "proved" != decide(f"not 0 <= n <= 2**40 or {square}").verdict.value


def test_a_bounded_claim_that_rounding_makes_false_is_not_accepted():
    """It is false for 134,217,731."""
    assert not decide("not 1 <= n <= 10**9 or int(n * (n - 1) / 2) == n * (n - 1) // 2").as_expected
