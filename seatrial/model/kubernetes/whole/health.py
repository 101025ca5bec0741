"""The steps that depend on who hears a leader: reads, watches, timeouts and health checks.

A linearizable read follows ReadIndex (dissertation §6.4), but its round of heartbeats is one atomic step.
"""

from collections.abc import Sequence

from seatrial.core.process import Message, Outcome, replace
from seatrial.model.kubernetes.events import Show
from seatrial.model.kubernetes.rules import Kubernetes
from seatrial.model.kubernetes.spec import host_of
from seatrial.model.kubernetes.store.listing import listing_for
from seatrial.model.kubernetes.store.replicated import ReplicatedStore, server_of
from seatrial.model.kubernetes.whole import events
from seatrial.model.kubernetes.whole.network import Endpoint
from seatrial.model.kubernetes.whole.survey import Survey
from seatrial.model.kubernetes.whole.writes import endpoint_of, endpoints_of
from seatrial.model.raft.events import QuorumTimeout
from seatrial.model.raft.quorum import is_quorum


def on_show(rules: Kubernetes, store: ReplicatedStore, show: Show, survey: Survey) -> Outcome | None:
    host = host_of(show.via)
    member = show.member or endpoint_of(rules, store, survey.network, host)
    if member is None or (show.member and member not in endpoints_of(store, survey.network, host)):
        return None
    position = store.index_of(member)
    is_confirmed = any(
        store.applied[position] >= leader.commit_index
        and rules.can_serve_linearizable_read(
            has_tail=not leader.is_established,
            heard=len(survey.followers_of(leader)),
            members=len(leader.voters),
        )
        for leader in survey.leaders_of(member)
    )
    if show.is_quorum and not is_confirmed:
        return None
    data = store.members[position].data
    listing = listing_for(show.role, show.node, data, session=show.session, rules=rules)
    return Outcome(store, (Message(show.via, show.reader, listing),))


def on_watch(
    rules: Kubernetes, store: ReplicatedStore, event: events.WatchStore, survey: Survey
) -> Outcome | None:
    """A member without a leader cancels watches. Without any member, an API server only keeps retrying."""
    connected = endpoints_of(store, survey.network, event.host)
    with_leader = [member for member in connected if survey.leaders_of(member)]
    if event.ends:
        return Outcome(store, passes=events.SetCache(None)) if connected and not with_leader else None
    if not with_leader:
        return None
    return Outcome(store, passes=events.SetCache(store.members[store.index_of(with_leader[0])].data))


def on_miss_leader(
    rules: Kubernetes, store: ReplicatedStore, event: events.MissLeader, survey: Survey
) -> Outcome | None:
    """A pre-vote that reaches no quorum has no effect, so it is left out."""
    status = survey.status_of(event.member)
    if status is None or status.leads or survey.leaders_of(event.member) or not survey.reaches_quorum(status):
        return None
    expired = (peer.host for peer in survey.statuses if not peer.leads and not survey.leaders_of(peer.host))
    return Outcome(store, passes=events.Campaign(event.member, frozenset(expired)))


def on_miss_quorum(
    rules: Kubernetes, store: ReplicatedStore, event: events.MissQuorum, survey: Survey
) -> Outcome | None:
    status = survey.status_of(event.member)
    if status is None or not status.leads:
        return None
    followers = survey.followers_of(status)
    if is_quorum(len(followers), len(status.voters)):
        return None
    return Outcome(
        store, passes=QuorumTimeout(frozenset(server_of(store.index_of(host)) for host in followers))
    )


def on_check_health(
    rules: Kubernetes,
    store: ReplicatedStore,
    event: events.CheckHealth,
    survey: Survey,
    control_hosts: Sequence[str] = (),
) -> Outcome:
    """The `control_hosts` run keepalived. By default, they are the hosts of the members."""
    network = survey.network
    is_linked = network.may_be_backend(event.host)
    is_ready = endpoint_of(rules, store, network, event.host) in survey.serving
    if network.endpoint is Endpoint.KEEPALIVED and not is_ready:
        # A host that hears no other claims the virtual IP too, and its haproxy has nowhere to forward to.
        backends = [
            host
            for host in control_hosts or store.hosts
            if host not in network.dead and endpoint_of(rules, store, network, host) in survey.serving
        ]
        is_ready = bool(backends) and not any(network.are_linked(event.host, host) for host in backends)
    return Outcome(store, passes=replace(event, is_linked=is_linked, is_ready=is_ready))


def on_check_store(
    rules: Kubernetes, store: ReplicatedStore, event: events.CheckStore, survey: Survey
) -> Outcome:
    is_serving = endpoint_of(rules, store, survey.network, event.host) in survey.serving
    return Outcome(store, passes=events.StoreHealth(is_serving))


def on_any_down(rules: Kubernetes, store: ReplicatedStore, event: events.AnyDown) -> Outcome | None:
    is_down = any(member.id in event.members and not member.is_up for member in store.members)
    return Outcome(store) if is_down else None
