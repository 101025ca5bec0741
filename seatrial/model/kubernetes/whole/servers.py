"""The Raft servers of a whole cluster, which have etcd's rules with PreVote, CheckQuorum and membership."""

from collections.abc import Collection, Sequence
from functools import cached_property

from attrs import frozen

from seatrial.core.process import Event, Outcome, replace
from seatrial.model.kubernetes.store.replicated import server_of
from seatrial.model.kubernetes.whole.events import Append, ApplyLog, Campaign, Join, Lead, RestoreBackup
from seatrial.model.kubernetes.whole.survey import Query, Status, Survey
from seatrial.model.raft import events, handlers
from seatrial.model.raft.rules import Raft
from seatrial.model.raft.state import (
    Configuration,
    Durable,
    Entry,
    Server,
    ServerId,
    adopted_configuration,
    term_at,
)
from seatrial.model.raft.variants.etcd import EtcdMembership, EtcdPreVote
from seatrial.model.raft.variants.membership import SingleChange
from seatrial.support.caches import state_cache

MAX_ENTRIES = 100_000
"""The limit on one AppendEntries, which no log reaches."""

CACHE_SIZE = 1 << 10
"""The number of statuses and surveys to memoize. Every read asks each server for its status."""


@frozen
class MemberRules(EtcdPreVote, EtcdMembership, SingleChange):
    """The rules of an etcd member: etcd's Raft with PreVote, CheckQuorum and single-server changes."""


@frozen(cache_hash=True)
class Group:
    """The hosts of the Raft servers, in order, and those of the initial configuration."""

    hosts: tuple[str, ...]
    founders: frozenset[str]

    @cached_property
    def servers(self) -> tuple[ServerId, ...]:
        return tuple(map(server_of, range(len(self.hosts))))

    def server_on(self, host: str) -> ServerId:
        return self.servers[self.hosts.index(host)]

    def servers_on(self, hosts: Collection[str]) -> frozenset[ServerId]:
        return frozenset(map(self.server_on, hosts))

    def host_of(self, server: str) -> str:
        return self.hosts[int(server.removeprefix("n")) - 1]

    def voters_in(self, configuration: Configuration | None) -> frozenset[str]:
        return self.founders if configuration is None else frozenset(map(self.host_of, configuration.voters))

    def learners_in(self, configuration: Configuration | None) -> frozenset[str]:
        return frozenset(map(self.host_of, configuration.learners if configuration else ()))

    def report(self, server: Server) -> Status | None:
        """Return the status of a server, or None if it is down."""
        return None if server.volatile is None else status_of(self, server)

    def rules(self) -> Raft:
        return MemberRules(tuple(sorted(self.servers_on(self.founders))), MAX_ENTRIES)

    def initial_states(self) -> Sequence[Server]:
        servers = (Server(self.server_on(host)) for host in self.hosts)
        founders = self.servers_on(self.founders)
        return [server if server.id in founders else replace(server, volatile=None) for server in servers]


@state_cache(CACHE_SIZE)
def status_of(group: Group, server: Server) -> Status:
    """Return the status of a running server."""
    log = server.durable.log
    term = server.durable.current_term
    _, configuration = adopted_configuration(server)
    learners = group.learners_in(configuration)
    host = group.host_of(server.id)
    status = Status(host, term, server.leads(), group.voters_in(configuration), learners=learners)
    if not status.leads:
        return status
    commit_index = server.running().commit_index
    acknowledged = (group.host_of(item.peer) for item in server.running().progress if item.match_index)
    return replace(
        status,
        commit_index=commit_index,
        is_established=term_at(log, commit_index) == term,
        caught_up=learners.intersection(acknowledged),
    )


@state_cache(CACHE_SIZE)
def _with_status(survey: Survey, status: Status) -> Survey:
    return Survey(survey.question, survey.network, (*survey.statuses, status))


def react(group: Group, rules: Raft, server: Server, event: Event) -> Outcome | None:  # noqa: PLR0911  # one return per case
    """Handle an event of the cluster, or else one of Raft."""
    match event:
        case Survey():
            if server.volatile is None:
                return Outcome(server, passes=event)
            return Outcome(server, passes=_with_status(event, status_of(group, server)))
        case Lead():
            append = Append(group.host_of(server.id), server.durable.current_term)
            return Outcome(server, passes=Query(append)) if server.leads() else None
        case ApplyLog(member):
            if server.volatile is None:
                return None
            committed = server.durable.log[: server.volatile.commit_index]
            return Outcome(server, passes=Query(ApplyLog(member, committed)))
        case Campaign():
            return _campaign(group, rules, server, event)
        case Join(durable=None):
            return _export(group, server, event)
        case Join():
            return _join(group, rules, server, event)
        case RestoreBackup():
            return Outcome(_restored(group, server, event.voters), passes=event)
    return handlers.react(rules, server, event)


def _campaign(group: Group, rules: Raft, server: Server, event: Campaign) -> Outcome | None:
    host = group.host_of(server.id)
    if host in event.expired:
        timeout = events.QuorumTimeout(frozenset()) if server.leads() else events.LeaderTimeout()
        expired = handlers.react(rules, server, timeout)
        server = server if expired is None else expired.local
    if host != event.member:
        return Outcome(server, passes=event)
    outcome = handlers.react(rules, server, events.ElectionTimeout())
    return outcome and Outcome(outcome.local, outcome.sends, event)


def _export(group: Group, source: Server, event: Join) -> Outcome | None:
    index, configuration = adopted_configuration(source)
    members = group.voters_in(configuration) | group.learners_in(configuration)
    if source.volatile is None or event.member not in members:
        return None
    durable = replace(source.durable, commit_index_=source.volatile.commit_index)
    return Outcome(source, passes=replace(event, durable=durable, configured_at=index))


def _join(group: Group, rules: Raft, server: Server, event: Join) -> Outcome | None:
    """Start a new member. etcd gives it a new id; here it has an old one, so it must not vote again."""
    assert event.durable is not None
    term = max(server.durable.current_term, event.durable.current_term)
    durable = replace(event.durable, current_term=term, voted_for=group.server_on(event.member))
    return handlers.react(rules, replace(server, durable=durable), events.Restart())


def _restored(group: Group, server: Server, voters: frozenset[str]) -> Server:
    """Return a stopped server of a new cluster, whose log begins with its configuration."""
    if group.host_of(server.id) not in voters:
        return Server(server.id, volatile=None)
    log = (Entry(1, Configuration(group.servers_on(voters))),)
    return Server(server.id, Durable(current_term=1, log=log, commit_index_=1), volatile=None)
