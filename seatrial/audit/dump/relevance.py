"""Judge by its content and its path whether a file of a bundle may hold objects that the audit reads.

A support bundle mixes objects with logs, metrics and notes, and collectors name their files in many ways. An
unrelated file should be skipped. A damaged file of objects must not be, because a missing budget or webhook
could hide a failure.

The functions here are heuristics of different strengths. `kind_in_path` returns a kind that a path merely
suggests, and `promised_kind` one that it names unmistakably. For example, ``node-cpu.json`` only suggests
nodes, but ``pdb-all.txt`` promises disruption budgets. The stronger the evidence of the path, the less the
content has to show before an unreadable file counts as a damaged part of the dump.
"""

import re
import zlib
from contextlib import suppress
from itertools import combinations, pairwise
from pathlib import PurePath

from seatrial.audit.dump.bundles import BundleFile
from seatrial.audit.dump.members import is_member_list, is_whole_member_list
from seatrial.core.errors import WrongUsage
from seatrial.manifests.documents import KUBECTL_ERROR, is_other_unicode, parse_documents, without_logs
from seatrial.manifests.objects import COMMON_KEYS, GROUPS, PLURALS, SIGNS, NotObjectsError, held_kinds
from seatrial.support.files import decode_text

HEAD_BYTES = 4096
"""How much of a log is read to tell whether it is one."""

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
_INITIALS = frozenset({"ds", "ns", "rc", "rs", "sa"})

_OTHER_KINDS = re.compile(
    r"""\b(?:
        (?:service|pod)\ monitors | service\ (?:entries|cidrs|exports|imports|bindings|profiles|versions)
        | (?:api|virtual)\ services | cron\ jobs | deployment\ configs | machine\ deployments
        | pod\ (?:autoscalers|templates|security\ policies) | node\ (?:pools|claims|classes|features)
    )\b""",
    re.VERBOSE,
)
"""Matches kinds that the audit does not read, but whose names contain a kind that it does.

Only plurals match, because a singular such as ``api-service`` may be the name of an object.
"""

_SIGN = re.compile("|".join(rf'\b{path.rpartition(".")[2]}"?:' for path in SIGNS))
_DATA = re.compile(r"\.(?:json|ya?ml)\b", re.IGNORECASE)
_ARCHIVES = frozenset({".tar", ".tgz", ".zip"})
_IGNORED = re.compile(r"^\.|(?:~|\.(?:bak|old|orig|html|png|svg|py|sh))$")
_GENERAL = re.compile(
    r"(?:all|cluster|dumps?|everything|export|get|k8s|kubectl|kubernetes|more|objects|out|output|resources"
    r"|(?<=.)state|workloads|[\W\d_])*"
)
"""Matches a generic file name, such as ``all`` or ``cluster-dump``, that a dump of any kinds may have."""
_LOG = re.compile(r"(?:logs|(?<![a-z])log)(?![a-z])")
_OBJECTS = re.compile(r"""^(?:- |[\[{][\[{\s]{0,20})?"?(?:apiVersion|kind|items|metadata)"?:""", re.MULTILINE)
_LIST = re.compile(
    r"""(?:\s*(?:#.*\n|---))*[\s{]*(?:"?apiVersion"?:\s*"?v1[",\s]+"?items|"?kind"?:\s*"?List)\b"""
)
"""The start of a list that may mix kinds."""
_FAILURE = re.compile(
    r"^E\d{4} |\b(?:errors?|forbidden|unauthorized|timed out|denied|refused|not found|(?:unable|failed) to"
    r'|deadline exceeded)\b(?!"?:\s*(?:0\b|null|false|\[\]|\{\}|""))',
    re.IGNORECASE,
)
_PREAMBLE = re.compile(
    r"(?:\s|(?:[EIW]\d{4} |Warning: |[#$+=-]|[\w ,-]{0,20}\d\d:\d\d:\d\d).*\n"
    r"|(?![Ee]rror|Unable).*\.\.\.\r?\n)*"
)
"""What may precede the output of kubectl: its log and warnings, and what a script prints."""
_FAILED_REQUEST = re.compile(
    r"^(?:error: .*(?:Unauthorized|logged in)|The connection to the server|Unable to connect to the server"
    r"|Error from server(?!.*(?:metrics|container|dialing backend)).*(?:Unauthorized|logged in|Timeout"
    r"|timed out|etcdserver|InternalError|Unavailable|TooManyRequests|\): unknown\r?$))",
    re.MULTILINE,
)
"""Matches an error that any request may get, and that therefore does not show which kinds are missing."""
_STATUS = re.compile(r"""\W*(?:(?:apiVersion|kind|code)\b.*\b)?kind"?:\s*"?Status\b""", re.DOTALL)
_UNREAD = re.compile(
    r"(?:all|get|kubectl)*(?:events|secrets|configmaps|ingresses|endpoint(?:slice)?s|leases|routes"
    r"|(?:cluster)?role(?:binding)?s|storageclasses|networkpolicies|cronjobs|hpas?|crds?|top|version"
    r"|cm|apiresources|(?:ready|live|health)z|kustomization|\w*values)"
)
"""Common subjects of files that the audit does not read."""
_KIND = re.compile(r"""\bkind"?:\s*["']?(\w+?)(?:List)?\b""")
_REFERENCE = re.compile(r"""\b(?:involvedObject|regarding|related|scaleTargetRef)"?:[^}]{0,500}?\bkind"?:""")
"""Where an event or an autoscaler names the kind of another object."""
_REFUSED = re.compile(r'(?:cannot (?:list|get) (?:resource \\?")?|\(get )(\w+)\b(?!\.metrics)')


