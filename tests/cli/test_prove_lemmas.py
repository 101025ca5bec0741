"""``seatrial prove`` on lemmas: notation, translations, SMT-LIB and users' files."""

import json
import re
import runpy
from pathlib import Path

import pytest
import z3
from prerequisites import required_module

from seatrial import CheckFailed, check_lemma, lemma
from seatrial.checker.proof.induction import InductionResult
from seatrial.checker.proof.notation import Notation, evaluate_definitions
from seatrial.checker.proof.smtlib import smt2_query
from seatrial.registry.catalogue import lemmas
from seatrial.render.bilingual import Bilingual
from seatrial.render.language import localize
from seatrial.teaching.course import Theorem
from seatrial.teaching.lesson import prove_theorem

pytestmark = pytest.mark.slow

GUIDE = Path(__file__).parents[2] / "docs/guides/lemmas.md"
X, Y = z3.Ints("x y")
A, B = z3.Bools("a b")

each_lemma = pytest.mark.parametrize("claim", lemmas(), ids=lambda claim: claim.name)


@pytest.fixture
def prove(run):
    """Return a function that gives the exit code and all output of ``prove``, beside the guide's examples."""
    for name, source in re.findall(r"```python\n# (\S+)\n(.*?)```", GUIDE.read_text("utf-8"), re.DOTALL):
        Path(name).write_text(source)

    def outcome(*arguments):
        result = run("prove", *arguments)
        return result.code, result.out + result.err

    return outcome


@pytest.mark.parametrize(
    ("term", "expected"),
    [
        (X - (Y - 1), "x - (y - 1)"),
        (2 * (X % 3), "2·(x mod 3)"),
        ((X + 1) / 3, "⌊(x + 1)/3⌋"),
        ((-X) ** 2, "(-x)^2"),
        (-(X + Y), "-(x + y)"),
        (X / -3, "div(x, -3)"),
        (z3.Implies(z3.Implies(A, B), A), "(a ⇒ b) ⇒ a"),
        (z3.And(z3.Or(A, B), z3.Not(X != Y)), "(a ∨ b) ∧ ¬(x ≠ y)"),
        (z3.ForAll([X, Y], X < Y), "∀ x, y ∈ ℤ: x < y"),
        (z3.substitute(z3.Exists([X], X < Y), (Y, X)), "∃ x' ∈ ℤ: x' < x"),
        (z3.AtMost(A, B, 1), "at-most[1](a, b)"),
        (X - X / 2, "rest(x)"),
        (X - Y / 2, "x - ⌊y/2⌋"),
        (X - X / 3, "x - ⌊x/3⌋"),
    ],
)
def test_notation(term, expected):
    """A definition abbreviates only its exact body."""
    term = term.translate(z3.Context())
    definitions = evaluate_definitions({"rest": lambda n: n - n // 2}, term.ctx)
    assert expected == Notation(tuple(definitions)).write(term)


def test_report_and_lesson_show_why(prove):
    _, report = prove("even-member-adds-nothing", "--lang", "zh-TW")
    assert "多出的成員" in report
    for text in (report, prove_theorem(Theorem(Bilingual("", ""), "even-member-adds-nothing"))):
        assert "majority(members) := ⌊members/2⌋ + 1" in text
        assert "tolerated(2k) = tolerated(2k - 1)" in text
        assert "tolerated(6) = 2, tolerated(5) = 2" in text


@each_lemma
def test_every_lemma_is_explained_in_both_languages(prove, claim):
    _, text = prove(claim.name, "--format", "json")
    (report,) = json.loads(text)["lemmas"]
    assert not re.search(r"\b(And|Implies|ForAll|Var)\(|!", str(report["statement"] + report["instances"]))
    assert claim.description != localize(claim.description, "zh-TW")
    if claim.expected == "proved":
        assert claim.why != localize(report["why"], "zh-TW")
        assert report["instances"] or not report["statement"][0].startswith("∀")


@each_lemma
def test_cvc5_agrees(claim):
    cvc5 = required_module("cvc5")
    solver = cvc5.Solver(cvc5.TermManager())
    solver.setOption("rlimit", "1000000")
    solver.setOption("nl-cov", "true")  # for the polynomials of availability
    parser = cvc5.InputParser(solver)
    parser.setStringInput(cvc5.InputLanguage.SMT_LIB_2_6, smt2_query(claim), claim.name)
    answer = ""
    while not (command := parser.nextCommand()).isNull():
        answer += command.invoke(solver, parser.getSymbolManager())
    assert {"proved": "unsat", "refuted": "sat"}[claim.expected] == answer.strip()


@pytest.mark.parametrize(
    ("arguments", "expected_code", "expected"),
    [
        ("my_lemmas.py", 0, "even-count-adds-nothing: PROVED"),
        ("test_flexible.py:flexible_quorums", 0, "⇒ |A ∩ B| ≥ 1"),
        ("weights.py", 12, "Counterexample: a = 2, b = 1, c = 1"),
        ("weights.py --format smt2", 12, "(check-sat)"),
        ("weights.py:weighted_vote", 2, "did you mean weighted-votes"),
        ("raft --format smt2", 2, "exports only lemmas"),
    ],
)
def test_command(prove, arguments, expected_code, expected):
    code, text = prove(*arguments.split())
    assert expected in text
    assert expected_code == code


@pytest.mark.parametrize(
    ("source", "message"),
    [
        ("", "has no lemmas"),
        ("LEMMAS = [1]", "not a list of lemmas"),
        ("@lemma\ndef f(): return True", "needs parentheses"),
        ("@lemma\ndef f(n): return n > 0", "needs parentheses"),
        ("@lemma()\ndef f(n): n > 0", "returned None for n = 0"),
        ("@lemma()\ndef f(): pass", "returned None"),
        ("@lemma()\ndef f(): return 0 < symbolic_int('n') < 3", "has no truth value"),
        ("@lemma()\ndef f(): return Venn(('A',)).within('A', 'b')", "no set 'b'"),
    ],
)
def test_mistakes(prove, source, message):
    Path("mistake.py").write_text(f"from seatrial import Venn, lemma, symbolic_int\n{source}\n")
    code, text = prove("mistake.py")
    assert message in text
    assert 2 == code


def test_check_lemma(prove):
    runpy.run_path("test_flexible.py")["test_flexible_quorums"]()
    with pytest.raises(CheckFailed, match="a = 2, b = 1, c = 1"):
        check_lemma(runpy.run_path("weights.py")["weighted_votes"])
    with pytest.raises(CheckFailed, match="VACUOUS"):
        check_lemma(lemma()(lambda: z3.Implies(X > X + 1, X == 7)))


def test_long_proofs_run_only_by_name(prove, monkeypatch):
    monkeypatch.setattr("seatrial.cli.prove.lemmas", tuple)
    monkeypatch.setattr("seatrial.cli.prove.prove_protocol", lambda proof: InductionResult(proof, 0, 0.0))
    _, report = prove()
    assert re.findall(r"(\S+): PROVED", report) == ["raft", "raft-single-change"]
    assert "  seatrial prove raft-reads\n" in report
    assert "raft-reads" in json.loads(prove("--format", "json")[1])["not_run"]
    assert prove("raft-reads")[1].startswith("raft-reads: PROVED")
