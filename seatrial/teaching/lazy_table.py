"""A transition table that is computed on demand, and so needs no bounds.

`seatrial.teaching.transition_table` builds the complete table of a small system.
"""

from collections.abc import Sequence
from itertools import permutations
from typing import Any

from seatrial.core.process import Local, Passed
from seatrial.core.property import Property, Shape
from seatrial.core.system import Action, GlobalState, System
from seatrial.teaching.property_table import PropertyTable
from seatrial.teaching.reaction_table import ReactionTable, TableDelta


class LazyTable(ReactionTable):
    """A transition table that grows as a player explores states.

    `expand` computes the entries for one state, and `take_delta` returns those that the page does not have
    yet.
    """

    def __init__(self, system: System, properties: Sequence[Property]) -> None:
        super().__init__(system)
        self._evaluated: set[tuple[int, ...]] = set()
        self._property_tables = [PropertyTable(prop) for prop in properties]
        self._exported = [(0, 0) for _ in properties]  # classes and results already taken, per property

    def take_delta(self) -> TableDelta:
        delta = super().take_delta()
        for number, table in enumerate(self._property_tables):
            class_count, result_count = self._exported[number]
            delta.classes.append(table.classes[class_count:])
            delta.results.append(dict([*table.results.items()][result_count:]))
            self._exported[number] = len(table.classes), len(table.results)
        return delta

    def number_local(self, index: int, local: Local) -> int:
        if (index, local) not in self.local_numbers:
            for table in self._property_tables:
                table.classify(local)
        return super().number_local(index, local)

    def state_of(self, locals_: Sequence[int], messages: Sequence[int]) -> GlobalState:
        """Return the global state for these local state and message ids."""
        return GlobalState(
            tuple(self.locals[number] for number in locals_),
            tuple(self.messages[number] for number in messages),
        )

    def expand(self, state: GlobalState) -> None:
        """Compute a state's transitions, and evaluate the properties on it and its successors."""
        self._evaluate(state, state)
        for action in self.system.candidates(state):
            if self._record_action(state, action):
                step = self.system.step(state, action)
                if step is not None:
                    self._evaluate(state, step[0])

    def _record_action(self, state: GlobalState, action: Action) -> bool:
        """Record an action's reactions, and return whether it is enabled."""
        self._number_action(action)
        after = list(state.locals)
        passed = None
        for process, event in action.parts:
            index = self._indices[process]
            event = passed if isinstance(event, Passed) else event  # noqa: PLW2901  # fill the placeholder
            reaction = self.system.reaction(process, after[index], event)
            self.record(index, after[index], event, reaction)
            if reaction is None:
                return False
            outcome, _ = reaction
            after[index] = outcome.local
            passed = outcome.passes
        return True

    def _evaluate(self, before: GlobalState, state: GlobalState) -> None:
        """Evaluate the properties on a state and on the step that led to it."""
        numbers = tuple(self.number_local(index, local) for index, local in enumerate(state.locals))
        is_new = numbers not in self._evaluated
        self._evaluated.add(numbers)
        for table in self._property_tables:
            if table.prop.shape is Shape.MESSAGE:
                for message in state.messages:
                    table.evaluate((self.number_message(message),), (message,))
            elif table.prop.shape is Shape.STEP:
                for index, (old, new) in enumerate(zip(before.locals, state.locals, strict=True)):
                    if old != new:
                        table.evaluate((self.number_local(index, old), numbers[index]), (old, new))
            elif table.prop.shape is Shape.TRANSITION:
                old_numbers = (self.number_local(index, local) for index, local in enumerate(before.locals))
                table.evaluate((*old_numbers, *numbers), (before.locals, state.locals))
            elif is_new:
                self._evaluate_locals(table, [table.classes[number] for number in numbers], state.locals)

    def _evaluate_locals(
        self, table: PropertyTable, classes: Sequence[int], local_states: Sequence[Any]
    ) -> None:
        relevant = [
            (class_id, local) for class_id, local in zip(classes, local_states, strict=True) if class_id >= 0
        ]
        if table.prop.shape is Shape.ALL:
            table.evaluate(tuple(class_id for class_id, _ in relevant), tuple(local for _, local in relevant))
            return
        for class_id, local in relevant:
            table.evaluate((class_id,), (local,))
        if table.prop.shape is Shape.PAIR:
            for (class_id, first), (other, second) in permutations(relevant, 2):
                table.evaluate((class_id, other), (first, second))
