"""Render the review of a whole cluster as a self-contained, bilingual page, with a picture of its hosts."""

from attrs import evolve
from markupsafe import Markup

from seatrial.checker.case import recorded_case
from seatrial.checker.description.describer import Describer
from seatrial.checker.report import Report
from seatrial.checker.sequences.graph import failure_model_of
from seatrial.checker.stepping.run import Run
from seatrial.render import review as wording
from seatrial.render.bilingual import HTML_LANGUAGES, to_bilingual
from seatrial.render.html.page import render
from seatrial.render.pictures.strip import picture_series
from seatrial.render.text.survival import split_table, table_headings


def review_html(review: wording.Review, design: Report | None, language: str | None) -> str:
    """Return a design review as an HTML page. Without a `language`, it opens in that of the browser."""
    return render(
        "review.html.jinja",
        to_bilingual(review.title),
        language=language and HTML_LANGUAGES[language],
        assets=["review.css"],
        review=review,
        words=wording,
        tables=[(table_headings(rows), rows) for rows in split_table(review.table)],
        figures=_figures(design) if design else [],
    )


def _figures(report: Report) -> list[Markup]:
    """Draw the cluster before its first failure, in each language."""
    case = report.case
    if report.trace is not None and case.start is None:  # the outage may need another placement of the pods
        case = recorded_case(report.trace)
    case = evolve(case, checked=())  # the report has any violation already
    run = Run(case)
    if report.survival:  # otherwise the bounds may be too small to elect a leader
        failure_model_of(case)(run, set()).settle()
    picture = Describer(case.scenario).picture(run.state.locals)
    if picture is None:
        return []
    drawings = (picture_series([(picture, None)], code, has_legend=True) for code in HTML_LANGUAGES)
    return [Markup(svg) for (svg,) in drawings]  # noqa: S704  # the XML writer has escaped all text
