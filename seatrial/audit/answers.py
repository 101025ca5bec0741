"""The results for one failure: a `Case` for the cluster, with an `Answer` for each workload."""

from collections import ChainMap
from collections.abc import Mapping
from enum import StrEnum
from functools import cached_property
from typing import TYPE_CHECKING

from attrs import field, frozen

from seatrial.audit.analysis.outcomes import Run
from seatrial.audit.cause import Cause
from seatrial.audit.failure import Failure
from seatrial.audit.scenario import trace_of
from seatrial.checker.search.verdict import Verdict
from seatrial.core.encoding import Json

if TYPE_CHECKING:
    from seatrial.checker.trace.file import Trace


class Recovery(StrEnum):
    """Whether a workload gets back as many ready pods as it had. Members are ordered from worst to best."""

    NEVER = "never"
    NOT_ALWAYS = "not-always"
    """It fails to recover in some order. No order in which it recovers was found, but one may exist."""
    SOMETIMES = "sometimes"
    UNKNOWN = "unknown"
    ALWAYS = "always"
    UNAFFECTED = "unaffected"


class Drain(StrEnum):
    BLOCKS = "blocks"
    MAY_BLOCK = "may-block"
    UNKNOWN = "unknown"
    COMPLETES = "completes"


BLOCKING_DRAINS = frozenset({Drain.BLOCKS, Drain.MAY_BLOCK})
"""The results of a drain that is known to block in at least one order."""


class Impact(StrEnum):
    """The severity of the worst known outcome. Members are ordered from worst to best."""

    DOWN = "down"
    """A workload has no ready pod, the control plane has stopped, or a drain is blocked."""
    DEGRADED = "degraded"
    """A workload has fewer ready pods than before."""
    UNKNOWN = "unknown"
    NONE = "none"


class Method(StrEnum):
    """How the bounds on a workload's ready pods were obtained. No order ever ends outside the bounds."""

    EXHAUSTED = "exhausted"
    """All orders are accounted for, and each bound is attained."""
    SAMPLED = "sampled"
    """Only some orders were tried, and they did not attain the bounds."""
    BOUNDED = "bounded"
    """The bounds allow for something that is not modelled."""


@frozen
class Answer:
    """What a failure does to a workload.

    Attributes:
        name: ``namespace/name``.
        wanted: The number of pods that its controller wants.
        lost: The number of its ready pods on the lost or drained nodes.
        ready_min: A lower bound on its ready pods once the cluster has settled.
        ready_max: An upper bound on the same number.
        cause: Why it does not always recover.
        is_ignored: Whether the user has left it out of the verdict.
        run: A run in which it does not recover, if one was found.
        is_outage: Whether it is known that it can end with no ready pod.
    """

    name: str
    kind: str
    wanted: int
    ready_before: int
    lost: int
    ready_min: int
    ready_max: int
    recovery: Recovery
    method: Method = Method.EXHAUSTED
    cause: Cause | None = None
    is_ignored: bool = False
    run: Run | None = field(default=None, repr=False, eq=False)
    is_outage: bool = False

    @property
    def impact(self) -> Impact:
        if self.is_violation:
            return Impact.DOWN if self.is_outage else Impact.DEGRADED
        return Impact.UNKNOWN if self.is_unknown else Impact.NONE

    @property
    def needed(self) -> int:
        """The number of ready pods that the workload needs to count as recovered."""
        return min(self.wanted, self.ready_before)

    @property
    def is_violation(self) -> bool:
        return not self.is_ignored and self.recovery in {
            Recovery.NEVER,
            Recovery.NOT_ALWAYS,
            Recovery.SOMETIMES,
        }

    @property
    def is_unknown(self) -> bool:
        return not self.is_ignored and self.recovery is Recovery.UNKNOWN

    @property
    def reason(self) -> str | None:
        return self.cause.reason if self.cause else None

    @property
    def remedy(self) -> str | None:
        return self.cause.remedy if self.cause else None

    @property
    def trace(self) -> "Trace | None":
        """A trace for `seatrial.replay` in which the workload does not recover, or None if none was found."""
        return None if self.run is None else trace_of(self.run, self.name)

    @cached_property
    def _json(self) -> Json:
        """The answer as JSON, cached because all cases that do not affect a workload share one answer."""
        names = (
            "kind",
            "wanted",
            "ready_before",
            "lost",
            "ready_min",
            "ready_max",
            "recovery",
            "method",
            "impact",
        )
        cause = {"reason": self.cause.reason, "remedy": self.cause.remedy} if self.cause else {}
        return (
            {name: getattr(self, name) for name in names}
            | cause
            | ({"ignored": True} if self.is_ignored else {})
        )

    def as_json(self) -> Json:
        return self._json


@frozen
class Case:
    """What a failure does to the cluster.

    Attributes:
        writes: Whether the control plane still accepts writes, or None if the dump does not tell.
        control_plane: Why it stops, or may stop, working.
        drain: The result of the drain, if there is one.
        drain_causes: Why it does not always complete.
        affected: The answers that differ from the state before the failure, worst first.
    """

    failure: Failure
    writes: bool | None
    control_plane: Cause | None
    drain: Drain | None
    drain_causes: tuple[Cause, ...]
    affected: tuple[Answer, ...]
    verdict: Verdict
    _unaffected: dict[str, Answer] = field(repr=False, eq=False)
    drain_run: Run | None = field(default=None, repr=False, eq=False)
    impact: Impact = Impact.NONE

    @property
    def name(self) -> str:
        return self.failure.name

    @property
    def causes(self) -> tuple[Cause, ...]:
        """The reasons why the control plane or the drain fails, or may fail."""
        return (*filter(None, [self.control_plane]), *self.drain_causes)

    @property
    def workloads(self) -> Mapping[str, Answer]:
        """The answer for every workload, by ``namespace/name``."""
        return ChainMap({answer.name: answer for answer in self.affected}, self._unaffected)

    @property
    def trace(self) -> "Trace | None":
        """A trace in which the drain blocks, or None if none was found."""
        return None if self.drain_run is None else trace_of(self.drain_run, None)

    def as_json(self) -> Json:
        answers = (*self._unaffected.values(), *self.affected)
        return {
            "name": self.name,
            "lost": list(self.failure.lost),
            "drained": list(self.failure.drained),
            "batch": self.failure.batch or None,
            "surge": self.failure.has_surge,
            "verdict": self.verdict.value,
            "impact": self.impact,
            "writes": self.writes,
            "drain": self.drain,
            "causes": [{"reason": cause.reason, "remedy": cause.remedy} for cause in self.causes],
            "workloads": {answer.name: answer.as_json() for answer in answers},
        }
