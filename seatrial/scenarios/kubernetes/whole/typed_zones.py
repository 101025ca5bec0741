"""Parse and format a list of zones, one for each host, as a user would type or paste it.

A zone can have almost any name, so a misread list still looks valid. If ``cp1: a, cp2: a`` were read as two
different zones, the check would promise a tolerance that the cluster lacks. The parser therefore removes only
text that is certainly a title or a host's name, and raises an error if the rest has several readings. A JSON
list is always taken literally.
"""

import json
import re
from unicodedata import category, normalize

from seatrial.core import lists
from seatrial.core.errors import WrongUsage
from seatrial.core.lists import AmbiguousList

_ZONE = r"(?:topology.kubernetes.io/|availability.?)?zone(?:s|.?name)?"
_TITLES = rf"{_ZONE}|az|region|location|site|區域|可用區|機房|地點"
_TITLE = re.compile(rf"(?i)\W*(?:{_TITLES})\W*")
_TITLE_PREFIX = re.compile(rf"(?i)^\s*(?:{_TITLES})(?:: |\uff1a)(?!.*[:\uff1a])")
_COLUMN_GAP = re.compile(r"\s*(?::\s|[=\uff1a\uff1d]|\s\s)\s*")  # as in "cp1: a", "cp1=a" and "cp1   a"
_TWO_PARTS = re.compile(r"([\w.-]+(?: \d+)?)[^\w.-]\W*(\w.*?)\W*")  # as in "cp1 a" and "cp1(a)"
_COUNT = re.compile(r"(?:[*:\xd7]|(?<![a-z])x) ?\d+$|^\d+ ?(?:[*\xd7]|x(?![a-z]))|[\d一兩三][台臺]$")  # "a*2"
_CONJUNCTION = re.compile(r"(?:^|\s)and\s|\w\w[和與及]\w\w")


class DoubtfulNames(AmbiguousList):
    """Raised for a plain comma-separated list whose items may not be zone names, as in ``a*2,b``."""


def read_zones(text: str) -> list[str]:
    """Parse a typed or pasted list of zone names, such as ``a,a,b``, a JSON list or a table of hosts.

    Raises AmbiguousList if the text could mean another list, and WrongUsage if it is malformed.
    """
    if (exact := lists.read_json_names(text)) is not None:
        return exact
    zones = _without_labels(text)
    for zone in zones:
        if any(zone.count(pair[0]) != zone.count(pair[1]) for pair in lists.BRACKETS) or zone.count('"') % 2:
            raise WrongUsage(f"{zone!r} has an unmatched bracket or quote; remove it")
    if len(zones) == 1 and len(words := _words(zones[0])) > 1:
        raise AmbiguousList(f"it is unclear whether {zones[0]!r} is one zone or {len(words)}; use commas")
    if len(zones) == 1 and zones[0].isdecimal():
        raise AmbiguousList(f"it is unclear whether {zones[0]} is a name or a count; count with --zones")
    if doubt := _describe_ambiguity(zones):
        if zones == [name.strip() for name in text.split(",")]:
            raise DoubtfulNames(doubt)
        raise WrongUsage(doubt) if "," in text else AmbiguousList(doubt)  # it may be the zone of one host
    if _CONJUNCTION.search(zones[-1]):
        raise AmbiguousList(f"it is unclear whether {zones[-1]!r} is the name of one zone; use only commas")
    return zones


def _without_labels(text: str) -> list[str]:
    """Split a text into its items, and drop those that are certainly a column title or a host's name."""
    lines, has_header = lists.read_lines(text)
    lines = [line for line in lines if line.strip()]
    if len(lines) > 1:
        if _TITLE.fullmatch(lines[0]) and lines[0] not in lines[1:]:
            return _without_labels("\n".join(lines[1:]))
        rows = [_columns(*lists.split_cells(line)) for line in lines]
        is_titled = _TITLE.fullmatch(rows[0][-1]) is not None
        body = rows[1:] if has_header or is_titled else rows
        has_host_rows = (is_titled or len(body) > 1) and not any(map(_TITLE.fullmatch, rows[0][:-1]))
        if has_host_rows and (zones := _beside_hosts(body, is_titled=is_titled)):
            return zones
    names = lists.read_names(_TITLE_PREFIX.sub("", text))
    if len(names) > 1 and _TITLE.fullmatch(names[0]) and re.search(r"[\t|]", text):
        del names[0]
    return _beside_hosts([_columns(name) for name in names], is_titled=False) or names


def _columns(*cells: str) -> list[str]:
    return [lists.unwrap(part, lists.QUOTES) for cell in cells for part in _COLUMN_GAP.split(cell)]


