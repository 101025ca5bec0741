"""The memo of serializations is bounded, and forgetting it changes no hash."""

from seatrial.checker.search.compiled import fingerprints
from seatrial.checker.search.compiled.fingerprints import ValueHasher

VALUES = [(number, frozenset({("vote", number % 3), ("term", number)})) for number in range(200)]


def test_a_bounded_memo_gives_the_same_hashes(monkeypatch):
    expected = [*map(ValueHasher().hash_pair, VALUES)]
    monkeypatch.setattr(fingerprints, "MAX_CHARACTERS", 100)
    hasher = ValueHasher()
    assert expected == [*map(hasher.hash_pair, VALUES)]
    assert sum(map(len, hasher._texts.values())) <= 100
