"""Prove an invariant inductive, with one Z3 query per conjunct and step.

Each query checks whether the step can lead from a state that satisfies the invariant to one that violates the
conjunct. The queries use no arithmetic. They are decidable as long as quantifier alternations form no cycle
among the sorts.
"""

import json
from collections import Counter
from collections.abc import Iterator, Mapping
from enum import Enum
from pathlib import Path
from time import monotonic

import z3
from attrs import evolve, frozen

from seatrial.checker.proof.formula import RESOURCES_PER_SECOND, SymbolicState
from seatrial.checker.proof.lemmas import ProofOutcome, prove
from seatrial.checker.proof.solver import interruptible, solve, solver_limit
from seatrial.core.lemma import AbstractStep, Conjunct, Formula, Induction, Transition

FIRST, ALWAYS = "first", "always"
"""Used instead of a step name for obligations about the initial state and about every state."""

MODEL = "model"
"""Used instead of a step name for obligations of the executable model: lemmas and refinement."""

HINTS_DIRECTORY = Path(__file__).with_name("hint_data")


@frozen
class Obligation:
    """A proof obligation: a `goal` to prove from `assumptions` and some `conjuncts` of the invariant.

    `after` is the name of the step after which the goal must hold, or `FIRST`, `ALWAYS` or `MODEL`. A `MODEL`
    obligation reports a failed lemma or refinement check. It has no formulas, only the `reason` for the
    failure.
    """

    after: str
    name: str
    assumptions: tuple[Formula, ...] = ()
    conjuncts: tuple[Conjunct, ...] = ()
    goal: Formula = None
    reason: str | None = None


class ObligationResult(Enum):
    """The result of checking a proof obligation."""

    PROVED = "proved"
    REFUTED = "refuted"
    """Z3 found a counterexample to induction, which need not be a reachable state."""
    UNKNOWN = "unknown"


Unproved = tuple[Obligation, ObligationResult]


@frozen
class Refinement:
    """A successful refinement check: the scenario's parameters, and the number of reactions within them."""

    parameters: Mapping[str, int | None]
    reactions: int


@frozen
class InductionResult:
    """The result of an inductive proof: the number of obligations, and those left unproved."""

    induction: Induction
    obligations: int
    seconds: float
    unproved: tuple[Unproved, ...] = ()
    refinements: tuple[Refinement, ...] = ()

    @property
    def unproved_results(self) -> frozenset[ObligationResult]:
        """The distinct results of the unproved obligations. Empty if the proof succeeded."""
        return frozenset(result for _, result in self.unproved)


@interruptible()
def prove_induction(induction: Induction, seconds: float = 10.0, seed: int = 0) -> InductionResult:
    """Check the lemmas and every proof obligation, allowing about `seconds` for each."""
    start = monotonic()
    state = SymbolicState(induction)
    count = 0
    unproved = list(undischarged_assumptions(induction))
    conjuncts = (*induction.invariant, *induction.conclusions)
    formulas = {conjunct.name: conjunct.holds(state) for conjunct in conjuncts}
    for obligation in proof_obligations(induction, state):
        result = check_obligation(obligation, formulas, seconds, seed)
        count += 1
        if result is not ObligationResult.PROVED:
            unproved.append((obligation, result))
    return InductionResult(induction, count, monotonic() - start, tuple(unproved))


def undischarged_assumptions(induction: Induction) -> Iterator[Unproved]:
    """Check the lemmas that justify a proof's assumptions. Yield an obligation and a result per failure."""
    for assumption, lemmas in induction.lemmas.items():
        for proof in map(prove, lemmas):
            if proof.outcome is not ProofOutcome.PROVED:
                is_unknown = proof.outcome is ProofOutcome.UNKNOWN
                result = ObligationResult.UNKNOWN if is_unknown else ObligationResult.REFUTED
                yield Obligation(MODEL, assumption, reason=str(proof)), result


def hints_path(induction: Induction) -> Path:
    """Return the JSON file that stores a proof's generated hints."""
    return HINTS_DIRECTORY / f"{induction.name}.json"


