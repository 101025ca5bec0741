"""The article's statements about Kubernetes, taken literally and expressed as properties.

Some are false on purpose: their counterexamples refute a claim. Traces store the function names.
"""

from collections.abc import Iterator
from itertools import pairwise

from attrs import evolve

from seatrial.article.subject import Locals
from seatrial.core.liveness import GoalResult, leads_to
from seatrial.core.process import Message
from seatrial.core.property import PropertyResult, Shape, always, each_step, sometimes
from seatrial.model.kubernetes.api.objects import Address, ProcessState, Thing
from seatrial.model.kubernetes.api.requests import Result
from seatrial.model.kubernetes.control_plane.apiserver import Apiserver
from seatrial.model.kubernetes.control_plane.component import Component
from seatrial.model.kubernetes.faults import Faults
from seatrial.model.kubernetes.node.kubelet import Kubelet
from seatrial.model.kubernetes.node.proxy import Proxy
from seatrial.model.kubernetes.runtime import Sandbox, in_order
from seatrial.model.kubernetes.spec import apiserver_on
from seatrial.model.kubernetes.store.raft_store import APISERVER
from seatrial.model.kubernetes.store.state import Store
from seatrial.properties.kubernetes.liveness import BUSY
from seatrial.properties.kubernetes.pods import sandboxes_in, stored_pods
from seatrial.properties.kubernetes.store import instances, stores_and_users
from seatrial.properties.kubernetes.traffic import stale_backend
from seatrial.support.text import say

Parts = tuple[ProcessState, ...]

FIRST_ADDRESS, FIRST_UID = Address("w1/1"), 2
"""The initial address and UID of p1 in `kubernetes-addresses` and `kubernetes-one-control-plane`.

Pods created later have higher UIDs.
"""


def _running(parts: Locals) -> Iterator[tuple[Kubelet, Sandbox]]:
    """Yield each running sandbox with its kubelet."""
    return ((kubelet, sandbox) for kubelet, sandbox in sandboxes_in(parts) if sandbox.is_running)


# Pods and nodes


@sometimes(Shape.ONE, Kubelet, cites="the article, Pod")
def address_reused(kubelet: Kubelet) -> PropertyResult:
    """A pod's address is later assigned to another pod."""
    for sandbox in in_order(kubelet.sandboxes):
        if sandbox.address == FIRST_ADDRESS and sandbox.uid != FIRST_UID:
            return say(
                "{}, made later, has the address {} that the first pod had", sandbox.pod, FIRST_ADDRESS
            )
    return None


@sometimes(Shape.ALL, ProcessState, cites="the article, Pod")
def bound_without_address(parts: Parts) -> PropertyResult:
    """A pod is bound to a node but has no address yet."""
    started = {sandbox.pod for _, sandbox in sandboxes_in(parts)}
    for pod in stored_pods(parts):
        if pod.node is not None and pod.name not in started and pod.address is None:
            return say("{} is bound to {}, is not started there yet, and has no address", pod.name, pod.node)
    return None


def _routed_pod(parts: Parts) -> tuple[str, Address] | None:
    """Return the name and address of a running pod that a kube-proxy routes to, if any."""
    backends = frozenset[Address]().union(*(part.backends for part in instances(Proxy, parts)))
    pods = ((sandbox.pod, sandbox.address) for _, sandbox in _running(parts) if sandbox.address in backends)
    return next(pods, None)


@sometimes(Shape.ALL, ProcessState, cites="the article, Node")
def service_leads_to_pod(parts: Parts) -> PropertyResult:
    """A Service routes to a running pod."""
    pod = _routed_pod(parts)
    return say("the service leads to {} at {}, which runs", *pod) if pod else None


# The control plane


@sometimes(Shape.ALL, ProcessState, cites="the article, apiserver")
def reached_without_apiserver(parts: Parts) -> PropertyResult:
    """A Service routes to a running pod while no apiserver is up."""
    pod = _routed_pod(parts)
    if pod is None or any(apiserver.is_up for apiserver in instances(Apiserver, parts)):
        return None
    return say("the service leads to {} at {}, and no apiserver is up", *pod)


@sometimes(Shape.ALL, ProcessState, cites="Kubernetes documentation, Virtual IPs and service proxies")
def dead_backend_without_apiserver(parts: Parts) -> PropertyResult:
    """A Service routes to a pod that is gone while no apiserver is up."""
    stale = stale_backend(parts)
    if stale is None or any(apiserver.is_up for apiserver in instances(Apiserver, parts)):
        return None
    return say("no apiserver is up, and {} sends connections to {}, where nothing runs", *stale)


@always(Shape.MESSAGE, object, cites="the article, apiserver")
def every_message_passes_an_apiserver(message: Message) -> PropertyResult:
    """Every message goes to an apiserver or comes from one."""
    if APISERVER in {message.source, message.destination}:
        return None
    template = "{} talks to {}, and no apiserver relays it: {}"
    return say(template, message.source, message.destination, message.payload)


@each_step(ProcessState, cites="the article, etcd")
def who_starts_again_knows_nothing(before: ProcessState, after: ProcessState) -> PropertyResult:
    """Every component except etcd loses its state and workloads when its host crashes."""
    if not _is_down(before) or _is_down(after) or after == _fresh_state(after):
        return None
    return say("{} retained state across a crash", after.id)


