"""Escape the characters with which a model's or a file's text could disturb the output around it."""

import json
import re
from contextvars import ContextVar
from textwrap import shorten

_CONTROLS = r"\x00-\x08\x0b-\x1f\x7f-\x9f"
_BIDIRECTIONAL = r"\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069"
_OTHERS = r"\u2028\u2029\ud800-\udfff\ufffe\uffff"  # line separators, and what UTF-8 or XML cannot encode

UNPRINTABLE = re.compile(f"[{_CONTROLS}{_BIDIRECTIONAL}{_OTHERS}]")
"""Tabs, newlines, right-to-left letters, and the joiners that scripts and emoji need are printable."""

_IN_JSON = re.compile(rf"\\u[0-9a-f]{{4}}|\\.|{UNPRINTABLE.pattern}")

FAILURE_WIDTH: ContextVar[int | None] = ContextVar("failure width", default=None)
"""The width available to a failure's text beside pytest's margin, if pytest prints to a terminal.

A test cannot measure that itself, because its output is captured.
"""


def printable(text: str) -> str:
    r"""Write control characters as in Python source, such as ``\x1b`` and ``\u202e``.

    A text without any is returned as it is, so a translatable one stays translatable.
    """
    if UNPRINTABLE.search(text) is None:
        return text
    return UNPRINTABLE.sub(lambda match: ascii(match[0])[1:-1], text)


def truncate(text: str, limit: int = 300) -> str:
    """Shorten a text to `limit` characters, at the end of a word if there is one."""
    if len(text) <= limit:
        return text
    shortened = shorten(text, limit, placeholder=" …")
    return f"{text[: limit - 1]}…" if shortened == "…" else shortened


def printable_json(value: object, indent: int | None = None) -> str:
    """Serialize data. Control characters become JSON escapes, so the value is read back unchanged."""
    text = json.dumps(value, indent=indent, ensure_ascii=False)
    return UNPRINTABLE.sub(lambda match: json.dumps(match[0])[1:-1], text)


def display_json(value: object, separators: tuple[str, str] = (",", ":")) -> str:
    """Serialize data for a page's script to display. Its strings are read back in `printable` form."""

    def escape(match: re.Match[str]) -> str:
        character = json.loads(f'"{match[0]}"')
        return json.dumps(printable(character))[1:-1]

    return _IN_JSON.sub(escape, json.dumps(value, ensure_ascii=False, separators=separators))
