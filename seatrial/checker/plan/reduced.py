"""Run a scenario's `Reduction` within limits, and confirm its findings on the plain system.

A reduction lets one state stand for many, so it may reach states that no real run does. It therefore reports
a `PossibleViolation`, with a way to attempt a real run to that state. For example, if two servers may lead
one term, up to `ATTEMPTS` runs try to get there, and the properties are checked on each. If none confirms it,
the search is *undecided*, as it is for a model that the reduction does not cover.

The invariant: VIOLATED always comes with a run of the plain system, and an undecided search never passes.
"""

from collections import Counter
from collections.abc import Collection, Iterator, Sequence
from random import Random
from time import monotonic

from seatrial.checker.case import Case
from seatrial.checker.fuzzing.plan import Plan
from seatrial.checker.fuzzing.runs import run_at_random, shrunk
from seatrial.checker.fuzzing.shrink import replayed
from seatrial.checker.search.budget import STOPPED, Budget, LimitReached, stop_reason
from seatrial.checker.search.inspection import Inspector
from seatrial.checker.search.stop import CTRL_C, Stop, StopReason
from seatrial.checker.search.verdict import Limits, Progress, ProgressCallback, Result, Violation, verdict_of
from seatrial.core.guard import describe_exception
from seatrial.core.reduction import Exploration, PossibleViolation, Reduction
from seatrial.core.system import Action
from seatrial.support.collector import collecting_rarely
from seatrial.support.shrinking import keeping_failure
from seatrial.support.text import Identifier, say

ATTEMPTS = 20
"""The runs that try to confirm one possible violation. No effort is a time, so that every machine agrees."""

FIRST_POSSIBLE_VIOLATIONS = 8
MAX_POSSIBLE_VIOLATIONS = 500
"""For each property, the first possible violations are tried, and then the 9th, 16th, … up to this number."""

EXTRA_WITNESS_ATTEMPTS = 4
"""The runs for each witness in an extra search, whose verdict does not depend on witnesses."""

STATES_WHEN_UNDECIDED = 5_000
"""An undecided search cannot pass. It looks for a violation in this many more states, and then ends."""

SAMPLE = Plan(runs=200, steps=200)
EXTRA_SAMPLE = Plan(runs=40, steps=200)
"""Random runs, which show that the expected things happen, and look for what an undecided search may miss."""

POLL_INTERVAL = 64


def search_reduced(
    reduction: Reduction,
    case: Case,
    limits: Limits,
    on_progress: ProgressCallback,
    reached: Collection[str] = (),
) -> Result:
    """Search a case with a reduction. If it cannot decide, the result is INCOMPLETE, with the reason.

    The witnesses that another search has `reached` are not confirmed again.
    """
    search = _Search(reduction, case, limits, on_progress, reached)
    stop = None
    try:
        with collecting_rarely(), keeping_failure() as shrinking:
            search.run()
        if shrinking.is_interrupted:
            raise KeyboardInterrupt  # noqa: TRY301  # like Ctrl-C during the search
    except STOPPED as error:
        stop = stop_reason(error)
    except KeyboardInterrupt:
        stop = CTRL_C
    exploration = search.exploration
    violation = search.violation
    reason = None
    if exploration.undecided_reason and violation is None and stop != CTRL_C:
        reason = say(
            "the {} search does not apply: {}", Identifier(reduction.engine), exploration.undecided_reason
        )
        stop = stop or Stop(StopReason.UNDECIDED, reason)
    return Result(
        verdict_of(violation, stop),
        reduction.engine,
        exploration.states,
        exploration.transitions,
        exploration.depth,
        monotonic() - search.started,
        violation=violation,
        violated=() if violation is None else (violation.property,),
        bounds_reached=tuple(sorted(exploration.bounds_reached)),
        witnesses=search.witnesses,
        stop=stop,
        taken={kind.name: search.taken[kind.name] for kind in case.system.kinds},
        evaluated=frozenset(search.inspector.evaluated),
        method=reduction.description,
        undecided_reason=reason,
        bounds={**reduction.bounds, **dict.fromkeys(exploration.unlimited)},
    )


