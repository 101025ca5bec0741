"""Explain a Kubernetes run from its states: the faults in force, and why a property fails."""

from collections.abc import Iterator, Sequence
from functools import lru_cache
from typing import Any, TypeVar

from seatrial.model.kubernetes.api.objects import Pod
from seatrial.model.kubernetes.control_plane.apiserver import Apiserver
from seatrial.model.kubernetes.faults import Faults
from seatrial.model.kubernetes.node.kubelet import Kubelet
from seatrial.model.kubernetes.runtime import Sandbox, in_order
from seatrial.model.kubernetes.spec import host_of
from seatrial.model.kubernetes.store.replicated import ReplicatedStore
from seatrial.model.kubernetes.store.state import Store
from seatrial.model.kubernetes.whole.network import Network
from seatrial.properties.kubernetes.store import instances
from seatrial.properties.kubernetes.traffic import stale_backend
from seatrial.properties.kubernetes.view import KubernetesView
from seatrial.scenarios.kubernetes.display.links import describe_cuts
from seatrial.support.text import joined, say

T = TypeVar("T")

Locals = tuple[Any, ...]

project = lru_cache(maxsize=1024)(KubernetesView.project)
"""`KubernetesView.project` with a cache, since a step leaves most processes as they were."""


@lru_cache(maxsize=4)  # the picture and the headlines of a step need the same views
def view_of(states: Locals) -> KubernetesView:
    """Return the view of the cluster with these local states."""
    return KubernetesView.of((), list(map(project, states)))


def state_of(cls: type[T], states: Sequence[object]) -> T:
    """Return the local state of the only process of a class, such as the `Network`."""
    return next(local for local in states if isinstance(local, cls))


def store_in(states: Locals) -> Store:
    """Return the local state of etcd."""
    return state_of(Store, states)


def is_whole(states: Locals) -> bool:
    """Return whether the states belong to the whole-cluster model, which has a `Network` process.

    The states of the smaller Kubernetes scenarios, and of the retired model of old traces, do not.
    """
    return any(isinstance(local, Network) for local in states)


def spare_hosts(states: Locals) -> set[str]:
    """Return the hosts of a whole cluster that are switched off, and wait for a new member."""
    store = store_in(states)
    if not (is_whole(states) and isinstance(store, ReplicatedStore)):
        return set()
    faults = state_of(Faults, states)
    return {host for host in faults.dead - store.founders if store.is_vacant(host)}


def faults_in(states: Locals) -> Iterator[str]:
    """Describe the hosts that are down, and the clients and etcd members that are cut off."""
    faults = state_of(Faults, states)
    if dead := sorted(faults.dead - spare_hosts(states), key=lambda name: (name[0], len(name), name)):
        yield say("{} is down" if len(dead) == 1 else "{} are down", dead)
    if cut := sorted(faults.cut):
        yield say("{} reaches no API server" if len(cut) == 1 else "{} reach no API server", cut)
    if isinstance(faults, Network):
        if faults.links:
            yield describe_cuts(faults.links)
        yield from map(str, sorted(faults.conditions))
        return
    for member in view_of(states).etcd.members:
        if member.is_cut_off:
            yield say("etcd on {} is cut off from the other members", member.name)
    for local in states:
        if isinstance(local, Apiserver) and local.is_hung:
            yield say("{} hangs", local.id)


def explain_outage(view: KubernetesView) -> str | None:
    """Return why no API server can serve a request, or None if one can."""
    if view.outage and not view.etcd.has_quorum and any(host.runs("apiserver") for host in view.hosts):
        return say("{}, and a write needs a majority of {}", view.outage, view.etcd.quorum)
    return view.outage


def explain_stall(prop: str, states: Locals) -> str | None:
    """Return why the goal of a built-in liveness property is unmet in a state, or None if unknown."""
    view = view_of(states)
    match prop:
        case "the-pod-runs":
            return explain_outage(view) or _unstarted_pod(view)
        case "failed-containers-are-restarted":
            return _failed_container(view)
        case "terminating-pods-stop":
            return _terminating_pod(view)
        case "dead-backends-are-dropped":
            return _stale_route(view, states)
    return None


