"""Lemmas that are plain functions of integers, compared with brute force in plain Python."""

import functools
import gc
import itertools
import random
import runpy
import subprocess
import sys
import textwrap
import warnings

import pytest
import z3
from console import run_in_process
from tiers import quick_cases

from seatrial import CheckFailed, WrongUsage, check_lemma, lemma
from seatrial.checker.proof import _function, _paths
from seatrial.checker.proof.lemmas import prove
from seatrial.checker.proof.smtlib import smt2_query

pytestmark = pytest.mark.slow

HEADER = """
import copy, dataclasses, functools, itertools, math, random, statistics, z3
from decimal import Decimal
from fractions import Fraction
from seatrial import lemma, symbolic_int
def majority(n): return n // 2 + 1
def implies(premise, claim): return not premise or claim
def given(premise, claim):
    if premise:
        return claim
    return True
def is_quorum(votes, n): return votes >= majority(n)
def commits(votes, n, forced): return votes >= majority(n) or forced > 0
def is_seven(n): return implies(5 < n < 3, n == 7)
@functools.cache
def cached_is_quorum(votes, n): return is_quorum(votes, n)
@functools.cache
def cached_majority(n): return n // 2 + 1
@dataclasses.dataclass(frozen=True, order=True)
class Log:
    term: int
    index: int
ODD_SIZES = (2 * f + 1 for f in range(4))
"""


@pytest.fixture(autouse=True)
def _few_paths(monkeypatch):
    monkeypatch.setattr(_paths, "MAX_PATHS", 40)


@pytest.fixture
def few_samples(monkeypatch):
    """Shorten the tests of claims whose verdict comes from their paths."""
    monkeypatch.setattr(_function, "SAMPLES", 50)
    monkeypatch.setattr(_function, "ROUNDING_SAMPLES", 50)
    monkeypatch.setattr("seatrial.checker.proof.samples.MANY", 10)


@pytest.fixture
def load(tmp_path):
    """Return the lemma of a case, which is ``parameters: expression`` or has a body on further lines."""

    def load(case):
        if "\n" in case:
            parameters, body = case.split("\n", 1)
        else:
            parameters, expression = case.split(": ", 1)
            body = f"return {expression}"
        path = tmp_path / f"claim{len(list(tmp_path.iterdir()))}.py"
        path.write_text(f"{HEADER}@lemma()\ndef claim({parameters}):\n{textwrap.indent(body, '    ')}\n")
        return runpy.run_path(str(path))["claim"]

    return load


@pytest.mark.usefixtures("few_samples")
@pytest.mark.parametrize(
    ("wrong", "right", "problem"),
    [
        ("assert (n > k for k in (1, 2))", "assert all(n + k > n for k in (1, 2))", "put all"),
        ("ok = (n > k for k in (1, 2))\nassert ok", "ok = [n + 1 > n]\nassert all(ok)", "put all"),
        ("assert (n > 3, 'too small')", "assert n + 4 > n, 'too small'", "tests a tuple"),
        ("n > 3\nreturn True", "assert n + 4 > n\nreturn True", "put assert"),
    ],
)
@pytest.mark.filterwarnings("ignore::SyntaxWarning")
def test_a_lemma_that_cannot_fail_is_refused(load, wrong, right, problem):
    check_lemma(load(f"n\n{right}"))
    with pytest.raises(WrongUsage, match=rf"lemma claim: .*{problem}.*line \d+"):
        check_lemma(load(f"n\n{wrong}"))


def assert_agrees_with_brute_force(proof, radius):
    """No values of at most a radius may refute a claim that passed, or be a smaller counterexample."""
    names = proof.lemma.variables

    def holds(values):
        try:
            return proof.lemma.claim(**dict(zip(names, values, strict=True))) is not False
        except AssertionError:
            return False

    grid = itertools.product(range(-radius, radius + 1), repeat=len(names))
    sizes = [sum(map(abs, values)) for values in grid if not holds(values)]
    if proof.outcome.value == "refuted":
        values = proof.counterexample.values()
        assert not holds(values)
        assert proof.reason or all(size >= sum(map(abs, values)) for size in sizes)
    else:
        assert not sizes


