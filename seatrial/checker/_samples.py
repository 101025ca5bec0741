"""The results of sampled searches. `_sampling` runs them."""

from collections.abc import Mapping

from attrs import frozen

from seatrial.checker.case import Case
from seatrial.checker.search.verdict import Violation
from seatrial.checker.trace.file import Trace
from seatrial.core.encoding import Json
from seatrial.core.recovery import Stall
from seatrial.support.text import Identifier, say

RANDOM_RUNS = "random runs"
"""The engine in the report of a violation that no exhaustive search has found."""


@frozen
class Sample:
    """The runs at one size."""

    group: Mapping[str, int]
    runs: int
    steps: int
    recoveries: int


@frozen
class Finding:
    """A shrunk stall or violation.

    Attributes:
        case: The user's case, with the size and the bounds that the run needs.
        violation: The property or goal, with all steps from the initial state.
        trace: None if the run has a step that the scenario cannot name.
        is_verdict: Whether it violates a property, and the user's settings allow the run.
    """

    case: Case
    violation: Violation
    stall: Stall | None
    trace: Trace | None
    is_verdict: bool

    @property
    def sentence(self) -> str:
        violation = self.violation
        subject = Identifier("mutant") if self.case.mutant else say("protocol")
        if self.stall is None:
            return say("With other bounds, this {} violates {}.", subject, Identifier(violation.property))
        return say("This {} can stop making progress: {}.", subject, violation.message)

    def as_json(self) -> Json:
        return {
            "kind": "violation" if self.stall is None else "stall",
            "property": self.violation.property,
            "message": self.violation.message,
            "trace": self.trace.as_json() if self.trace else None,
        }


@frozen
class Samples:
    """What the sampled searches of a check have tried and found, and the limit that ended them, if any."""

    searches: tuple[Sample, ...]
    finding: Finding | None
    stopped_by: str | None = None
    is_interrupted: bool = False

    @property
    def runs(self) -> int:
        return sum(search.runs for search in self.searches)

    @property
    def recoveries(self) -> int:
        return sum(search.recoveries for search in self.searches)

    def as_json(self) -> dict[str, Json]:
        return {
            "groups": [dict(search.group) for search in self.searches],
            "runs": self.runs,
            "steps": sum(search.steps for search in self.searches),
            "recoveries": self.recoveries,
            "stopped_by": self.stopped_by,
            "finding": self.finding.as_json() if self.finding else None,
        }
