"""Settling liveness properties: whether each holds in every fair run of an exhausted space.

A liveness property is violated where a fair run can stay for ever without its goal: see `_where`. What only a
bound forbids is decided so:

1. What is forbidden counts as enabled: a run that puts it off for ever is not fair, as without the bound
   it would have to go on. A lasso that is fair even so is fair with and without the bounds: the property is
   *violated*.
2. If there is none, but a run gets to a state in which a bound forbids something that is owed, while the
   property is open, then what comes of that run the space does not show: it is *undetermined*. The shortest
   such run is shown, and `judge` says what was owed, and which bound forbade it.
3. Else it *holds*: every fair run that stays within the bounds satisfies it, and none is turned back
   by a bound from what it owes while the property is open.

`eventually` is open until the goal is reached. The others are open for ever: whatever a finite run has
shown, what comes after it can violate them.

What is not owed (a crash, a request, where the fairness does not name them) a bound may forbid, as it may
for a safety property: how much of it there is, is an assumption of the scenario, not a debt of the system.
"""

from collections.abc import Sequence
from functools import partial
from time import monotonic
from typing import Any

import numpy as np
from attrs import evolve, frozen

from seatrial.checker.search.budget import (
    Budget,
    LimitReached,
)
from seatrial.checker.search.liveness.fairness import (
    NOT_FAIR,
    Owed,
    Units,
    classes_are_fair,
    fair_parts,
    units_of,
)
from seatrial.checker.search.liveness.graph import Array, Graph
from seatrial.checker.search.liveness.judge import Standing, judge
from seatrial.checker.search.liveness.lasso import Loops, path
from seatrial.checker.search.liveness.stuttering import with_stuttering
from seatrial.checker.search.runs import lifted
from seatrial.checker.search.verdict import Limits, Result, Verdict, Violation
from seatrial.core.errors import WrongUsage
from seatrial.core.liveness import Goal, Lack, LivenessProperty, When

RENAMED = (
    "{}: with renamed states, what is owed to each message could not be told from what is owed to all of its "
    "class"
)
"""What stops a search under a quotient."""


def settle(
    result: Result, graph: Graph, liveness: Sequence[LivenessProperty], limits: Limits = Limits()
) -> Result:
    """Return the result of a search that exhausted a space, with each liveness property settled.

    The first that is violated, else the first that is undetermined, is shown by a run. If one cannot be
    settled it is unchecked, and the result incomplete.
    """
    began = monotonic()
    shown: dict[str, Violation] = {}
    answers: dict[str, tuple[Answer, Violation | None]] = {
        stated.name: (Answer("unchecked"), None) for stated in liveness
    }
    budget, stopped_by = Budget(limits), None
    try:
        for stated in liveness:
            answers[stated.name] = budget.call(partial(_settled, graph, stated))
    except LimitReached as error:
        stopped_by = f"{error}, during liveness analysis"
    for answer, violation in answers.values():
        if violation is not None:
            shown.setdefault(answer.standing, violation)
    standing = {name: answer.standing for name, (answer, _) in answers.items()}
    open_ones = [name for name, said in standing.items() if said == "unchecked"]
    worst = next((one for one in (Verdict.VIOLATED, Verdict.UNDETERMINED) if one.value in shown), None)
    return evolve(
        result,
        verdict=worst or (Verdict.INCOMPLETE if open_ones else result.verdict),
        violation=None if worst is None else shown[worst.value],
        violated=tuple(sorted(name for name, said in standing.items() if said == "violated")),
        liveness=standing,
        uncalled=tuple(name for name, (answer, _) in answers.items() if not answer.was_called_for),
        stopped_by=(stopped_by or RENAMED.format(" and ".join(open_ones)))
        if open_ones
        else result.stopped_by,
        seconds=result.seconds + monotonic() - began,
    )


@frozen
class Answer:
    """How a liveness property stands, and what shows it.

    That is a `run`, by the numbers of its steps. It is a lasso if it returns to where it was after `loop`
    steps; else a bound turns it back. What nothing ever triggered was not called for: it holds, and that says
    little.
    """

    standing: Standing
    run: tuple[int, ...] = ()
    loop: int | None = None
    was_called_for: bool = True


