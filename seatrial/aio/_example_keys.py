"""Store the examples of a `FuzzAsyncio` test under keys that do not depend on seatrial's source.

Hypothesis derives a key from the source of the function that it runs, so any edit of that function would
lose the users' failures. ``key_prefixes.json`` has the text that it hashed in each release, newest first.
"""

import json
from collections.abc import Callable, Iterable, Sequence
from hashlib import sha384
from pathlib import Path

from hypothesis import seed, settings
from hypothesis.database import ExampleDatabase

PREFIXES = json.loads(Path(__file__).with_name("key_prefixes.json").read_text(encoding="utf-8"))


def example_keys(test_name: bytes) -> list[bytes]:
    """Return the key of a test, followed by the keys that earlier releases gave it."""
    return [sha384(prefix.encode() + test_name).digest() for prefix in PREFIXES.values()]


def with_keys(test: Callable[..., None], options: settings, keys: Sequence[bytes]) -> Callable[..., None]:
    """Apply settings to a test. The `keys` select its stored examples, and its seed if it is derandomized."""
    if options.derandomize:
        return seed(int.from_bytes(keys[0]))(options(test))
    if options.database is not None:
        options = settings(options, database=FixedKeyDatabase(options.database, keys))
    return options(test)


class FixedKeyDatabase(ExampleDatabase):
    """One test's part of a database. It reads the examples of all its keys, and saves under the first."""

    def __init__(self, database: ExampleDatabase, keys: Sequence[bytes]) -> None:
        super().__init__()
        self._database = database
        self._keys = keys

    def save(self, key: bytes, value: bytes) -> None:
        self._database.save(self._translate(key)[0], value)

    def fetch(self, key: bytes) -> Iterable[bytes]:
        return {value for stored in self._translate(key) for value in self._database.fetch(stored)}

    def delete(self, key: bytes, value: bytes) -> None:
        for stored in self._translate(key):
            self._database.delete(stored, value)

    def _translate(self, key: bytes) -> list[bytes]:
        """Replace the digest in a key of Hypothesis, and keep any suffix, such as ``.secondary``."""
        return [digest + key[len(digest) :] for digest in self._keys]
