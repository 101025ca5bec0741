"""Numbers that behave as Python's do, and record everything that a function learns about them.

An `Integer` has a value and an SMT-LIB term. A comparison returns an ordinary bool, and adds its outcome to
the `Path`. Any operation that has no term *fixes* its operands: the path then applies only to their present
values. A deterministic function therefore does the same for all arguments that satisfy the path's conditions.

`Integer` is no subclass of int, because C code would read the value of one without recording that. A
float is a `Ratio`, which is not rounded; `_rounding` finds out where that makes no difference.
"""

import math
import operator
from collections.abc import Callable
from fractions import Fraction
from importlib import import_module
from typing import Any

from attrs import Factory, define

from seatrial.support.text import say

MAX_CONDITIONS = 300
MAX_TERM_LENGTH = 10_000
"""The limits beyond which a path stands only for the arguments that it ran on."""

MAX_EXPONENT = 16

MAX_DENOMINATOR = 1024
"""Constants such as 0.5 and 0.75, which are multiples of its inverse, count as not rounded."""

MAX_DECIMAL = 10**6
"""A constant such as 66.7 or 2 / 3 stands for the fraction that was meant, up to this denominator."""

MIN_DECIMAL = 1e-30
"""Smaller constants get no fraction, because a product of them could underflow."""

COMPARISONS = {"eq": "=", "ne": "distinct", "lt": "<", "le": "<=", "gt": ">", "ge": ">="}
ARITHMETIC = {"add": "+", "sub": "-", "mul": "*", "floordiv": "div", "mod": "mod"}
SHIFTS = {"lshift": "mul", "rshift": "floordiv"}

AS_INDEX = say("range(n), an index or a function such as math.comb needs the value of a number")
AS_KEY = say("a set, a dictionary or a cache needs the value of a number; use a tuple or a list")
AS_TEXT = say("a number is converted to text")
AS_INT = say("int() needs the value of a number; use // or math.trunc instead")
AS_FLOAT = say("float(n), a power or a function such as math.sqrt needs the value of a number")
AS_OPERAND = say("an operation needs the value of a number, as 2 ** n, a & b and Fraction(n, 3) do")
TOO_LONG = say("a loop or a recursion depends on a number")


@define
class Path:
    """The conditions on the arguments under which one call takes its course.

    Attributes:
        conditions: SMT-LIB formulas, as the keys of a dictionary, which keeps their order.
        narrowed_by: The first reason for which a value was fixed.
        has_fractions: Whether an exact fraction has stood in for a float.
        may_approximate: Whether a rounded constant such as 0.1, or the result of `int`, may get a term.
            Otherwise it fixes its operand.
        is_approximate: Whether one of those two has got a term.
        comparisons: The pairs of numbers that must compare in Python as their fractions do, for floats to
            take this path too. A number that must not be rounded at all is paired with None.
        is_recording: False after the call, and once the path has become too long.
    """

    conditions: dict[str, None] = Factory(dict)
    narrowed_by: str | None = None
    has_fractions: bool = False
    may_approximate: bool = True
    is_approximate: bool = False
    comparisons: list[tuple[Any, Any]] = Factory(list)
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
        numerator, denominator = parts_of(self)
        floor = numerator // denominator
        if isinstance(self, Ratio):
            _rely_on(self, floor)
            _rely_on(self, floor + 1)
        return floor

    def __round__(self, digits: int | None = None) -> Any:
        if digits is not None:
            return round(_fixed(self, AS_OPERAND), digits)
        numerator, denominator = parts_of(self)
        nearest, rest = divmod(2 * numerator + denominator, 2 * denominator)
        if isinstance(self, Ratio):
            _rely_on(self, nearest - 0.5)
            _rely_on(self, nearest + 0.5)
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


class Ratio(_Number):
    """The exact value of a float, as two integers of which the second is positive.

    `origin` has the name of the operator and the two operands that gave it.
    """

    __class__ = float  # type: ignore[assignment]  # for isinstance

    def __init__(self, top: Any, bottom: Any, origin: tuple[str, Any, Any]) -> None:
        self.parts = (top, bottom)
        self.origin = origin
        for part in self.parts:
            if isinstance(part, Integer):
                part.path.has_fractions = True

    def is_integer(self) -> bool:
        return bool(math.floor(self) == self)


