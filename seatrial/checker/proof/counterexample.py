"""Find a minimal counterexample to induction for a step that lacks one of its preconditions.

A SAT solver finds a state over small finite domains, and the set of true atoms is then minimized.
"""

from collections.abc import Iterator, Mapping, Sequence
from itertools import combinations
from typing import Any

import z3
from attrs import evolve, frozen

from seatrial.checker.proof.finite_model import TRUE, Atom, FiniteState, FiniteTerm, Proposition
from seatrial.checker.proof.induction import symbolic_transition
from seatrial.checker.proof.solver import interruptible, solve
from seatrial.core.lemma import AbstractStep, Conjunct, Facts, Induction, Transition


@frozen
class InductionCounterexample:
    """A state from which `step`, applied to `arguments`, violates a `conjunct` of the invariant."""

    conjunct: Conjunct
    step: AbstractStep
    state_lines: Sequence[str]
    arguments: Mapping[str, object]


@interruptible()
def counterexample_without(
    induction: Induction, step: AbstractStep, condition: str
) -> InductionCounterexample | None:
    """Drop a step's precondition, and return a counterexample to the first conjunct that fails.

    Return None if there is no counterexample within the finite domains.
    """

    def transition(*arguments: Any) -> Transition:
        original = step.transition(*arguments)
        remaining = {label: formula for label, formula in original.conditions.items() if label != condition}
        return evolve(original, conditions=remaining, consequences={})

    weakened, finder = evolve(step, transition=transition), SmallStates(induction)
    for conjunct in induction.invariant:
        result = finder.find_violation(weakened, conjunct, condition)
        if result is not None:
            facts, arguments = result
            lines = induction.abstraction.format_state(facts) if induction.abstraction else ()
            return InductionCounterexample(conjunct, step, lines, arguments)
    return None


class SmallStates:
    """Finds states over small finite domains that satisfy a proof's axioms and invariant."""

    def __init__(self, induction: Induction) -> None:
        self.state = state = FiniteState(induction)
        self._letters = {sort: letter for letter, sort in reversed(tuple(induction.sorts.items()))}
        self._induction = induction
        # A fresh context makes the model independent of earlier queries.
        self._context = z3.Context()
        self._solver = z3.SolverFor("QF_FD", ctx=self._context)
        self._add(*(conjunct.holds(state) for conjunct in (*induction.axioms, *induction.invariant)))
        if induction.abstraction:
            self._add(induction.abstraction.is_realistic(state))

    def _add(self, *formulas: Proposition) -> None:
        self._solver.add(*(formula.to_z3(self._context) for formula in formulas))

    def _is_consistent(self, *formulas: Proposition) -> bool:
        self._solver.push()
        self._add(*formulas)
        result = solve(self._solver)
        self._solver.pop()
        return bool(result == z3.sat)

    def find_violation(
        self, step: AbstractStep, conjunct: Conjunct, condition: str
    ) -> tuple[Facts, Mapping[str, object]] | None:
        """Return a minimal state and arguments with which `step` violates `conjunct`, if any.

        Ordered arguments that appear in the template `condition` are nonzero where possible.
        """
        transition = symbolic_transition(step, self.state)
        violated = ~conjunct.holds(self.state.after(transition.updates))
        self._solver.push()
        try:
            self._add(*self.state.unique_values(), *transition.conditions.values(), violated)
            return self._minimize(step, condition) if solve(self._solver) == z3.sat else None
        finally:
            self._solver.pop()

    def _minimize(self, step: AbstractStep, condition: str) -> tuple[Facts, Mapping[str, object]]:
        arguments = {name: self.state.constant(name, f"{step.name} {name}") for name in step.parameters}
        for choices in self._preferences(arguments, condition):
            self._add(next(filter(self._is_consistent, choices), TRUE))
        facts: dict[str, set[tuple[Any, ...]]] = {name: set() for name in self.state.signatures}
        for name, indices, _ in self._minimal_atoms():
            signature = self.state.signatures[name]
            facts[name].add(tuple(map(self._label, signature, indices)))
        model = self._solver.model()
        values = {
            name: self._label(
                name, next(index for index, guard in term.cases.items() if self._is_true(model, guard))
            )
            for name, term in arguments.items()
        }
        return {name: frozenset(tuples) for name, tuples in facts.items()}, values

    def _preferences(
        self, arguments: Mapping[str, FiniteTerm], condition: str
    ) -> Iterator[Sequence[Proposition]]:
        """Yield groups of soft constraints that make a counterexample readable, best choice first.

        They prefer distinct arguments, then nonzero values for those in `condition`, then small values.
        """
        ordered = self._induction.ordered
        for first, second in combinations(arguments, 2):
            if self._sort(first) == self._sort(second) and self._sort(first) not in ordered:
                yield [arguments[first] != arguments[second]]
        numbers = {name: term for name, term in arguments.items() if self._sort(name) in ordered}
        yield from ([~term.cases[0]] for name, term in numbers.items() if f"{{{name}}}" in condition)
        yield from (list(term.cases.values()) for term in numbers.values())

    def _sort(self, name: str) -> str:
        """Return the sort of a variable, which the first letter of its name indicates."""
        return self._induction.sorts[name[0]]

    def _label(self, name: str, number: int) -> object:
        """Return an element's display name, which is its number in an ordered sort."""
        sort = self._sort(name)
        return number if sort in self._induction.ordered else f"{self._letters[sort]}{number + 1}"

    def _is_true(self, model: Any, formula: Proposition) -> bool:
        return bool(z3.is_true(model.eval(formula.to_z3(self._context))))

    def _minimal_atoms(self) -> Iterator[Atom]:
        """Yield a minimal set of true atoms, trying to falsify the last relations first."""
        undecided = list(self.state.atoms())[::-1]
        solve(self._solver)
        while undecided:
            model = self._solver.model()
            true = [atom for atom in undecided if self._is_true(model, atom.proposition)]
            self._add(*(~atom.proposition for atom in undecided if atom not in true))
            while true and not self._is_consistent(~true[0].proposition):
                yield true.pop(0)
            if true:
                self._add(~true.pop(0).proposition)
            solve(self._solver)
            undecided = true
