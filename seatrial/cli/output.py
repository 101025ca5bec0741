"""Print a report in the requested format, and save it to a file."""

from collections.abc import Callable, Sequence
from functools import cache
from pathlib import Path
from typing import TYPE_CHECKING

import click

from seatrial.checker.trace.embedded import EMBEDDING_FORMATS, embed_trace
from seatrial.checker.trace.file import Trace
from seatrial.checker.trace.recent import remember
from seatrial.cli._bibliography import add_entry
from seatrial.cli.errors import describe_user_error
from seatrial.cli.exit_codes import WRONG_USAGE, report_lost_output
from seatrial.cli.options import is_given
from seatrial.cli.screen import dump, print_coloured, print_result
from seatrial.cli.streams import print_error
from seatrial.core.encoding import Json
from seatrial.core.errors import WrongUsage
from seatrial.render import TRACE_FORMATS
from seatrial.render.images import IMAGE_SUFFIXES, convert_svg
from seatrial.render.language import ENGLISH
from seatrial.render.lines import Line, as_text
from seatrial.render.text.saved import describe_other_figure, describe_saved
from seatrial.support.atomic import is_stream, remove_file, write_file
from seatrial.support.files import is_input
from seatrial.support.printable import printable, printable_json
from seatrial.support.trace_detection import has_trace

if TYPE_CHECKING:
    from seatrial.checker.trace.replay import Replay
    from seatrial.render.bilingual import Caption
    from seatrial.render.narration.narrative import Narrative


verbose_option = click.option(
    "--verbose", is_flag=True, help="List every step and change of a trace whose text is abridged."
)
verbose_report_option = click.option(
    "--verbose",
    is_flag=True,
    help="Also list the properties, parameters and searches, and every step of a trace.",
)


def require_text(form: str | None, output: Path | None, *, verbose: bool) -> None:
    """Raise WrongUsage if ``--verbose`` is given, but no text will be printed."""
    if verbose and form not in {None, "text"} and output is None:
        raise WrongUsage(f"--verbose applies to text, and {form} has every step anyway; remove --verbose")


def opens_as_trace(form: str | None, output: Path | None) -> bool:
    """Return whether `publish` writes a file from which its trace can be replayed."""
    is_embedded = form in EMBEDDING_FORMATS and not is_given("form")
    return output is not None and (form in {None, "json"} or is_embedded)


def publish(  # noqa: C901  # one branch per format and destination
    report: Json,
    text: "Callable[[Narrative | None], str | Sequence[Line]]",
    form: str | None,
    output: Path | None,
    trace: Trace | None = None,
    *,
    language: str | None = None,
    claim: "Caption | None" = None,
    is_document: bool = False,
    document: str | None = None,
    embedded: Json = None,
    replayed: "Replay | None" = None,
) -> int:
    """Print a report or, with `output`, save it and print its text version.

    Args:
        report: The report as JSON.
        text: Renders the report as text or as coloured lines, given the narrative of its trace.
        form: The format. Defaults to text on the screen and JSON in a file.
        output: The ``--output`` path.
        trace: The report's trace. The formats in `TRACE_FORMATS` contain nothing else.
        language: The language of Markdown and SVG, and the initial language of an HTML page.
        claim: The claim that the trace supports or refutes, shown at the top of an HTML page.
        is_document: Whether the text is itself a file format, and so must be UTF-8 when redirected.
        document: The trace in the requested format, if the caller has already rendered it.
        embedded: The failure of an asyncio test, which a file must hold in place of a trace.
        replayed: The replay of the trace, if the caller already has it.

    Returns:
        0, or 2 if writing failed. A command may return its verdict's code instead: see `final_exit_code`.
    """
    remember([report, trace and trace.as_json()])
    language_of_text = language or ENGLISH

    @cache
    def lines() -> Sequence[Line]:
        rendered = text(None if trace is None else _narrative(trace, replayed))
        return [(rendered, None)] if isinstance(rendered, str) else rendered

    def render(form: str) -> str | None:
        if form == "json":
            return printable_json(report, indent=2) if output else dump(report)
        if form not in TRACE_FORMATS:
            return as_text(lines())
        if trace is None or document is not None:
            return document
        # Imported late to keep start-up fast.
        from seatrial.checker.trace.replay import replay  # noqa: PLC0415
        from seatrial.render.formats import render_in_format, render_summary  # noqa: PLC0415

        run = replayed or replay(trace)
        if form == "svg" and trace.captions:
            (figure,) = render_summary(run, [form], language_of_text, for_paper=is_for_paper(output))
            return figure
        return render_in_format(run, form, language, claim)

    is_written = print_coloured(lines()) if output else True
    form = form or ("json" if output else "text")
    content = render(form)
    if content is None:
        print_error(f"there is no trace to show as {form}: the verdict is {report['verdict']}")
        if output and not is_input(output):
            is_written &= _remove_earlier_result(output)
    elif output:
        is_replayable = opens_as_trace(form, output) and not is_document
        if is_replayable and form != "json" and (stored := embedded or (trace and trace.as_json())):
            content = embed_trace(content, form, stored)
        is_written &= save(output, f"{content}\n", bibtex_key=report["id"] if form == "bibtex" else None)
        if is_written:
            hinted = trace if is_replayable else None
            print_result(f"\n{describe_saved(output, hinted, language_of_text, form)}")
            if form == "svg" and trace is not None and document is None:
                for line in describe_other_figure(output, trace, language_of_text):
                    print_result(line)
    elif form == "text" and not is_document:
        is_written = print_coloured(lines())
    else:
        is_written = print_result(content, is_document=is_document or form in TRACE_FORMATS)
    return 0 if is_written else WRONG_USAGE


