"""A transition table that grows on demand, so that random runs call the model once per distinct reaction.

Local states, messages and actions are interned as small objects that hash by identity and carry their own
memoized results. `seatrial.checker.fuzzing.execution` runs on them.
"""

from collections import Counter
from collections.abc import Callable, Hashable, Sequence
from copy import copy
from typing import Any

from attrs import Factory, define

from seatrial.checker.search.inspection import Inspector, Observations
from seatrial.core.process import Event, Local, Message, Passed, exceeded
from seatrial.core.property import Property, Shape, on_projections
from seatrial.core.system import Action, Branching, System

VIOLATION = 1
"""Property results are bit masks. This bit marks a violation, and each witness has a higher bit."""

MAX_SIZE = 1_000_000
"""Memoized results at which a table is discarded, which bounds the memory of long fuzzing."""

PASSED = -1
"""In place of an event id: the previous part of a joint action supplies the event."""

RELAY = -1
"""In place of a process index: all the processes of `System.relay`."""

Reaction = tuple["Node", tuple["Packet", ...], int, bool, tuple[Action, ...]] | None
"""The next local state, sent messages, passed event's id, whether a bound is exceeded, and any branches."""

Reports = tuple[tuple[Hashable, ...], dict[int, int]]
"""The reports of a relay, and the id of the event that they make of each event."""


@define(eq=False)
class View:
    """A class of local states with equal projections. `pairs` memoizes the pair properties."""

    projection: Hashable = None
    pairs: dict["View", int] = Factory(dict)
    result: int | None = None
    """The result of the properties that pair a process with itself."""


@define(eq=False)
class Node:
    """A local state of one process. `views` has an entry per `PropertyGroup`, or None if that skips it."""

    process: int
    value: Local
    is_out_of_bounds: bool
    views: tuple[View | None, ...] = ()
    result: int | None = None
    """The result of the properties of one process. None until a run has reached this state."""
    reactions: dict[int, Reaction] = Factory(dict)
    step_results: dict["Node", int] = Factory(dict)


@define(eq=False)
class Move:
    """An action. `kind` is an index into `System.kinds`, and `parts` has process indexes and event ids.

    `stages` is like `parts`, with one part for a `RELAY`.
    """

    action: Action
    kind: int
    parts: tuple[tuple[int, int], ...]
    stages: tuple[tuple[int, int], ...]
    packet: "Packet | None"
    waits: bool
    is_fault: bool
    obstacle: Node | None = None
    """The latest local state that was found to disable or prune it, whatever the other processes hold."""


@define(eq=False)
class Packet:
    """A message. `moves` memoizes its action for each kind."""

    value: Message
    source: int
    destination: int
    result: int | None = None
    moves: dict[int, Move | None] = Factory(dict)


@define(eq=False)
class PropertyGroup:
    """Pair or global properties that share a process class and a projection.

    Attributes:
        direct: The same properties as functions of projections, or nothing if one needs the local states.
        processes: For global properties, the processes that have had several views. A key of `results` has
            only their views, in this order. For pair properties, the processes that have had a view.
        first_views: The first view of each process.
    """

    properties: list[Property]
    is_pair: bool
    direct: list[Property]
    views: dict[Hashable, View] = Factory(dict)
    results: dict[tuple[View | None, ...], int] = Factory(dict)
    processes: list[int] = Factory(list)
    first_views: dict[int, View | None] = Factory(dict)

    def view_of(self, node: Node) -> View | None:
        """Return the view of a newly reached local state, or None if the properties skip it."""
        prop = (self.direct or self.properties)[0]
        view = None
        if isinstance(node.value, prop.of):
            view = View() if prop.projection is None else self._intern(prop.projection, node.value)
        if node.process not in self.processes:
            self._include(node.process, view)
        return view

    def _intern(self, project: Callable[[Local], Hashable], local: Local) -> View:
        try:
            projected = project(local)
            return self.views.get(projected) or self.views.setdefault(projected, View(projected))
        except Exception:  # noqa: BLE001  # evaluating the property raises it again, which is a violation
            self.direct = []
            return View()

    def _include(self, process: int, view: View | None) -> None:
        """Add a process to `processes` if this view qualifies it. Earlier results had its first view."""
        first = None if self.is_pair else self.first_views.setdefault(process, view)
        if view is not first:
            self.processes.append(process)
            self.results = {(*key, first): result for key, result in self.results.items()}


