"""Runs that spend a system's fault budgets, for the user's properties and mutants.

A search of all interleavings is too shallow to reach the last failure that a budget allows. Ordinary random
runs rarely reach it either, because they repair faults to keep the system working. The runs here consist
only of incidents, and of pauses in which the system settles:

1. Every combination of faults of one kind, smallest first, such as each set of up to four dead hosts.
2. The scenario's series of failovers.
3. Each kind of incident again and again, such as elections up to the highest term.
4. Random mixtures of a few kinds of incident, with or without pauses and repairs.

No incident exceeds a bound of the case. The effort is a number of steps, so that every machine agrees.
"""

from collections.abc import Collection, Iterable, Sequence
from random import Random

from attrs import evolve, frozen

from seatrial.checker._finding import Finding, Sample, Samples
from seatrial.checker.case import Case
from seatrial.checker.fuzzing.execution import Violated
from seatrial.checker.fuzzing.recovery_check import SETTLE, RecoveryCheck, recovery_check
from seatrial.checker.fuzzing.recovery_run import smallest_case
from seatrial.checker.search.budget import Budget, LimitReached
from seatrial.checker.search.inspection import NONDETERMINISTIC
from seatrial.core.errors import WrongUsage
from seatrial.core.recovery import Attempt
from seatrial.core.system import Action, ActionKind
from seatrial.registry.modules import is_reference
from seatrial.support.collector import collecting_rarely

COMBINATION_STEPS = 16_000
"""The steps for the combinations of one kind of fault without a pause. They cover any 4 of 17 hosts."""

SETTLED_COMBINATION_STEPS = 35_000
"""The same with a pause after each combination. They cover any 4 of the 9 hosts of an external etcd."""

MAX_INCIDENTS = 16
MAX_KINDS = 4
"""The most failures and requests in a random mixture, and the most kinds of them."""


@frozen
class _Mixture:
    """A style of random run.

    Attributes:
        steps: The steps that all runs in this style take together.
        pause_rate: The probability that the system settles after an incident.
        repair_rate: The probability that a repair follows an incident.
        ends_settled: Whether the system settles at the end.
    """

    steps: int
    pause_rate: float = 0.0
    repair_rate: float = 0.0
    ends_settled: bool = True


PACED = _Mixture(25_000, pause_rate=1)
MIXTURES = (
    _Mixture(8_000, ends_settled=False),
    _Mixture(20_000),
    PACED,
    _Mixture(25_000, pause_rate=0.7, repair_rate=0.6),
)


class _UnmetGoalError(Exception):
    """A settled state does not meet a goal."""


def has_users_code(case: Case) -> bool:
    """Return whether a case has a property or a mutant that is not one of seatrial's own."""
    return bool(case.added) or is_reference(case.mutant)


def escalate(
    case: Case, never: Collection[str], disabled: Collection[str] = (), effort: float = 1.0
) -> Samples | None:
    """Make the runs, and return their counts with the first failure, which is shrunk.

    Args:
        case: The model. The result is None unless it has code of the user's, and can settle.
        never: The goals that need not be met.
        disabled: The action kinds that no run takes as an incident.
        effort: A factor for the number of steps.
    """
    recovery = case.recovery() if has_users_code(case) else None
    if recovery is None or recovery.procedure.settle is None:
        return None
    check = recovery_check(case, case.scenario.recovery_steps, never, disabled)
    assert check is not None
    runs = _Runs(check, disabled, effort)
    finding = None
    stop = None
    with check.run.case.checking_determinism(), collecting_rarely():
        try:
            Budget().call(runs.run)
        except LimitReached as error:
            stop = error.stop
        except (Violated, _UnmetGoalError):
            finding = _shrunk(check, runs.story)
    check.run.clear()
    return Samples((Sample({}, runs.count, runs.steps),), finding, stop, has_added=True)


def _shrunk(check: RecoveryCheck, story: Sequence[Action]) -> Finding:
    """Repeat a failing story with the scenario's recovery, and return its shortest form with a trace."""
    failure = check.repeat(story, seed=0)
    if failure is None:
        raise WrongUsage(NONDETERMINISTIC)
    failure = check.shrink(failure)
    case = check.case_of(failure)
    if failure.is_unsafe:  # unlike a goal, it needs no larger bounds to be judged in a replay
        case = smallest_case(check.case, check.procedure.parameters, failure.violation.actions)
    if SETTLE not in failure.story and not failure.recovery_steps:  # each caption would repeat its only step
        failure = evolve(failure, captions=())
    return evolve(failure, case=case, trace=check.trace_of(failure, case), is_verdict=True)