def resource_name(path: PurePath) -> str:
    """Return the part of a path that may name a kind: the file's stem or, in a support bundle, its directory.

    A support bundle has ``KIND/NAMESPACE.json``, and ``kubectl cluster-info dump`` has
    ``NAMESPACE/KIND.json``.
    """
    return path.parent.name if path.parent.parent.name == "cluster-resources" else path.stem


def kind_of_resource(name: str) -> str:
    """Return the kind that has a name such as ``pdb`` or ``jobs.batch``, or ""."""
    resource, _, group = name.lower().partition(".")
    return _NAMES.get(re.sub(r"[-_]", "", resource), "") if group in GROUPS.values() else ""


def is_data(file: BundleFile) -> bool:
    """Return whether a file's name promises JSON or YAML, which may be compressed."""
    return bool(_DATA.search(file.path.name))


def is_error_list(file: BundleFile) -> bool:
    """Return whether a file is one in which the Troubleshoot collector records errors in listing a kind."""
    resource, _, ending = file.path.stem.rpartition("-")
    return (
        ending == "errors" and kind_of_resource(resource) != ""
    ) or file.path.stem == "pod-disruption-budgets-info"


def is_failed_member_list(file: BundleFile, text: str) -> bool:
    """Return whether a file is named like a member list, but is empty, cut short, reshaped or an error."""
    if not _is_named_like_members(file):
        return False
    start = "".join(text[:100].split())
    is_cut_short = any(start.startswith(whole) or whole.startswith(start) for whole in ("+-", '{"header"'))
    # etcdctl logs its retries before it reports an error.
    return is_cut_short or reports_failure(text) or bool(re.search(r"(?m)^Error: |\bpeerURLs\b", text))


def _is_named_like_members(file: BundleFile) -> bool:
    return bool(re.fullmatch(r"(?:etcd(?:ctl)?)?member(?:s|s?list)", _plain_name(file)))


