"""The properties of a whole cluster."""

from collections.abc import Callable

from attrs import evolve

from seatrial.core.process import replace
from seatrial.core.property import Property, PropertyResult, Shape, always, sometimes
from seatrial.model.kubernetes.api.data import Data, Item
from seatrial.model.kubernetes.api.objects import Pod, ProcessState, Thing
from seatrial.model.kubernetes.control_plane.apiserver import Apiserver
from seatrial.model.kubernetes.node.kubelet import Kubelet
from seatrial.model.kubernetes.runtime import in_order
from seatrial.model.kubernetes.spec import USER
from seatrial.model.kubernetes.store.replicated import ReplicatedStore
from seatrial.model.kubernetes.store.state import Member
from seatrial.model.kubernetes.whole.clients import ClusterUser
from seatrial.model.kubernetes.workloads import has_ordinal
from seatrial.properties.kubernetes import access, components, pods, store, traffic
from seatrial.properties.kubernetes import reachability as witnesses
from seatrial.properties.kubernetes.store import CACHE_SIZE, IGNORED_STATE, objects_in
from seatrial.properties.raft import reachability as raft_witnesses
from seatrial.properties.raft import safety as raft_safety
from seatrial.support.caches import interned, state_cache
from seatrial.support.text import say

States = tuple[ProcessState, ...]

# The write path


@always(Shape.ONE, ReplicatedStore, cites="kubernetes/kubernetes#72796")
def writes_need_a_link(etcd: ReplicatedStore) -> PropertyResult:
    """A leader appends a request only while it is linked to the member that received it."""
    if not etcd.strays:
        return None
    stray = etcd.strays[0]
    return say(
        "{} is cut off from the leader, which still gets its request to {}",
        stray.member,
        stray.message.payload,
    )


_member = state_cache(CACHE_SIZE)(Member)
_store = state_cache(CACHE_SIZE)(ReplicatedStore)
"""Few steps change a projection, and a shared object is cheaper to hash and to compare."""


def pending_requests(state: ProcessState) -> ProcessState:
    """Project a local state onto the pending requests, and on whether their holders are running."""
    if isinstance(state, ReplicatedStore):
        members = tuple([_member(member.id, member.is_up) for member in state.members])
        return _store(state.id, members, queued=state.queued)
    return Apiserver(state.id, state.is_up) if isinstance(state, Apiserver) else IGNORED_STATE


@always(
    Shape.ALL,
    ProcessState,
    cites="an experiment with etcd, which lost a write that only a dead host had received",
    projection=pending_requests,
)
def requests_die_with_their_host(states: States) -> PropertyResult:
    """A member that is down holds no request to forward, and an API server that is down none to answer."""
    etcd = _store_in(states)
    down = {member.id for member in etcd.members if not member.is_up}
    down |= {state.id for state in states if isinstance(state, Apiserver) and not state.is_up}
    for proposal in etcd.queued:
        holders = (
            {proposal.member, proposal.message.destination} if proposal.is_awaited else {proposal.member}
        )
        if holders & down:
            return say(
                "{} is down, but still holds a request to {}", min(holders & down), proposal.message.payload
            )
    return None


def objects_and_user(state: ProcessState) -> ProcessState:
    """Project a local state onto the committed objects and the user's results."""
    if isinstance(state, ReplicatedStore):
        return _store(state.id, _holding(state.latest.without_leases, Thing))
    if isinstance(state, ClusterUser) and state.id == USER:
        return ClusterUser(state.id, state.who, state.outcomes, forgotten=state.forgotten)
    return IGNORED_STATE


@always(
    Shape.ALL,
    ProcessState,
    cites="etcd documentation, KV API guarantees: durability",
    projection=objects_and_user,
)
def acknowledged_is_committed(states: States) -> PropertyResult:
    """An acknowledged object is in etcd, until it is deleted or an older backup is restored."""
    user = next(state for state in states if isinstance(state, ClusterUser) and state.id == USER)
    lost = user.acknowledged - objects_in(_store_in(states).latest)
    return say("{} was acknowledged, but is lost", min(lost)) if lost else None


def _store_in(states: States) -> ReplicatedStore:
    return next(state for state in states if isinstance(state, ReplicatedStore))


@state_cache(CACHE_SIZE)
def _holding(data: Data, kind: type[Pod | Thing]) -> tuple[Member]:
    """Return a stand-in for etcd's members: one nameless member that holds only the objects of this kind.

    The properties read objects from members. Without revisions and other kinds, more states have the same
    projection, and so share a memoized result.
    """
    items = frozenset(Item(item.key, item.value, 0) for item in data.items if isinstance(item.value, kind))
    return (interned(Member("", data=Data(0, items))),)


# Pods. A restore or a forced deletion takes a pod from its node, whose kubelet still runs it.


