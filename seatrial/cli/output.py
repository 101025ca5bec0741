"""Print a report in the requested format, and save it to a file."""

import shlex
import sys
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import TYPE_CHECKING

import click

from seatrial.checker.trace._embedded import EMBEDDING_FORMATS, embed_trace
from seatrial.checker.trace.file import Trace
from seatrial.checker.trace.recent import remember
from seatrial.cli._bibliography import with_entry
from seatrial.cli.errors import describe_user_error
from seatrial.cli.exit_codes import WRONG_USAGE, report_lost_output
from seatrial.cli.screen import dump, print_coloured, print_result
from seatrial.cli.streams import print_error
from seatrial.core.encoding import Json
from seatrial.core.errors import WrongUsage
from seatrial.render import TRACE_FORMATS
from seatrial.render.images import IMAGE_SUFFIXES, convert_svg
from seatrial.render.language import ENGLISH
from seatrial.render.text.saved import describe_other_figure, describe_saved
from seatrial.support._backup import back_up, is_unedited
from seatrial.support.atomic import has_trace, is_stream, overwrite, write_file
from seatrial.support.files import is_input
from seatrial.support.printable import printable, printable_json

if TYPE_CHECKING:
    from seatrial.checker.narration.narrative import Narrative
    from seatrial.render.bilingual import Caption
    from seatrial.render.lines import Line


KNOWN_SUFFIXES = (
    *(".bib", ".csv", ".docx", ".dot", ".htm", ".html", ".md", ".mmd", ".pptx", ".py", ".rst", ".tex"),
    *(".eps", ".gif", ".jpeg", ".jpg", ".pdf", ".png", ".svg", ".webp", ".xml"),
)
"""The suffixes of files in which nobody expects JSON."""

verbose_option = click.option(
    "--verbose", is_flag=True, help="List every step and change of a trace whose text is abridged."
)
verbose_report_option = click.option(
    "--verbose", is_flag=True, help="Add action counts and other statistics, and every step of a trace."
)


def require_text(form: str | None, output: Path | None, *, verbose: bool) -> None:
    """Raise WrongUsage if ``--verbose`` is given, but no text will be printed."""
    if verbose and form not in {None, "text"} and output is None:
        raise WrongUsage(f"--verbose applies to text, and {form} has every step anyway; remove --verbose")


def publish(  # noqa: C901  # one branch per format and destination
    report: Json,
    text: "Callable[[Narrative | None], str]",
    form: str | None,
    output: Path | None,
    trace: Trace | None = None,
    *,
    language: str | None = None,
    claim: "Caption | None" = None,
    is_document: bool = False,
    document: str | None = None,
    summary: "Callable[[Narrative | None], list[Line]] | None" = None,
    embeds_report: bool = False,
) -> int:
    """Print a report or, with `output`, save it and print its text version.

    Args:
        report: The report as JSON.
        text: Renders the report as text, given the narrative of its trace.
        form: The ``--format`` value. Defaults to text on the screen and JSON in a file, but see `format_of`.
        output: The ``--output`` path.
        trace: The report's trace. The formats in `TRACE_FORMATS` contain nothing else.
        language: The language of Markdown and SVG, and the initial language of an HTML page.
        claim: The claim that the trace supports or refutes, shown at the top of an HTML page.
        is_document: Whether the text is itself a file format, and so must be UTF-8 when redirected.
        document: The trace in the requested format, if the caller has already rendered it.
        summary: Renders the coloured lines that replace the text on a terminal.
        embeds_report: Whether the report is a trace that must open from the file, whatever its format.

    Returns:
        0, or 2 if writing failed. A command may return its verdict's code instead: see `final_exit_code`.
    """
    if trace is not None or (isinstance(report, dict) and "verdict" in report):
        form = format_of(form, output)
    remember([report, trace and trace.as_json()])

    def render(form: str, *, is_file: bool) -> str | None:
        if form == "json":
            return printable_json(report, indent=2) if is_file else dump(report)
        if form not in TRACE_FORMATS:
            return text(None if trace is None else _narrative(trace))
        if trace is None or document is not None:
            return document
        # Imported late to keep start-up fast.
        from seatrial.checker.trace.replay import replay  # noqa: PLC0415
        from seatrial.render.formats import render_in_format, render_summary  # noqa: PLC0415

        replayed = replay(trace)
        if form == "svg" and trace.captions:
            (figure,) = render_summary(replayed, [form], language or ENGLISH, for_paper=is_for_paper(output))
            return figure
        return render_in_format(replayed, form, language, claim)

    on_screen: str | None = ""
    if summary and sys.stdout.isatty() and (output or form in {None, "text"}):
        is_written = print_coloured(summary(None if trace is None else _narrative(trace)))
    else:
        on_screen = render("text" if output else form or "text", is_file=False)
        is_written = on_screen is None or print_result(
            on_screen, is_document=output is None and (is_document or form in TRACE_FORMATS)
        )
    in_file = render(form or "json", is_file=True) if output else on_screen
    if output:
        _warn_about_suffix(output, form, trace)
    if in_file is None:
        unchanged = f"; {output} keeps its earlier content" if output and output.is_file() else ""
        print_error(f"there is no trace to show as {form}: the verdict is {report['verdict']}{unchanged}")
    elif output:
        if embeds_report and form is not None and form in EMBEDDING_FORMATS:
            in_file = embed_trace(in_file, form, report)
        is_written &= save(output, f"{in_file}\n", bibtex_key=report["id"] if form == "bibtex" else None)
        if is_written:
            hinted = trace if form in {None, "json"} else None
            print_result(f"\n{describe_saved(output, hinted, language or ENGLISH, form)}")
            if form == "svg" and trace is not None and document is None:
                for line in describe_other_figure(output, trace, language or ENGLISH):
                    print_result(line)
    return 0 if is_written else WRONG_USAGE


