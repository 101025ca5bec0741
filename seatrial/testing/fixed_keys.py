"""Store a test's examples under keys of its own, which survive an upgrade of Hypothesis.

Hypothesis derives a key from the source of the function that it runs. For a state machine, that function is
part of Hypothesis, so a new release of it would no longer find the stored failures.
"""

from collections.abc import Iterable, Sequence
from hashlib import sha384

from hypothesis import settings as Settings  # noqa: N812  # it is a class
from hypothesis.database import ExampleDatabase

from seatrial.testing.time_budget import CASE_NAME, CASE_NODE_ID

HIDDEN = b".hidden"
"""The suffix of the key that lists the examples of earlier keys that have since passed."""


def stored_names(test: object) -> tuple[str, str, str]:
    """Return the name under which a test stores its examples, and the two that releases up to 1.0 used.

    Hypothesis deletes a stored example that passes, so each case of a test needs its own name. The earlier
    names are that of the class with the node id, and that of the class alone. Usually all three are equal.
    """
    name = f"{type(test).__module__}.{type(test).__qualname__}"
    return CASE_NAME.get() or name, name + CASE_NODE_ID.get(), name


def stage_key(name: str) -> bytes:
    """Return the database key of a stage of `Fuzz`. A change would lose the users' stored failures."""
    return sha384(f"seatrial.Fuzz:{name}".encode()).digest()


def with_fixed_keys(settings: Settings, keys: Sequence[bytes]) -> Settings:
    """Return settings whose database, if any, is a `FixedKeyDatabase` with these SHA-384 digests."""
    if settings.database is None:
        return settings
    return Settings(settings, database=FixedKeyDatabase(settings.database, keys))


class FixedKeyDatabase(ExampleDatabase):
    """Wraps a Hypothesis database, and saves one test's examples under the first of some fixed keys.

    It also reads the other keys, and the key that Hypothesis asks for, which `Fuzz` used up to release 0.7.
    Hypothesis saves an example again when it fails again, which copies it to the first key.

    Several cases of a test may share those earlier keys, so nothing is deleted there. An example that passes
    is instead hidden from this case.
    """

    def __init__(self, database: ExampleDatabase, keys: Sequence[bytes]) -> None:
        super().__init__()
        self._database = database
        self._keys = keys

    def save(self, key: bytes, value: bytes) -> None:
        self._database.save(self._translate(key)[0], value)

    def fetch(self, key: bytes) -> Iterable[bytes]:
        own, *earlier = self._translate(key)
        examples = {value for stored in earlier for value in self._database.fetch(stored)}
        return examples.difference(self._database.fetch(own + HIDDEN)).union(self._database.fetch(own))

    def delete(self, key: bytes, value: bytes) -> None:
        own = self._translate(key)[0]
        self._database.delete(own, value)
        if value in self.fetch(key):
            self._database.save(own + HIDDEN, value)

    def _translate(self, key: bytes) -> list[bytes]:
        """Return the stored keys for a key of Hypothesis. Each keeps its suffix, such as ``.secondary``."""
        return [*(digest + key[len(digest) :] for digest in self._keys), key]
