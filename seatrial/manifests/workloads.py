"""Reduce manifests to the workloads of the full model. Nothing else is kept, so no secret goes further."""

from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence
from functools import lru_cache

from attrs import frozen

from seatrial.core.errors import WrongUsage
from seatrial.manifests.constraints import (
    PREFERRED,
    REQUIRED,
    desired_pods,
    is_required,
    namespace_matcher,
    read_host_ports,
    read_node_selectors,
    read_spread,
    read_term,
    read_tolerations,
)
from seatrial.manifests.fields import Fields
from seatrial.manifests.files import AUTOSCALER, RENDER, WORKLOAD_KINDS, Texts, objects_in
from seatrial.manifests.labels import (
    OLD_TOPOLOGY_PREFIX,
    TOPOLOGY_PREFIX,
    UNREACHABLE,
    Selector,
    Taint,
    matches,
    tolerated_seconds,
    tolerates,
)
from seatrial.manifests.limits import RESERVED_NAME, refuse_too_many
from seatrial.manifests.objects import Objects
from seatrial.manifests.selectors import read_selector
from seatrial.model.kubernetes.workloads import FOREVER, Constraint, ConstraintKind, Workload

_IS_ZONE = {
    "kubernetes.io/hostname": False,
    f"{TOPOLOGY_PREFIX}zone": True,
    f"{OLD_TOPOLOGY_PREFIX}zone": True,
}
"""The topology keys that the model has."""

_CONTROL_PLANE_LABELS = {"node-role.kubernetes.io/control-plane": ""}
_COMMON_LABELS = ("kubernetes.io/", TOPOLOGY_PREFIX, OLD_TOPOLOGY_PREFIX)
"""The prefixes of the labels that every node has, so that a selector on them may match the control plane."""

_LOST_NODE = Taint(UNREACHABLE, "NoExecute")


@frozen(eq=False)
class _Controller:
    """The manifest of a Deployment or a StatefulSet. `name` is unique among them."""

    name: str
    kind: str
    namespace: str
    fields: Fields

    @property
    def pod(self) -> Fields:
        return self.fields["spec"]["template"]["spec"]

    @property
    def labels(self) -> Mapping[str, str]:
        """The labels of its pods, with the one that its controller adds, for ``matchLabelKeys``."""
        revision = "pod-template-hash" if self.kind == "Deployment" else "controller-revision-hash"
        return {revision: self.name, **self.fields["spec"]["template"]["metadata"].text_map("labels")}

    @property
    def states_namespace(self) -> bool:
        return bool(self.fields["metadata"].text("namespace"))

    def shares_namespace(self, item: Fields) -> bool:
        """Return whether an object is in its namespace. A chart may state that only for some objects."""
        return len({other["metadata"].text("namespace") for other in (self.fields, item)} - {""}) <= 1


@lru_cache(8)  # a check reads its parameters many times
def read_workloads(texts: Texts) -> tuple[tuple[Workload, ...], tuple[str, ...]]:
    """Return the workloads in some manifests, and the skipped kinds that may have pods.

    Raises WrongUsage if there is no workload, or if one has a required rule that the model cannot follow.
    """
    objects, skipped = objects_in(texts)
    controllers = list(_controllers(objects))
    if not controllers:
        place = texts[0][0] if len(texts) == 1 else "--workloads"
        raise WrongUsage(f"{place} has no Deployment or StatefulSet; pass manifests, as from {RENDER}")
    refuse_too_many(len(controllers), 0)
    return _Reader(objects, controllers).workloads(), tuple(sorted(skipped))


def _controllers(objects: Objects) -> Iterator[_Controller]:
    """Yield the controllers. A name that occurs twice gets the namespace, and if necessary the kind."""
    keys = [(kind, namespace, name) for kind in WORKLOAD_KINDS for namespace, name in objects[kind]]
    spellings = [
        (name, f"{name}.{namespace}", f"{name}.{kind.lower()}.{namespace}") for kind, namespace, name in keys
    ]
    uses = Counter([RESERVED_NAME, *(spelling for own in spellings for spelling in own)])
    for (kind, namespace, name), own in zip(keys, spellings, strict=True):
        yield _Controller(min(own, key=uses.__getitem__), kind, namespace, objects[kind][namespace, name])


