"""The store of the whole cluster up to release 0.3, with one queue for all members. Never correct it."""

from typing import Any

from attrs import frozen

from seatrial.core.faults import Environment, Link
from seatrial.core.process import Event, Message, Outcome, replace
from seatrial.model.kubernetes.api.data import Data
from seatrial.model.kubernetes.api.requests import Answer, Ask, Result
from seatrial.model.kubernetes.events import CrashMember, RestartMember, Show, Transact
from seatrial.model.kubernetes.rules import Kubernetes
from seatrial.model.kubernetes.store.effects import StoreWrite, effect_of
from seatrial.model.kubernetes.store.listing import listing_for
from seatrial.model.kubernetes.store.replicated import ReplicatedStore, server_of
from seatrial.model.kubernetes.store.state import Member, Store
from seatrial.model.raft.events import ClientRequest
from seatrial.model.raft.quorum import is_quorum
from seatrial.model.raft.state import Log, Server, ServerId, Value, term_at
from seatrial.model.raft.variants.new_leader import NO_OP


@frozen(cache_hash=True)
class Propose:
    """The queued requests are handed to a member, which must be a leader."""

    member: int


@frozen(cache_hash=True)
class Apply:
    """A member applies its committed entries. Its Raft server fills them in."""

    member: int
    entries: Log = ()


@frozen(cache_hash=True)
class Status:
    """The state of a running Raft server. `read_index` is set if it can serve reads."""

    server: ServerId
    term: int
    leads: bool
    read_index: int | None


@frozen(cache_hash=True)
class Poll:
    """An event that passes through the network and every Raft server, and gathers their state."""

    cut_links: frozenset[Link] = frozenset()
    statuses: tuple[Status, ...] = ()

    def reachable_from(self, server: ServerId) -> list[Status]:
        """Return the running servers that a server is connected to, including itself."""
        return [peer for peer in self.statuses if frozenset((server, peer.server)) not in self.cut_links]


@frozen(cache_hash=True, kw_only=True)
class Read(Poll):
    """A read, which ends at the store."""

    show: Show


@frozen(cache_hash=True, kw_only=True)
class MissesLeader(Poll):
    """A guard that is enabled if a server reaches a quorum but no current leader, as PreVote requires."""

    server: ServerId


def react_in_raft(local: Server | Environment, event: Apply | Poll) -> Outcome | None:
    """Add what a Raft server or the network knows to an event, and pass it on."""
    if isinstance(local, Environment):
        return Outcome(local, passes=replace(event, cut_links=local.cut_links))
    if local.volatile is None:
        return Outcome(local, passes=event) if isinstance(event, Poll) else None
    log, term, commit_index = local.durable.log, local.durable.current_term, local.volatile.commit_index
    if isinstance(event, Apply):
        return Outcome(local, passes=Apply(event.member, log[:commit_index]))
    # Until it commits an entry of its own term, a new leader's commit index may be behind.
    can_serve = local.leads() and term_at(log, commit_index) == term
    status = Status(local.id, term, local.leads(), commit_index if can_serve else None)
    return Outcome(local, passes=replace(event, statuses=(*event.statuses, status)))


def react(rules: Kubernetes, store: ReplicatedStore, event: Event) -> Outcome | None:  # noqa: PLR0911  # one case per event
    """Apply an event to the store, or return None if it is disabled."""
    match event:
        case Transact():
            return _enqueue(store, event)
        case Propose():
            return _propose(store, event)
        case Apply():
            return _apply(rules, store, event)
        case Read():
            return _read(rules, store, event)
        case MissesLeader():
            peers = event.reachable_from(event.server)
            has_leader = any(peer.leads and peer.term == max(other.term for other in peers) for peer in peers)
            return None if has_leader or not is_quorum(len(peers), len(store.members)) else Outcome(store)
        case CrashMember(host) | RestartMember(host):
            return Outcome(
                store.with_member(replace(_member(store, host), is_up=isinstance(event, RestartMember)))
            )
    return None


def _member(store: Store, host: str) -> Member:
    return next(member for member in store.members if member.id == host)


def _endpoints(store: Store, host: str | None) -> list[int]:
    """Return the running members that an API server uses: its own with stacked etcd, otherwise all."""
    return [index for index, member in enumerate(store.members) if member.is_up and host in {None, member.id}]


def _enqueue(store: Any, event: Transact) -> Outcome | None:
    if event.message in store.queued or not _endpoints(store, event.member):
        return None
    return Outcome(replace(store, queued=(*store.queued, event.message)))


def _propose(store: ReplicatedStore, event: Propose) -> Outcome | None:
    if not store.queued:
        return None
    host, failover = store.members[event.member].id, store.failover
    if failover is None and store.leader not in {None, host}:
        failover = max(member.data.revision for member in store.members)
    store = replace(store, leader=host, queued=(), batches=(*store.batches, store.queued), failover=failover)
    return Outcome(store, passes=ClientRequest(Value(f"v{len(store.batches)}")))


def _apply(rules: Kubernetes, store: ReplicatedStore, event: Apply) -> Outcome | None:
    """Apply the new entries. The first member to apply a request responds to it."""
    member, start, entries = store.members[event.member], store.applied[event.member], event.entries
    if len(entries) <= start:
        return None
    data, responses = member.data, []
    for index, entry in enumerate(entries[start:], start):
        batch = () if entry.value == NO_OP else store.batches[int(str(entry.value).removeprefix("v")) - 1]
        for message in batch:
            ask = message.payload
            assert isinstance(ask, Ask)
            effect = effect_of(rules, ask.request, data)
            if isinstance(effect, StoreWrite):
                data, effect = data.put(effect.key, effect.value), Result.ACKNOWLEDGED
            if ask.number and index >= max(store.applied):
                responses.append(Message(message.destination, ask.client, Answer(ask.number, effect)))
    applied = tuple(len(entries) if i == event.member else old for i, old in enumerate(store.applied))
    store = replace(store, applied=applied)
    return Outcome(store.with_member(replace(member, data=data, term=entries[-1].term)), tuple(responses))


def _read(rules: Kubernetes, store: ReplicatedStore, read: Read) -> Outcome | None:
    show = read.show
    data = next(
        filter(None, (_data_at(store, read, member) for member in _endpoints(store, show.member))), None
    )
    if data is None:
        return None
    listing = listing_for(show.role, show.node, data, session=show.session, rules=rules)
    return Outcome(store, (Message(show.via, show.reader, listing),))


def _data_at(store: ReplicatedStore, read: Read, member: int) -> Data | None:
    """Return a member's data if it may answer the read."""

    def confirms(leader: Status) -> bool:
        if leader.read_index is None or store.applied[member] < leader.read_index:
            return False
        peers = {peer.server for peer in read.reachable_from(leader.server) if peer.term <= leader.term}
        return server_of(member) in peers and is_quorum(len(peers), len(store.members))

    return (
        store.members[member].data if not read.show.is_quorum or any(map(confirms, read.statuses)) else None
    )
