"""The routine actions of the API's clients, of the API servers and of the load balancer."""

from collections.abc import Iterator
from itertools import product

from seatrial.core.process import Message, ProcessId
from seatrial.core.system import Action, Parts
from seatrial.model.kubernetes import events as basic
from seatrial.model.kubernetes.actions import external
from seatrial.model.kubernetes.api.objects import NodeName, Role, Thing
from seatrial.model.kubernetes.api.requests import Ask, Create, Heartbeat
from seatrial.model.kubernetes.control_plane.decision import NextInQueue, Preferred
from seatrial.model.kubernetes.faults import FAULTS
from seatrial.model.kubernetes.spec import (
    BALANCER,
    KUBECTL,
    USER,
    apiserver_on,
    component_on,
    host_of,
    kubelet_on,
    proxy_on,
)
from seatrial.model.kubernetes.store.state import ETCD
from seatrial.model.kubernetes.whole import events
from seatrial.model.kubernetes.whole.actions.parts import (
    PASSED,
    ask_store,
    elected_programs,
    survey,
    through_servers,
)
from seatrial.model.kubernetes.whole.conditions import QUOTA, Condition, HasCondition
from seatrial.model.kubernetes.whole.layout import INTRUDERS, OPERATOR, Layout
from seatrial.model.kubernetes.whole.network import (
    Carries,
    Choose,
    Connect,
    Endpoint,
    HasChosen,
    Stranded,
    is_local,
)
from seatrial.model.kubernetes.whole.servers import Group
from seatrial.support.text import say


def lists(layout: Layout, group: Group) -> Iterator[Action]:
    for client, role, node in _clients(layout):
        for apiserver, route in _routes(layout, client):
            parts = (
                (client, events.CanRead()),
                *route,
                (apiserver, basic.Serve()),
                (client, events.BeginRead(basic.Show(client, role, node, apiserver))),
                (FAULTS, PASSED),
                *through_servers(group),
                (ETCD, PASSED),
            )
            yield Action("list", parts, description=say("{} lists through {}", client, apiserver))


def renewals(layout: Layout) -> Iterator[Action]:
    """Yield the node lease renewals. Each reaches a member in one atomic step."""
    for node in layout.spec.nodes:
        kubelet = kubelet_on(node)
        for apiserver, route in _routes(layout, kubelet):
            heartbeat = Message(kubelet, apiserver, Ask(Heartbeat(node), kubelet))
            parts = (
                (kubelet, basic.Renew()),
                *route,
                (apiserver, basic.Admit(heartbeat)),
                *ask_store(basic.Transact(heartbeat)),
            )
            yield Action(
                "renew", parts, description=say("{} renews its lease through {}", kubelet, apiserver)
            )


def exits(layout: Layout, group: Group) -> Iterator[Action]:
    """Yield the exits of leaders that cannot renew their lease. A new process is on standby at once."""
    for host in layout.control_hosts:
        causes: list[Parts] = [(*survey(group, events.CheckStore(host)), (apiserver_on(host), PASSED))]
        if QUOTA in layout.conditions:
            causes.append(((FAULTS, HasCondition(Condition(QUOTA.name))),))
        for program, processes in elected_programs(layout, host).items():
            restarts = tuple(product(processes, (basic.Crash(), basic.Restart())))
            text = say("the {} on {} cannot renew its lease, and exits", program, host)
            for process, fails in product(processes, causes):
                yield Action("exit", ((process, events.Leads()), *fails, *restarts), description=text)


def scores(layout: Layout) -> Iterator[Action]:
    """Yield the results of scoring and queueing, which let a scheduler bind any pod to any node that fits."""
    for host in layout.control_hosts if layout.limits["placements"] else ():
        scheduler = component_on(host, Role.SCHEDULER)
        for worker in layout.pod_hosts:
            text = say("{} prefers {} for its next pod", scheduler, worker)
            yield Action("score", ((scheduler, Preferred(worker)),), description=text)
        for workload in layout.workloads if len(layout.workloads) > 1 else ():
            text = say("{} takes a pod of {} next", scheduler, workload.name)
            yield Action("score", ((scheduler, NextInQueue(workload.name)),), description=text)


def lost_contacts(layout: Layout) -> Iterator[Action]:
    hosts = (layout.control_hosts[0],) if layout.endpoint is Endpoint.FIXED else layout.control_hosts
    for worker in layout.workers:
        for client in (kubelet_on(worker), proxy_on(worker)):
            parts = ((FAULTS, Stranded(client, hosts)), (client, basic.LoseContact()))
            yield Action(
                "lose-contact", parts, description=say("{} notices that it reaches no apiserver", client)
            )


def _clients(layout: Layout) -> Iterator[tuple[ProcessId, Role, NodeName | None]]:
    for host, role in layout.spec.placed:
        yield component_on(host, role), role, None
    for node in layout.spec.nodes:
        yield kubelet_on(node), Role.KUBELET, node
        yield proxy_on(node), Role.PROXY, None


