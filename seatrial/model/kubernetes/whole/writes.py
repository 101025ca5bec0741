"""The path of a write through etcd. It belongs to the member that received it, and dies with that member."""

from collections.abc import Iterable, Mapping, Sequence

from seatrial.core.process import Message, Outcome, replace
from seatrial.model.kubernetes.api.data import Data
from seatrial.model.kubernetes.api.objects import Lease, Node
from seatrial.model.kubernetes.api.requests import (
    Answer,
    Ask,
    Bind,
    Create,
    Delete,
    Heartbeat,
    Request,
    Result,
)
from seatrial.model.kubernetes.events import CrashMember, Transact
from seatrial.model.kubernetes.rules import Kubernetes
from seatrial.model.kubernetes.spec import apiserver_on, host_of
from seatrial.model.kubernetes.store.effects import StoreWrite, effect_of
from seatrial.model.kubernetes.store.replicated import Proposal, ReplicatedStore, batch_of, server_of
from seatrial.model.kubernetes.whole.events import Abandon, Append, ApplyLog, Disconnect, Stuck
from seatrial.model.kubernetes.whole.layout import OPERATOR
from seatrial.model.kubernetes.whole.network import Network
from seatrial.model.kubernetes.whole.rules import WholeCluster
from seatrial.model.kubernetes.whole.survey import Survey
from seatrial.model.raft.events import ClientRequest, Crash
from seatrial.model.raft.state import Configuration, Value


def endpoints_of(store: ReplicatedStore, network: Network, host: str) -> list[str]:
    """Return the members that the API server on a host can use. A stacked one has only its own.

    A learner serves only serializable reads, which an API server does not send.
    """
    own = store.member(host)
    members = store.members if own is None else (own,)
    return [
        member.id
        for member in members
        if member.is_up and member.id not in store.learners_ and network.connects(host, member.id)
    ]


def endpoint_of(rules: Kubernetes, store: ReplicatedStore, network: Network, host: str) -> str | None:
    """Return the member that an API server uses now. Its client does not know which have a leader."""
    connected = endpoints_of(store, network, host)
    is_external = host not in connected and host not in store.hosts
    if is_external and not rules.can_reach_etcd([member in connected for member in store.hosts]):
        return None
    return _choose(connected, network, host)


def chosen_endpoint(store: ReplicatedStore, network: Network, host: str) -> str | None:
    """Return the connected member whose turn it is."""
    return _choose(endpoints_of(store, network, host), network, host)


def _choose(connected: Sequence[str], network: Network, host: str) -> str | None:
    chosen = network.choice_of(apiserver_on(host)) if len(connected) > 1 else None
    return chosen if chosen in connected else next(iter(connected), None)


def on_transact(
    rules: WholeCluster, store: ReplicatedStore, event: Transact, survey: Survey
) -> Outcome | None:
    member = endpoint_of(rules, store, survey.network, host_of(event.message.destination))
    if member is None:
        return None
    proposal = Proposal(event.message, member)
    ask = event.message.payload
    assert isinstance(ask, Ask)
    if survey.network.is_over_quota and not _only_deletes(rules, ask.request, store.latest):
        return Outcome(store, _answers([proposal], Result.REFUSED if ask.number else Result.UNKNOWN))
    return None if proposal in store.queued else Outcome(replace(store, queued=(*store.queued, proposal)))


def _only_deletes(rules: Kubernetes, request: Request, data: Data) -> bool:
    """Return whether a request needs no space. Every deletion of a pod, even by force, first updates it."""
    effect = effect_of(rules, request, data)
    if not isinstance(effect, StoreWrite):
        return False
    kind, _ = effect.key
    return effect.value is None and kind != "pod"


def on_stuck(rules: WholeCluster, store: ReplicatedStore, event: Stuck, survey: Survey) -> Outcome | None:
    host = host_of(event.message.destination)
    is_carried = survey.network.carries(event.message.source, host)
    return None if is_carried and endpoint_of(rules, store, survey.network, host) else Outcome(store)


def on_append(rules: WholeCluster, store: ReplicatedStore, event: Append, survey: Survey) -> Outcome | None:
    linked = {host for host in store.hosts if survey.network.are_peers(host, event.leader)}
    forwarded = [
        proposal
        for proposal in store.queued
        if not proposal.batch
        and not store.is_vacant(proposal.member)
        and rules.can_forward_request(is_linked=proposal.member in linked)
    ]
    if not forwarded:
        return None
    number = len(store.batches) + 1
    failover = store.failover
    if failover is None and store.leader not in {None, event.leader}:
        failover = store.latest.revision
    store = replace(
        store,
        leader=event.leader,
        queued=tuple(
            replace(proposal, batch=number, term=event.term) if proposal in forwarded else proposal
            for proposal in store.queued
        ),
        batches=(*store.batches, tuple(proposal.message for proposal in forwarded)),
        failover=failover,
        strays=(*store.strays, *(proposal for proposal in forwarded if proposal.member not in linked)),
    )
    return Outcome(store, passes=ClientRequest(Value(f"v{number}")))


