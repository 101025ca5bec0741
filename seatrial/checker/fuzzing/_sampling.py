"""The sampled searches of ``check`` and `Fuzz`: seeded stories at several sizes, and recoveries from them.

They reach the groups that are too large for an exhaustive search, and notice a protocol that is safe only
because it stops. Their effort is a number of steps, so that every machine agrees.
"""

from collections.abc import Collection, Iterator, Mapping
from contextlib import suppress
from functools import partial

from attrs import define, evolve

from seatrial.checker._finding import Finding, FindingKind, Sample, Samples
from seatrial.checker.case import Case, build_case
from seatrial.checker.check import search_case
from seatrial.checker.fuzzing.recovery_check import RecoveryCheck, recovery_check
from seatrial.checker.fuzzing.widening import wide_values
from seatrial.checker.monitoring.deviation import RuleCalls, most_deviating
from seatrial.checker.search._stop import CTRL_C
from seatrial.checker.search.budget import Budget, LimitReached
from seatrial.checker.search.runs import IN_FLIGHT, states_of, usage
from seatrial.checker.search.verdict import Limits
from seatrial.checker.start import follow
from seatrial.core.errors import WrongUsage
from seatrial.core.recovery import ENDLESS_STEPS
from seatrial.core.strategy import strategy_of
from seatrial.support.collector import collecting_rarely
from seatrial.support.shrinking import keeping_failure

STEPS = 16_000
MIN_STEPS = 500
"""The steps at each size. With fewer than `MIN_STEPS`, building the models is not worthwhile.

With more effort, the stories beyond `STEPS` have rarer events too.
"""

UNCHANGED_SHARE = 0.04
"""The effort for seatrial's own rules, which a benchmark tests for far longer."""

RECOVERY_SHARE = 0.25
"""The share of the steps that goes to stories with a full recovery. Every second of the others is probed."""

MAX_FAILURES = 6
"""The search goes on after a stall, or a run beyond the user's settings, until this many have failed."""

STATES_WITHIN_BOUNDS = 300_000
"""The limit on each search that tries to repeat a violation within the user's bounds."""

LOSSES = "losses"

SHOWN_STEPS = 30
"""The steps of an endless phase that its trace keeps."""


def sample(
    case: Case,
    given: Mapping[str, object],
    limits: Limits = Limits(),
    *,
    never: Collection[str] = (),
    effort: float = 1.0,
    max_failures: int = MAX_FAILURES,
    recovers: bool = True,
    disabled: Collection[str] = (),
    earlier: Samples = Samples(),  # noqa: B008  # it is immutable
) -> Samples | None:
    """Run the sampled searches of a case, or return None if none applies.

    They end at a violation within the user's bounds, or after `max_failures` other failures. A stall on a
    goal in `never` is no failure, and no run injects a fault of a `disabled` kind. The searches continue
    after the `earlier` ones, which a limit has cut short.
    """
    if not has_users_rules(case):
        effort *= UNCHANGED_SHARE
    if effort * STEPS < MIN_STEPS or not can_sample(case):
        return None
    sampler = _Sampler(
        case,
        given,
        disabled,
        effort * STEPS,
        never,
        max_failures,
        recovers,
        [*earlier.searches],
        earlier.finding,
        earlier.failures,
        earlier.rule_calls,
    )
    stop = None
    try:
        with collecting_rarely():
            sampler.run(Budget(limits))
    except LimitReached as error:
        stop = error.stop
    except KeyboardInterrupt:
        stop = CTRL_C
    return evolve(
        earlier,
        searches=tuple(sampler.searches),
        finding=sampler.finding,
        stop=stop,
        failures=sampler.failures,
        rule_calls=sampler.rule_calls,
    )


def has_users_rules(case: Case) -> bool:
    """Return whether a case has a mutant, or a protocol that is not seatrial's own."""
    protocol = case.scenario.protocol
    return bool(case.mutant) or not (protocol and protocol.__module__.startswith("seatrial."))


def can_sample(case: Case) -> bool:
    return (
        not case.has_own_bounds
        and bool(strategy_of(case.scenario).sampled_groups({}))
        and case.recovery() is not None
    )


