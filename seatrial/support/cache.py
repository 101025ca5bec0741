"""Locate and prune the user's cache directory, which holds compiled code."""

import os
import time
from contextlib import suppress
from pathlib import Path
from shutil import rmtree

MAX_UNUSED_SECONDS = 30 * 24 * 60 * 60
"""How long an unused cache entry is kept, in seconds."""


def cache() -> Path:
    """Return the cache directory, which may not exist. Without a home directory, it cannot be created."""
    if chosen := os.environ.get("SEATRIAL_CACHE_DIR"):
        return Path(os.path.expanduser(chosen)).absolute()  # noqa: PTH111  # Path's raises without a home
    if parent := os.environ.get("XDG_CACHE_HOME"):  # platformdirs does not read it on every platform
        return Path(parent, "seatrial").absolute()
    from platformdirs import user_cache_path  # noqa: PLC0415  # most commands need no cache

    try:
        return user_cache_path("seatrial", appauthor=False).expanduser()
    except RuntimeError:
        return Path(os.devnull, "seatrial")


def mark_used(entry: Path) -> None:
    """Mark an entry such as ``etcd-v3.7.0`` as used, and delete stale entries with the same prefix."""
    prefix = entry.name.partition("-")[0]
    with suppress(OSError):  # owned by another user
        os.utime(entry)
    for other in entry.parent.glob(f"{prefix}-*"):
        with suppress(OSError):  # another process removed it
            if other.stat().st_mtime < time.time() - MAX_UNUSED_SECONDS:
                rmtree(other) if other.is_dir() else other.unlink()
