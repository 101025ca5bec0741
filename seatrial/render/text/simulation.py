"""Render the results of ``seatrial simulate`` and ``seatrial zoo --by simulation``."""

from collections.abc import Iterator, Mapping, Sequence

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
from seatrial.render.language import ENGLISH
from seatrial.render.lines import (
    format_pairs,
    format_parameters,
    itemized,
    label_of,
    paragraph,
    render_rich,
    terminal_width,
)
from seatrial.render.text.recovery import render_unmet
from seatrial.render.text.report import scope_lines, suggest_never
from seatrial.render.text.survivor import describe_survivor
from seatrial.render.text.trace import render_trace
from seatrial.support.text import joined, listed, plural, say


def render_simulation(
    report: SimulationReport, narrative: Narrative | None = None, *, verbose: bool = False
) -> str:
    """Return a simulation report as text: the verdict, then the counterexample, then statistics."""
    return "\n".join(_lines(report, narrative, verbose=verbose))


def summarize_simulation(
    report: SimulationReport, narrative: Narrative | None = None, *, step: str | None
) -> list[tuple[str, str | None]]:
    """Return the short form of a report, for a terminal. `step` says what to try next."""
    simulation = report.simulation
    verdict, *rest = _findings(report, narrative, verbose=False)
    tried = []
    if simulation.runs:
        values = report.case.scenario.display_values(report.case.parameters)
        labelled = {label_of(report.case.scenario, name): value for name, value in values.items()}
        parameters = _in_words(labelled) or "no parameters"
        runs = plural(simulation.runs, "random run")
        length = plural(report.plan.steps, "step")
        tried.append(f"{runs} of up to {length} (seed {report.plan.seed}), with {parameters}")
    if report.wide is not None:
        runs = plural(report.wide.simulation.runs, "more run")
        tried.append(f"{runs} with larger bounds: {_in_words(size_bounds(report.wide.case))}")
    if report.macro_searches:
        tried.append("a search in which most messages arrive at once")
    gaps = ["whether there are other bugs, because the runs stop at the first"]
    notes = [_describe_shrinking(report)] if report.shortened else []
    if report.trace is None and simulation.unmet is None:
        gaps = [*_gaps(report)]
        notes = [*_recoveries(report), *([describe_survivor(report.rule_calls)] if report.rule_calls else [])]
    if report.verdict is Verdict.VACUOUS:
        step = joined(
            "; ", ("run seatrial check to see which bounds are too small", suggest_never(report.unexercised))
        )
    details = [
        *itemized(say("tried: {}", joined("; ", tried)), ENGLISH),
        *(line for note in notes for line in paragraph(note, "  ")),
    ]
    caveats = itemized(say("not checked: {}", joined("; ", gaps)), ENGLISH)
    steps = itemized(say("next: {}", step or "add --verbose for the full report"), ENGLISH)
    return [
        (verdict, "red" if report.verdict is Verdict.VIOLATED else "yellow"),
        *((line, None) for line in (*rest, "", *details)),
        *((line, "yellow") for line in caveats),
        *((line, "cyan") for line in steps),
    ]


def _in_words(bounds: Mapping[str, int | str | None]) -> str:
    return format_pairs({name: "unlimited" if value is None else value for name, value in bounds.items()})


def _gaps(report: SimulationReport) -> Iterator[str]:
    yield "the runs that chance did not choose, so a bug may remain"
    if off := faults_never_taken(report.case, report.plan.weights):
        yield f"these faults, which were off: {', '.join(off)}"
    if missed := _missed_witnesses(report):
        yield f"these situations, which no run reached: {', '.join(missed)}"


def _missed_witnesses(report: SimulationReport) -> list[str]:
    wide = report.wide.simulation.witnesses if report.wide else {}
    return [name for name, count in report.simulation.witnesses.items() if not count and not wide.get(name)]


