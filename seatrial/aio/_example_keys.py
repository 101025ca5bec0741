"""Store the examples of a `FuzzAsyncio` test under keys that do not depend on seatrial's source.

Hypothesis derives a key from the source of the function that it runs, so any edit of that function would
lose the users' failures. ``key_prefixes.json`` has the text that it hashed in each release, newest first.
"""

import json
from collections.abc import Callable, Sequence
from hashlib import sha384
from pathlib import Path

from hypothesis import seed, settings

from seatrial.testing.fixed_keys import stored_names, with_fixed_keys

PREFIXES = json.loads(Path(__file__).with_name("key_prefixes.json").read_text(encoding="utf-8"))


def example_keys(test: object) -> list[bytes]:
    """Return a test's key in Hypothesis's example database, followed by its keys in earlier releases."""
    names = stored_names(test)
    return [sha384((prefix + name).encode()).digest() for prefix in PREFIXES.values() for name in names]


def with_keys(test: Callable[..., None], options: settings, keys: Sequence[bytes]) -> Callable[..., None]:
    """Apply settings to a test. The `keys` select its stored examples, and its seed if it is derandomized."""
    if options.derandomize:
        return seed(int.from_bytes(keys[0]))(options(test))
    return with_fixed_keys(options, keys)(test)
