"""The rule that generates the bounds of the term-by-term searches.

A search has a shape: the length of its logs, and whether it has competing candidates, a crash or batches.
Each shape gets as many terms as a budget allows. Searches that others contain are dropped.
"""

from itertools import takewhile
from math import comb, inf
from operator import ge
from typing import NamedTuple

MAX_TERMS = 5
"""Figure 8 needs four terms. Counting an old acknowledgement among three servers needs five."""

MAX_ENTRIES = 3

NEIGHBOURS = (2, 4, 5)
"""The other group sizes that a check of three servers tries: the adjacent even ones, and the next odd one."""

BUDGET = 2_500
LARGE_BUDGET = 16_000
"""The estimated states allowed for the deepest search: `BUDGET` by default, and this for a larger model.

A state takes about a millisecond.
"""

SHARE = 0.4
"""The fraction of the budget that each search other than the deepest gets."""


class Cell(NamedTuple):
    """The bounds of one term-by-term search. If it `is_contested`, a term can have several candidates."""

    servers: int
    terms: int
    entries: int
    is_contested: bool = False
    has_crash: bool = False
    requests: float = inf
    has_batches: bool = False

    @property
    def size(self) -> float:
        """An estimate of the search's states, from the servers' possible logs and progress within a term."""
        entries = int(min(self.entries, self.requests))
        logs = comb(self.terms + entries, entries)
        states: int = comb(logs + self.servers - 1, self.servers)
        states += self.terms**2 * (entries + 1) ** self.servers
        return float(states * self.servers**2 / 2 if self.is_contested else states)

    def contains(self, other: "Cell") -> bool:
        """Return whether this search covers `other`: same servers and batching, and no lower bound."""
        is_alike = self.servers == other.servers and self.has_batches == other.has_batches
        return is_alike and all(map(ge, self, other))


def grid(servers: int, neighbours: tuple[int, ...], terms: int, entries: int, budget: float) -> list[Cell]:
    """Return the bounds of the term-by-term searches to run, cheapest first.

    Args:
        servers: The size of the group.
        neighbours: Other sizes, which get only the searches with competing candidates.
        terms: The most terms that a search may have.
        entries: The log length of the searches with long logs.
        budget: The estimated states allowed for the deepest search.
    """
    requests = inf if servers < 5 else entries  # without a limit, long logs then take four times as long
    cells = {
        _deepest(Cell(servers, terms, 2), budget),  # Figure 8, and most other bugs of several leaders
        _deepest(Cell(servers, terms, 1), SHARE * budget),
        _deepest(Cell(servers, terms, entries, requests=requests), SHARE * budget),
        _deepest(Cell(servers, terms, entries, has_batches=True), SHARE * budget / 2),
        # A mutant's leaders may append entries of their own, which need room.
        _deepest(Cell(servers, terms, entries, has_crash=True, requests=1), SHARE * budget),
    }
    for size in (servers, *neighbours):
        share = SHARE * (budget if size == servers else min(budget, BUDGET))
        for length in (1, 2):
            cells.add(_deepest(Cell(size, terms, length, is_contested=True, has_crash=True), share))
    found = {cell for cell in cells if cell is not None}
    largest = (cell for cell in found if not any(other.contains(cell) for other in found - {cell}))
    return sorted(largest, key=lambda cell: (cell.size, cell))


def _deepest(shape: Cell, budget: float) -> Cell | None:
    """Return `shape` with its terms lowered until it fits `budget`, or None if even one term does not."""
    cells = (shape._replace(terms=terms) for terms in range(1, shape.terms + 1))
    return max(takewhile(lambda cell: cell.size <= budget, cells), default=None)
