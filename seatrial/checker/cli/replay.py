"""The commands ``replay``, ``show`` and ``cite``: a trace, run again."""

from pathlib import Path

import click
from attrs import asdict

from seatrial.checker.case import make_case
from seatrial.checker.cli.options import FORMATS, report_options, trace_drivers, trace_modules
from seatrial.checker.cli.output import publish
from seatrial.checker.render.text.trace import render_trace
from seatrial.checker.search.verdict import DEADLOCK, LIVENESS_VIOLATED, Verdict, exit_code
from seatrial.checker.trace.citation import citation_of
from seatrial.checker.trace.file import load
from seatrial.checker.trace.narrative import Narrative
from seatrial.checker.trace.replay import Replay, holds, replay, try_on
from seatrial.core.encoding import Json


@click.command("replay")
@click.argument("trace", type=click.Path(path_type=Path))
@click.option(
    "--real",
    metavar="NAME",
    help="take its steps on real code: a name or 'a command', as for seatrial check",
)
@click.option("--play", "plays", is_flag=True, help="open a page on which you go on from any of its steps")
@trace_modules
@trace_drivers
@report_options(FORMATS)
def replay_command(
    trace: Path,
    drivers: tuple[str, ...],
    real: str | None,
    form: str | None,
    output: Path | None,
    *,
    plays: bool,
) -> int:
    """Run TRACE, a file or a cited id, again: is the violation still there?"""
    again = replay(trace, driver=(*drivers, real) if real else drivers)
    if plays:
        return _play(again)
    if real is not None:
        return _on_real_code(again, f"{again.trace.scenario.partition('@')[0]}@{real}", form, output)
    publish(_report(again), lambda _: f"{again.trace.id}: {_told(again)}.", form, output)
    return _exit_code(again)


def _exit_code(again: Replay) -> int:
    there = again.finding is not None
    if again.is_witness:
        return exit_code(is_wrong=not there, is_open=False)
    if not there:
        return 0
    if again.undetermined:
        return Verdict.UNDETERMINED.exit_code
    if again.trace.loop is not None:
        return LIVENESS_VIOLATED
    return (Verdict.DEADLOCK if again.trace.property == DEADLOCK else Verdict.VIOLATED).exit_code


def _play(again: Replay) -> int:
    """Open the page to play with, at the end of the run, until Ctrl-C."""
    from seatrial.checker.cli.play import serve  # noqa: PLC0415  # it loads the compiled engine
    from seatrial.checker.render.html.play import LivePage, run_in_address  # noqa: PLC0415

    case = make_case(again.trace.scenario, again.trace.parameters, again.trace.mutant)
    serve(LivePage(case), f"#0/{run_in_address(again)}")
    return 0


def _on_real_code(again: Replay, name: str, form: str | None, output: Path | None) -> int:
    """Say how far real code goes the way of a model's run, and whether it violates the same property."""
    refused, finding = try_on(name, again.trace)
    if refused is not None:
        told = f"differs: step {refused} is not possible there ({again.run[refused - 1]})"
    else:
        told = f"does the same, and {finding or holds(again.trace.property, again.kind)}"
    report: Json = {"id": again.trace.id, "scenario": name, "refused": refused, "finding": finding}
    publish(report, lambda _: f"{again.trace.id}: {name} {told}.", form, output)
    return 0 if finding is None else Verdict.VIOLATED.exit_code


def _report(again: Replay) -> Json:
    there = again.finding is not None
    standing = {"reached" if again.is_witness else "violated": there and not again.undetermined}
    if again.trace.loop is not None or again.undetermined:
        standing["undetermined"] = again.undetermined
    gone = {} if there else {"why_gone": _holds(again)}
    return {"id": again.trace.id, **standing, "finding": again.finding, **gone}


def _told(again: Replay) -> str:
    if again.finding is not None:
        after = f"{again.seen_after} step{'' if again.seen_after == 1 else 's'}"
        still = "still undetermined" if again.undetermined else "still there"
        return f"{still} after {after}: {again.finding}"
    return f"gone: every step is possible, {'and' if again.why_gone is None else 'but'} {_holds(again)}"


def _holds(again: Replay) -> str:
    if again.why_gone is not None:
        return again.why_gone
    return holds(again.trace.property, again.kind)


@click.command()
@click.argument("trace", type=click.Path(path_type=Path))
@trace_modules
@trace_drivers
@report_options()
def show(trace: Path, drivers: tuple[str, ...], form: str | None, output: Path | None) -> int:
    """Show TRACE, a file or a cited id, step by step, with the current model.

    Formats: text; json, the file itself; html, a page to step through; markdown; mermaid, a sequence diagram;
    dot, a graph for Graphviz; itf, the Informal Trace Format of other checkers; shiviz, a log with vector
    clocks; pytest, a regression test.
    """
    again = replay(trace, driver=drivers)

    def text(narrative: Narrative | None) -> str:
        if narrative is not None and again.trace.mutant is not None:
            from seatrial.checker.proof.mutant import with_departure  # noqa: PLC0415  # loads Z3

            narrative = with_departure(narrative, again)
        return render_trace(again.trace, again.scenario, narrative)

    return publish(
        again.trace.as_json(),
        text,
        form,
        output,
        again.trace,
    )


@click.command()
@click.argument("trace", type=click.Path(path_type=Path))
@trace_modules
@trace_drivers
@report_options(FORMATS)
def cite(trace: Path, drivers: tuple[str, ...], form: str | None, output: Path | None) -> int:
    """Print how to cite TRACE, a file or a cited id: its id, the command that finds it, text and BibTeX.

    The trace is replayed first. A file that was edited is refused, with the first difference.
    """
    made = citation_of(load(trace, drivers), trace)
    text = f"{made.id}\n\n  {made.command}\n\n{made.text}\n\n{made.bibtex}"
    return publish(asdict(made), lambda _: text, form, output)
