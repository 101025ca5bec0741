"""Decide whether each liveness property holds in every fair run of a complete state graph.

Bounds prune transitions, so there are three outcomes:

1. *Violated*: a fair lasso violates the property. Pruned actions count as enabled, so the lasso is fair
   both with and without the bounds.
2. *Undetermined*: there is no such lasso, but a bound prunes a fair action while the property could still
   be violated. The shortest run to that state is reported, with the action and the bound.
3. *Holds*: neither of these occurs.

An `eventually` property can no longer be violated once its goal is reached. The other kinds can be violated
after any finite run.

Pruning an action without fairness, such as a crash, does not make a property undetermined. As for safety,
that bound is an assumption of the scenario.
"""

from collections.abc import Sequence
from functools import partial
from operator import attrgetter
from time import monotonic

import numpy as np
from attrs import evolve, frozen

from seatrial.checker.search.budget import Budget, LimitReached
from seatrial.checker.search.compiled.arrays import mask_of
from seatrial.checker.search.graph import Array, Graph
from seatrial.checker.search.liveness.fairness import (
    NO_UNIT,
    Grouping,
    Units,
    classes_are_fair,
    find_fair_components,
    units_of,
)
from seatrial.checker.search.liveness.lasso import LoopBuilder, shortest_path
from seatrial.checker.search.liveness.stuttering import with_stuttering
from seatrial.checker.search.liveness.validation import LivenessStatus, type_checked, validate_lasso
from seatrial.checker.search.runs import lifted
from seatrial.checker.search.stop import Stop, StopReason
from seatrial.checker.search.verdict import Limits, Result, Verdict, Violation
from seatrial.core.fast_paths import fast_paths
from seatrial.core.liveness import LivenessProperty, TemporalOperator, shortcut_of

UNDECIDED_ON_QUOTIENT = (
    "{}: fairness to individual messages could not be decided on the quotient of the state space"
)


def check_liveness(
    result: Result, graph: Graph, liveness: Sequence[LivenessProperty], limits: Limits = Limits()
) -> Result:
    """Check liveness properties on the graph of a complete search, and return its updated `result`.

    The reported run is for the first violated property, or else the first undetermined one. Without either, a
    property that cannot be decided makes the result incomplete. Properties with the same name count as one,
    which has the worst of their statuses.
    """
    started = monotonic()
    parts = [LivenessResult("unchecked")] * len(liveness)
    budget = Budget(limits)
    stop = None
    try:
        for index, prop in enumerate(liveness):
            with fast_paths(enabled=graph.has_fast_paths):
                parts[index] = budget.call(partial(_check_property, graph, prop))
    except LimitReached as error:
        stop = error.stop.during_liveness_analysis()
    outcomes: dict[str, LivenessResult] = {}
    for prop, part in zip(liveness, parts, strict=True):
        outcomes[prop.name] = min(outcomes.get(prop.name, part), part, key=attrgetter("rank"))
    statuses = {name: outcome.status for name, outcome in outcomes.items()}
    unchecked = [name for name, status in statuses.items() if status == "unchecked"]
    undecided = Stop(StopReason.UNDECIDED, UNDECIDED_ON_QUOTIENT.format(" and ".join(unchecked)))
    worst = min(outcomes.values(), key=attrgetter("rank"), default=LivenessResult("holds"))
    verdict = Verdict.INCOMPLETE if unchecked else result.verdict
    return evolve(
        result,
        verdict=verdict if worst.violation is None else Verdict(worst.status),
        violation=worst.violation,
        violated=tuple(sorted(name for name, status in statuses.items() if status == "violated")),
        liveness=statuses,
        untriggered=tuple(name for name, outcome in outcomes.items() if not outcome.was_triggered),
        stop=(stop or undecided) if unchecked else result.stop,
        seconds=result.seconds + monotonic() - started,
    )


@frozen
class LivenessResult:
    """The status of a liveness property, with a `run` of transition indices as evidence.

    The run repeats ``run[loop:]``, or ends at a bound if `loop` is None. A property that was never triggered
    holds vacuously. `violation` is the run as a counterexample, once it has been validated.
    """

    status: LivenessStatus
    run: tuple[int, ...] = ()
    loop: int | None = None
    was_triggered: bool = True
    violation: Violation | None = None

    @property
    def rank(self) -> tuple[int, bool]:
        """A sort key that puts the worst result first."""
        return ("violated", "undetermined", "unchecked", "holds").index(self.status), not self.was_triggered