PROVED = {
    "parity": "n\nif n < 2 or n % 2:\n return True\nreturn n - majority(n) == n - 1 - majority(n - 1)",
    "chain": "n, a, b: not (majority(n) <= a <= n and majority(n) <= b <= n) or a + b - n >= 1",
    "min-max-abs": "a, b: max(a, b) - min(a, b) == abs(a - b)",
    "median": "a, b, c: sum(match >= sorted([a, b, c])[1] for match in (a, b, c)) >= 2",
    "all": "a, b, c: min(a, b, c) < 1 or all(a + b + c > lost for lost in (a, b, c))",
    "divmod": "n, k: k == 0 or divmod(n, k)[0] * k + divmod(n, k)[1] == n",
    "negative-divisor": "n: n % -3 <= 0 and n // -2 == -n // 2",
    "ceil": "n: abs(n) > 10**15 or math.ceil((n + 1) / 2) == majority(n)",
    "floor": "n: abs(n) > 10**15 or math.floor(n / 2 + 0.5) == (n + 1) // 2",
    "trunc": "n: abs(n) > 10**15 or math.trunc(n / 2) == (n // 2 if n > 0 else -(-n // 2))",
    "round-to-even": "n: round((2 * n + 1) / 2) % 2 == 0",
    "ratio": "votes, n: n < 1 or (votes / n > 0.5) == (votes >= majority(n))",
    "fraction-remainder": "n: abs(n) > 10**15 or (n / 2 % 1 == 0) == (n % 2 == 0)",
    "is-integer": "n: abs(n) > 10**15 or (n / 2).is_integer() == (n % 2 == 0)",
    "bits": "n: (n >> 1) + 1 == majority(n) and (n >> 2 << 2) + (n & 3) == n",
    "copy": "a, b: dataclasses.astuple(Log(a, b)) == (copy.copy(a), b)",
    "square": "n: n**2 >= n and n * (n - 1) % 2 == 0",
    "grid": "rows, columns: min(rows, columns) < 1 or rows + columns - 1 <= rows * columns",
    "infinity": "n: min(math.inf, n) == n",
    "in-tuple": "n: n not in (3, 5, 7) or n % 2 == 1",
    "in-range": "n: n not in range(3, 8, 2) or n % 2 == 1",
    "bounded-loop": "n: not 1 <= n <= 9 or sum(range(n)) == n * (n - 1) // 2",
    "bounded-set": "n: not 3 <= n <= 7 or n not in {3, 5, 7} or cached_majority(n) == (n + 1) // 2",
    "isinstance": "n: isinstance(n, int) and isinstance(n / 2, float) and not isinstance(n, bool)",
    "real-bools": "n: (n + 1 > n) is True and (n > 0) | (n <= 0)",
    "except": "n, k\ntry:\n return abs(n % k) < abs(k)\nexcept ZeroDivisionError:\n return k == 0",
    "assert": "n\nif n >= 1:\n assert majority(n) <= n",
    "return-false": "n\nif 2 * majority(n) <= n:\n return False\nreturn True",
    "match": "n\nmatch n % 2:\n case 0: return n // 2 * 2 == n\n case int(): return n // 2 * 2 < n",
    "dataclass": "a, b, c: not Log(a, b) < Log(a, c) or b < c",
    "default": "n, spare=1\nreturn 2 * (n // 2 + spare) > n",
    "annotations": "n: int, *, f: 'int'\nreturn (n - f >= majority(n)) == (n > 2 * f)",
    "z3-connectives": "n: z3.Implies(z3.And(n > 0, n < 3), majority(n) == n)",
}

