"""A false lemma."""

from z3 import And, Implies

from seatrial import lemma, symbolic_int


@lemma()
def weighted_votes():
    """Three servers with any positive weights survive the loss of the first."""
    a, b, c = map(symbolic_int, "abc")
    return Implies(And(a >= 1, b >= 1, c >= 1), b + c >= (a + b + c) // 2 + 1)
