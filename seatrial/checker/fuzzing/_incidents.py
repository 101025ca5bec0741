"""Play sequences of incidents on a system that can settle, and shrink one that fails.

A sequence is a list of `Step`: the model's own failures, repairs and requests, and the pauses between them.
Every action checks the safety properties, and a full pause checks the goals. No incident exceeds a bound of
the case, but a `Script` or a `Trial` may, as a recovery does.
"""

from collections.abc import Collection, Iterable, Sequence
from contextlib import suppress
from math import inf
from random import Random

from attrs import evolve, frozen

from seatrial.checker._finding import Finding, FindingKind
from seatrial.checker.case import Case
from seatrial.checker.fuzzing.chunks import chunks_to_remove
from seatrial.checker.fuzzing.execution import Violated
from seatrial.checker.fuzzing.recovery_check import RecoveryCheck
from seatrial.checker.fuzzing.recovery_run import RecoveryRun, smallest_case
from seatrial.checker.fuzzing.table import Table
from seatrial.checker.search.budget import Budget, LimitReached
from seatrial.checker.search.inspection import NONDETERMINISTIC
from seatrial.checker.search.verdict import Violation
from seatrial.core._settling import SettlingProcedure
from seatrial.core.errors import WrongUsage
from seatrial.core.property import Property
from seatrial.core.recovery import Attempt, OutOfStepsError, Recovery, Stall
from seatrial.core.system import Action
from seatrial.support.shrinking import begin_attempt, until_interrupted


@frozen
class Pause:
    """Time passes for a number of actions, or with None until the system has settled."""

    actions: int | None = None


@frozen
class Trial:
    """The system settles, and must answer the requests that it owes. Those are undone afterwards."""


@frozen
class Script:
    """One of the scenario's races runs, or some of its fault scripts."""

    names: tuple[str, ...]
    seed: int


Step = Action | Pause | Trial | Script

SETTLE = Pause()


class SequenceError(Exception):
    """The current sequence has violated a property, or has left a goal unmet."""


def settling_recovery(case: Case) -> Recovery | None:
    """Return the recovery of a case if its scenario can play sequences of incidents, or else None."""
    recovery = case.recovery()
    return recovery if recovery and isinstance(recovery.procedure, SettlingProcedure) else None


class _WitnessingRun(RecoveryRun):
    """A run that also evaluates witnesses, and tells what it has covered within the bounds of its case."""

    def __init__(
        self, case: Case, recovery: Recovery, disabled: Collection[str], witnesses: Sequence[Property]
    ) -> None:
        self._witnesses = witnesses
        super().__init__(case, recovery.procedure.parameters, disabled)

    def _begin(self, table: Table) -> None:
        super()._begin(Table(self.system, [*table.properties, *self._witnesses]))

    def record_coverage(self, witnesses: set[str], evaluated: set[str]) -> None:
        """Add to two sets the witnesses of this run, and the properties evaluated since the last call.

        Beyond the bounds, nothing is added.
        """
        table = self._execution.table
        reached = table.witnesses(self._execution.reached)
        is_new = not (reached <= witnesses and table.inspector.evaluated <= evaluated)
        if is_new and self._is_within_bounds():
            witnesses |= reached
            evaluated |= table.inspector.evaluated
        self.forget_evaluations()

    def forget_evaluations(self) -> None:
        self._execution.table.inspector.evaluated.clear()


