"""Render the results of ``seatrial simulate`` and ``seatrial zoo --by simulation``."""

from collections.abc import Iterator, Sequence

from rich.box import SIMPLE_HEAD
from rich.table import Table as Grid

from seatrial.checker.fuzzing.plan import Strategy
from seatrial.checker.fuzzing.recovery import is_due
from seatrial.checker.fuzzing.simulate import SimulationReport
from seatrial.checker.fuzzing.widening import faults_never_taken, size_bounds
from seatrial.checker.mutation.zoo import ZooEntry
from seatrial.checker.narration.narrative import Narrative
from seatrial.checker.search.verdict import Verdict
from seatrial.core.encoding import Json
from seatrial.render.language import ENGLISH, Glossed, localize
from seatrial.render.lines import (
    format_pairs,
    format_parameters,
    grid_lines,
    itemized,
    label_of,
    meanings_of,
    paragraph,
    render_rich,
    terminal_width,
)
from seatrial.render.phrases import describe_length
from seatrial.render.text.recovery import render_unmet
from seatrial.render.text.report import describe_limit, names_of, scope_lines, subject_of, suggest_never
from seatrial.render.text.survivor import describe_survivor
from seatrial.render.text.trace import render_trace
from seatrial.support.text import Identifier, clauses, joined, listed, say


def render_simulation(
    report: SimulationReport,
    narrative: Narrative | None = None,
    *,
    verbose: bool = False,
    language: str = ENGLISH,
) -> str:
    """Return a simulation report as text: the verdict, then the counterexample, then statistics."""
    lines = [*_findings(report, narrative, language, verbose=verbose)]
    if _has_failed(report):
        lines += ["", localize(say("Statistics:"), language)]
    for line in _statistics(report, verbose=verbose):
        lines += paragraph(line, "  ", language=language)
    return "\n".join(lines)


def summarize_simulation(
    report: SimulationReport,
    narrative: Narrative | None = None,
    *,
    step: str | None,
    language: str = ENGLISH,
) -> list[tuple[str, str | None]]:
    """Return the short form of a report, for a terminal. `step` says what to try next."""
    verdict, *rest = _findings(report, narrative, language, verbose=False)
    gaps: list[str] = [say("whether there are other bugs, because the runs stop at the first")]
    notes = [_describe_shrinking(report)] if report.shortened else []
    if not _has_failed(report):
        gaps = [*_gaps(report)]
        notes = [*_recoveries(report), *([describe_survivor(report.rule_calls)] if report.rule_calls else [])]
    if report.verdict is Verdict.VACUOUS:
        advice = say("run seatrial check to find the cause")
        step = joined("; ", (advice, suggest_never(report.unexercised)))
    checked = [prop.name for prop in report.case.checked if not prop.is_witness]
    details = [
        *itemized(say("tried: {}", joined("; ", _tried(report))), language),
        *(paragraph(say("properties: {}", names_of(checked)), "  ", language=language) if checked else ()),
        *(line for note in notes for line in paragraph(note, "  ", language=language)),
    ]
    caveats = itemized(say("not checked: {}", joined("; ", gaps)), language)
    steps = itemized(say("next: {}", step or say("add --verbose for the full report")), language)
    return [
        (verdict, "red" if report.verdict is Verdict.VIOLATED else "yellow"),
        *((line, None) for line in (*rest, *_bounds_table(report, language), "", *details)),
        *((line, "yellow") for line in caveats),
        *((line, "cyan") for line in steps),
    ]


def _has_failed(report: SimulationReport) -> bool:
    return report.trace is not None or report.simulation.unmet is not None


def _runs_in_words(count: int) -> str:
    return say("{} run" if count == 1 else "{} runs", f"{count:,}")


def _more_runs(count: int) -> str:
    return say("{} more run" if count == 1 else "{} more runs", f"{count:,}")


def _seconds(seconds: float) -> str:
    return say("{} s", f"{seconds:.2f}")


def _tried(report: SimulationReport) -> Iterator[str]:
    if count := report.simulation.runs:
        runs = say("{} random run" if count == 1 else "{} random runs", f"{count:,}")
        yield say("{} of up to {} (seed {})", runs, describe_length(report.plan.steps), report.plan.seed)
    if report.wide is not None:
        wide = report.wide.simulation
        yield _until_limit(say("{} with the larger bounds", _more_runs(wide.runs)), wide.stopped_by)
    if report.macro_searches:
        limits = (search.stopped_by for search in report.macro_searches if search.stopped_by)
        yield _until_limit(say("a search in which most messages arrive at once"), next(limits, None))


