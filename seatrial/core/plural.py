"""English plurals for messages."""


def plural(count: int, noun: str, irregular: str | None = None) -> str:
    """Format a count with its noun: ``1 step``, ``1,200 steps``. Pass `irregular` if adding "s" is wrong."""
    return f"{count:,} {noun if count == 1 else irregular or noun + 's'}"
