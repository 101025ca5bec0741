"""Holding the properties against what the kernels met: each distinct argument once.

The kernels mark the local states, messages and steps that a run can have, and remember keys of pairs and of
what a property sees of all processes. After each batch they are looked at here; what violates a property
is kept, so that the first step that shows it can be found. Its order is the reference search's: states in the
order of their discovery, their actions in the fixed order, and of one action first what the step shows,
then what the new state does.
"""

from collections.abc import Callable, Iterator, Sequence
from functools import partial
from itertools import islice
from typing import TYPE_CHECKING, Any

import numpy as np

from seatrial.checker.search.compiled.arrays import Array, both, unknown_in
from seatrial.checker.search.compiled.store.levels import Level
from seatrial.checker.search.compiled.tables import Tables
from seatrial.checker.search.compiled.worker import Worker
from seatrial.checker.search.inspection import Inspector, Observations
from seatrial.core.errors import WrongUsage
from seatrial.core.process import Local, ProcessId
from seatrial.core.system import World

if TYPE_CHECKING:
    from array import array

LOCAL, MESSAGE, PAIR, STEP, ALL = range(5)
"""The kinds of entry in the journal. Checkpoints store these numbers."""

SEEN, LOOKED_AT = 1, 2
"""What a mark says: the kernels leave the first."""

Step = tuple[int, int]
"""The place in its level of the state that a step starts from, and the step's among the candidates there."""


