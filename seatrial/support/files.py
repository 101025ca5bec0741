"""Reading text files as editors and shells save them, and recognizing them as inputs afterwards."""

import os
import sys
from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path

import webencodings

INPUTS: set[Path] = set()
"""The files that `read_input` has read since the command began."""


def read_input(path: Path) -> bytes:
    """Return the content of a file, and remember it as an input. Raises OSError if it cannot be read."""
    data = path.read_bytes()
    INPUTS.add(path.absolute())
    return data


def decode_text(data: bytes, errors: str = "strict") -> str:
    """Decode UTF-8, or UTF-16 with a byte order mark, which ``>`` writes in Windows PowerShell."""
    return webencodings.decode(data, webencodings.UTF8, errors)[0]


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
