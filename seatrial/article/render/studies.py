"""Render simulation results and cluster-sizing tables for a terminal."""

from collections.abc import Iterable, Iterator
from fractions import Fraction

from rich.box import SIMPLE_HEAD
from rich.table import Table as Grid

from seatrial.article.render.formatter import Formatter
from seatrial.article.studies.practice import EXACT_TABLES
from seatrial.article.studies.study import Columns, Row, StudyResult
from seatrial.render.lines import paragraph, render_rich

WIDTH = 120
"""Wider than other output, because wrapped tables are unreadable."""


def render_study(result: StudyResult, formatter: Formatter) -> str:
    """Return a study's table, followed by its column notes and assumptions."""
    study = result.study
    mutant = "" if result.mutant is None else formatter(", with the mutant {}", result.mutant.__name__)
    lines = [
        *paragraph(formatter(study.description), "", ""),
        *paragraph(
            formatter("Up to {} trials per row, seed {}{}.", f"{result.trials:,}", result.seed, mutant),
            "",
            "",
        ),
        "",
        *table(formatter.columns(study.columns), result.summaries),
        "",
        *(line for note in study.notes for line in paragraph(formatter(note), "", "  ")),
        "",
        formatter("Assumptions:"),
        *(line for text in study.assumptions for line in paragraph(formatter(text), "  ", "    ")),
        *(["", formatter("Differences from the paper:")] if study.departures else []),
        *(line for text in study.departures for line in paragraph(formatter(text), "  ", "    ")),
    ]
    return "\n".join(lines)


def render_practice(up: Fraction, measured: StudyResult, formatter: Formatter) -> str:
    """Return the sizing tables for host availability `up`, and the measured write latency."""
    lines = paragraph(
        formatter("Each host is up with probability {}. All tables but the last are exact.", up), ""
    )
    for sizing in EXACT_TABLES.values():
        lines += ["", *paragraph(formatter(sizing.description), "", ""), ""]
        lines += table(formatter.columns(sizing.columns), sizing.rows(up))
        lines += paragraph(formatter("Assumption: {}", formatter(sizing.assumption)), "  ", "    ")
    return "\n".join([*lines, "", render_study(measured, formatter)])


def table(columns: Columns, rows: Iterable[Row]) -> Iterator[str]:
    """Yield the lines of a table."""
    grid = Grid(box=SIMPLE_HEAD, pad_edge=False, padding=(0, 1), collapse_padding=True)
    for heading in columns:
        grid.add_column(heading, justify="right", no_wrap=True)
    for row in rows:
        grid.add_row(*(format_cell(row) for format_cell in columns.values()))
    yield from filter(None, render_rich(grid, WIDTH))
