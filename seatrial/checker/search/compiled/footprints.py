"""Skip the evaluation of a property on arguments that differ from earlier ones only in unread fields.

A property of several processes has far more distinct arguments than there are local states, but it usually
reads few of their fields. Its `Footprint` records which ones an evaluation has read. Any arguments that agree
in those fields must give the same result. For example, if a property returns after reading only the role of
each server, that result serves all states with the same roles, whatever their logs.

The fields that are read can depend on the arguments, so results are grouped in *patterns*, one for each set
of fields. A result is stored only in a pattern that includes every field that its evaluation has read.
"""

from collections.abc import Callable, Hashable, Sequence
from itertools import repeat
from operator import attrgetter, or_

import numpy as np

from seatrial.checker.search.compiled.arrays import Array, GrowableArray
from seatrial.core.process import Local
from seatrial.core.property import Footprint

BATCH = 1 << 12
"""How many rows get their signatures at once."""

MAX_PATTERNS = 8
"""Every row is looked up in each pattern, so beyond this many, a new one is merged with others."""

MAX_RESULTS = 1 << 19
"""The number of results at which a pattern forgets them, which bounds the memory of long runs."""

_UNKNOWN = -1

Masks = tuple[int, ...]
"""What one evaluation has read: `Footprint.used` for each property."""


class _Pattern:
    """The cached results of evaluations that read no fields outside `masks`, keyed by `signatures`."""

    def __init__(self, masks: Masks, footprints: Sequence[Footprint], local_states: Sequence[Local]) -> None:
        self._reads, self._locals = [*zip(footprints, masks, strict=True)], local_states
        self._class_ids: dict[Hashable, int] = {}
        self._classes = GrowableArray(np.int32, fill=-1)
        self.results: dict[bytes, bool] = {}
        self.hits = 0

    def signatures(self, rows: Array) -> list[bytes]:
        """Return a cache key for each row of local state ids.

        Two keys are equal if the rows' local states agree in the fields of this pattern.
        """
        self._classes.resize(len(self._locals))
        classes, ids = self._classes.array, self._class_ids
        if new := [*dict.fromkeys(rows[classes[rows] < 0].tolist())]:
            local_states = [*map(self._locals.__getitem__, new)]
            columns = [footprint.project(local_states, mask) for footprint, mask in self._reads]
            classes[new] = [ids.setdefault(key, len(ids)) for key in zip(*columns, strict=True)]
        found = np.ascontiguousarray(classes[rows])
        signatures: list[bytes] = found.view(f"V{found.itemsize * found.shape[1]}").ravel().tolist()
        return signatures


class FootprintMemo:
    """Memoizes a Boolean function of several local states by the fields that it reads.

    The function must read the local states only through properties that have a `Footprint`.

    Args:
        footprints: The footprints of those properties.
        local_states: The local states by id. The sequence may grow.
        repeats_true: Whether to cache only False, so that the function is called for every violating row.
    """

    def __init__(
        self, footprints: Sequence[Footprint], local_states: Sequence[Local], *, repeats_true: bool
    ) -> None:
        self._footprints, self._locals, self._repeats_true = footprints, local_states, repeats_true
        self._patterns: dict[Masks, _Pattern] = {}
        self._union: Masks = (0,) * len(footprints)

    def results(self, rows: Array, function: Callable[[int], bool]) -> Array:
        """Return a Boolean array with ``function(index)`` for each row of local state ids in `rows`.

        The function is called, in ascending order, only for the rows that match no cached result.
        """
        results = np.full(len(rows), _UNKNOWN, np.int8)
        for begin in range(0, len(rows), BATCH):
            indexes = np.arange(begin, min(begin + BATCH, len(rows)))
            for pattern in sorted(self._patterns.values(), key=attrgetter("hits"), reverse=True):
                if len(pattern.results) > MAX_RESULTS:
                    pattern.results.clear()
                found = map(pattern.results.get, pattern.signatures(rows[indexes]), repeat(_UNKNOWN))
                results[indexes] = np.fromiter(found, np.int8, len(indexes))
                before, indexes = len(indexes), indexes[results[indexes] == _UNKNOWN]
                pattern.hits += before - len(indexes)
            results[indexes] = self._evaluate(rows[indexes], indexes.tolist(), function)
        return results.astype(bool)

    def _evaluate(self, rows: Array, indexes: list[int], function: Callable[[int], bool]) -> list[bool]:
        """Return the results for rows that were not in the cache, reusing results among these rows.

        `indexes` has the function's argument for each row.
        """
        results, signatures = [], dict[_Pattern, list[bytes]]()
        for row, index in enumerate(indexes):
            for pattern, column in signatures.items():
                if (result := pattern.results.get(column[row])) is not None:
                    break
            else:
                result, pattern = self._call(function, index)
                if pattern not in signatures:
                    signatures[pattern] = pattern.signatures(rows)
                if not (result and self._repeats_true):
                    pattern.results[signatures[pattern][row]] = result
            results.append(result)
        return results

    def _call(self, function: Callable[[int], bool], index: int) -> tuple[bool, _Pattern]:
        for footprint in self._footprints:
            footprint.used = 0
        result = function(index)
        masks = tuple([footprint.used for footprint in self._footprints])
        return result, self._patterns.get(masks) or self._cover(masks)

    def _cover(self, masks: Masks) -> _Pattern:
        """Return a pattern that includes the fields in `masks`, creating it if necessary.

        Beyond `MAX_PATTERNS`, that is the pattern of all fields that have been read so far.
        """
        self._union = tuple(map(or_, self._union, masks))
        wider = masks if len(self._patterns) < MAX_PATTERNS else self._union
        if wider not in self._patterns:
            self._patterns[wider] = _Pattern(wider, self._footprints, self._locals)
        return self._patterns[wider]
