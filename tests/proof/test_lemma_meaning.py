"""A lemma means what its Python means: a false one is never proved, and a true one stays proved."""

import sys
import textwrap
import warnings
from concurrent.futures import ThreadPoolExecutor
from types import ModuleType

import pytest
import z3
from prerequisites import required_module
from tiers import quick_cases

from seatrial import CheckFailed, ModelWarning, WrongUsage, check_lemma, lemma, symbolic_int
from seatrial.checker.proof.exposition import exposition_of
from seatrial.checker.proof.smtlib import smt2_query
from seatrial.properties.lemmas import venn

pytestmark = pytest.mark.slow

HEADER = """
import functools
from z3 import *
from seatrial import Venn, lemma, symbolic_int
n, a, b, c = map(symbolic_int, "nabc")
x, y = Ints("x y")
"""


def load(source):
    """Run some source text as a module, with the variables n, a, b, c, and Z3's own x and y."""
    module = ModuleType("claims")
    exec(HEADER + textwrap.dedent(source), vars(module))  # noqa: S102
    return module


def lemma_of(case):
    """Return the lemma of a case: any statements, and then a line with the formula."""
    setup, _, formula = case.rpartition("\n")
    return load(f"{setup}\n@lemma()\ndef claim():\n    return {formula}").claim


FALSE = {
    "set-of-variables": ("len({a, b, c}) >= 2", "hashes a variable"),
    "set-of-numbers": ("Implies(n >= 1, Or(n not in {3, 4, 5}, n % 2 == 1))", "n = 4"),
    "large-member": ("n not in {1_000_003}", "n = 1000003"),
    "computed-set": ("n not in {2**k + 11 for k in range(20, 22)}", "n = 1048587|n = 2097163"),
    "global-set": ("SIZES = {7**9}\nn not in SIZES", "n = 40353607"),
    "term-in-set": ("7 * n + 1 not in {7008}", "n = 1001"),
    "rest-is-proved": ("Or(n not in {4}, a != 12345 * n)", "a = 49380, n = 4"),
    "pair-in-set": ("(a, b) not in {(300, 400)}", "a = 300, b = 400"),
    "key": ("Implies(n >= 1, 2 * {3: 1, 4: 2, 5: 2}.get(n, 0) < n)", "n = 4"),
    "helper": ("def q(size): return {400: 200}.get(size, 0)\nImplies(n >= 1, 2 * q(n) < n)", "n = 400"),
    "z3-variable-in-set": ("x not in {3}", "x = 3"),
    "condition-as-key": ("{True: 0}.get(n > 70, 1) == 1", "hashes a variable"),
    "global-set-of-variables": ("ZONES = {a, b}\nlen(ZONES) == 2", "a = 0, b = 0"),
    "quantified": ("ForAll([n], Or(n not in {3, 4}, n % 2 == 1))", "quantified variable"),
    "hashed-outside": ("is_odd = n % 2 not in {0}\nOr(is_odd, n < 0)", "hashed outside"),
    "computed-dictionary": (
        "n not in {7**k: 0 for k in (8, 9)}",
        "cannot be listed|n = 5764801|n = 40353607",
    ),
    "computed-table": (
        "n + {7**k: 0 for k in (8, 9)}.get(n, 1) > n",
        "cannot be listed|n = 5764801|n = 40353607",
    ),
    "long-table": ("n + {k: k - 2500 for k in range(5000)}.get(n, 1) != n", "cannot be listed|n = 2500"),
    "member-added-later": ("n + len({n, 7**int(9.5)}) > n + 1", "n = 40353607"),
    "text": ("str(n) != '1234'", "n = 1234"),
    "length-of-text": ("len(f'{n}') + n * 0 < 7", "formats a variable"),
    "z3-variables-by-name": ("x + [x, y].index(y) > x", "branches on =="),
    "floor-of-float": ("n * 0.5 // 1 * 2 == n", "REFUTED"),
    "rounding": ("n * 0.1 * 10 == n", "floats"),
    "rounding-at-the-limit": ("Implies(n <= 100, n * 0.07 <= 7)", "n = 100"),
    "rounding-of-a-size": ("s = Venn(('A',))\ns.size() * 0.1 * 10 == s.size()", "floats"),
    "rounding-under-a-quantifier": ("ForAll([n], n * 0.1 * 10 == n)", "check their rounding"),
    "rounding-with-tilde": ("~(n * 0.1 * 10 != n)", "check their rounding"),
    "computed-float": ("P = 7\nImplies(n <= 100, n * (P / 100) <= 7)", "n = 100"),
    "float-outside": ("F = Implies(n <= 100, n * 0.07 <= 7)\nF", "cannot be checked"),
    "z3-prefix": ("import z3\nImplies(z3.Int('v') <= 100, z3.Int('v') * 0.07 <= 7)", "v = 100"),
    "table-outside": ("Q = {4: 2}.get(n, n // 2 + 1)\nImplies(n >= 1, 2 * Q > n)", "hashed outside"),
    "cached-lookup": (
        "class C:\n @functools.cached_property\n def q(self): return {4: 2}.get(n, n)\no = C()\no.q >= n",
        "looks up n",
    ),
    "rounding-beside-distinct": ("import z3\nImplies(z3.Distinct(n, 0), n * 0.1 * 10 == n)", "REFUTED"),
    "type-in-a-premise": (
        "q = lambda v: 5 if isinstance(v, int) and v == 40 else v // 2 + 1\nImplies(a >= q(n), 2 * a > n)",
        "n = 40",
    ),
    "type-of-three": (
        "q = lambda v: 0 if isinstance(v, int) and v == 40 else v\nq(n) + a + b == n + b + a",
        "n = 40",
    ),
    "truncated-float": ("Sum(n, 0.5) == n", "round the float 0.5"),
    "negative-modulus": ("x % -2 >= 0", "REFUTED"),
    "variable-modulus": ("Implies(y != 0, Sum(a, b) % y >= 0)", "REFUTED"),
    "quantified-modulus": ("ForAll([x], Implies(y != 0, x % y >= 0))", "REFUTED"),
    "negative-divisor": ("Implies(x == 1, x / -2 == 0)", "x = 1"),
    "type": ("(n if isinstance(n, int) else n + 1) > n", "type or identity"),
    "identity": ("Implies(a >= 0, a is not b)", "type or identity"),
    "text-for-a-number": ("Implies(n == 3, n == '3')", "n = 3"),
}

