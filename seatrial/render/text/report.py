"""The sentences and statistics of a check's report. `summary` puts them together."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import groupby
from typing import TYPE_CHECKING

from seatrial.checker.case import Case
from seatrial.checker.finding import RANDOM_RUNS
from seatrial.checker.monitoring.deviation import RuleCalls
from seatrial.checker.report import Report, SearchSummary
from seatrial.checker.search.verdict import Result, Verdict, witnesses_missed
from seatrial.core.note import NoteKind
from seatrial.core.parameter import Parameter
from seatrial.core.scenario import MutationTest, Scenario
from seatrial.core.suggestion import suggest_options
from seatrial.registry import catalogue
from seatrial.registry.modules import is_reference
from seatrial.render.lines import format_pairs, format_parameters, label_of, names_of, paragraph
from seatrial.render.text.extra_searches import (
    all_searches,
    bounds_in_words,
    count_unfinished,
    first_search,
    format_bounds,
    real_bounds,
)
from seatrial.render.text.next_step import after_events
from seatrial.render.text.recovery import render_unmet
from seatrial.render.text.survival import brief_story, relevant_parameters
from seatrial.support.text import Glossed, Identifier, clauses, joined, listed, say

if TYPE_CHECKING:
    from seatrial.render.narration.narrative import Narrative

NETWORK_BOUNDS = frozenset({"in-flight", "copies"})
"""The bounds that every network has."""

NO_PROPERTY = say("The scenario has no properties, so this only shows that no exception is raised.")

VERDICT_LABELS = {
    "holds": say("HOLDS"),
    "violated": say("VIOLATED"),
    "vacuous": say("VACUOUS"),
    "incomplete": say("INCOMPLETE"),
    "undetermined": say("UNDETERMINED"),
}

QUESTIONS = {"is it the model?": say("does it match the model?")}
"""The wording of questions whose key in JSON is too terse to print."""

REPEAT = say("the same command repeats this run")
"""The next step after a failure that no trace can hold."""

CALL_OVERRIDE = say("allow the fault or feature that calls it, or override something that the model calls")
"""The next step for a mutant that never ran."""

MAX_NAMES = 3
"""More properties than this are counted instead of named."""

MAX_RULE_LIST_WIDTH = 75
"""Without ``--coverage``, a list of uncalled rules longer than this is replaced by a count.

With its label, a list of this length fills one line.
"""

NEGLIGIBLE_PROBABILITY = 1e-6
"""A fingerprint collision that is less likely than this does not qualify a verdict, so only ``--verbose``
shows it. The probability grows roughly with the square of the number of states, and is 2e-12 for 200,000."""


def headline(report: Report) -> str:
    """Return a report's first line: the scenario, any mutant, and the verdict."""
    verdict: str
    if report.strict_failure is NoteKind.LAPSE:
        verdict = say("{} ({}).", VERDICT_LABELS[report.verdict], Identifier("--strict"))
    elif report.strict_failure:
        verdict = say("INCOMPLETE (--strict). Nothing is violated, but some runs were left out.")
    else:
        verdict = _verdict(report)
    return say("{}: {}", subject_of(report.case), verdict)


def subject_of(case: Case) -> str:
    """Return the name of a scenario, with its mutant."""
    name = Identifier(case.name)
    return say("{} with the mutant {}", name, Identifier(case.mutant)) if case.mutant else name


def separate_answers(report: Report) -> str:
    """Return the answers to the questions that the scenario reports separately, if any."""
    answers = [say("{} {}", QUESTIONS.get(key, key), answer) for key, answer in report.answers().items()]
    return joined("  ", answers)


