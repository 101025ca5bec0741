"""Prove a protocol: its inductive invariant for every size, and its model's refinement within bounds."""

from time import monotonic

from attrs import evolve

from seatrial.checker.proof.conformance import Conformance, search_reactions
from seatrial.checker.proof.formula import SymbolicState
from seatrial.checker.proof.induction import (
    MODEL,
    InductionResult,
    Obligation,
    ObligationResult,
    Refinement,
    Unproved,
    prove_induction,
)
from seatrial.checker.search.budget import LimitReached
from seatrial.core.lemma import Induction
from seatrial.core.process import Outcome, ProcessId
from seatrial.core.system import PartResult, System
from seatrial.registry.catalogue import find_scenario


def prove_protocol(induction: Induction) -> InductionResult:
    """Prove that a protocol's invariant is inductive, and that its executable model refines the proof.

    The model is checked with each set of parameters in `Induction.refinements`, up to the first failure. The
    result lists any failure in ``unproved``.
    """
    start = monotonic()
    result = prove_induction(induction)
    reached: set[str] = set()
    for overrides in induction.refinements:
        if result.unproved:
            break  # refinement assumes the axioms and the invariant
        scenario = find_scenario(induction.scenario)
        parameters = scenario.complete(overrides)
        build = induction.build or scenario.build
        checked = check_refinement(induction, build(parameters, None), reached)
        if isinstance(checked, int):
            result = evolve(result, refinements=(*result.refinements, Refinement(parameters, checked)))
        else:
            result = evolve(result, unproved=(checked,))
    missing = ", ".join(witness.name for witness in induction.witnesses if witness.name not in reached)
    if missing and not result.unproved:
        failure = _failure(f"the bounds are too small to reach {missing}", ObligationResult.UNKNOWN)
        result = evolve(result, unproved=(failure,))
    return evolve(result, seconds=monotonic() - start)


def check_refinement(induction: Induction, system: System, reached: set[str] | None = None) -> int | Unproved:
    """Return the number of reactions if all of them refine the proof's steps, or else the first failure.

    The names of the proof's witnesses that the system reaches are added to `reached`.
    """
    assert induction.abstraction is not None, "a refinement check needs an abstraction"
    checker = Conformance(induction, system)
    state = SymbolicState(induction)
    mapped = set()
    for process, local in zip(system.processes, system.initial_locals, strict=True):
        if label := checker.check_initial_state(local):
            return _failure(f"the proof does not justify the initial state of {process}: {label}")
        if failure := _check_stability(checker, process, Outcome(local)):
            return failure
        if induction.abstraction.constraints(state, local):
            mapped.add(process)
    try:
        found, search = search_reactions(system, induction.witnesses)
    except LimitReached as error:
        return _failure(f"the search for reactions stopped at {error}", ObligationResult.UNKNOWN)
    if search.violation is not None:
        return _failure(f"the search for reactions failed: {search.violation.message}")
    if reached is not None:
        reached.update(search.witnesses)
    occurring = [reaction for reaction in found if reaction.process in mapped]
    for reaction in occurring:
        if failure := _check_reaction(checker, reaction):
            return failure
    return len(occurring) or _failure("no reaction occurs within the bounds", ObligationResult.UNKNOWN)


def _check_reaction(checker: Conformance, reaction: PartResult) -> Unproved | None:
    """Return a failure unless a reaction refines the proof's steps, and passes `_check_stability`."""
    assert reaction.outcome is not None, "only enabled reactions are collected"
    if deviation := checker.check_reaction(reaction):
        result = ObligationResult.UNKNOWN if deviation.is_undecided else ObligationResult.REFUTED
        return _failure(str(deviation.description), result)
    return _check_stability(checker, reaction.process, reaction.outcome)


def _check_stability(checker: Conformance, process: ProcessId, outcome: Outcome) -> Unproved | None:
    """Return a failure if a later step may invalidate a constraint of an outcome's state or messages."""
    for label in (
        checker.find_interference(outcome.local, process),
        *map(checker.find_interference, outcome.sends),
    ):
        if label is not None:
            return _failure(
                f"a later step may invalidate a fact about {process}: {label}", ObligationResult.UNKNOWN
            )
    return None


def _failure(reason: str, result: ObligationResult = ObligationResult.REFUTED) -> Unproved:
    return Obligation(MODEL, "refinement", reason=reason), result