TRUE = {
    "keys": (
        "w = {a: 2, b: 1}\nImplies(And(a >= 0, b >= 0), sum(w[v] * v for v in w) >= 0)",
        "hashed outside",
    ),
    "global-lookup": ("w = {a: 2}\nw.get(a, 0) * a == 2 * a", "hashes"),
    "set-of-numbers": ("Implies(n >= 1, Or(n not in {3, 5}, n % 2 == 1))", "hashes"),
    "cache": ("@functools.cache\ndef q(size): return size // 2 + 1\n2 * q(n + 1) > n + 1", "hashes"),
    "derived-name": ("Implies(symbolic_int(f'{n}_next') > n, symbolic_int(f'{n}_next') >= n)", "formats"),
    "float": ("Implies(a > n * 0.5, 2 * a > n)", "floats"),
    "floor-of-float": ("n * 0.5 // 1 == n // 2", "floats"),
    "quantified-float": ("ForAll([a, n], Implies(And(n > 0, a >= n * 0.67), 2 * a > n))", "floats"),
    "local-keys": ("Implies(a * b > 0, sum(w * v for v, w in {a: 1, b: 2}.items()) != 0)", "hashes"),
    "primed": ("Implies(Int('x_next') == x + 1, Int(f'{x}_next') > x)", "formats"),
    "unrelated-keys": ("LABELS = {a: 'A'}\nAnd(True, n + 1 > n)", None),
    "cache-and-constant": ("q = functools.cache(lambda v: v + 1)\nIf(q(n) > n, True, False)", "hashes"),
    "generator": ("premises = (v > 0 for v in (a, b))\nImplies(And(*premises), a + b > 0)", "iterator"),
    "combinations": (
        "import itertools\nP = itertools.combinations((a, b), 2)\nOr([u + v == a + b for u, v in P])",
        "iterator",
    ),
    "enumeration": ("Distinct(EnumSort('Role', ['leader', 'follower'])[1])", None),
    "sum-outside": (
        "p = Bool('p')\nvotes = If(p, 1, 0)\nImplies(And(votes > 0, x <= 10, y < x), And(p, y < 10))",
        None,
    ),
    "distinct-premises": (
        "P = [x > 0]\nif (y > 0) not in P: P.append(y > 0)\nImplies(And(P), x + y > 0)",
        None,
    ),
    "large-global": ("ROWS = [(k, k) for k in range(100_000)]\nn + len(ROWS) > n", None),
    "slash": ("Sum(a, b) / 2 == (a + b) // 2", "rounds down"),
    "search": ("x + [x, y].index(y) >= x", "branches on =="),
    "majority-with-slash": ("2 * (x / 2 + 1) > x", None),
    "division-and-modulus": ("Implies(y != 0, x == y * (x / y) + x % y)", "rounds down"),
    "negative-modulus": ("Implies(y < 0, x % y <= 0)", None),
    "tilde": ("~(n > 0) == (n <= 0)", None),
    "pairs": (
        "Implies(And([u != v for u in (a, b) for v in (a, b) if u is not v]), Or(a < b, b < a))",
        None,
    ),
    "constants": ("And(True, If(n > 0, True, n <= 0))", None),
    "boolean-keys": ("p, q = Bools('p q')\nSum([If(v, k, 0) for v, k in {p: 1, q: 2}.items()]) <= 3", None),
    "reals": ("Real('r') * 0.1 * 10 == Real('r')", None),
    "distinct": ("Implies(Distinct(a, b, c), a != c)", None),
    "fresh": ("FreshInt() * 0 == 0", None),
}


