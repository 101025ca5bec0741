"""Symbolic integers with Python semantics, for turning a model's arithmetic into Z3 formulas.

A function that uses only the supported operators runs unchanged on a `SymbolicInt`. Operations on which
Python and Z3 disagree raise TypeError:

- ``//`` and ``%`` by anything but a positive constant. Python floors, while Z3's division is Euclidean.
- ``/``, which is integer division in Z3.
- Conversion to bool (``if``, ``and``, ``or``, ``not``, ``min``, ``max``). Z3 would evaluate ``==`` as
  structural equality. Its own ``Sum`` and ``If`` return ordinary terms, which are refused only within
  `strict_truth_values`.
"""

import re
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from typing import Any, NoReturn
from weakref import WeakValueDictionary

import z3
from z3 import And, ArithRef, BoolRef, Int

from seatrial.support.bindings import Binding, rebound
from seatrial.support.context import set_variable

DIAGRAM = re.compile(r" in Venn\(.*?\)")
"""The end of a variable's name that tells diagrams apart. It is shown only where it is needed."""

ON_RESULT: ContextVar[Callable[[Any], Any] | None] = ContextVar("on_result", default=None)
"""A hook that replaces each new `SymbolicInt`. It is set while a lemma is run on plain integers."""

_IS_STRICT = ContextVar("is_strict", default=False)
_VARIABLES: "WeakValueDictionary[object, SymbolicInt]" = WeakValueDictionary()
_Z3_TRUTH_VALUE = BoolRef.__bool__


class SymbolicBool(BoolRef):  # type: ignore[misc]  # z3 ships no types
    """The result of comparing symbolic integers. It cannot be converted to bool, unless it is constant."""

    def __bool__(self) -> bool:
        return _constant_value(self)


class SymbolicInt(ArithRef):  # type: ignore[misc]  # z3 ships no types
    """A symbolic integer, accepted wherever Z3 accepts an integer expression."""

    hashed_terms: tuple[Any, ...] = ()
    """The terms with this variable that have been hashed outside a lemma."""
    has_fractions = False
    """Whether it has been combined with a real number, which may have been a float."""

    def __add__(self, other: object) -> "SymbolicInt":
        return _wrap_int(super().__add__(other))

    def __radd__(self, other: object) -> "SymbolicInt":
        return _wrap_int(super().__radd__(other))

    def __sub__(self, other: object) -> "SymbolicInt":
        return _wrap_int(super().__sub__(other))

    def __rsub__(self, other: object) -> "SymbolicInt":
        return _wrap_int(super().__rsub__(other))

    def __mul__(self, other: object) -> "SymbolicInt":
        return _wrap_int(super().__mul__(other))

    def __rmul__(self, other: object) -> "SymbolicInt":
        return _wrap_int(super().__rmul__(other))

    def __neg__(self) -> "SymbolicInt":
        return _wrap_int(super().__neg__())

    def __floordiv__(self, divisor: object) -> "SymbolicInt":
        quotient = super().__div__(_positive(divisor))
        return _wrap_int(quotient if self.is_int() else z3.ToInt(quotient))

    def __mod__(self, divisor: object) -> "SymbolicInt":
        return _wrap_int(super().__mod__(_positive(divisor)))

    def __ge__(self, other: object) -> SymbolicBool:
        return _wrap_bool(super().__ge__(other))

    def __gt__(self, other: object) -> SymbolicBool:
        return _wrap_bool(super().__gt__(other))

    def __le__(self, other: object) -> SymbolicBool:
        return _wrap_bool(super().__le__(other))

    def __lt__(self, other: object) -> SymbolicBool:
        return _wrap_bool(super().__lt__(other))

    def __eq__(self, other: object) -> SymbolicBool:  # a formula, as with z3's own
        return _wrap_bool(super().__eq__(other))

    def __ne__(self, other: object) -> SymbolicBool:  # a formula, as with z3's own
        return _wrap_bool(super().__ne__(other))

    def __hash__(self) -> int:
        for variable in _symbolic_ints_in(self):
            variable.hashed_terms += (self,)
        return int(super().__hash__())

    def __repr__(self) -> str:
        return DIAGRAM.sub("", super().__repr__())

    __str__ = __repr__

    def __bool__(self) -> bool:
        raise _bool_error(self)

    def _unsupported(self, *_: object) -> NoReturn:
        raise TypeError(
            f"{self} is a symbolic integer; use only +, -, *, and // or % by a positive constant. "
            "For example, write n * n for n ** 2, and (n + 1) // 2 for ceil(n / 2)"
        )

    __truediv__ = __rtruediv__ = __div__ = __rdiv__ = __rfloordiv__ = __rmod__ = _unsupported
    __pow__ = __rpow__ = __abs__ = __round__ = __divmod__ = __lshift__ = __rshift__ = _unsupported


