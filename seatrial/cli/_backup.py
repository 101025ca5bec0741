"""Keep a copy of a file with the user's own work before ``--output`` replaces it."""

import json
import shutil
from pathlib import Path
from zlib import crc32

from seatrial.cli.streams import print_error

CHECKSUM_LABEL = "# seatrial keeps a backup before it replaces this file, unless its checksum is still "


def with_checksum(source: str) -> str:
    """Append the comment by which `back_up` knows that nobody has edited generated Python."""
    return f"{source}{CHECKSUM_LABEL}{crc32(source.encode()):08x}.\n"


def is_report(data: bytes) -> bool:
    """Return whether a file is JSON, in the layout that ``--output`` writes."""
    try:
        return data.startswith((b'{\n  "', b"[\n  {")) and bool(json.loads(data))
    except ValueError:
        return False


def back_up(path: Path, replacement: bytes) -> None:
    """Copy handwritten Python, a bibliography, or a document that JSON will replace. Raises OSError."""
    suffix = path.suffix.lower()
    is_converted = is_report(replacement) and suffix not in {"", ".json"}
    if suffix not in {".py", ".bib"} and not is_converted:
        return
    existing = path.read_bytes()
    text = existing.decode(errors="replace").replace("\r\n", "\n")
    source, _, _ = text.rpartition(CHECKSUM_LABEL)
    if existing in {b"", replacement} or is_report(existing) or text == with_checksum(source):
        return
    backup = path.with_name(f"{path.name}.bak")
    number = 1
    while backup.exists() or backup.is_symlink():
        number += 1
        backup = path.with_name(f"{path.name}.{number}.bak")
    shutil.copy2(path, backup)
    print_error(f"warning: {path} may hold your own work, so its earlier content is kept in {backup}")
