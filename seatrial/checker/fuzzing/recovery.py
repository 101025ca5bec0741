"""Recovery checks: repair all faults, schedule fairly, and see whether the liveness properties are met.

A finite run cannot violate a liveness property, so an unmet goal is only bounded evidence. The exception is
a schedule that returns to an earlier state: if that loop is fair, it is a real counterexample.
"""

from collections.abc import Container, Hashable, Iterator, Sequence
from random import Random
from typing import NamedTuple

from seatrial.checker.finding import Finding, FindingKind
from seatrial.checker.fuzzing.chunks import chunks_to_remove
from seatrial.checker.fuzzing.execution import Execution, Violated
from seatrial.checker.fuzzing.recovery_check import RecoveryCheck
from seatrial.checker.fuzzing.table import Move, Node
from seatrial.checker.search.inspection import goal_argument
from seatrial.checker.search.liveness.validation import (
    is_obligation,
    type_checked,
    unmet_since,
    validate_lasso,
)
from seatrial.checker.search.verdict import Violation
from seatrial.core.liveness import Fairness, GoalResult, LivenessProperty, TemporalOperator
from seatrial.core.recovery import Recovery
from seatrial.core.system import Action, System
from seatrial.support.shrinking import begin_attempt, until_interrupted


class Outcome(NamedTuple):
    """The result of a recovery check. It is inconclusive if it can neither confirm nor refute a goal."""

    unmet: Finding | None
    is_inconclusive: bool


def is_due(run: int, properties: Sequence[LivenessProperty], own: Recovery | RecoveryCheck | None) -> bool:
    """Return whether a recovery check follows the run with this index."""
    return bool(properties) or own is None or run % own.interval == 0


def untriggered(properties: Sequence[LivenessProperty], evaluated: Container[str]) -> list[str]:
    """Return the names of the liveness properties whose trigger has occurred in no recovery check.

    A check adds a property's name to `evaluated` when it sees the trigger.
    """
    # A property that a starting run has triggered has a second part, without a trigger.
    owed = {prop.name for prop in properties if prop.trigger is None}
    return [prop.name for prop in properties if prop.name not in owed and prop.name not in evaluated]


def check_recovery(
    execution: Execution,
    properties: Sequence[LivenessProperty],
    random: Random,
    max_steps: int,
    own: RecoveryCheck | None = None,
) -> Outcome:
    """Repair all faults, and check that the liveness properties are met within `max_steps` fair steps.

    This is done once for each fairness assumption. If no goal is unmet, the scenario's `own` check then runs
    from the same state. The execution is rewound afterwards.

    Raises:
        Violated: A step violates a safety property, or a fair loop violates a liveness property.
    """
    start, is_blocked = execution.snapshot(), execution.is_blocked
    unmet: list[Finding] = []
    is_inconclusive = False
    for fairness in dict.fromkeys(prop.fairness for prop in properties):
        execution.restore(start)
        recovery = _Recovery(execution, fairness, random)
        recovery.run(max_steps)
        unmet += recovery.judge([prop for prop in properties if prop.fairness == fairness])
        is_inconclusive |= recovery.is_inconclusive
    execution.restore(start)
    execution.is_blocked = is_blocked  # later runs must not depend on the check
    if own is not None and not unmet:
        finding, is_nothing_owed = own.check(execution, random)
        return Outcome(finding, is_inconclusive or is_nothing_owed)
    return Outcome(next(iter(unmet), None), is_inconclusive)


