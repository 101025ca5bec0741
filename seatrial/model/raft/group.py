"""Assemble Raft servers, clients, the network and faults into a `System`."""

from collections.abc import Iterator, Mapping
from functools import partial
from itertools import combinations, permutations
from typing import Any

from attrs import field, frozen
from attrs.validators import ge, le, optional

from seatrial.core import faults as environment
from seatrial.core.errors import WrongUsage
from seatrial.core.faults import ENVIRONMENT, Ask, Carry, Cut, Environment, Heal, Link, OneWay, Spend
from seatrial.core.network import Network
from seatrial.core.process import Bound, Event, Local, Message, Outcome, ProcessId, Receive, replace
from seatrial.core.system import Action, ActionKind, Parts, System
from seatrial.model.raft import handlers
from seatrial.model.raft.events import (
    ChangeRequest,
    ClientRequest,
    Crash,
    ElectionTimeout,
    LeaveJoint,
    Restart,
    SendAppendEntries,
    SendHeartbeat,
)
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Configuration, Server, ServerId, Value
from seatrial.model.raft.timing import TimedActions, Timing, subsets
from seatrial.model.raft.variants.membership import JointConsensus, Membership, initial_configuration
from seatrial.support.text import say


@frozen
class RaftBounds:
    """The size of a Raft cluster and the bounds that keep its state space finite.

    Attributes:
        servers: Cluster size.
        terms: Highest term.
        entries: Maximum log length.
        batch: Maximum number of entries in one AppendEntries.
        down: Number of servers, counted from the last, that start crashed.
        requests, crashes, losses, duplicates, cuts: How often each can occur in one run.
        in_flight: Maximum number of messages in flight, or None for no limit.
        copies: Maximum copies of one message, or None for no limit. With 1 the network is a set.
        timing: When timeouts can fire.
        severed: Links that are permanently down.
        cuttable: Links that can be cut during a run, or None for all links.
        heartbeats: Whether a leader can send an empty AppendEntries to a peer that lacks entries.
        one_way: Whether a cut can also block only one direction of a link.
    """

    servers: int = field(default=3, validator=[ge(1), le(7)])
    terms: int = field(default=2, validator=ge(0))
    entries: int = field(default=1, validator=ge(0))
    batch: int = field(default=1, validator=ge(1))
    down: int = field(default=0, validator=ge(0))
    requests: int = field(default=1, validator=ge(0))
    crashes: int = field(default=0, validator=ge(0))
    losses: int = field(default=0, validator=ge(0))
    duplicates: int = field(default=0, validator=ge(0))
    cuts: int = field(default=0, validator=ge(0))
    in_flight: int | None = field(default=None, validator=optional(ge(1)))
    copies: int | None = field(default=1, validator=optional(ge(1)))  # type: ignore[arg-type]  # mypy infers int from the default

    timing: Timing = Timing.ANY
    severed: tuple[Link, ...] = ()
    cuttable: tuple[Link, ...] | None = None
    heartbeats: bool = False
    one_way: bool = field(default=False, kw_only=True)

    @down.validator
    def _validate_down(self, _: object, down: int) -> None:
        if down > self.servers:
            raise ValueError(f"'down' must be <= 'servers' ({self.servers}): {down}")


def make_bounds(parameters: Mapping[str, Any], **fixed: Any) -> RaftBounds:
    """Combine parameter values with the settings that a scenario fixes."""
    return RaftBounds(**{name.replace("-", "_"): value for name, value in parameters.items()}, **fixed)


def servers_of(bounds: RaftBounds) -> tuple[ServerId, ...]:
    """Return the server ids ``n1``, ``n2``, and so on."""
    return tuple(ServerId(f"n{number}") for number in range(1, bounds.servers + 1))


def raft_group(bounds: RaftBounds, protocol: type[Raft] = Raft) -> System:
    """Build a cluster that runs `protocol`, for example ``raft_group(RaftBounds(servers=5), PreVote)``."""
    return group_from_rules(protocol(servers_of(bounds), bounds.batch), bounds)


def group_from_rules(rules: Raft, bounds: RaftBounds) -> System:
    """Build a cluster from an instance of a protocol class."""
    servers = servers_of(bounds)
    severed = frozenset(bounds.severed)
    links = tuple(frozenset(pair) for pair in combinations(servers, 2))
    cuttable = () if not bounds.cuts else links if bounds.cuttable is None else bounds.cuttable

    def react(process: ProcessId, local: Local, event: Event) -> Outcome | None:
        if process == ENVIRONMENT:
            return environment.react(local, event)
        outcome = handlers.react(rules, local, event)
        return drop_undeliverable(outcome, severed) if outcome and severed else outcome

    timeouts = TimedActions(servers, rules, bounds.timing, severed, frozenset(cuttable))
    up = [Server(server) for server in servers[: bounds.servers - bounds.down]]
    down = [Server(server, volatile=None) for server in servers[bounds.servers - bounds.down :]]
    return System(
        processes=(*servers, ENVIRONMENT),
        initial_locals=(*up, *down, Environment()),
        react=react,
        kinds=tuple(_kinds(servers, bounds, timeouts, cuttable)),
        symmetries=() if severed or bounds.cuttable else (servers,),
        trusts_symmetry=True,
        constants={"voters": len(initial_configuration(rules).voters)},
        network=Network(bag=bounds.copies != 1, capacity=bounds.in_flight, copies=bounds.copies),
        bounds=(
            Bound("terms", bounds.terms, Server, lambda server: int(server.durable.current_term)),
            Bound("entries", bounds.entries, Server, lambda server: len(server.durable.log)),
            *(
                environment.budget(name, getattr(bounds, name))
                for name in ("requests", "crashes", "losses", "duplicates", "cuts")
            ),
        ),
    )


