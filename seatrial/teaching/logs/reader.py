"""Parse Raft logs that a user has typed, or pasted from a slide, a spreadsheet or a program.

A log is written as the term of each entry. There is no single notation, and the same character separates
terms in one notation and logs in another. All of these mean the two logs (1, 1, 2) and (1, 1)::

    1 1 2 / 1 1
    1 1 2, 1 1
    S1: 1,1,2 / S2: 1,1
    [[1, 1, 2], [1, 1]]

So does this table::

    index 1 2 3
    S1    1 1 2
    S2    1 1

`parse_logs` works from the outside in, in four stages:

- It converts full-width characters, and removes the markup around a table.
- `_rows` splits the text into one row for each server.
- `_without_header` removes a first row of log indexes.
- `_log` removes each row's label, such as ``S1:``, and reads its terms.

A misread log would get a confident answer to another question. So a stage that finds two plausible readings,
as in ``1,1,2 1,1``, raises WrongUsage and says how to write the logs. The exception is an unlabelled first
line such as ``1 2 3``, which may be a log or a header. It is read as a log, with a warning.

This module checks only the notation. `question` checks the limits, and whether Raft can have such logs.
"""

import re
from functools import cache
from unicodedata import normalize
from warnings import warn

from seatrial.core.errors import ModelWarning, WrongUsage
from seatrial.core.lists import read_lines, split_cells, unwrap

_SERVER = r"(?:server|node|伺服器|節點)"
_INDEX = r"(?:(?:log )?index|idx|索引)"
# A row that may be a header: it has only column titles, numbers and punctuation other than ? and -.
_HEADER = re.compile(rf"(?i)(?:{_SERVER}s?|{_INDEX}|logs?|terms?|entry|entries|[^\w?-]|\d)+")
# One log in a list of logs: text in brackets or quotes, or a word for an unknown log.
_GROUP = r"""\[[^\[\]]*\]|\([^()]*\)|"[^"]*"|'[^']*'|(?i:none|null|\?)"""
_EMPTY = ("-", "\N{EN DASH}", "\N{EM DASH}", "∅", "empty", "空")


def parse_logs(text: str) -> list[tuple[int, ...] | None]:
    """Parse logs that slashes or line breaks separate, or a table. ``?`` is any log, and ``-`` an empty one.

    Commas separate terms, unless there is one row and spaces already do. Raises WrongUsage for other text.

    Example:
        >>> parse_logs("S1: 1,1,2 / - / ?")
        [(1, 1, 2), (), None]
    """
    # Chinese input has full-width commas, digits and punctuation.
    text = re.sub("[\uff0c、]", ", ", text)
    text = re.sub(r"[\s\uff01-\uff5e]", lambda match: normalize("NFKC", match[0]), text)
    lines, has_header = read_lines(text.replace("**", ""))
    all_rows = _rows("\n".join(lines))
    rows = _without_header(all_rows, has_header=has_header) or [""]
    logs = [_log(row, number) for number, row in enumerate(rows, start=1)]
    # A first row that counts up to the length of the longest log may be a header that nothing marks as one.
    indexes = tuple(range(1, max(len(log or ()) for log in logs) + 1))
    may_be_header = rows == all_rows and len(rows) > 1 and not _label(1).match(rows[0]) and ":" not in text
    if "\n" in text and may_be_header and logs[0] in (indexes, (0, *indexes[:-1])) and len(indexes) > 1:
        remedy = "remove it if it has the indexes, or else label the rows S1, S2, …"
        warn(f"the first row, {rows[0]!r}, is read as the log of n1; {remedy}", ModelWarning, stacklevel=1)
    return logs


def _rows(text: str) -> list[str]:
    """Split the text into one string for each log. A header, if there is one, is the first string.

    Accepts a nested list, a single line, or several lines. Raises WrongUsage if the split is ambiguous.
    """
    if nested := re.fullmatch(rf"\s*[\[(]\s*((?:(?:{_GROUP})[\s,]*)+)[\])]\s*", text):
        return re.findall(_GROUP, " ".join(nested[1].split()))
    inner = unwrap(text)
    if inner != text.strip():
        text = inner
    # A tab-separated line that starts or ends with a tab is a spreadsheet row with an empty cell.
    has_outer_cells = re.fullmatch(r"[^/;]*\S\t[^/;]*", text) and text.strip(" \n") != text.strip()
    if "\n" not in inner and not has_outer_cells:
        return _rows_of_line(inner)
    if not re.search(r"\d[ ,\t]+\d|[;/].*:", text):  # nothing else separates the terms
        if re.search(r"\d/\d", text):
            raise WrongUsage("it is unclear whether / separates terms or logs; put spaces between terms")
        text = text.replace(";", ",")
    return _without_blanks(re.split(r"[ \t]*[/;]\s*|\n\s*[/;]|\n", text))