TESTED = {
    "loop": ("n: n < 0 or sum(range(n)) == n * (n - 1) // 2", "range"),
    "while": ("n\nwhile n > 0:\n n -= 1\nreturn n <= 0", "more than"),
    "set": ("n: n not in {3, 5} or n % 2 == 1", "use a tuple"),
    "dictionary": ("n: {3: 2, 5: 3}.get(n, majority(n)) == majority(n)", "use a tuple"),
    "cache": ("n: 2 * cached_majority(n) > n", "cache"),
    "power": ("n: n < 0 or 2**n > n", "2 ** n"),
    "text": ("n: f'{n}' != ''", "text"),
    "root": ("n: n < 0 or math.sqrt(n) <= n", "math.sqrt"),
    "fraction": ("n: n < 1 or Fraction(2, 3) * n < n", "needs the value"),
    "type": ("n: type(n) is not int or n != 7**9", "type()"),
    "identity": ("a, b: a is not b or a == b", "`is`"),
    "random": ("n: n + random.randint(1, 5) > n", "random"),
    "caught-error": (
        "n\ntry:\n return Decimal(n) != 7**9\nexcept TypeError:\n return True",
        "raises TypeError",
    ),
    "library": ("a, b: statistics.mean([a, b]) <= max(a, b)", "only plain numbers"),
    "used-up-iterator": ("n: n not in ODD_SIZES", "iterator"),
    "iterator-in-a-default": ("n, sizes=iter([3, 5]): n not in sizes", "iterator"),
    "only-with-rounding": ("n: n != 1 or n / 49 * 49 != n", "exact"),
}

REFUTED = {
    "half": ("n: n < 1 or 2 * math.ceil(n / 2) > n", [2]),
    "spares": ("n, f: f < 1 or n < 3 * f + 1 or 2 * (2 * f + 1) - n > f", [5, 1]),
    "far": ("a, b: a * 7 + b != 7**9 or b < 0", [7**8, 0]),
    "far-on-two-paths": ("n: -(7**8) < n < 7**9", [-(7**8)]),
    "positive-first": ("n: abs(n) != 7**8", [7**8]),
    "rounded-multiple": ("n: n < 1 or n % 1000 != 0 or 1 / n * n == 1", [11000]),
    "int-truncates": ("n: int(n / 2) == n // 2", [-1]),
    "round-up": ("n: n < 0 or round(n / 2) == (n + 1) // 2", [1]),
    "remainder": ("n, k: k == 0 or n % k >= 0", [1, -2]),
    "set": ("n: n not in {3, 1_000_003} or n < 5", [1_000_003]),
    "variables-in-a-set": ("a, b: len({a, b}) == 2", [0, 0]),
    "loop": ("n: all(k * k != 900 for k in range(n))", [31]),
    "power": ("n: n < 3 or 2**n > n**2", [3]),
    "rounded-constant": ("n: not 0 <= n <= 100 or n * 0.07 <= 7", [100]),
    "rounded-quotient": ("n: n / 49 * 49 == n", [1]),
    "isinstance": ("n: not isinstance(n, int) or n < 7**9", [7**9]),
    "decimal": ("n: n != Decimal(7)", [7]),
    "copy": ("n: copy.deepcopy([n]) != [9]", [9]),
    "except": ("n\ntry:\n return 1 // (n - 7**9) < 2\nexcept Exception:\n return False", [7**9]),
    "assert": ("n\nassert n < 7**9, f'{n} is large'", [7**9]),
}

REFUSED = {
    "forgotten-return": ("n\nif n > 0:\n return n >= 1", "returned None for n = 0"),
    "no-return": ("n\nn > 0", "returned None"),
    "assert-and-no-return": ("n\nassert n == n\nif n != 7**9:\n return n == n", "None for n = 40353607"),
    "number": ("n: majority(n)", "returned 1 for n = 0"),
    "zero": ("n, k: n // k * k + n % k == n", r"ZeroDivisionError for n = 0, k = 0 \(claim0.py, line"),
    "far-zero": ("n: 0 / (n - 7**9) == 0", "ZeroDivisionError for n = 40353607"),
    "typo": ("n: n < 5 or majorty(n) > 0", "NameError for n = 5"),
    "float": ("p: float\nreturn p * p >= p", "p: float; each parameter must be one int"),
    "star": ("n, *others: not others", "must be one int"),
    "mixed": ("n: symbolic_int('k') > n", "make all its variables parameters"),
}


@pytest.mark.usefixtures("few_samples")
@pytest.mark.parametrize("name", PROVED)
def test_a_true_claim_is_proved(load, name):
    with warnings.catch_warnings(action="error"):
        proof = check_lemma(load(PROVED[name]))
    assert "proved" == proof.verdict.value
    assert_agrees_with_brute_force(proof, 8)