def latest_and_running_pods(state: ProcessState) -> ProcessState:
    """Project a local state onto the committed pods and the sandboxes."""
    if isinstance(state, ReplicatedStore):
        return _store(state.id, _holding(state.latest.without_leases, Pod), disowned=state.disowned)
    return pods.running_pods(state)


def _without_disowned(states: States, is_exempt: Callable[[str], bool] = lambda _: True) -> States:
    disowned = _store_in(states).disowned

    def owned(kubelet: Kubelet) -> Kubelet:
        exempt = {
            sandbox for sandbox in kubelet.sandboxes if sandbox.uid in disowned and is_exempt(sandbox.pod)
        }
        return replace(kubelet, sandboxes=kubelet.sandboxes - exempt)

    return tuple(owned(state) if disowned and isinstance(state, Kubelet) else state for state in states)


def _for_owned_pods(prop: Property) -> Property:
    """Judge the committed pods. A member that is behind or down still has those that were deleted."""

    def check(states: States) -> PropertyResult:
        return prop(tuple(map(latest_and_running_pods, _without_disowned(states))))

    return evolve(prop, check=check, projection=latest_and_running_pods)


def _at_most_one(states: States) -> PropertyResult:
    """A StatefulSet's pod is never exempt. Only in the model does a ReplicaSet use a name again."""
    owned = _without_disowned(states, lambda pod: not has_ordinal(pod))
    kubelets = [state for state in owned if isinstance(state, Kubelet) and state.sandboxes]
    return next(
        filter(None, (pods.at_most_one(first, second) for first in kubelets for second in kubelets)), None
    )


def _bound_once(before: ReplicatedStore, after: ReplicatedStore) -> PropertyResult:
    is_restored = not any(member.is_up for member in before.members)
    if is_restored or before.latest is after.latest:
        return None
    return pods.bound_once(latest_and_running_pods(before), latest_and_running_pods(after))


# Witnesses


def failover_and_pods(state: ProcessState) -> ProcessState:
    """Project a local state onto pod sandboxes, evictions and the first change of etcd's leader."""
    if not isinstance(state, ReplicatedStore):
        return pods.running_pods(state)
    has_eviction = any(pod.evicted for pod in state.latest.without_leases.values(Pod))
    return _store(state.id, (), failover=state.failover if has_eviction else None)


@sometimes(Shape.ONE, ReplicatedStore)
def etcd_fails_over(etcd: ReplicatedStore) -> PropertyResult:
    """A second etcd leader takes over the requests."""
    return None if etcd.failover is None else say("{} takes over the requests", etcd.leader)


@sometimes(Shape.STEP, ReplicatedStore)
def pod_evicted_after_failover(before: ReplicatedStore, after: ReplicatedStore) -> PropertyResult:
    """A pod is evicted after a change of etcd's leader."""
    return None if before.failover is None else witnesses.pod_evicted(before, after)


@sometimes(Shape.ALL, ProcessState, projection=failover_and_pods)
def pod_replaced_after_failover(states: tuple[ProcessState, ...]) -> PropertyResult:
    """A pod is evicted, and a replacement that was created after a change of etcd's leader runs."""
    failover = next((state.failover for state in states if isinstance(state, ReplicatedStore)), None)
    if failover is None:
        return None
    for kubelet in (state for state in states if isinstance(state, Kubelet)):
        for sandbox in in_order(kubelet.sandboxes):
            if sandbox.is_running and sandbox.uid > failover:  # a pod's uid is the revision that created it
                return say("{} starts to run on {}", sandbox.pod, kubelet.node)
    return None


PROPERTIES_OF_THE_WRITE_PATH = (writes_need_a_link, requests_die_with_their_host, acknowledged_is_committed)

PROPERTIES = (
    raft_safety.election_safety,
    raft_safety.log_matching,
    raft_safety.leader_completeness,
    raft_safety.state_machine_safety,
    access.all_traffic_via_apiserver,
    store.quorum_read_is_current,
    *PROPERTIES_OF_THE_WRITE_PATH,
    evolve(
        pods.at_most_one,
        shape=Shape.ALL,
        include_self=False,
        check=_at_most_one,
        projection=latest_and_running_pods,
    ),
    pods.addresses_unique,
    pods.node_within_capacity,
    evolve(pods.bound_once, check=_bound_once),
    _for_owned_pods(pods.unbound_never_runs),
    _for_owned_pods(pods.no_orphaned_pods),
    pods.pods_survive_disconnection,
    components.lease_is_taken_when_expired,
    components.leader_holds_lease,
    components.taint_requires_missed_heartbeat,
    components.endpoints_are_ready,
    components.no_pod_goes_to_a_tainted_node,
    traffic.health_check_is_accurate,
    traffic.forwards_only_to_healthy,
    evolve(access.unauthorised_is_refused, is_replaceable=True),
    raft_witnesses.leader_replaced,
    store.write_acknowledged,
    witnesses.host_died,
    etcd_fails_over,
    pod_evicted_after_failover,
    pod_replaced_after_failover,
)
