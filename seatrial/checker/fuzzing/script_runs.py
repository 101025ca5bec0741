"""A scenario's own random scripts of failures at one size, and recoveries from them.

They reach the groups that are too large for an exhaustive search, and notice a protocol that is safe only
because it stops. They leave out the properties that the user has added, which may rely on the size.
"""

from contextlib import suppress
from functools import partial

from attrs import evolve

from seatrial.checker.case import Case, build_case
from seatrial.checker.check import search_case
from seatrial.checker.finding import Finding, FindingKind, Sample
from seatrial.checker.fuzzing.recovery_check import RecoveryCheck, recovery_check
from seatrial.checker.fuzzing.source_runs import SourceRuns, Subject
from seatrial.checker.fuzzing.widening import wide_values
from seatrial.checker.search.budget import Budget, LimitReached
from seatrial.checker.search.runs import IN_FLIGHT, states_of, usage
from seatrial.checker.search.verdict import Limits
from seatrial.checker.start import follow
from seatrial.core.errors import WrongUsage
from seatrial.core.recovery import ENDLESS_STEPS
from seatrial.core.strategy import Source
from seatrial.support.shrinking import keeping_failure

STEPS = 16_000
MIN_STEPS = 500
"""The steps of a source. A test that leaves it fewer than `MIN_STEPS` makes no such runs.

With more effort, the runs beyond `STEPS` have rarer events too.
"""

UNCHANGED_SHARE = 0.04
"""The effort for seatrial's own rules, which a benchmark tests for far longer."""

RECOVERY_SHARE = 0.25
"""The share of the steps that goes to runs with a full recovery. Every second of the others is probed."""

STATES_WITHIN_BOUNDS = 300_000
"""The limit on each search that tries to repeat a violation within the user's bounds."""

LOSSES = "losses"

SHOWN_STEPS = 30
"""The steps of an endless phase that its trace keeps."""