class Table:
    """The reactions and property results of a system that runs have needed so far.

    Attributes:
        static: For each action kind, its moves that need no message.
        message_kinds: The action kinds that need a message.
        owned: For each process, the static moves that it initiates, by kind.
        bits: The bit of each witness in a property result.
        has_messages: Whether any reaction so far has sent a message.
    """

    def __init__(self, system: System, properties: Sequence[Property]) -> None:
        self.system, self.properties = system, properties
        self.inspector = Inspector(properties, raise_model_errors=True)
        self.bits = {prop.name: 2 << index for index, prop in enumerate(properties) if prop.is_witness}
        self._index: dict[object, int] = {process: index for index, process in enumerate(system.processes)}
        self._kinds = {kind.name: index for index, kind in reversed(list(enumerate(system.kinds)))}
        self._relays = [self._index[process] for process in system.relay.processes] if system.relay else []
        self.has_messages = False
        self._start_empty()

    def _start_empty(self) -> None:
        system = self.system
        self.groups = _group(self.properties)
        self._nodes: list[dict[Local, Node]] = [{} for _ in system.processes]
        self._packets: dict[Message, Packet] = {}
        self._branches: dict[Action, Move] = {}
        self._event_ids: dict[Event, int] = {}
        self._events: list[Event] = []
        self._reports: dict[tuple[Node, ...], Reports] = {}
        self._relayed: dict[tuple[Hashable, ...], Reports] = {}
        self._no_event = self._event_id(None)
        self.size = 0
        """The number of memoized reactions and property results."""
        self.static = [
            [self._move(action, index) for action in kind.static] for index, kind in enumerate(system.kinds)
        ]
        self.message_kinds = [index for index, kind in enumerate(system.kinds) if kind.for_message]
        self.owned = _by_initiator(self.static, len(system.processes))
        self.initial = tuple(self._node(index, local) for index, local in enumerate(system.initial_locals))

    def react(self, node: Node, event: int) -> Reaction:
        """Call the model, and memoize its answer."""
        outcome = self.system.react(self.system.processes[node.process], node.value, self._events[event])
        reaction = None
        if outcome is not None:
            after = node if outcome.local is node.value else self._node(node.process, outcome.local)
            sent = tuple(map(self.packet, outcome.sends)) if outcome.sends else ()
            branches = outcome.branches if isinstance(outcome, Branching) else ()
            passed = self._no_event if outcome.passes is None else self._event_id(outcome.passes)
            reaction = after, sent, passed, after.is_out_of_bounds, branches
        node.reactions[event] = reaction
        self.size += 1
        return reaction

    def relay(self, nodes: tuple[Node, ...], event: int) -> int:
        """Return the event that the processes of `System.relay` pass on."""
        relay = self.system.relay
        assert relay is not None
        relays = tuple([nodes[process] for process in self._relays])
        if relays not in self._reports:
            reports = tuple([relay.report(node.value) for node in relays])
            self._reports[relays] = self._relayed.setdefault(reports, (reports, {}))
        reports, results = self._reports[relays]
        if event not in results:
            results[event] = len(self._events)
            self._events.append(relay.combine(self._events[event], reports))
            self.size += 1
        return results[event]

    def packet(self, message: Message) -> Packet:
        """Intern a message."""
        packet = self._packets.get(message)
        if packet is None:
            # A low-level model may use a message class of its own, without these fields.
            source = getattr(message, "source", None)
            destination = getattr(message, "destination", None)
            packet = Packet(message, self._index.get(source, -1), self._index.get(destination, -1))
            self._packets[message] = packet
            self.has_messages = True
        return packet

    def message_move(self, packet: Packet, kind: int) -> Move | None:
        """Return the move of one of the `message_kinds` for a message, if it has one."""
        if kind not in packet.moves:
            action = self.system.kinds[kind].for_message(packet.value)  # type: ignore[misc]  # never None here
            packet.moves[kind] = None if action is None else self._move(action, kind, packet)
        return packet.moves[kind]

    def move_of(self, action: Action) -> Move:
        """Return the move for one of the system's actions."""
        if self._branches and action in self._branches:
            return self._branches[action]
        kind = self._kinds[action.kind]
        if action.branch is not None:
            packet = None if action.message is None else self.packet(action.message)
            return self._branches.setdefault(action, self._move(action, kind, packet))
        if action.message is None:
            return next(move for move in self.static[kind] if move.action == action)
        move = self.message_move(self.packet(action.message), kind)
        assert move is not None
        return move

    def extra_move(self, action: Action) -> Move:
        """Return a move for an action that the system does not offer. It counts as one of the first kind."""
        if action not in self._branches:
            self._branches[action] = self._move(action, 0)
        return self._branches[action]

    def nodes_of(self, local_states: Sequence[Local]) -> tuple[Node, ...]:
        """Intern a state that was reached on another table."""
        nodes = tuple(self._node(index, local) for index, local in enumerate(local_states))
        for node in nodes:
            if node.result is None:
                self.check_local(node)
        return nodes

    def starting_as(self, system: System) -> "Table":
        """Return a table with these results, for a system that differs only in its initial state."""
        table = copy(self)
        table.system = system
        table.initial = table.nodes_of(system.initial_locals)
        return table

    def within_capacity(self) -> "Table":
        """Return this table or, if it has outgrown `MAX_SIZE`, an empty one. Call this between executions."""
        if self.size < MAX_SIZE:
            return self
        table = Table(self.system, self.properties)
        table.inspector.evaluated = self.inspector.evaluated
        table.has_messages = self.has_messages
        return table

    def clear(self) -> None:
        """Forget all results, between executions. This frees them without a full garbage collection."""
        for nodes in self._nodes:
            for node in nodes.values():
                node.reactions.clear()
                node.step_results.clear()
                for view in filter(None, node.views):
                    view.pairs.clear()
        for packet in self._packets.values():
            packet.moves.clear()
        self._start_empty()

    def check_local(self, node: Node) -> int:
        """Evaluate the properties of one process on a newly reached local state, and find its views."""
        local = node.value
        result = self.mask(self.inspector.evaluate_alone(local))
        views = []
        for group in self.groups:
            view = group.view_of(node)
            views.append(view)
            if view is not None and group.is_pair:
                if view.result is None:
                    reflexive = [prop for prop in group.direct or group.properties if prop.include_self]
                    value = view.projection if group.direct else local
                    view.result = self.mask(self.inspector.evaluate(reflexive, (), value, value))
                result |= view.result
        node.views = tuple(views)
        node.result = result
        return result

    def check_pair(self, index: int, first: Node, second: Node) -> int:
        """Evaluate a group of pair properties in both orders."""
        group = self.groups[index]
        a, b = (node.views[index].projection if group.direct else node.value for node in (first, second))  # type: ignore[union-attr]  # both have views
        properties = group.direct or group.properties
        evaluate = self.inspector.evaluate
        return self.mask(evaluate(properties, (), a, b) + evaluate(properties, (), b, a))

    def check_all(self, index: int, nodes: Sequence[Node]) -> int:
        """Evaluate a group of global properties."""
        group = self.groups[index]
        if group.direct:
            projections = tuple([view.projection for node in nodes if (view := node.views[index])])
            if not projections or not self.inspector.evaluate(group.direct, (), projections):
                return 0
        # This also decides whether an observation counts while a process has failed.
        return self.mask(self.inspector.of_all(group.properties, tuple([node.value for node in nodes])))

    def mask(self, observations: Observations) -> int:
        """Convert property results to a bit mask."""
        mask = 0
        for observation in observations:
            mask |= VIOLATION if observation.is_violation else self.bits[observation.prop.name]
        return mask

    def witnesses(self, mask: int) -> frozenset[str]:
        """Return the names of the witnesses in a bit mask."""
        return frozenset(name for name, bit in self.bits.items() if mask & bit)

    def _node(self, process: int, local: Local) -> Node:
        node = self._nodes[process].get(local)
        if node is None:
            node = Node(process, local, bool(exceeded(self.system.bounds, local)))
            self._nodes[process][local] = node
        return node

    def _event_id(self, event: Event) -> int:
        event_id = self._event_ids.setdefault(event, len(self._events))
        if event_id == len(self._events):
            self._events.append(event)
        return event_id

    def _move(self, action: Action, kind: int, packet: Packet | None = None) -> Move:
        parts = tuple(
            (self._index[process], PASSED if isinstance(event, Passed) else self._event_id(event))
            for process, event in action.parts
        )
        stages = _with_relay(parts, self._relays) if self._relays else parts
        waits = self.system.kinds[kind].waits_for_urgent
        return Move(action, kind, parts, stages, packet, waits, self.system.is_fault(action))


