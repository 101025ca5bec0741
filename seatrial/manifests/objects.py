"""Collect the Kubernetes objects of a dump or of manifests by kind and name."""

from collections import defaultdict
from collections.abc import Iterable, Iterator
from typing import Any, TypeAlias

from seatrial.core.errors import WrongUsage
from seatrial.manifests.fields import Fields

_KINDS = (
    "nodes,ns,csinodes,pv,pvc,deploy,rs,rc,sts,ds,jobs,pods,pdb,quota,svc,"
    "limits,priorityclasses,volumeattachments"
)
DUMP_KINDS = (
    f"{_KINDS},mutatingwebhookconfigurations,validatingwebhookconfigurations,"
    "validatingadmissionpolicies,validatingadmissionpolicybindings"
)
_SERVED_KINDS = "$(kubectl api-resources --api-group=admissionregistration.k8s.io -o name | paste -sd, -)"
DUMP_COMMAND = f"kubectl get {_KINDS},{_SERVED_KINDS} -A -o json"
DUMP_AGAIN = "dump the cluster with the command in seatrial audit --help"

WEBHOOK_KINDS = ("MutatingWebhookConfiguration", "ValidatingWebhookConfiguration")
POLICY_KINDS = ("MutatingAdmissionPolicy", "ValidatingAdmissionPolicy")
REFUSING_KINDS = frozenset(
    {"PodDisruptionBudget", "ResourceQuota", "LimitRange", *WEBHOOK_KINDS, *POLICY_KINDS}
)
"""The kinds that can refuse an eviction or a new pod, and that a cluster need not have."""
_ADMISSION_KINDS = (*WEBHOOK_KINDS, *POLICY_KINDS, *(f"{kind}Binding" for kind in POLICY_KINDS))

GROUPS = {
    **dict.fromkeys(("Node", "Namespace", "Pod", "PersistentVolume", "PersistentVolumeClaim"), ""),
    **dict.fromkeys(
        ("ReplicationController", "ResourceQuota", "LimitRange", "Service", "ServiceAccount"), ""
    ),
    **dict.fromkeys(("Deployment", "ReplicaSet", "StatefulSet", "DaemonSet"), "apps"),
    **dict.fromkeys(_ADMISSION_KINDS, "admissionregistration.k8s.io"),
    **dict.fromkeys(("CSINode", "VolumeAttachment"), "storage.k8s.io"),
    "PriorityClass": "scheduling.k8s.io",
    "Job": "batch",
    "PodDisruptionBudget": "policy",
}
"""The API group of each kind that is read. A custom resource may have the same kind in another group."""

PLURALS = {
    **{f"{kind.lower()}{ending}": kind for kind in GROUPS for ending in ("s", "es")},
    **{f"{kind.lower().removesuffix('y')}ies": kind for kind in POLICY_KINDS},
    "pvs": "PersistentVolume",
    "pvcs": "PersistentVolumeClaim",
    "pdbs": "PodDisruptionBudget",
}

SIGNS = {
    "spec.containers": "Pod",
    "spec.template.spec.containers": "Deployment ReplicaSet StatefulSet DaemonSet Job ReplicationController",
    "status.nodeInfo": "Node",
    "status.allocatable": "Node",
    "spec.minAvailable": "PodDisruptionBudget",
    "spec.maxUnavailable": "PodDisruptionBudget",
    "spec.hard": "ResourceQuota",
    "spec.limits": "LimitRange",
    "spec.finalizers": "Namespace",
    "spec.clusterIP": "Service",
    "spec.accessModes": "PersistentVolumeClaim PersistentVolume",
    "spec.drivers": "CSINode",
    "spec.attacher": "VolumeAttachment",
    "spec.matchConstraints": "ValidatingAdmissionPolicy MutatingAdmissionPolicy",
    "spec.policyName": "ValidatingAdmissionPolicyBinding MutatingAdmissionPolicyBinding",
    "webhooks": "ValidatingWebhookConfiguration MutatingWebhookConfiguration",
    "value": "PriorityClass",
    **dict.fromkeys(("secrets", "imagePullSecrets", "automountServiceAccountToken"), "ServiceAccount"),
}
"""The fields by which an object without a ``kind`` is recognized, each with the kinds that have it."""

