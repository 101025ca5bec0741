"""Intern a system's values as integer ids, and memoize its reactions in arrays for the kernels.

Kernels cannot call the model, and its local states are not known in advance. So the tables start almost
empty. A kernel reports each (local state, event) pair that it cannot find, and `Tables.fill` calls the model
for those pairs. New local states and messages in the results get the next free ids.

An id never changes, and ids depend only on the sequence of calls to `fill`. A resumed search, or another
machine, therefore gets the same ids by repeating those calls. The arrays are reallocated as they grow, so
read `Tables.program` again after each call. `kernels.program` documents the arrays.
"""

from bisect import insort
from collections.abc import Hashable, Iterable
from functools import cache
from hashlib import blake2b
from itertools import repeat
from typing import Any

import numpy as np

from seatrial.checker.search.compiled import kernels
from seatrial.checker.search.compiled.arrays import Array, GrowableArray, KeyMap, sorted_distinct
from seatrial.checker.search.compiled.fingerprints import ValueHasher
from seatrial.checker.search.compiled.kernels.program import (
    BLOOM_BITS,
    BUCKET_SHIFT,
    CONSUMED,
    COPIES_BIT,
    DISABLED,
    EFFECTIVE,
    FIRST,
    GOLDEN,
    IN_FLIGHT_BIT,
    INEXACT,
    LAST,
    LOWER_HALF,
    MASK_COLUMNS,
    NEXT_LOCAL,
    NO_MESSAGE,
    OTHER,
    PART_EVENT,
    PASSED,
    PLAIN,
    POSSIBLE,
    PRIORITY,
    PROCESS,
    PROGRESS,
    REPEATS,
    SELF_LOOPS,
    SINGLE,
    UNKNOWN,
    URGENT,
    WAITS_FOR_URGENT,
    Program,
)
from seatrial.checker.search.compiled.limits import (
    MAX_CANDIDATES,
    check_bounds,
    check_candidates,
    check_parts,
    check_sends,
)
from seatrial.checker.search.compiled.symmetry import Renaming, check_symmetric
from seatrial.core.encoding import contains_value
from seatrial.core.network import order_of
from seatrial.core.process import (
    UNDECIDED,
    Event,
    Local,
    Message,
    Outcome,
    Passed,
    ProcessId,
    batches_of,
    exceeded,
)
from seatrial.core.property import Property, Shape
from seatrial.core.system import Action, ActionKind, Branching, GlobalState, MessageAction, System

COLUMNS = 256
"""Events per process in the dense reaction table. Each column costs four bytes per local state."""


