"""Write any text to standard output and standard error, whatever their encoding."""

import codecs
import re
import sys
from io import TextIOWrapper

_ASCII = {
    "→": "->", "←": "<-", "≥": ">=", "≤": "<=", "≠": "!=", "…": "...", "“": '"', "”": '"', "·": "*",
    "↻": "@", "─": "-", "—": "-", "⌊": "floor(", "⌋": ")", "\N{MINUS SIGN}": "-",
    "\N{EN DASH}": "-", "\N{MULTIPLICATION SIGN}": "x",
}  # fmt: skip

_CONTROL = re.compile(r"[\x00-\x08\x0b-\x1f\x7f-\x9f]")


def _transliterate(error: UnicodeError) -> tuple[str, int]:
    assert isinstance(error, UnicodeEncodeError)
    return "".join(_ASCII.get(char, "?") for char in error.object[error.start : error.end]), error.end


def configure_streams() -> None:
    """Replace characters that a stream's encoding lacks with ASCII, rather than raise an error."""
    codecs.register_error("seatrial", _transliterate)
    for stream in (sys.stdout, sys.stderr):
        if isinstance(stream, TextIOWrapper):
            stream.reconfigure(errors="seatrial")


def printable(text: str) -> str:
    """Escape control characters, so that text from a file cannot send commands to a terminal."""
    return _CONTROL.sub(lambda match: repr(match[0])[1:-1], text)


def complain(sentence: str) -> None:
    """Print an error or a warning, as one line on standard error."""
    line = printable(sentence).replace("\n", "\\n")
    sys.stderr.write(f"seatrial: {line}\n")