COMMON_KEYS = frozenset({"apiVersion", "kind", "items", "metadata", "spec", "status"})

_CLUSTER_SCOPED = frozenset(
    {
        "Node",
        "Namespace",
        "PersistentVolume",
        "CSINode",
        "VolumeAttachment",
        "PriorityClass",
        *_ADMISSION_KINDS,
    }
)

Name: TypeAlias = tuple[str, str]
"""The namespace, which is empty for a node or a volume, and the name."""

Objects: TypeAlias = defaultdict[str, dict[Name, Fields]]


class NotObjectsError(WrongUsage):
    """A file is valid JSON or YAML, but holds something else, or only one page of a list."""


class OldLayoutError(NotObjectsError):
    """A list has capitalized fields, as old releases of ``kubectl cluster-info dump`` wrote them."""


def is_built_in(reference: Fields, kind: str) -> bool:
    """Return whether the audit reads `kind`, and the ``apiVersion`` of `reference` is in that kind's group.

    `reference` is an object or an owner reference. A missing ``apiVersion`` is accepted.
    """
    version = reference.text("apiVersion")
    groups = {GROUPS.get(kind), "extensions" if GROUPS.get(kind) == "apps" else None}  # before 1.16
    return kind in GROUPS and (not version or version.rpartition("/")[0] in groups)


def add_objects(
    objects: Objects, items: Iterable[tuple[str, Fields]], file: str, command: str = DUMP_COMMAND
) -> None:
    """Add the objects of a file. Of two versions of an object, the later one counts.

    Errors say that `command` creates a valid file.
    """
    for kind, item in items:
        name = item["metadata"].text("name")
        if not name:
            raise WrongUsage(f"{file} has a {kind} without a name; create it with {command}")
        namespace = "" if kind in _CLUSTER_SCOPED else item["metadata"].text("namespace", "default")
        earlier = objects[kind].get((namespace, name), item)
        if kind == "Node" and earlier["metadata"].text("uid") != item["metadata"].text("uid"):
            raise WrongUsage(f"{file} has a second node named {name}; audit one cluster at a time")
        qualified = f"{namespace}/{name}".removeprefix("/")
        objects[kind][namespace, name] = Fields(item.content, f"{file}: {kind} {qualified}: ")


def built_in_items(
    documents: list[Any], file: str, listed: set[str], implied_kind: str = ""
) -> Iterator[tuple[str, Fields]]:
    """Like `items_in`, but only for the kinds that the audit reads."""
    items = items_in(documents, file, listed, implied_kind)
    return ((kind, item) for kind, item in items if is_built_in(item, kind))


def items_in(  # noqa: C901  # one branch for each thing that a file may hold
    documents: list[Any], file: str, listed: set[str], implied_kind: str = "", command: str = DUMP_COMMAND
) -> Iterator[tuple[str, Fields]]:
    """Yield ``(kind, object)`` for each object in the documents.

    Lists are flattened, and a typed list such as ``PodList`` adds the kind of its items to `listed`.
    `implied_kind` applies to objects that state no kind. Errors say that `command` creates a valid file.

    Raises WrongUsage if the documents are empty, are cut short, or hold something other than objects.
    """
    if all(document is None for document in documents):
        raise WrongUsage(f"{file} is empty; create it with {command}")
    stack = [(document, implied_kind) for document in reversed(documents) if document is not None]
    while stack:
        value, implied = stack.pop()
        if isinstance(value, list):
            stack += [(item, implied) for item in reversed(value)]
            continue
        is_object = isinstance(value, dict) and not isinstance(value.get("kind"), dict | list)
        item = Fields(value if is_object else {}, f"{file}: ")
        kind = item.text("kind")
        if "items" in item.content and (kind.endswith("List") or "List".startswith(kind)):
            inner = kind.removesuffix("List") or _linked_kind(item) or implied
            # The version of a plain List says nothing about its items.
            if kind == "List" or inner not in GROUPS or is_built_in(item, inner):
                _check_whole(item, inner, file, command)
                listed.add(inner)
                stack.append((value["items"] or [], inner))
        elif kind == "Status" and item.text("status") == "Failure":
            raise WrongUsage(
                f"{file} holds an error of the API server; check your permissions, and dump it again"
            )
        elif kind == "Table" and "rows" in item.content:
            raise WrongUsage(f"{file} holds a table in place of objects; use {command}")
        elif not kind and item.content.keys() >= {"Items", "selfLink"}:
            raise OldLayoutError(
                f"{file} has capitalized fields such as Items, as from an old kubectl cluster-info dump, "
                f"and that layout cannot be read; {DUMP_AGAIN}"
            )
        elif not (kind or (implied and "metadata" in item and not _is_wrapper(value))):
            raise NotObjectsError(
                f"{file} holds something other than Kubernetes objects with a kind; use {command}"
            )
        elif "metadata" not in item and any(name.startswith(kind) for name in GROUPS):  # it may be cut short
            raise NotObjectsError(f"{file} has a {kind} without a name; create it with {command}")
        else:
            yield kind or implied, item