def _check_property(graph: Graph, prop: LivenessProperty) -> LivenessResult:
    """Return the status of a property and its validated counterexample, if any.

    A quotient loses the identity of messages between loop iterations, so message fairness is approximated:
    per class, then per representative action, then not at all. A counterexample is accepted only if
    validation, which tracks each message, finds it fair. The absence of one is conclusive only if
    `classes_are_fair`, or if no message fairness was assumed.
    """
    has_quotient = graph.system.quotient is not None
    graph = with_stuttering(graph, prop)
    for granularity in (
        (Grouping.CLASSES, Grouping.ACTIONS, Grouping.NO_MESSAGES) if has_quotient else (Grouping.ACTIONS,)
    ):
        outcome = decide(graph, prop, granularity)
        if (
            outcome.status == "holds"
            and granularity is Grouping.CLASSES
            and classes_are_fair(graph, prop.fairness)
        ):
            break
        violation = _validated_counterexample(graph, prop, outcome)
        if violation is not None:
            return evolve(outcome, violation=violation)
    return outcome if outcome.status == "holds" else evolve(outcome, status="unchecked")


def _validated_counterexample(
    graph: Graph, prop: LivenessProperty, outcome: LivenessResult
) -> Violation | None:
    """Convert the run in `outcome` to actions of the model, validate it, and return it as a `Violation`.

    Return None if the property holds, or if the run is unfair because it starves a message.
    """
    if outcome.status == "holds":
        return None
    actions = map(graph.action_of, outcome.run)
    run = lifted(graph.system, [action for action in actions if action.parts])  # stuttering is not a step
    validation = validate_lasso(graph.system, prop, run, outcome.loop)
    if validation.starves:
        return None
    assert validation.status == outcome.status, f"the counterexample is invalid: {validation}"
    assert validation.message is not None
    return Violation(prop.name, validation.message, run, outcome.loop, validation.loop_difference)


def decide(graph: Graph, prop: LivenessProperty, granularity: Grouping = Grouping.ACTIONS) -> LivenessResult:
    """Decide a property on the graph alone, without validating the counterexample."""
    condition = _violation_condition(graph, prop)
    units = units_of(graph, prop.fairness, granularity)
    pruned = _pruned_units(graph, units)
    component = find_fair_components(graph, units, condition.region, pruned=pruned, visit=condition.visit)
    found = shortest_path(graph, component >= 0, condition.origins, condition.region)
    if found is not None:
        entry, stem = found
        loop = LoopBuilder(graph, units, component == component[entry], pruned, condition.visit).build(entry)
        return LivenessResult("violated", (*stem, *loop), len(stem))
    if len(pruned):
        is_at_bound = mask_of(graph.size, pruned[:, 0])
        found = shortest_path(graph, is_at_bound, np.zeros(1, np.int64), condition.undecided)
        if found is not None:
            return LivenessResult("undetermined", tuple(found[1]))
    return LivenessResult("holds", was_triggered=condition.is_triggered)


@frozen(eq=False)
class _ViolationCondition:
    """A run violates a property if it reaches one of `origins` and then stays in `region` forever.

    If `visit` is given, it must also visit one of those states infinitely often. A violation remains possible
    while the run has stayed within `undecided` since the initial state.
    """

    origins: Array
    region: Array
    undecided: Array
    visit: Array | None = None
    is_triggered: bool = True


def _violation_condition(graph: Graph, prop: LivenessProperty) -> _ViolationCondition:
    # `evaluate` marks the states where a function returns None. A goal returns a message while it is unmet,
    # and a trigger when it fires.
    unmet = ~graph.evaluate(prop, type_checked(prop, shortcut_of(prop.unmet_goal)))
    everywhere = np.ones(graph.size, bool)
    initial = np.zeros(1, np.int64)
    match prop.when:
        case TemporalOperator.EVENTUALLY:
            return _ViolationCondition(initial, unmet, unmet)
        case TemporalOperator.ALWAYS_EVENTUALLY:
            # Any path leads into the region: all that matters is where the run stays.
            return _ViolationCondition(np.arange(graph.size), unmet, everywhere)
        case TemporalOperator.EVENTUALLY_ALWAYS:
            return _ViolationCondition(initial, everywhere, everywhere, visit=unmet)
        case TemporalOperator.LEADS_TO:
            assert prop.trigger is not None, "a leads-to property has a trigger"
            triggered = ~graph.evaluate(prop, type_checked(prop, prop.trigger))
            origins = np.flatnonzero(triggered & unmet)
            return _ViolationCondition(origins, unmet, everywhere, is_triggered=bool(triggered.any()))


def _pruned_units(graph: Graph, units: Units) -> Array:
    """Return the (state, unit) pairs of fair actions pruned by a bound, sorted by state."""
    unit = units.of_action[graph.pruned[:, 1]]
    pairs = np.stack([graph.pruned[:, 0], unit.astype(np.int64)], axis=1)[unit != NO_UNIT]
    ordered: Array = pairs[np.argsort(pairs[:, 0], kind="stable")]
    return ordered
