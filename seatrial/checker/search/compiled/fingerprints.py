"""Fingerprints: 64-bit numbers that derive from content, not from the order of discovery.

The fingerprint of a state is the sum (modulo 2^64) of the numbers of its local states and messages. They
have a second number each: of the lower half of the sum of these, the highest 12 bits are the bucket of the
state.
A successor's costs a few additions; the order of messages does not matter, and copies count.
"""

import json
from array import array
from collections.abc import Hashable, Iterable, Iterator, Mapping
from hashlib import blake2b
from struct import unpack
from typing import Any

from seatrial.core.encoding import encode, fields_of
from seatrial.core.errors import WrongUsage

BITS = 64 + 12
"""Of what tells a state: its fingerprint, and its bucket."""

MAX_WORDS = 1000
"""The most strings and enum members in the vocabulary of a checkpoint."""

Numbers = tuple[int, int]
"""What a value adds to the fingerprint of a state, and to the sum that gives its bucket."""


class Numbered:
    """Numbers of values by their content: 64 bits of BLAKE2b over a text, the first of them never 0.

    The text of each part is remembered: most values differ from others in one of their parts.

    The text has class names in it. So that stored fingerprints survive a renaming, a resumed search `adopt`s
    the numbers that the stored one wrote to its `journal`.
    """

    def __init__(self) -> None:
        self._values: dict[int, object] = {}
        self._texts = _Texts()
        self.journal: array[int] | None = None
        """If set, receives both numbers of each new value."""
        self.aliases: dict[Numbers, Numbers] = {}
        """Adopted numbers, by the numbers of the value's text, where the two differ."""
        self._reserved: set[Numbers] = set()
        self._seen: set[int] = set()
        self._stored: Iterator[Numbers] = iter(())

    def adopt(self, stored: Iterable[Numbers]) -> None:
        """Give the next new values these numbers, in order."""
        self._stored = iter(stored)

    def add_aliases(self, aliases: Mapping[Numbers, Numbers]) -> None:
        """Use other numbers for some values."""
        self.aliases.update(aliases)
        self._reserved.update(aliases.values())

    def number_of(self, *values: Hashable) -> int:
        """Return a number of some frozen values that is never stored."""
        return _hash(self._texts.of(values))[0]

    def numbers_of(self, *values: Hashable) -> Numbers:
        """Return two numbers of some frozen values that do not depend on each other."""
        own = _hash(self._texts.of(values))
        if self.journal is not None and own[0] not in self._seen:
            self._seen.add(own[0])
            stored = next(self._stored, None)
            if stored is None:
                self.journal.extend(self._resolve(own))
            elif stored != own:
                self.add_aliases({own: stored})
        return self._resolve(own) if self.aliases else own

    def _resolve(self, numbers: Numbers) -> Numbers:
        if numbers in self.aliases:
            return self.aliases[numbers]
        while numbers in self._reserved:  # a new value has the text that an adopted one used to have
            numbers = _hash(f"#{numbers}")
        return numbers

    def vocabulary(self, initial: Iterable[Hashable]) -> set[int]:
        """Return hashes of the names in the values so far, or none if there are too many to store.

        One hash covers the `initial` local states and all classes with their fields. Each string and enum
        member has its own. A renaming both removes a hash and adds one.
        """
        classes = repr((self._texts.of(initial), sorted(self._texts.classes)))
        words = self._texts.words
        return {_hash(text)[0] for text in (classes, *words)} if len(words) <= MAX_WORDS else set()

    def check(self, number: int, value: object) -> None:
        """Raise WrongUsage if another value has this number: both look the same when written down."""
        other = self._values.setdefault(number, value)
        if other is not value and other != value:
            raise WrongUsage(
                f"two values that differ look the same when written down: {value} and {other} (expected "
                "classes with names of their own, or --engine reference)"
            )


def _hash(text: str) -> Numbers:
    first, second = unpack("<QQ", blake2b(text.encode(), digest_size=16).digest())
    return first or 1, second


class _Texts(dict[tuple[type, Any], str]):
    """The text of each value that was seen, by its class and itself."""

    def __init__(self) -> None:
        self.classes: set[tuple[str, ...]] = set()
        self.words: set[str] = set()

    def __missing__(self, key: tuple[type, Any]) -> str:
        kind, value = key
        names = fields_of(kind)
        if names is not None:
            self.classes.add((kind.__name__, *names))
            text = f"{kind.__name__}({self.of([getattr(value, name) for name in names])})"
        elif isinstance(value, frozenset):
            text = f"{{{','.join(sorted([self[type(one), one] for one in value]))}}}"
        elif isinstance(value, tuple):
            text = f"[{self.of(value)}]"
        else:
            text = json.dumps(encode(value), sort_keys=True)
            if kind not in {int, float, bool}:
                self.words.add(text)
        self[key] = text
        return text

    def of(self, values: Iterable[Any]) -> str:
        return ",".join([self[type(value), value] for value in values])


def collision_probability(states: int, transitions: int, combinations: int = 0) -> float:
    """Estimate, as TLC does, how likely it is that something was missed, as it looked like something known.

    Each of the transitions that found a known state may instead have found a new one whose
    fingerprint and bucket were taken: states x (transitions - states) / 2^76, the optimistic figure.
    Combinations of local states that a property over all processes was asked about are told by 64 bits.
    """
    missed_states = states * max(transitions + 1 - states, 0) / 2**BITS
    return float(missed_states + combinations**2 / 2**65)
