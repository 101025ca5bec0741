"""Decide a lemma that has parameters by concolic execution, which runs every path of its function.

Testing cannot cover all integers, but a function usually has few paths. Z3 chooses arguments that no path
covers yet, and the function runs on them twice. Plain integers decide whether it holds there. The symbolic
integers of `_numbers` record the condition of the path. The lemma is proved when Z3 shows that no arguments
remain. After a counterexample, the search continues among the smaller arguments.

For example, ``n < 1 or n // 2 < n`` first runs with n = 0, which covers all ``n < 1``. It then runs with n =
1, which covers ``n >= 1 and n // 2 < n``. No integer is left, so two paths prove the lemma.

Paths treat floats as exact fractions. A function with a rounded constant or with a call of `int` is therefore
covered a second time, with paths on which rounding changes nothing. Any other arguments need a plain run of
their own. A function that only divides is proved on the assumption that ``/`` is exact. Either kind also runs
on numbers that are too large for a float to hold exactly.
"""

from contextlib import suppress
from time import monotonic, thread_time
from typing import Any

import z3

from seatrial.checker.proof._function import IntegerFunction, Point, TooCostly, size_of
from seatrial.checker.proof._numbers import Integer, Path
from seatrial.checker.proof._queries import SEED, minimize, sizes_of, solve_until
from seatrial.checker.proof._rounding import is_unaffected_by_rounding
from seatrial.checker.proof._vacuity import ClaimSearch
from seatrial.checker.proof.solver import solve, solver_limit
from seatrial.core.lemma import Lemma
from seatrial.support.text import Identifier, say

MAX_PATHS = 1000

SHARE = 0.1
"""The fraction of a lemma's time limit for one call, for one set of samples, or for one incremental query."""

LARGE = 10**9
"""The check of rounding ends at arguments of about this size, since all large enough floats are rounded."""

TOO_LARGE = say("Python rounds the floats of very large numbers")
NEAR_TIE = say(
    "a rounded float is too close to a number that it is compared with, or to an integer; bound the "
    "parameters, or use only integers, as in 667 * n // 1000"
)


class _UndecidedError(Exception):
    """Z3 has given up on a query."""


