"""Decide whether a true lemma that has parameters is vacuous, by forcing the outcomes of its comparisons.

A comparison is a *claim* if the opposite outcome makes the lemma false, whatever any later comparison says.
A lemma without one is vacuous. In ``implies(5 < n < 3, n == 7)``, forcing ``n == 7`` changes nothing. Forcing
``n < 3`` makes the lemma false, but then ``n == 7`` has the last word. So neither is a claim, wherever the
comparisons are written, and whether or not Python evaluates the second one.
"""

import sys
from collections.abc import Iterable, Iterator
from contextlib import ExitStack, suppress
from types import CodeType, FunctionType
from typing import Any

from attrs import frozen
from bytecode import Instr

from seatrial.checker.proof._function import IntegerFunction, Point, TooCostly
from seatrial.objects.inspection.origin import is_user_code, location
from seatrial.objects.runtime.assembly import pass_through, rewritten

COMPARISONS = ("COMPARE_OP", "CONTAINS_OP")
TESTS = (*COMPARISONS, "CALL", "CALL_KW", "UNARY_NOT")
"""The others may compute a claim, as ``math.isclose`` does, but may also just pass on another result."""

TRUTH_TESTS = ("TO_BOOL", "_IF_FALSE", "_IF_TRUE")

Outcomes = dict[Any, bool]
"""The last result of each `_Test` in a call, in order. A key is a tuple of the test and the positions of its
callers, because one helper may serve both a premise and a claim."""


@frozen(eq=False)
class _Test:
    """An instruction that may compute a bool. The rewritten code passes its result through this object."""

    search: "ClaimSearch"
    opname: str
    place: str

    def __call__(self, result: object) -> object:
        return self.search.observe(self, result) if isinstance(result, bool) else result


class ClaimSearch:
    """Looks for a claim in a lemma's function and its helpers, whose code it replaces meanwhile."""

    def __init__(self, function: IntegerFunction) -> None:
        self._function = function
        self._positions: dict[int, list[object]] = {}
        self._unreached: dict[_Test, None] = {}

    def hidden_claim(self, points: Iterable[Point]) -> str | None:
        """Return the file and line of a claim that contradictory premises hide, or None if one matters.

        `points` are arguments on which the function is true, with at least one for each of its paths. The
        last of each path is used.
        """
        objects = self._function.objects
        if any(hasattr(type(value), "cache_clear") for value in objects):
            objects = objects[:1]  # a cache would keep the forced result of a helper
        with ExitStack() as stack:
            for helper in objects:
                if type(helper) is FunctionType and is_user_code(helper.__code__, helper.__globals__):
                    stack.callback(setattr, helper, "__code__", helper.__code__)
                    helper.__code__ = self._observing(helper.__code__)
            paths = {
                tuple(item for item in self._outcomes.items() if item[0][0].opname in COMPARISONS): point
                for point in points
                if self._holds(point, {})
            }
            return self._search(paths)

    def _search(self, paths: dict[Any, Point]) -> str | None:
        """Force each comparison of each path in turn. A path has the `Outcomes` of comparisons, as pairs."""
        hidden = [test for test in self._unreached if test.opname == "COMPARE_OP"]
        for path, point in paths.items():
            for index, (key, outcome) in reversed([*enumerate(path)]):
                forced = {key: not outcome}
                result = self._holds(point, forced)
                overruling = [
                    later
                    for later, value in [*self._outcomes.items()]
                    if later[0].opname in COMPARISONS or later[0] in self._unreached
                    if {result, self._holds(point, {**forced, later: not value})} == {True, False}
                ]
                if result is False and not overruling:
                    return None
                if overruling and all(
                    other[: index + 1] != (*path[:index], (key, not outcome)) for other in paths
                ):
                    # No values give the other outcome here. That is a contradiction among premises, unless
                    # this is the claim itself, as in ``implies(premise, claim or redundant)``. Logic cannot
                    # tell, but a claim is written to be true, and no premise skips this one.
                    everywhere = {dict(other).get(key) for other in paths}
                    ends_true_path = index == len(path) - 1 and all(dict(path).values())
                    if everywhere == {True} or (ends_true_path and None not in everywhere):
                        return None
                    # The same goes for the first comparison of a helper that decides the helper's result.
                    opens_helper = key[1:] and all(other[1:] != key[1:] for other, _ in path[:index])
                    if opens_helper and outcome and all(later[1:] == key[1:] for later in overruling):
                        return None
                    hidden += [test for test, *_ in overruling]
        # The claim may be no comparison, as in ``all(a & b for a, b in quorums)``. Then nothing is hidden.
        return hidden[-1].place if hidden else None

    def _holds(self, point: Point, forced: Outcomes) -> bool | None:
        """Return the function's result with some outcomes forced, or None if it then has none.

        Afterwards, `_outcomes` has those that followed the forced ones.
        """
        self._outcomes: Outcomes = {}
        self._forced = forced
        with suppress(Exception, TooCostly):
            return bool(self._function.result(point))
        return None

    def _observing(self, code: CodeType) -> CodeType:
        """Return a version of some code, with its nested code, that reports its tests to `observe`."""

        def observed(opname: str, line: int) -> list[Instr]:
            test = _Test(self, opname, location(code, line))
            self._unreached[test] = None
            return pass_through(test)

        previous = ""

        def replace(instruction: Any) -> Iterator[Instr]:
            nonlocal previous
            if previous == "BINARY_OP" and instruction.name.endswith(TRUTH_TESTS):  # n % 2 means n % 2 != 0
                yield from (*pass_through(bool), *observed("COMPARE_OP", instruction.lineno))
            previous = instruction.name
            if isinstance(instruction.arg, CodeType):
                instruction.arg = self._observing(instruction.arg)
            yield instruction
            if instruction.name in TESTS:
                yield from observed(instruction.name, instruction.lineno)

        result = rewritten(code, replace)
        self._positions[id(result)] = [*result.co_positions()]
        return result

    def observe(self, test: _Test, result: bool) -> bool:  # noqa: FBT001  # a value, not a flag
        """Record the result of a test, and return the one that the function gets."""
        key: Any = (test,)
        frame: Any = sys._getframe(3)  # noqa: SLF001  # a documented API
        while positions := self._positions.get(id(frame.f_code)):
            key += (positions[frame.f_lasti // 2],)
            frame = frame.f_back
        if key in self._forced:
            self._outcomes = {}
            return self._forced[key]
        if not self._forced:
            self._unreached.pop(test, None)
        self._outcomes[key] = result
        return result
