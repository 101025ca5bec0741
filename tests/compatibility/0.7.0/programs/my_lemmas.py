"""Lemmas that are plain functions of integers."""

from seatrial import lemma


def majority(n):
    return n // 2 + 1


@lemma()
def even_count_adds_nothing(n):
    if n < 2 or n % 2:
        return True
    return n - majority(n) == (n - 1) - majority(n - 1)


@lemma()
def median_is_on_a_majority(a, b, c):
    median = sorted([a, b, c])[1]
    assert min(a, b, c) <= median <= max(a, b, c)


@lemma(expected="refuted")
def halves_meet(n):
    return n < 1 or 2 * (n // 2) > n
