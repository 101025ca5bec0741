"""Assemble a cluster's action kinds in a fixed order: normal operation first, faults last."""

from collections.abc import Iterable, Iterator
from functools import partial

from seatrial.core.process import Event, Message, ProcessId, Receive
from seatrial.core.system import Action, ActionKind
from seatrial.model.kubernetes import events
from seatrial.model.kubernetes.actions import external, on_nodes
from seatrial.model.kubernetes.api.objects import NodeName, Role
from seatrial.model.kubernetes.api.requests import Ask
from seatrial.model.kubernetes.spec import (
    BALANCER,
    Spec,
    apiserver_on,
    component_on,
    kubelet_on,
    member_of,
    partition_guard,
    proxy_on,
    reads_cache,
    sessions_of,
)
from seatrial.model.kubernetes.store.state import ETCD
from seatrial.support.text import say

FAULT_KINDS = frozenset({"fail", "crash", "cut", "hang", "die"})
REPAIR_KINDS = frozenset({"restart", "heal", "return"})


def kinds_of(spec: Spec) -> Iterator[ActionKind]:
    """Yield the action kinds that apply to the components in `spec`."""
    yield ActionKind("deliver", "a response is delivered", for_message=partial(_deliver, spec))
    yield ActionKind("admit", "an API server authorizes a request", for_message=partial(_admit, spec))
    yield ActionKind("turn-away", "an API server rejects a request", for_message=partial(_turn_away, spec))
    for name, description, actions in _static_kinds(spec):
        candidates = tuple(actions)
        if candidates:
            yield ActionKind(
                name, description, candidates, fault=name in FAULT_KINDS, repair=name in REPAIR_KINDS
            )


def _static_kinds(spec: Spec) -> Iterator[tuple[str, str, Iterable[Action]]]:
    """Yield the name, description and actions of each kind that does not depend on a message."""
    yield "replicate", "the etcd leader replicates to a member", _member_actions(spec, events.Replicate)
    yield "elect", "the etcd members elect a leader", _member_actions(spec, events.Elect)
    yield "watch", "etcd sends watch events to an API server", _watches(spec)
    yield "list", "a client sends a list request", _lists(spec)
    yield "list-cached", "a client lists from a watch cache", _cached_lists(spec)
    yield "start", "a container starts", on_nodes.container_starts(spec)
    yield "end", "a pod sandbox terminates", on_nodes.sandbox_terminations(spec)
    yield "static-pod", "a kubelet starts a static pod", on_nodes.static_pods(spec)
    yield "renew", "a kubelet renews its node's lease", on_nodes.renewals(spec)
    yield "submit", "a user sends a request", external.submissions(spec)
    yield "read", "a user reads", external.user_reads(spec)
    yield "operate", "an operator takes a backup or restore step", external.operator_actions(spec)
    yield "probe", "a load balancer health-checks an API server", external.probes(spec)
    yield "restart-container", "a kubelet restarts a container", on_nodes.container_restarts(spec)
    yield "give-up", "a user's request times out", external.request_timeouts(spec)
    yield "restart", "a kubelet restarts", on_nodes.kubelet_restarts(spec)
    yield "heal", "a network partition heals", external.heals(spec)
    yield "return", "a failed host recovers", external.host_recoveries(spec)
    yield "fail", "a container fails", on_nodes.container_failures(spec)
    yield "lose-contact", "a worker loses contact with the API servers", on_nodes.lost_contacts(spec)
    yield "crash", "a kubelet crashes", on_nodes.kubelet_crashes(spec)
    yield "cut", "a worker or an etcd member is partitioned", external.partitions(spec)
    yield "hang", "an API server hangs", external.hangs(spec)
    yield "die", "a host fails", external.host_failures(spec)


# Messages


def _deliver(spec: Spec, message: Message) -> Action | None:
    if isinstance(message.payload, Ask):
        if message.destination != BALANCER:
            return None
        event: Event = events.Forward(message)
        description = say("{} forwards: {}, from {}", BALANCER, message.payload, message.source)
    else:
        event = Receive(message)
        description = say("{} receives {} from {}", message.destination, message.payload, message.source)
    parts = (*partition_guard(spec, message.destination), (message.destination, event))
    return Action("deliver", parts, message, description=description)


