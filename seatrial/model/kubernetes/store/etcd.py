"""An abstract etcd cluster: replication, elections, reads, member faults and snapshots.

One process models all members. It assumes Election Safety (one leader commits at a time), Log Matching
(members apply the same writes in the same order), and that running, unpartitioned members reach each other.
It does not assume Leader Completeness: durability must follow from the quorum rules.

At most one write is in progress. A partitioned leader can accept one write but cannot commit it.
"""

from seatrial.core.process import Message, Outcome, replace
from seatrial.model.kubernetes.api.data import Data
from seatrial.model.kubernetes.api.requests import Answer, Ask, Result
from seatrial.model.kubernetes.events import (
    CrashMember,
    CutMember,
    Elect,
    Feed,
    HealMember,
    Replicate,
    RestartMember,
    Restore,
    Save,
    Show,
    Transact,
)
from seatrial.model.kubernetes.rules import Handlers, Kubernetes
from seatrial.model.kubernetes.store.effects import StoreWrite, effect_of
from seatrial.model.kubernetes.store.listing import listing_for
from seatrial.model.kubernetes.store.state import ETCD, Events, Store, Tail, Waiting


def on_transact(rules: Kubernetes, store: Store, event: Transact) -> Outcome | None:
    payload = event.message.payload
    leader = store.leading
    assert isinstance(payload, Ask)
    if leader is None or leader.tail is not None or not _reaches_leader(rules, store, event.member):
        return None
    if not rules.etcd_accepts_client(is_apiserver=event.message.destination != ETCD):
        return Outcome(store)
    waiting = Waiting(payload.client, event.message.destination, payload.number) if payload.number else None
    effect = effect_of(rules, payload.request, leader.data)
    if isinstance(effect, StoreWrite):
        appended = replace(leader, tail=Tail(effect.key, effect.value, waiting))
        return _try_commit(rules, store.with_member(appended))
    # A rejection or a no-op reveals the current data, so it counts as a linearizable read.
    if not rules.can_serve_linearizable_read(
        has_tail=False, heard=store.reachable_from_leader, members=len(store.members)
    ):
        return None
    return Outcome(store, _respond(waiting, effect))


def on_replicate(rules: Kubernetes, store: Store, event: Replicate) -> Outcome | None:
    leader, member = store.leading, store.member(event.member)
    if leader is None or member is None or member.id == leader.id:
        return None
    if not {leader, member} <= set(store.connected):
        return None
    if member.data == leader.data_on_disk:  # the member has already committed this write
        updated = replace(member, term=leader.term, tail=None)
    else:
        updated = replace(leader, id=member.id)
    return None if updated == member else _try_commit(rules, store.with_member(updated))


def on_elect(rules: Kubernetes, store: Store, event: Elect) -> Outcome | None:
    member = store.member(event.member)
    old_leader = store.leading
    if (old_leader is not None and not old_leader.is_cut) or member is None or member not in store.connected:
        return None
    voters = [voter.position for voter in store.connected]
    if not rules.can_win_election(member.position, voters, len(store.members)):
        return None
    # The new leader commits an inherited write with its first entry, but the client gets no response.
    term = store.term + 1
    tail = None if member.tail is None else replace(member.tail, waiting=None)
    stale_leaders = store.unaware if old_leader is None else store.unaware | {old_leader.id}
    store = replace(store, leader=member.id, term=term, unaware=stale_leaders)
    return _try_commit(rules, store.with_member(replace(member, term=term, tail=tail)))


def on_crash_member(rules: Kubernetes, store: Store, event: CrashMember) -> Outcome | None:
    member = store.member(event.member)
    if member is None or not member.is_up:
        return None
    member = replace(member, is_up=False)
    if not rules.fsyncs_before_ack():
        member = replace(member, tail=None)
    leader = None if store.leader == member.id else store.leader
    return Outcome(replace(store.with_member(member), leader=leader, unaware=store.unaware - {member.id}))


def on_restart_member(rules: Kubernetes, store: Store, event: RestartMember) -> Outcome | None:
    member = store.member(event.member)
    if member is None or member.is_up:
        return None
    store = store.with_member(replace(member, is_up=True))
    # A single member elects itself immediately.
    elected = on_elect(rules, store, Elect(member.id)) if len(store.members) == 1 else None
    return elected or Outcome(store)