def with_challengers(system: System, count: int | None) -> System:
    """Let only `count` servers, from n2 on, start an election. None lets all servers."""
    if count is None:
        return system
    allowed = {f"n{number}" for number in range(2, count + 2)}

    def is_allowed(action: Action) -> bool:
        return all(server in allowed for server, event in action.parts if isinstance(event, ElectionTimeout))

    kinds = tuple(replace(kind, static=tuple(filter(is_allowed, kind.static))) for kind in system.kinds)
    return replace(system, kinds=kinds, symmetries=())


def drop_undeliverable(outcome: Outcome, severed: frozenset[Link]) -> Outcome:
    """Remove the messages sent over permanently failed links."""
    deliverable = tuple(message for message in outcome.sends if _link(message) not in severed)
    return outcome if deliverable == outcome.sends else replace(outcome, sends=deliverable)


def _kinds(
    servers: tuple[ServerId, ...], bounds: RaftBounds, timeouts: TimedActions, cuttable: tuple[Link, ...]
) -> Iterator[ActionKind]:
    """Yield the action kinds, faults last. Faults with a budget of zero are omitted."""
    urgent = bounds.timing.outlasts_broadcast
    if bounds.one_way and bounds.timing is not Timing.ANY:
        raise WrongUsage("one-way cuts need timeouts that can fire at any time; use a scenario such as raft")
    directions = [OneWay(*ends) for link in cuttable for ends in permutations(sorted(link))]
    links: tuple[Link | OneWay, ...] = (*cuttable, *directions) if bounds.one_way else cuttable
    deliver = partial(_deliver, one_way=bounds.one_way)
    yield ActionKind("deliver", "a message arrives", for_message=deliver, urgent=urgent)
    yield ActionKind(
        "send",
        "a leader sends AppendEntries to one peer",
        tuple(_send(leader, peer) for leader in servers for peer in servers if leader != peer),
    )
    if bounds.heartbeats:
        heartbeats = tuple(
            _heartbeat(leader, peer) for leader in servers for peer in servers if leader != peer
        )
        yield ActionKind("heartbeat", "a leader sends a heartbeat to one peer", heartbeats)
    # Offer one request beyond the budget, so that the search reports reaching this bound like any other.
    numbers = range(1, bounds.requests + 2 if bounds.requests else 1)
    yield ActionKind(
        "request",
        "a client asks a leader to store a value",
        tuple(_request(server, number) for number in numbers for server in servers),
    )
    yield from timeouts.kinds()
    if bounds.crashes:
        restarts = tuple(
            _local_action(server, "restart", Restart(), say("{} restarts", server)) for server in servers
        )
        yield ActionKind("restart", "a crashed server starts again", restarts, repair=True)
    if cuttable:
        yield ActionKind("heal", "a cut link is healed", tuple(map(_heal, links)), repair=True)
    if bounds.duplicates:
        duplicate = partial(_duplicate, one_way=bounds.one_way)
        yield ActionKind("duplicate", "a message arrives, and stays in flight", for_message=duplicate)
    if bounds.losses:
        yield ActionKind("lose", "a message is lost", for_message=_lose)
    if bounds.crashes:
        yield ActionKind("crash", "a server crashes", tuple(_crash(server) for server in servers))
    if cuttable:
        yield ActionKind("cut", "a link is cut", tuple(map(_cut, links)))


def _local_action(server: ServerId, kind: str, event: Event, description: str) -> Action:
    return Action(kind, ((server, event),), description=description)


def _send(leader: ServerId, peer: ServerId) -> Action:
    return _local_action(
        leader, "send", SendAppendEntries(peer), say("{} sends AppendEntries to {}", leader, peer)
    )


def _heartbeat(leader: ServerId, peer: ServerId) -> Action:
    return _local_action(
        leader, "heartbeat", SendHeartbeat(peer), say("{} sends a heartbeat to {}", leader, peer)
    )


def _request(server: ServerId, number: int) -> Action:
    value = Value(f"v{number}")
    return Action(
        "request",
        ((ENVIRONMENT, Ask(number)), (server, ClientRequest(value))),
        description=say("a client asks {} to store {}", server, value),
    )


