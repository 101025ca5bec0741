"""The user's cache folder: each version of seatrial keeps there what takes long to make."""

import os
import time
from contextlib import suppress
from pathlib import Path
from shutil import rmtree

UNUSED = 30 * 24 * 60 * 60
"""Seconds after which what nobody used is removed."""


def cache() -> Path:
    """Return the folder, which may not exist yet; for a user without a home, one that cannot be made."""
    if chosen := os.environ.get("SEATRIAL_CACHE_DIR"):
        return Path(os.path.expanduser(chosen)).absolute()  # noqa: PTH111  # Path's raises without a home
    if parent := os.environ.get("XDG_CACHE_HOME"):  # platformdirs does not read it on every platform
        return Path(parent, "seatrial").absolute()
    from platformdirs import user_cache_path  # noqa: PLC0415  # most commands need no cache

    try:
        return user_cache_path("seatrial", appauthor=False).expanduser()
    except RuntimeError:
        return Path(os.devnull, "seatrial")


def note_use(kept: Path) -> None:
    """Note the use of a file or folder, as ``etcd-v3.7.0``; remove those of its kind without any for long."""
    kind = kept.name.partition("-")[0]
    with suppress(OSError):  # it is another user's
        os.utime(kept)
    for other in kept.parent.glob(f"{kind}-*"):
        with suppress(OSError):  # another process removed it
            if other.stat().st_mtime < time.time() - UNUSED:
                rmtree(other) if other.is_dir() else other.unlink()
