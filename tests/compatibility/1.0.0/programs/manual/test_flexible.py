# test_flexible.py
from z3 import And, Implies
from seatrial import Venn, check_lemma, lemma

sets = Venn(("A", "B"))


@lemma(definitions=sets.definitions)
def flexible_quorums():
    """Election and commit quorums intersect if their sizes add up to more than all members."""
    are_large = sets.size("A") + sets.size("B") > sets.size()
    return Implies(And(sets.well_formed, are_large), sets.size("A", "B") >= 1)


def test_flexible_quorums():
    check_lemma(flexible_quorums)
