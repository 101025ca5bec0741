"""Resuming a search, after verifying that the model still behaves as the stored search assumed.

A search depends on the model only through its tables and through the answers of its properties. `_replay`
asks every stored reaction again, compares the digest of the resulting tables, and evaluates the properties on
every stored argument. Its cost does not grow with the number of states, and no name takes part in it.

Tables can also differ because the same behaviour is represented differently, and format 1 recorded too little
to compare them. The search is then *rebuilt*: it starts again in a new generation of the directory and trusts
nothing stored. Its `Baseline` only decides whether to refuse the checkpoint or to replace it.
"""

from collections.abc import Iterable
from typing import TYPE_CHECKING, Any

import numpy as np

from seatrial.checker.search.budget import raise_if_interrupted
from seatrial.checker.search.compiled.store.disk import Disk
from seatrial.checker.search.compiled.store.levels import Level
from seatrial.checker.search.folder import FORMAT, DamagedCheckpointError, Folder
from seatrial.checker.search.records import SearchMark
from seatrial.core.errors import Mistake, WrongUsage

if TYPE_CHECKING:
    from seatrial.checker.search.compiled.search import Exploration

OTHER_VALUES = "its transitions lead to states with other values"


def resume(search: "Exploration") -> tuple[Level, Level, int] | None:
    """Restore a search from its store; return the current level, the next one, and the rows expanded.

    Return None if it must start again. While it is being rebuilt, the search has a `baseline`.

    Raises WrongUsage if the checkpoint is damaged or the properties give different answers.
    """
    store = search.store
    assert isinstance(store, Disk)
    folder = store.folder
    assert isinstance(folder, Folder)
    while store.kept:
        mark = store.kept["search"] = folder.parse(store.kept["search"], SearchMark)
        if len(store.kept["levels"]) < 2 or len(store.origins.starts) < mark["counts"][1] + 2:
            raise folder.damaged("a level is missing")
        if folder.format == FORMAT and _replay(search, store, mark["digest"]):
            if why := _violated(search) or _changed_properties(search, mark):
                raise folder.refuse(why)
            if search.tables.numbered.aliases and _has_same_names(search, mark):
                raise folder.refuse(OTHER_VALUES)
            return _restore(search, store, mark)
        if search.baseline is None:
            search.baseline = Baseline(search, store, folder)
            folder.announce_repeat(mark["seconds"])
            folder.begin_rebuild()
        else:
            folder.restart_rebuild()
        store.load()
        search.reset()
    return None


def _replay(search: "Exploration", store: Disk, digest: str) -> bool:
    """Ask the model all that the stored search asked. Return whether the tables are the same."""
    tables, first = search.tables, search.system.initial()
    tables.numbered.adopt(store.numbers())
    try:
        tables.row_of(first, len(first.locals))
        for pairs in store.questions():
            if pairs.min() < 0 or (pairs.max(axis=0) >= (len(tables.locals), len(tables.events))).any():
                return False
            tables.fill(pairs)
        if search.digest() != digest:
            return False
        search.watch.look_at_first(first)
        search.watch.replay(store.arguments())
    except (DamagedCheckpointError, MemoryError):
        raise
    except (Exception, Mistake):  # noqa: BLE001
        raise_if_interrupted()
        # Once the numbering differs, the model gets impossible events. A real error recurs in the rebuild.
        return False
    return True


def _restore(search: "Exploration", store: Disk, mark: Any) -> tuple[Level, Level, int]:
    if mark.get("shared") and not search.has_nodes:
        raise WrongUsage(f"{store.folder.path} holds a search on a cluster. Add --cluster to resume it.")
    if len(mark["taken"]) != len(search.tables.actions):
        raise store.folder.damaged("the counts of actions do not match the actions")
    search.transitions, search.depth, search.bounds, search.orbits, search.stuck = mark["counts"]
    search.taken, search.seconds_before = np.array(mark["taken"], np.int64), mark["seconds"]
    *earlier, current, following = store.kept["levels"]
    if current["width"] != following["width"] or mark["done"] > current["size"]:
        raise store.folder.damaged("its levels do not match")
    if mark.get("shared"):  # the nodes have the rows
        level, after = store.level(len(search.system.processes)), store.level(len(search.system.processes))
        level.size = current["size"]
        return level, after, 0
    search.levels = [store.restore_level(stored, search.tables) for stored in earlier]
    level = store.restore_level(current, search.tables, 0 if search.keeps_rows else mark["done"])
    return level, store.restore_level(following, search.tables), mark["done"]


