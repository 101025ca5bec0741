"""``seatrial replay``, ``seatrial show`` and ``seatrial cite``: the commands that read a trace."""

from pathlib import Path

import click
from attrs import asdict

from seatrial.checker.case import OLDER_MODEL
from seatrial.checker.citation import make_citation
from seatrial.checker.search.verdict import DEADLOCK, LIVENESS_VIOLATED, Verdict, exit_code
from seatrial.checker.trace.file import SCRIPTED, is_asyncio_failure, load, load_json, read
from seatrial.checker.trace.recent import remember
from seatrial.checker.trace.replay import Replay, describe_no_violation, replay, replay_on, replay_stored
from seatrial.cli.options import (
    FORMATS,
    STEP_RANGE,
    format_for,
    language_option,
    output_options,
    report_options,
    trace_drivers,
    trace_modules,
)
from seatrial.cli.output import is_for_paper, publish, require_text, verbose_option
from seatrial.cli.screen import print_result
from seatrial.cli.streams import print_error
from seatrial.core.encoding import Json
from seatrial.core.errors import WrongUsage
from seatrial.render import SUMMARY_FORMATS
from seatrial.render.language import ENGLISH, localize
from seatrial.render.lines import paragraph
from seatrial.render.narration.narrative import Narrative
from seatrial.render.text.saved import MAX_SLIDE_STEPS
from seatrial.render.text.trace import render_trace
from seatrial.support.text import plural, say

_trace_argument = click.argument("trace", type=click.Path(path_type=Path))


@click.command("replay")
@_trace_argument
@click.option(
    "--real",
    metavar="NAME",
    help="Replay the steps on a real implementation: a built-in driver or a quoted command.",
)
@click.option(
    "--play",
    "interactive",
    is_flag=True,
    help="Open the trace in a browser, to continue from any step. With -o, save Raft's animation.",
)
@trace_modules
@trace_drivers
@output_options(FORMATS)
def replay_command(
    trace: Path,
    drivers: tuple[str, ...],
    real: str | None,
    form: str | None,
    output: Path | None,
    *,
    interactive: bool,
) -> int:
    """Check whether TRACE, a file or a trace id, still reproduces its violation.

    Exits with the code that `seatrial check` gave if it does, and with 0 if the violation is gone.
    """
    if not interactive:
        form = form or format_for(output, FORMATS.choices)
    if is_asyncio_failure(content := load_json(trace)):
        from seatrial.cli import asyncio_failure  # noqa: PLC0415  # it imports asyncio

        unusable = {"--real": real, "--play": interactive, "--driver": drivers}
        return asyncio_failure.replay_saved(
            asyncio_failure.read(content, trace, unusable), trace, form, output
        )
    replayed = replay_stored(read(content, str(trace), (*drivers, real) if real else drivers), str(trace))
    remember(replayed.trace.as_json())
    if interactive:
        from seatrial.cli.play import play_trace  # noqa: PLC0415  # it loads the compiled engine

        if real is not None or form is not None:
            raise WrongUsage("--play shows the model's run as a page; remove --real and --format, or --play")
        return play_trace(replayed, output)
    if real is not None:
        return _replay_on_real_code(
            replayed, f"{replayed.trace.scenario.partition('@')[0]}@{real}", form, output
        )
    text = f"{replayed.trace.id}: {_describe(replayed)}."
    if replayed.is_earlier_model:
        text += " It ran on the older model of an earlier release, which has since been corrected."
    publish(_report(replayed), lambda _: text, form, output)
    return _exit_code(replayed)


def _exit_code(replayed: Replay) -> int:
    reproduced = replayed.finding is not None
    if replayed.is_witness:
        return exit_code(has_violation=not reproduced, has_undecided=False)
    if not reproduced:
        return 0
    if replayed.undetermined:
        return Verdict.UNDETERMINED.exit_code
    if replayed.trace.loop is not None:
        return LIVENESS_VIOLATED
    return (Verdict.DEADLOCK if replayed.trace.property == DEADLOCK else Verdict.VIOLATED).exit_code


