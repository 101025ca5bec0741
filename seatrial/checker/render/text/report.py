"""Render the report of a check as text: the verdict, then the counterexample, then statistics."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import groupby
from typing import TYPE_CHECKING

from seatrial.checker.mutation.deviation import RuleCalls
from seatrial.checker.render.text.lines import format_pairs, format_parameters, paragraph
from seatrial.checker.report import Report
from seatrial.checker.search.verdict import Verdict, witnesses_missed
from seatrial.core.plural import plural
from seatrial.core.scenario import MutationTest
from seatrial.core.text import listed

if TYPE_CHECKING:
    from seatrial.checker.trace.narrative import Narrative

NETWORK_BOUNDS = frozenset({"in-flight", "copies"})
"""The bounds that every network has."""

NO_PROPERTY = "The scenario has no properties, so this only shows that no exception is raised."

MAX_RULE_LIST_WIDTH = 75
"""Without ``--coverage``, a list of uncalled rules longer than this is replaced by a count."""


def render_report(report: Report, narrative: "Narrative | None" = None) -> str:
    """Return a report as text. A `narrative` adds explanations to the steps of the trace."""
    return "\n".join(_report_lines(report, narrative))


def _report_lines(report: Report, narrative: "Narrative | None") -> Iterator[str]:
    case, result = report.case, report.result
    with_mutant = f" with the mutant {case.mutant}" if case.mutant else ""
    yield from paragraph(f"{case.name}{with_mutant}: {_verdict(report)}", "", "  ")
    answers = [f"{question} {answer}" for question, answer in report.answers().items()]
    remarks = case.scenario.remarks(case.parameters)
    for line in (*filter(None, ["  ".join(answers)]), *remarks):
        yield from paragraph(line, "  ")
    if report.trace is None:
        yield from _statistics(report)
        yield from rule_lines(report)
    else:
        from seatrial.checker.render.text.trace import trace_lines  # noqa: PLC0415  # slow to import

        yield from rule_lines(report)
        if result.verdict is Verdict.VIOLATED and len(result.violated) > 1:
            yield from paragraph(f"shown below: {report.trace.property} (--property selects another)", "  ")
        yield ""
        show_mutant = not report.violated_without_mutant
        yield from trace_lines(report.trace, case.scenario, narrative, show_mutant=show_mutant)
        yield "\nStatistics:"
        yield from _statistics(report)
    for line in _deepening_lines(report):
        yield from paragraph(line, "  ")


def _statistics(report: Report) -> Iterator[str]:
    for line in _coverage_lines(report):
        yield from paragraph(line, "  ")
    for status, names in _status_groups(report):
        if names:
            yield from paragraph(f"{status}: {', '.join(names)}", "  ")
    for fairness, assuming in groupby(report.fairness().items(), key=lambda item: item[1]):
        missing = report.kinds_missing(fairness)
        note = f"; no such action here: {', '.join(missing)}" if missing else ""
        yield from paragraph(
            f"fairness assumed for {', '.join(name for name, _ in assuming)}: {fairness}{note}", "  "
        )


def _coverage_lines(report: Report) -> Iterator[str]:
    """Describe the parameters, size and coverage of the search."""
    result = report.result
    yield f"parameters: {format_parameters(report.case.scenario, report.case.parameters) or 'none'}"
    rate = f", {result.states / result.seconds:,.0f} states/s" if result.seconds > 0.01 else ""
    workers = f", {result.workers} workers" if result.workers > 1 else ""
    yield (
        f"{plural(result.states, 'distinct state')}, {plural(result.transitions, 'transition')}, "
        f"depth {result.depth}, {result.seconds:.2f} s{rate} ({result.engine} engine{workers})"
    )
    if result.unreduced_states is not None:
        times = result.unreduced_states / result.states
        yield f"symmetry: represents {result.unreduced_states:,} states, {times:.2f} times as many"
    if result.collision_probability:
        yield f"probability of a missed state (fingerprint collision): {result.collision_probability:.1g}"
    if result.bounds_reached:
        yield f"bounds reached: {', '.join(result.bounds_reached)}"
    varied = report.most_varied()
    if varied is not None and ":" in report.case.name:  # built-in scenarios are already bounded
        yield f"most values so far: {varied[0]}, with {varied[1]:,}; a limit on it makes the search smaller"
    if result.verdict is Verdict.VACUOUS:
        # For a mutant, rule_lines gives this hint.
        hint = "" if report.case.mutant else f"{suggest_bounds(report)}; "
        yield f"{hint}if it is not meant to occur, pass --never {report.unexercised[0]}"
    if result.taken:
        yield f"actions taken: {', '.join(f'{kind} {count:,}' for kind, count in result.taken.items())}"
    exempt = [kind for kind, count in result.taken.items() if not count and kind not in report.unexercised]
    if exempt and result.verdict is Verdict.HOLDS:
        yield f"not required to occur here: {', '.join(exempt)}"
    yield from _rule_coverage(report)


def _rule_coverage(report: Report) -> Iterator[str]:
    """Describe message and rule coverage. After a violation, this requires ``--coverage``."""
    missed = report.case.scenario.never_received(report.case.system) if report.trace is None else ()
    if missed:
        yield f"messages never received: {', '.join(missed)}"
    coverage = report.case.coverage
    if coverage is None or not (coverage.counts or report.trace is None):
        return
    called = [f"{name} {count:,}" for name, count in coverage.called().items() if count]
    if coverage.counts:
        yield f"rules called (distinct argument sets): {', '.join(called) or 'none'}"
    uncalled = coverage.never_called()
    names = ", ".join(uncalled)
    if uncalled and not coverage.counts and len(names) > MAX_RULE_LIST_WIDTH:
        names = f"{len(uncalled)} of {len(coverage.called())} (--coverage names them)"
    if uncalled:
        yield f"rules never called: {names}"


def _deepening_lines(report: Report) -> Iterator[str]:
    """Describe the bounds covered by iterative deepening, if it was used."""
    deepened, current = report.deepened, report.case.scenario.display_values(report.case.parameters)
    if deepened is None:
        return

    def differences(values: Mapping[str, int | str | None]) -> str:
        return (
            format_pairs({name: value for name, value in values.items() if value != current[name]})
            or "as above"
        )

    clean = "; or ".join(map(differences, deepened.clean)) or "nothing"
    following = "" if deepened.next is None else f"; next: {differences(deepened.next)}"
    yield f"smaller bounds without a violation: {clean}{following} (other parameters as above)"
    runs = f", and {deepened.random_runs:,} random runs looked further ahead" if deepened.random_runs else ""
    yield f"the bounds were widened step by step{runs} (--no-deepen ends after the first search)"
    if report.trace is not None and report.result.stopped_by is not None:
        yield f"found by a random run; {report.result.stopped_by} ended the search for a shorter one"


def _verdict(report: Report) -> str:  # noqa: PLR0911  # one return per verdict
    result, witness = report.result, report.case.witness
    exhausted = "Every reachable state within the bounds was visited."
    if witness is not None and report.is_reached is not None:
        name = witness.name
        return f"REACHED: {name}." if report.is_reached else f"NOT REACHED: {name}. {exhausted}"
    match result.verdict:
        case Verdict.HOLDS:
            survived = "The mutant survived: it violates no checked property within these bounds."
            return f"HOLDS. {survived if report.case.mutant else exhausted}{_no_property_caveat(report)}"
        case Verdict.VACUOUS:
            outcome = "The mutant survived" if report.case.mutant else f"{exhausted} Nothing is violated"
            return f"VACUOUS. {outcome}, but this never occurred: {listed(report.unexercised)}."
        case Verdict.INCOMPLETE if result.violated:
            return (
                f"INCOMPLETE ({result.stopped_by}). The search found a run for {listed(result.violated)} but "
                "stopped before it had the trace; raise the limit to see it."
            )
        case Verdict.INCOMPLETE:
            outcome = "No violation" if witness is None else f"{witness.name} was not reached"
            so_far = "" if result.liveness else f" {outcome} in the states visited so far."
            return f"INCOMPLETE ({result.stopped_by}).{so_far}"
        case Verdict.UNDETERMINED:
            return f"UNDETERMINED at the bound: {listed(_undetermined(report))}."
        case Verdict.DEADLOCK:
            return "DEADLOCK. A state was reached in which no action is enabled."
        case Verdict.VIOLATED:
            return f"VIOLATED: {listed(result.violated)}."


def _no_property_caveat(report: Report) -> str:
    """Return a caveat if the scenario has no properties."""
    return "" if report.case.scenario.has_property else f" {NO_PROPERTY}"


def _undetermined(report: Report) -> list[str]:
    return [name for name, status in report.result.liveness.items() if status == "undetermined"]


def _status_groups(report: Report) -> Iterator[tuple[str, Sequence[str]]]:
    """Yield each status label with the properties or witnesses that have it."""
    verdict, by_name = report.result.verdict, report.property_statuses()
    checked = {prop.name for prop in report.case.checked}
    unchecked = [name for name, status in by_name.items() if status == "unchecked"]
    yield "holds", [name for name, status in by_name.items() if status == "holds"]
    yield "holds vacuously (its condition never occurred)", report.result.untriggered
    yield "undetermined at the bound", _undetermined(report)
    if verdict is Verdict.DEADLOCK:
        yield "violated", [name for name, status in by_name.items() if status == "violated"]
    yield "not violated in the visited states", [name for name in unchecked if name in checked]
    yield "not checked", [name for name in unchecked if name not in checked]
    yield "witnesses reached", sorted(report.result.witnesses)
    if report.trace is None:
        so_far = "so far" if verdict is Verdict.INCOMPLETE else "within these bounds"
        missed = witnesses_missed(report.case.checked, report.result.witnesses)
        yield f"witnesses not reached {so_far}", missed


# Diagnostics for mutants


def rule_lines(report: Report) -> Iterator[str]:
    """Explain why a mutant caused no violation. Yields nothing if it caused one, or without a mutant."""
    calls = report.rule_calls
    if calls is None or (report.result.verdict is Verdict.VIOLATED and calls.deviations):
        return
    yield from paragraph(f"{_describe_calls(calls)}{_conclusion(report, calls)}", "  ")
    if calls.first is not None:
        from seatrial.checker.render import phrases  # noqa: PLC0415  # slow to import

        yield from paragraph(f"first difference: {phrases.describe_deviation(calls.first)}", "    ")
    if not _survived(report):
        return
    incomplete = report.result.verdict is Verdict.INCOMPLETE
    yield from paragraph(
        "the unvisited states may expose the bug" if incomplete else suggest_bounds(report), "  "
    )
    for test in report.case.scenario.mutation_tests:
        hint = _zoo_hint(report, calls, test)
        if hint is not None:
            yield from paragraph(hint, "  ")


def _survived(report: Report) -> bool:
    """Return whether a search for violations found none."""
    found = report.result.verdict in {Verdict.VIOLATED, Verdict.DEADLOCK}
    return report.case.witness is None and not found


def _describe_calls(calls: RuleCalls) -> str:
    if not calls.calls:
        return f"the mutated rule {calls.rule} was never called in the visited states"
    called = (
        f"the mutated rule {calls.rule} was called with {plural(calls.calls, 'different set')} of arguments"
    )
    if not calls.deviations:
        return f"{called}, and always agreed with the correct rule"
    return f"{called}, and differed from the correct rule {plural(calls.deviations, 'time')}"


def _conclusion(report: Report, calls: RuleCalls) -> str:
    """Return the clause that draws a conclusion from the rule's call statistics."""
    if report.violated_without_mutant:
        return ", so it did not cause the trace below"
    if not calls.calls:
        return ", so the mutation had no effect"
    return ", but no checked property is violated" if calls.deviations and _survived(report) else ""


