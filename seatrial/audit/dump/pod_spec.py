"""Read the scheduling constraints of pods and pod templates."""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from functools import cache

from attrs import evolve

from seatrial.audit.cause import Doubt
from seatrial.audit.cluster import PodSpec, PodTerm, SpreadConstraint
from seatrial.audit.dump.fields import Fields
from seatrial.audit.dump.node_features import declared_features, dynamic_resources, needed_features
from seatrial.audit.dump.objects import Objects
from seatrial.audit.dump.resources import read_requests
from seatrial.audit.dump.selectors import read_node_selector, read_selector, selects_namespace
from seatrial.audit.dump.volumes import VolumeReader
from seatrial.audit.selectors import (
    NOT_READY,
    UNREACHABLE,
    NodeSelector,
    Requirement,
    Selector,
    Toleration,
    equals,
)

_REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"

PACKING_SCHEDULER = "gke.io/optimize-utilization-scheduler"
"""GKE's scheduler profile that prefers full nodes. Scoring is not modelled, so it counts as the default."""

_NO_DECLARATIONS = Doubt(
    "it needs a feature of its node, and no node in the dump declares its features",
    name="plugin:NodeDeclaredFeatures",
)
_DYNAMIC_DEVICE = Doubt(
    "it requests a device from dynamic resource allocation, which is not modelled",
    name="plugin:DynamicResources",
)


class SpecReader:
    """Reads pod specs, resolving their claims and namespace selectors in a dump."""

    def __init__(self, objects: Objects) -> None:
        self._objects = objects
        self._volumes = VolumeReader(objects)
        self._namespaces = {namespace for named in objects.values() for namespace, _ in named} - {""}
        self.select_namespaces = cache(self._namespaces_matching)
        self._interned: dict[PodSpec, PodSpec] = {}
        self._has_declarations = any(map(declared_features, objects["Node"].values()))
        self._dynamic = dynamic_resources(objects)

    def read(
        self, spec: Fields, namespace: str, labels: Mapping[str, str], claims: Iterable[str] = ()
    ) -> PodSpec:
        """Read the spec of a pod with these labels. `claims` are added to its volumes."""
        affinity, anti_affinity = (
            frozenset(
                self._term(term, namespace, labels) for term in spec["affinity"][name].objects(_REQUIRED)
            )
            for name in ("podAffinity", "podAntiAffinity")
        )
        volumes = self._volumes.read(namespace, spec, claims)
        inline = {volume["csi"].text("driver") for volume in spec.objects("volumes") if "csi" in volume}
        requests = read_requests(spec)
        features = frozenset(needed_features(spec))
        doubts = list(volumes.doubts)
        if features and not self._has_declarations:  # the scheduler may be too old to check them
            features = frozenset()
            doubts.append(_NO_DECLARATIONS)
        if any(name in self._dynamic for name, _ in requests):
            doubts.append(_DYNAMIC_DEVICE)
        result = PodSpec(
            requests=requests,
            node_selectors=frozenset(_node_selectors(spec)),
            tolerations=tuple(map(_toleration, spec.objects("tolerations"))),
            affinity=affinity,
            anti_affinity=anti_affinity,
            spread=frozenset(
                _spread(constraint, labels)
                for constraint in spec.objects("topologySpreadConstraints")
                if constraint.text("whenUnsatisfiable", "DoNotSchedule") == "DoNotSchedule"
            ),
            volume_selectors=frozenset(volumes.selectors),
            exclusive_claims=frozenset(volumes.exclusive_claims),
            drivers=frozenset(volumes.drivers | inline),
            priority=spec.integer("priority"),
            may_preempt=spec.text("preemptionPolicy") != "Never",
            doubts=tuple(doubts),
            system=spec["os"].text("name"),
            features=features,
        )
        return self._interned.setdefault(result, result)

    def _term(self, term: Fields, namespace: str, labels: Mapping[str, str]) -> PodTerm:
        namespaces = frozenset(term.texts("namespaces"))
        uncertain = frozenset[str]()
        if "namespaceSelector" in term:
            selected, uncertain = self.select_namespaces(read_selector(term, "namespaceSelector"))
            namespaces |= selected
        elif not namespaces:
            namespaces = frozenset({namespace})
        return PodTerm(
            term.text("topologyKey"), _pod_selector(term, labels), namespaces, uncertain - namespaces
        )

    def _namespaces_matching(self, selector: Selector) -> tuple[frozenset[str], frozenset[str]]:
        """Return the namespaces that match, and those that may."""
        selected = {name: selects_namespace(self._objects, selector, name) for name in self._namespaces}
        certain = frozenset(name for name in selected if selected[name])
        return certain, frozenset(name for name in selected if selected[name] is None)


def replacement_of(pod: PodSpec, template: PodSpec) -> PodSpec:
    """Predict the spec of a pod's replacement from the pod and its controller's template.

    The running pod shows what admission adds to the template. If one of the two has all constraints of the
    other, it is used, with the larger of each request. Otherwise the template is used, with a doubt.
    """
    defaults = tuple(toleration for toleration in pod.tolerations if _is_default(toleration))
    template = evolve(
        template,
        tolerations=tuple(dict.fromkeys(template.tolerations + defaults)),
        priority=pod.priority,
        may_preempt=pod.may_preempt,
    )
    # Admission may have lowered a request, as the vertical autoscaler does, and need not do so again.
    requests = frozenset((Counter(dict(pod.requests)) | Counter(dict(template.requests))).items())
    for spec, base in ((pod, template), (template, pod)):
        if _extends(spec, base):
            return spec if requests == spec.requests else evolve(spec, requests=requests)
    differs = Doubt("its pods differ from its template", "finish the rollout, and dump the cluster again")
    return evolve(template, doubts=(*template.doubts, differs))


def _is_default(toleration: Toleration) -> bool:
    return toleration.key in {NOT_READY, UNREACHABLE} and toleration.effect == "NoExecute"


def _extends(spec: PodSpec, base: PodSpec) -> bool:
    """Return whether `spec` has all the placement constraints, tolerations and doubts of `base`."""
    sets = (
        "node_selectors",
        "tolerations",
        "affinity",
        "anti_affinity",
        "spread",
        "volume_selectors",
        "features",
        "doubts",
    )
    return all(set(getattr(spec, name)) >= set(getattr(base, name)) for name in sets)


def _node_selectors(spec: Fields) -> Iterator[NodeSelector]:
    for label in spec.text_map("nodeSelector").items():
        yield frozenset({frozenset({equals(*label)})})
    if _REQUIRED in spec["affinity"]["nodeAffinity"]:
        yield read_node_selector(spec["affinity"]["nodeAffinity"][_REQUIRED])


def _toleration(toleration: Fields) -> Toleration:
    value = toleration.text("value") if toleration.text("operator", "Equal") == "Equal" else None
    seconds = max(toleration.integer("tolerationSeconds"), 0)
    return Toleration(
        toleration.text("key"), toleration.text("effect"), value, "tolerationSeconds" in toleration, seconds
    )


def _spread(constraint: Fields, labels: Mapping[str, str]) -> SpreadConstraint:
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