def is_ignored(file: BundleFile) -> bool:
    """Return whether a file is to be skipped even if it holds objects, such as a backup or a hidden file."""
    pairs = set(pairwise(file.path.parts))
    if ("cluster-resources", "custom-resources") in pairs:
        return True  # a support bundle's redaction can leave these unreadable
    if "insights-data" in file.path.parts and file.path.match("insights-*.tar.gz"):
        return True  # a must-gather includes these earlier samples of the cluster
    if file.path.match("nodes/debug"):
        return True  # a must-gather describes its own pod here
    is_container_log = file.path.suffix == ".log" and {"pods", "logs"}.issubset(file.path.parts)
    return bool(_IGNORED.search(file.path.name)) or is_container_log or file.path.name == "logs.txt"


def is_log(file: BundleFile, head: bytes) -> bool:
    """Return whether a file is named like a log, and neither starts with objects nor lists etcd's members."""
    path = file.path
    if {*_ARCHIVES, ".md"}.intersection(path.suffixes):
        return False
    # A log is named after its container, which may be named like a kind.
    is_container_log = path.suffix == ".log" and file.name.count("/") > 1
    is_among_logs = _LOG.search(PurePath(file.name).parent.name) and not _leading_kind(path.name)
    is_named = (is_among_logs or _LOG.search(path.name)) and not kind_of_resource(path.stem)
    return bool(is_container_log or (is_named and not is_data(file))) and not _starts_with_input(file, head)


def _starts_with_input(file: BundleFile, head: bytes) -> bool:
    with suppress(zlib.error):  # it is not in gzip's format
        head = zlib.decompressobj(zlib.MAX_WBITS | 16).decompress(head, HEAD_BYTES)
    is_audit_log = head.startswith(b'{"kind":"Event","apiVersion":"audit.k8s.io/')
    text = decode_text(head, "replace")
    has_members = is_member_list(text) if _is_named_like_members(file) else is_whole_member_list(text)
    return has_members or (not is_audit_log and shows_objects(head, at_start=True))


def kind_in_path(file: BundleFile) -> str:
    """Return the kind that a file or a directory around it may be named after, or ""."""
    name = resource_name(file.path)
    if "host-collectors" in file.path.parts:
        return kind_of_resource(name)  # the pods and services of a host are not those of Kubernetes
    if resource := dict(pairwise(file.path.parent.parent.parts)).get("cluster-resources"):
        return kind_of_resource(resource)  # below it are the names of namespaces and objects
    directory = kind_of_resource(file.path.parent.name)
    # Collectors also keep other files about each node or pod in the directory of its kind.
    if directory and (is_data(file) or directory not in {"Node", "Pod"}):
        return directory
    if word := _kind_word(name):
        return _NAMES[word]
    parents = PurePath(file.name).parent.parts if is_data(file) else ()
    kinds = {_NAMES[word] for part in parents if (word := _kind_word(part))}
    is_one_object = name == file.path.parent.name  # as in pods/NAME/NAME.yaml
    is_unmistakable = any(
        _leading_kind(part) for part in parents if part not in {"namespaces", "ns", "nodes", "pods"}
    )
    return max(kinds, default="") if is_one_object or is_unmistakable else ""


def promised_kind(file: BundleFile) -> str:
    """Return the kind that a file is unmistakably named after, or ""."""
    if _ARCHIVES.intersection(file.path.suffixes) and _LOG.search(file.name):
        return ""
    directory = file.path.parent.name
    return _leading_kind(directory if kind_of_resource(directory) else resource_name(file.path))


def promises_objects(file: BundleFile) -> bool:
    """Return whether a file's path implies that it holds objects.

    For example, ``get-pdb.txt`` does, and ``node-cpu.json`` does not.
    """
    name = resource_name(file.path)
    subject = kind_in_path(file)
    if not subject or file.path.match("nodes/*/pods_info.json"):  # a must-gather's inventory
        return False
    if promised_kind(file) or (is_data(file) and kind_of_resource(name)):
        return True
    is_of_host = subject in {"Node", "Pod", "Service"} and not is_data(file)
    return not (is_of_host or _kind_word(name) in _COMMON_WORDS | _INITIALS)