def _until_limit(attempt: str, limit: str | None) -> str:
    return say("{}{}", attempt, say(" (stopped at {})", describe_limit(limit))) if limit else attempt


def _bounds_table(report: SimulationReport, language: str) -> list[str]:
    """Return each parameter with its meaning, and with its value in the wide runs if there were any."""
    scenario = report.case.scenario
    meanings = meanings_of(scenario)
    cases = [report.case, *([report.wide.case] if report.wide else [])]
    columns = [scenario.display_values(case.parameters) for case in cases]
    rows: list[list[str]] = [
        [say("parameter"), say("value"), *([say("larger")] if report.wide else []), say("meaning")]
    ]
    for name in columns[0]:
        values = (
            say("any") if column.get(name) is None else Identifier(str(column[name])) for column in columns
        )
        label = label_of(scenario, name)
        rows.append([Identifier(label), *values, meanings.get(label, "")])
    if not meanings:
        rows = [row[:-1] for row in rows]
    return ["", *grid_lines(rows, language)] if columns[0] else []


def _gaps(report: SimulationReport) -> Iterator[str]:
    if report.simulation.runs:
        yield say("the runs that chance did not choose, so a bug may remain")
    elif any(search.depth for search in report.macro_searches):
        yield say("the runs that this search leaves out, so a bug may remain")
    else:
        yield say("all runs, because the search stopped at its first step")
    if off := faults_never_taken(report.case, report.plan.weights):
        yield say("these faults, which were off: {}", names_of(off))
    if report.simulation.runs and (missed := _missed_witnesses(report)):  # a search ignores witnesses
        yield say("these situations, which no run reached: {}", names_of(missed))


def _missed_witnesses(report: SimulationReport) -> list[str]:
    wide = report.wide.simulation.witnesses if report.wide else {}
    return [name for name, count in report.simulation.witnesses.items() if not count and not wide.get(name)]


def _findings(
    report: SimulationReport, narrative: Narrative | None, language: str, *, verbose: bool
) -> Iterator[str]:
    simulation = report.simulation
    yield from paragraph(
        say("{}: {}", subject_of(report.case), _verdict(report)), "", "  ", language=language
    )
    for remark in report.case.remarks():
        yield from paragraph(remark, "  ", language=language)
    checks_availability = simulation.recovery is not None and simulation.recovery.procedure.settle is not None
    yield from scope_lines(report.case, language, has_trace=report.trace is not None or checks_availability)
    if simulation.unmet is not None and report.trace is None:
        yield f"\n{render_unmet(simulation.unmet, language)}"
    if report.trace is not None:
        trace = render_trace(report.trace, report.case.scenario, narrative, language, verbose=verbose)
        yield f"\n{trace}"


def _statistics(report: SimulationReport, *, verbose: bool) -> Iterator[str]:
    yield say("parameters: {}", format_parameters(report.case.scenario, report.case.parameters))
    if report.simulation.runs:
        yield from _runs(report, verbose=verbose)
    for search in report.macro_searches:
        yield say(
            "macro-step search, delayed messages: {}; {}, depth {}, {}{}",
            search.late,
            say("{} state" if search.states == 1 else "{} states", f"{search.states:,}"),
            search.depth,
            _seconds(search.seconds),
            say(" (stopped at {})", describe_limit(search.stopped_by)) if search.stopped_by else "",
        )
    yield from _scope(report)
    if report.verdict is Verdict.VACUOUS:
        yield say(
            "run seatrial check to see which bounds may be too small; {}", suggest_never(report.unexercised)
        )
    if not _has_failed(report):
        yield from _recoveries(report)
    if report.shortened is not None:
        yield _describe_shrinking(report)


