"""Tell a standby from the victim of a leak, by giving it the lock after the run."""

import asyncio
import gc
import io
import logging
import sys
from collections import deque
from collections.abc import Callable
from contextlib import suppress
from typing import Any

from seatrial.aio.checking.operations import Pending
from seatrial.aio.checking.stacks import awaited_coroutines
from seatrial.aio.definition import Definition
from seatrial.aio.isolation.imports import imports
from seatrial.aio.isolation.patches import Patches
from seatrial.aio.kernel.waits import LockRecord
from seatrial.aio.liveness.wait_graph import WaitGraph
from seatrial.aio.restoring.cells import Cell, CellFinder, Content, is_library, package_of, program_modules
from seatrial.aio.restoring.module_state import are_equal


def does_work(definition: Definition, operation: Pending, record: LockRecord) -> bool:
    """Return whether the calls of an operation do more with a lock than announce that they have it."""
    world = operation.loop.world
    experiment = operation.loop.spawn(_Experiment(definition, operation, record).finds_work())
    world.run_until(world.now + 1)
    return not experiment.done() or experiment.result()


class _Experiment:
    """Hands a lock to each waiting call in turn, and observes only the step that the call then takes."""

    def __init__(self, definition: Definition, operation: Pending, record: LockRecord) -> None:
        self._definition = definition
        self._operation = operation
        self._record = record
        self._loop = operation.loop
        lock_waits = WaitGraph(self._loop.world).lock_waits  # it must not inspect a running task
        self._waiting = [task for task, wait in lock_waits.items() if wait.record is record]
        self._contents: dict[Cell, Content] = {}
        self._effects: list[object] = []

    async def finds_work(self) -> bool:
        waits = self._loop.world.waits
        holds = [*self._record.holds]
        if any(waits.successes[hold.task].time > hold.since for hold in holds):
            return True
        calls = [task for task in self._waiting if waits.operations.get(task) == self._operation.name]
        for task in {*self._waiting} - {*calls}:
            task.cancel()
        await asyncio.sleep(0)
        cells = self._find_cells(calls)
        for index in range(len(calls)):
            if await self._next_call_works(cells, is_first=index == 0):
                return True
        results = [waits.successes[hold.task].result for hold in holds]
        results += [task.result()[0] for task in calls if task.done()]
        return any(self._is_data(result) or result != results[0] for result in results)

    def _find_cells(self, calls: list[asyncio.Task[Any]]) -> list[Cell]:
        used = program_modules(type(self._definition.test), imports.late, is_direct=True)
        modules = [module for module in used if not is_library(module)]
        modules += [module for name, module in sys.modules.items() if package_of(name) in imports.private]
        coroutines = [coroutine for task in calls for coroutine, _ in awaited_coroutines(task)]
        roots = [Cell("", [self._loop.process.app, *gc.get_referents(*coroutines)])]
        cells = CellFinder(modules, lambda _path: False).cells(roots=roots)
        return [cell for cell in cells if not _holds_waiters(cell)]

    async def _next_call_works(self, cells: list[Cell], *, is_first: bool) -> bool:
        successes = self._loop.world.waits.successes
        with Patches() as patches:
            self._loop.call_soon(self._watch, patches, cells)  # the call's step comes right after it
            self._record.lock.release()
            await asyncio.sleep(0)
        has_returned = self._record.holds[-1].task in successes
        has_effects = len(self._effects) > 1  # the end of its task schedules one callback
        has_changes = any(self._has_changed(cell, may_announce=is_first) for cell in cells)
        return not has_returned or has_effects or has_changes

    def _watch(self, patches: Patches, cells: list[Cell]) -> None:
        self._contents = {cell: _read(cell) for cell in cells}
        self._contents |= {cell: cell.initial for cell in cells if cell.owner is self._record.lock}  # as held
        self._effects.clear()
        patches.set(self._loop.machine, "on_write", self._effects.append)
        for name in ("call_soon", "call_at", "run_in_executor"):
            patches.method(type(self._loop), name, self._note_effect)
        patches.callback(logging.disable, logging.root.manager.disable)
        logging.disable()  # a handler may write to a file

    def _note_effect(self, _loop: object, original: Callable[..., Any], *args: Any, **options: Any) -> Any:
        self._effects.append(original)
        return original(*args, **options)

    def _has_changed(self, cell: Cell, *, may_announce: bool) -> bool:
        """The first call may replace the name or index that the leader of another host has recorded."""
        before = self._contents[cell]
        after = _read(cell)
        if not may_announce or len(before) != len(after):
            return not are_equal(before, after)
        changed = [new for old, new in zip(before, after, strict=True) if not are_equal([old], [new])]
        host = self._operation.host
        return any(not self._is_announcement(new) and not are_equal([new], [host.index]) for new in changed)

    def _is_announcement(self, value: object) -> bool:
        host = self._operation.host
        return any(are_equal([value], [item]) for item in (None, True, False, host, host.name, host.address))

    def _is_data(self, result: object) -> bool:
        is_specified = hasattr(self._definition.specification, self._operation.name)
        return is_specified or not self._is_announcement(result)


def _read(cell: Cell) -> Content:
    """Add the positions of files, whose buffers hide reads and writes."""
    content = cell.read()
    for file in [item for item in content if issubclass(type(item), io.IOBase)]:
        with suppress(OSError, ValueError):
            content.append(f"position {file.tell()}")
    return content


def _holds_waiters(cell: Cell) -> bool:
    return type(cell.owner) is deque and any(map(asyncio.isfuture, cell.initial))
