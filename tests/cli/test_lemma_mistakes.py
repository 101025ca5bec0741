"""Python slips in a user's lemma never pass."""

import subprocess
import sys

import pytest
import z3

from seatrial import Venn, WrongUsage, check_lemma, lemma
from seatrial.cli.main import main

pytestmark = pytest.mark.slow

X, Y = z3.Ints("x y")


@pytest.mark.quick
@pytest.mark.parametrize("members", [X, z3.Sum(X, Y), z3.If(X > Y, X, Y)], ids=str)
def test_python_cannot_drop_a_branch_on_a_z3_term(members):
    @lemma()
    def half_is_a_majority():
        quorum = members / 2 if members % 2 == 0 else members / 2 + 1
        return 2 * quorum > members

    with pytest.raises(TypeError, match="has no truth value"):
        check_lemma(half_is_a_majority)
    assert not bool(z3.Int("unrelated") == 1), "Z3 behaves as usual outside a lemma"


def test_mistake_names_the_users_line(tmp_path, capsys):
    path = tmp_path / "slash.py"
    path.write_text("from seatrial import lemma, symbolic_int\n@lemma()\ndef f(): symbolic_int('n') / 2")
    with pytest.raises(SystemExit, match="2"):
        main(["prove", str(path)])
    assert "f (slash.py, line 3)" in capsys.readouterr().err


def test_pytest_checks_a_lemma_named_like_a_test(tmp_path):
    (tmp_path / "test_claims.py").write_text(
        "from seatrial import lemma, symbolic_int\n"
        "n = symbolic_int('n')\n"
        "@lemma()\ndef test_false(): return n < 7\n"
        "@lemma()\ndef test_true(): return n < n + 1\n"
        "@lemma()\ndef other(): return n < 0\n"
        "class TestMore:\n @staticmethod\n @lemma()\n def test_static(): return n < 3\n"
    )
    run = subprocess.run([sys.executable, "-m", "pytest"], cwd=tmp_path, capture_output=True, check=False)
    assert b"Counterexample: n = 7" in run.stdout
    assert b"2 failed, 1 passed" in run.stdout


HIDDEN = {
    "twice": "@lemma()\ndef f(): return False\n@lemma()\ndef f(): return True",
    "in_loop": "for k in (False, True):\n @lemma()\n def f(k=k): return k",
    "in_branch": "@lemma()\ndef f(): return False\nif True:\n @lemma()\n def f(): return True",
    "by_helper": "@lemma()\ndef f(): return False\ndef f(): pass\n@lemma()\ndef g(): return True",
    "in_other_list": "def f(): return False\nCASES = [lemma()(f)]\n@lemma()\ndef g(): return True",
}


@pytest.mark.parametrize("name", HIDDEN)
def test_a_lemma_cannot_be_hidden(name, tmp_path, capsys):
    path = tmp_path / f"{name}.py"
    path.write_text(f"from seatrial import lemma\n{HIDDEN[name]}")
    with pytest.raises(SystemExit, match="2"):
        main(["prove", str(path)])
    assert "f is defined more than once" in capsys.readouterr().err


def test_two_diagrams_are_independent():
    small = Venn(("P",))
    large = Venn(("Q",))

    @lemma(expected="refuted")
    def any_subset_is_a_majority():
        premise = z3.And(small.well_formed, large.well_formed, small.size() == 3, large.size() == 7)
        return z3.Implies(premise, large.size("Q") >= 4)

    check_lemma(any_subset_is_a_majority)


def test_a_variable_can_be_named_after_a_set():
    sets = Venn(("A", "B"))

    @lemma(expected="refuted")
    def any_sets_are_disjoint():
        return z3.Implies(z3.And(sets.well_formed, z3.Int("A") == sets.size("A")), sets.size("A", "B") == 0)

    check_lemma(any_sets_are_disjoint)


@pytest.mark.parametrize("names", [("A", "A"), ("A&B",), ("~A",)])
def test_ambiguous_names_of_sets_are_refused(names):
    with pytest.raises(WrongUsage, match="is ambiguous"):
        Venn(names)


def test_a_single_set_is_not_the_variable_of_its_name():
    sets = Venn(("A",))

    @lemma(lambda values: str(sets.format_sets(values)), expected="refuted")
    def any_number_is_its_size():
        return z3.Int("A") == sets.size("A")

    check_lemma(any_number_is_its_size)


FACTORY = """
from seatrial import lemma
def make(k):
    @lemma()
    def f(): return k
    return f
own = {0: make(False)}
"""
LOOP = "LEMMAS = []\nfor k in (False, True):\n @lemma()\n def f({}): return k\n LEMMAS.append(f)"


@pytest.mark.parametrize(
    ("name", "source", "selector", "expected"),
    [
        ("made_in_loop", "for k in (False, True): case = make(k)", "", "defined more than once"),
        ("made_once", "case = make(True)", "", "1 proved"),
        ("made_and_listed", "LEMMAS = [make(False), make(True)]", "", "1 refuted"),
        ("selected", "CASES = [make(False)]\n@lemma()\ndef g(): return True", ":g", "PROVED"),
        ("bound_late", LOOP.format(""), "", "changes later"),
        ("partly_bound", LOOP.format("j=k"), "", "changes later"),
        ("rebound", "k = False\n@lemma()\ndef g(): return k\nk = True", ":g", "changes later"),
        ("defined_later", "@lemma()\ndef g(): return k\nk = True", "", "1 proved"),
        ("fresh", "import z3\n@lemma()\ndef g(): return z3.FreshInt() * 0 == 0", "", "1 proved"),
        ("repeated", "LEMMAS = [lemma()(lambda: True) for _ in 'ab']", "", "2 proved"),
        ("bound_early", LOOP.format("k=k"), "", "1 refuted"),
    ],
)
def test_families_of_lemmas(name, source, selector, expected, *, tmp_path, capsys):
    (tmp_path / f"{name}_factory.py").write_text(FACTORY)
    path = tmp_path / f"{name}.py"
    path.write_text(f"from {name}_factory import lemma, make\n{source}")
    with pytest.raises(SystemExit):
        main(["prove", f"{path}{selector}"])
    assert expected in "".join(capsys.readouterr())
