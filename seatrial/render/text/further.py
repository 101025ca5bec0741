"""The lines of a report about the further searches of a check."""

from collections.abc import Iterator, Mapping, Sequence

from attrs import evolve

from seatrial.checker.case import Case
from seatrial.checker.report import Report, SearchSummary
from seatrial.checker.search.verdict import Result, Verdict
from seatrial.render.lines import format_pairs, grid_lines, label_of, names_of, paragraph
from seatrial.support.text import Identifier, as_typed, clauses, joined, say

Bounds = Mapping[str, int | str | None]

MIN_ROWS = 3
"""Fewer searches than this are shorter as lines than as a table."""

NETWORK_PARAMETERS = ("losses", "duplicates", "cuts", "in-flight", "copies")


def first_search(report: Report) -> SearchSummary:
    """Return a summary of the report's main search, as it was before any later search was stopped."""
    own = evolve(report, result=report.own_result or report.result)
    return SearchSummary.of(own, say("the first search"), is_first=True)


def all_searches(report: Report) -> list[SearchSummary]:
    """Return the search that a report describes, and then the others."""
    return [first_search(report), *report.other_searches]


def count_unfinished(report: Report) -> int:
    """Return how many searches a limit has ended."""
    return sum(bool(search.result.stopped_by) for search in all_searches(report))


def real_bounds(case: Case, search: SearchSummary) -> dict[str, int | str | None]:
    """Return the parameter values that really limited a search, where None means no limit.

    Unless it found a violation, a reduction's own bounds replace the parameters that only limit its traces.
    """
    shared = {name: value for name, value in case.parameters.items() if name in search.parameters}
    defaults = case.scenario.display_values(case.scenario.with_defaults(shared))
    return {**defaults, **search.parameters, **({} if search.result.violated else search.result.bounds)}


def bounds_in_words(case: Case, search: SearchSummary) -> dict[str, str]:
    """Return the real bounds of a search by their labels, with one phrase for those of the network."""
    bounds = real_bounds(case, search)
    network: dict[str, str] = {}
    if bounds.keys() >= set(NETWORK_PARAMETERS):
        faults = {name: bounds.pop(name) for name in NETWORK_PARAMETERS}
        if (one_way := bounds.pop("one-way", 0)) and faults["cuts"]:  # it only qualifies the cuts
            faults["one-way"] = one_way
        network = {say("network faults"): _network(faults)}
    return {**labelled(case, bounds), **network}


def format_bounds(bounds: Mapping[str, str]) -> str:
    """Like `format_pairs`, for labels and values that may be translatable."""
    return clauses(*(say("{} {}", name, value) for name, value in bounds.items()))


def labelled(case: Case, bounds: Mapping[str, int | str | None]) -> dict[str, str]:
    """Return bounds by their labels, except those that have no effect on the system."""
    return {
        as_typed(label_of(case.scenario, name)): say("any") if value is None else Identifier(str(value))
        for name, value in bounds.items()
        if not (value and case.scenario.ignores(case.whole_system, name))
    }


def _network(bounds: Mapping[str, int | str | None]) -> str:
    if all(value is None for value in bounds.values()):
        return say("any")
    usual = {"losses": 0, "duplicates": 0, "cuts": 0, "in-flight": bounds["in-flight"], "copies": 1}
    unusual = {
        name: "any" if value is None else value for name, value in bounds.items() if value != usual.get(name)
    }
    faults = format_pairs(unusual) or say("none")
    return say("{} (up to {} in flight)", faults, bounds["in-flight"]) if bounds["in-flight"] else faults


def further_lines(report: Report, language: str, *, verbose: bool = True) -> Iterator[str]:
    """Describe the searches besides the one that the report is about, and those that were left out.

    Unless the report is `verbose`, those that hold are only summed up in a table.
    """
    if report.other_searches:
        heading = say("further searches, where they differ from the above (--no-deepen skips them):")
        if report.result.method or report.survival:  # --no-deepen would change the first search, or nothing
            heading = say("further searches, where they differ from the above:")
        if report.result.violated:
            heading = say("earlier searches, where they differ from the above:")
        yield from paragraph(heading, "  ", language=language)
        searches = list(report.other_searches)
        holding = [search for search in searches if search.result.verdict is Verdict.HOLDS]
        if len(holding) >= MIN_ROWS and not verbose:
            yield from (f"  {line}" for line in grid_lines(_rows(report, holding), language))
            searches = [search for search in searches if search.result.verdict is not Verdict.HOLDS]
        lines = [_search_line(report, search) for search in searches]
        if report.result.verdict is Verdict.HOLDS:
            lines.extend(_added_coverage(report))
        for line in lines:
            yield from paragraph(line, "    ", language=language)
    if report.skipped_searches:
        line = say("further searches that your settings rule out: {}", joined("; ", report.skipped_searches))
        yield from paragraph(line, "  ", language=language)


