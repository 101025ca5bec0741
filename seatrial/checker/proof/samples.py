"""Choose values on which to run a lemma's function. Each sample is a Z3 model, of the premise if possible."""

from collections.abc import Iterable, Iterator, Sequence
from itertools import combinations, islice, product
from math import prod
from random import Random
from typing import Any

import z3

from seatrial.checker.proof.solver import solve
from seatrial.checker.proof.terms import value_in, with_python_division

SMALL = range(-3, 8)
POWERS_OF_TEN = [sign * 10**exponent for exponent in range(1, 13) for sign in (1, -1)]

FEW = len(SMALL)
MANY = 100
"""Limits on the samples of one kind: `FEW` for small numbers, and `MANY` for more targeted samples."""

MAX_NUMBERS = 1000

RESOURCES = 200_000
"""The limit of each query, in Z3's units: about a tenth of a second."""


class Samples:
    """Generates test values for the variables of a lemma's formula, as Z3 models.

    The *candidate numbers* are those in `SMALL`, and each of the function's `constants` ±1. The *premise* is
    the left side of the formula if that is an implication, and otherwise True.
    """

    def __init__(self, formula: Any, constants: Iterable[int]) -> None:
        self._constants = sorted(constants, key=abs)
        nearby = (constant + offset for constant in self._constants for offset in (0, -1, 1))
        self._numbers = sorted({*SMALL, *nearby}, key=abs)
        premise = formula.arg(0) if z3.is_implies(formula) else z3.BoolVal(val=True, ctx=formula.ctx)
        self._premise = with_python_division(premise)
        self._solver = z3.Solver(ctx=formula.ctx)
        self._solver.set("rlimit", RESOURCES)

    def model(self, *constraints: Any) -> Any:
        """Return a model of some constraints, or None if Z3 finds none quickly."""
        self._solver.push()
        self._solver.add(*constraints)
        model = self._solver.model() if solve(self._solver) == z3.sat else None
        self._solver.pop()
        return model

    def spread(self, integers: Sequence[Any]) -> Iterator[Any]:
        """Yield a general selection of models, which satisfy the premise where possible.

        The first is arbitrary. In most others, one of the variables `integers` equals a candidate number. In
        a few, all of them do.
        """
        random = Random(0)  # noqa: S311  # samples must be reproducible
        targets: list[list[Any]] = []
        for is_small, limit in ((True, FEW), (False, MANY)):
            numbers = [number for number in self._numbers[:MAX_NUMBERS] if (number in SMALL) == is_small]
            pairs = list(product(integers, numbers))
            chosen = pairs if len(pairs) <= limit else random.sample(pairs, limit)
            targets.extend([term == number] for term, number in chosen)
        if len(integers) > 1:
            targets.extend(
                [term == random.choice(self._numbers) for term in integers] for _ in range(FEW // 2)
            )
        return self._models([[], *targets])

    def around_constants(self, integers: Sequence[Any]) -> Iterator[tuple[Any, Any]]:
        """Yield (variable, model) pairs in which the variable is a small constant or near a large one."""
        large = product((number for number in self._numbers if number not in SMALL), integers)
        small = product((number for number in reversed(self._constants) if number in SMALL), integers)
        for number, term in (*islice(large, MANY), *islice(small, FEW)):
            yield from ((term, model) for model in self._models([[term == number]]))

    def all_of_premise(self, integers: Sequence[Any], *constraints: Any) -> Iterator[Any]:
        """Like `all_of`, for the conjunction of the premise and `constraints`."""
        return self.all_of(integers, z3.And(self._premise, *constraints))

    def all_of(self, integers: Sequence[Any], formula: Any) -> Iterator[Any]:
        """Yield up to `MANY` models of a formula, each with different values for the variables `integers`."""
        remaining = formula
        for _ in range(MANY if integers else 0):
            model = self.model(remaining)
            if model is None:
                return
            yield model
            remaining &= z3.Or([term != value_in(model, term) for term in integers])

    def grid(self, integers: Sequence[Any]) -> Iterator[Any]:
        """Yield models of the premise for the combinations of candidate numbers for the variables `integers`.

        A variable for which no candidate satisfies the premise is unconstrained. If there are too many
        combinations, some are chosen at random.
        """
        terms = []
        choices = []
        for term in integers:
            numbers = [n for n in self._numbers[:MANY] if self.model(self._premise, term == n) is not None]
            if numbers:
                terms.append(term)
                choices.append(numbers)
        rows: Iterable[tuple[int, ...]] = product(*choices)
        if prod(map(len, choices)) > MAX_NUMBERS:
            random = Random(0)  # noqa: S311  # samples must be reproducible
            rows = (tuple(map(random.choice, choices)) for _ in range(MANY))
        for row in rows:
            values = [term == number for term, number in zip(terms, row, strict=True)]
            if (model := self.model(self._premise, *values)) is not None:
                yield model

    def coincidences(self, terms: Sequence[Any], free: Sequence[Any]) -> Iterator[Any]:
        """Yield models in which `terms` equal each other or a constant, which a lookup would notice.

        Each Boolean term is made true and false. Each term in `free` also takes the powers of ten and the
        candidate numbers in turn.
        """
        numbers = [term for term in terms if z3.is_arith(term)]
        conditions = [term for term in terms if z3.is_bool(term)]
        equalities = [*conditions, *(first == second for first, second in combinations(numbers, 2))]
        targets = [[condition] for condition in (*equalities, *map(z3.Not, conditions))]
        yield from self._models([equalities, *targets[:MANY], *islice(combinations(equalities, 2), FEW)])
        pinned = ([term == value] for value in reversed(self._constants) for term in numbers)
        yield from self._models(islice(pinned, MANY))
        values = (*POWERS_OF_TEN, *self._numbers[:MAX_NUMBERS])  # the former for the length of a term's text
        yield from self._models([term == value] for value in values for term in free)
        for row in islice(product(reversed(self._constants), repeat=len(free)), MANY):
            yield from self._models([[term == value for term, value in zip(free, row, strict=True)]])

    @property
    def has_every_constant(self) -> bool:
        """Whether there are so few numbers that `coincidences` tries all of them."""
        return len(self._numbers) <= MAX_NUMBERS

    def _models(self, targets: Iterable[Sequence[Any]]) -> Iterator[Any]:
        """Yield a model for each satisfiable list of constraints, within the premise if that is possible."""
        for target in targets:
            model = self.model(self._premise, *target)
            if model is None:
                model = self.model(*target)
            if model is not None:
                yield model
