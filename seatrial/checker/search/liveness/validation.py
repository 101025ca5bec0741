"""Validate a liveness counterexample against the model, independently of the state graph.

A valid lasso is executable, closes its loop, is fair and violates the property. Both search results and
replayed traces are validated here.
"""

from collections.abc import Collection, Sequence
from typing import Any, Literal

from attrs import evolve, frozen

from seatrial.checker.search.inspection import goal_argument
from seatrial.checker.search.runs import index_of, normalizer, states_of, take
from seatrial.core.errors import WrongUsage
from seatrial.core.liveness import Fairness, Goal, GoalResult, LivenessProperty, TemporalOperator
from seatrial.core.process import Message
from seatrial.core.system import Action, GlobalState, System
from seatrial.support.text import joined, listed, say

GoalArgument = tuple[Any, ...]
"""The local states as a liveness property receives them."""

LivenessStatus = Literal["holds", "violated", "undetermined", "unchecked"]

NO_FAIRNESS = Fairness("none: any action may be postponed forever")
"""Makes every run fair, including one that stops forever."""


def type_checked(prop: LivenessProperty, goal: Goal) -> Goal:
    """Wrap a goal or trigger to raise WrongUsage unless it returns a string or None."""

    def checked(projection: tuple[Any, ...]) -> GoalResult:
        message = goal(projection)
        if message is not None and not isinstance(message, str):
            raise WrongUsage(
                f"{prop.name} returned {message!r}; return None, or a message that describes the unmet "
                "goal (in a trigger, the triggering condition)"
            )
        return message

    return checked


def without_fairness(prop: LivenessProperty) -> LivenessProperty:
    """Return a liveness property that assumes no fairness."""
    return evolve(prop, fairness=NO_FAIRNESS)


def is_obligation(fairness: Fairness, action: Action) -> bool:
    """Return whether an action is weakly or strongly fair."""
    return (
        action.starts
        or action.kind in fairness.weak
        or action.kind in fairness.strong
        or (fairness.per_action and action.fair)
    )


def is_strongly_fair(fairness: Fairness, action: Action) -> bool:
    """Return whether an action must be taken if it is enabled infinitely often."""
    return action.kind in fairness.strong or (fairness.per_action and action.fair and action.strong)


def _can_stutter(action: Action, state: GlobalState) -> bool:
    """Return whether fairness to an action can be satisfied without leaving a state."""
    stutter = action.stutter
    return stutter is not None and stutter.is_possible(tuple(map(stutter.projection, state.locals)))


@frozen
class Validation:
    """The result of validating a run.

    Attributes:
        status: ``violated``, ``undetermined``, or None if the run is not a counterexample.
        message: The message for either status.
        reason: Why the run is not a counterexample.
        loop_difference: How the state changes per iteration of the loop, if at all.
        starves: Whether the run is unfair because it starves a message.
    """

    status: LivenessStatus | None
    message: str | None = None
    reason: str | None = None
    loop_difference: str | None = None
    starves: bool = False


def validate_lasso(
    system: System, prop: LivenessProperty, run: Sequence[Action], loop: int | None
) -> Validation:
    """Validate a lasso that repeats ``run[loop:]``, or, if `loop` is None, a run that ends at a bound."""
    states = states_of(system, run)
    projections = [goal_argument(prop, state.locals) for state in states]
    unmet = [prop.unmet_goal(projection) for projection in projections]
    if loop is None:
        return _validate_pruned(system, prop, states[-1], _describe_pending(prop, projections, unmet))
    normalize = normalizer(system)
    if normalize(states[-1]) != normalize(states[loop]):
        return Validation(None, reason="its loop does not close")
    message = _describe_violation(prop, projections, unmet, loop)
    if message is None:
        return Validation(None, reason=f"it satisfies {prop.name}")
    is_shifted = states[-1] != states[loop]
    starvation = _find_starvation(system, prop.fairness, states[loop:], run[loop:], is_shifted=is_shifted)
    if starvation is not None:
        action, bounds = starvation
        note = f", which the bound on {' and '.join(sorted(bounds))} prunes" if bounds else ""
        reason = f"it is not fair: it never takes the step “{action}”{note}"
        return Validation(None, reason=reason, starves=action.message is not None)
    returns = None
    if system.quotient is not None and is_shifted:
        returns = system.quotient.describe_difference(states[loop], states[-1])
    return Validation("violated", message, None, returns)


