"""Derive a lemma's definitions, statement and small instances from the formula that Z3 receives."""

from collections.abc import Iterator
from typing import Any

import z3
from attrs import frozen

from seatrial.checker.proof._source import source_lines
from seatrial.checker.proof.lemmas import Proof, ProofOutcome, formula_of, open_quantifier, small_models
from seatrial.checker.proof.notation import COMPARISON, CONNECTIVE, Notation, evaluate_definitions
from seatrial.checker.proof.solver import interruptible
from seatrial.checker.proof.terms import quotient, remainder
from seatrial.support.symbolic import free_variables

INSTANCES = 3


@frozen
class Exposition:
    """A lemma written out for reports, as lines of mathematical notation.

    Attributes:
        definitions: The definitions that the statement uses.
        statement: The lemma's formula.
        instances: Small values that satisfy the premise. Only a proved lemma has any.
        source: For a lemma that has parameters, the Python source of its definitions and of itself. The other
            fields are then empty.
    """

    definitions: tuple[str, ...]
    statement: tuple[str, ...]
    instances: tuple[str, ...]
    source: tuple[str, ...] = ()


@interruptible()
def exposition_of(proof: Proof) -> Exposition:
    """Return the definitions, the statement and small instances of a checked lemma, for its report."""
    if proof.lemma.variables:
        shown = (*proof.lemma.definitions.values(), proof.lemma.claim)
        return Exposition((), (), (), tuple(line for function in shown for line in source_lines(function)))
    claim = formula_of(proof.lemma)
    functions = {"quotient": quotient, "remainder": remainder, **proof.lemma.definitions}
    notation = Notation(tuple(evaluate_definitions(functions, claim.ctx)))
    statement = tuple(_statement(claim, notation))
    instances = tuple(_instances(claim, notation)) if proof.outcome is ProofOutcome.PROVED else ()
    definitions = [
        f"{notation.call(item.name, item.parameters)} := {notation.expand(item.body)[0]}"
        for item in notation.used  # grows when one definition uses another
        if not z3.is_const(item.body)
    ]
    return Exposition(tuple(sorted(definitions)), statement, instances)


def _statement(claim: Any, notation: Notation) -> Iterator[str]:
    if variables := free_variables(claim):
        yield f"∀ {notation.declare(variables)}:"
    prefix = ""
    if z3.is_implies(claim):
        premise, claim = claim.children()
        yield f"  {notation.write(premise, CONNECTIVE)}"
        prefix = "  ⇒ "
    first, *others = notation.operands(claim) if z3.is_and(claim) and claim.num_args() else [claim]
    yield prefix + notation.write(first, COMPARISON)
    for other in others:
        yield f"{' ' * len(prefix)}∧ {notation.write(other, COMPARISON)}"


def _instances(claim: Any, notation: Notation) -> Iterator[str]:
    """Yield a line of ``name = value`` pairs for each of a few small solutions of the claim's premise.

    A line also has the values of the terms that the conclusion compares.
    """
    variables = free_variables(claim)
    premise, conclusion = (
        claim.children() if z3.is_implies(claim) else (z3.BoolVal(val=True, ctx=claim.ctx), claim)
    )
    named = [item.body for item in notation.used if not item.parameters and not z3.is_const(item.body)]
    # Named sizes stand in for the variables that they add up.
    summarized = {item.get_id() for term in named if z3.is_int(term) for item in free_variables(term)}
    terms = [
        *(item for item in variables if item.get_id() not in summarized),
        *named,
        *_quantities(conclusion, set(map(str, variables))),
    ]
    for model in small_models(premise, variables, INSTANCES if variables else 0):
        values = [(variable, model.eval(variable, model_completion=True)) for variable in variables]
        instance = Notation(notation.definitions, values)
        equations = {}
        for term in terms:
            value = instance.evaluate(term)
            if any(map(term.eq, variables)) or z3.is_int_value(value) or z3.is_rational_value(value):
                equations[instance.write(term)] = value
        yield ", ".join(f"{name} = {value}" for name, value in equations.items())


def _quantities(formula: Any, known: set[str]) -> Iterator[Any]:
    """Yield a formula's outermost arithmetic terms that have variables, all of them named in `known`."""
    if z3.is_arith(formula):
        names = set(map(str, free_variables(formula)))
        if names and names <= known:
            yield formula
    elif z3.is_quantifier(formula):
        yield from _quantities(open_quantifier(formula), known)
    else:
        for operand in formula.children():
            yield from _quantities(operand, known)
