"""State fingerprints that depend only on content, not on the order of discovery.

Each local state and message has a primary and a secondary hash. A state's fingerprint is the sum of its
primary hashes modulo 2^64, and 12 bits of the sum of its secondary hashes select its bucket in the visited
set. A sum can be updated incrementally, ignores message order, and counts duplicates.
"""

import json
from array import array
from collections.abc import Hashable, Iterable, Iterator, Mapping
from hashlib import blake2b
from struct import unpack
from typing import Any

from seatrial.core.encoding import encode, fields_of
from seatrial.core.errors import WrongUsage
from seatrial.core.view import Items, Part

_VIEWS = (Part, Items)

BITS = 64 + 12
"""The bits that identify a state: its fingerprint and its bucket."""

MAX_WORDS = 1000
"""The maximum number of strings and enum members in a checkpoint's vocabulary."""

MAX_CHARACTERS = 1 << 24
"""The total length of the memoized serializations at which all are forgotten."""

HashPair = tuple[int, int]
"""A value's primary and secondary hash."""


class ValueHasher:
    """Hash values with BLAKE2b over a canonical serialization. The primary hash is never 0.

    Serializations are memoized, because most values share all but one field with another.

    They include class names. So that stored fingerprints survive a renamed class, a resumed search calls
    `adopt` with the hashes that the original search wrote to its `journal`.
    """

    def __init__(self) -> None:
        self._values: dict[int, object] = {}
        self._texts = _Texts()
        self.journal: array[int] | None = None
        """If set, receives both hashes of each new value."""
        self.aliases: dict[HashPair, HashPair] = {}
        """Maps computed hashes to adopted ones, where they differ."""
        self._reserved: set[HashPair] = set()
        self._seen: set[int] = set()
        self._stored: Iterator[HashPair] = iter(())

    def adopt(self, stored: Iterable[HashPair]) -> None:
        """Give the next new values these stored hashes, in order, instead of their computed ones.

        A resumed search meets its values in the original order, so each gets the hash that it had before.
        """
        self._stored = iter(stored)

    def add_aliases(self, aliases: Mapping[HashPair, HashPair]) -> None:
        """Make `hash_pair` return ``aliases[hashes]`` for any value whose computed `hashes` are a key."""
        self.aliases.update(aliases)
        self._reserved.update(aliases.values())

    def transient_hash(self, *values: Hashable) -> int:
        """Return one 64-bit hash of immutable values, bypassing the `journal` and the `aliases`."""
        return _hash(self._texts.of(values))[0]

    def hash_pair(self, *values: Hashable) -> HashPair:
        """Return two independent hashes of immutable values."""
        computed = _hash(self._texts.of(values))
        if self.journal is not None and computed[0] not in self._seen:
            self._seen.add(computed[0])
            stored = next(self._stored, None)
            if stored is None:
                self.journal.extend(self._resolve(computed))
            elif stored != computed:
                self.add_aliases({computed: stored})
        return self._resolve(computed) if self.aliases else computed

    def _resolve(self, hashes: HashPair) -> HashPair:
        if hashes in self.aliases:
            return self.aliases[hashes]
        while hashes in self._reserved:  # a new value has the text that an adopted one used to have
            hashes = _hash(f"#{hashes}")
        return hashes

    def vocabulary(self, initial: Iterable[Hashable]) -> set[int]:
        """Return hashes of the names in all values hashed so far, by which a resumed search detects renaming.

        One hash covers the `initial` local states and all classes with their fields. Each string and enum
        member has its own. A renaming both removes a hash and adds one. The set is empty if there are more
        than `MAX_WORDS` names.
        """
        classes = repr((self._texts.of(initial), sorted(self._texts.classes)))
        words = self._texts.words
        return {_hash(text)[0] for text in (classes, *words)} if len(words) <= MAX_WORDS else set()

    def check_collision(self, primary: int, value: object) -> None:
        """Record that `value` has the hash `primary`. Raise WrongUsage if an unequal value already has it.

        That happens if two values serialize identically, such as instances of two classes with the same name.
        """
        other = self._values.setdefault(primary, value)
        if other is not value and other != value:
            raise WrongUsage(
                f"{value} and {other} differ but have the same serialization. "
                "Give their classes distinct names, or use --engine reference"
            )


def _hash(text: str) -> HashPair:
    first, second = unpack("<QQ", blake2b(text.encode(), digest_size=16).digest())
    return first or 1, second


class _Texts(dict[tuple[type, Any], str]):
    """Memoized serializations, keyed by type and value."""

    def __init__(self) -> None:
        self.classes: set[tuple[str, ...]] = set()
        self.words: set[str] = set()
        self._characters = 0

    def __missing__(self, key: tuple[type, Any]) -> str:
        text = self._serialize(*key)
        self._characters += len(text)
        if self._characters > MAX_CHARACTERS:
            self.clear()
            self._characters = len(text)
        self[key] = text
        return text

    def _serialize(self, kind: type, value: Any) -> str:
        names = fields_of(kind)
        if names is not None:
            self.classes.add((kind.__name__, *names))
            text = f"{kind.__name__}({self.of([getattr(value, name) for name in names])})"
        elif isinstance(value, frozenset):
            text = f"{{{','.join(sorted([self.of([item]) for item in value]))}}}"
        elif isinstance(value, tuple):
            text = f"[{self.of(value)}]"
        else:
            text = json.dumps(encode(value), sort_keys=True)
            if kind not in {int, float, bool}:
                self.words.add(text)
        return text

    def of(self, values: Iterable[Any]) -> str:
        # Hashing a part of a view changes how it compares; see `hash_as`.
        texts = [
            self._serialize(type(value), value) if isinstance(value, _VIEWS) else self[type(value), value]
            for value in values
        ]
        return ",".join(texts)


def collision_probability(states: int, transitions: int, combinations: int = 0) -> float:
    """Estimate the probability that a hash collision hid a state or a property argument.

    This is TLC's optimistic estimate: any transition to a known state may really have reached a new one with
    the same hash, which gives states x (transitions - states) / 2^76. The `combinations` of local states on
    which global properties were evaluated have 64-bit hashes, and add a birthday term.
    """
    missed_states = states * max(transitions + 1 - states, 0) / 2**BITS
    return float(missed_states + combinations**2 / 2**65)