def _replay_on_real_code(replayed: Replay, name: str, form: str | None, output: Path | None) -> int:
    """Replay a model's trace on a real implementation, and report whether it behaves the same."""
    rejected_step, message = replay_on(name, replayed.trace)
    if rejected_step is not None:
        outcome = f"differs: step {rejected_step} is not possible there ({replayed.run[rejected_step - 1]})"
    else:
        outcome = (
            f"does the same, and {message or describe_no_violation(replayed.trace.property, replayed.kind)}"
        )
    report: Json = {"id": replayed.trace.id, "scenario": name, "refused": rejected_step, "finding": message}
    publish(report, lambda _: f"{replayed.trace.id}: {name} {outcome}.", form, output)
    return 0 if message is None else Verdict.VIOLATED.exit_code


def _report(replayed: Replay) -> Json:
    reproduced = replayed.finding is not None
    status = {"reached" if replayed.is_witness else "violated": reproduced and not replayed.undetermined}
    if replayed.trace.loop is not None or replayed.undetermined:
        status["undetermined"] = replayed.undetermined
    if replayed.is_earlier_model:
        status["older_model"] = True
    gone = {} if reproduced else {"why_gone": _stale_reason(replayed)}
    return {"id": replayed.trace.id, **status, "finding": replayed.finding, **gone}


def _describe(replayed: Replay) -> str:
    if replayed.trace.property == SCRIPTED:
        steps = plural(len(replayed.run), "step")
        return f"{replayed.finding}: {steps} replayed, and no safety property is violated"
    if replayed.finding is not None:
        after = plural(replayed.seen_after or 0, "step")
        outcome = "still undetermined" if replayed.undetermined else "reproduced"
        return f"{outcome} after {after}: {replayed.finding}"
    conjunction = "and" if replayed.why_gone is None else "but"
    return f"no longer reproduces: every step is possible, {conjunction} {_stale_reason(replayed)}"


def _stale_reason(replayed: Replay) -> str:
    return replayed.why_gone or describe_no_violation(replayed.trace.property, replayed.kind)


@click.command()
@_trace_argument
@trace_modules
@trace_drivers
@click.option(
    "--steps",
    type=STEP_RANGE,
    help="Only these steps of an SVG figure, or events of an asyncio test, such as 3-8.",
)
@click.option(
    "--summary",
    is_flag=True,
    help="Keep only the steps that the outcome depends on, grouped into phases. For text, markdown and svg.",
)
@verbose_option
@language_option
@report_options()
def show(
    trace: Path,
    drivers: tuple[str, ...],
    form: str | None,
    output: Path | None,
    *,
    steps: tuple[int, int | None] | None,
    summary: bool,
    verbose: bool,
    language: str | None,
) -> int:
    """Print TRACE, a file or a trace id, step by step, using the current model.

    Formats: text, json (the trace file), html (an interactive page), svg (a figure for slides and papers),
    markdown, mermaid (a sequence diagram), dot (Graphviz), itf (Informal Trace Format), shiviz (a log with
    vector clocks), pytest (a regression test). --lang applies to text, html, svg and markdown.

    With -o, the file's suffix selects the format.
    A run of a lesson also opens by its name, such as figure-7 or figure-8.
    The failure of an asyncio test is shown as it was recorded, as text, json or svg.
    """
    require_text(form, output, verbose=verbose)
    if is_asyncio_failure(content := load_json(trace)):
        from seatrial.cli import asyncio_failure  # noqa: PLC0415  # it imports asyncio

        unusable = {"--summary": summary, "--lang": language not in {None, ENGLISH}, "--driver": drivers}
        saved = asyncio_failure.read(content, trace, unusable)
        return asyncio_failure.show_failure(saved, form, output, steps, verbose=verbose)
    form = _trace_format(form, output, steps, summary=summary, verbose=verbose)
    replayed, document = replay_stored(read(content, str(trace), drivers), str(trace)), None
    if summary:
        return _show_summary(replayed, form or "text", output, language or ENGLISH)
    if form == "svg":
        from seatrial.render.formats import render_in_format  # noqa: PLC0415  # slow to import

        document = render_in_format(replayed, "svg", language, steps=steps)
    elif form == "mermaid" and output:
        from seatrial.render.formats import mermaid_for_file  # noqa: PLC0415  # as above

        document = mermaid_for_file(replayed)

    def text(narrative: Narrative | None) -> str:
        if narrative is not None and replayed.trace.mutant is not None:
            from seatrial.render.narration.nonconformance import with_nonconformance  # noqa: PLC0415  # loads Z3

            narrative = with_nonconformance(narrative, replayed)
        rendered = render_trace(
            replayed.trace, replayed.scenario, narrative, language or ENGLISH, verbose=verbose
        )
        notice = (
            paragraph(OLDER_MODEL, "  ", language=language or ENGLISH) if replayed.is_earlier_model else ()
        )
        return "\n".join([rendered, *notice])

    code = publish(
        replayed.trace.as_json(),
        text,
        form,
        output,
        replayed.trace,
        language=language,
        document=document,
        replayed=replayed,
    )
    if code == 0 and output and form == "svg" and steps is None and len(replayed.run) > MAX_SLIDE_STEPS:
        hint = say("It covers {} steps. For panels that fit a slide, add --summary.", len(replayed.run))
        print_result(localize(hint, language or ENGLISH))
    return code


