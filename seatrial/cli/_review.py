"""Write a report that has no trace, or that is about the design of a cluster, as a document."""

import shlex
from itertools import pairwise

import click

from seatrial.checker.finding import Finding
from seatrial.checker.report import Report
from seatrial.checker.search.checkpoint import version
from seatrial.cli.limits import ARGUMENTS
from seatrial.render.language import ENGLISH
from seatrial.render.text.answer import Answer

OUTPUT_OPTIONS = ("-o", "--output")


def review_document(
    answer: Answer,
    form: str | None,
    language: str | None,
    report: Report | None = None,
    unmet: Finding | None = None,
) -> str | None:
    """Return an answer as a document, or None unless the `form` is "markdown" or "html".

    With the `report` of a check of a whole cluster, the document is a design review. `unmet` is a failing run
    that has no trace.
    """
    if form not in {"markdown", "html"}:
        return None
    from seatrial.render.review import review_markdown, review_of  # noqa: PLC0415  # slow to import

    design = report if report and _is_about_design(report) else None
    review = review_of(design, answer, _command(click.get_current_context()), f"seatrial {version()}", unmet)
    if form == "markdown":
        return review_markdown(review, language or ENGLISH)
    from seatrial.render.html.review import review_html  # noqa: PLC0415  # Jinja is slow to import

    return review_html(review, design, language)


def suits_document(report: Report) -> bool:
    """Return whether a report has no trace, or one that only shows an outage of a cluster's design."""
    is_outage = _is_about_design(report) and report.survival is not None and report.case.mutant is None
    return report.trace is None or is_outage


def _is_about_design(report: Report) -> bool:
    """Return whether a report is about a whole cluster, and not on the model of an earlier release."""
    return report.case.scenario.failure_model() is not None and not report.case.is_outdated


def _command(context: click.Context) -> str:
    """Return the command as it was typed, but without ``--output``, whose path only its author has."""
    kept = [
        word
        for before, word in pairwise(["", *context.meta[ARGUMENTS]])
        if before not in OUTPUT_OPTIONS and not word.startswith(OUTPUT_OPTIONS)
    ]
    return shlex.join(["seatrial", str(context.command.name), *kept])
