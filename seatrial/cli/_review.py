"""Write the report of ``check`` on a whole cluster as a document."""

import shlex
from collections.abc import Sequence
from itertools import pairwise

import click

from seatrial.checker.report import Report
from seatrial.checker.search.checkpoint import version
from seatrial.cli.limits import ARGUMENTS
from seatrial.render.language import ENGLISH
from seatrial.render.text._answer import Answer

OUTPUT_OPTIONS = ("-o", "--output")


def review_document(report: Report, answer: Answer, form: str | None, language: str | None) -> str | None:
    """Return the report as a document for a design review, in the `form` "markdown" or "html".

    Return None for any other form, or unless `_is_about_design` accepts the report.
    """
    if form not in {"markdown", "html"} or not _is_about_design(report):
        return None
    from seatrial.render._review import review_markdown, review_of  # noqa: PLC0415  # slow to import

    command = _command(click.get_current_context().meta[ARGUMENTS])
    review = review_of(report, answer, command, f"seatrial {version()}")
    if form == "markdown":
        return review_markdown(review, language or ENGLISH)
    from seatrial.render.html._review import review_html  # noqa: PLC0415  # Jinja is slow to import

    return review_html(review, report, language)


def _is_about_design(report: Report) -> bool:
    """Return whether a report suits a design review.

    It must be about a whole cluster, with parameters that do not select the model of an earlier release.
    If it has a trace, that must come from a search of failure sequences without a mutant.
    """
    case = report.case
    if case.scenario.failure_model() is None or case.is_outdated:
        return False
    return report.trace is None or (report.survival is not None and case.mutant is None)


def _command(arguments: Sequence[str]) -> str:
    """Return the command as it was typed, but without ``--output``, whose path only its author has."""
    kept = [
        word
        for before, word in pairwise(["", *arguments])
        if before not in OUTPUT_OPTIONS and not word.startswith(OUTPUT_OPTIONS)
    ]
    return shlex.join(["seatrial", "check", *kept])