def may_be_dump(file: BundleFile, text: str) -> bool:
    """Return whether a file may be the output of a request for objects, although its path does not say so."""
    output = _PREAMBLE.sub("", text, count=1)
    is_template = output.startswith("{{")
    is_silent = file.path.suffix in {".err", ".stderr"} and not output
    if is_template or is_silent or _is_unread(file, text):
        return False
    is_general = _GENERAL.fullmatch(resource_name(file.path).partition(".")[0].lower())
    # A note may quote an error, but it starts with neither objects nor an error.
    is_output = is_general or is_data(file) or _OBJECTS.match(output) or output.lower().startswith("error")
    if _STATUS.match(output) or _FAILED_REQUEST.match(output) or (is_output and _FAILED_REQUEST.search(text)):
        return True
    if not is_general:
        return bool(is_data(file) and kind_in_path(file) and reports_failure(text))
    if is_data(file) or _OBJECTS.match(output) or _lacks_kubectl(output):
        return True
    if file.path.name.startswith("out"):  # any command may have written it
        return _has_related_error(text)
    is_empty = not text.strip() and file.path.suffix in {"", ".txt", ".out"} and file.path.name[0].isalpha()
    return bool(is_empty or KUBECTL_ERROR.search(text))


def may_be_sibling_dump(file: BundleFile, text: str) -> bool:
    """Return whether neither the name nor the content of a file rules out a request for objects."""
    is_failed_output = _GENERAL.fullmatch(_plain_name(file)) and reports_failure(text)
    is_candidate = _DATA.fullmatch(file.path.suffix) or is_failed_output
    if not is_candidate or _is_unread(file, text) or "cluster-resources" in file.path.parts:
        return False
    if KUBECTL_ERROR.search(text):
        return _has_related_error(text)
    is_for_messages = file.path.stem == "errors" or ".log" in file.path.suffixes
    kinds = set(_KIND.findall(text))
    is_other_data = text.strip().isdecimal() or (kinds and kinds.isdisjoint({*GROUPS, "List", "Status"}))
    return not (is_for_messages or is_other_data or text.startswith(("#", "//")))


def is_from_kubectl(text: str) -> bool:
    """Return whether a text starts like objects, or has an error of kubectl or about it."""
    output = _PREAMBLE.sub("", text, count=1)
    return bool(_OBJECTS.match(output) or KUBECTL_ERROR.search(text) or _lacks_kubectl(output))


def _plain_name(file: BundleFile) -> str:
    return re.sub(r"[-_]", "", resource_name(file.path).partition(".")[0]).lower()


def _is_unread(file: BundleFile, text: str) -> bool:
    """Return whether a file is named after something that the audit does not read, such as events."""
    name = _plain_name(file)
    is_unknown_type = f'have a resource type "{name}"' in text and name != "all"
    return bool(_UNREAD.fullmatch(name)) or is_unknown_type or is_of_other_kind(file, text)


def _has_related_error(text: str) -> bool:
    """Return whether kubectl reports an error that is not about a container, metrics or an unread kind."""
    for line in filter(KUBECTL_ERROR.match, text.splitlines()):
        refused = _REFUSED.findall(line)
        is_of_unread_kind = refused and PLURALS.keys().isdisjoint(refused)
        if not (is_of_unread_kind or re.search(r"[Mm]etrics|container |^error: (?:null|false)$", line)):
            return True
    return False


def _lacks_kubectl(output: str) -> bool:
    """Return whether a text starts with a shell's error about kubectl."""
    reason = "not found|No such file|Permission denied|cannot execute"
    return bool(re.match(rf".*sh: .*kubectl: |(?=.*kubectl).*(?:{reason})", output))


