"""Read the scheduling constraints of pods and pod templates."""

from collections import Counter
from collections.abc import Iterable, Mapping

from attrs import evolve

from seatrial.audit.cause import Doubt
from seatrial.audit.cluster import PodSpec
from seatrial.audit.dump.node_features import declared_features, dynamic_resources, needed_features
from seatrial.audit.dump.resources import read_requests
from seatrial.audit.dump.volumes import VolumeReader
from seatrial.manifests.constraints import (
    REQUIRED,
    is_required,
    namespace_matcher,
    read_node_selectors,
    read_spread,
    read_term,
    read_tolerations,
)
from seatrial.manifests.fields import Fields
from seatrial.manifests.labels import (
    NOT_READY,
    UNREACHABLE,
    Toleration,
)
from seatrial.manifests.objects import Objects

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
        self._volumes = VolumeReader(objects)
        self.select_namespaces = namespace_matcher(objects)
        self._interned: dict[PodSpec, PodSpec] = {}
        self._has_declarations = any(map(declared_features, objects["Node"].values()))
        self._dynamic = dynamic_resources(objects)

    def read(
        self, spec: Fields, namespace: str, labels: Mapping[str, str], claims: Iterable[str] = ()
    ) -> PodSpec:
        """Read the spec of a pod with these labels. `claims` are added to its volumes."""
        affinity, anti_affinity = (
            frozenset(
                read_term(term, namespace, labels, self.select_namespaces)
                for term in spec["affinity"][name].objects(REQUIRED)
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
            node_selectors=frozenset(read_node_selectors(spec)),
            tolerations=read_tolerations(spec),
            affinity=affinity,
            anti_affinity=anti_affinity,
            spread=frozenset(
                read_spread(constraint, labels)
                for constraint in spec.objects("topologySpreadConstraints")
                if is_required(constraint)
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
