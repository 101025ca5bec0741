"""Assemble a whole cluster's action kinds in a fixed order: normal operation first, faults last."""

from collections.abc import Iterable, Iterator
from functools import partial

from seatrial.core.system import Action, ActionKind
from seatrial.model.kubernetes.actions import on_nodes
from seatrial.model.kubernetes.spec import Spec
from seatrial.model.kubernetes.whole.actions import failures, members, messages, operations, traffic
from seatrial.model.kubernetes.whole.conditions import KINDS
from seatrial.model.kubernetes.whole.layout import Layout
from seatrial.model.kubernetes.whole.servers import Group

FAULT_KINDS = frozenset({"fail", "cut", "cut-link", "die", "stop", "halt", "early-time-out", *KINDS})
REPAIR_KINDS = frozenset({"heal", "heal-link", "return", "resume", "repair"})

BACKGROUND_KINDS = frozenset({"propose", "send", "apply", "time-out"})
"""Raft's fast work. ``quorum`` is left to chance, so that a deposed leader may linger in fuzzed runs."""

POLLING_KINDS = frozenset({"list", "renew", "watch", "probe"})
RUNTIME_KINDS = frozenset({"start", "end", "restart-container"})
TIMEOUT_KINDS = frozenset({"abandon", "drop-cache", "exit", "lose-contact"})
PERIODIC_KINDS = POLLING_KINDS | RUNTIME_KINDS | TIMEOUT_KINDS

STARTING_KINDS = frozenset({"return", "resume", "join", "restore"})
"""These wait until the old connections are closed, so that no new process gets its predecessor's messages."""

Kinds = Iterator[tuple[str, str, Iterable[Action]]]
"""The name, description and actions of some kinds."""


def kinds_of(layout: Layout, group: Group) -> Iterator[ActionKind]:
    """Yield the action kinds that the cluster's size and budgets allow."""
    yield ActionKind("deliver", "a response is delivered", for_message=partial(messages.deliver, group))
    yield ActionKind("admit", "an API server authorizes a request", for_message=messages.admit)
    yield ActionKind("turn-away", "an API server rejects a request", for_message=messages.turn_away)
    yield ActionKind(
        "reset", "a connection is closed", for_message=partial(messages.reset, group), urgent=True
    )
    yield ActionKind("expire", "a message times out", for_message=partial(messages.expire, group))
    for name, description, actions in (
        *_routine(layout, group),
        *_operations(layout, group),
        *_faults(layout, group),
    ):
        if static := tuple(actions):
            yield ActionKind(
                name,
                description,
                static,
                fault=name in FAULT_KINDS,
                repair=name in REPAIR_KINDS,
                waits_for_urgent=name in STARTING_KINDS,
                background=name in BACKGROUND_KINDS,
                periodic=name in PERIODIC_KINDS,
            )


def _routine(layout: Layout, group: Group) -> Kinds:
    workers = _workers(layout)
    yield "propose", "etcd proposes requests to a leader", members.proposals(group)
    yield "send", "a leader sends AppendEntries to one peer", members.sends(group)
    yield "apply", "an etcd member applies committed entries", members.applications(group)
    yield "time-out", "a server starts an election", members.timeouts(group)
    yield "quorum", "a leader checks whether a quorum is active", members.quorum_checks(group)
    yield "abandon", "requests time out at an etcd member", members.abandonments(group)
    yield "watch", "etcd sends watch events to an API server", traffic.watches(layout, group, ends=False)
    yield "drop-cache", "an API server drops its cache", traffic.watches(layout, group, ends=True)
    yield "list", "a client sends a list request", traffic.lists(layout, group)
    yield "start", "a container starts", on_nodes.container_starts(workers)
    yield "end", "a pod sandbox terminates", on_nodes.sandbox_terminations(workers)
    yield "renew", "a kubelet renews its node's lease", traffic.renewals(layout)
    yield "score", "a scheduler prefers a node", traffic.scores(layout)
    yield "exit", "a leader that cannot renew its lease exits", traffic.exits(layout, group)
    yield "submit", "a user sends a request", traffic.submissions(layout)
    yield "read", "a user reads", traffic.reads(layout, group)
    yield "failed-read", "a user's read fails", traffic.failed_reads(layout, group)
    yield "probe", "a load balancer health-checks an API server", traffic.probes(layout, group)
    yield "choose", "the next request goes to another server", traffic.choices(layout)
    yield "restart-container", "a kubelet restarts a container", on_nodes.container_restarts(workers)
    yield "give-up", "a user's request times out", traffic.request_timeouts(layout)
    yield "lose-contact", "a worker loses contact with the API servers", traffic.lost_contacts(layout)


def _operations(layout: Layout, group: Group) -> Kinds:
    limits = layout.limits
    if limits["operations"]:
        yield "scale", "an operator scales a workload", operations.scalings(layout)
        yield "delete", "an operator deletes an object", operations.deletions(layout)
        yield "pin", "a worker stays with one API server", operations.pins(layout)
    if limits["intrusions"]:
        yield "intrude", "a user without permission sends a request", traffic.intrusions()
    if limits["forced_deletions"]:
        yield "force-delete", "an operator deletes a pod by force", operations.forced_deletions(layout)
    if limits["member_changes"]:
        changes = operations.member_changes(group, has_learners=layout.has_learners)
        yield "change", "an operator adds or removes an etcd member", changes
        yield "join", "an added etcd member starts", operations.joins(group)
        yield "retire", "a removed etcd member exits", operations.retirements(group)
    if limits["restores"]:
        backups = operations.backups(group, has_conditions=bool(layout.conditions))
        yield "backup", "an operator saves a snapshot", backups
        yield "halt", "an operator stops the control plane", operations.halts(layout, group)
        yield "restore", "an operator restores the snapshot", operations.restores(layout, group)


def _faults(layout: Layout, group: Group) -> Kinds:
    yield "return", "a failed host recovers", failures.returns(layout, group)
    yield "resume", "a stopped program starts", failures.resumptions(layout, group)
    if layout.spec.budgets.cuts:
        yield "heal", "a network partition heals", failures.heals(layout)
        yield "heal-link", "a cut link is healed", failures.link_heals(layout)
        yield "cut", "a worker or an etcd member is partitioned", failures.partitions(layout)
        yield "cut-link", "a link is cut", failures.link_cuts(layout)
    yield "fail", "a container fails", on_nodes.container_failures(_workers(layout))
    yield "stop", "one program stops", failures.stops(layout, group)
    yield "die", "a host fails", failures.deaths(layout, group)
    yield "early-time-out", "an etcd member times out in any situation", members.early_timeouts(group)
    yield "repair", "a quota, a disk or a certificate is repaired", failures.repairs(layout)
    for kind in layout.conditions:
        yield kind.name, kind.summary, failures.onsets(layout, kind)


def _workers(layout: Layout) -> Spec:
    """Return a cluster of only the nodes that can have containers, with every name that a pod can have."""
    workers = tuple(worker for worker in layout.spec.workers if worker.capacity)
    return Spec(workers=workers, bare_pods=layout.pods, budgets=layout.spec.budgets)
