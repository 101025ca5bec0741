"""Choose and take random steps: the building blocks of the explorer's turns."""

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from random import Random

from seatrial.checker.fuzzing.execution import Effect, Execution, Violated
from seatrial.checker.fuzzing.table import Move, Packet

MAX_REPLIES = 60
"""Replies to deliver before moving on, since some protocols never fall silent."""

Sent = tuple[Packet, ...]


class OutOfStepsError(Exception):
    """The run has reached its maximum length."""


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
        self._raise_if_violated()

    def begin_run(self, weights: list[float]) -> None:
        self.weights, self.delay_rate, self.duplicate_rate, self.delayed = weights, 0.0, 0.0, set()
        self.delays_stale = False
        self._last_step = self._execution.steps + self._max_steps

    def take_any(
        self,
        kinds: Iterable[int],
        moves: Mapping[int, Sequence[Move]] | None = None,
        accept: Callable[[Move, Effect], bool] | None = None,
    ) -> tuple[Move, Sent] | None:
        """Take a random enabled move, and return it with the messages that it sent.

        Moves are tried in a weighted random order, so those after the first enabled one are never computed.

        Args:
            kinds: The action kinds to choose from.
            moves: The candidates of each kind. By default, all moves are candidates.
            accept: A further condition on the move.
        """
        random, weights, table, resolve = self._random, self.weights, self._table, self._execution.resolve
        kinds = [kind for kind in kinds if weights[kind]]
        total = sum([weights[kind] for kind in kinds])
        while kinds:
            draw = random() * total
            for kind in kinds:
                draw -= weights[kind]
                if draw < 0:
                    break
            kinds.remove(kind)
            total -= weights[kind]
            untried: list[Move | Packet] = [*(table.static if moves is None else moves)[kind]]
            if kind in table.message_kinds:
                untried += [packet for packet in self._execution.in_flight if packet not in self.delayed]
            while untried:
                item = untried.pop(int(random() * len(untried)))
                move = table.message_move(item, kind) if isinstance(item, Packet) else item
                resolved = None if move is None else resolve(move, random)
                if resolved is None or (accept and not accept(*resolved)):
                    continue
                if (sent := self._apply(*resolved)) is not None:
                    return resolved[0], sent
        return None

    def take(self, move: Move) -> Sent | None:
        """Take a move, and return the messages that it sends; None if that is not possible."""
        resolved = self._execution.resolve(move, self._random) if self.user_weights[move.kind] else None
        return None if resolved is None else self._apply(*resolved)

    def deliver_all(self, packets: Iterable[Packet], unreachable: Collection[int] = ()) -> None:
        """Deliver messages and their replies in random order, until the network is quiet."""
        random, queue = self._random, list(packets)
        for _ in range(len(queue) + MAX_REPLIES):
            if not queue:
                return
            packet = queue.pop(int(random() * len(queue)))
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
            move = self._table.message_move(packet, kind)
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

    def _apply(self, move: Move, effect: Effect) -> Sent | None:
        execution = self._execution
        if execution.steps >= self._last_step or execution.depth >= self._max_steps:
            raise OutOfStepsError
        if self.delays_stale and move.packet and effect[0] is execution.nodes and not effect[1]:
            self.delayed.add(move.packet)
            return None
        sent = execution.apply(move, effect)
        if execution.is_violated:
            self._raise_if_violated()
        if sent and self.delay_rate:
            self.delayed.update([packet for packet in sent if self._random() < self.delay_rate])
        return sent

    def _raise_if_violated(self) -> None:
        if self._execution.is_violated:
            raise Violated(self._execution.violation())
