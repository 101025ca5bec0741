"""Find the deadlocks and leaked locks that a timeout hides.

A timeout at a lock proves nothing, since the holder may be slow or cut off by a fault. These two causes are
bugs under any faults:

- The wait is part of a cycle. A program may break a cycle of several waits on purpose, by backing off and
  trying again, so such a cycle counts only if a wait in it is cancelled and never retried.
- Only finished tasks hold the lock, and nothing releases it even in overtime.
"""

from collections.abc import Iterator
from functools import partial
from itertools import islice
from operator import ne
from typing import NamedTuple

from attrs import evolve

from seatrial.aio.checking.failure import Failure, failure_at
from seatrial.aio.checking.stacks import Task, awaited_future, waiting_frames
from seatrial.aio.definition import Definition
from seatrial.aio.kernel.current import as_no_host
from seatrial.aio.kernel.loop import HostLoop
from seatrial.aio.kernel.waits import Acquisition, LockRecord, Site
from seatrial.aio.kernel.world import World
from seatrial.aio.liveness.overtime import Suspect
from seatrial.aio.liveness.wait_graph import WaitGraph
from seatrial.aio.plan import Plan

DELAY = 0.001
"""How long after the start of a wait the graph is built. By then, the other tasks have reacted to it."""

DEADLOCK = "a timeout hides a deadlock"
LEAK = "a timeout hides a leaked lock"


class _Cycle(NamedTuple):
    """A cycle of waits, as seen from one of its members.

    Attributes:
        calls: The waits for locks.
        sites: The points at which the members have taken or await these locks.
        position: The length of `Waits.granted` when the cycle was found.
    """

    calls: list[Acquisition]
    sites: list[Site]
    position: int
    failure: Failure


class Timeouts:
    """Inspects the waits for locks during one run, since a timeout removes the evidence before the end."""

    def __init__(self, definition: Definition, plan: Plan, world: World[HostLoop]) -> None:
        self._definition = definition
        self._last_repair = evolve(plan, calls=()).end
        self._world = world
        self._cycles: list[_Cycle] = []
        self._contended: dict[LockRecord, Failure] = {}  # in case the lock turns out to leak

    def on_contention(self) -> None:
        """Schedule an inspection, because a task begins to wait for a lock."""
        self._world.at(self._world.now + DELAY, self._inspect)

    @as_no_host()
    def _inspect(self) -> None:
        graph = WaitGraph(self._world)
        for task, wait in graph.lock_waits.items():
            if wait.record not in self._contended and not self._may_hang(wait.call):
                text = "Only finished tasks hold it, and nothing releases it. Release it in a finally block."
                self._contended[wait.record] = self._failure(graph, task, LEAK, text)
            cycle = graph.cycle_behind(task)
            calls = [graph.lock_waits[member].call for member in cycle & graph.lock_waits.keys()]
            # A future is done if a member has just cancelled another.
            are_waiting = all(future and not future.done() for future in map(awaited_future, cycle))
            if task in cycle and are_waiting and not any(map(self._may_hang, calls)):
                sites = [step.site for call in calls for step in (call, *call.record.holds)]
                failure = self._failure(graph, task, DEADLOCK, graph.describe(cycle))
                self._cycles.append(_Cycle(calls, sites, len(self._world.waits.granted), failure))

    def _may_hang(self, call: Acquisition) -> bool:
        definition = self._definition
        if call.request is None:  # a server or a background task, which may work for any operation
            return bool(definition.may_hang)
        return call.request.operation in (*definition.may_hang, *definition.never)

    def _failure(self, graph: WaitGraph, task: Task, title: str, message: str) -> Failure:
        wait = graph.lock_waits[task]
        request = wait.call.request
        if names := [request.operation] if request else [*self._definition.operations][:1]:
            message += f"\nIf that is intended, set may_hang = {names!r}."
        host = graph.tasks[task].machine.name
        return failure_at(self._world.now, host, title, message, waiting_frames(wait.caller))

    def deadlocks(self) -> Iterator[Failure]:
        """Yield a failure for each cycle in which a task has waited for itself, or an operation timed out."""
        for call, cycle in self._cancelled():
            if len(cycle.calls) == 1 or (call.request and call.request.has_timed_out):
                yield cycle.failure

    def back_offs(self) -> Iterator[Suspect]:
        """Yield a suspect for each cancelled wait in a cycle that has not been retried yet.

        A later fault may prevent the retry, so only the cycles after the last fault count.
        """
        for call, cycle in self._cancelled():
            if cycle.failure.time > self._last_repair and not self._is_retried(call, cycle):
                message = (
                    f"The program cancels a wait for a lock, and does not retry it.\n{cycle.failure.message}"
                )
                yield Suspect(evolve(cycle.failure, message=message), partial(self._is_retried, call, cycle))

    def first_unclear_cycle(self) -> float | None:
        """Return the time of the first cycle that later faults or operations may have excused wrongly.

        For work outside an operation, as in a server, a new request looks like a retry.
        """
        for call, cycle in self._cancelled():
            if call.request is None or not self._is_retried(call, cycle):
                return cycle.failure.time
        return None

    def _cancelled(self) -> Iterator[tuple[Acquisition, _Cycle]]:
        return ((call, cycle) for cycle in self._cycles for call in cycle.calls if call.is_cancelled)

    def _is_retried(self, call: Acquisition, cycle: _Cycle) -> bool:
        """Return whether the work of a cancelled wait has made a new attempt that got through.

        Such an attempt holds all the locks that the wait needed. It may also need fewer by now, so it is
        enough if it returns to a site of the cycle, and leaves again without being cancelled.
        """
        needed = {step.record for step in call.nest}
        for other in islice(self._world.waits.granted, cycle.position, None):
            is_new = all(step.started >= call.ended or step in call.outer for step in other.nest)
            # A worker may retry for an operation that waits for it.
            is_worker = call.request and other.request is None and other.ended <= call.request.ended
            if (other.request is call.request or is_worker) and is_new:
                has_passed = other.site in cycle.sites and other.is_released and not other.is_abandoned
                if has_passed or needed <= {step.record for step in other.nest}:
                    return True
        return False

    def leaks(self) -> Iterator[Suspect]:
        """Yield a suspect for each lock at which a wait was cancelled, and that only finished tasks hold."""
        if self._definition.may_hang:
            return
        for record, failure in self._contended.items():
            # A semaphore that counts items has no real holders.
            if not record.counts_items and record.abandoned_by in self._world.loops and record.is_orphaned():
                has_changed = partial(ne, record.holds, [*record.holds])
                # If tasks release the lock for each other, as in a lock service, its holders may finish.
                yield Suspect(
                    evolve(failure, time=round(self._world.now, 6)),
                    has_changed,
                    is_certain=not record.is_signal,
                    kept_lock=None if record.was_released else record,
                )