class _Search:
    def __init__(
        self,
        reduction: Reduction,
        case: Case,
        limits: Limits,
        on_progress: ProgressCallback,
        reached: Collection[str],
    ) -> None:
        self._reached = reached
        self._reduction = reduction
        self._case = case
        self._limits = limits
        self._budget = Budget(limits)
        self._on_progress = on_progress
        self._random = Random(0)  # noqa: S311  # not for secrets
        self._suspected = Counter[str]()
        self._properties = {prop.name: prop for prop in case.checked}
        monitor = case.rule_monitor or case.coverage
        monitored = object if monitor is None else monitor.protocol
        protocol = monitored.__base__ or object
        self.exploration = Exploration(case.parameters, case.system, case.checked, protocol, monitored)
        if monitor is None:
            self.exploration.mark_undecided(say("the protocol changes more than the rules of its class"))
        if limits.deadlock or case.liveness:
            self.exploration.mark_undecided(say("it covers no liveness or deadlock"))
        self.started = monotonic()
        self.inspector = Inspector(case.checked)
        self.witnesses: dict[str, str] = {}
        self.taken = Counter[str]()
        self.violation: Violation | None = None

    def run(self) -> None:
        exploration = self.exploration
        if exploration.undecided_reason is None:
            self._budget.call(self._explore)
        if self.violation is not None:
            self.violation = shrunk(self._case, self.violation)
        elif exploration.transitions and (self._reduction.is_main or exploration.undecided_reason):
            self._sample()

    def _explore(self) -> None:
        exploration = self.exploration
        trusted_states = 0
        for count, possible in enumerate(self._possible_violations()):
            if possible is not None:
                self._confirm(possible)
            if exploration.undecided_reason is None:
                trusted_states = exploration.states
            if self.violation is not None or exploration.states > trusted_states + STATES_WHEN_UNDECIDED:
                return
            limit = self._limits.reached(exploration.states, 0)
            if count % POLL_INTERVAL == 0:
                limit = limit or self._budget.reached()
                counts = (
                    exploration.states,
                    exploration.transitions,
                    exploration.depth,
                    exploration.frontier,
                )
                self._on_progress(Progress(*counts, monotonic() - self.started))
            if limit:
                raise LimitReached(limit)

    def _possible_violations(self) -> Iterator[PossibleViolation | None]:
        try:
            yield from self._reduction.explore(self.exploration)
        except Exception as error:  # noqa: BLE001  # a mutant may fail in states that no run reaches
            self.exploration.mark_undecided(say("the model raised {}", Identifier(describe_exception(error))))

    def _confirm(self, possible: PossibleViolation) -> None:
        for name in sorted(possible.names.difference(self.witnesses, self._reached)):
            if not self._properties[name].is_witness:
                reason = say(
                    "it suspects {}, but found no such run within the fault budgets", Identifier(name)
                )
                self.exploration.mark_undecided(reason)
            self._suspected[name] += 1
            count = self._suspected[name]
            is_due = count <= FIRST_POSSIBLE_VIOLATIONS or (
                count <= MAX_POSSIBLE_VIOLATIONS and (count**0.5).is_integer()
            )
            attempts = ATTEMPTS if is_due else 0
            if self._properties[name].is_witness and not self._reduction.is_main:
                attempts = int(count <= EXTRA_WITNESS_ATTEMPTS)
            for _ in range(attempts):
                if self.violation is None and name not in self.witnesses:
                    self._inspect(possible.attempt(self._random))

    def _inspect(self, run: Sequence[Action]) -> None:
        system = self._case.system
        self.taken.update(action.kind for action in run)
        observations = self.inspector.of_run(system, run)
        for observation in observations:
            if not observation.is_violation:
                self.witnesses.setdefault(observation.prop.name, observation.message)
        if any(observation.is_violation for observation in observations):
            self.violation = replayed(system, self.inspector, run)

    def _sample(self) -> None:
        plan = SAMPLE if self._reduction.is_main else EXTRA_SAMPLE
        simulation = run_at_random(self._case, plan, self._limits.memory)
        if simulation.stop:
            raise LimitReached(simulation.stop)
        self.violation = simulation.violation
        self.taken.update(simulation.kinds)
        self.inspector.evaluated.update(simulation.evaluated)
        for name, runs in simulation.witnesses.items():
            if runs:
                self.witnesses.setdefault(name, self._properties[name].description)
