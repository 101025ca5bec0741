"""Write any text to standard output and standard error, whatever their encoding."""

import sys
import warnings
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from io import TextIOWrapper
from typing import Any

from seatrial.core.errors import ModelWarning
from seatrial.support.printable import printable

__all__ = ["configure_streams"]


def configure_streams() -> None:
    """Escape the characters that a stream's encoding lacks, rather than raise an error."""
    for stream in (sys.stdout, sys.stderr):
        if isinstance(stream, TextIOWrapper):
            stream.reconfigure(errors="backslashreplace")


@contextmanager
def brief_warnings() -> Iterator[None]:
    """Print each ModelWarning as one line, without Python's source excerpt."""
    default = warnings.showwarning

    def show(message: Warning | str, *args: Any, **kwargs: Any) -> None:
        if isinstance(message, ModelWarning):
            print_error(f"warning: {message}")
        else:
            default(message, *args, **kwargs)

    with warnings.catch_warnings(action="default", category=ModelWarning):
        warnings.showwarning = show
        yield


def print_error(message: str, notes: Iterable[str] = ()) -> None:
    """Print an error or a warning, as one line on standard error, and any notes below it."""
    line = printable(message).replace("\n", "\\n")
    sys.stderr.write(f"seatrial: {line}\n")
    sys.stderr.writelines(f"{printable(note)}\n" for note in notes)