class _Runs:
    """Makes the runs. Each begins where the system has first settled, and a failure raises an exception.

    Attributes:
        story: The incidents and pauses of the current run.
        count: The number of runs so far.
        steps: The number of steps that they have taken.
    """

    def __init__(self, check: RecoveryCheck, disabled: Collection[str], effort: float) -> None:
        self.story: list[Action] = []
        self.count = 0
        self.steps = 0
        self._check = check
        self._effort = effort
        self._random = Random(0)  # noqa: S311  # not for secrets
        self._attempt = Attempt(check.run, self._random, check.goals)
        self._start = 0
        names = set(check.procedure.incidents).difference(disabled)
        kinds = [kind for kind in check.case.system.kinds if kind.name in names]
        self._causes = [kind for kind in kinds if not kind.repair]
        self._repairs = [action for kind in kinds if kind.repair for action in kind.static]

    def run(self) -> None:
        faults = sorted((kind.static for kind in self._causes if kind.fault), key=len)
        for actions in faults:
            self._combine(actions, COMBINATION_STEPS, settles=False)
        for series in self._check.procedure.failovers(self._attempt):
            self._fail_over(series)
        for kind in self._causes:
            self._mix([kind], MAX_INCIDENTS, PACED)
        for actions in faults:
            self._combine(actions, SETTLED_COMBINATION_STEPS, settles=True)
        for mixture in MIXTURES:
            last_step = self._step_after(mixture.steps)
            while self._causes and self.steps < last_step:
                count = min(self._random.randint(1, MAX_KINDS), len(self._causes))
                length = self._random.randint(1, MAX_INCIDENTS) if mixture.ends_settled else MAX_INCIDENTS
                self._mix(self._random.sample(self._causes, count), length, mixture)

    def _step_after(self, steps: int) -> float:
        """Return the count of all steps at which a part that begins now has used up its share."""
        return self.steps + steps * self._effort

    def _combine(self, faults: Sequence[Action], steps: int, *, settles: bool) -> None:
        """Try each combination of `faults` that the bounds allow, smallest first, for a number of steps."""
        last_step = self._step_after(steps)
        combinations: list[tuple[int, ...]] = [()]
        for combination in combinations:  # the list grows
            for index in range(max(combination, default=-1) + 1, len(faults)):
                if self.steps >= last_step:
                    return
                self._begin()
                extended = (*combination, index)
                if all(self._take([faults[member]]) for member in extended):
                    combinations.append(extended)
                    self._end(settles=settles)

    def _fail_over(self, series: Iterable[Action]) -> None:
        self._begin()
        for action in series:
            if not self._take([action]):
                break
            self._settle()
            self._check_goals()
        self._end(settles=False)

    def _mix(self, kinds: list[ActionKind], length: int, mixture: _Mixture) -> None:
        """Make one run with up to `length` random incidents of some kinds."""
        self._begin()
        self.steps += 1  # the runs must end even if no incident is possible
        for _ in range(length):
            self._random.shuffle(kinds)
            if not any(self._take_any(kind.static, mixture) for kind in kinds):
                break
            if self._random.random() < mixture.repair_rate:
                self._take_any(self._repairs, mixture)
        self._end(settles=mixture.ends_settled)

    def _take_any(self, actions: Sequence[Action], mixture: _Mixture) -> bool:
        """Take a random one of some incidents, and perhaps pause. Return whether any was possible."""
        if not self._take(self._random.sample(actions, len(actions))):
            return False
        if self._random.random() < mixture.pause_rate:
            self._settle()
        return True

    # Steps

    def _begin(self) -> None:
        run = self._check.run
        if not self.story or run.is_full:
            run.start_at(None)
            self.story = []
            self._settle()
            self._start = run.length
        run.rewind(self._start)
        self.story = [SETTLE]

    def _end(self, *, settles: bool) -> None:
        if settles:
            self._settle()
            self._check_goals()
        self.count += 1

    def _take(self, actions: Iterable[Action]) -> bool:
        """Take the first of some incidents that the bounds allow. Return whether there is one."""
        action = next(filter(self._check.run.keeps_bounds, actions), None)
        if action is None:
            return False
        self.story.append(action)
        self.steps += 1
        return self._check.run.try_take(action)

    def _settle(self) -> None:
        assert self._check.procedure.settle is not None
        if self.story[-1:] != [SETTLE]:
            self.story.append(SETTLE)
            before = self._check.run.steps
            self._check.procedure.settle(self._attempt)
            self.steps += self._check.run.steps - before

    def _check_goals(self) -> None:
        """Check the goals that the settled system owes, if it has a mutant. Correct rules meet them all."""
        run = self._check.run
        probe = self._check.procedure.probe
        if probe is None or run.case.mutant is None or not self._check.goals:
            return
        length = run.length
        before = run.steps
        if probe(self._attempt):
            raise _UnmetGoalError
        self.steps += run.steps - before
        run.rewind(length)
