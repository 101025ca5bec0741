"""Build a Raft `System` whose servers run in a driver, reusing the model's network, faults and bounds."""

import json
from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import cache, partial
from types import MappingProxyType
from typing import Any

from attrs import evolve

from seatrial.core import faults as environment
from seatrial.core.errors import WrongUsage
from seatrial.core.faults import ENVIRONMENT, Spend
from seatrial.core.process import Event, Local, Message, Outcome, ProcessId
from seatrial.core.system import Action, ActionKind, MessageAction, System
from seatrial.model.raft.etcd_extensions import EtcdLeaseReads, EtcdReads, EtcdTransfer
from seatrial.model.raft.events import ChangeRequest, ElectionTimeout
from seatrial.model.raft.group import MembershipBounds, RaftBounds, membership_group, raft_group, servers_of
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.snapshots.rules import EtcdSnapshots
from seatrial.model.raft.state import Server, ServerId
from seatrial.model.raft.variants.membership import Membership
from seatrial.model.raft.variants.pre_vote import CheckQuorum, PreVote
from seatrial.real.comparison import difference_from_model
from seatrial.real.driver import DriverClient
from seatrial.real.extensions.base import Extension, Transition, combine, difference_from_variants
from seatrial.real.extensions.reads import ReadComparison, with_heartbeat_type
from seatrial.real.extensions.snapshots import SnapshotComparison
from seatrial.real.extensions.transfer import TransferComparison
from seatrial.real.operations import (
    BUDGETS,
    Read,
    Requests,
    Transfer,
    TransferTimeout,
    number_read,
    observe_commit,
    operation_kinds,
)
from seatrial.real.response import Response, truncate
from seatrial.real.server import (
    Beat,
    RealServer,
    Torn,
    decode_message,
    decode_server,
    encode_request,
    number_of,
)
from seatrial.support.text import Text, say

CRASH_POINTS = ("before", "while", "after")

FIRST_LEADER = ServerId("n1")


def real_group(
    driver: DriverClient,
    bounds: RaftBounds,
    protocol: type[Raft],
    operations: Mapping[str, int] = MappingProxyType({}),
    read_rules: type[EtcdReads] = EtcdReads,
) -> System:
    """Build a cluster of real nodes whose transitions are compared with `protocol`.

    `operations` holds values for the parameters in `OPERATIONS`. Missing ones default to 0. Reads are
    compared with `read_rules`, which depend on the version of the library.
    """
    servers = servers_of(bounds)
    rules = protocol(servers, bounds.batch)
    settings = _settings(rules, bounds, operations)
    model = _build_model(bounds, protocol)

    def send(server: Server, state: str, request: Mapping[str, Any]) -> Mapping[str, Any]:
        return driver.request(
            {"state": state, "id": number_of(server.id), "peers": len(servers), **settings, **request}
        )

    compare = _comparison(rules, operations, read_rules, send)

    def react(process: ProcessId, local: Local, event: Event) -> Outcome | None:
        if process == ENVIRONMENT:
            return environment.react(local, event) or number_read(local, event)
        if isinstance(event, Read):
            read = observe_commit(local, event)
            return apply_event(local, read) if read.at == process else Outcome(local, passes=read)
        return apply_event(local, event)

    def apply_event(local: RealServer, event: Event) -> Outcome | None:
        request = None if local.panic else _request(rules, local, event)
        if request is None:
            return None
        response = send(local, local.state_, request)
        if "panic" in response:
            return Outcome(evolve(local, panic=response["panic"]))
        if "not" in response:  # the event is disabled
            return None
        after = decode_server(local, response, event)
        if isinstance(event, Transfer | TransferTimeout) and after.state_ == local.state_:
            return None  # the transfer is already in progress, or there is none to abort
        sends = _decode_sends(response, after, forwarding="forwarding" in settings)
        mismatch = compare(local, event, after, sends, response)
        return Outcome(evolve(after, differs_=mismatch or ""), sends)

    kinds = _kinds(model, bounds, operations, check_quorum=settings["checkQuorum"] == 1)
    initial_servers = (
        _initial_server(server, send(server, "", {"do": "crash" if server.volatile is None else "look"}))
        for server in model.initial_locals[:-1]  # the last process is the environment
    )
    return evolve(
        model,
        react=react,
        initial_locals=(*initial_servers, Requests()),
        kinds=kinds,
        bounds=(*model.bounds, *(environment.budget(name, operations.get(name, 0)) for name in BUDGETS)),
        symmetries=(),
    )


def _kinds(
    model: System, bounds: RaftBounds, operations: Mapping[str, int], *, check_quorum: bool
) -> tuple[ActionKind, ...]:
    """Adapt the model's action kinds to real nodes, and add those of the operations."""
    servers = servers_of(bounds)
    kinds = [
        ActionKind("heartbeat", "a leader sends heartbeats to all", tuple(map(_heartbeat, servers)))
        if kind.name == "send"
        else kind
        for kind in model.kinds
        if kind.name != "leave"  # the library leaves a joint phase by itself
    ]
    kinds += operation_kinds(servers, {**operations, "losses": bounds.losses}, check_quorum=check_quorum)
    crash_kinds = _mid_step_crashes(kinds) if operations.get("torn") and bounds.crashes else ()
    return (*kinds, *crash_kinds)


