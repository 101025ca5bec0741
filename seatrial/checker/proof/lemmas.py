"""Prove lemmas with Z3 by showing that their negation is unsatisfiable.

A lemma's free variables are universally quantified. Each premise is also checked for satisfiability, to
detect vacuous proofs. Every lemma gets a fresh Z3 context and a fixed seed, so results are reproducible.
"""

from collections.abc import Iterator, Mapping
from enum import Enum
from fractions import Fraction
from time import monotonic
from typing import Any

import z3
from attrs import Factory, frozen

from seatrial.checker.proof.solver import interruptible, solve
from seatrial.core.lemma import Lemma
from seatrial.support.former import former_fields

SEED = 0

IRRATIONAL_DIGITS = 12
"""The decimal precision to which irrational counterexample values are approximated."""

Value = bool | int | Fraction


class ProofOutcome(Enum):
    """The verdict on a lemma."""

    PROVED = "proved"
    """There is no counterexample, and every premise is satisfiable."""
    REFUTED = "refuted"
    """There is a counterexample."""
    VACUOUS = "vacuous"
    """There is no counterexample, but a premise is unsatisfiable."""
    UNKNOWN = "unknown"
    """Z3 gave up or timed out."""


@former_fields(told="explanation")
@frozen
class Proof:
    """The result of checking a lemma.

    A refuted lemma has a `counterexample` (variable values) and its `explanation`. A vacuous or unknown
    outcome has a `reason`.
    """

    lemma: Lemma
    outcome: ProofOutcome
    seconds: float
    counterexample: Mapping[str, Value] = Factory(dict)
    explanation: str | None = None
    reason: str | None = None

    @property
    def as_expected(self) -> bool:
        """Whether the outcome is the expected one. Some lemmas are deliberately false."""
        return self.outcome.value == self.lemma.expected

    def __str__(self) -> str:
        detail = self.explanation or self.reason
        return f"{self.lemma.name} is {self.outcome.value}" + (f": {detail}" if detail else "")


@interruptible()
def prove(lemma: Lemma, seconds: float = 10.0) -> Proof:
    """Prove a lemma or find a minimal counterexample, within about `seconds`.

    Minimization considers the sum of the integers' absolute values, then each integer in name order. If it
    times out, the counterexample is arbitrary.

    Raises:
        TypeError: If the lemma does not return a formula.
        KeyboardInterrupt: If the solver is interrupted.
    """
    start = monotonic()

    def finish(outcome: ProofOutcome, reason: str | None = None, **details: Any) -> Proof:
        return Proof(lemma, outcome, monotonic() - start, reason=reason, **details)

    def query(solver: Any, formula: Any) -> tuple[Any, Any]:
        return _solve(solver, formula, seconds - (monotonic() - start))

    claim = _formula(lemma)
    negation = z3.Not(claim)
    result, details = query(z3.Solver(ctx=claim.ctx), negation)
    if result == z3.unknown:
        return finish(ProofOutcome.UNKNOWN, f"Z3 gave up: {details}")
    if result == z3.sat:
        minimized, model = query(_minimizer(negation), negation)
        model = model if minimized == z3.sat else details
        counterexample = {str(variable): _value(model, variable) for variable in _variables(claim)}
        return finish(
            ProofOutcome.REFUTED,
            counterexample=counterexample,
            explanation=lemma.format_counterexample(counterexample),
        )
    for premise in _premises(claim):
        satisfiable, detail = query(z3.Solver(ctx=claim.ctx), premise)
        if satisfiable == z3.unsat:
            return finish(
                ProofOutcome.VACUOUS, f"its premise is unsatisfiable: {' '.join(str(premise).split())}"
            )
        if satisfiable == z3.unknown:
            return finish(
                ProofOutcome.UNKNOWN, f"Z3 could not decide whether its premise is satisfiable: {detail}"
            )
    return finish(ProofOutcome.PROVED)


def _formula(lemma: Lemma) -> Any:
    """Return the lemma's formula in a fresh context, unaffected by earlier lemmas."""
    claim = lemma.claim()
    if isinstance(claim, bool):
        claim = z3.BoolVal(claim)
    if not isinstance(claim, z3.BoolRef):
        raise TypeError(f"lemma {lemma.name} returned {claim!r}; return a Z3 formula instead")
    return claim.translate(z3.Context())


def _premises(claim: Any, *enclosing: Any) -> Iterator[Any]:
    """Yield each implication's premise, conjoined with the enclosing premises."""
    if z3.is_and(claim):
        for term in claim.children():
            yield from _premises(term, *enclosing)
    elif z3.is_implies(claim):
        premise, conclusion = claim.children()
        premises = (*enclosing, premise)
        yield z3.And(*premises) if enclosing else premise
        yield from _premises(conclusion, *premises)


def _minimizer(negation: Any) -> Any:
    """Return a solver that finds the smallest counterexample."""
    optimizer = z3.Optimize(ctx=negation.ctx)
    sizes = [z3.If(term < 0, -term, term) for term in _variables(negation) if z3.is_int(term)]
    for size in [z3.Sum(sizes), *sizes] if len(sizes) > 1 else sizes:
        optimizer.minimize(size)
    return optimizer


def _solve(solver: Any, formula: Any, seconds: float) -> tuple[Any, Any]:
    """Return Z3's result, with the model if sat or the reason if unknown."""
    solver.set("random_seed", SEED)
    solver.set("timeout", max(1, round(seconds * 1000)))
    solver.add(formula)
    result = solve(solver)
    if result == z3.sat:
        return result, solver.model()
    return result, solver.reason_unknown() if result == z3.unknown else None


def _variables(formula: Any) -> list[Any]:
    """Return the free variables, by name."""
    variables, stack, visited = {}, [formula], set()
    while stack:
        term = stack.pop()
        if term.get_id() not in visited:
            visited.add(term.get_id())
            stack.extend(term.children())
            if z3.is_const(term) and term.decl().kind() == z3.Z3_OP_UNINTERPRETED:
                variables[str(term)] = term
    return [variables[name] for name in sorted(variables)]


def _value(model: Any, variable: Any) -> Value:
    value = model.eval(variable, model_completion=True)
    if z3.is_int_value(value):
        return int(value.as_long())
    if z3.is_algebraic_value(value):
        value = value.approx(IRRATIONAL_DIGITS)
    if z3.is_rational_value(value):
        return Fraction(value.numerator_as_long(), value.denominator_as_long())
    if z3.is_true(value) or z3.is_false(value):
        return bool(z3.is_true(value))
    raise TypeError(f"{variable} is {value}; use only integer, real and Boolean variables in a lemma")
