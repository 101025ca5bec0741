"""Locate and prune the user's cache directory, which holds compiled code.

The user may keep other files there. So a file is deleted only if the marker that `mark_created` wrote
beside it still matches its path and content.
"""

import os
import time
from contextlib import suppress
from hashlib import sha256
from pathlib import Path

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


def mark_created(file: Path) -> None:
    """Record that seatrial has just written a file, which allows `mark_used` to delete it later."""
    with suppress(OSError):  # then the file is never deleted
        _marker(file).write_bytes(_digest(file))


def mark_used(entry: Path) -> None:
    """Touch a cache entry such as ``etcd-v3.7.0``, and delete long-unused entries with the same prefix."""
    prefix = entry.name.partition("-")[0]
    with suppress(OSError):  # owned by another user
        os.utime(entry)
    for other in entry.parent.glob(f"{prefix}-*"):
        with suppress(OSError):  # another process removed it, or it holds files of the user's
            if not other.is_symlink() and other.stat().st_mtime < time.time() - MAX_UNUSED_SECONDS:
                _prune(other)


def _prune(entry: Path) -> None:
    """Delete the files of an entry that seatrial wrote, and its directory if that empties it."""
    files = [*entry.iterdir()] if entry.is_dir() else [entry]
    ours = [file for file in files if _marker(file).is_file() and _marker(file).read_bytes() == _digest(file)]
    for file in ours:
        file.unlink()
        _marker(file).unlink()
    if ours and entry.is_dir():
        entry.rmdir()


def _marker(file: Path) -> Path:
    return file.with_name(f".{file.name}.seatrial")


def _digest(file: Path) -> bytes:
    return sha256(os.fsencode(file.resolve()) + file.read_bytes()).digest()