def suggest_bounds(report: Report) -> str:
    """Suggest parameters to raise: bounds that were reached, bounds set to 0, and sizes."""
    parameters = report.case.scenario.parameters
    bounds = _dashed(bound.name for bound in report.case.system.bounds) | NETWORK_BOUNDS
    reached = _dashed(report.result.bounds_reached)
    at_limit = [parameter for parameter in parameters if parameter.name in reached]
    without_option = reached - {parameter.name for parameter in at_limit}
    values = report.case.parameters
    at_zero = [
        parameter
        for parameter in parameters
        if parameter.name in bounds - reached and values[parameter.name] == 0
    ]
    sizes = [
        parameter
        for parameter in parameters
        if parameter.name not in bounds | reached and parameter.can_grow(values[parameter.name], values)
    ]
    groups = {"reached": at_limit, "at 0": at_zero, "larger sizes": sizes}
    options = {label: [parameter.option for parameter in group] for label, group in groups.items()}
    options["reached"] += sorted(without_option)
    advice = "; ".join(f"{label}: {', '.join(group)}" for label, group in options.items() if group)
    if at_limit or at_zero or without_option:
        return f"larger bounds may reach it ({advice})"
    return f"no bound was reached, and none is 0{f'; try {advice}' if advice else ''}"


def _dashed(names: Iterable[str]) -> frozenset[str]:
    """Convert bound names to parameter names."""
    return frozenset(name.replace("_", "-") for name in names)


def _zoo_hint(report: Report, calls: RuleCalls, test: MutationTest) -> str | None:
    """Point to a mutation test that detects this mutant, or another mutant of the same rule."""
    scenario, name = report.case.scenario, test.mutant.name
    same_mutant = name == report.case.mutant
    if not same_mutant and test.mutant.rule != calls.rule:
        return None
    current = scenario.display_values(report.case.parameters)
    tested = scenario.display_values(scenario.complete(test.parameters))
    others = {parameter: value for parameter, value in tested.items() if value != current[parameter]}
    if same_mutant and not others:
        return None
    subject = "it" if same_mutant else "a mutant of the same rule"
    settings = f"with {format_pairs(others)}" if others else "with the same parameters"
    return f"seatrial zoo {name} finds {subject} {settings}"