class PathSearch:
    """Explores the execution paths of a lemma's function, to prove it or to find a counterexample.

    Call `run`, and then read the attributes. The lemma is proved if it has neither `counterexample` nor
    `gap`.

    Attributes:
        paths: The condition of each path on which the function is true, as a Z3 formula.
        counterexample: The smallest known arguments for which it is false on plain integers, or None.
        gap: The reason why the paths prove nothing about some arguments, or None. It is `TOO_LARGE` if they
            hold for exact fractions, and for floats up to `LARGE`.
        tested: The plain arguments for which the function was true.
        with_fractions: The arguments of each path that has used exact fractions for floats.
        is_rounded: Whether the counterexample fails only because floats are rounded.
        is_approximate: Whether the function has a rounded constant such as 0.1, or a call of `int`.
        checks_rounding: Whether the second pass has begun, which accepts only paths unaffected by rounding.
    """

    def __init__(self, lemma: Lemma, seconds: float, *, may_approximate: bool = True) -> None:
        self._may_approximate = may_approximate
        self._lemma = lemma
        self._share = seconds * SHARE
        self._deadline = monotonic() + seconds
        self._function = IntegerFunction(lemma, self._share)
        self._context = z3.Context()
        self._variables = [z3.Int(name, self._context) for name in lemma.variables]
        self._symbols = {f"x{index}": variable for index, variable in enumerate(self._variables)}
        self._sizes = sizes_of(self._variables)
        self._signs = [z3.If(variable < 0, 1, 0) for variable in self._variables]
        self._remaining = z3.Solver(ctx=self._context)
        self._remaining.set("random_seed", SEED, "timeout", solver_limit(self._share * 1000))
        self._remaining.push()
        self._radius = 0
        self._narrowed_by: str | None = None
        self._failing: Any = None
        self.paths: list[Any] = []
        self.counterexample: Point | None = None
        self.gap = self._function.blind_spot()
        self.tested: set[Point] = set()
        self.with_fractions: list[Point] = []
        self.is_rounded = False
        self.is_approximate = False
        self.checks_rounding = False

    def run(self) -> "PathSearch":
        """Search until the paths cover all arguments or a limit is reached, and return this search."""
        self._test(self._function.samples())
        gap = self._cover()
        if self.with_fractions and not gap and self.counterexample is None:
            self._test(self._function.rounding_samples(self.with_fractions))
        if self.is_approximate and not gap and self.counterexample is None:
            gap = self._cover_with_rounding()
        if self.with_fractions and gap in {None, TOO_LARGE} and self.counterexample is None:
            self._test(self._function.large_samples(self.with_fractions))
        self.gap = self.gap or gap
        return self

    def _cover_with_rounding(self) -> str | None:
        """Repeat `_cover` from the start, accepting only paths on which rounding changes nothing.

        Return the reason why some arguments remain, or None. If this pass succeeds, it clears any `gap` that
        the first pass found in its paths.
        """
        earlier_gap = self.gap
        self.gap = self._function.blind_spot()
        self._remaining.pop()
        self._radius = 0
        self._narrowed_by = None
        self.checks_rounding = True
        gap = self._cover()
        if gap:
            self.gap = earlier_gap
        return gap

    @property
    def formula(self) -> Any:
        """The result as a Z3 formula, for export.

        Without a counterexample, it is the disjunction of the `paths`, which is valid if they cover all
        arguments. Otherwise it is the negated condition of a path on which the function is false.
        """
        return z3.Or(self.paths) if self._failing is None else z3.Not(self._failing)

    def hidden_claim(self) -> str | None:
        """Return the file and line of the lemma's claim if no tested arguments need it, or else None."""
        return ClaimSearch(self._function).hidden_claim(sorted(self.tested, key=size_of, reverse=True))

    def _test(self, samples: list[Point]) -> None:
        """Run the function on plain samples, until one is a counterexample or their share of the time is up.

        This check relies on neither Z3 nor the recording of paths.
        """
        deadline = thread_time() + self._share
        with suppress(TooCostly):
            for point in samples:
                if not self._function.holds(point):
                    self._refute(point)
                    return
                self.tested.add(point)
                if thread_time() > deadline:
                    return

    def _cover(self) -> str | None:
        """Explore paths until they cover all arguments. Return the reason for giving up, or None."""
        for _ in range(MAX_PATHS):
            try:
                point = self._next_point()
            except _UndecidedError as error:
                return self._narrowed_by or say("Z3 gave up on path {}: {}", len(self.paths) + 1, str(error))
            if point is None:
                return None
            try:
                if self.checks_rounding and self._radius > 2 * LARGE and self._record(point)[1] is None:
                    return TOO_LARGE
                self._visit(point)
            except TooCostly:
                return say(
                    "the function needs too much time or memory for {}", self._function.describe(point)
                )
        return self._narrowed_by or say("the function has more than {} paths", MAX_PATHS)

    def _visit(self, point: Point) -> None:
        """Run the function on `point`, and record a counterexample or mark its path as covered."""
        if not self._function.holds(point):
            self._refute(point)
            return
        self.tested.add(point)
        plain_errors = self._function.raised
        result, condition = self._record(point)
        if errors := self._function.raised - plain_errors:  # the function may have caught them
            self.gap = self.gap or say(
                "the function calls code that accepts only plain numbers, and raises {} on symbolic ones",
                Identifier(min(error.__name__ for error in errors)),
            )
        elif result is not True and condition is not None:
            self.gap = self.gap or say(
                "for {}, the function is true on plain integers, but not on exact or symbolic numbers",
                self._function.describe(point),
            )
        if errors or result is not True or condition is None:
            condition = self._exactly(point)
        if not self.checks_rounding:
            self.paths.append(condition)
        self._remaining.add(z3.Not(condition))

    def _record(self, point: Point) -> tuple[Any, Any]:
        """Run the function on symbolic numbers with the values in `point`. Return its result and its path.

        The result is None if the function raised an exception. The path is a Z3 condition, or None if
        `checks_rounding` is set and rounding may change the path.
        """
        path = Path(may_approximate=self._may_approximate)
        numbers = [Integer(value, symbol, path) for value, symbol in zip(point, self._symbols, strict=True)]
        result = None
        with suppress(Exception):  # a library may accept only a real int
            result = self._function.recorded_result(numbers)
        is_safe = not self.checks_rounding or is_unaffected_by_rounding(path)
        is_complete = path.is_recording
        path.is_recording = False
        if path.has_fractions:
            self.with_fractions.append(point)
        self.is_approximate |= path.is_approximate
        if not is_safe:
            self._narrowed_by = self._narrowed_by or NEAR_TIE
            return result, None
        self._narrowed_by = self._narrowed_by or path.narrowed_by
        if not is_complete:
            return result, self._exactly(point)
        script = f"(assert (and true {' '.join(path.conditions)}))"
        return result, z3.parse_smt2_string(script, decls=self._symbols, ctx=self._context)[0]

    def _refute(self, point: Point) -> None:
        """Record the counterexample `point`, or a smaller one on the same path if there is one.

        The rest of the search is restricted to arguments that are smaller still, by `size_of`.
        """
        self.counterexample = point
        self._failing = self._exactly(point)
        with suppress(TooCostly):
            result, condition = self._record(point)
            self.is_rounded = result is True and point in self.with_fractions
            condition = self._failing if condition is None else condition
            status, model = solve_until(z3.And(condition, self._failing), self._deadline)
            if result is False and status == z3.sat:
                self._failing = condition
                model, _ = minimize(condition, model, [*self._sizes, *self._signs], self._deadline)
                if not self._function.holds(self._point(model)):
                    self.counterexample = self._point(model)
        terms = [self._sizes[0], *map(z3.Abs, self._variables), *self._signs]
        is_smaller = z3.BoolVal(val=False, ctx=self._context)
        for term, size in reversed(list(zip(terms, size_of(self.counterexample), strict=True))):
            is_smaller = z3.Or(term < size, z3.And(term == size, is_smaller))
        self._remaining.add(is_smaller)

    def _next_point(self) -> Point | None:
        """Return arguments that no path covers yet, or None if there are none.

        Small arguments come first, because the function could run for very long on large ones.
        """
        if (point := self._find(self._sizes[0] <= self._radius)) is not None:
            return point
        distant = self._find()
        while distant is not None and self._radius < size_of(distant)[0]:
            self._radius += 1 + self._radius // 8
            if (point := self._find(self._sizes[0] <= self._radius)) is not None:
                return point
        return distant

    def _find(self, *bounds: Any) -> Point | None:
        """Return uncovered arguments within `bounds`, or None. Raises _UndecidedError if Z3 gives up."""
        if monotonic() > self._deadline:
            raise _UndecidedError("timeout")
        status = solve(self._remaining, *bounds)
        details = self._remaining.model() if status == z3.sat else None
        if status == z3.unknown:  # a new solver has better methods for products of variables
            status, details = solve_until(z3.And(*self._remaining.assertions(), *bounds), self._deadline)
        if status == z3.unknown:
            raise _UndecidedError(details)
        return self._point(details) if status == z3.sat else None

    def _point(self, model: Any) -> Point:
        return tuple(model.eval(variable, model_completion=True).as_long() for variable in self._variables)

    def _exactly(self, point: Point) -> Any:
        return z3.And([variable == value for variable, value in zip(self._variables, point, strict=True)])