def _rows_of_line(line: str) -> list[str]:
    """Split a single line into one string for each log.

    Slashes and semicolons take precedence, then brackets or quotes. Otherwise, if spaces separate the terms,
    the line's cells are the logs, as in ``1 1 2, 1 1``. Raises WrongUsage if it is unclear where a log ends.
    """
    if re.search("[/;]", line):
        return re.split(r"\s*[/;]\s*", line)
    if re.fullmatch(rf"(?:(?:{_GROUP})[\s,]+)+(?:{_GROUP})", line):
        return re.findall(_GROUP, line)
    has_spaces = re.search(r"\d +\d|[?-]", line)
    # As in "1,1,2 1,1": either the commas or the spaces could separate the logs.
    is_mixed = re.search(r"\d,\d", line) and re.search(r"[\d,?-]\s+[\d?-]", line)
    # As in "1 1 2  1 1": the wider gap could separate two logs, or be an accident.
    is_uneven = re.search(r"\d \d", line) and re.search(r"\d  +\d", line)
    if is_mixed or is_uneven or ("|" in line and not has_spaces):
        raise WrongUsage(f'it is unclear where each log of {line!r} ends; use slashes, as in "1,1,2 / 1,1"')
    cells = split_cells(line) if has_spaces else [line]
    return [line] if _label(1).fullmatch(cells[0]) else cells


def _without_blanks(rows: list[str]) -> list[str]:
    """Remove the rows without a value. Raises WrongUsage if one of them could be an empty log."""
    filled = [row for row in rows if row.strip(' \t,|"')]
    # If the last row's label matches the number of rows, with or without a header, no log is missing.
    if not filled or any(_label(len(filled) - headers).match(filled[-1]) for headers in (0, 1)):
        return filled
    text = "\n".join(rows)
    padding = " " if re.search(r"\S\t", text) else " \t"
    gaps = len(re.findall(r"\n\s*\n", text.strip()))
    is_double_spaced = gaps == len(filled) - 1 > 1
    if any(row.strip(padding) for row in set(rows) - set(filled)) or (gaps and not is_double_spaced):
        raise WrongUsage("it is unclear whether a blank row is an empty log; write - in it, or remove it")
    return filled


@cache
def _label(number: int) -> re.Pattern[str]:
    """Return a regex for the label of row `number`. For row 2 it matches ``S2:``, ``node 2`` and ``(b)``."""
    letter = re.escape(chr(ord("a") + number - 1))
    name = rf"(?:[sn]|{_SERVER}) *{number}(?!\d)|\({letter}\)|{letter}\)|{letter}\b|{number}(?=:)"
    return re.compile(rf"""(?i)[\s|"']*(?:{name})["']? *[:=,|]?""")


def _without_header(rows: list[str], *, has_header: bool) -> list[str]:
    """Return the rows without the first, if that is a header of log indexes rather than a log.

    A header is recognized by its words, by standing above a row labelled as the first server, or by
    `has_header`, which says that the table's markup has one. Raises WrongUsage if its indexes are not 1, 2, 3
    and so on, or if the first column could be either server numbers or terms.
    """
    if len(rows) < 2 or _label(1).match(rows[0]) or not _HEADER.fullmatch(rows[0]):
        return rows
    first, *others = rows
    if not _label(1).match(others[0]):
        is_header = has_header or re.search(r"[^\W\d]", first) is not None
        starts = [re.findall(r"\d+", row)[:1] for row in others]
        is_numbered = len(others) > 1 and starts == [[str(index + 1)] for index in range(len(others))]
        if re.search(f"(?i){_SERVER}", first) or (is_numbered and (is_header or re.match(r'"*[\t,]', first))):
            raise WrongUsage(
                "it is unclear whether the first column numbers the servers; name them S1, S2, …"
            )
        if not is_header:
            return rows
        if re.search(r"\d", first) and not has_header and not re.search(f"(?i){_INDEX}", first):
            return rows
    indexes = re.findall(r"\d+", first)
    if indexes != [str(index + 1) for index in range(len(indexes))]:
        raise WrongUsage(f"the indexes {first!r} are not 1, 2, 3 and so on; give each log from index 1")
    return others


def _log(row: str, number: int) -> tuple[int, ...] | None:
    """Parse the row of server `number` into its terms. Return None for an unknown log, written as ``?``.

    Raises WrongUsage if the row is not one log.
    """
    label = _label(number).match(row)
    terms = row[label.end() :] if label else row.lstrip(" \t,|")
    terms = unwrap(terms.rstrip(" \t,|").replace('"', " ")).rstrip(" \t,")
    if re.search(r"[,|\t]\s*\d", terms) and re.search(r"\d +\d", terms):
        raise WrongUsage(f"it is unclear whether {row!r} is one log; use commas or spaces, but not both")
    cells = split_cells(terms)
    words = " ".join(cells).lower().split()
    if words in (["?"], ["none"], ["null"]):
        return None
    if " ".join(words) in _EMPTY or (not words and re.search(r"[:,|\t\[(\"']", row)):
        return ()
    if all(cells) and all(re.fullmatch(r"\d{1,30}", word) for word in words):
        return tuple(map(int, words))
    remedy = 'write the term of each entry, - for an empty log or ? for any, as in "1 1 2 / - / ?"'
    if any(map(_label(number + 1).fullmatch, cells + words)):
        remedy = "give each server its own row, not a column or a part of a row"
    elif not label and re.search(r"[:)]\s*\S", row):
        remedy = "label the rows S1, S2, … in that order, and remove any row that is not a log"
    raise WrongUsage(f"invalid log of n{number}: {row!r}; {remedy}")
