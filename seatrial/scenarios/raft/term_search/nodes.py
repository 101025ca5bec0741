"""Compute the nodes of the term-by-term search, and the moves between them.

A *node* stands for everything that one server can do without changing its `Visible` part. It has a set of
local states, the messages that were sent to the server, and its *facts* (see `steps`).

`Nodes.close` adds the results of all silent steps to a node, until it stops growing. `Nodes.moves` then gives
the visible steps, each of which leads to another node. Within a term, messages are only ever added, so the
order of the silent steps does not matter.

Nodes are interned as integers, and every operation is memoized, because many rows share the same node.
"""

from collections.abc import Callable, Iterable
from functools import cache
from itertools import count, repeat
from typing import Any, NamedTuple, cast

from seatrial.core.process import Message, Receive, replace
from seatrial.model.raft.events import Crash, SendAppendEntries, SendHeartbeat
from seatrial.model.raft.messages import AppendEntriesResponse
from seatrial.model.raft.state import Committed, History, Log, Progress, Role, Server, ServerId, Volatile
from seatrial.scenarios.raft.term_search import assumptions
from seatrial.scenarios.raft.term_search.numbering import (
    EventId,
    Events,
    FactId,
    Facts,
    LocalId,
    Locals,
    N,
    NodeId,
    Numbering,
    PartId,
    V,
    memoized,
)
from seatrial.scenarios.raft.term_search.steps import NOTHING, Step, Steps
from seatrial.scenarios.raft.term_search.symmetry import Renaming, renaming

Order = tuple[int, ...]
"""A permutation of the servers. Item ``i`` is the old position of the server that moves to position ``i``."""

Mail = tuple[tuple[int, Events], ...]
"""Messages to deliver, as pairs of a receiver's position and its `Receive` events."""


class Visible(NamedTuple):
    """The part of a server's state whose changes the search interleaves. A step that keeps it is *silent*.

    `elections` counts the elections that the server has won in its current term.
    """

    term: int
    log: Log
    elections: int
    vote: ServerId | None


def visible_part(server: Server, *, is_contested: bool) -> Visible:
    """Return a server's term, log, number of elections won in that term, and vote.

    The vote is None unless `is_contested`. With one candidate in a term, votes do not exclude each other, so
    they need not be visible.
    """
    durable = server.durable
    term = durable.current_term
    vote = durable.voted_for if is_contested else None
    return Visible(term, durable.log, server.history.elected.count(term), vote)


class Node(NamedTuple):
    """One server's share of a state of the search, which stands for many local states.

    Attributes:
        states: The local states that the server may be in. All have the same `Visible` part.
        inbox: The `Receive` events of the messages that were sent to it. Each stays deliverable.
        facts: The `Progress` records that it has had as the leader, and its `Committed` records.
    """

    states: Locals
    inbox: Events
    facts: Facts


class Effect(NamedTuple):
    """The combined results of several steps of one server. Each field is the union of those of the steps."""

    states: Locals = NOTHING
    sends: Events = NOTHING
    facts: Facts = NOTHING
    findings: frozenset[str] = NOTHING


class Move(NamedTuple):
    """A server's transition: its next node, the messages that it sends, and the properties that it shows.

    `findings` has the names of the properties that may be violated, and of the witnesses that may be reached.
    """

    node: NodeId
    mail: Mail
    findings: frozenset[str]


class Image(NamedTuple):
    """The results of applying events to each of a set of local states, grouped by their visible part.

    Attributes:
        silent: The combined results of the steps that keep the visible part.
        visible: The results of the other steps, by the new visible part and whether the step is a crash.
        pruned: The steps that exceed a bound.
    """

    silent: Effect
    visible: dict[tuple[PartId, bool], Effect]
    pruned: list[Step]


class UnboundedError(Exception):
    """Raised if a node exceeds its limits on size, because silent steps keep producing new local states."""