def is_for_paper(output: Path | None) -> bool:
    """Return whether a summary figure should be laid out for print."""
    return output is not None and output.suffix.lower() == ".pdf"


def _narrative(trace: Trace, replayed: "Replay | None") -> "Narrative | None":
    """Annotate a trace. If user code fails meanwhile, warn and return None, so the report still prints."""
    from seatrial.checker.trace.replay import replay  # noqa: PLC0415
    from seatrial.render.narration.narrator import narrate  # noqa: PLC0415  # as above

    try:
        return narrate(replayed or replay(trace), has_pictures=False)
    except Exception as error:
        message = describe_user_error(error)
        if message is None:  # a bug in seatrial
            raise
        print_error(f"the trace is shown without explanations: {message}")
        return None


def _remove_earlier_result(path: Path) -> bool:
    """Remove a file that would pass for this command's result. On failure, print why and return False."""
    try:
        remove_file(path)
    except OSError as error:
        report_lost_output(f"{path} holds an earlier result, and cannot be removed: {error.strerror}")
        return False
    return True


def save(path: Path, text: str, *, bibtex_key: str | None = None) -> bool:
    """Write a file. On failure, print the error and return False, so that the verdict is not lost."""
    try:
        write_text(path, text, bibtex_key=bibtex_key)
    except WrongUsage as error:
        report_lost_output(str(error))
        return False
    return True


def write_text(path: Path, text: str, *, bibtex_key: str | None = None) -> None:
    """Write a file, atomically where possible, with control characters escaped.

    A figure is converted if the name ends in ``.pdf`` or ``.png``. With a `bibtex_key`, the text is an entry
    to put into the bibliography at `path`. A file is copied first if it has a trace or work to lose.

    Raises WrongUsage on failure, and if an input would be overwritten.
    """
    text = printable(text)
    suffix = path.suffix.lower()
    content = convert_svg(text, suffix) if suffix in IMAGE_SUFFIXES else text.encode()
    try:
        if is_input(path) and not (has_trace(content) and has_trace(path.read_bytes())):
            raise WrongUsage(f"{path} is an input, and would be overwritten; choose another --output")
        if bibtex_key is not None and not is_stream(path):
            add_entry(path, bibtex_key, text)
        else:
            write_file(path, content)
    except OSError as error:
        raise WrongUsage(f"{path} cannot be written: {error.strerror}") from error
