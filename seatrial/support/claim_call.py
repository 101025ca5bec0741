"""Call a lemma's function, and record what Python does with its terms instead of leaving them to Z3.

A set, a dictionary or an f-string treats a term as an object, whatever its value. The formula then says less
than the function does. Given values, the terms behave as those values in such places.

For example, ``len({a, b})`` is 2 for two symbolic integers, although they may be equal. `ClaimCall` patches
Z3's classes during the call, and so records that ``a`` and ``b`` were hashed. The caller can then repeat the
call with `value_of`, and compare the results. The patches are removed when the call ends.
"""

import gc
from collections.abc import Callable, Iterator
from threading import RLock
from typing import Any

import z3
from attrs import Factory, define

from seatrial.support.bindings import Binding, rebound
from seatrial.support.powers import python_power
from seatrial.support.symbolic import SymbolicBool, SymbolicInt, is_variable, strict_truth_values

HASHES = "hashes a variable, as a set or dictionary does"
FORMATS = "formats a variable"
BRANCHES = "branches on =="
FLOATS = "computes with floats, which Z3 takes for exact fractions"

ONE_AT_A_TIME = RLock()
"""Held while a lemma is defined or checked, because its calls replace methods and variables for a moment."""

_Z3_CAST = z3.ArithSortRef.cast


@define
class ClaimCall:
    """One call of a function that returns a formula.

    Attributes:
        value_of: Returns the plain value of a term. Without it, terms behave as usual.
        result: The function's result, with a Python bool converted to a formula.
        uses: The terms that Python has inspected, under `HASHES`, `FORMATS` or `BRANCHES`.
        containers: The sets and dictionaries that the function had created whenever it hashed a term.
        operators: `FLOATS`, and the uses of ``/`` and ``~``, which mean something else on plain values.
    """

    value_of: Callable[[Any], Any] | None = None
    result: Any = None
    uses: dict[str, list[Any]] = Factory(dict)
    containers: list[Any] = Factory(list)
    operators: set[str] = Factory(set)

    @property
    def inspected(self) -> list[Any]:
        """The distinct Z3 terms that Python hashed, formatted or branched on during the call."""
        return list({term.get_id(): term for terms in self.uses.values() for term in terms}.values())

    def run(self, claim: Callable[[], Any]) -> "ClaimCall":
        """Call `claim` with Z3's classes patched to record its uses of terms, and return this record."""
        with ONE_AT_A_TIME, strict_truth_values(), rebound(self._methods()):
            was_enabled = gc.isenabled()
            gc.collect(0)
            gc.disable()  # so that the youngest generation holds everything that the function creates
            try:
                result = claim()
                if HASHES in self.uses:
                    self._keep_new_containers()
            finally:
                if was_enabled:
                    gc.enable()
        self.result = z3.BoolVal(result) if isinstance(result, bool) else result
        return self

    def _methods(self) -> Iterator[Binding]:
        yield Binding(z3.ExprRef, "__hash__", self._observer(z3.AstRef.__hash__, hash, HASHES))
        yield Binding(SymbolicInt, "__hash__", z3.ExprRef.__hash__)
        yield Binding(z3.AstRef, "__str__", self._observer(z3.AstRef.__str__, str, FORMATS))
        yield Binding(z3.AstRef, "__repr__", self._observer(z3.AstRef.__repr__, str, FORMATS))
        yield Binding(z3.BoolRef, "__bool__", self._observer(z3.BoolRef.__bool__, bool, BRANCHES))
        yield Binding(SymbolicBool, "__bool__", z3.BoolRef.__bool__)
        yield Binding(z3.BoolRef, "__invert__", self._operator(z3.BoolRef.__invert__, "~"))
        yield Binding(z3.ArithSortRef, "cast", _exact_cast)
        yield Binding(z3.ArithRef, "__pow__", python_power)
        yield Binding(z3.ArithRef, "__rpow__", lambda exponent, base: python_power(base, exponent))
        for stem, symbol in {"add": "+", "sub": "-", "mul": "*", "truediv": "/"}.items():
            for name in (f"__{stem}__", f"__r{stem}__"):
                yield Binding(z3.ArithRef, name, self._operator(getattr(z3.ArithRef, name), symbol))

    def _observer(self, usual: Callable[[Any], Any], plain: Callable[[Any], Any], construct: str) -> Any:
        def method(term: Any) -> Any:
            # Variables that are not numbers, such as Booleans, are only useful as keys and labels by name.
            has_value = z3.is_arith(term) or (z3.is_bool(term) and not is_variable(term))
            if not has_value or (construct == BRANCHES and _is_constant(term)):
                return usual(term)
            self.uses.setdefault(construct, []).append(term)
            if self.value_of is not None:
                return plain(self.value_of(term))
            if construct == HASHES:
                self._keep_new_containers()
            return usual(term)

        return method

    def _operator(self, usual: Callable[..., Any], symbol: str) -> Any:
        def method(term: Any, *others: Any) -> Any:
            result = usual(term, *others)
            if any(isinstance(other, float) for other in others) and term.is_int():
                self.operators.add(FLOATS)
            elif symbol == "~" or (symbol == "/" and result.is_int()):
                self.operators.add(symbol)
            return result

        return method

    def _keep_new_containers(self) -> None:
        """Add the sets and dictionaries created during the call to `containers`.

        They are in the garbage collector's youngest generation. The term that is being hashed may be looked
        up in one of them.
        """
        self.containers.extend(item for item in gc.get_objects(0) if isinstance(item, set | frozenset | dict))


def _is_constant(condition: Any) -> bool:
    value = z3.simplify(condition)
    return bool(z3.is_true(value) or z3.is_false(value))


def _exact_cast(sort: Any, value: Any) -> Any:
    """Refuse a float that Z3 would silently turn into an integer, as in ``Sum(n, 0.5)``."""
    result = _Z3_CAST(sort, value)
    if sort.is_int() and isinstance(value, float) and result.as_long() != value:
        raise TypeError(f"Z3 would round the float {value} to an integer here; use + instead of a function")
    return result
