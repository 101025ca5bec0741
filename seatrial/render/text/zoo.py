"""Render mutation test results for ``seatrial zoo``: a summary table, or one mutant in detail."""

from collections.abc import Iterator, Sequence

from rich.box import SIMPLE_HEAD
from rich.table import Table as Grid

from seatrial.checker.fuzzing.simulation_report import SimulationReport
from seatrial.checker.monitoring.source import RuleSource, correct_and_mutated, side_by_side
from seatrial.checker.mutation.zoo import MutationResult, ZooEntry
from seatrial.checker.search.verdict import Result, Verdict
from seatrial.core.encoding import Json
from seatrial.render.lines import (
    WIDTH,
    cited,
    format_parameters,
    paragraph,
    render_rich,
    terminal_width,
)
from seatrial.render.narration.narrative import Narrative
from seatrial.render.text.simulation import TABLE_WIDTH, render_simulation
from seatrial.render.text.summary import render_report
from seatrial.support.text import plural


def zoo_json(outcomes: Sequence[MutationResult]) -> Json:
    """Return the results and the mutation score as a JSON object."""
    return {
        "mutants": [outcome.as_json() for outcome in outcomes],
        "score": {"killed": sum(outcome.is_killed for outcome in outcomes), "of": len(outcomes)},
    }


def mutant_json(outcome: MutationResult) -> Json:
    """Return one result as a JSON object, with the source of the correct and the mutated rule."""
    correct, mutated = correct_and_mutated(outcome.entry.test.mutant)
    return {**outcome.as_json(), "right": "\n".join(correct.lines), "wrong": "\n".join(mutated.lines)}


# All mutants


def render_zoo(outcomes: Sequence[MutationResult]) -> str:
    """Return all results and the mutation score, as a table or, on a narrow terminal, as a list."""
    width = terminal_width()
    lines = (
        _list_lines(outcomes)
        if width is not None and width < TABLE_WIDTH
        else render_rich(_grid(outcomes), width or TABLE_WIDTH)
    )
    return "\n".join([*lines, "", *_notes(outcomes), *_score_lines(outcomes)])


def _grid(outcomes: Sequence[MutationResult]) -> Grid:
    grid = Grid(box=SIMPLE_HEAD, pad_edge=False)
    has_controls = any(outcome.control is not None for outcome in outcomes)
    for name in ("mutant", "scenario", "rule", "violates", "source"):
        grid.add_column(name, no_wrap=True)
    for name in ("steps", "states", "seconds"):
        grid.add_column(name, justify="right", no_wrap=True)
    if has_controls:
        grid.add_column("control")
    for outcome in outcomes:
        mutant, result = outcome.entry.test.mutant, outcome.report.result
        cells = [mutant.name, outcome.entry.found_as, mutant.rule, _format_target(outcome), mutant.cites]
        cells += [_format_length(outcome), f"{result.states:,}", f"{result.seconds:.2f}"]
        grid.add_row(*cells, *([_control_status(outcome)] if has_controls else []))
    return grid


def _list_lines(outcomes: Sequence[MutationResult]) -> Iterator[str]:
    for outcome in outcomes:
        mutant, result = outcome.entry.test.mutant, outcome.report.result
        control = "" if outcome.control is None else f"; control: {_control_status(outcome)}"
        yield f"  {mutant.name}"
        details = (
            f"the rule {mutant.rule}, in {outcome.entry.found_as}; violates {_format_target(outcome)}; "
            f"{_format_length(outcome)} steps, {result.states:,} states, {result.seconds:.2f} s{control}; "
            f"{mutant.cites}"
        )
        yield from paragraph(details, "      ", "      ")


def _format_length(outcome: MutationResult) -> str:
    return "-" if outcome.trace is None else f"{len(outcome.trace.actions)}{'' if outcome.shortest else '*'}"


def _control_status(outcome: MutationResult) -> str:
    if outcome.control is None:
        return "-"
    return "not exhausted" if outcome.control.verdict is Verdict.INCOMPLETE else outcome.control.verdict.value


def _format_target(outcome: MutationResult) -> str:
    target = outcome.entry.test.killed_by
    return target if outcome.is_killed else f"{outcome.verdict.upper()} ({target})"