def sampled_checks(
    case: Case, given: Mapping[str, object], disabled: Collection[str] = (), never: Collection[str] = ()
) -> Iterator[tuple[Mapping[str, int], RecoveryCheck]]:
    """Yield a check for each size. It leaves out the user's properties, which may rely on the size."""
    names = {prop.name for prop in case.without_secondary().checked if not prop.is_witness} - {*case.added}
    assert case.origin is not None
    settings = evolve(case.origin, property=None, properties=(), coverage=False, is_random=False)
    for group in strategy_of(case.scenario).sampled_groups(given):
        try:
            sized = build_case(evolve(settings, given={**given, **group}))
            sized = sized.rebuilt(wide_values(sized, given))
            sized = evolve(sized, checked=tuple(prop for prop in sized.checked if prop.name in names))
            check = recovery_check(sized, ENDLESS_STEPS, never, disabled)
        except WrongUsage:  # the user's parameters or mutant rule this size out
            continue
        if check is not None:
            yield group, check


@define
class _Sampler:
    """Makes sampled runs at each cluster size until they add up to `steps` steps.

    It collects the results in `searches`, `finding`, `failures` and `rule_calls`, as described for `Samples`.
    """

    _case: Case
    _given: Mapping[str, object]
    _disabled: Collection[str]
    _steps: float
    _never: Collection[str]
    _max_failures: int
    _recovers: bool
    searches: list[Sample]
    finding: Finding | None
    failures: int
    rule_calls: RuleCalls | None

    def run(self, budget: Budget) -> None:
        for index, (group, check) in enumerate(
            sampled_checks(self._case, self._given, self._disabled, self._never)
        ):
            if index == len(self.searches):
                self.searches.append(Sample(group))
            with check.run.case.checking_determinism():
                while failed := budget.call(partial(self._run_until_failure, index, check, budget)):
                    self.searches[index], failure = failed
                    self._record(check, failure)
                    if self.failures >= self._max_failures or (self.finding and self.finding.is_decisive):
                        return
            self.rule_calls = most_deviating(self.rule_calls, check.run.case.rule_calls())
            check.run.clear()

    def _run_until_failure(
        self, index: int, check: RecoveryCheck, budget: Budget
    ) -> tuple[Sample, Finding] | None:
        """Continue the runs at one size. Return the first that fails, and the counts that include it.

        That run is not counted here, so that it is repeated if a limit strikes before the caller has it.
        """
        while (done := self.searches[index]).steps + done.runs < self._steps:
            if reason := budget.reached():
                raise LimitReached(reason)
            seeks_stall = self._recovers and self.finding is None
            recovers = seeks_stall and done.recovering_steps <= done.steps * RECOVERY_SHARE
            probes = seeks_stall and done.runs % 2 == 0
            failure = check.sample(
                done.runs, recovers=recovers, probes=probes, is_further=done.steps >= STEPS
            )
            counts = Sample(
                done.group,
                runs=done.runs + 1,
                steps=done.steps + check.run.steps,
                recoveries=done.recoveries + (recovers or probes),
                recovering_steps=done.recovering_steps + (check.run.steps if recovers else 0),
            )
            if failure is not None:
                return counts, failure
            self.searches[index] = counts
        return None

    def _record(self, check: RecoveryCheck, failure: Finding) -> None:
        """Shrink a failure, and keep it if it is the first, or says more than the one before."""
        with keeping_failure() as shrinking:
            failure = _without_endless_steps(check.shrink(_without_duplicates(check, failure)))
        case = self._fitted(check.case_of(failure), failure)
        failure = evolve(failure, case=case, trace=check.trace_of(failure, case))
        if failure.is_unsafe and failure.trace and not shrinking.is_interrupted:
            allowed = self._within_bounds(failure, case)
            if allowed and not any(action.kind in self._disabled for action in allowed.violation.actions):
                failure = evolve(allowed, is_decisive=True)
        if failure.is_decisive or self.finding is None or (failure.is_unsafe and not self.finding.is_unsafe):
            self.finding = failure
        self.failures += 1
        if shrinking.is_interrupted:
            raise KeyboardInterrupt

    def _within_bounds(self, failure: Finding, case: Case) -> Finding | None:
        """Return a violation that keeps the user's bounds: this one, or else one that a short search finds.

        A story ignores the bounds, so it may exceed one that the bug does not need to. If the user's network
        is too small for the story, a second search allows more losses.
        """
        given = {name: self._case.values[name] for name in self._given}
        if all(case.values[name] == value for name, value in given.items()):
            return failure
        needed = usage(case.system, states_of(case.system, failure.violation.actions))
        sizes = {name: value for name, value in needed.items() if name in case.parameters}
        attempts = [sizes | given]
        capacity = given.get(IN_FLIGHT)
        excess = needed[IN_FLIGHT] - capacity if capacity else 0
        if excess > 0 and LOSSES in sizes and LOSSES not in given:
            # A smaller network has room only if it loses the messages that the story leaves undelivered.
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
                least = case if name == IN_FLIGHT else self._case  # a larger group needs a larger network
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