class ScriptRuns(SourceRuns):
    """The scripted runs of one source. After `open`, `check` plays them."""

    check: RecoveryCheck

    def __init__(self, subject: Subject, source: Source) -> None:
        super().__init__(subject, source)
        self._omitted = frozenset(subject.case.added)

    def open(self) -> Case | None:
        case = self.subject.case
        if case.has_own_bounds or (self.source.needs_control and not case.mutant):
            return None
        check = self._build(case.mutant) if case.recovery() else None
        if check is None:
            return None
        self.check = check
        return check.run.case

    def close(self) -> None:
        self.check.run.clear()
        del self.check

    def _build(self, mutant: str | None) -> RecoveryCheck | None:
        subject = self.subject
        names = {prop.name for prop in subject.case.without_secondary().checked if not prop.is_witness}
        assert subject.case.origin is not None
        settings = evolve(subject.case.origin, property=None, properties=(), coverage=False, is_random=False)
        try:
            sized = build_case(
                evolve(settings, given={**subject.given, **self.source.parameters}, mutant=mutant)
            )
            sized = sized.rebuilt(wide_values(sized, subject.given))
            checked = tuple(prop for prop in sized.checked if prop.name in names - self._omitted)
            never = {*subject.never, *self._omitted}
            return recovery_check(evolve(sized, checked=checked), ENDLESS_STEPS, never, subject.disabled)
        except WrongUsage:  # the user's parameters or mutant rule this size out
            return None

    def next_failure(self, effort: float, budget: Budget, *, seeks_stall: bool) -> Finding | None:
        case = self.subject.case
        steps = effort * STEPS * (1 if case.scenario.has_other_rules(case.mutant) else UNCHANGED_SHARE)
        if steps < MIN_STEPS:
            return None
        play = partial(self._play, steps, budget, seeks_stall=seeks_stall and self.subject.recovers)
        while (failure := budget.call(play)) and self.source.needs_control:
            control = ScriptRuns(self.subject, self.source)
            if (check := self._build(None)) is None:
                break
            control.check = check
            innocent = budget.call(partial(control._play, *play.args, **play.keywords))
            if innocent is None:
                break
            if innocent.property in self._omitted:
                return None
            self._omitted |= {innocent.property}
            self.counts = Sample(self.source.parameters)
            self.open()
        return failure

    def _play(self, steps: float, budget: Budget, *, seeks_stall: bool) -> Finding | None:
        """Continue the runs up to a number of steps, and return the first failure."""
        run = self.check.run
        while (done := self.counts).steps + done.runs < steps:
            if reason := budget.reached():
                raise LimitReached(reason)
            recovers = seeks_stall and done.recovering_steps <= done.steps * RECOVERY_SHARE
            probes = seeks_stall and done.runs % 2 == 0
            failure = self.check.sample(
                done.runs, recovers=recovers, probes=probes, has_rare_events=done.steps >= STEPS
            )
            self.counts = Sample(
                done.group,
                runs=done.runs + 1,
                steps=done.steps + run.steps,
                recoveries=done.recoveries + (recovers or probes),
                recovering_steps=done.recovering_steps + (run.steps if recovers else 0),
            )
            if failure is not None:
                return failure
        return None

    def shrunk(self, failure: Finding) -> Finding:
        """Shrink a failure. It is decisive if it violates a property within the user's bounds."""
        check = self.check
        with keeping_failure() as shrinking:
            failure = _without_endless_steps(check.shrink(_without_duplicates(check, failure)))
        case = self._fitted(check.case_of(failure), failure)
        failure = evolve(failure, case=case, trace=check.trace_of(failure, case))
        if failure.is_unsafe and failure.trace and not shrinking.is_interrupted:
            allowed = self._within_bounds(failure, case)
            if allowed and not any(step.kind in self.subject.disabled for step in allowed.violation.actions):
                return evolve(allowed, is_decisive=True)
        return failure

    def _within_bounds(self, failure: Finding, case: Case) -> Finding | None:
        """Return a violation that keeps the user's bounds: this one, or else one that a short search finds.

        A script ignores the bounds, so it may exceed one that the bug does not need to. If the user's network
        is too small for the run, a second search allows more losses.
        """
        given = {name: self.subject.case.values[name] for name in self.subject.given}
        if all(case.values[name] == value for name, value in given.items()):
            return failure
        needed = usage(case.system, states_of(case.system, failure.violation.actions))
        sizes = {name: value for name, value in needed.items() if name in case.parameters}
        attempts = [sizes | given]
        capacity = given.get(IN_FLIGHT)
        excess = needed[IN_FLIGHT] - capacity if capacity else 0
        if excess > 0 and LOSSES in sizes and LOSSES not in given:
            # A smaller network has room only if it loses the messages that the run leaves undelivered.
            attempts.append(sizes | given | {LOSSES: sizes[LOSSES] + excess})
        for values in attempts:
            with suppress(WrongUsage):
                bounded = case.rebuilt(values, property=failure.property)
                result = search_case(bounded, Limits(states=STATES_WITHIN_BOUNDS))
                if result.interrupted:
                    raise KeyboardInterrupt
                if violation := result.violation:
                    return Finding(failure.kind, violation, case=bounded, trace=bounded.trace_of(violation))
        return None

    def _fitted(self, case: Case, failure: Finding) -> Case:
        """Return a case with the user's bounds, of which those that the run exceeds are raised."""
        actions = failure.violation.actions
        values = {}
        for name, needed in usage(case.system, states_of(case.system, actions)).items():
            if case.parameters.get(name) is not None:
                least = (
                    case if name == IN_FLIGHT else self.subject.case
                )  # a larger group needs a larger network
                values[name] = max(least.parameters.get(name) or 0, needed)
        with suppress(WrongUsage):
            fitted = case.rebuilt(values)
            if follow(fitted.system, actions) == actions:
                return fitted
        return case


def _without_duplicates(check: RecoveryCheck, failure: Finding) -> Finding:
    """Return the failure with duplications replaced by plain deliveries, if the run still fails alike.

    Shrinking cannot make this change, because it only removes steps.
    """
    deliver = next(kind.for_message for kind in check.run.system.kinds if kind.name == "deliver")
    assert deliver is not None
    story = [deliver(step.message) if step.message and not step.consumes else step for step in failure.story]
    simpler = check.repeat([step for step in story if step], failure.seed)
    return simpler if simpler and simpler.property == failure.property else failure


def _without_endless_steps(failure: Finding) -> Finding:
    """Return a recovery that ran out of steps as a stall, with its last phase cut to `SHOWN_STEPS` steps."""
    if failure.kind is not FindingKind.OUT_OF_STEPS:
        return failure
    start, _ = failure.captions[-1]
    actions = failure.violation.actions[: start + SHOWN_STEPS]
    return evolve(
        failure,
        violation=evolve(failure.violation, actions=actions),
        recovery_steps=len(actions) - len(failure.story),
        kind=FindingKind.STALL,
    )
