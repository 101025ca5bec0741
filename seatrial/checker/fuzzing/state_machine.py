"""The Hypothesis state machine behind `Fuzz`. Its rules are failures, which `explorer` carries out.

Hypothesis chooses the sequence of failures and a seed for each. Drawing every action from Hypothesis instead
would cost more than executing it. An example depends on nothing but its draws, so it can be replayed from the
example database.
"""

from collections import Counter
from collections.abc import Callable, Iterable, Mapping, Sequence
from copy import copy
from functools import partial
from random import Random
from typing import Any, ClassVar

from attrs import frozen
from hypothesis import event, reject
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, initialize, rule

from seatrial.checker.finding import Finding
from seatrial.checker.fuzzing.execution import Execution, Violated
from seatrial.checker.fuzzing.explorer import Explorer
from seatrial.checker.fuzzing.incidents import Sequences
from seatrial.checker.fuzzing.recovery import Outcome, check_recovery, is_due
from seatrial.checker.fuzzing.recovery_check import RecoveryCheck
from seatrial.checker.fuzzing.table import Table
from seatrial.checker.search.verdict import Violation
from seatrial.core.errors import CheckFailed
from seatrial.core.liveness import LivenessProperty
from seatrial.core.system import Action, System

SEEDS = st.binary(min_size=8, max_size=8)
"""A seed for one rule. 64 bits are ample; another size would change the runs of every stored example."""

DUELS = 4
"""The runs in one ``duel`` rule. Duels mix all failures, so they get about a third of all runs."""


class NotRecovered(CheckFailed):
    """A recovery check left a goal unmet or, for the subclass `PropertyViolated`, violated a property."""

    def __init__(self, unmet: Finding) -> None:
        super().__init__(unmet)
        self.unmet = unmet

    @property
    def violation(self) -> Violation:
        """The goal or property, and the run that fails it."""
        return self.unmet.violation


class PropertyViolated(NotRecovered):
    """A step of a recovery violated a safety property."""


def failure_of(unmet: Finding) -> NotRecovered:
    """Return the exception for the result of a recovery check."""
    return PropertyViolated(unmet) if unmet.is_unsafe else NotRecovered(unmet)


@frozen
class Run:
    """The result of one Hypothesis example.

    Attributes:
        actions: The path from the initial state to the state in which the example ended.
        witnesses: The witnesses that it reached, on that path or on an abandoned one.
        taken: The number of actions of each kind, on all of those paths.
        recoveries: For each recovery check, whether it was conclusive.
    """

    actions: tuple[Action, ...]
    witnesses: frozenset[str]
    taken: Counter[str]
    recoveries: tuple[bool, ...]

    def kinds(self) -> Counter[str]:
        """Count the `actions` by their kind."""
        return Counter(action.kind for action in self.actions)


@frozen
class Target:
    """A system to fuzz, with the weights of its action kinds and the settings of its recovery checks.

    `known` is a violation in the starting run, which every example reports at once. `sequences` plays
    the incidents of a system that can settle.
    """

    table: Table
    weights: Mapping[str, float]
    liveness: Sequence[LivenessProperty] = ()
    recovery_steps: int = 0
    known: Violation | None = None
    recovery: RecoveryCheck | None = None
    sequences: Sequences | None = None
    shares_random: bool = True
    """Whether a recovery advances the runs' generator. One that the user has not asked for must not, or the
    examples in Hypothesis's database would mean other runs."""

    def check_recovery(self, execution: Execution, random: Random, run: int = 0) -> Outcome | None:
        """Check the recovery from the run with this index, or return None if no check is due."""
        if not self.recovery_steps or not is_due(run, self.liveness, self.recovery):
            return None
        random = random if self.shares_random else copy(random)
        return check_recovery(execution, self.liveness, random, self.recovery_steps, self.recovery)


