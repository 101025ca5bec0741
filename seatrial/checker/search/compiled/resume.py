"""Resuming a search, after verifying that the model still behaves as the stored search assumed.

A search depends on the model only through its tables and its property results. `_replay` re-evaluates every
stored reaction, compares the digest of the resulting tables, and evaluates the properties on every stored
argument. Its cost does not grow with the number of states, and it does not depend on names.

Tables can also differ because the same behaviour is represented differently, and format 1 recorded too little
to compare them. The search is then *rebuilt*: it starts again in a new generation of the directory and trusts
nothing stored. Its `Baseline` only finds out whether the results differ; see `Checkpoint.handle_difference`.
"""

from collections.abc import Callable, Iterable
from typing import Any

import numpy as np

from seatrial.checker.search.budget import raise_if_interrupted
from seatrial.checker.search.checkpoint import FORMAT, Checkpoint, DamagedCheckpointError
from seatrial.checker.search.compiled.expansion import Expansion
from seatrial.checker.search.compiled.levels import Level
from seatrial.checker.search.compiled.store.disk import DiskStore
from seatrial.checker.search.records import SearchRecord
from seatrial.core.errors import ModelError, WrongUsage

OTHER_VALUES = "its transitions lead to states with other values"

Position = tuple[Level, Level, int]
"""The current level, the next one, and the number of rows already expanded."""


def resume(search: Expansion, digest: Callable[[], str]) -> tuple[Position | None, "Baseline | None"]:
    """Restore a search from the checkpoint in its store, after verifying it against the current model.

    `digest` returns the digest of the search's current tables.

    Returns:
        The position at which to continue, or None to start from the initial state. With it, the `Baseline` to
            compare with if the search is being rebuilt, or else None.

    Raises:
        WrongUsage: If the checkpoint is damaged, or an edit has changed the results of the properties.
    """
    store = search.store
    assert isinstance(store, DiskStore)
    checkpoint = store.checkpoint
    assert isinstance(checkpoint, Checkpoint)
    baseline = None
    while store.saved:
        record = store.saved["search"] = checkpoint.parse(store.saved["search"], SearchRecord)
        _, depth, *_ = record["counts"]
        if len(store.saved["levels"]) < 2 or len(store.predecessors.starts) < depth + 2:
            raise checkpoint.damaged("a level is missing")
        reason = None
        if checkpoint.format == FORMAT and _replay(search, store, digest, record["digest"]):
            reason = _describe_violations(search) or _describe_property_changes(search, record)
            if not reason and search.tables.hasher.aliases and _has_same_names(search, record):
                reason = OTHER_VALUES
            if not reason:
                return _restore(search, store, record), baseline
        if baseline is not None:  # the record is that of an unfinished rebuild
            checkpoint.restart_rebuild()
        elif reason:
            checkpoint.handle_difference(reason)
        else:
            baseline = Baseline(search, store, checkpoint)
            checkpoint.announce_repeat(record["seconds"])
            checkpoint.begin_rebuild()
        store.load()
        search.reset()
    return None, baseline


def _replay(search: Expansion, store: DiskStore, digest: Callable[[], str], expected: str) -> bool:
    """Evaluate a checkpoint's reactions on the current model, and return whether `digest` is `expected`.

    If it is, the properties are also evaluated on the stored arguments. An exception in the model gives
    False.
    """
    tables, first = search.tables, search.system.initial()
    tables.hasher.adopt(store.stored_hashes())
    try:
        tables.row_of(first)
        for pairs in store.queries():
            if pairs.min() < 0 or (pairs.max(axis=0) >= (len(tables.locals), len(tables.events))).any():
                return False
            tables.fill(pairs)
        if digest() != expected:
            return False
        search.monitor.check_initial(first)
        search.monitor.replay(store.arguments())
    except (DamagedCheckpointError, MemoryError):
        raise
    except (Exception, ModelError):  # noqa: BLE001
        raise_if_interrupted()
        # Once the numbering differs, the model gets impossible events. A real error recurs in the rebuild.
        return False
    return True


def _restore(search: Expansion, store: DiskStore, record: Any) -> Position:
    if record.get("shared") and not search.shares_ids:
        raise WrongUsage(f"{store.checkpoint.path} holds a search on a cluster. Add --cluster to resume it.")
    if len(record["taken"]) != len(search.tables.actions):
        raise store.checkpoint.damaged("the counts of actions do not match the actions")
    search.transitions, search.depth, search.bounds_reached, search.orbits, search.deadlocked_row = record[
        "counts"
    ]
    search.taken, search.seconds_before = np.array(record["taken"], np.int64), record["seconds"]
    *earlier, current, following = store.saved["levels"]
    if current["width"] != following["width"] or record["done"] > current["size"]:
        raise store.checkpoint.damaged("its levels do not match")
    if record.get("shared"):  # the nodes have the rows
        width = len(search.system.processes)
        level = store.level(width)
        level.size = current["size"]
        return level, store.level(width), 0
    search.levels = [store.restore_level(stored, search.tables) for stored in earlier]
    level = store.restore_level(current, search.tables, 0 if search.keeps_rows else record["done"])
    return level, store.restore_level(following, search.tables), record["done"]


