"""The lines of a report about a search over sequences of failures."""

from collections.abc import Iterator, Mapping

from seatrial.checker.report import Report
from seatrial.checker.survival import Survival
from seatrial.support.text import Identifier, joined, say


def survival_lines(report: Report, survival: Survival) -> Iterator[str]:
    """Yield the answer, the cluster, and what the search leaves out."""
    scenario = report.case.scenario
    yield survival.sentence
    if report.result.stopped_by and report.trace is not None:
        yield say("the search is unfinished; it has covered sequences of this length: {}", survival.events)
    faults = {parameter.name: 0 for parameter in scenario.parameters if parameter.is_fault}
    yield scenario.describe_scope({**report.case.parameters, **faults})[0]
    verbs = joined(", ", map(Identifier, report.result.taken))
    yield say("events, after each of which the cluster settles: {}", verbs or say("nothing"))
    if report.case.added:
        yield say("your properties of one state are checked only after the cluster has settled")
    if model := scenario.failure_model():
        yield from model.limitations


def relevant_parameters(report: Report) -> Mapping[str, int | None]:
    """Return the parameters of a search, without those that the number of events replaces."""
    model = report.case.scenario.failure_model() if report.survival else None
    replaced = () if model is None else model.budgets
    return {name: value for name, value in report.case.parameters.items() if name not in replaced}
