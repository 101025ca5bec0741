"""Add an entry to a BibTeX file or update its fields, and keep every other byte of the file."""

import os
import re
from collections.abc import Sequence
from itertools import pairwise
from pathlib import Path

import webencodings

from seatrial.core.errors import WrongUsage
from seatrial.support.atomic import overwrite, write_file
from seatrial.support.backup import back_up, is_unedited

LOCK_TIMEOUT = 120
"""Seconds to wait for other commands that add to the same bibliography."""

COMMENT_OR_ENTRY = re.compile(r"%[^\r\n]*|@\s*\w+\s*(?P<opening>[{(])(\s*(?P<key>[^\s,{}()]+)\s*,)?")

FIELD = re.compile(r"(?:\s|%[^\r\n]*+)*(?P<name>[^\s=%]+)\s*=\s*(?P<value>.*?)\s*", re.DOTALL)

LAYOUT = re.compile(r'[\s{}"]')
"""The characters of a value that reference managers add or remove when they save a file."""


def add_entry(path: Path, key: str, entry: str) -> None:
    """Put an entry into a bibliography, one process at a time. Raises OSError or WrongUsage on failure.

    The file is copied first only if a value of the user's may be replaced.
    """
    from filelock import SoftFileLock, Timeout  # noqa: PLC0415  # slow to import

    target = Path(os.path.realpath(path))
    # Unlike FileLock, it deletes its file. A lock in the cache would not exclude commands with another cache.
    lock = target.with_name(f".{target.name}.seatrial-lock")
    try:
        with SoftFileLock(lock, timeout=LOCK_TIMEOUT):
            _update(path, key, entry)
    except Timeout as error:
        raise WrongUsage(f"{path} is locked; if no other seatrial cite is running, delete {lock}") from error


def _update(path: Path, key: str, entry: str) -> None:
    if not path.exists():
        write_file(path, entry.encode())
        return
    content, has_replaced = _with_entry(path, key, entry)
    if is_unedited(path):
        write_file(path, content)
        return
    if has_replaced:
        back_up(path, content)
    overwrite(path, content)  # `write_file` would record the user's entries as seatrial's


def _with_entry(path: Path, key: str, entry: str) -> tuple[bytes, bool]:
    """Return a bibliography with `entry` in it, and whether that has replaced the value of any field.

    An existing entry with the same key keeps its type, its layout and the fields that `entry` lacks.
    """
    data = path.read_bytes()
    try:
        # The surrogates keep the bytes of Latin-1 or Big5.
        text, encoding = webencodings.decode(data, webencodings.UTF8, "surrogateescape")
    except UnicodeDecodeError as error:
        raise WrongUsage(f"{path} has an unknown encoding; save it as UTF-8") from error
    byte_order_mark = data.removesuffix(text.encode(encoding.name, "surrogateescape"))
    newline = "\r\n" if "\r\n" in text else "\n"
    entry = entry.strip().replace("\n", newline)
    if not _find_entry(text, key, path):
        while text and not text.endswith(2 * newline):
            text += newline
        text += entry + newline
    has_replaced = False
    for name, new in _fields(entry, _find_entry(entry, key, path)).items():
        separators = _find_entry(text, key, path)
        fields = _fields(text, separators)
        if old := fields.get(name):
            if LAYOUT.sub("", old["value"]) != LAYOUT.sub("", new["value"]):
                text = text[: old.start("value")] + new["value"] + text[old.end("value") :]
                has_replaced = True
        elif name != "year" or "date" not in fields:  # biber and JabRef convert the year to a date
            *_, last_comma, _ = separators
            text = f"{text[:last_comma]},{new[0]}{text[last_comma:]}"
    return byte_order_mark + text.encode(encoding.name, "surrogateescape"), has_replaced


def _fields(text: str, separators: Sequence[int]) -> dict[str, re.Match[str]]:
    """Return the fields between the separators of an entry, by their names in lower case."""
    matches = (FIELD.fullmatch(text, start + 1, end) for start, end in pairwise(separators))
    return {match["name"].lower(): match for match in matches if match}


def _find_entry(text: str, key: str, path: Path) -> list[int]:
    """Return the `_separators` of the entry with a key, if there is one. BibTeX ignores the case of keys."""
    position = 0
    while match := COMMENT_OR_ENTRY.search(text, position):
        separators = _separators(text, match.start("opening")) if match["opening"] else []
        if (match["key"] or "").lower() == key.lower():
            if not separators:
                raise WrongUsage(
                    f"{path} is unchanged, because its entry {key} never ends; close its braces and quotes"
                )
            return separators
        position = max([match.end(), *separators])
    return []


def _separators(text: str, opening: int) -> list[int]:
    """Return the positions of an entry's commas and its closing bracket, or none if it never ends."""
    closing = "}" if text[opening] == "{" else ")"
    commas: list[int] = []
    depth = 0
    is_quoted = False
    is_comment = False
    for position in range(opening + 1, len(text)):
        character = text[position]
        is_outside_value = depth == 0 and not is_quoted
        if is_comment or (character == "%" and is_outside_value):
            is_comment = character not in "\r\n"
        elif character == closing and is_outside_value:
            return [*commas, position]
        elif character == "," and is_outside_value:
            commas.append(position)
        elif character == "{":
            depth += 1
        elif character == "}":
            depth -= 1
        elif character == '"' and depth == 0:
            is_quoted = not is_quoted
        if depth < 0:  # an unbalanced quote must not swallow the entries that follow
            break
    return []
