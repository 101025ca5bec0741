"""Locate where a mutant deviates from the inductive proof of its protocol.

A run that violates a proved property must contain a step that the proof does not allow. If no such run is
found, every reaction within the bounds that differs from the correct protocol is checked instead. This does
not cover larger bounds, so a mutant is never reported as proved.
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
"""Limits for mutants too large to search exhaustively. A state count is the same on every machine."""


@frozen
class Judged:
    """The result of comparing a mutant with a proof.

    Attributes:
        run: The run that was examined, if any.
        step_number: The 1-based position of the deviation in `run`.
        deviation: The first deviation, or None if none was found.
        counterexample: Shows how the invariant fails without the violated precondition.
        reactions: The number of reactions checked, if there is no run.
        report: The search report, if no reaction deviates.
        stopped_by: The limit that prevented the comparison, if any.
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
    """Compare a built-in mutant or ``my_module:Class`` with the proof of its protocol."""
    entry = {candidate.name: candidate for candidate in exhibits(induction.scenario)}.get(name)
    if entry is None or entry.is_exhausted:
        report = check(induction.scenario, mutant=name)
        if report.result.interrupted:
            raise KeyboardInterrupt
        trace, stopped_by = report.trace, report.result.stopped_by
    else:
        report, (trace, stopped_by) = None, _macro_step_search(entry)
    comparison = None if trace is None else judge_run(induction, replay(trace))
    if comparison is not None and comparison.departure is not None:
        return comparison
    scenario = find_scenario(induction.scenario)
    mutant, overrides = find_mutant(scenario, name)
    parameters = scenario.complete(overrides)
    if stopped_by:
        return Judged(mutant, parameters, stopped_by=stopped_by)
    system, correct = built(scenario, parameters, mutant)[0], built(scenario, parameters, None)[0]
    checker, count = Conformance(induction, system), 0
    # A mutated rule may depend on process names, so symmetry is disabled.
    try:
        occurring = reactions(evolve(system, symmetries=()))
    except LimitReached as error:
        return Judged(mutant, parameters, stopped_by=str(error))
    for reaction in occurring:
        if not does_too(correct, reaction):
            count += 1
            deviation = checker.departure(reaction)
            if deviation is not None:
                return Judged(
                    mutant, parameters, None, None, deviation, _counterexample(induction, deviation), count
                )
    return Judged(mutant, parameters, reactions=count, report=report)


def _macro_step_search(entry: Exhibit) -> tuple[Trace | None, str]:
    """Run a macro-step search. Return its counterexample, if any, and why it is not exhaustive."""
    from seatrial.checker.search.compiled.calm import search_calmly  # noqa: PLC0415  # it loads NumPy

    case = make_case(entry.found_as, {}, entry.name, entry.hunt.killed_by)
    projection = case.scenario.description.look
    result = search_calmly(case.system, case.checked, entry.hunt.late or 0, CALM, look=projection)
    if result.interrupted:
        raise KeyboardInterrupt
    trace = None
    if result.violation is not None:
        violated = next(prop for prop in case.checked if prop.name == result.violation.property)
        violation = shrink(case.system, violated, result.violation)
        trace = make_trace(case.name, case.parameters, case.mutant, case.system, violation)
    return trace, result.stopped_by or "the end of the macro-step search"


def judge_run(induction: Induction, run: Replay) -> Judged:
    """Find the first step of a mutant's run that the proof does not allow."""
    if run.trace.mutant is None or run.trace.scenario != induction.scenario:
        raise WrongUsage(
            f"{run.trace.id} is not a trace of a mutant of {induction.name}; create one with "
            f"seatrial check {induction.scenario} --mutant NAME -o FILE.json"
        )
    mutant = find_mutant(run.scenario, run.trace.mutant)[0]
    parameters = run.scenario.complete(run.trace.parameters)
    located = _locate_deviation(induction, run)
    comparison = partial(Judged, mutant, parameters, run)
    return comparison() if located is None else comparison(*located, _counterexample(induction, located[1]))


def with_departure(narrative: Narrative, replayed: Replay) -> Narrative:
    """Annotate the first step of a narrative that the proof does not allow, if any."""
    proof = next(
        (candidate for candidate in inductions() if candidate.scenario == replayed.trace.scenario), None
    )
    if proof is None or replayed.trace.mutant is None:
        return narrative
    located = _locate_deviation(proof, replayed)
    if located is None:
        return narrative
    number, deviation = located
    moments = list(narrative.moments)
    moments[number] = evolve(
        moments[number], departure=say("the proof does not cover this run from here on: {}", deviation.told)
    )
    return evolve(narrative, moments=tuple(moments))


def _locate_deviation(induction: Induction, run: Replay) -> tuple[int, Departure] | None:
    """Return the number and the deviation of the first step that the proof does not allow."""
    correct: System = built(run.scenario, run.scenario.complete(run.trace.parameters), None)[0]
    return first_departure(Conformance(induction, run.system), run.system, run.run, correct)


def _counterexample(induction: Induction, deviation: Departure) -> Broken | None:
    """Return a counterexample to induction for the step without its violated precondition."""
    if deviation.step is None:
        return None
    return broken_without(induction, deviation.step, deviation.what)
