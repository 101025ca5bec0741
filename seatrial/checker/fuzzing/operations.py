"""Turns for systems that mark some action kinds as background work.

With many kinds of action, a random choice rarely finishes what an earlier one has begun. These turns are like
a hand-written test instead: partition the network, perform an operation, and let the system settle. The rates
were tuned on the first group of the benchmark ``reported_bugs.py``.
"""

from collections.abc import Collection, Iterable, Sequence
from random import Random

from seatrial.checker.fuzzing.execution import Effect, Execution
from seatrial.checker.fuzzing.scheduler import Scheduler
from seatrial.checker.fuzzing.table import Move, Packet

MAX_OPERATIONS = 4
"""The operations in one turn."""

REPEATS = (1, 1, 1, 3)
"""Each operation draws from these how many actions of its type it takes."""

ROUNDS = (0, 1, 6, 6, 6)
"""Each operation draws from these how many rounds of background work may follow it."""

WEIGHTS = (0.03, 1, 1, 3)
"""Each type of operation draws one of these factors, so that a few types dominate for a while."""

UNDO_RATE = 0.8
"""How often an operation is undone if fewer processes have work after it. Idle runs waste their bounds."""

REPARTITION_RATE = 0.4
"""How often a turn begins with a new partition, which may be none."""

PROBE_RATE = 0.1
"""How often a turn ends with operations that are undone, and so use up none of the bounds."""


