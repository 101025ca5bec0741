from seatrial import lemma


@lemma()
def even_count_adds_nothing(n):
    if n < 2 or n % 2:
        return True
    return n - (n // 2 + 1) == (n - 1) - ((n - 1) // 2 + 1)  # members, less a majority