def inherited_hints(induction: Induction) -> dict[str, list[str]]:
    """Return the stored hints of the proof that this one extends."""
    return _read_hints(hints_path(induction).with_stem(induction.extends)) if induction.extends else {}


def _read_hints(path: Path) -> dict[str, list[str]]:
    return json.loads(path.read_bytes()) if path.is_file() else {}


def load_hints(induction: Induction) -> Mapping[str, tuple[str, ...]]:
    """Return the conjuncts to assume for each goal: the stored hints, overridden by `Induction.hints`."""
    stored = inherited_hints(induction) | _read_hints(hints_path(induction))
    return {**{goal: tuple(names) for goal, names in stored.items()}, **induction.hints}


def proof_obligations(
    induction: Induction, state: SymbolicState, *, use_hints: bool = True
) -> Iterator[Obligation]:
    """Yield every proof obligation. A goal without a hint assumes the whole invariant.

    Conjuncts that share a name are among an obligation's `assumptions`, so that no name is ambiguous.
    """
    conjuncts = {id(conjunct): conjunct for conjunct in (*induction.invariant, *induction.conclusions)}
    counts = Counter(conjunct.name for conjunct in conjuncts.values())
    for obligation in _obligations(induction, state, use_hints=use_hints):
        named = tuple(conjunct for conjunct in obligation.conjuncts if counts[conjunct.name] == 1)
        others = (conjunct.holds(state) for conjunct in obligation.conjuncts if counts[conjunct.name] > 1)
        yield evolve(obligation, assumptions=(*obligation.assumptions, *others), conjuncts=named)


def _obligations(induction: Induction, state: SymbolicState, *, use_hints: bool) -> Iterator[Obligation]:
    hints = load_hints(induction) if use_hints else {}

    def using(goal: str, available: tuple[Conjunct, ...]) -> tuple[Conjunct, ...]:
        return tuple(conjunct for conjunct in available if goal not in hints or conjunct.name in hints[goal])

    axioms = (*state.order_axioms(), *(axiom.holds(state) for axiom in induction.axioms))
    initial, assumed = state.initial_state(), induction.invariant
    for conjunct in induction.invariant:
        yield Obligation(FIRST, conjunct.name, axioms, (), conjunct.holds(initial))
    for conjunct in induction.conclusions:
        yield Obligation(ALWAYS, conjunct.name, axioms, using(conjunct.name, assumed), conjunct.holds(state))
        assumed = (*assumed, conjunct)
    for step in induction.steps:
        transition = symbolic_transition(step, state)
        after, premises = state.after(transition.updates), (*axioms, *transition.conditions.values())
        for label, formula in transition.consequences.items():
            yield Obligation(step.name, label, premises, using(label, assumed), formula)
            premises = (*premises, formula)
        for conjunct in induction.invariant:
            yield Obligation(
                step.name, conjunct.name, premises, using(conjunct.name, assumed), conjunct.holds(after)
            )
        for conjunct in induction.preserved:
            yield Obligation(
                step.name,
                conjunct.name,
                premises,
                using(conjunct.name, assumed),
                conjunct.holds(state, after),
            )


def symbolic_transition(step: AbstractStep, state: SymbolicState) -> Transition:
    """Return a step's transition with uninterpreted constants as its arguments."""
    return step.transition(state, *(state.constant(name, f"{step.name} {name}") for name in step.parameters))


def check_obligation(
    obligation: Obligation, formulas: Mapping[str, Formula], seconds: float, seed: int = 0
) -> ObligationResult:
    """Check one obligation with Z3. `formulas` maps conjunct names to their formulas."""
    assumed = [formulas[conjunct.name] for conjunct in obligation.conjuncts]
    solver = z3.SolverFor("UF")
    solver.set("rlimit", solver_limit(seconds * RESOURCES_PER_SECOND))
    solver.set("random_seed", seed)
    solver.add(*obligation.assumptions, *assumed, z3.Not(obligation.goal))
    return _RESULTS[str(solve(solver))]


_RESULTS = {
    "unsat": ObligationResult.PROVED,
    "sat": ObligationResult.REFUTED,
    "unknown": ObligationResult.UNKNOWN,
}
