"""Explain the answer of a search over failures: the cause of an outage, its remedy, and the assumptions."""

from collections import Counter
from collections.abc import Iterator, Sequence
from functools import partial
from shlex import quote

from attrs import evolve

from seatrial.core.incidents import Availability, Diagnosis, ExplainedNote, Incident
from seatrial.core.note import Note, NoteKind, Output
from seatrial.core.parameter import Values
from seatrial.core.suggestion import Promise, suggest_command, suggest_options
from seatrial.model.kubernetes.whole.conditions import KINDS
from seatrial.model.kubernetes.whole.network import Endpoint
from seatrial.model.kubernetes.workloads import FOREVER, ConstraintKind, Workload
from seatrial.model.raft.quorum import tolerated
from seatrial.properties.kubernetes.view import KubernetesView
from seatrial.scenarios.kubernetes.whole.faults import RANDOM_FAULTS
from seatrial.scenarios.kubernetes.whole.first_nodes import FIRST_NODES
from seatrial.scenarios.kubernetes.whole.goals import keeps_serving, writes_succeed
from seatrial.scenarios.kubernetes.whole.health import free_room, is_tolerated, restored_replicas
from seatrial.scenarios.kubernetes.whole.layout import layout_of
from seatrial.scenarios.kubernetes.whole.own_workloads import own_workloads
from seatrial.scenarios.kubernetes.whole.parameters import (
    ENDPOINTS,
    MAX_HOSTS,
    MAX_WORKERS,
    ZONES,
    named_zones,
    placement_of,
    probes_readyz,
    total_replicas,
    uses_readyz,
    zones_in,
)
from seatrial.scenarios.kubernetes.whole.typed_zones import write_zones
from seatrial.scenarios.raft.size_lesson import size_lesson
from seatrial.support.text import Identifier, joined, say

FAULTS_AT_LENGTH: dict[str, str] = {
    "cut-link": say("other network partitions, such as a broken link between just two hosts"),
    "fail": say("containers that crash"),
    "halt": say("restoring etcd from a backup"),
    "quota-alarms": say("etcd's database reaching its size limit"),
    "disk-stalls": say("an etcd member's disk hanging"),
    "expired-certificates": say("the control plane's certificates expiring"),
}
"""An operator's words for the faults whose `omission` is too brief for a document."""

STATEFUL_SET_WAITS = say(
    "A StatefulSet waits until its old pod is gone. Turn its node off, and force the deletion."
)
UNTIL_REPAIR = say("It lasts until the failure is repaired.")


def diagnose(
    values: Values, view: KubernetesView, outage: Sequence[Incident] | None, goal: str | None
) -> Diagnosis:
    """Return the cluster's layout and, after an `outage`, a remedy for it. A lost quorum also gets a cause.

    `view` is the state in which `goal` fails. Without an outage, it is the first settled state.
    """
    layout = (*size_lesson(len(view.etcd.voters)), *_zones(values, view))
    if outage is None:
        return Diagnosis(layout=layout)
    if goal != keeps_serving.name and not view.etcd.has_quorum:
        return evolve(_lost_quorum(values, view, outage), layout=layout)
    if goal == writes_succeed.name or (view.outage and goal != keeps_serving.name):
        return Diagnosis(remedy=_api_remedy(values, view, outage), layout=layout)
    return Diagnosis(remedy=_workload_remedy(values, view, outage, goal), layout=layout)


def availability_of(view: KubernetesView) -> Availability | None:
    """Explain a cluster's outage, or the quorum that it keeps although it has lost an etcd member."""
    etcd = view.etcd
    if not etcd.has_quorum:
        return Availability(_quorum_cause(view, _fatal_zone(view)), is_outage=True)
    if view.outage:
        return Availability(say("No write succeeds: {}.", view.outage), is_outage=True)
    if len(etcd.connected) == len(etcd.voters):
        return None
    return Availability(say("etcd needs a quorum of {}, and {}.", etcd.quorum, etcd.health), is_outage=False)


def _fatal_zone(view: KubernetesView) -> str | None:
    """Return a zone that is down, and without which etcd has too few members for a quorum."""
    spare = len(view.etcd.voters) - view.etcd.quorum
    lost = {host.zone for host in view.hosts} - {host.zone for host in view.hosts if host.is_up}
    return min((zone for zone in lost if zone and _members_in(zone, view) > spare), default=None)


def _members_in(zone: str, view: KubernetesView) -> int:
    return sum(view[member.name].zone == zone for member in view.etcd.voters)