@pytest.mark.parametrize("name", quick_cases(FALSE, "set-of-numbers", "negative-modulus"))
def test_a_false_claim_is_refuted_or_refused(name):
    case, reason = FALSE[name]
    with pytest.raises((CheckFailed, TypeError), match=reason.replace(" ", r"\s+")):
        check_lemma(lemma_of(case))


@pytest.fixture
def few_samples(monkeypatch):
    """Shorten the search for a counterexample to a true claim. Each kind of sample is still tried."""
    monkeypatch.setattr("seatrial.checker.proof.samples.MANY", 20)


@pytest.mark.usefixtures("few_samples")
@pytest.mark.parametrize("name", TRUE)
def test_a_true_claim_passes_unless_it_was_only_sampled(name):
    case, remark = TRUE[name]
    claim = lemma_of(case)
    warning = remark if remark in {"iterator", "rounds down"} else None
    with warnings.catch_warnings(record=True, action="always") as caught:
        if remark and not warning:
            with pytest.raises(CheckFailed, match="(?s)TESTED.*" + remark.replace(" ", r"\s+")):
                check_lemma(claim)
        else:
            check_lemma(claim)
    assert [ModelWarning] * bool(warning) == [item.category for item in caught]
    assert warning is None or warning in str(caught[0].message)


@pytest.mark.usefixtures("few_samples")
def test_samples_leave_no_trace(capsys):
    module = load("""
        seen = []
        @functools.cache
        def majority(size):
            return size // 2 + 1
        @lemma(expected="tested")
        def claim():
            print("building")
            seen.append(n)
            return 2 * majority(n) > n
    """)
    check_lemma(module.claim)
    assert "building\n" == capsys.readouterr().out
    assert all(z3.is_expr(item) for item in (*module.seen, module.n))
    assert 3 == module.majority(4)


def test_samples_do_not_reach_the_users_solver():
    module = load("solver = Solver()\n@lemma()\ndef claim():\n solver.add(x >= 1)\n return x + 1 > x")
    check_lemma(module.claim)
    assert z3.sat == module.solver.check()