def symbolic_int(name: str) -> SymbolicInt:
    """Return an unconstrained integer variable, which may be negative.

    It supports ``+``, ``-``, ``*``, comparisons, and ``//`` and ``%`` by a positive constant.

    Args:
        name: The name in statements and counterexamples. Equal names denote the same variable.

    Returns:
        A Z3 integer expression.

    Example:
        >>> symbolic_int("n") + 1
        n + 1
    """
    variable = _wrap_int(Int(name))
    if isinstance(variable, SymbolicInt):
        _VARIABLES[object()] = variable
    return variable


def non_negative(*numbers: SymbolicInt) -> Any:
    """Return the formula that all `numbers` are non-negative."""
    return And(*(number >= 0 for number in numbers))


def subterms(formula: Any) -> Iterator[Any]:
    """Yield each distinct part of a formula, including itself."""
    stack = [formula]
    visited = set()
    while stack:
        term = stack.pop()
        if term.get_id() not in visited:
            visited.add(term.get_id())
            stack.extend(term.children())
            yield term


def is_variable(term: Any) -> bool:
    return bool(z3.is_const(term) and z3.is_app_of(term, z3.Z3_OP_UNINTERPRETED))


def free_variables(formula: Any) -> list[Any]:
    """Return the free variables of a Z3 formula, sorted by name."""
    return sorted(filter(is_variable, subterms(formula)), key=lambda variable: variable.decl().name())


@contextmanager
def strict_truth_values() -> Iterator[None]:
    """Make Z3's own formulas raise TypeError on conversion to bool too, within the block and its thread."""
    with set_variable(_IS_STRICT, value=True), rebound([Binding(BoolRef, "__bool__", _truth_value)]):
        yield


def _truth_value(formula: Any) -> bool:
    """Convert a Z3 formula to bool. In strict mode, raise TypeError unless it is constant.

    Z3 itself would silently take ``Sum(a, b) == 2`` for False.
    """
    if isinstance(formula, SymbolicBool):
        return _constant_value(formula)
    # Two variables are compared by servers.index(x). The lemma is then run on samples.
    compares_variables = z3.is_eq(formula) and all(map(is_variable, formula.children()))
    if compares_variables or not _IS_STRICT.get():
        return bool(_Z3_TRUTH_VALUE(formula))
    return _constant_value(formula)


def _constant_value(formula: Any) -> bool:
    value = z3.simplify(formula)
    if not z3.is_true(value) and not z3.is_false(value):
        raise _bool_error(formula)
    return bool(z3.is_true(value))


def _symbolic_ints_in(term: Any) -> list[SymbolicInt]:
    """Return the latest live result of `symbolic_int` for each variable of a term."""
    latest = {variable.get_id(): variable for variable in _VARIABLES.values() if variable.ctx is term.ctx}
    return [latest[part.get_id()] for part in subterms(term) if part.get_id() in latest]


def _wrap_int(expression: Any) -> SymbolicInt:
    result = SymbolicInt(expression.as_ast(), expression.ctx)
    if result.is_real():
        for variable in _symbolic_ints_in(result):
            variable.has_fractions = True
    replace = ON_RESULT.get()
    return replace(result) if replace else result


def _wrap_bool(expression: Any) -> SymbolicBool:
    return SymbolicBool(expression.as_ast(), expression.ctx)


def _positive(divisor: object) -> int:
    if isinstance(divisor, int) and divisor > 0:
        return divisor
    raise TypeError(
        f"cannot divide a symbolic integer by {divisor}; use a positive constant, "
        "since Z3 and Python round differently otherwise"
    )


def _bool_error(formula: object) -> TypeError:
    return TypeError(
        f"{formula} is symbolic and has no truth value; use Z3's And, Or, Not and If instead of "
        "`and`, `or`, `not`, `if`, `in`, `min`, `max` and chains such as `a < b < c`"
    )