def _is_wrapper(value: dict[str, Any]) -> bool:
    return any(held_kinds([item for key, item in value.items() if key not in COMMON_KEYS], ""))


def _check_whole(listing: Fields, inner: str, file: str, command: str) -> None:
    """Raise WrongUsage if a list was cut short, or is only one page of a longer list."""
    if "apiVersion" in listing and not listing.text("kind").endswith("List"):  # it follows the items
        raise WrongUsage(f"{file} was cut short, since its list has no kind; use {command}")
    # A list that does not show its kind may be one of pods.
    if _is_page(listing.content) and any(held_kinds([listing.content], inner or "Pod")):
        raise NotObjectsError(f"{file} is only one page of a list; create it with {command}")


def _is_page(listing: object) -> bool:
    return _field(listing, "metadata.continue") not in (None, "", "null")  # Rancher writes "null" for ""


def held_kinds(documents: list[Any], default: str) -> Iterator[str]:
    """Yield the kinds that the audit reads and that the parsed documents may contain.

    The search goes to any depth, so it finds objects that are wrapped in other data, but it does not look
    inside an object. `default` is the kind to assume for an object that states none.
    """
    stack = [(document, default) for document in documents]
    while stack:
        value, implied = stack.pop()
        if isinstance(value, list):
            stack += [(item, implied) for item in value]
        elif isinstance(value, dict):
            stated = str(value.get("kind") or "").removesuffix("List")
            kinds = _kinds_of(value, stated, implied)
            yield from (kind for kind in kinds if kind in GROUPS)
            if not _field(value, "metadata.name"):
                stack += [(item, stated or implied) for item in value.values()]
            elif not (stated or kinds):  # a wrapper may have a name, but a spec holds only templates
                stack += [(item, implied) for key, item in value.items() if key != "spec"]


def _kinds_of(value: dict[str, Any], stated: str, implied: str) -> list[str]:
    """Return the kind that a mapping states, or else the kinds that its fields suggest.

    A mere reference to an object, such as an owner reference, gives an empty list.
    """
    if stated and value.keys() & {"metadata", "spec", "items"}:
        version = Fields({"apiVersion": str(value.get("apiVersion") or "")}, "")
        return [stated] if is_built_in(version, stated) else []
    for path, names in SIGNS.items():
        if _field(value, "metadata.name") and _field(value, path) is not None:
            return [implied] if implied in names.split() else names.split()
    if "items" in value:  # they speak for their list, unless they are on a later page
        return [implied] if _is_page(value) and not value["items"] else []
    return [implied] if value.keys() & {"apiVersion", "metadata"} and COMMON_KEYS.issuperset(value) else []


def _field(value: object, path: str) -> object:
    for name in path.split("."):
        value = value.get(name) if isinstance(value, dict) else None
    return value


def kind_named(plural: str) -> str:
    """Return the kind for a plural from a file name or a URL, or "" if the audit does not read that kind."""
    return PLURALS.get(plural.replace("-", "").replace("_", "").lower(), "")


def _linked_kind(listing: Fields) -> str:
    """Return the kind of a list that has only a ``selfLink``, as from old ``kubectl cluster-info dump``."""
    link = listing["metadata"].text("selfLink")
    return (kind_named(link.rpartition("/")[2]) or "other") if link else ""
