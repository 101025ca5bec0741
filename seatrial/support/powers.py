"""Z3 terms for Python's ``**``, in which a negative exponent gives a fraction.

Z3's own power of two integers is a real number in some releases, and a rounded integer in others.
"""

from typing import Any

import z3

_POWER, _REFLECTED_POWER = z3.ArithRef.__pow__, z3.ArithRef.__rpow__


def python_power(base: Any, exponent: Any) -> Any:
    """Return a term for ``base ** exponent``. One of the two may be a plain number."""
    power = _POWER(base, exponent) if z3.is_arith(base) else _REFLECTED_POWER(exponent, base)
    base, exponent = power.children()
    if not exponent.is_int():
        return power
    if z3.is_int_value(exponent) and exponent.as_long() > 0:
        return power if power.is_int() else z3.ToInt(power)
    whole = _POWER(base, _magnitude(exponent))
    whole = whole if whole.is_real() else z3.ToReal(whole)
    # Z3 may leave 0 ** 0 undefined.
    return z3.If(exponent < 0, 1 / whole, z3.If(exponent == 0, 1, whole))


def power_operands(term: Any) -> tuple[Any, Any] | None:
    """Return the base and the exponent if `python_power` has spelled out a term by cases, or else None."""
    if not (z3.is_app_of(term, z3.Z3_OP_ITE) and z3.is_div(term.arg(1)) and z3.is_lt(term.arg(0))):
        return None
    whole = term.arg(1).arg(1)
    power = whole.arg(0) if z3.is_to_real(whole) else whole
    if not z3.is_app_of(power, z3.Z3_OP_POWER):
        return None
    operands = power.arg(0), term.arg(0).arg(0)
    return operands if term.eq(python_power(*operands)) else None


def is_rounded_power(term: Any) -> bool:
    """Return whether a term is an integer power whose exponent may be negative, and which Z3 then rounds."""
    if not (z3.is_app_of(term, z3.Z3_OP_POWER) and term.is_int()):
        return False
    exponent = term.arg(1)
    if z3.is_app_of(exponent, z3.Z3_OP_ITE):
        return not exponent.eq(_magnitude(exponent.arg(2)))
    return not (z3.is_int_value(exponent) and exponent.as_long() >= 0)


def _magnitude(term: Any) -> Any:
    return z3.If(term < 0, -term, term)