@pytest.mark.usefixtures("few_samples")
@pytest.mark.parametrize("name", quick_cases(TESTED, "type", "set", "caught-error"))
def test_a_claim_without_full_coverage_is_only_tested(load, name):
    case, reason = TESTED[name]
    proof = prove(load(case))
    assert ("tested", False) == (proof.outcome.value, proof.as_expected)
    assert reason in proof.reason


def test_no_garbage_is_collected_within_the_time_of_a_call():
    """In a large process, one collection takes longer than a call may."""
    collections = []

    @lemma()
    def claim(n):
        before = gc.get_stats()
        cells = [[] for _ in range(100)]
        collections.append(before != gc.get_stats())
        return n < n + len(cells)

    thresholds = gc.get_threshold()
    gc.set_threshold(1)
    try:
        assert _function.IntegerFunction(claim, 60).holds((0,))
    finally:
        gc.set_threshold(*thresholds)
    assert ([False], True) == (collections, gc.isenabled())


@pytest.mark.parametrize("name", quick_cases(REFUTED, "far", "isinstance"))
def test_a_false_claim_has_its_smallest_counterexample(load, name):
    case, values = REFUTED[name]
    proof = prove(load(case))
    assert values == list(proof.counterexample.values())
    assert_agrees_with_brute_force(proof, 8)


@pytest.mark.parametrize(
    "case",
    [
        "n: n < 1000 or 1 / n * n == 1",
        "n: n > -1000 or 1 / n * n == 1",
        "n: n < 1 or math.ceil(n / 100 * 55) == (55 * n + 99) // 100",
        "k, n: not 0 < k <= n or k / n * n == k",
        "n, p: n < 1000 or not 0 < p < 100 or math.ceil(p / 100 * n) == -(-p * n // 100)",
    ],
)
def test_rounding_is_tested_where_the_premises_hold(load, case, monkeypatch):
    monkeypatch.setattr(_function, "thread_time", lambda: 0)
    proof = prove(load(case))
    assert "rounded floats" in proof.reason
    assert proof.lemma.claim(**proof.counterexample) is False


@pytest.mark.parametrize("name", REFUSED)
def test_a_mistake_is_refused(load, name):
    case, message = REFUSED[name]
    with pytest.raises(WrongUsage, match=message):
        prove(load(case))


def random_number(rng, depth):
    if depth == 0:
        return rng.choice(["a", "b", "a", "b", str(rng.randint(-4, 9))])
    forms = [
        *("({} + {})", "({} - {})", "min({}, {})", "max({}, {})", "abs({})", "(-{})", "({} * {k})"),
        *("({} // {k})", "({} % {k})", "divmod({}, {k})[1]", "sorted([{}, {}, 2])[1]", "({} > {})"),
        *("round({} / {k})", "math.ceil({} / {k})", "math.floor({} / {k} + 0.5)", "math.trunc({} / {k})"),
        *("({} >> 1)", "({} << 2)", "({} & 3)", "({} & 2)", "({} / {k}).is_integer()"),
        *("({} % ({} % 3 - 1 or 2))", "({} // ({} % 3 - 1 or -2))", "int({} / {k})", "len({{{}, {}}})"),
    ]
    operands = [random_number(rng, rng.randrange(depth)) for _ in range(2)]
    return rng.choice(forms).format(*operands, k=rng.choice([-4, -3, -2, 2, 3, 4]))


def random_claim(rng):
    comparisons = [
        f"{random_number(rng, 2)} {rng.choice(['<', '<=', '==', '!=', '>='])} {random_number(rng, 1)}"
        for _ in range(3)
    ]
    form = rng.choice(["{} or {} or {}", "not ({} and {}) or {}", "({}) if {} else ({})"])
    return f"a, b: {form.format(*comparisons)}"


@pytest.mark.parametrize("seed", quick_cases(range(15), 0, 1))
def test_generated_claims_agree_with_brute_force(load, seed, monkeypatch):
    """The samples are switched off, so that the paths alone must find each counterexample."""
    monkeypatch.setattr(_function.IntegerFunction, "samples", lambda _: [])
    monkeypatch.setattr(_function.IntegerFunction, "rounding_samples", lambda *_: [])
    with warnings.catch_warnings(action="ignore"):
        proof = prove(load(random_claim(random.Random(seed))))  # noqa: S311
    assert "exact" not in str(proof.reason)
    if proof.outcome.value != "tested":
        assert_agrees_with_brute_force(proof, 20)


