"""Properties of etcd and its clients: durability, read consistency, watch caches and restores."""

from collections.abc import Iterable, Iterator
from itertools import product
from typing import TypeVar

from attrs import evolve

from seatrial.core.process import ProcessId
from seatrial.core.property import PropertyResult, Shape, always, each_step, sometimes
from seatrial.model.kubernetes.api.data import Data, Item
from seatrial.model.kubernetes.api.objects import Leadership, ProcessState, Thing
from seatrial.model.kubernetes.api.requests import Result
from seatrial.model.kubernetes.control_plane.apiserver import Apiserver
from seatrial.model.kubernetes.node.kubelet import Kubelet
from seatrial.model.kubernetes.store.state import Member, Store
from seatrial.model.kubernetes.user import User
from seatrial.model.raft.quorum import majority
from seatrial.support.caches import state_cache
from seatrial.support.text import say

T = TypeVar("T")

IGNORED_STATE = ProcessState(ProcessId(""))
"""The projection of a process that a property does not depend on."""

CACHE_SIZE = 1 << 12
"""The number of member states to memoize. Most steps change only one member."""


@state_cache(CACHE_SIZE)
def objects_in(data: Data) -> frozenset[str]:
    """Return the names of the generic objects in `data`."""
    return frozenset(obj.name for obj in data.values(Thing))


def store_and_user(state: ProcessState) -> ProcessState:
    """Project a local state onto stored objects, the etcd leader and request outcomes."""
    if isinstance(state, Store):
        return Store(state.id, tuple(map(_project_member, state.members)), state.leader)
    return User(state.id, state.who, state.outcomes) if isinstance(state, User) else IGNORED_STATE


@state_cache(CACHE_SIZE)
def _project_member(member: Member) -> Member:
    """Project a member onto its committed and pending objects, without revisions."""
    items = frozenset(Item(obj.key, obj, 0) for obj in member.data.values(Thing))
    tail = None if member.tail is None else evolve(member.tail, waiting=None)
    return Member(member.id, data=Data(0, items), tail=tail)


def store_and_caches(state: ProcessState) -> ProcessState:
    """Project a local state onto etcd's data and the API servers' watch caches."""
    if isinstance(state, Store):
        return evolve(state, term=0, snapshot=None, unaware=frozenset())
    return (
        Apiserver(state.id, state.is_up, cache=state.cache) if isinstance(state, Apiserver) else IGNORED_STATE
    )


def store_and_watchers(state: ProcessState) -> ProcessState:
    """Project a local state onto etcd's data and the revisions that kubelets have seen."""
    if isinstance(state, Store):
        return evolve(state, term=0, snapshot=None, unaware=frozenset())
    return Kubelet(state.id, state.node, memory=state.memory) if isinstance(state, Kubelet) else IGNORED_STATE


def instances(cls: type[T], states: Iterable[object]) -> list[T]:
    """Return the local states of one class."""
    return [state for state in states if isinstance(state, cls)]


def stores_and_users(states: tuple[ProcessState, ...]) -> Iterator[tuple[Store, User]]:
    """Yield the etcd state paired with each user's state."""
    return product(instances(Store, states), instances(User, states))


@always(
    Shape.ALL,
    ProcessState,
    cites="etcd documentation, KV API guarantees; Failure modes",
    projection=store_and_user,
)
def acknowledged_on_majority(states: tuple[ProcessState, ...]) -> PropertyResult:
    """An acknowledged write is on the disks of a majority of etcd members."""
    for store, user in stores_and_users(states):
        for name in sorted(user.acknowledged):
            holders = [member.id for member in store.members if name in objects_in(member.data_on_disk)]
            if len(holders) < majority(len(store.members)):
                location = "the disk of {} only" if holders else "no disk"
                return say(f"{{}} was acknowledged, but is on {location}", name, holders)
    return None


@always(
    Shape.ALL,
    ProcessState,
    cites="etcd documentation, KV API guarantees: durability",
    projection=store_and_user,
)
def acknowledged_survives(states: tuple[ProcessState, ...]) -> PropertyResult:
    """The etcd leader has every acknowledged write, even after a minority of members fails."""
    for store, user in stores_and_users(states):
        if store.leading is None:
            continue
        lost = user.acknowledged - objects_in(store.leading.data_on_disk)
        if lost:
            return say("{} was acknowledged, but the leader on {} does not have it", min(lost), store.leader)
    return None


