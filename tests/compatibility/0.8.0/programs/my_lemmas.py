"""Lemmas with decimal constants, and with the rounding of a quotient."""

import math

from seatrial import lemma


@lemma()
def two_thirds_are_correct(n):
    return n < 1 or (n - (n - 1) // 3) * 100 > 66.6 * n


@lemma()
def halving_is_exact(n):
    return n < 1 or n > 10**9 or int(n / 2) == n // 2


@lemma(expected="refuted")
def percentages_are_exact(n):
    return n < 1 or math.ceil(0.07 * n) == -(-7 * n // 100)
