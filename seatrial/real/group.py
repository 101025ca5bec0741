"""Build a Raft `System` whose servers run in a driver, reusing the model's network, faults and bounds."""

import json
from collections.abc import Iterator, Mapping, Sequence
from functools import partial
from types import MappingProxyType
from typing import Any

from attrs import evolve

from seatrial.core import faults as environment
from seatrial.core.errors import WrongUsage
from seatrial.core.faults import ENVIRONMENT, Spend
from seatrial.core.process import Event, Local, Message, Outcome, ProcessId
from seatrial.core.system import Action, ActionKind, MessageAction, System
from seatrial.core.text import say
from seatrial.model.raft.events import ChangeRequest
from seatrial.model.raft.group import MembershipBounds, RaftBounds, membership_group, raft_group, servers_of
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import Server, ServerId
from seatrial.model.raft.variants.membership import Membership
from seatrial.model.raft.variants.pre_vote import CheckQuorum, PreVote
from seatrial.real.comparison import difference_from_model
from seatrial.real.driver import DriverClient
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
from seatrial.real.response import truncate
from seatrial.real.server import (
    Beat,
    RealServer,
    Torn,
    decode_message,
    decode_server,
    encode_request,
    number_of,
)

CRASH_POINTS = ("before", "while", "after")


def real_group(
    driver: DriverClient,
    bounds: RaftBounds,
    protocol: type[Raft],
    operations: Mapping[str, int] = MappingProxyType({}),
) -> System:
    """Build a cluster of real nodes whose transitions are compared with `protocol`.

    `operations` holds values for the parameters in `OPERATIONS`. Missing ones default to 0.
    """
    servers = servers_of(bounds)
    rules = protocol(servers, bounds.batch)
    settings = _settings(rules, bounds, operations)
    model = _build_model(bounds, protocol)

    def send(server: Server, state: str, request: Mapping[str, Any]) -> Mapping[str, Any]:
        return driver.request(
            {"state": state, "id": number_of(server.id), "peers": len(servers), **settings, **request}
        )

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
        sends = tuple(decode_message(wire, after.durable.log) for wire in response.get("sends", ()))
        mismatch = difference_from_model(rules, local, event, after, sends)
        return Outcome(evolve(after, differs_=mismatch or ""), sends)

    kinds = [
        ActionKind("heartbeat", "a leader sends heartbeats to all", tuple(map(_heartbeat, servers)))
        if kind.name == "send"
        else kind
        for kind in model.kinds
        if kind.name != "leave"  # the library leaves a joint phase by itself
    ]
    kinds += operation_kinds(
        servers, {**operations, "losses": bounds.losses}, check_quorum=settings["checkQuorum"] == 1
    )
    crash_kinds = _mid_step_crashes(kinds) if operations.get("torn") and bounds.crashes else ()
    initial_servers = (
        _initial_server(server, send(server, "", {"do": "crash" if server.volatile is None else "look"}))
        for server in model.initial_locals[:-1]  # the last process is the environment
    )
    return evolve(
        model,
        react=react,
        initial_locals=(*initial_servers, Requests()),
        kinds=(*kinds, *crash_kinds),
        bounds=(*model.bounds, *(environment.budget(name, operations.get(name, 0)) for name in BUDGETS)),
        symmetries=(),
    )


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
    names = {"lease-reads": "leaseReads", "compactions": "snapshots", "step-down": "stepDown"}
    return settings | {name: True for parameter, name in names.items() if operations.get(parameter)}


def _request(rules: Raft, server: RealServer, event: Event) -> Mapping[str, Any] | None:
    """Encode an event for the driver, or return None if an application must not request it.

    For example, etcd's library panics if its last voter is removed.
    """
    members = server.members_
    if isinstance(event, ChangeRequest) and isinstance(rules, Membership):
        may_change = rules.is_in_one_phase(members) and rules.may_become(members, event.target)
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
