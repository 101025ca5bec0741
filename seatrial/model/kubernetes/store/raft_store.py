"""An API server backed by the full Raft model instead of the abstract etcd model.

This checks the assumptions of `seatrial.model.kubernetes.store.etcd`. The API server proposes an object to
the leader and acknowledges it once the leader has committed it.
"""

from collections.abc import Iterator

from attrs import frozen

from seatrial.core.faults import ENVIRONMENT, Ask
from seatrial.core.process import Event, Local, Outcome, ProcessId, replace
from seatrial.core.system import Action, ActionKind, System
from seatrial.model.raft.events import ClientRequest
from seatrial.model.raft.group import RaftBounds, raft_group
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Server, ServerId, Value
from seatrial.support.text import say

APISERVER = ProcessId("apiserver")


@frozen(cache_hash=True)
class RaftApiserver:
    """The API server's pending (`under_way`) and acknowledged writes."""

    under_way: frozenset[Value] = frozenset()
    acknowledged: frozenset[Value] = frozenset()


@frozen(cache_hash=True)
class Take:
    """The API server accepts a user's write and proposes it to a Raft server."""

    value: Value


@frozen(cache_hash=True)
class Acknowledge:
    """The API server acknowledges a committed write to the user."""

    value: Value


@frozen(cache_hash=True)
class HasCommitted:
    """Guard: the Raft server is a leader and has committed the value."""

    value: Value


def cluster_on_raft(bounds: RaftBounds, protocol: type[Raft] = Raft) -> System:
    """Return a Raft group whose only client is an API server."""
    group = raft_group(bounds, protocol)

    def react(process: ProcessId, local: Local, event: Event) -> Outcome | None:
        if process == APISERVER:
            return _react_apiserver(local, event)
        if isinstance(event, HasCommitted):
            return Outcome(local) if has_committed(local, event.value) else None
        return group.react(process, local, event)

    return replace(
        group,
        processes=(*group.processes, APISERVER),
        initial_locals=(*group.initial_locals, RaftApiserver()),
        react=react,
        kinds=tuple(_kinds(group, bounds)),
        symmetries=(),
    )


def has_committed(server: Server, value: Value) -> bool:
    """Return whether a server leads, and has committed a value."""
    if server.volatile is None or not server.leads():
        return False
    return any(entry.value == value for entry in server.durable.log[: server.volatile.commit_index])


def _react_apiserver(apiserver: RaftApiserver, event: Event) -> Outcome | None:
    match event:
        case Take(value):
            return Outcome(replace(apiserver, under_way=apiserver.under_way | {value}))
        case Acknowledge(value) if value in apiserver.under_way:
            pending = apiserver.under_way - {value}
            return Outcome(RaftApiserver(pending, apiserver.acknowledged | {value}))
        case _:
            return None


def _kinds(group: System, bounds: RaftBounds) -> Iterator[ActionKind]:
    """Yield the group's action kinds, with client requests routed through the API server."""
    servers = [process for process in group.processes if process != ENVIRONMENT]
    for kind in group.kinds:
        if kind.name != "request":
            yield kind
            continue
        numbers = range(1, bounds.requests + 1)
        yield ActionKind(
            "acknowledge",
            "the API server acknowledges a write",
            tuple(_acknowledge(ServerId(server), number) for number in numbers for server in servers),
        )
        yield ActionKind(
            "request",
            "a user sends a write to the API server",
            tuple(_propose(ServerId(server), number) for number in numbers for server in servers),
        )


def _propose(server: ServerId, number: int) -> Action:
    value = Value(f"v{number}")
    parts = ((ENVIRONMENT, Ask(number)), (APISERVER, Take(value)), (server, ClientRequest(value)))
    return Action("request", parts, description=say("the apiserver asks {} to store {}", server, value))


def _acknowledge(server: ServerId, number: int) -> Action:
    value = Value(f"v{number}")
    parts = ((APISERVER, Acknowledge(value)), (server, HasCommitted(value)))
    return Action(
        "acknowledge", parts, description=say("the apiserver hears from {} that {} is stored", server, value)
    )
