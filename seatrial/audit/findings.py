"""The findings of a whole audit, from which every output format is made."""

from collections.abc import Iterator
from typing import TYPE_CHECKING

from attrs import field, frozen

from seatrial.audit.analysis.outcomes import Run
from seatrial.audit.answers import BLOCKING_DRAINS, Case, Drain, Impact, Recovery
from seatrial.audit.cause import PARTIAL_DUMP
from seatrial.audit.cluster import Cluster
from seatrial.audit.control_plane import ControlPlane
from seatrial.audit.listing import all_of
from seatrial.audit.notes import assumptions_of_verdict, notes_on
from seatrial.audit.scenario import trace_of
from seatrial.checker.search.verdict import Verdict
from seatrial.core.encoding import Json
from seatrial.support.text import say

if TYPE_CHECKING:
    from seatrial.checker.trace.file import Trace

FORMAT_VERSION = 1

MAX_EMBEDDED_STEPS = 400
"""The most steps of a trace in a JSON report. Longer traces are slow to build and too long to read."""


@frozen
class BadOrder:
    """A run in which a workload does not recover or, if `workload` is None, the drain blocks."""

    case: Case
    workload: str | None
    run: Run
    is_avoidable: bool

    def trace(self) -> "Trace | None":
        return trace_of(self.run, self.workload)


@frozen(repr=False)
class Findings:
    """The results of all failures that an audit has tried.

    Attributes:
        cases: The result of each failure, worst first.
        is_default: Whether the default failures were tried, because the user named none.
    """

    cluster: Cluster = field(repr=False)
    control_plane: ControlPlane
    cases: tuple[Case, ...]
    fail_on: Impact
    is_default: bool
    unmatched: tuple[str, ...]
    """The patterns of workloads to ignore that match none."""

    @property
    def verdict(self) -> Verdict:
        return Verdict.UNDETERMINED if self.passes_only_in_part else self.cases[0].verdict

    @property
    def passes_only_in_part(self) -> bool:
        """Whether no failure does harm, but the dump looks partial and the user has not accepted that."""
        is_open = self.cluster.looks_partial and PARTIAL_DUMP not in self.cluster.accepted
        return is_open and self.cases[0].verdict is Verdict.HOLDS

    @property
    def spares_only_node(self) -> bool:
        """Whether the cluster has one node, and no failure that was tried loses it."""
        only, *others = self.cluster.nodes
        return not others and not any(only.name in case.failure.lost for case in self.cases)

    def bad_orders(self) -> Iterator[BadOrder]:
        for case in self.cases:
            if case.drain_run:
                yield BadOrder(case, None, case.drain_run, is_avoidable=case.drain is Drain.MAY_BLOCK)
            for answer in case.affected:
                if answer.run and not answer.is_ignored:
                    yield BadOrder(
                        case, answer.name, answer.run, is_avoidable=answer.recovery is not Recovery.NEVER
                    )

    def main_order(self) -> BadOrder | None:
        """Return the bad order to show in a report, or None if none has at most `MAX_EMBEDDED_STEPS` steps.

        Prefer the first one whose outcome another order may avoid.
        """
        short = (order for order in self.bad_orders() if len(order.run.steps) <= MAX_EMBEDDED_STEPS)
        return max(short, key=lambda order: order.is_avoidable, default=None)

    def assumptions(self) -> list[str]:
        """Return the assumptions on which the verdict rests, in a few words each."""
        return [*assumptions_of_verdict(self.cluster, self.control_plane, self.cases)]

    def notes(self) -> Iterator[str]:
        """Yield the assumptions and gaps that a reader must know."""
        yield from notes_on(self.cluster, self.control_plane, self.cases, is_default=self.is_default)
        if self.unmatched:
            yield say("--ignore matches no workload: {}.", all_of(self.unmatched))

    def as_json(self) -> Json:
        plane = self.control_plane
        order = self.main_order()
        trace = order.trace() if order else None
        return {
            "format_version": FORMAT_VERSION,
            "verdict": self.verdict.value,
            "fail_on": self.fail_on,
            "control_plane": {
                "topology": plane.topology,
                "voters": [voter.name for voter in plane.voters],
                "voters_down": [voter.name for voter in plane.voters if not voter.is_up],
                "learners": [learner.name for learner in plane.learners],
                "quorum": plane.quorum,
                "fatal_nodes": _listed(plane.fatal_nodes()),
                "fatal_zones": _listed(plane.fatal_zones(self.cluster.zones)),
            },
            "assumptions": self.assumptions(),
            "notes": list(self.notes()),
            "cases": [case.as_json() for case in self.cases],
            "trace": trace.as_json() if trace else None,
        }


def severity(case: Case) -> tuple[object, ...]:
    """Return a key that sorts the worst case first."""
    failing = [answer for answer in case.affected if answer.is_violation]
    return (
        [Verdict.VIOLATED, Verdict.UNDETERMINED, Verdict.HOLDS].index(case.verdict),
        list(Impact).index(case.impact),
        case.writes is not False,
        -sum(answer.ready_min == 0 for answer in failing),
        case.drain not in BLOCKING_DRAINS,
        -sum(answer.ready_before - answer.ready_min for answer in failing),
    )


def _listed(names: tuple[str, ...] | None) -> list[str] | None:
    return None if names is None else list(names)
