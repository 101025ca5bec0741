"""Seed the random generators that were created before a run, such as a global ``Random()`` of a library."""

import _random
import gc
import sys
from contextlib import ExitStack
from random import Random, SystemRandom
from weakref import WeakSet

from seatrial.aio.kernel.world import SeededRandom


class _OutsideGenerators:
    """Finding them takes a pass over all objects, so that is repeated only after an import."""

    def __init__(self) -> None:
        self._found, self._module_count = WeakSet[Random](), 0

    def forget(self) -> None:
        """Search again before the next run."""
        self._module_count = 0

    def seed(self, undo: ExitStack, seed: int) -> None:
        """Seed each until `undo` closes. All get the same seed, since another process finds another order."""
        if len(sys.modules) != self._module_count:
            classes = [Random]
            for cls in classes:
                classes += [
                    subclass
                    for subclass in cls.__subclasses__()
                    if subclass not in {SystemRandom, SeededRandom}
                ]
            found = (item for item in gc.get_referrers(*classes) if type(item) in classes)
            self._found, self._module_count = (
                WeakSet(item for item in found if item.__hash__),
                len(sys.modules),
            )
        for generator in self._found:
            undo.callback(_random.Random.setstate, generator, _random.Random.getstate(generator))
            _random.Random.seed(generator, seed)


outside_generators = _OutsideGenerators()