def is_of_other_kind(file: BundleFile, text: str) -> bool:
    """Return whether a file is about a kind that the audit does not read.

    The file's name must match a kind that appears in its objects, or in an error that refuses to list them.
    """
    name = _plain_name(file)
    kinds = {kind.lower() for kind in _KIND.findall(text) + _REFUSED.findall(text)} - {"list", "status"}
    is_list = any(name in {f"{kind}s", f"{kind}es", f"{kind[:-1]}ies"} for kind in kinds)
    # A manifest such as secret.yaml may also have objects of other kinds.
    return (is_list or kinds == {name}) and not kind_of_resource(name)


def looks_collected(text: str) -> bool:
    """Return whether a text looks like the output of a request for objects: objects, an error, or nothing."""
    has_objects = re.match(r'[\s\[]*\{\s*"', text) or _OBJECTS.search(text)
    return bool(has_objects or KUBECTL_ERROR.search(text) or _ends_in_first_key(text))


def _ends_in_first_key(text: str) -> bool:
    """Return whether a text is empty, or only the first characters of an object or a list."""
    return any(f"{key}:".startswith(text.strip("[{- \t\r\n\0")) for key in COMMON_KEYS)


def is_null(text: str) -> bool:
    """Return whether a text is an empty list as Go writes it, in JSON or YAML."""
    return text.strip(". \t\r\n") == "null"


def says_none(text: str) -> bool:
    """Return whether a text says that there are no objects."""
    return is_null(text) or text.startswith("No resources found")


def reports_failure(text: str) -> bool:
    """Return whether a text starts like an error message."""
    return bool(_FAILURE.search(text[:120]))


def shows_objects(data: bytes, *, at_start: bool = False) -> bool:
    """Return whether some bytes, which need not be valid text, look like objects that are read."""
    if is_other_unicode(data):
        data = data.translate(None, b"\0\xfe\xff")  # what is left of ASCII shows the keys
    text = re.sub(r"\0+", "\n", decode_text(data, "replace"))
    has_keys = _OBJECTS.match(text.lstrip("-\r\n")) if at_start else _OBJECTS.search(text)
    return bool(_LIST.match(text) or (has_keys and GROUPS.keys() & _KIND.findall(text)))


def is_damaged_part(file: BundleFile, text: str, error: WrongUsage) -> bool:
    """Return whether a file whose reading raised `error` was meant to hold objects that the audit reads."""
    subject = kind_in_path(file)
    if isinstance(error, NotObjectsError):
        parsed = parse_documents(without_logs(text)[0], file.label)
        return any(held_kinds(parsed, subject)) or bool(subject and _ends_in_first_key(text))
    mentioned = [kind for kind in _KIND.findall(_REFERENCE.sub("", text)) if kind != "List"]
    is_refusal = "Status" in mentioned or KUBECTL_ERROR.search(text)
    if subject or (is_refusal and PLURALS.keys() & (mentioned + _REFUSED.findall(text))):
        return True
    if is_of_other_kind(file, text):
        return False  # it only refers to our kinds
    header, _, body = text.partition("metadata")
    has_signs = _SIGN.search(body) and not _KIND.search(header)
    return bool(GROUPS.keys() & mentioned or has_signs or (_LIST.match(text) and not is_refusal))


def _kind_word(name: str) -> str:
    """Return the longest name of a kind that consecutive words in `name` spell, or "".

    For example, ``all-replica-sets`` gives ``replicasets``.
    """
    words = re.findall(r"[a-z]+", name[:255].lower())  # a name in an archive may have any length
    words = _OTHER_KINDS.sub("other", " ".join(words)).split()
    runs = ("".join(words[start:end]) for start, end in combinations(range(len(words) + 1), 2))
    return max((run for run in runs if run in _NAMES), key=len, default="")


def _leading_kind(name: str) -> str:
    """Return the kind that a name starts with, or "". Common words such as ``node`` and ``job`` give ""."""
    word = _kind_word(name)
    is_common = word in _COMMON_WORDS or (word in _INITIALS and word != name)
    return (
        _NAMES[word]
        if word and not is_common and re.sub(r"[^a-z]", "", name.lower()).startswith(word)
        else ""
    )
