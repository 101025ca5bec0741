"""Each lemma has its expected outcome and depends on the model's own quorum arithmetic."""

from collections.abc import Callable
from fractions import Fraction
from itertools import combinations
from math import comb

import pytest
import z3

from seatrial.checker.proof.exposition import exposition_of
from seatrial.checker.proof.lemmas import prove
from seatrial.core.lemma import Lemma
from seatrial.model.raft import quorum
from seatrial.properties.lemmas import availability, placement
from seatrial.properties.lemmas.topology import external_survives
from seatrial.properties.lemmas.venn import Venn
from seatrial.registry.catalogue import lemmas
from seatrial.render.text.tables import render_proof
from seatrial.support.symbolic import SymbolicInt, symbolic_int

pytestmark = pytest.mark.slow

LEMMAS = lemmas()
BY_NAME = {lemma.name: lemma for lemma in LEMMAS}

each_lemma = pytest.mark.parametrize("lemma", LEMMAS, ids=lambda lemma: lemma.name)


def evaluate(expression: object, **values: int) -> int:
    """Evaluate a symbolic expression with the given variable values."""
    pairs = [(z3.Int(name), z3.IntVal(value)) for name, value in values.items()]
    return int(z3.simplify(z3.substitute(expression, *pairs)).as_long())


# Outcomes


@each_lemma
def test_outcome(lemma: Lemma) -> None:
    """Every lemma is proved, except those that exist to show a counterexample."""
    assert lemma.expected == prove(lemma).outcome.value


@each_lemma
def test_lemma_has_description_and_citation(lemma: Lemma) -> None:
    assert lemma.description.endswith(".")
    assert lemma.cites


def test_names_are_unique() -> None:
    assert len(LEMMAS) == len(BY_NAME)


@pytest.mark.parametrize(
    ("name", "counterexample"),
    [
        ("halves-intersect", "of 2 members, {n1} and {n2} are disjoint"),
        (
            "two-added-keep-intersection",
            "from {n1} to {n1, n2, n3}, {n1} and {n2, n3} are disjoint",
        ),
        (
            "one-replaced-keeps-intersection",
            "from {n1, n2, n3} to {n1, n2, n4}, {n1, n3} and {n2, n4} are disjoint",
        ),
        (
            "majority-of-union-intersects-old",
            "from {n1} to {n1, n2, n3}, {n2, n3} and {n1} are disjoint",
        ),
    ],
)
def test_refuted_lemma_gives_smallest_counterexample(name: str, counterexample: str) -> None:
    assert counterexample == prove(BY_NAME[name]).explanation


# Sensitivity to bugs in the model


@pytest.mark.parametrize(
    ("wrong", "name", "counterexample"),
    [
        (
            lambda members: (members + 1) // 2,
            "majorities-intersect",
            "of 2 members, {n1} and {n2} are disjoint",
        ),
        (
            lambda members: (members + 1) // 2,
            "single-change-keeps-intersection",
            "from {n1, n2} to {n1}, {n2} and {n1} are disjoint",
        ),
        (
            lambda members: members // 2,
            "survives-failures",
            "with 1 of 1 member down, 0 remain, and the quorum is 0",
        ),
        (
            lambda members: members // 2 + 2,
            "majority-is-smallest-quorum",
            "of 1 member, two sets of 1 always intersect, and the quorum is 2",
        ),
        (
            lambda members: (members + 1) // 2,
            "two-zones-are-not-enough",
            "with N = 2, the quorum is 1 and the failure tolerance is 1",
        ),
        (
            lambda members: (members + 1) // 2,
            "only-even-splits-lose-quorum",
            "with N = 2, the quorum is 1 and the failure tolerance is 1",
        ),
        (
            lambda members: members,
            "only-even-splits-lose-quorum",
            "with N = 3, the quorum is 3 and the failure tolerance is 0",
        ),
        (
            lambda members: (members + 1) // 2,
            "adding-first-raises-quorum",
            "the quorum of 3 members is 2, and with one more it is 2",
        ),
    ],
)
def test_wrong_majority(
    monkeypatch: pytest.MonkeyPatch, wrong: Callable[[int], int], name: str, counterexample: str
) -> None:
    """Lemmas call the model's `majority`, so a wrong one is refuted with the smallest counterexample."""
    monkeypatch.setattr(quorum, "majority", wrong)
    assert counterexample == prove(BY_NAME[name]).explanation


