"""Tell from the path or the text of a bundle's file whether it is about a kind that is read."""

import re
from itertools import combinations, pairwise
from pathlib import PurePath

from seatrial.audit.dump.bundles import BundleFile
from seatrial.audit.dump.documents import KUBECTL_ERROR
from seatrial.audit.dump.objects import GROUPS, PLURALS, NotObjectsError
from seatrial.core.errors import WrongUsage

_NAMES = {
    **PLURALS,
    **{kind.lower(): kind for kind in GROUPS},
    **dict.fromkeys(("pdb", "budgets"), "PodDisruptionBudget"),
    **dict.fromkeys(("quota", "quotas"), "ResourceQuota"),
    "deploy": "Deployment",
    "ds": "DaemonSet",
    "limits": "LimitRange",
    "ns": "Namespace",
    "pv": "PersistentVolume",
    "pvc": "PersistentVolumeClaim",
    "rc": "ReplicationController",
    "rs": "ReplicaSet",
    "sa": "ServiceAccount",
    "sts": "StatefulSet",
    "svc": "Service",
    "webhooks": "ValidatingWebhookConfiguration",
}
_COMMON_WORDS = frozenset({"deploy", "deployment", "job", "limits", "node", "pod", "quota", "service"})
"""Names of kinds that the files of other programs also have."""

_DIAGNOSTICS = re.compile(
    r"""(?:^|/)(?:
        # must-gather
        nodes/debug$ | nodes/[^/]+/(?:pods_info|podresources|\w+_affinities)\.json$
        | pod_network_connectivity_check/
        # troubleshoot
        | host-collectors/ | node-metrics/ | image-pull-secrets/ | longhorn/nodes/
        | (?:secrets|configmaps)/[^/]+/[^/]+\.json$ | helm/[^/]+\.json$
    )""",
    re.VERBOSE,
)
"""Where collectors keep other data, under names that may contain that of a kind."""

_DATA = re.compile(r"\.(?:json|ya?ml)\b", re.IGNORECASE)
_IGNORED = re.compile(r"^\.|(?:~|\.(?:bak|old|orig|html|md|png|svg|py|sh))$")
_LOG = re.compile(r"(?:logs|(?<![a-z])log)(?![a-z])")
_OBJECTS = re.compile(r"""^(?:- |[\[{][\[{\s]{0,20})?"?(?:apiVersion|kind|items)"?:""", re.MULTILINE)
_SETTINGS = re.compile(r"\s*(?:[\[{#-]|(?!apiVersion)[\w.-]+:)")
_KIND = re.compile(r"""\bkind"?:\s*["']?(\w+?)(?:List)?\b""")
_REFERENCE = re.compile(r"""\b(?:involvedObject|regarding|related|scaleTargetRef)"?:[^}]{0,500}?\bkind"?:""")
"""Where an event or an autoscaler names the kind of another object."""
_REFUSED = re.compile(r'(?:cannot (?:list|get) (?:resource \\?")?|\(get )(\w+)')


def resource_name(path: PurePath) -> str:
    """A support bundle has KIND/NAMESPACE.json, and kubectl cluster-info dump has NAMESPACE/KIND.json."""
    return path.parent.name if path.parent.parent.name == "cluster-resources" else path.stem


def is_resource(name: str) -> bool:
    """Return whether a name is one of those of a kind, such as ``pdb`` or ``jobs.batch``."""
    resource, _, group = name.lower().partition(".")
    return re.sub(r"[-_]", "", resource) in _NAMES and group in GROUPS.values()


def is_data(file: BundleFile) -> bool:
    """Return whether a file's name promises JSON or YAML, which may be compressed."""
    return bool(_DATA.search(file.path.name))


def is_error_list(file: BundleFile) -> bool:
    """Return whether a file is where troubleshoot records its failures to list a kind."""
    resource, _, ending = file.path.stem.rpartition("-")
    return (ending == "errors" and is_resource(resource)) or file.path.stem == "pod-disruption-budgets-info"


def is_ignored(file: BundleFile) -> bool:
    """Return whether a file is no collection whatever it holds, as a log or a backup is."""
    if ("cluster-resources", "custom-resources") in pairwise(file.path.parts):
        return True  # a support bundle's redaction can leave these unreadable
    # A log is named after its container, which may be named like a kind.
    is_container_log = file.path.suffix == ".log" and file.name.count("/") > 1
    is_among_logs = _LOG.search(PurePath(file.name).parent.name) and not _starts_with_kind(file.path.name)
    is_log = (is_among_logs or _LOG.search(file.path.name)) and not is_resource(file.path.stem)
    return bool(_IGNORED.search(file.path.name) or is_container_log or (is_log and not is_data(file)))


def kind_in_path(file: BundleFile) -> str:
    """Return the kind that a file or a directory around it is named after, or ""."""
    if _DIAGNOSTICS.search(file.name) and not is_resource(file.path.stem):
        return ""
    names = _own_names(file.path)
    if is_data(file):
        names += [part for part in PurePath(file.name).parent.parts if part != "namespaces"]
    return next((_NAMES[word] for name in names if (word := _kind_word(name))), "")


def looks_collected(text: str) -> bool:
    """Return whether a text is what a request for objects leaves: the objects, an error or nothing."""
    return bool(not text.strip() or _OBJECTS.search(text) or KUBECTL_ERROR.search(text))


def is_damaged_part(file: BundleFile, text: str, error: WrongUsage) -> bool:
    """Return whether a file that cannot be parsed was meant to hold objects of the dump."""
    is_other_data = isinstance(error, NotObjectsError) and _SETTINGS.match(text)
    if kind_in_path(file) and (not is_other_data or any(map(_starts_with_kind, _own_names(file.path)))):
        return True
    # Other objects, such as the definitions of custom resources, mention our kinds further inside.
    mentioned = [kind for kind in _KIND.findall(_REFERENCE.sub("", text)) if kind != "List"]
    is_refusal = "Status" in mentioned or KUBECTL_ERROR.search(text)
    if is_refusal and not PLURALS.keys().isdisjoint(mentioned + _REFUSED.findall(text)):
        return True
    return not GROUPS.keys().isdisjoint(mentioned[:1] if is_other_data else mentioned)


def _own_names(path: PurePath) -> list[str]:
    """Return the name of a file, after that of its directory if that is a kind's."""
    directory = path.parent.name
    return [directory, resource_name(path)] if is_resource(directory) else [resource_name(path)]


def _kind_word(name: str) -> str:
    """Return the longest name of a kind that consecutive words spell, as in ``all-replica-sets``, or ""."""
    words = re.findall(r"[a-z]+", name[:255].lower())  # a name in an archive may have any length
    runs = ("".join(words[start:end]) for start, end in combinations(range(len(words) + 1), 2))
    return max((run for run in runs if run in _NAMES), key=len, default="")


def _starts_with_kind(name: str) -> bool:
    word = _kind_word(name)
    return bool(word) and word not in _COMMON_WORDS and re.sub(r"[^a-z]", "", name.lower()).startswith(word)
