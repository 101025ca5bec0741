"""The environment in which Ray, started for ``--cluster local:N``, contacts nothing outside this machine.

Ray has no switch for its queries to the cloud metadata services, and sends them even if usage statistics are
off. It skips them only if it finds a cluster configuration in the home directory, so it gets a temporary one.
"""

import os
import site
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from secrets import token_hex
from tempfile import mkdtemp

from seatrial.support.platform import WINDOWS

ON_IMPORT = {"RAY_ENABLE_WINDOWS_OR_OSX_CLUSTER": "0", "RAY_AUTH_MODE": "token"}
"""Selects the loopback address, on Linux too, and requires a token. Ray reads these variables on import."""

HOME = "USERPROFILE" if WINDOWS else "HOME"

_TOKEN = token_hex(32)
"""Ray's authentication token. It is constant because Ray reads it once per process."""


@contextmanager
def environment(variables: Mapping[str, str]) -> Iterator[None]:
    """Set environment variables for the duration of the block."""
    previous = {name: os.environ[name] for name in variables if name in os.environ}
    os.environ.update(variables)
    try:
        yield
    finally:
        for name in variables:
            os.environ.pop(name, None)
        os.environ.update(previous)


def make_home() -> Path:
    """Create and return a temporary home directory whose configuration stops Ray's metadata queries.

    Delete it only after Ray has stopped, because Ray sends the queries if it is missing.
    """
    home = Path(mkdtemp(prefix="seatrial-ray-"))
    (home / "ray_bootstrap_config.yaml").write_text("provider: {type: local}\n", encoding="utf-8")
    return home


def private_settings(home: Path) -> Mapping[str, str]:
    """Return the environment variables for Ray's own processes."""
    return {
        **ON_IMPORT,
        HOME: str(home),
        "PYTHONUSERBASE": site.getuserbase(),  # where pip install --user puts packages
        "RAY_AUTH_TOKEN": _TOKEN,
        "RAY_USAGE_STATS_ENABLED": "0",
    }
