"""What becomes of a proof when one rule of the protocol is mutated.

A run that violates what was proved has a step that is none of the proof: that one is the mistake. If there is
no such run, each reaction within the bounds is looked at in which the mutant does something else than the
correct protocol. That proves nothing about larger bounds, so a mutant is never said to be proved.
"""

from collections.abc import Mapping
from functools import partial

from attrs import evolve, frozen

from seatrial.checker.case import make_case
from seatrial.checker.check import check
from seatrial.checker.proof.conformance import Conformance, Departure, does_too, first_departure, reactions
from seatrial.checker.proof.smallest import Broken, broken_without
from seatrial.checker.report import Report
from seatrial.checker.search.budget import (
    LimitReached,
)
from seatrial.checker.search.shrink import shrink
from seatrial.checker.search.verdict import Limits
from seatrial.checker.trace.file import Trace, make_trace
from seatrial.checker.trace.mutant import built
from seatrial.checker.trace.narrative import Narrative
from seatrial.checker.trace.replay import Replay, replay
from seatrial.checker.zoo import Exhibit, exhibits
from seatrial.core.catalogue import find_mutant, find_scenario, inductions
from seatrial.core.errors import WrongUsage
from seatrial.core.lemma import Induction
from seatrial.core.rule import Mutant
from seatrial.core.system import System
from seatrial.core.text import say

CALM = Limits(states=2_000_000)
"""Bounds the search for a mutant with too many states to exhaust. It counts work, so every machine agrees."""


@frozen
class Judged:
    """Where a mutant departs from the proof; without a `departure`, none was found in the run or the bounds.

    With a `run`, the departure is its step `at`, counted from 1. `broken` is what the step breaks if it does
    not ask for what was not so. Without a run, so many `reactions` were looked at; if none departs, `report`
    is that of the search. `stopped_by` names the limit that prevented the comparison.
    """

    mutant: Mutant
    parameters: Mapping[str, int | None]
    run: Replay | None = None
    at: int | None = None
    departure: Departure | None = None
    broken: Broken | None = None
    reactions: int = 0
    report: Report | None = None
    stopped_by: str | None = None


def judge_mutant(induction: Induction, name: str) -> Judged:
    """Hold a mutant, one of the catalogue or ``my_module:Class``, against the proof of its protocol."""
    exhibit = {one.name: one for one in exhibits(induction.scenario)}.get(name)
    if exhibit is None or exhibit.is_exhausted:
        report = check(induction.scenario, mutant=name)
        if report.result.interrupted:
            raise KeyboardInterrupt
        trace, stopped_by = report.trace, report.result.stopped_by
    else:
        report, (trace, stopped_by) = None, _search_calmly(exhibit)
    judged = None if trace is None else judge_run(induction, replay(trace))
    if judged is not None and judged.departure is not None:
        return judged
    scenario = find_scenario(induction.scenario)
    mutant, hunted_with = find_mutant(scenario, name)
    parameters = scenario.complete(hunted_with)
    if stopped_by:
        return Judged(mutant, parameters, stopped_by=stopped_by)
    system, correct = built(scenario, parameters, mutant)[0], built(scenario, parameters, None)[0]
    conformance, count = Conformance(induction, system), 0
    # A mutated rule may look at names: the processes are not taken for interchangeable.
    try:
        occurring = reactions(evolve(system, symmetries=()))
    except LimitReached as error:
        return Judged(mutant, parameters, stopped_by=str(error))
    for reaction in occurring:
        if not does_too(correct, reaction):
            count += 1
            departure = conformance.departure(reaction)
            if departure is not None:
                return Judged(mutant, parameters, None, None, departure, _broken(induction, departure), count)
    return Judged(mutant, parameters, reactions=count, report=report)


def _search_calmly(exhibit: Exhibit) -> tuple[Trace | None, str]:
    """Return the counterexample that a calm search finds, if any, and why the search is not exhaustive."""
    from seatrial.checker.search.compiled.calm import search_calmly  # noqa: PLC0415  # it loads NumPy

    case = make_case(exhibit.found_as, {}, exhibit.name, exhibit.hunt.killed_by)
    look = case.scenario.description.look
    calm = search_calmly(case.system, case.checked, exhibit.hunt.late or 0, CALM, look=look)
    if calm.interrupted:
        raise KeyboardInterrupt
    trace = None
    if calm.violation is not None:
        violated = next(prop for prop in case.checked if prop.name == calm.violation.property)
        violation = shrink(case.system, violated, calm.violation)
        trace = make_trace(case.name, case.parameters, case.mutant, case.system, violation)
    return trace, calm.stopped_by or "the end of the calm search"


def judge_run(induction: Induction, run: Replay) -> Judged:
    """Find the first step of a run with a mutant that is none of the proof."""
    if run.trace.mutant is None or run.trace.scenario != induction.scenario:
        raise WrongUsage(f"{run.trace.id} is no run of a mutant of {induction.name}")
    mutant = find_mutant(run.scenario, run.trace.mutant)[0]
    parameters = run.scenario.complete(run.trace.parameters)
    found = _departure(induction, run)
    judged = partial(Judged, mutant, parameters, run)
    return judged() if found is None else judged(*found, _broken(induction, found[1]))


def with_departure(narrative: Narrative, again: Replay) -> Narrative:
    """Return the narrative of a run in which the first step that is none of the proof, if any, says so."""
    proof = next((one for one in inductions() if one.scenario == again.trace.scenario), None)
    if proof is None or again.trace.mutant is None:
        return narrative
    found = _departure(proof, again)
    if found is None:
        return narrative
    at, departure = found
    moments = list(narrative.moments)
    moments[at] = evolve(
        moments[at], departure=say("from here on nothing is proved of this run: {}", departure.told)
    )
    return evolve(narrative, moments=tuple(moments))


def _departure(induction: Induction, run: Replay) -> tuple[int, Departure] | None:
    """Return the first step of a run that is none of the proof, and why."""
    correct: System = built(run.scenario, run.scenario.complete(run.trace.parameters), None)[0]
    return first_departure(Conformance(induction, run.system), run.system, run.run, correct)


def _broken(induction: Induction, departure: Departure) -> Broken | None:
    """Return what breaks if the step that was taken does not ask for what was not so."""
    if departure.step is None:
        return None
    return broken_without(induction, departure.step, departure.what)