def _crash(server: ServerId) -> Action:
    return Action(
        "crash", ((ENVIRONMENT, Spend("crashes")), (server, Crash())), description=say("{} crashes", server)
    )


def _link(message: Message) -> Link:
    return frozenset((message.source, message.destination))


def _link_guards(message: Message, *, one_way: bool) -> Parts:
    """Guard the direction only if it can be cut, because trace ids depend on the parts of an action."""
    guard = (ENVIRONMENT, Carry(_link(message)))
    direction = OneWay(message.source, message.destination)
    return (guard, (ENVIRONMENT, Carry(direction))) if one_way else (guard,)


def _deliver(message: Message, *, one_way: bool) -> Action:
    return Action(
        "deliver",
        (*_link_guards(message, one_way=one_way), (message.destination, Receive(message))),
        message,
        description=say("{} receives {} from {}", message.destination, message.payload, message.source),
    )


def _duplicate(message: Message, *, one_way: bool) -> Action:
    return Action(
        "duplicate",
        (
            *_link_guards(message, one_way=one_way),
            (ENVIRONMENT, Spend("duplicates")),
            (message.destination, Receive(message)),
        ),
        message,
        consumes=False,
        description=say(
            "{} receives a duplicate of {} from {}", message.destination, message.payload, message.source
        ),
    )


def _lose(message: Message) -> Action:
    return Action("lose", ((ENVIRONMENT, Spend("losses")),), message, description=say("lost: {}", message))


def _cut(link: Link | OneWay) -> Action:
    if isinstance(link, OneWay):
        description = say("messages from {} to {} are blocked", *link)
    else:
        description = say("the link between {} is cut", sorted(link))
    return Action("cut", ((ENVIRONMENT, Cut(link)),), description=description)


def _heal(link: Link | OneWay) -> Action:
    if isinstance(link, OneWay):
        description = say("messages from {} to {} are no longer blocked", *link)
    else:
        description = say("the link between {} is healed", sorted(link))
    return Action("heal", ((ENVIRONMENT, Heal(link)),), description=description)


# Membership changes


@frozen(kw_only=True)
class MembershipBounds(RaftBounds):
    """Bounds for a cluster with membership changes.

    Attributes:
        members: Number of initial voters, counted from the first server.
        changes: Maximum number of configuration changes in one run.
        learners: Whether configurations can contain learners.
        targets: The configurations that can be requested, or None for all.
    """

    members: int = field(default=3, validator=ge(1))
    changes: int = field(default=1, validator=ge(0))
    learners: bool = field(default=False, converter=bool)
    targets: tuple[Configuration, ...] | None = None

    @members.validator
    def _validate_members(self, _: object, members: int) -> None:
        if members > self.servers:
            raise ValueError(f"'members' must be <= 'servers' ({self.servers}): {members}")


def membership_group(bounds: MembershipBounds, protocol: type[Membership]) -> System:
    """Build a cluster in which an administrator can request configuration changes."""
    servers = servers_of(bounds)
    members, others = servers[: bounds.members], servers[bounds.members :]
    rules = protocol(members, bounds.batch)
    system = group_from_rules(rules, bounds)
    # Insert the new kinds right after client requests.
    index = next(i for i, kind in enumerate(system.kinds) if kind.name == "request") + 1
    return replace(
        system,
        kinds=(*system.kinds[:index], *_membership_kinds(servers, bounds, protocol), *system.kinds[index:]),
        bounds=(*system.bounds, environment.budget("changes", bounds.changes)),
        symmetries=(members, others) if system.symmetries and bounds.targets is None else (),
    )


def _membership_kinds(
    servers: tuple[ServerId, ...], bounds: MembershipBounds, protocol: type[Membership]
) -> Iterator[ActionKind]:
    if issubclass(protocol, JointConsensus):
        leaves = tuple(_leave(server) for server in servers)
        yield ActionKind("leave", "a leader leaves the joint phase", leaves)
    changes = tuple(_change(server, target) for target in _targets(servers, bounds) for server in servers)
    yield ActionKind("change", "an administrator asks a leader for another configuration", changes)


def _targets(servers: tuple[ServerId, ...], bounds: MembershipBounds) -> Iterator[Configuration]:
    if bounds.targets is not None:
        yield from bounds.targets
        return
    for voters in subsets(servers):
        rest = tuple(server for server in servers if server not in voters)
        for learners in subsets(rest) if bounds.learners else ((),):
            if voters:
                yield Configuration(frozenset(voters), learners=frozenset(learners))


def _change(server: ServerId, target: Configuration) -> Action:
    return Action(
        "change",
        ((server, ChangeRequest(target)), (ENVIRONMENT, Spend("changes"))),
        description=say("an administrator asks {} to change to {}", server, target),
    )


def _leave(server: ServerId) -> Action:
    return Action("leave", ((server, LeaveJoint()),), description=say("{} leaves the joint phase", server))