def _lines(report: SimulationReport, narrative: Narrative | None, *, verbose: bool) -> Iterator[str]:
    yield from _findings(report, narrative, verbose=verbose)
    if report.trace is not None or report.simulation.unmet is not None:
        yield "\nStatistics:"
    for line in _statistics(report, verbose=verbose):
        yield from paragraph(line, "  ")


def _findings(report: SimulationReport, narrative: Narrative | None, *, verbose: bool) -> Iterator[str]:
    simulation = report.simulation
    with_mutant = f" with the mutant {report.case.mutant}" if report.case.mutant else ""
    yield from paragraph(f"{report.case.name}{with_mutant}: {_verdict(report)}", "", "  ")
    for remark in report.case.remarks():
        yield from paragraph(remark, "  ")
    checks_availability = simulation.recovery is not None and simulation.recovery.procedure.settle is not None
    yield from scope_lines(report.case, has_trace=report.trace is not None or checks_availability)
    if simulation.unmet is not None and report.trace is None:
        yield f"\n{render_unmet(simulation.unmet)}"
    if report.trace is not None:
        trace = render_trace(report.trace, report.case.scenario, narrative, verbose=verbose)
        yield f"\n{trace}"


def _statistics(report: SimulationReport, *, verbose: bool) -> Iterator[str]:
    simulation = report.simulation
    yield f"parameters: {format_parameters(report.case.scenario, report.case.parameters)}"
    if simulation.runs:
        yield from _runs(report, verbose=verbose)
    for search in report.macro_searches:
        end = f" (stopped at {search.stopped_by})" if search.stopped_by else ""
        yield (
            f"macro-step search, delayed messages: {search.late}; {search.states:,} states, "
            f"depth {search.depth}, "
            f"{search.seconds:.2f} s{end}"
        )
    yield from _scope(report)
    if report.verdict is Verdict.VACUOUS:
        yield f"run seatrial check to see which bounds may be too small; {suggest_never(report.unexercised)}"
    if report.trace is None and simulation.unmet is None:
        yield from _recoveries(report)
    if report.shortened is not None:
        yield _describe_shrinking(report)


def _recoveries(report: SimulationReport) -> Iterator[str]:
    """Describe the liveness properties and recovery goals of a simulation in which no run failed."""
    simulation = report.simulation
    recovery = report.case.recovery() if report.plan.recovery_steps and simulation.runs else None
    own = simulation.recovery.statistics() if simulation.recovery else {}
    goals = [prop.name for prop in report.case.liveness]
    goals += own.get("met", recovery.goals if recovery else ())
    if goals:
        status = "not checked (liveness properties are about infinite runs; see --recovery-steps)"
        if report.plan.recovery_steps:
            checks = sum(is_due(run, report.case.liveness, recovery) for run in range(simulation.runs))
            met = checks - simulation.inconclusive
            status = f"met after {met:,} of {checks:,} recoveries (bounded evidence, not a proof)"
            status += ", and the others were inconclusive" if simulation.inconclusive else ""
        yield f"{status}: {', '.join(dict.fromkeys(goals))}"
    if unchecked := own.get("never_owed"):
        yield f"recovery goals that were never checked: {', '.join(unchecked)}"
    if violated := own.get("violated_beyond_bounds"):
        yield f"violated only in recoveries beyond the bounds: {', '.join(violated)}"


def _scope(report: SimulationReport) -> Iterator[str]:
    """Describe the wide runs and, if no run failed, what the runs could not have found."""
    if report.wide is not None:
        wide = report.wide.simulation
        runs = plural(wide.runs, "more run")
        bounds = format_pairs(size_bounds(report.wide.case))
        end = f" (stopped: {wide.stopped_by})" if wide.stopped_by else ""
        yield f"wide bounds: {bounds}; {runs}, {plural(wide.steps, 'step')}, {wide.seconds:.2f} s{end}"
        first = report.simulation.witnesses
        if reached := [name for name, count in wide.witnesses.items() if count and not first.get(name)]:
            yield f"witnesses reached only with wide bounds: {', '.join(reached)}"
    if report.trace is None and report.simulation.unmet is None:
        if off := faults_never_taken(report.case, report.plan.weights):
            yield f"faults that were off: {', '.join(off)}"
        if calls := report.rule_calls:
            yield describe_survivor(calls)