def _quorum_cause(view: KubernetesView, lost_zone: str | None = None) -> str:
    if lost_zone is None:
        return say("etcd needs a quorum of {}, but {}.", view.etcd.quorum, view.etcd.health)
    return say(
        "Zone {zone} has {count} of the {members} etcd members, and a quorum needs {quorum}.",
        zone=Identifier(lost_zone),
        count=_members_in(lost_zone, view),
        members=len(view.etcd.voters),
        quorum=view.etcd.quorum,
    )


def _remedy(options: str) -> str:
    """Return `options` as a suggestion that promises to avoid the reported outage."""
    return suggest_options(options, Promise.NO_SUCH_OUTAGE)


def _better_design(values: Values, options: str, outage: Sequence[Incident]) -> str:
    """Return a suggestion of `options`, with ``--categories`` if partitions could still cause an outage.

    If the outage itself includes such a partition, the suggestion does not promise to avoid it.
    """
    is_external = "members" in values
    if not values["cuts"] or not (is_external or len(outage) > 1):
        return _remedy(options)
    categories = dict.fromkeys(incident.category for incident in outage)
    if "partition" in categories:
        return suggest_options(options)
    remedy = _remedy(f"{options} --categories {','.join(categories)}")
    if is_external:
        return say("{} (an external member that is cut off makes some writes fail in any design)", remedy)
    return remedy


def _zones(values: Values, view: KubernetesView) -> Iterator[str]:
    zones = []
    for zone in sorted({host.zone for host in view.hosts if host.zone}):
        hosts = [Identifier(host.name) for host in view.hosts if host.zone == zone]
        zones.append(say("zone {}: {}", Identifier(zone), joined(", ", hosts)))
    if zones:
        yield joined("; ", zones)
    if values["workers"] and not values["worker-zones"] and len(named_zones(values)) > 1:
        yield say("The workers were spread over these zones. To place them yourself, use --worker-zones.")


def _lost_quorum(values: Values, view: KubernetesView, outage: Sequence[Incident]) -> Diagnosis:
    members = len(view.etcd.voters)
    cause = _quorum_cause(view)
    zones = [incident.arguments[0] for incident in outage if incident.category == "zone"]
    if len(outage) == 1 and zones:
        return Diagnosis(_quorum_cause(view, zones[0]), _zone_remedy(values, view, outage))
    if len(outage) > 1 and not zones and any(incident.category == "partition" for incident in outage):
        remedy = say(
            "No size survives a partition together with another failure, because one cut can leave a bare "
            "majority. To count only lost hosts, use {}.",
            suggest_options("--categories host"),
        )
        return Diagnosis(cause, remedy)
    needed = 2 * (members - len(view.etcd.connected)) + 1
    if zones or not members < needed <= MAX_HOSTS:
        return Diagnosis(cause, say("Repair each failure before the next one occurs."))
    design = _design(values, needed, spreads=len({host.zone for host in view.hosts}) == 2)
    return Diagnosis(
        cause, say("To keep a quorum after these failures, use {}.", _better_design(values, design, outage))
    )


def _design(values: Values, members: int, *, spreads: bool = False) -> str:
    """Return the options for a cluster with this many etcd members.

    They are placed in three zones if `spreads` is set, or if the user has listed the members' zones.
    """
    size = "members" if "members" in values else "control-planes"
    placement = "member-zones" if "members" in values else "control-plane-zones"
    options = [] if values[size] == members else [f"--{size} {members}"]
    listed = [
        zone for name in (placement, "control-plane-zones", "worker-zones") for zone in zones_in(values[name])
    ]
    if values[placement] or (spreads and listed):
        names = [*dict.fromkeys([*listed, *ZONES])]
        zones = [names[index % 3] for index in range(members)]
        options.append(f"--{placement} {quote(write_zones(zones))}")
        count = len(named_zones({**values, placement: placement_of(zones)}))
        if values["zones"] not in {1, count}:  # the user's number would contradict the list
            options.append(f"--zones {count}")
    elif spreads:
        options.insert(0, "--zones 3")
    return " ".join(options)


def _zone_remedy(values: Values, view: KubernetesView, outage: Sequence[Incident]) -> str:
    members = len(view.etcd.voters)
    design = _design(values, members if members % 2 and members > 1 else max(3, members - 1), spreads=True)
    better = _better_design(values, design, outage)
    if len({host.zone for host in view.hosts}) <= 2:
        proof = suggest_command("seatrial prove two-zones-are-not-enough", Promise.SUCCESS)
        return say("No placement in two zones survives ({}). Try {}.", proof, better)
    proof = suggest_command("seatrial prove zone-tolerance-is-exact", Promise.SUCCESS)
    return say("No zone may have half of the members or more ({}). Try {}.", proof, better)


