"""Assemble servers with state machines, and their clients, into a `System`."""

from collections.abc import Iterator, Sequence
from itertools import permutations, product

from attrs import evolve, frozen

from seatrial.core import faults as environment
from seatrial.core.faults import ENVIRONMENT
from seatrial.core.process import Bound, Event, Local, Outcome, Passed, ProcessId
from seatrial.core.system import Action, ActionKind, System
from seatrial.model.raft.group import (
    RaftBounds,
    drop_undeliverable,
    group_from_rules,
    servers_of,
    with_challengers,
)
from seatrial.model.raft.service import clients, handlers
from seatrial.model.raft.service.clients import CLIENTS, Clients
from seatrial.model.raft.service.events import (
    Call,
    Confirm,
    LeaseExpires,
    PromiseExpires,
    Reply,
    Retry,
    StartLease,
    Submit,
)
from seatrial.model.raft.service.state import Replica
from seatrial.model.raft.state import ServerId
from seatrial.model.raft.store import APPEND, GET, PUT, Command
from seatrial.model.raft.variants.clients import Sessions
from seatrial.model.raft.variants.reads import LeaseReads, ReadIndex
from seatrial.support.text import say


@frozen(kw_only=True)
class ServiceBounds(RaftBounds):
    """Bounds for a cluster with clients.

    Attributes:
        commands: The commands that clients may send. Those with the same client and serial are alternatives.
        retries: How many requests are sent again in one run.
        leases: How many leases a leader may ask for in its term.
        challengers: How many servers, counted from the second, may start an election; None for all servers.
        forwarding: Whether clients also send reads to followers.
    """

    commands: tuple[Command, ...]
    retries: int = 0
    leases: int = 1
    challengers: int | None = None
    forwarding: bool = True


def service_group(bounds: ServiceBounds, protocol: type[Sessions]) -> System:
    """Build a cluster that runs `protocol` and serves the `commands` of its bounds."""
    servers = servers_of(bounds)
    rules = protocol(servers, bounds.batch)
    plain = with_challengers(group_from_rules(rules, bounds), bounds.challengers)

    def react(process: ProcessId, local: Local, event: Event) -> Outcome | None:
        if process == ENVIRONMENT:
            return environment.react(local, event)
        if process == CLIENTS:
            return clients.react(local, event)
        if isinstance(event, Submit) and not bounds.forwarding and not local.leads():
            return None
        outcome = handlers.react(rules, local, event)
        return outcome and drop_undeliverable(outcome, frozenset(bounds.severed))

    *initial_servers, initial_environment = plain.initial_locals
    replicas = (Replica(server.id, volatile=server.volatile) for server in initial_servers)
    index = [kind.name for kind in plain.kinds].index("request")
    retried = bounds.commands if bounds.retries else ()
    added = (*client_kinds(servers, bounds.commands, retried), *read_kinds(servers, rules))
    limits = [Bound("retries", bounds.retries, Clients, lambda local: int(local.retries))]
    if isinstance(rules, LeaseReads):
        limits.append(Bound("leases", bounds.leases, Replica, lambda server: int(server.rounds)))
    return evolve(
        plain,
        processes=(*servers, CLIENTS, ENVIRONMENT),
        initial_locals=(
            *replicas,
            Clients(tuple(dict.fromkeys(command.client for command in bounds.commands))),
            initial_environment,
        ),
        react=react,
        kinds=(*plain.kinds[:index], *added, *plain.kinds[index + 1 :]),
        bounds=(*(bound for bound in plain.bounds if bound.name != "requests"), *limits),
    )


def client_kinds(
    servers: tuple[ServerId, ...], commands: Sequence[Command], retried: Sequence[Command]
) -> Iterator[ActionKind]:
    """Yield the replies to some commands, their requests, and the retries of those that are `retried`."""
    pairs = tuple(product(commands, servers))
    yield ActionKind("reply", "a server replies to a client", tuple(_reply(*pair) for pair in pairs))
    yield ActionKind("request", "a client sends a command", tuple(_request(*pair) for pair in pairs))
    if retried:
        pairs = tuple(product(retried, servers))
        retries = tuple(_retry(*pair, is_late=is_late) for is_late in (False, True) for pair in pairs)
        yield ActionKind("retry", "a client's request is sent again, or arrives late", retries)


def _request(command: Command, server: ServerId) -> Action:
    if command.method == PUT:
        description = say("{} asks {} to set {} to {}", command.client, server, command.key, command.value)
    elif command.method == APPEND:
        description = say("{} asks {} to append {} to {}", command.client, server, command.value, command.key)
    else:
        description = say("{} asks {} for the value of {}", command.client, server, command.key)
    return Action("request", ((CLIENTS, Call(command)), (server, Submit(command))), description=description)


def _retry(command: Command, server: ServerId, *, is_late: bool) -> Action:
    if is_late:
        description = say("a delayed copy of “{}” from {} reaches {}", command, command.client, server)
    else:
        description = say("{} times out, and sends “{}” again, to {}", command.client, command, server)
    return Action(
        "retry", ((CLIENTS, Retry(command, is_late)), (server, Submit(command))), description=description
    )


def _reply(command: Command, server: ServerId) -> Action:
    if command.method == GET:
        description = say("{} tells {} the value of {}", server, command.client, command.key)
    else:
        description = say("{} tells {} that “{}” is done", server, command.client, command)
    return Action("reply", ((server, Reply(command)), (CLIENTS, Passed())), description=description)


def read_kinds(servers: tuple[ServerId, ...], rules: Sessions) -> Iterator[ActionKind]:
    """Yield the heartbeats for ReadIndex and the actions of leases, if the rules have them."""
    pairs = tuple(permutations(servers, 2))
    if isinstance(rules, ReadIndex):
        confirmations = tuple(
            Action(
                "confirm",
                ((leader, Confirm(peer)),),
                description=say("{} asks {} to confirm that it leads", leader, peer),
            )
            for leader, peer in pairs
        )
        yield ActionKind("confirm", "a leader asks a peer to confirm that it leads", confirmations)
    if not isinstance(rules, LeaseReads):
        return
    starts = tuple(
        Action(
            "start-lease",
            ((server, StartLease()),),
            description=say("{} starts the clock of a new lease", server),
        )
        for server in servers
    )
    yield ActionKind("start-lease", "a leader starts the clock of a new lease", starts)
    expiries = tuple(
        Action(
            "expire-lease", ((server, LeaseExpires()),), description=say("the lease of {} expires", server)
        )
        for server in servers
    )
    yield ActionKind("expire-lease", "a leader's lease expires", expiries)
    releases = tuple(
        Action(
            "expire-promise",
            ((follower, PromiseExpires(leader)), (leader, Passed())),
            description=say(
                "{} has not heard from {} for an election timeout, by its own clock", follower, leader
            ),
        )
        for leader, follower in pairs
    )
    yield ActionKind("expire-promise", "a follower's promise not to vote expires", releases)
