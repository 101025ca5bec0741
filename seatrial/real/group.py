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
from seatrial.core.guard import describe_exception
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
from seatrial.real.comparison import Transition, compare_with_model, is_comparable, with_match_index
from seatrial.real.driver import DriverClient
from seatrial.real.extensions.base import Extension, combine, difference_from_variants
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
from seatrial.real.response import Response
from seatrial.real.server import (
    Beat,
    RealServer,
    Torn,
    decode_message,
    decode_server,
    encode_request,
    number_of,
)
from seatrial.support.printable import truncate
from seatrial.support.text import say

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
    extensions = () if isinstance(rules, Membership) else tuple(_extensions(rules, operations, read_rules))

    def send(server: Server, state: str, request: Response) -> Response:
        return driver.request(
            {"state": state, "id": number_of(server.id), "peers": len(servers), **settings, **request}
        )

    @cache
    def ask(server: RealServer, event: str) -> Response:
        return send(server, server.state_, {"do": event})

    def apply_event(local: RealServer, event: Event) -> Outcome | None:
        request = None if local.panic else _request(rules, local, event)
        if request is None:
            return None
        response = send(local, local.state_, request)
        if "panic" in response:
            return Outcome(evolve(local, panic=response["panic"] or "no message"))
        if "not" in response:  # the event is disabled
            return None
        after = decode_server(local, response, event)
        if isinstance(event, Transfer | TransferTimeout) and after.state_ == local.state_:
            return None  # the transfer is already in progress, or there is none to abort
        sends = _decode_sends(response, after, forwarding="forwarding" in settings)
        step = Transition(local, event, after, sends, response, ask)
        return Outcome(_compare(rules, extensions, step), with_match_index(rules, step))

    kinds = _kinds(model, bounds, operations, check_quorum=settings["checkQuorum"] == 1)
    initial_servers = (
        _initial_server(server, send(server, "", {"do": "crash" if server.volatile is None else "look"}))
        for server in model.initial_locals[:-1]  # the last process is the environment
    )
    return evolve(
        model,
        react=partial(_react, apply_event),
        initial_locals=(*initial_servers, Requests()),
        kinds=kinds,
        bounds=(*model.bounds, *(environment.budget(name, operations.get(name, 0)) for name in BUDGETS)),
        symmetries=(),
    )


def _react(
    apply_event: Callable[[RealServer, Event], Outcome | None], process: ProcessId, local: Local, event: Event
) -> Outcome | None:
    if process == ENVIRONMENT:
        return environment.react(local, event) or number_read(local, event)
    if isinstance(event, Read):
        event = observe_commit(local, event)
        if event.at != process:
            return Outcome(local, passes=event)
    try:
        return apply_event(local, event)
    except WrongUsage:
        raise
    except Exception as error:  # the node runs in the driver, so this is never its failure
        raise WrongUsage(
            f"seatrial cannot check {process} at {type(event).__name__}: {describe_exception(error)}. "
            "The node did not fail; unless a rule of your mutant raised this, report it as a bug in seatrial"
        ) from error


def _compare(rules: Raft, extensions: Sequence[Extension[Any, Any]], step: Transition) -> RealServer:
    if not is_comparable(rules, step.event):
        return step.after
    if not extensions:
        return compare_with_model(rules, step)
    return evolve(step.after, differs_=difference_from_variants(extensions, step) or "")


def _kinds(
    model: System, bounds: RaftBounds, operations: Mapping[str, int], *, check_quorum: bool
) -> tuple[ActionKind, ...]:
    """Adapt the model's action kinds to real nodes, and add those of the operations."""
    servers = servers_of(bounds)
    beats = tuple(
        Action("heartbeat", ((server, Beat()),), description=say("{} sends heartbeats", server))
        for server in servers
    )
    kinds = [
        ActionKind("heartbeat", "a leader sends heartbeats to all", beats) if kind.name == "send" else kind
        for kind in model.kinds
        if kind.name != "leave"  # the library leaves a joint phase by itself
    ]
    kinds += operation_kinds(servers, {**operations, "losses": bounds.losses}, check_quorum=check_quorum)
    crash_kinds = _mid_step_crashes(kinds) if operations.get("torn") and bounds.crashes else ()
    return (*kinds, *crash_kinds)


def with_first_leader(system: System) -> System:
    """Return a system that starts after n1 has timed out and all resulting messages have been delivered.

    Messages to servers that are down are discarded.
    """
    state, timeout = system.initial(), ((FIRST_LEADER, ElectionTimeout()),)
    successors = [after for action, after, _ in system.actions(state) if action.parts == timeout]
    while successors:
        state = successors[0]
        successors = [after for action, after, _ in system.actions(state) if action.kind == "deliver"]
    return evolve(system, initial_locals=state.locals)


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
    sends = (decode_message(wire, sender.durable.log) for wire in response.get("sends") or ())
    return tuple(map(with_heartbeat_type, sends, response.get("contexts", ())) if forwarding else sends)


def _initial_server(server: Server, response: Response) -> RealServer:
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


def _request(rules: Raft, server: RealServer, event: Event) -> Response | None:
    """Encode an event for the driver, or return None if an application must not request it.

    For example, etcd's library panics if its last voter is removed.
    """
    members = server.members_
    if isinstance(event, ChangeRequest) and isinstance(rules, Membership):
        may_change = rules.is_outside_joint(members) and rules.is_valid_change(members, event.target)
        return encode_request(event, members) if may_change else None
    return encode_request(event, members)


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
