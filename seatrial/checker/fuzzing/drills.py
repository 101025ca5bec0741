"""Turns for systems that mark some action kinds as periodic.

Such a system never falls silent, and it takes many periods of all its processes to notice a fault and to
react. A turn is therefore like a failure drill: disturb the system, and let time pass in rounds. The model's
own faults decide which messages arrive.
"""

from collections.abc import Iterable, Sequence
from random import Random

from seatrial.checker.fuzzing.execution import Execution
from seatrial.checker.fuzzing.scheduler import Scheduler
from seatrial.checker.fuzzing.table import Move

ROUNDS = (1, 4, 8)
"""Each turn draws its number of rounds from these."""

FAULT_RATE = 0.8
"""How often a turn has a fault. It strikes in the first round, while work is under way."""

REPAIR_RATE = 0.25
"""How often a turn begins with a repair."""

RESCUE_RATE = 0.6
"""How often a round in which no background work succeeds is followed by repairs."""

PAUSE_RATE = 0.2
"""The share of processes that are too slow to do their periodic work."""

NEW_PAUSES_RATE = 0.4
"""How often a turn draws again which processes are too slow."""

OPERATIONS = 2
"""The actions in each round that are neither routine work, faults nor repairs."""

MAX_PASSES = 4
"""The passes over the background work that end a round."""


class Drills:
    """Takes turns in which every process does its periodic work, among operations, faults and repairs.

    Attributes:
        is_stuck: Set when no repair gets the background work going again, usually because of a bound.
    """

    def __init__(
        self, execution: Execution, scheduler: Scheduler, random: Random, faults: Sequence[int]
    ) -> None:
        self._execution = execution
        self._scheduler = scheduler
        self._random = random
        self._faults = faults
        self.is_stuck = False
        self._timers: list[tuple[int, list[Move]]] = []
        self._paused: set[int] = set()
        self._work: list[Sequence[Move]] = []
        self._repairs: list[int] = []
        self._operations: list[int] = []
        for index, kind in enumerate(execution.table.system.kinds):
            moves = execution.table.static[index]
            if index in faults or not moves:
                continue
            if kind.periodic:
                self._timers += _by_first_process(moves).items()
            elif kind.background:
                self._work.append(moves)
            elif kind.repair:
                self._repairs.append(index)
            else:
                self._operations.append(index)

    @property
    def has_periodic_work(self) -> bool:
        return bool(self._timers)

    def turn(self) -> None:
        """Run a few rounds of operations and routine work, usually with a fault in the first."""
        random = self._random
        scheduler = self._scheduler
        if random.random() < NEW_PAUSES_RATE:
            processes = range(len(self._execution.nodes))
            self._paused = {process for process in processes if random.random() < PAUSE_RATE}
        running = [moves for process, moves in self._timers if process not in self._paused]
        if random.random() < REPAIR_RATE:
            scheduler.take_any(self._repairs)
        for number in range(random.choice(ROUNDS)):
            for _ in range(OPERATIONS):
                scheduler.take_any(self._operations)
            scheduler.deliver_all(self._execution.in_flight)
            for moves in random.sample(running, len(running)):
                self._take(moves)
            if number == 0 and random.random() < FAULT_RATE:
                self._settle(random.randrange(2))
                scheduler.take_any(self._faults)
                scheduler.deliver_all(self._execution.in_flight)
            if not self._settle(MAX_PASSES) and random.random() < RESCUE_RATE and not self._rescue():
                self.is_stuck = True
                return

    def _rescue(self) -> bool:
        """Repair faults until the background work goes on, and perhaps some more. Return whether it does."""
        for kind in self._operations:  # some are possible only during an outage
            self._scheduler.take_any((kind,))
        is_working = False
        for _ in range(sum(len(self._execution.table.static[kind]) for kind in self._repairs)):
            if is_working and self._random.random() < 0.2:
                break
            if self._scheduler.take_any(self._repairs) is None:
                break
            is_working = is_working or self._settle(1)
        return is_working

    def _settle(self, passes: int) -> bool:
        """Try every action of the kinds marked `background`, and return whether any local state has changed.

        The actions of each kind are tried in random order, and the messages that they send are delivered.
        This is done up to `passes` times, and stops after a pass that changes no local state.
        """
        execution = self._execution
        start = execution.nodes
        for _ in range(passes):
            before = execution.nodes
            for moves in self._work:
                for move in self._random.sample(moves, len(moves)):
                    self._take([move])
            if execution.nodes == before:
                break
        return execution.nodes != start

    def _take(self, moves: Sequence[Move]) -> None:
        """Take one of the moves with its deliveries. Undo that if nothing changes, to keep the run short."""
        execution = self._execution
        before = execution.snapshot()
        kind = moves[0].kind
        if taken := self._scheduler.take_any((kind,), {kind: moves}):
            _, sent = taken
            self._scheduler.deliver_all(sent)
            if execution.nodes == before.nodes and execution.in_flight == before.in_flight:
                execution.restore(before)


def _by_first_process(moves: Iterable[Move]) -> dict[int, list[Move]]:
    groups: dict[int, list[Move]] = {}
    for move in moves:
        process, _ = move.parts[0]
        groups.setdefault(process, []).append(move)
    return groups
