"""The table of a check's searches. Each has its own row, since bounds hold only in their combination."""

from collections.abc import Sequence

from seatrial.checker.report import Report, SearchSummary
from seatrial.render.lines import grid_lines, line_width, paragraph
from seatrial.render.text.extra_searches import all_searches, bounds_in_words, format_bounds
from seatrial.support.text import say

MIN_COLUMN = 10
MIN_PURPOSE_COLUMN = 16
"""The widths below which wrapped cells are hard to read, in a table without purposes and in one with them."""


def search_table(report: Report, language: str) -> list[str]:
    """Return the lines of a table with a row for each search, showing its bounds and its number of states.

    Each bound gets a column if they all fit. Otherwise only those that differ do, or else one column lists
    them.
    """
    searches = all_searches(report)
    described = [bounds_in_words(report.case, search) for search in searches]
    names = dict.fromkeys(name for bounds in described for name in bounds)
    rows = [{name: bounds.get(name, say("any")) for name in names} for bounds in described]
    columns = {name: [name, *(row[name] for row in rows)] for name in names}
    differing = [name for name in names if any(row[name] != rows[0][name] for row in rows)]
    before = []
    minimum = MIN_COLUMN
    if report.other_searches and not any(search.result.method for search in searches):
        before = [[say("search"), *(search.purpose for search in searches)]]
        minimum = MIN_PURPOSE_COLUMN
    states = [say("states"), *(_states(search, is_alone=len(searches) == 1) for search in searches)]
    common = {name: rows[0][name] for name in names if name not in differing and report.other_searches}
    varying = [*before, *(columns[name] for name in differing), states]
    tight = [max(len(word) for cell in column for word in cell.split()) for column in varying]
    widths = []
    if _fits([*before, *columns.values(), states], minimum):
        middle = list(columns.values())
        common = {}
    elif differing and _fits(varying, minimum):
        middle = [columns[name] for name in differing]
    elif differing and not before and sum(width + 2 for width in tight) <= line_width():
        middle = [columns[name] for name in differing]
        widths = tight
    else:
        first = {name: value for name, value in rows[0].items() if name not in common}
        changes = [{name: row[name] for name in names if row[name] != rows[0][name]} for row in rows[1:]]
        heading = say("bounds, where they differ from the first row") if changes else say("bounds")
        middle = [[heading, *map(format_bounds, (first, *changes))]]
    lines = grid_lines(list(zip(*before, *middle, states, strict=True)), language, widths)
    if common:
        lines += paragraph(say("in every search: {}", format_bounds(common)), "  ", language=language)
    return lines


def _states(search: SearchSummary, *, is_alone: bool) -> str:
    states = f"{search.result.states:,}"
    if search.result.violated:
        return say("VIOLATED")
    if search.result.stopped_by:
        return say("UNFINISHED at {}", states) if is_alone else say("UNFINISHED")
    return f"{states} *" if search.omits_added else states


def _fits(columns: Sequence[Sequence[str]], minimum: int) -> bool:
    """Return whether no word has to be split. A table wraps its widest columns to one common width."""
    words = [word for column in columns for cell in column for word in cell.split()]
    wrapped = max(minimum, *map(len, words))
    return sum(min(wrapped, max(map(len, column))) + 2 for column in columns) <= line_width()
