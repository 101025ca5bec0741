"""The whole cluster up to release 0.3, on which its traces open. Never correct it."""

from collections.abc import Iterator
from functools import partial

from attrs import evolve

from seatrial.core.faults import ENVIRONMENT, Partition, Reunite
from seatrial.core.process import Bound, Event, Local, Message, Outcome, Passed, ProcessId
from seatrial.core.system import Action, ActionKind, System
from seatrial.model.kubernetes.actions.on_nodes import pods_of
from seatrial.model.kubernetes.api.objects import Pod
from seatrial.model.kubernetes.api.requests import Payload
from seatrial.model.kubernetes.cluster import cluster, make_rules
from seatrial.model.kubernetes.events import CrashMember, RestartMember, Show
from seatrial.model.kubernetes.faults import FAULTS, Spend
from seatrial.model.kubernetes.rules import Kubernetes
from seatrial.model.kubernetes.spec import Spec
from seatrial.model.kubernetes.store.replicated import ReplicatedStore, server_of
from seatrial.model.kubernetes.store.state import ETCD, Store
from seatrial.model.raft.events import Crash, Restart
from seatrial.model.raft.group import RaftBounds, raft_group
from seatrial.model.raft.variants.new_leader import NoOp
from seatrial.scenarios.kubernetes.earlier import replicated
from seatrial.scenarios.kubernetes.earlier.replicated import (
    Apply,
    MissesLeader,
    Poll,
    Propose,
    Read,
)
from seatrial.support.text import say

Parts = tuple[tuple[ProcessId, Event], ...]


def full_cluster(spec: Spec, *, terms: int, batches: int, protocol: type[Kubernetes] = Kubernetes) -> System:
    """Build a cluster like `cluster`, with a Raft server for each etcd member.

    Args:
        spec: The cluster. Its budget of revisions limits only the number of pod names. Watch caches, backups
            and hosts that start down are not supported.
        terms: The highest Raft term.
        batches: The maximum number of log entries with requests.
        protocol: The rules of Kubernetes. Those of the abstract etcd are not used.
    """
    base, rules, hosts = cluster(spec, protocol), make_rules(spec, protocol), spec.topology.member_hosts
    entries = batches + terms
    group = raft_group(RaftBounds(len(hosts), terms, entries, batch=entries, requests=0), NoOp)
    pod_names = pods_of(spec)

    def react(process: ProcessId, local: Local, event: Event) -> Outcome | None:
        if process == ETCD:
            return replicated.react(rules, local, event)
        if process not in group.processes:
            return base.react(process, local, event)
        if isinstance(event, Apply | Poll):
            return replicated.react_in_raft(local, event)
        return group.react(process, local, event)

    def unnamed_pods(store: Store) -> int:
        return sum(pod.name not in pod_names for member in store.members for pod in member.data.values(Pod))

    store, *others = base.initial_locals
    return System(
        processes=(*base.processes, *group.processes),
        initial_locals=(
            ReplicatedStore(ETCD, store.members, applied=(0,) * len(hosts)),
            *others,
            *group.initial_locals,
        ),
        react=react,
        kinds=tuple(_kinds(spec, base, group)),
        bounds=(
            Bound("batches", batches, ReplicatedStore, lambda store: len(store.batches)),
            Bound("pods", 0, Store, unnamed_pods),
            *(bound for bound in base.bounds if bound.name != "revisions"),
            *(bound for bound in group.bounds if bound.name == "terms"),
        ),
    )


def _kinds(spec: Spec, base: System, group: System) -> Iterator[ActionKind]:
    """Yield the cluster's action kinds, with Raft's in place of the abstract replication and election."""
    hosts, raft = spec.topology.member_hosts, {kind.name: kind for kind in group.kinds}
    extra = {"cut": tuple(_isolations(hosts)), "heal": (_reconnection(),)} if len(hosts) > 1 else {}
    for kind in base.kinds:
        if kind.name == "deliver":
            yield evolve(kind, for_message=partial(_deliver, kind, raft["deliver"]))
        elif kind.name == "turn-away":  # replicate and elect come next, but a single member has neither
            yield kind
            yield ActionKind("propose", "etcd proposes requests to a leader", tuple(_proposals(hosts)))
            if len(hosts) > 1:
                yield raft["send"]
            yield ActionKind("apply", "an etcd member applies committed entries", tuple(_applications(hosts)))
            yield evolve(raft["time-out"], static=tuple(_timeouts(raft["time-out"], len(hosts))))
        elif kind.name not in {"replicate", "elect"}:
            actions = (evolve(action, parts=tuple(_with_raft(hosts, action.parts))) for action in kind.static)
            yield evolve(kind, static=(*actions, *extra.get(kind.name, ())))
    early = (evolve(action, kind="early-time-out") for action in raft["time-out"].static)
    yield ActionKind("early-time-out", "an etcd member times out in any situation", tuple(early), fault=True)


def _deliver(kubernetes: ActionKind, raft: ActionKind, message: Message) -> Action | None:
    kind = kubernetes if isinstance(message.payload, Payload) else raft
    assert kind.for_message is not None
    return kind.for_message(message)


def _with_raft(hosts: tuple[str, ...], parts: Parts) -> Iterator[tuple[ProcessId, Event]]:
    """Make the Raft servers take part in reads, and fail and recover with their hosts."""
    for process, event in parts:
        if isinstance(event, Show):
            yield from _poll(Read(show=event), len(hosts))
            continue
        yield process, event
        if isinstance(event, CrashMember | RestartMember):
            yield (
                server_of(hosts.index(event.member)),
                Crash() if isinstance(event, CrashMember) else Restart(),
            )


def _poll(event: Poll, members: int) -> Parts:
    return (
        (ENVIRONMENT, event),
        *((server_of(member), Passed()) for member in range(members)),
        (ETCD, Passed()),
    )


def _timeouts(kind: ActionKind, members: int) -> Iterator[Action]:
    for member, action in enumerate(kind.static):
        yield evolve(action, parts=(*_poll(MissesLeader(server=server_of(member)), members), *action.parts))


def _proposals(hosts: tuple[str, ...]) -> Iterator[Action]:
    for member in range(len(hosts)):
        parts = ((ETCD, Propose(member)), (server_of(member), Passed()))
        yield Action(
            "propose", parts, description=say("{} appends the queued requests to its log", server_of(member))
        )


def _applications(hosts: tuple[str, ...]) -> Iterator[Action]:
    for member, host in enumerate(hosts):
        parts = ((server_of(member), Apply(member)), (ETCD, Passed()))
        description = say("{} applies its committed entries on {}", server_of(member), host)
        yield Action("apply", parts, description=description)


def _isolations(hosts: tuple[str, ...]) -> Iterator[Action]:
    servers = [server_of(member) for member in range(len(hosts))]
    for server, host in zip(servers, hosts, strict=True):
        links = frozenset(frozenset[ProcessId]((server, peer)) for peer in servers if peer != server)
        parts = ((ENVIRONMENT, Partition(links)), (FAULTS, Spend("cuts")))
        yield Action("cut", parts, description=say("the member on {} is cut off from the others", host))


def _reconnection() -> Action:
    return Action(
        "heal", ((ENVIRONMENT, Reunite()),), description=say("the etcd members are connected again")
    )
