"""The rows of a check's report that say what was searched."""

from collections.abc import Iterator, Sequence

from seatrial.checker.finding import Samples
from seatrial.checker.report import Report
from seatrial.checker.survival import Survival
from seatrial.render.text.answer import RANDOM_RUNS, Row
from seatrial.render.text.extra_searches import (
    ANY_NETWORK,
    Bounds,
    counted_bounds,
    first_search,
    has_any_network,
    highest_bounds,
    main_bounds,
    real_bounds,
)
from seatrial.render.text.next_step import only_sampled
from seatrial.render.text.report import few_properties, is_only_random, with_status
from seatrial.support.text import Identifier, listed, say

EVERY_STATE = say("Every state")
SOME_STATES = say("Some states")


def coverage_rows(report: Report) -> Iterator[Row]:
    """Yield the first search, or the one that has found the trace, and then the others."""
    first = first_search(report)
    has_failed = report.trace or report.finding
    if report.survival:
        yield from ((say("Tried"), text) for text in _tried(report, report.survival))
    elif is_only_random(report):
        # Most runs exceed the bounds of the question, but a failure has those that it needs.
        if has_failed and (bounds := main_bounds(report.case, report.case.shown_parameters)):
            yield say("Bounds"), bounds
    else:
        label = say("Searched") if has_failed else SOME_STATES if first.result.stopped_by else EVERY_STATE
        bounds = main_bounds(report.case, real_bounds(report.case, first))
        yield label, _with_states(bounds, first.result.states)
    if has_failed:
        return
    yield from _own_properties(report)
    others = [search for search in report.other_searches if not search.result.stopped_by]
    if finished := [real_bounds(report.case, search) for search in others]:
        count = say("{} extra search" if len(finished) == 1 else "{} extra searches", len(finished))
        text = _with_extremes(count, report, finished)
        own = {parameter.name for parameter in report.case.scenario.parameters}
        # A reduction may have a bound that is no parameter, such as one candidate in each term.
        limits = {name: value for bounds in finished for name, value in bounds.items() if name not in own}
        if restrictions := [say("a limit of {} on {}", n, name) for name, n in limits.items() if n]:
            text = say("{}; some have {}", text, restrictions)
        yield EVERY_STATE, text
    if report.deepened and any(bounds != report.case.shown_parameters for bounds in report.deepened.clean):
        yield EVERY_STATE, _with_extremes(say("searches with growing bounds"), report, report.deepened.clean)
    if report.explored is not None:
        yield SOME_STATES, say("the first {} of all interleavings", f"{report.explored.states:,}")
    if report.samples and report.samples.runs:
        yield from ((RANDOM_RUNS, text) for text in _random_runs(report, report.samples))


def _own_properties(report: Report) -> Iterator[Row]:
    """Yield a row that names each of the user's properties that holds, if there are any."""
    if names := [Identifier(name) for name in with_status(report, "holds") if name in report.case.added]:
        yield say("Holds"), say("your property {}" if len(names) == 1 else "your properties {}", names)


def _tried(report: Report, survival: Survival) -> Iterator[str]:
    yield _with_states(_events(report, survival), report.result.states)
    if (longer := survival.one_at_a_time) and (longer.events > 1 or longer.is_any_length):
        yield _sequences(longer)


def _with_states(subject: str, count: int) -> str:
    states = say("{} state" if count == 1 else "{} states", f"{count:,}")
    return say("{} ({})", subject, states) if subject else states


def _sequences(survival: Survival) -> str:
    if survival.is_any_length:
        return say("sequences of any length, {}", survival.assumption)
    if survival.events == 1:
        return say("each single failure")
    tried = say("each sequence of up to {} failures and repairs", survival.events)
    return say("{}, {}", tried, survival.assumption) if survival.faults_at_once else tried


def _events(report: Report, survival: Survival) -> str:
    if not survival.events:
        return say("some single failures")
    tried = _sequences(survival)
    if survival.skipped_categories:
        tried = say(
            "{}, of the selected categories" if survival.faults_at_once else "{} of the selected categories",
            tried,
        )
    holding = () if report.trace else with_status(report, "holds")
    return say("{}, with a check of {}", tried, few_properties(holding)) if holding else tried


def _with_extremes(subject: str, report: Report, searches: Sequence[Bounds]) -> str:
    """Return `subject`, with the highest value of each main bound that `searches` raise above the first's."""
    case = report.case
    highest = highest_bounds(real_bounds(case, first_search(report)), searches)
    counted = {parameter.name for parameter in case.scenario.parameters if parameter.count}
    main = {name: value for name, value in highest.items() if name in counted and value is not None}
    extremes = counted_bounds(case, main if counted else highest)
    if has_any_network(highest):
        extremes.append(ANY_NETWORK)
    if len(searches) > 1 and len(extremes) > 1:
        return say("{}: up to {}, but not all at once", subject, extremes)
    return say("{}: up to {}", subject, extremes) if extremes else subject


def _random_runs(report: Report, samples: Samples) -> Iterator[str]:
    parameters = report.case.scenario.parameters

    def faults(groups: Sequence[Bounds]) -> list[str]:
        allowed = {name for group in groups for name, value in group.items() if value}
        return [item.shown_name for item in parameters if item.is_fault and item.name in allowed]

    groups = [search.group for search in samples.searches]
    if runs := sum(search.runs for search in samples.searches):
        sizes = [group["servers"] for group in groups if "servers" in group]
        text = say("{} on up to {} servers", f"{runs:,}", max(sizes)) if sizes else f"{runs:,}"
        if options := only_sampled(report):
            text = say("{}, with {}", text, options)
        elif names := faults(groups):
            text = say("{runs}, with {faults}", runs=text, faults=listed(names))
        yield say("{}; {} checked the recovery", text, samples.recoveries) if samples.recoveries else text
    if samples.faulty:
        yield say(
            "{} with your bounds, and with {}", f"{samples.faulty.runs:,}", faults([samples.faulty.group])
        )
