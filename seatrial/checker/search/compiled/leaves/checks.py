"""Find the rows and steps in which a property is violated, or a witness is reached."""

from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from typing import Any, NamedTuple

import numpy as np

from seatrial.checker.search.compiled.arrays import Array
from seatrial.checker.search.compiled.leaves.expansion import differ
from seatrial.checker.search.compiled.leaves.trees import Reads, Trees
from seatrial.core.guard import no_failure
from seatrial.core.property import Property, Shape
from seatrial.objects import system as objects
from seatrial.objects.copying.sets import ALL_BITS, SetRead
from seatrial.objects.leaves.columns import ColumnRead, Columns, UnsupportedError
from seatrial.objects.leaves.properties import CheckLearner
from seatrial.objects.predicates.checks import checks_of

MAX_RUNS_UNSPLIT = 100
"""A property that has needed more runs is split into its conjuncts, each with its own tree."""


class _Binding(NamedTuple):
    """A property, and the root of the decision tree that evaluates it for one choice of processes.

    For a property of `Shape.STEP`, `process` is the process whose steps it judges.
    """

    prop: Property
    root: int
    process: str


def _without_scan(read: ColumnRead) -> ColumnRead:
    """Replace a loop's read of a large set by a read of all members. Return any other read unchanged.

    Loops are numbered within a run. In the tree of one conjunct, a number from a run of the whole property
    may stand for another loop.
    """
    return SetRead(read.column, ALL_BITS) if isinstance(read, SetRead) and read.scan else read


class Checker:
    """Finds the rows and steps that violate a property or reach a witness, using decision trees.

    Properties of a single message are left to the caller. Raises UnsupportedError for a property that cannot
    be memoized by the columns that it reads.
    """

    def __init__(
        self,
        properties: Sequence[Property],
        system: objects.System,
        columns: Columns,
        poll: Callable[[], None],
    ) -> None:
        self._columns = columns
        self.trees = Trees(self._learn, poll, columns.sets)
        self.evaluated: set[str] = set()
        self._learners: dict[int, CheckLearner] = {}
        self._runs: Counter[int] = Counter()
        self._part_roots: dict[int, list[int]] = {}
        self._parts: dict[int, Callable[..., Any]] = {}
        self._of_states: list[_Binding] = []
        self._of_steps: list[_Binding] = []
        for prop in properties:
            if prop.check is no_failure.check or prop.shape is Shape.MESSAGE:
                continue
            checks = checks_of(prop.check)
            if checks is None:
                raise UnsupportedError
            for check in checks:
                root = self.trees.add_root()
                self._learners[root] = CheckLearner(check, system, columns)
                bindings = self._of_steps if prop.shape in {Shape.STEP, Shape.TRANSITION} else self._of_states
                bindings.append(_Binding(prop, root, next(iter(check.sides[0].values()))))

    def _learn(self, root: int, rows: Sequence[list[int]]) -> tuple[Reads, int]:
        """Evaluate the property or conjunct of `root` on rows. Return its reads, and whether to flag them."""
        self._runs[root] += 1
        learner = self._learners[root]
        reads, is_notable = learner.learn(rows, self._parts.get(root))
        if is_notable and root in self._parts:  # it may rely on a conjunct that it has skipped
            reads, is_notable = learner.learn(rows)
            return [(side, _without_scan(read)) for side, read in reads], is_notable
        return reads, is_notable

    def _roots(self, root: int) -> list[int]:
        """Return the roots of the trees that together decide the property whose own tree is `root`.

        That is ``[root]``, until the property has run `MAX_RUNS_UNSPLIT` times. From then on, each of its
        conjuncts has a tree, if it can be split.
        """
        if root not in self._part_roots and self._runs[root] >= MAX_RUNS_UNSPLIT:
            learner = self._learners[root]
            parts = {self.trees.add_root(): part for part in learner.check.predicate.conjuncts()}
            self._parts |= parts
            self._learners |= dict.fromkeys(parts, learner)
            self._part_roots[root] = list(parts)
        return self._part_roots.get(root) or [root]

    def notable_states(self, rows: Array) -> Iterator[tuple[Property, int]]:
        """Yield each state property with the index of the first row that violates or reaches it, if any.

        A row in which the property raises an error counts too. The caller must evaluate the property on that
        state to get its message.
        """
        for prop, root, _ in self._of_states:
            yield from self._notable(prop, root, [rows], np.arange(len(rows)))

    def notable_steps(self, rows: Array, sources: Array, targets: Array) -> Iterator[tuple[Property, int]]:
        """Like `notable_states`, for the properties of steps. The index is that of a step.

        Step ``i`` leads from ``rows[sources[i]]`` to ``targets[i]``.
        """
        if not self._of_steps:
            return
        before = rows.take(sources, axis=0)
        for prop, root, process in self._of_steps:
            if prop.shape is Shape.STEP:
                own = [column.number for column in self._columns.all if column.process == process]
                changes = (before[:, own] != targets[:, own]).any(axis=1)
            else:
                changes = differ(before, targets)
            yield from self._notable(prop, root, [before, targets], np.flatnonzero(changes))

    def _notable(
        self, prop: Property, root: int, sides: Sequence[Array], indexes: Array
    ) -> Iterator[tuple[Property, int]]:
        if len(indexes):
            self.evaluated.add(prop.name)
            results = np.zeros(len(indexes), np.int32)
            for own in self._roots(root):
                results |= self.trees.results(sides, indexes, np.full(len(indexes), own))
            if results.any():
                yield prop, int(indexes[results.argmax()])
