"""Find the operations and tasks that may wait forever.

At the end of a run, many tasks are waiting for good reasons: a server waits for requests, and a standby waits
for the lock that the leader holds. This module selects the waits that look like bugs: unfinished operations,
cycles in the wait-for graph, and waits for locks.

Each is only a `Suspect`. It fails the run if it is still stuck after overtime (see `overtime`), and only
causes a warning if it may be a standby (see `standbys`).
"""

import asyncio
from collections.abc import Callable, Iterable, Iterator
from functools import cache, partial
from math import inf
from weakref import ref

from seatrial.aio.checking.failure import Failure, failure_at
from seatrial.aio.checking.operations import Pending
from seatrial.aio.checking.stacks import (
    Task,
    awaited_future,
    describe_tasks,
    describe_wait,
    pending_timeouts,
    waiting_frames,
    waiting_places,
)
from seatrial.aio.definition import Definition
from seatrial.aio.kernel.loop import HostLoop
from seatrial.aio.kernel.waits import LockRecord
from seatrial.aio.kernel.world import World
from seatrial.aio.liveness.overtime import MIN_SECONDS, Suspect
from seatrial.aio.liveness.source_loops import endless_lines, service_loops
from seatrial.aio.liveness.wait_graph import WaitGraph
from seatrial.aio.plan import Call

NO_HELP = "Neither more time nor further operations wake it."