def _path_of(*numbers: Any) -> Path:
    """Return the path that is recording some numbers, or a new one if they are all constants."""
    parts = [part for number in numbers if isinstance(number, _Number) for part in parts_of(number)]
    return next((part.path for part in parts if _is_live(part)), Path())


def _rely_on(left: Any, right: Any) -> None:
    """Add a pair to the `comparisons` of its path."""
    _path_of(left, right).comparisons.append((left, right))


def _approximates(*numbers: Any) -> bool:
    """Mark the path of some numbers as approximate if it may be, and return whether it is."""
    path = _path_of(*numbers)
    path.is_approximate = path.may_approximate
    return path.is_approximate


def _fixed(number: Any, reason: str) -> Any:
    """Return the plain value of a number, and restrict its path to that value."""
    if isinstance(number, Ratio):
        _rely_on(number, None)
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


def parts_of(number: Any) -> tuple[Any, Any]:
    """Return the numerator and the denominator of a number."""
    if isinstance(number, Ratio):
        return number.parts
    if isinstance(number, int):
        return number, 1
    meant = Fraction(number).limit_denominator(MAX_DECIMAL)
    return (meant if float(meant) == number else number).as_integer_ratio()


def _has_parts(number: Any, other: Any) -> bool:
    """Return whether a fraction may stand for a number, in an operation with another."""
    if type(number) is not float:
        return isinstance(number, int | Ratio)
    is_exact = math.isfinite(number) and number.as_integer_ratio()[1] <= MAX_DENOMINATOR
    return is_exact or (MIN_DECIMAL < abs(number) < math.inf and _approximates(other))


def _apply(name: str, left: Any, right: Any) -> Any:
    """Return the result of the binary operator of a name, such as ``add``."""
    function = getattr(operator, f"__{name}__")
    if type(right) is int and right > 0 and (result := _as_arithmetic(name, left, right)) is not None:
        return result
    if name in COMPARISONS and type(right) is float and not math.isfinite(right):
        return function(0, right)
    if name in (*COMPARISONS, *ARITHMETIC, "truediv") and _has_parts(left, right) and _has_parts(right, left):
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
    a, b = parts_of(left)
    c, d = parts_of(right)
    origin = name, left, right
    if name == "mul":
        return Ratio(a * c, b * d, origin)
    if name == "truediv":
        if right == 0:
            raise ZeroDivisionError("division by zero")
        return Ratio(a * d, b * c, origin) if c > 0 else Ratio(-a * d, -b * c, origin)
    result = getattr(operator, name)(a * d, c * b)
    if name in COMPARISONS:
        _rely_on(left, right)
        return result
    ratio = Ratio(result, 1 if name == "floordiv" else b * d, origin)
    if name in {"floordiv", "mod"}:
        _rely_on(ratio, None)
    return ratio


class _IntType(type):
    def __call__(cls, *args: Any, **kwargs: Any) -> Any:
        if len(args) == 1 and not kwargs and isinstance(args[0], _Number) and _approximates(*args):
            return math.trunc(*args)
        return int(*args, **kwargs)

    def __instancecheck__(cls, instance: object) -> bool:
        return isinstance(instance, int)

    @property
    def dtype(cls) -> Any:
        """Keep the meaning of ``dtype=int``. An array of objects would neither truncate nor overflow."""
        return import_module("numpy").dtype(int)


class RecordingInt(int, metaclass=_IntType):
    """Stands in for the name ``int`` in a lemma. The real one accepts only a plain result of `__int__`."""


def _method(name: str, *, is_reflected: bool = False) -> Callable[[Any, Any], Any]:
    return lambda self, other: _apply(name, other, self) if is_reflected else _apply(name, self, other)


for _name in COMPARISONS:
    setattr(_Number, f"__{_name}__", _method(_name))
for _name in (*ARITHMETIC, "truediv", "pow", *SHIFTS, "and", "or", "xor"):
    setattr(_Number, f"__{_name}__", _method(_name))
    setattr(_Number, f"__r{_name}__", _method(_name, is_reflected=True))
