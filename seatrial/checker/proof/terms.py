"""Evaluate and rewrite the terms of a lemma, so that they mean what they do in Python."""

import re
from collections import Counter
from collections.abc import Callable
from fractions import Fraction
from typing import Any

import z3

from seatrial.core.errors import WrongUsage
from seatrial.support.symbolic import DIAGRAM, free_variables, subterms

IRRATIONAL_DIGITS = 40
"""The number of decimal places to which irrational counterexample values are approximated."""

Value = bool | int | Fraction


class InvalidLemmaError(WrongUsage, TypeError):
    """A lemma is not a formula over integers, reals and Booleans, or Z3 cannot see what it means."""


class Approximation(Fraction):
    """A fraction that stands for an irrational number, and says so when it is shown."""

    def __str__(self) -> str:
        return f"about {float(self):.12g}"

    def __format__(self, specification: str, /) -> str:
        return format(float(self), specification) if specification else str(self)


def value_in(model: Any, term: Any) -> Value:
    """Return the value of a term in a model."""
    value = model.eval(term, model_completion=True)
    if z3.is_int_value(value):
        return int(value.as_long())
    if z3.is_algebraic_value(value):
        return Approximation(value.approx(IRRATIONAL_DIGITS).as_fraction())
    if z3.is_rational_value(value):
        return Fraction(value.numerator_as_long(), value.denominator_as_long())
    if z3.is_true(value) or z3.is_false(value):
        return bool(z3.is_true(value))
    raise InvalidLemmaError(f"{term} is {value}; use only integer, real and Boolean variables in a lemma")


def quotient(a: Any, b: Any) -> Any:
    """Return a Z3 term for Python's ``a // b``. Z3's own division rounds up if `b` is negative."""
    rounded = z3.ArithRef.__div__(a, b)
    return z3.If(z3.And(b < 0, z3.ArithRef.__mod__(a, b) > 0), rounded - 1, rounded)


def remainder(a: Any, b: Any) -> Any:
    """Return a Z3 term for Python's ``a % b``. Z3's own remainder is never negative."""
    rest = z3.ArithRef.__mod__(a, b)
    return z3.If(z3.And(b < 0, rest > 0), rest + b, rest)


def with_python_division(formula: Any) -> Any:
    """Return a formula whose divisions round as in Python, if one of its divisors may be negative."""
    if not re.search(r"\((div|mod) ", formula.sexpr()):  # much quicker than visiting its terms
        return formula
    operations = {z3.Z3_OP_IDIV: quotient, z3.Z3_OP_MOD: remainder}
    operands = [z3.Var(index, z3.IntSort(formula.ctx)) for index in range(2)]
    replacements = {
        kind: (term.decl(), operation(*operands))
        for term in filter(z3.is_int, subterms(formula))
        for kind, operation in operations.items()
        if z3.is_app_of(term, kind) and not (z3.is_int_value(term.arg(1)) and term.arg(1).as_long() > 0)
    }
    return z3.substitute_funs(formula, *replacements.values()) if replacements else formula


def short_names(variables: list[Any]) -> dict[str, str]:
    """Map the Z3 name of each variable to its name in reports.

    The marker of a variable's Venn diagram is removed, unless two variables would then have the same name.
    """
    names = {variable.decl().name(): DIAGRAM.sub("", variable.decl().name()) for variable in variables}
    counts = Counter(names.values())
    return {name: short if counts[short] == 1 else name for name, short in names.items()}


def with_short_names(formula: Any) -> Any:
    """Return a formula with the `short_names` of its free variables."""
    names = short_names(free_variables(formula))
    return renamed(formula, lambda symbol: names.get(symbol.name(), symbol.name()))


def renamed(formula: Any, name_of: Callable[[Any], str]) -> Any:
    """Return a formula whose free variables and functions have the names that `name_of` gives them."""
    applications = (term for term in subterms(formula) if z3.is_app_of(term, z3.Z3_OP_UNINTERPRETED))
    replacements = []
    for symbol in {term.decl().get_id(): term.decl() for term in applications}.values():
        name = name_of(symbol)
        if name != symbol.name():
            sorts = [symbol.domain(index) for index in range(symbol.arity())]
            function = z3.Function(name, *sorts, symbol.range())
            replacements.append((symbol, function(*map(z3.Var, range(len(sorts)), sorts))))
    return z3.substitute_funs(formula, *replacements) if replacements else formula