def counterexample_lines(
    report: Report, narrative: "Narrative | None", language: str, *, verbose: bool
) -> Iterator[str]:
    """Yield the trace of a report, or the steps of a failure that no trace can hold."""
    if report.trace is None:
        if report.finding:
            yield from ("", *render_unmet(report.finding, language).splitlines())
        return
    from seatrial.render.text.trace import trace_lines  # noqa: PLC0415  # slow to import

    result = report.result
    if result.verdict is Verdict.VIOLATED and len(result.violated) > 1:
        if report.survival:
            yield ""
        shown = Identifier(result.violated[0] if report.survival else report.trace.property)
        yield from paragraph(
            say("shown below: {} (--property selects another)", shown), "  ", language=language
        )
    yield ""
    if narrative and report.survival and not report.survival.violation and not verbose:
        narrative = brief_story(narrative)
    show_mutant = not report.violated_without_mutant
    yield from trace_lines(
        report.trace,
        report.case.scenario,
        narrative,
        show_mutant=show_mutant,
        language=language,
        verbose=verbose,
    )


def statistics(report: Report) -> Iterator[str]:
    """Yield the parameters, the size of the search, and the status of each property."""
    yield from _coverage_lines(report)
    for status, names in _status_groups(report):
        if names:
            yield say("{}: {}", status, names_of(names))


def fairness_lines(report: Report) -> Iterator[str]:
    """Describe the fairness that the liveness properties assume."""
    for fairness, assuming in groupby(report.fairness().items(), key=lambda item: item[1]):
        line = say("fairness assumed for {}: {}", names_of(name for name, _ in assuming), fairness)
        missing = report.kinds_missing(fairness)
        yield say("{}; no such action here: {}", line, names_of(missing)) if missing else line


def _size(result: Result) -> str:
    """Describe the size of a search, its speed and its engine."""
    size = clauses(
        say("{} distinct state" if result.states == 1 else "{} distinct states", f"{result.states:,}"),
        say("{} transition" if result.transitions == 1 else "{} transitions", f"{result.transitions:,}"),
        say("depth {}", result.depth),
        say("{} s", f"{result.seconds:.2f}"),
    )
    if result.seconds > 0.01:  # a shorter time is mostly noise
        size = clauses(size, say("{} states/s", f"{result.states / result.seconds:,.0f}"))
    workers = say("{} workers", result.workers) if result.workers > 1 else ""
    return say("{} ({})", size, clauses(say("{} engine", Identifier(result.engine)), workers))


def _coverage_lines(report: Report) -> Iterator[str]:
    """Describe the parameters, size and coverage of the search."""
    result = report.result
    parameters = format_parameters(report.case.scenario, relevant_parameters(report))
    if result.method and not result.violated:
        parameters = format_bounds(bounds_in_words(report.case, first_search(report)))
    yield say("parameters: {}", parameters or "none")
    if is_only_random(report):
        return
    yield _size(result)
    if result.unreduced_states is not None:
        states, times = f"{result.unreduced_states:,}", f"{result.unreduced_states / result.states:.2f}"
        yield say("symmetry: represents {} states, {} times as many", states, times)
    if 0 < result.collision_probability < NEGLIGIBLE_PROBABILITY:  # a higher one is a caveat
        yield describe_collision(result)
    if result.bounds_reached:
        bounds = (label_of(report.case.scenario, name) for name in result.bounds_reached)
        yield say("bounds reached: {}", names_of(bounds))
    if result.taken and not result.method:
        yield say("actions taken: {}", names_of(f"{kind} {count:,}" for kind, count in result.taken.items()))
    yield from rule_coverage(report)


def _counted_searches(report: Report) -> list[SearchSummary]:
    """Return the searches whose coverage a report describes: with a trace, only the one that found it."""
    first, *others = all_searches(report)
    return [first] if report.trace else [first, *(search for search in others if search.result.states)]


def _witnesses(report: Report) -> dict[str, str]:
    return dict(item for search in _counted_searches(report) for item in search.result.witnesses.items())


def _occurred(report: Report) -> set[str]:
    """Return the witnesses and kinds of action that occurred in any search."""
    counts = (item for search in _counted_searches(report) for item in search.result.taken.items())
    return {*_witnesses(report), *(kind for kind, count in counts if count)}


def untaken_actions(report: Report) -> list[str]:
    """Return the kinds of action that a check which holds has never taken."""
    result = report.result
    if result.verdict is not Verdict.HOLDS or result.method:  # a reduction only samples actions
        return []
    taken = _occurred(report)
    return [kind for kind in result.taken if kind not in taken and kind not in report.unexercised]