def with_first_leader(system: System) -> System:
    """Start after n1's election, when no message can be delivered. Those to crashed servers are lost."""
    state, timeout = system.initial(), ((FIRST_LEADER, ElectionTimeout()),)
    successors = [after for action, after, _ in system.actions(state) if action.parts == timeout]
    while successors:
        state = successors[0]
        successors = [after for action, after, _ in system.actions(state) if action.kind == "deliver"]
    return evolve(system, initial_locals=state.locals)


def _comparison(
    rules: Raft,
    operations: Mapping[str, int],
    read_rules: type[EtcdReads],
    send: Callable[[Server, str, Response], Response],
) -> Callable[[RealServer, Event, RealServer, tuple[Message, ...], Response], Text | None]:
    """Return a function that describes how a transition differs from the model and its enabled variants."""
    extensions = () if isinstance(rules, Membership) else tuple(_extensions(rules, operations, read_rules))

    @cache
    def view_of(server: RealServer) -> Response:
        view: Response = send(server, server.state_, {"do": "look"})["view"]
        return view

    def compare(
        before: RealServer, event: Event, after: RealServer, sends: tuple[Message, ...], response: Response
    ) -> Text | None:
        if not extensions:
            return difference_from_model(rules, before, event, after, sends)
        step = Transition(before, event, after, sends, view_of(before), response)
        return difference_from_variants(extensions, step)

    return compare


def _extensions(
    rules: Raft, operations: Mapping[str, int], read_rules: type[EtcdReads]
) -> Iterator[Extension[Any, Any]]:
    """Yield a comparison for each operation that has a nonzero budget."""
    protocol, arguments = type(rules), (rules.servers, rules.batch)
    if operations.get("compactions"):
        yield SnapshotComparison(combine(protocol, EtcdSnapshots)(*arguments))
    if operations.get("transfers"):
        yield TransferComparison(combine(protocol, EtcdTransfer)(*arguments))
    if operations.get("reads"):
        variant = EtcdLeaseReads if operations.get("lease-reads") else read_rules
        yield ReadComparison(combine(protocol, variant)(*arguments))


def _decode_sends(response: Response, sender: Server, *, forwarding: bool) -> tuple[Message, ...]:
    """Decode the messages. Without `forwarding`, heartbeats keep the payloads that stored traces record."""
    sends = (decode_message(wire, sender.durable.log) for wire in response.get("sends", ()))
    return tuple(map(with_heartbeat_type, sends, response.get("contexts", ())) if forwarding else sends)


def _initial_server(server: Server, response: Mapping[str, Any]) -> RealServer:
    if "view" not in response:
        text = truncate(json.dumps(response))
        raise WrongUsage(f"the driver returned {text} for a new node, but must return 'state' and 'view'")
    return decode_server(server, response)


def _build_model(bounds: RaftBounds, protocol: type[Raft]) -> System:
    if isinstance(bounds, MembershipBounds) and issubclass(protocol, Membership):
        return membership_group(bounds, protocol)
    return raft_group(bounds, protocol)


def _settings(rules: Raft, bounds: RaftBounds, operations: Mapping[str, int]) -> dict[str, int]:
    """Return the node options that accompany every request."""
    settings: dict[str, int] = {
        "preVote": isinstance(rules, PreVote),
        "checkQuorum": isinstance(rules, CheckQuorum),
    }
    if isinstance(bounds, MembershipBounds):
        settings["voters"] = bounds.members
    if "retries" in operations:
        settings["forwarding"] = True
    names = {"lease-reads": "leaseReads", "compactions": "snapshots", "step-down": "stepDown"}
    return settings | {name: True for parameter, name in names.items() if operations.get(parameter)}


def _request(rules: Raft, server: RealServer, event: Event) -> Mapping[str, Any] | None:
    """Encode an event for the driver, or return None if an application must not request it.

    For example, etcd's library panics if its last voter is removed.
    """
    members = server.members_
    if isinstance(event, ChangeRequest) and isinstance(rules, Membership):
        may_change = rules.is_outside_joint(members) and rules.is_valid_change(members, event.target)
        return encode_request(event, members) if may_change else None
    return encode_request(event, members)


def _heartbeat(server: ServerId) -> Action:
    return Action("heartbeat", ((server, Beat()),), description=say("{} sends heartbeats", server))


def _mid_step_crashes(kinds: Sequence[ActionKind]) -> Iterator[ActionKind]:
    """Yield variants of requests, timeouts and deliveries in which the server crashes mid-step."""
    steps = [step for kind in kinds if kind.name in {"request", "time-out"} for step in kind.static]
    for point in CRASH_POINTS:
        name, crashes = f"crash-{point}-saving", f"a server crashes {point} it saves"
        yield ActionKind(
            name, f"{crashes} the result of a step", tuple(_with_crash(point, name, step) for step in steps)
        )
        for kind in kinds:
            if kind.name == "deliver" and kind.for_message is not None:
                for_message = partial(_delivery_with_crash, kind.for_message, point, f"{name}-message")
                yield ActionKind(
                    f"{name}-message", f"{crashes} the result of a delivery", for_message=for_message
                )


def _delivery_with_crash(
    for_message: MessageAction, point: str, name: str, message: Message
) -> Action | None:
    step = for_message(message)
    return step and _with_crash(point, name, step)


def _with_crash(point: str, name: str, step: Action) -> Action:
    """Add a crash to `step`, whose last event must belong to a server."""
    *others, (server, event) = step.parts
    parts = (*others, (ENVIRONMENT, Spend("crashes")), (server, Torn(event, point)))
    description = say(f"{{}}, and {{}} crashes {point} it saves", step, server)
    return evolve(step, kind=name, parts=parts, description=description)
