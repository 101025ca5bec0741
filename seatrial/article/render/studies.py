"""What was measured in time, and what is worth it, as tables for a terminal."""

from collections.abc import Iterable, Iterator
from fractions import Fraction

from rich.box import SIMPLE_HEAD
from rich.table import Table as Grid

from seatrial.article.render.words import Speaker
from seatrial.article.studies.practice import LEDGERS
from seatrial.article.studies.study import Columns, Conducted, Row
from seatrial.checker.render.text.lines import drawn, paragraph

WIDTH = 120
"""A table that is folded cannot be read: wider than other pages."""


def render_study(conducted: Conducted, tell: Speaker) -> str:
    """Return what came of a study: its table, what the columns mean, and what is assumed."""
    study = conducted.study
    mutant = "" if conducted.mutant is None else tell(", with the mutant {}", conducted.mutant.__name__)
    lines = [
        *paragraph(tell(study.sentence), "", ""),
        *paragraph(
            tell("Up to {} trials a row, seed {}{}.", f"{conducted.trials:,}", conducted.seed, mutant), "", ""
        ),
        "",
        *table(tell.columns(study.columns), conducted.summaries),
        "",
        *(line for note in study.notes for line in paragraph(tell(note), "", "  ")),
        "",
        tell("What is assumed:"),
        *(line for said in study.assumptions for line in paragraph(tell(said), "  ", "    ")),
        *(["", tell("Where this departs from the source:")] if study.departures else []),
        *(line for said in study.departures for line in paragraph(tell(said), "  ", "    ")),
    ]
    return "\n".join(lines)


def render_practice(up: Fraction, measured: Conducted, tell: Speaker) -> str:
    """Return all ledgers for the probability that a host is up, and the measured write latency."""
    lines = paragraph(tell("Each host is up with probability {}. All tables but the last are exact.", up), "")
    for ledger in LEDGERS.values():
        lines += ["", *paragraph(tell(ledger.sentence), "", ""), ""]
        lines += table(tell.columns(ledger.columns), ledger.rows(up))
        lines += paragraph(tell("Assumed: {}", tell(ledger.assumption)), "  ", "    ")
    return "\n".join([*lines, "", render_study(measured, tell)])


def table(columns: Columns, rows: Iterable[Row]) -> Iterator[str]:
    """Yield the lines of a table."""
    grid = Grid(box=SIMPLE_HEAD, pad_edge=False, padding=(0, 1), collapse_padding=True)
    for heading in columns:
        grid.add_column(heading, justify="right", no_wrap=True)
    for row in rows:
        grid.add_row(*(words(row) for words in columns.values()))
    yield from filter(None, drawn(grid, WIDTH))
