"""Choose and take random steps: the building blocks of the explorer's turns."""

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from itertools import filterfalse
from math import floor
from random import Random
from typing import Any

from seatrial.checker.fuzzing.execution import Effect, Execution
from seatrial.checker.fuzzing.table import Move, Packet
from seatrial.core.recovery import OutOfStepsError

MAX_REPLIES = 60
"""Replies to deliver before moving on, since some protocols never fall silent."""

Sent = tuple[Packet, ...]
Taken = tuple[Move, Sent]
Accept = Callable[[Move, Effect], bool]


class Scheduler:
    """Takes random steps of an execution. Each raises `Violated` if it violates a property.

    Attributes:
        user_weights: The user's factor for each action kind.
        weights: The weight of each kind in the current run.
        delay_rate: The probability that a message is delayed when it is sent.
        duplicate_rate: The probability that a delivery is a duplicate, while the model allows that.
        delays_stale: Whether to delay a message whose delivery would change nothing now. It may matter later.
        delayed: The messages that only `deliver` will deliver.
    """

    def __init__(
        self, execution: Execution, random: Random, weights: Mapping[str, float], max_steps: int
    ) -> None:
        self._execution, self._table, self._random = execution, execution.table, random.random
        self._max_steps = self._last_step = max_steps
        self.user_weights = [weights.get(kind.name, 1.0) for kind in self._table.system.kinds]
        self.weights = self.user_weights
        self.delay_rate = self.duplicate_rate = 0.0
        self.delays_stale = False
        self.delayed: set[Packet] = set()
        execution.raise_if_violated()

    def begin_run(self, weights: list[float]) -> None:
        self.weights, self.delay_rate, self.duplicate_rate, self.delayed = weights, 0.0, 0.0, set()
        self.delays_stale = False
        self._last_step = self._execution.steps + self._max_steps

    def take_any(
        self,
        kinds: Iterable[int],
        moves: Mapping[int, Sequence[Move]] | None = None,
        accept: Accept | None = None,
    ) -> Taken | None:
        """Take a random enabled move, and return it with the messages that it sent.

        Moves are tried in a weighted random order, so those after the first enabled one are never computed.

        Args:
            kinds: The action kinds to choose from.
            moves: The candidates of each kind. By default, all moves are candidates.
            accept: A further condition on the move.
        """
        weights = self.weights
        candidates = self._table.static if moves is None else moves
        kinds = list(filter(weights.__getitem__, kinds))
        total = sum(map(weights.__getitem__, kinds))
        while kinds:
            draw = self._random() * total
            for kind in kinds:
                draw -= weights[kind]
                if draw < 0:
                    break
            if taken := self._take_of_kind(kind, candidates[kind], accept):
                return taken
            kinds.remove(kind)
            total -= weights[kind]
        return None

    def _take_of_kind(self, kind: int, moves: Sequence[Move], accept: Accept | None) -> Taken | None:
        """Try the moves of one kind in random order, or its moves for the messages that are not delayed."""
        random = self._random
        execution = self._execution
        nodes = execution.nodes
        has_steps = execution.steps < self._last_step and execution.depth < self._max_steps
        is_for_messages = kind in self._table.message_kinds
        untried: list[Any] = [*execution.in_flight] if is_for_messages else [*moves]
        if is_for_messages and self.delayed:
            untried = [*filterfalse(self.delayed.__contains__, untried)]
        while untried:
            move = untried.pop(floor(random() * len(untried)))
            if is_for_messages:
                move = move.moves.get(kind) or self._table.message_move(move, kind)
                if move is None:
                    continue
            # At the limit on steps, even a pruned move ends the run.
            if has_steps and (obstacle := move.obstacle) and nodes[obstacle.process] is obstacle:
                continue
            effect = execution.effect(move, skips_pruned=has_steps)
            if effect and (taken := self._apply(move, effect, accept)):
                return taken
        return None

    def take(self, move: Move) -> Sent | None:
        """Take a move, and return the messages that it sends; None if that is not possible."""
        execution = self._execution
        has_steps = execution.steps < self._last_step and execution.depth < self._max_steps
        effect = execution.effect(move, skips_pruned=has_steps) if self.user_weights[move.kind] else None
        taken = effect and self._apply(move, effect, None)
        return taken[1] if taken else None

    def deliver_all(self, packets: Iterable[Packet], unreachable: Collection[int] = ()) -> None:
        """Deliver messages and their replies in random order, until the network is quiet."""
        random, queue = self._random, list(packets)
        for _ in range(len(queue) + MAX_REPLIES):
            if not queue:
                return
            packet = queue.pop(floor(random() * len(queue)))
            if packet.destination in unreachable or packet in self.delayed:
                continue
            if (
                random() < self.duplicate_rate
                and (replies := self.deliver(packet, duplicate=True)) is not None
            ):
                queue += replies
                if random() < 0.5:  # the original arrives later
                    continue
            queue += self.deliver(packet) or ()

    def deliver(self, packet: Packet, *, duplicate: bool = False) -> Sent | None:
        """Deliver a message if possible, and return the replies. A `duplicate` leaves it in flight."""
        for kind in self._table.message_kinds:
            move = packet.moves.get(kind) or self._table.message_move(packet, kind)
            if move is None or move.is_fault != duplicate or (duplicate and move.action.consumes):
                continue
            if (sent := self.take(move)) is not None:
                return sent
        return None

    def lose(self, packet: Packet) -> bool:
        """Lose a message, if the model allows that. Return whether it did."""
        moves = (self._table.message_move(packet, kind) for kind in self._table.message_kinds)
        return any(
            self.take(move) is not None for move in moves if move and move.is_fault and move.action.consumes
        )

    def _apply(self, move: Move, effect: Effect, accept: Accept | None) -> Taken | None:
        execution = self._execution
        _, _, _, branches = effect
        if branches:
            move, effect = execution.choose_branch(move, effect, self._random)
        if accept and not accept(move, effect):
            return None
        if execution.steps >= self._last_step or execution.depth >= self._max_steps:
            raise OutOfStepsError
        if self.delays_stale and move.packet and effect[0] is execution.nodes and not effect[1]:
            self.delayed.add(move.packet)
            return None
        sent = execution.apply(move, effect)
        if execution.is_violated:  # this saves a call in every step
            execution.raise_if_violated()
        if sent and self.delay_rate:
            self.delayed.update([packet for packet in sent if self._random() < self.delay_rate])
        return None if sent is None else (move, sent)