@pytest.mark.parametrize("error", [-1, 1])
def test_wrong_tolerance_refutes_the_zone_lemma(monkeypatch: pytest.MonkeyPatch, error: int) -> None:
    """Each direction of the equivalence can fail."""
    monkeypatch.setattr(quorum, "tolerated", lambda members: (members - 1) // 2 + error)
    assert "refuted" == prove(placement.zone_tolerance_is_exact).outcome.value


WRONG_MAJORITIES = (
    lambda members: members // 2,
    lambda members: (members + 1) // 2,
    lambda members: members // 2 + 2,
    lambda members: members,
)


@each_lemma
def test_some_wrong_majority_refutes(monkeypatch: pytest.MonkeyPatch, lemma: Lemma) -> None:
    """The refutation prints. A lemma that is meant to be false stops being refuted instead."""
    if lemma.expected == "refuted":
        assert_prints_a_counterexample(prove(lemma))
    for wrong in (*WRONG_MAJORITIES, lambda members: members - members % 2):
        monkeypatch.setattr(quorum, "majority", wrong)
        proof = prove(lemma)
        if (proof.outcome.value == "refuted") != (lemma.expected == "refuted"):
            if proof.outcome.value == "refuted":
                assert_prints_a_counterexample(proof)
            return
    assert "halves-intersect" == lemma.name, "only this lemma does not use the model"


def assert_prints_a_counterexample(proof) -> None:
    assert proof.explanation
    assert "Counterexample: " in render_proof(proof, exposition_of(proof))


@pytest.mark.parametrize("wrong", WRONG_MAJORITIES)
@pytest.mark.parametrize("name", ["tolerated-is-exact", "zone-tolerance-is-exact"])
def test_exactness_needs_the_right_majority(monkeypatch, name, wrong) -> None:
    monkeypatch.setattr(quorum, "majority", wrong)
    assert "refuted" == prove(BY_NAME[name]).outcome.value


def test_five_hosts_do_not_survive_six_failures() -> None:
    claim = Lemma("too-many", "", "", lambda: external_survives(2, 3, 6), str)
    assert "refuted" == prove(claim).outcome.value


# Assumptions of the encoding


@pytest.mark.parametrize("members", [*range(1, 10), 50])
def test_symbolic_agrees_with_concrete(members: int) -> None:
    n, count = symbolic_int("N"), symbolic_int("count")
    assert quorum.majority(members) == evaluate(quorum.majority(n), N=members)
    assert quorum.tolerated(members) == evaluate(quorum.tolerated(n), N=members)
    for voters in range(members + 1):
        formula = z3.If(quorum.is_quorum(count, n), z3.IntVal(1), z3.IntVal(0))
        assert quorum.is_quorum(voters, members) == evaluate(formula, N=members, count=voters)


@pytest.mark.parametrize(
    "calculate",
    [
        lambda number: number // 3,
        lambda number: number % 3,
        lambda number: -number // 2 + 1,
        lambda number: 7 - number * 2,
        lambda number: 3 * number - 5 + (2 + number),
    ],
)
def test_symbolic_arithmetic_matches_python(calculate: Callable[[int], int]) -> None:
    numbers = range(-10, 11)
    assert [calculate(number) for number in numbers] == [
        evaluate(calculate(symbolic_int("x")), x=number) for number in numbers
    ]


@pytest.mark.parametrize(
    "decide",
    [
        lambda number: "many" if number >= 3 else "few",
        lambda number: "three" if number == 3 else "another",
        lambda number: "another" if number != 3 else "three",
        lambda number: "some" if number else "none",
        lambda number: number >= 1 and number <= 3,
        lambda number: max(number, 3),
        lambda number: number in (1, 2, 3),
    ],
)
def test_symbolic_integer_has_no_truth_value(decide: Callable[[SymbolicInt], object]) -> None:
    with pytest.raises(TypeError, match="is symbolic and has no truth value"):
        decide(symbolic_int("x"))


@pytest.mark.parametrize(
    "calculate",
    [
        lambda number: number / 2,
        lambda number: 2 / number,
        lambda number: number // number,
        lambda number: number // -2,
        lambda number: number % 0,
        lambda number: 7 // number,
        lambda number: 7 % number,
        lambda number: number**2,
        abs,
    ],
)
def test_unsupported_operators_raise(calculate: Callable[[SymbolicInt], object]) -> None:
    """Operators whose meaning differs between Z3 and Python are rejected."""
    with pytest.raises(TypeError, match="a symbolic integer"):
        calculate(symbolic_int("x"))


def test_venn_counts_sets() -> None:
    """Region sizes give the right cardinalities for all pairs of subsets of up to four members."""
    sets = Venn(("A", "B"))
    for universe in ("", "x", "xy", "xyz", "wxyz"):
        subsets = [
            set(subset) for size in range(len(universe) + 1) for subset in combinations(universe, size)
        ]
        for a in subsets:
            for b in subsets:
                regions = {
                    "A&B": len(a & b),
                    "A": len(a - b),
                    "B": len(b - a),
                    "none": len(set(universe) - a - b),
                }
                assert len(universe) == evaluate(sets.size(), **regions)
                assert len(a) == evaluate(sets.size("A"), **regions)
                assert len(a & b) == evaluate(sets.size("A", "B"), **regions)
                assert len(a - b) == evaluate(sets.size_outside("A", "B"), **regions)


def test_venn_names_members() -> None:
    """Region sizes in a counterexample are turned into concrete sets."""
    regions = {"A&B": 1, "A": 2, "B": 0, "none": 3}
    assert Venn(("A", "B")).format_sets(regions) == {"A": "{n1, n2, n3}", "B": "{n1}"}


@pytest.mark.parametrize("members", [1, 3, 5, 7, 9])
@pytest.mark.parametrize("p", [Fraction(1, 10), Fraction(1, 2), Fraction(99, 100)])
def test_probability_assumptions(members: int, p: Fraction) -> None:
    """The three assumptions of `even_member_lowers_availability` hold for independent failures."""

    def exactly(n: int, j: int) -> Fraction:
        return comb(n, j) * p**j * (1 - p) ** (n - j)

    def at_least(n: int, j: int) -> Fraction:
        return sum((exactly(n, up) for up in range(j, n + 1)), start=Fraction(0))

    needed = quorum.majority(members)
    assert exactly(members, needed) > 0
    assert at_least(members, needed) == at_least(members, needed + 1) + exactly(members, needed)
    assert at_least(members + 1, needed + 1) == at_least(members, needed + 1) + p * exactly(members, needed)
    assert at_least(members, needed) == availability.available(members, p)


def test_a_variable_of_another_sort_is_refused() -> None:
    lemma = Lemma("bits", "Every byte is 0.", "", lambda: z3.BitVec("byte", 8) == 0, str)
    with pytest.raises(TypeError, match="only integer, real and Boolean variables"):
        prove(lemma)
