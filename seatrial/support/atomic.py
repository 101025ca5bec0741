"""Replace a file atomically, so that a reader sees either the old content or the new."""

import os
import shutil
from contextlib import suppress
from pathlib import Path
from time import sleep

from seatrial.support.platform import sync_directory

RETRY_DELAYS = (0.01, 0.05, 0.25, 1.0, 4.0)
"""Seconds between attempts. Windows cannot replace a file while a reader or a virus scanner has it open."""


def write_atomically(
    path: Path, data: bytes, *, durable: bool = False, temporary: Path | None = None
) -> None:
    """Write `data` to a `temporary` file and rename it to `path`, keeping an existing file's permissions.

    A `durable` write is flushed to disk, and retried while `path` is in use. Raises OSError on failure.
    """
    temporary = temporary or path.with_name(f".{path.name}.{os.getpid()}")
    try:
        with temporary.open("wb") as file:
            file.write(data)
            if durable:
                file.flush()
                os.fsync(file.fileno())
        if path.exists() and path.stat().st_mode != temporary.stat().st_mode:
            shutil.copymode(path, temporary)
        for delay in RETRY_DELAYS if durable else ():
            with suppress(PermissionError):
                temporary.replace(path)
                break
            sleep(delay)
        else:
            temporary.replace(path)
    except BaseException:
        temporary.unlink(missing_ok=True)
        raise
    if durable:
        sync_directory(path.parent)