def _admit(spec: Spec, message: Message) -> Action | None:
    """Return the atomic step in which a request is authorized and reaches etcd."""
    payload = message.payload
    if not isinstance(payload, Ask) or message.destination == BALANCER:
        return None
    if message.destination == ETCD:
        return Action(
            "admit",
            ((ETCD, events.Transact(message)),),
            message,
            description=say("{} itself is asked by {}: {}", ETCD, payload.client, payload),
        )
    parts = (
        *partition_guard(spec, payload.client),
        (message.destination, events.Admit(message)),
        (ETCD, events.Transact(message, member_of(spec, message.destination))),
    )
    description = say("{} allows a request of {}: {}", message.destination, payload.client, payload)
    return Action("admit", parts, message, description=description)


def _turn_away(spec: Spec, message: Message) -> Action | None:
    payload = message.payload
    if not isinstance(payload, Ask) or message.destination in {BALANCER, ETCD}:
        return None
    parts = (*partition_guard(spec, payload.client), (message.destination, events.TurnAway(message)))
    description = say("{} refuses a request of {}: {}", message.destination, payload.client, payload)
    return Action("turn-away", parts, message, description=description)


# etcd and the API servers


def _member_actions(spec: Spec, event: type[events.Replicate] | type[events.Elect]) -> Iterator[Action]:
    hosts = spec.topology.member_hosts
    if len(hosts) < 2:
        return
    is_election = event is events.Elect
    for host in hosts:
        template = (
            "the member on {} is elected leader" if is_election else "the member on {} is brought up to date"
        )
        kind = "elect" if is_election else "replicate"
        yield Action(kind, ((ETCD, event(host)),), description=say(template, host))


def _watches(spec: Spec) -> Iterator[Action]:
    for host in spec.cached:
        apiserver = apiserver_on(host)
        feed = events.Feed(apiserver, member_of(spec, apiserver))
        yield Action(
            "watch",
            ((apiserver, events.Watch()), (ETCD, feed)),
            description=say("{} is sent new events", apiserver),
        )


def _lists(spec: Spec) -> Iterator[Action]:
    for client, role, node, hosts in _clients(spec):
        for host in hosts:
            for session in sessions_of(spec, client):
                apiserver = apiserver_on(host)
                member = member_of(spec, apiserver)
                needs_revision = reads_cache(spec, client, role)
                read = events.Show(
                    client, role, node, apiserver, member, session=session, tells_revision=needs_revision
                )
                yield _list(spec, read)


def _list(spec: Spec, read: events.Show) -> Action:
    client, apiserver = read.reader, read.via
    parts = (
        (client, events.BeginList(session=read.session)),
        *partition_guard(spec, client),
        (apiserver, events.Serve()),
        (ETCD, read),
    )
    return Action("list", parts, description=say("{} lists through {}", client, apiserver))


def _cached_lists(spec: Spec) -> Iterator[Action]:
    for client, role, node, _ in _clients(spec):
        for host in spec.cached if reads_cache(spec, client, role) else ():
            apiserver = apiserver_on(host)
            for session in sessions_of(spec, client):
                yield Action(
                    "list-cached",
                    (
                        (client, events.BeginList(is_cached=True, session=session)),
                        *partition_guard(spec, client),
                        (apiserver, events.ServeCached(client, role, node, session)),
                    ),
                    description=say("{} lists from the cache of {}", client, apiserver),
                )


def _clients(spec: Spec) -> Iterator[tuple[ProcessId, Role, NodeName | None, tuple[str, ...]]]:
    """Yield the id, role, node and API server hosts of each client that sends list requests."""
    for host, role in spec.placed:
        yield component_on(host, role), role, None, (host,)
    for worker in spec.workers:
        if worker.has_kubelet:
            yield kubelet_on(worker.name), Role.KUBELET, worker.name, spec.entrances
        if worker.has_proxy:
            yield proxy_on(worker.name), Role.PROXY, None, spec.entrances
