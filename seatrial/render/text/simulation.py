"""Render the results of ``seatrial simulate`` and ``seatrial zoo --by simulation``."""

from collections.abc import Iterator, Sequence

from rich.box import SIMPLE_HEAD
from rich.table import Table as Grid

from seatrial.checker.fuzzing.plan import Strategy
from seatrial.checker.fuzzing.simulate import SimulationReport
from seatrial.checker.fuzzing.widening import faults_never_taken, size_bounds
from seatrial.checker.mutation.zoo import ZooEntry
from seatrial.checker.narration.narrative import Narrative
from seatrial.core.encoding import Json
from seatrial.render.language import ENGLISH
from seatrial.render.lines import (
    Line,
    format_parameters,
    grid_lines,
    meanings_of,
    names_of,
    paragraph,
    render_rich,
    terminal_width,
)
from seatrial.render.phrases import describe_length
from seatrial.render.text._answer import Answer, as_text, lay_out
from seatrial.render.text._simulation_answer import (
    answer_of,
    has_failed,
    missed_witnesses,
    more_runs,
)
from seatrial.render.text.further import format_bounds, labelled
from seatrial.render.text.recovery import render_unmet
from seatrial.render.text.trace import render_trace
from seatrial.support.text import Identifier, clauses, joined, say


def render_simulation(
    report: SimulationReport,
    narrative: Narrative | None = None,
    *,
    verbose: bool = False,
    language: str = ENGLISH,
    answer: Answer | None = None,
) -> str:
    """Return a simulation report as text, with the labelled lines that programs read."""
    statistics: list[str] = []
    for line in _statistics(report, verbose=verbose):
        statistics += paragraph(line, "  ", language=language)
    exhibits = [*_exhibits(report, narrative, language, verbose=verbose)]
    return as_text(lay_out(answer or answer_of(report, is_saved=True), exhibits, statistics, language))


def summarize_simulation(
    report: SimulationReport, narrative: Narrative | None, *, language: str, answer: Answer
) -> list[Line]:
    """Return the short form of a report, for a terminal."""
    exhibits = [*_exhibits(report, narrative, language, verbose=False)]
    return lay_out(answer, exhibits, (), language)


def _runs_in_words(count: int) -> str:
    return say("{} run" if count == 1 else "{} runs", f"{count:,}")


def _seconds(seconds: float) -> str:
    return say("{} s", f"{seconds:.2f}")


def _bounds_table(report: SimulationReport, language: str) -> list[str]:
    """Return each parameter with its meaning, and with its value in the wide runs if there were any."""
    meanings = meanings_of(report.case.scenario)
    cases = [report.case, *([report.wide.case] if report.wide else [])]
    columns = [labelled(report.case, case.shown_parameters) for case in cases]
    rows: list[list[str]] = [
        [say("parameter"), say("value"), *([say("larger")] if report.wide else []), say("meaning")]
    ]
    for label in columns[0]:
        values = (column.get(label, say("any")) for column in columns)
        rows.append([Identifier(label), *values, meanings.get(label, "")])
    if not meanings:
        rows = [row[:-1] for row in rows]
    return ["", *grid_lines(rows, language)] if columns[0] else []


def _exhibits(
    report: SimulationReport, narrative: Narrative | None, language: str, *, verbose: bool
) -> Iterator[str]:
    if report.trace is not None:
        yield ""
        yield render_trace(report.trace, report.case.scenario, narrative, language, verbose=verbose)
    elif report.simulation.unmet is not None:
        yield ""
        yield render_unmet(report.simulation.unmet, language)
    if verbose:
        yield from _bounds_table(report, language)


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
            say(" (stopped at {})", search.stopped_by) if search.stopped_by else "",
        )
    yield from _scope(report)
    if checked := [prop.name for prop in report.case.checked if not prop.is_witness]:
        yield say("properties: {}", names_of(checked))


def _scope(report: SimulationReport) -> Iterator[str]:
    """Describe the wide runs and, if no run failed, what the runs could not have found."""
    if report.wide is not None:
        wide = report.wide.simulation
        sizes = clauses(more_runs(wide.runs), describe_length(wide.steps), _seconds(wide.seconds))
        end = say(" (stopped: {})", wide.stopped_by) if wide.stopped_by else ""
        bounds = format_bounds(labelled(report.case, size_bounds(report.wide.case)))
        yield say("wide bounds: {}; {}{}", bounds, sizes, end)
        first = report.simulation.witnesses
        if reached := [name for name, count in wide.witnesses.items() if count and not first.get(name)]:
            yield say("witnesses reached only with wide bounds: {}", names_of(reached))
    if not has_failed(report) and (off := faults_never_taken(report.case, report.plan.weights)):
        yield say("faults that were off: {}", names_of(off))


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
    missed = missed_witnesses(report)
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
