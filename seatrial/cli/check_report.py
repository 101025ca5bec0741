"""Print or save the report of ``seatrial check``."""

from functools import partial
from pathlib import Path

from attrs import evolve

from seatrial.checker.report import Report
from seatrial.cli._review import review_document, suits_document
from seatrial.cli.output import opens_as_trace, publish
from seatrial.cli.streams import print_error
from seatrial.render import TRACE_FORMATS
from seatrial.render.language import ENGLISH
from seatrial.render.text.check_answer import answer_of
from seatrial.render.text.summary import report_lines


def publish_report(
    report: Report,
    form: str | None,
    output: Path | None,
    language: str | None,
    *,
    verbose: bool,
    can_resume: bool,
) -> None:
    """Write a report in the format `form` to `output`, or print it. Notices go to standard error."""
    answer = answer_of(report)
    if opens_as_trace(form, output):  # the last line names the file instead
        answer = evolve(answer, replay=None)
    if can_resume:  # a notice says how
        answer = evolve(answer, next_step=None)
    text = partial(report_lines, report, language=language or ENGLISH, verbose=verbose, answer=answer)
    unmet = None if report.trace else report.finding
    document = review_document(answer, form, language, report, unmet) if suits_document(report) else None
    publish(report.as_json(), text, form, output, report.trace, language=language, document=document)
    is_bare_trace = form in TRACE_FORMATS and output is None
    _print_notices(report, is_bare_trace=is_bare_trace, can_resume=can_resume)


def _print_notices(report: Report, *, is_bare_trace: bool, can_resume: bool) -> None:
    if is_bare_trace and report.violated_without_mutant:
        print_error(
            f"the mutant {report.case.mutant} always agreed with the correct rule, "
            "so it did not cause this trace"
        )
    if can_resume:
        print_error(
            "to continue, run the same command with --resume DIR in place of --checkpoint DIR, and raise "
            "any limit that stopped the search; a --time-limit must also cover re-verifying the checkpoint"
        )