def _notes(outcomes: Sequence[MutationResult]) -> Iterator[str]:
    """Yield footnotes on non-minimal traces, undetected mutants, and weak or failing controls."""
    if any(outcome.trace is not None and not outcome.shortest for outcome in outcomes):
        yield "* not proved to be the shortest"
        yield ""
    for outcome in outcomes:
        notes = []
        bounds = format_parameters(outcome.entry.scenario, outcome.entry.parameters)
        if outcome.unreached:
            notes.append(f"its control does not reach {', '.join(outcome.unreached)}, which the mutant does")
        if outcome.trace is None:
            notes.append(f"{outcome.verdict.upper()}{_stop_reason(outcome.report.result)} within {bounds}")
        if outcome.control is not None and outcome.control.verdict is not Verdict.HOLDS:
            violated = f": {', '.join(outcome.control.violated)}" if outcome.control.violated else ""
            verdict = f"{outcome.control.verdict.value.upper()}{violated}{_stop_reason(outcome.control)}"
            notes.append(f"the control is {verdict} within {bounds}")
        for note in notes:
            yield from paragraph(f"{outcome.entry.name}: {note}", "")


def _stop_reason(result: Result) -> str:
    return f" ({result.stopped_by})" if result.stopped_by else ""


def _score_lines(outcomes: Sequence[MutationResult]) -> Iterator[str]:
    killed = sum(outcome.is_killed for outcome in outcomes)
    seconds = sum(outcome.report.result.seconds for outcome in outcomes)
    yield f"{killed} of {len(outcomes)} mutants violate the property named; {seconds:.1f} s of search."
    controls = {id(outcome.control): outcome.control for outcome in outcomes if outcome.control is not None}
    if controls:
        held = sum(
            outcome.control is not None and outcome.control.verdict is Verdict.HOLDS for outcome in outcomes
        )
        yield (
            f"{held} of {len(outcomes)} controls hold (those with the same bounds are searched once); "
            f"{sum(control.seconds for control in controls.values()):.1f} s of search."
        )


# One mutant


def render_mutant(outcome: MutationResult, narrative: Narrative | None = None) -> str:
    """Return a mutant's description, its source beside the correct rule, and the search report."""
    lines = [*_describe_mutant(outcome.entry), *paragraph(_describe_method(outcome), "  "), ""]
    if outcome.simulation is None:
        lines.append(render_report(outcome.report, narrative))
    else:
        lines.append(render_simulation(outcome.simulation, narrative))
    return "\n".join(lines)


def render_simulated_mutant(
    entry: ZooEntry, report: SimulationReport, narrative: Narrative | None = None
) -> str:
    """Like `render_mutant`, for a simulation."""
    return "\n".join([*_describe_mutant(entry), "", render_simulation(report, narrative)])


def _describe_mutant(entry: ZooEntry) -> Iterator[str]:
    """Describe a mutant's bug, the rule that it overrides, and its scenario."""
    mutant = entry.test.mutant
    correct, mutated = correct_and_mutated(mutant)
    yield from paragraph(f"{mutant.name}: {mutant.description}{cited(mutant.cites)}", "", "  ")
    yield ""
    yield from paragraph(f"The rule {mutant.rule}: “{correct.description}”{cited(correct.cites)}", "")
    yield ""
    yield from _sources(correct, mutated)
    yield ""
    yield from paragraph(f"The scenario {entry.found_as}: “{entry.scenario.summary}”", "")


def _sources(correct: RuleSource, mutated: RuleSource) -> Iterator[str]:
    """Show the correct and mutated source side by side if they fit, otherwise one after the other."""
    (left, right) = listings = [
        (f"{label}, in {source.owner}:", "", *(source.lines or ("(the source is not available)",)))
        for label, source in (("correct", correct), ("mutated", mutated))
    ]
    together = side_by_side(left, right, (terminal_width() or WIDTH) - 2)
    if together is not None:
        yield from (f"  {line}".rstrip() for line in together)
        return
    for index, (head, _, *lines) in enumerate(listings):
        yield from ([""] if index else [])
        yield f"  {head}"
        yield from (f"    {line}".rstrip() for line in lines)


def _describe_method(outcome: MutationResult) -> str:
    """Describe how the counterexample was found, and whether it is minimal."""
    if outcome.trace is None:
        target = outcome.entry.test.killed_by
        return f"SURVIVED: {target} holds" if outcome.verdict == "survived" else "not found"
    steps = plural(len(outcome.trace.actions), "step")
    if outcome.simulation is not None:
        reason = outcome.report.result.stopped_by
        method = "a macro-step search" if outcome.simulation.found_by_macro_steps else "random runs"
        return f"the search stopped at {reason}; found by {method}"
    if outcome.trace.loop is not None:
        return (
            f"found by the liveness search: a lasso of {steps}; the path to its loop is the shortest within "
            "the bounds, the loop itself may not be"
        )
    return f"found breadth first: {steps}, the shortest within the bounds"
