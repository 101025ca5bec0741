"""Assemble a cluster with any set of features, from the `Layer` of each.

An event passes through the layers, outermost first, and then reaches the handlers of clients and of basic
Raft. The key-value store catches up outside them all, where a snapshot has its data.
"""

from collections.abc import Iterable, Iterator
from functools import partial
from typing import Any

from attrs import evolve, frozen

from seatrial.core.faults import ENVIRONMENT, Ask
from seatrial.core.process import Bound, Event, Local, Outcome, ProcessId, replace
from seatrial.core.system import Action, ActionKind, System
from seatrial.model.raft import handlers
from seatrial.model.raft._observing import Handler, observed
from seatrial.model.raft.applying.state import ApplyingServer
from seatrial.model.raft.disk.state import DiskServer
from seatrial.model.raft.group import MembershipBounds, membership_group, raft_group, servers_of
from seatrial.model.raft.layer import Layer
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.service import clients
from seatrial.model.raft.service import handlers as service
from seatrial.model.raft.service.clients import CLIENTS, Clients
from seatrial.model.raft.service.commands import machine_after
from seatrial.model.raft.service.group import client_kinds, read_kinds
from seatrial.model.raft.service.state import Replica
from seatrial.model.raft.snapshots import handlers as snapshots
from seatrial.model.raft.snapshots.rules import SessionSnapshots
from seatrial.model.raft.snapshots.state import SnapshotServer
from seatrial.model.raft.snapshots.storage import data_of
from seatrial.model.raft.store import GET, Command, numbered_read, numbered_write
from seatrial.model.raft.timer.state import TimerServer
from seatrial.model.raft.transfer import handlers as transfer
from seatrial.model.raft.transfer.state import TransferServer
from seatrial.model.raft.variants.clients import Sessions
from seatrial.model.raft.variants.extension import extended
from seatrial.model.raft.variants.membership import Membership


@frozen(cache_hash=True)
class CombinedServer(Replica, SnapshotServer, TransferServer, DiskServer, ApplyingServer, TimerServer):
    """A server with the state of every feature. The fields of those that are off keep their defaults."""


@frozen(kw_only=True)
class CombinedBounds(MembershipBounds):
    """Bounds for a cluster with any features.

    Attributes:
        reads: The number of clients that each read once.
        retries: How many requests are sent again in one run. Without sessions, only reads are.
        sessions: Whether a client has several commands, and may send a write again.
    """

    reads: int = 0
    retries: int = 0
    sessions: bool = False


def combined_group(
    bounds: CombinedBounds, layers: Iterable[Layer], correct: type[Raft], protocol: type[Raft] | None = None
) -> System:
    """Build a cluster with the `correct` rules of some features, or with a `protocol` derived from them."""
    cls: Any = protocol or correct
    rules = cls(servers_of(bounds)[: bounds.members], bounds.batch)
    system = membership_group(bounds, cls) if issubclass(correct, Membership) else raft_group(bounds, cls)
    has_clients = issubclass(correct, Sessions)

    kinds: list[ActionKind] = []
    dispatch: Handler = service.dispatch if has_clients else handlers.react
    for layer in sorted(layers, key=lambda layer: layer.depth):
        dispatch = partial(layer.react, inner=dispatch)
        kinds.extend(layer.kinds(bounds))
    if any(kind.urgent for kind in kinds):  # a system lists these before the kinds that wait for them
        kinds.sort(key=lambda kind: kind.waits_for_urgent)
    react = partial(observed, partial(_step, dispatch), rules, view=snapshots.visible_view)
    system = extended(system, CombinedServer, react, kinds)
    return _with_clients(system, bounds, rules) if has_clients else system


def _step(dispatch: Handler, rules: Raft, server: CombinedServer, event: Event) -> Outcome | None:
    outcome = transfer.after_step(dispatch(rules, server, event))
    if outcome is None or not isinstance(rules, Sessions):
        return outcome
    return service.after_step(rules, replace(outcome, local=_load_snapshot(rules, outcome.local)))


def _load_snapshot(rules: Sessions, server: CombinedServer) -> CombinedServer:
    """Replace a state machine that is behind the snapshot. Clients of the skipped entries get no reply."""
    if server.volatile is None or server.machine.applied >= server.snapshot.index:
        return server
    machine = machine_after(rules, data_of(server))
    if isinstance(rules, SessionSnapshots):
        machine = replace(machine, sessions=rules.sessions_in_snapshot(machine.sessions))
    skipped = {item for item in server.proposals if item.result is None and item.index <= machine.applied}
    return replace(server, machine=machine, proposals=server.proposals - skipped)


def _with_clients(system: System, bounds: CombinedBounds, rules: Sessions) -> System:
    """Replace the anonymous requests of basic Raft with clients that wait for their replies."""
    servers = servers_of(bounds)
    numbers = dict(_writes(bounds.requests, has_sessions=bounds.sessions))
    reads = [numbered_read(number) for number in range(1, bounds.reads + 1)]
    commands = [*numbers, *reads]
    retried = commands if bounds.sessions else reads

    def counted(request: Action) -> Action:
        """Make a write spend the budget of requests, which also keeps the values in order."""
        number = numbers.get(dict(request.parts)[CLIENTS].command)
        return (
            request if number is None else evolve(request, parts=((ENVIRONMENT, Ask(number)), *request.parts))
        )

    def react(process: ProcessId, local: Local, event: Event) -> Outcome | None:
        return clients.react(local, event) if process == CLIENTS else system.react(process, local, event)

    replies, requests, *retries = client_kinds(servers, commands, retried if bounds.retries else ())
    requests = evolve(requests, static=tuple(map(counted, requests.static)))
    added = (replies, requests, *retries, *read_kinds(servers, rules))
    *initial_servers, environment = system.initial_locals
    kinds: list[ActionKind] = []
    for kind in system.kinds:
        kinds.extend(added if kind.name == "request" else (kind,))
    return evolve(
        system,
        processes=(*servers, CLIENTS, ENVIRONMENT),
        initial_locals=(*initial_servers, Clients(()), environment),
        react=react,
        kinds=tuple(kinds),
        bounds=(
            *system.bounds,
            Bound("reads", bounds.reads, Clients, _count_reads),
            Bound("retries", bounds.retries, Clients, lambda local: int(local.retries)),
        ),
    )


def _writes(requests: int, *, has_sessions: bool) -> Iterator[tuple[Command, int]]:
    """Yield each write with its number. It is from a new client, or the next command in the first session."""
    for number in range(1, requests + 1):
        if has_sessions:
            yield evolve(numbered_write(number), client=numbered_write(1).client, serial=number), number
        yield numbered_write(number), number


def _count_reads(local: Clients) -> int:
    return sum(operation.method == GET for operation in local.operations)
