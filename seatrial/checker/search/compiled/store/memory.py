"""Where a search keeps what grows with its states: which were visited, the rows, the origins.

One search for several stores. It *expands* a batch of rows and offers what they lead to; the store *settles*
which of it is new, and tells it by keys: the row in its level << 16 | the place of the action among the
candidates. Their order is that of discovery, whatever the order in which they were offered. Then the search
*builds* these rows. The store in memory settles at once; others settle when they must, at the latest at the
end of a level.
"""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

import numpy as np

from seatrial.checker.search.compiled.arrays import Array, Visited
from seatrial.checker.search.compiled.store.levels import InMemory, Level, Origins
from seatrial.checker.search.compiled.tables import Tables
from seatrial.checker.search.compiled.watch import Watch
from seatrial.checker.search.compiled.worker import Crew
from seatrial.core.encoding import Json

NONE: Array = np.empty(0, np.uint64)


class Store:
    """All in memory; what was found is settled at once."""

    keeps = False
    """Whether it can be kept for a later run."""
    memory: int | None = None
    """With how many bytes the whole program is to get along; None: the store sets no limit."""
    kept: Any = None
    """What the search said of itself when it was last kept; None: it begins."""

    def __init__(self) -> None:
        self.visited = Visited()
        self.origins = Origins(InMemory(), InMemory())

    @property
    def is_full(self) -> bool:
        """Whether it must settle before more is offered."""
        return False

    @property
    def is_due(self) -> bool:
        """Whether it is time to settle, and to `keep` how far the search is."""
        return False

    @property
    def states(self) -> int:
        """How many states were visited, as far as that is settled."""
        return self.visited.states

    def begin(self, prints: Array, buckets: Array) -> None:
        """Take the first state as visited."""
        self.visited.put(prints, buckets)

    def level(self, width: int) -> Level:
        """Return a level without a row."""
        return Level(width)

    def offer(self, crew: Crew, first: int) -> bool:
        """Take what the workers found in a block that begins with this row of the level.

        Return whether they know now what of it is new; if not, `settle` will tell.
        """
        del first  # the workers build what is new before they go on
        crew.admit(self.visited)
        return True

    def settle(self) -> Array:
        """Return the keys of what is new of all that was offered and not told to the workers, ascending."""
        return NONE

    def asked(self, keys: Array) -> None:
        """Take note of what the model was asked at once: local state << 32 | event, ascending."""

    def questions(self) -> Iterable[Array]:
        """Return all that was `asked` before the search was kept, as `Tables.fill` takes it."""
        return ()

    def attach(self, tables: Tables, watch: Watch) -> None:
        """Start recording what a later run needs to verify the model."""

    def keep(self, levels: Sequence[Level], search: Mapping[str, Json], told: Mapping[str, Json]) -> None:
        """Write down how far the search is, with the levels that it still needs; `told` is for people."""