class Tables:
    """The ids of local states, messages, events and actions, and the reactions evaluated so far.

    `locals`, `messages`, `events` and `actions` map ids to values. Local states are interned per process:
    `local_ids` is keyed by (process index, local state). `program` is the kernels' view of the tables.
    With `reorders`, the parts of actions are those of `System.reorder`, where that is possible.
    """

    def __init__(
        self,
        system: System,
        properties: Iterable[Property],
        renamings: tuple[Renaming, ...],
        *,
        reorders: bool = False,
    ) -> None:
        self._reorder = system.reorder if reorders and len(renamings) == 1 and _can_reorder(system) else None
        self.system = system
        self.renamings = renamings
        self.locals: list[Local] = []
        self.messages: list[Message] = []
        self.actions: list[Action] = []
        self.projections: list[Local] = []
        """A representative local state for each projection that the pairwise properties read."""
        self.bound_bits = {"in-flight": IN_FLIGHT_BIT, "copies": COPIES_BIT}
        self._last_renaming, self.max_parts = 0, 1
        properties = self.properties = tuple(properties)
        self.views = _group_by_projection(prop for prop in properties if prop.shape is Shape.ALL)
        """The global properties (over all processes), grouped by the projection that they read."""
        self.pairs = _group_by_projection(prop for prop in properties if prop.shape is Shape.PAIR)
        self._steps = tuple(prop.of for prop in properties if prop.shape is Shape.STEP)
        self._process_indices = {
            process: process_index for process_index, process in enumerate(system.processes)
        }
        self.local_ids: dict[tuple[int, Local], int] = {}
        self._message_ids: dict[Message, int] = {}
        self._projection_ids: dict[Hashable, int] = {}
        # Each event and its process are in separate lists, since a whole cluster needs millions of pairs.
        self.events, self.receivers = list[Event](), list[ProcessId]()
        self._event_ids: dict[tuple[ProcessId, Event], int] = {}
        self._passed_ids: dict[Event, int] = {}
        self._columns = [0] * len(system.processes)  # how many columns of `dense` are in use
        self._outcome_before: list[int] = []
        self._exceeded: list[int | None] = []  # mask of exceeded bounds per local state, computed lazily
        self._sent: dict[tuple[tuple[Message, ...], Event], tuple[int, int]] = {}
        self._max_sends = 0
        self._reactions_digest = blake2b()  # covers every query and its outcome, in order
        self.hasher = ValueHasher()
        self._hash = cache(self.hasher.transient_hash)
        self._map = KeyMap(np.int32)
        self.sorted_message_ids: list[int] = []  # message ids in sort order
        self._ranks: Array = np.zeros(1, np.int32)

        static = sum(len(kind.static) for kind in system.kinds)
        message_kinds = sum(kind.for_message is not None for kind in system.kinds)
        words = max(1, -(-static // 64))
        self._arrays = {
            "message_actions": GrowableArray(np.int32, max(1, message_kinds)),
            "actions": GrowableArray(np.int64, Program.WIDTHS["actions"]),
            "parts": GrowableArray(np.int32, Program.WIDTHS["parts"]),
            "action_masks": GrowableArray(np.uint64, words * MASK_COLUMNS),
            "slots": GrowableArray(np.int32),
            "dense": GrowableArray(np.int32, 16, fill=UNKNOWN),
            "outcomes": GrowableArray(np.int32, Program.WIDTHS["outcomes"]),
            "deltas": GrowableArray(np.uint64, Program.WIDTHS["deltas"]),
            "taken": GrowableArray(np.uint8),
            "sent": GrowableArray(np.int32),
            "branching": GrowableArray(np.int32),
            "branches": GrowableArray(np.int32),
            "local_hashes": GrowableArray(np.uint64, 2 * len(renamings)),
            "message_hashes": GrowableArray(np.uint64, 2 * len(renamings)),
            "local_seen": GrowableArray(np.uint8),
            "message_seen": GrowableArray(np.uint8),
            "steps_watched": GrowableArray(np.uint8),
            "projections": GrowableArray(np.int32),
            "views": GrowableArray(np.uint64, len(self.views)),
        }
        self._arrays["branches"].append(0)
        self._branch_ids: dict[Action, int] = {}
        self._branch_offsets: dict[tuple[Action, ...], int] = {}
        self._start_offset = 0
        self.starts = range(0)
        """The ids of the actions that choose an initial state, once the placeholder has reacted."""
        self._priorities = {kind.name: _priority(kind) for kind in system.kinds}
        self._message_kinds: list[tuple[MessageAction, int]] = []  # action factory and priority
        self._kinds = self._compile_kinds()
        self._segments = self._make_segments(self._kinds)
        self._begins, self._static = self._compile_static()
        self._initial_masks = [
            self._make_masks(process_index) for process_index in range(len(system.processes))
        ]
        self.program = self._make_program()

    # Lookups

    @property
    def reactions(self) -> int:
        """The number of memoized reactions that are enabled."""
        return len(self._outcome_before)

    def row_of(self, state: GlobalState, width: int | None = None) -> Array:
        """Encode a global state as a row of ids, padded to `width`."""
        row = np.full(width or len(state.locals) + len(state.messages), NO_MESSAGE, np.int32)
        ids = [self._intern_local(process_index, local) for process_index, local in enumerate(state.locals)]
        ids += map(self._intern_message, state.messages)
        row[: len(ids)] = ids
        self.program = self._make_program()
        return row

    def state_of(self, row: Array) -> GlobalState:
        """Decode a row of ids to a global state."""
        processes = len(self.system.processes)
        local_states = tuple(self.locals[local_id] for local_id in row[:processes])
        return self.system.global_state(
            local_states,
            tuple(self.messages[message_id] for message_id in row[processes:] if message_id >= 0),
        )

    def bounds_in(self, mask: int) -> tuple[str, ...]:
        """Return the names of the bounds in a mask."""
        return tuple(sorted(name for name, bit in self.bound_bits.items() if mask & bit))

    def watched_steps(self, outcomes: list[int]) -> list[int]:
        """Return packed (before, after) local state ids for the outcomes that a step property applies to."""
        before = np.array([self._outcome_before[outcome] for outcome in outcomes], np.int64)
        after = self.program.outcomes[outcomes, NEXT_LOCAL]
        is_watched = (before != after) & (self.program.steps_watched[before] != 0)
        keys: list[int] = ((before << 32 | after) + 1)[is_watched].tolist()
        return keys

    def self_loops(self) -> Array:
        """Return, for each local state, a bit mask of the static actions that are known to change nothing."""
        return np.ascontiguousarray(self.program.action_masks[: len(self.locals), SELF_LOOPS::MASK_COLUMNS])

    def view_keys(self, view: int, rows: Array) -> Array:
        """Return a hash of each row of local state ids, as the global properties in ``views[view]`` see it.

        The hashes equal the keys that the kernels queue for those properties.
        """
        with np.errstate(over="ignore"):
            hashes = self.program.views[rows, view].sum(axis=1, dtype=np.uint64)
            keys = hashes + np.uint64(view + 1) * GOLDEN
        return np.where(keys == 0, np.uint64(1), keys)

    def is_symmetric(self, state: GlobalState) -> bool:
        """Return whether a state is invariant under every renaming."""
        row = self.row_of(state)
        totals = self._hash_rows(row[None])[0, ::2]
        return bool((totals == totals[0]).all())

    def fingerprint_rows(self, rows: Array) -> tuple[Array, Array]:
        """Return each row's smallest fingerprint over all renamings, and the matching bucket."""
        sums = self._hash_rows(rows)
        smallest = 2 * sums[:, ::2].argmin(axis=1)
        indices = np.arange(len(rows))
        buckets = (sums[indices, smallest + 1] & LOWER_HALF) >> BUCKET_SHIFT
        return np.maximum(sums[indices, smallest], 1), buckets.astype(np.uint16)

    def _hash_rows(self, rows: Array) -> Array:
        """Return each row's primary and secondary hash under every renaming."""
        processes = len(self.system.processes)
        messages = rows[:, processes:]
        hashes = self.program.message_hashes[messages] * (messages >= 0).astype(np.uint64)[:, :, None]
        sums: Array = self.program.local_hashes[rows[:, :processes]].sum(axis=1, dtype=np.uint64)
        sums += hashes.sum(axis=1, dtype=np.uint64)
        return sums

    def ids_digest(self) -> str:
        """Return a digest of the ids of local states, messages and bounds, on which all nodes must agree."""
        return _digest(repr(self.bound_bits), map(self._used, ("local_hashes", "message_hashes")))

    def behaviour_digest(self) -> str:
        """Digest everything that determines the kernels' steps and the properties' arguments.

        A checkpoint is trusted if this is unchanged, so it must cover every such input of `Program`. It does
        not depend on names.
        """
        program = self.program
        names = (
            "local_hashes",
            "message_hashes",
            "message_actions",
            "outcomes",
            "sent",
            "steps_watched",
            "projections",
        )
        arrays = [*map(self._used, names), program.kinds, np.array(self.sorted_message_ids, np.int64)]
        arrays += [self._used("actions")[:, [FIRST, LAST, CONSUMED, PRIORITY]], self._used("parts")[:, :2]]
        if self._branch_ids or self.starts:
            arrays += map(self._used, ("branching", "branches"))
        for view in self._used("views").T:  # digest the partition of local states, not the hashes
            _, first, inverse = np.unique(view, return_index=True, return_inverse=True)
            arrays.append(first[inverse])
        network = bool(program.bag), program.capacity, program.copies
        return _digest(repr((program.processes, network, self._reactions_digest.hexdigest())), arrays)

    def fault_actions_digest(self) -> str:
        """Digest which actions are faults, since that affects deadlock detection. Empty if none is."""
        progress = self._used("actions")[:, PROGRESS]
        return "" if progress.all() else _digest("faults", [progress])

    def _used(self, name: str) -> Array:
        """Return a table without its spare capacity."""
        return self._arrays[name].array[: self._arrays[name].size]

    def needs_no_new_ids(self, local: int, event: int) -> bool:
        """Call the model, and return whether memoizing this reaction would leave all shared ids unchanged.

        A node of a distributed search can memoize such a reaction without telling the others.
        """
        process = self.receivers[event]
        outcome = self.system.react(process, self.locals[local], self.events[event])
        if outcome is None or type(outcome) is Branching:
            return outcome is None
        after = self.local_ids.get((self._process_indices[process], outcome.local))
        sent = outcome.sends, outcome.passes
        return after is not None and self._exceeded[after] is not None and sent in self._sent

    # Interning and memoization

    def fill(self, missing: Array) -> Array:
        """Call the model for each (local state id, event id) row of `missing`, and memoize the reactions.

        Return the distinct pairs as sorted keys, ``local << 32 | event``. This replaces `program`.
        """
        keys = sorted_distinct(missing[:, 0].astype(np.int64) << 32 | missing[:, 1])
        local_states, events = keys >> 32, keys & 0xFFFFFFFF
        outcomes = np.array(self._evaluate(local_states.tolist(), events.tolist()), np.int32)
        self._reactions_digest.update(keys.tobytes() + outcomes.tobytes())
        check_sends(self._max_sends, self.max_parts)
        columns = self._arrays["slots"].array[events]
        has_column = columns >= 0
        if not has_column.all():
            self._map.put((keys[~has_column] + 1).astype(np.uint64), outcomes[~has_column])
        self.program = self._make_program()
        self.program.dense[local_states[has_column], columns[has_column]] = outcomes[has_column]
        kernels.precompute(self.program, local_states, events, outcomes, self._begins, self._static)
        return keys

    def _evaluate(self, local_states: list[int], events: list[int]) -> list[int]:
        """Call the model for each local state and event. Return an outcome id or DISABLED for each."""
        react = self.system.react if len(self.renamings) == 1 else self._react_renamed
        ids, rows, branching, sources = [], list[Any](), {}, self._outcome_before
        indices, local_ids = self._process_indices, self.local_ids
        sends, passes, first, last = None, None, 0, 0
        queries = [
            (self.receivers[event], self.locals[local], self.events[event])
            for local, event in zip(local_states, events, strict=True)
        ]
        react_all = batches_of(react)
        answers = react_all(queries) if react_all else [UNDECIDED] * len(queries)
        for local, (process, before, payload), answer in zip(local_states, queries, answers, strict=True):
            outcome = react(process, before, payload) if answer is UNDECIDED else answer
            if outcome is None:
                ids.append(DISABLED)
                continue
            key = indices[process], outcome.local
            after = local if key[1] is before else local_ids.get(key)
            if after is None:
                after = self._new_local(*key)
            if self._exceeded[after] is None:
                self._exceeded[after] = self._exceeded_mask(outcome.local)
            if outcome.sends is not sends or outcome.passes is not passes:  # comparing values is slow
                sent = sends, passes = outcome.sends, outcome.passes
                first, last = self._sent.get(sent) or self._intern_sends(*sent)
            ids.append(len(sources))
            sources.append(local)
            rows += after, self._exceeded[after], first, last
            if type(outcome) is Branching:
                branching[ids[-1]] = self._intern_branches(outcome.branches)
        check_bounds(len(self.bound_bits))
        self._arrays["outcomes"].extend(rows)
        self._arrays["branching"].resize(len(self._outcome_before))
        self._arrays["branching"].array[[*branching]] = [*branching.values()]
        return ids

    def _intern_branches(self, actions: tuple[Action, ...]) -> int:
        """Intern the alternative actions of a branching outcome, and return their offset in `branches`."""
        if actions and actions[0].starts:
            return self._start_offset or self._intern_starts(actions)
        if (offset := self._branch_offsets.get(actions)) is None:
            check_candidates(len(actions))
            offset = self._branch_offsets[actions] = self._arrays["branches"].append(len(actions))
            for action in actions:
                if action not in self._branch_ids:
                    self._branch_ids[action] = self._add_action(action, self._priorities[action.kind])
                self._arrays["branches"].append(self._branch_ids[action])
        return offset

    def _intern_starts(self, actions: tuple[Action, ...]) -> int:
        """Like `_intern_branches`, for the actions that choose an initial state, which may be very many."""
        self._start_offset = self._arrays["branches"].append(len(actions))
        self.starts = range(len(self.actions), len(self.actions) + len(actions))
        # The actions differ only in their events, which no other action has.
        first, *others = actions
        first_id = self._add_action(first, 0)
        row = self._arrays["actions"].array[first_id].copy()
        size = len(first.parts)
        count = len(others)
        self.actions += others
        ids = self._intern_start_events(others)
        self._arrays["slots"].extend(np.full(len(self.events) - self._arrays["slots"].size, -1))
        self._arrays["parts"].extend(
            np.column_stack([np.arange(len(ids)) % size, ids, np.full(len(ids), -1)])
        )
        rows = np.tile(row, (count, 1))
        rows[:, [FIRST, LAST]] += size * np.arange(1, count + 1)[:, None]
        self._arrays["actions"].extend(rows)
        self._arrays["branches"].extend(np.array(self.starts))
        return self._start_offset

    def _intern_start_events(self, actions: list[Action]) -> list[int]:
        """Return an event id for each part of some actions that choose an initial state.

        Most processes have few initial states. So if `reorders` applies, a part that has the same outcome as
        in the previous action reuses that event's id, and needs no entry in the tables.
        """
        ids = []
        placeholders = self.system.initial_locals
        react = self.system.react if self._reorder and len(placeholders) > 1 else None
        last_outcomes: list[Outcome | None] = [None] * len(placeholders)
        last_ids = [0] * len(placeholders)
        for action in actions:
            for index, part in enumerate(action.parts):
                outcome = react(part[0], placeholders[index], part[1]) if react else None
                if outcome is None or outcome is not last_outcomes[index]:
                    last_outcomes[index] = outcome
                    last_ids[index] = len(self.events)
                    self.receivers.append(part[0])
                    self.events.append(part[1])
            ids += last_ids
        return ids

    def _react_renamed(self, process: ProcessId, local: Local, event: Event) -> Outcome | None:
        if not self.system.trusts_symmetry:
            return check_symmetric(self.system, self.renamings[1:], process, local, event)
        # Spot-check one renaming per reaction, in rotation. Checking all would dominate the search time.
        self._last_renaming = self._last_renaming % (len(self.renamings) - 1) + 1
        return check_symmetric(self.system, [self.renamings[self._last_renaming]], process, local, event)

    def _exceeded_mask(self, local: Local) -> int:
        """Return the mask of the bounds that a reaction's resulting local state exceeds."""
        self.system.interned.setdefault(local, local)
        bound_names = exceeded(self.system.bounds, local)
        return sum(self.bound_bits.setdefault(name, 1 << len(self.bound_bits)) for name in bound_names)

    def _intern_sends(self, sends: tuple[Message, ...], passes: Event) -> tuple[int, int]:
        """Append a reaction's messages and passed event to `sent`. Return the range of the messages."""
        sent, messages = self._arrays["sent"], []
        if sends:
            self._max_sends = max(self._max_sends, len(sends))
            self.system.interned.update(zip(sends, sends, strict=True))
            messages = [*map(self._intern_message, sends)]
            sent.append_all(messages)
        first = sent.append(self._intern_passed(passes)) - len(messages)
        found = self._sent[sends, passes] = first, first + len(messages)
        return found

    def _intern_local(self, process_index: int, local: Local) -> int:
        local_id = self.local_ids.get((process_index, local))
        return self._new_local(process_index, local) if local_id is None else local_id

    def _new_local(self, process_index: int, local: Local) -> int:
        local_id = self.local_ids[process_index, local] = len(self.locals)
        process = self.system.processes[process_index]
        self.locals.append(local)
        self._exceeded.append(None)
        hashes = [
            value_hash
            for renaming in self.renamings
            for value_hash in self.hasher.hash_pair(renaming.process(process), renaming.of(local))
        ]
        self.hasher.check_collision(hashes[0], (process, local))
        arrays = self._arrays
        arrays["local_hashes"].append(hashes)
        arrays["steps_watched"].append(isinstance(local, self._steps))
        arrays["projections"].append(self._intern_projection(local) if self.pairs else -1)
        arrays["views"].append([self._hash(process, *self._project(group[0], local)) for group in self.views])
        arrays["action_masks"].append(self._initial_masks[process_index])
        return local_id

    def _project(self, prop: Property, local: Local) -> tuple[Any, ...]:
        """Return a property's projection of a local state under each renaming.

        A property that reads only one of several interchangeable processes must be evaluated again when
        another one changes, or its asymmetry would go unnoticed.
        """
        if len(self.renamings) == 1 or self.system.trusts_symmetry:
            return _project(prop, local)
        return tuple(
            projection for renaming in self.renamings for projection in _project(prop, renaming.of(local))
        )

    def _intern_projection(self, local: Local) -> int:
        """Return the id of a local state's projection, or -1 if no pairwise property applies to it."""
        projection = tuple([self._project(group[0], local) for group in self.pairs])
        if not any(projection):
            return -1
        projection_id = self._projection_ids.setdefault(projection, len(self.projections))
        if projection_id == len(self.projections):
            self.projections.append(local)
        return projection_id

    def _make_masks(self, process_index: int) -> list[int]:
        """Return the initial action masks for a process, in which all its static actions are possible."""
        words = [0] * self._arrays["action_masks"].array.shape[1]
        static = self._static[:, 0]
        for action_id in static[self._arrays["actions"].array[static, PROCESS] == process_index].tolist():
            words[action_id // 64 * MASK_COLUMNS + POSSIBLE] |= 1 << action_id % 64
        words[EFFECTIVE::MASK_COLUMNS] = words[POSSIBLE::MASK_COLUMNS]
        return words

    def _intern_message(self, message: Message) -> int:
        if message in self._message_ids:
            return self._message_ids[message]
        message_id = self._message_ids[message] = len(self.messages)
        self.messages.append(message)
        insort(self.sorted_message_ids, message_id, key=lambda n: order_of(self.messages[n]))
        hashes = [
            value_hash
            for renaming in self.renamings
            for primary, secondary in (self.hasher.hash_pair(renaming.of(message)),)
            for value_hash in (primary, secondary % 2**32 | 1 << 32 + message_id % BLOOM_BITS)
        ]
        self.hasher.check_collision(hashes[0], message)
        self._arrays["message_hashes"].append(hashes)
        candidates = [(for_message(message), priority) for for_message, priority in self._message_kinds]
        action_ids = [
            -1 if action is None else self._add_action(action, priority) for action, priority in candidates
        ]
        self._arrays["message_actions"].append(action_ids or [-1])
        return message_id

    def _add_action(self, action: Action, priority: int) -> int:
        parts = self._reorder(action.parts) if self._reorder else action.parts
        check_parts(len(parts))
        first, columns = self._arrays["parts"].size, []
        for process, event in parts:
            event_id = PASSED if isinstance(event, Passed) else self._intern_event(process, event, action)
            columns.append(-1 if event_id == PASSED else self._arrays["slots"].array[event_id])
            self._arrays["parts"].append((self._process_indices[process], event_id, columns[-1]))
        self.actions.append(action)
        repeats = len({process for process, _ in parts}) < len(parts)
        self.max_parts = max(self.max_parts, len(parts))
        check_sends(self._max_sends, self.max_parts)
        consumed, hash_deltas = NO_MESSAGE, [0, 0]
        if action.consumes and action.message is not None:
            consumed = self._message_ids[action.message]
            hash_deltas = (-self._arrays["message_hashes"].array[consumed, :2].view(np.int64)).tolist()
        message_delta = INEXACT * (len(self.renamings) > 1) - (consumed >= 0)  # deltas ignore renamings
        form = REPEATS if repeats else PLAIN if min(columns) >= 0 else OTHER
        if form == PLAIN and len(columns) == 1 and not priority:
            form = SINGLE
        first_part = self._process_indices[parts[0][0]], columns[0]
        return self._arrays["actions"].append(
            (
                first,
                first + len(columns),
                consumed,
                form,
                *first_part,
                priority,
                *hash_deltas,
                message_delta,
                not self.system.is_fault(action),
            )
        )

    def _intern_event(self, process: ProcessId, event: Event, action: Action) -> int:
        event_id = self._event_ids.get((process, event))
        if event_id is not None:
            return event_id
        event_id = self._event_ids[process, event] = len(self.events)
        self.receivers.append(process)
        self.events.append(event)
        # The events of branches use the slower hash map, as do those with a message once the columns run out.
        column, message = self._columns[self._process_indices[process]], action.message
        if action.branch or (column >= COLUMNS and message is not None and contains_value(event, message)):
            column = -1
        else:
            self._columns[self._process_indices[process]] += 1
            self._arrays["dense"].widen(column + 1)
        self._arrays["slots"].append(column)
        return event_id

    def _intern_passed(self, event: Event) -> int:
        """Return the first id of an event that one part of a joint action passes to the next.

        The event has consecutive ids, one for each process that could receive it.
        """
        first = self._passed_ids.setdefault(event, len(self.events))
        if first == len(self.events):
            self.receivers += self.system.processes
            self.events += repeat(event, len(self.system.processes))
            self._arrays["slots"].append_all([-1] * len(self.system.processes))
        return first

    def _compile_kinds(self) -> Array:
        kinds: list[tuple[int, int, int, int]] = []
        for kind, (static, for_message) in zip(self.system.kinds, self.system.action_table, strict=True):
            priority = _priority(kind)
            if for_message is not None:
                kinds.append((len(self._message_kinds), 0, 0, priority))
                self._message_kinds.append((for_message, priority))
                continue
            first = len(self.actions)
            for action in static:
                self._add_action(action, priority)
            kinds.append((-1, first, len(self.actions), priority))
        return np.array(kinds, np.int32).reshape(-1, Program.WIDTHS["kinds"])

    def _compile_static(self) -> tuple[Array, Array]:
        """Index the static actions by their first event, for `kernels.precompute`."""
        actions, parts = self._arrays["actions"].array, self._arrays["parts"].array
        static = [
            (
                parts[actions[action_id, FIRST], PART_EVENT],
                action_id,
                priority == 0 and actions[action_id, LAST] == actions[action_id, FIRST] + 1,
            )
            for column, first, last, priority in self._kinds.tolist()
            if column < 0
            for action_id in range(first, last)
        ]
        by_event = np.array(sorted(static), np.int32).reshape(-1, 3)
        begins = np.searchsorted(by_event[:, 0], np.arange(len(self.events) + 1))
        return begins, np.ascontiguousarray(by_event[:, 1:])

    @staticmethod
    def _make_segments(kinds: Array) -> Array:
        """Return `Program.segments`: all actions in order, in ranges that a kernel scans in one loop."""
        segments: list[list[int]] = []
        for column, first, last, _ in kinds.tolist():
            for word, index in (
                [(-1, column)]
                if column >= 0
                else [(action_id // 64 * MASK_COLUMNS, action_id) for action_id in range(first, last)]
            ):
                if segments and segments[-1][0] == word:
                    segments[-1][2] += 1
                else:
                    segments.append([word, index, index + 1])
        return np.array(segments, np.int32).reshape(-1, Program.WIDTHS["segments"])

    def _make_program(self) -> Program:
        network = self.system.network
        if len(self._ranks) != len(self.messages):
            self._ranks = np.argsort(self.sorted_message_ids).astype(np.int32)
        for name in ("dense", "local_seen"):
            self._arrays[name].resize(len(self.locals))
        self._arrays["message_seen"].resize(len(self.messages))
        for name in ("taken", "deltas"):
            self._arrays[name].resize(len(self._outcome_before))
        arrays: dict[str, Any] = {name: table.array for name, table in self._arrays.items()}
        return Program(
            kinds=self._kinds,
            segments=self._segments,
            map_keys=self._map.keys,
            map_values=self._map.values,
            rank=self._ranks,
            max_branches=max(MAX_CANDIDATES * bool(self._branch_ids), len(self.starts)),
            start_branches=self._start_offset,
            processes=len(self.system.processes),
            bag=network.bag,
            capacity=-1 if network.capacity is None else network.capacity,
            copies=-1 if network.copies is None else network.copies,
            network_bounds=IN_FLIGHT_BIT * (network.capacity is not None)
            | COPIES_BIT * bool(network.bag and network.copies),
            **arrays,
        )


def _can_reorder(system: System) -> bool:
    if batches_of(system.react) is None:  # it is a wrapper, which may not know the events of the other order
        return False
    return not any(exceeded(system.bounds, local) for local in system.initial_locals)


def _priority(kind: ActionKind) -> int:
    return URGENT if kind.urgent else WAITS_FOR_URGENT if kind.waits_for_urgent else 0


def _digest(text: str, arrays: Iterable[Array]) -> str:
    digest = blake2b(text.encode(), digest_size=16)
    for array in arrays:
        digest.update(repr(array.shape).encode())
        digest.update(array.tobytes())
    return digest.hexdigest()


def _group_by_projection(properties: Iterable[Property]) -> list[tuple[Property, ...]]:
    """Group properties by the projection that they read."""
    groups: dict[Hashable, list[Property]] = {}
    for prop in properties:
        groups.setdefault((prop.of, prop.projection), []).append(prop)
    return [*map(tuple, groups.values())]


def _project(prop: Property, local: Local) -> tuple[Any, ...]:
    """Return a property's projection of a local state as a 1-tuple, or () if it does not apply."""
    if not isinstance(local, prop.of):
        return ()
    return (prop.projection(local) if prop.projection else local,)