def _with_relay(parts: tuple[tuple[int, int], ...], relays: Sequence[int]) -> tuple[tuple[int, int], ...]:
    """Replace the parts that pass an event through some processes by one."""
    for start in range(len(parts) - len(relays) + 1):
        process, event = parts[start]
        end = start + len(relays)
        if process == relays[0] and [*parts[start + 1 : end]] == [(other, PASSED) for other in relays[1:]]:
            return (*parts[:start], (RELAY, event), *parts[end:])
    return parts


def _group(properties: Sequence[Property]) -> list[PropertyGroup]:
    by_key: dict[tuple[Any, ...], list[Property]] = {}
    for prop in properties:
        if prop.shape in {Shape.PAIR, Shape.ALL}:
            by_key.setdefault((prop.shape, prop.of, prop.projection), []).append(prop)
    groups = []
    for (shape, _, _), members in by_key.items():
        direct = [*filter(None, map(on_projections, members))]
        groups.append(
            PropertyGroup(members, shape is Shape.PAIR, direct if len(direct) == len(members) else [])
        )
    return groups


def _by_initiator(static: Sequence[Sequence[Move]], processes: int) -> list[dict[int, list[Move]]]:
    """Assign each move to the participant that has the fewest moves.

    The others usually only guard or count it, as an environment that tracks fault budgets does.
    """
    moves = [move for kind in static for move in kind]
    counts = Counter(process for move in moves for process, _ in move.parts)
    owned: list[dict[int, list[Move]]] = [{} for _ in range(processes)]
    for move in moves:
        initiator = min((process for process, _ in move.parts), key=counts.__getitem__)
        owned[initiator].setdefault(move.kind, []).append(move)
    return owned