def unreached_witnesses(report: Report) -> tuple[str, ...]:
    """Return the witnesses that no search has reached."""
    return witnesses_missed(report.case.checked, _witnesses(report))


def describe_collision(result: Result) -> str:
    """Give the probability that a search has missed a state."""
    return say(
        "probability of a missed state (fingerprint collision): {}", f"{result.collision_probability:.1g}"
    )


def growth_lines(report: Report) -> Iterator[str]:
    """Name the field that probably kept a search from finishing."""
    varied = report.most_varied()
    if varied is not None and is_reference(report.case.name):  # built-in scenarios are already bounded
        field, values = varied[0], f"{varied[1]:,}"
        yield say(
            "most values so far: {}, with at least {}; a limit on it makes the search smaller", field, values
        )


def rule_coverage(report: Report) -> Iterator[str]:
    """Say which rules were called. After a violation, this requires ``--coverage``."""
    coverage = report.case.coverage
    if coverage is None or not (coverage.counts or report.trace is None):
        return
    called = [f"{name} {count:,}" for name, count in coverage.called().items() if count]
    if coverage.counts:
        yield say("rules called (distinct argument sets): {}", names_of(called) or "none")
    searches = _counted_searches(report)
    uncalled = [
        name for name in coverage.never_called() if all(name in search.uncalled_rules for search in searches)
    ]
    names = names_of(uncalled)
    if uncalled and not coverage.counts and len(names) > MAX_RULE_LIST_WIDTH:
        names = say("{} of {} (--coverage names them)", len(uncalled), len(coverage.called()))
    if uncalled:
        yield say("rules never called: {}", names)


def deepening_lines(report: Report) -> Iterator[str]:
    """Describe the bounds covered by iterative deepening, if it was used."""
    scenario = report.case.scenario
    deepened, current = report.deepened, report.case.shown_parameters
    if deepened is None:
        return

    def differences(values: Mapping[str, int | str | None]) -> str:
        changed = {
            label_of(scenario, name): value for name, value in values.items() if value != current[name]
        }
        return format_pairs(changed) or say("the parameters above")

    clean = joined("; or ", map(differences, deepened.clean)) or say("nothing")
    if deepened.next is not None:
        clean = say("{}; the next step up: {}", clean, differences(deepened.next))
    yield say("smaller bounds without a violation: {} (other parameters as above)", clean)
    widened = say("the bounds were widened step by step")
    if deepened.random_runs:
        widened = say("{}, and {} random runs looked further ahead", widened, f"{deepened.random_runs:,}")
    yield say("{} (--no-deepen ends after the first search)", widened)


def _verdict(report: Report) -> str:  # noqa: C901, PLR0911  # one return per verdict
    result, witness = report.result, report.case.witness
    exhausted = say("Every run within the bounds was covered.")
    if report.survival is not None:
        exhausted = say("Every sequence of events up to length {} was searched.", report.survival.events)
    partly = _finished_part(report)
    stop = result.stopped_by or ""
    violated = listed(map(Glossed, result.violated))
    if witness is not None and report.is_reached is not None:
        name = Glossed(witness.name)
        return say("REACHED: {}.", name) if report.is_reached else say("NOT REACHED: {}. {}", name, exhausted)
    match result.verdict:
        case Verdict.HOLDS:
            return _holds(report, partly)
        case Verdict.VACUOUS:
            return _vacuous(report, exhausted, partly)
        case Verdict.INCOMPLETE if result.violated:
            return say(
                "INCOMPLETE ({}). The search found a run for {} but stopped before it had the trace; "
                "raise the limit to see it.",
                stop,
                violated,
            )
        case Verdict.INCOMPLETE if is_only_random(report):
            limit = report.samples.stopped_by if report.samples else None
            return say(
                "INCOMPLETE{}. No run violated a property, but random runs are not exhaustive.",
                say(" ({})", limit) if limit else "",
            )
        case Verdict.INCOMPLETE if partly:
            return _incomplete(report, stop, partly)
        case Verdict.INCOMPLETE if result.liveness:
            return say("INCOMPLETE ({}).", stop)
        case Verdict.INCOMPLETE:
            outcome = (
                say("No violation") if witness is None else say("{} was not reached", Glossed(witness.name))
            )
            return say("INCOMPLETE ({}). {} in the states visited so far.", stop, outcome)
        case Verdict.UNDETERMINED:
            return say("UNDETERMINED at the bound: {}.", listed(map(Glossed, _undetermined(report))))
        case Verdict.DEADLOCK:
            return say("DEADLOCK. A state was reached in which no action is enabled.")
        case Verdict.VIOLATED:
            return _violated(result, violated)


