"""Lemmas from a factory and from a loop, and an imported one."""

from z3 import Implies

from my_lemmas import majorities_meet, majority
from seatrial import lemma, symbolic_int


def tolerates(failures):
    def claim():
        """Enough members keep a majority after some failures."""
        n = symbolic_int("n")
        return Implies(n >= 2 * failures + 1, n - failures >= majority(n))

    claim.__name__ = f"tolerates_{failures}"
    return lemma()(claim)


def grows_by(step):
    @lemma()
    def grows():
        """More members never need a smaller majority."""
        n = symbolic_int("n")
        return majority(n + step) >= majority(n)

    return grows


tolerates_one = tolerates(1)
LEMMAS = [tolerates(2), tolerates(3), grows_by(1), grows_by(2)]

for extra in (1, 2):

    @lemma()
    def quorums_meet(extra=extra):
        """Quorums of more than half intersect."""
        n = symbolic_int("n")
        return 2 * (n // 2 + extra) > n

    LEMMAS.append(quorums_meet)