def _validate_pruned(
    system: System, prop: LivenessProperty, last: GlobalState, pending: str | None
) -> Validation:
    """Validate a run that ends at a bound, and return the status ``undetermined`` if it is valid.

    A bound must prune a fair action in the state `last`. `pending` describes why the property is still
    undecided there, and is None if it is already satisfied.
    """
    if pending is None:
        return Validation(None, reason="the property is already satisfied in its last state")
    pruned = {
        str(action): exceeded_bounds
        for action, _, exceeded_bounds in system.actions(last)
        if exceeded_bounds and is_obligation(prop.fairness, action)
    }
    if not pruned:
        return Validation(None, reason="no bound prunes a fair action in its last state")
    first, *others = pruned
    return Validation(
        "undetermined",
        say(
            "{pending} is unknown: the bound on {bounds} prunes a fair action ({what})",
            pending=pending,
            bounds=listed(sorted({name for exceeded_bounds in pruned.values() for name in exceeded_bounds})),
            what=f"{first}, and {len(others)} more" if others else first,
        ),
    )


def _describe_pending(
    prop: LivenessProperty, projections: Sequence[GoalArgument], unmet: Sequence[GoalResult]
) -> str | None:
    """Return the start of a sentence about what is still unknown after a run that ends at a bound.

    Return None if no continuation can violate the property. For each state of the run, `projections` has the
    property's argument, and `unmet` has the goal's message, or None where the goal holds.
    """
    when = f"after step {len(projections) - 1}" if len(projections) > 1 else "in the beginning"
    goal_holds = unmet[-1] is None
    match prop.when:
        case TemporalOperator.EVENTUALLY if None in unmet:
            return None
        case TemporalOperator.EVENTUALLY_ALWAYS if goal_holds:
            return say("{here} the goal holds, and whether it keeps holding", here=when)
        case TemporalOperator.LEADS_TO if _find_trigger(prop, projections, unmet) is None:
            return say("{here} no trigger is pending, and what comes next", here=when)
        case TemporalOperator.ALWAYS_EVENTUALLY if goal_holds:
            return say("{here} the goal holds, and whether it holds again", here=when)
    return say("{here} {what}, and what comes next", here=when, what=unmet[-1])


def _find_trigger(
    prop: LivenessProperty, projections: Sequence[GoalArgument], unmet: Sequence[GoalResult]
) -> tuple[int, str] | None:
    """Return the step number and message of the first trigger since the goal last held."""
    assert prop.trigger is not None, "a leads-to property has a trigger"
    for number in range(unmet_since(unmet), len(projections)):
        trigger_message = prop.trigger(projections[number])
        if trigger_message is not None:
            return number, trigger_message
    return None


def unmet_since(unmet: Sequence[GoalResult]) -> int:
    """Return the index from which a goal is unmet to the end of a run: just after the last None in `unmet`.

    The result is 0 if the goal never held.
    """
    return max((number for number, message in enumerate(unmet, start=1) if message is None), default=0)


def _describe_violation(
    prop: LivenessProperty, projections: Sequence[GoalArgument], unmet: Sequence[GoalResult], loop: int
) -> GoalResult:
    """Return the violation message of a lasso, or None if it satisfies the property.

    Generated regression tests compare these messages exactly, so their wording is stored data.
    """
    reaches_goal = None in unmet[loop:]
    missing = next((message for message in unmet[loop:] if message is not None), None)
    if missing is None or (reaches_goal and prop.when is not TemporalOperator.EVENTUALLY_ALWAYS):
        return None
    match prop.when:
        case TemporalOperator.EVENTUALLY:
            return None if None in unmet else _describe_since(0, unmet, loop)
        case TemporalOperator.ALWAYS_EVENTUALLY if len({*unmet[loop:]}) > 1:
            since = say("from some time on the goal is never reached")
            return joined("; ", (since, _describe_loop(unmet[loop:])))
        case TemporalOperator.EVENTUALLY_ALWAYS if not reaches_goal:
            return _describe_since(unmet_since(unmet), unmet, loop)
        case TemporalOperator.ALWAYS_EVENTUALLY | TemporalOperator.EVENTUALLY_ALWAYS:
            return _describe_loop(unmet[loop:])
    triggered = _find_trigger(prop, projections, unmet)
    return None if triggered is None else _describe_since(triggered[0], unmet, loop, triggered[1])


