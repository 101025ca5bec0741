"""Find the deadlocks and leaked locks that a timeout hides.

A timeout at a lock proves nothing, since the holder may be slow or cut off by a fault. These two causes are
bugs under any faults:

- The wait is part of a cycle. A program may break a cycle of several waits on purpose, by backing off and
  trying again, so such a cycle counts only if an operation in it times out.
- Only finished tasks hold the lock, and nothing releases it even in overtime.
"""

from collections.abc import Iterator

from attrs import evolve

from seatrial.aio.checking.failure import Failure, failure_at
from seatrial.aio.checking.stacks import Task, awaited_future, waiting_frames, waiting_places
from seatrial.aio.definition import Definition
from seatrial.aio.kernel.current import as_no_host
from seatrial.aio.kernel.loop import HostLoop
from seatrial.aio.kernel.waits import Acquisition, LockRecord
from seatrial.aio.kernel.world import World
from seatrial.aio.liveness.overtime import Suspect
from seatrial.aio.liveness.standbys import guards_data
from seatrial.aio.liveness.wait_graph import WaitGraph

DELAY = 0.001
"""How long after the start of a wait the graph is built. By then, the other tasks have reacted to it."""

DEADLOCK = "a timeout hides a deadlock"
LEAK = "a timeout hides a leaked lock"


class Timeouts:
    """Inspects the waits for locks during one run, since a timeout removes the evidence before the end."""

    def __init__(self, definition: Definition, world: World[HostLoop]) -> None:
        self._definition = definition
        self._world = world
        self._cycles: list[tuple[list[Acquisition], Failure]] = []
        # By the id of a lock's record: the failure if it turns out to leak, and whether it guards data.
        self._contended: dict[int, tuple[Failure, bool]] = {}

    def on_contention(self) -> None:
        """Schedule an inspection, because a task begins to wait for a lock."""
        self._world.at(self._world.now + DELAY, self._inspect)

    @as_no_host()
    def _inspect(self) -> None:
        graph = WaitGraph(self._world)
        for task, wait in graph.lock_waits.items():
            caller = self._world.waits.caller_of(task)
            if id(wait.record) not in self._contended and not self._may_hang(wait.call):
                text = "Only finished tasks hold it, and nothing releases it. Release it in a finally block."
                is_mutex = any(guards_data(*place) for place in waiting_places(caller)[:1])
                self._contended[id(wait.record)] = self._failure(graph, task, LEAK, text), is_mutex
        for task, cycle in graph.cycles():
            calls = [graph.lock_waits[member].call for member in cycle & graph.lock_waits.keys()]
            futures = map(awaited_future, cycle)  # one is done if a member has just cancelled another
            if all(future and not future.done() for future in futures) and not any(
                map(self._may_hang, calls)
            ):
                self._cycles.append((calls, self._failure(graph, task, DEADLOCK, graph.describe(cycle))))

    def _may_hang(self, call: Acquisition) -> bool:
        definition = self._definition
        if call.request is None:  # a server or a background task, which may work for any operation
            return bool(definition.may_hang)
        return call.request.operation in (*definition.may_hang, *definition.never)

    def _failure(self, graph: WaitGraph, task: Task, title: str, message: str) -> Failure:
        request = graph.lock_waits[task].call.request
        if names := [request.operation] if request else [*self._definition.operations][:1]:
            message += f"\nIf that is intended, set may_hang = {names!r}."
        frames = waiting_frames(self._world.waits.caller_of(task))
        return failure_at(self._world.now, graph.tasks[task].machine.name, title, message, frames)

    def deadlocks(self) -> Iterator[Failure]:
        """Yield a failure for each cycle that only a cancellation has ended, unless that was a back-off."""
        for calls, failure in self._cycles:
            for call in calls:
                if call.is_cancelled and (len(calls) == 1 or (call.request and call.request.has_timed_out)):
                    yield failure

    def leaks(self) -> Iterator[Suspect]:
        """Yield a suspect for each lock at which a wait was cancelled, and that only finished tasks hold."""
        for loop in () if self._definition.may_hang else self._world.loops:
            for record in self._world.waits.abandoned(loop):
                failure, is_mutex = self._contended.get(id(record), (None, False))
                if failure and (record.was_released or is_mutex):  # a leader keeps its lock on purpose
                    yield self._suspect(record, evolve(failure, time=round(self._world.now, 6)))

    def _suspect(self, record: LockRecord, failure: Failure) -> Suspect:
        holds = [*record.holds]
        # If tasks release the lock for each other, as in a lock service, its holders may rightly finish.
        return Suspect(
            failure, lambda: record.holds != holds, is_certain=False, is_proven=lambda: not record.is_signal
        )
