"""Build a checkable `System` from a cluster specification."""

from collections.abc import Iterator, Mapping

from seatrial.core.process import Bound, Event, Local, Outcome, ProcessId, replace
from seatrial.core.system import System
from seatrial.model.kubernetes import faults, user
from seatrial.model.kubernetes.actions.kinds import kinds_of
from seatrial.model.kubernetes.api.data import Data, data_of
from seatrial.model.kubernetes.api.objects import Endpoints, Identity, ProcessState, Role
from seatrial.model.kubernetes.control_plane import apiserver, balancer, component
from seatrial.model.kubernetes.control_plane.apiserver import Apiserver
from seatrial.model.kubernetes.control_plane.balancer import Balancer
from seatrial.model.kubernetes.control_plane.component import Component
from seatrial.model.kubernetes.faults import FAULTS, Faults
from seatrial.model.kubernetes.node import kubelet, proxy
from seatrial.model.kubernetes.node.kubelet import Kubelet
from seatrial.model.kubernetes.node.proxy import Proxy
from seatrial.model.kubernetes.rules import Handlers, Kubernetes
from seatrial.model.kubernetes.runtime import Sandbox, State, addresses_of
from seatrial.model.kubernetes.spec import (
    BALANCER,
    KUBECTL,
    Spec,
    Worker,
    apiserver_on,
    component_on,
    kubelet_on,
    partitionable_clients,
    proxy_on,
    reads_cache,
)
from seatrial.model.kubernetes.store import etcd
from seatrial.model.kubernetes.store.state import Store, store_of
from seatrial.model.kubernetes.user import User
from seatrial.model.kubernetes.variants import with_variant

HANDLERS: Mapping[type[ProcessState], Handlers] = {
    Store: etcd.HANDLERS,
    Apiserver: apiserver.HANDLERS,
    Component: component.HANDLERS,
    Kubelet: kubelet.HANDLERS,
    Proxy: proxy.HANDLERS,
    Balancer: balancer.HANDLERS,
    User: user.HANDLERS,
}


def cluster(spec: Spec, protocol: type[Kubernetes] = Kubernetes) -> System:
    """Build the transition system of a Kubernetes cluster.

    Args:
        spec: The cluster's components, initial objects and fault budgets.
        protocol: The rules to follow: `Kubernetes`, or a subclass such as a mutant.

    Returns:
        A system with one process per component, bounded by ``spec.budgets``.

    Example:
        A user creates a pod on three stacked control-plane nodes::

            cluster(Spec(stacked(3), plan=(Create(Pod("web")),), budgets=Budgets(revisions=1)))
    """
    rules = make_rules(spec, protocol)
    states = tuple(initial_states(spec))

    def react(process: ProcessId, local: Local, event: Event) -> Outcome | None:
        if process == FAULTS:
            return faults.react(local, event)
        return HANDLERS[type(local)][type(event)](rules, local, event)

    return System(
        processes=(*(state.id for state in states), FAULTS),
        initial_locals=(
            *states,
            Faults(
                dead=spec.dead, cut=frozenset(partitionable_clients(spec)) if spec.cut_off else frozenset()
            ),
        ),
        react=react,
        kinds=tuple(kinds_of(spec)),
        bounds=(
            Bound("revisions", spec.budgets.revisions, Store, _highest_revision),
            *(
                faults.budget(name, getattr(spec.budgets, name))
                for name in ("deaths", "returns", "crashes", "failures", "cuts", "give_ups")
            ),
            *([Bound("user_pods", len(spec.bare_pods), User, _pods_requested)] if spec.bare_pods else []),
        ),
    )


def _highest_revision(store: Store) -> int:
    return max(revision for _, revision in (member.position for member in store.members))


def _pods_requested(client: User) -> int:
    return len(client.outcomes) + (client.waits is not None) if client.id == KUBECTL.id else 0


def make_rules(spec: Spec, protocol: type[Kubernetes]) -> Kubernetes:
    """Instantiate a protocol class for a cluster."""
    rules = with_variant(protocol, spec.variant)(tuple(_identities(spec)), spec.replicas, spec.addresses)
    return replace(rules, shares_leases=spec.shares_leases)


def _identities(spec: Spec) -> Iterator[Identity]:
    yield spec.user
    if spec.bare_pods:
        yield KUBECTL
    for host, role in spec.placed:
        yield Identity(component_on(host, role), role)
    for worker in spec.workers:
        yield Identity(kubelet_on(worker.name), Role.KUBELET, worker.name)
        yield Identity(proxy_on(worker.name), Role.PROXY, worker.name)


def initial_states(spec: Spec) -> Iterator[ProcessState]:
    """Yield each process's initial state. Processes on failed hosts start crashed."""
    data = data_of(spec.stored)
    yield store_of(spec.topology.member_hosts, data, spec.dead)
    for host in spec.topology.control_hosts:
        cache = data if host in spec.cached else None
        yield Apiserver(apiserver_on(host), is_up=host not in spec.dead, cache=cache)
    for number, host in enumerate(spec.topology.control_hosts):
        for role in [role for location, role in spec.placed if location == host]:
            initial = Component(component_on(host, role), role, spec.elects, newest_first=number % 2 == 1)
            yield initial if host not in spec.dead else replace(initial, memory=None)
    for worker in spec.workers:
        yield from _worker_states(spec, worker, data)
    if spec.balancer:
        apiservers = tuple(apiserver_on(host) for host in spec.entrances)
        yield Balancer(BALANCER, apiservers, apiservers)
    if spec.plan or spec.user_reads:
        yield User(spec.user.id, spec.user)
    if spec.bare_pods:
        yield User(KUBECTL.id, KUBECTL)


def _worker_states(spec: Spec, worker: Worker, data: Data) -> Iterator[ProcessState]:
    if worker.has_kubelet:
        # Bypass the rules, so that a mutant cannot change the initial state.
        addresses = addresses_of(worker.name, spec.addresses)
        sandboxes = frozenset(
            Sandbox(pod, uid, addresses[number], (State.RUNNING,) * worker.containers)
            for number, (pod, uid) in enumerate(worker.runs)
        )
        memory = kubelet.Memory(
            seen=data.revision if reads_cache(spec, kubelet_on(worker.name), Role.KUBELET) else 0
        )
        yield Kubelet(
            kubelet_on(worker.name),
            worker.name,
            worker.capacity,
            worker.containers,
            worker.static,
            memory=None if worker.name in spec.dead else memory,
            sandboxes=frozenset() if worker.name in spec.dead else sandboxes,
        )
    if worker.has_proxy:
        routes = frozenset(address for service in data.values(Endpoints) for address in service.routes)
        yield Proxy(proxy_on(worker.name), routes)