@always(Shape.ONE, User, cites="etcd documentation, KV API guarantees: linearizability")
def quorum_read_is_current(user: User) -> PropertyResult:
    """A linearizable read returns every write that was acknowledged before it began."""
    missed = sorted(name for name, is_serializable in user.missed if not is_serializable)
    return say("{} was acknowledged, but a later quorum read did not show it", missed[0]) if missed else None


@always(Shape.ONE, User, cites="Kubernetes documentation, Object names and IDs")
def created_once(user: User) -> PropertyResult:
    """At most one request to create the same object is acknowledged."""
    acknowledged = [request for request, result in user.outcomes if result is Result.ACKNOWLEDGED]
    duplicate = next(
        (request for index, request in enumerate(acknowledged) if request in acknowledged[:index]), None
    )
    return (
        None
        if duplicate is None
        else say("{} asked to {}, and was told twice that it was done", user.id, duplicate)
    )


@always(
    Shape.ALL,
    ProcessState,
    cites="kubernetes/kubernetes#107457, #95958, #118501; etcd#16028",
    projection=store_and_caches,
)
def watch_cache_is_consistent(states: tuple[ProcessState, ...]) -> PropertyResult:
    """A watch cache at or beyond etcd's revision has the same contents as etcd."""
    for store, apiserver in product(instances(Store, states), instances(Apiserver, states)):
        if apiserver.cache is None or store.leading is None:
            continue
        data = store.leading.data
        cache = apiserver.cache
        if cache.revision >= data.revision and cache.items != data.items:
            return say(
                "{} has seen all events up to revision {}, but at revision {} the store has something else",
                apiserver.id,
                cache.revision,
                data.revision,
            )
    return None


@always(
    Shape.ALL,
    ProcessState,
    cites="Kubernetes documentation, Operating etcd clusters, Restoring",
    projection=store_and_watchers,
)
def no_watcher_ahead_of_etcd(states: tuple[ProcessState, ...]) -> PropertyResult:
    """No kubelet has seen a revision beyond etcd's, which would make it ignore new events."""
    for store, kubelet in product(instances(Store, states), instances(Kubelet, states)):
        if store.leading is None:
            continue
        seen = kubelet.memory.seen if kubelet.memory else 0
        current = store.leading.data.revision
        if seen > current:
            return say("{} has seen revision {}, but the store is at revision {}", kubelet.id, seen, current)
    return None


@each_step(Store, cites="Kubernetes API conventions, Concurrency control; client-go, tools/leaderelection")
def no_update_is_lost(before: Store, after: Store) -> PropertyResult:
    """Every update of a leader lease renews or takes over its latest version."""
    for old_member, new_member in zip(before.members, after.members, strict=True):
        previous = {lease.name: lease for lease in old_member.data.values(Leadership)}
        for lease in new_member.data.values(Leadership):
            old = previous.get(lease.name, lease)
            renewed = evolve(old, renewals=old.renewals + 1)
            acquired = Leadership(lease.name, lease.holder, transitions=old.transitions + 1)
            if lease not in {old, renewed, acquired}:
                return say("{} was replaced by {}, which is based on an older one", old, lease)
    return None


@each_step(Store, cites="etcd documentation, Disaster recovery")
def restore_is_exact(before: Store, after: Store) -> PropertyResult:
    """After a restore, every member's data equals the snapshot."""
    if before.snapshot is None or after.snapshot is not None:
        return None
    wrong = [member.id for member in after.members if member.data_on_disk != before.snapshot]
    return say("after the restore, the member on {} differs from the snapshot", wrong[0]) if wrong else None


# Witnesses


@sometimes(Shape.ONE, User)
def write_acknowledged(user: User) -> PropertyResult:
    """A write is acknowledged."""
    return say("{} was acknowledged", min(user.acknowledged)) if user.acknowledged else None


@sometimes(Shape.ALL, ProcessState, cites="etcd: a failed write is indeterminate", projection=store_and_user)
def unknown_write_applied(states: tuple[ProcessState, ...]) -> PropertyResult:
    """A write is committed although the request timed out."""
    for store, user in stores_and_users(states):
        for request, result in user.outcomes:
            value = getattr(request, "value", None)
            is_committed = store.leading is not None and value in store.leading.data.values(Thing)
            if result is Result.UNKNOWN and is_committed:
                return say("the user gave up on {}, but it is committed", value)
    return None


