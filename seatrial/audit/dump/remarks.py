"""Say what a dump lacks, and what is assumed in its place."""

import re
from collections.abc import Iterator, Sequence
from pathlib import PurePath

from seatrial.audit.cause import ABSENT_KINDS
from seatrial.audit.cluster import Cluster, Kind
from seatrial.audit.dump.jobs import DEFAULT_BACKOFF_LIMIT
from seatrial.audit.dump.pod_spec import PACKING_SCHEDULER
from seatrial.audit.dump.sources import INITIAL_NAMESPACES, Dump, has_only_openshift
from seatrial.audit.listing import counted, some_of
from seatrial.manifests.objects import REFUSING_KINDS, WEBHOOK_KINDS
from seatrial.support.text import Identifier, joined, say


def remarks_on(dump: Dump, cluster: Cluster, unlocated_webhooks: Sequence[str]) -> Iterator[str]:
    for warning in dict.fromkeys((*dump.warnings, *signs_of_a_part(dump, cluster))):
        yield say("The dump looks partial: {}.", warning)
    if dump.member_lists:
        files = [PurePath(file).name for file in dump.member_lists]
        yield say("The members of etcd were read from {}.", some_of(files))
    occupied = {pod.node for pod in cluster.pods}
    if empty := [node.name for node in cluster.nodes if node.is_ready and node.name not in occupied]:
        yield say("No pod runs on {}, according to the dump.", some_of(empty))
    if manifests := list(unrefuted_manifests(dump)):
        yield say(
            "Skipped for want of a uid, but possibly in the cluster: {}. "
            "Name their files after the directory to include them, or remove the files.",
            some_of(manifests),
        )
    if absent := list(_absent_kinds(dump)):
        yield say("Not in the dump, and assumed to stop no new pod: {}.", joined(", ", absent))
    if _lacks_jobs(dump, cluster):
        yield say("The dump has no Jobs, so each is assumed to have {} retries left.", DEFAULT_BACKOFF_LIMIT)
    if unlocated_webhooks:
        yield say("Webhooks without known pods, assumed to keep answering: {}.", some_of(unlocated_webhooks))
    if any(pod["spec"].text("schedulerName") == PACKING_SCHEDULER for pod in dump.objects["Pod"].values()):
        yield say(
            "{} is assumed to differ from the default scheduler only in scoring.",
            Identifier(PACKING_SCHEDULER),
        )
    warnings = set(dump.warnings)
    if unrelated := [
        name for name in dump.skipped if not any(text.startswith(f"{name} ") for text in warnings)
    ]:
        yield say("Skipped {}: {}.", counted(len(unrelated), "{} unrelated file"), some_of(unrelated, 3))


def assumptions_of(dump: Dump, cluster: Cluster) -> Iterator[str]:
    """Yield the assumptions about a dump that are listed below the verdict."""
    if not dump.is_damaged and any(signs_of_a_part(dump, cluster)):
        yield "the cluster has only the nodes and pods that were dumped"
    if dump.doubtful and not dump.is_damaged:
        files = sorted(file.name for file in dump.doubtful)
        yield say("these empty or invalid files are not failed dumps: {}", some_of(files, 3))
    if dump.manifests:
        names = [f"{kind} {item['metadata'].text('name')}" for kind, item in dump.manifests]
        yield say("the skipped objects without a uid were not applied: {}", some_of(names, 3))
    if not dump.follows_command() and any(_absent_kinds(dump)):  # one list cannot show an empty kind
        yield ABSENT_KINDS
    if _lacks_jobs(dump, cluster):
        yield "Jobs have retries left"
    if _serves_mutating_policies(dump) and not dump.has("MutatingAdmissionPolicy"):
        yield "there are no mutating admission policies"


def _serves_mutating_policies(dump: Dump) -> bool:
    """Return whether a kubelet's version suggests that mutating admission policies are on by default.

    They are stable from Kubernetes 1.36, and need a feature gate before that.
    """
    versions = (node["status"]["nodeInfo"].text("kubeletVersion") for node in dump.objects["Node"].values())
    return any(int(minor) >= 36 for minor in re.findall(r"\bv1\.(\d{1,3})", " ".join(versions)))


def unrefuted_manifests(dump: Dump) -> Iterator[str]:
    """Yield ``"kind name"`` for each object that was skipped for lack of a uid, but may exist and matter.

    Such an object either has a status and is not otherwise in the dump, or can refuse a request and is of a
    kind that was not dumped.
    """
    for kind, item in dump.manifests:
        name = item["metadata"].text("name")
        is_dumped = (item["metadata"].text("namespace"), name) in dump.objects[kind]
        has_status = any(item["status"].content.values())
        can_refuse = kind.removesuffix("Binding") in {*REFUSING_KINDS, "Namespace"}
        if (has_status and not is_dumped) or (can_refuse and not dump.has(kind)):
            yield f"{kind} {name}"


def _lacks_jobs(dump: Dump, cluster: Cluster) -> bool:
    return not dump.objects[Kind.JOB] and any(workload.kind == Kind.JOB for workload in cluster.workloads)


def signs_of_a_part(dump: Dump, cluster: Cluster) -> Iterator[str]:
    """Yield a phrase for each sign that the dump covers only a part of the cluster."""
    namespaces = sorted({pod.namespace for pod in cluster.pods})
    # One empty list is not enough: kubectl cluster-info dump lists the default namespace even without -A.
    expected = max(len(INITIAL_NAMESPACES), len(dump.objects["Namespace"]))
    lacks_lists = len(namespaces) + dump.empty_pod_lists < expected
    # Without -A, kubectl get gives one namespace. Only cluster-info dump, which writes PodLists, gives two.
    is_default_pair = namespaces == ["default", "kube-system"] and "Pod" in dump.listed
    if lacks_lists and (len(namespaces) == 1 or is_default_pair):
        yield say(
            "it has only the pods of {}; if there are more, add -A to kubectl",
            joined(" and ", map(Identifier, namespaces)),
        )
    elif dump.lacks_inventories() and not dump.is_damaged:
        yield "a must-gather has only selected namespaces"
    elif has_only_openshift(namespaces) and not dump.is_must_gather:
        yield "it has only OpenShift's own namespaces, like a must-gather"
    if cluster.strays:
        yield say(
            "it has pods of {} but not those nodes, so none is placed there", some_of(list(cluster.strays))
        )
    if incomplete := [workload.name for workload in cluster.workloads if workload.is_incomplete]:
        yield say("it lacks ready pods of {}", some_of(incomplete))


def _absent_kinds(dump: Dump) -> Iterator[str]:
    if not dump.has("ResourceQuota"):
        yield "quotas"
    if not dump.has("Namespace"):
        yield "namespaces (Pod Security)"
    if not dump.has("PriorityClass"):
        yield "PriorityClasses"
    if not dump.has("LimitRange") and ("Pod" in dump.listed or not dump.has("PriorityClass")):
        yield "LimitRanges"
    if not any(map(dump.has, WEBHOOK_KINDS)):
        yield "webhooks"
    if not dump.has("ValidatingAdmissionPolicyBinding"):
        yield "admission policies"
    if dump.objects["PersistentVolume"] and not dump.has("CSINode"):
        yield "CSINodes (attachment limits)"