def _describe_loop(unmet: Sequence[GoalResult]) -> str:
    """Return a phrase that says how a loop misses its goal forever, quoting the first message in `unmet`."""
    missing = next(message for message in unmet if message is not None)
    if len({*unmet}) == 1:
        return say("from some time on and for ever, {what}", what=missing)
    return say("again and again, for ever, {what}", what=missing)


def _describe_since(number: int, unmet: Sequence[GoalResult], loop: int, trigger: str | None = None) -> str:
    """Return the message for a goal that is never met from step `number` on, with its trigger if any."""
    missing = unmet[loop]
    if any(message != missing for message in unmet[number:]):  # it describes only some of those states
        if trigger in {None, missing}:
            since = say("from step {n} on the goal is never reached", n=number)
            since = since if number else say("the goal is never reached")
        elif number:
            since = say("after step {n} {what}, and the goal is never reached", n=number, what=trigger)
        else:
            since = say("in the beginning {what}, and the goal is never reached", what=trigger)
        return joined("; ", (since, _describe_loop(unmet[loop:])))
    if trigger in {None, missing}:
        template = (
            "from step {n} on and for ever, {what}" if number else "from the beginning and for ever, {what}"
        )
        return say(template, n=number, what=missing)
    prefix = "after step {n} {what}, " if number else "in the beginning {what}, "
    return say(prefix + "and from then on and for ever, {again}", n=number, what=trigger, again=missing)


UnmetObligation = tuple[Action, Collection[str]]
"""A fair action that a loop never takes, and the bounds that prune it."""


def _find_starvation(
    system: System,
    fairness: Fairness,
    states: Sequence[GlobalState],
    run: Sequence[Action],
    *,
    is_shifted: bool,
) -> UnmetObligation | None:
    """Return an action that a loop starves, or None if it is fair. Pruned actions count as enabled."""
    persistent = None
    if is_shifted:
        states, run, persistent = _unroll(system, states, run)
    enabled_by_state = [
        {
            action: exceeded_bounds
            for action, _, exceeded_bounds in system.actions(state)
            if is_obligation(fairness, action)
        }
        for state in states
    ]
    # Taking any action of a unit satisfies the whole unit.
    units = [{action.unit or action for action in enabled} for enabled in enabled_by_state]
    taken = {action.unit or action for action in run}
    actions = dict.fromkeys(action for enabled in enabled_by_state for action in enabled)
    taken |= {
        action.unit or action for action in actions if any(_can_stutter(action, state) for state in states)
    }
    for action in actions:
        unit = action.unit or action
        is_required = is_strongly_fair(fairness, action) or all(unit in enabled for enabled in units)
        stays = action.message is None or persistent is None or action.message in persistent
        if is_required and stays and unit not in taken:
            return action, {name for enabled in enabled_by_state for name in enabled.get(action, ())}
    return None


def _unroll(
    system: System, states: Sequence[GlobalState], run: Sequence[Action]
) -> tuple[Sequence[GlobalState], Sequence[Action], set[Message]]:
    """Unroll a loop that closes only under the quotient. Return states, actions and persistent messages.

    Every iteration treats the action and the message at a given index alike (see `runs`). A message that
    survives an iteration moves to another index, so one that survives more iterations than there are messages
    stays in flight forever. A message that is resent with the same value counts as surviving. The original
    iteration is excluded, because a message may first appear in it.
    """
    indices = [index_of(system, state, action) for state, action in zip(states, run, strict=False)]
    iterations: list[list[GlobalState]] = []
    actions: list[Action] = []
    state = states[-1]
    for _ in range(len(state.messages) + 2):
        iterations.append([])
        for index in indices:
            iterations[-1].append(state)
            action, state = take(system, state, index)
            actions.append(action)
    persistent = [{message for state in iteration for message in state.messages} for iteration in iterations]
    return [state for iteration in iterations for state in iteration], actions, set.intersection(*persistent)