class _Recovery:
    """One fair schedule, in rounds that try every fair action once."""

    def __init__(self, execution: Execution, fairness: Fairness, random: Random) -> None:
        self._execution, self._fairness, self._random = execution, fairness, random
        self._system = execution.table.system
        self._start = execution.depth
        self._loop: int | None = None
        """The step after which the schedule was last in its final state."""
        self._is_pruned = self.is_inconclusive = False

    def run(self, max_steps: int) -> None:
        execution, table = self._execution, self._execution.table
        kinds = zip(self._system.kinds, table.static, strict=True)
        repairs = [move for kind, moves in kinds if kind.repair for move in moves]
        for _ in repairs:  # one repair may enable another
            before = execution.nodes
            for move in repairs:
                self._take(move)
            if execution.nodes == before:
                break
        self._start, self._is_pruned = execution.depth, False
        visited: dict[Hashable, int] = {}
        while execution.depth < self._start + max_steps:
            state = execution.nodes, frozenset(execution.in_flight.items())
            if state in visited:
                self._loop = visited[state]
                return
            visited[state] = execution.depth
            moves = [
                move for move in execution.all_candidates() if is_obligation(self._fairness, move.action)
            ]
            self._random.shuffle(moves)
            # A timeout waits for the messages that are in flight, so its turn comes after theirs.
            for move in sorted(moves, key=lambda move: move.waits):
                if execution.depth < self._start + max_steps:
                    self._take(move)

    def _take(self, move: Move) -> None:
        execution = self._execution
        resolved = execution.resolve(move, self._random.random)
        if resolved is not None and execution.apply(*resolved) is None:
            self._is_pruned = True
        execution.raise_if_violated()

    def judge(self, properties: Sequence[LivenessProperty]) -> list[Finding]:
        """Return a finding for each liveness property whose goal is unmet at the end of the schedule.

        Raises Violated instead if the schedule ended in a fair loop, which is a real counterexample.
        """
        moves = self._execution.moves()
        states = list(self._states(moves))
        return list(filter(None, (self._evidence(prop, moves, states) for prop in properties)))

    def _evidence(
        self, prop: LivenessProperty, moves: Sequence[Move], states: Sequence[tuple[Node, ...]]
    ) -> Finding | None:
        # Without a loop, the second half of the recovery stands for the rest of time.
        tail = (self._start + len(moves)) // 2 if self._loop is None else self._loop
        message = self._unmet_goal(prop, states, tail)
        if message is None:
            return None
        actions = tuple(move.action for move in moves)
        if self._loop is None and not self._is_pruned:
            return Finding(
                FindingKind.LIVENESS, Violation(prop.name, message, actions), len(moves) - self._start
            )
        if self._loop is not None and (violation := _as_violation(self._system, prop, actions, self._loop)):
            raise Violated(_shrink_lasso(self._system, prop, violation))
        self.is_inconclusive = True  # a bound pruned a fair action, or the loop starves one
        return None

    def _states(self, moves: Sequence[Move]) -> Iterator[tuple[Node, ...]]:
        replay = Execution(self._execution.table)
        yield replay.nodes
        for move in moves:
            replay.take(move)
            yield replay.nodes

    def _unmet_goal(
        self, prop: LivenessProperty, states: Sequence[tuple[Node, ...]], tail: int
    ) -> str | None:
        """Return why a property would be violated if the states from `tail` on repeated forever.

        Without a loop, a trigger in those states has had too little time. The check is then inconclusive,
        unless another trigger there waited longer for its goal: a busy system always has one pending.
        """
        arguments = {nodes: goal_argument(prop, tuple(node.value for node in nodes)) for nodes in states}
        results = {nodes: prop.unmet_goal(argument) for nodes, argument in arguments.items()}
        if prop.when is TemporalOperator.EVENTUALLY_ALWAYS:
            goal = type_checked(prop, prop.unmet_goal)
            return next(
                (goal(arguments[nodes]) for nodes in states[tail:] if results[nodes] is not None), None
            )
        unmet = [results[nodes] for nodes in states]
        since = unmet_since(unmet)
        if prop.when is TemporalOperator.EVENTUALLY:
            return None if since else unmet[-1]
        triggered = [True] * len(states)  # "always eventually" owes its goal in every state
        if prop.trigger is not None:
            triggers = {nodes: prop.trigger(argument) for nodes, argument in arguments.items()}
            triggered = [bool(triggers[nodes]) or triggers[nodes] == "" for nodes in states]
            if any(triggered):
                self._execution.table.inspector.evaluated.add(prop.name)
        first = next((step for step in range(since, len(states)) if triggered[step]), None)
        if first is None:
            return None
        if first > tail and self._loop is None:
            self.is_inconclusive |= len(states) - first > _longest_wait(triggered[tail:], unmet[tail:])
            return None
        return None if since > tail else unmet[-1]


def _longest_wait(triggered: Sequence[bool], unmet: Sequence[GoalResult]) -> int:
    """Return the most steps between a trigger and the goal that followed it."""
    longest = 0
    wait = 0
    for is_triggered, message in zip(triggered, unmet, strict=True):
        if message is None:
            longest = max(longest, wait)
            wait = 0
        elif wait or is_triggered:
            wait += 1
    return longest


def _as_violation(
    system: System, prop: LivenessProperty, actions: Sequence[Action], loop: int
) -> Violation | None:
    """Return the violation that a lasso shows. Disabled and pruned actions are skipped."""
    state, run, start = system.initial(), [], 0
    for index, action in enumerate(actions):
        result = system.step(state, action)
        if result is not None and not result[1]:
            state = result[0]
            run.append(action)
            start += index < loop
    validation = validate_lasso(system, prop, run, start)
    if validation.status != "violated" or validation.message is None:
        return None
    return Violation(prop.name, validation.message, tuple(run), start, validation.loop_difference)


def _shrink_lasso(system: System, prop: LivenessProperty, best: Violation) -> Violation:
    """Remove steps from a lasso, for as long as it remains a counterexample."""
    with until_interrupted():
        for start, size in chunks_to_remove(lambda: len(best.actions), restarts=True):  # noqa: B023  # latest
            begin_attempt(len(best.actions))
            assert best.loop is not None
            actions = best.actions[:start] + best.actions[start + size :]
            removed_before_loop = max(0, min(size, best.loop - start))
            best = _as_violation(system, prop, actions, best.loop - removed_before_loop) or best
    return best
