"""Replace a file atomically, so that a reader sees either the old content or the new."""

import os
import shutil
from contextlib import suppress
from pathlib import Path
from time import sleep

from seatrial.support.backup import back_up, record_written
from seatrial.support.files import is_among
from seatrial.support.platform import sync_directory

RETRY_DELAYS = (0.01, 0.05, 0.25, 1.0, 4.0)
"""Seconds between attempts. Windows cannot replace a file while a reader or a virus scanner has it open."""


def is_stream(path: Path) -> bool:
    """Return whether a path must be appended to instead of replaced: a device, a pipe or a standard stream.

    That includes /dev/stdout when the shell has redirected it to a regular file.
    """
    return (path.exists() and not path.is_file()) or (path.is_symlink() and is_among(path, [1, 2]))


def write_file(path: Path, data: bytes) -> None:
    """Write an output file, first copying an existing one to a ``.bak`` file if `back_up` finds a need.

    The file is replaced atomically where possible, and a stream is appended to. Links are followed. Raises
    OSError.
    """
    if is_stream(path):
        with path.open("ab") as file:
            file.write(data)
    else:
        back_up(path, data)
        overwrite(path, data)
        record_written(path, data)


def remove_file(path: Path) -> None:
    """Delete an output file after the same backup as in `write_file`. Links are followed. Raises OSError."""
    if path.is_file() and not is_stream(path):
        back_up(path, b"")
        path.resolve().unlink()


def overwrite(path: Path, data: bytes) -> None:
    """Replace a file without a backup, atomically where possible. Links are followed. Raises OSError."""
    target = Path(os.path.realpath(path))
    if os.access(target.parent, os.W_OK):
        write_atomically(target, data)
    else:
        path.write_bytes(data)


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
