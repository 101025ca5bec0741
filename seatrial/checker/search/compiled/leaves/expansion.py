"""Find the steps from many rows at once, with the semantics and in the order of `System.actions`."""

from collections.abc import Callable, Collection, Sequence
from operator import xor
from typing import NamedTuple

import numpy as np

from seatrial.checker.search.compiled.arrays import Array, GrowableArray, mask_of, resized
from seatrial.checker.search.compiled.kernels.program import BUCKETS, GOLDEN
from seatrial.checker.search.compiled.leaves.trees import Reads, Trees
from seatrial.core.network import Messages, order_of
from seatrial.core.process import Event
from seatrial.core.system import Action, System
from seatrial.objects import system as objects
from seatrial.objects.choose import MAX_OUTCOMES
from seatrial.objects.leaves.columns import RESERVED, Columns, UnsupportedError
from seatrial.objects.leaves.large_sets import Field, from_halves, halves
from seatrial.objects.leaves.network import NetworkTable
from seatrial.objects.leaves.steps import Patch, StepLearner, StepSummary
from seatrial.objects.steps.events import Do
from seatrial.objects.steps.step import Choices

BATCH = 1 << 13
"""The rows that are expanded at once."""

_ROOT, _KIND, _NEEDS_EFFECT, _URGENT, _WAITS, _FAULT = range(6)
"""The columns of `Expander._actions`.

An action with `_NEEDS_EFFECT` counts as disabled if it changes nothing and sends nothing.
"""

_ACTION, _NETWORK_STATE, _IS_BRANCH = range(3)
"""The columns of `Expander._offers`. An `Offer` is an action that a `NetworkState` allows."""

_SENDS, _EXCEEDED, _CHOICES = range(3)
"""The columns of `Expander._patches`. Each holds the number that a `Numbering` gives to a tuple."""

_Step = tuple[str, Event] | None


class Steps(NamedTuple):
    """The transitions from a batch of rows, in the order of the reference search.

    `sources`, `targets` and `kinds` have an item for each step within the bounds: the index of its source
    row, its successor row, and the index of its kind of action.
    """

    sources: Array
    targets: Array
    kinds: Array
    deadlocked: Array
    """Whether nothing but faults is enabled, for each row."""
    labels: Array
    """The action of each step, for `Expander.action_of`."""
    pruned: tuple[Array, Array]
    """The row and the label of each step beyond a bound."""


class Numbering(dict[tuple[object, ...], int]):
    """Assigns consecutive numbers to tuples on their first lookup. The empty tuple is 0.

    `values_` lists the tuples by number.
    """

    def __init__(self) -> None:
        self[()] = 0
        self.values_: list[tuple[object, ...]] = [()]

    def __missing__(self, value: tuple[object, ...]) -> int:
        self[value] = len(self.values_)
        self.values_.append(value)
        return self[value]


def network_states_of(rows: Array) -> Array:
    """Return a writable view of the number of each row's `NetworkState`: messages, links and faults."""
    return rows.view(np.int32)[:, 0]