@sometimes(
    Shape.TRANSITION, ProcessState, cites="etcd: a failed write is indeterminate", projection=store_and_user
)
def abandoned_write_committed(
    before: tuple[ProcessState, ...], after: tuple[ProcessState, ...]
) -> PropertyResult:
    """A write is committed after the user has given up on it."""
    had_given_up = [*instances(User, before)] == [*instances(User, after)]
    return unknown_write_applied(after) if had_given_up and not unknown_write_applied(before) else None


@sometimes(Shape.STEP, Store, cites="etcd: a failed write is indeterminate")
def unacknowledged_write_lost(before: Store, after: Store) -> PropertyResult:
    """A write that was never acknowledged disappears from all disks."""
    if before.snapshot is not None and after.snapshot is None:
        return None
    old_names = frozenset[str]().union(*(objects_in(member.data_on_disk) for member in before.members))
    new_names = frozenset[str]().union(*(objects_in(member.data_on_disk) for member in after.members))
    lost = old_names - new_names
    return say("{} was on a disk, and is on none now", min(lost)) if lost else None


@sometimes(Shape.ONE, User, cites="etcd documentation, KV API guarantees: serializable reads")
def serializable_read_is_stale(user: User) -> PropertyResult:
    """A serializable read does not show a write that was acknowledged before."""
    stale = sorted(name for name, is_serializable in user.missed if is_serializable)
    return (
        say("{} was acknowledged, but a later serializable read did not show it", stale[0]) if stale else None
    )


@sometimes(Shape.ONE, Store, cites="an experiment that paused the leader of etcd; etcd-io/etcd#741")
def stale_leader_exists(store: Store) -> PropertyResult:
    """A partitioned member still acts as the leader after another has been elected."""
    return say("{} does not know that {} leads", min(store.unaware), store.leader) if store.unaware else None


def stale_leaders_and_reads(state: ProcessState) -> ProcessState:
    """Project a local state onto stale leaders and the writes that reads omitted."""
    if isinstance(state, Store):
        return Store(state.id, (), state.leader, unaware=state.unaware)
    return User(state.id, state.who, missed=state.missed) if isinstance(state, User) else IGNORED_STATE


@sometimes(
    Shape.ALL,
    ProcessState,
    cites="an experiment that paused the leader of etcd; etcd-io/etcd#741",
    projection=stale_leaders_and_reads,
)
def deposed_leader_answers(states: tuple[ProcessState, ...]) -> PropertyResult:
    """A stale leader serves a read that omits an acknowledged write.

    This assumes that the user reads only from that member.
    """
    for store, user in stores_and_users(states):
        if store.unaware and user.missed:
            template = "{} was acknowledged by {}, and {}, which led before, does not show it"
            name, _ = min(user.missed)
            return say(template, name, store.leader, min(store.unaware))
    return None


@sometimes(Shape.ONE, User, cites="Kubernetes documentation, Object names and IDs")
def retry_already_exists(user: User) -> PropertyResult:
    """A retry is rejected because the request that timed out had succeeded."""
    for index, (request, result) in enumerate(user.outcomes):
        if result is Result.REFUSED and (request, Result.UNKNOWN) in user.outcomes[:index]:
            return say("the user gave up on a request to {}, asked again, and was refused", request)
    return None


@sometimes(Shape.ALL, ProcessState, cites="etcd documentation, Disaster recovery", projection=store_and_user)
def restore_loses_write(states: tuple[ProcessState, ...]) -> PropertyResult:
    """An acknowledged write is lost by a restore from an older snapshot."""
    for store, user in stores_and_users(states):
        if store.leading is None:
            continue
        lost = user.acknowledged - objects_in(store.leading.data_on_disk)
        if lost:
            return say("{} was acknowledged, but is lost", min(lost))
    return None


@sometimes(Shape.STEP, Store, cites="kubernetes/kubernetes#107457")
def revision_rewinds(before: Store, after: Store) -> PropertyResult:
    """The etcd revision decreases."""
    old, new = before.members[0].data.revision, after.members[0].data.revision
    return say("the revision goes back from {} to {}", old, new) if new < old else None
