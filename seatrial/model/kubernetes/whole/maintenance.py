"""An operator's work on etcd: starting, adding and removing members, backups and restores."""

from typing import assert_never

from seatrial.core.process import Outcome, replace
from seatrial.model.kubernetes.api.objects import Pod
from seatrial.model.kubernetes.events import CrashMember, RestartMember, Save
from seatrial.model.kubernetes.rules import Kubernetes
from seatrial.model.kubernetes.store.replicated import ReplicatedStore
from seatrial.model.kubernetes.whole.conditions import EXPIRY
from seatrial.model.kubernetes.whole.events import (
    AddLearner,
    ChangeMembers,
    HasBackup,
    Join,
    MemberChange,
    Promote,
    RestoreBackup,
    Retire,
)
from seatrial.model.kubernetes.whole.rules import WholeCluster
from seatrial.model.kubernetes.whole.servers import Group
from seatrial.model.kubernetes.whole.survey import Status, Survey
from seatrial.model.kubernetes.whole.writes import on_crash_member
from seatrial.model.raft.admission import Roster
from seatrial.model.raft.events import ChangeRequest, Restart
from seatrial.model.raft.state import Configuration


def plan_change(
    store: ReplicatedStore, survey: Survey, leader: Status, change: MemberChange
) -> tuple[str | None, frozenset[str], frozenset[str]]:
    """Return etcd's error if it refuses a change, and the voters and learners that the change asks for."""
    roster = Roster(
        voters=leader.voters,
        learners=leader.learners,
        started=leader.voters.difference(dict(store.vacant)),
        connected=frozenset(survey.connected_to(leader)),
        caught_up=leader.caught_up,
    )
    host = change.member
    match change:
        case ChangeMembers(adds=True):
            return roster.refusal_to_add(host), leader.voters | {host}, leader.learners
        case ChangeMembers():
            return roster.refusal_to_remove(host), leader.voters - {host}, leader.learners - {host}
        case AddLearner():
            return roster.refusal_to_add_learner(host), leader.voters, leader.learners | {host}
        case Promote():
            return roster.refusal_to_promote(host), leader.voters | {host}, leader.learners - {host}
        case _:
            assert_never(change)


def on_change(
    rules: Kubernetes, store: ReplicatedStore, event: MemberChange, survey: Survey
) -> Outcome | None:
    """A leader that has not noticed the loss of its quorum accepts a change too, but cannot commit it."""
    leader = survey.status_of(event.leader)
    if leader is None or not leader.leads or survey.network.has(EXPIRY):
        return None
    is_applying = store.applied[store.index_of(leader.host)] < leader.commit_index
    is_exiting = store.is_vacant(event.member) and survey.status_of(event.member) is not None
    refusal, voters, learners = plan_change(store, survey, leader, event)
    if is_applying or is_exiting or refusal:
        return None
    group = Group(store.hosts, store.founders)
    target = Configuration(group.servers_on(voters), learners=group.servers_on(learners))
    return Outcome(store, passes=ChangeRequest(target))


def on_join(rules: Kubernetes, store: ReplicatedStore, event: Join) -> Outcome | None:
    """The source must know that the host was added again, and not merely have missed its removal."""
    assert event.durable is not None
    removed_at = dict(store.vacant).get(event.member)
    position = store.index_of(event.member)
    if removed_at is None or store.members[position].is_up:
        return None
    if event.configured_at <= removed_at or event.durable.commit_index_ < removed_at:
        return None
    source = store.index_of(event.source)
    if store.applied[source] < store.applied[position]:
        return None
    applied = list(store.applied)
    applied[position] = applied[source]
    store = replace(store, applied=tuple(applied), vacant=store.vacant - {(event.member, removed_at)})
    return Outcome(store.with_member(replace(store.members[source], id=event.member)), passes=event)


def on_retire(rules: WholeCluster, store: ReplicatedStore, event: Retire) -> Outcome | None:
    return on_crash_member(rules, store, CrashMember(event.member)) if store.is_vacant(event.member) else None


def on_restart_member(rules: Kubernetes, store: ReplicatedStore, event: RestartMember) -> Outcome | None:
    member = store.members[store.index_of(event.member)]
    if member.is_up or store.is_vacant(member.id):
        return None
    return Outcome(store.with_member(replace(member, is_up=True)), passes=Restart())


def on_save(rules: Kubernetes, store: ReplicatedStore, event: Save) -> Outcome | None:
    """A snapshot needs no quorum, so that of a member which is cut off is stale."""
    member = store.members[store.index_of(event.member)]
    return Outcome(replace(store, snapshot=member.data)) if member.is_up else None


def on_has_backup(rules: Kubernetes, store: ReplicatedStore, event: HasBackup) -> Outcome | None:
    return None if store.snapshot is None else Outcome(store)


def on_restore(
    rules: Kubernetes, store: ReplicatedStore, event: RestoreBackup, survey: Survey
) -> Outcome | None:
    """The model's revision always grows, because it also provides the UIDs of pods."""
    voters = frozenset(
        host for host in store.hosts if host not in survey.network.dead and not store.is_vacant(host)
    )
    if store.snapshot is None or not voters or any(member.is_up for member in store.members):
        return None
    latest = store.latest
    data = replace(rules.restore_snapshot(store.snapshot, latest), revision=latest.revision + 1)
    bound = {(pod.uid, pod.node) for pod in data.values(Pod)}
    disowned = {pod.uid for pod in latest.values(Pod) if (pod.uid, pod.node) not in bound}
    kept = {pod.uid for pod in latest.values(Pod) if not pod.deleting}
    revived = frozenset(uid for uid, node in bound if node and uid not in kept)
    store = replace(
        store,
        members=tuple(replace(member, data=data, term=1) for member in store.members),
        applied=(1,) * len(store.members),
        vacant=frozenset((host, 1) for host in store.hosts if host not in voters),
        former=store.former | {frozenset(host for host in store.hosts if not store.is_vacant(host))},
        disowned=store.disowned | disowned,
        learners_=frozenset(),
    )
    return Outcome(store, passes=replace(event, voters=voters, data=data, revived=revived))
