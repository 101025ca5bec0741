"""Tell a standby from the victim of a leak, by giving it the lock after the run."""

import asyncio
import gc
import sys
from collections import deque

from seatrial.aio.checking.operations import Pending
from seatrial.aio.checking.stacks import awaited_coroutines, waiting_frames, waiting_places
from seatrial.aio.isolation.imports import imports
from seatrial.aio.kernel.current import program_frames
from seatrial.aio.kernel.waits import LockRecord
from seatrial.aio.liveness.overtime import CALL_SECONDS
from seatrial.aio.liveness.wait_graph import WaitGraph
from seatrial.aio.restoring.cells import Cell, CellFinder, package_of
from seatrial.aio.restoring.module_state import are_equal


def does_work(operation: Pending, record: LockRecord) -> bool:
    """Return whether a call that gets the lock waits again, raises, or changes the program's state."""
    world = operation.loop.world
    waiting = [task for task, wait in WaitGraph(world).lock_waits.items() if wait.record is record]
    calls = [task for task in waiting if waiting_places(task) == waiting_places(operation.task)]
    for task in {*waiting} - {*calls}:
        task.cancel()
    experiment = operation.loop.spawn(_hand_over(operation, record, min(len(calls), 2)))
    world.run_until(world.now + CALL_SECONDS)
    return experiment.done() and experiment.result()


async def _hand_over(operation: Pending, record: LockRecord, calls: int) -> bool:
    """A new leader may record its name, so only a change by the last call counts as work."""
    successes = operation.loop.world.waits.successes
    names = {frame.f_globals["__name__"] for frame, _ in program_frames(waiting_frames(operation.task))}
    modules = [
        item for key, item in sys.modules.items() if key in names or package_of(key) in imports.private
    ]
    variables = gc.get_referents(*(coroutine for coroutine, _ in awaited_coroutines(operation.task)))
    roots = [Cell("", [operation.loop.process.app, *variables])]
    expected = len(successes) + calls
    for _ in range(calls):
        cells = CellFinder(modules, lambda _path: False).cells(roots=roots)
        record.lock.release()
        await asyncio.sleep(0)  # the next call takes one step
    return len(successes) < expected or any(map(_has_changed, cells))


def _has_changed(cell: Cell) -> bool:
    holds_waiters = type(cell.owner) is deque and any(map(asyncio.isfuture, cell.initial))
    return not holds_waiters and not are_equal(cell.initial, cell.read())