def _unstarted_pod(view: KubernetesView) -> str:
    if not view.pods:
        return say("the pod is never stored, although etcd has a quorum: {}", view.etcd.health)
    pod = view.pods[0]
    if pod.node is None:
        return say("{} is stored, but no scheduler binds it to a node", pod.name)
    return say("{} is bound to {}, but does not start there", pod.name, pod.node)


def _failed_container(view: KubernetesView) -> str | None:
    for host in view.hosts:
        for sandbox in host.sandboxes:
            if sandbox.state == "failed" and not host.runs("kubelet"):
                return say("the kubelet on {} is down", host.name)
            if sandbox.state == "failed":
                return say("the kubelet on {} is up, but does not restart {}", host.name, sandbox.pod)
    return None


def _terminating_pod(view: KubernetesView) -> str | None:
    terminating = {(pod.name, pod.node) for pod in view.pods if pod.phase == "Terminating"}
    for host in view.hosts:
        for sandbox in (item for item in host.sandboxes if (item.pod, host.name) in terminating):
            if not host.runs("kubelet"):
                return say("the kubelet on {} is down", host.name)
            if host.is_cut_off:
                return say("{} reaches no API server", host.name)
            return explain_outage(view) or say(
                "the kubelet on {} reaches the API, but does not stop {}", host.name, sandbox.pod
            )
    return None


def _stale_route(view: KubernetesView, states: Locals) -> str | None:
    stale = stale_backend(states)
    if stale is None:
        return None
    proxy, address = stale
    if any(host.is_cut_off for host in view.hosts if host.name == host_of(proxy)):
        return say("{} reaches no API server", proxy)
    if address in view.endpoints:
        return explain_outage(view) or say("the Service still lists the address {}", address)
    return explain_outage(view) or say(
        "the Service no longer lists the address {}, but {} keeps its rule", address, proxy
    )


def explain_duplicate(run: Sequence[Locals]) -> str | None:
    """Explain why a pod runs on two nodes at the end of a run, if one copy has outlived its Pod object.

    Returns None if there is no such copy.
    """
    last = list(_sandboxes(run[-1]))
    for node, sandbox in last:
        has_twin = any(other.pod == sandbox.pod and host != node for host, other in last)
        stored = [_is_stored(sandbox, states) for states in run]
        if not has_twin or stored[-1] or True not in stored:
            continue
        step = stored.index(False, stored.index(True))
        present = [
            any(
                (host, item.pod, item.uid) == (node, sandbox.pod, sandbox.uid)
                for host, item in _sandboxes(states)
            )
            for states in run[step:]
        ]
        if not all(present):
            return say("{} started the old {} after its Pod object was removed", node, sandbox.pod)
        removal = say(
            "the Pod object {} was removed while its containers were still on {}", sandbox.pod, node
        )
        return joined("; ", filter(None, (removal, _explain_unreachability(node, run[: step + 1], run[-1]))))
    return None


def explain_orphan(run: Sequence[Locals]) -> str | None:
    """Explain why the kubelet did not stop a pod that is no longer stored at the end of a run."""
    nodes = [node for node, sandbox in _sandboxes(run[-1]) if not _is_stored(sandbox, run[-1])]
    reasons = (_explain_unreachability(node, run, run[-1]) for node in nodes)
    return next(filter(None, reasons), None)


def _explain_unreachability(node: str, until_removal: Sequence[Locals], last: Locals) -> str | None:
    """Return why a node was marked as not ready, if the cause is a partition or a late lease renewal."""
    hosts = [host for states in (*until_removal, last) for host in view_of(states).hosts if host.name == node]
    if all(host.node is None or host.node.is_ready for host in hosts):
        return None
    if any(host.is_cut_off for host in hosts[:-1]):
        return say("{} had been cut off from the control plane", node)
    if all(host.runs("kubelet") for host in hosts):
        return say("{} had not failed, but was late in renewing its lease", node)
    return None


def _sandboxes(states: Locals) -> Iterator[tuple[str, Sandbox]]:
    for kubelet in instances(Kubelet, states):
        yield from ((kubelet.node, sandbox) for sandbox in in_order(kubelet.sandboxes))


def _is_stored(sandbox: Sandbox, states: Locals) -> bool:
    pods = store_in(states).latest.values(Pod)
    return any((pod.name, pod.uid) == (sandbox.pod, sandbox.uid) for pod in pods)