class Machine(RuleBasedStateMachine):
    """A Hypothesis state machine whose rules each make one random run under one kind of failure.

    A run may begin at a snapshot of an earlier one. A subclass sets the class attributes.
    """

    select: ClassVar[Callable[[Any], Target | None]]
    """Returns the target for the drawn parameters, or None if they are invalid."""
    on_run_end: ClassVar[Callable[[Run], None]]
    skips_simplest: ClassVar[bool] = False
    """Whether to reject the example with which Hypothesis begins, which is the same for every seed."""

    def __init__(self) -> None:
        super().__init__()
        self.random = Random(0)  # noqa: S311  # not for secrets
        self.recoveries: list[bool] = []
        self.runs = 0

    @initialize(seed=SEEDS)
    def start(self, seed: bytes) -> None:
        """Check the initial state."""
        self._start(seed, None)

    def _start(self, seed: bytes, drawn: Any) -> None:
        if self.skips_simplest and not any(seed):
            reject()
        self.target = type(self).select(drawn) or reject()
        self.execution = Execution(self.target.table)
        self.random.seed(seed)
        self.explorer = Explorer(self.execution, self.random, self.target.weights)
        if self.target.known is not None:
            raise Violated(self.target.known)

    @rule(seed=SEEDS)
    def partition(self, seed: bytes) -> None:
        """Processes take turns acting on one side of a partition."""
        self._run(self.explorer.partition, seed)

    @rule(seed=SEEDS)
    def flap(self, seed: bytes) -> None:
        """The partition keeps changing."""
        self._run(self.explorer.flap, seed)

    @rule(seed=SEEDS)
    def isolate(self, seed: bytes) -> None:
        """Processes are cut off from few or many of their peers."""
        self._run(self.explorer.isolate, seed)

    @rule(seed=SEEDS)
    def duplicate(self, seed: bytes) -> None:
        """Messages arrive twice."""
        self._run(self.explorer.duplicate, seed)

    @rule(seed=SEEDS)
    def crash_and_restart(self, seed: bytes) -> None:
        """Processes and links fail, and some recover."""
        self._run(self.explorer.crash_and_restart, seed)

    @rule(seed=SEEDS)
    def delay(self, seed: bytes) -> None:
        """Some messages arrive late."""
        self._run(self.explorer.delay, seed)

    @rule(seed=SEEDS)
    def reorder(self, seed: bytes) -> None:
        """The steps of all processes interleave at random."""
        self._run(self.explorer.reorder, seed)

    @rule(seed=SEEDS)
    def heal(self, seed: bytes) -> None:
        """All faults are repaired, and the delayed messages arrive."""
        self._run(self.explorer.heal, seed)

    def _run(self, failure: Callable[[], None], seed: bytes) -> None:
        self.random.seed(seed + self.random.randbytes(8))  # Hypothesis often repeats a value
        failure()
        outcome = self.target.check_recovery(self.execution, self.random, self.runs)
        self.runs += 1
        if outcome:
            self.recoveries.append(not outcome.is_inconclusive)
            if outcome.unmet is not None:
                raise failure_of(outcome.unmet)

    def teardown(self) -> None:
        if not hasattr(self, "execution"):  # the example ended before it had a valid size
            return
        execution = self.execution
        actions = tuple(move.action for move in execution.moves())
        taken = +Counter(execution.taken_by_name())
        witnesses = execution.table.witnesses(execution.ever_reached)
        run = Run(actions, witnesses, taken, tuple(self.recoveries))
        for witness in sorted(run.witnesses):
            event(f"reached: {witness}")
        for kind in sorted(run.taken):
            event(f"taken: {kind}")
        type(self).on_run_end(run)


class DrawingMachine(Machine):
    """A machine in which each example draws its parameters from `sizes`."""

    sizes: ClassVar[st.SearchStrategy[Any]]

    @initialize(seed=SEEDS, data=st.data())
    def start(self, seed: bytes, data: st.DataObject) -> None:
        """Draw the parameters, and check the initial state."""
        self._start(seed, data.draw(self.sizes, label="parameters"))

    # `Machine` lacks this rule, so that its seeds give the same runs in every release.
    @rule(seed=SEEDS)
    def duel(self, seed: bytes) -> None:
        """Two processes keep taking over from each other."""
        for _ in range(DUELS):
            self._run(self.explorer.duel, seed)


class SteeredMachine(DrawingMachine):
    """A machine in which each failure begins at a state to which a `Guide` has steered."""

    efforts: ClassVar[st.SearchStrategy[int]]
    """The effort is drawn, so that a stored example means the same run under other settings."""
    propose_runs: ClassVar[Callable[[int, Random], Iterable[Sequence[Action]]]]

    @initialize(seed=SEEDS, data=st.data())
    def start(self, seed: bytes, data: st.DataObject) -> None:
        """Draw the parameters and the effort, and check the initial state."""
        self._start(seed, data.draw(self.sizes, label="parameters"))
        self.effort = data.draw(self.efforts, label="effort")
        self.initial = self.execution.snapshot()

    def _run(self, failure: Callable[[], None], seed: bytes) -> None:
        super()._run(partial(self._steer, failure), seed)

    def _steer(self, failure: Callable[[], None]) -> None:
        execution = self.execution
        for run in type(self).propose_runs(self.effort, self.random):
            execution.restore(self.initial)
            snapshots = [self.initial]
            for action in run:
                if self.target.weights[action.kind]:
                    execution.take(execution.table.move_of(action))
                    snapshots.append(execution.snapshot())
                execution.raise_if_violated()
            execution.restore(snapshots[self.random.randrange(len(snapshots) // 2, len(snapshots))])
        self.explorer.start_here()
        failure()


def combined_weights(
    system: System, rests: Mapping[str, int], bursts: Mapping[str, int], weights: Mapping[str, float]
) -> dict[str, float]:
    """Return the weight of each action kind. `weights` override what `rests` and `bursts` imply."""
    # This is a heuristic: the square root damps long bursts, and four rests halve a weight. Neither figure is
    # derived, but others would change the runs of existing seeds. A burst of 0 counts as no setting.
    implied = {
        kind.name: bursts.get(kind.name, 1) ** 0.5 / (1 + rests.get(kind.name, 0) / 4) or 1.0
        for kind in system.kinds
    }
    return implied | dict(weights)
