"""Number a system's states, messages, actions and reactions, for both static and live play pages.

A page steps through a system without running the model. A global state is a list of local state ids and
message ids, and a step looks up the reaction of each process that takes part. So the table grows with the
number of local states, and not with the number of their combinations.
"""

from attrs import Factory, define

from seatrial.core.network import order_of
from seatrial.core.process import Event, Local, Message, Passed
from seatrial.core.system import Action, Branching, Reaction, System


@define
class TableDelta:
    """New entries of a table. Ids are assigned in order of discovery.

    An action has the parts ``[process, event, ...]``, where event -1 is passed on by the previous part.
    `actions_by_kind` has each kind's static actions, or its action for each message (-1 if none).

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


class ReactionTable:
    """Assigns ids to a system's local states, messages and actions, and records reactions by those ids.

    `delta` has the entries that have not yet been sent to the page.
    """

    def __init__(self, system: System) -> None:
        self.system = system
        self.bounds = {"in-flight": 1, "copies": 2}  # the bit of each bound in a mask
        self.local_numbers: dict[tuple[int, Local], int] = {}
        self.message_numbers: dict[Message, int] = {}
        self.locals: list[Local] = []
        self.messages: list[Message] = []
        self._action_numbers: dict[Action, int] = {}
        self._event_numbers: dict[Event, int] = {}
        self._recorded: set[tuple[int, int]] = set()
        self._indices = {process: index for index, process in enumerate(system.processes)}
        self.delta = self._empty_delta()
        for action_ids, (static, _) in zip(self.delta.actions_by_kind, system.action_table, strict=True):
            action_ids.extend(map(self._number_action, static))

    def _empty_delta(self) -> TableDelta:
        return TableDelta(actions_by_kind=[[] for _ in self.system.action_table])

    def take_delta(self) -> TableDelta:
        """Return the entries added since the last call."""
        delta = self.delta
        self.delta = self._empty_delta()
        if delta.messages:
            in_order = sorted(self.message_numbers, key=order_of)
            ranks = {message: rank for rank, message in enumerate(in_order)}
            delta.order = [ranks[message] for message in self.message_numbers]
        return delta

    def record(self, index: int, local: Local, event: Event, reaction: Reaction) -> None:
        """Add a reaction of process `index`, unless the table has it."""
        key = self.number_local(index, local), self._number_event(index, event)
        if key in self._recorded:
            return
        self._recorded.add(key)
        if reaction is None:
            self.delta.reactions.append([*key])
            return
        outcome, exceeded = reaction
        if isinstance(outcome, Branching):
            self.delta.branches.append([*key, *map(self._number_action, outcome.branches)])
        names = exceeded if self.system.quotient is None else ()  # a quotient bounds only representatives
        mask = sum(self.bounds.setdefault(name, 1 << len(self.bounds)) for name in names)
        sent = [self.number_message(message) for message in outcome.sends]
        passed = -1 - self._number_event(0, outcome.passes)  # negative, unlike a message id
        self.delta.reactions.append([*key, self.number_local(index, outcome.local), mask, *sent, passed])

    def number_local(self, index: int, local: Local) -> int:
        """Return the id of a local state of process `index`, assigning the next id if it is new."""
        if (index, local) not in self.local_numbers:
            self.local_numbers[index, local] = len(self.local_numbers)
            self.locals.append(local)
            self.delta.locals.append((index, local))
        return self.local_numbers[index, local]

    def number_message(self, message: Message) -> int:
        """Return the id of a message. A new message is added with its actions, such as its delivery."""
        if message not in self.message_numbers:
            self.message_numbers[message] = len(self.message_numbers)
            self.messages.append(message)
            self.delta.messages.append(message)
            for action_ids, (_, make_action) in zip(
                self.delta.actions_by_kind, self.system.action_table, strict=True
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
            self.delta.actions.append((action, parts))
        return self._action_numbers[action]

    def _number_event(self, index: int, event: Event) -> int:
        """Return the id of an event at a process. One event's ids are consecutive."""
        number = self._event_numbers.setdefault(event, len(self._event_numbers))
        return number * len(self._indices) + index
