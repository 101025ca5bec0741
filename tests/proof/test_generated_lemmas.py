"""Claims that are generated in ordinary Python get the verdict that brute force gives them.

Each claim has a premise that confines its variables to a small window, so that brute force is exact. The
oracle runs the same source text with plain integers, and with functions of its own in place of Z3's.
"""

import warnings
from itertools import product
from random import Random

import pytest
import z3

from seatrial import ModelWarning, lemma, symbolic_int
from seatrial.checker.proof.lemmas import ProofOutcome, prove

pytestmark = pytest.mark.slow

WIDTH = 6
ORIGINS = (-3, 0, 0, 97, 100_003)

NUMBERS = (
    "{x} + {y}",
    "{x} - {y}",
    "{k} * {x}",
    "{x} % {k}",
    "If({p}, {x}, {y})",
    "Sum({x}, {y})",
    "Sum({x}, 0) % -{k}",
    "Sum({x}, 0) % If({p}, {k}, -{k})",
    "len({{{x}, {y}}})",
    "{{{c}: {k}, {d}: 1}}.get({x}, 0)",
    "sum({{{x}: 1, {y}: 2}}.values())",
    "len(str({x}))",
    "[{x}, {y}].count({x})",
)
CONDITIONS = (
    "{x} <= {y}",
    "{x} == {y}",
    "{x} != {c}",
    "{x} >= {k}",
    "Or({p}, {q})",
    "And({p}, {q})",
    "Not({p})",
    "{x} in {{{c}, {d}}}",
    "{x} not in {{{c}, {d}}}",
    "{x} not in {{{origin} + step for step in (1, {k})}}",
    "({x}, {y}) not in {{({c}, {d})}}",
    "f'{{{v}}}' != '{c}'",
    "{x} * 0.1 * 10 == {x}",
    "{x} * 0.5 * 2 == {x}",
    "Sum({x}, 0.5) == {x}",
    "not isinstance({v}, int)",
    "({p} or {q})",
)
STYLES = {
    "local": "def claim():\n    a, b = variable('a'), variable('b')\n    return {}",
    "global": "a, b = variable('a'), variable('b')\ndef claim():\n    return {}",
    "in-list": "pair = [variable('a'), variable('b')]\ndef claim():\n    a, b = pair\n    return {}",
}
PLAIN = {
    "And": lambda *terms: all(terms),
    "Or": lambda *terms: any(terms),
    "Not": lambda term: not term,
    "Implies": lambda premise, conclusion: not premise or conclusion,
    "If": lambda condition, then, otherwise: then if condition else otherwise,
    "Sum": lambda *terms: sum(terms),
}


class Claims:
    def __init__(self, seed, width=WIDTH):
        self.random = Random(seed)  # noqa: S311
        self.origin = self.random.choice(ORIGINS)
        self.window = range(self.origin, self.origin + width)

    def number(self, depth):
        if depth <= 0 or self.random.random() < 0.5:
            return self.random.choice("ab")
        return self.fill(self.random.choice(NUMBERS), depth)

    def condition(self, depth):
        return self.fill(self.random.choice(CONDITIONS if depth > 0 else CONDITIONS[:4]), depth)

    def fill(self, template, depth):
        parts = {name: self.number(depth - 1) for name in "xy" if f"{{{name}}}" in template}
        parts |= {name: self.condition(depth - 1) for name in "pq" if f"{{{name}}}" in template}
        parts |= {name: self.random.choice(self.window) for name in "cd"}
        parts |= {"k": self.random.randint(2, 4), "v": self.random.choice("ab"), "origin": self.origin}
        return f"({template.format(**parts)})"

    def source(self):
        bounds = ", ".join(f"{name} >= {self.window[0]}, {name} <= {self.window[-1]}" for name in "ab")
        formula = f"Implies(And({bounds}), Or({self.condition(2)}, {self.condition(1)}))"
        return self.random.choice(list(STYLES.values())).format(formula)


def load(source, **names):
    exec(source, names)  # noqa: S102
    return names["claim"]