def _warn_about_suffix(output: Path, form: str | None, trace: Trace | None) -> None:
    """Warn if the name of a file suggests another format than it will have."""
    suffix = output.suffix.lower()
    if suffix in {".jpg", ".jpeg", ".eps"}:
        remedy = "for a picture, write an .svg, .pdf or .png file"
        print_error(f"warning: {output} will contain {(form or 'json').upper()}; {remedy}")
    elif form is None and suffix == ".html" and trace is not None:
        command = [
            "seatrial",
            "show",
            str(output),
            "--format",
            "html",
            "-o",
            str(output.with_suffix(".page.html")),
        ]
        remedy = f"for a page, add --format html, or run {shlex.join(command)}"
        print_error(f"warning: {output} will contain JSON; {remedy}")
    elif form is None and suffix in {*KNOWN_SUFFIXES, ".txt"}.difference(IMAGE_SUFFIXES):
        print_error(f"warning: {output} will contain JSON; add --format to choose another format")


def format_of(form: str | None, output: Path | None) -> str | None:
    """Return the requested format of a trace. An SVG, PDF or PNG file implies a figure."""
    is_figure = output is not None and output.suffix.lower() in {".svg", *IMAGE_SUFFIXES}
    return "svg" if form is None and is_figure else form


def is_for_paper(output: Path | None) -> bool:
    """Return whether a summary figure should be laid out for print."""
    return output is not None and output.suffix.lower() == ".pdf"


def format_for(output: Path | None, formats: Mapping[str, str]) -> str | None:
    """Return the format for the suffix of a file, or None if it has no known one.

    Raises WrongUsage for a suffix that stands for none of the command's `formats`.
    """
    name = "" if output is None else output.name.lower()
    for suffix in sorted(formats, key=len, reverse=True):
        if name.endswith(suffix):
            return formats[suffix]
    if name.endswith(KNOWN_SUFFIXES):
        raise WrongUsage(f"this command cannot write {output}; end its name in {', '.join(formats)}")
    return None


def _narrative(trace: Trace) -> "Narrative | None":
    """Annotate a trace. If user code fails meanwhile, warn and return None, so the report still prints."""
    from seatrial.checker.narration.narrator import narrate  # noqa: PLC0415  # as above
    from seatrial.checker.trace.replay import replay  # noqa: PLC0415

    try:
        return narrate(replay(trace), has_pictures=False)
    except Exception as error:
        message = describe_user_error(error)
        if message is None:  # a bug in seatrial
            raise
        print_error(f"the trace is shown without explanations: {message}")
        return None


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
    to put into the bibliography at `path`. A file is copied first if the user's work in it could be lost.

    Raises WrongUsage on failure, and if an input would be overwritten.
    """
    text = printable(text)
    suffix = path.suffix.lower()
    content = convert_svg(text, suffix) if suffix in IMAGE_SUFFIXES else text.encode()
    try:
        if is_input(path) and not (has_trace(content) and has_trace(path.read_bytes())):
            raise WrongUsage(f"{path} is an input, and would be overwritten; choose another --output")
        if bibtex_key is not None and path.is_file() and not is_stream(path):
            _update_bibliography(path, bibtex_key, text)
        else:
            write_file(path, content)
    except OSError as error:
        raise WrongUsage(f"{path} cannot be written: {error.strerror}") from error


def _update_bibliography(path: Path, key: str, entry: str) -> None:
    """Put an entry into a bibliography, which needs a copy only if a value of the user's may be replaced."""
    content, has_replaced = with_entry(path, key, entry)
    if is_unedited(path):
        write_file(path, content)
        return
    if has_replaced:
        back_up(path, content)
    overwrite(path, content)  # `write_file` would record the user's entries as seatrial's