def test_lemmas_can_be_checked_in_threads():
    claims = [lemma_of(f"n + {number} > n") for number in range(1, 5)]
    methods = dict(vars(z3.AstRef))
    with ThreadPoolExecutor(2) as executor:
        assert all(proof.as_expected for proof in executor.map(check_lemma, claims))
    assert methods == dict(vars(z3.AstRef))


@pytest.mark.parametrize(
    "formula", ["n in {3, 4}", "str(n) == '3'", "Or(Distinct(n, 3), n * (1 / 3) == 1)", "isinstance(n, int)"]
)
def test_a_true_claim_is_not_refuted_as_expected(formula):
    module = load(f"@lemma(expected='refuted')\ndef claim(): return Implies(n == 3, {formula})")
    with pytest.raises(WrongUsage, match="true for Z3's counterexamples"):
        check_lemma(module.claim)


def test_a_counterexample_is_one_in_python():
    module = load("@lemma(expected='refuted')\ndef claim(): return Implies(And(n >= 3, n <= 5), n in {3, 4})")
    assert {"n": 5} == check_lemma(module.claim).counterexample


def test_a_list_of_premises_may_be_filled_later():
    module = load("given = []\n@lemma()\ndef claim(): return Implies(And(given), n > 0)\ngiven.append(n > 1)")
    with pytest.warns(ModelWarning, match="filled later"):
        check_lemma(module.claim)


def test_a_list_that_grows_in_a_loop_is_bound_late():
    source = (
        "L, extra = [], []\nfor _ in 'ab':\n L.append(lemma()(lambda: n + len(extra) > n))\n extra.append(0)"
    )
    with pytest.raises(WrongUsage, match="changes later"):
        check_lemma(load(source).L[0])


def test_or_outside_a_lemma_is_refused():
    a, b = map(symbolic_int, "ab")
    with pytest.raises(TypeError, match="has no truth value"):
        _premise = a + b == 3 or a > b


def test_the_statement_defines_pythons_remainder():
    proof = check_lemma(lemma_of("Implies(y < 0, x % y <= 0)"))
    assert "  ⇒ remainder(x, y) ≤ 0" in exposition_of(proof).statement


QUORUMS_MEET = "2 * (n // 2 + {}) > n"
LATE = {
    "global": ("extra = 0", "extra", "extra = 1"),
    "in-a-helper": ("extra = 0\ndef f(): return extra", "f()", "extra = 1"),
    "helper-defined-later": ("extra = 0", "f(extra)", "extra = 1\ndef f(value): return value"),
    "helper-redefined": ("def f(): return 0", "f()", "def f(): return 1"),
    "fresh-variable": ("extra = 0", "extra + 0 * FreshInt()", "extra = 1"),
    "empty-list-rebound": ("extra = []", "len(extra)", "extra = [0]"),
    "list-changed": ("extra = [0]", "extra[0]", "extra[0] = 1"),
    "class-changed": ("class C: extra = 0", "C.extra", "C.extra = 1"),
    "table-changed": ("table = {4: 0}", "table.get(n, 1)", "table[4] = 2"),
}


@pytest.mark.parametrize("name", LATE)
def test_a_later_change_cannot_make_a_lemma_pass(name):
    before, extra, after = LATE[name]
    module = load(
        f"{before}\n@lemma(expected='tested')\ndef claim(): return {QUORUMS_MEET.format(extra)}\n{after}"
    )
    with warnings.catch_warnings(action="ignore"), pytest.raises(WrongUsage, match="changes later"):
        check_lemma(module.claim)


