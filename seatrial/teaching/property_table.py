"""Tabulate a property's results, so that a web page can check it without running Python."""

from collections.abc import Hashable, Iterator
from itertools import permutations
from typing import Any

import numpy as np

from seatrial.checker.search.inspection import Inspector
from seatrial.checker.search.reachable import reachable_steps
from seatrial.core.process import Local
from seatrial.core.property import Property, Shape
from seatrial.teaching.transition_table import TransitionTable

Query = tuple[tuple[int, ...], tuple[Any, ...]]
"""A table key, and the local states or the message that it represents."""


class PropertyTable:
    """A property's memoized results, over classes of local states that it cannot distinguish.

    `classes` gives each local state's class, or -1 if the property does not apply. `results` maps a key to
    the violation or witness message, or to None. Depending on the property's shape, a key holds the classes
    of one, two or all processes, the local state ids before and after a step, or a message id.
    """

    def __init__(self, prop: Property) -> None:
        self.prop = prop
        self.classes: list[int] = []
        self.representatives: list[Local] = []
        """A representative local state for each class."""
        self.results: dict[tuple[int, ...], str | None] = {}
        self._inspector = Inspector((prop,), has_messages=False)
        self._class_ids: dict[Hashable, int] = {}

    def classify(self, local: Local) -> None:
        """Append the equivalence class of a new local state to `classes`. Call it in the order of the ids.

        Two local states are in one class if the property's projections of them are equal. Properties of
        messages and of steps use no classes.
        """
        if self.prop.shape in {Shape.MESSAGE, Shape.STEP, Shape.TRANSITION}:
            return
        if not isinstance(local, self.prop.of):
            self.classes.append(-1)
            return
        projection = self.prop.projection(local) if self.prop.projection else local
        self.classes.append(self._class_ids.setdefault(projection, len(self._class_ids)))
        if len(self._class_ids) > len(self.representatives):
            self.representatives.append(local)

    def evaluate(self, key: tuple[int, ...], arguments: tuple[Any, ...]) -> None:
        """Evaluate the property on local states or a message, unless `results` already has `key`."""
        if key in self.results:
            return
        inspector = self._inspector
        match self.prop.shape:
            case Shape.MESSAGE:
                observations = inspector.of_message(*arguments)
            case Shape.STEP:
                observations = inspector.of_local_step(*arguments)
            case Shape.TRANSITION:
                observations = inspector.of_transition(*arguments)
            case Shape.ALL:
                observations = inspector.of_all((self.prop,), arguments)
            case _ if len(key) == 1:
                observations = inspector.of_local(*arguments)
            case _:
                observations = inspector.of_pair(*arguments)
        self.results[key] = observations[0].message if observations else None

    @property
    def was_evaluated(self) -> bool:
        """Whether the property applied to any argument."""
        return bool(self._inspector.evaluated)


def tabulate_property(prop: Property, table: TransitionTable) -> PropertyTable | None:
    """Return a property's results for all the states, steps or messages in a transition table.

    Returns None if the property applies to none of them.
    """
    results = PropertyTable(prop)
    for local in table.locals:
        results.classify(local)
    for key, arguments in _arguments(results, table):
        results.evaluate(key, arguments)
    return results if results.was_evaluated else None


def _arguments(results: PropertyTable, table: TransitionTable) -> Iterator[Query]:
    """Yield the arguments on which the property must be evaluated."""
    shape = results.prop.shape
    if shape is Shape.MESSAGE:
        yield from (((index,), (message,)) for index, message in enumerate(table.messages))
    elif shape is Shape.STEP:
        for before, _, after, exceeds, *_ in table.delta.reactions:
            if after != before and not exceeds:
                yield (before, after), (table.locals[before], table.locals[after])
    elif shape is Shape.TRANSITION:
        for state, _, successor in reachable_steps(table.system):
            sides = state.locals, successor.locals
            yield tuple(table.local_numbers[item] for side in sides for item in enumerate(side)), sides
    else:
        yield from _state_arguments(results, table)


def _state_arguments(results: PropertyTable, table: TransitionTable) -> Iterator[Query]:
    shape = results.prop.shape
    examples = results.representatives
    classes = np.array(results.classes)
    processes = range(len(table.bounded_locals))
    if shape is Shape.ALL:
        for row in table.combinations(classes, processes).tolist():
            key = tuple(class_id for class_id in row if class_id >= 0)
            yield key, tuple(examples[class_id] for class_id in key)
        return
    yield from (((class_id,), (example,)) for class_id, example in enumerate(examples))
    if shape is Shape.PAIR:
        pairs = {
            tuple(pair)
            for indices in permutations(processes, 2)
            for pair in table.combinations(classes, indices).tolist()
        }
        for class_id, other_id in sorted(pair for pair in pairs if min(pair) >= 0):
            yield (class_id, other_id), (examples[class_id], examples[other_id])