class _Reader:
    def __init__(self, objects: Objects, controllers: Sequence[_Controller]) -> None:
        self._objects = objects
        self._controllers = controllers
        self._matching = namespace_matcher(objects)

    def workloads(self) -> tuple[Workload, ...]:
        return tuple(
            Workload(
                item.name,
                self._replicas(item),
                is_stateful=item.kind == "StatefulSet",
                is_parallel=item.fields["spec"].text("podManagementPolicy") == "Parallel",
                needed=self._needed(item) if item.kind == "StatefulSet" else None,
                toleration=_toleration(item.pod),
                constraints=tuple(sorted(rule for rule in set(self._constraints(item)) if rule.counted)),
            )
            for item in self._controllers
        )

    def _beside(self, controller: _Controller, kind: str) -> list[Fields]:
        return [item for item in self._objects[kind].values() if controller.shares_namespace(item)]

    def _selected(
        self, owner: _Controller, selector: Selector, namespaces: Collection[str] | None = None
    ) -> tuple[str, ...]:
        """Return the workloads that a rule of `owner` selects, by default in its own namespace.

        A manifest without a namespace may be installed in any.
        """
        namespaces = {owner.namespace} if namespaces is None else namespaces
        is_anywhere = owner.namespace in namespaces and not owner.states_namespace
        found = (
            item
            for item in self._controllers
            if is_anywhere or item.namespace in namespaces or not item.states_namespace
        )
        return tuple(sorted(item.name for item in found if matches(selector, item.labels)))

    def _replicas(self, controller: _Controller) -> int:
        spec = controller.fields["spec"]
        target = controller.kind, controller.fields["metadata"].text("name")
        minimums = (
            item["spec"].integer("minReplicas", 1)
            for item in self._beside(controller, AUTOSCALER)
            if tuple(map(item["spec"]["scaleTargetRef"].text, ("kind", "name"))) == target
        )
        replicas = spec.integer("replicas", max(minimums, default=1))
        if replicas < 0:
            raise spec.invalid("replicas", "at least 0")
        return replicas

    def _needed(self, controller: _Controller) -> int | None:
        """Return how many replicas the disruption budgets of a StatefulSet keep, or None for all.

        Workloads that share a budget get equal shares of the pods that it can spare.
        """
        spares = []
        for budget in self._beside(controller, "PodDisruptionBudget"):
            covered = self._selected(controller, read_selector(budget["spec"], "selector"))
            if controller.name in covered:
                total = sum(self._replicas(item) for item in self._controllers if item.name in covered)
                spares.append((total - desired_pods(budget["spec"], total)) // len(covered))
        replicas = self._replicas(controller)
        needed = max(replicas - min(spares, default=0), 1)
        return needed if needed < replicas else None

    def _constraints(self, controller: _Controller) -> Iterator[Constraint]:
        pod = controller.pod
        if not pod.objects("containers"):
            raise pod.invalid("containers", "a list of containers")
        if pod.text("nodeName"):
            raise _cannot_follow(pod, "nodeName", "its nodes have other names")
        if pod["affinity"]["podAffinity"].objects(REQUIRED):
            raise _cannot_follow(pod["affinity"]["podAffinity"], REQUIRED, "it has only anti-affinity")
        repulsion = pod["affinity"]["podAntiAffinity"]
        for term in repulsion.objects(REQUIRED):
            yield from self._anti_affinity(controller, term, is_binding=True)
        for weighted in repulsion.objects(PREFERRED):
            yield from self._anti_affinity(controller, weighted["podAffinityTerm"], is_binding=False)
        for spread in pod.objects("topologySpreadConstraints"):
            yield from self._spread(controller, spread)
        if ports := _host_ports(pod):
            rivals = (item.name for item in self._controllers if ports & _host_ports(item.pod))
            yield Constraint(ConstraintKind.APART, by_zone=False, counted=tuple(sorted(rivals)))
        yield from self._volumes(controller)

    def _anti_affinity(
        self, controller: _Controller, fields: Fields, *, is_binding: bool
    ) -> Iterator[Constraint]:
        term = read_term(fields, controller.namespace, controller.labels, self._matching)
        counted = self._selected(controller, term.selector, term.namespaces)
        if is_binding and counted != self._selected(
            controller, term.selector, term.namespaces | term.uncertain
        ):
            raise WrongUsage(f"{fields.path}namespaceSelector needs labels; add the Namespace objects")
        if _has_known_key(fields, is_binding=is_binding):
            yield Constraint(ConstraintKind.APART, _IS_ZONE[term.topology], counted, is_binding)

    def _spread(self, controller: _Controller, fields: Fields) -> Iterator[Constraint]:
        spread = read_spread(fields, controller.labels)
        fields.choice("whenUnsatisfiable", "DoNotSchedule", "ScheduleAnyway")  # refuses a misspelt value
        if min(spread.max_skew, spread.min_domains) < 1:
            raise fields.invalid("maxSkew" if spread.max_skew < 1 else "minDomains", "at least 1")
        suits_control_planes = not spread.honors_affinity or all(
            any(map(_may_select_control_plane, terms)) for terms in read_node_selectors(controller.pod)
        )
        # An empty selector counts no pod.
        if _has_known_key(fields, is_binding=is_required(fields)) and spread.selector:
            yield Constraint(
                ConstraintKind.SPREAD,
                _IS_ZONE[spread.topology],
                self._selected(controller, spread.selector),
                is_required(fields),
                spread.max_skew,
                spread.min_domains,
                spread.honors_taints,
                counts_control_planes=suits_control_planes and not spread.honors_taints,
            )

    def _volumes(self, controller: _Controller) -> Iterator[Constraint]:
        """Yield the constraints of named claims. A StatefulSet waits for its old pod, whatever it claims."""
        claims = {
            item["metadata"].text("name"): item for item in self._beside(controller, "PersistentVolumeClaim")
        }
        for name in _claims(controller.pod):
            modes = claims[name]["spec"].texts("accessModes") if name in claims else []
            neighbours = (item for item in self._controllers if controller.shares_namespace(item.fields))
            users = tuple(sorted(item.name for item in neighbours if name in _claims(item.pod)))
            if "ReadWriteOncePod" in modes:
                yield Constraint(ConstraintKind.APART, by_zone=False, counted=users)
            if not {"ReadWriteMany", "ReadOnlyMany"}.intersection(modes):
                yield Constraint(ConstraintKind.VOLUME, by_zone=False, counted=users)


def _may_select_control_plane(term: Selector) -> bool:
    return all(item.key.startswith(_COMMON_LABELS) or item.matches(_CONTROL_PLANE_LABELS) for item in term)


def _has_known_key(rule: Fields, *, is_binding: bool) -> bool:
    """Return whether a rule is by host or by zone. Raises WrongUsage for a required one that is not."""
    is_known = rule.text("topologyKey") in _IS_ZONE
    if is_binding and not is_known:
        raise _cannot_follow(
            rule, "topologyKey", f"it has only kubernetes.io/hostname and {TOPOLOGY_PREFIX}zone"
        )
    return is_known


def _cannot_follow(parent: Fields, name: str, reason: str) -> WrongUsage:
    return WrongUsage(
        f"{parent.path}{name} is a required rule that the model cannot follow, because {reason}; "
        "remove the rule, or run seatrial audit on a dump of the running cluster"
    )


def _toleration(pod: Fields) -> int | None:
    tolerations = read_tolerations(pod)
    if not tolerates(tolerations, _LOST_NODE):  # admission adds the default
        return None
    seconds = tolerated_seconds(tolerations, _LOST_NODE)
    return FOREVER if seconds is None else seconds


def _claims(pod: Fields) -> set[str]:
    return {volume["persistentVolumeClaim"].text("claimName") for volume in pod.objects("volumes")} - {""}


def _host_ports(pod: Fields) -> set[tuple[int, str]]:
    return {(number, protocol) for number, protocol, _ in read_host_ports(pod)}
