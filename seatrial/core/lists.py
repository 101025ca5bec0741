"""Read lists and tables as people type or paste them. Text with several readings is refused."""

import json
import re
from contextlib import suppress
from itertools import accumulate
from unicodedata import normalize

from seatrial.core.errors import WrongUsage

QUOTES = ('""', "''", "``", "“”", "‘’", "「」", "『』", "＂＂")  # noqa: RUF001
BRACKETS = ("[]", "()", "{}", "【】", "［］", "（）", "｛｝")  # noqa: RUF001

_SEPARATORS = ",;|\t，；｜、､﹐﹑﹔\n"  # noqa: RUF001
_QUOTED = "|".join(f"{opening}[^{closing}]*{closing}" for opening, closing in map(tuple, QUOTES))
_CELL = re.compile(rf"([^\S\t\n]*(?:{_QUOTED})[^\S\t\n]*|[^{_SEPARATORS}]*)([{_SEPARATORS}])")
_INVISIBLE = re.compile("[\ufeff\u200b\u2060]")
_BULLET = re.compile(r"^\s*(?:[-*•]|\d+[.)]) +(?=[^\s/;,|])")
_RULE = re.compile(r"[\s:+|]*[-=]{3}[-=\s:+|]*|\s*\|(\s*:?-+:?\s*\|)+\s*")


class AmbiguousList(WrongUsage):
    """The text has more than one reading."""


def unwrap(text: str, pairs: tuple[str, ...] = QUOTES + BRACKETS) -> str:
    """Remove the white space around a text, and one pair of quotes or brackets that encloses all of it."""
    text = text.strip()
    for opening, closing in map(tuple, pairs):
        inner = text.removeprefix(opening).removesuffix(closing)
        depths = accumulate(-1 if character == closing else character == opening for character in inner)
        if text == opening + inner + closing and min(depths, default=0) >= 0:
            return inner.strip()
    return text


def read_lines(text: str) -> tuple[list[str], bool]:
    """Return the lines without Markdown's bullets, fences and rule, and whether the first is a header."""
    lines = [line for line in _INVISIBLE.sub("", text).splitlines() if not re.fullmatch(r"\s*```\w*", line)]
    filled = [line for line in lines if line.strip()]
    if len(filled) > 1 and all(map(_BULLET.match, filled)):
        return [_BULLET.sub("", line) for line in lines], False
    has_header = len(filled) > 2 and _RULE.fullmatch(filled[1]) is not None
    # In any other table, a second row of single dashes has empty values.
    if has_header and ("--" in filled[1] or filled[1].count("|") == filled[0].count("|") > 1):
        lines.remove(filled[1])
        return lines, True
    return lines, False


def split_cells(line: str) -> list[str]:
    """Split a line at commas, semicolons, bars or tabs. Raises AmbiguousList if it has two kinds."""
    line = line.strip()
    if line.startswith("|"):
        line = line.removeprefix("|").removesuffix("|")
    line = re.sub(r"\s*([,;|])\s*", lambda match: match[0].replace("\t", " "), line)
    cells = _CELL.findall(f"{line}\n")
    if len({normalize("NFKC", separator) for _, separator in cells} - {"\n"}) > 1:
        raise AmbiguousList(f"it is unclear which separator divides {line!r}; use only commas")
    return [unwrap(cell, QUOTES) for cell, _ in cells]


def read_json_names(text: str) -> list[str] | None:
    """Return the items of a JSON list of strings, or None for any other text."""
    with suppress(ValueError, RecursionError):
        names = json.loads(text)
        if isinstance(names, list) and all(isinstance(name, str) for name in names):
            return names
    return None


def read_names(text: str) -> list[str]:
    """Return the names in one row or one column. A name may be empty, or contain spaces.

    The items of a JSON list are taken as they are. Raises WrongUsage for a table with rows and columns.

    Example:
        >>> read_names("[a; eu west; 'c']"), read_names('["a;b"]')
        (['a', 'eu west', 'c'], ['a;b'])
    """
    if (exact := read_json_names(text)) is not None:
        return exact
    lines, has_header = read_lines(text)
    body = re.sub(r",\s*\n|\n\s*,", ",", unwrap("\n".join(lines)))  # a comma continues the row
    rows = [split_cells(line) for line in body.splitlines() if line.strip()]
    if has_header:
        del rows[0]
    if len(rows) == 1:
        return rows[0]
    if any(any(row[1:]) for row in rows):
        raise WrongUsage(f"{text!r} has both rows and columns; give one row or one column of names")
    return [row[0] for row in rows] or [""]


def read_words(text: str) -> list[str]:
    """Read a list as `read_names` does, and also split it at spaces and slashes, as in ``a b/c``.

    Full-width letters and digits become ASCII.
    """
    names = read_names(normalize("NFKC", text))
    return [word for name in names for word in re.split(r"\s*/\s*|\s+", name)]
