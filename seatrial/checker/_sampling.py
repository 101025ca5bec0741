"""The sampled searches of ``check`` and `Fuzz`: seeded stories at several sizes, and recoveries from them.

They reach the groups that are too large for an exhaustive search, and notice a protocol that is safe only
because it stops. Their effort is a number of steps, so that every machine agrees.
"""

from collections.abc import Collection, Iterator, Mapping
from contextlib import suppress
from functools import partial

from attrs import evolve

from seatrial.checker._samples import Finding, Sample, Samples
from seatrial.checker.case import Case, make_case
from seatrial.checker.fuzzing.recovery_check import Failure, RecoveryCheck, recovery_check
from seatrial.checker.fuzzing.widening import wide_values
from seatrial.checker.search.budget import Budget, LimitReached
from seatrial.checker.search.runs import states_of
from seatrial.checker.search.verdict import Limits
from seatrial.checker.start import follow
from seatrial.core.errors import WrongUsage
from seatrial.core.parameter import is_lower
from seatrial.core.recovery import ENDLESS_STEPS
from seatrial.support.collector import collecting_rarely
from seatrial.support.shrinking import keeping_failure

STEPS = 16_000
MIN_STEPS = 500
"""The steps at each size. With fewer than the second, building the models is not worthwhile."""

UNCHANGED_SHARE = 0.04
"""The effort for seatrial's own rules, which a benchmark tests for far longer."""

RECOVERY_SHARE = 0.25
"""The share of the steps that goes to stories with a full recovery. Every second of the others is probed."""

MAX_FAILURES = 6
"""The search goes on after a stall, or a run beyond the user's settings, until it has shrunk so many."""

SHOWN_STEPS = 30
"""The steps of an endless phase that its trace keeps."""


def sample(
    case: Case,
    given: Mapping[str, object],
    limits: Limits = Limits(),
    *,
    is_restricted: bool = False,
    effort: float = 1.0,
    recovers: bool = True,
    disabled: Collection[str] = (),
) -> Samples | None:
    """Run the sampled searches of a case, or return None if none applies.

    If the question `is_restricted`, no finding is a verdict. Neither is a run with a `disabled` action kind.
    """
    scenario = case.scenario
    is_restricted |= limits_size(case, given)
    if case.mutant is None and scenario.protocol and scenario.protocol.__module__.startswith("seatrial."):
        effort *= 0 if is_restricted else UNCHANGED_SHARE
    if effort * STEPS < MIN_STEPS or not can_sample(case):
        return None
    sampler = _Sampler(case, given, disabled, effort * STEPS, is_restricted=is_restricted, recovers=recovers)
    stopped_by = None
    try:
        with collecting_rarely():
            sampler.run(Budget(limits))
    except LimitReached as error:
        stopped_by = str(error)
    except KeyboardInterrupt:
        return Samples(tuple(sampler.searches), sampler.finding, "Ctrl-C", is_interrupted=True)
    return Samples(tuple(sampler.searches), sampler.finding, stopped_by)


def limits_size(case: Case, given: Collection[str]) -> bool:
    """Return whether the user has set a size bound, other than to raise it."""
    values = case.scenario.with_defaults(case.parameters)
    bounds = (item for item in case.scenario.parameters if item.name in given and item.wide != 0)
    return not all(is_lower(item.default_value(values), values[item.name]) for item in bounds)


def can_sample(case: Case) -> bool:
    return not case.has_own_bounds and bool(case.scenario.sampled_groups({})) and case.recovery() is not None


def sampled_checks(
    case: Case, given: Mapping[str, object], disabled: Collection[str] = ()
) -> Iterator[tuple[Mapping[str, int], RecoveryCheck]]:
    """Yield a check for each size. It leaves out the user's properties, which may rely on the size."""
    names = {prop.name for prop in case.without_secondary().checked if not prop.is_witness} - {*case.added}
    for group in case.scenario.sampled_groups(given):
        try:
            sized = make_case(case.name, {**given, **group}, case.mutant)
            sized = make_case(case.name, {**sized.parameters, **wide_values(sized, given)}, case.mutant)
            sized = evolve(sized, checked=tuple(prop for prop in sized.checked if prop.name in names))
            check = recovery_check(sized, ENDLESS_STEPS, never=(), disabled=disabled)
        except WrongUsage:  # the user's parameters or mutant rule this size out
            continue
        if isinstance(check, RecoveryCheck):
            yield group, check