class Watch:
    """What was looked at, what violates a property, and which witnesses were reached."""

    def __init__(self, tables: Tables, inspector: Inspector) -> None:
        self._tables = tables
        self._inspector = inspector
        self._known_pairs, self._known_alls, self._known_steps = set[int](), set[int](), set[int]()
        self.witnesses: dict[str, str] = {}
        self.violated: set[str] = set()
        self.bad_locals: set[int] = set()
        self.bad_messages: set[int] = set()
        self.bad_pairs: set[int] = set()
        self.bad_alls: set[tuple[int, int]] = set()
        self.bad_steps: set[tuple[int, int]] = set()
        self.journal: array[int] | None = None
        """If set, receives the kind and the numbers of each argument that the properties are evaluated on."""

    @property
    def combinations(self) -> int:
        """How many combinations of local states properties over all processes were asked about."""
        return len(self._known_alls)

    def note(self, said: Observations) -> bool:
        """Keep what was said; return whether something is violated."""
        for one in said:
            if one.is_violation:
                self.violated.add(one.stated.name)
            else:
                self.witnesses.setdefault(one.stated.name, one.finding)
        return any(one.is_violation for one in said)

    def look_at_first(self, first: World) -> None:
        """Look at the first state, which has no message: the kernels note only what a step changes."""

        def ask(processes: Sequence[ProcessId], *theirs: Local) -> Observations:
            return self._inspector.of_world(World(self._in_order(processes, theirs)))

        self._is_bad(ask, self._tables.system.processes, *first.locals)

    def look(self, workers: Sequence[Worker]) -> None:
        """Look at everything that is new since the last time."""
        self._look_at_marks()
        for worker in workers:
            for key in unknown_in(worker.pairs.take()[0].tolist(), self._known_pairs):
                self._look_at_pair(*both(key))
        for worker in workers:
            keys, rows = worker.alls.take()
            for key, (view, *numbers) in zip(keys.tolist(), rows.tolist(), strict=True):
                self._look_at_all(key, view, numbers)
        for worker in workers:
            for key in unknown_in(worker.watched.take()[0].tolist(), self._known_steps):
                self._look_at_step(*both(key))

    def replay(self, entries: Iterator[int]) -> None:
        """Evaluate the properties on every argument in a stored journal, without recording it again."""
        tables, journal, self.journal = self._tables, self.journal, None
        for kind in entries:
            first = next(entries)
            if kind == LOCAL:
                tables.program.local_seen[first] = LOOKED_AT
                self._look_at_local(first)
            elif kind == MESSAGE:
                tables.program.message_seen[first] = LOOKED_AT
                self._look_at_message(first)
            elif kind == ALL:
                numbers = [*islice(entries, len(tables.system.processes))]
                self._look_at_all(int(tables.view_keys(first, np.array([numbers]))[0]), first, numbers)
            else:
                known = self._known_pairs if kind == PAIR else self._known_steps
                look = self._look_at_pair if kind == PAIR else self._look_at_step
                second = next(entries)
                if unknown_in([_key(first, second)], known):
                    look(first, second)
        self.journal = journal

    def _record(self, *entry: int) -> None:
        if self.journal is not None:
            self.journal.extend(entry)

    def _look_at_marks(self) -> None:
        tables = self._tables
        marks = (tables.program.local_seen, tables.program.message_seen, tables.program.taken)
        of_locals, of_messages, of_outcomes = (np.flatnonzero(mark == SEEN).tolist() for mark in marks)
        for mark, new in zip(marks, (of_locals, of_messages, of_outcomes), strict=True):
            mark[new] = LOOKED_AT
        for number in of_locals:
            self._look_at_local(number)
        for number in of_messages:
            self._look_at_message(number)
        for key in unknown_in(dict.fromkeys(tables.watched_steps(of_outcomes)), self._known_steps):
            self._look_at_step(*both(key))

    def _look_at_local(self, number: int) -> None:
        self._record(LOCAL, number)
        if self._is_bad(self._inspector.of_one, self._tables.locals[number]):
            self.bad_locals.add(number)

    def _look_at_message(self, number: int) -> None:
        self._record(MESSAGE, number)
        if self._is_bad(self._inspector.of_message, self._tables.messages[number]):
            self.bad_messages.add(number)

    def _look_at_pair(self, a: int, b: int) -> None:
        self._record(PAIR, a, b)
        if self._is_bad(self._inspector.of_pair, self._tables.faces[a], self._tables.faces[b]):
            self.bad_pairs.add(_key(a, b))

    def _look_at_all(self, key: int, view: int, numbers: Sequence[int]) -> None:
        if key in self._known_alls:
            return
        self._known_alls.add(key)
        self._record(ALL, view, *numbers)
        local_states = [self._tables.locals[number] for number in numbers]
        if self._is_bad(partial(self._of_all, view), self._tables.system.processes, *local_states):
            self.bad_alls.add((view, key))

    def _look_at_step(self, before: int, after: int) -> None:
        self._record(STEP, before, after)
        old, new = self._tables.locals[before], self._tables.locals[after]
        if self._is_bad(self._inspector.of_local_step, old, new):
            self.bad_steps.add((before, after))

    def _of_all(self, view: int, processes: Sequence[ProcessId], *theirs: Local) -> Observations:
        """Return what a property over all processes says of these, in any order, and their local states."""
        return self._inspector.of_all(self._tables.views[view], self._in_order(processes, theirs))

    def _in_order(self, processes: Sequence[ProcessId], theirs: Sequence[Local]) -> tuple[Local, ...]:
        """Return the local states of all processes, given in any order, in that of the system."""
        there = dict(zip(processes, theirs, strict=True))
        return tuple(there[process] for process in self._tables.system.processes)

    def _is_bad(self, ask: Callable[..., Observations], *given: Any) -> bool:
        """Note what is said of some values; of each renaming of them, it must be the same."""
        first = ask(*given)
        for renaming in self._tables.renamings[1:]:
            other = ask(*map(renaming.of, given))
            differs = {one.stated.name for one in first} ^ {one.stated.name for one in other}
            if differs:
                raise WrongUsage(
                    f"invalid --symmetry: {' and '.join(sorted(differs))} tells interchangeable ids or "
                    "values apart (expected a property that says the same after each renaming)"
                )
        return bool(first) and self.note(first)

    # The first step that shows a violation

    def first_bad(self, level: Level, after: Level, origin: Callable[[int], Step]) -> Step | None:
        """Return the first step of a level that shows a violation, in itself or in the state it leads to.

        `origin` returns by which step the state at a place of the level `after` was found.
        """
        first = next(self._bad_states(after), None)
        by_state = None if first is None else origin(first)
        upto = level.size if by_state is None else by_state[0] + 1
        by_step = self._first_bad_step(level, upto)
        return min((step for step in (by_state, by_step) if step is not None), default=None)

    def _bad_states(self, level: Level) -> Iterator[int]:
        """Yield the numbers in a level of the rows that have something that violates a property."""
        if not (self.bad_locals or self.bad_messages or self.bad_pairs or self.bad_alls):
            return
        tables = self._tables
        processes = len(tables.system.processes)
        pairs = np.array(sorted(self.bad_pairs), np.uint64)
        for first, block, used in level.blocks():
            local_states, messages = block[:used, :processes], block[:used, processes:]
            bad = np.isin(local_states, list(self.bad_locals)).any(axis=1)
            bad |= np.isin(messages, list(self.bad_messages)).any(axis=1)
            # A process without a face has the number -1: its keys are none that was looked at.
            faces = tables.program.faces[local_states].astype(np.uint64)
            for a in range(processes) if len(pairs) else ():
                others = np.delete(faces, a, axis=1)
                keys = (faces[:, a, None] << np.uint64(32) | others) + np.uint64(1)
                bad |= np.isin(keys, pairs).any(axis=1)
            for view, key in self.bad_alls:
                bad |= tables.view_keys(view, local_states) == np.uint64(key)
            yield from (first + np.flatnonzero(bad)).tolist()

    def _first_bad_step(self, level: Level, upto: int) -> Step | None:
        """Return the first step, of the first `upto` rows, that violates a property, by asking the model."""
        before = sorted({old for old, _ in self.bad_steps})
        for first, block, used in level.blocks() if before else ():
            rows = block[:used]
            local_states = rows[:, : len(self._tables.system.processes)]
            for number in np.flatnonzero(np.isin(local_states, before).any(axis=1)).tolist():
                if first + number >= upto:
                    return None
                place = self._bad_place(rows[number])
                if place is not None:
                    return first + number, place
        return None

    def _bad_place(self, row: Array) -> int | None:
        """Return the place among the candidates of the first step from a row that violates a property."""
        system, world = self._tables.system, self._tables.world_of(row)
        for place, action in enumerate(system.candidates(world)):
            stepped = system.step(world, action)
            if stepped is not None and not stepped[1]:
                said = self._inspector.of_step(world, stepped[0])
                if any(one.is_violation for one in said):
                    return place
        return None


def _key(first: int, second: int) -> int:
    """Return the key that `both` splits into these numbers."""
    return (first << 32 | second) + 1
