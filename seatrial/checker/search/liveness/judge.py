"""Judging a lasso by the model alone: it is a run, it closes, it is fair, and it violates the property.

What the search says is only shown after this has confirmed it, and a trace is replayed by it.
"""

from collections.abc import Collection, Sequence
from typing import Any, Literal

from attrs import evolve, frozen

from seatrial.checker.search.inspection import seen_by
from seatrial.checker.search.runs import normal_of, place_of, states_of, take
from seatrial.core.liveness import Fairness, Lack, LivenessProperty, When
from seatrial.core.process import Message
from seatrial.core.system import Action, System, World
from seatrial.core.text import listed, say

Seen = tuple[Any, ...]
"""What a liveness property sees of the local states."""

Standing = Literal["holds", "violated", "undetermined", "unchecked"]
"""How a liveness property stands."""

NO_FAIRNESS = Fairness("none: whatever can be put off for ever may be")
"""The fairness that owes nothing: to do nothing for ever is a fair run."""


def without_fairness(stated: LivenessProperty) -> LivenessProperty:
    """Return a liveness property that assumes no fairness."""
    return evolve(stated, fairness=NO_FAIRNESS)


def is_owed(fairness: Fairness, action: Action) -> bool:
    """Return whether a run must not put off an action for ever."""
    return (
        action.kind in fairness.weak
        or action.kind in fairness.strong
        or (fairness.per_action and action.fair)
    )


def _can_stutter(action: Action, world: World) -> bool:
    """Return whether fairness to an action can be satisfied without leaving a state."""
    stutter = action.stutter
    return stutter is not None and stutter.is_possible(tuple(map(stutter.sees, world.locals)))


@frozen
class Judgement:
    """What a run shows: `standing` is ``violated``, ``undetermined`` or, if it shows nothing, None.

    `finding` says what never comes about, or what a bound forbids before it could; `why_not`, if it shows
    nothing, what is wrong with it. `returns` says of a lasso how the last state differs from that to which
    it returns, if at all. A run that `starves` a message is fair to all others of its class.
    """

    standing: Standing | None
    finding: str | None = None
    why_not: str | None = None
    returns: str | None = None
    starves: bool = False


def judge(system: System, stated: LivenessProperty, run: Sequence[Action], loop: int | None) -> Judgement:
    """Judge a run: a lasso that returns to where it was after `loop` of its actions, or without a loop one
    that a bound turns back.
    """
    worlds = states_of(system, run)
    seen = [seen_by(stated, world.locals) for world in worlds]
    lacks = [stated.lack(one) for one in seen]
    if loop is None:
        return _turned_back(system, stated, worlds[-1], _pending(stated, seen, lacks))
    normal = normal_of(system)
    if normal(worlds[-1]) != normal(worlds[loop]):
        return Judgement(None, why_not="its loop does not close")
    finding = _finding(stated, seen, lacks, loop)
    if finding is None:
        return Judgement(None, why_not=f"it satisfies {stated.name}")
    renames = worlds[-1] != worlds[loop]
    owed = _put_off(system, stated.fairness, worlds[loop:], run[loop:], renames=renames)
    if owed is not None:
        action, bounds = owed
        forbids = f", which the bound on {' and '.join(sorted(bounds))} forbids" if bounds else ""
        why_not = f"it is not fair: it puts off for ever that {action}{forbids}"
        return Judgement(None, why_not=why_not, starves=action.message is not None)
    returns = None
    if system.quotient is not None and renames:
        returns = system.quotient.told(worlds[loop], worlds[-1])
    return Judgement("violated", finding, None, returns)


def _turned_back(system: System, stated: LivenessProperty, last: World, pending: str | None) -> Judgement:
    """Judge a run in whose last state, with the property pending, a bound forbids something that is owed."""
    if pending is None:
        return Judgement(None, why_not="nothing is pending in its last state")
    forbidden = {
        str(action): beyond
        for action, _, beyond in system.actions(last)
        if beyond and is_owed(stated.fairness, action)
    }
    if not forbidden:
        return Judgement(None, why_not="no bound forbids what is owed in its last state")
    first, *others = forbidden
    return Judgement(
        "undetermined",
        say(
            "{pending} is not shown: the bound on {bounds} forbids what is owed then ({what})",
            pending=pending,
            bounds=listed(sorted({name for beyond in forbidden.values() for name in beyond})),
            what=f"{first}, and {len(others)} more" if others else first,
        ),
    )


