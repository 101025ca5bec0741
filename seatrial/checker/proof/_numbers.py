"""Symbolic numbers for concolic execution: they compute as Python's do, and record the path conditions.

A lemma's function is ordinary Python, so Z3 cannot read it. It is run on `Integer` arguments instead, each of
which has both a concrete value and an SMT-LIB term. Arithmetic builds larger terms. A comparison returns an
ordinary bool, and adds its outcome to the `Path` as a condition.

For example, ``n // 2 < 3`` with n = 4 returns True, and records ``(< (div x0 2) 3)``. An operation that has
no term, such as ``range(n)``, *fixes* its operand: it records ``(= x0 4)``, so that the path covers only that
value.

The invariant is that a deterministic function takes the same path for all arguments that satisfy the recorded
conditions. `Integer` is therefore not a subclass of int, whose value C code could read without recording it.
A float is represented by a `Ratio`, which is not rounded; `_rounding` decides where that makes no difference.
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
"""A path with more conditions, or with a longer term, is abandoned; see `Path.abandon`."""

MAX_EXPONENT = 16
"""The largest constant power that is expanded to a product."""

MAX_DENOMINATOR = 1024
"""A float constant that is a multiple of 1/1024, such as 0.5 or 0.75, counts as exact."""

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
    """The path condition of one call: what other arguments must satisfy to take the same branches.

    Attributes:
        conditions: SMT-LIB formulas, as the keys of a dictionary, which keeps their order.
        narrowed_by: The first reason why the path was restricted to a number's concrete value, if any.
        has_fractions: Whether an exact fraction was used in place of a float.
        may_approximate: Whether an operation with a rounded constant such as 0.1, or a call of `int`, may
            stay symbolic. Otherwise it fixes its operand.
        is_approximate: Whether such an operation has stayed symbolic.
        comparisons: The pairs of numbers that must compare as floats in the same way as they do as fractions,
            for floats to take this path too. A number that must not be rounded at all is paired with None.
        is_recording: False after the call, and once the path has been abandoned.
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
        """Stop recording because the path is too long. It then covers only the arguments of this call."""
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
    """A symbolic int: the concrete value `present`, and the SMT-LIB `term` that computes it.

    Operations on it record their conditions in `path`.
    """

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
    """A symbolic float, represented without rounding as the fraction ``top / bottom``.

    Each of the two is an int or an `Integer`, and `bottom` is positive. `origin` is the operation that
    produced the number: the name of the operator, and its two operands.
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
    """Return the path to which the symbolic `numbers` belong, or a throwaway path if all are constants."""
    parts = [part for number in numbers if isinstance(number, _Number) for part in parts_of(number)]
    return next((part.path for part in parts if _is_live(part)), Path())


def _rely_on(left: Any, right: Any) -> None:
    """Record that the path is valid for floats only if rounding does not change how two numbers compare.

    If `right` is None, record that `left` must not be rounded at all.
    """
    _path_of(left, right).comparisons.append((left, right))


def _approximates(*numbers: Any) -> bool:
    """Return whether an inexact operation on `numbers` may stay symbolic, and if so mark their path.

    See `Path.may_approximate` and `Path.is_approximate`.
    """
    path = _path_of(*numbers)
    path.is_approximate = path.may_approximate
    return path.is_approximate


def _fixed(number: Any, reason: str) -> Any:
    """Return the concrete value of a number, and add the path condition that it has exactly this value.

    `reason` tells the user which operation needed the value. A plain number is returned unchanged.
    """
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
    """Return whether `number` can be treated as an exact fraction in an operation with `other`.

    Accepting a rounded constant such as 0.1 marks the path of `other` as approximate.
    """
    if type(number) is not float:
        return isinstance(number, int | Ratio)
    is_exact = math.isfinite(number) and number.as_integer_ratio()[1] <= MAX_DENOMINATOR
    return is_exact or (MIN_DECIMAL < abs(number) < math.inf and _approximates(other))


def _apply(name: str, left: Any, right: Any) -> Any:
    """Apply the binary operator `name`, such as ``add`` or ``lt``, to numbers that may be symbolic.

    A comparison returns a bool and records its outcome. Arithmetic returns a symbolic number. Any other
    operation fixes both operands, and returns the plain result.
    """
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
    """Compute ``left ** constant``, a shift, or a mask such as ``left & 7`` with symbolic arithmetic.

    `name` is the operator's name. Return None if the operation has no such equivalent.
    """
    if name == "pow" and constant <= MAX_EXPONENT:
        return math.prod([left] * constant)
    if name in SHIFTS and isinstance(left, int):
        return _apply(SHIFTS[name], left, 2**constant)
    if name == "and" and isinstance(left, int) and (constant + 1).bit_count() == 1:
        return left % (constant + 1)
    return None


def _apply_to_integers(name: str, left: Any, right: Any) -> Any:
    """Apply the comparison or arithmetic operator `name` to two integers, of which any may be symbolic."""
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
    """Return whether a number is an `Integer` whose path is still being recorded."""
    return isinstance(number, Integer) and number.path.is_recording


def _apply_to_fractions(name: str, left: Any, right: Any) -> Any:
    """Apply the operator `name` to two numbers as exact fractions. Return a bool or a `Ratio`."""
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
    """The metaclass that makes `RecordingInt` act as ``int`` in calls and in ``isinstance``."""

    def __call__(cls, *args: Any, **kwargs: Any) -> Any:
        if len(args) == 1 and not kwargs and isinstance(args[0], _Number) and _approximates(*args):
            return math.trunc(*args)
        return int(*args, **kwargs)

    def __instancecheck__(cls, instance: object) -> bool:
        return isinstance(instance, int)

    @property
    def dtype(cls) -> Any:
        """NumPy's integer type, so that ``dtype=int`` keeps its meaning inside a lemma.

        NumPy would otherwise create an array of objects, which neither truncates nor overflows.
        """
        return import_module("numpy").dtype(int)


class RecordingInt(int, metaclass=_IntType):
    """Replaces the name ``int`` while a lemma runs, so that ``int(x)`` can return a symbolic number.

    The built-in requires `__int__` to return a plain int, which would fix the number's value.
    """


def _method(name: str, *, is_reflected: bool = False) -> Callable[[Any, Any], Any]:
    return lambda self, other: _apply(name, other, self) if is_reflected else _apply(name, self, other)


for _name in COMPARISONS:
    setattr(_Number, f"__{_name}__", _method(_name))
for _name in (*ARITHMETIC, "truediv", "pow", *SHIFTS, "and", "or", "xor"):
    setattr(_Number, f"__{_name}__", _method(_name))
    setattr(_Number, f"__r{_name}__", _method(_name, is_reflected=True))
