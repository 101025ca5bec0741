"""Copy a file before it is replaced, if that could lose the user's work or a trace.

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
from seatrial.support.trace_detection import loses_trace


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
    """Copy a file with a warning, if a replacement could lose the user's work or a trace. Raises OSError."""
    if not path.is_file() or (content := path.read_bytes()) in {b"", replacement}:
        return
    if not is_unedited(path):
        risk = "may hold your own work"
    elif loses_trace(content, replacement):
        risk = "has a trace and the new result does not"
    else:
        return
    backup = path.with_name(f"{path.name}.bak")
    number = 1
    while os.path.lexists(backup):
        number += 1
        backup = path.with_name(f"{path.name}.{number}.bak")
    try:
        shutil.copy2(path, backup)
    except OSError as error:
        reason = f"it {risk}, and cannot be copied to {backup} ({error.strerror})"
        raise OSError(error.errno, f"{reason}; move it, or choose another path") from error
    getLogger("seatrial").warning("warning: %s %s, so its earlier content is kept in %s", path, risk, backup)


def _record_of(path: Path) -> Path:
    return cache() / "written" / sha256(os.fsencode(os.path.realpath(path))).hexdigest()