@pytest.mark.quick
@pytest.mark.parametrize(("first", "is_true"), [(0, False), (2, True)])
def test_each_lemma_of_a_loop_is_checked_with_its_own_value(first, is_true):
    n = symbolic_int("n")
    claims = [lemma()(lambda: 2 * (n // 2 + extra) > n) for extra in (first, 1)]  # noqa: B023
    check_lemma(claims[1])
    if is_true:
        check_lemma(claims[0])
    else:
        with pytest.raises(WrongUsage, match="changes later"):
            check_lemma(claims[0])


FALSE_LEMMA = "@lemma()\ndef claim(): return n < 7\n"
TRUE_LEMMA = "@lemma()\ndef claim(): return n < n + 1\n"


@pytest.mark.quick
@pytest.mark.parametrize(
    "source",
    [
        FALSE_LEMMA + TRUE_LEMMA,
        FALSE_LEMMA + TRUE_LEMMA + TRUE_LEMMA,
        f"{FALSE_LEMMA}KEPT = [claim]\n{TRUE_LEMMA}",
        "from common import *\n" + TRUE_LEMMA,
        "for k in (0, 1):\n @lemma()\n def claim(k=k): return n < n + k",
        f"class Test:\n{textwrap.indent(FALSE_LEMMA + TRUE_LEMMA, ' ')}claim = Test.claim",
        "def make(k): return lemma()(lambda: n < n + k)\nclaim = make(0)\nclaim = make(1)",
    ],
    ids=["twice", "three-times", "kept", "imported", "loop", "class", "factory"],
)
def test_a_false_lemma_cannot_be_shadowed(source, monkeypatch):
    monkeypatch.setitem(sys.modules, "common", load(FALSE_LEMMA))
    with pytest.raises(
        WrongUsage, match=r"defined more than once, and an earlier definition in \w+ is refuted"
    ):
        check_lemma(load(source).claim)


def test_a_lemma_can_be_corrected_after_its_check_as_in_a_notebook():
    module = load(FALSE_LEMMA)
    with pytest.raises(CheckFailed, match="n = 7"):
        check_lemma(module.claim)
    exec(TRUE_LEMMA, vars(module))  # noqa: S102
    check_lemma(module.claim)


def test_two_built_in_diagrams_are_independent(monkeypatch):
    monkeypatch.setattr(venn, "_OWNERS", {})
    first = venn.Venn(("P", "Q")).size_outside("P", "Q")
    second = venn.Venn(("P", "R")).size_outside("P", "R")
    proof = check_lemma(lemma(expected="refuted")(lambda: first == second))
    assert {"P", "P in Venn(P, R)"} == set(proof.counterexample)


NAMES = [
    "n'",
    "2f",
    "2",
    "-1",
    "and",
    "let",
    "div",
    "exp",
    "true",
    "a|b",
    "a\\b",
    "a\nb",
    "台",
    "@a",
    "",
    "a!1",
]


def lemma_with_names(name):
    """Return a true lemma whose variable, function and real number have a name, with a long subterm."""
    number = symbolic_int(name)
    function = z3.Function(name, z3.IntSort(), z3.IntSort())
    total = function(function(function(function(function(function(number // 2 + 2))))))
    return lemma()(lambda: z3.And(total + 1 > total, z3.Real(name) + number > z3.Real(name) + number - 1))


@pytest.mark.parametrize("name", NAMES)
def test_z3_reads_the_query_whatever_the_names(name):
    solver = z3.Solver(ctx=z3.Context())
    solver.from_string(smt2_query(lemma_with_names(name)))
    assert z3.unsat == solver.check()


@pytest.mark.parametrize("name", NAMES)
def test_cvc5_reads_the_query_whatever_the_names(name):
    cvc5 = required_module("cvc5")
    solver = cvc5.Solver(cvc5.TermManager())
    parser = cvc5.InputParser(solver)
    parser.setStringInput(cvc5.InputLanguage.SMT_LIB_2_6, smt2_query(lemma_with_names(name)), "query")
    answers = ""
    while not (command := parser.nextCommand()).isNull():
        answers += command.invoke(solver, parser.getSymbolManager())
    assert "unsat" == answers.strip()


def test_a_quantified_name_is_quoted_or_refused():
    assert "((|n'| Int))" in smt2_query(lemma_of("""v = Int("n'")\nForAll([v], v + 1 > v)"""))
    with pytest.raises(WrongUsage, match="SMT-LIB cannot express"):
        smt2_query(lemma_of("v = Int('+')\nForAll([v], v + 1 > v)"))
