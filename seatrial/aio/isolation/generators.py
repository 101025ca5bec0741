"""Seed the random generators that were created before a run, such as a global ``Random()`` of a library."""

import _random
import gc
import sys
from collections.abc import Callable, Iterator
from functools import partial
from itertools import count
from random import Random, SystemRandom
from weakref import WeakSet

from seatrial.aio.isolation.determinism import SHARED_GENERATOR
from seatrial.aio.isolation.patches import Patches, with_subclasses
from seatrial.aio.kernel.world import SeededRandom

_BASE = _random.Random


class _OutsideGenerators:
    """The `Random` objects that exist before a run.

    Finding them takes a pass over all objects, so that is repeated only after an import.

    Attributes:
        draws: The number of values that runs have drawn from them.
    """

    def __init__(self) -> None:
        self.draws = 0
        self._found = WeakSet[Random]()
        self._module_count = 0

    def forget(self) -> None:
        """Make the next run search for generators again."""
        self._module_count = 0

    def seed(self, undo: Patches, seed: int) -> None:
        """Seed each generator for one run, and restore its state when `undo` closes."""
        if len(sys.modules) != self._module_count:
            classes = [
                cls for cls in with_subclasses(Random) if not issubclass(cls, SystemRandom | SeededRandom)
            ]
            found = (item for item in gc.get_referrers(*classes) if type(item) in classes)
            self._found = WeakSet(item for item in found if item.__hash__)
            self._module_count = len(sys.modules)
        order = count(1)
        for generator in self._found:
            if generator is not SHARED_GENERATOR:
                _seed_on_first_use(undo, generator, seed, order)


def _seed_on_first_use(undo: Patches, generator: Random, seed: int, order: Iterator[int]) -> None:
    """Give a generator a seed of its own when it is first used, by taking the next number from `order`.

    Unlike the order in which generators are found, the order of their use is the same in every process.
    """
    undo.callback(_BASE.setstate, generator, _BASE.getstate(generator))
    _BASE.seed(generator, seed)
    unused = [_BASE.getstate(generator)]

    def draw(method: Callable[..., object], *arguments: object) -> object:
        if unused and unused.pop() == _BASE.getstate(generator):  # unless the program has seeded it
            _BASE.seed(generator, seed << 20 | next(order))
        outside_generators.draws += 1
        return method(*arguments)

    for name in ("random", "getrandbits"):  # all other methods call these
        undo.set(generator, name, partial(draw, getattr(generator, name)))


outside_generators = _OutsideGenerators()
