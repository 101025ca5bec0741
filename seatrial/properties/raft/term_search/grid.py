"""The rule that generates the bounds of the term-by-term searches.

A search has a shape: the length of its logs, whether candidates compete, and whether servers crash. Each
shape gets as many terms as a budget allows. Searches that others contain are dropped.
"""

from collections.abc import Iterator
from math import comb
from typing import NamedTuple

MAX_TERMS = 5
"""Figure 8 needs four terms. Counting an old acknowledgement among three servers needs five."""

NEIGHBOURS = (2, 4, 5)
"""The sizes that a check of three servers also tries: both even ones, and the next odd one."""

BUDGET = 2_500
LARGE_BUDGET = 16_000
"""The estimated states of the deepest search, by default and for a larger model. Each takes a millisecond."""

SHARE = 0.4
"""The part of the budget for each other search."""


class Cell(NamedTuple):
    """The bounds of one search."""

    servers: int
    terms: int
    entries: int
    is_contested: bool
    has_crash: bool

    @property
    def size(self) -> float:
        """A rough number of states: the logs that servers can have, and their progress within a term."""
        logs = comb(self.terms + self.entries, self.entries)
        states: int = (
            comb(logs + self.servers - 1, self.servers) + self.terms**2 * (self.entries + 1) ** self.servers
        )
        return states * self.servers**2 / 2 if self.is_contested else states

    def contains(self, other: "Cell") -> bool:
        return self.servers == other.servers and all(
            own >= bound for own, bound in zip(self, other, strict=True)
        )


def grid(servers: int, neighbours: tuple[int, ...], terms: int, entries: int, budget: float) -> list[Cell]:
    """Return the searches with up to so many terms and entries, cheapest first."""
    cells = set(_deepest(Cell(servers, terms, 2, is_contested=False, has_crash=False), budget))
    shapes = [
        Cell(servers, terms, entries, is_contested=False, has_crash=False),
        Cell(servers, terms, 1, is_contested=False, has_crash=True),
        *(
            Cell(size, terms, length, is_contested=True, has_crash=True)
            for size in (servers, *neighbours)
            for length in (1, 2)
        ),
    ]
    for shape in shapes:
        cells.update(_deepest(shape, SHARE * (budget if shape.servers == servers else min(budget, BUDGET))))
    largest = (cell for cell in cells if not any(other.contains(cell) for other in cells - {cell}))
    return sorted(largest, key=lambda cell: (cell.size, cell))


def _deepest(shape: Cell, budget: float) -> Iterator[Cell]:
    """Yield the search of a shape with the most terms that a budget allows. It may allow none."""
    for terms in range(shape.terms, 0, -1):
        cell = shape._replace(terms=terms)
        if cell.size <= budget:
            yield cell
            return