class Hangs:
    """Judges the waits at the end of a run."""

    def __init__(
        self, definition: Definition, world: World[HostLoop], is_from_boot: Callable[[Task], bool]
    ) -> None:
        self._definition = definition
        self._world = world
        self._is_from_boot = is_from_boot
        self._graph = WaitGraph(world)
        self._deadlocked = self._graph.deadlocked()
        self._overview = cache(partial(describe_tasks, world.loops))

    def suspects(self, operations: Iterable[Pending]) -> Iterator[Suspect]:
        """Yield a suspect for each unfinished operation, and each task that is deadlocked or awaits a lock.

        Tasks are included because a deadlock in a server leaves no operation unfinished if its clients time
        out. Operations and waits for locks are left out if they may depend on a message that was lost without
        notice.
        """
        graph = self._graph
        excused = set()
        reported = set()
        for operation in operations:
            if operation.name in self._definition.may_hang:
                excused.add(operation.task)
            elif self._must_finish(operation):
                reported.add(operation.task)
                yield self._suspect_operation(operation)
        deadlocked = self._deadlocked - graph.reachable(excused)
        certainty = dict.fromkeys(deadlocked, True)
        if not excused:
            certainty = dict(self._lock_waits()) | certainty
        suspects = {
            task: self._suspect_task(task, is_certain=certainty[task]) for task in certainty.keys() - reported
        }

        def order(task: Task) -> tuple[bool, int, str]:
            host = self._world.loops.index(graph.tasks[task])
            return task not in graph.lock_waits, host, suspects[task].failure.traceback

        yield from (suspects[task] for task in sorted(suspects, key=order))

    def _must_finish(self, operation: Pending) -> bool:
        """Return whether it is a bug if an operation never finishes.

        It is not if the operation is in ``never``, may be waiting for a silently lost message, or has a
        timeout longer than `MIN_SECONDS`. A shorter timeout is no excuse: overtime outlasts it, and the
        operation may be retrying forever.
        """
        return (
            operation.name not in self._definition.never
            and operation.started > self._world.last_silent_loss
            and not any(MIN_SECONDS < seconds < inf for seconds in pending_timeouts(operation.task))
        )

    def _unreleased_lock(self, task: Task) -> LockRecord | None:
        """Return the lock that a task waits for, if it is held and has never been released."""
        wait = self._graph.lock_waits.get(task)
        return wait.record if wait and wait.record.holds and not wait.record.was_released else None

    def _waits_for_leader(self, task: Task) -> bool:
        """Return whether a lock's holders stay forever, by design, in the block that a task waits at."""
        holders = [hold.caller() for hold in self._graph.lock_waits[task].record.holds]
        places = waiting_places(task)
        if not places or not holders or task in self._deadlocked:
            return False
        filename, line = places[0]
        endless = {(filename, number) for number in endless_lines(filename, line)}
        return all(holder is not None and endless.intersection(waiting_places(holder)) for holder in holders)

    def _lock_waits(self) -> Iterator[tuple[Task, bool]]:
        """Yield the tasks that may never get a lock, with whether that is a bug even without a cycle."""
        for task, wait in self._graph.lock_waits.items():
            if self._may_await_lost_message(task):
                continue
            frames = [*waiting_frames(task)]
            if not self._is_from_boot(task):
                is_semaphore = isinstance(wait.record.lock, asyncio.Semaphore)
                may_be_signal = is_semaphore and service_loops(frames[:2])  # acquire, and its caller
                yield task, not (may_be_signal or self._waits_for_leader(task))
                continue
            others = self._graph.reachable([task]) - {task}
            if others and others <= self._graph.lock_waits.keys():  # its holder waits for a leaked lock
                yield task, all(self._graph.lock_waits[other].is_scoped for other in others)
            elif not (others and service_loops(frames)):  # the workers of a pool take turns
                is_holder = any(hold.caller() is task for hold in wait.record.holds)
                waits_for_itself = is_holder and isinstance(wait.record.lock, asyncio.Lock)
                yield task, not others and (waits_for_itself or self._is_one_of_several_locks(task))

    def _is_one_of_several_locks(self, task: Task) -> bool:
        """Return whether a task waits for a lock while other tasks on its host wait for a different one.

        Standbys all wait for the same lock, so waits for several locks suggest a leak.
        """
        graph = self._graph
        locks = {
            id(wait.record)
            for other, wait in graph.lock_waits.items()
            if graph.tasks[other] is graph.tasks[task] and isinstance(wait.record.lock, asyncio.Lock)
        }
        return id(graph.lock_waits[task].record) in locks and len(locks) > 1

    def _may_await_lost_message(self, task: Task) -> bool:
        """Return whether a task depends on a lock that was taken before the last silent loss of a message.

        The holder of such a lock may be waiting for the message that was lost.
        """
        loss = self._world.last_silent_loss
        graph = self._graph
        records = [
            graph.lock_waits[other].record for other in graph.reachable([task]) & graph.lock_waits.keys()
        ]
        return any(min((hold.ended for hold in record.holds), default=0) <= loss for record in records)

    def _suspect_operation(self, operation: Pending) -> Suspect:
        name = operation.name
        message = (
            f"It has waited since {operation.started:.4f} s. {NO_HELP}\n"
            f"If that is intended, set may_hang = [{name!r}]."
        )
        failure = self._failure(operation.task, f"the operation {name} never finishes", message)
        arguments = {key: repr(value) for key, value in operation.arguments.items()}
        call = Call(operation.started, name, operation.host.name, arguments)
        suspect = Suspect(failure, operation.has_ended, call)
        record = self._unreleased_lock(operation.task)
        if record is None:
            return suspect
        if self._waits_for_leader(operation.task):
            return suspect._replace(is_certain=False)
        holders = (hold.request for hold in record.holds)
        is_kept = all(holder and holder.operation == name and holder.result for holder in holders)
        return suspect._replace(kept_lock=record) if is_kept else suspect

    def _suspect_task(self, task: Task, *, is_certain: bool) -> Suspect:
        loop = self._graph.tasks[task]
        wait = self._graph.lock_waits.get(task)
        future = awaited_future(task) or task

        def has_ended() -> bool:
            call = self._world.waits.pending.get(ref(task))
            return not loop.is_alive or (call is not wait.call if wait else future.done())

        title = "a task waits forever for a lock" if wait else "tasks wait for each other in a cycle"
        message = NO_HELP if is_certain else f"{NO_HELP} That is no bug if it is a standby."
        return Suspect(self._failure(task, title, message), has_ended, is_certain=is_certain)

    def _failure(self, task: Task, title: str, message: str) -> Failure:
        host = self._graph.tasks[task].machine.name
        if not waiting_places(task):  # the title and the place identify saved failures, so they stay
            message = f"It is a task {describe_wait(task)}\n{message}"
        if task in self._deadlocked:
            message = f"{self._graph.describe(self._graph.cycle_behind(task))}\n{message}"
        return failure_at(
            self._world.now, host, title, f"{message}\n{self._overview()}", waiting_frames(task)
        )