def _routes(layout: Layout, client: ProcessId) -> Iterator[tuple[ProcessId, Parts]]:
    """Yield each API server that a client may use, with the guards of the way there."""
    own = host_of(client)
    if own in layout.control_hosts and is_local(client, own, layout.endpoint):
        yield apiserver_on(own), ()
        return
    for host in layout.control_hosts:
        if layout.endpoint.is_distributed:
            yield apiserver_on(host), ((FAULTS, Carries(client, host)),)
        else:
            yield apiserver_on(host), ((FAULTS, Connect(client, host)), (BALANCER, PASSED))


# Users


def submissions(layout: Layout) -> Iterator[Action]:
    for action in external.submissions(layout.spec):
        [(client, event)] = action.parts
        if client != USER:
            yield action
            continue
        for host in (None, *layout.control_hosts):
            via = BALANCER if host is None else apiserver_on(host)
            parts = ((USER, basic.Submit(event.number, event.request, via)), (FAULTS, HasChosen(USER, host)))
            yield Action("submit", parts, description=say("{} asks {}: {}", USER, via, event.request))


def intrusions() -> Iterator[Action]:
    for intruder in INTRUDERS:
        request = Create(Thing(f"{intruder.id}-object"))
        text = say("{} asks {}: {}", intruder.id, BALANCER, request)
        yield Action("intrude", ((intruder.id, events.Order(request)),), description=text)


def request_timeouts(layout: Layout) -> Iterator[Action]:
    users = [USER]
    if layout.spec.bare_pods:
        users.append(KUBECTL.id)
    if layout.limits["operations"] or layout.limits["forced_deletions"]:
        users.append(OPERATOR.id)
    if layout.limits["intrusions"]:
        users += [intruder.id for intruder in INTRUDERS]
    for user in users:
        yield Action("give-up", ((user, basic.GiveUp()),), description=say("{} gives up waiting", user))


def reads(layout: Layout, group: Group) -> Iterator[Action]:
    """Yield the user's linearizable and cached reads. A cache may be as new as any member."""
    for host in layout.control_hosts:
        apiserver = apiserver_on(host)
        arrives = ((FAULTS, Carries(USER, host)), (apiserver, basic.Serve()))
        show = basic.Show(USER, Role.USER, None, apiserver)
        parts = ((USER, basic.BeginList()), *arrives, *survey(group, show))
        yield Action("read", parts, description=say("{0} reads through the quorum, by {1}", USER, apiserver))
        cached = ((USER, basic.BeginList(is_cached=True)), *arrives, (apiserver, events.HasCache()))
        for member in (host,) if host in group.hosts else group.hosts:
            show = basic.Show(USER, Role.USER, None, apiserver, member, is_quorum=False)
            text = say("{0} reads what the member on {2} has, by {1}", USER, apiserver, member)
            yield Action("read", (*cached, *ask_store(show)), description=text)
        parts = (*cached, (apiserver, basic.ServeCached(USER, Role.USER, None)))
        yield Action("read", parts, description=say("{} lists from the cache of {}", USER, apiserver))


def failed_reads(layout: Layout, group: Group) -> Iterator[Action]:
    for host in layout.control_hosts:
        apiserver = apiserver_on(host)
        parts = ((USER, events.FailRead()), *survey(group, events.CheckStore(host)), (apiserver, PASSED))
        yield Action("failed-read", parts, description=say("a request to {} for objects fails", apiserver))


# API servers and the load balancer


def watches(layout: Layout, group: Group, *, ends: bool) -> Iterator[Action]:
    for host in layout.control_hosts:
        apiserver = apiserver_on(host)
        parts = (*survey(group, events.WatchStore(host, ends)), (apiserver, PASSED))
        if ends:
            yield Action(
                "drop-cache", parts, description=say("{} loses its watch, and drops its cache", apiserver)
            )
        else:
            yield Action("watch", parts, description=say("{} is sent new events", apiserver))


def probes(layout: Layout, group: Group) -> Iterator[Action]:
    if layout.endpoint is Endpoint.FIXED:
        return
    for host, passed in product(layout.control_hosts, (True, False)):
        apiserver = apiserver_on(host)
        check = events.CheckHealth(host, passed, layout.uses_readyz)
        parts = (*survey(group, check), (apiserver, PASSED), (BALANCER, PASSED))
        template = "{} passes the check of the {}" if passed else "{} fails the check of the {}"
        yield Action("probe", parts, description=say(template, apiserver, BALANCER))


def choices(layout: Layout) -> Iterator[Action]:
    """Yield the actions with which a client switches to another server for its next requests.

    The user picks an API server or returns to the load balancer, the load balancer picks an API server, and
    an API server without an etcd member on its host picks a member.
    """
    options: list[tuple[str, str | None]] = [(USER, None)]
    for host in layout.control_hosts:
        options += [(USER, host), (BALANCER, host)]
        if host not in layout.member_hosts:
            options += [(apiserver_on(host), member) for member in layout.member_hosts]
    for chooser, chosen in options:
        text = say("{} turns to {}", chooser, chosen or BALANCER)
        yield Action("choose", ((FAULTS, Choose(chooser, chosen)),), description=text)
