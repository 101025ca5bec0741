"""A transition table that is computed on demand, and so needs no bounds.

`seatrial.teaching.transition_table` builds the complete table of a small system.
"""

from collections.abc import Sequence
from itertools import permutations
from typing import Any

from attrs import Factory, define

from seatrial.core.network import order_of
from seatrial.core.process import Event, Local, Message, Passed
from seatrial.core.property import Property, Shape
from seatrial.core.system import Action, Branching, GlobalState, Reaction, System
from seatrial.teaching.property_table import PropertyTable


@define
class TableDelta:
    """New entries of a table. Except for messages, ids follow the conventions of `TransitionTable`.

    A reaction is ``[local state, event, next local state, mask of exceeded bounds, *sent messages, forwarded
    event]``, or only the first two if the event is disabled. `branches` has ``[local state, event,
    *actions]`` for each reaction that branches. `order` is each message's sort rank. `classes` and `results`
    hold each property's equivalence classes of local states and its results for them.
    """

    locals: list[tuple[int, Local]] = Factory(list)
    messages: list[Message] = Factory(list)
    actions: list[tuple[Action, list[int]]] = Factory(list)
    actions_by_kind: list[list[int]] = Factory(list)
    reactions: list[list[int]] = Factory(list)
    branches: list[list[int]] = Factory(list)
    classes: list[list[int]] = Factory(list)
    results: list[dict[tuple[int, ...], str | None]] = Factory(list)
    order: list[int] | None = None


class LazyTable:
    """The transitions computed so far. `expand` adds to them and `take_delta` returns the additions."""

    def __init__(self, system: System, properties: Sequence[Property]) -> None:
        self.system = system
        self.bounds = {"in-flight": 1, "copies": 2}  # the bit of each bound in a mask
        self.local_numbers: dict[tuple[int, Local], int] = {}
        self.message_numbers: dict[Message, int] = {}
        self._locals: list[Local] = []
        self._messages: list[Message] = []
        self._action_numbers: dict[Action, int] = {}
        self._event_numbers: dict[Event, int] = {}
        self._recorded: set[tuple[int, int]] = set()
        self._evaluated: set[tuple[int, ...]] = set()
        self._indices = {process: index for index, process in enumerate(system.processes)}
        self._property_tables = [PropertyTable(prop) for prop in properties]
        self._exported = [(0, 0) for _ in properties]  # classes and results already taken, per property
        self._delta = self._empty_delta()
        for action_ids, (static, _) in zip(self._delta.actions_by_kind, system.action_table, strict=True):
            action_ids.extend(map(self._number_action, static))

    def _empty_delta(self) -> TableDelta:
        return TableDelta(actions_by_kind=[[] for _ in self.system.action_table])

    def take_delta(self) -> TableDelta:
        """Return the entries added since the last call."""
        delta, self._delta = self._delta, self._empty_delta()
        for number, (table, (class_count, result_count)) in enumerate(
            zip(self._property_tables, self._exported, strict=True)
        ):
            delta.classes.append(table.classes[class_count:])
            delta.results.append(dict([*table.results.items()][result_count:]))
            self._exported[number] = len(table.classes), len(table.results)
        if delta.messages:
            in_order = sorted(self.message_numbers, key=order_of)
            ranks = {message: rank for rank, message in enumerate(in_order)}
            delta.order = [ranks[message] for message in self.message_numbers]
        return delta

    def state_of(self, locals_: Sequence[int], messages: Sequence[int]) -> GlobalState:
        """Return the global state for these local state and message ids."""
        return GlobalState(
            tuple(self._locals[number] for number in locals_),
            tuple(self._messages[number] for number in messages),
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
        after, passed = list(state.locals), None
        for process, event in action.parts:
            index = self._indices[process]
            event = passed if isinstance(event, Passed) else event  # noqa: PLW2901  # fill the placeholder
            reaction = self.system.reaction(process, after[index], event)
            self._record_reaction(index, after[index], event, reaction)
            if reaction is None:
                return False
            outcome, _ = reaction
            after[index], passed = outcome.local, outcome.passes
        return True

    def _record_reaction(self, index: int, local: Local, event: Event, reaction: Reaction) -> None:
        key = self.number_local(index, local), self._number_event(index, event)
        if key in self._recorded:
            return
        self._recorded.add(key)
        if reaction is None:
            self._delta.reactions.append([*key])
            return
        outcome, exceeded = reaction
        if isinstance(outcome, Branching):
            self._delta.branches.append([*key, *map(self._number_action, outcome.branches)])
        names = exceeded if self.system.quotient is None else ()  # a quotient bounds only representatives
        mask = sum(self.bounds.setdefault(name, 1 << len(self.bounds)) for name in names)
        sent = [self.number_message(message) for message in outcome.sends]
        passed = -1 - self._number_event(0, outcome.passes)  # negative, unlike a message id
        self._delta.reactions.append([*key, self.number_local(index, outcome.local), mask, *sent, passed])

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

    # Ids are assigned in order of discovery.

    def number_local(self, index: int, local: Local) -> int:
        """Return the id of a local state of process `index`."""
        if (index, local) not in self.local_numbers:
            self.local_numbers[index, local] = len(self.local_numbers)
            self._locals.append(local)
            self._delta.locals.append((index, local))
            for table in self._property_tables:
                table.classify(local)
        return self.local_numbers[index, local]

    def number_message(self, message: Message) -> int:
        """Return the id of a message."""
        if message not in self.message_numbers:
            self.message_numbers[message] = len(self.message_numbers)
            self._messages.append(message)
            self._delta.messages.append(message)
            for action_ids, (_, make_action) in zip(
                self._delta.actions_by_kind, self.system.action_table, strict=True
            ):
                if make_action is not None:
                    action = make_action(message)
                    action_ids.append(-1 if action is None else self._number_action(action))
        return self.message_numbers[message]

    def _number_action(self, action: Action) -> int:
        if action not in self._action_numbers:
            self._action_numbers[action] = len(self._action_numbers)
            parts = []
            for process, event in action.parts:
                index = self._indices[process]
                parts += [index, -1 if isinstance(event, Passed) else self._number_event(index, event)]
            self._delta.actions.append((action, parts))
        return self._action_numbers[action]

    def _number_event(self, index: int, event: Event) -> int:
        """Return the id of an event at a process. One event's ids are consecutive."""
        number = self._event_numbers.setdefault(event, len(self._event_numbers))
        return number * len(self._indices) + index