def _settled(graph: Graph, stated: LivenessProperty) -> tuple[Answer, Violation | None]:
    """Return how a liveness property stands, and the run that shows it, as the model has it.

    Under a quotient nothing says which message of one turn of a loop is which of the next. So what is owed
    to each is first owed to its class (see `unit_key`), then to what has its name in the renamed states,
    then to none. A run that one of these finds is shown if the model, following each message, finds that
    none is put off. That there is none is the answer where classes are as fair as messages, or nothing was
    owed.
    """
    renames = graph.system.quotient is not None
    graph = with_stuttering(graph, stated)
    for to in (Owed.CLASSES, Owed.ACTIONS, Owed.NO_MESSAGES) if renames else (Owed.ACTIONS,):
        answer = answer_of(graph, stated, to)
        if answer.standing == "holds" and to is Owed.CLASSES and classes_are_fair(graph, stated.fairness):
            break
        violation = _shown(graph, stated, answer)
        if violation is not None:
            return answer, violation
    return answer if answer.standing == "holds" else evolve(answer, standing="unchecked"), None


def _shown(graph: Graph, stated: LivenessProperty, answer: Answer) -> Violation | None:
    """Return the run that shows an answer, by the model's word; None if there is none that is fair."""
    if answer.standing == "holds":
        return None
    actions = (graph.actions[graph.labels[step]] for step in answer.run)
    run = lifted(graph.system, [action for action in actions if action.parts])  # stuttering is not a step
    said = judge(graph.system, stated, run, answer.loop)
    if said.starves:
        return None
    assert said.standing == answer.standing, f"the model does not confirm what was found: {said}"
    assert said.finding is not None
    return Violation(stated.name, said.finding, run, answer.loop, said.returns)


def answer_of(graph: Graph, stated: LivenessProperty, to: Owed = Owed.ACTIONS) -> Answer:
    """Return how a liveness property stands on a graph, with fairness owed `to` something."""
    where = _where(graph, stated)
    units = units_of(graph, stated.fairness, to)
    owed = _forbidden(graph, units)
    part_of = fair_parts(graph, units, where.region, owed=owed, visit=where.visit)
    found = path(graph, part_of >= 0, where.begin, where.region)
    if found is not None:
        entry, stem = found
        loop = Loops(graph, units, part_of == part_of[entry], owed, where.visit).at(entry)
        return Answer("violated", (*stem, *loop), len(stem))
    turned_back = np.zeros(graph.size, bool)
    turned_back[owed[:, 0]] = True
    found = path(graph, turned_back, np.zeros(1, np.int64), where.open) if len(owed) else None
    if found is not None:
        return Answer("undetermined", tuple(found[1]))
    return Answer("holds", was_called_for=where.is_called_for)


@frozen(eq=False)
class _Where:
    """Where a property is violated: by runs that, from a state of `begin`, stay within `region` for ever.

    They visit one of the states of `visit` again and again, if that is not None. The property is open as long
    as a run from the initial state stays within `open`.
    """

    begin: Array
    region: Array
    open: Array
    visit: Array | None = None
    is_called_for: bool = True


def _where(graph: Graph, stated: LivenessProperty) -> _Where:
    lacking = ~graph.ask(stated, _saying(stated, stated.lack))
    everywhere = np.ones(graph.size, bool)
    initial = np.zeros(1, np.int64)
    match stated.when:
        case When.EVENTUALLY:
            return _Where(initial, lacking, lacking)
        case When.ALWAYS_EVENTUALLY:
            # Any path leads into the region: all that matters is where the run stays.
            return _Where(np.arange(graph.size), lacking, everywhere)
        case When.EVENTUALLY_ALWAYS:
            return _Where(initial, everywhere, everywhere, visit=lacking)
        case When.LEADS_TO:
            assert stated.trigger is not None, "what leads to something has a trigger"
            triggered = ~graph.ask(stated, _saying(stated, stated.trigger))
            begin = np.flatnonzero(triggered & lacking)
            return _Where(begin, lacking, everywhere, is_called_for=bool(triggered.any()))


def _saying(stated: LivenessProperty, goal: Goal) -> Goal:
    """Return a function of a property that returns a sentence or None, or raises WrongUsage."""

    def answer(seen: tuple[Any, ...]) -> Lack:
        said = goal(seen)
        if said is not None and not isinstance(said, str):
            raise WrongUsage(
                f"{stated.name} returned {said!r} (expected None, or a sentence on what is lacking; as a "
                "trigger, on what calls for it)"
            )
        return said

    return answer


def _forbidden(graph: Graph, units: Units) -> Array:
    """Return the pairs (state, unit) of owed actions that a bound forbids, in the order of the states."""
    unit = units.of_action[graph.forbidden[:, 1]]
    pairs = np.stack([graph.forbidden[:, 0], unit.astype(np.int64)], axis=1)[unit != NOT_FAIR]
    ordered: Array = pairs[np.argsort(pairs[:, 0], kind="stable")]
    return ordered
