"""Parse numbers, durations and sizes as people type them. Each function raises ValueError otherwise."""

import re
from collections.abc import Mapping
from fractions import Fraction
from math import ceil

# A comma only separates thousands: "1,5" is refused, because it could mean 1.5 or 15.
_NUMBER = r"(?:[1-9]\d{0,2}(?:,\d{3})+(?:\.\d*)?|\d+(?:_\d+)*(?:\.\d*)?|\.\d+)(?:e[+-]?\d{1,2})?"
_PART = re.compile(rf"\s*({_NUMBER})\s*([a-z]*)\s*", re.IGNORECASE)

_COUNTS = {"": 1, "k": 10**3, "m": 10**6, "g": 10**9}
_SECONDS: Mapping[str, int | Fraction] = {
    "ms": Fraction(1, 1000),
    **dict.fromkeys(("", "s", "sec", "secs", "second", "seconds"), 1),
    **dict.fromkeys(("m", "min", "mins", "minute", "minutes"), 60),
    **dict.fromkeys(("h", "hr", "hrs", "hour", "hours"), 3600),
    **dict.fromkeys(("d", "day", "days"), 86400),
}
_MEBIBYTES = {"": Fraction(1), "b": Fraction(1, 2**20)} | {
    prefix + suffix: Fraction(1024) ** power
    for power, prefix in enumerate("kmgt", start=-1)
    for suffix in ("", "b", "i", "ib")
}


def parse_integer(text: str) -> int:
    """Parse ``1000000``, ``1,000,000``, ``1_000_000``, ``1e6`` or ``1M``."""
    if re.fullmatch(r"\s*[+-]?\d+\s*", text):
        return int(text)
    value = _quantity(text, _COUNTS)
    # In many countries "1.000" is a thousand.
    if value.denominator != 1 or re.fullmatch(r"\s*\d+\.\d*\s*", text):
        raise ValueError(text)
    return int(value)


def parse_seconds(text: str) -> float:
    """Parse ``90``, ``90s``, ``1.5m`` or ``1h30m`` into seconds."""
    parts = list(_PART.finditer(text))
    if len(parts) > 1 and all(part[2] for part in parts) and not _PART.sub("", text):
        return float(sum(_quantity(part[0], _SECONDS) for part in parts))
    return float(_quantity(text, _SECONDS))


def parse_mebibytes(text: str) -> int:
    """Parse ``4096``, ``4G``, ``4GB`` or ``4GiB`` into MiB. All units are powers of 1024."""
    return ceil(_quantity(text, _MEBIBYTES))


def _quantity(text: str, units: Mapping[str, int | Fraction]) -> Fraction:
    match = _PART.fullmatch(text.removeprefix("+"))
    if match is None or match[2].lower() not in units:
        raise ValueError(text)
    return Fraction(match[1].replace(",", "")) * units[match[2].lower()]
