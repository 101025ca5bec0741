"""Reading text files as editors and shells save them, and recognizing them as inputs afterwards."""

import json
import os
import sys
from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path

INPUTS: set[Path] = set()
"""The files that `read_text` has read since the command began."""


def read_text(path: Path) -> str:
    """Read a UTF-8, UTF-16 or UTF-32 file, with or without a byte order mark.

    Notepad may add the mark, and ``>`` in Windows PowerShell writes UTF-16.

    Raises OSError if the file cannot be read, and UnicodeDecodeError for any other encoding.
    """
    data = path.read_bytes()
    INPUTS.add(path.absolute())
    return data.decode(json.detect_encoding(data))


def is_input(path: Path) -> bool:
    """Return whether a path is a file that this command has read, or the source of an imported module."""
    modules = [*sys.modules.values()] if path.resolve().suffix == ".py" else []
    sources = [getattr(module, "__file__", None) or "" for module in modules]
    return path.is_file() and is_among(path, [*INPUTS, *sources])


def is_among(path: Path, others: Iterable[Path | str | int]) -> bool:
    """Return whether a path leads to the same file as any of some paths or file descriptors."""
    for other in others:
        with suppress(OSError):
            if os.path.samefile(path, other):  # noqa: PTH121  # Path's takes no descriptor
                return True
    return False
