"""Ask Z3 for a model of a formula, and for the smallest one, before a deadline."""

from collections.abc import Sequence
from time import monotonic
from typing import Any

import z3

from seatrial.checker.proof.solver import solve, solver_limit
from seatrial.checker.proof.terms import value_in

SEED = 0


def sizes_of(variables: Sequence[Any]) -> list[Any]:
    """Return the terms to minimize: the sum of the integers' absolute values, then each of them."""
    sizes = [z3.If(term < 0, -term, term) for term in variables if z3.is_int(term)]
    return [z3.Sum(sizes), *sizes] if len(sizes) > 1 else sizes


def minimize(formula: Any, model: Any, sizes: Sequence[Any], deadline: float) -> tuple[Any, bool]:
    """Return the smallest model of `formula` found by `deadline`, and whether it is known to be minimal.

    Starting from `model`, the nonnegative terms in `sizes` are minimized one after the other. This bisects,
    because Z3's optimizer does not support quantifiers.
    """
    for size in sizes:
        lowest = 0
        while lowest < (highest := value_in(model, size)):
            middle = (lowest + highest) // 2
            result, smaller = solve_until(z3.And(formula, size <= middle), deadline)
            if result == z3.unknown:
                return model, False
            if result == z3.sat:
                model = smaller
            else:
                lowest = middle + 1
        formula = z3.And(formula, size == lowest)
    return model, True


def solve_until(formula: Any, deadline: float) -> tuple[Any, Any]:
    """Check a formula's satisfiability, giving up at the `time.monotonic` value `deadline`.

    Return ``(z3.sat, model)``, ``(z3.unsat, None)`` or ``(z3.unknown, reason)``.
    """
    solver = z3.Solver(ctx=formula.ctx)
    solver.set("random_seed", SEED)
    solver.set("timeout", solver_limit((deadline - monotonic()) * 1000))
    solver.add(formula)
    result = solve(solver)
    if result == z3.sat:
        return result, solver.model()
    return result, solver.reason_unknown() if result == z3.unknown else None
