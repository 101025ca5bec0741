"""Numbers that behave as Python's do, and record everything that a function learns about them.

An `Integer` has a value and an SMT-LIB term. A comparison returns an ordinary bool, and adds its outcome to
the `Path`. Any operation that has no term *fixes* its operands: the path then applies only to their present
values. A deterministic function therefore does the same for all arguments that satisfy the path's conditions.

`Integer` is no subclass of int, because C code would read the value of one without recording that.
"""

import math
import operator
from collections.abc import Callable
from typing import Any

from attrs import Factory, define

from seatrial.support.text import say

MAX_CONDITIONS = 300
MAX_TERM_LENGTH = 10_000
"""The limits beyond which a path stands only for the arguments that it ran on."""

MAX_EXPONENT = 16

MAX_DENOMINATOR = 1024
"""Floats such as 0.5 and 0.75 count as exact fractions. Those that are rounded, such as 0.1, do not."""

COMPARISONS = {"eq": "=", "ne": "distinct", "lt": "<", "le": "<=", "gt": ">", "ge": ">="}
ARITHMETIC = {"add": "+", "sub": "-", "mul": "*", "floordiv": "div", "mod": "mod"}
SHIFTS = {"lshift": "mul", "rshift": "floordiv"}

AS_INDEX = say("range(n), an index or a function such as math.comb needs the value of a number")
AS_KEY = say("a set, a dictionary or a cache needs the value of a number; use a tuple or a list")
AS_TEXT = say("a number is converted to text")
AS_INT = say("int() needs the value of a number; use // or math.trunc instead")
AS_FLOAT = say("floats need the value of a number, as in math.sqrt(n) or 2 / 3 * n, but not in 2 * n / 3")
AS_OPERAND = say("an operation needs the value of a number, as 2 ** n, a & b and Fraction(n, 3) do")
TOO_LONG = say("a loop or a recursion depends on a number")


@define
class Path:
    """The conditions on the arguments under which one call takes its course.

    Attributes:
        conditions: SMT-LIB formulas, as the keys of a dictionary, which keeps their order.
        narrowed_by: The first reason for which a value was fixed.
        has_fractions: Whether an exact fraction has stood in for a float.
        is_recording: False after the call, and once the path has become too long.
    """

    conditions: dict[str, None] = Factory(dict)
    narrowed_by: str | None = None
    has_fractions: bool = False
    is_recording: bool = True

    def require(self, condition: str) -> None:
        if self.is_recording:
            self.conditions[condition] = None
            if len(self.conditions) > MAX_CONDITIONS:
                self.abandon()

    def abandon(self) -> None:
        self.narrowed_by = self.narrowed_by or TOO_LONG
        self.is_recording = False


class _Number:
    """The operations that integers and fractions share. The binary operators are added below."""

    def __getattr__(self, name: str) -> Any:
        return getattr(_fixed(self, AS_OPERAND), name)

    def __bool__(self) -> bool:
        return bool(_apply("ne", self, 0))

    def __hash__(self) -> int:
        return hash(_fixed(self, AS_KEY))

    def __repr__(self) -> str:
        return repr(_fixed(self, AS_TEXT))

    def __format__(self, specification: str) -> str:
        return format(_fixed(self, AS_TEXT), specification)

    def __int__(self) -> int:
        return int(_fixed(math.trunc(self), AS_INT))

    def __float__(self) -> float:
        return float(_fixed(self, AS_FLOAT))

    def __copy__(self) -> Any:
        return self

    def __deepcopy__(self, _copies: object) -> Any:
        return self

    def __pos__(self) -> Any:
        return self

    def __neg__(self) -> Any:
        return _apply("sub", 0, self)

    def __abs__(self) -> Any:
        return -self if _apply("lt", self, 0) else self

    def __divmod__(self, other: Any) -> Any:
        return self // other, self % other

    def __rdivmod__(self, other: Any) -> Any:
        return other // self, other % self

    def __trunc__(self) -> Any:
        return math.ceil(self) if _apply("lt", self, 0) else math.floor(self)

    def __ceil__(self) -> Any:
        return -math.floor(-self)

    def __floor__(self) -> Any:
        numerator, denominator = _parts(self)
        return numerator // denominator

    def __round__(self, digits: int | None = None) -> Any:
        if digits is not None:
            return round(_fixed(self, AS_OPERAND), digits)
        numerator, denominator = _parts(self)
        nearest, rest = divmod(2 * numerator + denominator, 2 * denominator)
        return nearest - nearest % 2 if rest == 0 else nearest  # a tie goes to the even neighbour


class Integer(_Number):
    """An int that depends on the arguments."""

    __class__ = int  # type: ignore[assignment]  # for isinstance

    def __init__(self, present: int, term: str, path: Path) -> None:
        self.present = present
        self.term = term
        self.path = path

    def __index__(self) -> int:
        return int(_fixed(self, AS_INDEX))

    def __invert__(self) -> Any:
        return -self - 1