def _api_remedy(values: Values, view: KubernetesView, outage: Sequence[Incident]) -> str:
    for condition in view.conditions:
        if not KINDS[condition.name].is_per_member:
            return say(
                "More hosts do not help: it lasts until {}.", KINDS[condition.name].repair(condition.host)
            )
    if not view.serving:
        return say("Run more API servers (--control-planes), on hosts and in zones that fail separately.")
    if view.outage and ENDPOINTS[values["api-endpoint"]] in {Endpoint.BALANCER, Endpoint.FIXED}:
        return say(
            "Let the API's address move to another host, as with {}.",
            _better_design(values, "--api-endpoint vip", outage),
        )
    if view.degraded:
        others = "host,zone" if layout_of(values).zones else "host"
        remedy = say(
            "Stop that member, so that the API servers turn to the others, or use kubernetes-stacked."
        )
        return say(
            "{} {}",
            remedy,
            say("To leave out such partitions, use {}.", suggest_options(f"--categories {others}")),
        )
    return _endpoint_remedy(values, outage)


def _endpoint_remedy(values: Values, outage: Sequence[Incident]) -> str:
    if uses_readyz(values):
        options = _better_design(values, "--api-endpoint per-node --health-check readyz", outage)
        return say("Let each client choose an API server: {}.", options)
    readyz = _better_design(values, "--health-check readyz", outage)
    if ENDPOINTS[values["api-endpoint"]] is Endpoint.PER_NODE:
        return say("k3s checks only its tunnel. Stop that server, or use a proxy with {}.", readyz)
    return say("Use {}, which notices an API server that has lost etcd.", readyz)


def _serving_remedy(values: Values) -> str:
    if own_workloads(values):
        return say("Run more replicas, and keep them apart with anti-affinity or topology spread.")
    counts: str = Identifier("--replicas")
    if values["stateful-replicas"]:
        counts = say("--replicas for web, --stateful-replicas for db")
    places: str = Identifier("--first-nodes")
    if layout_of(values).zones:
        places = say("--spread-zones or --first-nodes")
    return say("Run more replicas ({}), and keep them apart ({}).", counts, places)


def _workload_remedy(
    values: Values, view: KubernetesView, outage: Sequence[Incident], goal: str | None
) -> str:
    if goal == keeps_serving.name:
        return _serving_remedy(values)
    room = free_room(view)
    if not room:
        return _more_workers(values, len(outage) + 1)
    if max(room) <= 0:
        capacity = _remedy(f"--capacity {total_replicas(values) + 1}")
        return say("No Ready node has room. Add workers (--worker-nodes), or use {}.", capacity)
    if own := own_workloads(values):
        return next(_own_remedies(own, view), UNTIL_REPAIR)
    return _stateful_remedy(values) if any(pod.phase == "Terminating" for pod in view.pods) else UNTIL_REPAIR


def _stateful_remedy(values: Values) -> str:
    if values["stateful-quorum"] or not tolerated(values["stateful-replicas"]):
        return STATEFUL_SET_WAITS
    quorum = say(
        "If a majority of the pods is enough, and they run on different nodes, add {}.",
        _remedy("--stateful-quorum"),
    )
    return say("{} {}", STATEFUL_SET_WAITS, quorum)


def _own_remedies(own: Sequence[Workload], view: KubernetesView) -> Iterator[str]:
    """Yield a remedy for each of the user's workloads that lacks replicas."""
    restored = Counter(replica.workload for replica in restored_replicas(view))
    for workload in own:
        current, count = view.workloads[workload.name], restored[workload.name]
        if count == current.replicas or is_tolerated(workload, count, view):
            continue
        is_pending = any(pod.node is None for pod in current.pods)
        has_volume = any(rule.kind is ConstraintKind.VOLUME for rule in workload.constraints)
        if is_pending and has_volume:
            yield say("A volume stays with its node. Use a claim with ReadWriteMany, or replicate the data.")
        elif is_pending and any(
            rule.kind is ConstraintKind.SPREAD and not rule.honors_taints for rule in workload.constraints
        ):
            yield say("Give that spread nodeTaintsPolicy: Honor, or make it a preferred one.")
        elif is_pending:
            yield say("Add workers or zones, or make that rule a preferred one.")
        elif workload.is_stateful and workload.replicas > 1 and workload.needed is None:
            budget = say("If fewer replicas are enough, say so with a PodDisruptionBudget.")
            yield say("{} {}", STATEFUL_SET_WAITS, budget)
        elif workload.is_stateful:
            yield STATEFUL_SET_WAITS
        elif workload.toleration == FOREVER:
            yield say("Its pods tolerate an unreachable node for ever. Set their tolerationSeconds.")
        else:
            yield UNTIL_REPAIR