class Baseline:
    """The counts of a stored search, which its rebuild must reproduce."""

    def __init__(self, search: "Exploration", store: Disk, folder: Folder) -> None:
        self._search, self._store, self._folder = search, store, folder
        self._mark, self._parents = store.kept["search"], store.parents
        self._checksum = store.kept["logs"].get("prints", (0, 0))
        self._sizes = [size for size in folder.progress.get("levels", ()) if size]
        self._transitions, depth, *_ = self._mark["counts"]
        if len(self._sizes) <= depth:
            raise folder.damaged("a level is missing")
        self._sizes.append(0)
        self.depth: int = depth + (store.kept["levels"][-2]["size"] == 0)
        """The level in which the stored search stopped; after a complete search, the empty one."""
        self.done: int = self._mark["done"]
        """How many rows of that level it had expanded."""
        if self.done >= max(1, self._sizes[self.depth]):
            raise folder.damaged("its levels do not match")

    def check_properties(self) -> None:
        """Raise WrongUsage if a property is violated: no checkpoint is written after a violation."""
        if why := _violated(self._search):
            raise self._folder.refuse(why)

    def is_reached(self, level: Level, done: int) -> bool:
        """Return whether the rebuild has caught up. Raises WrongUsage if the level has another size."""
        depth = self._search.depth + (level.size == 0)
        if depth <= self.depth and level.size != self._sizes[depth]:
            raise self._folder.refuse(
                f"its transitions or bounds give {level.size:,} states at depth {depth}, "
                f"not {self._sizes[depth]:,}"
            )
        return (depth, done) >= (self.depth, self.done)

    def finish(self) -> None:
        """Accept the rebuild, whose states must be settled. Raises WrongUsage if the totals differ."""
        self.check_properties()
        search, states = self._search, sum(self._sizes)
        why = _changed_properties(search, self._mark)
        if (search.states, search.transitions) != (states, self._transitions):
            why = (
                f"its transitions or bounds give {search.states:,} states and {search.transitions:,} "
                f"transitions, not {states:,} and {self._transitions:,}"
            )
        elif not search.tables.numbered.aliases and _has_same_names(search, self._mark):
            count, total = self._store.checksum()  # a cluster has only the first levels here
            if count == self._checksum[0] and total != self._checksum[1]:
                why = OTHER_VALUES
        # Renaming a message can reorder a level. Its first rows are then other states, with other totals.
        if why and (
            not self.done or self._parents.starts_like(self._store.parents, self._complete_states() - 1)
        ):
            raise self._folder.refuse(why)
        self._folder.finish_rebuild()

    def _complete_states(self) -> int:
        return int(sum(self._sizes[: self.depth + 1]))


def _has_same_names(search: "Exploration", mark: Any) -> bool:
    """Return whether nothing was renamed, so that other fingerprints mean other values."""
    was, now = {*mark.get("vocabulary", ())}, search.tables.numbered.vocabulary(search.system.initial_locals)
    return bool(was and now) and (was <= now or now <= was)


def _violated(search: "Exploration") -> str | None:
    names = search.watch.violated
    return f"the part already searched now violates {_listed(names)}" if names else None


def _changed_properties(search: "Exploration", mark: Any) -> str | None:
    if names := search.inspector.asked ^ {*mark["asked"]}:
        return f"properties were added or removed ({_listed(names)})"
    if names := search.watch.witnesses.keys() ^ mark["witnesses"].keys():
        return f"different witnesses are reached ({_listed(names)})"
    return None


def _listed(names: Iterable[str]) -> str:
    return ", ".join(sorted(names))
