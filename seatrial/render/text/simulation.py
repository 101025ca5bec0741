"""Render the results of ``seatrial simulate`` and ``seatrial zoo --by simulation``."""

from collections.abc import Iterator, Sequence

from rich.box import SIMPLE_HEAD
from rich.table import Table as Grid

from seatrial.checker.fuzzing.plan import Strategy
from seatrial.checker.fuzzing.simulation_report import SimulationReport
from seatrial.checker.mutation.zoo import ZooEntry
from seatrial.core.encoding import Json
from seatrial.render.language import ENGLISH
from seatrial.render.lines import (
    Line,
    as_text,
    grid_lines,
    meanings_of,
    names_of,
    paragraph,
    render_rich,
    terminal_width,
)
from seatrial.render.narration.narrative import Narrative
from seatrial.render.phrases import describe_length
from seatrial.render.text.answer import Answer, lay_out
from seatrial.render.text.extra_searches import labelled
from seatrial.render.text.recovery import render_unmet
from seatrial.render.text.simulation_answer import (
    answer_of,
    more_runs,
)
from seatrial.render.text.trace import render_trace
from seatrial.support.text import Identifier, clauses, joined, say


def render_simulation(
    report: SimulationReport,
    narrative: Narrative | None = None,
    *,
    verbose: bool = False,
    language: str = ENGLISH,
) -> str:
    """Return the `simulation_lines` as text."""
    return as_text(simulation_lines(report, narrative, language, verbose=verbose, answer=answer_of(report)))


def simulation_lines(
    report: SimulationReport, narrative: Narrative | None, language: str, *, verbose: bool, answer: Answer
) -> list[Line]:
    """Return the coloured lines of a report. `verbose` adds the parameters and the statistics."""
    exhibits = []
    if report.trace is not None:
        exhibits = [
            "",
            render_trace(report.trace, report.case.scenario, narrative, language, verbose=verbose),
        ]
    elif report.simulation.unmet is not None:
        exhibits = ["", render_unmet(report.simulation.unmet, language)]
    details = []
    if verbose:
        details = [
            *_bounds_table(report, language),
            "",
            *paragraph(say("Statistics:"), "", language=language),
        ]
        details += (line for text in _statistics(report) for line in paragraph(text, "  ", language=language))
    return lay_out(answer, exhibits, details, language, verbose=verbose)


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


def _statistics(report: SimulationReport) -> Iterator[str]:
    if report.simulation.runs:
        yield from _runs(report)
    for search in report.macro_searches:
        yield say(
            "macro-step search, delayed messages: {}; {}, depth {}, {}{}",
            search.late,
            say("{} state" if search.states == 1 else "{} states", f"{search.states:,}"),
            search.depth,
            _seconds(search.seconds),
            say(" (stopped at {})", search.stopped_by) if search.stopped_by else "",
        )
    yield from _larger_runs(report)
    if checked := [prop.name for prop in report.case.checked if not prop.is_witness]:
        yield say("properties: {}", names_of(checked))


def _larger_runs(report: SimulationReport) -> Iterator[str]:
    if report.wide is None:
        return
    wide = report.wide.simulation
    yield say(
        "with larger bounds: {}",
        clauses(more_runs(wide.runs), describe_length(wide.steps), _seconds(wide.seconds)),
    )
    first = report.simulation.witnesses
    if reached := [name for name, count in wide.witnesses.items() if count and not first.get(name)]:
        yield say("witnesses reached only with larger bounds: {}", names_of(reached))


def _runs(report: SimulationReport) -> Iterator[str]:
    """Describe the number, speed and coverage of the random runs."""
    simulation = report.simulation
    time = _seconds(simulation.seconds)
    if simulation.seconds:
        time = say("{}, {} steps/s", time, f"{simulation.steps / simulation.seconds:,.0f}")
    yield say(
        "{} of up to {}, {} in all, {} ({})",
        _runs_in_words(simulation.runs),
        describe_length(report.plan.steps),
        describe_length(simulation.steps),
        time,
        _describe_sampling(report),
    )
    yield say("actions taken: {}", names_of(f"{name} {count:,}" for name, count in simulation.kinds.items()))
    reached = {name: count / simulation.runs for name, count in simulation.witnesses.items() if count}
    if reached:
        shares = (say("{} in {}", Identifier(name), f"{share:.1%}") for name, share in reached.items())
        yield say("witnesses reached: {}", say("{} of the runs", joined(", ", shares)))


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
