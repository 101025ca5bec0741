"""The runs of a simulation. Each depends only on the seed and its index, and not on the machine."""

from bisect import bisect_right
from collections.abc import Iterator
from itertools import accumulate, count
from random import Random

from seatrial.checker.fuzzing.execution import Execution
from seatrial.checker.fuzzing.explorer import FAILURES, Explorer
from seatrial.checker.fuzzing.plan import Plan, Strategy, default_weights
from seatrial.checker.fuzzing.table import Move, Packet, Table
from seatrial.core.network import order_of

RUNS_PER_TREE = 50
"""Consecutive runs of the explorer that may start from each other's snapshots."""

OMIT_PROBABILITY = 0.25
"""The probability that `Strategy.SWARM` omits an action kind from a run."""

MAX_REJECTIONS = 48
"""Attempts at rejection sampling before all actions are enumerated."""

GOLDEN, MASK = 0x9E3779B97F4A7C15, 2**64 - 1
"""The increment of SplitMix64, which is 2^64 divided by the golden ratio, and the mask of its word."""


class Sampler:
    """Performs the runs of a plan, in order. `execution` has the state and the counts of the latest one."""

    def __init__(self, table: Table, plan: Plan) -> None:
        self.table, self._plan = table, plan
        self.execution = Execution(table)
        self._explorer: Explorer | None = None
        self.odd_weights = default_weights(table.system)

    def run(self, index: int) -> None:
        """Perform one run. Raises Violated if it violates a property."""
        if self._plan.strategy is not Strategy.FAILURES:
            self._restart()
            self._walk(index)
            return
        tree, position = divmod(index, RUNS_PER_TREE)
        if self._explorer is None or not position:
            self._restart()
            random = Random(f"{self._plan.seed} {tree}")  # noqa: S311  # not for secrets
            self._explorer = Explorer(self.execution, random, self._plan.weights, self._plan.steps)
            for _ in range(position):  # when resuming
                self._explore(self._explorer)
        self._explore(self._explorer)

    def _restart(self) -> None:
        self.table = self.table.within_capacity()
        self.execution = Execution(self.table)

    def _explore(self, explorer: Explorer) -> None:
        self.execution.reset_counts()
        getattr(explorer, explorer.random.choice(FAILURES))()

    # The plain random walks of ``--strategy kinds``, ``uniform`` and ``swarm``. Checkpoints are verified
    # by repeating them, so the way in which they use random numbers must not change.

    def _walk(self, index: int) -> None:
        plan, execution = self._plan, self.execution
        by_name = {**(self.odd_weights if index % 2 else {}), **plan.weights}
        weights = [by_name.get(kind.name, 1.0) for kind in self.table.system.kinds]
        if plan.strategy is Strategy.SWARM:
            state = _mix(plan.seed ^ _mix((index + 1) * GOLDEN))
            start_kind = self.table.system.start_kind
            for position, kind in enumerate(self.table.system.kinds):
                state = _mix(state + GOLDEN)
                weights[position] *= kind.name == start_kind or _fraction(state) >= OMIT_PROBABILITY
        first = _mix(plan.seed + (index + 1) * GOLDEN)
        draws = (_fraction(_mix(state)) for state in count(first + GOLDEN, GOLDEN))
        while execution.depth < plan.steps and (move := self._choose(weights, draws)) is not None:
            execution.take(move)
            execution.raise_if_violated()

    def _choose(self, weights: list[float], draws: Iterator[float]) -> Move | None:
        """Draw an enabled move within the bounds, or return None if there is none."""
        table, in_flight = self.table, self.execution.in_flight
        ordered = sorted(in_flight, key=lambda packet: order_of(packet.value))
        # Further copies of a message take up a position, but offer no action.
        packets = [None if copy else packet for packet in ordered for copy in range(in_flight[packet])]
        choices = [
            packets if kind in table.message_kinds else moves for kind, moves in enumerate(table.static)
        ]
        is_per_kind = self._plan.strategy is Strategy.KINDS
        sizes = (min(len(items), 1) if is_per_kind else len(items) for items in choices)
        ends = list(
            accumulate((weight * size for weight, size in zip(weights, sizes, strict=True)), initial=0.0)
        )
        for _ in range(MAX_REJECTIONS if ends[-1] > 0 else 0):
            draw = next(draws) * ends[-1]
            kind = min(bisect_right(ends, draw), len(choices)) - 1
            items, share = choices[kind], ends[kind + 1] - ends[kind]
            if share > 0:
                position = min(len(items) - 1, int((draw - ends[kind]) / share * len(items)))
                if move := self._enabled(items[position], kind, draws):
                    return move
        chosen, total = None, 0.0
        for kind, items in enumerate(choices):  # weighted reservoir sampling
            for item in items if ends[kind + 1] > ends[kind] else ():
                if move := self._enabled(item, kind, draws):
                    weight = (ends[kind + 1] - ends[kind]) / len(items)
                    total += weight
                    chosen = move if next(draws) * total < weight else chosen
        return chosen

    def _enabled(self, item: Move | Packet | None, kind: int, draws: Iterator[float]) -> Move | None:
        move = self.table.message_move(item, kind) if isinstance(item, Packet) else item
        if move is None or (resolved := self.execution.resolve(move, draws.__next__)) is None:
            return None
        return None if self.execution.network_after(*resolved) is None else resolved[0]


def _mix(number: int) -> int:
    """Scramble a 64-bit integer with the SplitMix64 finalizer."""
    number &= MASK
    number = (number ^ number >> 30) * 0xBF58476D1CE4E5B9 & MASK
    number = (number ^ number >> 27) * 0x94D049BB133111EB & MASK
    return number ^ number >> 31


def _fraction(number: int) -> float:
    """Map 64 bits to [0, 1), using the 53 that a float holds exactly."""
    return (number >> 11) * 2.0**-53