def _recoveries(report: SimulationReport) -> Iterator[str]:
    """Describe the liveness properties and recovery goals of a simulation in which no run failed."""
    simulation = report.simulation
    recovery = report.case.recovery() if report.plan.recovery_steps and simulation.runs else None
    own = simulation.recovery.statistics() if simulation.recovery else {}
    goals = [prop.name for prop in report.case.liveness if prop.name not in report.untriggered]
    goals += own.get("met", recovery.goals if recovery else ())
    if goals:
        if not report.plan.recovery_steps:
            status = say("not checked (liveness properties are about infinite runs; see --recovery-steps)")
        elif not simulation.runs:
            status = say("not checked (there was no random run)")
        else:
            checks = sum(is_due(run, report.case.liveness, recovery) for run in range(simulation.runs))
            met = checks - simulation.inconclusive
            status = say(
                "met after {} of {} recoveries (bounded evidence, not a proof)", f"{met:,}", f"{checks:,}"
            )
            status = (
                say("{}, and the others were inconclusive", status) if simulation.inconclusive else status
            )
        yield say("{}: {}", status, names_of(dict.fromkeys(goals)))
        has_condition = any(prop.trigger is not None and prop.name in goals for prop in report.case.liveness)
        if has_condition and report.plan.recovery_steps and simulation.runs:
            yield say("A property also counts as met in a run in which its condition did not occur.")
    if report.untriggered:
        yield say("not checked: {}", say("{} (its condition never occurred)", names_of(report.untriggered)))
    if unchecked := own.get("never_owed"):
        yield say("recovery goals that were never checked: {}", names_of(unchecked))
    if violated := own.get("violated_beyond_bounds"):
        yield say("violated only in recoveries beyond the bounds: {}", names_of(violated))


def _scope(report: SimulationReport) -> Iterator[str]:
    """Describe the wide runs and, if no run failed, what the runs could not have found."""
    if report.wide is not None:
        wide = report.wide.simulation
        sizes = clauses(_more_runs(wide.runs), describe_length(wide.steps), _seconds(wide.seconds))
        end = say(" (stopped: {})", describe_limit(wide.stopped_by)) if wide.stopped_by else ""
        yield say("wide bounds: {}; {}{}", format_pairs(size_bounds(report.wide.case)), sizes, end)
        first = report.simulation.witnesses
        if reached := [name for name, count in wide.witnesses.items() if count and not first.get(name)]:
            yield say("witnesses reached only with wide bounds: {}", names_of(reached))
    if not _has_failed(report):
        if off := faults_never_taken(report.case, report.plan.weights):
            yield say("faults that were off: {}", names_of(off))
        if calls := report.rule_calls:
            yield describe_survivor(calls)


def _runs(report: SimulationReport, *, verbose: bool) -> Iterator[str]:
    """Describe the number and coverage of the random runs. `verbose` adds the speed and the frequencies."""
    simulation = report.simulation
    time = _seconds(simulation.seconds)
    if verbose and simulation.seconds:
        time = say("{}, {} steps/s", time, f"{simulation.steps / simulation.seconds:,.0f}")
    yield say(
        "{} of up to {}, {} in all, {} ({})",
        _runs_in_words(simulation.runs),
        describe_length(report.plan.steps),
        describe_length(simulation.steps),
        time,
        _describe_sampling(report),
    )
    if verbose:
        yield say(
            "actions taken: {}", names_of(f"{name} {count:,}" for name, count in simulation.kinds.items())
        )
    reached = {name: count / simulation.runs for name, count in simulation.witnesses.items() if count}
    if reached:
        shares = (say("{} in {}", Identifier(name), f"{share:.1%}") for name, share in reached.items())
        names = say("{} of the runs", joined(", ", shares)) if verbose else names_of(reached)
        yield say("witnesses reached: {}", names)
    missed = _missed_witnesses(report)
    if missed and report.trace is None:
        yield say("witnesses not reached: {}", names_of(missed))


def _describe_sampling(report: SimulationReport) -> str:
    """Describe the strategy, seed and weights used to choose actions."""
    parts = [say("strategy {}, seed {}", Identifier(report.plan.strategy.value), report.plan.seed)]
    alternate = {} if report.plan.strategy is Strategy.FAILURES else report.default_weights
    for when, weights in ((say("weights"), report.plan.weights), (say("in every other run"), alternate)):
        if weights:
            parts.append(
                say("{}: {}", when, names_of(f"{kind} {factor:g}" for kind, factor in weights.items()))
            )
    return joined("; ", parts)