class _Sampler:
    def __init__(
        self,
        case: Case,
        given: Mapping[str, object],
        disabled: Collection[str],
        steps: float,
        *,
        is_restricted: bool,
        recovers: bool,
    ) -> None:
        self._case = case
        self._given = given
        self._disabled = disabled
        self._steps = steps
        self._is_restricted = is_restricted
        self._recovers = recovers
        self._failures_left = 1 if is_restricted else MAX_FAILURES
        self.finding: Finding | None = None
        self.searches: list[Sample] = []

    def run(self, budget: Budget) -> None:
        for group, check in sampled_checks(self._case, self._given, self._disabled):
            self.searches.append(Sample(group, 0, 0, 0))
            with check.run.case.checking_determinism():
                failures = self._failures(check, budget)
                while failure := budget.call(partial(next, failures, None)):
                    self._record(check, failure)
                    if not self._failures_left:
                        return
            check.run.clear()

    def _failures(self, check: RecoveryCheck, budget: Budget) -> Iterator[Failure]:
        recovering = 0
        while (done := self.searches[-1]).steps + done.runs < self._steps:
            if reason := budget.reached():
                raise LimitReached(reason)
            seeks_stall = self._recovers and self.finding is None
            recovers = seeks_stall and recovering <= done.steps * RECOVERY_SHARE
            probes = seeks_stall and done.runs % 2 == 0
            failure = check.sample(done.runs, recovers=recovers, probes=probes)
            steps = check.run.steps
            recovering += steps if recovers else 0
            recoveries = done.recoveries + (recovers or probes)
            self.searches[-1] = Sample(done.group, done.runs + 1, done.steps + steps, recoveries)
            if failure is not None:
                yield failure

    def _record(self, check: RecoveryCheck, failure: Failure) -> None:
        """Shrink a failure, and keep it if it is the first, or the verdict."""
        with keeping_failure() as shrinking:
            failure = _without_endless_steps(check.shrink(_without_duplicates(check, failure)))
        case = self._fitted(check.case_of(failure), failure)
        trace = check.trace_of(failure, case)
        is_allowed = all(case.parameters.get(name) == self._case.parameters.get(name) for name in self._given)
        is_allowed &= not any(action.kind in self._disabled for action in failure.violation.actions)
        is_violation = failure.stall is None and trace is not None
        is_verdict = is_violation and is_allowed and not self._is_restricted
        if is_verdict or self.finding is None:
            self.finding = Finding(case, failure.violation, failure.stall, trace, is_verdict)
        self._failures_left = 0 if is_verdict else self._failures_left - 1
        if shrinking.is_interrupted:
            raise KeyboardInterrupt

    def _fitted(self, case: Case, failure: Failure) -> Case:
        """Return a case with the user's bounds, of which those that the run exceeds are raised."""
        actions = failure.violation.actions
        states = states_of(case.system, actions)
        local_states = {local for state in states for local in state.locals}
        values = dict(case.parameters)
        if capacity := values.get("in-flight"):
            values["in-flight"] = max(capacity, *(len(state.messages) for state in states))
        for bound in case.system.bounds:
            if bound.name in values:
                own = self._case.parameters.get(bound.name) or 0
                values[bound.name] = max(own, *map(bound.measured, local_states))
        with suppress(WrongUsage):
            fitted = make_case(case.name, values, case.mutant)
            if follow(fitted.system, actions) == actions:
                return fitted
        return case


def _without_duplicates(check: RecoveryCheck, failure: Failure) -> Failure:
    """Deliver each message once, if the story fails like that too. Shrinking only removes steps."""
    deliver = next(kind.for_message for kind in check.run.system.kinds if kind.name == "deliver")
    assert deliver is not None
    story = [deliver(step.message) if step.message and not step.consumes else step for step in failure.story]
    simpler = check.repeat([step for step in story if step], failure.seed)
    return simpler if simpler and simpler.violation.property == failure.violation.property else failure


def _without_endless_steps(failure: Failure) -> Failure:
    """Keep only the beginning of a phase that never comes to rest."""
    if failure.stall is None or not failure.is_out_of_steps:
        return failure
    start, _ = failure.captions[-1]
    actions = failure.violation.actions[: start + SHOWN_STEPS]
    return evolve(
        failure,
        violation=evolve(failure.violation, actions=actions),
        recovery_steps=len(actions) - len(failure.story),
        stall=evolve(failure.stall, actions=actions[len(failure.story) :], is_out_of_steps=False),
    )