def _beside_hosts(rows: list[list[str]], *, is_titled: bool) -> list[str]:
    """Return the zones in the last column of a table whose first column certainly lists hosts.

    That is certain if the table has a title for its zones, or if the hosts are a numbered series. For any
    other table, return an empty list. Raises WrongUsage if the hosts are numbered out of order.
    """
    hosts = [row[0] for row in rows]
    zones = [row[-1] for row in rows]
    widths = {len(row) for row in rows}
    has_groups = any(" " in cell and _is_series(cell.split()) for cell in hosts + zones)
    has_counts = "".join(hosts).isdecimal() and hosts != [str(index + 1) for index in range(len(hosts))]
    if len(widths) > 1 or widths == {1} or len(set(hosts)) < len(hosts) or has_groups or has_counts:
        return []
    has_other_names = not any(_stem(zone) in ("", _stem(hosts[0])) for zone in zones)  # unlike "dc1=2"
    if not is_titled and not (widths == {2} and _is_series(hosts) and has_other_names):
        return []
    numbers = [int(number) for host in hosts for number in re.findall(r"\d{1,9}$", host)]
    if numbers != sorted(numbers) == list(range(1, len(hosts) + 1)):
        raise WrongUsage("the hosts are not numbered 1, 2, 3 and so on; list their zones in that order")
    return zones


def _stem(name: str) -> str:
    return "".join(character for character in name.casefold() if not character.isnumeric())


def _is_series(names: list[str]) -> bool:
    """Return whether names differ only in their numerals, as ``master1`` and ``master2`` do."""
    return len(set(map(_stem, names))) == 1 and all(_stem(name) != name.casefold() for name in names)


def _describe_ambiguity(zones: list[str]) -> str | None:
    """Return a message with a remedy if the items may not be plain zone names, or else None.

    For example, an item may be a title, may include a host or a count, or may misspell another item.
    """
    if len({normalize("NFKC", zone).casefold().rstrip(".。") for zone in zones}) < len(set(zones)):
        return "two zones differ only in case, width, spacing or a final period; spell them alike"
    if other := next((zone for zone in zones if _TITLE.fullmatch(zone) or re.fullmatch(r"[\W_]+", zone)), ""):
        return f"it is unclear whether {other!r} is a zone or a title or placeholder; list only zones"
    remedy = "write only the zone, once for each host, as in a,a,b"
    counted = [_COUNT.sub("", zone) for zone in zones if _COUNT.search(zone)]
    has_counts = len(set(counted)) == len(counted)  # unlike "rack:1,rack:2"
    marked = [zone for zone in zones if _COLUMN_GAP.search(zone) or (has_counts and _COUNT.search(zone))]
    if marked:
        return f"it is unclear whether {marked[0]!r} includes a host or a count; {remedy}"
    pairs = [(match[1], match[2]) for zone in zones if (match := _TWO_PARTS.fullmatch(zone))]
    if len(dict(pairs)) == len(zones) > 1:  # every item has two parts, and the first is never repeated
        firsts, seconds = zip(*pairs, strict=True)
        are_phrases = all(re.match(r"[^\W\d]+ \w\w", zone) for zone in zones)  # as in "East US,West US"
        repeats = len(set(seconds)) < len(zones) and not are_phrases
        if _is_series(list(firsts[-2:])) or repeats or "".join(seconds).isdecimal():
            return f"it is unclear whether {zones[-1]!r} includes a host or a count; {remedy}"
    return None


def doubt_about_number(text: str, zones: list[str]) -> str | None:
    """Return a warning if `text`, which was parsed as `zones`, may mean another number of hosts, or None.

    For example, its first line may be a title, or one item may be several zones.
    """
    first, *others = [set(map(category, zone)) for zone in zones]
    is_column = lists.unwrap("".join(lists.read_lines(text.strip())[0][:1])) == zones[0]
    if is_column and others and (first not in others or re.fullmatch(r"(?i)data.?cent(er|re)", zones[0])):
        return f"{zones[0]!r} may be a title; remove it"
    phrases = [zone for zone in zones if len(_words(zone)) > 1]
    if len(phrases) == 1 or (phrases and all(re.search(r"\(\d+\)$", zone) for zone in phrases)):
        return f"{phrases[0]!r} may be several zones or include a count; write one zone for each host"
    return None


def _words(text: str) -> list[str]:
    """Split a text at all spaces, punctuation and symbols, except those that join words."""
    gaps = {ord(mark): " " for mark in text if category(mark)[0] in "ZPS" and mark not in "-_'"}
    return text.translate(gaps).split()


def may_be_one_name(text: str) -> bool:
    """Return whether a text may be a single zone's name, as ``eu west`` and ``dc.1`` may, not ``dc1 dc2``."""
    if re.fullmatch(r"[\w.:@#()-]+", text):
        return True
    unnumbered = re.sub(r"^(\D+ \D+) \d+$", r"\1", text)  # as in East US 2
    stems = [word[:-1] for word in _words(unnumbered)]
    return len(stems) == len(set(stems)) == 2 and re.fullmatch(r"[\w /+&.()-]+", text) is not None


def write_zones(zones: list[str]) -> str:
    """Format zones so that they parse back to the same list: with commas if possible, or else as JSON."""
    text = ",".join(zones)
    try:
        is_exact = read_zones(text) == zones
    except WrongUsage as error:
        is_exact = isinstance(error, AmbiguousList) and may_be_one_name(text)
    return text if is_exact else json.dumps(zones, ensure_ascii=False)
