"""Evaluate properties during a compiled search, once per distinct argument.

The kernels flag the local states, messages and steps that occur, and queue new arguments of pairwise and
global properties. The monitor evaluates these after each batch and records the violating ones. It then
locates the first violation in the reference search's order: by state, then by action, and a step before its
target state.
"""

from collections.abc import Callable, Iterator, Sequence
from functools import partial
from itertools import islice
from typing import TYPE_CHECKING, Any

import numpy as np

from seatrial.checker.search.compiled.arrays import Array, add_new_keys, unpack_key
from seatrial.checker.search.compiled.footprints import FootprintMemo
from seatrial.checker.search.compiled.levels import Level
from seatrial.checker.search.compiled.tables import Tables
from seatrial.checker.search.compiled.worker import Worker
from seatrial.checker.search.inspection import Inspector, Observations
from seatrial.core.errors import WrongUsage
from seatrial.core.process import Local, ProcessId
from seatrial.core.property import Property, Shape
from seatrial.core.system import GlobalState

if TYPE_CHECKING:
    from array import array

LOCAL, MESSAGE, PAIR, STEP, GLOBAL, TRANSITION = range(6)
"""The kinds of entry in the journal. Checkpoints store these numbers."""

SEEN, CHECKED = 1, 2
"""Values of the flags in `Program`. The kernels set SEEN, and the monitor sets CHECKED."""

Step = tuple[int, int]
"""The index of a step's source state in its level, and of its action among that state's candidates."""