def is_only_random(report: Report) -> bool:
    """Return whether a report is about random runs, and not about a search."""
    return report.result.engine == RANDOM_RUNS


def _violated(result: Result, names: str) -> str:
    if result.violation is None and result.stop:
        remedy = say(
            "The search stopped at {} before it had the trace; raise the limit to see it.", result.stop.text
        )
        return say("{} {}", say("VIOLATED: {}.", names), remedy)
    return say("VIOLATED: {}.", names)


def _finished_part(report: Report) -> str:
    """Say how many of several searches finished, unless all did."""
    total = len(report.other_searches) + 1
    unfinished = count_unfinished(report)
    return say("{} of {} searches finished", total - unfinished, total) if unfinished and total > 1 else ""


def _vacuous(report: Report, exhausted: str, partly: str) -> str:
    if report.uncalled_overrides:
        return say("VACUOUS. {}", describe_uncalled(report.uncalled_overrides))
    outcome = say("The mutant survived") if report.case.mutant else say("{} Nothing is violated", exhausted)
    if partly:
        outcome = say("{}. Nothing is violated so far", partly)
    missing = listed(map(Glossed, report.unexercised))
    if _occurred(report).isdisjoint(report.unexercised):
        return say("VACUOUS. {}, but this never occurred: {}.", outcome, missing)
    return say("VACUOUS. {}, but this never occurred in the first search: {}.", outcome, missing)


def describe_uncalled(overrides: Sequence[str]) -> str:
    """Say that a mutant had no effect, given the names of its rules or methods."""
    return say("The mutant was not tested, because nothing called {}.", listed(map(Identifier, overrides)))


def _incomplete(report: Report, stop: str, partly: str) -> str:
    if any(search.result.violated for search in report.other_searches):
        return say("INCOMPLETE ({}). {}, and a smaller group violates a property.", stop, partly)
    return say("INCOMPLETE ({}). {}, and none found a violation.", stop, partly)


def _holds(report: Report, partly: str) -> str:
    if not report.case.scenario.has_property:
        return say("HOLDS. {}", NO_PROPERTY)
    if report.case.mutant and partly:
        return say("HOLDS. {}, and none found a violation.", partly)
    if report.case.mutant:
        return say(
            "HOLDS. {}", say("The mutant survived: it violates no checked property within these bounds.")
        )
    if report.survival and not report.survival.left_out:
        return say("HOLDS. {}", report.survival.summary[0])
    names = with_status(report, "holds")
    subject = joined(" or ", map(Identifier, names))
    if len(names) >= MAX_NAMES:
        subject = say(
            "any of {} properties" if report.result.liveness else "any of {} safety properties", len(names)
        )
    if partly or report.survival or (report.samples and report.samples.runs):
        return say("HOLDS. No run that was tried violates {}.", subject or say("a property"))
    return say("HOLDS. No run within the bounds violates {}.", subject or say("a property"))


def few_properties(names: Sequence[str]) -> str:
    """Name a few properties, or count many."""
    return listed(map(Identifier, names)) if len(names) <= MAX_NAMES else say("{} properties", len(names))


def _undetermined(report: Report) -> list[str]:
    return [name for name, status in report.result.liveness.items() if status == "undetermined"]


def with_status(report: Report, status: str) -> list[str]:
    """Return the names of the properties that have a status, such as ``holds``."""
    return [name for name, own in report.property_statuses().items() if own == status]