def _runs(report: SimulationReport, *, verbose: bool) -> Iterator[str]:
    """Describe the number and coverage of the random runs. `verbose` adds the speed and the frequencies."""
    simulation = report.simulation
    rate = f", {simulation.steps / simulation.seconds:,.0f} steps/s" if verbose and simulation.seconds else ""
    runs = plural(simulation.runs, "run")
    yield (
        f"{runs} of up to {plural(report.plan.steps, 'step')}, "
        f"{plural(simulation.steps, 'step')} in all, "
        f"{simulation.seconds:.2f} s{rate} ({_describe_sampling(report)})"
    )
    if verbose:
        taken = ", ".join(f"{name} {count:,}" for name, count in simulation.kinds.items())
        yield f"actions taken: {taken}"
    reached = {name: count / simulation.runs for name, count in simulation.witnesses.items() if count}
    if reached:
        shares = ", ".join(f"{name} in {share:.1%}" for name, share in reached.items())
        names = f"{shares} of the runs" if verbose else ", ".join(reached)
        yield f"witnesses reached: {names}"
    missed = _missed_witnesses(report)
    if missed and report.trace is None:
        yield f"witnesses not reached: {', '.join(missed)}"


def _describe_sampling(report: SimulationReport) -> str:
    """Describe the strategy, seed and weights used to choose actions."""
    text = f"strategy {report.plan.strategy.value}, seed {report.plan.seed}"
    alternate = {} if report.plan.strategy is Strategy.FAILURES else report.default_weights
    for when, weights in (("weights", report.plan.weights), ("in every other run", alternate)):
        if weights:
            text += f"; {when}: {', '.join(f'{kind} {factor:g}' for kind, factor in weights.items())}"
    return text


def _verdict(report: SimulationReport) -> str:
    unmet = report.simulation.unmet
    if unmet is not None and report.verdict is Verdict.VIOLATED:
        return f"VIOLATED: {unmet} (in the recovery after run {report.simulation.failed_run})."
    if report.trace is not None:
        run = report.simulation.failed_run
        where = "a short search after the runs" if run is None else f"run {run}"
        if report.found_by_macro_steps:
            where = "the macro-step search"
        elif report.wide is not None:
            where = f"run {report.wide.simulation.failed_run} with wide bounds"
        return f"VIOLATED: {report.trace.property}, in {where}."
    if report.simulation.unmet is not None:
        return f"INCOMPLETE. In run {report.simulation.failed_run}, {report.simulation.unmet}."
    if report.verdict is Verdict.VACUOUS:
        return f"VACUOUS. No run violated a property, but this never occurred: {listed(report.unexercised)}."
    last = report.wide.simulation if report.wide and report.interrupted else report.simulation
    reason = f" ({last.stopped_by})" if last.stopped_by else ""
    missing = f" Never occurred: {listed(report.unexercised)}." if report.unexercised else ""
    return f"INCOMPLETE{reason}. No run violated a property, but random runs are not exhaustive.{missing}"


def _describe_shrinking(report: SimulationReport) -> str:
    """Describe how far the failing run was shrunk, and whether the result is minimal."""
    shortened = report.shortened
    assert shortened is not None
    assert report.trace is not None
    text = f"the run failed after {plural(shortened.found, 'step')}; shrunk to {shortened.shrunk}"
    if not shortened.shortest:
        reason = f"the search for a shorter run stopped at {shortened.stopped_by}"
        return f"{text}, which may not be the shortest: {reason}"
    if len(report.trace.actions) < shortened.shrunk:
        return f"{text}; a search found {len(report.trace.actions)}, the shortest within the bounds"
    return f"{text}, which a search proved the shortest within the bounds"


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
