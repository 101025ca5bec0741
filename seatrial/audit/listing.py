"""Count and list things, in a form that can be translated."""

from collections.abc import Iterable, Sequence

from seatrial.support.text import Text, as_typed, joined, say


def all_of(names: Iterable[str]) -> Text:
    """Join names with commas. Plain strings are treated as the user's names, and are never translated."""
    return joined(", ", map(as_typed, names))


def some_of(names: Sequence[str], limit: int = 4) -> Text:
    """Join at most `limit` names. If there are more, show ``limit - 1`` of them and "and N more"."""
    if len(names) <= limit:
        return all_of(names)
    return say("{} and {} more", all_of(names[: limit - 1]), f"{len(names) - limit + 1:,}")


def counted(count: int, singular: str) -> Text:
    """Fill a template such as ``{} node``, and add the plural's "s" in English."""
    number = f"{count:,}"
    return Text(singular.format(number) + ("" if count == 1 else "s"), singular, (number,))
