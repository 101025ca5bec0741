"""Add an entry to a BibTeX file, and keep every other byte of it."""

import codecs
import re
from pathlib import Path

from seatrial.core.errors import WrongUsage

COMMENT_OR_ENTRY = re.compile(r"%[^\r\n]*|@\s*\w+\s*(?P<opening>[{(])(\s*(?P<key>[^\s,{}()]+)\s*,)?")


def with_entry(path: Path, key: str, entry: str) -> bytes:
    """Return the content of a bibliography in which `entry` is added, or replaces the one with its key."""
    data = path.read_bytes()
    encoding = {codecs.BOM_UTF16_LE: "utf-16-le", codecs.BOM_UTF16_BE: "utf-16-be"}.get(data[:2], "utf-8")
    try:
        text = data.decode(encoding, "surrogateescape")  # which keeps the bytes of Latin-1 or Big5
    except UnicodeDecodeError as error:
        raise WrongUsage(f"{path} has an unknown encoding; save it as UTF-8") from error
    newline = "\r\n" if "\r\n" in text else "\n"
    entry = entry.strip().replace("\n", newline)
    if span := _find_entry(text, key, path):
        start, end = span
        text = text[:start] + entry + text[end:]
    else:
        while text and not text.endswith(2 * newline):
            text += newline
        text += entry + newline
    return text.encode(encoding, "surrogateescape")


def _find_entry(text: str, key: str, path: Path) -> tuple[int, int] | None:
    """Return the start and the end of the entry with a key. BibTeX ignores the case of keys."""
    position = 0
    while match := COMMENT_OR_ENTRY.search(text, position):
        end = _end_of_entry(text, match.start("opening")) if match["opening"] else None
        if (match["key"] or "").lower() == key.lower():
            if end is None:
                raise WrongUsage(f"{path} is unchanged, because its entry {key} never ends; close its braces")
            return match.start(), end
        position = end or match.end()
    return None


def _end_of_entry(text: str, opening: int) -> int | None:
    """Return the position after the bracket that closes the one at `opening`, if there is one."""
    closing = "}" if text[opening] == "{" else ")"
    depth = 0
    is_quoted = False
    for position in range(opening + 1, len(text)):
        character = text[position]
        if depth == 0 and character == closing and not is_quoted:
            return position + 1
        if character == "{":
            depth += 1
        elif character == "}":
            depth -= 1
        elif character == '"' and depth == 0 and closing == ")":
            is_quoted = not is_quoted
    return None
