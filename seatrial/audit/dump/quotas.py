"""Read ResourceQuotas, and compute each pod's usage as Kubernetes' quota evaluator for pods does."""

from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence

from seatrial.audit.cluster import OBJECT_COUNT, Pod, Quota
from seatrial.audit.dump.new_pods import NewPod
from seatrial.audit.dump.pods import is_finished
from seatrial.audit.dump.resources import containers_of, read_limits, read_requests
from seatrial.audit.model.problem import Phase
from seatrial.manifests.fields import EMPTY, Fields
from seatrial.manifests.labels import Requirement
from seatrial.manifests.objects import Objects

_BARE_NAMES = ("cpu", "memory", "ephemeral-storage", "hugepages-")
_MUST_BE_STATED = ("cpu", "memory")


def read_quotas(
    objects: Objects, new: Mapping[Pod, NewPod], specs: Mapping[tuple[str, str], Fields]
) -> Iterator[Quota]:
    """Yield each ResourceQuota with the usage of the pods in its scope, and of their replacements.

    `new` holds the predicted replacement of each pod. `specs` holds its raw spec, by namespace and name.
    """
    by_namespace: dict[str, list[Pod]] = defaultdict(list)
    for pod in new:
        by_namespace[pod.namespace].append(pod)
    for (namespace, name), quota in sorted(objects["ResourceQuota"].items()):
        hard = _amounts(quota["spec"], "hard")
        reported = _amounts(quota["status"], "used")
        held = {
            pod: _held(pod, spec, objects["Pod"].get((namespace, pod.name), EMPTY)["status"])
            for pod in by_namespace[namespace]
            if _is_in_scope(quota, spec := specs[namespace, pod.name])
        }
        charged = {}
        unspecified = {}
        unsure = set()
        for pod in by_namespace[namespace]:
            covered = [spec for spec in new[pod].specs if _is_in_scope(quota, spec)]
            if covered:
                charged[pod] = _usage(pod.replacement.requests, covered)
            if lacking := max((_unspecified(hard, spec) for spec in covered), default=""):
                unspecified[pod] = lacking
            if len(covered) < len(new[pod].specs) or (lacking and not new[pod].is_certain):
                unsure.add(pod)
        used = Counter[str]()
        for amounts in held.values():
            used.update(amounts)
        if OBJECT_COUNT in hard:
            used[OBJECT_COUNT] += sum(
                key[0] == namespace
                and key not in specs
                and is_finished(pod)
                and _is_in_scope(quota, pod["spec"])
                for key, pod in objects["Pod"].items()
            )
        yield Quota(
            f"{namespace}/{name}",
            hard,
            {resource: (used[resource], max(used[resource], reported.get(resource, 0))) for resource in hard},
            held,
            charged,
            unspecified,
            frozenset(unsure),
        )


def _amounts(parent: Fields, name: str) -> dict[str, int]:
    """Return amounts in the scheduler's units. Of ``cpu`` and ``requests.cpu``, the smaller one counts."""
    amounts: dict[str, int] = {}
    for resource, thousandths in parent.quantities(name).items():
        key = f"requests.{resource}" if resource.startswith(_BARE_NAMES) else resource
        amount = thousandths if key.endswith(".cpu") else thousandths // 1000
        amounts[key] = min(amount, amounts.get(key, amount))
    return amounts


def _held(pod: Pod, spec: Fields, status: Fields) -> dict[str, int]:
    if pod.phase is Phase.TERMINATING:
        return {OBJECT_COUNT: 1} if pod.takes_room else {}
    if pod.phase is Phase.MISSING:
        return {}
    # Unlike the scheduler, a quota reads only the statuses of the containers.
    return _usage(read_requests(spec, status.updated({"resources": None})), [spec])


def _usage(requests: frozenset[tuple[str, int]], specs: Sequence[Fields]) -> dict[str, int]:
    limits = Counter[str]()
    for spec in specs:
        limits |= Counter(read_limits(spec))
    return {
        "pods": 1,
        OBJECT_COUNT: 1,
        **{f"requests.{name}": amount for name, amount in requests},
        **{f"limits.{name}": amount for name, amount in limits.items()},
    }


def _unspecified(hard: Mapping[str, int], spec: Fields) -> str:
    """Return the name of a request or limit that a quota requires and some container lacks, or ""."""
    if spec["resources"]:
        return ""
    for name in _MUST_BE_STATED:
        for part in ("requests", "limits"):
            if f"{part}.{name}" in hard and not all(
                name in container["resources"][part] or name in container["resources"]["limits"]
                for container in containers_of(spec)
            ):
                return f"{part}.{name}"
    return ""


def _is_in_scope(quota: Fields, spec: Fields) -> bool:
    expressions = quota["spec"]["scopeSelector"].objects("matchExpressions")
    plain = (Fields({"scopeName": scope}, quota.path) for scope in quota["spec"].texts("scopes"))
    return all(_matches_scope(expression, spec) for expression in (*expressions, *plain))


def _matches_scope(expression: Fields, spec: Fields) -> bool:
    scope = expression.text("scopeName")
    match scope:
        case "PriorityClass":
            operator = expression.choice("operator", "Exists", "In", "NotIn", "DoesNotExist")
            labels: dict[str, str] = {scope: name} if (name := spec.text("priorityClassName")) else {}
            return Requirement(scope, operator, frozenset(expression.texts("values"))).matches(labels)
        case "Terminating" | "NotTerminating":
            return ("activeDeadlineSeconds" in spec) == (scope == "Terminating")
        case "BestEffort" | "NotBestEffort":
            amounts = (
                item["resources"].quantities(part)
                for item in (spec, *containers_of(spec))
                for part in ("requests", "limits")
            )
            return any(amount.get(name) for amount in amounts for name in _MUST_BE_STATED) != (
                scope == "BestEffort"
            )
        case "CrossNamespacePodAffinity":
            return any(
                "namespaceSelector" in term or term.texts("namespaces") for term in _affinity_terms(spec)
            )
    return False


def _affinity_terms(spec: Fields) -> Iterator[Fields]:
    for rules in (spec["affinity"]["podAffinity"], spec["affinity"]["podAntiAffinity"]):
        yield from rules.objects("requiredDuringSchedulingIgnoredDuringExecution")
        for weighted in rules.objects("preferredDuringSchedulingIgnoredDuringExecution"):
            yield weighted["podAffinityTerm"]