def _verdict(report: SimulationReport) -> str:
    unmet = report.simulation.unmet
    run = report.simulation.failed_run
    if unmet is not None and report.verdict is Verdict.VIOLATED:
        return say("VIOLATED: {} (in the recovery after run {}).", unmet, run)
    if report.trace is not None:
        where = say("a short search after the runs") if run is None else say("run {}", run)
        if report.found_by_macro_steps:
            where = say("the macro-step search")
        elif report.wide is not None:
            where = say("run {} with wide bounds", report.wide.simulation.failed_run)
        return say("VIOLATED: {}, in {}.", Glossed(report.trace.property), where)
    if unmet is not None:
        return say("INCOMPLETE. In run {}, {}.", run, unmet)
    missing = listed(map(Identifier, report.unexercised))
    if report.verdict is Verdict.VACUOUS:
        return say("VACUOUS. No run violated a property, but this never occurred: {}.", missing)
    last = report.wide.simulation if report.wide and report.interrupted else report.simulation
    return say(
        "INCOMPLETE{}. No run violated a property, but random runs are not exhaustive.{}",
        say(" ({})", describe_limit(last.stopped_by)) if last.stopped_by else "",
        say(" Never occurred: {}.", missing) if missing else "",
    )


def _describe_shrinking(report: SimulationReport) -> str:
    """Describe how far the failing run was shrunk, and whether the result is minimal."""
    shortened = report.shortened
    assert shortened is not None
    assert report.trace is not None
    text = say("the run failed after {}; shrunk to {}", describe_length(shortened.found), shortened.shrunk)
    if shortened.stopped_by is not None:
        reason = say("the search for a shorter run stopped at {}", describe_limit(shortened.stopped_by))
        return say("{}, which may not be the shortest: {}", text, reason)
    if len(report.trace.actions) < shortened.shrunk:
        return say("{}; a search found {}, the shortest within the bounds", text, len(report.trace.actions))
    return say("{}, which a search proved the shortest within the bounds", text)


TABLE_WIDTH = 250
"""The width of the mutant table when the output is not a terminal: enough for one line per mutant."""


SimulatedMutant = tuple[ZooEntry, SimulationReport]
"""A mutant and the report of its simulation."""


def render_simulations(results: Sequence[SimulatedMutant], skipped: Sequence[ZooEntry]) -> str:
    """Return a table of the runs and steps needed to detect each mutant, and list the skipped ones."""
    grid = Grid(box=SIMPLE_HEAD, pad_edge=False)
    grid.add_column("mutant")
    grid.add_column("violates")
    for name in ("runs", "steps in all", "failed after", "shrunk to", "trace steps", "seconds"):
        grid.add_column(name, justify="right")
    for entry, report in results:
        simulation, shortened = report.simulation, report.shortened
        lengths = ["-", "-", "not found"]
        if shortened is not None and report.trace is not None:
            star = "" if shortened.shortest else "*"
            lengths = [str(shortened.found), str(shortened.shrunk), f"{len(report.trace.actions)}{star}"]
        figures = [f"{simulation.runs:,}", f"{simulation.steps:,}", *lengths, f"{simulation.seconds:.2f}"]
        grid.add_row(entry.name, entry.test.killed_by, *figures)
    text = f"{_count_killed(results)} of {len(results)} mutants found by random runs."
    names = ", ".join(f"{entry.name} ({entry.test.killed_by})" for entry in skipped)
    note = paragraph(f"Skipped, because finite runs cannot violate a liveness property: {names}", "")
    return "\n".join(
        [*render_rich(grid, terminal_width() or TABLE_WIDTH), "", text, *(note if skipped else ())]
    )


def simulation_json(entry: ZooEntry, report: SimulationReport) -> Json:
    """Return the simulation of one mutant as a JSON object."""
    return {
        **report.as_json(),
        **entry.as_json(),
        "found_by": "simulation",
        "steps": None if report.trace is None else len(report.trace.actions),
        "walked_steps": report.simulation.steps,
    }


def simulations_json(results: Sequence[SimulatedMutant], skipped: Sequence[ZooEntry]) -> Json:
    """Return all simulations as a JSON object. Skipped mutants have only their metadata."""
    mutants = [simulation_json(*result) for result in results]
    mutants += ({**entry.as_json(), "found_by": "liveness"} for entry in skipped)
    return {"mutants": mutants, "score": {"killed": _count_killed(results), "of": len(results)}}


def _count_killed(results: Sequence[SimulatedMutant]) -> int:
    return sum(report.trace is not None for _, report in results)
