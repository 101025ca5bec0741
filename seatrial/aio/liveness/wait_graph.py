"""The wait-for graph of the tasks at one moment, and its cycles.

It is built whenever a task has to wait for a lock (see `timeouts`), and at the end of a run (see `hangs`).
"""

import asyncio
from collections.abc import Iterable
from math import inf
from typing import NamedTuple, assert_never
from weakref import ref

from seatrial.aio.checking.stacks import (
    Task,
    awaited_future,
    describe_wait,
    pending_timeouts,
    timed_future,
    waiting_frames,
    waiting_places,
)
from seatrial.aio.kernel.loop import HostLoop
from seatrial.aio.kernel.waits import Acquisition, Join, LockRecord
from seatrial.aio.kernel.world import World
from seatrial.aio.liveness.source_loops import releases_later


class LockWait(NamedTuple):
    """A task's unfinished call of ``acquire``.

    Attributes:
        caller: The task that will hold the lock. See `Waits.callers`.
        is_scoped: Whether the task's own code will release the lock again, as with ``async with``.
    """

    call: Acquisition
    record: LockRecord
    caller: Task
    is_scoped: bool


class _Edges(NamedTuple):
    """The objects that a node waits for, and whether it needs all of them to finish or only one."""

    targets: list[object]
    needs_all: bool = True


class WaitGraph:
    """Links each task to the holders of the lock that it wants, or to the futures that it awaits."""

    def __init__(self, world: World[HostLoop]) -> None:
        self.tasks = {task: loop for loop in world.loops for task in asyncio.all_tasks(loop)}
        self.lock_waits: dict[Task, LockWait] = {}
        self._pending = world.waits.pending
        self._edges = {
            whole: _Edges([part() for part in parts]) for whole, parts in world.waits.parts.items()
        }
        for task in self.tasks:
            self._edges[task] = self._follow(task)
        self._stuck = self._reduce({*self._edges})

    def reachable(self, tasks: Iterable[object]) -> set[Task]:
        """Return the given tasks, and all tasks that they wait for directly or indirectly."""
        found: set[object] = set()
        frontier: set[object] = {*tasks}
        while frontier:
            found |= frontier
            frontier = {item for node in frontier & self._edges.keys() for item in self._edges[node].targets}
            frontier -= found
        return self.tasks.keys() & found

    def cycle_behind(self, task: Task) -> set[Task]:
        """Return the members of the cycles that a task is in or waits for, even if they have timeouts."""
        candidates = self.reachable([task]) & self._stuck
        return {other for other in candidates if other in self.reachable(self._edges[other].targets)}

    def deadlocked(self) -> set[Task]:
        """Return the tasks that are in a cycle of waits without a timeout, or that wait for such a cycle."""
        timed = {
            task
            for task in self.tasks.keys() & self._stuck
            if any(0 < item < inf for item in pending_timeouts(task))
        }
        return self.tasks.keys() & self._reduce(self._stuck - timed)

    def describe(self, cycle: Iterable[Task]) -> str:
        """List where the tasks of a cycle wait."""
        lines = {f"  {self.tasks[task].machine.name}: a task {describe_wait(task)}" for task in cycle}
        return "\n".join(["This is a deadlock. In the cycle:", *sorted(lines)])

    def _reduce(self, stuck: set[object]) -> set[object]:
        """Repeatedly remove from `stuck` the nodes that can finish, and return those that remain."""
        while free := {node for node in stuck if self._can_finish(node, stuck)}:
            stuck -= free
        return stuck

    def _can_finish(self, node: object, stuck: set[object]) -> bool:
        targets, needs_all = self._edges[node]
        return stuck.isdisjoint(targets) or not (needs_all or stuck.issuperset(targets))

    def _follow(self, task: Task) -> _Edges:
        call = self._pending.get(ref(task))
        match call:
            case None:
                return _Edges([timed_future(task) or awaited_future(task)])
            case Join(targets, needs_all):
                return _Edges([target() for target in targets], needs_all)
            case Acquisition(record):
                caller = call.caller() or task
                wait = LockWait(call, record, caller, _is_scoped(caller))
                self.lock_waits[task] = wait
                holders: list[object] = [hold.caller() for hold in record.holds]
                if not wait.is_scoped and (record.is_signal or caller in holders):
                    holders.append(None)  # something else releases it, as in a window of requests
                return _Edges(holders, needs_all=False)
            case _:
                assert_never(call)


def _is_scoped(task: Task) -> bool:
    is_entering = any(frame.f_code.co_name == "__aenter__" for frame, _ in waiting_frames(task))
    return is_entering or releases_later(tuple(waiting_places(task)))
