"""Skip combinations of local states that differ from a checked one only in what no property has read."""

from collections.abc import Callable, Hashable, Sequence

import numpy as np

from seatrial.checker.search.compiled.arrays import Array, GrowableArray
from seatrial.core.process import Local
from seatrial.core.property import Property

BATCH = 1 << 12
"""How many combinations get a signature at once. The signatures are void when a footprint grows."""


class FootprintFilter:
    """Filters the arguments of global properties, which all have a footprint. `local_states` may grow."""

    def __init__(self, properties: Sequence[Property], local_states: Sequence[Local]) -> None:
        self._footprints = [prop.footprint for prop in properties if prop.footprint is not None]
        self._locals = local_states
        self._reset()

    def _reset(self) -> None:
        self._size = self._current_size()
        self._class_ids: dict[Hashable, int] = {}
        self._classes = GrowableArray(np.int32)
        self._satisfied: set[bytes] = set()

    def _current_size(self) -> int:
        return sum([footprint.size for footprint in self._footprints])

    def _signatures(self, rows: Array) -> list[bytes]:
        """Return a value for each row of local state ids, which is equal if the footprints are."""
        for local in self._locals[self._classes.size :]:
            key = tuple([footprint(local) for footprint in self._footprints])
            self._classes.append(self._class_ids.setdefault(key, len(self._class_ids)))
        classes = np.ascontiguousarray(self._classes.array[rows])
        signatures: list[bytes] = classes.view(f"V{classes.strides[0]}").ravel().tolist()
        return signatures

    def check(self, rows: Array, is_violation: Callable[[int], bool]) -> None:
        """Call `is_violation` with the index of each row, in order, unless its result must be False."""
        begin = 0
        while begin < len(rows):
            if self._current_size() != self._size:
                self._reset()
            for signature in self._signatures(rows[begin : begin + BATCH]):
                begin += 1
                if signature not in self._satisfied:
                    if not is_violation(begin - 1):
                        self._satisfied.add(signature)
                    if self._current_size() != self._size:
                        break
