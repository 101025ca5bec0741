"""Draw the picture of every reachable state in advance, for a play page that has no server.

Many states share a picture, and pictures share most of their lines. Each is stored once.
"""

from collections.abc import Hashable, Sequence
from itertools import groupby
from typing import TYPE_CHECKING, TypeVar

from seatrial.checker.case import Case
from seatrial.checker.search.verdict import Limits, ProgressCallback
from seatrial.core.encoding import Json
from seatrial.core.picture import Picture
from seatrial.render.bilingual import HTML_LANGUAGES
from seatrial.render.language import localize
from seatrial.render.pictures.blocks import document, draw_legend, stack
from seatrial.render.pictures.hosts import draw_pictures, picture_legend
from seatrial.render.pictures.strip import PADDING

if TYPE_CHECKING:
    from seatrial.teaching.transition_table import TransitionTable

MAX_STATES, MAX_ROWS, MAX_PICTURES = 2_000_000, 50_000, 2_000
"""Limits on the states to search, their combinations of local states, and the distinct pictures."""

T = TypeVar("T", bound=Hashable)


def initial_picture(case: Case) -> Picture | None:
    """Return the picture of the initial state, or None if the scenario has no pictures."""
    return case.scenario.description.picture(case.system.initial_locals)


def draw_bilingual(picture: Picture | None) -> list[str]:
    """Return a picture as SVG in English and in Chinese, or nothing if there is no picture."""
    return [] if picture is None else [_draw(picture, language) for language in HTML_LANGUAGES]


def _draw(picture: Picture, language: str) -> str:
    """Draw a picture and its legend. It keeps its classes, by which the page compares two pictures."""
    (block,) = draw_pictures([picture], None, language)
    legend = draw_legend(picture_legend([picture], language), block.width)
    facts = "; ".join(localize(fact.text, language) for fact in picture.facts)
    return document(stack((block, legend), PADDING), facts, language)


def tabulate_pictures(
    case: Case, table: "TransitionTable", max_states: int, on_progress: ProgressCallback
) -> dict[str, Json] | None:
    """Return the pictures of all reachable states, or None if there are none or too many.

    ``nodes`` is a decision diagram whose root is the last node. A node maps one process's local state to the
    node for the next process, and for the last process to an index into ``drawings``. A drawing has a list of
    indices into ``lines`` for each language.
    """
    from seatrial.teaching.transition_table import reachable_rows  # noqa: PLC0415  # stories need no NumPy

    if initial_picture(case) is None:
        return None
    rows = reachable_rows(table, Limits(states=min(max_states, MAX_STATES)), on_progress)
    if rows is None or len(rows) > MAX_ROWS:
        return None
    pictures: dict[Picture | None, int] = {}
    paths = []
    for row in rows.tolist():
        picture = case.scenario.description.picture(tuple(table.locals[local] for local in row))
        paths.append((*row, _intern(pictures, picture)))
        if len(pictures) > MAX_PICTURES:
            return None
    lines: dict[str, int] = {}
    drawings: Json = [
        [[_intern(lines, line) for line in svg.split("\n")] for svg in draw_bilingual(picture)]
        for picture in pictures
    ]
    return {"nodes": _decision_diagram(paths), "drawings": drawings, "lines": [*lines]}


def _decision_diagram(paths: Sequence[tuple[int, ...]]) -> Json:
    """Return the nodes of a trie in which equal subtrees are shared, with the root last.

    A path is a sequence of keys followed by a value. A node maps a key to the next node's index, or to the
    value.
    """
    nodes: dict[tuple[tuple[int, int], ...], int] = {}
    level = sorted(paths)
    while len(level[0]) > 1:
        level = [
            (*prefix, _intern(nodes, tuple((path[-2], path[-1]) for path in group)))
            for prefix, group in groupby(level, lambda path: path[:-2])
        ]
    return [{str(local): child for local, child in node} for node in nodes]


def _intern(numbers: dict[T, int], item: T) -> int:
    return numbers.setdefault(item, len(numbers))
