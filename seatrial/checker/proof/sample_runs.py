"""Run a lemma's function on the values of a sample.

A *plain run* replaces all variables by their values. A *partial run* gives values only to the terms that the
function hashes, formats or compares, so its result is still a formula about the rest.
"""

from collections.abc import Callable, Sequence
from functools import cache
from typing import Any

import z3
from attrs import frozen
from z3 import Distinct  # by value: a run also replaces the attribute of the module

from seatrial.checker.proof.terms import Value, value_in, with_python_division
from seatrial.support.bindings import (
    Binding,
    converted,
    converted_value,
    is_cached_function,
    reads_iterator,
    rebound,
    trial_call,
)
from seatrial.support.claim_call import ClaimCall
from seatrial.support.symbolic import ON_RESULT, free_variables, is_variable

Z3_INTEGERS = (z3.Int, z3.Ints, z3.IntVector)


class _DistinctInt(int):
    """An int that is a separate object for each variable, so that ``x is not y`` holds for equal values."""


@frozen
class SampleRunner:
    """Calls a lemma's function, `claim`, with the values of a sample in place of its Z3 variables.

    Attributes:
        bindings: The Python variables that the function can read. They are replaced during a call.
        bound: The names of the quantified variables, which always stay symbolic.
        keeps_identity: Whether two variables with the same plain value are still different objects.
    """

    claim: Callable[[], Any]
    bindings: Sequence[Binding]
    bound: set[str]
    keeps_identity: bool

    def is_quantified(self, term: Any) -> bool:
        return bool(self.bound) and any(part.decl().name() in self.bound for part in free_variables(term))

    def run(self, model: Any, *, is_plain: bool) -> tuple[ClaimCall, list[Any]]:
        """Call the function with the values of a Z3 model, in a plain run or else a partial one.

        Return the record of the call, whose result is None if it failed, and the Z3 variables that were
        replaced by plain integers.
        """
        variables: list[Any] = []

        def value_of(term: Any) -> Value:
            return value_in(model, with_python_division(term))

        def make_plain(value: Any) -> Any:
            if any(value is function for function in Z3_INTEGERS):
                return lambda *names: converted_value(value(*names), make_plain)
            if not z3.is_int(value) or self.is_quantified(value):
                return _substitute(value)
            if is_variable(value):
                variables.append(value)
            return _DistinctInt(value_of(value)) if self.keeps_identity else value_of(value)

        def claim() -> Any:
            with rebound(converted(self.bindings, make_plain if is_plain else _substitute)):
                return self.claim()

        call = ClaimCall(value_of)
        token = ON_RESULT.set(make_plain if is_plain else None)
        try:
            with trial_call():
                if not reads_iterator(self.bindings):
                    call.run(claim)
        finally:
            ON_RESULT.reset(token)
        return call, variables


def _substitute(value: Any) -> Any:
    """Return the object that a sample run uses in place of `value`, which is usually `value` itself.

    A cached function gets an empty cache and a solver is copied, so that the originals keep nothing from the
    run. Z3's `Distinct` is replaced by a version that accepts plain integers.
    """
    if is_cached_function(value):
        return cache(value.__wrapped__)
    if isinstance(value, z3.Solver):
        solver = z3.Solver(ctx=value.ctx)
        solver.add(value.assertions())
        return solver
    return _distinct if value is Distinct else value


def _distinct(*terms: Any) -> Any:
    return Distinct(*converted_value(terms, lambda term: z3.IntVal(term) if isinstance(term, int) else term))
