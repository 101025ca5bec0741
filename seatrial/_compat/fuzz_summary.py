"""The released function that abridged the lines of pytest's summary, before that was a table."""

import re
from collections.abc import Iterator, Sequence

from seatrial.support.text import listed

MAX_GAPS = 3

_FAULTS_OFF = ("faults that were off", "faults that are off")

_GAPS = frozenset(
    {
        *_FAULTS_OFF,
        *("never injected", "never taken", "not reached"),
        *("not checked without recovery_steps", "recovery goals that were never checked"),
    }
)
"""The labels of the names that a short line lists as not covered."""

_ALWAYS_SHOWN = re.compile(
    r"  (the mutated rule|violated only in|NOT |still waiting|0 faults|uncaught but tolerated|"
    r"succeeded: .* 0 of |(recovery checks|linearizable histories): .*\([1-9])"
)
"""The facts that qualify a pass, and so keep their own lines."""


def _with_test_name(head: str, test: str) -> str:
    name = test.removesuffix("::test_keeps_its_properties").rpartition("::")[2]
    return f"{head} in {name}" if name and not head.startswith(f"{name}:") else head


def short_lines(test: str, lines: Sequence[str]) -> Iterator[str]:
    """Abridge the full lines of a test, but keep what qualifies its pass."""
    facts = [line.strip().partition(": ") for line in lines if line.startswith(" ")]
    gaps = [*dict.fromkeys(name for label, _, names in facts if label in _GAPS for name in names.split(", "))]
    if len(gaps) > MAX_GAPS + 1:
        gaps[MAX_GAPS:] = [f"{len(gaps) - MAX_GAPS} more"]
    for head in (_with_test_name(line, test) for line in lines if not line.startswith(" ")):
        yield f"{head}. Not covered: {listed(gaps)}." if gaps else f"{head}."
    yield from (line for line in lines if _ALWAYS_SHOWN.match(line))