class Nodes:
    """Creates the nodes of one search, and computes their successors.

    The operations take and return the nodes' integer ids.
    """

    def __init__(self, steps: Steps, visible: Callable[[Server], Visible]) -> None:
        self._steps = steps
        self._numbers = steps.numbers
        self._locals = steps.locals
        self._events = steps.events
        self._facts = steps.facts
        self._parts: Numbering[Visible, PartId] = steps.numbers
        self._nodes = Numbering[Node, NodeId]()
        self._crash = self._events[Crash()]
        self._visible_part = visible
        self._closed: dict[NodeId, Move] = {}
        self._effect = cache(_effect)

    def initial(self, server: Server) -> NodeId:
        return self._nodes[Node(frozenset({self._locals[server]}), NOTHING, NOTHING)]

    def states(self, node: NodeId) -> Locals:
        return self._nodes.of[node].states

    def example(self, node: NodeId) -> Server:
        """Return one of a node's local states."""
        return self._locals.of[min(self._nodes.of[node].states)]

    @memoized
    def _visible(self, local: LocalId) -> PartId:
        return self._parts[self._visible_part(self._locals.of[local])]

    @memoized
    def _leads(self, states: Locals) -> bool:
        return any(self._locals.of[local].leads() for local in states)

    # Within a term

    @memoized
    def post(self, node: NodeId, messages: Events) -> NodeId:
        """Return the node that results from adding `messages` to this node's inbox."""
        states, inbox, facts = self._nodes.of[node]
        return self._nodes[Node(states, inbox | messages, facts)]

    def close(self, number: NodeId) -> Move:
        """Extend a `Node`, the set of states that one server may be in, with all that its silent steps reach.

        A step is silent if it leaves the server's `Visible` part, such as its term and log, unchanged. Return
        a `Move` with the id of the extended node, the messages that those steps send, and the properties that
        they may violate or reach. Raises UnboundedError if the node does not stop growing.
        """
        if number in self._closed:
            return self._closed[number]
        node = self._nodes.of[number]
        for rounds in count():
            images = self._images(node)
            commits = self._commits(node.states, self._facts_of(node.facts, Progress))
            effect = _union([commits, *[image.silent for image in images]])
            if effect.states <= node.states and effect.facts <= node.facts:
                break
            node = Node(node.states | effect.states, node.inbox, node.facts | effect.facts)
            if len(node.states) > assumptions.MAX_LOCAL_STATES or rounds > assumptions.MAX_ROUNDS:
                raise UnboundedError
        for local in node.states:
            self._steps.check_dropped_messages(local)
        findings = effect.findings.union(*(self._failures(node, image) for image in images if image.pruned))
        closed = Move(self._nodes[node], self._mail(effect.sends), findings)
        self._closed[number] = closed
        self._closed[closed.node] = closed
        return closed

    @memoized
    def _commits(self, states: Locals, progress: Facts) -> Effect:
        return self._effect(*[step for local in states for step in self._steps.commits(local, progress)])

    @memoized
    def moves(self, number: NodeId) -> list[tuple[Move, bool]]:
        """Return a node's moves that change its visible part within the term, and whether each is a crash."""
        node = self._nodes.of[number]
        term = self.example(number).durable.current_term
        effects: dict[tuple[PartId, bool], list[Effect]] = {}
        for image in self._images(node):
            for (part, is_crash), effect in image.visible.items():
                if self._parts.of[part].term == term:
                    effects.setdefault((part, is_crash), []).append(effect)
        return [(self._move(node, _union(group)), is_crash) for (_, is_crash), group in effects.items()]

    @memoized
    def request(self, number: NodeId, index: int) -> list[Move]:
        """Return the moves in which a node handles the client request numbered `index`.

        A silent step is a move too, because it uses up one of the allowed requests.
        """
        node = self._nodes.of[number]
        image = self._image(node.states, self._steps.requests[index], None)
        moves = [
            self._move(node, effect) for effect in (image.silent, *image.visible.values()) if effect.states
        ]
        failures = self._failures(node, image)
        return [*moves, Move(number, (), failures)] if failures else moves

    def _failures(self, node: Node, image: Image) -> frozenset[str]:
        """Return the findings from advancing the commit index after each pruned step of `image`.

        The plain model commits within the step itself. If that raises an exception, the step is a failure
        even though it exceeds a bound.
        """
        return _joined(map(self._failures_after, image.pruned, repeat(node.facts)))

    @memoized
    def _failures_after(self, step: Step, facts: Facts) -> frozenset[str]:
        commits = self._steps.commits(step.after, self._facts_of(facts | step.facts, Progress))
        return _joined([commit.findings for commit in commits])

    @memoized
    def _images(self, node: Node) -> list[Image]:
        """Apply every message in a node's inbox, and every spontaneous event, and return the results.

        There is one image for each group of events that concern the same peer, so that similar nodes share
        the memoized results.
        """
        progress = self._by_peer(self._facts_of(node.facts, Progress))
        return [
            self._joint_image(node.states, events, progress.get(peer, NOTHING))
            for source in (node.inbox, self._spontaneous(node.states))
            for peer, events in self._by_peer(source).items()
        ]

    @memoized
    def _spontaneous(self, states: Locals) -> Events:
        return _joined(map(self._steps.spontaneous, states))

    @memoized
    def _by_peer(self, items: frozenset[N]) -> dict[str | None, frozenset[N]]:
        groups: dict[str | None, list[N]] = {}
        for item in items:
            groups.setdefault(self._peer_of(item), []).append(item)
        return {peer: frozenset(group) for peer, group in groups.items()}

    @memoized
    def _peer_of(self, item: int) -> str | None:
        """Return the peer whose next and match indexes a fact records or an event needs, or else None."""
        match self._numbers.of[item]:
            case Progress(peer) | SendAppendEntries(peer) | SendHeartbeat(peer):
                return peer
            case Receive(Message(source, _, AppendEntriesResponse())):
                return source
        return None

    @memoized
    def _joint_image(self, states: Locals, events: Events, progress: Facts) -> Image:
        """Return the combined results of each event in each state, with each `Progress` in `progress`."""
        images = [self._image(states, event, record) for event in events for record in progress or (None,)]
        visible: dict[tuple[PartId, bool], list[Effect]] = {}
        for image in images:
            for key, effect in image.visible.items():
                visible.setdefault(key, []).append(effect)
        return Image(
            _union([image.silent for image in images]),
            {key: _union(effects) for key, effects in visible.items()},
            [step for image in images for step in image.pruned],
        )

    @memoized
    def _image(self, states: Locals, event: EventId, progress: FactId | None) -> Image:
        steps = tuple(map(self._steps.react, states, repeat(event), repeat(progress)))
        return self._image_of(states, steps, is_crash=event == self._crash)

    @memoized
    def _image_of(self, states: Locals, steps: tuple[Step | None, ...], *, is_crash: bool = False) -> Image:
        by_part: dict[PartId, list[Step]] = {}
        pruned = []
        for step in filter(None, steps):
            if step.is_pruned:
                pruned.append(step)
            else:
                by_part.setdefault(self._visible(step.after), []).append(step)
        silent = self._effect(*by_part.pop(self._visible(min(states)), ()))
        return Image(
            silent, {(part, is_crash): self._effect(*group) for part, group in by_part.items()}, pruned
        )

    def _move(self, node: Node, effect: Effect) -> Move:
        facts = node.facts | effect.facts
        if not self._leads(effect.states):
            facts = self._facts_of(facts, Committed)
        return Move(
            self._nodes[Node(effect.states, node.inbox, facts)], self._mail(effect.sends), effect.findings
        )

    @memoized
    def _mail(self, sends: Events) -> Mail:
        """Group sent messages by the position of their receiver."""
        by_position: dict[int, list[EventId]] = {}
        for event in sends:
            position = self._steps.servers.index(self._events.of[event].message.destination)
            by_position.setdefault(position, []).append(event)
        return tuple((position, frozenset(events)) for position, events in sorted(by_position.items()))

    @memoized
    def _facts_of(self, facts: Facts, kind: type) -> Facts:
        return frozenset([fact for fact in facts if type(self._facts.of[fact]) is kind])

    # Between terms

    @memoized
    def begin_term(self, number: NodeId) -> tuple[tuple[Move, ...], tuple[Move, ...]]:
        """Return the moves with which a node enters the next term: by adopting it, and as a candidate.

        The messages of the old term are dropped, except those of the types in `Steps.kept`.
        """
        states, inbox, facts = self._nodes.of[number]
        servers = [self._locals.of[local] for local in states]
        if all(server.volatile is None for server in servers):  # it began crashed, and cannot restart
            return (Move(self._nodes[Node(states, NOTHING, facts)], (), NOTHING),), ()
        term = servers[0].durable.current_term
        messages = (*inbox, *self._steps.receptions(servers[0].id, assumptions.refusals(term)))
        kept = (
            event
            for event in messages
            if isinstance(self._events.of[event].message.payload, self._steps.kept)
        )
        commits = list(map(self._as_earlier, self._facts_of(facts, Committed)))
        states = frozenset(map(self._without_history, states))
        node = Node(states, frozenset(kept), self._facts_of(facts, Progress).union(commits))

        def advancing(image: Image) -> tuple[Move, ...]:
            effects = (item for (part, _), item in image.visible.items() if self._parts.of[part].term > term)
            return tuple(self._move(node, effect) for effect in effects)

        adoptions = self._image_of(states, tuple(map(self._steps.adopt, states)))
        events = self._by_peer(self._spontaneous(states))[None]
        return advancing(adoptions), advancing(self._joint_image(states, events, NOTHING))

    @memoized
    def _as_earlier(self, commit: FactId) -> FactId:
        """Give a commit the term 0. The properties ask only whether it was in an earlier term."""
        return self._facts[replace(self._facts.of[commit], term=0)]

    @memoized
    def _without_history(self, local: LocalId) -> LocalId:
        """Forget a server's elections. The properties compare only those of one term."""
        return self._locals[replace(self._locals.of[local], history=History())]

    # Symmetry and properties

    @memoized
    def _renamed(self, value: N, order: Order) -> N:
        return cast("N", self._numbers[self._renaming(order)(self._numbers.of[value])])

    @memoized
    def _renaming(self, order: Order) -> Renaming:
        servers = self._steps.servers
        return renaming({servers[old]: new for old, new in zip(order, servers, strict=True)})

    @memoized
    def _renamed_set(self, values: frozenset[N], order: Order) -> frozenset[N]:
        return frozenset([self._renamed(value, order) for value in values])

    @memoized
    def rename(self, node: NodeId, order: Order) -> NodeId:
        states, inbox, facts = self._nodes.of[node]
        rename = self._renamed_set
        return self._nodes[Node(rename(states, order), rename(inbox, order), rename(facts, order))]

    @memoized
    def _payloads(self, inbox: Events) -> list[int]:
        return sorted(self._numbers[self._events.of[event].message.payload] for event in inbox)

    @memoized
    def rank(self, number: NodeId) -> tuple[Any, int | None]:
        """Return a key for sorting servers, and the position of the server that this node has voted for.

        The key does not depend on the servers' names. The position is None if there is no visible vote.
        """
        states, inbox, facts = self._nodes.of[number]
        payloads = self._payloads(inbox)
        *key, log, vote = self._rank_of_states(states)
        details = (log, len(states), self._facts_of(facts, Committed), *payloads)
        return (*key, log, self._numbers[details]), vote

    @memoized
    def _rank_of_states(self, states: Locals) -> tuple[int, bool, int, int | None]:
        """Return the part of `rank` that depends only on the local states: three keys, and the vote."""
        part = self._parts.of[self._visible(min(states))]
        servers = [self._locals.of[local] for local in states]
        is_candidate = any(server.durable.voted_for == server.id for server in servers)
        vote = self._steps.servers.index(part.vote) if part.vote in self._steps.servers else None
        return -part.elections, not is_candidate, self._numbers[part.log], vote

    @memoized
    def summary(self, number: NodeId) -> LocalId:
        """Return one local state that represents a whole node, for evaluating the built-in invariants.

        It leads if any of the node's states does, and has all of the node's commits. More leaders and more
        commits never remove a violation.
        """
        states, _, facts = self._nodes.of[number]
        return self._summarize(states, self._facts_of(facts, Committed))

    @memoized
    def _summarize(self, states: Locals, facts: Facts) -> LocalId:
        server = self._locals.of[min(states)]
        commits = [self._numbers.of[fact] for fact in sorted(facts)]
        commits.sort(key=lambda commit: commit.index)
        leads = self._leads(states)
        durable = replace(server.durable, voted_for=self._parts.of[self._visible(min(states))].vote)
        history = History(server.history.elected, tuple(commits))
        return self._locals[
            Server(server.id, durable, Volatile(Role.LEADER if leads else Role.FOLLOWER), history)
        ]


def _effect(*steps: Step) -> Effect:
    if not steps:
        return Effect()
    states, sends, facts, findings, _ = zip(*steps, strict=True)
    return Effect(frozenset(states), _joined(sends), _joined(facts), _joined(findings))


def _union(effects: Iterable[Effect]) -> Effect:
    return Effect(*map(_joined, zip(*effects, strict=True)))


def _joined(sets: Iterable[frozenset[V]]) -> frozenset[V]:
    """Return the union of some sets. Most are empty, and share one object to save memory."""
    return NOTHING.union(*sets) or NOTHING
