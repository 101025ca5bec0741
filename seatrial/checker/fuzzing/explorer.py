"""The exploration strategy of `Fuzz` and ``seatrial simulate``. It knows no protocol.

Uniformly random steps stay shallow: timeouts and faults spend their budgets before there is anything to
break. The explorer therefore works at three scales:

- A *turn* is a macro step, such as one process acting behind a partition until the network is quiet.
- A *run* is a few turns under one kind of failure, with its own random weights (swarm testing).
- Each run starts from the initial state or from a snapshot of an earlier run, where budgets are unspent.

Turns consist of ordinary actions, so traces shrink and replay as usual. A partition needs no fault budget,
because it only delays messages. The runs depend on nothing but the random generator. The rates were tuned on
the mutants of ``benchmarks/fuzzing/fuzzing.py``. That goes for the unnamed probabilities and counts
below too: none is derived, and none affects soundness. Changing one changes the runs of every seed, so
measure it there.
"""

from collections.abc import Callable, Collection, Mapping
from contextlib import suppress
from random import Random

from seatrial.checker.fuzzing.drills import Drills
from seatrial.checker.fuzzing.execution import Effect, Execution, Snapshot
from seatrial.checker.fuzzing.operations import Operations
from seatrial.checker.fuzzing.scheduler import Scheduler
from seatrial.checker.fuzzing.table import Move, Node
from seatrial.core.recovery import OutOfStepsError

FAILURES = ("partition", "flap", "isolate", "duplicate", "crash_and_restart", "delay", "reorder", "heal")
"""The methods of `Explorer` that perform a run."""

TURNS_FROM_START, MIN_TURNS = 5, 3
"""The turns of a run that starts from the initial state, and of one that starts deep in an earlier run."""

RESTART_RATE, CONTINUE_RATE = 0.5, 0.15
"""How often a run starts from the initial state, and where the last one ended. Others start in between."""

LONG_RUN_RATE, MAX_TURN_LENGTH = 0.25, 300
"""How often `reorder` has long turns, for bugs that only need many steps. Their length is log-uniform."""

SWARM_WEIGHTS = (0.1, 1, 3)
"""Each run draws one of these factors for each action kind."""

SEQUEL_RATE, OPERATIONS_RATE = 0.8, 0.75
"""In a system with background work, turns are costly, so a run has only one. These say how often a run is the
sequel of the last one, and how often a series of such runs takes the turns of `operations`."""

DRILL_SEQUEL_RATE = 0.85
DRILL_RATE = 0.55
"""In a system with periodic work, how often a run is a sequel, and how often its turn is one of `drills`."""

Turn = Callable[[], None]