@pytest.mark.usefixtures("few_samples")
@pytest.mark.parametrize(
    "case",
    quick_cases(
        [
            "n\nif n > 5 and n < 3:\n return n == 7\nreturn True",
            "n\nif n < 2 or n % 2 or n % 2 == 0:\n return True\nassert n == 7",
            "n: not 5 < n < 3 or all(n == 7 for k in (1, 2))",
            "n: n == 7 if majority(n) * 2 < n else True",
            "n: not (5 < n < 3 and n == 7)",
            "n\nif 5 < n < 3 and n == 7:\n return False\nreturn True",
            "n: all(n == 7 for k in (1, 2) if k > 2)",
            "n: n <= 5 or n >= 3 or n == 7",
            "n: implies(n > 5 and n < 3, n == 7)",
            "n: implies(n > 5 and not n >= 3, n == 7)",
            "n: implies(n > 5, implies(n < 3, n == 7))",
            "n: implies(n > n + 1, n + 1 > n)",
            "n: implies(all([n > 5, n < 3]), n == 7 or n == 8)",
            "n: implies(is_quorum(n, 9) and not is_quorum(n, 5), is_quorum(n, 20))",
            "n: implies(n > 0, all(n == k for k in range(0)))",
            "n: given(5 < n < 3, n == 7)",
            "n: is_seven(n)",
            "n\nif 5 < n < 3:\n assert n % 2",
            "n: z3.Implies(z3.And(n > 5, z3.Not(n >= 3)), n == 7)",
            "n: not 1 <= n <= 3 or all(k == 7 for k in range(n, 0))",
            "n: not 5 < n < 3 or math.isclose(n, 7)",
            "n: not 5 < n < 3 or not n % 2",
            "n\npremise = n > 5 and n < 3\nassert implies(premise, n == 7)",
            "n\nsmall, large = n <= 5, n >= 3\nreturn small or large or n == 7",
            "n\nif n > 5 and not n >= 3:\n return n == 7\nreturn True",
        ],
        "n: given(5 < n < 3, n == 7)",
    ),
)
def test_a_claim_with_contradictory_premises_is_vacuous(load, case):
    with pytest.raises(CheckFailed, match=r"(?s)VACUOUS.*the claim in claim0.py, line \d+"):
        check_lemma(load(case))


@pytest.mark.usefixtures("few_samples")
@pytest.mark.parametrize(
    "case",
    [
        "n: implies(n > 5 and n < 7, n == 6)",
        "n: implies(n > 5, given(n < 7, n == 6))",
        "n: implies(is_quorum(n, 9), is_quorum(n, 5))",
        "n: n > 0 or n <= 0",
        "n, forced: n < 1 or commits(n, n, forced)",
        "n: n * n >= 0 or n == 7",
        "n: implies(n >= 1, majority(n) <= n or n == 0)",
        "n: n < 1 or n < -5 or majority(n) <= n",
        "n: all([implies(n > 1, n > 0), implies(5 < n < 3, n == 7)])",
        "a, b: any(2 * k >= a + b for k in (a, b))",
        "n\nif n > 0:\n return n >= 1\nif n <= 0:\n return n < 1\nreturn n == 7",
        "n\nclaim = n + 1 > n\nreturn implies(n > 0, claim)",
        "n: not 1 <= n <= 3 or all({0, k} & {0} for k in range(n))",
        "n: not 1 <= n <= 3 or math.comb(n, 1) == len(range(n))",
        "n: not 1 <= n <= 3 or cached_is_quorum(n, n)",
        "n: n < 0 or not n * (n + 1) % 2",
    ],
)
def test_a_claim_that_some_values_put_to_the_test_is_proved(load, case):
    claim = load(case)
    code = claim.claim.__code__
    for _ in range(2):  # no forced outcome may remain
        assert "proved" == prove(claim).outcome.value
    assert code is claim.claim.__code__


def test_a_claim_may_precede_an_exception_that_it_does_not_need(load):
    check_lemma(load("n: majority(n) * 2 > n or n < 1"))