def _is_down(part: ProcessState) -> bool:
    """Return whether the process is a crashed apiserver, control-plane component or kubelet."""
    match part:
        case Apiserver():
            return not part.is_up
        case Component() | Kubelet():
            return part.memory is None
    return False


def _fresh_state(part: ProcessState) -> ProcessState:
    match part:
        case Component():
            return Component(part.id, part.role, part.elects, part.newest_first, session=part.session)
        case Kubelet():
            kubelet = Kubelet(part.id, part.node, part.capacity, part.containers, part.static)
            return evolve(kubelet, session=part.session)
    return Apiserver(part.id)


def all_but_etcd_restarted(parts: Parts) -> GoalResult:
    """Return a message if everything except etcd has crashed and restarted."""
    restarted = all(part.session > 0 for part in parts if isinstance(part, Component | Kubelet))
    return say("all but the store has died and returned") if restarted else None


def _running_stored_pod(parts: Parts) -> tuple[Kubelet, Sandbox] | None:
    """Return the kubelet and sandbox of a running non-static pod, if any."""
    return next(
        ((kubelet, sandbox) for kubelet, sandbox in _running(parts) if sandbox.pod not in kubelet.static),
        None,
    )


@sometimes(Shape.ALL, ProcessState, cites="the article, etcd")
def runs_again(parts: Parts) -> PropertyResult:
    """A non-static pod runs after everything except etcd has crashed and restarted."""
    restarted = all_but_etcd_restarted(parts)
    running = _running_stored_pod(parts)
    if restarted is None or running is None:
        return None
    kubelet, sandbox = running
    return say("{}, and {} runs on {}", restarted, sandbox.pod, kubelet.node)


@leads_to(ProcessState, all_but_etcd_restarted, fairness=BUSY, cites="the article, etcd")
def what_the_store_has_runs_again(parts: Parts) -> GoalResult:
    """After everything except etcd has crashed and restarted, the stored pod runs again."""
    return None if _running_stored_pod(parts) is not None else say("no pod runs that the store has")


@always(Shape.ONE, Store, cites="the article, etcd; etcd documentation, Data model")
def a_key_has_one_value(store: Store) -> PropertyResult:
    """No etcd member has two values for one key."""
    for member in store.members:
        for key, following in pairwise(sorted(item.key for item in member.data.items)):
            if key == following:
                return say("{} has two values for {}", member.id, " ".join(key))
    return None


# High availability


def _dead_hosts(parts: Locals) -> list[str]:
    """Return the hosts that are dead."""
    return sorted(host for part in instances(Faults, parts) for host in part.dead)


def control_plane_is_up(parts: Locals) -> GoalResult:
    """Return a message if all hosts are up."""
    return None if _dead_hosts(parts) else say("the master lives")


RECOVERY_FAIRNESS = evolve(
    BUSY,
    description=(
        "strong for each message delivery; weak for each list request, container start and container "
        "restart; none for other actions"
    ),
    weak=("list", "start", "restart-container"),
)


@leads_to(
    object,
    control_plane_is_up,
    fairness=RECOVERY_FAIRNESS,
    cites="the article, controller and HA; Kubernetes documentation, ReplicaSet",
)
def a_replacement_runs(parts: Locals) -> GoalResult:
    """Once the control-plane node is up, a replacement for the lost pod eventually runs."""
    is_replaced = any(sandbox.uid > FIRST_UID for _, sandbox in _running(parts))
    return None if is_replaced else say("no pod that was made in place of the lost one runs")


def _failed_components(parts: Locals, host: str) -> list[str]:
    """List the components that are down on a host: an apiserver, an etcd member or both."""
    apiservers = (part for part in instances(Apiserver, parts) if part.id == apiserver_on(host))
    members = (process for part in instances(Store, parts) for process in part.members if process.id == host)
    return ["an apiserver" for process in apiservers if not process.is_up] + [
        "a member of etcd" for process in members if not process.is_up
    ]


@always(Shape.ALL, object, cites="the article, topologies")
def a_dead_host_takes_both(parts: Locals) -> PropertyResult:
    """Every host failure takes down both an apiserver and an etcd member."""
    for host in _dead_hosts(parts):
        lost = _failed_components(parts, host)
        if len(lost) < 2:
            return say("{} is dead, and with it is lost {} only", host, lost or "nothing")
    return None


@always(Shape.ALL, object, cites="the article, topologies")
def a_dead_host_takes_one(parts: Locals) -> PropertyResult:
    """No host failure takes down both an apiserver and an etcd member."""
    for host in _dead_hosts(parts):
        if len(_failed_components(parts, host)) > 1:
            return say("{} is dead, and with it an apiserver and a member of etcd are lost at once", host)
    return None


# Replication


@always(Shape.ALL, ProcessState, cites="the article, replication 4")
def what_a_dead_leader_left_is_void(parts: Parts) -> PropertyResult:
    """A write left uncommitted by a crashed leader and abandoned by its client is never committed."""
    for store, user in stores_and_users(parts):
        leader = store.leading
        if leader is None or store.term == 0:
            continue
        for request, result in user.outcomes:
            value = getattr(request, "value", None)
            was_uncommitted = any(
                not member.is_up and value not in member.data.values(Thing) for member in store.members
            )
            if result is Result.UNKNOWN and was_uncommitted and value in leader.data.values(Thing):
                template = "the user gave up on {}, and the leader of term {} has committed it"
                return say(template, value, store.term)
    return None
