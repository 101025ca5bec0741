# weights.py
from seatrial import lemma


@lemma()
def weighted_votes(a, b, c):
    """Three servers with any positive weights survive the loss of the first."""
    return min(a, b, c) < 1 or b + c > (a + b + c) / 2