def on_apply(
    nodes: Mapping[str, Node], rules: WholeCluster, store: ReplicatedStore, event: ApplyLog, survey: Survey
) -> Outcome | None:
    """Apply the new entries, and answer the requests among them that this member has received."""
    position = store.index_of(event.member)
    member = store.members[position]
    start = store.applied[position]
    if len(event.entries) <= start:
        return None
    data = member.data
    results: dict[tuple[int, Message], Result] = {}
    for index, entry in enumerate(event.entries[start:], start + 1):
        if isinstance(entry.value, Configuration) and index > max(store.applied):
            store = _with_members(store, entry.value, index)
        for message in store.requests_in(entry):
            assert isinstance(message.payload, Ask)
            store = _record_force(store, data, message.payload)
            data, result = _execute(nodes, rules, data, message.payload)
            results.setdefault((batch_of(entry), message), result)
    queued = []
    answers: list[Message] = []
    for proposal in store.queued:
        own = results.get((proposal.batch, proposal.message)) if proposal.member == member.id else None
        if own is None:
            queued.append(proposal)
        else:
            is_linked = survey.network.are_linked(member.id, host_of(proposal.message.destination))
            answers += _answers([proposal], own if is_linked else Result.UNKNOWN)
    applied = list(store.applied)
    applied[position] = len(event.entries)
    store = replace(store, applied=tuple(applied), queued=tuple(queued))
    member = replace(member, data=data, term=event.entries[-1].term)
    return Outcome(store.with_member(member), tuple(answers))


def on_abandon(rules: WholeCluster, store: ReplicatedStore, event: Abandon, survey: Survey) -> Outcome | None:
    """Etcd does not forward a request again, so one that an earlier leader has appended times out too."""
    failed = [proposal for proposal in store.queued if proposal.member == event.member]
    leader = survey.leader if failed else None
    if leader is not None and event.member in survey.serving:
        failed = [proposal for proposal in failed if proposal.batch and proposal.term != leader.term]
    return _fail(store, failed) if failed else None


def on_crash_member(rules: WholeCluster, store: ReplicatedStore, event: CrashMember) -> Outcome | None:
    member = store.members[store.index_of(event.member)]
    if not member.is_up:
        return None
    own = [proposal for proposal in store.queued if proposal.member == member.id]
    outcome = _fail(store, [] if own and rules.requests_survive_crash() else own)
    return Outcome(outcome.local.with_member(replace(member, is_up=False)), outcome.sends, Crash())


def on_disconnect(rules: WholeCluster, store: ReplicatedStore, event: Disconnect) -> Outcome:
    """An external member may still commit the requests of an API server that has stopped."""
    queued = (
        replace(proposal, is_awaited=rules.requests_survive_crash())
        if proposal.message.destination == apiserver_on(event.host)
        else proposal
        for proposal in store.queued
    )
    return Outcome(replace(store, queued=tuple(queued)))


def _execute(nodes: Mapping[str, Node], rules: Kubernetes, data: Data, ask: Ask) -> tuple[Data, Result]:
    request = ask.request
    if isinstance(request, Heartbeat):  # the first one registers a new or deleted Node
        node = nodes[request.node]
        if data.find(node.key) is None:
            data = data.put(node.key, node)
            lease = Lease(node.name, ask.client)
            if data.find(lease.key) is None:
                data = data.put(lease.key, lease)
    effect = effect_of(rules, request, data)
    if isinstance(effect, StoreWrite):
        return data.put(effect.key, effect.value), Result.ACKNOWLEDGED
    return data, effect


def _record_force(store: ReplicatedStore, data: Data, ask: Ask) -> ReplicatedStore:
    if ask.client != OPERATOR.id or not isinstance(ask.request, Delete) or not ask.request.force:
        return store
    _, name = ask.request.key
    pod = data.pod(name)
    return store if pod is None else replace(store, disowned=store.disowned | {pod.uid})


def _with_members(store: ReplicatedStore, configuration: Configuration, index: int) -> ReplicatedStore:
    """Note the learners of the configuration at an index, and the hosts that it leaves out."""
    hosts = {server_of(position): host for position, host in enumerate(store.hosts)}
    removed = {
        hosts[server]: index for server in hosts.keys() - configuration.voters - configuration.learners
    }
    return replace(
        store,
        vacant=frozenset((dict(store.vacant) | removed).items()),
        learners_=frozenset(hosts[server] for server in configuration.learners),
    )


def _fail(store: ReplicatedStore, failed: list[Proposal]) -> Outcome:
    queued = tuple(proposal for proposal in store.queued if proposal not in failed)
    return Outcome(replace(store, queued=queued), _answers(failed, Result.UNKNOWN))


def _answers(proposals: Iterable[Proposal], result: Result) -> tuple[Message, ...]:
    """Answer users, and the components that would otherwise wait for ever to see a request's effect."""
    answers = []
    for proposal in proposals:
        ask = proposal.message.payload
        assert isinstance(ask, Ask)
        is_failed_binding = isinstance(ask.request, Bind) and result is Result.UNKNOWN
        if proposal.is_awaited and (ask.number or isinstance(ask.request, Create) or is_failed_binding):
            answers.append(Message(proposal.message.destination, ask.client, Answer(ask.number, result)))
    return tuple(answers)