class _Ratio(_Number):
    """The exact value of a float, as two integers of which the second is positive."""

    __class__ = float  # type: ignore[assignment]  # for isinstance

    def __init__(self, top: Any, bottom: Any) -> None:
        self.parts = (top, bottom)
        for part in self.parts:
            if isinstance(part, Integer):
                part.path.has_fractions = True

    def is_integer(self) -> bool:
        return bool(_apply("mod", self, 1) == 0)


def _fixed(number: Any, reason: str) -> Any:
    """Return the plain value of a number, and restrict its path to that value."""
    if isinstance(number, _Ratio):
        top, bottom = number.parts
        return _fixed(top, reason) / _fixed(bottom, reason)
    if not isinstance(number, Integer):
        return number
    if number.path.is_recording:
        number.path.narrowed_by = number.path.narrowed_by or reason
        number.path.require(f"(= {number.term} {_term(number.present)})")
    return number.present


def _term(number: Any) -> str:
    if isinstance(number, Integer):
        return number.term
    return str(int(number)) if number >= 0 else f"(- {-number})"


def _parts(number: Any) -> tuple[Any, Any]:
    if isinstance(number, _Ratio):
        return number.parts
    return (number, 1) if isinstance(number, int) else number.as_integer_ratio()


def _is_exact(number: Any) -> bool:
    if type(number) is float:
        return math.isfinite(number) and number.as_integer_ratio()[1] <= MAX_DENOMINATOR
    return isinstance(number, int | _Ratio)


def _apply(name: str, left: Any, right: Any) -> Any:
    """Return the result of the binary operator of a name, such as ``add``."""
    function = getattr(operator, f"__{name}__")
    if type(right) is int and right > 0 and (result := _as_arithmetic(name, left, right)) is not None:
        return result
    if name in COMPARISONS and type(right) is float and not math.isfinite(right):
        return function(0, right)
    if name in (*COMPARISONS, *ARITHMETIC, "truediv") and _is_exact(left) and _is_exact(right):
        if name != "truediv" and isinstance(left, int) and isinstance(right, int):
            return _apply_to_integers(name, left, right)
        return _apply_to_fractions(name, left, right)
    reason = AS_FLOAT if float in (type(left), type(right)) else AS_OPERAND
    return function(_fixed(left, reason), _fixed(right, reason))


def _as_arithmetic(name: str, left: Any, constant: int) -> Any:
    """Return the result of a power, a shift or a mask of the lowest bits, or None for other operations."""
    if name == "pow" and constant <= MAX_EXPONENT:
        return math.prod([left] * constant)
    if name in SHIFTS and isinstance(left, int):
        return _apply(SHIFTS[name], left, 2**constant)
    if name == "and" and isinstance(left, int) and (constant + 1).bit_count() == 1:
        return left % (constant + 1)
    return None


def _apply_to_integers(name: str, left: Any, right: Any) -> Any:
    if name == "mod" and _is_live(right):  # Z3 does better with one nonlinear operation than with two
        return left - left // right * right
    # SMT-LIB agrees with Python only on positive divisors, so a zero one needs a path of its own too.
    if name in ("floordiv", "mod") and right <= 0 and right != 0:
        return -left // -right if name == "floordiv" else -(-left % -right)
    values = [number.present if isinstance(number, Integer) else number for number in (left, right)]
    result = getattr(operator, name)(*values)
    # A number that a cache has kept from an earlier call is a constant in this one.
    paths = [number.path for number in (left, right) if _is_live(number)]
    if not paths:
        return result
    operands = " ".join(
        _term(number if _is_live(number) else value)
        for number, value in zip((left, right), values, strict=True)
    )
    if name in COMPARISONS:
        condition = f"({COMPARISONS[name]} {operands})"
        paths[0].require(condition if result else f"(not {condition})")
        return result
    if len(operands) > MAX_TERM_LENGTH:
        paths[0].abandon()
    return Integer(result, f"({ARITHMETIC[name]} {operands})", paths[0])


def _is_live(number: Any) -> bool:
    return isinstance(number, Integer) and number.path.is_recording


def _apply_to_fractions(name: str, left: Any, right: Any) -> Any:
    a, b = _parts(left)
    c, d = _parts(right)
    if name == "mul":
        return _Ratio(a * c, b * d)
    if name == "truediv":
        if c == 0:
            raise ZeroDivisionError("division by zero")
        return _Ratio(a * d, b * c) if c > 0 else _Ratio(-a * d, -b * c)
    result = getattr(operator, name)(a * d, c * b)
    if name in COMPARISONS:
        return result
    return _Ratio(result, 1 if name == "floordiv" else b * d)


def _method(name: str, *, is_reflected: bool = False) -> Callable[[Any, Any], Any]:
    return lambda self, other: _apply(name, other, self) if is_reflected else _apply(name, self, other)


for _name in COMPARISONS:
    setattr(_Number, f"__{_name}__", _method(_name))
for _name in (*ARITHMETIC, "truediv", "pow", *SHIFTS, "and", "or", "xor"):
    setattr(_Number, f"__{_name}__", _method(_name))
    setattr(_Number, f"__r{_name}__", _method(_name, is_reflected=True))