class Expander:
    """Computes the successors of many rows at once, with steps that are memoized in decision trees.

    `source` is the Python model from which `system` was built. `bounds_reached` names the bounds that have
    pruned a step.
    """

    def __init__(
        self, system: System, source: objects.System, large_sets: Collection[Field], poll: Callable[[], None]
    ) -> None:
        self._system = system
        self._source = source
        self.columns = Columns(source, large_sets)
        self.networks = NetworkTable(system, source)
        self._learner = StepLearner(system, source, self.columns)
        self.trees = Trees(self._learn, poll, self.columns.sets)
        self.bounds_reached: set[str] = set()
        self._kinds = {kind.name: index for index, kind in enumerate(system.kinds)}
        self._action_numbers: dict[Action, int] = {}
        self._numbered_actions: list[Action] = []
        self._actions = GrowableArray(np.int32, 6)
        self._offer_ranges = GrowableArray(np.int64, 2, fill=-1)
        self._offers = GrowableArray(np.int32, 3)
        self._roots: dict[tuple[_Step, Choices], int] = {}
        self._root_keys: dict[int, tuple[_Step, Choices]] = {}
        self._entry_ranges = GrowableArray(np.int64, 2)
        self._entries = GrowableArray(np.int32)
        """For each leaf, the numbers of its patches, and the negated roots of its other runs."""
        self._patches = GrowableArray(np.int32, 3)
        self._values: Array = np.zeros((64, 4), np.uint16)
        """For each patch, a row with its new values, and 0 in the other columns."""
        self._toggles: dict[int, list[int]] = {column: [] for column in self.columns.sets}
        """For each large set and each patch, the bits of the members that it adds or removes."""
        self._sends = Numbering()
        self._exceeded = Numbering()
        self._choices = Numbering()
        self._after_sending: dict[int, int] = {}
        self._network_limits = GrowableArray(np.int32)
        self._has_key: dict[int, Array] = {}

    @property
    def width(self) -> int:
        """The current number of 16-bit columns in a row, rounded up to whole 64-bit words."""
        return -(-self.columns.width // 4) * 4

    def widened(self, rows: Array) -> Array:
        """Return rows padded with zeros to the current `width`."""
        return rows if rows.shape[1] == self.width else resized(rows, (len(rows), self.width))

    def expand(self, rows: Array) -> Steps:
        """Return all steps from a batch of rows, and add the bounds that prune any to `bounds_reached`."""
        sources, offers = _ranges(self._offers_of(network_states_of(rows)))
        roots = self._actions.array[self._offers.array[offers, _ACTION], _ROOT]
        sources, offers, patches = self._runs(rows, sources, offers, roots)
        action_numbers = self._offers.array[offers, _ACTION]
        actions = self._actions.array[action_numbers]
        facts = self._patches.array[patches]
        before = self.widened(rows).take(sources, axis=0)
        targets = self._patched(before, patches)
        is_enabled = (actions[:, _NEEDS_EFFECT] == 0) | (facts[:, _SENDS] != 0) | differ(before, targets)
        has_urgent = mask_of(len(rows), sources[is_enabled & (actions[:, _URGENT] != 0)])
        is_enabled &= (actions[:, _WAITS] == 0) | ~has_urgent[sources]
        deadlocked = ~mask_of(len(rows), sources[is_enabled & (actions[:, _FAULT] == 0)])
        network_states = self._network_states_after(
            self._offers.array[offers, _NETWORK_STATE], facts[:, _SENDS]
        )
        network_states_of(targets)[:] = network_states
        network_limits = self._limits_of(network_states)
        for limits in (facts[:, _EXCEEDED], network_limits):
            for number in set(limits[is_enabled & (limits != 0)].tolist()):
                self.bounds_reached.update(map(str, self._exceeded.values_[number]))
        is_pruned = (facts[:, _EXCEEDED] != 0) | (network_limits != 0)
        kept = np.flatnonzero(is_enabled & ~is_pruned)
        is_branch = (facts[kept, _CHOICES] != 0) | (self._offers.array[offers[kept], _IS_BRANCH] != 0)
        # In each state, `System.candidates` has all other actions before any branch.
        kept = kept[self._order(2 * sources[kept] + is_branch, offers[kept], facts[kept, _CHOICES])]
        labels = action_numbers.astype(np.int64) << 32 | facts[:, _CHOICES]
        pruned = sources[is_enabled & is_pruned], labels[is_enabled & is_pruned]
        return Steps(
            sources[kept], targets.take(kept, axis=0), actions[kept, _KIND], deadlocked, labels[kept], pruned
        )

    def action_of(self, label: int) -> Action:
        """Return the `Action`, including its choices, for an item of `Steps.labels`."""
        action = self._numbered_actions[label >> 32]
        choices = self._choices.values_[label & 0xFFFFFFFF]
        step = self.networks.step_of(action)
        return self._source.reactions.branch_of(*step, choices) if step and choices else action

    def after_start(self, rows: Array, process: str, events: Sequence[Event]) -> Array:
        """Apply an `initially` method of `process` to each row, and return all resulting rows in order.

        `events` has one call of the method for each of its arguments. Raises UnsupportedError if a call sends
        a message or exceeds a bound, or if there are too many results.
        """
        if len(rows) * len(events) > MAX_OUTCOMES:
            raise UnsupportedError
        sources, calls = _ranges(np.tile([0, len(events)], (len(rows), 1)))
        roots = np.array([self._root((process, event), ()) for event in events], np.int32)
        sources, calls, patches = self._runs(rows, sources, calls, roots[calls])
        facts = self._patches.array[patches]
        if facts[:, [_SENDS, _EXCEEDED]].any() or len(patches) > MAX_OUTCOMES:
            raise UnsupportedError
        order = self._order(sources, calls, facts[:, _CHOICES])
        return self._patched(self.widened(rows).take(sources[order], axis=0), patches[order])

    def _runs(self, rows: Array, sources: Array, offers: Array, roots: Array) -> tuple[Array, Array, Array]:
        """Look up the results of steps for every nondeterministic choice that they can make.

        Step ``i`` is the tree ``roots[i]``, applied to ``rows[sources[i]]``. Return three arrays with an item
        for each result: its step's items in `sources` and in `offers`, and the number of its patch.
        """
        found = [(sources[:0], offers[:0], roots[:0])]
        while len(roots):
            leaves = self.trees.results([rows], sources, roots)
            owners, positions = _ranges(self._entry_ranges.array[leaves])
            entries = self._entries.array[positions]
            is_patch = entries >= 0
            found.append((sources[owners[is_patch]], offers[owners[is_patch]], entries[is_patch]))
            sources = sources[owners[~is_patch]]
            offers = offers[owners[~is_patch]]
            roots = -entries[~is_patch]
        all_sources, all_offers, patches = map(np.concatenate, zip(*found, strict=True))
        return all_sources, all_offers, patches

    def _patched(self, rows: Array, patches: Array) -> Array:
        """Return new rows in which ``patches[i]`` is applied to ``rows[i]``.

        A column becomes 0 if its container no longer has its key.
        """
        self._values = self.widened(self._values)
        values = self._values.take(patches, axis=0)
        result: Array = np.where(values != 0, values, rows)
        for first, large in self.columns.sets.items():
            before = from_halves(*result[:, first : first + 2].T.astype(np.int64)).tolist()
            toggles = map(self._toggles[first].__getitem__, patches.tolist())
            masks = map(xor, map(large.masks.__getitem__, before), toggles)
            after = np.fromiter(map(large.number, masks), np.int64, len(before))
            result[:, first], result[:, first + 1] = halves(after)
        for column in self.columns.all:  # each comes after its parent
            parent = column.parent
            if parent is None or (parent.parent is None and len(parent.values) == 2):
                continue
            if len(self._has_key.get(column.number, ())) != len(parent.values):
                self._has_key[column.number] = np.array(self.columns.has_key(column), np.uint16)
            result[:, column.number] *= self._has_key[column.number].take(result[:, parent.number])
        return result

    def _order(self, groups: Array, offers: Array, choices: Array) -> Array:
        """Return the indices that sort steps by `groups`, then `offers`, then their tuples of choices."""
        tuples = self._choices.values_
        ranks = np.argsort(sorted(range(len(tuples)), key=lambda number: order_of(tuples[number])))
        return np.lexsort((offers * len(tuples) + ranks[choices], groups))

    # Network states

    def _offers_of(self, network_states: Array) -> Array:
        """Return, for each network state, the start and the length of its range of actions in `_offers`."""
        self._offer_ranges.resize(len(self.networks.network_states))
        ranges = self._offer_ranges.array
        for network_state in set(network_states[ranges[network_states, 0] < 0].tolist()):
            first = self._offers.size
            for action, after, is_branch in self.networks.offers(network_state):
                self._offers.append((self._number_of(action), after, is_branch))
            ranges[network_state] = first, self._offers.size - first
        return ranges[network_states]

    def _network_states_after(self, network_states: Array, sends: Array) -> Array:
        """Add the messages numbered ``sends[i]`` to ``network_states[i]`` in place, and return the array."""
        sending = np.flatnonzero(sends)
        keys = (network_states[sending].astype(np.int64) << 32 | sends[sending]).tolist()
        known = self._after_sending
        for key in [key for key in dict.fromkeys(keys) if key not in known]:
            messages: Messages = self._sends.values_[key & 0xFFFFFFFF]
            known[key] = self.networks.after_sending(key >> 32, messages)
        network_states[sending] = [*map(known.__getitem__, keys)]
        return network_states

    def _limits_of(self, network_states: Array) -> Array:
        """Return, for each network state, the number in `_exceeded` of its exceeded bounds, or 0 for none."""
        for names in self.networks.exceeded[self._network_limits.size :]:
            self._network_limits.append(self._exceeded[names])
        return self._network_limits.array[network_states]

    # Learning

    def _number_of(self, action: Action) -> int:
        number = self._action_numbers.get(action)
        if number is None:
            step = self.networks.step_of(action)
            kind = self._system.kinds[self._kinds[action.kind]]
            needs_effect = step is not None and type(step[1]) is Do
            facts = (needs_effect, kind.urgent, kind.waits_for_urgent, self._system.is_fault(action))
            number = self._actions.append((self._root(step, ()), self._kinds[action.kind], *facts))
            self._action_numbers[action] = number
            self._numbered_actions.append(action)
        return number

    def _root(self, step: _Step, choices: Choices) -> int:
        if (step, choices) not in self._roots:
            root = self._roots[step, choices] = self.trees.add_root()
            self._root_keys[root] = step, choices
        return self._roots[step, choices]

    def _learn(self, root: int, rows: Sequence[list[int]]) -> tuple[Reads, int]:
        """Run the step of `root` on a row. Return its reads, and an index into `_entry_ranges`."""
        step, choices = self._root_keys[root]
        summary = (
            StepSummary([], [Patch((), {}, (), ())])
            if step is None
            else self._learner.learn(*step, choices, rows[0])
        )
        entries = [
            *map(self._add_patch, summary.patches),
            *(-self._root(step, other) for other in summary.others),
        ]
        leaf = self._entry_ranges.append((self._entries.size, len(entries)))
        self._entries.append_all(entries)
        return [(0, column) for column in summary.reads], leaf

    def _add_patch(self, patch: Patch) -> int:
        facts = self._sends[patch.sends], self._exceeded[patch.exceeded], self._choices[patch.choices]
        number = self._patches.append(facts)
        if number == len(self._values):
            self._values = resized(self._values, (2 * number, self._values.shape[1]))
        self._values = self.widened(self._values)
        for column, value in patch.values.items():
            self._values[number, column] = value
        for column, toggles in self._toggles.items():
            toggles.append(patch.toggles.get(column, 0))
        return number


def differ(before: Array, after: Array) -> Array:
    """Return a mask of the rows in which `before` and `after` differ, ignoring their network states."""
    return (before[:, RESERVED:] != after[:, RESERVED:]).any(axis=1)  # type: ignore[no-any-return]


def _ranges(ranges: Array) -> tuple[Array, Array]:
    """Enumerate the integers in (start, length) ranges. Return the index of each one's range, and its value.

    For example, ``[[5, 2], [9, 1]]`` gives ``[0, 0, 1]`` and ``[5, 6, 9]``.
    """
    starts, lengths = ranges.T
    owners = np.repeat(np.arange(len(ranges)), lengths)
    shifts = starts - (np.cumsum(lengths) - lengths)
    return owners, np.arange(len(owners)) + shifts[owners]


def fingerprints(rows: Array) -> tuple[Array, Array]:
    """Return the fingerprint and the visited-set bucket of each row.

    Padding a row with zeros changes neither, so they stay valid when the search discovers more columns.
    """
    primary = np.zeros(len(rows), np.uint64)
    secondary = np.zeros(len(rows), np.uint64)
    for index, words in enumerate(rows.view(np.uint64).T, 1):
        seed = np.full(1, index, np.uint64) * GOLDEN
        hashes = _mixed(words ^ _mixed(seed)) - _mixed(_mixed(seed))
        primary += hashes
        secondary += hashes * (seed | 1) >> 32
    return np.maximum(primary, 1), (secondary % BUCKETS).astype(np.uint16)


def _mixed(words: Array) -> Array:
    """Scramble 64-bit words with the finalizer of SplitMix64, in which every bit depends on every other."""
    words = (words ^ words >> 30) * np.uint64(0xBF58476D1CE4E5B9)
    words = (words ^ words >> 27) * np.uint64(0x94D049BB133111EB)
    mixed: Array = words ^ words >> 31
    return mixed
