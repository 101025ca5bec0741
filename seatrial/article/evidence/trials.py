"""Election simulations as evidence, with predicates and formatters for their summary rows."""

from collections.abc import Callable, Sequence
from typing import Any

from seatrial.article.claim import Trials
from seatrial.article.studies import elections
from seatrial.article.studies.study import Row
from seatrial.support.text import joined, say
from seatrial.teaching.timing.clock import MS

Rows = Sequence[Row]


def crashes(
    description: str,
    holds: Callable[[Rows], bool],
    describe: Callable[[Rows], str],
    *timeouts: tuple[int, int],
    number: int = 200,
    **settings: Any,
) -> Trials:
    """Return evidence that simulates `number` leader crashes for each timeout range, given in ms."""
    ranges = tuple((low * MS, high * MS) for low, high in timeouts)
    return Trials(description, elections.STUDY, {"timeouts": ranges, **settings}, number, holds, describe)


def no_leader_elected(rows: Rows) -> bool:
    return all(row["without_leader"] == row["trials"] for row in rows)


def needs_randomness(rows: Rows) -> bool:
    """Return whether the first row, with fixed timeouts, never elects a leader and the others always do."""
    fixed, *randomized = rows
    return no_leader_elected([fixed]) and not any(row["without_leader"] for row in randomized)


def describe_leader_counts(rows: Rows) -> str:
    """Describe how many trials of each row elected a leader."""
    counts = [(row["trials"] - row["without_leader"], row["trials"], row["timeouts"]) for row in rows]
    return say(
        "a leader within 10 s in {}",
        joined(", ", (say("{} of {} trials with {} ms", *count) for count in counts)),
    )


def _first_wins(row: Row) -> int:
    """Return the number of trials won by the first server to time out."""
    return int(row["first_can_win_and_wins"] + row["first_is_behind_and_wins"])


def first_wins_most(rows: Rows) -> bool:
    return all(_first_wins(row) > max(row["others_win"].values(), default=0) for row in rows)


def longest_log_wins_more(rows: Rows) -> bool:
    """Return whether n2, the survivor with the longest log, beats the first server to time out."""
    return all(row["others_win"].get("n2", 0) > _first_wins(row) for row in rows)


def wins_when_up_to_date(rows: Rows) -> bool:
    return all(2 * row["first_can_win_and_wins"] > row["first_can_win"] for row in rows)


def never_wins_behind(rows: Rows) -> bool:
    return all(row["first_is_behind"] and not row["first_is_behind_and_wins"] for row in rows)


def _format_share(wins: int, total: int) -> str:
    return say("it won {} of {}, {} %", wins, total, f"{100 * wins / max(total, 1):.0f}")


def describe_wins(rows: Rows) -> str:
    """Describe how often the first server to time out won, and how often each other server did."""
    (row,) = rows
    others = (say("{} won {} without timing out first", *count) for count in row["others_win"].items())
    return joined("; ", (_format_share(_first_wins(row), row["trials"]), *others))


def describe_wins_if(condition: str) -> Callable[[Rows], str]:
    """Return a formatter for the first server's wins in the trials that the column `condition` counts."""
    return lambda rows: _format_share(rows[0][f"{condition}_and_wins"], rows[0][condition])