def on_cut_member(rules: Kubernetes, store: Store, event: CutMember) -> Outcome | None:
    member = store.member(event.member)
    if member is None or not member.is_up or member.is_cut:
        return None
    return Outcome(store.with_member(replace(member, is_cut=True)))


def on_heal_member(rules: Kubernetes, store: Store, event: HealMember) -> Outcome | None:
    member = store.member(event.member)
    if member is None or not member.is_cut:
        return None
    healed = store.with_member(replace(member, is_cut=False))
    return Outcome(replace(healed, unaware=store.unaware - {member.id}))


def on_show(rules: Kubernetes, store: Store, event: Show) -> Outcome | None:
    data = _read(rules, store, event.member, is_quorum=event.is_quorum)
    if data is None:
        return None
    revision = data.revision if event.tells_revision else 0
    listing = listing_for(event.role, event.node, data, session=event.session, revision=revision, rules=rules)
    return Outcome(store, (Message(event.via, event.reader, listing),))


def on_feed(rules: Kubernetes, store: Store, event: Feed) -> Outcome | None:
    data = _read(rules, store, event.member, is_quorum=True)
    return None if data is None else Outcome(store, (Message(ETCD, event.apiserver, Events(data)),))


def on_save(rules: Kubernetes, store: Store, event: Save) -> Outcome | None:
    member = store.member(event.member)
    if member is None or not member.is_up or store.snapshot is not None:
        return None
    return Outcome(replace(store, snapshot=member.data))


def on_restore(rules: Kubernetes, store: Store, event: Restore) -> Outcome | None:
    if store.snapshot is None:
        return None
    members = tuple(
        replace(member, data=rules.restore_snapshot(store.snapshot, member.data), tail=None, term=0)
        for member in store.members
    )
    return Outcome(replace(store, members=members, term=0, snapshot=None))


def _is_reachable(rules: Kubernetes, store: Store, endpoint: str | None) -> bool:
    member = None if endpoint is None else store.member(endpoint)
    if member is None:
        return rules.can_reach_etcd([member.is_up for member in store.members])
    return member.is_up


def _reaches_leader(rules: Kubernetes, store: Store, endpoint: str | None) -> bool:
    """Return whether a request to a member (None: to any) reaches the leader."""
    leader, member = store.leading, None if endpoint is None else store.member(endpoint)
    if leader is None or not _is_reachable(rules, store, endpoint):
        return False
    return member is None or member.id == leader.id or not (member.is_cut or leader.is_cut)


def _read(rules: Kubernetes, store: Store, endpoint: str | None, *, is_quorum: bool) -> Data | None:
    """Return the result of a read through a member; None if it cannot be read."""
    if not _is_reachable(rules, store, endpoint):
        return None
    if not is_quorum:
        member = store.leading if endpoint is None else store.member(endpoint)
        return None if member is None else member.data
    if endpoint in store.unaware:
        leader, reachable = store.member(endpoint), 1  # a stale leader reaches only itself
    else:
        leader = store.leading if _reaches_leader(rules, store, endpoint) else None
        reachable = store.reachable_from_leader
    if leader is None:
        return None
    if not rules.can_serve_linearizable_read(
        has_tail=leader.tail is not None, heard=reachable, members=len(store.members)
    ):
        return None
    return leader.data


def _try_commit(rules: Kubernetes, store: Store) -> Outcome:
    """Commit the leader's pending write if a quorum has it on disk, and respond to the client."""
    leader = store.leading
    if leader is None or leader.tail is None:
        return Outcome(store)
    replicas = sum(
        (member.term, member.data_on_disk) == (leader.term, leader.data_on_disk) for member in store.members
    )
    if replicas < rules.write_quorum(len(store.members)):
        return Outcome(store)
    committed = replace(leader, data=leader.data_on_disk, tail=None)
    return Outcome(store.with_member(committed), _respond(leader.tail.waiting, Result.ACKNOWLEDGED))


def _respond(waiting: Waiting | None, result: Result) -> tuple[Message, ...]:
    if waiting is None:
        return ()
    return (Message(waiting.via, waiting.client, Answer(waiting.number, result)),)


HANDLERS: Handlers = {
    Transact: on_transact,
    Replicate: on_replicate,
    Elect: on_elect,
    CrashMember: on_crash_member,
    CutMember: on_cut_member,
    HealMember: on_heal_member,
    RestartMember: on_restart_member,
    Show: on_show,
    Feed: on_feed,
    Save: on_save,
    Restore: on_restore,
}