def test_a_function_that_never_returns_is_stopped(load, monkeypatch):
    monkeypatch.setattr(_function, "thread_time", itertools.count(step=0.01).__next__)
    proof = prove(load("n\nwhile n != 0:\n n -= 1\nreturn True"))
    assert "claim is tested: the function needs too much time or memory for n = -1" == str(proof)


def test_a_variable_that_changes_later_cannot_hide_a_false_claim():
    claims = [lemma()(lambda n: 2 * (n // 2 + extra) > n) for extra in (0, 1)]  # noqa: B023
    with pytest.raises(WrongUsage, match="changes later"):
        check_lemma(claims[0])


def test_a_decorator_that_hides_the_parameters_is_refused():
    def claim(n):
        return n + 1 > n

    with pytest.raises(WrongUsage, match="a decorator hides its parameters"):
        check_lemma(lemma()(functools.wraps(claim)(lambda *args: claim(*args))))  # noqa: PLW0108


def test_a_test_passes_only_if_it_is_expected():
    with pytest.raises(CheckFailed, match="TESTED, but expected: proved"):
        check_lemma(lemma()(lambda n: len(range(n)) >= n))
    assert "tested" == check_lemma(lemma(expected="tested")(lambda n: len(range(n)) >= n)).outcome.value
    assert "proved" == check_lemma(lemma(expected="tested")(lambda n: n + 1 > n)).outcome.value


@pytest.mark.parametrize(
    ("case", "expected"), [(PROVED["median"], z3.unsat), ("div, mod: div % 7 < 6 or mod < 9", z3.sat)]
)
def test_smtlib(load, case, expected):
    solver = z3.Solver(ctx=z3.Context())
    solver.from_string(smt2_query(load(case)))
    assert expected == solver.check()


def test_smtlib_has_no_query_for_a_test(load):
    assert "(check-sat)" not in smt2_query(load(TESTED["type"][0]))


FILE = """
from z3 import Or
from seatrial import lemma, symbolic_int
@lemma()
def test_forgetful(n): n > 0
@lemma()
def test_loop(n): return len(range(n)) >= n
@lemma()
def test_formula():
    a, b = map(symbolic_int, "ab")
    return Or(len({a, b}) == 2, a == b)
@lemma()
def test_halves(n):
    assert n / 2 + n / 2 == 2 * (n / 2)
"""


@pytest.fixture
def prove_file(run, tmp_path, few_samples):
    path = tmp_path / f"{tmp_path.name}.py"
    path.write_text(FILE)
    return lambda selector, *options: run("prove", f"{path}{selector}", *options)


def test_a_refused_lemma_does_not_stop_its_file(prove_file):
    result = prove_file("")
    text = result.out
    assert 2 == result.code
    assert "test-forgetful returned None" in result.err
    assert "test-halves: PROVED" in text
    assert "exact division" in text
    assert "    def test_halves(n):\n        assert n / 2 + n / 2 == 2 * (n / 2)\n" in text
    assert "4 lemmas: 1 proved, 0 refuted by a counterexample, 2 only tested, 1 refused; NOT" in text


@pytest.mark.parametrize("name", ["loop", "formula"])
def test_tested_in_each_format(prove_file, name):
    assert prove_file(f":test_{name}").out.startswith(f"test-{name}: TESTED")
    assert "僅經測試" in prove_file(f":test_{name}", "--lang", "zh-TW").out.splitlines()[0]
    result = prove_file(f":test_{name}", "--format", "json")
    (report,) = result.json["lemmas"]
    assert (20, "tested", "tested") == (result.code, report["outcome"], report["verdict"])


def test_a_vacuous_lemma_has_its_own_exit_code(tmp_path, capsys):
    path = tmp_path / "contradiction.py"
    path.write_text("from seatrial import lemma\n@lemma()\ndef claim(n): return n < 5 or n > 3 or n == 9")
    assert 14 == run_in_process(capsys, "prove", path).code


def test_pytest_checks_functions_with_rewritten_assertions(tmp_path):
    (tmp_path / "test_claims.py").write_text(FILE.replace("len(range(n)) >= n", "n < 7"))
    result = subprocess.run([sys.executable, "-m", "pytest"], cwd=tmp_path, capture_output=True, check=False)
    assert b"Counterexample: n = 7" in result.stdout
    assert b"3 failed, 1 passed" in result.stdout