def _status_groups(report: Report) -> Iterator[tuple[str, Sequence[str]]]:
    """Yield each status label with the properties or witnesses that have it."""
    checked = {prop.name for prop in report.case.checked}
    unchecked = with_status(report, "unchecked")
    yield say("holds"), with_status(report, "holds")
    yield say("undetermined at the bound"), _undetermined(report)
    if report.result.verdict is Verdict.DEADLOCK:
        yield say("violated"), with_status(report, "violated")
    yield say("not violated in the visited states"), [name for name in unchecked if name in checked]
    yield say("not checked"), [name for name in unchecked if name not in checked]
    yield say("witnesses reached"), sorted(_witnesses(report))
    # In a pass, they are a caveat.
    if report.trace is None and report.result.verdict is not Verdict.HOLDS and not is_only_random(report):
        yield say("witnesses not reached"), unreached_witnesses(report)


# Diagnostics for mutants


def rule_notes(report: Report) -> Iterator[str]:
    """Yield notes on how the mutated rule was called, and on how to expose a mutant that has survived.

    There are none without a mutant, if the mutant caused a violation, or if a random run shows its bug.
    """
    calls = report.rule_calls if report.trace else report.most_deviating_calls()
    if calls is None or report.finding or (report.result.verdict is Verdict.VIOLATED and calls.deviations):
        return
    yield clauses(joined("; ", map(_describe_calls, calls.by_rule)), _conclusion(report, calls))
    searches: tuple[Report | SearchSummary, ...] = (report, *report.other_searches)
    is_reduced = any(search.result.method and search.rule_calls is calls for search in searches)
    if calls.first is not None and not is_reduced:  # a reduction also makes calls that no run does
        from seatrial.render import phrases  # noqa: PLC0415  # slow to import

        yield say("first difference: {}", phrases.describe_deviation(calls.first))
    if not _survived(report):
        return
    from seatrial.render.text.survivor import describe_mutant_settings  # noqa: PLC0415  # slow to import

    if advice := describe_mutant_settings(report.case):
        yield advice
        return
    incomplete = count_unfinished(report) > 0
    yield say("the unvisited states may expose the bug") if incomplete else suggest_bounds(report)
    for test in report.case.scenario.mutation_tests:
        if hint := _zoo_hint(report, calls, test):
            yield hint
    if is_reference(report.case.mutant) and report.can_deepen and not report.deepened:
        yield say("to let the bounds grow until a violation appears, add {}", suggest_options("--deepen"))
    elsewhere = _scenarios_testing(calls.rule, report.case.scenario)
    if elsewhere:
        yield say("built-in mutants of this rule are caught in: {}", names_of(elsewhere))


def _scenarios_testing(rule: str, scenario: Scenario) -> list[str]:
    """Return the scenarios that detect a mutant of a rule, unless `scenario` does so itself."""
    protocol = scenario.protocol

    def tests_rule(candidate: Scenario) -> bool:
        mutants = (test.mutant for test in candidate.mutation_tests)
        return any(
            mutant.rule == rule and protocol is not None and issubclass(mutant.protocol, protocol)
            for mutant in mutants
        )

    if tests_rule(scenario):
        return []
    return [other.name for other in catalogue.scenarios() if tests_rule(other)]


def _survived(report: Report) -> bool:
    """Return whether a search for violations found none."""
    found = report.result.verdict in {Verdict.VIOLATED, Verdict.DEADLOCK}
    return report.case.witness is None and not found


def _describe_calls(calls: RuleCalls) -> str:
    rule = Identifier(calls.rule)
    if not calls.calls:
        return say("the mutated rule {} was never called in the visited states", rule)
    sets = say("{} set" if calls.calls == 1 else "{} different sets", f"{calls.calls:,}")
    called = say("the mutated rule {} was called with {} of arguments", rule, sets)
    if not calls.deviations:
        return say("{}, and always agreed with the correct rule", called)
    times = say("{} time" if calls.deviations == 1 else "{} times", f"{calls.deviations:,}")
    return say("{}, and differed from the correct rule {}", called, times)


