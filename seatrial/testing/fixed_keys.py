"""Store a test's examples under keys that survive an upgrade of Hypothesis.

Hypothesis derives a key from the source of the function that it runs. For a state machine, that function is
part of Hypothesis, so a new release of it would no longer find the stored failures.
"""

from collections.abc import Iterable, Sequence
from hashlib import sha384

from hypothesis import settings as Settings  # noqa: N812  # it is a class
from hypothesis.database import ExampleDatabase


def series_key(name: str) -> bytes:
    """Return the database key of a series of `Fuzz`. A change would lose the users' stored failures."""
    return sha384(f"seatrial.Fuzz:{name}".encode()).digest()


def with_fixed_keys(settings: Settings, keys: Sequence[bytes]) -> Settings:
    """Return settings whose database, if any, is a `FixedKeyDatabase` with these SHA-384 digests."""
    if settings.database is None:
        return settings
    return Settings(settings, database=FixedKeyDatabase(settings.database, keys))


class FixedKeyDatabase(ExampleDatabase):
    """Wraps a Hypothesis database, and saves one test's examples under the first of some fixed keys.

    It reads and deletes under all of them, and under the key that Hypothesis asks for, which `Fuzz` used up
    to release 0.7. Hypothesis saves an example again when it fails again, which copies it to the first key.
    """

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
        """Return the stored keys for a key of Hypothesis. Each keeps its suffix, such as ``.secondary``."""
        return [*(digest + key[len(digest) :] for digest in self._keys), key]