class Explorer:
    """Performs runs on an execution. Each of the `FAILURES` is one run, and raises `Violated` at a bug.

    Args:
        execution: The execution, in its initial state.
        random: The source of all choices.
        weights: By action kind, a factor for how likely it is.
        max_steps: The limit on the steps that a run takes, and on its distance from the initial state.
    """

    def __init__(
        self,
        execution: Execution,
        random: Random,
        weights: Mapping[str, float] | None = None,
        max_steps: int = 100_000,
    ) -> None:
        self.execution, self.random = execution, random
        self._scheduler = Scheduler(execution, random, weights or {}, max_steps)
        self._max_steps = max_steps
        self._table = table = execution.table
        kinds = range(len(table.static))
        self._faults = [kind for kind in kinds if any(move.is_fault for move in table.static[kind])]
        self._fault_weight = max((self._scheduler.user_weights[kind] for kind in self._faults), default=0)
        self._repairs = [kind for kind in kinds if table.system.kinds[kind].repair]
        self._routine = [kind for kind in kinds if kind not in self._faults]
        self._operations = Operations(execution, self._scheduler, random, self._routine)
        self._uses_operations = self._operations.has_background_work
        self._drills = Drills(execution, self._scheduler, random, self._faults)
        self._starts = [kind for kind in kinds if table.system.kinds[kind].name == table.system.start_kind]
        unusual = {*self._faults, *self._repairs, *self._starts}
        self._actors = [process for process, own in enumerate(table.owned) if own.keys() - unusual]
        self._actor = len(table.owned) - 1
        self._rivals: list[int] = []
        self._peers: dict[int, None] = {}
        """The processes that have been sent a message, in a reproducible order."""
        self._snapshots = [execution.snapshot()]
        self._furthest = self._snapshots[0]
        """The first snapshot with the most witnesses."""

    def partition(self) -> None:
        """Let processes take turns acting with only half of their peers."""
        self._begin(swarm=False)
        self._play(self._isolated_turn)

    def flap(self) -> None:
        """Like `partition`, but the partition also changes within a turn."""
        self._begin(swarm=False)
        self._flap_rate = 0.3
        self._play(self._isolated_turn)

    def isolate(self) -> None:
        """Like `partition`, but a process may be cut off from any number of its peers."""
        self._begin(swarm=False)
        self._uneven_rate = 0.4
        self._play(self._isolated_turn)

    def duplicate(self) -> None:
        """Like `partition`, but messages are duplicated for as long as the model allows."""
        self._begin(swarm=False)
        self._scheduler.duplicate_rate = 0.4
        self._play(self._isolated_turn)

    def crash_and_restart(self) -> None:
        """Inject the model's own faults between turns, and repair some of them."""
        self._begin(advance_rate=0.2)
        self._fault_rate = 0.6
        if self.random.random() < 0.5:  # a long outage
            for kind in self._repairs:
                self._scheduler.weights[kind] *= 0.01
        self._play(
            self.random.choice(
                (self._isolated_turn, self._prompt_turn, self._prompt_turn, self._round_robin_turn)
            )
        )

    def delay(self) -> None:
        """Delay some messages, and keep trying what happens if they arrive now."""
        self._begin()
        is_partitioned = self.random.random() < 0.5
        self._scheduler.delay_rate = self.random.choice((0.1, 0.25) if is_partitioned else (0, 0, 0.1))
        self._scheduler.delays_stale = self.random.random() < 0.7
        self._probe_rate = 1.0
        if is_partitioned:
            self._scheduler.duplicate_rate = self.random.choice((0, 0.4))
            self._play(self._isolated_turn)
        else:
            self._play(self.random.choice((self._prompt_turn, self._racing_turn)), length=2)

    def reorder(self) -> None:
        """Interleave single steps of all processes, to find races. Some runs are very long."""
        self._begin()
        if self.random.random() < LONG_RUN_RATE:
            self._turn_length += int(MAX_TURN_LENGTH ** self.random.random())
        self._fault_rate = self.random.choice((0, 0.4))
        self._play(self._racing_turn)

    def heal(self) -> None:
        """Repair all faults, deliver the delayed messages, and continue on a fast network."""
        self._begin(advance_rate=0.6)
        with suppress(OutOfStepsError):
            self._repair()
            self._scheduler.deliver_all(self.execution.in_flight)
        self._play(self.random.choice((self._prompt_turn, self._round_robin_turn)))

    def duel(self) -> None:
        """Like `isolate`, but the same two processes take all turns, under any mixture of failures.

        In a large group, a random process rarely gets to act again, and to meet what it has left behind.
        """
        random, actors = self.random, self._actors
        self._begin(swarm=False)
        self._rivals = self._rivals or random.sample(actors, min(2, len(actors)))
        self._uneven_rate, self._flap_rate = random.choice((0, 0.4)), random.choice((0, 0.3))
        self._fault_rate, self._probe_rate = random.choice((0, 0, 0.4)), random.choice((0.15, 1))
        self._scheduler.delay_rate = random.choice((0, 0.1, 0.25))
        self._scheduler.duplicate_rate = random.choice((0, 0.4))
        self._actors = self._rivals
        try:
            self._play(self._isolated_turn, probes_healing=random.random() < 0.5)
        finally:
            self._actors = actors

    def start_here(self) -> None:
        """Let later runs rewind no further than to the current state."""
        self._furthest = self.execution.snapshot()
        self._snapshots = [self._furthest]

    # Runs

    def _begin(self, *, swarm: bool = True, advance_rate: float = 0.0) -> None:
        """Rewind, and draw the settings of a run. `advance_rate` is the chance of starting furthest ahead."""
        random = self.random
        if self._drills.has_periodic_work:
            is_over = self._drills.is_stuck or self.execution.depth >= self._max_steps
            if is_over or random.random() >= DRILL_SEQUEL_RATE:
                self._rewind(0 if is_over else advance_rate)
                self._drills.is_stuck = False
        elif not self._operations.has_background_work:
            self._rewind(advance_rate)
        elif random.random() >= SEQUEL_RATE:
            self._rewind(advance_rate)
            self._uses_operations = random.random() < OPERATIONS_RATE
            self._operations.reset()
        self._scheduler.begin_run(
            [
                weight * random.choice(SWARM_WEIGHTS) if swarm else weight
                for weight in self._scheduler.user_weights
            ]
        )
        self._fault_rate = self._flap_rate = self._uneven_rate = 0.0
        self._probe_rate = 0.15
        self._turn_length = random.choice((1, 3, 6)) * max(1, len(self._table.owned))
        if self._starts and not self.execution.depth:
            self._scheduler.take(self._table.static[self._starts[0]][0])

    def _rewind(self, advance_rate: float) -> None:
        random, snapshots = self.random, self._snapshots
        draw = random.random()
        if random.random() < advance_rate:
            snapshots[1:] = [self._furthest]
        elif draw < RESTART_RATE:
            del snapshots[1:]
        elif draw < 1 - CONTINUE_RATE:
            del snapshots[random.randint(1, len(snapshots)) :]
        self.execution.restore(snapshots[-1])

    def _play(self, turn: Turn, length: int = 1, *, probes_healing: bool = False) -> None:
        """Take turns, keeping a snapshot after each. A turn that achieves little counts for less."""
        random, execution = self.random, self.execution
        turns_left = length * max(MIN_TURNS, TURNS_FROM_START + 1.0 - len(self._snapshots))
        if self._drills.has_periodic_work or self._operations.has_background_work:
            turns_left = 1
            turn = self._single_turn(turn)
        fault_rate = 1 - (1 - self._fault_rate) ** self._fault_weight
        with suppress(OutOfStepsError):
            while turns_left > 0:
                if execution.is_blocked:
                    self._drain()
                before = execution.snapshot()
                has_fault = random.random() < fault_rate and self._inject_fault()
                if probes_healing and (has_fault or random.random() < 0.3):
                    self._probe_healing()
                turn()
                if execution.nodes != before.nodes and random.random() < self._probe_rate:
                    self._probe()
                if has_fault or _is_visible(before, execution.nodes):
                    self._snapshots.append(execution.snapshot())
                    if execution.reached.bit_count() > self._furthest.reached.bit_count():
                        self._furthest = self._snapshots[-1]
                    turns_left -= 1
                elif turn != self._isolated_turn:
                    turns_left -= 2
                else:
                    if execution.nodes != before.nodes and random.random() < 0.8:  # it only spent budgets
                        execution.restore(before)
                    turns_left -= 0.34  # just over a third, so that three idle turns count as one

    def _single_turn(self, default: Turn) -> Turn:
        """Choose the only turn of a run in a system with periodic or background work."""
        if self._drills.has_periodic_work:
            return self._drills.turn if self.random.random() < DRILL_RATE else default
        return self._operations.turn if self._uses_operations else default

    # Turns

    def _isolated_turn(self) -> None:
        """Let one process take a few actions behind a random partition.

        Messages on its side are delivered at once. Those to the other side stay in flight.
        """
        random, execution = self.random, self.execution
        if not self._actors:
            self._racing_turn()
            return
        self._actor = actor = random.choice(
            [other for other in self._actors if other != self._actor] or self._actors
        )
        own = self._table.owned[actor]
        quota = {kind: random.randrange(4) for kind in own if kind not in self._faults}
        # Moves that only send messages have a quota of their own, and are tried once per local state.
        sends_left = random.choice((0, 0, 1, 12, 12))
        sent_from: dict[Move, Node] = {}
        unreachable: Collection[int] | None = None

        def is_useful(move: Move, effect: Effect) -> bool:
            if effect[0] is not execution.nodes:
                return quota[move.kind] > 0
            return sends_left > 0 and sent_from.get(move) is not execution.nodes[actor]

        before = execution.nodes
        while taken := self._scheduler.take_any([k for k in quota if quota[k] or sends_left], own, is_useful):
            move, sent = taken
            if execution.nodes is before:
                sent_from[move] = before[actor]
                sends_left -= 1
            else:
                quota[move.kind] -= 1
            self._peers |= dict.fromkeys([packet.destination for packet in sent])
            if sent and (unreachable is None or random.random() < self._flap_rate):
                others = [peer for peer in self._peers if peer != actor]
                size = (
                    random.randint(0, len(others))
                    if random.random() < self._uneven_rate
                    else len(others) // 2
                )
                unreachable = random.sample(others, size)
            self._scheduler.deliver_all(sent, unreachable or ())
            before = execution.nodes

    def _prompt_turn(self) -> None:
        """Take a few random actions other than faults, and deliver the messages of each before the next."""
        for _ in range(self.random.randint(1, self._turn_length)):
            taken = self._scheduler.take_any(self._routine, accept=lambda move, _: not move.is_fault)
            if taken is None:
                return
            self._scheduler.deliver_all(taken[1])
            self._probe_sometimes()

    def _round_robin_turn(self) -> None:
        """Let each process try each of its action kinds, in rounds. Large systems need this to progress."""
        random, scheduler = self.random, self._scheduler
        for _ in range(random.randint(1, 2 + len(self._actors) // 2)):
            for actor in random.sample(self._actors, len(self._actors)):
                own = self._table.owned[actor]
                for kind in own:
                    if kind in self._faults or random.random() >= 3 * scheduler.weights[kind]:
                        continue
                    if taken := scheduler.take_any((kind,), own):
                        scheduler.deliver_all(taken[1])
            scheduler.deliver_all(self.execution.in_flight)

    def _racing_turn(self) -> None:
        """Take a few random actions in any order, including deliveries, losses and duplications."""
        for _ in range(self.random.randint(1, 2 * self._turn_length)):
            if self._scheduler.take_any(self._routine) is None:
                return
            self._probe_sometimes()

    # Faults and delayed messages

    def _inject_fault(self) -> bool:
        """Take a fault, often at the process that acted last. Return whether there was one."""
        own, take_any, execution = self._table.owned[self._actor], self._scheduler.take_any, self.execution
        if not (self.random.random() < 0.5 and take_any(sorted(own.keys() & self._faults), own)):
            # Of a few faults, prefer the one that leaves the system the most to do.
            start, outcomes = execution.snapshot(), []
            for _ in range(3):
                execution.restore(start)
                if take_any(self._faults) is None:
                    return False
                outcomes.append((self._count_enabled_kinds(), execution.snapshot()))
            execution.restore(max(outcomes, key=lambda outcome: outcome[0])[1])
        if self.random.random() < 0.3:
            self._repair()
        return True

    def _count_enabled_kinds(self) -> int:
        return sum(any(map(self.execution.effect, self._table.static[kind])) for kind in self._routine)

    def _repair(self) -> None:
        for _ in range(sum(len(self._table.static[kind]) for kind in self._repairs)):
            if self._scheduler.take_any(self._repairs) is None:
                return

    def _drain(self) -> None:
        """Deliver or lose the delayed messages, because they keep other actions from happening."""
        self._scheduler.delayed.clear()
        self._scheduler.delays_stale = False
        for packet in self.execution.in_flight:
            if self.random.random() < 0.5 or not self._scheduler.lose(packet):
                self._scheduler.deliver_all((packet,))
        self.execution.is_blocked = False

    def _probe(self) -> None:
        """Deliver some waiting messages and undo that, so that each gets many chances to arrive late."""
        execution, random = self.execution, self.random
        here, to_anyone = execution.snapshot(), random.random() < 0.5
        waiting = [packet for packet in execution.in_flight if to_anyone or packet.destination == self._actor]
        for packet in random.sample(waiting, min(6, len(waiting))):
            self._scheduler.deliver(packet)
        execution.restore(here)

    def _probe_healing(self) -> None:
        """Repair all faults, deliver every waiting message with its replies, and undo that."""
        scheduler, here = self._scheduler, self.execution.snapshot()
        delayed, scheduler.delayed = scheduler.delayed, set()
        self._repair()
        scheduler.deliver_all(here.in_flight)
        scheduler.delayed = delayed
        self.execution.restore(here)

    def _probe_sometimes(self) -> None:
        if self._scheduler.delayed and self.random.random() < 0.3:
            here = self.execution.snapshot()
            delayed = [packet for packet in here.in_flight if packet in self._scheduler.delayed]
            for packet in self.random.sample(delayed, min(3, len(delayed))):
                self._scheduler.deliver(packet)
                self.execution.restore(here)


def _is_visible(before: Snapshot, nodes: tuple[Node, ...]) -> bool:
    """Return whether any process has changed since `before` in a field that pair or global properties read.

    If there are no such properties, any change counts.
    """
    for old, new in zip(before.nodes, nodes, strict=True):
        if old is not new and (old.views != new.views or not new.views):
            return True
    return False
