"""Z3 behaves as usual outside the call of a lemma, and accepts any time limit."""

from math import inf

import pytest
import z3
from console import run_in_process

from seatrial import check_lemma, lemma, symbolic_int
from seatrial.checker.proof.solver import solver_limit

pytestmark = pytest.mark.slow

UNRELATED = """
n = z3.Int("n")
assert [2 * n, n].index(n) == 1
constraints = [n > 0, n < 9]
constraints.remove(n < 9)
assert z3.BoolRef.__bool__ is z3.AstRef.__bool__
"""


def test_unrelated_code_works_around_a_lemma_with_the_same_variable():
    n = symbolic_int("n")
    exec(UNRELATED, {"z3": z3})  # noqa: S102
    assert check_lemma(lemma()(lambda: 2 * (n // 2 + 1) > n)).as_expected
    with pytest.raises(TypeError, match="no truth value"):
        check_lemma(lemma()(lambda: z3.Sum(n, n) == 2 or n == n + 0))
    exec(UNRELATED, {"z3": z3})  # noqa: S102


def test_unrelated_code_works_in_a_file_of_lemmas(tmp_path, capsys):
    path = tmp_path / "mixed_lemmas.py"
    path.write_text(f"import z3, seatrial\n{UNRELATED}\n@seatrial.lemma()\ndef grows(): return n < n + 1\n")
    assert 0 == run_in_process(capsys, "prove", path).code


@pytest.mark.parametrize("seconds", [inf, 1e300, 2**32 / 1000])
def test_a_lemma_is_proved_without_a_time_limit(seconds):
    n = symbolic_int("n")
    assert check_lemma(lemma()(lambda: n < n + 1), seconds=seconds).as_expected


def test_a_limit_never_wraps_around():
    assert [1, 1, 1500, 0, 0] == [solver_limit(amount) for amount in (-5, 0.2, 1500.4, 2**32 + 1, inf)]