def _trace_format(
    form: str | None, output: Path | None, steps: object, *, summary: bool, verbose: bool
) -> str | None:
    """Return the format for ``show``. Raises WrongUsage if its options contradict each other."""
    if summary and verbose:
        raise WrongUsage("--verbose lists every step, and --summary only some; remove one of them")
    if summary and steps is not None:
        raise WrongUsage("--summary selects the steps itself; remove --steps or --summary")
    if steps is not None and form != "svg":
        raise WrongUsage("--steps selects the steps of a figure; add --format svg, or remove --steps")
    if summary and form is None and output is not None:
        form = "json"
    if summary and form not in {None, *SUMMARY_FORMATS}:
        raise WrongUsage(f"a summary cannot be written as {form}; use --format text, markdown or svg")
    return form


def _show_summary(replayed: Replay, form: str, output: Path | None, language: str) -> int:
    from seatrial.render.formats import render_summary  # noqa: PLC0415  # slow to import

    text, document = render_summary(replayed, ("text", form), language, for_paper=is_for_paper(output))
    return publish({}, lambda _: text, form, output, language=language, document=document)


@click.command()
@_trace_argument
@click.option(
    "--url",
    metavar="URL",
    help="Add this address, and a link that plays the trace there if it is a site of gallery --live.",
)
@trace_modules
@trace_drivers
@report_options(click.Choice([*FORMATS.choices, "bibtex"]))
def cite(
    trace: Path, drivers: tuple[str, ...], form: str | None, output: Path | None, url: str | None = None
) -> int:
    """Print a citation for TRACE, a file or a trace id, with the command that reproduces it.

    The trace is replayed first. An edited file is rejected, and the first difference is shown.
    With -o refs.bib, the entry is added to that bibliography, or updated there. Your own fields are kept.
    """
    cited = load(trace, drivers)
    citation = make_citation(cited, trace, url)
    whole = cited if cited.steps else replay(cited).trace  # a link has only the actions
    remember(whole.as_json())
    if url is not None and citation.link is None:
        print_error(f"warning: the citation has no link, because {citation.why_no_link}")
    if (file := f"{citation.id}.json") in citation.files and not Path(file).exists():
        print_error(
            f"readers need the trace; save it with seatrial show {citation.id} -o {file}, and publish it"
        )
    report = asdict(citation, filter=lambda field, value: value is not None and field.name != "why_no_link")
    return publish(report, lambda _: citation.bibtex if form == "bibtex" else str(citation), form, output)