class PropertyMonitor:
    """Evaluates the properties once for each distinct argument that occurs in a compiled search.

    `violated` names the violated properties, and `witnesses` has the message of each witness reached. The
    ``bad_`` sets hold the ids of the violating arguments, from which `first_violation` locates a step.
    """

    def __init__(self, tables: Tables, inspector: Inspector) -> None:
        self._tables = tables
        self._inspector = inspector
        self._known_pairs, self._known_combinations, self._known_steps = set[int](), set[int](), set[int]()
        self._view_memos = [self._memo(properties, tables.locals) for properties in tables.views]
        self._pair_memo = self._memo([prop for group in tables.pairs for prop in group], tables.projections)
        self._transitions = [prop for prop in tables.properties if prop.shape is Shape.TRANSITION]
        self._transition_memo = self._memo(self._transitions, tables.locals)
        self.witnesses: dict[str, str] = {}
        self.violated: set[str] = set()
        self.bad_locals: set[int] = set()
        self.bad_messages: set[int] = set()
        self.bad_pairs: set[int] = set()
        self.bad_combinations: set[tuple[int, int]] = set()
        self.bad_steps: set[tuple[int, int]] = set()
        self.journal: array[int] | None = None
        """If set, receives the kind and the ids of each argument that the properties are evaluated on."""

    def _memo(self, properties: Sequence[Property], local_states: Sequence[Local]) -> FootprintMemo | None:
        """Return a memo by the fields that `properties` read, or None if they cannot have one.

        Each of them needs a footprint, and symmetry reduction must be off.
        """
        footprints = [prop.footprint for prop in properties if prop.footprint]
        if not properties or len(footprints) < len(properties) or len(self._tables.renamings) > 1:
            return None
        return FootprintMemo(footprints, local_states, repeats_true=True)

    @property
    def combinations(self) -> int:
        """The number of combinations of local states on which global properties were evaluated."""
        return len(self._known_combinations)

    def record_observations(self, observations: Observations) -> bool:
        """Record violations and witnesses. Return whether there was a violation."""
        for observation in observations:
            if observation.is_violation:
                self.violated.add(observation.prop.name)
            else:
                self.witnesses.setdefault(observation.prop.name, observation.message)
        return any(observation.is_violation for observation in observations)

    def check_initial(self, first: GlobalState) -> None:
        """Evaluate the properties on the initial state. The kernels report only later changes."""

        def evaluate(processes: Sequence[ProcessId], *local_states: Local) -> Observations:
            return self._inspector.of_state(GlobalState(self._in_order(processes, local_states)))

        self._violates(evaluate, self._tables.system.processes, *first.locals)
        for message in first.messages:
            self._violates(self._inspector.of_message, message)

    def check_queued(self, workers: Sequence[Worker]) -> None:
        """Evaluate the properties on each new argument that the kernels have reported since the last call."""
        self._check_flagged()
        for worker in workers:
            self._check_pairs(add_new_keys(worker.pairs.drain()[0].tolist(), self._known_pairs))
        for worker in workers:
            keys, rows = worker.combinations.drain()
            for view in range(len(self._tables.views)):
                is_in_view = rows[:, 0] == view
                self._check_combinations(keys[is_in_view].tolist(), view, rows[is_in_view, 1:])
        for worker in workers:
            for key in add_new_keys(worker.watched.drain()[0].tolist(), self._known_steps):
                self._check_step(*unpack_key(key))

    def replay(self, entries: Iterator[int]) -> None:
        """Evaluate the properties on every argument in a stored journal, without recording it again."""
        tables, journal, self.journal = self._tables, self.journal, None
        for kind in entries:
            first = next(entries)
            if kind == LOCAL:
                tables.program.local_seen[first] = CHECKED
                self._check_local(first)
            elif kind == MESSAGE:
                tables.program.message_seen[first] = CHECKED
                self._check_message(first)
            elif kind == TRANSITION:
                self._check_transition([first, *islice(entries, 2 * len(tables.system.processes) - 1)])
            elif kind == GLOBAL:
                local_ids = [*islice(entries, len(tables.system.processes))]
                self._check_combination(
                    int(tables.view_keys(first, np.array([local_ids]))[0]), first, local_ids
                )
            else:
                known = self._known_pairs if kind == PAIR else self._known_steps
                check = self._check_pair if kind == PAIR else self._check_step
                second = next(entries)
                if add_new_keys([_key(first, second)], known):
                    check(first, second)
        self.journal = journal

    def _record(self, *entry: int) -> None:
        if self.journal is not None:
            self.journal.extend(entry)

    def _check_flagged(self) -> None:
        """Evaluate the properties on the local states, messages and steps that kernels have marked SEEN."""
        tables = self._tables
        new_locals = _take_seen(tables.program.local_seen)
        new_messages = _take_seen(tables.program.message_seen)
        new_outcomes = _take_seen(tables.program.taken)
        for value_id in new_locals:
            self._check_local(value_id)
        for value_id in new_messages:
            self._check_message(value_id)
        for key in add_new_keys(dict.fromkeys(tables.watched_steps(new_outcomes)), self._known_steps):
            self._check_step(*unpack_key(key))

    def _check_local(self, value_id: int) -> None:
        self._record(LOCAL, value_id)
        if self._violates(self._inspector.of_local, self._tables.locals[value_id]):
            self.bad_locals.add(value_id)

    def _check_message(self, value_id: int) -> None:
        self._record(MESSAGE, value_id)
        if self._violates(self._inspector.of_message, self._tables.messages[value_id]):
            self.bad_messages.add(value_id)

    def _check_pairs(self, keys: Sequence[int]) -> None:
        if self._pair_memo and self.journal is None:  # after a resume, the properties may read more
            rows = np.array([*map(unpack_key, keys)], np.int64)
            self._pair_memo.results(rows, lambda index: self._check_pair(*unpack_key(keys[index])))
        else:
            for key in keys:
                self._check_pair(*unpack_key(key))

    def _check_pair(self, a: int, b: int) -> bool:
        self._record(PAIR, a, b)
        # The memo must see what the properties read, which a cached result would hide.
        evaluate = self._inspector.evaluate_pair if self._pair_memo else self._inspector.of_pair
        if self._violates(evaluate, self._tables.projections[a], self._tables.projections[b]):
            self.bad_pairs.add(_key(a, b))
        return _key(a, b) in self.bad_pairs

    def _check_combinations(self, keys: Sequence[int], view: int, rows: Array) -> None:
        def is_violation(index: int) -> bool:
            # The memo needs the reads of the properties, even if another worker has reported this row.
            self._known_combinations.discard(keys[index])
            self._check_combination(keys[index], view, rows[index].tolist())
            return (view, keys[index]) in self.bad_combinations

        if (memo := self._view_memos[view]) and self.journal is None:  # a journal needs every argument
            memo.results(rows, is_violation)
            self._known_combinations.update(keys)
        else:
            for key, local_ids in zip(keys, rows.tolist(), strict=True):
                self._check_combination(key, view, local_ids)

    def _check_combination(self, key: int, view: int, local_ids: Sequence[int]) -> None:
        if key in self._known_combinations:
            return
        self._known_combinations.add(key)
        self._record(GLOBAL, view, *local_ids)
        local_states = [self._tables.locals[local] for local in local_ids]
        if self._violates(partial(self._evaluate_global, view), self._tables.system.processes, *local_states):
            self.bad_combinations.add((view, key))

    def _check_step(self, before: int, after: int) -> None:
        self._record(STEP, before, after)
        old, new = self._tables.locals[before], self._tables.locals[after]
        if self._violates(self._inspector.of_local_step, old, new):
            self.bad_steps.add((before, after))

    def check_transitions(self, rows: Array) -> None:
        """Evaluate the `Shape.TRANSITION` properties on some steps, and record violations and witnesses.

        Each row has the local state ids of all processes before a step, followed by those after it.
        """
        footprints = [prop.footprint for prop in self._transitions if prop.footprint]

        def must_repeat(index: int) -> bool:
            is_violation = self._check_transition(rows[index].tolist())
            # A property that has read nothing may have skipped the step, which says nothing about others.
            return is_violation or not all(footprint.used for footprint in footprints)

        if self._transition_memo and self.journal is None:  # a journal needs every argument
            self._transition_memo.results(rows, must_repeat)
        else:
            for local_ids in dict.fromkeys(map(tuple, rows.tolist())):
                self._check_transition(local_ids)

    def _check_transition(self, local_ids: Sequence[int]) -> bool:
        self._record(TRANSITION, *local_ids)
        processes = self._tables.system.processes
        size = len(processes)

        def evaluate(order: Sequence[ProcessId], *local_states: Local) -> Observations:
            before = self._in_order(order, local_states[:size])
            after = self._in_order(order, local_states[size:])
            return self._inspector.of_transition(before, after)

        is_violation = self._violates(evaluate, processes, *map(self._tables.locals.__getitem__, local_ids))
        if is_violation:
            self.bad_steps.update(zip(local_ids[:size], local_ids[size:], strict=True))
        return is_violation

    def _evaluate_global(
        self, view: int, processes: Sequence[ProcessId], *local_states: Local
    ) -> Observations:
        """Evaluate a group of global properties on processes and their local states, given in any order."""
        return self._inspector.of_all(self._tables.views[view], self._in_order(processes, local_states))

    def _in_order(self, processes: Sequence[ProcessId], local_states: Sequence[Local]) -> tuple[Local, ...]:
        """Return the local states of `processes`, rearranged into the order of the system's processes."""
        if processes is self._tables.system.processes:
            return tuple(local_states)
        by_process = dict(zip(processes, local_states, strict=True))
        return tuple(by_process[process] for process in self._tables.system.processes)

    def _violates(self, evaluate: Callable[..., Observations], *arguments: Any) -> bool:
        """Call ``evaluate(*arguments)``, record its observations, and return whether one is a violation.

        With symmetry reduction, raises WrongUsage if renaming the arguments changes which properties are
        observed.
        """
        first = evaluate(*arguments)
        for renaming in self._tables.renamings[1:]:
            other = evaluate(*map(renaming.of, arguments))
            differs = {observation.prop.name for observation in first} ^ {
                observation.prop.name for observation in other
            }
            if differs:
                raise WrongUsage(
                    f"invalid --symmetry: {' and '.join(sorted(differs))} distinguishes interchangeable ids "
                    "or values. Make the property symmetric, or omit --symmetry"
                )
        return bool(first) and self.record_observations(first)

    # Locating the first violation

    def first_violation(self, level: Level, next_level: Level, origin: Callable[[int], Step]) -> Step | None:
        """Return the first step from a level that violates a property or leads to a violating state.

        `origin` maps an index in `next_level` to the step that discovered that state.
        """
        first = next(self._bad_states(next_level), None)
        by_state = None if first is None else origin(first)
        end = level.size if by_state is None else by_state[0] + 1
        by_step = self._first_bad_step(level, end)
        return min((step for step in (by_state, by_step) if step is not None), default=None)

    def _bad_states(self, level: Level) -> Iterator[int]:
        """Yield the indices of the violating states in a level."""
        if not (self.bad_locals or self.bad_messages or self.bad_pairs or self.bad_combinations):
            return
        tables = self._tables
        processes = len(tables.system.processes)
        pairs = np.array(sorted(self.bad_pairs), np.uint64)
        for first, block, used in level.blocks():
            local_states, messages = block[:used, :processes], block[:used, processes:]
            bad = np.isin(local_states, list(self.bad_locals)).any(axis=1)
            bad |= np.isin(messages, list(self.bad_messages)).any(axis=1)
            # A process without a projection has id -1, which cannot match a recorded pair.
            projections = tables.program.projections[local_states].astype(np.uint64)
            for a in range(processes) if len(pairs) else ():
                others = np.delete(projections, a, axis=1)
                keys = (projections[:, a, None] << np.uint64(32) | others) + np.uint64(1)
                bad |= np.isin(keys, pairs).any(axis=1)
            for view, key in self.bad_combinations:
                bad |= tables.view_keys(view, local_states) == np.uint64(key)
            yield from (first + np.flatnonzero(bad)).tolist()

    def _first_bad_step(self, level: Level, end: int) -> Step | None:
        """Return the first violating step from the first `end` rows, by running the model."""
        before = sorted({old for old, _ in self.bad_steps})
        for first, block, used in level.blocks() if before else ():
            rows = block[:used]
            local_states = rows[:, : len(self._tables.system.processes)]
            for offset in np.flatnonzero(np.isin(local_states, before).any(axis=1)).tolist():
                if first + offset >= end:
                    return None
                index = self._bad_action(rows[offset])
                if index is not None:
                    return first + offset, index
        return None

    def _bad_action(self, row: Array) -> int | None:
        """Return the index of the first candidate action from a row that violates a step property."""
        system, state = self._tables.system, self._tables.state_of(row)
        for index, action in enumerate(system.candidates(state)):
            stepped = system.step(state, action)
            if stepped is not None and not stepped[1]:
                observations = self._inspector.of_step(state, stepped[0])
                if any(observation.is_violation for observation in observations):
                    return index
        return None


def _take_seen(flags: Array) -> list[int]:
    """Change the flags that are SEEN to CHECKED, and return their indexes."""
    indexes: list[int] = np.flatnonzero(flags == SEEN).tolist()
    flags[indexes] = CHECKED
    return indexes


def _key(first: int, second: int) -> int:
    """Pack two ids into a nonzero key. This is the inverse of `unpack_key`."""
    return (first << 32 | second) + 1