def is_true(source, values):
    return load(source, variable=values.get, **PLAIN)()


def verdicts(seeds, variable, width=WIDTH):
    """Yield each claim that is not refused, with its proof and its truth by brute force."""
    for seed in seeds:
        claims = Claims(seed, width)
        source = claims.source()
        claim = load(source, variable=variable, **{name: getattr(z3, name) for name in PLAIN})
        try:
            with warnings.catch_warnings(action="ignore", category=ModelWarning):
                proof = prove(lemma()(claim))
        except (TypeError, z3.Z3Exception):
            continue
        pairs = product(claims.window, repeat=2)
        yield source, proof, all(is_true(source, {"a": a, "b": b}) for a, b in pairs)


@pytest.mark.parametrize("variable", [symbolic_int, z3.Int])
@pytest.mark.parametrize(
    ("seeds", "width"),
    [
        (range(8), WIDTH),
        pytest.param(range(8, 300), WIDTH, marks=pytest.mark.deep),
        # This window has too many points for the samples to cover them all.
        pytest.param(range(1000, 1100), 25, marks=pytest.mark.deep),
    ],
    ids=str,
)
def test_verdicts_agree_with_brute_force(seeds, width, variable):
    outcomes = set()
    for source, proof, is_valid in verdicts(seeds, variable, width):
        outcomes.add(proof.outcome)
        if proof.outcome in {ProofOutcome.PROVED, ProofOutcome.TESTED}:
            assert is_valid, source
        elif proof.outcome is ProofOutcome.REFUTED and proof.reason:  # refuted by running the function
            assert not is_true(source, proof.counterexample), source
    assert ProofOutcome.REFUTED in outcomes
    assert outcomes & {ProofOutcome.PROVED, ProofOutcome.TESTED}


@pytest.mark.parametrize(
    "conclusion",
    [
        "Or(not isinstance(b, int), a != 2)",
        "Or(not isinstance(b, int), a != 4, b != 1)",
        "If(And(a == 4, b == 1), not isinstance(b, int), a + 1 > a)",
        "Or(a + isinstance(b, int) == a, a != 4, b != 1)",
        "Or(a * 2 != 8, b != 1) if isinstance(b, int) else a + 1 > a",
        "Or(len({a, b}) != 1, f'{b}' != '1')",
        "Or(len({a, b}) >= 2, b not in {1, 2})",
        "Or(4 * a in {1005, 1004}, (b, a) not in {(1006, 1008)})",
    ],
)
def test_a_claim_that_fails_only_where_two_conditions_meet_is_refuted(conclusion):
    source = STYLES["local"].format(f"Implies(And(a >= -3, b >= -3), {conclusion})")
    claim = load(source, variable=symbolic_int, **{name: getattr(z3, name) for name in PLAIN})
    proof = prove(lemma()(claim))
    assert ProofOutcome.REFUTED is proof.outcome
    assert not is_true(source, {"a": 0, "b": 0, **proof.counterexample})


@pytest.mark.parametrize(
    ("formula", "outcome"),
    [
        ("Not(isinstance(a, int) and a == 4)", "refuted"),  # the formula has no variable
        ("Not(isinstance(a, int) and a == 4 and b == 1)", "refuted"),
        ("Implies(And(a >= 0, a is not None), Or(not isinstance(b, int), a != 4, b != 1))", "refuted"),
        ("Implies(Or(a > 10, isinstance(b, int)), Or(a != 4, b != 1))", "refuted"),
        ("Implies(Or(a > 10, len({a, b}) == 1), Or(a != 4, b != 4))", "refuted"),
        ("Implies(a + b == 22, And(len([a]) == 1, Sum([x for x in (a, b) if x is not a]) == b))", "proved"),
    ],
)
def test_a_python_bool_in_any_part_of_a_claim(formula, outcome):
    names = {name: getattr(z3, name) for name in PLAIN}
    claim = load(STYLES["local"].format(formula), variable=symbolic_int, **names)
    assert outcome == prove(lemma()(claim)).outcome.value
