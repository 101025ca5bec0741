"""Actions of the cluster's environment: users, operators, health checks, partitions and host failures."""

from collections.abc import Iterator
from itertools import product

from seatrial.core.process import Event, ProcessId
from seatrial.core.system import Action
from seatrial.model.kubernetes import events, faults
from seatrial.model.kubernetes.api.objects import BarePod, Role
from seatrial.model.kubernetes.api.requests import Create
from seatrial.model.kubernetes.faults import FAULTS
from seatrial.model.kubernetes.spec import (
    BALANCER,
    KUBECTL,
    Spec,
    apiserver_on,
    kubelet_on,
    member_of,
    partitionable_clients,
    processes_on,
    reads_cache,
)
from seatrial.model.kubernetes.store.state import ETCD
from seatrial.support.text import say

ProcessEvent = tuple[ProcessId, Event]


def submissions(spec: Spec) -> Iterator[Action]:
    endpoints = [BALANCER] if spec.balancer else [apiserver_on(host) for host in spec.entrances]
    endpoints += [ETCD] if spec.user_reaches_store else []
    creations = [Create(BarePod(name)) for name in spec.bare_pods]
    for user, plan in ((spec.user.id, spec.plan), (KUBECTL.id, creations)):
        for (number, request), endpoint in product(enumerate(plan, start=1), endpoints):
            event = events.Submit(number, request, endpoint)
            yield Action(
                "submit", ((user, event),), description=say("{} asks {}: {}", user, endpoint, request)
            )


def request_timeouts(spec: Spec) -> Iterator[Action]:
    if spec.budgets.give_ups:
        parts = ((spec.user.id, events.GiveUp()), (FAULTS, faults.Spend("give_ups")))
        yield Action("give-up", parts, description=say("{} gives up waiting", spec.user.id))
    if spec.bare_pods:  # the number of pods bounds these
        parts_of_kubectl = ((KUBECTL.id, events.GiveUp()),)
        yield Action("give-up", parts_of_kubectl, description=say("{} gives up waiting", KUBECTL.id))


def user_reads(spec: Spec) -> Iterator[Action]:
    """Yield the user's linearizable and serializable reads through each API server."""
    if not spec.user_reads:
        return
    user = spec.user.id
    for host in spec.entrances:
        apiserver = apiserver_on(host)
        colocated = member_of(spec, apiserver)
        # Each target is (whether the read is linearizable, etcd member).
        targets = [(True, member) for member in spec.severed or (colocated,)]
        targets += [
            (False, member) for member in (spec.topology.member_hosts if colocated is None else (colocated,))
        ]
        for is_quorum, member in targets:
            if spec.read is not None and member not in spec.read:
                continue
            read = events.Show(user, Role.USER, None, apiserver, member, is_quorum)
            parts = (
                (user, events.BeginList(is_cached=not is_quorum)),
                (apiserver, events.Serve()),
                (ETCD, read),
            )
            template = "{0} reads through the quorum, by {1}"
            if not is_quorum:
                template = "{0} reads what the member on {2} has, by {1}"
            elif spec.severed:
                template = "{0} reads through the quorum, asking the member on {2}, by {1}"
            yield Action("read", parts, description=say(template, user, apiserver, member))


def operator_actions(spec: Spec) -> Iterator[Action]:
    """Yield the operator's actions: back up and restore etcd, stop and start API servers and kubelets."""
    if not spec.operator:
        return
    for host in spec.topology.member_hosts:
        yield _operate(
            ((ETCD, events.Save(host)),), say("the operator saves a snapshot of the member on {}", host)
        )
    apiservers = [apiserver_on(host) for host in spec.topology.control_hosts]
    for apiserver in apiservers:
        yield _operate(((apiserver, events.Restart()),), say("the operator starts {}", apiserver))
    watchers = [kubelet_on(node) for node in spec.nodes if reads_cache(spec, kubelet_on(node), Role.KUBELET)]
    guards: tuple[ProcessEvent, ...] = tuple(
        (process, events.StandBy()) for process in (*apiservers, *watchers)
    )
    yield _operate((*guards, (ETCD, events.Restore())), "the operator restores the store from the snapshot")
    for apiserver in apiservers:
        yield _operate(((apiserver, events.Stop()),), say("the operator stops {}", apiserver))
    for watcher in watchers:
        count_crash = (FAULTS, faults.Spend("crashes"))
        yield _operate(((watcher, events.Crash()), count_crash), say("the operator stops {}", watcher))
        yield _operate(((watcher, events.Restart()),), say("the operator starts {}", watcher))


def probes(spec: Spec) -> Iterator[Action]:
    for host in spec.entrances if spec.balancer and spec.checks_health else ():
        apiserver = apiserver_on(host)
        for passed, answers in product((True, False), repeat=2):
            event = events.Probe(apiserver, passed, answers)
            template = "{} passes the check of the {}" if passed else "{} fails the check of the {}"
            yield Action(
                "probe",
                ((BALANCER, event), (apiserver, event)),
                description=say(template, apiserver, BALANCER),
            )


def hangs(spec: Spec) -> Iterator[Action]:
    for host in spec.entrances if spec.hangs else ():
        apiserver = apiserver_on(host)
        yield Action(
            "hang", ((apiserver, events.Hang()),), description=say("{} no longer answers", apiserver)
        )


def partitions(spec: Spec) -> Iterator[Action]:
    for client in partitionable_clients(spec) if spec.budgets.cuts else ():
        yield Action("cut", ((FAULTS, faults.CutOff(client)),), description=say("{} is cut off", client))
    for host in spec.severed if spec.budgets.cuts else ():
        parts = ((FAULTS, faults.Spend("cuts")), (ETCD, events.CutMember(host)))
        yield Action("cut", parts, description=say("the member on {} is cut off from the others", host))


def heals(spec: Spec) -> Iterator[Action]:
    for client in partitionable_clients(spec) if spec.budgets.cuts else ():
        description = say("{} is connected again", client)
        yield Action("heal", ((FAULTS, faults.Heal(client)),), description=description)
    for host in spec.severed if spec.budgets.cuts else ():
        description = say("the member on {} is connected again", host)
        yield Action("heal", ((ETCD, events.HealMember(host)),), description=description)


def host_failures(spec: Spec) -> Iterator[Action]:
    for host in spec.mortal if spec.budgets.deaths else ():
        crashes = tuple((process, events.Crash(with_host=True)) for process in processes_on(spec, host))
        members = ((ETCD, events.CrashMember(host)),) if host in spec.topology.member_hosts else ()
        parts = ((FAULTS, faults.Die(host)), *crashes, *members)
        yield Action("die", parts, description=say("the host {} dies", host))


def host_recoveries(spec: Spec) -> Iterator[Action]:
    for host in dict.fromkeys((*spec.mortal, *sorted(spec.dead))) if spec.budgets.returns else ():
        starts = tuple((process, events.Restart()) for process in processes_on(spec, host))
        members = ((ETCD, events.RestartMember(host)),) if host in spec.topology.member_hosts else ()
        parts = ((FAULTS, faults.Return(host)), *members, *starts)
        yield Action("return", parts, description=say("the host {} returns", host))


def _operate(parts: tuple[ProcessEvent, ...], description: str) -> Action:
    return Action("operate", parts, description=description)
