"""Show the logs of a Raft failure as grids, with a row for each server and a column for each index."""

from collections.abc import Iterator, Mapping, Sequence
from itertools import zip_longest

from seatrial.aio.checking.failure import LogRow, Moment
from seatrial.core.scenario import Box, Figure

MAX_COLUMNS = 8
MAX_COMMAND = 10


def visible_indexes(moments: Sequence[Moment]) -> range:
    """Return the log indexes to show, at most `MAX_COLUMNS` of them.

    The range includes the first index at which the final logs differ, and the index before it.
    """
    logs = [zip(row.terms, row.commands, strict=True) for row in moments[-1].rows]
    columns = enumerate(zip_longest(*logs), 1)
    longest = max(len(row.terms) for moment in moments for row in moment.rows)
    difference = next((index for index, column in columns if len({*column}) > 1), longest)
    first = max(1, min(difference - 1, longest - MAX_COLUMNS + 1))
    return range(first, min(longest + 1, first + MAX_COLUMNS))


def abbreviations(moments: Sequence[Moment], indexes: range) -> dict[str, str]:
    """Give a short name to each visible command that is too long for a cell."""
    rows = [row for moment in moments for row in moment.rows]
    commands = [row.commands[index - 1] for index in indexes for row in rows if index <= len(row.commands)]
    long = dict.fromkeys(command for command in commands if len(command) > MAX_COMMAND)
    return {command: f"c{number}" for number, command in enumerate(long, 1)}


def figure_of(row: LogRow, indexes: range, names: Mapping[str, str]) -> Figure:
    """Return the figure of a server, with a box for each of its entries at `indexes`.

    `names` maps long commands to their abbreviations.
    """
    entries = enumerate(zip(row.commands, row.terms, row.committed, strict=True), 1)
    boxes = tuple(
        Box(names.get(command, command), term, is_committed)
        for index, (command, term, is_committed) in entries
        if index in indexes
    )
    later = len(row.terms) - indexes.stop + 1
    note = f"and {later} more" if later > 0 else ""
    return Figure(row.role, f"term {row.term}", row.term, note, boxes, stands_out=row.role == "leader")


def grid_lines(moments: Sequence[Moment]) -> Iterator[str]:
    """Yield the lines of a table for each moment. All tables have the same columns."""
    indexes = visible_indexes(moments)
    names = abbreviations(moments, indexes)
    heading = ["", "index" if indexes else "", *map(str, indexes)]
    tables = [
        [heading, *(_cells(row.host, figure_of(row, indexes, names)) for row in moment.rows)]
        for moment in moments
    ]
    columns = zip_longest(*(row for table in tables for row in table), fillvalue="")
    widths = [max(map(len, column)) for column in columns]
    yield "The logs, with each entry as term:command. The server knows those in brackets to be committed."
    for moment, table in zip(moments, tables, strict=True):
        yield f"\n{moment.caption}:"
        for row in filter(any, table):
            yield "  " + "  ".join(map(str.ljust, row, widths)).rstrip()
    if names:
        yield ""
        yield from (f"{name} is {command}" for command, name in names.items())


def _cells(host: str, figure: Figure) -> list[str]:
    cells = [
        f"[{box.epoch}:{box.text}]" if box.is_final else f"{box.epoch}:{box.text}" for box in figure.boxes
    ]
    return [host, f"{figure.role}, {figure.era}", *cells, *filter(None, [figure.note])]
