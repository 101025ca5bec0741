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
from seatrial.checker.fuzzing.shrink import shrink
from seatrial.checker.monitoring.monitor import build_correct, build_system
from seatrial.checker.mutation.zoo import ZooEntry, zoo_entries
from seatrial.checker.proof.conformance import (
    Conformance,
    Nonconformance,
    first_nonconformance,
    reactions,
    reacts_identically,
)
from seatrial.checker.proof.counterexample import InductionCounterexample, counterexample_without
from seatrial.checker.proof.solver import interruptible
from seatrial.checker.report import Report
from seatrial.checker.search.budget import LimitReached
from seatrial.checker.search.verdict import Limits
from seatrial.checker.trace.file import Trace, make_trace
from seatrial.checker.trace.replay import Replay, replay
from seatrial.core.errors import WrongUsage
from seatrial.core.lemma import Induction
from seatrial.core.rule import Mutant
from seatrial.core.system import System
from seatrial.registry.catalogue import find_mutant, find_scenario

MACRO_STEP_LIMITS = Limits(states=2_000_000)
"""Limits for mutants too large to search exhaustively. A state count is the same on every machine."""


@frozen
class MutantAnalysis:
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
    step_number: int | None = None
    deviation: Nonconformance | None = None
    counterexample: InductionCounterexample | None = None
    reactions: int = 0
    report: Report | None = None
    stopped_by: str | None = None


def analyze_mutant(induction: Induction, name: str) -> MutantAnalysis:
    """Compare a built-in mutant or ``my_module:Class`` with the proof of its protocol."""
    entry = {candidate.name: candidate for candidate in zoo_entries(induction.scenario)}.get(name)
    if entry is None or entry.is_exhaustible:
        report = check(induction.scenario, mutant=name)
        if report.result.interrupted:
            raise KeyboardInterrupt
        trace, stopped_by = report.trace, report.result.stopped_by
    else:
        report, (trace, stopped_by) = None, _macro_step_search(entry)
    comparison = None if trace is None else analyze_run(induction, replay(trace))
    if comparison is not None and comparison.deviation is not None:
        return comparison
    scenario = find_scenario(induction.scenario)
    mutant, overrides = find_mutant(scenario, name)
    parameters = scenario.complete(overrides)
    if stopped_by:
        return MutantAnalysis(mutant, parameters, stopped_by=stopped_by)
    system, _ = build_system(scenario, parameters, mutant)
    correct = build_correct(scenario, parameters, mutant)
    checker, count = Conformance(induction, system), 0
    # A mutated rule may depend on process names, so symmetry is disabled.
    try:
        occurring = reactions(evolve(system, symmetries=()))
    except LimitReached as error:
        return MutantAnalysis(mutant, parameters, stopped_by=str(error))
    for reaction in occurring:
        if not reacts_identically(correct, reaction):
            count += 1
            deviation = checker.check_reaction(reaction)
            if deviation is not None:
                return MutantAnalysis(
                    mutant, parameters, None, None, deviation, _counterexample(induction, deviation), count
                )
    return MutantAnalysis(mutant, parameters, reactions=count, report=report)


def _macro_step_search(entry: ZooEntry) -> tuple[Trace | None, str]:
    """Run a macro-step search. Return its counterexample, if any, and why it is not exhaustive."""
    from seatrial.checker.fuzzing.macro_search import search_macro_steps  # noqa: PLC0415  # it loads NumPy

    case = make_case(entry.found_as, {}, entry.name, entry.test.killed_by)
    projection = case.scenario.description.projection
    result = search_macro_steps(
        case.system, case.checked, entry.test.late or 0, MACRO_STEP_LIMITS, look=projection
    )
    if result.interrupted:
        raise KeyboardInterrupt
    trace = None
    if result.violation is not None:
        violated = next(prop for prop in case.checked if prop.name == result.violation.property)
        violation = shrink(case.system, violated, result.violation)
        trace = make_trace(case.name, case.parameters, case.mutant, case.system, violation)
    return trace, result.stopped_by or "the end of the macro-step search"


def analyze_run(induction: Induction, run: Replay) -> MutantAnalysis:
    """Find the first step of a mutant's run that the proof does not allow."""
    if run.trace.mutant is None or run.trace.scenario != induction.scenario:
        raise WrongUsage(
            f"{run.trace.id} is not a trace of a mutant of {induction.name}; create one with "
            f"seatrial check {induction.scenario} --mutant NAME -o FILE.json"
        )
    mutant = find_mutant(run.scenario, run.trace.mutant)[0]
    parameters = run.scenario.complete(run.trace.parameters)
    located = locate_deviation(induction, run)
    comparison = partial(MutantAnalysis, mutant, parameters, run)
    return comparison() if located is None else comparison(*located, _counterexample(induction, located[1]))


@interruptible()
def locate_deviation(
    induction: Induction, run: Replay, *, expects_deviation: bool = False
) -> tuple[int, Nonconformance] | None:
    """Return the number and the deviation of the first step that the proof does not allow."""
    correct: System = build_system(run.scenario, run.scenario.complete(run.trace.parameters), None)[0]
    checker = Conformance(induction, run.system, expects_deviation=expects_deviation)
    return first_nonconformance(checker, run.system, run.run, correct)


def _counterexample(induction: Induction, deviation: Nonconformance) -> InductionCounterexample | None:
    """Return a counterexample to induction for the step without its violated precondition."""
    if deviation.step is None:
        return None
    return counterexample_without(induction, deviation.step, deviation.condition)