def _pending(stated: LivenessProperty, seen: Sequence[Seen], lacks: Sequence[Lack]) -> str | None:
    """Say what is pending after a run; None if nothing that comes after it can violate the property."""
    here = f"after step {len(seen) - 1}" if len(seen) > 1 else "in the beginning"
    is_there = lacks[-1] is None
    match stated.when:
        case When.EVENTUALLY if None in lacks:
            return None
        case When.EVENTUALLY_ALWAYS if is_there:
            return say("{here} the goal is there, and whether it stays", here=here)
        case When.LEADS_TO if _triggered(stated, seen, lacks) is None:
            return say("{here} nothing calls for the goal, and what comes next", here=here)
        case When.ALWAYS_EVENTUALLY if is_there:
            return say("{here} the goal is there, and whether it comes again", here=here)
    return say("{here} {what}, and what comes next", here=here, what=lacks[-1])


def _triggered(
    stated: LivenessProperty, seen: Sequence[Seen], lacks: Sequence[Lack]
) -> tuple[int, str] | None:
    """Return after which step what has triggered a property, since the goal was there for the last time."""
    assert stated.trigger is not None, "what leads to something has a trigger"
    for number in range(_lacking_since(lacks), len(seen)):
        said = stated.trigger(seen[number])
        if said is not None:
            return number, said
    return None


def _lacking_since(lacks: Sequence[Lack]) -> int:
    """Return the number of the state behind the last one in which the goal was there."""
    return max((number for number, lack in enumerate(lacks, start=1) if lack is None), default=0)


def _finding(stated: LivenessProperty, seen: Sequence[Seen], lacks: Sequence[Lack], loop: int) -> Lack:
    """Say what never comes about in a lasso, or None if it satisfies the property."""
    is_left = None in lacks[loop:]
    missing = next((lack for lack in lacks[loop:] if lack is not None), None)
    if missing is None or (is_left and stated.when is not When.EVENTUALLY_ALWAYS):
        return None
    match stated.when:
        case When.EVENTUALLY:
            return None if None in lacks else _since(0, missing)
        case When.ALWAYS_EVENTUALLY:
            return say("from some time on and for ever, {what}", what=missing)
        case When.EVENTUALLY_ALWAYS if is_left:
            return say("again and again, for ever, {what}", what=missing)
        case When.EVENTUALLY_ALWAYS:
            return _since(_lacking_since(lacks), missing)
    triggered = _triggered(stated, seen, lacks)
    return None if triggered is None else _since(triggered[0], missing, triggered[1])


def _since(number: int, missing: str, trigger: str | None = None) -> str:
    """Say from which step on something is missing for ever, and what else was so then."""
    if trigger in {None, missing}:
        since = (
            "from step {n} on and for ever, {what}" if number else "from the beginning and for ever, {what}"
        )
        return say(since, n=number, what=missing)
    so = "after step {n} {what}, " if number else "in the beginning {what}, "
    return say(so + "and from then on and for ever, {again}", n=number, what=trigger, again=missing)


Debt = tuple[Action, Collection[str]]
"""What is owed and put off for ever, and which bounds forbid it."""


def _put_off(
    system: System, fairness: Fairness, worlds: Sequence[World], run: Sequence[Action], *, renames: bool
) -> Debt | None:
    """Return what a loop owes and puts off for ever, what a bound forbids included; None if it is fair."""
    lasting = None
    if renames:
        worlds, run, lasting = _turns(system, worlds, run)
    moments = [
        {action: beyond for action, _, beyond in system.actions(world) if is_owed(fairness, action)}
        for world in worlds
    ]
    # Of the actions of one unit it is enough to take one.
    units = [{one.unit or one for one in moment} for moment in moments]
    taken = {one.unit or one for one in run}
    for action in dict.fromkeys(action for moment in moments for action in moment):
        unit = action.unit or action
        is_due = action.kind in fairness.strong or all(unit in moment for moment in units)
        stays = action.message is None or lasting is None or action.message in lasting
        if (
            is_due
            and stays
            and unit not in taken
            and not any(_can_stutter(action, world) for world in worlds)
        ):
            return action, {name for moment in moments for name in moment.get(action, ())}
    return None


def _turns(
    system: System, worlds: Sequence[World], run: Sequence[Action]
) -> tuple[Sequence[World], Sequence[Action], set[Message]]:
    """Repeat a loop that renames: return its states, its actions, and the messages that last for ever.

    In each turn the actions have the same places among the candidates (`seatrial.checker.search.runs`), and
    so have the messages of the state that it begins in. A message that lasts for a turn is, in the next, in
    the place of another, to which is done what was done to that. So one that lasts for more turns than there
    are places lasts for ever: what is in flight in each of so many turns, one that was sent again under the
    same name included. The first turn does not count: a message may be there for the first time.
    """
    places = [place_of(system, world, action) for world, action in zip(worlds, run, strict=False)]
    turns: list[list[World]] = []
    actions: list[Action] = []
    world = worlds[-1]
    for _ in range(len(world.messages) + 2):
        turns.append([])
        for place in places:
            turns[-1].append(world)
            action, world = take(system, world, place)
            actions.append(action)
    lasting = [{message for world in turn for message in world.messages} for turn in turns]
    return [world for turn in turns for world in turn], actions, set.intersection(*lasting)