def _conclusion(report: Report, calls: RuleCalls) -> str:
    """Return the clause that draws a conclusion from the rule's call statistics."""
    if report.violated_without_mutant:
        return say("so it did not cause the trace below")
    if not calls.calls:
        return say("so the mutation had no effect")
    return say("but no checked property is violated") if calls.deviations and _survived(report) else ""


def suggest_never(unexercised: Sequence[str]) -> str:
    """Suggest the options that exempt everything that never occurred."""
    options = suggest_options(" ".join(f"--never {name}" for name in unexercised))
    if len(unexercised) == 1:
        return say("if it is not meant to occur, pass {}", options)
    return say("if they are not meant to occur, pass {}", options)


def suggest_bounds(report: Report) -> str:
    """Suggest parameters to raise: bounds that were reached, bounds set to 0, and sizes."""
    if report.survival is not None:
        return after_events(report)
    # Only the first search decides whether a check is vacuous, and its witnesses need real runs.
    covered = set() if report.result.verdict is Verdict.VACUOUS else _lifted(report)
    parameters = [item for item in report.case.scenario.parameters if item.name not in covered]
    bounds = _dashed(bound.name for bound in report.case.system.bounds) | NETWORK_BOUNDS
    reached = _dashed(report.result.bounds_reached) - covered
    at_limit = [parameter for parameter in parameters if parameter.name in reached]
    without_option = reached - {parameter.name for parameter in at_limit}
    values = report.case.values
    at_zero = [
        parameter
        for parameter in report.case.parameters_at_zero()
        if parameter.name not in covered | reached
        if parameter.name in bounds or (parameter.is_switch and parameter.wide)
    ]
    sizes = [
        parameter
        for parameter in parameters
        if parameter.name not in bounds | reached and parameter.can_grow(values[parameter.name], values)
    ]
    reached_options = [*_options(at_limit), *sorted(without_option)]
    hints = (
        say("limited the search: {}", names_of(reached_options)) if reached_options else None,
        say("set to 0: {}", names_of(_options(at_zero))) if at_zero else None,
        say("sizes: {}", names_of(_options(sizes))) if sizes else None,
    )
    advice = joined("; ", filter(None, hints))
    if at_limit or at_zero or without_option:
        return say("try raising a parameter ({})", advice)
    unbounded = say("no bound was reached, and none is 0")
    if report.result.verdict is Verdict.VACUOUS and not report.result.transitions:
        unbounded = say("no action can change the initial state, so check the actions and their conditions")
    return say("{}; try larger {}", unbounded, advice) if advice else unbounded


def _lifted(report: Report) -> set[str]:
    """Return the parameters that a search has left without a limit, or has raised from 0."""
    values = report.case.values
    bounds = (item for search in all_searches(report) for item in real_bounds(report.case, search).items())
    return {name for name, bound in bounds if bound is None or (bound and values.get(name) == 0)}


def _options(parameters: Iterable[Parameter]) -> list[str]:
    return [parameter.option for parameter in parameters]


def _dashed(names: Iterable[str]) -> frozenset[str]:
    """Convert bound names to parameter names."""
    return frozenset(name.replace("_", "-") for name in names)


def _zoo_hint(report: Report, calls: RuleCalls, test: MutationTest) -> str | None:
    """Point to a mutation test that detects this mutant, or another mutant of the same rule."""
    scenario, name = report.case.scenario, test.mutant.name
    same_mutant = name == report.case.mutant
    if not same_mutant and test.mutant.rule != calls.rule:
        return None
    current = report.case.shown_parameters
    tested = scenario.display_values(scenario.complete(test.parameters))
    others = {label_of(scenario, key): value for key, value in tested.items() if value != current.get(key)}
    if same_mutant and not others:
        return None
    settings = say("with {}", format_pairs(others)) if others else say("with the same parameters")
    return say(
        "seatrial zoo {} finds it {}"
        if same_mutant
        else "seatrial zoo {} finds a mutant of the same rule {}",
        Identifier(name),
        settings,
    )
