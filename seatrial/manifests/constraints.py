"""Read the rules that place a pod or protect it: affinity, topology spread, tolerations and budgets."""

import re
from collections.abc import Callable, Iterator, Mapping
from functools import cache

from attrs import frozen

from seatrial.manifests.fields import Fields
from seatrial.manifests.labels import NodeSelector, Requirement, Selector, Toleration, equals
from seatrial.manifests.objects import Objects
from seatrial.manifests.selectors import read_node_selector, read_selector, selects_namespace

REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"
PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution"

_PERCENTAGE = re.compile(r"(\d{1,10})%", re.ASCII)

NamespaceMatcher = Callable[[Selector], tuple[frozenset[str], frozenset[str]]]
"""Returns the namespaces that match a selector, and those that may, because their labels are unknown."""


@frozen(cache_hash=True)
class PodTerm:
    """The pods that an affinity or anti-affinity term refers to.

    Attributes:
        namespaces: The namespaces that certainly match.
        uncertain: Those that may match, because their labels are not in the dump.
    """

    topology: str
    selector: Selector
    namespaces: frozenset[str]
    uncertain: frozenset[str]


@frozen(cache_hash=True)
class SpreadConstraint:
    """A topology spread constraint."""

    topology: str
    selector: Selector
    max_skew: int
    min_domains: int
    honors_affinity: bool
    honors_taints: bool


def namespace_matcher(objects: Objects) -> NamespaceMatcher:
    """Return the function that matches a selector against the namespaces in which there are objects."""
    namespaces = {namespace for named in objects.values() for namespace, _ in named} - {""}

    @cache
    def matching(selector: Selector) -> tuple[frozenset[str], frozenset[str]]:
        selected = {name: selects_namespace(objects, selector, name) for name in namespaces}
        certain = frozenset(name for name in selected if selected[name])
        return certain, frozenset(name for name in selected if selected[name] is None)

    return matching


def read_term(term: Fields, namespace: str, labels: Mapping[str, str], matching: NamespaceMatcher) -> PodTerm:
    """Read a term of the affinity or anti-affinity of a pod with this namespace and these labels."""
    namespaces = frozenset(term.texts("namespaces"))
    uncertain = frozenset[str]()
    if "namespaceSelector" in term:
        selected, uncertain = matching(read_selector(term, "namespaceSelector"))
        namespaces |= selected
    elif not namespaces:
        namespaces = frozenset({namespace})
    return PodTerm(term.text("topologyKey"), _pod_selector(term, labels), namespaces, uncertain - namespaces)


def is_required(constraint: Fields) -> bool:
    """Return whether a topology spread constraint binds the scheduler."""
    return constraint.text("whenUnsatisfiable", "DoNotSchedule") == "DoNotSchedule"


def read_node_selectors(spec: Fields) -> Iterator[NodeSelector]:
    """Yield the ``nodeSelector`` and the required node affinity of a pod. All of them must match."""
    for label in spec.text_map("nodeSelector").items():
        yield frozenset({frozenset({equals(*label)})})
    if REQUIRED in spec["affinity"]["nodeAffinity"]:
        yield read_node_selector(spec["affinity"]["nodeAffinity"][REQUIRED])


def is_sidecar(init_container: Fields) -> bool:
    return init_container.text("restartPolicy") == "Always"


def read_host_ports(spec: Fields) -> Iterator[tuple[int, str, str]]:
    """Yield the number, protocol and address of each port that a running pod takes on its node."""
    for container in (*spec.objects("containers"), *filter(is_sidecar, spec.objects("initContainers"))):
        for port in container.objects("ports"):
            exposed = port.integer("containerPort") if spec.flag("hostNetwork") else 0
            if number := port.integer("hostPort") or exposed:
                yield number, port.text("protocol", "TCP"), port.text("hostIP")


def read_tolerations(spec: Fields) -> tuple[Toleration, ...]:
    return tuple(map(_toleration, spec.objects("tolerations")))


def _toleration(toleration: Fields) -> Toleration:
    value = toleration.text("value") if toleration.text("operator", "Equal") == "Equal" else None
    seconds = max(toleration.integer("tolerationSeconds"), 0)
    return Toleration(
        toleration.text("key"), toleration.text("effect"), value, "tolerationSeconds" in toleration, seconds
    )


def read_spread(constraint: Fields, labels: Mapping[str, str]) -> SpreadConstraint:
    return SpreadConstraint(
        topology=constraint.text("topologyKey"),
        selector=_pod_selector(constraint, labels),
        max_skew=constraint.integer("maxSkew", 1),
        min_domains=constraint.integer("minDomains", 1),
        honors_affinity=constraint.text("nodeAffinityPolicy") != "Ignore",
        honors_taints=constraint.text("nodeTaintsPolicy") == "Honor",
    )


def _pod_selector(term: Fields, labels: Mapping[str, str]) -> Selector:
    return read_selector(term, "labelSelector") | {
        Requirement(key, operator, frozenset({labels[key]}))
        for name, operator in (("matchLabelKeys", "In"), ("mismatchLabelKeys", "NotIn"))
        for key in term.texts(name)
        if key in labels
    }


def desired_pods(spec: Fields, expected: int) -> int:
    """Return the number of pods that a budget keeps ready, given the number that it expects."""
    name = "maxUnavailable" if "maxUnavailable" in spec else "minAvailable"
    if percentage := _PERCENTAGE.fullmatch(spec.text(name)):
        amount = -(-int(percentage[1]) * expected // 100)  # both kinds round up
    elif (amount := spec.integer(name, expected="a number or a percentage")) < 0:
        raise spec.invalid(name, "at least 0")
    return max(expected - amount, 0) if name == "maxUnavailable" else amount
