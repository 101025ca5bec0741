"""Omit what two long values have in common, so that a trace does not repeat a growing log at every step.

``seatrial cite`` compares the result with stored traces exactly, so its format is fixed.
"""

import re
from collections.abc import Iterable, Sequence

from seatrial.core.encoding import format_value
from seatrial.support.text import Identifier

MAX_COMMON = 16
"""The longest common prefix or suffix that is written in full, in items."""

OMISSION = re.compile(r"\(… \d+ …\)")
"""Stands for that number of items."""


def format_in_full(before: object, after: object) -> tuple[str, str]:
    """Format a value before and after a change."""
    return format_value(before), format_value(after)


def format_abridged(before: object, after: object) -> tuple[str, str]:
    """Like `format_in_full`, but keep only the ends of a long common prefix or suffix.

    The items of anything but a tuple are the comma-separated parts of its text.
    """
    if isinstance(before, tuple) and isinstance(after, tuple):
        return format_in_full(*_abridge(before, after))
    old_text, new_text = format_in_full(before, after)
    old_items, new_items = _abridge(old_text.split(", "), new_text.split(", "))
    if ", ".join(map(str, old_items)) == old_text:
        return old_text, new_text  # these can still be translated
    return Identifier(", ".join(map(str, old_items))), Identifier(", ".join(map(str, new_items)))


def _abridge(before: Sequence[object], after: Sequence[object]) -> tuple[list[object], list[object]]:
    is_appended = after[: len(before)] == before
    prefix = len(before) if is_appended else _count_common(before, after)
    suffix = _count_common(reversed(before[prefix:]), reversed(after[prefix:]))

    def shorten(items: Sequence[object]) -> list[object]:
        end = len(items) - suffix
        return [*_keep_ends(items[:prefix]), *items[prefix:end], *_keep_ends(items[end:])]

    return shorten(before), shorten(after)


def _count_common(before: Iterable[object], after: Iterable[object]) -> int:
    count = 0
    for old, new in zip(before, after, strict=False):
        if old != new:
            break
        count += 1
    return count


def _keep_ends(items: Sequence[object]) -> Sequence[object]:
    if len(items) <= MAX_COMMON:
        return items
    return items[0], Identifier(f"(… {len(items) - 2} …)"), items[-1]
