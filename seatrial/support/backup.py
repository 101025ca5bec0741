"""Copy a file before it is replaced, unless seatrial wrote it and nobody has edited it since.

Many formats have no room for a checksum, so the cache records the digest of each file that seatrial writes.
A file without a record counts as the user's. Losing the cache therefore only causes a needless copy.
"""

import os
import shutil
from contextlib import suppress
from hashlib import sha256
from logging import getLogger
from pathlib import Path

from seatrial.support.cache import cache


def record_written(path: Path, data: bytes) -> None:
    """Record that seatrial has written some data to a file, and that none of it is the user's."""
    record = _record_of(path)
    with suppress(OSError):  # then the file is copied before it is replaced
        record.parent.mkdir(parents=True, exist_ok=True)
        record.write_bytes(sha256(data).digest())


def is_unedited(path: Path) -> bool:
    """Return whether a file is as `record_written` last recorded it."""
    try:
        return _record_of(path).read_bytes() == sha256(path.read_bytes()).digest()
    except OSError:
        return False


def back_up(path: Path, replacement: bytes) -> None:
    """Copy a file and warn of that, if a replacement could lose the user's work. Raises OSError."""
    if not path.is_file() or path.read_bytes() in {b"", replacement} or is_unedited(path):
        return
    backup = path.with_name(f"{path.name}.bak")
    number = 1
    while os.path.lexists(backup):
        number += 1
        backup = path.with_name(f"{path.name}.{number}.bak")
    try:
        shutil.copy2(path, backup)
    except OSError as error:
        reason = f"it may hold your own work, and cannot be copied to {backup} ({error.strerror})"
        raise OSError(error.errno, f"{reason}; move it, or choose another path") from error
    getLogger("seatrial").warning(
        "warning: %s may hold your own work, so its earlier content is kept in %s", path, backup
    )


def _record_of(path: Path) -> Path:
    return cache() / "written" / sha256(os.fsencode(os.path.realpath(path))).hexdigest()