def _rows(report: Report, searches: Sequence[SearchSummary]) -> list[list[str]]:
    """Return a table with a row for each purpose of the searches, which has their highest bounds."""
    case = report.case
    above = real_bounds(case, first_search(report))
    by_purpose: dict[str, list[SearchSummary]] = {}
    for search in searches:
        by_purpose.setdefault(search.purpose, []).append(search)
    rows: list[list[str]] = [
        [say("searches that hold"), say("highest bounds, not all at once"), say("states")]
    ]
    for purpose, group in by_purpose.items():
        raised = highest_bounds(above, [real_bounds(case, search) for search in group])
        limited = {name: value for name, value in raised.items() if value is not None}
        states = sum(search.result.states for search in group)
        unlimited = [*labelled(case, dict.fromkeys(name for name in raised if name not in limited))]
        # A reduction lifts too many bounds for a cell. The report on a terminal names them.
        lifted = say("no limit on {}", unlimited) if unlimited and not group[0].result.method else ""
        rows.append([purpose, clauses(format_bounds(labelled(case, limited)), lifted), f"{states:,}"])
    return rows


def highest_bounds(first: Bounds, searches: Sequence[Bounds]) -> dict[str, int | None]:
    """Return the highest value of each bound that `searches` raise above the `first`. None is no limit."""
    highest: dict[str, int | None] = {}
    for name, start in first.items():
        if isinstance(start, int):
            values = [search.get(name, start) for search in searches]
            largest = max((value for value in values if isinstance(value, int)), default=start)
            if None in values or largest > start:
                highest[name] = None if None in values else largest
    return highest


def method_lines(report: Report) -> Iterator[str]:
    """Say that a reduction was used, or why it was not."""
    result = report.result
    if result.method:
        yield say("searched {}", result.method)
        if report.trace is not None:
            yield say("the trace was shrunk, but a shorter one may exist")
    if result.doubt:
        yield doubt_line(result)


def doubt_line(result: Result) -> str:
    """Return why a reduction could not decide a search, noting if the ordinary search replaced it."""
    return say("{}", result.doubt) if result.method else say("{}; the ordinary search was used", result.doubt)


def _search_line(report: Report, search: SearchSummary) -> str:
    case = report.case
    first = first_search(report)
    if search.result.method:
        above = bounds_in_words(case, first)
        words = bounds_in_words(case, search)
        changed = format_bounds({name: value for name, value in words.items() if value != above.get(name)})
    else:  # as users type them
        values = real_bounds(case, first)
        differing = (name for name, value in search.parameters.items() if value != values[name])
        changed = format_pairs({label_of(case.scenario, name): search.parameters[name] for name in differing})
    states = f"{search.result.states:,}"
    outcome = say("holds in {} state" if states == "1" else "holds in {} states", states)
    if search.result.violated:
        outcome = say("VIOLATED: {}", names_of(search.result.violated))
    elif search.result.verdict is Verdict.INCOMPLETE and not search.result.states:
        outcome = say("UNFINISHED, and not started")
    elif search.result.interrupted:
        outcome = say("UNFINISHED after {} states", states)
    elif search.result.verdict is Verdict.INCOMPLETE and (search.result.method or report.survival):
        outcome = say("UNFINISHED after {} states; raise --max-states or the time limit", states)
    elif search.result.verdict is Verdict.INCOMPLETE:
        outcome = say("UNFINISHED after {} states; pass these bounds to search them all", states)
    if detail := search.result.doubt or search.result.method:
        outcome = say("{} ({})", outcome, detail)
    if not changed:
        return say("{}: {}", search.purpose, outcome)
    return say("{} ({}): {}", search.purpose, changed, outcome)


def _added_coverage(report: Report) -> Iterator[str]:
    """Name the witnesses and rules that only the further searches exercised."""
    searches = [search for search in report.other_searches if search.result.states]
    reached = {name for search in searches for name in search.result.witnesses}
    witnesses = sorted(reached.difference(report.result.witnesses))
    if witnesses:
        yield say("they also reach: {}", names_of(witnesses))
    uncalled = first_search(report).uncalled_rules
    rules = [name for name in uncalled if any(name not in search.uncalled_rules for search in searches)]
    if rules:
        yield say("they also call: {}", names_of(rules))
