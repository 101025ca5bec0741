"""The result of checking a recorded history, and the explanation of a violation."""

from collections.abc import Hashable, Sequence
from math import inf

from attrs import frozen

from seatrial.histories.history import Record
from seatrial.support.printable import printable
from seatrial.support.text import plural

MAX_SHOWN = 4
"""The most operations in each list of an explanation."""

MAX_WIDTH = 90
"""The most characters of a call, a result or a key."""


@frozen(repr=False)
class HistoryReport:
    """The result of `check_history`. It is true only if the verdict is ``"holds"``, and prints its message.

    Attributes:
        verdict: ``"holds"``, ``"violated"``, ``"vacuous"`` if no operation returned, or ``"incomplete"`` if a
            limit stopped the search.
        message: The verdict and its reason, in a few lines.
        states: The number of states that the search visited.
        key: The key whose operations are not linearizable, or None.
        event: The number of the first return that no order explains, or None. Events count from 1.

    Example:
        >>> report = check_history(RecordedHistory(), dict, expect="vacuous")
        >>> report.verdict, bool(report)
        ('vacuous', False)
    """

    verdict: str
    message: str
    states: int = 0
    key: Hashable = None
    event: int | None = None

    def __bool__(self) -> bool:
        return self.verdict == "holds"

    def __str__(self) -> str:
        return self.message

    def __repr__(self) -> str:
        return f"<HistoryReport: {self.verdict}, {plural(self.states, 'state')}>"


def brief(text: str) -> str:
    """Return a user's text as one printable line. If it exceeds `MAX_WIDTH`, its middle is left out."""
    text = printable(text).replace("\n", r"\n")
    return text if len(text) <= MAX_WIDTH else f"{text[: MAX_WIDTH // 3]}…{text[-2 * MAX_WIDTH // 3 :]}"


def describe(record: Record) -> str:
    """Return a line that describes an operation: its call, its result or outcome, its client and events."""
    operation = record.operation
    call = brief(str(operation._replace(has_returned=False)))
    client = f"client {brief(repr(operation.id[0]))}"
    if record.end == inf:
        return f"{call} ({client}, event {record.start}, {record.outcome})"
    return f"{call} → {brief(repr(operation.result))} ({client}, events {record.start} to {record.end})"


def explain(stuck: Record, mismatch: str, order: Sequence[Record], records: Sequence[Record]) -> list[str]:
    """Return the lines that explain a violation of linearizability.

    Args:
        stuck: The operation that no order can explain.
        mismatch: What the specification does instead of returning that operation's result.
        order: The partial linearization that got furthest.
        records: All operations on the key. The unordered ones that began before `stuck` ended are listed.
    """
    lines = [f"No order explains {describe(stuck)}."]
    if order:
        lines += _section("The order that gets furthest ends with:", order)
        lines.append(f"After that, the specification {brief(mismatch)}.")
    else:
        lines.append(f"In the initial state, the specification {brief(mismatch)}.")
    placed = {record.start for record in (*order, stuck)}
    others = [record for record in records if record.start < stuck.end and record.start not in placed]
    return lines + (_section("Also in progress, or of unknown outcome:", others) if others else [])


def _section(title: str, records: Sequence[Record]) -> list[str]:
    omitted = [f"  … {len(records) - MAX_SHOWN:,} earlier"] if len(records) > MAX_SHOWN else []
    return [title, *omitted, *(f"  {describe(record)}" for record in records[-MAX_SHOWN:])]