class Baseline:
    """The counts of a stored search, which a rebuild must reproduce when it repeats that search.

    Its methods pass a difference to `Checkpoint.handle_difference`, which may raise WrongUsage.
    """

    def __init__(self, search: Expansion, store: DiskStore, checkpoint: Checkpoint) -> None:
        self._search, self._store, self._checkpoint = search, store, checkpoint
        self._difference: str | None = None
        self._record, self._parents = store.saved["search"], store.parents
        self._checksum = store.saved["logs"].get("prints", (0, 0))
        self._sizes = [size for size in checkpoint.progress.get("levels", ()) if size]
        self._transitions, depth, *_ = self._record["counts"]
        if len(self._sizes) <= depth:
            raise checkpoint.damaged("a level is missing")
        self._sizes.append(0)
        self.depth: int = depth + (store.saved["levels"][-2]["size"] == 0)
        """The level in which the stored search stopped; after a complete search, the empty one."""
        self.done: int = self._record["done"]
        """How many rows of that level it had expanded."""
        if self.done >= max(1, self._sizes[self.depth]):
            raise checkpoint.damaged("its levels do not match")

    def check_properties(self) -> None:
        """Report a difference if the rebuild has violated a property.

        The stored search had no violation, because no checkpoint is written after one.
        """
        if reason := _describe_violations(self._search):
            self._checkpoint.handle_difference(reason)

    def is_reached(self, level: Level, done: int) -> bool:
        """Return whether it is time to call `finish`, once `done` rows of `level` have been expanded.

        It is when the rebuild has reached the stored position, or when the level's size differs from the
        stored one.
        """
        depth = self._search.depth + (level.size == 0)
        if depth <= self.depth and level.size != self._sizes[depth]:
            self._difference = (
                f"its transitions or bounds give {level.size:,} states at depth {depth}, "
                f"not {self._sizes[depth]:,}"
            )
        return self._difference is not None or (depth, done) >= (self.depth, self.done)

    def finish(self) -> None:
        """Report any difference from the stored search, and mark the rebuild as complete.

        The rebuild must have no pending states.
        """
        if reason := self._difference or _describe_violations(self._search) or self._compare_totals():
            self._checkpoint.handle_difference(reason)
        self._checkpoint.finish_rebuild()

    def _compare_totals(self) -> str | None:
        search, states = self._search, sum(self._sizes)
        reason = _describe_property_changes(search, self._record)
        if (search.states, search.transitions) != (states, self._transitions):
            reason = (
                f"its transitions or bounds give {search.states:,} states and {search.transitions:,} "
                f"transitions, not {states:,} and {self._transitions:,}"
            )
        elif not search.tables.hasher.aliases and _has_same_names(search, self._record):
            count, total = self._store.checksum()  # a cluster has only the first levels here
            stored_count, stored_total = self._checksum
            if count == stored_count and total != stored_total:
                reason = OTHER_VALUES
        # Renaming a message can reorder a level. Its first rows are then other states, with other totals.
        if reason and self.done:
            complete_states = sum(self._sizes[: self.depth + 1])
            is_same_order = self._parents.has_same_prefix(self._store.parents, complete_states - 1)
            return reason if is_same_order else None
        return reason


def _has_same_names(search: Expansion, record: Any) -> bool:
    """Return whether the stored vocabulary shows that no class, field or string of the model was renamed.

    Only then does a changed fingerprint mean a changed value. The result is False if a vocabulary is missing.
    """
    stored = {*record.get("vocabulary", ())}
    current = search.tables.hasher.vocabulary(search.system.initial_locals)
    return bool(stored and current) and (stored <= current or current <= stored)


def _describe_violations(search: Expansion) -> str | None:
    names = search.monitor.violated
    return f"the part already searched now violates {_listed(names)}" if names else None


def _describe_property_changes(search: Expansion, record: Any) -> str | None:
    if names := search.inspector.evaluated ^ {*record["asked"]}:
        return f"properties were added or removed ({_listed(names)})"
    if names := search.monitor.witnesses.keys() ^ record["witnesses"].keys():
        return f"different witnesses are reached ({_listed(names)})"
    return None


def _listed(names: Iterable[str]) -> str:
    return ", ".join(sorted(names))
