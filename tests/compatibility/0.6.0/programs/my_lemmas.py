"""Lemmas whose verdicts depend on the run on plain integers."""

from z3 import Implies, Int

from seatrial import lemma, symbolic_int

n = symbolic_int("n")


@lemma()
def majorities_meet():
    return 2 * (n // 2 + 1) > n


@lemma()
def no_usual_size():
    return n not in {3, 5}


@lemma()
def remainder_has_the_sign_of_the_divisor():
    return Implies(Int("y") < 0, Int("x") % Int("y") <= 0)
