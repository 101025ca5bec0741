"""Fail a run in which a callback never returns."""

import sys
from collections.abc import Callable
from threading import get_ident
from time import process_time
from traceback import walk_stack

from seatrial.aio.checking.failure import failure_at
from seatrial.aio.checking.outcome import Outcome
from seatrial.aio.isolation.sandbox import Stalled
from seatrial.aio.kernel.loop import HostLoop
from seatrial.aio.kernel.world import World
from seatrial.core.errors import ModelError
from seatrial.support.platform import call_with_watchdog

STALLED = "a host never yields to its event loop"


class Watchdog:
    """Fails a run if one iteration uses more than `limit` CPU seconds.

    Create it in the thread that runs the simulation.
    """

    def __init__(self, world: World[HostLoop], limit: float, outcome: Outcome) -> None:
        self._world = world
        self._limit = limit
        self._outcome = outcome
        self._thread = get_ident()
        self._progress = -1, process_time()

    def call(self, function: Callable[[], None]) -> None:
        """Call a function, and interrupt it if a host stalls."""
        try:
            call_with_watchdog(function, self._is_stalled, Stalled)
        except (Stalled, ModelError):
            if not self._world.is_stopped:
                raise

    def _is_stalled(self) -> bool:
        """Fail the run and return True if the present iteration has used too much CPU time.

        This is called periodically from another thread.
        """
        world = self._world
        now = process_time()
        limit = self._limit
        if world.iterations != self._progress[0]:
            self._progress = world.iterations, now
        elif now - self._progress[1] > limit:
            self._progress = world.iterations, now
            frames = [*walk_stack(sys._current_frames()[self._thread])]  # noqa: SLF001  # documented
            message = f"one callback has used {limit:g} CPU seconds; if it needs more, raise stall_seconds"
            self._outcome.fail(failure_at(world.now, world.running, STALLED, message, frames))
            return True
        return False