class Sequences:
    """Plays one sequence after another. Each begins where the system has first settled.

    Args:
        case: The model. It must have a `settling_recovery`.
        never: The goals that need not be met.
        disabled: The action kinds that are no incidents.
        witnesses: The witnesses to look for.

    Attributes:
        steps: The current sequence.
        judged: The goals that were checked.
        reached: The witnesses that were reached within the bounds.
        evaluated: The properties that were evaluated within the bounds.
    """

    def __init__(
        self,
        case: Case,
        never: Collection[str],
        disabled: Collection[str] = (),
        witnesses: Sequence[Property] = (),
    ) -> None:
        recovery = settling_recovery(case)
        assert recovery is not None
        assert isinstance(recovery.procedure, SettlingProcedure)
        self.case = case
        self.procedure = recovery.procedure
        self.goals = [goal for goal in recovery.goals if goal not in never]
        self.kinds = [
            kind
            for kind in case.system.kinds
            if kind.name in self.procedure.incidents and kind.name not in disabled
        ]
        self.run = _WitnessingRun(case, recovery, disabled, witnesses)
        self.steps: list[Step] = []
        self.judged: set[str] = set()
        self.reached: set[str] = set()
        self.evaluated: set[str] = set()
        self.attempt = Attempt(self.run, Random(0), self.goals, self.judged)  # noqa: S311  # not for secrets
        self._recovery = recovery
        self._start: int | None = None

    def begin(self) -> None:
        """Begin a new sequence. Like `take`, this raises SequenceError."""
        if self._start is None or self.run.is_full:
            self._restart()
            self.take(SETTLE)
            self._start = self.run.length
        self.run.rewind(self._start)
        self.steps = [SETTLE]

    def possible(self, incidents: Iterable[Action]) -> Iterable[Action]:
        """Yield those of some incidents that are enabled, and that the bounds allow."""
        return filter(self.run.keeps_bounds, incidents)

    def take(self, step: Step) -> None:
        """Add a step to the sequence. Raises SequenceError if it fails."""
        if isinstance(step, Pause) and self.steps[-1:] == [SETTLE]:
            return
        self.steps.append(step)
        try:
            stall = self._perform(step)
        except Violated as error:
            raise SequenceError from error
        if stall:
            raise SequenceError
        if isinstance(step, Trial):  # its requests were undone, but may have exceeded the bounds
            self.run.forget_evaluations()
        self.run.record_coverage(self.reached, self.evaluated)

    def actions(self) -> tuple[Action, ...]:
        """Return the actions of the current sequence, after those with which all sequences begin."""
        return tuple(self.run.actions[self._start :])

    def _restart(self) -> None:
        self.run.start_at(None)
        self.attempt.captions = []
        self.steps = []
        self._start = None

    def _perform(self, step: Step) -> Stall | None:
        procedure = self.procedure
        attempt = self.attempt
        assert procedure.settle is not None
        assert procedure.probe is not None
        match step:
            case Action():
                if self.run.keeps_bounds(step):  # it may not, once a shrinker has removed earlier steps
                    attempt.begin(str(step))
                    self.run.try_take(step)
            case Script(names, seed):
                attempt.random.seed(seed)
                return procedure.disturb(attempt, names)
            case Trial() | Pause(None) if self.goals:
                attempt.is_brief = step == SETTLE
                return procedure.probe(attempt)
            case Trial() | Pause(None):
                procedure.settle(attempt)
            case Pause(int(actions)):
                end = self.run.length + actions
                self.run.max_length = lambda: end
                with suppress(OutOfStepsError):
                    procedure.settle(attempt)
                self.run.max_length = lambda: inf
        return None

    # Failures

    def shrunk_failure(self) -> Finding:
        """Return the failure of the current sequence with its trace, after removing the needless steps."""
        failure = self._replay(self.steps)
        if failure is None:
            raise WrongUsage(NONDETERMINISTIC)
        self._best = self.steps, failure
        """The shortest failing sequence so far, and its failure."""
        with suppress(LimitReached), until_interrupted():
            Budget().call(self._shrink)
        steps, failure = self._best
        if all(isinstance(step, Action) for step in steps):  # each caption would repeat its step
            failure = evolve(failure, captions=())
        check = RecoveryCheck(self.case, self._recovery, 0, (), ())
        case = check.case_of(failure)
        if failure.is_unsafe:  # unlike a goal, it needs no larger bounds to be judged in a replay
            case = smallest_case(self.case, self.procedure.parameters, failure.violation.actions)
        return evolve(failure, case=case, trace=check.trace_of(failure, case), is_verdict=True)

    def _shrink(self) -> None:
        steps, failure = self._best
        # Without scripts and races, single incidents can be removed, and a test can repeat the rest.
        incidents = [
            action for action in failure.violation.actions if action.kind in self.procedure.incidents
        ]
        paced: list[Step] = [step for incident in incidents for step in (SETTLE, incident)]
        self._replace(0, len(steps), [*paced, Trial()])
        before = None
        while before != self._best[0]:
            before = self._best[0]
            for start, size in chunks_to_remove(lambda: len(self._best[0])):
                self._replace(start, size, [])
            for index, step in reversed(list(enumerate(self._best[0]))):
                any(self._replace(index, 1, [other]) for other in _simpler_than(step))

    def _replace(self, start: int, size: int, others: list[Step]) -> bool:
        """Replace `size` steps of the best failure, if it then fails alike. Return whether it does."""
        steps, failure = self._best
        begin_attempt(len(failure.violation.actions))
        found = self._replay([*steps[:start], *others, *steps[start + size :]])
        if found is None or (found.kind, found.property) != (failure.kind, failure.property):
            return False
        self._best = self.steps, found
        return True

    def _replay(self, steps: Sequence[Step]) -> Finding | None:
        """Play some steps from the initial state, up to a failure. Return that, if there is one."""
        self._restart()
        try:
            for step in steps:
                self.steps.append(step)
                if stall := self._perform(step):
                    violation = Violation(stall.goal, stall.message, tuple(self.run.actions))
                    return self._finding(FindingKind.STALL, violation)
        except Violated as error:
            return self._finding(FindingKind.VIOLATION, error.violation)
        return None

    def _finding(self, kind: FindingKind, violation: Violation) -> Finding:
        reword = self.case.scenario.description.reword
        captions = [(start, reword(text)) for start, text in self.attempt.captions if start < self.run.length]
        return Finding(kind, violation, captions=captions, has_settled=True)


def _simpler_than(step: Step) -> list[Step]:
    """Return the steps that could replace one, and that are easier to repeat in a test."""
    if isinstance(step, Action) or step == SETTLE:
        return []
    if isinstance(step, Script) and len(step.names) > 1:
        fewer = (tuple(other for other in step.names if other != name) for name in step.names)
        return [Script(names, step.seed) for names in fewer]
    return [SETTLE]