class Operations:
    """Takes turns of a few operations, each followed by background work, often under a partition.

    An operation is an action of one of the `kinds` that is not background work, such as a client's request.
    """

    def __init__(
        self, execution: Execution, scheduler: Scheduler, random: Random, kinds: Sequence[int]
    ) -> None:
        self._execution = execution
        self._scheduler = scheduler
        self._random = random
        table = execution.table
        background = [kind for kind in kinds if table.system.kinds[kind].background]
        self._types = _by_type(
            move for kind in kinds if kind not in background for move in table.static[kind]
        )
        self._weights = [1.0] * len(self._types)
        self._work = [move for kind in background for move in table.static[kind]]
        self._workers = [process for process, own in enumerate(table.owned) if own.keys() & background]
        self._minority: set[int] = set()

    @property
    def has_background_work(self) -> bool:
        return bool(self._work)

    def reset(self) -> None:
        """Draw new weights, and end the partition."""
        self._weights = [self._random.choice(WEIGHTS) for _ in self._types]
        self._minority = set()

    def turn(self) -> None:
        """Perform a few operations. The two sides of a partition work separately."""
        random = self._random
        if random.random() < REPARTITION_RATE:
            self._repartition()
            if self._minority and self._busy() <= self._minority and random.random() < 0.6:
                self._fail_over()
        for _ in range(random.randint(1, MAX_OPERATIONS)):
            before = self._execution.snapshot()
            busy = self._busy()
            for moves in self._weighted_order():
                if self._take(moves):
                    for _ in range(random.choice(REPEATS) - 1):
                        self._take(moves)
                    break
            self._settle(random.choice(ROUNDS))
            if len(self._busy()) < len(busy) and random.random() < UNDO_RATE:
                self._execution.restore(before)
        if self._minority and random.random() < PROBE_RATE and self._busy() - self._minority:
            self._probe()

    def _probe(self) -> None:
        """Try each type of operation on the majority, followed by each on the minority, and undo them all."""
        before = self._execution.snapshot()
        for moves in self._weighted_order():
            if self._take([move for move in moves if self._minority.isdisjoint(dict(move.parts))]):
                unsettled = self._execution.nodes
                self._settle(max(ROUNDS))
                if self._execution.nodes != unsettled:
                    self._probe_minority()
                self._execution.restore(before)

    def _probe_minority(self) -> None:
        """Try each type of operation on the minority. While it has work, they build on each other."""
        execution = self._execution
        for moves in self._weighted_order():
            before = execution.snapshot()
            if not self._take([move for move in moves if not self._minority.isdisjoint(dict(move.parts))]):
                continue
            if sent := [packet for packet in execution.in_flight if packet not in before.in_flight]:
                self._reconnect(sent)
                execution.restore(before)
            else:
                self._settle(1)
                if not self._busy() & self._minority:
                    execution.restore(before)

    def _reconnect(self, packets: Collection[Packet]) -> None:
        """Deliver messages across the partition, and settle with each kind of work held back in turn."""
        minority = self._minority
        self._minority = set()
        self._deliver(packets)
        delivered = self._execution.snapshot()
        for kind in sorted({move.kind for move in self._work if self._execution.effect(move)}):
            self._execution.restore(delivered)
            self._settle(2, held_back=kind)
        self._minority = minority

    def _fail_over(self) -> None:
        """Take operations on the majority's side until it has background work of its own.

        Operations that do not achieve this are undone.
        """
        before = self._execution.snapshot()
        for moves in self._weighted_order():
            outside = [move for move in moves if self._minority.isdisjoint(dict(move.parts))]
            for _ in range(len(self._workers) + 1):
                if not self._take(outside):
                    break
                if self._busy() - self._minority:
                    self._settle(self._random.choice(ROUNDS))
                    return
            self._execution.restore(before)

    def _busy(self) -> set[int]:
        """Return the processes that have background work."""
        enabled = filter(self._execution.effect, self._work)
        return {process for move in enabled for process, _ in move.parts if process in self._workers}

    def _weighted_order(self) -> list[list[Move]]:
        """Return the types of operation in a random order, in which heavier ones tend to come first."""
        delays = {
            index: self._random.expovariate(weight)
            for index, moves in enumerate(self._types)
            if (weight := self._weights[index] * self._scheduler.user_weights[moves[0].kind])
        }
        return [self._types[index] for index in sorted(delays, key=delays.__getitem__)]

    def _take(self, moves: Sequence[Move]) -> bool:
        if not moves:
            return False
        kind = moves[0].kind
        taken = self._scheduler.take_any((kind,), {kind: moves}, self._has_effect)
        if taken is not None:
            self._deliver(taken[1])
        return taken is not None

    def _repartition(self) -> None:
        """Cut off a minority, often with a process that has background work."""
        random = self._random
        order = random.sample(self._workers, len(self._workers))
        if random.random() < 0.4:
            busy = self._busy()
            order.sort(key=lambda process: process not in busy)
        size = 0 if random.random() < 0.25 else random.randint(1, max(1, len(order) // 2))
        self._minority = set(order[:size])
        if random.random() < 0.2:
            self._deliver(self._execution.in_flight)

    def _settle(self, rounds: int, held_back: int | None = None) -> None:
        """Do the background work. Work that changes no process is undone, which keeps the run short."""
        execution = self._execution
        for _ in range(rounds):
            start = execution.nodes
            for move in self._work:
                if move.kind == held_back or execution.effect(move) is None:
                    continue
                before = execution.snapshot()
                self._deliver(self._scheduler.take(move) or ())
                if execution.nodes == before.nodes and self._random.random() < 0.9:
                    execution.restore(before)
            if execution.nodes == start:
                return

    def _deliver(self, packets: Collection[Packet]) -> None:
        minority = self._minority
        majority = [process for process in self._workers if process not in minority]
        for packet in self._random.sample([*packets], len(packets)):
            self._scheduler.deliver_all((packet,), majority if packet.source in minority else minority)

    def _has_effect(self, _: Move, effect: Effect) -> bool:
        nodes, sent, *_rest = effect
        return bool(sent) or nodes != self._execution.nodes


def _by_type(moves: Iterable[Move]) -> list[list[Move]]:
    """Group moves by their kind and the classes of their events, so that many of one type hide no other."""
    groups: dict[tuple[object, ...], list[Move]] = {}
    for move in moves:
        classes = tuple(type(event) for _, event in move.action.parts)
        groups.setdefault((move.kind, classes), []).append(move)
    return list(groups.values())
