# my_lemmas.py
from seatrial import lemma


def majority(n):
    return n // 2 + 1


@lemma()
def even_count_adds_nothing(n):
    if n < 2 or n % 2:
        return True
    return n - majority(n) == (n - 1) - majority(n - 1)
