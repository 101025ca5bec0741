"""Group what goes wrong in many cases by its cause, so that a report can say what to fix."""

from collections.abc import Iterator, Sequence

from attrs import Factory, define

from seatrial.audit import phrases
from seatrial.audit.answers import BLOCKING_DRAINS, Answer, Case, Drain, Impact
from seatrial.audit.cause import Cause, Doubt, summary_of
from seatrial.support.text import say


@define
class CauseGroup:
    """One cause, with the cases in which it occurs, and the worst answer of each workload that it harms."""

    impact: Impact
    summary: str
    remedy: str
    cases: dict[str, None] = Factory(dict)
    answers: dict[str, Answer | None] = Factory(dict)

    @property
    def workloads(self) -> list[str]:
        return [phrases.marked(answer) if answer else name for name, answer in self.answers.items()]


def group_by_cause(cases: Sequence[Case]) -> list[CauseGroup]:
    """Return a group for each cause in the cases, worst impact first.

    Within an impact, causes that name no workload, such as those of the control plane, come first. The others
    are ordered by how many workloads, and then how many cases, they affect.
    """
    groups: dict[tuple[Impact, str], CauseGroup] = {}
    for case in cases:
        for impact, summary, cause, answer in _harms(case):
            group = groups.setdefault((impact, summary), CauseGroup(impact, summary, cause.remedy))
            group.cases[case.name] = None
            if answer:
                known = group.answers.get(answer.name)
                if known is None or answer.ready_min < known.ready_min:
                    group.answers[answer.name] = answer
            elif cause.subject:
                group.answers.setdefault(cause.subject, None)
    return sorted(
        groups.values(),
        key=lambda group: (
            list(Impact).index(group.impact),
            bool(group.answers),
            -len(group.answers),
            -len(group.cases),
        ),
    )


def _harms(case: Case) -> Iterator[tuple[Impact, str, Cause, Answer | None]]:
    if cause := case.control_plane:
        yield Impact.UNKNOWN if isinstance(cause, Doubt) else Impact.DOWN, summary_of(cause), cause, None
    for cause in case.drain_causes:
        summary = summary_of(cause)
        if case.drain and case.drain is not Drain.COMPLETES:
            summary = say("{}, because {}", phrases.DRAINS[case.drain], summary)
        yield Impact.DOWN if case.drain in BLOCKING_DRAINS else Impact.UNKNOWN, summary, cause, None
    if case.control_plane:
        return  # the answers would only repeat its cause
    for answer in case.affected:
        if answer.cause and answer.impact is not Impact.NONE:
            yield answer.impact, summary_of(answer.cause), answer.cause, answer