def _more_workers(values: Values, needed: int) -> str:
    if not layout_of(values).zones and 0 < values["workers"] < needed <= MAX_WORKERS:
        return say("No worker is left. Add more, as with {}.", _remedy(f"--worker-nodes {needed}"))
    return say("No worker is left. Add some that fail separately (--worker-nodes and --worker-zones).")


def _spreading(values: Values) -> str | None:
    """Name the options that spread the pods over zones, if there are enough hosts for two zones."""
    if layout_of(values).zones:
        return say("{} changes that", suggest_options("--spread-zones"))
    zones = min(3, values["workers"] or values["control-planes"])
    return say("{} changes that", suggest_options(f"--zones {zones} --spread-zones")) if zones > 1 else None


def assumptions_of(values: Values, *, is_new: bool) -> Iterator[Note]:
    """Yield the assumptions of a search over failures, each with any option that changes it."""
    assumed = partial(Note, NoteKind.ASSUMPTION)
    explained = partial(ExplainedNote, NoteKind.ASSUMPTION)
    endpoint = ENDPOINTS[values["api-endpoint"]]
    if endpoint is Endpoint.RELIABLE:
        yield assumed(
            say("the load balancer never fails"),
            say("{} lets it", suggest_options("--api-endpoint balancer")),
        )
    if endpoint is Endpoint.BALANCER:
        yield assumed(say("API clients reach the load balancer while it is up"))
    if endpoint is Endpoint.VIP:  # a pass also has a remark on this
        yield assumed(say("kube-vip runs as a static pod, or checks its own API server"), None, Output.DETAIL)
    if endpoint is Endpoint.PER_NODE:
        yield assumed(say("users try every API server, as the nodes do"))
    if probes_readyz(values):
        yield assumed(
            say("health checks use /readyz"), say("{} does not", suggest_options("--health-check tcp"))
        )
    if is_new and not values[FIRST_NODES.name]:
        yield from _placement_assumptions(values)
    room = say("each node has room for {} pods", values["capacity"])
    yield explained(room, details=(say("{} ({})", room, Identifier("--capacity")),))
    yield assumed(
        say("no new pod is bound to a lost node before it is found unreachable"), None, Output.DETAIL
    )
    toleration = values["toleration"]
    timers = say("all timers have their defaults, and pods stay on a lost node for {} s", toleration)
    yield explained(
        say("default timers, {} s toleration", toleration),
        "--toleration",
        details=(say("{} ({})", timers, Identifier("--toleration")),),
    )
    others = say("no DNS failure, overload or client that hangs on a lost server")
    yield explained(say("no DNS failure, overload or hung client"), details=(others,))


def _placement_assumptions(values: Values) -> Iterator[Note]:
    assumed = partial(Note, NoteKind.ASSUMPTION)
    worst = say("the table shows the worst even placement of the pods")
    if any(workload.constraints for workload in own_workloads(values)):
        yield assumed(say("each workload's pods start wherever its rules allow, and otherwise evenly"))
        worst = say("the table shows the worst placement, not a typical one")
    elif not values["spread-zones"]:
        spread = say("each workload's pods start spread over nodes, not zones")
        if layout_of(values).zones:
            spread = say(
                "each workload's pods start evenly over nodes, or where the scheduler would put them"
            )
            worst = say("the table shows the worst placement, not a typical one")
        yield assumed(spread, _spreading(values))
    if values["stateful-quorum"]:
        yield assumed(say("the pods of db start on different nodes, if those have room"))
    if total_replicas(values) and (values["workers"] or values["control-planes"]) > 1:
        yield assumed(worst, say("{} selects one", Identifier(FIRST_NODES.option)), Output.DETAIL)


def omissions_of(values: Values) -> Iterator[str]:
    """Yield the failures that a search over events leaves out, in an operator's words."""
    yield say("a second failure before the cluster has recovered from the first")
    yield from (FAULTS_AT_LENGTH.get(fault.kind, fault.omission) for fault in RANDOM_FAULTS)
    yield say("maintenance, such as scaling, deleting pods and replacing etcd members")
    yield say("requests from users who lack the permission")
    optional: dict[str, str] = {"stops": say("one component stopping while its host stays up")}
    optional |= {name: FAULTS_AT_LENGTH.get(name, kind.omission) for name, kind in KINDS.items()}
    for name, fault in optional.items():
        if not values[name]:
            yield say("{} ({} adds it)", fault, Identifier(f"--{name} 1"))
